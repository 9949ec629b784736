//! Draws boards whose rows share an axis: logs, key spaces and clocks.

mod columns;
mod folded;
mod lanes;

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::scene::{Board, Fill, Span, SpanForm, Track, Tracks, Transfer};

use super::axis::{Axis, Unit};
use super::{Needs, Remarks, graph, headers, ring, round_step, select};
use crate::geometry::{Rect, point, rect};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

/// The heights of the strips above and below the rows.
const MARKER_STRIP: f64 = 21.0;
const AXIS_STRIP: f64 = 19.0;
const MIN_ROW_HEIGHT: f64 = 16.0;
const ROOMY_ROW_HEIGHT: f64 = 29.0;
const MAX_ROW_HEIGHT: f64 = 50.0;
const MAX_BAR_HEIGHT: f64 = 28.0;
/// The least height of each graph, and the preferred height of all of them together.
const MIN_GRAPH_HEIGHT: f64 = 76.0;
const ROOMY_GRAPH_HEIGHT: f64 = 160.0;
/// The space for the labels of a graph's vertical axis.
const GRAPH_AXIS_WIDTH: f64 = 58.0;
/// Cells are merged so that each is at least this wide.
const MIN_CELL_WIDTH: f64 = 9.0;
/// More lanes than this get thinner instead of asking for more space.
const MAX_ROOMY_LANES: usize = 10;
/// The height below which all lanes together should not be squeezed, unless they are few.
const MIN_LANES_HEIGHT: f64 = 146.0;

pub(super) fn needs(tracks: &Tracks) -> Needs {
    if tracks.folding.is_some() {
        return folded::needs(tracks);
    }
    let rows = match tracks.lanes as usize {
        0 => tracks.rows.len(),
        lanes => (tracks.rows.len() * lanes).min(MAX_ROOMY_LANES),
    };
    let height = |row_height: f64| MARKER_STRIP + AXIS_STRIP + rows as f64 * row_height;
    let min_row_height = match tracks.lanes {
        0 => MIN_ROW_HEIGHT,
        _ => (MIN_LANES_HEIGHT / rows as f64).min(ROOMY_ROW_HEIGHT - 3.0),
    };
    let graph_count = tracks.graphs.len() as f64;
    Needs {
        roomy_height: (height(ROOMY_ROW_HEIGHT) + ROOMY_GRAPH_HEIGHT * graph_count.min(1.0)).max(150.0),
        min_height: height(min_row_height) + MIN_GRAPH_HEIGHT * graph_count,
        width: 520.0,
    }
}

