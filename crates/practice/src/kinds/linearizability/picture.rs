//! Draws each operation as a bar on its client's lane. The solution adds linearization points, or the conflict.

use netsplit_lab::stage::{Align, Color, Point, Rect, bold, point, rect, regular};
use netsplit_sim::small;

use super::run::{CLIENTS, TICK_MS};
use super::{CONFLICT, NAMES, ORDER, Register, VERDICT, call};
use crate::canvas::{Canvas, Emphasis, Illustration, SMALL, STRONG, View};
use crate::kinds::registers::client_name;

/// The room above and below the lanes, for the time axis and the solution.
const MARGIN: f64 = 42.0;
/// The distance between the centers of two badges that do not touch.
const BADGE_PITCH: f64 = 24.0;

struct Layout {
    lanes: Rect,
    /// The width of one tick.
    tick: f64,
    bars: Vec<Rect>,
    font_size: f64,
}

impl Layout {
    fn new(register: &Register, view: &View<'_>) -> Self {
        let (lane_height, bar_height, font_size) = match view {
            _ if view.is_print => (52.0, 30.0, 12.0),
            _ if view.is_wide() => (view.width / 8.5, 52.0, 17.0),
            _ => (64.0, 42.0, 13.0),
        };
        let left = if view.is_wide() { 44.0 } else { 28.0 };
        let lanes = rect(left, MARGIN, view.width - left - 4.0, lane_height * CLIENTS as f64);
        let operations = &register.history.0;
        let (start, end) = (operations[0].start, operations.iter().map(|it| it.end).max().unwrap_or(0));
        let scale = lanes.width / f64::from(end - start);
        let bars = operations.iter().map(|it| {
            let y = lanes.y + lane_height * (it.client as f64 + 0.5) - bar_height / 2.0;
            rect(
                left + scale * f64::from(it.start - start),
                y,
                scale * f64::from(it.end - it.start),
                bar_height,
            )
        });
        Self { lanes, tick: scale * f64::from(TICK_MS), bars: bars.collect(), font_size }
    }
}

pub(super) fn draw(register: &Register, view: &View<'_>) -> Illustration {
    let (mut canvas, layout) = (Canvas::new(view), Layout::new(register, view));
    let (evidence, chosen) = (register.evidence(view.answer), register.chosen(view.answer));
    let has_conflict = view.is_solved() && register.order.is_none();
    draw_lanes(&mut canvas, &layout);
    // The solution's lines come first, so that they pass behind the bars and their labels.
    let dots = match view.is_solved() {
        true if has_conflict => draw_contradiction(&mut canvas, register, &layout, &evidence),
        true => draw_order(&mut canvas, &layout, &evidence),
        false => Vec::new(),
    };
    if !has_conflict {
        let tip = point(layout.lanes.right(), MARGIN - 14.0);
        canvas.arrow(tip.offset(-60.0, 0.0), tip, 0.0, Color::MUTED.stroke(1.0));
        canvas.text(
            tip.offset(-68.0, 0.0),
            Align::Right,
            SMALL,
            Color::MUTED,
            &say!("practice-linearizability-time"),
        );
    }
    let field = [("yes", ORDER), ("no", CONFLICT)].into_iter().find(|it| view.answer.has(VERDICT, it.0));
    for (index, bar) in layout.bars.iter().enumerate() {
        let is_faded = has_conflict && !evidence.contains(&index);
        let emphasis = match chosen.contains(&index) {
            true if !view.is_solved() => Emphasis::Outlined,
            true if is_faded && view.answer.has(VERDICT, "no") => Emphasis::Wrong,
            _ if has_conflict && !is_faded => Emphasis::Outlined,
            _ => Emphasis::Plain,
        };
        canvas.frame(*bar, emphasis);
        if register.history.0[index].is_write {
            canvas.fill(bar.grow(-1.2), 5.0, Color::INK.at(0.1));
        }
        if emphasis == Emphasis::Plain && !is_faded {
            canvas.outline(*bar, 6.0, Color::MUTED.stroke(1.2));
        }
        draw_label(&mut canvas, register, &layout, index, if is_faded { Color::FAINT } else { Color::INK });
        if let Some((_, field)) = field {
            canvas.target(field, NAMES[index], bar.inset(-2.0, -6.0));
        }
    }
    for dot in dots {
        canvas.drawing.circle(dot, 4.0, Color::INK, Color::STAGE.stroke(1.0));
    }
    canvas.finish(layout.lanes.bottom() + MARGIN)
}

/// Draws the lanes, and a grid for comparing the ends of bars on different lanes.
fn draw_lanes(canvas: &mut Canvas, layout: &Layout) {
    let lanes = layout.lanes;
    for tick in 0..=(lanes.width / layout.tick).round() as u32 {
        let x = lanes.x + layout.tick * f64::from(tick);
        canvas.line(point(x, lanes.y), point(x, lanes.bottom()), Color::HAIRLINE.stroke(1.0));
    }
    for client in 0..CLIENTS {
        let y = lanes.y + lanes.height * (client as f64 + 0.5) / CLIENTS as f64;
        canvas.text(point(2.0, y), Align::Left, bold(layout.font_size), Color::INK, &client_name(client));
        canvas.line(point(lanes.x - 4.0, y), point(lanes.right(), y), Color::STRONG_LINE.stroke(1.0));
    }
}

