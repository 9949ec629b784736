//! Keys that no request reaches: looked for while the run goes on, once no fault has been felt for a while. What is found is a breach
//! like any other, of the invariant [`EVERY_KEY_REACHED`].

use netsplit_checker::{Cause, Event, History, Outcome};
use netsplit_protocols::parts::words;
use netsplit_sim::declare::Aspect;
use netsplit_sim::history::{Observation, What};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch::Breach;

use crate::run::experiment::Experiment;
use crate::run::timeline::recovery::recovery_time;

/// What a key breaks that nobody reaches though nothing is broken.
pub(crate) const EVERY_KEY_REACHED: &str = "every_key_reached";

/// Requests of so long count (ns).
const SPAN: u64 = 10_000_000_000;
/// So many of them have to fail in a row, while of those for other keys one in so many does at most.
const TRIES: u64 = 6;
const OTHERS: u64 = 20;
/// Where more than so many requests wait at a server, load is to blame.
const WAITING: u32 = 16;
/// It is looked for at one of so many samples.
const NOW_AND_THEN: usize = 10;

/// The keys that were told, with the events that showed it.
#[derive(Clone, Debug, Default)]
pub(crate) struct UnreachableKeyMonitor(Map<u64, u64>);

/// Whether a request has reached nobody who answers for its key. Who says that he cannot, or has too much to do, was reached.
fn lost(outcome: Outcome) -> bool {
    let (Outcome::Fail(cause) | Outcome::Unknown(cause)) = outcome else { return false };
    matches!(cause, Cause::Timeout | Cause::Refused | Cause::Unavailable)
}

/// Keys of which all requests failed that began after an instant, and how many there were; others were answered meanwhile.
fn failing(history: &History, since: u64) -> Vec<(u64, u64)> {
    let records = history.records();
    let from = records.partition_point(|record| record.time < since);
    // Of each key: answered, failed.
    let mut keys: Map<u64, (u64, u64)> = Map::new();
    for record in &records[from..] {
        let Event::Complete { invoke, outcome } = &record.what else { continue };
        let key = history.call(record).and_then(netsplit_checker::Call::key).filter(|_| *invoke >= from);
        let Some(count) = key.map(|key| keys.slot(key, Default::default)) else { continue };
        if lost(*outcome) { count.1 += 1 } else { count.0 += 1 }
    }
    let others =
        keys.values().filter(|count| count.0 > 0).fold((0, 0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
    if others.0 < TRIES || others.1 * OTHERS > others.0 {
        return Vec::new();
    }
    keys.iter()
        .filter(|(_, count)| count.0 == 0 && count.1 >= TRIES)
        .map(|(key, count)| (*key, count.1))
        .collect()
}

/// Since when nothing is felt of any fault, nor of what an operator did; nothing where something is broken now.
fn calm(x: &Experiment) -> Option<u64> {
    let core = x.simulation.core();
    let works = core.nodes.iter().all(|node| node.absent || node.up && node.queued <= WAITING);
    let promises = x.instance().promises();
    let live = promises.iter().find(|promise| promise.aspect == Aspect::Liveness);
    let felt = recovery_time(x, live.map_or(&[][..], |live| live.assuming));
    let faults = x.faults().into_iter().filter(|fault| fault.from <= core.now && !fault.no_effect);
    let actions = x.scenario.actions.iter().map(|action| action.at.0).filter(|at| *at <= core.now);
    let last = faults.map(|fault| fault.to).chain(actions).max().unwrap_or(0);
    (works && last + felt <= core.now).then_some(last + felt)
}

impl UnreachableKeyMonitor {
    /// Forgets what later events showed.
    pub(crate) fn rewind(&mut self, event: u64) {
        self.0.retain(|_, shown| *shown <= event);
    }

    /// The first key that nobody has reached for a while, and that was not told yet.
    pub(crate) fn poll(&mut self, x: &Experiment) -> Option<Observation> {
        let (now, events) = (x.now(), x.events());
        if !x.recorder.samples.len().is_multiple_of(NOW_AND_THEN) || now < SPAN {
            return None;
        }
        let since = calm(x)?.max(now - SPAN);
        let found = failing(x.instance().history(), since);
        let (key, tries) = found.into_iter().find(|(key, _)| !self.0.contains_key(key))?;
        self.0.insert(key, events);
        let text = Text::new("unreached").with("key", words::key(key)).with("count", tries);
        let what = What::Breach(Breach { invariant: EVERY_KEY_REACHED, nodes: Vec::new(), text });
        Some(Observation { event: events, time: now, node: NodeId::default(), what })
    }
}

#[cfg(test)]
mod tests {
    use netsplit_checker::Call;

    use super::*;

    #[test]
    fn a_key_is_unreached_where_only_its_requests_fail() {
        let run = |fails: &dyn Fn(u64, u64) -> bool| {
            let mut history = History::new();
            for at in 0..200 {
                let key = at % 4;
                let invoke = history.invoke(at, Call::Read { key }, at, at);
                let outcome = if fails(key, at) { Outcome::Fail(Cause::Timeout) } else { Outcome::Ok(None) };
                history.complete(invoke, outcome, at, at);
            }
            failing(&history, 100)
        };
        assert_eq!(run(&|key, _| key == 2), [(2, 25)]);
        // What failed before does not count, nor what fails now and then, nor where all keys fail.
        assert_eq!(run(&|key, at| key == 2 && at < 180), []);
        assert_eq!(run(&|_, at| at % 3 == 0), []);
        assert_eq!(run(&|_, _| true), []);
    }
}
