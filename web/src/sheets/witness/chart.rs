//! The operations around a violation: a lane for each client, the order that explains all but one, the two that clash,
//! and what the key would hold.

use netsplit_lab::text::{counted, plain, say};
use netsplit_lab::{Around, Bar, FaultBlock, Finding};
use yew::prelude::*;

use super::arrows::{self, dependency_arrows};
use super::folded_axis::{FoldedAxis, Segment};
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::sheets::model::SheetData;
use crate::util::{format, scale};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::decorative_svg;
use crate::widgets::svg::{path, px, rect, svg_text};

/// Heights: faults and ruler above the lanes, what the key holds below them.
const TOP: f64 = 60.0;
const FOOT: f64 = 92.0;
/// A lane's height, least and most.
const LANE: (f64, f64) = (56.0, 128.0);
/// Heights of bars, of the witness and of all others.
pub const BAR_HEIGHTS: (f64, f64) = (30.0, 22.0);
/// From this right edge on there is room for the key in the witness's bars.
const WIDE_CHART: f64 = 700.0;
/// A letter's width, about.
const LETTER: f64 = 6.6;

/// What the bars of this violation mean.
pub fn legend(run: &Run, index: usize) -> El {
    let mark = |class: &'static str| {
        let bar = rect(class, 1.0, 2.0, 20.0, "12".to_owned()).attr("rx", "3");
        decorative_svg("0 0 22 16", "key".to_owned()).child(bar)
    };
    let line = decorative_svg("0 0 30 16", "key wide".to_owned())
        .child(path("oline", "M3 12L15 4L27 12".to_owned()))
        .children([(3, 12), (15, 4), (27, 12)].map(|(x, y)| dot(f64::from(x), f64::from(y))));
    let entry = |mark: El, words: &'static str| el("li").child(mark).child(plain(words));
    let list = el("ul").class("legend").attr("aria-label", plain("label-legend"));
    let linked = run.session.as_ref().and_then(|session| session.finding(index));
    if linked.is_some_and(|found| !found.links.is_empty()) {
        return list.child(entry(mark("wop write"), "lanes-transaction")).child(arrows::legend());
    }
    list.child(entry(mark("wop write"), "lanes-write"))
        .child(entry(mark("wop"), "lanes-read"))
        .child(entry(mark("wop open"), "lanes-open"))
        .child(entry(line, "lanes-order"))
}

fn dot(x: f64, y: f64) -> El {
    el("circle").class("odot").attr("cx", px(x)).attr("cy", px(y)).attr("r", "2.8")
}

/// The drawing's measures.
pub struct ChartLayout<'a> {
    pub context: &'a Around,
    axis: FoldedAxis,
    left: f64,
    right: f64,
    pitch: f64,
    /// Of each bar: left edge and width.
    pub bar_extents: Vec<(f64, f64)>,
}

impl ChartLayout<'_> {
    /// The middle of a client's lane.
    pub fn lane_y(&self, client: usize) -> f64 {
        TOP + self.pitch * (client as f64 + 0.5)
    }

    fn foot(&self) -> f64 {
        TOP + self.pitch * self.context.clients.len() as f64
    }

    fn tall(bar: &Bar) -> f64 {
        if bar.number > 0 { BAR_HEIGHTS.0 } else { BAR_HEIGHTS.1 }
    }

    /// The bar with this number in the witness.
    pub fn bar_with_number(&self, number: usize) -> Option<usize> {
        self.context.bars.iter().position(|bar| bar.number == number)
    }
}

/// Left edge and width of each bar: wide enough for its value where the client did nothing else then.
fn places(around: &Around, axis: &FoldedAxis, right: f64) -> Vec<(f64, f64)> {
    let mut places: Vec<(f64, f64)> = Vec::new();
    let mut last: Vec<Option<usize>> = vec![None; around.clients.len()];
    for (at, bar) in around.bars.iter().enumerate() {
        let x = axis.x(bar.from);
        let end = bar.to.map_or(right, |to| axis.x(to));
        let wide_layout = bar.number > 0 && bar.write && right > WIDE_CHART;
        let named = if wide_layout { around.key.chars().count() + 3 } else { 0 };
        let least =
            (bar.label.chars().count() + named) as f64 * LETTER + if bar.number > 0 { 20.0 } else { 10.0 };
        places.push((x, (end - x).max(least)));
        if let Some(before) = last[bar.client].replace(at) {
            let (from, width) = places[before];
            places[before].1 = width.min((x - 3.0 - from).max(5.0));
        }
    }
    places
}