pub(super) fn draw(painter: &mut Painter<'_>, board: &Board, mut area: Rect) -> Remarks {
    let (tracks, unit) = match board {
        Board::Logs(tracks) => (tracks, Unit::Entries),
        Board::KeySpace(tracks) | Board::Ring(tracks) => (tracks, Unit::Keys),
        Board::Clocks(tracks) => (tracks, Unit::Nanoseconds),
        _ => return Remarks::default(),
    };
    if let Some(folding) = &tracks.folding {
        return on_demand!(part::BOARD_FOLDED, folded::draw(painter, tracks, folding, area));
    }
    if matches!(board, Board::Ring(_)) {
        area = ring::draw(painter, tracks, area);
    }
    let mut graph_area = None;
    if !tracks.graphs.is_empty() {
        let spare = area.height - (needs(tracks).roomy_height - ROOMY_GRAPH_HEIGHT);
        let height = spare.max(area.height * 0.4);
        graph_area = Some(Rect { height, ..area });
        area = area.trim_top(height);
    }
    let has_axis = unit != Unit::Keys || !tracks.ticks.is_empty();
    let axis_height =
        if has_axis && (area.height >= 70.0 || graph_area.is_some()) { AXIS_STRIP } else { 0.0 };
    let rows_area = area.trim(0.0, MARKER_STRIP, 0.0, axis_height);
    let has_lanes = tracks.lanes > 0;
    let capacity = if has_lanes { usize::MAX } else { (rows_area.height / MIN_ROW_HEIGHT + 0.01) as usize };
    let visible = visible_rows(painter, tracks, capacity);
    let max_row_height = MAX_ROW_HEIGHT * f64::from(tracks.lanes.max(1));
    let row_height = (rows_area.height / visible.len().max(1) as f64).min(max_row_height);

    let names: Vec<_> = visible.iter().map(|index| &tracks.rows[*index].header).collect();
    let name_width = headers::column_width(painter, &names, area.width);
    let name_width = if graph_area.is_some() { name_width.max(GRAPH_AXIS_WIDTH) } else { name_width };
    let note_width = if area.width >= 700.0 && unit != Unit::Keys && !has_lanes { 104.0 } else { 4.0 };
    let plot = Rect {
        height: row_height * visible.len() as f64,
        ..rows_area.trim(name_width, 0.0, note_width, 0.0)
    };
    let axis = Axis { from: tracks.from, to: tracks.to.max(tracks.from.saturating_add(1)), unit, plot };
    if let Some(area) = graph_area {
        on_demand!(part::BOARD_GRAPH, graph::draw(painter, &tracks.graphs, &axis, area));
    }
    if has_lanes {
        on_demand!(part::BOARD_LANES, lanes::draw(painter, tracks, &axis, area.x));
    }
    // Key spaces leave room between their rows for the arrows of a transfer.
    let gap = if unit == Unit::Keys { (row_height * 0.4).min(row_height - 14.0) } else { row_height * 0.16 };
    let bar_height = (row_height - gap).min(MAX_BAR_HEIGHT);
    let row_area = |index: usize| {
        // The module `lanes` has already drawn rows with lanes.
        if has_lanes {
            return None;
        }
        let order = visible.iter().position(|visible| *visible == index)?;
        let top = plot.y + row_height * (order as f64 + 0.5) - bar_height / 2.0;
        Some(rect(area.x, top, area.width, bar_height))
    };
    let rows = Rows { tracks, axis, per_cell: round_step(MIN_CELL_WIDTH / axis.unit_width()), name_width };
    for (index, area) in visible.iter().filter_map(|index| Some((*index, row_area(*index)?))) {
        rows.draw(painter, &tracks.rows[index], area);
    }
    for transfer in &tracks.transfers {
        if let (Some(from), Some(to)) = (row_area(transfer.rows.source), row_area(transfer.rows.target)) {
            draw_transfer(painter, transfer, &axis, from, to);
        }
    }

    let (above, below) =
        (Rect { height: MARKER_STRIP, ..area }, rect(area.x, plot.bottom(), area.width, axis_height));
    let first_label = painter.shapes.len();
    for bracket in tracks.brackets.iter().filter(|bracket| axis.x(bracket.to) > axis.x(bracket.from)) {
        axis.draw_bracket(painter, bracket, above);
    }
    // The brackets choose their places first, but they go on top of the lines.
    let brackets = painter.shapes.split_off(first_label);
    let markers = tracks.markers.iter().filter(|marker| axis.shows(marker.at));
    markers.clone().for_each(|marker| axis.draw_marker(painter, marker, above, below));
    painter.shapes.extend(brackets);
    let line = |x: f64| vec![point(x, above.y), point(x, plot.bottom())];
    let lines: Vec<_> =
        markers.filter(|marker| marker.has_line).map(|marker| line(axis.x(marker.at))).collect();
    for (index, area) in visible.iter().filter_map(|index| Some((*index, row_area(*index)?))) {
        rows.draw_labels(painter, &tracks.rows[index], area);
    }
    painter.back_crossed_text(first_label, &lines, &[]);
    if axis_height > 0.0 {
        axis.draw_ticks(painter, tracks, below);
    }
    let has_cells =
        tracks.rows.iter().flat_map(|track| &track.spans).any(|span| span.form == SpanForm::Cells);
    let scale = has_cells.then_some((scale_id(tracks), rows.per_cell));
    Remarks { scale, hidden: tracks.rows.len() - visible.len() }
}

fn scale_id(tracks: &Tracks) -> &'static str {
    if tracks.scale.is_empty() { "scene-scale-entries" } else { tracks.scale }
}

/// Returns the indices of up to `capacity` rows, including those in the spotlight.
fn visible_rows(painter: &Painter<'_>, tracks: &Tracks, capacity: usize) -> Vec<usize> {
    select(tracks.rows.len(), capacity, &|index| {
        let track = &tracks.rows[index];
        headers::is_subject(painter, &track.header)
            || track.spans.iter().any(|span| painter.is_subject(&span.id))
    })
}

