//! Charts of series over time, with the intervals of faults shaded.

use netsplit_lab::text::{decimal, plain, say};
use netsplit_lab::{Chart, FaultBlock, small};
use yew::prelude::*;

use super::model::{ChartMsg, ChartSettings};
use super::readout;
use super::theory_plot::theory_plot;
use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::util::{format, math, scale};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::svg::{path, px, rect, svg_text};
use crate::widgets::terms::heading_overlay;

/// Left and right edge of the plot, in a box 344 wide.
pub const PLOT_X_RANGE: (f64, f64) = (48.0, 326.0);
/// Height of a plot.
pub const PLOT_HEIGHT: f64 = 108.0;
/// Room for a tick's label.
const LABEL: f64 = 16.0;
/// Height of a line's row in a legend.
const ROW: f64 = 16.0;

/// What a chart shows of time.
pub struct TimeWindow {
    pub(super) from: u64,
    pub(super) to: u64,
    pub(super) now: u64,
    /// Where the values are read, if a person reads them.
    pub(super) readout_time: Option<u64>,
    /// The lines are runs.
    compares_runs: bool,
    /// Height of each plot.
    plot_height: f64,
    /// Operations that began before are in no number (ns).
    warm_up: u64,
}

impl TimeWindow {
    fn x(&self, at: u64) -> f64 {
        let share = (at as f64 - self.from as f64) / (self.to - self.from).max(1) as f64;
        PLOT_X_RANGE.0 + (PLOT_X_RANGE.1 - PLOT_X_RANGE.0) * share.clamp(0.0, 1.0)
    }

    /// Where the values are read, else the playhead.
    fn mark(&self) -> f64 {
        self.x(self.readout_time.unwrap_or(self.now))
    }
}

fn warm_up(run: &Run) -> u64 {
    run.scenario.workload.warm_up.nanos()
}

/// All charts.
pub fn chart_list(run: &Run, charts: &ChartSettings, dispatch: &Callback<Msg>) -> El {
    let panels = &run.panels;
    let (from, to) = match charts.window_secs {
        0 => (0, panels.frontier.max(1_000_000_000)),
        seconds => {
            let width = seconds * 1_000_000_000;
            let from = panels.now.saturating_sub(width);
            (from, from + width)
        }
    };
    let read = charts.readout.as_ref().map(|readout| readout.time).filter(|at| (from..=to).contains(at));
    let span = TimeWindow {
        from,
        to,
        now: panels.now,
        readout_time: read,
        compares_runs: false,
        plot_height: PLOT_HEIGHT,
        warm_up: warm_up(run),
    };
    let chart = |chart: &Chart| {
        let open = charts.table_chart_id == chart.id;
        let id = if open { String::new() } else { chart.id.clone() };
        let button = el("button")
            .class("btn sq sm astable")
            .attr("aria-label", say("charts-table", &[("what", chart.label.clone())]))
            .attr("title", plain("button-table"))
            .attr("aria-expanded", open)
            .emit_on_click(dispatch, ChartMsg::ShowTable(id))
            .child(icon("i-list", "i16"));
        let plot = plot(chart, &panels.faults, &span).attr("tabindex", "0").attr("data-chart", &chart.id);
        let name = heading_overlay(&chart.label);
        el("div")
            .class("chart")
            .child(plot)
            .child(name)
            .child(button)
            .child(open.then(|| table(chart, &span)))
    };
    // Where a system has a plot of its own, what clients see comes after what it measures.
    let seen = |chart: &&Chart| !panels.plots.is_empty() && ["throughput", "latency"].contains(&&*chart.id);
    let (clients, own) = panels.charts.split_at(panels.charts.iter().take_while(seen).count());
    let said = charts
        .readout
        .as_ref()
        .and_then(|readout| panels.charts.iter().find(|chart| chart.id == readout.chart_id));
    let said = said.map_or_else(String::new, |chart| sentence(chart, &lines(chart, false), &span));
    let bucket = panels.charts.first().map_or(1, |chart| chart.bucket);
    readout::attach_listeners(el("div"), dispatch, &span, bucket)
        .class("charts")
        .child(strip(run, &span))
        .children(own.iter().chain(clients).map(chart))
        .child(axis(&span))
        .children(panels.plots.iter().map(theory_plot))
        .child(el("p").class("sr").attr("role", "status").child(said))
}

