//! Draws the servers' logs below each other, and above them which writes were acknowledged.

use netsplit_lab::stage::{Align, Color, Point, Rect, bold, point, rect};

use super::{FIELD, Failover, SERVERS};
use crate::canvas::{Canvas, Emphasis, Illustration, SMALL, STRONG, Swatch, View};

/// The cells of the picture. Row 0 has the acknowledgments, and each further row has a server's log.
struct Grid {
    first: Rect,
    gap: f64,
}

impl Grid {
    fn cell(&self, row: usize, column: usize) -> Rect {
        let Rect { x, y, width, height } = self.first;
        rect(x + width * column as f64, y + height * row as f64, width, height)
            .inset(self.gap / 2.0, self.gap)
    }
}

pub(super) fn draw(failover: &Failover, view: &View<'_>) -> Illustration {
    let mut canvas = Canvas::new(view);
    let (rows, columns) = (failover.logs.len() + 1, failover.logs[0].len());
    let (left, row_height, gap) = match (view.is_wide(), view.is_print) {
        (true, _) => (150.0, 70.0, 10.0),
        (false, true) => (104.0, 34.0, 4.0),
        (false, false) => (96.0, 39.0, 4.0),
    };
    let grid = Grid { first: rect(left, 20.0, (view.width - left - 4.0) / columns as f64, row_height), gap };
    let bottom = grid.first.y + row_height * rows as f64;

    draw_headings(&mut canvas, failover, view, &grid);
    for (column, write) in failover.logs[0].iter().enumerate() {
        draw_write(&mut canvas, failover, view, &grid, column);
        canvas.target(FIELD, write, grid.cell(0, column).union(grid.cell(rows - 1, column)).grow(gap / 2.0));
    }
    let mut legend_top = bottom + 4.0;
    if view.is_solved() {
        legend_top = draw_verdict(&mut canvas, failover, &grid, bottom) + 2.0;
    }
    let cross = |canvas: &mut Canvas, at: Point| canvas.drawing.crosses(&[at], 5.0, Color::BAD.stroke(1.4));
    let acked = |canvas: &mut Canvas, at: Point| draw_check_mark(canvas, at, Color::INK);
    let mut items: Vec<(Swatch<'_>, String)> = vec![(&acked, failover.say("legend-acked"))];
    if view.is_solved() {
        items.push((&cross, failover.say("legend-discarded")));
    }
    let height = canvas.legend(legend_top, &items);
    canvas.finish(height)
}

/// Draws the log positions and the name of each row, and shades the promoted follower's row.
fn draw_headings(canvas: &mut Canvas, failover: &Failover, view: &View<'_>, grid: &Grid) {
    let x = if view.is_wide() { 14.0 } else { 6.0 };
    canvas.text(point(x, 10.0), Align::Left, SMALL, Color::FAINT, &failover.say("position"));
    for column in 0..failover.logs[0].len() {
        let at = point(grid.cell(0, column).center().x, 10.0);
        canvas.centered(at, SMALL, Color::FAINT, &(column + 1).to_string());
    }
    canvas.text(point(x, grid.cell(0, 0).center().y), Align::Left, SMALL, Color::INK, &failover.say("acked"));
    for (server, name) in SERVERS[..failover.logs.len()].iter().enumerate() {
        let at = point(x, grid.cell(server + 1, 0).center().y);
        let is_successor = server == failover.successor;
        if is_successor {
            let row = Rect::around(point(view.width / 2.0, at.y), view.width, grid.first.height);
            canvas.fill(row, 8.0, Color::RAISED);
        }
        canvas.text(at.offset(0.0, -8.0), Align::Left, STRONG, Color::INK, name);
        let (font, color) = if is_successor { (bold(12.0), Color::INK) } else { (SMALL, Color::MUTED) };
        canvas.text(at.offset(0.0, 8.0), Align::Left, font, color, &failover.role(server));
    }
}

/// Draws one write's acknowledgment and its copies.
fn draw_write(canvas: &mut Canvas, failover: &Failover, view: &View<'_>, grid: &Grid, column: usize) {
    let write = failover.logs[0][column];
    let is_chosen = view.answer.has(FIELD, write);
    let is_lost = view.is_solved() && failover.lost().contains(&write);
    let is_discarded = view.is_solved() && !failover.final_log.contains(&write);

    let ack = grid.cell(0, column);
    if failover.acked_writes.contains(&write) {
        let ink = if is_lost { canvas.frame(ack, Emphasis::Solid) } else { Color::INK };
        draw_check_mark(canvas, ack.center(), ink);
    } else {
        canvas.centered(ack.center(), SMALL, Color::MUTED, &failover.say("unacked"));
    }
    let emphasis = match is_chosen {
        _ if is_lost => Emphasis::Outlined,
        true if view.is_solved() => Emphasis::Wrong,
        true => Emphasis::Outlined,
        false => Emphasis::Plain,
    };
    let font = if view.is_wide() { bold(18.0) } else { bold(14.0) };
    for (server, _) in failover.logs.iter().enumerate().filter(|(_, log)| log.contains(&write)) {
        let cell = grid.cell(server + 1, column);
        canvas.frame(cell, emphasis);
        if is_discarded {
            // The cross leaves out its middle, so that the name stays readable.
            for (dx, dy) in [(-1.0, -1.0), (1.0, -1.0), (-1.0, 1.0), (1.0, 1.0)] {
                let corner =
                    cell.center().offset(dx * (cell.width / 2.0 - 4.0), dy * (cell.height / 2.0 - 4.0));
                let inner = cell.center().step(cell.center().direction(corner), font.size * 0.65, 0.0);
                canvas.line(inner, corner, Color::BAD.stroke(1.4));
            }
        }
        canvas.centered(cell.center(), font, Color::INK, write);
    }
}

fn draw_check_mark(canvas: &mut Canvas, center: Point, color: Color) {
    let path = [(-6.0, 0.0), (-2.0, 4.5), (6.0, -5.0)].map(|(dx, dy)| center.offset(dx, dy));
    canvas.drawing.lines(vec![path.into()], color.stroke(2.2));
}

/// Marks the end of the new leader's log, points at the deciding writes, and returns the bottom of the callout.
fn draw_verdict(canvas: &mut Canvas, failover: &Failover, grid: &Grid, bottom: f64) -> f64 {
    let (kept, lost) = (failover.final_log.len(), failover.lost().len());
    let end = grid.first.x + grid.first.width * kept as f64;
    canvas.line(point(end, grid.first.y), point(end, bottom), Color::INK.stroke(1.4).dashed());
    let (id, count) =
        if lost > 0 { ("some-callout", lost) } else { ("none-callout", failover.discarded().count()) };
    let (left, right) = (grid.cell(0, kept).x, grid.cell(0, kept + count - 1).right());
    let bracket =
        [(left, -4.0), (left, 1.0), (right, 1.0), (right, -4.0)].map(|(x, dy)| point(x, bottom + dy));
    canvas.drawing.lines(vec![bracket.into()], Color::INK.stroke(1.4));
    canvas.callout(point((left + right) / 2.0, bottom + 1.0), &failover.say(id)).bottom()
}
