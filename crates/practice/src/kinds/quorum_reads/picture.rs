//! Draws one row for each replica, with an arrow whose length is its response time. The solution marks the quorum.

use netsplit_lab::stage::{Align, Color, Point, Rect, bold, point, rect, regular};

use super::{COLUMNS, RESPONDERS, Read, Replica};
use crate::canvas::{Canvas, Emphasis, Illustration, View};

const HEADER_HEIGHT: f64 = 28.0;
const LEGEND_HEIGHT: f64 = 28.0;

struct Layout {
    /// The centers of the first three columns, and the left edge of the arrows.
    columns: [f64; 4],
    row_height: f64,
    font_size: f64,
    /// The length of an arrow per millisecond.
    scale: f64,
}

pub(super) fn draw(read: &Read, view: &View<'_>) -> Illustration {
    let mut canvas = Canvas::new(view);
    let count = read.replicas.len() as f64;
    let (row_height, font_size) = match view {
        _ if view.is_print => (32.0, 13.0),
        _ if view.is_wide() => (view.width / 14.0, 18.0),
        _ => ((242.0 / count).min(46.0), 14.0),
    };
    let columns = [0.08, 0.22, 0.36, 0.46].map(|share| view.width * share);
    let slowest = read.replicas.iter().map(|it| it.response_ms).max().unwrap_or(1);
    let scale = (view.width - columns[3] - 4.0 * font_size - 18.0) / f64::from(slowest);
    let layout = Layout { columns, row_height, font_size, scale };
    let heading = regular(if view.is_wide() { 14.0 } else { 12.0 });
    for (column, (id, x)) in COLUMNS.into_iter().zip(columns).enumerate() {
        let align = if column == 3 { Align::Left } else { Align::Center };
        canvas.text(point(x, 11.0), align, heading, Color::MUTED, &read.say(id));
    }
    let rule = HEADER_HEIGHT - 4.0;
    canvas.line(point(1.0, rule), point(view.width - 1.0, rule), Color::STRONG_LINE.stroke(1.0));
    for (index, replica) in read.replicas.iter().enumerate() {
        let row =
            rect(2.0, HEADER_HEIGHT + layout.row_height * index as f64, view.width - 4.0, layout.row_height);
        draw_row(&mut canvas, read, view, &layout, replica, row.inset(0.0, 2.5));
        canvas.target(RESPONDERS, &replica.name, row);
    }
    let bottom = HEADER_HEIGHT + row_height * count;
    if view.is_solved() {
        let swatch = |at: Point| Rect::around(at, 18.0, 13.0);
        let used = |canvas: &mut Canvas, at: Point| canvas.fill(swatch(at), 3.0, Color::INK.at(0.1));
        let returned =
            |canvas: &mut Canvas, at: Point| canvas.outline(swatch(at), 3.0, Color::INK.stroke(2.0));
        canvas.legend(
            bottom + 4.0,
            &[(&used, read.say("legend-used")), (&returned, read.say("legend-returned"))],
        );
    }
    canvas.finish(bottom + LEGEND_HEIGHT)
}

fn draw_row(
    canvas: &mut Canvas,
    read: &Read,
    view: &View<'_>,
    layout: &Layout,
    replica: &Replica,
    row: Rect,
) {
    // The order in which the responses of the quorum arrive. Only the solution reveals it.
    let responders = if view.is_solved() { read.responders() } else { Vec::new() };
    let rank = responders.iter().position(|it| it.name == replica.name);
    let is_returned = rank.is_some() && replica.value == read.value;
    let is_chosen = view.answer.has(RESPONDERS, &replica.name);
    if rank.is_some() {
        canvas.fill(row, 6.0, Color::INK.at(0.1));
    } else if is_chosen {
        canvas.frame(row, if view.is_solved() { Emphasis::Wrong } else { Emphasis::Outlined });
    } else if !view.is_solved() && !view.is_print {
        canvas.outline(row, 6.0, Color::LINE.stroke(1.0));
    }
    if is_returned {
        canvas.outline(row, 6.0, Color::INK.stroke(2.0));
    }
    let color = if view.is_solved() && rank.is_none() { Color::FAINT } else { Color::INK };
    let font = if is_returned { bold(layout.font_size) } else { regular(layout.font_size) };
    let [name, value, version, start] = layout.columns.map(|x| point(x, row.center().y));
    canvas.centered(name, bold(layout.font_size), color, &replica.name);
    canvas.centered(value, font, color, &replica.value.to_string());
    canvas.centered(version, font, color, &replica.version.to_string());
    let tip = start.offset(layout.scale * f64::from(replica.response_ms), 0.0);
    canvas.arrow(start, tip, 0.0, color.stroke(1.3));
    let time = format!("{} ms", replica.response_ms);
    canvas.text(tip.offset(5.0, 0.0), Align::Left, regular(layout.font_size - 1.0), color, &time);
    if let Some(digit) = rank.and_then(|rank| char::from_digit(rank as u32 + 1, 10)) {
        canvas.badge(point(row.right() - 15.0, tip.y), digit, true);
    }
}
