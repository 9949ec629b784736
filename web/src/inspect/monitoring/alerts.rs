//! Summarizes all alerts with one name as one sequence of phases.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_lab::Nanos;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::present::monitoring::{AlertPeriod, Dashboard};
use netsplit_lab::scenario::monitoring::Monitoring;
use netsplit_lab::small::sort_by_key;

/// An alert that reaches Alertmanager within this time is shown as delivered at once.
const PROMPT_DELIVERY: Nanos = 100_000_000;

/// The state of an alert. A rule is in the most advanced phase of any of its alerts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Pending,
    /// Firing, but Alertmanager has not received the alert, or has lost it.
    Undelivered,
    /// Firing, but Alertmanager has not sent a notification yet.
    Grouping,
    Notified,
}

impl Phase {
    const ALL: [Self; 4] = [Self::Pending, Self::Undelivered, Self::Grouping, Self::Notified];

    pub fn class(self) -> &'static str {
        ["alert-pending", "alert-undelivered", "alert-grouping", "alert-notified"][self as usize]
    }

    pub fn label(self) -> &'static str {
        raw_message(
            ["dashboard-pending", "dashboard-undelivered", "dashboard-grouping", "dashboard-notified"]
                [self as usize],
        )
    }
}

/// A phase with its start and end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub phase: Phase,
    pub from: Nanos,
    pub to: Nanos,
}

/// The history of a rule's alerts up to the cursor.
pub struct AlertHistory {
    pub name: String,
    pub spans: Vec<Span>,
    /// The time of each notification, and whether it reported a firing alert.
    pub notifications: Vec<(u64, bool)>,
    /// The phase at the cursor, unless the rule is inactive.
    pub current: Option<Phase>,
    /// Whether an evaluation of the rule has failed.
    pub has_failed: bool,
    /// The times at which a crash of Prometheus ended its alerts.
    pub lost_at: Vec<u64>,
    /// The single alerts, oldest first.
    pub periods: Vec<AlertPeriod>,
}

impl AlertHistory {
    fn new(name: &str, periods: Vec<AlertPeriod>, now: u64) -> Self {
        let lost_at =
            periods.iter().filter(|period| period.was_lost).filter_map(|period| period.ended_at).collect();
        let spans = flatten(&periods.iter().flat_map(|period| phases(period, now)).collect::<Vec<_>>());
        let current = spans.last().filter(|span| span.to > now).map(|span| span.phase);
        Self {
            name: name.to_owned(),
            spans,
            notifications: Vec::new(),
            current,
            has_failed: false,
            lost_at,
            periods,
        }
    }

    /// Iterates over the spans after which the rule became inactive.
    pub fn final_spans(&self) -> impl Iterator<Item = &Span> {
        let episodes = self.spans.chunk_by(|earlier, later| earlier.to == later.from);
        // The last episode has not ended if the rule is still active.
        let ongoing_count = usize::from(self.current.is_some());
        episodes.rev().skip(ongoing_count).filter_map(<[Span]>::last)
    }

    /// Returns the CSS class and the description of the way that a final span ended.
    pub fn outcome(&self, span: &Span) -> (&'static str, &'static str) {
        let (class, id) = match span.phase {
            _ if self.lost_at.contains(&span.to) => ("alert-lost", "dashboard-lost"),
            Phase::Pending => ("alert-inactive", "dashboard-inactive"),
            _ => ("alert-resolved", "dashboard-resolved"),
        };
        (class, raw_message(id))
    }

    /// Returns the labels and annotations of the latest alert at a time, one per line.
    pub fn details_at(&self, time: u64) -> String {
        let is_active = |period: &&AlertPeriod| {
            period.pending_at <= time && period.ended_at.is_none_or(|end| time <= end)
        };
        self.periods.iter().rfind(is_active).map(details).unwrap_or_default()
    }

    /// Returns every change with its time and description, oldest first.
    pub fn events(&self) -> Vec<(u64, &'static str)> {
        let mut events: Vec<_> = self.spans.iter().map(|span| (span.from, span.phase.label())).collect();
        events.extend(self.final_spans().map(|span| (span.to, self.outcome(span).1)));
        sort_by_key(&mut events, |(time, _)| *time);
        events
    }
}

