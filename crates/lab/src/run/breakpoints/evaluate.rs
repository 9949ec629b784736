//! Evaluates stop conditions against a running experiment.

use netsplit_sim::NodeId;
use netsplit_sim::history::{Observation, Outcome, What};
use netsplit_sim::view::{Detail, Item};

use crate::catalog::ids::StringId;
use crate::i18n::text;
use crate::run::breakpoints::{Breakpoint, StopCondition};
use crate::run::experiment::Experiment;
use crate::run::monitors::lost_writes::{self, LOST_WRITES_SERIES};
use crate::run::recording::recorder::SAMPLES_PER_BUCKET;

/// Steps that a promise may take each time that it is looked at.
const STEPS: u64 = 100_000;
/// With more servers than this nobody counts who reaches whom.
const COUNTED: usize = 256;

/// What a fact's label or "state" or "caption" says now, all in English.
pub(crate) fn fact_value(x: &Experiment, node: u32, label: &str) -> Option<String> {
    if node as usize >= x.node_names.len() {
        return None;
    }
    let core = x.simulation.core();
    let state = &core.nodes[node as usize];
    if label == "state" && !state.up {
        return Some("crashed".to_owned());
    }
    // It is asked after each of the node's events.
    let view = |detail| x.simulation.observe(NodeId(node), detail);
    match label {
        "state" => Some(text::english_label(view(Detail::Dot).role)),
        "caption" => Some(text::render_localized_in_english(view(Detail::Full).caption)),
        _ => view(Detail::Full).items.into_iter().find_map(|item| match item {
            Item::Fact(known, value) if text::english_label(known) == label => {
                Some(text::render_localized_in_english(value))
            }
            _ => None,
        }),
    }
}

/// The servers that run.
fn servers(x: &Experiment) -> Vec<NodeId> {
    let core = x.simulation.core();
    let client = |at: usize| {
        let role = x.instance().algorithm().roles.get(usize::from(core.meta[at].role));
        role.is_some_and(|role| role.client)
    };
    let runs = |at: &usize| core.nodes[*at].up && !core.nodes[*at].absent && !client(*at);
    (0..core.nodes.len()).filter(runs).map(|at| NodeId(at as u32)).collect()
}

/// The most servers that one of them and those that it reaches come to, each way.
fn together(x: &Experiment) -> Option<usize> {
    let (core, servers) = (x.simulation.core(), servers(x));
    let reaches = |a: NodeId, b: NodeId| !core.is_cut(a, b) && !core.is_cut(b, a);
    let around = |a: &NodeId| servers.iter().filter(|b| reaches(*a, **b)).count();
    (servers.len() <= COUNTED).then(|| servers.iter().map(around).max().unwrap_or(0))
}

fn metric(x: &Experiment, id: &str) -> Option<f64> {
    let core = x.simulation.core();
    match id {
        "ok" => Some(core.tally.ok as f64),
        "failed" => Some(core.tally.failed as f64),
        "waiting" => Some(core.nodes.iter().map(|node| u64::from(node.queued)).sum::<u64>() as f64),
        "up" => Some(servers(x).len() as f64),
        "together" => together(x).map(|count| count as f64),
        LOST_WRITES_SERIES if x.instance().algorithm().series.iter().any(|series| series.id == id) => {
            lost_writes::count_at_cursor(x).map(|count| count as f64)
        }
        _ => {
            x.simulation.overview().values.into_iter().find(|(known, _)| *known == id).map(|(_, value)| value)
        }
    }
}

/// Whether a condition holds; false for what is no condition.
pub(super) fn condition_holds(x: &Experiment, at: &StopCondition) -> bool {
    match at {
        StopCondition::Metric(id, above, limit) => {
            metric(x, id).is_some_and(|value| if *above { value > *limit } else { value < *limit })
        }
        StopCondition::Fact(node, label, value) => {
            fact_value(x, *node, label).is_some_and(|now| now == *value)
        }
        StopCondition::Promise(id, wanted) => x.promise_has_grade(id, wanted, STEPS),
        StopCondition::Answered(share, within) => {
            x.share_answered_within(*within).is_some_and(|now| now >= *share)
        }
        StopCondition::At(_) | StopCondition::Event(..) | StopCondition::Message(_) => false,
    }
}

