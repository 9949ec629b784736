//! Puts the figures that come from the clients' history into a scene.
//!
//! Nodes cannot supply them: a node forgets its counts when it crashes, does not know whether its response arrived, and
//! knows nothing of the warm-up.

use netsplit_sim::scene::{Counter, Note, RunTotal, Scene, Tone};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use crate::run::experiment::Experiment;
use crate::run::experiment::statistics::ended_in_last_second;
use crate::run::monitors::lost_writes::{
    ACKED_WRITES_SURVIVE, DROPPED_WRITES_SERIES, count_if_cheap, reported_writes, series_values,
};

/// How long a client is marked after its writes were lost.
const MARK_DURATION: Nanos = 12_000_000_000;

/// Sets the counters of answered and failed requests and of lost writes, and marks the clients that have errors or lost writes.
pub(super) fn complete(experiment: &Experiment, scene: &mut Scene) {
    let charts_lost_writes = experiment.recorder.lost_writes().is_some();
    for counter in &mut scene.counters {
        match counter.total {
            Some(RunTotal::Answered) => *counter = Counter::answered(experiment.operation_counts().ok),
            Some(RunTotal::AnsweredPerSecond) => {
                let second = experiment.last_second();
                let tone = if second.unsuccessful() > second.ok { Tone::Bad } else { Tone::Normal };
                *counter = Counter::answered_per_second(second.rate(second.ok).round() as u64).tone(tone);
            }
            Some(RunTotal::Failed) => {
                // A system may show its failures as mere warnings.
                let tone = if counter.tone == Tone::Warning { Tone::Warning } else { Tone::Bad };
                *counter = Counter::failed(experiment.operation_counts().failed, tone);
            }
            Some(RunTotal::LostWrites) if !charts_lost_writes => {
                if let Some((_, count)) =
                    series_values(experiment).iter().find(|(id, _)| *id == DROPPED_WRITES_SERIES)
                {
                    *counter = Counter::lost_writes(*count as u64);
                } else if reported_writes(experiment, 0).next().is_none()
                    && let Some(count @ 1..) = count_if_cheap(experiment)
                {
                    // The loss is reported only once the deposed leader has discarded the writes.
                    *counter = Counter::problem(text!("scene-writes-being-lost"), count, Tone::Warning);
                }
            }
            Some(RunTotal::LostWrites) | None => {}
        }
    }
    mark_users_with_errors(experiment, scene);
    if charts_lost_writes {
        mark_clients_with_lost_writes(experiment, scene);
    }
}

/// Gives each client that stands for many users its error rate in the last second, unless that is zero.
fn mark_users_with_errors(experiment: &Experiment, scene: &mut Scene) {
    let (kind, mut requests) = (text!("scene-kind-users"), None);
    for label in scene.labels.iter_mut().filter(|label| label.kind == kind) {
        let requests = requests.get_or_insert_with(|| ended_in_last_second(experiment));
        let own = requests.iter().filter(|request| request.client == label.node);
        let (ended, failed) = (own.clone().count(), own.filter(|request| request.failure.is_some()).count());
        if failed > 0 {
            let percent = ((100 * failed + ended / 2) / ended).max(1);
            label.state = Note::new(text!("scene-client-errors", percent = percent), Tone::Bad);
        }
    }
}

fn mark_clients_with_lost_writes(experiment: &Experiment, scene: &mut Scene) {
    let mut losses = experiment.recorder.invariant_violations.iter();
    let first_recent = losses.find(|it| {
        it.violation.invariant == ACKED_WRITES_SURVIVE && experiment.now() < it.time + MARK_DURATION
    });
    let Some(first_recent) = first_recent else { return };
    let records = experiment.instance().history().records();
    for write in reported_writes(experiment, first_recent.event) {
        let client = experiment.recorder.process_owners[records[write].process as usize];
        // A problem with the client's latest request takes precedence.
        let label = scene.labels.iter_mut().find(|label| label.node == client);
        if let Some(label) = label.filter(|label| !matches!(label.state.tone, Tone::Bad | Tone::Warning)) {
            label.state = Note::new(text!("scene-client-lost-writes"), Tone::Bad);
        }
    }
}
