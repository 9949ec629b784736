//! Explains a run that violates a guarantee: as a headline, numbered steps, a small diagram and a story.
//!
//! [`explain`] replays the run, and collects a *draft* of each step. `violation` drafts the violation and the
//! client `operations` that prove it, `faults` drafts the faults and operator actions before it, and the
//! system's waits and decisions come from the same chain as an [explanation](super::explanation)'s. `deposed` and `setting` add context to the violation, and
//! `lanes` and `story` then present the drafts. If a `script` drives the system, the steps are its `statements`.
//!
//! A step states only what happened. The steps are in chronological order, and none claims to cause the next.

pub(super) mod deposed;
pub(super) mod design;
pub(super) mod draft;
pub(super) mod faults;
mod lanes;
mod operations;
pub mod report;
pub(super) mod script;
mod setting;
pub(super) mod statements;
mod story;
pub(super) mod violation;

use netsplit_scenario::{Problem, ProblemMessage, Problems, Scenario};
use netsplit_sim::small;
use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};

use crate::present::narration::statement::capitalize;
use crate::run::design::{part_of_check, part_with_design_names};
use crate::run::experiment::Experiment;
use crate::run::setup::part_name;
use crate::teach::explanation::chain::add_reasons;
use draft::{Draft, join_list, phrase};
use faults::Disturbances;
use violation::Violation;

/// The topic that marks a scenario as a [`Counterexample::story`].
pub const STORY_TOPIC: &str = "counterexample";

/// The explanation of a run that violates a guarantee.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Counterexample {
    /// A summary, such as "Two faults are enough to cause a stale read".
    pub headline: String,
    /// The same run as a story, with a title, notes, moments and an ending.
    pub story: Scenario,
    /// The length of the run.
    pub duration: Nanos,
    /// The steps, in chronological order. The last step is the violation.
    pub steps: Vec<Step>,
    /// The lanes of the diagram, from top to bottom. None of them is empty.
    pub lanes: Vec<Lane>,
}

/// One numbered step of a [`Counterexample`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// The time of the step.
    pub at: Nanos,
    /// The beginning of the text, which is shown in bold.
    pub lead: String,
    /// The remaining text, which follows `lead` after a space. May be empty.
    pub rest: String,
    pub is_violation: bool,
}

/// One lane of a [`Counterexample`]'s diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lane {
    /// The lane's name, such as "Faults".
    pub title: String,
    /// The bars, sorted by start time. They may overlap.
    pub bars: Vec<Bar>,
}

/// A labeled period in a [`Lane`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bar {
    /// The start time.
    pub from: Nanos,
    /// The end time. It equals `from` for something instantaneous.
    pub to: Nanos,
    /// A few words, which may need more room than the bar has.
    pub label: String,
    /// The kind of thing that the bar shows.
    pub style: BarStyle,
    /// For a leader, the [hue](crate::present::charts::Band::hue) of its band on the timeline. Otherwise 0.
    pub color: u32,
    /// The index in [`Counterexample::steps`] of the step that describes the bar.
    pub step: Option<usize>,
}

/// The kind of thing that a [`Bar`] shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BarStyle {
    /// A fault or an operator action.
    Fault,
    /// A node's time as the leader.
    Leader,
    /// A client operation.
    Operation,
    Violation,
}

/// Replays `scenario` and explains, in the active language, how it violates `promise`, which is the id of a
/// guarantee or an invariant.
///
/// The explanation is best for a shrunk scenario. In any other, the earlier faults are summarized in one step.
///
/// # Errors
/// The scenario is invalid, or its run does not violate `promise`.
pub fn explain(scenario: &Scenario, promise: &str) -> Result<Counterexample, Problems> {
    let mut experiment = Experiment::open(scenario)?;
    let _names = experiment.use_names();
    experiment.seek(experiment.duration());
    while !experiment.run_checker(u64::MAX) {}
    // The violation of a part's guarantee is in that part's history, but the faults are the whole design's.
    let (mut part, own_id) = violated_part(&experiment, promise);
    let Some(mut violation) = Violation::find(part.as_ref().unwrap_or(&experiment), own_id) else {
        let message = ProblemMessage::verbatim(&phrase("not-violated", &[("id", promise.to_owned())]));
        return Err(Problems::one(Problem::new("conflict", "", message, "")));
    };
    if experiment.capabilities.script.is_some() {
        return Ok(script::explain(experiment, promise, violation));
    }

    violation.step.detail = draft::join_sentences(&[&violation.step.detail, &violation.verdict]);
    deposed::mention_deposed_leader(part.as_mut().unwrap_or(&mut experiment), &mut violation.step);
    let disturbances = Disturbances::until(&mut experiment, violation.step.at, &[]);
    let headline = headline(&disturbances, &violation);
    let mut drafts = disturbances.steps;
    drafts.extend(violation.operations.iter().cloned());
    drafts.extend(operations::other_scripted_steps(&experiment, &drafts, &violation.step));
    let rule = add_reasons(&experiment, promise, &violation, &mut drafts);
    violation.step.detail = draft::join_sentences(&[&violation.step.detail, &rule]);
    small::sort_by_key(&mut drafts, |draft| draft.at);
    drafts.push(violation.step.clone());

    Ok(Counterexample {
        story: story::build(&experiment, &headline, &drafts, &violation, None),
        headline,
        duration: experiment.duration(),
        steps: drafts.iter().map(Draft::to_step).collect(),
        lanes: lanes::build(part.as_ref().unwrap_or(&experiment), &drafts, own_id),
    })
}

/// For an id such as `db.durable`, returns the part and its own id. The part's nodes get their names in the design,
/// such as `db.n1`, so that all steps use the same names.
pub(super) fn violated_part<'a>(design: &Experiment, id: &'a str) -> (Option<Experiment>, &'a str) {
    let Some((_, own_id)) = part_of_check(design, id, u64::MAX) else { return (None, id) };
    (part_with_design_names(design, part_name(id)), own_id)
}

fn headline(disturbances: &Disturbances, violation: &Violation) -> String {
    let count = |id: &str, count: usize| (count > 0).then(|| phrase(id, &[("count", count.to_string())]));
    let mut faults = count("fault-count", disturbances.fault_count);
    // "One fault is enough" would mislead if that fault takes down the whole cluster.
    if disturbances.stopped_nodes > disturbances.fault_count {
        let number = ("number", disturbances.stopped_nodes.to_string());
        faults = faults.map(|faults| phrase("faults-on-nodes", &[("faults", faults), number]));
    }
    let causes: Vec<String> =
        faults.into_iter().chain(count("action-count", disturbances.action_count)).collect();
    let args = [
        ("count", (disturbances.fault_count + disturbances.action_count).to_string()),
        ("causes", join_list(&causes)),
        ("effect", violation.effect.clone()),
    ];
    capitalize(&phrase("headline", &args))
}
