//! Acknowledged writes that are lost: they are missing from the versions that count now. [`missing_writes`] is the one source for the
//! verdict on durability and for the series [`LOST_WRITES_SERIES`] of every system.
//!
//! The search also runs during the run, at samples where something happened that can lose a write. Once no running replica
//! holds a lost write either, it is reported as a breach of the invariant [`ACKED_WRITES_SURVIVE`].

use netsplit_checker::{Call, Event, History, Outcome, Record};
use netsplit_protocols::parts::words;
use netsplit_sim::Simulation;
use netsplit_sim::history::{Observation, What};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::{self, Map, Set};
use netsplit_sim::view::{Data, Text};
use netsplit_sim::watch::Breach;

use crate::run::experiment::Experiment;
use crate::run::recording::recorder::Recorder;
use crate::run::recording::records::LogEvent;

/// What an acknowledged write that is gone breaks.
pub const ACKED_WRITES_SURVIVE: &str = "acknowledged_lasts";

/// The series of lost writes. The lab supplies its values, because a node forgets what it acknowledged when it crashes.
pub(crate) const LOST_WRITES_SERIES: &str = "lost_writes";

/// Longer histories (records) are searched only to update [`LOST_WRITES_SERIES`], and only after a likely cause.
const LONGEST: usize = 100_000;
/// At one of so many samples it is looked for whatever happened.
const NOW_AND_THEN: usize = 25;
/// So many writes are named.
const NAMED: usize = 2;

/// The acknowledged writes that are gone so far: their invocations, and the events that showed it.
#[derive(Clone, Debug, Default)]
pub(crate) struct LostWriteMonitor(Map<usize, u64>);

/// Where something happened after an instant with which an acknowledged write can vanish, the latest: a node decided
/// something of note, or began or ended a life.
fn cause(recorder: &Recorder, since: u64) -> Option<NodeId> {
    let lines = recorder.log.iter().rev().take_while(|line| line.time > since);
    let decided =
        lines.filter(|line| matches!(line.kind, LogEvent::Note(_, true))).map(|line| line.node).next();
    let turned = recorder.lifecycle.last().filter(|turn| turn.time > since).map(|turn| turn.node);
    decided.or(turned).map(NodeId)
}

impl LostWriteMonitor {
    /// Forgets what later events showed.
    pub(crate) fn rewind(&mut self, event: u64) {
        self.0.retain(|_, shown| *shown <= event);
    }

    /// Counts the lost writes if that is due, and reports those that vanished since the last time.
    pub(crate) fn poll(
        &mut self,
        world: &dyn Simulation,
        recorder: &Recorder,
        history: &History,
        since: u64,
    ) -> (Option<u64>, Option<Observation>) {
        let records = history.records();
        let (node, before) = (cause(recorder, since), recorder.lost_writes());
        // A replaced leader may still be acknowledging writes.
        let growing = before.is_some_and(|count| count > self.0.len() as u64);
        let due = if records.len() > LONGEST {
            node.is_some() && before.is_some()
        } else {
            node.is_some() || growing || recorder.samples.len().is_multiple_of(NOW_AND_THEN)
        };
        let data = if due { world.data() } else { Data::default() };
        let Some(versions) = surviving_versions(&data) else { return (before, None) };
        let gone = missing_writes(history, records, &versions);
        let count = gone.len() as u64;
        // A replica that still holds a value that no longer counts has not given up its writes yet.
        let settled = data.replicas.iter().flatten().all(|write| versions.contains_key(write));
        (Some(count), settled.then(|| self.report(gone, node, world, history)).flatten())
    }

