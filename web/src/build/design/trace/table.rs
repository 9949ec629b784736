//! Renders the rows of a waterfall, with the numbers of the explanation at their bars.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::design::{Effect, Ending, SegmentKind, Span, SpanKind};
use netsplit_lab::scenario::design::Part;

use super::TraceSheet;
use super::explain::Anchor;
use super::side::reason_badge;
use super::update::TraceMsg;
use super::waterfall::{Bar, Row};
use crate::build::design::kinds::icon_of;
use crate::build::design::page::Page;
use crate::ui::util::{format, scale};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Each kind of time, with its name in CSS classes and message ids.
pub const KINDS: [(SegmentKind, &str); 4] = [
    (SegmentKind::Queued, "queued"),
    (SegmentKind::Served, "served"),
    (SegmentKind::Waiting, "waiting"),
    (SegmentKind::Backoff, "backoff"),
];
/// The most intervals between the ticks of the time axis.
const MAX_TICKS: usize = 6;
/// The part of the axis that a numbered badge can cover.
const BADGE_WIDTH: f64 = 0.07;

struct Table<'a> {
    page: &'a Page<'a>,
    sheet: &'a TraceSheet,
    parts: &'a [Part],
    start: u64,
    length: u64,
}

pub fn waterfall_table(page: &Page<'_>, sheet: &TraceSheet) -> El {
    let (start, length) = (sheet.rows[0].span.start, sheet.axis_length());
    let table = Table { page, sheet, parts: &page.editor.runs[sheet.run].design.parts, start, length };
    let ticks = scale::time_ticks(0, length, MAX_TICKS);
    let tick =
        |time: &u64| el("span").attr("data-css", table.left(start + time)).child(format::duration(*time));
    let column = |label: &'static str| el("th").attr("scope", "col").child(label);
    let axis = el("div").class("build-axis").attr("aria-hidden", true).children(ticks.iter().map(tick));
    let head = el("tr")
        .child(el("td"))
        .child(el("td").child(axis))
        .child(column(raw_message("build-time-queued")))
        .child(column(raw_message("build-column-served")));
    let tick_width = 100.0 * table.share(start + ticks.get(1).unwrap_or(&length));
    el("table")
        .class("build-waterfall")
        .attr("data-css", format!("--tick:{tick_width:.2}%"))
        .child(el("thead").child(head))
        .child(el("tbody").children((0..sheet.rows.len()).map(|index| table.row(index))))
}