/// The drawing.
pub fn witness_chart(
    run: &Run,
    sheets: &SheetData,
    refs: &Refs,
    dispatch: &Callback<Msg>,
    index: usize,
) -> El {
    let holder = el("div").class("ops").node_ref(&refs.sheet).attr("tabindex", "0").attr("role", "region");
    let holder = holder.attr("aria-label", plain("lanes-name"));
    let found = run.session.as_ref().and_then(|session| session.finding(index));
    let (Some(witness), Some(found)) = (&sheets.witness, found) else { return holder };
    let around = &witness.context;
    let (width, height) = sheets.drawing_size;
    let narrow = width < 560.0;
    let (left, right) = if narrow { (36.0, width - 24.0) } else { (52.0, width - 36.0) };
    let count = around.clients.len().max(1) as f64;
    let pitch = ((height - TOP - FOOT) / count).clamp(LANE.0, LANE.1);
    let axis = |right: f64| FoldedAxis::new(&around.spans, left, right, if narrow { 36.0 } else { 46.0 });
    // The words of a late bar need room behind the end of the axis.
    let ends = places(around, &axis(right), right).into_iter().map(|(x, wide)| x + wide);
    let right = right - (ends.fold(0.0, f64::max) - width + 6.0).clamp(0.0, right / 2.0);
    let axis = axis(right);
    let bars = places(around, &axis, right);
    let plot = ChartLayout { context: around, axis, left, right, pitch, bar_extents: bars };
    let whole = (plot.foot() + FOOT).max(height);
    let words: Vec<&str> = found.shown.iter().map(|op| op.sentence.as_str()).collect();
    let drawing = el("svg")
        .attr("viewBox", format!("0 0 {width:.0} {whole:.0}"))
        .attr("data-css", format!("width:{width:.0}px;height:{whole:.0}px"))
        .attr("role", "img")
        .attr("aria-label", words.join(" "))
        .child(ground(&plot, &run.panels.faults, run.panels.now))
        .children((0..around.bars.len()).map(|at| bar(&plot, at)))
        .child(order(&plot))
        .child(clash(&plot, &found))
        .child(dependency_arrows(&plot, &found))
        .children((0..around.bars.len()).filter(|at| around.bars[*at].number > 0).map(|at| number(&plot, at)))
        .child(held(&plot))
        .child(cursor(&plot, run.panels.now));
    let button = |at: usize| {
        let bar = &around.bars[at];
        let ((x, wide), y) = (plot.bar_extents[at], plot.lane_y(bar.client) - BAR_HEIGHTS.0 / 2.0);
        let goal = bar.to.unwrap_or(bar.from);
        let sentence = found.shown.get(bar.number - 1).map_or("", |op| op.sentence.as_str()).to_owned();
        el("button")
            .class("obtn")
            .attr("data-css", format!("left:{x:.1}px;top:{y:.1}px;width:{:.1}px", wide.max(28.0)))
            .attr("aria-label", format!("{}: {sentence}", bar.number))
            .attr("title", say("button-go", &[("time", format::time(goal))]))
            .emit_on_click(dispatch, PlaybackMsg::PauseAt(goal))
    };
    let mut numbered: Vec<usize> =
        (1..=found.shown.len()).filter_map(|number| plot.bar_with_number(number)).collect();
    numbered.dedup();
    holder.child(drawing).children(numbered.into_iter().map(button))
}

