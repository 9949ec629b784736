//! The part of a run's report that covers monitoring.

use std::collections::BTreeMap;

use netsplit_sim::small;
use serde::Serialize;

use super::{AlertPeriod, Dashboard};
use crate::i18n::text::translate;
use crate::present::monitoring;
use crate::run::experiment::Experiment;
use crate::run::monitoring::{Inspector, RuleWarning};

/// A summary of Prometheus and Alertmanager activity up to the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct MonitoringReport {
    /// The number of stored scrapes.
    pub scrapes: usize,
    /// How many of them failed.
    pub failed_scrapes: usize,
    /// The changes of alerts and the notifications, oldest first.
    pub alerts: Vec<AlertEvent>,
    /// [`Dashboard::warnings`], and any warning about the panel's query.
    pub warnings: Vec<String>,
    /// See [`Dashboard::rule_warnings`].
    pub rule_warnings: Vec<RuleWarning>,
}

/// A change in the state of an alert, or a notification.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AlertEvent {
    pub at_ns: u64,
    /// The alert's name and labels. A notification covers all alerts of a name.
    pub alert: String,
    /// `pending`, `firing`, `inactive`, `page_sent` or `resolution_sent`.
    pub event: &'static str,
    /// The alert's name alone.
    pub name: String,
    /// The alert's labels. Empty for a notification.
    pub labels: BTreeMap<String, String>,
    /// The alert's annotations, if this is the event at which it fired, or became pending and never fired.
    pub annotations: BTreeMap<String, String>,
}

impl Dashboard<'_> {
    /// An inspector that uses what has happened in the run, and not only its settings.
    fn inspector(&self) -> Inspector<'_> {
        Inspector::new(self, true)
    }

    /// Summarizes the run up to the cursor.
    pub fn report(&self) -> MonitoringReport {
        let mut alerts: Vec<_> = self.alerts().iter().flat_map(events).collect();
        alerts.extend(self.notifications().into_iter().map(|notification| AlertEvent {
            at_ns: notification.at,
            alert: notification.name.clone(),
            event: if notification.firing > 0 { "page_sent" } else { "resolution_sent" },
            name: notification.name,
            labels: BTreeMap::new(),
            annotations: BTreeMap::new(),
        }));
        small::sort_by_key(&mut alerts, |event| event.at_ns);
        let scrapes = self.scrapes(0, u64::MAX);
        let failed_scrapes = scrapes.iter().filter(|scrape| !scrape.up).count();
        let (mut warnings, rule_warnings) = (self.warnings(), self.rule_warnings());
        warnings.extend(self.inspector().panel_warning(self.experiment.scenario.duration.0));
        MonitoringReport { scrapes: scrapes.len(), failed_scrapes, alerts, warnings, rule_warnings }
    }

    /// Returns every reason why a rule may not work as intended, such as a failure or a metric that does not exist.
    pub fn rule_warnings(&self) -> Vec<RuleWarning> {
        self.inspector().rule_warnings(self.experiment.scenario.duration.0)
    }

    /// Returns the likely mistake in a panel's query, such as a label that its metric does not have.
    pub fn query_warning(&self, query: &str, step: u64, range: u64) -> Option<String> {
        self.inspector().check_panel_query(query, step, range)
    }

    /// Returns a short summary of [`Self::rule_warnings`], and a sentence if a limit has caused data to be dropped.
    pub fn warnings(&self) -> Vec<String> {
        let mut warnings = self.inspector().summarize(&self.rule_warnings());
        let limit = self.reached_limits().map(|(targets, samples)| {
            translate(
                "prometheus-limit",
                &[("targets", targets.to_string()), ("samples", samples.to_string())],
            )
        });
        warnings.extend(limit);
        warnings
    }
}

pub(crate) fn report(experiment: &Experiment) -> Option<MonitoringReport> {
    monitoring::dashboard(experiment).map(|dashboard| dashboard.report())
}

/// Returns the times at which an alert became pending, fired and ended.
fn events(period: &AlertPeriod) -> Vec<AlertEvent> {
    let pending_at = Some(period.pending_at).filter(|at| Some(*at) != period.firing_at);
    let annotated = if period.firing_at.is_some() { "firing" } else { "pending" };
    let labels = period.label_set.iter().map(|(name, value)| (name.to_owned(), value.to_owned()));
    let labels: BTreeMap<_, _> = labels.collect();
    let to_event = |(at, event): (Option<u64>, &'static str)| {
        Some(AlertEvent {
            at_ns: at?,
            alert: format!("{}{}", period.name, period.labels),
            event,
            name: period.name.clone(),
            labels: labels.clone(),
            annotations: if event == annotated { (*period.annotations).clone() } else { BTreeMap::new() },
        })
    };
    let times = [(pending_at, "pending"), (period.firing_at, "firing"), (period.ended_at, "inactive")];
    times.into_iter().filter_map(to_event).collect()
}