impl Table<'_> {
    /// Returns the position of a time on the axis, from 0 to 1.
    fn share(&self, time: u64) -> f64 {
        ((time - self.start) as f64 / self.length as f64).min(1.0)
    }

    fn left(&self, time: u64) -> String {
        format!("left:{:.2}%", 100.0 * self.share(time))
    }

    fn row(&self, index: usize) -> El {
        let row = &self.sheet.rows[index];
        let reasons = || self.sheet.reasons.iter().enumerate().filter(move |(_, reason)| reason.row == index);
        let is_harmful = reasons().any(|(_, reason)| reason.is_harm);
        let outlasts_caller = row.has_timed_out() && row.end() > row.span.end;
        let has_room = self.share(row.end()) - self.share(row.span.end) > BADGE_WIDTH;
        let badges = |anchor: Anchor| {
            let placed = |own: Anchor| if own == Anchor::Timeout && !has_room { Anchor::End } else { own };
            let here = reasons().filter(|(_, reason)| placed(reason.anchor) == anchor);
            fragment().children(here.map(|(number, reason)| reason_badge(number, reason)))
        };
        let pin = |class: &'static str, time: u64| el("span").class(class).attr("data-css", self.left(time));
        let gives_up = outlasts_caller.then(|| {
            let caller = self.parts[usize::from(row.span.part)].label().to_owned();
            let class =
                if self.share(row.span.end) < 0.3 { "build-pin timeout early" } else { "build-pin timeout" };
            let label = el("b").child(translate("build-gives-up", &[("part", caller)]));
            pin(class, row.span.end).child(label).child(badges(Anchor::Timeout))
        });
        let is_bad = is_harmful || row.span.ending.is_failure();
        let result = el("span").class(if is_bad { "c-bad" } else { "" }).child(self.result(index));
        let track = el("div")
            .class("build-track")
            .children(row.bars.iter().map(|bar| self.bar(bar)))
            .child(pin("build-pin start", row.span.start).child(badges(Anchor::Start)))
            .child(gives_up)
            .child(pin("build-pin end", row.end()).child(badges(Anchor::End)).child(result));
        let time = |kind: SegmentKind| {
            let spent = row.time_spent(kind);
            let is_long_wait = kind == SegmentKind::Queued && spent * 4 > self.sheet.rows[0].duration();
            let text = if spent > 0 { format::duration(spent) } else { String::new() };
            el("td").class(if is_long_wait { "long" } else { "" }).child(text)
        };
        el("tr")
            .class(if is_harmful { "harm" } else { "" })
            .child(el("th").attr("scope", "row").child(self.label(row)))
            .child(el("td").child(track))
            .child(time(SegmentKind::Queued))
            .child(time(SegmentKind::Served))
    }

    fn bar(&self, bar: &Bar) -> El {
        let name = KINDS.iter().find(|(kind, _)| *kind == bar.kind).map_or("", |(_, name)| name);
        let width = 100.0 * (self.share(bar.end) - self.share(bar.start));
        let kind = translate(&format!("build-time-{name}"), &[]);
        el("i")
            .class(format!("build-bar {name}"))
            .attr("data-css", format!("{};width:{width:.2}%", self.left(bar.start)))
            .attr("title", format!("{kind}: {}", format::duration(bar.end - bar.start)))
    }

    fn label(&self, row: &Row) -> El {
        let span = &row.span;
        let (icon_id, title, detail) = if span.kind == SpanKind::Backoff {
            let caller = self.parts[usize::from(span.part)].label().to_owned();
            ("i-skew", translate("build-time-backoff", &[]), translate("build-in-part", &[("part", caller)]))
        } else if row.is_pool_wait() {
            let [from, to] =
                [span.part, span.target].map(|part| self.parts[usize::from(part)].label().to_owned());
            (
                "i-queue",
                translate("build-row-pool", &[]),
                translate("build-row-pool.help", &[("from", from), ("to", to)]),
            )
        } else {
            let action = row
                .endpoint
                .clone()
                .unwrap_or_else(|| translate(&format!("design-action-{}", span.action.id()), &[]));
            let repetition =
                row.repetition.map(|number| translate("build-repetition", &[("number", number.to_string())]));
            let timing = match row.is_detached {
                true => Some(translate("build-not-awaited", &[])),
                false => row.is_parallel.then(|| translate("build-in-parallel", &[])),
            };
            let retry =
                (span.attempt > 0).then(|| translate("build-retry", &[("number", span.attempt.to_string())]));
            let optional = row.is_optional.then(|| translate("build-row-optional", &[]));
            let details: Vec<String> = [Some(action), repetition, retry, optional, timing, row.node.clone()]
                .into_iter()
                .flatten()
                .collect();
            let part = &self.parts[row.part()];
            (icon_of(part), part.label().to_owned(), details.join(", "))
        };
        // The diagram shows only a single run.
        let title = if self.page.run.is_comparing() {
            el("b").child(title)
        } else {
            let Span { node, start: time, .. } = row.work.unwrap_or(row.span);
            let link = self
                .page
                .button("link", TraceMsg::Follow { part: row.part(), node, time, duration: row.duration() });
            el("b").child(link.attr("title", translate("build-follow", &[])).child(title))
        };
        el("div")
            .attr("data-css", format!("--depth:{}", row.depth.min(6)))
            .child(icon(icon_id, "i16"))
            .child(title)
            .child(el("small").attr("title", &detail).child(detail))
    }

    /// Says what a call did in its target, or else how it ended for its caller.
    fn result(&self, index: usize) -> String {
        let row = &self.sheet.rows[index];
        let ending = |ending: Ending| translate(&format!("design-ending-{}", ending.id()), &[]);
        let result = match (row.effect, row.work_ending()) {
            _ if row.span.kind == SpanKind::Backoff || (row.is_pool_wait() && row.ending == Ending::Ok) => {
                format::duration(row.duration())
            }
            _ if self.sheet.lost_row == Some(index) => translate("build-effect-lost", &[]),
            (Some((Effect::Charge, true)), _) => translate("build-effect-charged-again", &[]),
            (Some((Effect::Charge, false)), _) => translate("build-effect-charged", &[]),
            (Some((Effect::Ship, _)), _) => translate("build-effect-shipped", &[]),
            (
                _,
                Some(
                    work @ (Ending::Undone | Ending::Duplicate | Ending::Overload | Ending::DeadlineExceeded),
                ),
            ) => ending(work),
            _ => ending(row.ending),
        };
        match row.end() - self.start {
            time if time > self.length => {
                translate("build-result-later", &[("result", result), ("time", format::duration(time))])
            }
            _ => result,
        }
    }
}