/// Faults, ruler, lanes and folds.
fn ground(plot: &ChartLayout, faults: &[FaultBlock], now: u64) -> El {
    let (around, axis, foot) = (plot.context, &plot.axis, plot.foot());
    let mut layer = fragment();
    // A fault is a bar on top and a wash; its label stands where it is first seen.
    let mut free = 0.0;
    for fault in faults.iter().filter(|fault| !fault.no_effect && fault.to > fault.from) {
        let mut first = true;
        for (a, b) in axis.visible_ranges(fault.from, fault.to) {
            let b = b.max(a + 2.0);
            layer = layer
                .child(rect("wshade", a, TOP - 4.0, b - a, px(foot - TOP + 4.0)))
                .child(path("wfault", format!("M{a:.1} 22H{b:.1}")));
            if fault.from > 0 && axis.is_visible(fault.from) && first {
                layer = layer.child(path("washedge", format!("M{a:.1} {}V{foot:.1}", TOP - 4.0)));
            }
            let from = format::duration(fault.from / 1_000_000 * 1_000_000);
            let label = say("lanes-fault", &[("what", fault.label.clone()), ("time", from)]);
            let wide = label.chars().count() as f64 * 5.8;
            if first && a.max(free) + wide < plot.right {
                layer = layer.child(svg_text("wfaultl", px(a.max(free)), "15".to_owned()).child(label));
                free = a.max(free) + wide + 16.0;
            }
            first = false;
        }
    }
    let mut free = 0.0;
    for Segment { from, to, left: a, right: b } in axis.segments() {
        for tick in scale::time_ticks(from, to, (((b - a) / 64.0) as usize).max(1)) {
            let x = axis.x(tick);
            layer = layer.child(path("gridl", format!("M{:.1} {}V{foot:.1}", x.round() + 0.5, TOP - 8.0)));
            let clear = (x - axis.x(now)).abs() > 50.0 || !axis.is_visible(now);
            if clear && x - 20.0 > free && x - 18.0 > a - 8.0 && x + 18.0 < b + 8.0 {
                free = x + 22.0;
                let label = svg_text("ax", px(x), "44".to_owned()).attr("text-anchor", "middle");
                layer = layer.child(label.child(netsplit_lab::text::span(tick)));
            }
        }
    }
    for (at, client) in around.clients.iter().enumerate() {
        let y = plot.lane_y(at);
        layer = layer
            .child(svg_text("wclient", "16".to_owned(), px(y + 5.0)).child(client))
            .child(path("gridl", format!("M{} {:.1}H{}", plot.left, y.round() + 0.5, plot.right)));
    }
    for (at, (_, to, hidden)) in around.spans.iter().enumerate() {
        let Some((next, ..)) = around.spans.get(at + 1) else { continue };
        let (x, wide) = (axis.x(*to), axis.fold_width);
        // Slanted hairlines from edge to edge; how long it is, and what it hides, stands above.
        let slants = (0..((foot - TOP) / 12.0) as usize).map(|line| {
            let y = TOP + 10.0 + line as f64 * 12.0;
            format!("M{:.1} {y:.1}l12 -6", x + wide / 2.0 - 6.0)
        });
        let long = format::duration((next - to) / 10_000_000 * 10_000_000);
        let line = |y: f64, words: String| {
            svg_text("foldt", px(x + wide / 2.0), px(y)).attr("text-anchor", "middle").child(words)
        };
        layer = layer
            .child(rect("foldb", x, TOP - 8.0, wide, px(foot - TOP + 8.0)))
            .child(path("foldl", slants.collect()))
            .child(line(34.0, long))
            .child((*hidden > 0).then(|| line(46.0, counted("lanes-hidden", *hidden as u64))));
    }
    layer
}

fn bar(plot: &ChartLayout, at: usize) -> El {
    let bar = &plot.context.bars[at];
    let ((x, wide), tall, y) = (plot.bar_extents[at], ChartLayout::tall(bar), plot.lane_y(bar.client));
    let class = match (bar.odd, bar.write, bar.to.is_some()) {
        (true, ..) => "wop odd",
        (_, true, true) => "wop write",
        (_, _, true) => "wop",
        _ => "wop open",
    };
    let label = match (bar.write && !plot.context.key.is_empty(), bar.number > 0) {
        (true, true) => format!("{} = {}", plot.context.key, bar.label),
        _ => bar.label.clone(),
    };
    let fits = |label: &str| label.chars().count() as f64 * LETTER + 6.0 <= wide;
    let label = if fits(&label) { Some(label) } else { Some(bar.label.clone()).filter(|label| fits(label)) };
    let tone = match (bar.odd, bar.write && bar.to.is_some()) {
        (true, _) => "wlab odd",
        (_, true) => "wlab write",
        _ => "wlab",
    };
    el("g")
        .class(if bar.number > 0 { "wbar" } else { "wbar other" })
        .child(rect(class, x, y - tall / 2.0, wide, px(tall)).attr("rx", "3"))
        .child(label.map(|label| svg_text(tone, px(x + wide / 2.0), px(y + 4.0)).child(label)))
}