    /// The breach for those lost writes that have not been reported yet.
    fn report(
        &mut self,
        gone: Vec<usize>,
        node: Option<NodeId>,
        world: &dyn Simulation,
        history: &History,
    ) -> Option<Observation> {
        let records = history.records();
        let new: Vec<usize> = gone.into_iter().filter(|write| !self.0.contains_key(write)).collect();
        let named = new.iter().take(NAMED).filter_map(|write| {
            let (key, value) = wrote(history.call(&records[*write])?)?;
            Some(format!("{} = {}", words::key(key), words::value(value)))
        });
        let named: Vec<String> = named.collect();
        if named.is_empty() {
            return None;
        }
        for write in &new {
            self.0.insert(*write, world.events());
        }
        let text = Text::new("lost-writes")
            .with("count", new.len() as u64)
            .with("which", named.join(", "))
            .with("more", new.len().saturating_sub(NAMED) as u64);
        let breach = Breach { invariant: ACKED_WRITES_SURVIVE, nodes: node.into_iter().collect(), text };
        Some(Observation {
            event: world.events(),
            time: world.now(),
            node: node.unwrap_or_default(),
            what: What::Breach(breach),
        })
    }
}

fn wrote(call: &Call) -> Option<(u64, u64)> {
    match call {
        Call::Write { key, value } | Call::Cas { key, new: value, .. } => Some((*key, *value)),
        Call::Read { .. } | Call::Work | Call::Other(_) => None,
    }
}

/// The versions that count now, as pairs of key and value; nothing if the system does not order them.
pub(crate) fn surviving_versions(data: &Data) -> Option<Set<(u64, u64)>> {
    let keys = data.versions.as_ref()?.iter();
    Some(keys.flat_map(|(key, values)| values.iter().map(|value| ((*key, *value), ()))).collect())
}

/// The invocations of the acknowledged writes in `records` that are not among the versions, in order.
pub(crate) fn missing_writes(
    history: &History,
    records: &[Record],
    versions: &Set<(u64, u64)>,
) -> Vec<usize> {
    // Like the checker, this skips keys that were ever deleted: their versions have no known order.
    let deletes = |record: &Record| match record.what {
        Event::Invoke(Call::Write { key, value: Call::NOTHING }) => Some((key, ())),
        _ => None,
    };
    let deleted: Set<u64> = records.iter().filter_map(deletes).collect();
    let lost = |record: &Record| {
        let Event::Complete { invoke, outcome: Outcome::Ok(answer) } = &record.what else { return None };
        let call = history.call(record)?;
        // A comparison that did not hold wrote nothing.
        let done = !matches!(call, Call::Cas { .. }) || *answer != Some(0);
        let write = wrote(call).filter(|(key, _)| done && !deleted.contains(key))?;
        (!versions.contains(&write)).then_some(*invoke)
    };
    let mut lost: Vec<usize> = records.iter().filter_map(lost).collect();
    small::sort_by_key(&mut lost, |invoke| *invoke as u64);
    lost
}

/// The invocations of reads that returned a value which is not among the versions: the first read of each such value.
pub(crate) fn vanished_reads(
    history: &History,
    records: &[Record],
    versions: &Set<(u64, u64)>,
) -> Vec<usize> {
    let mut seen = Set::new();
    let vanished = |record: &Record| {
        let Event::Complete { invoke, outcome: Outcome::Ok(Some(value)) } = record.what else { return None };
        let Call::Read { key } = *history.call(record)? else { return None };
        (!versions.contains(&(key, value)) && seen.add((key, value))).then_some(invoke)
    };
    records.iter().filter_map(vanished).collect()
}

/// The values of the system's own series at the cursor.
pub(crate) fn series_values(x: &Experiment) -> Vec<(&'static str, f64)> {
    let mut values = x.simulation.overview().values;
    if let Some((_, value)) = values.iter_mut().find(|(id, _)| *id == LOST_WRITES_SERIES)
        && let Some(count) = count_at_cursor(x)
    {
        *value = count as f64;
    }
    values
}

/// The number of lost writes at the cursor.
pub(crate) fn count_at_cursor(x: &Experiment) -> Option<u64> {
    let versions = surviving_versions(&x.simulation.data())?;
    Some(missing_writes(x.instance().history(), x.instance().history().prefix(x.events()), &versions).len()
        as u64)
}
