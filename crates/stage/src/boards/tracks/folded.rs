//! Draws a folded log: a block for the entries on which all nodes agree, and cells with a command and a term for the rest.

use netsplit_sim::scene::{AxisTick, Fill, Folding, Span, SpanForm, Tone, Track, Tracks, count};
use netsplit_sim::text;
use netsplit_sim::view::localized;

use super::columns::{self, CellWidths, Column, is_committed};
use super::{MARKER_STRIP, MIN_ROW_HEIGHT, is_bright, visible_rows};
use crate::boards::axis::{Axis, Unit};
use crate::boards::{Needs, Remarks, headers};
use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

/// The heights of the strips with the indices and with the numbers of copies.
const INDEX_STRIP: f64 = 15.0;
const COPIES_STRIP: f64 = 20.0;
/// From this height on, a row has room for two lines of text, and from the next one also for its note below its cells.
const TALL_ROW_HEIGHT: f64 = 33.0;
const NOTED_ROW_HEIGHT: f64 = 48.0;
const MAX_ROW_HEIGHT: f64 = 60.0;
const MAX_CELL_HEIGHT: f64 = 42.0;
const LINE_HEIGHT: f64 = 14.0;
/// The width of a column whose cells have their command above their term, beside it, or not at all.
const STACKED_WIDTH: f64 = 92.0;
const SPREAD_WIDTH: f64 = 124.0;
const TERM_WIDTH: f64 = 58.0;
/// The width of the rows' names if they have a second line.
const TALL_NAME_WIDTH: f64 = 98.0;
/// From this width on, a board keeps room for the notes of low rows even while there are none.
const WIDE_BOARD: f64 = 700.0;
const NOTE_WIDTH: f64 = 150.0;
const LABEL_FONT: Font = bold(11.5);
const SMALL_FONT: Font = regular(11.0);

pub(super) fn needs(tracks: &Tracks) -> Needs {
    let height = |row_height: f64| MARKER_STRIP + INDEX_STRIP + tracks.rows.len() as f64 * row_height;
    Needs {
        roomy_height: (height(TALL_ROW_HEIGHT + 1.0) + COPIES_STRIP)
            .clamp(MARKER_STRIP + INDEX_STRIP + 150.0, 400.0),
        min_height: height(MIN_ROW_HEIGHT),
        width: 520.0,
    }
}

/// A log with its columns and rows in place.
struct Log<'a> {
    tracks: &'a Tracks,
    folding: &'a Folding,
    columns: Vec<Column>,
    /// The visible rows, each with the area of its cells.
    rows: Vec<(&'a Track, Rect)>,
    /// The area of all rows, without their names.
    plot: Rect,
}