/// Returns whether a span is in the spotlight, either itself or through its row, a marker or a bracket.
fn is_bright(painter: &Painter<'_>, tracks: &Tracks, track: &Track, span: &Span) -> bool {
    let mut brackets = tracks.brackets.iter().filter(|bracket| painter.is_subject(&bracket.id));
    painter.is_subject(&span.id)
        || headers::is_subject(painter, &track.header)
        || span.fill == Fill::Lost
        // A marker refers to all rows.
        || tracks.markers.iter().any(|marker| painter.is_subject(&marker.id))
        || brackets.any(|bracket| span.from < bracket.to && bracket.from < span.to)
}

struct Rows<'a> {
    tracks: &'a Tracks,
    axis: Axis,
    /// The number of positions that one cell stands for.
    per_cell: u64,
    name_width: f64,
}

impl Rows<'_> {
    /// Returns a span's bounds in a row, or `None` if it is outside the visible part of the axis.
    fn bounds(&self, span: &Span, row: Rect) -> Option<Rect> {
        let (left, right) = (self.axis.x(span.from), self.axis.x(span.to));
        match span.form {
            SpanForm::Point => self.axis.shows(span.from).then(|| rect(left - 5.0, row.y, 10.0, row.height)),
            _ if span.to <= self.axis.from || span.from >= self.axis.to => None,
            _ => Some(rect(left, row.y, (right - left).max(2.0), row.height)),
        }
    }

    fn focus(&self, painter: &mut Painter<'_>, track: &Track, span: &Span) {
        painter.focus(is_bright(painter, self.tracks, track, span));
    }

    fn draw(&self, painter: &mut Painter<'_>, track: &Track, row: Rect) {
        painter.dimmed = false;
        headers::draw_row(painter, &track.header, Rect { width: self.name_width, ..row });
        let mut extent: Option<Rect> = None;
        for span in &track.spans {
            let Some(bounds) = self.bounds(span, row) else { continue };
            self.focus(painter, track, span);
            let color = painter.color(span.hue, span.tone);
            match span.form {
                SpanForm::Cells if span.fill != Fill::Missing => self.draw_cells(painter, span, row, color),
                SpanForm::Interval(actual) => draw_interval(painter, bounds, self.axis.x(actual), color),
                SpanForm::Point if span.fill == Fill::Lost => painter.cross(bounds.center(), 4.5, Color::BAD),
                SpanForm::Point => painter.circle(bounds.center(), 4.5, Some(color.into()), None),
                _ => {
                    let inset = (bounds.width * 0.15).min(1.0);
                    painter.cells(vec![bounds.inset(inset, 0.0)], color, span.fill);
                }
            }
            painter.anchor(&span.id, bounds);
            extent = Some(extent.map_or(bounds, |extent| extent.union(bounds)));
        }
        painter.anchor(&track.header.id, extent.unwrap_or(Rect { width: self.name_width, ..row }));
    }

    fn draw_cells(&self, painter: &mut Painter<'_>, span: &Span, row: Rect, color: Color) {
        let (from, to) = (span.from.max(self.axis.from), span.to.min(self.axis.to));
        let cell = |index: u64| {
            let (start, end) = (index * self.per_cell, (index + 1).saturating_mul(self.per_cell));
            let (left, right) = (self.axis.x(start.max(from)), self.axis.x(end.min(to)));
            rect(left + 1.0, row.y, (right - left - 2.0).max(1.5), row.height)
        };
        let cells: Vec<Rect> = (from / self.per_cell..to.div_ceil(self.per_cell)).map(cell).collect();
        let ink = painter.cells(cells.clone(), color, span.fill);
        let (font, label) = (bold(11.0), painter.translate(&span.label));
        for cell in &cells {
            let has_label = !label.is_empty() && font.width(&label) + 2.0 <= cell.width;
            if span.fill == Fill::Lost && cell.width >= 7.0 {
                painter.cross(cell.center(), (cell.width * 0.25).min(3.5), Color::BAD);
            } else if has_label && painter.is_free(cell.grow(-1.0)) {
                painter.cell_text(cell.center(), font, ink, span.fill, &label);
            }
        }
        painter.taken.extend(cells.into_iter().reduce(Rect::union));
    }

    /// Writes the labels of bars inside them or beside them, and then the row's note.
    fn draw_labels(&self, painter: &mut Painter<'_>, track: &Track, row: Rect) {
        let room = row.trim(self.name_width, -1.0, 0.0, -1.0);
        let y = row.center().y;
        let spans = || track.spans.iter().filter_map(|span| Some((span, self.bounds(span, row)?)));
        let mut outside = Vec::new();
        // Later spans cover earlier ones, so their labels take precedence.
        for (span, bounds) in
            spans().rev().filter(|(span, _)| span.form != SpanForm::Cells || span.fill == Fill::Missing)
        {
            let label = painter.translate(&span.label);
            let font = if span.fill == Fill::Missing { regular(11.5) } else { bold(11.5) };
            let places = [
                (bounds.center(), Align::Center),
                (point(bounds.x + 6.0, y), Align::Left),
                (point(bounds.right() - 6.0, y), Align::Right),
            ];
            let is_box = matches!(span.form, SpanForm::Bar | SpanForm::Cells);
            match painter.find_place(bounds.inset(3.0, -1.0), &places, font, &label) {
                Some((area, text)) if is_box => {
                    self.focus(painter, track, span);
                    let color = crate::glyphs::text_color(painter.color(span.hue, span.tone), span.fill);
                    painter.cell_text(area.center(), font, color, span.fill, text);
                }
                _ => outside.push((span, bounds, label)),
            }
            painter.taken.push(bounds);
        }
        for (span, bounds, label) in outside {
            self.focus(painter, track, span);
            // A marker's line just behind the span would touch the first letter, so the label starts after that line.
            let lines = self.tracks.markers.iter().map(|marker| self.axis.x(marker.at));
            let end = lines.filter(|x| *x < bounds.right() + 9.0).fold(bounds.right(), f64::max);
            let places = [(point(end + 6.0, y), Align::Left), (point(bounds.x - 6.0, y), Align::Right)];
            let color = if span.fill == Fill::Lost { Color::BAD } else { tone_color(span.tone, Color::INK) };
            painter.text_at_first_fit(room, &places, regular(11.5), color, &label);
        }
        painter.dimmed = false;
        let end = spans().map(|(_, bounds)| bounds.right()).fold(room.x - 4.0, f64::max);
        let start = spans().map(|(_, bounds)| bounds.x).fold(row.right(), f64::min);
        let places = [
            (point(end + 8.0, y), Align::Left),
            (point(row.right(), y), Align::Right),
            (point(start - 8.0, y), Align::Right),
        ];
        let (color, note) = (tone_color(track.note.tone, Color::MUTED), painter.translate(&track.note.text));
        painter.text_at_first_fit(room, &places, regular(11.5), color, &note);
    }
}

