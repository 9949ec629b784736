//! Evaluates stop conditions against a running experiment.
//!
//! A condition is either an *occurrence*, such as the arrival of a message, or a *state*, such as a metric
//! above a threshold. [`has_occurred`] detects occurrences and [`condition_holds`] tests states. Testing a
//! state is expensive, so it is done only when [`may_have_changed`] returns true.
//!
//! A [`Breakpoint`] keeps its condition in `at`, and `on` says whether it is enabled. A *fact* is a labeled
//! value in a node's view. The *cursor* is the run's current position.

use netsplit_sim::NodeId;
use netsplit_sim::history::{Observation, ObservationKind, Outcome};
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::Kind;
use netsplit_sim::view::{Detail, Item};

use crate::catalog::ids::StringId;
use crate::i18n::text;
use crate::run::breakpoints::{Breakpoint, StopCondition};
use crate::run::experiment::Experiment;
use crate::run::experiment::statistics::{OperationCounts, share_answered_within};
use crate::run::monitors::lost_writes::{DROPPED_WRITES_SERIES, LOST_WRITES_SERIES, series_values};
use crate::run::numbering::{core_of, message_kinds};
use crate::run::recording::recorder::SAMPLES_PER_BUCKET;
use crate::run::trace::{NO_NODE, TraceRecord};

/// The checker's step budget for each evaluation of a promise.
const PROMISE_CHECK_STEPS: u64 = 100_000;
/// The `together` metric ([`max_reachable_servers`]) takes quadratic time, so it is undefined for more
/// servers than this.
const MAX_SERVERS_FOR_REACHABILITY: usize = 256;

/// The events since the conditions were last evaluated.
pub(crate) struct Step<'a> {
    /// The time at which the step began.
    pub start: Nanos,
    pub records: &'a [TraceRecord],
    pub observations: &'a [Observation],
}

/// The current value of a node's fact, by its English label. The labels `"state"` and `"caption"` select
/// those parts of its view.
pub(crate) fn fact_value(experiment: &Experiment, node: u32, label: &str) -> Option<String> {
    let _names = experiment.use_names();
    fact_wordings(experiment, node, label).map(|(current, _)| current)
}

/// Returns the [`fact_value`], and its former wording if it has one. `label` may be a former wording too.
fn fact_wordings(experiment: &Experiment, node: u32, label: &str) -> Option<(String, Option<String>)> {
    if node as usize >= experiment.node_names.len() {
        return None;
    }
    let state = &core_of(experiment, node).nodes[node as usize];
    if label == "state" && !state.up {
        return Some(("crashed".to_owned(), None));
    }
    // This runs after each of the node's events, so request no more detail than needed. `Dot` is the least.
    let view = |detail| experiment.simulation.observe(NodeId(node), detail);
    let wordings = |phrase: String| {
        let former = text::former_phrase(&phrase);
        (text::render_localized_in_english(phrase), former)
    };
    let has_label = |id: &str| {
        text::english_label(id) == label || text::former_label(id).is_some_and(|former| former == label)
    };
    match label {
        "state" => {
            let role = view(Detail::Dot).role;
            Some((text::english_label(role), text::former_label(role)))
        }
        "caption" => Some(wordings(view(Detail::Full).caption)),
        _ => view(Detail::Full).items.into_iter().find_map(|item| match item {
            Item::Fact { label: name, value } if has_label(name) => Some(wordings(value)),
            _ => None,
        }),
    }
}

fn running_servers(experiment: &Experiment) -> Vec<NodeId> {
    let core = experiment.simulation.core();
    let is_client = |index: usize| {
        let role = experiment.instance().algorithm().roles.get(usize::from(core.meta[index].role));
        role.is_some_and(|role| role.client)
    };
    let is_running =
        |index: &usize| core.nodes[*index].up && !core.nodes[*index].absent && !is_client(*index);
    (0..core.nodes.len()).filter(is_running).map(|index| NodeId(index as u32)).collect()
}