pub(super) fn draw(painter: &mut Painter<'_>, tracks: &Tracks, folding: &Folding, area: Rect) -> Remarks {
    let spare =
        |row_height: f64| area.height - MARKER_STRIP - INDEX_STRIP - tracks.rows.len() as f64 * row_height;
    let quorum = if spare(MIN_ROW_HEIGHT + 2.0) >= COPIES_STRIP { folding.quorum } else { None };
    let copies_height = if quorum.is_some() { COPIES_STRIP } else { 0.0 };
    // If there is room, markers and brackets each have their own strip.
    let has_two_strips = spare(NOTED_ROW_HEIGHT) >= copies_height + MARKER_STRIP;
    let top = MARKER_STRIP * if has_two_strips { 2.0 } else { 1.0 };
    let body = area.trim(0.0, top + INDEX_STRIP, 0.0, copies_height);
    let visible = visible_rows(painter, tracks, (body.height / MIN_ROW_HEIGHT + 0.01) as usize);
    let rows: Vec<&Track> = visible.iter().map(|index| &tracks.rows[*index]).collect();
    let row_height = (body.height / rows.len().max(1) as f64).min(MAX_ROW_HEIGHT);

    let (is_tall, has_notes_below) = (row_height >= TALL_ROW_HEIGHT, row_height >= NOTED_ROW_HEIGHT);
    let has_tall_names = is_tall && area.width >= 480.0;
    let names: Vec<_> = rows.iter().map(|track| &track.header).collect();
    let name_width =
        headers::column_width(painter, &names, area.width.min(if is_tall { 600.0 } else { f64::MAX }));
    let name_width = name_width.max(if has_tall_names { TALL_NAME_WIDTH } else { 0.0 });
    let note_width = if has_notes_below { 0.0 } else { note_width(painter, &rows, area.width) };
    let plot = Rect { height: row_height * rows.len() as f64, ..body.trim(name_width, 0.0, note_width, 0.0) };
    let widths = match is_tall {
        true => CellWidths { normal: STACKED_WIDTH.min(plot.width / 4.5), pinned: STACKED_WIDTH },
        false if area.width >= WIDE_BOARD => CellWidths { normal: SPREAD_WIDTH, pinned: SPREAD_WIDTH },
        false => CellWidths { normal: TERM_WIDTH, pinned: SPREAD_WIDTH * 0.74 },
    };
    let columns = columns::choose(painter, tracks, &rows, plot.width, widths);
    let gap = if has_notes_below { LINE_HEIGHT + 1.0 } else { (row_height * 0.12).max(3.0) };
    let place = |(order, track)| {
        let y = plot.y + row_height * order as f64;
        (track, Rect { y, height: (row_height - gap).min(MAX_CELL_HEIGHT), ..plot })
    };
    let log = Log { tracks, folding, columns, rows: rows.into_iter().enumerate().map(place).collect(), plot };

    for column in log.columns.iter().filter(|column| column.is_block) {
        log.draw_block(painter, column);
    }
    for (track, row) in &log.rows {
        painter.dimmed = false;
        let name = Rect { x: area.x, width: name_width, ..*row };
        let draw_name = if has_tall_names { headers::draw_tall_row } else { headers::draw_row };
        draw_name(painter, &track.header, name);
        log.draw_cells(painter, track, *row);
        painter.anchor(&track.header.id, Rect { width: log.right() - row.x, ..*row });
    }
    log.draw_indices(painter, rect(area.x, plot.y - INDEX_STRIP, area.width, INDEX_STRIP));
    if let Some(quorum) = quorum {
        log.draw_copies(painter, quorum, rect(area.x, plot.bottom(), area.width, COPIES_STRIP));
    }
    log.draw_pointers(painter, Rect { height: top, ..area }, area.right(), has_notes_below);
    Remarks { scale: None, hidden: tracks.rows.len() - visible.len() }
}

/// Returns the space that the rows' notes take beside the cells.
fn note_width(painter: &Painter<'_>, rows: &[&Track], board_width: f64) -> f64 {
    let width = |track: &&Track| SMALL_FONT.width(&painter.translate(&track.note.text));
    match rows.iter().map(width).fold(0.0, f64::max) {
        widest if board_width >= WIDE_BOARD => (widest + 10.0).clamp(NOTE_WIDTH, board_width * 0.34),
        0.0 => 0.0,
        widest => (widest + 10.0).min(board_width * 0.32),
    }
}

