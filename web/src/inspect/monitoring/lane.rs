//! Draws the alerts on a timeline, with one row per rule and a count of the rules that do not fit.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::small::sort_by_key;

use super::alerts::{AlertHistory, Phase, Span};
use super::model::DashboardState;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::svg::{estimate_text_width, path, px, rect, svg_text};
use crate::workbench::screen::AlertArea;

/// The height that a row needs for its labels (px). Below it, the row has only tooltips.
const MIN_LABELED_HEIGHT: f64 = 14.0;
const LABEL_PADDING: f64 = 9.0;
/// The most alerts in a tooltip.
const MAX_LISTED_ALERTS: usize = 20;

pub fn draw(state: &DashboardState, area: &AlertArea<'_>) -> El {
    let height = area.height / state.alert_rows.max(1) as f64;
    let area_of = |index: usize| AlertArea { x: area.x, top: area.top + height * index as f64, height };
    let (visible_alerts, hidden_alerts) = assign_rows(&state.alerts, state.alert_rows);
    el("g")
        .class("alert-lane")
        .children(visible_alerts.iter().enumerate().map(|(index, history)| row(history, &area_of(index))))
        .child((!hidden_alerts.is_empty()).then(|| count_row(&hidden_alerts, &area_of(visible_alerts.len()))))
}

/// Returns the alerts that get a row each, in the order of the document, and the others, which the last row counts.
/// Active alerts are preferred, and then those that have been active.
fn assign_rows(alerts: &[AlertHistory], rows: usize) -> (Vec<&AlertHistory>, Vec<&AlertHistory>) {
    let row_count = if alerts.len() <= rows { alerts.len() } else { rows.saturating_sub(1) };
    // Alerts that are firing rank the same in every phase, so that they keep their rows as they progress.
    let rank = |history: &AlertHistory| match history.current {
        Some(Phase::Pending) => 1,
        Some(_) => 0,
        None if !history.spans.is_empty() => 2,
        None if history.has_failed => 3,
        None => 4,
    };
    let mut order: Vec<usize> = (0..alerts.len()).collect();
    sort_by_key(&mut order, |index| rank(&alerts[*index]));
    let rest = order.split_off(row_count);
    sort_by_key(&mut order, |index| *index as u64);
    let histories = |indices: Vec<usize>| indices.into_iter().map(|index| &alerts[index]).collect();
    (histories(order), histories(rest))
}

fn count_label(hidden_alerts: &[&AlertHistory]) -> String {
    let active = hidden_alerts.iter().filter(|history| history.current.is_some()).count();
    translate(
        "dashboard-more-alerts",
        &[("count", hidden_alerts.len().to_string()), ("active", active.to_string())],
    )
}

/// Counts the alerts without a row. The tooltip lists their states.
fn count_row(hidden_alerts: &[&AlertHistory], &AlertArea { x, top, height }: &AlertArea<'_>) -> El {
    let state = |history: &&AlertHistory| {
        let inactive_label =
            raw_message(if history.has_failed { "dashboard-failed" } else { "dashboard-inactive" });
        format!("{}: {}", history.name, history.current.map_or(inactive_label, Phase::label))
    };
    let mut states: Vec<String> = hidden_alerts.iter().take(MAX_LISTED_ALERTS).map(state).collect();
    if hidden_alerts.len() > MAX_LISTED_ALERTS {
        states.push("…".to_owned());
    }
    let label = svg_text("", px(x(0) + LABEL_PADDING), px(top + height / 2.0 + 3.5))
        .child(count_label(hidden_alerts));
    el("g")
        .class("alert-inactive")
        .child(el("title").child(states.join("\n")))
        .child((height >= MIN_LABELED_HEIGHT).then_some(label))
}