/// Returns every change of one alert, oldest first. The last one is its state at the cursor.
pub fn changes(alert: &AlertPeriod) -> Vec<(u64, &'static str)> {
    // An alert has no change after the cursor, so any later time gives the same result.
    AlertHistory::new(&alert.name, vec![alert.clone()], u64::MAX - 1).events()
}

/// Returns an alert's labels, and then its annotations, one per line.
pub fn details(alert: &AlertPeriod) -> String {
    let annotations = alert.annotations.iter().map(|(name, text)| format!("\n{name}: {}", text.trim_end()));
    annotations.fold(alert.labels.clone(), |all, line| all + &line).trim_start().to_owned()
}

/// Returns the distinct names of the alerting rules, in the order of the document.
pub fn names(config: &Monitoring) -> Vec<&str> {
    let mut seen = BTreeSet::new();
    let names = config.all_rules().filter(|rule| rule.record.is_empty()).map(|rule| rule.alert.as_str());
    names.filter(|name| seen.insert(*name)).collect()
}

pub fn histories(source: &Dashboard<'_>, config: &Monitoring, now: u64) -> Vec<AlertHistory> {
    let mut periods: BTreeMap<String, Vec<AlertPeriod>> = BTreeMap::new();
    for period in source.alerts() {
        periods.entry(period.name.clone()).or_default().push(period);
    }
    let notifications = source.notifications();
    let history = |name: &str| {
        let sent = notifications.iter().filter(|notification| notification.name == name);
        let notifications: Vec<_> = sent.map(|sent| (sent.at, sent.firing > 0)).collect();
        let periods = periods.remove(name).unwrap_or_default();
        let has_failed = source.rule_errors().any(|(other, _)| other == name);
        AlertHistory { notifications, has_failed, ..AlertHistory::new(name, periods, now) }
    };
    names(config).into_iter().map(history).collect()
}

/// Returns the phases of one alert, which overlap.
fn phases(alert: &AlertPeriod, now: u64) -> Vec<Span> {
    // An active alert includes the instant of the cursor.
    let to = alert.ended_at.unwrap_or(now + 1);
    let firing_at = alert.firing_at.unwrap_or(to);
    let mut spans = vec![
        Span { phase: Phase::Pending, from: alert.pending_at, to },
        Span { phase: Phase::Undelivered, from: firing_at, to },
        Span { phase: Phase::Notified, from: alert.notified_at.unwrap_or(to), to },
    ];
    spans.extend(alert.delivered.iter().map(|period| {
        let from = if period.start <= firing_at + PROMPT_DELIVERY { firing_at } else { period.start };
        Span { phase: Phase::Grouping, from, to: period.end.min(to) }
    }));
    spans
}

/// Turns overlapping spans into consecutive ones, keeping the most advanced phase at each time.
fn flatten(spans: &[Span]) -> Vec<Span> {
    let spans = spans.iter().filter(|span| span.from < span.to);
    // Sweep over the starts (+1) and ends (-1) of the spans, counting how many of each phase are active.
    let mut edges: Vec<_> =
        spans.flat_map(|span| [(span.from, span.phase, 1), (span.to, span.phase, -1)]).collect();
    sort_by_key(&mut edges, |(time, ..)| *time);
    let mut active = [0_i32; Phase::ALL.len()];
    let mut flat: Vec<Span> = Vec::new();
    for (&(from, phase, change), &(to, ..)) in edges.iter().zip(edges.iter().skip(1)) {
        active[phase as usize] += change;
        let highest = Phase::ALL.into_iter().rfind(|phase| active[*phase as usize] > 0);
        let Some(phase) = highest.filter(|_| from < to) else { continue };
        match flat.last_mut() {
            Some(last) if last.phase == phase && last.to == from => last.to = to,
            _ => flat.push(Span { phase, from, to }),
        }
    }
    flat
}

#[cfg(test)]
mod tests {
    use super::Phase::{Grouping, Notified, Pending};
    use super::*;

    #[test]
    fn overlapping_alerts_show_their_most_advanced_phase() {
        let span = |(phase, from, to)| Span { phase, from, to };
        let alerts = [(Pending, 0, 6), (Grouping, 2, 6), (Notified, 3, 6), (Pending, 4, 7), (Notified, 9, 7)];
        let expected = [(Pending, 0, 2), (Grouping, 2, 3), (Notified, 3, 6), (Pending, 6, 7)];
        assert_eq!(flatten(&alerts.map(span)), expected.map(span));
    }
}