/// A chart with a line for each of two runs, from the start, with a plot of this height; where others stand below it, the
/// last of them has the axis.
pub fn comparison_chart(run: &Run, chart: &Chart, tall: f64, last: bool) -> El {
    let panels = &run.panels;
    let to = panels.frontier.max(1_000_000_000);
    let span = TimeWindow {
        from: 0,
        to,
        now: panels.now,
        readout_time: None,
        compares_runs: true,
        plot_height: tall,
        warm_up: warm_up(run),
    };
    // The stages say what each run is.
    let named =
        chart.lines.iter().zip(["A", "B"]).map(|((_, values), name)| (name.to_owned(), values.clone()));
    let chart = Chart { lines: named.collect(), ..chart.clone() };
    el("div").class("chart").child(plot(&chart, &panels.faults, &span)).child(last.then(|| axis(&span)))
}

/// The values of what a chart shows, the newest first.
fn table(chart: &Chart, span: &TimeWindow) -> El {
    let head = |name: &str| el("th").attr("scope", "col").child(name.to_owned());
    let buckets = chart.lines.iter().map(|(_, values)| values.len()).max().unwrap_or(0) as u64;
    let shown = (0..buckets).rev().filter(|at| {
        let time = (at + 1) * chart.bucket;
        time > span.from && time <= span.to.min(span.now)
    });
    let row = |at: u64| {
        let value = |values: &[Option<f64>]| {
            let value = values.get(at as usize).copied().flatten();
            el("td").child(value.map_or_else(|| "–".to_owned(), format::number))
        };
        el("tr")
            .child(el("th").attr("scope", "row").child(format::time((at + 1) * chart.bucket)))
            .children(chart.lines.iter().map(|(_, values)| value(values)))
    };
    let unit = if chart.unit.is_empty() { String::new() } else { format!(", {}", chart.unit) };
    let table = el("table")
        .child(el("caption").class("sr").child(format!("{}{unit}", chart.label)))
        .child(el("thead").child(
            el("tr").child(head(plain("label-until"))).children(chart.lines.iter().map(|l| head(&l.0))),
        ))
        .child(el("tbody").children(shown.take(60).map(row)));
    el("div")
        .class("values")
        .attr("tabindex", "0")
        .attr("role", "region")
        .attr("aria-label", &chart.label)
        .child(table)
}

fn in_span<'a>(faults: &'a [FaultBlock], span: &'a TimeWindow) -> impl Iterator<Item = &'a FaultBlock> {
    faults
        .iter()
        .filter(|f| !f.no_effect && f.to >= span.from && f.from <= span.to && f.from <= span.now)
        .take(60)
}

/// When something is in force, in places of the charts, with how many faults that are, and the first one's kind.
fn unions<'a>(faults: &'a [FaultBlock], span: &'a TimeWindow) -> Vec<(f64, f64, usize, &'a str)> {
    let mut shown: Vec<&FaultBlock> = in_span(faults, span).collect();
    small::sort_by_key(&mut shown, |fault| fault.from);
    let mut all: Vec<(f64, f64, usize, &str)> = Vec::new();
    for fault in shown {
        let (a, b) = (span.x(fault.from.max(span.from)), span.x(fault.to.min(span.to)));
        match all.last_mut() {
            Some((_, end, count, _)) if a <= *end => (*end, *count) = (end.max(b), *count + 1),
            _ => all.push((a, b, 1, &fault.kind)),
        }
    }
    all
}

