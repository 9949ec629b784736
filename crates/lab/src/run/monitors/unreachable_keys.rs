//! Detects keys whose requests keep failing although the cluster is healthy and other keys work.
//!
//! The monitor waits until the system has had time to recover from every fault. It then reports each such key
//! once, as a violation of [`EVERY_KEY_REACHED`].

use netsplit_checker::{Cause, Event, History, Outcome};
use netsplit_protocols::parts::names;
use netsplit_sim::history::{Observation, ObservationKind};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::watch::Violation;

use crate::run::experiment::Experiment;
use crate::run::timeline::faults::effective_faults;
use crate::run::timeline::recovery::{aftermath, longest_recovery_time};
use crate::run::timeline::spans::effective_actions;

/// The id of the invariant that every key is reachable in a healthy cluster.
pub(crate) const EVERY_KEY_REACHED: &str = "every_key_reached";

/// How far back requests are considered.
const WINDOW: Nanos = 10_000_000_000;
/// The number of failures needed to call a key unreachable, and of responses needed to call the other keys
/// healthy.
const MIN_REQUESTS: u64 = 6;
/// The other keys are healthy only if they have at least this many responses per failure.
const MIN_RESPONSES_PER_FAILURE: u64 = 20;
/// A node with a longer queue is overloaded, which would explain the failures.
const MAX_HEALTHY_QUEUE: u32 = 16;
/// The monitor is polled at each of the recorder's periodic samples, but searches only once per this many.
const SAMPLES_PER_SEARCH: usize = 10;

/// Searches for unreachable keys during a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct UnreachableKeyMonitor {
    /// Maps each reported key to the event at which it was reported.
    reported: Map<u64, u64>,
}

/// How many requests reached a server that is responsible for their key, and how many did not.
#[derive(Default)]
struct RequestCounts {
    reached: u64,
    unreached: u64,
}

/// Whether a request failed to reach a responsible server. An error or overload response means that it
/// reached one.
fn is_unreached(outcome: Outcome) -> bool {
    let (Outcome::Fail(cause) | Outcome::Unknown(cause)) = outcome else { return false };
    matches!(cause, Cause::Timeout | Cause::Refused | Cause::Unavailable)
}

/// The keys for which every request invoked from time `since` on has failed, as `(key, failures)`. Empty
/// unless the other keys are healthy.
fn unreachable_keys(history: &History, since: u64) -> Vec<(u64, u64)> {
    let records = history.records();
    let start = records.partition_point(|record| record.time < since);
    let mut by_key: Map<u64, RequestCounts> = Map::new();
    for record in &records[start..] {
        let Event::Complete { invoke, outcome } = &record.entry else { continue };
        if *invoke < start {
            continue;
        }
        let Some(key) = history.call(record).and_then(netsplit_checker::Call::key) else { continue };
        let counts = by_key.get_or_insert_with(key, RequestCounts::default);
        if is_unreached(*outcome) { counts.unreached += 1 } else { counts.reached += 1 }
    }
    let mut other_keys = RequestCounts::default();
    for counts in by_key.values().filter(|counts| counts.reached > 0) {
        other_keys.reached += counts.reached;
        other_keys.unreached += counts.unreached;
    }
    let other_keys_are_healthy = other_keys.reached >= MIN_REQUESTS
        && other_keys.reached >= other_keys.unreached * MIN_RESPONSES_PER_FAILURE;
    if !other_keys_are_healthy {
        return Vec::new();
    }
    by_key
        .iter()
        .filter(|(_, counts)| counts.reached == 0 && counts.unreached >= MIN_REQUESTS)
        .map(|(key, counts)| (*key, counts.unreached))
        .collect()
}

/// The time by which the system should have recovered from all faults, actions and waits for an operator.
/// Returns `None` if that is in the future, or if a node is down or overloaded.
fn healthy_since(experiment: &Experiment) -> Option<u64> {
    let core = experiment.simulation.core();
    // An `absent` node is a spare that has not joined yet.
    let nodes_are_healthy =
        core.nodes.iter().all(|node| node.absent || (node.up && node.queued <= MAX_HEALTHY_QUEUE));
    let recovery = longest_recovery_time(experiment);
    let faults = effective_faults(experiment).into_iter().filter(|(_, span)| span.fault.at <= core.now);
    let fault_ends = faults.map(|(_, span)| span.end.saturating_add(aftermath(experiment, &span)));
    let action_times = effective_actions(experiment).map(|(at, _)| at).filter(|time| *time <= core.now);
    // A node that waits for an operator can be running and yet out of service.
    let recorder = &experiment.recorder;
    let last_wait = recorder.samples.iter().rposition(|sample| sample.awaits_operator);
    let wait_end = last_wait.map(|index| (index as u64 + 1) * recorder.sample_interval);
    let last_disruption = fault_ends.chain(action_times).chain(wait_end).max().unwrap_or(0);
    let recovered_at = last_disruption.saturating_add(recovery);
    (nodes_are_healthy && recovered_at <= core.now).then_some(recovered_at)
}

impl UnreachableKeyMonitor {
    /// Forgets the reports that were made after event number `event`.
    pub(crate) fn rewind(&mut self, event: u64) {
        self.reported.retain(|_, reported_at| *reported_at <= event);
    }

    /// If a search is due, returns a violation for the first unreachable key that has not been reported yet.
    pub(crate) fn poll(&mut self, experiment: &Experiment) -> Option<Observation> {
        let now = experiment.now();
        if !experiment.recorder.samples.len().is_multiple_of(SAMPLES_PER_SEARCH) || now < WINDOW {
            return None;
        }
        let since = healthy_since(experiment)?.max(now - WINDOW);
        let keys = unreachable_keys(experiment.instance().history(), since);
        let (key, failures) = keys.into_iter().find(|(key, _)| !self.reported.contains_key(key))?;
        let event = experiment.events();
        self.reported.insert(key, event);
        let text = Text::new("unreached").with("key", names::format_key(key)).with("count", failures);
        let violation = Violation::on_nodes(EVERY_KEY_REACHED, Vec::new(), text);
        Some(Observation {
            event,
            time: now,
            node: NodeId::default(),
            kind: ObservationKind::Violation(violation),
        })
    }
}

#[cfg(test)]
mod tests {
    use netsplit_checker::Call;

    use super::*;

    #[test]
    fn a_key_is_unreachable_if_only_its_requests_fail() {
        let run = |fails: &dyn Fn(u64, u64) -> bool| {
            let mut history = History::new();
            for time in 0..200 {
                let key = time % 4;
                let invoke = history.invoke(time, Call::Read { key }, time, time);
                let outcome =
                    if fails(key, time) { Outcome::Fail(Cause::Timeout) } else { Outcome::Ok(None) };
                history.complete(invoke, outcome, time, time);
            }
            unreachable_keys(&history, 100)
        };
        assert_eq!(run(&|key, _| key == 2), [(2, 25)]);
        // No key is unreachable if it has recovered, if failures are sporadic, or if all keys fail.
        assert_eq!(run(&|key, time| key == 2 && time < 180), []);
        assert_eq!(run(&|_, time| time % 3 == 0), []);
        assert_eq!(run(&|_, _| true), []);
    }
}
