//! The charts, table and verdict that compare two runs.

use netsplit_lab::compare::{Curve, Row};
use netsplit_lab::text::{counted, plain, say};
use netsplit_lab::{Chart, Consistency, Grade, sweep};
use yew::prelude::*;

use super::model::{CompareMsg, Comparison};
use super::view::shows_two_runs;
use crate::app::msg::Msg;
use crate::charts::view::{PLOT_HEIGHT, PLOT_X_RANGE, comparison_chart};
use crate::run::model::Run;
use crate::run::session::second_run::ComparisonResults;
use crate::shell::model::Ui;
use crate::util::{format, math, scale};
use crate::verdict::model::{Tone, grade_style};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::svg::{path, px, run_marker, run_marker_icon, svg_text};

/// What came of it: under the stages, or in the panel of metrics.
pub fn comparison_results(run: &Run, comparison: &Comparison, wide_layout: bool) -> Option<El> {
    let results = comparison.results.as_deref()?;
    // Under the stages all that has time to the right stands over one axis.
    let tall = |chart: &Chart| match (wide_layout, chart.id.as_str()) {
        (false, _) => PLOT_HEIGHT,
        (true, "p99") => 44.0,
        (true, _) => 22.0,
    };
    let last = results.charts.len().saturating_sub(1);
    let each = results.charts.iter().enumerate();
    let over = each.map(|(at, chart)| comparison_chart(run, chart, tall(chart), !wide_layout || at == last));
    let region = el("div").class("numbers").attr("role", "region").attr("tabindex", "0");
    let taken = say("compare-reached", &[("time", format::time(results.compared_until))]);
    let region = region
        .attr("aria-label", plain("compare-numbers"))
        .child(table(run, results))
        .child(el("p").class("hint").child(taken))
        .child(el("p").class("hint").child(plain("label-same")).child("."));
    let over = el("div").class("over").children(over);
    Some(el("div").class("res").child(curve(results)).child(over).child(region))
}

/// A number with its unit.
fn number(value: Option<f64>, unit: &str) -> String {
    match (value, unit) {
        (None, _) => "–".to_owned(),
        (Some(ms), "ms") => format::duration(round(ms)),
        (Some(value), unit) => format!("{}{unit}", format::number(value)),
    }
}

/// Three digits of a number of milliseconds, in nanoseconds.
fn round(ms: f64) -> u64 {
    let ns = (ms * 1e6).max(0.0) as u64;
    let unit = 10u64.pow(ns.max(1).ilog10().saturating_sub(2));
    ns / unit * unit
}

fn table(run: &Run, results: &ComparisonResults) -> El {
    let promise_title = |id: &str| {
        let title = run.session.as_ref().map_or_else(String::new, |s| sweep::title(s.experiment(), id));
        format::sentence_case(&title)
    };
    let column = |at: usize, title: &String| {
        let key = el("span").class("keyed").child(run_marker_icon(at)).child(["A", "B"][at]);
        el("th").attr("scope", "col").attr("title", title).child(key)
    };
    let head = el("tr")
        .child(el("td"))
        .child(column(0, &results.titles.a))
        .child(column(1, &results.titles.b))
        .child(el("th").attr("scope", "col").child(plain("compare-against")));
    let row = |row: &Row| {
        el("tr")
            .child(el("th").attr("scope", "row").child(&row.label))
            .child(el("td").child(number(row.a, row.unit)))
            .child(el("td").child(number(row.b, row.unit)))
            .child(el("td").class("d").child(&row.words))
    };
    let promise = |verdict: &netsplit_lab::compare::Verdicts| {
        let cell = |grade: &Option<String>| {
            let (words, id, class) = match grade.as_deref() {
                Some("kept") => ("grade-kept", "i-ok", "i16 c-ok"),
                Some("broken") => ("grade-broken", "i-bad", "i16 c-bad"),
                Some("undecided") => ("grade-undecided", "i-unsure", "i16 c-ink"),
                Some("never_promised") => ("grade-never", "i-never", "i16 c-warn"),
                Some(_) => ("grade-assumption", "i-warn", "i16 c-warn"),
                None => return el("td").child(el("small").child(plain("compare-no-promise"))),
            };
            el("td").child(icon(id, class)).child(el("small").child(plain(words)))
        };
        let same = if verdict.a == verdict.b { plain("compare-same") } else { "" };
        el("tr")
            .child(el("th").attr("scope", "row").child(promise_title(&verdict.promise)))
            .child(cell(&verdict.a))
            .child(cell(&verdict.b))
            .child(el("td").class("d").child(same))
    };
    let body =
        el("tbody").children(results.rows.iter().map(row)).children(results.verdicts.iter().map(promise));
    el("table").class("cmp").child(el("thead").child(head)).child(body)
}