/// The names of the faults, above the first chart.
fn strip(run: &Run, span: &TimeWindow) -> El {
    let mut free = f64::MIN;
    let labels = unions(&run.panels.faults, span).into_iter().map(|(a, b, count, kind)| {
        let mut name = run.catalog.fault(kind).map_or_else(|| kind.to_owned(), |decl| decl.label.clone());
        if count > 1 {
            name = format!("{name} +{}", count - 1);
        }
        let width = name.chars().count() as f64 * 6.0;
        let at = a.min(PLOT_X_RANGE.1 - width);
        let fits = at > free;
        if fits {
            free = at + width + 6.0;
        }
        let bar = el("rect")
            .class("washbar")
            .attr("x", px(a))
            .attr("y", "12")
            .attr("width", px((b - a).max(2.0)))
            .attr("height", "4")
            .attr("rx", "1");
        fragment().child(bar).child(fits.then(|| svg_text("washlab", px(at), "8".to_owned()).child(name)))
    });
    let drawing = el("svg").attr("viewBox", "0 0 344 16").attr("aria-hidden", true).children(labels);
    let warm = (span.warm_up > span.from).then(|| {
        let words = say("charts-warm-up", &[("time", format::time(span.warm_up))]);
        el("div").class("subhead").child(el("span").child(words))
    });
    el("div").class("chart").child(warm).child(drawing)
}

fn axis(span: &TimeWindow) -> El {
    let ticks = scale::time_ticks(span.from, span.to, 5);
    let (now, mark) = (span.x(span.now), span.mark());
    let clear = |tick: u64| {
        let x = span.x(tick);
        (x - now).abs() > 30.0 && (span.readout_time.is_none() || (x - mark).abs() > 30.0)
    };
    let tick = |tick: &u64| {
        middle(svg_text("ax", px(span.x(*tick)), "12".to_owned())).child(format::duration(*tick))
    };
    let flag = |class: &'static str, at: u64| {
        let x = span.x(at);
        let back = rect("back", (x - 24.0).min(293.0), 0.0, 48.0, px(17.0)).attr("rx", "4");
        let label = middle(svg_text("", px(x.min(317.0)), px(12.5))).child(decimal(at as f64 / 1e9, 2));
        el("g").class(class).child(back).child(label)
    };
    let drawing = el("svg")
        .attr("viewBox", "0 0 344 20")
        .attr("aria-hidden", true)
        .children(ticks.iter().filter(|t| clear(**t)).map(tick))
        .child(flag("flag", span.now))
        .child(span.readout_time.map(|at| flag("flag read", at)));
    el("div").class("chart axis").child(drawing)
}

fn middle(el: El) -> El {
    el.attr("text-anchor", "middle")
}

/// A line's value where it is read, else the newest one.
fn value(chart: &Chart, line: &Line<'_>, span: &TimeWindow) -> Option<f64> {
    let bucket = chart.bucket.max(1);
    if let Some(at) = span.readout_time {
        return line.values.get((at / bucket) as usize).copied().flatten();
    }
    let end = ((span.now / bucket) as usize).min(line.values.len());
    line.values[..end].iter().rev().take(4).flatten().next().copied()
}

/// A chart's values in words.
fn sentence(chart: &Chart, lines: &[Line<'_>], span: &TimeWindow) -> String {
    let said: Vec<String> = lines
        .iter()
        .filter_map(|line| {
            value(chart, line, span)
                .map(|value| format!("{} {} {}", line.label, format::number(value), chart.unit))
        })
        .collect();
    let said = if said.is_empty() { plain("label-no-values").to_owned() } else { said.join(", ") };
    match span.readout_time {
        Some(at) => {
            let args = [("what", chart.label.clone()), ("time", format::time(at)), ("values", said)];
            say("charts-read", &args)
        }
        None => format!("{}: {said}", chart.label),
    }
}

struct Line<'a> {
    label: &'a str,
    values: &'a [Option<f64>],
    class: String,
}

/// Bad things are red and dashed, the first line is ink, the second softer, a third dotted; more are told apart by hue.
fn lines(chart: &Chart, runs: bool) -> Vec<Line<'_>> {
    let many = chart.lines.len() > 3;
    let bad = [plain("chart-failed"), plain("chart-timed-out")];
    let mut others = 0;
    chart
        .lines
        .iter()
        .enumerate()
        .map(|(at, (label, values))| {
            let class = if runs {
                ["ln ra", "ln rb"][at.min(1)].to_owned()
            } else if many {
                format!("ln s{}", at % 6 + 1)
            } else if bad.contains(&label.as_str()) {
                "ln bad".to_owned()
            } else {
                others += 1;
                ["ln", "ln soft", "ln soft dots"][usize::min(others, 3) - 1].to_owned()
            };
            Line { label, values, class }
        })
        .collect()
}