fn number(plot: &ChartLayout, at: usize) -> El {
    let bar = &plot.context.bars[at];
    let (x, y) = (plot.bar_extents[at].0, plot.lane_y(bar.client) - BAR_HEIGHTS.0 / 2.0);
    fragment()
        .child(el("circle").class("wdot").attr("cx", px(x)).attr("cy", px(y)).attr("r", "10"))
        .child(svg_text("wnum", px(x), px(y + 4.0)).child(bar.number.to_string()))
}

/// The order that explains all but one: a line through dots on the lower edges of the bars.
fn order(plot: &ChartLayout) -> El {
    let place = |(at, instant): &(usize, u64)| {
        let bar = &plot.context.bars[*at];
        let (x, wide) = plot.bar_extents[*at];
        (plot.axis.x(*instant).clamp(x, x + wide), plot.lane_y(bar.client) + ChartLayout::tall(bar) / 2.0)
    };
    let dots: Vec<(f64, f64)> = plot.context.order.iter().map(place).collect();
    let mut line = String::new();
    for (at, (x, y)) in dots.iter().enumerate() {
        line.push_str(if at == 0 { "M" } else { "L" });
        line.push_str(&px(*x));
        line.push(' ');
        line.push_str(&px(*y));
    }
    // Where it would have to go on.
    let odd = plot.context.bars.iter().position(|bar| bar.odd);
    let leg = odd.zip(dots.last()).map(|(odd, (x, y))| {
        let (from, wide) = plot.bar_extents[odd];
        let (to, foot) =
            (from + wide / 2.0, plot.lane_y(plot.context.bars[odd].client) + BAR_HEIGHTS.0 / 2.0 + 8.0);
        let cross = format!("M{:.1} {:.1}l8 8m0-8l-8 8", to - 4.0, foot - 4.0);
        fragment()
            .child(path("oleg", format!("M{x:.1} {y:.1}L{to:.1} {foot:.1}")))
            .child(path("ocross", cross))
    });
    fragment().child(path("oline", line)).child(leg).children(dots.iter().map(|(x, y)| dot(*x, *y)))
}

/// Two arrows between the operations that contradict each other: real time, and the value that was seen.
fn clash(plot: &ChartLayout, found: &Finding) -> El {
    let odd = found.shown.iter().position(|op| op.odd);
    let at = |place: Option<usize>| place.and_then(|place| plot.bar_with_number(place + 1));
    let (Some(other), Some(odd)) = (at(found.clash), at(odd)) else { return fragment() };
    let (a, b) = (plot.bar_extents[other].0 + plot.bar_extents[other].1, plot.bar_extents[odd].0);
    let (from, to) =
        (plot.lane_y(plot.context.bars[other].client), plot.lane_y(plot.context.bars[odd].client));
    let half = BAR_HEIGHTS.0 / 2.0;
    // Between the two lanes; on the same lane, or where there is no room between, below.
    let down = to >= from;
    let first = if down { from + half + 18.0 } else { from - half - 42.0 };
    let second = first + 28.0;
    let (a, b) =
        if b - a < 24.0 { (a.min(b) - 4.0, a.max(b).max(a.min(b) + 40.0)) } else { (a + 4.0, b - 4.0) };
    let label = |class: &'static str, y: f64, words: &str| {
        let half = words.chars().count() as f64 * 6.2 / 2.0;
        let low = plot.left + half;
        let middle = f64::midpoint(a, b).clamp(low, (plot.right + 12.0 - half).max(low));
        svg_text(class, px(middle), px(y - 6.0)).attr("text-anchor", "middle").child(words.to_owned())
    };
    let edge = |x: f64, y: f64, to: f64| path("aguide", format!("M{x:.1} {y:.1}V{to:.1}"));
    fragment()
        .child(edge(a - 4.0, from + if down { half } else { -half }, if down { second } else { first }))
        .child(edge(b + 4.0, to + if down { -half } else { half }, if down { first } else { second }))
        .child(path("areal", format!("M{a:.1} {first:.1}H{:.1}", b - 6.0)))
        .child(path("ahead", format!("M{b:.1} {first:.1}l-8 -4v8z")))
        .child(path("avalue", format!("M{b:.1} {second:.1}H{:.1}", a + 6.0)))
        .child(path("ahead bad", format!("M{a:.1} {second:.1}l8 -4v8z")))
        .child(label("atext", first, &found.order.0))
        .child(label("atext bad", second, &found.order.1))
}

