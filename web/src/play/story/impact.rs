//! Summarizes a run's impact on clients and plots each request's latency, for a story that has no `ending`.

use netsplit_lab::check::client_impact::{ClientImpact, RequestWait, format_wait};
use netsplit_lab::i18n::numbers::format_count;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::marks::Period;

use crate::session::run::model::Run;
use crate::session::simulation::lookahead::Lookahead;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{estimate_text_width, path, px, rect, svg_text};

/// The size of the chart (px).
const WIDTH: f64 = 632.0;
const HEIGHT: f64 = 150.0;
/// The edges of its plot area (px).
const PLOT_LEFT: f64 = 52.0;
const PLOT_BOTTOM: f64 = 118.0;
const PLOT_TOP: f64 = 10.0;
/// The height of the slowest request, as a fraction of the plot area.
const MAX_HEIGHT_SHARE: f64 = 0.92;

/// Renders a headline, the latency chart and the totals.
pub fn impact_summary(run: &Run, lookahead: &Lookahead, impact: &ClientImpact) -> El {
    let fact =
        |value: String, label_id: &str| el("div").child(el("b").child(value)).child(translate(label_id, &[]));
    let answered_ratio = translate(
        "ending-of",
        &[("answered", format_count(impact.succeeded)), ("asked", format_count(impact.sent))],
    );
    let facts = el("div")
        .class("facts")
        .child(fact(answered_ratio, "ending-answered"))
        .child(fact(format_wait(impact.longest), "ending-longest"))
        .child(
            (impact.acknowledged > 0).then(|| fact(format_count(impact.acknowledged), "ending-acknowledged")),
        )
        .child(impact.lost.map(|lost| fact(format_count(lost), "ending-gone")));
    let has_unanswered = impact.waits.iter().any(|wait| !wait.succeeded);
    fragment()
        .child(el("h2").children(
            impact.sentence.split_inclusive(". ").map(|sentence| el("span").child(sentence.to_owned())),
        ))
        .child(
            el("p")
                .child(translate("ending-dots", &[]))
                .child(has_unanswered.then(|| fragment().child(" ").child(translate("ending-crosses", &[])))),
        )
        .child(latency_chart(run, lookahead, impact))
        .child(facts)
}

/// Plots each request by start time and latency, as a dot if it was answered and as a cross otherwise. The
/// outage, during which no client was served, is shaded.
fn latency_chart(run: &Run, lookahead: &Lookahead, impact: &ClientImpact) -> Option<El> {
    let start_time = impact.waits.first()?.at;
    let end_time = impact.waits.last()?.at.max(impact.outage.map_or(0, |Period { to, .. }| to));
    let max_wait = impact.waits.iter().map(|wait| wait.duration).max().unwrap_or(0).max(1);
    let x = |time: u64| {
        let share = (time.max(start_time) - start_time) as f64 / (end_time - start_time).max(1) as f64;
        PLOT_LEFT + 8.0 + (WIDTH - PLOT_LEFT - 16.0) * share.min(1.0)
    };
    let y = |waited: u64| {
        PLOT_BOTTOM - (PLOT_BOTTOM - PLOT_TOP) * MAX_HEIGHT_SHARE * waited as f64 / max_wait as f64
    };
    let gridline = |share: f64| {
        let waited = format::two_digits((max_wait as f64 * share) as u64);
        let label = if waited == 0 { "0".to_owned() } else { format::duration(waited) };
        let line = path("gridl", format!("M{PLOT_LEFT} {:.1}H{WIDTH}", y(waited)));
        let text = svg_text("ax", px(PLOT_LEFT - 8.0), px(y(waited) + 4.0)).attr("text-anchor", "end");
        fragment().child(line).child(text.child(label))
    };
    let outage = impact.outage.map(|Period { from, to }| {
        // Label the start of the outage with the story's nearest moment, if that is close enough to be its cause.
        let nearest = lookahead.moments().min_by_key(|(_, time)| time.abs_diff(from));
        let cause = nearest.filter(|(_, time)| time.abs_diff(from) < (to - from) / 4);
        let cause_label =
            cause.and_then(|(index, _)| run.scenario.moments.get(index)).map(|moment| moment.label.clone());
        let start_label =
            cause_label.filter(|label| !label.is_empty()).unwrap_or_else(|| translate("ending-from", &[]));
        let end_label = translate(if impact.recovered { "ending-to" } else { "ending-unserved" }, &[]);
        let (left, right) = (x(from), x(to));
        let edge = |x: f64| path("outl", format!("M{x:.1} {PLOT_TOP}V{PLOT_BOTTOM}"));
        let axis_label = |x: f64, text: String| {
            let x = x.min(WIDTH - estimate_text_width(&text)).max(PLOT_LEFT);
            svg_text("ax", px(x), px(PLOT_BOTTOM + 18.0)).child(text)
        };
        let both_labels_fit = right - left > estimate_text_width(&start_label) + 8.0;
        fragment()
            .child(rect("outage", left, PLOT_TOP, right - left, px(PLOT_BOTTOM - PLOT_TOP)))
            .child(edge(left))
            .child(edge(right))
            .child(axis_label(left, start_label))
            .child(both_labels_fit.then(|| axis_label(right, end_label)))
    });
    let request_marker = |wait: &RequestWait| {
        let overlaps_outage =
            impact.outage.is_some_and(|Period { from, to }| wait.at <= to && wait.at + wait.duration >= from);
        let (x, y) = (x(wait.at), y(wait.duration));
        if !wait.succeeded {
            return path("dot none", format!("M{:.1} {:.1}l7 7m0-7l-7 7", x - 3.5, y - 3.5));
        }
        let class = if overlaps_outage { "dot on" } else { "dot" };
        el("circle").class(class).attr("cx", px(x)).attr("cy", px(y)).attr("r", "3.5")
    };
    let args = [
        ("waited", format_count(impact.pending_in_outage)),
        ("refused", impact.failed_in_outage.to_string()),
    ];
    let chart = el("svg")
        .class("waits")
        .attr("viewBox", format!("0 0 {WIDTH} {HEIGHT}"))
        .attr("role", "img")
        .attr("aria-label", translate("ending-drawing", &args))
        .child(outage)
        .children([0.0, 0.5, 1.0].map(gridline))
        .children(impact.waits.iter().map(request_marker));
    Some(chart)
}