/// Draws a rule's row: a bar for each phase, a diamond for each notification, and a tick where an alert ended.
fn row(history: &AlertHistory, &AlertArea { x, top, height }: &AlertArea<'_>) -> El {
    let middle = top + height / 2.0;
    let radius = (height * 0.42).min(7.0);
    let label = |left: f64, right: f64, text: &str| {
        let fits = height >= MIN_LABELED_HEIGHT && estimate_text_width(text) + LABEL_PADDING <= right - left;
        fits.then(|| svg_text("", px(left + LABEL_PADDING), px(middle + 3.5)).child(text.to_owned()))
    };
    let group = |class: &'static str, text: &str, time: u64| {
        let title = format!("{}: {text}, {}\n{}", history.name, format::time(time), history.details_at(time));
        el("g").class(class).child(el("title").child(title.trim_end().to_owned()))
    };
    // The rule's name goes before its first bar, or else into every bar that has room for it.
    let Some(start) = history.spans.first().map(|span| x(span.from)) else {
        let (class, id) = if history.has_failed {
            ("alert-failed", "dashboard-failed")
        } else {
            ("alert-inactive", "dashboard-inactive")
        };
        let text = format!("{}: {}", history.name, raw_message(id));
        return el("g").class(class).child(label(x(0), x(u64::MAX), &text));
    };
    let name = label(x(0), start, &history.name)
        .map(|_| svg_text("alert-name", px(start - 6.0), px(middle + 3.5)).child(&history.name));
    let bar = |span: &Span| {
        let (left, right, text) = (x(span.from), x(span.to), span.phase.label());
        let named = label(left, right, &format!("{}: {text}", history.name)).filter(|_| name.is_none());
        let shortened = || label(left, right, text.rsplit(", ").next()?);
        group(span.phase.class(), text, span.from)
            .child(rect("", left, middle - radius, (right - left).max(2.0), px(radius * 2.0)).attr("rx", "2"))
            .child(named.or_else(|| label(left, right, text)).or_else(shortened))
    };
    let resolution = |span: &Span| {
        let next = history.spans.iter().find(|next| next.from > span.to).map_or(u64::MAX, |next| next.from);
        let (class, text) = history.outcome(span);
        // The label follows any diamond that it would cover.
        let label_end = x(span.to) + estimate_text_width(text) + 2.0 * LABEL_PADDING;
        let diamonds = history.notifications.iter().map(|(time, _)| x(*time));
        let left = diamonds.filter(|center| *center < label_end).fold(x(span.to), f64::max);
        group(class, text, span.to)
            .child(rect("", x(span.to), middle - radius, 3.0, px(radius * 2.0)))
            .child(label(left, x(next), text))
    };
    let notification = |&(time, is_firing): &(u64, bool)| {
        let text = raw_message(if is_firing { "dashboard-sent-firing" } else { "dashboard-sent-resolved" });
        let r = px(radius.max(4.0));
        let diamond = format!("M{:.1} {middle:.1}m0 -{r}l{r} {r}l-{r} {r}l-{r} -{r}z", x(time));
        group(if is_firing { "alert-sent" } else { "alert-sent alert-resolved" }, text, time)
            .child(path("", diamond))
    };
    el("g")
        .children(history.spans.iter().map(bar))
        .children(history.notifications.iter().map(notification))
        .children(history.final_spans().filter(|span| span.phase != Phase::Pending).map(resolution))
        .child(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns alerts named by their positions. `f` is firing, `p` pending, `r` resolved, and `-` has never been active.
    fn alerts(states: &str) -> Vec<AlertHistory> {
        let history = |(index, state): (usize, char)| AlertHistory {
            name: index.to_string(),
            spans: Vec::from_iter((state != '-').then_some(Span { phase: Phase::Pending, from: 0, to: 1 })),
            notifications: Vec::new(),
            current: match state {
                'f' => Some(Phase::Grouping),
                'p' => Some(Phase::Pending),
                _ => None,
            },
            has_failed: false,
            lost_at: Vec::new(),
            periods: Vec::new(),
        };
        states.chars().enumerate().map(history).collect()
    }

    #[test]
    fn each_row_has_one_alert_and_the_last_counts_the_others() {
        for (states, expected, label) in [
            ("-fpr", "0123", None),
            ("fffffffff", "012", Some("6 more alerts (6 pending or firing)")),
            ("-rpp-ff", "256", Some("4 more alerts (1 pending or firing)")),
            ("----rf", "045", Some("3 more alerts (none pending or firing)")),
        ] {
            let alerts = alerts(states);
            let (visible_alerts, hidden_alerts) = assign_rows(&alerts, 4);
            assert_eq!(
                visible_alerts.iter().map(|history| history.name.as_str()).collect::<String>(),
                expected
            );
            assert_eq!((!hidden_alerts.is_empty()).then(|| count_label(&hidden_alerts)).as_deref(), label);
        }
    }
}