/// The time within which a share of the operations was answered (ms).
fn within(curve: &Curve, share: f64) -> Option<f64> {
    curve.iter().find(|(_, done)| *done >= share).map(|(ms, _)| *ms)
}

/// How latency is distributed in both.
fn curve(results: &ComparisonResults) -> El {
    let (top, foot) = (24.0, 172.0);
    let both = [&results.latency_curves.a, &results.latency_curves.b];
    let ends = |f: fn(&(f64, f64)) -> f64| both.into_iter().flatten().map(f).collect::<Vec<f64>>();
    let times = ends(|point| point.0);
    let least = times.iter().copied().filter(|ms| *ms > 0.0).fold(f64::MAX, f64::min);
    let most = times.iter().copied().fold(0.0, f64::max);
    let drawn = el("svg").attr("viewBox", "0 0 344 190").attr("role", "img");
    let name = svg_text("tt", "16".to_owned(), "13".to_owned()).child(plain("compare-curve"));
    if times.is_empty() {
        let none = svg_text("ax", px((PLOT_X_RANGE.0 + PLOT_X_RANGE.1) / 2.0), "100".to_owned())
            .attr("text-anchor", "middle");
        let drawn = drawn
            .attr("aria-label", plain("compare-no-curve"))
            .child(name)
            .child(none.child(plain("label-no-values-yet")));
        return el("div").class("chart").child(drawn);
    }
    let decades = scale::log_ticks(least, most.max(least * 1.01));
    let (low, high) = (decades[0], decades[decades.len() - 1]);
    let x = |ms: f64| {
        let share = math::log10(ms.max(low) / low) / math::log10(high / low);
        PLOT_X_RANGE.0 + (PLOT_X_RANGE.1 - PLOT_X_RANGE.0) * share.clamp(0.0, 1.0)
    };
    let y = |share: f64| foot - share.clamp(0.0, 1.0) * (foot - top - 6.0);
    let line = |(at, curve): (usize, &Curve)| {
        let mut d = String::new();
        for (step, (ms, share)) in curve.iter().enumerate() {
            d.push_str(&format!("{}{:.1} {:.1}", if step == 0 { "M" } else { "L" }, x(*ms), y(*share)));
        }
        // The rest never is.
        if curve.last().is_some_and(|(_, share)| *share < 1.0) {
            d.push_str(&format!("H{}", PLOT_X_RANGE.1));
        }
        path(["ln ra", "ln rb"][at], d)
    };
    let slowest = both.map(|curve| within(curve, 0.99));
    let mark = |(at, ms): (usize, &Option<f64>)| ms.map(|ms| run_marker(at, x(ms).round(), y(0.99).round()));
    let between = match slowest {
        [Some(a), Some(b)] if (x(a) - x(b)).abs() > 40.0 => {
            let (from, to) = (x(a).min(x(b)), x(a).max(x(b)));
            let at = y(0.99) + 16.0;
            let words =
                results.rows.iter().find(|row| row.id == "latency_ms.p99").map(|row| row.words.clone());
            let arrow = format!(
                "M{:.1} {at:.1}H{:.1}m-5 -4l5 4l-5 4M{:.1} {:.1}l-5 4l5 4",
                from + 2.0,
                to - 2.0,
                from + 7.0,
                at - 4.0
            );
            let name = svg_text("rname", px((from + to) / 2.0), px(at + 15.0)).attr("text-anchor", "middle");
            fragment()
                .child(path("span", arrow))
                .child(name.child(format!("p99 {}", words.unwrap_or_default())))
        }
        _ => fragment(),
    };
    let tick = |ms: &f64| {
        let at = x(*ms).round() + 0.5;
        let label = svg_text("ax", px(at), "185".to_owned()).attr("text-anchor", "middle");
        fragment()
            .child(path("gridl", format!("M{at} {top}V{foot}")))
            .child(label.child(format::duration((ms * 1e6) as u64)))
    };
    let level = |share: f64| {
        let at = y(share).round() + 0.5;
        let label = svg_text("ax", "42".to_owned(), px(at + 3.5)).attr("text-anchor", "end");
        let grid = path("gridl", format!("M{} {at}H{}", PLOT_X_RANGE.0, PLOT_X_RANGE.1));
        fragment().child(grid).child(label.child(format::percent(share)))
    };
    let said = |at: usize| match (slowest[at], both[at].last()) {
        (Some(ms), _) => say("compare-within", &[("time", format::duration(round(ms)))]),
        (None, Some((_, share))) => say("compare-ever", &[("share", format::percent(*share))]),
        (None, None) => plain("compare-no-values").to_owned(),
    };
    let words = say("compare-curves", &[("a", said(0)), ("b", said(1))]);
    let every = decades.len().div_ceil(5);
    let drawn = drawn
        .attr("aria-label", words)
        .child(name)
        .children([0.0, 0.5, 0.99].map(level))
        .children(decades.iter().step_by(every).map(tick))
        .children(both.into_iter().enumerate().map(line))
        .children(slowest.iter().enumerate().filter_map(mark))
        .child(between);
    el("div").class("chart").child(drawn)
}

