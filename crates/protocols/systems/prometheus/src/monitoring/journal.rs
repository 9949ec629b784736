//! The state that outlives crashes: service discovery, and the history of alerts and notifications.
//!
//! The servers only queue [`Report`]s. After each event, [`Journal::record`] turns them into history, in true time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

use netsplit_promql::{Error, Labels};
use netsplit_sim::NodeId;
use netsplit_sim::chunked::Chunked;
use netsplit_sim::core::Core;
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::Kind;
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::watch::Violation;

use super::process::Process;
use super::server::{Target, Targets};
use super::{Config, RuleFailure, RuleKind};
use crate::invariants::{COUNTER_RESETS, PENDING_PERIOD, STALENESS, check_rates, check_staleness};
use crate::reality::Reality;

/// Further targets are not scraped.
pub(super) const MAX_TARGETS: usize = 1_000;
/// Further alerts and notifications are left out of the history.
const MAX_HISTORY: usize = 10_000;

/// Something that a server did during the current event. An `i64` is a timestamp.
#[derive(Clone)]
pub(super) enum Report {
    Started,
    ScrapesFinished(i64),
    TargetLost(Labels, i64),
    /// An alerting rule has these pending and firing alerts.
    Evaluated {
        rule: u32,
        clock: Nanos,
        active: BTreeMap<Labels, AlertStatus>,
    },
    /// A rule failed, or only the template of the label or annotation with this name.
    RuleFailed(u32, Option<String>, Error),
    AlertmanagerStarted,
    /// Alertmanager received a firing alert, which an earlier notification may already cover.
    Received {
        rule: u32,
        labels: Labels,
        is_notified: bool,
    },
    Notified {
        rule: u32,
        firing: u32,
        resolved: u32,
    },
}

/// An alert after an evaluation of its rule.
#[derive(Clone)]
pub(super) struct AlertStatus {
    pub is_firing: bool,
    /// Empty unless the alert has just become pending or firing.
    pub annotations: BTreeMap<String, String>,
}

/// A period in which an alert's condition held, in true time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlertPeriod {
    pub name: String,
    /// The labels, such as `{instance="n1"}`. Empty if there are none.
    pub labels: String,
    /// The same labels, for reading one at a time.
    pub label_set: Labels,
    /// The annotations at the time when the alert fired, or else when it became pending.
    pub annotations: Arc<BTreeMap<String, String>>,
    /// The first evaluation at which the condition held.
    pub pending_at: Nanos,
    /// How long the condition has to hold before the alert fires.
    pub(crate) pending_for: Nanos,
    /// When the alert started firing.
    pub firing_at: Option<Nanos>,
    /// The periods in which Alertmanager had the alert. One that no crash has ended lasts until `Nanos::MAX`.
    pub delivered: Vec<Range<Nanos>>,
    /// When a notification first covered the alert.
    pub notified_at: Option<Nanos>,
    /// When the condition stopped holding, or Prometheus crashed.
    pub ended_at: Option<Nanos>,
    /// Whether a crash of Prometheus ended it, although the condition may still hold.
    pub was_lost: bool,
}

impl AlertPeriod {
    fn is_at_alertmanager(&self) -> bool {
        self.delivered.last().is_some_and(|period| period.end == Nanos::MAX)
    }
}

/// A message from Alertmanager to the person on call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notification {
    pub at: Nanos,
    pub name: String,
    pub firing: u32,
    /// The number of alerts that have resolved since the previous notification.
    pub(crate) resolved: u32,
}

#[derive(Clone)]
pub(crate) struct Journal {
    pub config: Rc<Config>,
    pub server: NodeId,
    pub alerts: Rc<Vec<AlertPeriod>>,
    pub notifications: Rc<Vec<Notification>>,
    /// `None` if another system is being monitored.
    pub reality: Option<Reality>,
    pub(super) targets: Targets,
    /// The number of targets that were really running, at each time when it changed.
    pub(super) running: Chunked<(Nanos, u32)>,
    /// The latest failure of each rule and of each of its templates.
    pub(super) failures: BTreeMap<(u32, Option<String>), RuleFailure>,
    /// The invariants for which a query has failed, so that they could not be checked.
    pub(super) skipped_checks: BTreeSet<&'static str>,
    /// For each open period, its index in `alerts` and its start on the server's clock.
    open: BTreeMap<(u32, Labels), (usize, Nanos)>,
}