fn plot(chart: &Chart, faults: &[FaultBlock], span: &TimeWindow) -> El {
    let lines = lines(chart, span.compares_runs);
    let bucket = chart.bucket.max(1);
    let first = (span.from / bucket) as usize;
    let last = (span.to / bucket) as usize + 1;
    let visible = |values: &[Option<f64>]| -> Vec<f64> {
        values.iter().skip(first).take(last - first).flatten().copied().collect()
    };
    let all: Vec<f64> = lines.iter().flat_map(|line| visible(line.values)).collect();
    let most = all.iter().copied().fold(0.0, f64::max);
    let least = all.iter().copied().filter(|v| *v > 0.0).fold(f64::MAX, f64::min);
    // Names too long for the head, or for the ends of the lines, get rows of their own.
    let keyed = lines.len() > 1 && lines.iter().any(|line| line.label.len() > 10);
    let (head, below) = if span.plot_height < PLOT_HEIGHT { (20.0, 4.0) } else { (24.0, 8.0) };
    let top = if keyed { head + ROW * lines.len() as f64 } else { head };
    let foot = top + span.plot_height;
    let ticks = if chart.log {
        scale::log_ticks(least.min(most.max(1.0)), most.max(1.0))
    } else {
        let counts = chart.unit.is_empty() && all.iter().all(|value| value.fract() == 0.0);
        let most = if counts { most.max(1.0) } else { most };
        let mut ticks = scale::linear_ticks(most, if span.plot_height < 2.0 * LABEL { 2 } else { 3 });
        // There is no half of a leader.
        ticks.retain(|tick| !counts || tick.fract() == 0.0);
        ticks
    };
    let (low, high) = (ticks[0], ticks[ticks.len() - 1]);
    let every = ticks.len().div_ceil((span.plot_height / LABEL) as usize + 1);
    let y = |value: f64| {
        let share = if chart.log {
            math::log10(value.max(low) / low) / math::log10(high / low)
        } else {
            (value - low) / (high - low)
        };
        foot - share.clamp(0.0, 1.0) * (span.plot_height - 6.0)
    };
    let latest = |line: &Line<'_>| value(chart, line, span);
    let drawn = |line: &Line<'_>| {
        let mut path = String::new();
        let mut pen = false;
        for (at, value) in line.values.iter().enumerate().skip(first).take(last - first) {
            match value {
                Some(value) => {
                    let x = span.x((at as u64) * bucket + bucket / 2);
                    // A value alone is a dot.
                    let (step, dot) = if pen { ("L", "") } else { ("M", "h.01") };
                    path.push_str(&format!("{step}{x:.1} {:.1}{dot}", y(*value)));
                    pen = true;
                }
                None => pen = false,
            }
        }
        path
    };
    let empty = all.is_empty();
    let label = sentence(chart, &lines, span);
    let alone = lines.len() == 1;
    let head = lines.iter().take(3).filter_map(|line| {
        let value = latest(line)?;
        let bad = line.class.contains("bad");
        if bad && value <= 0.0 {
            return None;
        }
        let number = el("tspan")
            .attr("fill", if bad { "var(--bad)" } else { "var(--ink)" })
            .attr("font-weight", "600")
            .child(format!("\u{a0}\u{a0}{}", format::number(value)));
        Some(fragment().child(number).child(aside(if alone { "" } else { line.label })))
    });
    let few = lines.len() <= 3 && !keyed;
    let mut taken: Vec<f64> = Vec::new();
    let names: Vec<(String, f64, String)> = lines
        .iter()
        .filter(|_| !few && !keyed)
        .filter_map(|line| {
            let value = latest(line)?;
            let mut at = y(value).clamp(top + 8.0, foot - 2.0);
            while taken.iter().any(|other: &f64| (other - at).abs() < 10.0) {
                at -= 10.0;
                if at < top {
                    return None;
                }
            }
            taken.push(at);
            let read = span.readout_time.map_or_else(String::new, |_| format!(" {}", format::number(value)));
            Some((format!("{}{read}", line.label), at, line.class.replace("ln", "lnlab")))
        })
        .collect();
    let row = |(at, line): (usize, &Line<'_>)| {
        let y = 29.0 + ROW * at as f64;
        let value = latest(line).map_or_else(|| "–".to_owned(), format::number);
        fragment()
            .child(el("path").class(&line.class).attr("d", format!("M16 {:.1}H36", y - 4.0)))
            .child(svg_text("tv", "44".to_owned(), px(y)).child(line.label.to_owned()))
            .child(svg_text("tv n", "328".to_owned(), px(y)).attr("text-anchor", "end").child(value))
    };
    let rows = lines.iter().filter(|_| keyed).enumerate().map(row);
    let (now, mark, warm) = (span.x(span.now), span.mark(), span.x(span.warm_up));
    let value = svg_text("tv", "328".to_owned(), "13".to_owned())
        .attr("text-anchor", "end")
        .child(few.then(|| fragment().children(head)))
        .child(aside(&chart.unit));
    let wash = |(a, b, ..): (f64, f64, usize, &str)| {
        fragment()
            .child(rect("wash", a, top, (b - a).max(1.0), px(span.plot_height)))
            .child(path("washedge", format!("M{a:.1} {top}V{foot}M{b:.1} {top}V{foot}")))
    };
    let tick = |tick: &f64| {
        let at = y(*tick).round() + 0.5;
        let label = svg_text("ax", "42".to_owned(), px(at + 3.5))
            .attr("text-anchor", "end")
            .child(format::number(*tick));
        fragment().child(path("gridl", format!("M{} {at}H{}", PLOT_X_RANGE.0, PLOT_X_RANGE.1))).child(label)
    };
    let none = || {
        let words = if span.now == 0 { plain("charts-play") } else { plain("label-no-values-yet") };
        middle(svg_text("ax", px((PLOT_X_RANGE.0 + PLOT_X_RANGE.1) / 2.0), px(top + span.plot_height / 2.0)))
            .child(words)
    };
    el("svg")
        .class(if keyed { "keyed" } else { "" })
        .attr("viewBox", format!("0 0 344 {:.0}", foot + below))
        .attr("role", "img")
        .attr("aria-label", label)
        .child(svg_text("tt", "16".to_owned(), "13".to_owned()).child(&chart.label))
        .child(value)
        .children(rows)
        .children(unions(faults, span).into_iter().map(wash))
        .children(ticks.iter().step_by(every).map(tick))
        .children(lines.iter().map(|line| el("path").class(&line.class).attr("d", drawn(line))))
        .child(empty.then(none))
        .child(
            (now < PLOT_X_RANGE.1 - 1.0)
                .then(|| rect("future", now, top, PLOT_X_RANGE.1 - now, px(span.plot_height))),
        )
        .child((warm > PLOT_X_RANGE.0).then(|| {
            let edge = path("gridl", format!("M{warm:.1} {top}V{foot}"));
            fragment()
                .child(rect("future", PLOT_X_RANGE.0, top, warm - PLOT_X_RANGE.0, px(span.plot_height)))
                .child(edge)
        }))
        .children(names.into_iter().map(|(name, at, class)| {
            // What is read stands where there is room for it.
            let left = span.readout_time.is_some() && mark > 270.0;
            let x = px(if left { mark - 4.0 } else { (mark + 4.0).min(326.0) });
            let anchor = if left { "end" } else { "start" };
            el("text")
                .class(class)
                .attr("x", x)
                .attr("y", px(at + 3.0))
                .attr("text-anchor", anchor)
                .child(name)
        }))
        .child(path("nowl", format!("M{now:.1} {}V{}", top - 2.0, foot + 2.0)))
        .child(span.readout_time.map(|_| {
            let dot = |line: &Line<'_>| {
                let at = latest(line).map(|value| px(y(value)));
                at.map(|at| {
                    el("circle").class("readdot").attr("cx", px(mark)).attr("cy", at).attr("r", "2.5")
                })
            };
            let line = path("readl", format!("M{mark:.1} {}V{}", top - 2.0, foot + 2.0));
            fragment().child(line).children(lines.iter().filter_map(dot))
        }))
}

/// Words behind a number.
fn aside(words: &str) -> El {
    let words = if words.is_empty() { String::new() } else { format!("\u{a0}{words}") };
    el("tspan").attr("fill", "var(--ink-3)").child(words)
}