/// The largest number of running servers that one of them can exchange messages with, counting itself.
fn max_reachable_servers(experiment: &Experiment) -> Option<usize> {
    let core = experiment.simulation.core();
    let servers = running_servers(experiment);
    let are_connected = |a: NodeId, b: NodeId| !core.is_cut(a, b) && !core.is_cut(b, a);
    let reachable_from =
        |server: &NodeId| servers.iter().filter(|peer| are_connected(*server, **peer)).count();
    (servers.len() <= MAX_SERVERS_FOR_REACHABILITY)
        .then(|| servers.iter().map(reachable_from).max().unwrap_or(0))
}

/// The current value of one of the [`COMMON_METRICS`](super::COMMON_METRICS) or of an instance's series.
pub fn metric_value(experiment: &Experiment, id: &str) -> Option<f64> {
    let core = experiment.simulation.core();
    match id {
        "ok" | "failed" => {
            let OperationCounts { ok, failed, overdue: _overdue } = experiment.operation_counts();
            Some(if id == "ok" { ok } else { failed } as f64)
        }
        "waiting" => Some(core.nodes.iter().map(|node| u64::from(node.queued)).sum::<u64>() as f64),
        "up" => Some(running_servers(experiment).len() as f64),
        "together" => max_reachable_servers(experiment).map(|count| count as f64),
        // The lab counts these itself, because a node forgets what it acknowledged when it crashes.
        LOST_WRITES_SERIES | DROPPED_WRITES_SERIES => {
            series_values(experiment).into_iter().find(|(name, _)| *name == id).map(|(_, value)| value)
        }
        _ => {
            let (name, own_id) = id.split_once('.').unwrap_or((experiment.instance().name(), id));
            let instance = experiment.instances().iter().find(|instance| instance.name() == name)?;
            let values = instance.numbering.simulation_in(experiment.simulation.as_ref()).overview().values;
            values.into_iter().find(|(name, _)| *name == own_id).map(|(_, value)| value)
        }
    }
}

/// Whether a state condition holds at the cursor. Always false for an occurrence.
pub(crate) fn condition_holds(experiment: &Experiment, condition: &StopCondition) -> bool {
    match condition {
        StopCondition::Metric { id, above, threshold } => metric_value(experiment, id)
            .is_some_and(|value| if *above { value > *threshold } else { value < *threshold }),
        StopCondition::Fact { node, label, value } => fact_wordings(experiment, *node, label)
            .is_some_and(|(current, former)| current == *value || former.as_ref() == Some(value)),
        StopCondition::Promise { id, outcome: grade } => {
            experiment.checks().promise_has_grade(id, *grade, PROMISE_CHECK_STEPS)
        }
        StopCondition::Answered { fraction: share, latency: within } => {
            share_answered_within(experiment, *within).is_some_and(|actual| actual >= *share)
        }
        StopCondition::At(_) | StopCondition::Event { .. } | StopCondition::Message(_) => false,
    }
}

/// Records which breakpoints already hold at the cursor, so that they do not fire immediately.
pub(crate) fn arm(experiment: &Experiment, breakpoints: &mut [Breakpoint]) {
    for breakpoint in breakpoints.iter_mut().filter(|breakpoint| breakpoint.is_enabled) {
        breakpoint.was_true = condition_holds(experiment, &breakpoint.at);
    }
}

/// The earliest [`due_time`] of all enabled breakpoints.
pub(crate) fn next_check_time(experiment: &Experiment, breakpoints: &[Breakpoint]) -> u64 {
    let enabled = breakpoints.iter().filter(|breakpoint| breakpoint.is_enabled);
    enabled.map(|breakpoint| due_time(experiment, &breakpoint.at)).min().unwrap_or(u64::MAX)
}

