//! Records what a batch of events did at the frontier, and takes the samples and snapshots that are due.

use netsplit_sim::cluster::Stop;
use netsplit_sim::history::Observation;

use super::MAIN_INSTANCE;
use crate::run::experiment::Experiment;
use crate::run::experiment::memory::rebalance_memory;
use crate::run::experiment::stepping::MAX_EVENTS;
use crate::run::trace::NestedEntry;

/// Records the buffered observations, moves the frontier to the cursor, and takes a sample or a snapshot
/// if one is due.
pub(super) fn record_batch(experiment: &mut Experiment, stop: Stop, nested: Vec<NestedEntry>) {
    assert!(experiment.events() >= experiment.time_travel.frontier.events, "a replay must not be recorded");
    let lists = &experiment.simulation.core().lists;
    let history = &mut experiment.instances[MAIN_INSTANCE].history;
    let mut observations = experiment.observation_buffer.drain(..);
    // Merge the nested instances' observations with the main instance's, in the order in which they happened.
    for entry in nested {
        let earlier = observations.as_slice().partition_point(|other| other.event <= entry.after);
        for observation in observations.by_ref().take(earlier) {
            experiment.recorder.observe(observation, lists, history);
        }
        experiment.recorder.log_nested(entry);
    }
    for observation in observations {
        experiment.recorder.observe(observation, lists, history);
    }
    let blocked = &mut experiment.recorder.first_blocked_times;
    blocked.extend(experiment.simulation.core().first_blocked_times().iter().skip(blocked.len()));
    experiment.time_travel.frontier = experiment.cursor();
    if stop == Stop::Limit {
        experiment.time_travel.limit =
            experiment.simulation.core().limit_reached().or(experiment.definition.runner().limit());
    } else if experiment.events() >= MAX_EVENTS {
        experiment.time_travel.limit = Some("more than 200,000,000 events");
    }
    // A batch that stopped at its event limit may have left events at this time, so its sample waits.
    if experiment.options.take_samples
        && stop != Stop::Events
        && experiment.now() >= experiment.recorder.next_sample_time()
    {
        let lost_writes = poll_lost_writes(experiment);
        poll_unreachable_keys(experiment);
        let algorithm = experiment.instance().algorithm();
        let endpoints = if experiment.recorder.ends_bucket() {
            experiment.definition.runner().sample_endpoints(experiment)
        } else {
            Vec::new()
        };
        experiment.recorder.sample(experiment.simulation.as_ref(), algorithm, lost_writes, endpoints);
    }
    if experiment.options.take_snapshots {
        take_snapshot_if_due(experiment);
    }
}

fn take_snapshot_if_due(experiment: &mut Experiment) {
    experiment.time_travel.snapshots.preallocate(experiment.simulation.events());
    if experiment.time_travel.snapshots.is_due(experiment.events()) {
        rebalance_memory(experiment);
        let checkpoint = experiment.recorder.checkpoint(experiment.instance().history());
        experiment.time_travel.snapshots.capture(
            experiment.simulation.as_ref(),
            experiment.timeline.scheduled,
            checkpoint,
        );
    }
}

/// Looks for acknowledged writes that have vanished since the last sample, and returns the number lost so
/// far.
fn poll_lost_writes(experiment: &mut Experiment) -> Option<u64> {
    let instance = &mut experiment.instances[MAIN_INSTANCE];
    let algorithm = instance.algorithm();
    let monitor = instance.lost_writes.as_mut()?;
    let since = experiment.recorder.next_sample_time() - experiment.recorder.sample_interval;
    let poll = monitor.poll(
        experiment.simulation.as_ref(),
        algorithm,
        &experiment.recorder,
        &instance.history,
        &mut instance.losses,
        since,
    );
    record_violation(experiment, poll.violation);
    poll.lost_count
}

fn poll_unreachable_keys(experiment: &mut Experiment) {
    // The monitor reads the whole experiment, so it has to be moved out while it runs.
    let Some(mut monitor) = experiment.instances[MAIN_INSTANCE].unreachable_keys.take() else { return };
    let violation = monitor.poll(experiment);
    experiment.instances[MAIN_INSTANCE].unreachable_keys = Some(monitor);
    record_violation(experiment, violation);
}

fn record_violation(experiment: &mut Experiment, violation: Option<Observation>) {
    if let Some(violation) = violation {
        experiment.recorder.observe(
            violation,
            &experiment.simulation.core().lists,
            &mut experiment.instances[MAIN_INSTANCE].history,
        );
    }
}