/// Draws a label such as "d: read → 2", in two lines if the bar is short.
fn draw_label(canvas: &mut Canvas, register: &Register, layout: &Layout, index: usize, color: Color) {
    let (bar, size) = (layout.bars[index], layout.font_size);
    let (name, (function, value)) = (format!("{}:", NAMES[index]), call(&register.history.0[index]));
    let (indent, whole) = (bold(size).width(&name) + size / 4.0, format!("{function} {value}"));
    let fits = indent + regular(size).width(&whole) + 12.0 <= bar.width;
    let text = if fits { &whole } else { function };
    let width = indent + regular(size).width(text);
    let at = bar.center().offset(-width / 2.0, if fits { 0.0 } else { -size * 0.62 });
    canvas.text(at, Align::Left, bold(size), color, &name);
    canvas.text(at.offset(indent, 0.0), Align::Left, regular(size), color, text);
    if !fits {
        canvas.centered(bar.center().offset(0.0, size * 0.62), regular(size), color, &value);
    }
}

/// Returns one position in each range, in increasing order and at least `gap` apart, if that is possible.
fn spread(ranges: &[(f64, f64)], gap: f64) -> Option<Vec<f64>> {
    let (mut earliest, mut latest): (Vec<f64>, Vec<f64>) = ranges.iter().copied().unzip();
    for index in 1..ranges.len() {
        earliest[index] = earliest[index].max(earliest[index - 1] + gap);
    }
    for index in (1..ranges.len()).rev() {
        latest[index - 1] = latest[index - 1].min(latest[index] - gap);
    }
    earliest.iter().zip(latest).map(|(from, to)| (*from <= to).then_some((from + to) / 2.0)).collect()
}

/// Returns an instant inside each bar of a valid order, as far from the others as the bars allow.
fn linearization_points(layout: &Layout, order: &[usize]) -> Vec<f64> {
    let ranges = Vec::from_iter(
        order.iter().map(|index| layout.bars[*index]).map(|bar| (bar.x + 3.0, bar.right() - 3.0)),
    );
    (0..=BADGE_PITCH as u32).rev().find_map(|gap| spread(&ranges, gap.into())).unwrap_or_default()
}

/// Draws the order below the lanes, and returns where its lines meet the bars. Lines fan out to make room for badges.
fn draw_order(canvas: &mut Canvas, layout: &Layout, order: &[usize]) -> Vec<Point> {
    let points = linearization_points(layout, order);
    let (bottom, y) = (layout.lanes.bottom(), layout.lanes.bottom() + 28.0);
    let within = |slack: u32| {
        let range =
            |x: &f64| ((x - f64::from(slack)).max(12.0), (x + f64::from(slack)).min(canvas.width - 12.0));
        spread(&Vec::from_iter(points.iter().map(range)), BADGE_PITCH - 1.0)
    };
    let badges = (0..200).step_by(2).find_map(within).unwrap_or_default();
    let dots =
        Vec::from_iter(order.iter().zip(points).map(|(index, x)| point(x, layout.bars[*index].bottom())));
    for ((index, dot), badge) in order.iter().zip(&dots).zip(badges) {
        let path = vec![*dot, point(dot.x, bottom), point(badge, y - 10.0)];
        canvas.drawing.lines(vec![path], Color::INK.stroke(1.0).dashed());
        canvas.drawing.circle(point(badge, y), 10.0, Color::INK, Color::INK.stroke(1.0));
        canvas.centered(point(badge, y), STRONG, Color::INVERSE, NAMES[*index]);
    }
    dots
}

/// Marks the gap in each pair that real time orders, and returns the ends of those gaps on the bars.
fn draw_contradiction(
    canvas: &mut Canvas,
    register: &Register,
    layout: &Layout,
    conflict: &[usize],
) -> Vec<Point> {
    let mut dots = Vec::new();
    // One gap is labeled above the lanes and one below, so that no line crosses a label.
    let sides = [(layout.lanes.y - 7.0, -17.0), (layout.lanes.bottom() + 7.0, 17.0)];
    let (operations, mut pairs) = (&register.history.0, register.history.contradiction(conflict));
    small::sort_by_key(&mut pairs, |pair| (operations[pair.0].client + operations[pair.1].client) as u64);
    for (pair, (y, label_offset)) in pairs.into_iter().zip(sides) {
        let (first, second) = (layout.bars[pair.0], layout.bars[pair.1]);
        for (x, bar) in [(first.right(), first), (second.x, second)] {
            dots.push(point(x, bar.center().y));
            canvas.line(
                point(x, bar.center().y),
                point(x, y + label_offset / 4.0),
                Color::INK.stroke(1.2).dashed(),
            );
        }
        canvas.arrow(point(first.right(), y), point(second.x, y), 0.0, Color::INK.stroke(1.8));
        let (text, font) = (register.say("gap", pair), bold(layout.font_size.min(14.0)));
        let center = point((first.right() + second.x) / 2.0, y + label_offset);
        let area = canvas.best_place(&[Rect::around(center, font.width(&text), font.size)]);
        canvas.centered(area.center(), font, Color::INK, &text);
    }
    dots
}
