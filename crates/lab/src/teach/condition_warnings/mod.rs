//! Warnings about conditions that ask for a metric, message, fact or value that the system does not have.

mod vocabulary;

use netsplit_scenario::validate::nearest;
use netsplit_scenario::{BreakpointSpec, Scenario};

use crate::catalog::declarations::message_labels;
use crate::check::warnings::Diagnostics;
use crate::i18n::text;
use crate::run::breakpoints::COMMON_METRICS;
use crate::run::breakpoints::spec::from_specs;
use crate::run::experiment::Experiment;
use crate::teach::lesson;
use crate::teach::lesson::{opening_scenario, opening_step};
use vocabulary::Vocabulary;

/// The most events to simulate when confirming that a suspect condition never holds.
const CONFIRMATION_EVENTS: u64 = 1_000_000;

impl Diagnostics<'_> {
    /// The warnings about the conditions of moments, breakpoints and lesson goals. A suspect condition is simulated before it is
    /// reported, so this can take as long as a run.
    #[must_use]
    pub fn condition_warnings(&self) -> Vec<String> {
        let scenario = &self.experiment.scenario;
        let moments = scenario.moments.iter().enumerate();
        let moments = moments
            .filter_map(|(index, moment)| Some((format!("moments[{index}].when"), moment.when.as_ref()?)));
        let stops = scenario.view.breakpoints.iter().enumerate();
        let stops = stops.map(|(index, condition)| (format!("view.breakpoints[{index}]"), condition));
        let mut warnings: Vec<String> = moments
            .chain(stops)
            .filter_map(|(path, condition)| warning(self.experiment, &path, condition))
            .collect();
        warnings.extend(goal_warnings(scenario));
        warnings
    }
}

fn goal_warnings(file: &Scenario) -> Vec<String> {
    let Some(lesson) = lesson::from_scenario(file) else { return Vec::new() };
    let mut warnings = Vec::new();
    for (step, goal) in
        lesson.steps.iter().enumerate().filter_map(|(index, step)| Some((index, step.goal.as_ref()?)))
    {
        let opened = opening_step(&lesson, step);
        let Some(mut run) = opening_scenario(file, &lesson, opened) else { continue };
        // A solution may switch to another system, and later steps continue with that one.
        let solutions = lesson.steps[opened..=step].iter().filter_map(|step| step.goal.as_ref());
        if let Some(system) = solutions.filter_map(|goal| goal.solution.system.as_ref()).next_back() {
            run.system = system.clone();
        }
        let Ok(x) = Experiment::open_lightweight(&run) else { continue };
        for (index, condition) in goal.when.iter().enumerate() {
            warnings.extend(warning(&x, &format!("lesson.steps[{step}].goal.when[{index}]"), condition));
        }
    }
    warnings
}

/// A name in a condition that the system does not seem to have.
struct Suspect<'a> {
    /// The id of the warning's message.
    message: &'static str,
    name: &'a str,
    /// The names that the system has instead.
    known: Vec<String>,
}

fn warning(x: &Experiment, path: &str, condition: &BreakpointSpec) -> Option<String> {
    let Suspect { message, name, known } = suspect(x, condition)?;
    if occurs_in_run(&x.scenario, condition) {
        return None;
    }
    let args = [
        ("path", path.to_owned()),
        ("system", x.instance().algorithm().id.to_owned()),
        ("name", name.to_owned()),
        ("fact", condition.fact.clone().unwrap_or_default()),
    ];
    let warning = text::translate(message, &args);
    let hint = match nearest(name, &known.iter().map(String::as_str).collect::<Vec<_>>()) {
        Some(near) => text::translate("warning-near", &[("near", near)]),
        // The candidates for a fact include other labels, so they are not listed.
        None if known.is_empty() || message == "warning-fact" => return Some(warning),
        None => text::translate("warning-known", &[("known", known.join(", "))]),
    };
    Some(format!("{warning} {hint}"))
}

fn suspect<'a>(x: &Experiment, condition: &'a BreakpointSpec) -> Option<Suspect<'a>> {
    let unless_known = |message, name: &'a String, known: Vec<String>| {
        (!known.contains(name)).then_some(Suspect { message, name, known })
    };
    if let Some(metric) = &condition.metric {
        return unless_known("warning-metric", metric, metrics(x));
    }
    if let Some(name) = &condition.message {
        let known = message_labels(x.instance().algorithm()).into_iter().map(str::to_owned).collect();
        let unknown = from_specs(x, std::slice::from_ref(condition)).is_empty();
        return unknown.then_some(Suspect { message: "warning-message", name, known });
    }
    let (fact, value) = (condition.fact.as_ref()?, condition.becomes.as_ref()?);
    let vocabulary = Vocabulary::new(x.instance().algorithm());
    if fact == "state" {
        unless_known("warning-value", value, vocabulary.states)
    } else if !vocabulary.facts.contains(fact) {
        Some(Suspect { message: "warning-fact", name: fact, known: vocabulary.facts })
    } else {
        (!vocabulary.has_words(value)).then_some(Suspect {
            message: "warning-value",
            name: value,
            known: Vec::new(),
        })
    }
}

/// The metrics that every system has, the system's series, and the other numbers that it reports now.
fn metrics(x: &Experiment) -> Vec<String> {
    let series = x.instance().algorithm().series.iter().map(|series| series.id);
    let reported = x.simulation.overview().values.into_iter().map(|(id, _)| id);
    let mut all: Vec<String> =
        COMMON_METRICS.into_iter().chain(series).chain(reported).map(str::to_owned).collect();
    all.sort_unstable();
    all.dedup();
    all
}

/// Whether the run shows that the name exists after all, as a value that a client wrote does.
fn occurs_in_run(scenario: &Scenario, condition: &BreakpointSpec) -> bool {
    let Ok(mut x) = Experiment::open_lightweight(scenario) else { return false };
    if x.set_goal(std::slice::from_ref(condition)).is_none() {
        return false;
    }
    x.advance(x.duration(), CONFIRMATION_EVENTS);
    x.stop_conditions().goal_met_at().is_some()
        || condition.metric.as_ref().is_some_and(|metric| metrics(&x).contains(metric))
}

impl Diagnostics<'_> {
    /// [`Self::document_warnings`] followed by [`Self::condition_warnings`].
    #[must_use]
    pub fn all_warnings(&self) -> Vec<String> {
        [self.document_warnings(), self.condition_warnings()].concat()
    }
}