/// What the key holds if the operations take effect along the line; nothing where they are about more than one key.
fn held(plot: &ChartLayout) -> El {
    let (around, axis) = (plot.context, &plot.axis);
    if around.key.is_empty() {
        return fragment();
    }
    let y = plot.foot() + 16.0;
    let last = around.spans.last().map_or(0, |span| span.1);
    let odd = around.bars.iter().find(|bar| bar.odd);
    // From the odd one on there is no such value.
    let until = odd.map_or(last, |bar| bar.from);
    let mut layer = fragment();
    for (at, (from, value)) in around.held.iter().enumerate() {
        let to = around.held.get(at + 1).map_or(until, |next| next.0).min(until);
        if *from >= to {
            continue;
        }
        for (a, b) in axis.visible_ranges(*from, to).filter(|(a, b)| b - a > 2.0) {
            let fits = value.chars().count() as f64 * LETTER + 12.0 <= b - a;
            let name = fits.then(|| svg_text("hlab", px(a + 8.0), px(y + 16.0)).child(value));
            layer = layer.child(rect("hval", a, y, b - a - 1.0, "24".to_owned())).child(name);
        }
    }
    let gap = odd.map(|bar| {
        let (a, b) = (axis.x(bar.from), plot.right);
        let holds =
            around.held.iter().rev().find(|(from, _)| *from <= bar.from).map_or("", |(_, value)| value);
        let args =
            [("held", holds.to_owned()), ("number", bar.number.to_string()), ("value", bar.label.clone())];
        let words = say(if holds.is_empty() { "lanes-gap" } else { "lanes-gap-yet" }, &args);
        let short = say("lanes-gap-short", &args);
        let fits = |words: &str| words.chars().count() as f64 * LETTER + 12.0 <= b - a;
        let words = [words, short].into_iter().find(|words| fits(words) && !bar.write);
        fragment()
            .child(rect("hgap", a, y + 0.5, (b - a).max(4.0), "23".to_owned()))
            .child(words.map(|words| svg_text("hlab bad", px(a + 8.0), px(y + 16.0)).child(words)))
    });
    let (fit, all) = around.fits;
    let args = [("key", around.key.clone()), ("fit", fit.to_string()), ("count", all.to_string())];
    let caption = match (fit, plot.right - plot.left > 420.0) {
        (0, _) => plain("lanes-no-order").to_owned(),
        (_, true) => say("lanes-held", &args),
        _ => say("lanes-held-short", &args),
    };
    layer
        .child(gap)
        .child(svg_text("wclient", "16".to_owned(), px(y + 17.0)).child(&around.key))
        .child(svg_text("hcap", px(plot.left), px(y + 44.0)).child(caption))
}

/// The playhead, where it is not folded away.
fn cursor(plot: &ChartLayout, now: u64) -> El {
    if !plot.axis.is_visible(now) {
        return fragment();
    }
    let (x, words) = (plot.axis.x(now), format::time(now));
    let wide = words.chars().count() as f64 * 6.2 + 12.0;
    let left = (x - wide / 2.0).clamp(0.0, plot.right + 28.0 - wide);
    fragment()
        .child(path("nowl", format!("M{x:.1} 48V{:.1}", plot.foot())))
        .child(rect("nowb", left, 32.0, wide, "17".to_owned()).attr("rx", "4"))
        .child(svg_text("nowt", px(left + wide / 2.0), "44.5".to_owned()).child(words))
}
