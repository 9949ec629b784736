//! Explains why a rule or the panel's query cannot do what its author meant.
//!
//! Most causes follow from the settings, such as a metric that no target exposes. Only a run shows the others, such as
//! the name of a pod that does not exist. A rule file can have hundreds of findings, so [`summarize`] merges them.

use std::collections::BTreeSet;

use netsplit_protocols::systems::prometheus::monitoring::promql::{
    LabelConflict, Mismatch, Query, Selector, Store,
};
use netsplit_protocols::systems::prometheus::monitoring::{ALERTS, Monitor, RuleFailure, RuleKind};
use netsplit_scenario::monitoring::Monitoring;
use netsplit_scenario::record::from_value;
use netsplit_scenario::{Duration, Scenario};
use netsplit_sim::small;
use serde::Serialize;

use super::rules::{error_reason, exceeded_limits, explain_query_error, invalid_rules, require_vector};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;

/// The labels whose possible values are known before a run, and those that depend on the targets.
const FIXED_LABELS: [&str; 3] = ["code", "le", "quantile"];
const TARGET_LABELS: [&str; 2] = ["job", "instance"];
/// The most reasons that are spelled out for one cause.
const MAX_REASONS: usize = 4;
/// The most rules, and the most labels or values, that one sentence names.
pub(super) const MAX_RULES: usize = 3;
const MAX_VALUES: usize = 12;

/// The kinds of warning, in the order in which they are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Cause {
    Failure,
    Template,
    Label,
    Operation,
    Range,
    Metric,
    Dependency,
    Schedule,
}

/// A reason why one rule may not work as intended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RuleWarning {
    /// The name of the alert, or of the recorded metric.
    pub rule: String,
    /// The explanation, in the active language.
    pub reason: String,
    #[serde(skip)]
    cause: Cause,
}

/// Lists the first `max` items, and counts the others.
pub(super) fn list<T: AsRef<str>>(items: &[T], max: usize) -> String {
    let names = items.iter().take(max).map(AsRef::as_ref).collect::<Vec<_>>().join(", ");
    match items.len().saturating_sub(max) {
        0 => names,
        more => translate("dashboard-and-more", &[("names", names), ("more", more.to_string())]),
    }
}

/// Compares queries with the series that exist.
pub(crate) struct Inspector<'a> {
    monitor: &'a Monitor<'a>,
    /// Every series of one imaginary target, and the metrics of rules.
    possible: Store,
    /// The series of all targets, if those are known before the run.
    expected: Option<Store>,
    /// The metrics that recording rules produce.
    recorded: BTreeSet<&'a str>,
    /// Whether to use what has happened in the run, or only its settings.
    uses_run: bool,
}

impl<'a> Inspector<'a> {
    pub(crate) fn new(monitor: &'a Monitor<'a>, uses_run: bool) -> Self {
        let rules = monitor.settings().rules.iter().filter(|rule| rule.kind == RuleKind::Recording);
        let recorded = rules.map(|rule| rule.name.as_str()).collect();
        Self { monitor, possible: monitor.possible_series(), expected: None, recorded, uses_run }
    }

    fn is_from_rule(&self, metric: &str) -> bool {
        metric == ALERTS || self.recorded.contains(metric)
    }

    /// Finds out why a selector can match no series.
    fn mismatch(&self, selector: &Selector<'_>) -> Option<Mismatch> {
        // Rules choose the labels of their own series, so those cannot be checked before the run.
        let is_from_rule = selector.metric().is_some_and(|name| self.is_from_rule(name));
        if !is_from_rule && let Some(mismatch) = selector.mismatch(&self.possible, &FIXED_LABELS) {
            return Some(mismatch);
        }
        let series = match &self.expected {
            Some(expected) if !is_from_rule => expected,
            // Each alert has different labels, so the alerts so far say nothing about later ones.
            None if self.uses_run && selector.metric() != Some(ALERTS) => self.monitor.scraped_series()?,
            _ => return None,
        };
        // A metric that no target has exposed so far may still appear.
        selector.mismatch(series, &TARGET_LABELS).filter(|mismatch| !matches!(mismatch, Mismatch::Metric(_)))
    }

    fn check_selector(&self, selector: &Selector<'_>) -> Option<(Cause, String)> {
        let metric = ("metric", selector.metric().unwrap_or_default().to_owned());
        let (cause, id, name, known) = match self.mismatch(selector) {
            Some(Mismatch::Metric(name)) => (Cause::Metric, "dashboard-unknown-metric", name, Vec::new()),
            Some(Mismatch::Label { name, known }) => (Cause::Label, "dashboard-unknown-label", name, known),
            Some(Mismatch::Value { matcher, known }) => {
                (Cause::Label, "dashboard-unknown-value", matcher, known)
            }
            _ => return self.check_range(selector),
        };
        let id = if cause == Cause::Label && known.is_empty() { "dashboard-no-labels" } else { id };
        Some((cause, translate(id, &[metric, ("name", name), ("known", list(&known, MAX_VALUES))])))
    }