fn draw_interval(painter: &mut Painter<'_>, bounds: Rect, actual_x: f64, color: Color) {
    let (y, stroke) = (bounds.center().y, color.stroke(1.6));
    painter.fill(bounds.inset(0.0, bounds.height * 0.18), 0.0, color.at(0.2));
    painter.line(vec![point(bounds.x, y), point(bounds.right(), y)], stroke);
    for x in [bounds.x, bounds.right()] {
        painter.line(vec![point(x, bounds.y + 1.0), point(x, bounds.bottom() - 1.0)], stroke);
    }
    painter.circle(point(actual_x, y), 4.0, Some(Color::SURFACE.into()), Some(stroke));
}

fn draw_transfer(painter: &mut Painter<'_>, transfer: &Transfer, axis: &Axis, source: Rect, target: Rect) {
    const ARROW_SPACING: f64 = 30.0;
    let (top, tip) =
        if source.y < target.y { (source.bottom(), target.y) } else { (source.y, target.bottom()) };
    let (left, right) = (axis.x(transfer.from), axis.x(transfer.to));
    let count = ((right - left) / ARROW_SPACING).ceil();
    painter.dimmed = false;
    let color = painter.color(transfer.hue, netsplit_sim::scene::Tone::Normal);
    for x in (0..count as u32).map(|index| left + (right - left) * (f64::from(index) + 0.5) / count) {
        painter.arrow(vec![point(x, top), point(x, tip)], 1.2, color);
    }
    let y = tip + (top - tip).clamp(-16.0, 16.0) / 2.0;
    let places = [(point(right + 6.0, y), Align::Left), (point(left - 6.0, y), Align::Right)];
    let (color, note) =
        (tone_color(transfer.note.tone, Color::MUTED), painter.translate(&transfer.note.text));
    painter.text_at_first_fit(source.union(target), &places, bold(11.0), color, &note);
}