impl Journal {
    pub(super) fn new(config: Rc<Config>, server: NodeId) -> Self {
        Self {
            config,
            server,
            alerts: Rc::default(),
            notifications: Rc::default(),
            reality: None,
            targets: Targets::default(),
            running: Chunked::default(),
            failures: BTreeMap::new(),
            skipped_checks: BTreeSet::new(),
            open: BTreeMap::new(),
        }
    }

    pub(crate) fn alertmanager(&self) -> NodeId {
        NodeId(self.server.0 + 1)
    }

    pub(super) fn discover(&mut self, node: NodeId, endpoint: Option<u64>, job: &str, instance: &str) {
        if self.targets.len() < MAX_TARGETS {
            let labels = Labels::new([("job", job), ("instance", instance)]);
            Rc::make_mut(&mut self.targets).insert(instance.to_owned(), Target { node, endpoint, labels });
        }
    }

    pub(super) fn count_running(&self, nodes: &[Process], core: &Core) -> u32 {
        let is_running = |target: &&Target| {
            let state = &core.nodes[target.node.index()];
            let has_stopped = matches!(&nodes[target.node.index()], Process::Exporter(exporter) if !exporter.endpoints.contains_key(&target.endpoint));
            state.up && !state.paused() && !has_stopped
        };
        self.targets.values().filter(is_running).count() as u32
    }

    pub(super) fn record_running(&mut self, now: Nanos, count: u32) {
        if self.running.iter().next_back().is_none_or(|(_, last)| *last != count) {
            self.running.push((now, count));
        }
    }

    pub(super) fn record(&mut self, nodes: &mut [Process], core: &Core) -> Vec<Violation> {
        // A message cannot start or stop a process.
        if core.trace.last().is_some_and(|record| record.kind != Kind::Arrive) {
            self.record_running(core.now, self.count_running(nodes, core));
        }
        if let Some(reality) = &mut self.reality {
            reality.update(nodes, core);
        }
        let index = self.server.index();
        let [Process::Server(server), Process::Alertmanager(manager), ..] = &mut nodes[index..] else {
            unreachable!("`add_servers` adds both");
        };
        server.targets.clone_from(&self.targets);

        if !core.nodes[index].up {
            self.lose_periods(core.now);
        }
        if !core.nodes[index + 1].up {
            self.end_deliveries(core.now);
        }
        let mut violations = Vec::new();
        let mut report =
            |id, text: Option<Text>| violations.extend(text.map(|text| Violation::new(id, &[index], text)));
        for event in std::mem::take(&mut server.reports).into_iter().chain(manager.reports.drain(..)) {
            match event {
                Report::Started => self.lose_periods(core.now),
                // Another system's verdicts do not cover its monitoring.
                Report::ScrapesFinished(_) | Report::TargetLost(..) if self.reality.is_none() => {}
                Report::ScrapesFinished(time) => {
                    report(COUNTER_RESETS, self.unless_skipped(COUNTER_RESETS, check_rates(server, time)))
                }
                Report::TargetLost(target, time) => {
                    let check = check_staleness(server, target.get("instance"), time);
                    report(STALENESS, self.unless_skipped(STALENESS, check));
                }
                Report::Evaluated { rule, clock, active } => {
                    self.close_periods(core.now, &|other, labels| {
                        other == rule && !active.contains_key(labels)
                    });
                    for (labels, status) in active {
                        report(PENDING_PERIOD, self.extend_period((rule, labels), status, core.now, clock));
                    }
                }
                Report::RuleFailed(rule, template, error) => {
                    let name = &self.config.rules[rule as usize].name;
                    let failure = RuleFailure::new(name, template.as_deref(), error);
                    self.failures.insert((rule, template), failure);
                }
                Report::AlertmanagerStarted => self.end_deliveries(core.now),
                Report::Received { rule, labels, is_notified } => {
                    self.record_delivery(&(rule, labels), is_notified, core.now)
                }
                Report::Notified { .. } if self.notifications.len() >= MAX_HISTORY => {}
                Report::Notified { rule, firing, resolved } => {
                    self.record_notified(rule, core.now);
                    let name = self.config.rules[rule as usize].name.clone();
                    Rc::make_mut(&mut self.notifications).push(Notification {
                        at: core.now,
                        name,
                        firing,
                        resolved,
                    });
                }
            }
        }
        violations
    }