/// What each run came to, and where they part.
pub fn comparison_verdict(
    run: &Run,
    ui: &Ui,
    comparison: &Comparison,
    dispatch: &Callback<Msg>,
) -> Option<El> {
    let results = comparison.results.as_deref().filter(|_| shows_two_runs(run, ui))?;
    let p99 = results.rows.iter().find(|row| row.id == "latency_ms.p99");
    // Who waits for longer than usual is not answered either.
    let lost = results.rows.iter().find(|row| row.id == "operations.unanswered");
    let lost = |pick: fn(&Row) -> Option<f64>| lost.and_then(pick).unwrap_or(0.0);
    // What a run breaks of its own has no excuse in what clients happened to see.
    let broken = [&run.panels.breaches, &results.breaches]
        .map(|all| all.iter().filter(|mark| mark.time <= run.panels.now).count() as u64);
    let cell = |run: usize, said: &Option<Consistency>, lost: f64, p99: Option<f64>| {
        let name = ["A", "B"][run];
        let ((tone, id), title) = match said {
            _ if broken[run] > 0 => {
                let title = counted("compare-breaches", broken[run]);
                (grade_style(results.worst_breaches[run].unwrap_or(Grade::Undecided), true), title)
            }
            Some(said) => (grade_style(said.grade, said.promised), said.title.clone()),
            None if lost > 0.0 => ((Tone::Warn, "i-warn"), counted("compare-unanswered", lost as u64)),
            None => ((Tone::Ok, "i-ok"), plain("compare-answered").to_owned()),
        };
        let text = match (said, p99) {
            (Some(said), _) => said.sentence.clone(),
            (None, Some(ms)) => say("compare-slowest", &[("time", format::duration(round(ms)))]),
            (None, None) => plain("compare-no-answer").to_owned(),
        };
        el("div")
            .class(if tone == Tone::Bad { "alarm" } else { "" })
            .child(icon(id, tone.css_class()))
            .child(el("b").attr("title", &title).child(format!("{name}: {title}")))
            .child(el("p").attr("title", &text).child(el("span").child(&text)))
    };
    let go = el("button")
        .class("link")
        .emit_on_click(dispatch, CompareMsg::GoToDivergence)
        .child(plain("compare-go"));
    let third = el("div")
        .child(icon("i-fork", "c-ink"))
        .child(el("b").child(plain("compare-part")))
        .child(el("p").child(el("span").child(plain("compare-part-about"))).child(" ").child(go));
    let p99 = |pick: fn(&Row) -> Option<f64>| p99.and_then(pick);
    Some(
        el("section")
            .class("verdict")
            .attr("aria-label", plain("label-verdict"))
            .child(cell(0, &results.consistency.a, lost(|row| row.a), p99(|row| row.a)))
            .child(cell(1, &results.consistency.b, lost(|row| row.b), p99(|row| row.b)))
            .child(third),
    )
}