/// The next time at which a condition must be evaluated even if no event happens, or `u64::MAX` if there
/// is none.
pub(super) fn due_time(experiment: &Experiment, condition: &StopCondition) -> Nanos {
    match (condition, poll_interval(experiment, condition)) {
        (StopCondition::At(time), _) if *time > experiment.now() => *time,
        (_, Some(interval)) => (experiment.now() / interval + 1) * interval,
        _ => u64::MAX,
    }
}

/// The time between evaluations of a polled condition, or `None` if the condition is not polled.
fn poll_interval(experiment: &Experiment, condition: &StopCondition) -> Option<Nanos> {
    let sample_interval = experiment.recorder.sample_interval.max(1);
    match condition {
        StopCondition::Metric { .. } => Some(sample_interval),
        StopCondition::Promise { .. } | StopCondition::Answered { .. } => {
            Some(sample_interval * SAMPLES_PER_BUCKET)
        }
        _ => None,
    }
}

/// Whether an occurrence happened in a step. Always false for a state.
pub(super) fn has_occurred(experiment: &Experiment, condition: &StopCondition, step: &Step<'_>) -> bool {
    match condition {
        StopCondition::At(time) => step.start < *time && *time <= experiment.now(),
        StopCondition::Message(kind) => {
            // Kinds can share a name, such as a program's type for the clients' messages and for those between nodes.
            let name = |kind: u8| {
                message_kinds(experiment)
                    .get(usize::from(kind))
                    .map(|listed| (listed.instance, listed.kind.label))
            };
            step.records.iter().any(|record| record.kind == Kind::Arrive && name(record.label) == name(*kind))
        }
        StopCondition::Event { kind, node: node_filter } => {
            let matches_node = |node: u32| node_filter.is_none_or(|wanted| wanted == node);
            let mut observed = step
                .observations
                .iter()
                .filter(|observation| matches_node(observation.node.0))
                .map(|observation| &observation.kind);
            match kind.as_str() {
                "notable" => {
                    observed.any(|kind| matches!(kind, ObservationKind::Note { is_notable: true, .. }))
                }
                "failed" => observed.any(|kind| {
                    matches!(
                        kind,
                        ObservationKind::Complete { outcome: Outcome::Fail(_) | Outcome::Unknown(_), .. }
                    )
                }),
                "lost" => observed.any(|kind| matches!(kind, ObservationKind::Lost { .. })),
                id => step.records.iter().any(|record| record.kind.id() == id && matches_node(record.node)),
            }
        }
        StopCondition::Metric { .. }
        | StopCondition::Fact { .. }
        | StopCondition::Promise { .. }
        | StopCondition::Answered { .. } => false,
    }
}

/// Whether a state condition needs to be tested again after a step.
pub(super) fn may_have_changed(experiment: &Experiment, condition: &StopCondition, step: &Step<'_>) -> bool {
    match (condition, poll_interval(experiment, condition)) {
        // A record without a node, such as a fault's, may affect any node.
        (StopCondition::Fact { node, .. }, _) => {
            step.records.iter().any(|record| record.node == *node || record.node == NO_NODE)
        }
        (_, Some(interval)) => step.start / interval != experiment.now() / interval,
        _ => false,
    }
}

/// Updates all enabled breakpoints after a step, and returns the index of the first that fires.
pub(crate) fn find_hit(
    experiment: &Experiment,
    breakpoints: &mut [Breakpoint],
    step: &Step<'_>,
) -> Option<usize> {
    let mut first_hit = None;
    for (index, breakpoint) in
        breakpoints.iter_mut().enumerate().filter(|(_, breakpoint)| breakpoint.is_enabled)
    {
        let mut fires = has_occurred(experiment, &breakpoint.at, step);
        if may_have_changed(experiment, &breakpoint.at, step) {
            let is_true = condition_holds(experiment, &breakpoint.at);
            fires = is_true && !breakpoint.was_true;
            breakpoint.was_true = is_true;
        }
        if fires && first_hit.is_none() {
            first_hit = Some(index);
        }
    }
    first_hit
}
