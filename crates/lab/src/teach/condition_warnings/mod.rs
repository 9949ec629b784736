//! Warns about conditions that can never hold because they name something that the system does not have.
//!
//! Story moments, breakpoints and lesson goals wait for a condition on a metric, a message type or a *fact*
//! (a labeled value in a node's state). A misspelled name would silently never match. A value may also come
//! from a client, so an undeclared name is only a suspect, and is reported if it does not turn up in a trial run.

mod vocabulary;

use netsplit_scenario::validate::nearest;
use netsplit_scenario::{BreakpointSpec, Scenario};

use crate::catalog::declarations::message_labels;
use crate::check::warnings::Diagnostics;
use crate::i18n::labeled::Labeled;
use crate::i18n::text;
use crate::present::breakpoint_choices::metric_choices;
use crate::run::breakpoints::goal::counted_from_cursor;
use crate::run::breakpoints::set_goal;
use crate::run::breakpoints::spec::from_specs;
use crate::run::experiment::{Experiment, Options};
use crate::teach::lesson::{self, opening_scenario, opening_step};
use vocabulary::Vocabulary;

/// The maximum number of events to simulate when confirming that a suspect condition never holds.
const TRIAL_EVENT_BUDGET: u64 = 1_000_000;

impl Diagnostics<'_> {
    /// The warnings about the conditions of moments, breakpoints and lesson goals. A suspect condition is
    /// simulated before it is reported, so this can take as long as a run.
    pub fn condition_warnings(&self) -> Vec<String> {
        let scenario = &self.experiment.scenario;
        let moments = scenario.moments.iter().enumerate();
        let moments = moments
            .filter_map(|(index, moment)| Some((format!("moments[{index}].when"), moment.when.as_ref()?)));
        let breakpoints = scenario.view.breakpoints.iter().enumerate();
        let breakpoints =
            breakpoints.map(|(index, condition)| (format!("view.breakpoints[{index}]"), condition));
        let mut warnings: Vec<String> = moments
            .chain(breakpoints)
            .filter_map(|(path, condition)| check_condition(self.experiment, &path, condition))
            .collect();
        warnings.extend(goal_warnings(scenario));
        warnings
    }

    /// [`Self::document_warnings`] followed by [`Self::condition_warnings`].
    pub fn all_warnings(&self) -> Vec<String> {
        [self.document_warnings(), self.condition_warnings()].concat()
    }
}

fn goal_warnings(document: &Scenario) -> Vec<String> {
    let Some(lesson) = lesson::from_scenario(document) else { return Vec::new() };
    let mut warnings = Vec::new();
    for (step_index, step) in lesson.steps.iter().enumerate() {
        let Some(goal) = &step.goal else { continue };
        let opening_index = opening_step(&lesson, step_index);
        let Some(mut scenario) = opening_scenario(document, &lesson, opening_index) else { continue };
        // A solution may switch to another system, and later steps continue with that one.
        let goals = lesson.steps[opening_index..=step_index].iter().filter_map(|step| step.goal.as_ref());
        if let Some(system) = goals.filter_map(|goal| goal.solution.system.as_ref()).next_back() {
            scenario.replace_system(system.clone());
        }
        let Ok(experiment) = Experiment::open_with(&scenario, Options::LIGHTWEIGHT) else { continue };
        for (index, condition) in counted_from_cursor(&experiment, &goal.when).iter().enumerate() {
            let path = format!("lesson.steps[{step_index}].goal.when[{index}]");
            warnings.extend(check_condition(&experiment, &path, condition));
        }
    }
    warnings
}

/// A name in a condition that the system does not seem to have.
struct Suspect<'a> {
    /// The id of the warning's message.
    message_id: &'static str,
    name: &'a str,
    /// The names that the system has instead.
    candidates: Vec<String>,
}

/// Returns a warning if the condition at `path` in the document names something that does not exist.
fn check_condition(experiment: &Experiment, path: &str, condition: &BreakpointSpec) -> Option<String> {
    let Suspect { message_id, name, candidates } = find_suspect(experiment, condition)?;
    if occurs_in_run(&experiment.scenario, condition) {
        return None;
    }
    let args = [
        ("path", path.to_owned()),
        ("system", experiment.instance().algorithm().id.to_owned()),
        ("name", name.to_owned()),
        ("fact", condition.fact.clone().unwrap_or_default()),
    ];
    let warning = text::translate(message_id, &args);
    let hint = match nearest(name, &candidates.iter().map(String::as_str).collect::<Vec<_>>()) {
        Some(suggestion) => text::translate("warning-near", &[("near", suggestion)]),
        None if candidates.is_empty() => return Some(warning),
        None => text::translate("warning-known", &[("known", candidates.join(", "))]),
    };
    Some(format!("{warning} {hint}"))
}

fn find_suspect<'a>(experiment: &Experiment, condition: &'a BreakpointSpec) -> Option<Suspect<'a>> {
    let suspect_unless_listed = |message_id, name: &'a String, candidates: Vec<String>| {
        (!candidates.contains(name)).then_some(Suspect { message_id, name, candidates })
    };
    if let Some(metric) = &condition.metric {
        return suspect_unless_listed("warning-metric", metric, metric_names(experiment));
    }
    if let Some(name) = &condition.message {
        let mut candidates = Vec::new();
        for instance in experiment.instances() {
            candidates
                .extend(message_labels(instance.algorithm()).into_iter().map(|id| instance.qualify(id)));
        }
        let is_unknown = from_specs(experiment, std::slice::from_ref(condition)).is_empty();
        return is_unknown.then_some(Suspect { message_id: "warning-message", name, candidates });
    }
    // What remains is a condition of the form "this fact becomes that value".
    let fact = condition.fact.as_ref()?;
    let value = condition.becomes.as_ref()?;
    let vocabulary = Vocabulary::new(experiment, condition.node.as_deref().unwrap_or_default());
    if fact == "state" {
        suspect_unless_listed("warning-value", value, vocabulary.states)
            .filter(|_| !vocabulary.former.contains(value))
    } else if !vocabulary.facts.contains(fact) && !vocabulary.former.contains(fact) {
        Some(Suspect { message_id: "warning-fact", name: fact, candidates: vocabulary.facts })
    } else {
        (!vocabulary.may_contain(value)).then_some(Suspect {
            message_id: "warning-value",
            name: value,
            candidates: Vec::new(),
        })
    }
}

/// The common metrics, the series of all instances, and any other values that the system reports at the cursor.
fn metric_names(experiment: &Experiment) -> Vec<String> {
    let declared = metric_choices(experiment).into_iter().map(|Labeled { value: id, .. }| id);
    let reported = experiment.simulation.overview().values.into_iter().map(|(id, _)| id);
    let mut names: Vec<String> = declared.chain(reported.map(str::to_owned)).collect();
    names.sort_unstable();
    names.dedup();
    names
}

/// Whether a trial run shows that the name exists after all. For example, it may be a value that a client
/// writes.
fn occurs_in_run(scenario: &Scenario, condition: &BreakpointSpec) -> bool {
    let Ok(mut experiment) = Experiment::open_with(scenario, Options::LIGHTWEIGHT) else { return false };
    if set_goal(&mut experiment, std::slice::from_ref(condition)).is_none() {
        return false;
    }
    experiment.advance(experiment.duration(), TRIAL_EVENT_BUDGET);
    experiment.stop_conditions().goal_met_at().is_some()
        || condition.metric.as_ref().is_some_and(|metric| metric_names(&experiment).contains(metric))
}