impl Log<'_> {
    /// Returns where a position on the axis is. It must be the start or the end of a column.
    fn x(&self, position: u64) -> f64 {
        let before = self.columns.iter().rfind(|column| column.to <= position);
        self.plot.x + before.map_or(0.0, |column| column.x + column.width)
    }

    fn right(&self) -> f64 {
        self.plot.x + self.columns.last().map_or(0.0, |column| column.x + column.width)
    }

    /// Returns the part of a row or a strip that a column takes.
    fn cell(&self, column: &Column, row: Rect) -> Rect {
        let inset = (column.width * 0.06).min(3.0);
        rect(self.plot.x + column.x + inset, row.y, column.width - inset * 2.0, row.height)
    }

    fn entry_count(&self, painter: &Painter<'_>, column: &Column) -> String {
        painter.translate(&localized(self.folding.count, &[("count", &count(column.count()))]))
    }

    fn draw_block(&self, painter: &mut Painter<'_>, column: &Column) {
        let rows = || self.rows.iter().filter(|(track, _)| track.header.node.is_some());
        let Some(area) = rows().map(|(_, row)| self.cell(column, *row)).reduce(Rect::union) else { return };
        let spans = || rows().flat_map(|(track, _)| &track.spans).filter(|span| column.overlaps(span));
        let Some(last) = spans().max_by_key(|span| span.to) else { return };
        let terms = if last.detail.is_empty() {
            "none"
        } else if spans().all(|span| span.detail == last.detail) {
            "single"
        } else {
            "several"
        };
        painter.dimmed = false;
        let hue = if terms == "several" { 0 } else { last.hue };
        painter.fill(area, 6.0, painter.color(hue, Tone::Normal).at(0.12));
        let remark = text!("scene-log-agreed", terms = terms, term = painter.translate(&last.detail));
        let (title, remark) = (self.entry_count(painter, column), painter.translate(&remark));
        let mut lines = LABEL_FONT.wrap(&title, area.width - 6.0);
        let title_lines = lines.len();
        let remark = SMALL_FONT.wrap(&remark, area.width - 8.0);
        if (title_lines + remark.len()) as f64 * LINE_HEIGHT <= area.height
            && remark.iter().all(|line| SMALL_FONT.width(line) <= area.width)
        {
            lines.extend(remark);
        }
        for (index, line) in lines.iter().enumerate() {
            let at = area.center().offset(0.0, (index as f64 - (lines.len() - 1) as f64 / 2.0) * LINE_HEIGHT);
            let (font, color) =
                if index < title_lines { (LABEL_FONT, Color::INK) } else { (SMALL_FONT, Color::MUTED) };
            painter.fitted(at, Align::Center, area.width, font, color, line);
        }
        painter.taken.push(area);
        anchor_all(painter, &mut spans(), area);
    }

    fn draw_cells(&self, painter: &mut Painter<'_>, track: &Track, row: Rect) {
        let share_bar = |a: &Column, b: &Column| {
            let bar = a.span(track).filter(|span| span.form == SpanForm::Bar && !a.is_block && !b.is_block);
            bar.zip(b.span(track)).is_some_and(|(a, b)| std::ptr::eq(a, b))
        };
        for columns in self.columns.chunk_by(share_bar).filter(|columns| !columns[0].is_block) {
            let column = &columns[0];
            let area = self.cell(column, row).union(self.cell(&columns[columns.len() - 1], row));
            let Some(span) = column.span(track) else {
                if track.header.node.is_some() {
                    painter.focus(false);
                    painter.cells(vec![area], Color::LINE, Fill::Missing);
                    painter.taken.push(area);
                }
                continue;
            };
            let spans = || track.spans.iter().filter(|span| column.overlaps(span));
            painter.focus(spans().any(|span| is_bright(painter, self.tracks, track, span)));
            match column.held_span(track) {
                // The discarded entries are above those that have replaced them.
                Some(replacement) if span.fill == Fill::Lost && area.height >= LINE_HEIGHT * 2.0 => {
                    let half = area.height / 2.0 + 1.0;
                    self.draw_cell(painter, column, span, area.trim_bottom(half), true);
                    self.draw_cell(painter, column, replacement, area.trim_top(half), false);
                }
                _ => self.draw_cell(painter, column, span, area, column.is_pinned),
            }
            painter.taken.push(area);
            anchor_all(painter, &mut spans(), area);
        }
    }

    fn draw_cell(
        &self,
        painter: &mut Painter<'_>,
        column: &Column,
        span: &Span,
        area: Rect,
        is_pinned: bool,
    ) {
        let ink = painter.cells(vec![area], painter.color(span.hue, span.tone), span.fill);
        let (label, term) = match span.form {
            SpanForm::Cells if column.count() > 1 && span.fill != Fill::Missing => {
                let words = Some(self.entry_count(painter, column))
                    .filter(|it| SMALL_FONT.width(it) <= area.width - 4.0);
                (words.unwrap_or_else(|| format!("×{}", column.count())), painter.translate(&span.detail))
            }
            SpanForm::Cells => (painter.translate(&span.label), painter.translate(&span.detail)),
            _ => (painter.translate(&span.label), String::new()),
        };
        write_cell(painter, area, span, ink, [&label, &term], is_pinned);
    }

    fn draw_indices(&self, painter: &mut Painter<'_>, strip: Rect) {
        self.draw_caption(painter, strip, &self.tracks.axis);
        let name = |position: u64| match self.tracks.ticks.iter().find(|tick| tick.position == position) {
            Some(AxisTick { label, .. }) => Some(label.clone()),
            None => self.tracks.ticks.is_empty().then(|| count(position + 1)),
        };
        for column in &self.columns {
            let Some((first, last)) = name(column.from).zip(name(column.to - 1)) else { continue };
            let text = match column.count() {
                1 => painter.translate(&first),
                _ => painter.translate(&text!("scene-log-range", first = first, last = last)),
            };
            let cell = self.cell(column, strip.trim_bottom(2.0));
            painter.fitted(cell.center(), Align::Center, cell.width + 2.0, SMALL_FONT, Color::FAINT, &text);
        }
    }

    /// Names a strip, below or above the names of the rows.
    fn draw_caption(&self, painter: &mut Painter<'_>, strip: Rect, text: &str) {
        painter.dimmed = false;
        let (at, text) = (point(strip.x, strip.center().y - 1.0), painter.translate(text));
        painter.fitted(at, Align::Left, self.plot.x - strip.x, SMALL_FONT, Color::FAINT, &text);
    }

    /// Counts the logs that have the most common entry of a column, and those that have another one.
    fn copies(&self, column: &Column) -> (usize, usize) {
        let held: Vec<&Span> = self.tracks.rows.iter().filter_map(|track| column.held_span(track)).collect();
        // A snapshot does not have the color of each entry in it, but there is only one committed entry.
        let is_same =
            |a: &Span, b: &Span| is_committed(a) && is_committed(b) || (a.hue, a.tone) == (b.hue, b.tone);
        let most = held.iter().map(|a| held.iter().filter(|b| is_same(a, b)).count()).max().unwrap_or(0);
        (most, held.len() - most)
    }

    fn draw_copies(&self, painter: &mut Painter<'_>, quorum: u32, strip: Rect) {
        self.draw_caption(painter, strip, &text!("scene-log-copies"));
        for column in &self.columns {
            let (most, others) = self.copies(column);
            let is_short = most > 0 && most < quorum as usize;
            let text = match others {
                0 if is_short => text!("scene-log-too-few-copies", copies = most, needed = quorum),
                0 => most.to_string(),
                _ => text!("scene-log-rival-copies", most = most, others = others),
            };
            let (font, color) =
                if is_short || others > 0 { (bold(11.0), Color::INK) } else { (SMALL_FONT, Color::MUTED) };
            let (cell, text) = (self.cell(column, strip.trim_bottom(2.0)), painter.translate(&text));
            painter.fitted(cell.center(), Align::Center, cell.width, font, color, &text);
        }
    }

    /// Draws the brackets and the markers, with their labels in `strip`, and the rows' notes up to `right`.
    fn draw_pointers(&self, painter: &mut Painter<'_>, strip: Rect, right: f64, has_notes_below: bool) {
        // This axis counts pixels, because the columns are not to scale.
        let plot = self.plot.trim(0.0, -INDEX_STRIP, 0.0, 2.0);
        let axis = Axis { from: 0, to: plot.width as u64, unit: Unit::Entries, plot };
        let pixel = |position: u64| (self.x(position) - plot.x).round() as u64;
        let first_label = painter.shapes.len();
        for bracket in self.tracks.brackets.iter().filter(|bracket| bracket.from < bracket.to) {
            let mut bracket = bracket.clone();
            (bracket.from, bracket.to) = (pixel(bracket.from), pixel(bracket.to));
            axis.draw_bracket(painter, &bracket, strip.trim_top(strip.height - MARKER_STRIP));
        }
        // The brackets choose their places first, but they go on top of the lines.
        let brackets = painter.shapes.split_off(first_label);
        let mut lines = Vec::new();
        for marker in &self.tracks.markers {
            let mut marker = marker.clone();
            marker.at = pixel(marker.at);
            axis.draw_marker(painter, &marker, strip, Rect { height: 0.0, ..strip });
            lines.push(vec![point(axis.x(marker.at), strip.y), point(axis.x(marker.at), plot.bottom())]);
        }
        painter.shapes.extend(brackets);
        for (track, row) in &self.rows {
            let (beside, below) =
                (point(self.right() + 6.0, row.center().y), row.bottom() + LINE_HEIGHT / 2.0);
            // A note is usually about the entries that the row has discarded, or about those in which the logs differ.
            let lost = track.spans.iter().find(|span| span.fill == Fill::Lost).map(|span| span.from);
            let topic = lost.or_else(|| columns::conflicts(self.tracks).min());
            let start = topic.map_or(self.right(), |position| self.x(position));
            let places = [
                (beside, Align::Left),
                (point(start + 4.0, below), Align::Left),
                (point(self.right() - 4.0, below), Align::Right),
                (point(row.x + 4.0, below), Align::Left),
            ];
            let height = row.height + if has_notes_below { LINE_HEIGHT } else { 0.0 };
            let bounds = rect(row.x, row.y, right - row.x, height);
            let (color, note) =
                (tone_color(track.note.tone, Color::MUTED), painter.translate(&track.note.text));
            painter.text_at_first_fit(bounds, &places, SMALL_FONT, color, &note);
        }
        painter.back_crossed_text(first_label, &lines, &[]);
    }
}

