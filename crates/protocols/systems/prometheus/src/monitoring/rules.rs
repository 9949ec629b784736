//! Evaluates recording and alerting rules, after Prometheus's `rules/alerting.go` and `rules/recording.go`.
//!
//! Each series in an alerting rule's result is an alert. It is *pending* until the rule's `for` has passed, and then
//! *firing*. One evaluation without the series removes a pending alert. It resolves a firing one, or else starts the
//! period of `keep_firing_for`.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_parts::host::Envelope;
use netsplit_promql::{Error, ErrorKind, Labels, METRIC_NAME, Sample, Template};
use netsplit_sim::Ctx;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::alertmanager::Alert;
use super::journal::{AlertStatus, Report};
use super::metrics::ALERTS;
use super::process::{Process, Timer, Wire};
use super::server::{Server, Source, schedule_tick};
use super::{Rule, RuleKind, RuleOptions, to_millis};
use crate::PlantedBug;

/// The time after which an unchanged alert is sent again.
pub(crate) const RESEND_DELAY: Nanos = 60 * SECOND;
/// How long a resolved alert keeps being sent.
const RESOLVED_RETENTION: Nanos = 15 * 60 * SECOND;
const SEND_TIMEOUT: Nanos = 10 * SECOND;
const ALERT_NAME: &str = "alertname";

/// The state of an alert. Its times are on the server's wall clock.
#[derive(Clone, Default, Hash)]
pub(super) struct ActiveAlert {
    active_at: Nanos,
    fired_at: Option<Nanos>,
    /// The first of the consecutive evaluations that have not returned a firing alert's series.
    missing_since: Option<Nanos>,
    resolved_at: Option<Nanos>,
    /// `None` if its current state has not been sent.
    sent_at: Option<Nanos>,
}

struct Evaluation<'a> {
    index: u32,
    rule: &'a Rule,
    options: &'a RuleOptions,
    /// The group's limit, or 0.
    limit: u64,
    /// The timestamp of the query.
    time: i64,
}

impl Evaluation<'_> {
    fn check_limit(&self, count: usize) -> Result<(), Error> {
        if self.limit > 0 && count as u64 > self.limit {
            return Err(Error::new(ErrorKind::OverLimit).about(count).expecting(self.limit));
        }
        Ok(())
    }

    fn note(&self, id: &'static str, labels: &Labels) -> Text {
        match labels.get("instance") {
            "" => Text::new(id).with("alert", self.rule.name.clone()),
            instance => Text::new(id).with("alert", format!("{} ({instance})", self.rule.name)),
        }
    }
}

impl Server {
    pub(super) fn evaluate_group(&mut self, group: u32, ctx: &mut Ctx<'_, Process>) {
        let config = Rc::clone(&self.config);
        let interval = config.schedule(group as usize).interval;
        schedule_tick(&mut self.evaluations_due[group as usize], interval, Timer::Evaluate(group), ctx);
        let group = &config.groups[group as usize];
        let time = to_millis(ctx.clock()) - to_millis(group.options.query_offset);
        let mut due = Vec::new();
        for &(index, ref options) in &group.members {
            let rule = &config.rules[index as usize];
            match self.evaluate(&Evaluation { index, rule, options, limit: group.options.limit, time }, ctx) {
                Ok(samples) => drop(self.commit(Source::Rule(index), time, samples, ctx)),
                Err(error) => self.reports.push(Report::RuleFailed(index, None, error)),
            }
            self.take_due_alerts(index, interval, ctx.clock(), &mut due);
        }
        if !due.is_empty() {
            ctx.send_within(self.alertmanager, Envelope::Server(Wire::Alerts(due.into())), SEND_TIMEOUT);
        }
    }