    fn check_range(&self, selector: &Selector<'_>) -> Option<(Cause, String)> {
        let range = Duration::from_millis(selector.rate_range()?.unsigned_abs());
        let interval = Duration(self.monitor.settings().scrape_interval);
        let is_scraped = selector.metric().is_some_and(|name| !self.is_from_rule(name));
        let args = [("range", range), ("interval", interval), ("minimum", Duration(2 * interval.0))];
        (is_scraped && range.0 < 2 * interval.0).then(|| {
            (
                Cause::Range,
                translate("dashboard-short-range", &args.map(|(name, time)| (name, time.to_string()))),
            )
        })
    }

    /// Returns the first likely mistake in a query.
    fn check_query(&self, query: &Query) -> Option<(Cause, String)> {
        query
            .selectors()
            .iter()
            .find_map(|selector| self.check_selector(selector))
            .or_else(|| self.check_labels(query))
    }

    /// Finds an operation that lacks the labels that it needs.
    fn check_labels(&self, query: &Query) -> Option<(Cause, String)> {
        let labels_of = |metric: &str| {
            if self.is_from_rule(metric) {
                return None;
            }
            let (_, labels) = self.possible.series_of(metric).next()?;
            Some(labels.iter().map(|(name, _)| name.to_owned()).collect())
        };
        let reason = match query.label_conflict(&labels_of)? {
            LabelConflict::NoBuckets => translate("dashboard-no-buckets", &[]),
            LabelConflict::OneSided(names) => {
                translate("dashboard-one-sided", &[("names", list(&names, MAX_VALUES))])
            }
        };
        Some((Cause::Operation, reason))
    }

    /// Returns the first likely mistake in a query that may use Grafana's variables.
    pub(crate) fn check_panel_query(&self, query: &str, step: u64, range: u64) -> Option<String> {
        match self.monitor.settings().parse_panel_query(query, step, range).and_then(require_vector) {
            Ok(parsed) => self.check_query(&parsed).map(|(_, reason)| reason),
            Err(error) => Some(explain_query_error(query, &error)),
        }
    }

    /// Returns the warning about the scenario's own panel.
    pub(crate) fn panel_warning(&self, run_length: u64) -> Option<String> {
        let config = self.monitor.settings();
        let step = config.panel.step.unwrap_or_else(|| config.auto_step(0, run_length));
        let reason = self.check_panel_query(&config.panel.query, step, run_length)?;
        Some(format!("monitoring.panel.query: {reason}"))
    }

    /// Returns the warnings about each rule.
    pub(crate) fn rule_warnings(&self, run_length: u64) -> Vec<RuleWarning> {
        let config = self.monitor.settings();
        let warning = |rule: &str, (cause, reason)| RuleWarning { rule: rule.to_owned(), reason, cause };
        let failures = config.failures.iter().chain(self.monitor.rule_failures().filter(|_| self.uses_run));
        let mut warnings: Vec<_> =
            failures.map(|failure| warning(&failure.rule, describe(failure))).collect();
        // A metric is doubtful if its recording rule failed or has a warning. Each pass warns about the rules that read
        // such a metric, which can make more metrics doubtful.
        let failed = config.failures.iter().filter(|failure| failure.template.is_none());
        let mut doubtful: BTreeSet<&str> = failed.map(|failure| failure.rule.as_str()).collect();
        let mut remaining: Vec<_> = config.scheduled_rules().collect();
        let mut is_first_pass = true;
        loop {
            let count = remaining.len();
            remaining.retain(|(rule, _)| {
                let selectors = rule.query.selectors();
                let source =
                    selectors.iter().filter_map(Selector::metric).find(|name| doubtful.contains(name));
                let finding = match source {
                    Some(name) => {
                        let reason = translate("dashboard-doubtful-source", &[("name", name.to_owned())]);
                        Some((Cause::Dependency, reason))
                    }
                    None if is_first_pass => self.check_query(&rule.query),
                    None => None,
                };
                let Some(finding) = finding else { return true };
                if rule.kind == RuleKind::Recording {
                    doubtful.insert(rule.name.as_str());
                }
                warnings.push(warning(&rule.name, finding));
                false
            });
            if remaining.len() == count {
                break;
            }
            is_first_pass = false;
        }
        // The other rules are correct, but the run may end before they are evaluated or can fire.
        for (rule, schedule) in remaining {
            let pending_for = if let RuleKind::Alerting(pending_for) = rule.kind { pending_for } else { 0 };
            let (id, time) = match schedule.next(schedule.first.saturating_add(pending_for)) {
                _ if schedule.first > run_length => ("dashboard-never-evaluated", schedule.interval),
                earliest if earliest > run_length => ("dashboard-never-fires", pending_for),
                _ => continue,
            };
            let args = [("time", Duration(time).to_string()), ("end", Duration(run_length).to_string())];
            warnings.push(warning(&rule.name, (Cause::Schedule, translate(id, &args))));
        }
        small::sort_by_key(&mut warnings, |warning| warning.cause as u64);
        warnings
    }

