//! Alertmanager's grouping, after its `dispatch/dispatch.go`. Alerts with the same name form a group.
//!
//! A new group is flushed after `group_wait`, and then every `group_interval`. A flush sends a notification only if
//! the set of firing alerts has changed, or if the last notification is due to be repeated.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_promql::Labels;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;
use netsplit_sim::{Ctx, digest};

use super::Config;
use super::journal::Report;
use super::process::{Process, Timer};

const REPEAT_INTERVAL: Nanos = 4 * 3600 * SECOND;

/// An alert as Prometheus sends it. It counts as resolved from `ends_at` on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Alert {
    pub rule: u32,
    pub labels: Labels,
    pub starts_at: Nanos,
    pub ends_at: Nanos,
}

#[derive(Clone, Default, Hash)]
struct Group {
    end_times: BTreeMap<Labels, Nanos>,
    /// The alerts that were firing at the last notification.
    notified: Vec<Labels>,
    notified_at: Nanos,
}

#[derive(Clone)]
pub(crate) struct Alertmanager {
    config: Rc<Config>,
    /// The groups, by the first rule that has their name.
    groups: BTreeMap<u32, Group>,
    pub(super) reports: Vec<Report>,
}

impl Alertmanager {
    pub(super) fn new(config: Rc<Config>) -> Self {
        Self { config, groups: BTreeMap::new(), reports: Vec::new() }
    }

    pub(super) fn start(&mut self) {
        self.reports.push(Report::AlertmanagerStarted);
    }

    pub(super) fn receive(&mut self, alerts: &[Alert], ctx: &mut Ctx<'_, Process>) {
        for alert in alerts {
            let first_rule = self.config.first_rule_with_same_name(alert.rule);
            if alert.ends_at <= ctx.clock() && !self.groups.contains_key(&first_rule) {
                continue;
            }
            let group = self.groups.entry(first_rule).or_insert_with(|| {
                let is_overdue = alert.starts_at + self.config.group_wait < ctx.clock();
                ctx.set_timer(if is_overdue { 0 } else { self.config.group_wait }, Timer::Flush(first_rule));
                Group::default()
            });
            group.end_times.insert(alert.labels.clone(), alert.ends_at);
            if alert.ends_at > ctx.clock() {
                let (labels, is_notified) = (alert.labels.clone(), group.notified.contains(&alert.labels));
                self.reports.push(Report::Received { rule: alert.rule, labels, is_notified });
            }
        }
    }

    pub(super) fn flush(&mut self, rule: u32, ctx: &mut Ctx<'_, Process>) {
        let Some(mut group) = self.groups.remove(&rule) else { return };
        let now = ctx.clock();
        group.end_times.retain(|_, ends_at| *ends_at > now);
        let firing = group.end_times.len() as u32;
        let has_changed = !group.end_times.keys().eq(&group.notified);
        if has_changed || (firing > 0 && now >= group.notified_at + REPEAT_INTERVAL) {
            let resolved =
                group.notified.iter().filter(|labels| !group.end_times.contains_key(labels)).count() as u32;
            self.reports.push(Report::Notified { rule, firing, resolved });
            (group.notified, group.notified_at) = (group.end_times.keys().cloned().collect(), now);
            let id = if firing > 0 { "prometheus-paged" } else { "prometheus-all-clear" };
            ctx.notable(|| Text::new(id).with("alert", self.config.rules[rule as usize].name.clone()));
        }
        if firing > 0 {
            ctx.set_timer(self.config.group_interval, Timer::Flush(rule));
            self.groups.insert(rule, group);
        }
    }

    pub(super) fn alert_count(&self) -> usize {
        self.groups.values().map(|group| group.end_times.len()).sum()
    }

    /// Returns whether a group is waiting for its first notification.
    pub(super) fn is_waiting(&self) -> bool {
        self.groups.values().any(|group| group.notified.is_empty())
    }

    pub(super) fn digest(&self) -> u64 {
        digest::hashed(&self.groups)
    }
}