/// Before the run goes on from somewhere else: what holds already stops nothing.
pub(crate) fn arm(x: &Experiment, breaks: &mut [Breakpoint]) {
    for point in breaks.iter_mut().filter(|point| point.on) {
        point.was_true = condition_holds(x, &point.at);
    }
}

/// The next instant at which a breakpoint stops the run by itself, or looks at a number.
pub(crate) fn next_check_time(x: &Experiment, breaks: &[Breakpoint]) -> u64 {
    let on = breaks.iter().filter(|point| point.on);
    on.map(|point| due_time(x, &point.at)).min().unwrap_or(u64::MAX)
}

/// The same of one condition.
pub(super) fn due_time(x: &Experiment, at: &StopCondition) -> u64 {
    match (at, poll_interval(x, at)) {
        (StopCondition::At(at), _) if *at > x.now() => *at,
        (_, Some(pause)) => (x.now() / pause + 1) * pause,
        _ => u64::MAX,
    }
}

/// The time between two looks at a condition that is looked at now and then (ns).
fn poll_interval(x: &Experiment, at: &StopCondition) -> Option<u64> {
    let tick = x.recorder.sample_interval.max(1);
    match at {
        StopCondition::Metric(..) => Some(tick),
        StopCondition::Promise(..) | StopCondition::Answered(..) => Some(tick * SAMPLES_PER_BUCKET),
        _ => None,
    }
}

/// Whether something has just happened that is over with that.
pub(super) fn has_occurred(
    x: &Experiment,
    at: &StopCondition,
    before: (u64, u64),
    heard: &[Observation],
) -> bool {
    let core = x.simulation.core();
    let new = || core.trace.iter().rev().take_while(|record| record.event > before.0);
    let here = |node: u32, wanted: &Option<u32>| wanted.is_none_or(|wanted| wanted == node);
    match at {
        StopCondition::At(at) => before.1 < *at && *at <= x.now(),
        StopCondition::Message(kind) => {
            new().any(|r| r.kind == netsplit_sim::trace::Kind::Arrive && r.label == *kind)
        }
        StopCondition::Event(kind, node) => match kind.as_str() {
            "notable" => {
                heard.iter().any(|seen| matches!(seen.what, What::Note(_, true)) && here(seen.node.0, node))
            }
            "failed" => heard.iter().any(|seen| {
                let failed =
                    matches!(seen.what, What::Complete(_, Outcome::Fail(_) | Outcome::Unknown(_), _));
                failed && here(seen.node.0, node)
            }),
            "lost" => heard.iter().any(|seen| matches!(seen.what, What::Lost(..)) && here(seen.node.0, node)),
            kind => new().any(|record| record.kind.id() == kind && here(record.node, node)),
        },
        StopCondition::Metric(..)
        | StopCondition::Fact(..)
        | StopCondition::Promise(..)
        | StopCondition::Answered(..) => false,
    }
}

/// Whether a condition that lasts may have changed since.
pub(super) fn may_have_changed(x: &Experiment, at: &StopCondition, before: (u64, u64)) -> bool {
    match (at, poll_interval(x, at)) {
        (StopCondition::Fact(node, ..), _) => {
            let trace = x.simulation.core().trace.iter().rev();
            let mut new = trace.take_while(|record| record.event > before.0);
            new.any(|record| record.node == *node || record.node == u32::MAX)
        }
        (_, Some(pause)) => before.1 / pause != x.now() / pause,
        _ => false,
    }
}

/// After an event, or at an instant: the breakpoint that stops the run here. `before` is the number of events and the
/// instant where it was looked at last, `heard` what was observed since.
pub(crate) fn find_hit(
    x: &Experiment,
    breaks: &mut [Breakpoint],
    before: (u64, u64),
    heard: &[Observation],
) -> Option<usize> {
    let mut found = None;
    for (index, point) in breaks.iter_mut().enumerate().filter(|(_, point)| point.on) {
        let mut stops = has_occurred(x, &point.at, before, heard);
        if may_have_changed(x, &point.at, before) {
            let now = condition_holds(x, &point.at);
            stops = now && !point.was_true;
            point.was_true = now;
        }
        found = found.or(stops.then_some(index));
    }
    found
}
