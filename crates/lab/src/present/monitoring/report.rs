//! The part of a run's report that covers monitoring.

use netsplit_sim::small;
use serde::Serialize;

use super::Dashboard;
use crate::i18n::text::{problem_sentence, translate};
use crate::run::experiment::Experiment;
use crate::run::monitoring::error_message;

/// A summary of Prometheus and Alertmanager activity up to the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct MonitoringReport {
    /// The number of stored scrapes.
    pub scrapes: usize,
    /// How many of them failed.
    pub failed_scrapes: usize,
    /// The changes of alerts and the notifications, oldest first.
    pub alerts: Vec<AlertEvent>,
    /// See [`Dashboard::warnings`].
    pub warnings: Vec<String>,
}

/// A change in the state of an alert, or a notification.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct AlertEvent {
    /// The true time.
    pub at_ns: u64,
    /// The alert's name and labels. A notification covers all alerts of a name.
    pub alert: String,
    /// `pending`, `firing`, `inactive`, `page_sent` or `resolution_sent`.
    pub event: &'static str,
}

impl Dashboard<'_> {
    /// Returns a sentence for each rule that has failed to evaluate, and one if a limit has caused data to be dropped.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let failed = self.rule_errors().map(|(rule, error)| {
            let args = [("rule", rule.to_owned()), ("reason", problem_sentence(&error_message(error)))];
            translate("prometheus-rule-failed", &args)
        });
        let limit = self.reached_limits().map(|(targets, samples)| {
            translate(
                "prometheus-limit",
                &[("targets", targets.to_string()), ("samples", samples.to_string())],
            )
        });
        failed.chain(limit).collect()
    }
}

pub(crate) fn report(experiment: &Experiment) -> Option<MonitoringReport> {
    let dashboard = experiment.monitoring()?;
    let mut alerts = Vec::new();
    for period in dashboard.alerts() {
        let pending_at = Some(period.pending_at).filter(|at| Some(*at) != period.firing_at);
        for (at, event) in
            [(pending_at, "pending"), (period.firing_at, "firing"), (period.ended_at, "inactive")]
        {
            alerts.extend(at.map(|at_ns| AlertEvent {
                at_ns,
                alert: format!("{}{}", period.name, period.labels),
                event,
            }));
        }
    }
    for notification in dashboard.notifications() {
        let event = if notification.firing > 0 { "page_sent" } else { "resolution_sent" };
        alerts.push(AlertEvent { at_ns: notification.at, alert: notification.name, event });
    }
    small::sort_by_key(&mut alerts, |event| event.at_ns);
    let scrapes = dashboard.scrapes(0, u64::MAX);
    let failed_scrapes = scrapes.iter().filter(|scrape| !scrape.up).count();
    Some(MonitoringReport { scrapes: scrapes.len(), failed_scrapes, alerts, warnings: dashboard.warnings() })
}
