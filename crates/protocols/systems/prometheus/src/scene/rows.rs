//! The rows below the chart: outages, scraped samples, alerts and notifications.

use netsplit_promql::{Labels, METRIC_NAME};
use netsplit_sim::scene::{
    Bracket, Fill, Header, Marker, Note, SceneContext, Span, Tone, Track, Tracks, count, decimal, duration,
};
use netsplit_sim::small::{self, Map};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::{MINUTE, SAMPLE_HUE};
use crate::monitoring::metrics::REQUESTS;
use crate::monitoring::{Monitor, Rule, RuleKind, nanos, to_millis};
use crate::reality::{Outage, Reality};

const MAX_INSTANCES: usize = 3;
const MAX_RULES: usize = 6;
/// Only this many of a row's latest samples show their values.
const LABELED_SAMPLES: usize = 4;

pub(super) fn add(board: &mut Tracks, monitor: &Monitor<'_>, reality: &Reality, context: &SceneContext<'_>) {
    let journal = monitor.run.journal();
    let mut instances: Vec<u32> = (0..journal.server.0).collect();
    // Instances that have had an outage come first.
    small::sort_by_key(&mut instances, |node| {
        u64::from(reality.outages.iter().all(|outage| outage.node != *node))
    });
    // A large map leaves little room for the board.
    instances.truncate(if instances.len() > 2 * MAX_INSTANCES { 1 } else { MAX_INSTANCES });
    small::sort(&mut instances);
    for node in instances {
        add_instance(board, monitor, reality, context, node);
    }
    for rule in rules_with_rows(monitor) {
        let mut row = Track::new(Header::new(rule.name.clone()).id(rule.name.clone()));
        if rule.kind == RuleKind::Recording {
            row.spans = samples(board, monitor, true, &|labels| labels.get(METRIC_NAME) == rule.name);
        }
        let periods = || journal.alerts.iter().filter(|period| period.name == rule.name);
        for period in periods() {
            let until = period.firing_at.or(period.ended_at).unwrap_or(context.now());
            let was_reset = period.firing_at.is_none() && period.ended_at.is_some();
            let (held, required) =
                (format_length(until.saturating_sub(period.pending_at)), format_length(period.pending_for));
            let label = if was_reset {
                text!("scene-prometheus-timer-reset", held = held, required = required)
            } else {
                text!("scene-prometheus-pending", required = required)
            };
            row.push(Span::bar(period.pending_at, until).fill(Fill::Tinted).tone(Tone::Waiting).label(label));
            if was_reset {
                row.spans.push(Span::point(until).id("timer-reset").tone(Tone::Warning));
            }
        }
        for (firing_at, ended_at) in periods().filter_map(|period| Some((period.firing_at?, period.ended_at)))
        {
            let bar = Span::bar(firing_at, ended_at.unwrap_or(context.now()));
            row.push(bar.id("firing").tone(Tone::Bad).label(text!("scene-prometheus-firing")));
        }
        row.spans.retain(|span| span.to >= board.from);
        if row.spans.is_empty() {
            row.note = text!("scene-prometheus-inactive").into();
        }
        board.rows.push(row);
    }
    if journal.config.rules.iter().any(|rule| rule.kind != RuleKind::Recording) {
        add_pager(board, monitor, reality, context.now());
    }
}

/// Returns one rule for each name. If there are too many, those whose alerts were active most recently come first.
fn rules_with_rows<'a>(monitor: &Monitor<'a>) -> Vec<&'a Rule> {
    let all = &monitor.settings().rules;
    let periods = if all.len() > MAX_RULES { &monitor.run.journal().alerts[..] } else { &[] };
    let mut rules: Vec<&Rule> = Vec::new();
    for name in periods.iter().rev().map(|period| &period.name).chain(all.iter().map(|rule| &rule.name)) {
        if rules.len() < MAX_RULES && rules.iter().all(|rule| rule.name != *name) {
            rules.extend(all.iter().find(|rule| rule.name == *name));
        }
    }
    rules
}

/// Returns a dot for each sample of the sum of the matching series. A drop, which looks like a counter reset, is orange.
fn samples(
    board: &Tracks,
    monitor: &Monitor<'_>,
    shows_values: bool,
    matches: &dyn Fn(&Labels) -> bool,
) -> Vec<Span> {
    let (store, mut totals) = (monitor.store(), Map::new());
    for (series, _) in store.series().filter(|(_, labels)| matches(labels)) {
        let stored = store.samples(series, to_millis(board.from), to_millis(board.to));
        for (time, value) in stored.filter_map(|(time, value)| Some((time, value?))) {
            *totals.get_or_insert_with(time, || 0.0) += value;
        }
    }
    let mut previous = 0.0;
    let dots = totals.iter().enumerate().map(|(index, (time, total))| {
        let has_dropped = *total < previous;
        previous = *total;
        let dot = Span::point(nanos(*time)).hue(SAMPLE_HUE);
        if !shows_values || index + LABELED_SAMPLES < totals.len() {
            return dot;
        }
        let value = count(*total as u64);
        if has_dropped {
            dot.tone(Tone::Warning).label(text!("scene-prometheus-reset", value = value))
        } else {
            dot.label(value)
        }
    });
    dots.collect()
}