    /// Returns the samples to store.
    fn evaluate(
        &mut self,
        evaluation: &Evaluation<'_>,
        ctx: &mut Ctx<'_, Process>,
    ) -> Result<Vec<(Labels, f64)>, Error> {
        let Evaluation { index, rule, options, time, .. } = *evaluation;
        let mut result = BTreeMap::new();
        for sample in rule.query.instant_vector(&self.store, time, &self.config.query_options())? {
            let mut labels = sample.labels.clone();
            for label in &options.labels {
                labels = labels.with(&label.0, &self.expand(evaluation, label, &sample));
            }
            labels = match rule.kind {
                RuleKind::Recording => labels.with(METRIC_NAME, &rule.name),
                RuleKind::Alerting(_) => labels.with(METRIC_NAME, "").with(ALERT_NAME, ""),
            };
            if result.insert(labels.clone(), sample).is_some() {
                return Err(Error::new(ErrorKind::DuplicateSeries).about(labels));
            }
        }
        let RuleKind::Alerting(pending_for) = rule.kind else {
            evaluation.check_limit(result.len())?;
            return Ok(result.into_iter().map(|(labels, sample)| (labels, sample.value)).collect());
        };
        if result.is_empty() && !self.alerts.contains_key(&index) {
            return Ok(Vec::new());
        }
        let mut alerts = self.alerts.remove(&index).unwrap_or_default();
        let mut active = self.end_alerts(evaluation, &mut alerts, &result, ctx);
        // Over the limit, Prometheus discards all of the rule's alerts.
        if let Err(error) = evaluation.check_limit(active.len() + result.len()) {
            self.reports.push(Report::Evaluated { rule: index, clock: ctx.clock(), active: BTreeMap::new() });
            return Err(error);
        }
        for (labels, sample) in result {
            let previous = alerts.remove(&labels).filter(|alert| alert.resolved_at.is_none());
            let mut has_changed = previous.is_none();
            let mut alert = previous.unwrap_or_else(|| {
                ctx.notable(|| evaluation.note("prometheus-alert-pending", &labels));
                ActiveAlert { active_at: ctx.clock(), ..ActiveAlert::default() }
            });
            alert.missing_since = None;
            if alert.fired_at.is_none() && ctx.clock() >= alert.active_at.saturating_add(pending_for) {
                (alert.fired_at, has_changed) = (Some(ctx.clock()), true);
                ctx.notable(|| evaluation.note("prometheus-alert-firing", &labels));
            }
            let changed = if has_changed { &options.annotations[..] } else { &[] };
            let annotations =
                changed.iter().map(|text| (text.0.clone(), self.expand(evaluation, text, &sample))).collect();
            active.insert(labels.clone(), AlertStatus { is_firing: alert.fired_at.is_some(), annotations });
            alerts.insert(labels, alert);
        }
        if !alerts.is_empty() {
            self.alerts.insert(index, alerts);
        }
        let sample = |(labels, status): (&Labels, &AlertStatus)| {
            let state = if status.is_firing { "firing" } else { "pending" };
            (labels.with(METRIC_NAME, ALERTS).with(ALERT_NAME, &rule.name).with("alertstate", state), 1.0)
        };
        let samples = active.iter().map(sample).collect();
        self.reports.push(Report::Evaluated { rule: index, clock: ctx.clock(), active });
        Ok(samples)
    }

    /// Expands a label or an annotation. If that fails, it keeps the text of its template.
    fn expand(
        &mut self,
        evaluation: &Evaluation<'_>,
        (name, template): &(String, Template),
        sample: &Sample,
    ) -> String {
        template.expand(sample, &self.store, evaluation.time, &self.config.query_options()).unwrap_or_else(
            |error| {
                self.reports.push(Report::RuleFailed(evaluation.index, Some(name.clone()), error));
                template.source().to_owned()
            },
        )
    }

    /// Removes or resolves the alerts that are missing from the result, and returns those that keep firing.
    fn end_alerts(
        &self,
        evaluation: &Evaluation<'_>,
        alerts: &mut BTreeMap<Labels, ActiveAlert>,
        result: &BTreeMap<Labels, Sample>,
        ctx: &mut Ctx<'_, Process>,
    ) -> BTreeMap<Labels, AlertStatus> {
        let (now, mut kept) = (ctx.clock(), BTreeMap::new());
        alerts.retain(|labels, alert| match (alert.fired_at, alert.resolved_at) {
            _ if result.contains_key(labels) => true,
            (None, _) => self.config.bug == PlantedBug::KeepsPending,
            (_, Some(resolved_at)) => now <= resolved_at + RESOLVED_RETENTION,
            (_, None) => {
                let missing_since = *alert.missing_since.get_or_insert(now);
                if now.saturating_sub(missing_since) < evaluation.options.keep_firing_for {
                    kept.insert(
                        labels.clone(),
                        AlertStatus { is_firing: true, annotations: BTreeMap::new() },
                    );
                } else {
                    (alert.resolved_at, alert.sent_at) = (Some(now), None);
                    ctx.notable(|| evaluation.note("prometheus-alert-resolved", labels));
                }
                true
            }
        });
        kept
    }

    /// Appends the rule's alerts that Alertmanager has to be told about, and marks them as sent.
    fn take_due_alerts(&mut self, rule: u32, interval: Nanos, now: Nanos, due: &mut Vec<Alert>) {
        // Alertmanager resolves an alert by itself if Prometheus stops renewing it.
        let valid_until = now.saturating_add(RESEND_DELAY.max(interval).saturating_mul(4));
        for (labels, alert) in self.alerts.get_mut(&rule).into_iter().flatten() {
            let Some(starts_at) = alert.fired_at else { continue };
            if alert.sent_at.is_none_or(|sent_at| sent_at + RESEND_DELAY < now) {
                alert.sent_at = Some(now);
                let ends_at = alert.resolved_at.unwrap_or(valid_until);
                due.push(Alert { rule, labels: labels.clone(), starts_at, ends_at });
            }
        }
    }
}