    /// Returns a few sentences for each cause, however many rules it affects.
    pub(crate) fn summarize(&self, warnings: &[RuleWarning]) -> Vec<String> {
        let mut sentences = Vec::new();
        for same_cause in warnings.chunk_by(|a, b| a.cause == b.cause) {
            let mut reasons: Vec<(&str, Vec<&str>)> = Vec::new();
            let mut others = Vec::new();
            for RuleWarning { rule, reason, .. } in same_cause {
                if reasons.len() < MAX_REASONS && reasons.iter().all(|(other, _)| other != reason) {
                    reasons.push((reason, Vec::new()));
                }
                let rules = reasons.iter_mut().find(|(other, _)| other == reason);
                let rules = rules.map_or(&mut others, |(_, rules)| rules);
                if !rules.contains(&rule.as_str()) {
                    rules.push(rule.as_str());
                }
            }
            sentences.extend(
                reasons.iter().map(|(reason, rules)| format!("{}: {reason}", list(rules, MAX_RULES))),
            );
            let is_about_metrics = same_cause[0].cause == Cause::Metric;
            if !others.is_empty() {
                let id = if is_about_metrics {
                    "dashboard-more-unknown-metrics"
                } else {
                    "dashboard-more-warnings"
                };
                sentences.push(translate(
                    id,
                    &[("count", others.len().to_string()), ("names", list(&others, MAX_RULES))],
                ));
            }
            if is_about_metrics {
                let exposed = self.possible.metric_names().filter(|name| !self.is_from_rule(name));
                let names = list(&exposed.collect::<Vec<_>>(), MAX_VALUES);
                sentences.push(translate("dashboard-known-metrics", &[("names", names)]));
            }
        }
        sentences
    }
}

fn describe(RuleFailure { template, error, .. }: &RuleFailure) -> (Cause, String) {
    let args = [("name", template.clone().unwrap_or_default()), ("reason", error_reason(error))];
    match template {
        Some(_) => (Cause::Template, translate("dashboard-template-failed", &args)),
        None => (Cause::Failure, translate("dashboard-rule-failed", &args)),
    }
}

/// Returns the warnings about the scenario's queries that need no simulation.
pub(crate) fn query_warnings(experiment: &Experiment) -> Vec<String> {
    let mut warnings = Vec::new();
    if let Some(monitor) = Monitor::of(experiment.simulation.as_ref()) {
        let (mut inspector, run_length) = (Inspector::new(&monitor, false), experiment.scenario.duration.0);
        inspector.expected = (!runs_containers(experiment)).then(|| monitor.possible_series_of_nodes());
        warnings = inspector.summarize(&inspector.rule_warnings(run_length));
        warnings.extend(inspector.panel_warning(run_length));
    }
    let scenario = &experiment.scenario;
    warnings.extend(exceeded_limits(&scenario.monitoring_settings(), scenario.duration));
    warnings.extend(other_run_warnings(scenario));
    warnings
}

/// Returns whether the system or one of its parts is an orchestrator, whose containers become targets as they start.
fn runs_containers(experiment: &Experiment) -> bool {
    let mut algorithms = experiment.instances().iter().map(|instance| instance.algorithm());
    algorithms.any(|algorithm| {
        netsplit_protocols::registry::capabilities(algorithm.pattern.id, algorithm.id).has_containers
    })
}

/// Checks the syntax of the queries in a story's replay and in the steps of a lesson.
fn other_run_warnings(scenario: &Scenario) -> Vec<String> {
    let document = netsplit_scenario::to_value(scenario);
    let steps = document["lesson"]["steps"].as_array().into_iter().flatten().enumerate();
    let steps = steps.map(|(index, step)| (format!("lesson.steps[{index}].run"), &step["run"]));
    let mut warnings = Vec::new();
    for (path, run) in steps.chain([("ending.replay".to_owned(), &document["ending"]["replay"])]) {
        let Ok(monitoring) = from_value::<Monitoring>(&run["monitoring"]) else { continue };
        let path = format!("{path}.monitoring");
        let problems = invalid_rules(&monitoring, &path);
        warnings.extend(problems.iter().map(ToString::to_string));
        let (query, interval) = (&monitoring.panel.query, monitoring.scrape_interval.0);
        if let Err(error) = super::panel_config(&monitoring).parse_panel_query(query, interval, interval) {
            warnings.push(format!("{path}.panel.query: {}", explain_query_error(query, &error)));
        }
    }
    warnings
}