/// Lets an area stand for all of these spans.
fn anchor_all(painter: &mut Painter<'_>, spans: &mut dyn Iterator<Item = &Span>, area: Rect) {
    let mut previous = "";
    for span in spans {
        if span.id != previous {
            painter.anchor(&span.id, area);
        }
        previous = &span.id;
    }
}

/// Writes a translated label and term on a cell. If only one fits, it is the term, except in a figure or if the cell `is_pinned`.
fn write_cell(
    painter: &mut Painter<'_>,
    area: Rect,
    span: &Span,
    ink: Color,
    [label, term]: [&str; 2],
    is_pinned: bool,
) {
    let (center, room, is_figure) = (area.center(), area.width - 4.0, painter.snapshot.is_figure);
    // A figure follows values from the messages into the log, and leaves the terms to the colors.
    let (label, term) = match label.split_once(" = ").filter(|_| is_figure) {
        Some((_, value)) if LABEL_FONT.width(label) > room => (value, ""),
        Some(_) => (label, ""),
        None => (label, term),
    };
    let term = if SMALL_FONT.width(term) <= room { term } else { term.rsplit(' ').next().unwrap_or(term) };
    let font =
        if span.form == SpanForm::Cells && LABEL_FONT.width(label) <= room { LABEL_FONT } else { SMALL_FONT };
    let (label_width, term_width) = (font.width(label), SMALL_FONT.width(term));
    let mut write = |dx: f64, dy: f64, font: Font, text: &str| {
        if font.width(text) <= room {
            painter.cell_text(center.offset(dx, dy), font, ink, span.fill, text);
        }
    };
    let has_two_lines = area.height >= LINE_HEIGHT * 2.0;
    if term.is_empty() {
        let lines = font.wrap(label, room);
        match &lines[..] {
            [first, second] if has_two_lines && lines.iter().all(|line| font.width(line) <= room) => {
                write(0.0, -6.5, font, first);
                write(0.0, 6.5, font, second);
            }
            _ => write(0.0, 0.0, font, &elide(label, room)),
        }
    } else if has_two_lines && !elide(label, room).is_empty() {
        write(0.0, -6.5, font, &elide(label, room));
        write(0.0, 7.0, SMALL_FONT, term);
    } else if !label.is_empty() && label_width + 6.0 + term_width <= room {
        write(-(term_width + 6.0) / 2.0, 0.0, font, label);
        write((label_width + 6.0) / 2.0, 0.0, SMALL_FONT, term);
    } else if (is_pinned || is_figure) && !label.is_empty() && label_width <= room {
        write(0.0, 0.0, font, label);
    } else {
        write(0.0, 0.0, SMALL_FONT, term);
    }
    if span.fill == Fill::Lost {
        let strike = vec![point(area.x + 2.0, area.bottom() - 2.0), point(area.right() - 2.0, area.y + 2.0)];
        painter.line(strike, Color::BAD.stroke(1.2).faded(0.6));
    }
}

/// Replaces the last words of a label that is too wide with an ellipsis. Returns nothing if even the first is too wide.
fn elide(label: &str, width: f64) -> String {
    let mut words = label;
    while SMALL_FONT.width(words) + if words == label { 0.0 } else { SMALL_FONT.width(" …") } > width {
        let Some((rest, _)) = words.rsplit_once(' ') else { return String::new() };
        words = rest;
    }
    if words == label { label.to_owned() } else { format!("{words} …") }
}
