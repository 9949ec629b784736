//! Draws the alerts on a timeline, with one row per rule.

use netsplit_lab::i18n::text::raw_message;

use super::alerts::{AlertHistory, Phase, Span};
use super::model::DashboardState;
use crate::dashboard::AlertArea;
use crate::util::format;
use crate::widgets::dom::{El, el};
use crate::widgets::svg::{estimate_text_width, path, px, rect, svg_text};

/// A lower row has tooltips, but no labels (px).
const MIN_LABELED_HEIGHT: f64 = 14.0;
const LABEL_PADDING: f64 = 9.0;

pub fn draw(state: &DashboardState, area: &AlertArea<'_>) -> El {
    let rows = state.alert_rows.max(1);
    let height = area.height / rows as f64;
    // If rules have to share rows, those that were never active take none.
    let histories =
        state.alerts.iter().filter(|history| state.alerts.len() <= rows || !history.spans.is_empty());
    el("g").class("alert-lane").children(histories.enumerate().map(|(index, history)| {
        row(history, &AlertArea { x: area.x, top: area.top + height * (index % rows) as f64, height })
    }))
}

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