fn add_instance(
    board: &mut Tracks,
    monitor: &Monitor<'_>,
    reality: &Reality,
    context: &SceneContext<'_>,
    node: u32,
) {
    let (name, config, width) = (context.name(node), monitor.settings(), board.to - board.from);
    let mut row = Track::new(
        Header::new(text!("scene-prometheus-scrapes-of", node = name)).id(format!("scrapes-{name}")),
    );
    let shows_values = config.panel.truth == "request_rate" && width <= 12 * config.scrape_interval;
    for outage in reality.outages.iter().filter(|outage| outage.node == node && outage.to > board.from) {
        if shows_values && let Some(bracket) = unscraped_requests(monitor, name, outage) {
            board.brackets.push(bracket);
        }
        if outage.to - outage.from < width / 100 {
            // Instances that restart together share a marker.
            let label = match reality.outages.iter().filter(|other| other.from == outage.from).count() {
                1 => text!("scene-prometheus-restart", node = name),
                instances => text!("scene-prometheus-restarts", instances = instances),
            };
            board.markers.retain(|marker| marker.at != outage.from);
            board.markers.push(Marker::pointer(outage.from, label).id("restart").tone(Tone::Bad));
            continue;
        }
        let to = outage.to.min(context.now());
        row.push(Span::bar(outage.from, to).id("outage").fill(Fill::Tinted).tone(Tone::Bad));
        let label = text!("scene-prometheus-outage", node = name, time = format_length(to - outage.from));
        board.brackets.push(Bracket::new("outage", outage.from, to, Note::new(label, Tone::Bad)));
    }

    let is_counter = |labels: &Labels| labels.get(METRIC_NAME) == REQUESTS && labels.get("instance") == name;
    row.spans.extend(samples(board, monitor, shows_values, &is_counter));
    let failed = monitor
        .scrapes(board.from, board.to)
        .into_iter()
        .filter(|scrape| !scrape.up && scrape.instance == name);
    row.spans.extend(failed.map(|scrape| Span::point(scrape.at).fill(Fill::Lost)));
    board.rows.push(row);
}

/// Marks the requests that an instance counted between its last scrape and its crash.
fn unscraped_requests(monitor: &Monitor<'_>, instance: &str, outage: &Outage) -> Option<Bracket> {
    let (query, interval) =
        (format!("sum({REQUESTS}{{instance=\"{instance}\"}})"), monitor.settings().scrape_interval);
    let lines =
        monitor.query_range(&query, outage.from.saturating_sub(interval), outage.from, interval).ok()?;
    let (scraped_at, counter) = *lines.first()?.points.last()?;
    let missed = outage.lost_counter.checked_sub(counter as u64).filter(|missed| *missed > 0)?;
    let label = text!("scene-prometheus-unscraped", requests = count(missed));
    Some(Bracket::new("unscraped", scraped_at, outage.from, Note::new(label, Tone::Bad)))
}

fn add_pager(board: &mut Tracks, monitor: &Monitor<'_>, reality: &Reality, now: Nanos) {
    let notifications = &monitor.run.journal().notifications;
    let mut row = Track::new(Header::new(text!("scene-prometheus-pager")).id("pager"));
    if let Some(since) = reality.first_error_at {
        // An alert that always fires, such as a watchdog, pages before anything has failed.
        let page =
            notifications.iter().find(|notification| notification.at >= since && notification.firing > 0);
        let until = page.map_or(now, |page| page.at);
        // The delay matters only if a page has followed, or if an alert is on its way.
        if page.is_some() || monitor.run.journal().alerts.iter().any(|period| period.ended_at.is_none()) {
            let label = text!("scene-prometheus-delay", time = format_length(until.saturating_sub(since)));
            row.push(Span::bar(since, until).fill(Fill::Pending).label(label));
        }
    }
    for notification in notifications.iter().filter(|notification| notification.at >= board.from) {
        let (label, tone) = match notification.firing {
            0 => (text!("scene-prometheus-resolved"), Tone::Good),
            _ => (text!("scene-prometheus-paged"), Tone::Bad),
        };
        row.push(Span::point(notification.at).label(label).tone(tone));
    }
    if row.spans.is_empty() {
        row.note = text!("scene-prometheus-not-paged").into();
    }
    board.rows.push(row);
}

fn format_length(time: Nanos) -> String {
    if time < 2 * MINUTE {
        duration(time)
    } else {
        format!("{} min", decimal(time as f64 / MINUTE as f64, u32::from(!time.is_multiple_of(MINUTE))))
    }
}
