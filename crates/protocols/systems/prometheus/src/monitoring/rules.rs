//! Evaluates recording and alerting rules, after Prometheus's `rules/alerting.go`.
//!
//! Each series in an alerting rule's result is an alert. It is *pending* until the rule's `for` has passed, and then
//! *firing*. One evaluation without the series removes a pending alert and resolves a firing one.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_parts::host::Envelope;
use netsplit_promql::{Labels, METRIC_NAME, Sample};
use netsplit_sim::Ctx;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::alertmanager::Alert;
use super::journal::Report;
use super::process::{Process, Timer, Wire};
use super::server::{Server, Source, schedule_tick};
use super::{RuleKind, timestamp};
use crate::PlantedBug;

/// The time after which an unchanged alert is sent again.
const RESEND_DELAY: Nanos = 60 * SECOND;
/// How long a resolved alert keeps being sent.
const RESOLVED_RETENTION: Nanos = 15 * 60 * SECOND;
const SEND_TIMEOUT: Nanos = 10 * SECOND;

/// The state of an alert. Its times are on the server's wall clock.
#[derive(Clone, Default, Hash)]
pub(super) struct ActiveAlert {
    active_at: Nanos,
    fired_at: Option<Nanos>,
    resolved_at: Option<Nanos>,
    /// `None` if its current state has not been sent.
    sent_at: Option<Nanos>,
}

impl Server {
    pub(super) fn evaluate_rules(&mut self, ctx: &mut Ctx<'_, Process>) {
        let config = Rc::clone(&self.config);
        schedule_tick(&mut self.evaluation_due, config.evaluation_interval, Timer::Evaluate, ctx);
        let time = timestamp(ctx.clock());
        for (index, rule) in (0..).zip(&config.rules) {
            let samples =
                match (rule.query.instant_vector(&self.store, time, &config.query_options()), rule.kind) {
                    (Err(error), _) => {
                        self.reports.push(Report::RuleFailed(index, error));
                        continue;
                    }
                    (Ok(result), RuleKind::Alerting(pending_for)) => {
                        self.update_alerts(index, pending_for, &result, ctx)
                    }
                    (Ok(result), RuleKind::Recording) => result
                        .iter()
                        .map(|sample| (sample.labels.with(METRIC_NAME, &rule.name), sample.value))
                        .collect(),
                };
            self.commit(Source::Rule(index), time, samples, ctx);
        }
        self.send_alerts(ctx);
    }

    /// Updates a rule's alerts from its result, and returns their samples of the metric `ALERTS`.
    fn update_alerts(
        &mut self,
        rule: u32,
        pending_for: Nanos,
        result: &[Sample],
        ctx: &mut Ctx<'_, Process>,
    ) -> Vec<(Labels, f64)> {
        let (now, name) = (ctx.clock(), &self.config.rules[rule as usize].name);
        let note = |id, labels: &Labels| match labels.get("instance") {
            "" => Text::new(id).with("alert", name.clone()),
            instance => Text::new(id).with("alert", format!("{name} ({instance})")),
        };
        let mut is_firing = BTreeMap::new();
        for sample in result {
            let key = (rule, sample.labels.with(METRIC_NAME, ""));
            let mut alert =
                self.alerts.remove(&key).filter(|alert| alert.resolved_at.is_none()).unwrap_or_else(|| {
                    ctx.notable(|| note("prometheus-alert-pending", &key.1));
                    ActiveAlert { active_at: now, ..ActiveAlert::default() }
                });
            if alert.fired_at.is_none() && now >= alert.active_at + pending_for {
                alert.fired_at = Some(now);
                ctx.notable(|| note("prometheus-alert-firing", &key.1));
            }
            is_firing.insert(key.1.clone(), alert.fired_at.is_some());
            self.alerts.insert(key, alert);
        }
        self.alerts.retain(|(other_rule, labels), alert| match (alert.fired_at, alert.resolved_at) {
            _ if *other_rule != rule || is_firing.contains_key(labels) => true,
            (None, _) => self.config.bug == PlantedBug::KeepsPending,
            (_, Some(resolved_at)) => now <= resolved_at + RESOLVED_RETENTION,
            (_, None) => {
                (alert.resolved_at, alert.sent_at) = (Some(now), None);
                ctx.notable(|| note("prometheus-alert-resolved", labels));
                true
            }
        });
        let sample = |(labels, is_firing): (&Labels, &bool)| {
            let state = if *is_firing { "firing" } else { "pending" };
            (labels.with(METRIC_NAME, "ALERTS").with("alertname", name).with("alertstate", state), 1.0)
        };
        let samples = is_firing.iter().map(sample).collect();
        self.reports.push(Report::Evaluated { rule, clock: now, is_firing });
        samples
    }

    fn send_alerts(&mut self, ctx: &mut Ctx<'_, Process>) {
        let now = ctx.clock();
        // Alertmanager resolves an alert by itself if Prometheus stops renewing it.
        let valid_until = now + 4 * RESEND_DELAY.max(self.config.evaluation_interval);
        let mut due = Vec::new();
        for ((rule, labels), alert) in &mut self.alerts {
            let Some(starts_at) = alert.fired_at else { continue };
            if alert.sent_at.is_none_or(|sent_at| sent_at + RESEND_DELAY < now) {
                alert.sent_at = Some(now);
                let ends_at = alert.resolved_at.unwrap_or(valid_until);
                due.push(Alert { rule: *rule, labels: labels.clone(), starts_at, ends_at });
            }
        }
        if !due.is_empty() {
            ctx.send_within(self.alertmanager, Envelope::Server(Wire::Alerts(due.into())), SEND_TIMEOUT);
        }
    }
}