    /// Returns the violation that a check found. If its query failed, records the check as skipped.
    fn unless_skipped(
        &mut self,
        invariant: &'static str,
        check: Result<Option<Text>, Error>,
    ) -> Option<Text> {
        if check.is_err() {
            self.skipped_checks.insert(invariant);
        }
        check.ok()?
    }

    fn record_delivery(&mut self, key: &(u32, Labels), is_notified: bool, now: Nanos) {
        let Some((index, _)) = self.open.get(key) else { return };
        let alert = &self.alerts[*index];
        if alert.firing_at.is_some() && !alert.is_at_alertmanager() {
            let alert = &mut Rc::make_mut(&mut self.alerts)[*index];
            alert.delivered.push(now..Nanos::MAX);
            if is_notified {
                alert.notified_at.get_or_insert(now);
            }
        }
    }

    fn record_notified(&mut self, rule: u32, now: Nanos) {
        let name = &self.config.rules[rule as usize].name;
        for (index, _) in self.open.values() {
            if self.alerts[*index].name == *name && self.alerts[*index].is_at_alertmanager() {
                Rc::make_mut(&mut self.alerts)[*index].notified_at.get_or_insert(now);
            }
        }
    }

    /// Records that Alertmanager has lost its alerts.
    fn end_deliveries(&mut self, now: Nanos) {
        for (index, _) in self.open.values() {
            if self.alerts[*index].is_at_alertmanager()
                && let Some(period) = Rc::make_mut(&mut self.alerts)[*index].delivered.last_mut()
            {
                period.end = now;
            }
        }
    }

    /// Records that Prometheus has lost its alerts.
    fn lose_periods(&mut self, now: Nanos) {
        for (index, _) in self.open.values() {
            Rc::make_mut(&mut self.alerts)[*index].was_lost = true;
        }
        self.close_periods(now, &|_, _| true);
    }

    fn close_periods(&mut self, now: Nanos, has_ended: &dyn Fn(u32, &Labels) -> bool) {
        self.open.retain(|(rule, labels), (index, _)| {
            let has_ended = has_ended(*rule, labels);
            if has_ended {
                Rc::make_mut(&mut self.alerts)[*index].ended_at = Some(now);
            }
            !has_ended
        });
    }

    /// Records that an alert's condition holds. Returns an explanation if the alert has fired too early.
    fn extend_period(
        &mut self,
        key: (u32, Labels),
        AlertStatus { is_firing, annotations }: AlertStatus,
        now: Nanos,
        clock: Nanos,
    ) -> Option<Text> {
        let rule = &self.config.rules[key.0 as usize];
        let RuleKind::Alerting(required) = rule.kind else { return None };
        if !self.open.contains_key(&key) && self.alerts.len() < MAX_HISTORY {
            self.open.insert(key.clone(), (self.alerts.len(), clock));
            let labels = if key.1.iter().next().is_some() { key.1.to_string() } else { String::new() };
            let period = AlertPeriod {
                name: rule.name.clone(),
                labels,
                label_set: key.1.clone(),
                annotations: Arc::new(annotations.clone()),
                pending_at: now,
                pending_for: required,
                firing_at: None,
                delivered: Vec::new(),
                notified_at: None,
                ended_at: None,
                was_lost: false,
            };
            Rc::make_mut(&mut self.alerts).push(period);
        }
        let (index, since) = *self.open.get(&key)?;
        if !is_firing || self.alerts[index].firing_at.is_some() {
            return None;
        }
        let period = &mut Rc::make_mut(&mut self.alerts)[index];
        (period.firing_at, period.annotations) = (Some(now), Arc::new(annotations));
        let held = clock.saturating_sub(since);
        let text = Text::new("breach-prometheus-pending").with("alert", rule.name.clone());
        (held < required).then(|| text.with("held", Arg::Time(held)).with("required", Arg::Time(required)))
    }

    /// Returns the numbers of pending and of firing alerts.
    pub(super) fn active_alerts(&self) -> (usize, usize) {
        let firing = self.open.values().filter(|(index, _)| self.alerts[*index].firing_at.is_some()).count();
        (self.open.len() - firing, firing)
    }

    pub(super) fn heap_bytes(&self) -> usize {
        128 * (self.alerts.len() + self.notifications.len())
            + self.reality.as_ref().map_or(0, Reality::heap_bytes)
    }
}
