//! The diagnosis of a whole run in words, and the defaults that it depends on.

use netsplit_scenario::Scenario;
use netsplit_scenario::design::Mark;
use netsplit_sim::view::Text;
use serde::Serialize;

use crate::i18n::text::{render_attribute, render_text, translate};
use crate::run::design::{Incident, Run, algorithm_at};
use crate::run::experiment::Experiment;

const MAX_LISTED_GUESSES: usize = 6;

/// A period of trouble with one cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct IncidentReport {
    /// When its effects began, to the second.
    pub from_ns: u64,
    /// When they ended.
    pub to_ns: u64,
    /// The name of the part that caused it, or `None` if the evidence does not point to one part.
    pub part: Option<String>,
    /// The kind of its [cause](Incident::cause), such as "down" or "overload".
    pub cause: &'static str,
    /// The users' requests that failed in that time.
    pub failed_requests: u64,
    /// Its cause and its effect in words.
    pub summary: String,
    /// Whether the summary of the whole run has the same sentences.
    #[serde(skip)]
    pub is_in_run_summary: bool,
}

impl IncidentReport {
    pub(super) fn new(run: Run<'_>, incident: &Incident, run_summary: &[Text]) -> Self {
        let sentences = [incident.sentence.clone(), incident.effect()];
        Self {
            from_ns: incident.from,
            to_ns: incident.to,
            part: incident.part().map(|part| run.design().parts[part].name.clone()),
            cause: incident.cause(),
            failed_requests: incident.failed_requests,
            summary: in_past_tense(&sentences),
            is_in_run_summary: run_summary.array_windows().any(|pair| *pair == sentences),
        }
    }
}

/// Renders sentences of the diagnosis as a paragraph about the past.
pub(super) fn in_past_tense(sentences: &[Text]) -> String {
    let no_name = |_| String::new();
    let render = |text| render_attribute(text, "past", no_name).unwrap_or_else(|| render_text(text, no_name));
    sentences.iter().map(render).collect::<Vec<_>>().join(" ")
}

/// States a document's guesses, and its defaults that differ from what the Build page sets, and from most deployments.
pub(super) fn assumptions(experiment: &Experiment, run: Run<'_>) -> Vec<String> {
    let mut assumptions = Vec::new();
    if experiment.scenario.network.latency == Scenario::default().network.latency {
        assumptions.push(translate("design-assumes-latency", &[]));
    }
    let document = experiment.document().design().unwrap_or_default();
    for (index, (part, written)) in run.design().parts.iter().zip(&document.parts).enumerate() {
        let has_failover =
            algorithm_at(experiment, &part.name).params.iter().any(|param| param.id == "failover");
        let is_manual = has_failover && part.settings.choice("failover") == "by_hand";
        if is_manual && run.present_nodes(index).count() > 1 && !written.params.contains_key("failover") {
            assumptions.push(translate("design-assumes-manual-failover", &[("part", part.title.clone())]));
        }
    }
    let mut guesses = document.marked(Mark::Guessed);
    if !guesses.is_empty() {
        let count = guesses.len().to_string();
        // Workers decide the capacity, so they are the guesses to replace first.
        netsplit_sim::small::sort_by_key(&mut guesses, |name| u64::from(!name.ends_with(".workers")));
        if guesses.len() > MAX_LISTED_GUESSES {
            guesses.truncate(MAX_LISTED_GUESSES);
            guesses.push("…".to_owned());
        }
        assumptions
            .push(translate("design-assumes-guesses", &[("count", count), ("names", guesses.join(", "))]));
    }
    assumptions
}
