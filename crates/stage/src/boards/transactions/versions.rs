//! Each row's versions from left to right, with tags for their readers, and its locks below its name.
//! If a name is too long for that, or has a description, names and locks get a line above the versions instead.

use netsplit_sim::scene::transactions::{VersionRow, VersionTable};
use netsplit_sim::scene::{Chip, Fill};
use netsplit_sim::text;

use super::cards::{self, Card, MAX_ONE_LINE_CARD, RowHeights, draw_tag, tag_width};
use super::{Scale, draw_heading, elide};
use crate::geometry::{Rect, point, rect};
use crate::metrics::bold;
use crate::painter::{Align, Painter};
use crate::shape::Color;

/// The height of a row's name, and of each lock below it.
const LINE_HEIGHT: f64 = 18.0;
const SECTION_HEIGHT: f64 = 21.0;
/// The height of the list of tables that do not fit, with the space below it.
const HIDDEN_LIST_HEIGHT: f64 = LINE_HEIGHT + 3.0;
/// The least height for the rows, which holds one with its tag.
const MIN_BODY_HEIGHT: f64 = 41.0;
/// A description is dropped instead of being cut to fewer characters.
const MIN_DESCRIPTION_CHARS: usize = 12;

const TALL: RowHeights = RowHeights { card: 52.0, tag: 22.0, gap: 20.0 };
const MEDIUM: RowHeights = RowHeights { card: 36.0, tag: 21.0, gap: 6.0 };
const LOW: RowHeights = RowHeights { card: 21.0, tag: 20.0, gap: 4.0 };
const LOWEST: RowHeights = RowHeights { card: 21.0, tag: 0.0, gap: 3.0 };

/// The arrangement that all rows share.
struct Layout<'a> {
    heights: RowHeights,
    /// Whether a row's name is above its versions, and not beside them.
    is_stacked: bool,
    /// The sections in which some card is too narrow for its columns' names, each with those names. They are
    /// written once above the section, and none of its cards has them.
    legends: Vec<(&'a str, String)>,
}

impl<'a> Layout<'a> {
    fn new(
        painter: &Painter<'_>,
        table: &'a VersionTable,
        heights: RowHeights,
        width: f64,
        scale: Scale,
    ) -> Self {
        let is_long =
            |label| bold(scale.font.size).width(&painter.translate(label)) > name_width(width) - 4.0;
        let mut rows = table.rows.iter().filter(|row| !row.versions.is_empty());
        let is_stacked = rows.any(|row| !row.description.is_empty() || is_long(&row.header.label));
        let area = rect(0.0, 0.0, if is_stacked { width } else { width - name_width(width) }, 0.0);
        let legend = |rows: &'a [VersionRow]| {
            let cards = rows.iter().flat_map(|row| cards::arrange(painter, row, area, heights, scale));
            let names =
                cards.filter(Card::is_crowded).map(|card| card.column_names()).find(|it| !it.is_empty())?;
            Some((rows[0].section.as_str(), names))
        };
        Self { heights, is_stacked, legends: sections(table).filter_map(legend).collect() }
    }

    fn legend(&self, row: &VersionRow) -> Option<&str> {
        self.legends.iter().find(|(section, _)| *section == row.section).map(|(_, names)| names.as_str())
    }

    fn section_height(&self, row: &VersionRow) -> f64 {
        if row.section.is_empty() && self.legend(row).is_none() { 0.0 } else { SECTION_HEIGHT }
    }

    fn row_height(&self, row: &VersionRow) -> f64 {
        let RowHeights { card, tag, gap } = self.heights;
        match row.versions.len() {
            0 => LINE_HEIGHT + gap,
            _ if self.is_stacked => LINE_HEIGHT + 2.0 + card + tag + gap.min(10.0),
            _ => ((row.locks.len() + 1) as f64 * LINE_HEIGHT).max(card + tag) + gap,
        }
    }

    fn height(&self, table: &VersionTable) -> f64 {
        let headings = sections(table).map(|rows| self.section_height(&rows[0]));
        table.rows.iter().map(|row| self.row_height(row)).chain(headings).sum()
    }
}

fn sections(table: &VersionTable) -> impl Iterator<Item = &[VersionRow]> {
    table.rows.chunk_by(|a, b| a.section == b.section)
}

/// Returns the height at which all rows fit comfortably.
pub(super) fn height(painter: &Painter<'_>, table: &VersionTable, width: f64, scale: Scale) -> f64 {
    let heights = if scale.is_roomy { MEDIUM } else { LOW };
    scale.heading_height + Layout::new(painter, table, heights, width, scale).height(table)
}

/// Returns the height of the heading and of any one row, with its table's name.
pub(super) fn min_height(painter: &Painter<'_>, table: &VersionTable, width: f64, scale: Scale) -> f64 {
    let layout = Layout::new(painter, table, LOWEST, width, scale);
    let needed = table.rows.iter().map(|row| layout.section_height(row) + layout.row_height(row));
    scale.heading_height + needed.fold(MIN_BODY_HEIGHT, f64::max)
}

/// Draws the rows that fit. The inspector of the node `server` lists the others.
pub(super) fn draw(
    painter: &mut Painter<'_>,
    table: &VersionTable,
    server: Option<u32>,
    area: Rect,
    scale: Scale,
) {
    let body = area.trim_top(scale.heading_height);
    let layout_with = |heights| Layout::new(painter, table, heights, area.width, scale);
    let choices: &[RowHeights] = if scale.is_roomy { &[TALL, MEDIUM, LOW] } else { &[MEDIUM, LOW] };
    let fitting = choices.iter().copied().map(layout_with).find(|layout| layout.height(table) <= body.height);
    let layout = fitting.unwrap_or_else(|| layout_with(LOWEST));
    let mut rows = visible_rows(painter, table, &layout, body.height);
    if !hidden_sections(table, &rows).is_empty() {
        let fewer = visible_rows(painter, table, &layout, body.height - HIDDEN_LIST_HEIGHT);
        // The list of tables must not displace the only row.
        if !fewer.is_empty() {
            rows = fewer;
            let place = Rect { y: body.bottom() - HIDDEN_LIST_HEIGHT, height: LINE_HEIGHT, ..body };
            draw_hidden_sections(painter, &hidden_sections(table, &rows), place, scale);
        }
    }
    let (mut y, mut section) = (body.y, None);
    for row in &rows {
        let starts_section = section != Some(&row.section);
        section = Some(&row.section);
        if starts_section && layout.section_height(row) > 0.0 {
            let place = Rect { y, height: SECTION_HEIGHT - 3.0, ..body };
            draw_section(painter, &row.section, layout.legend(row), place, scale);
            y += SECTION_HEIGHT;
        }
        let place = Rect { y, height: LINE_HEIGHT, ..body };
        if row.versions.is_empty() {
            draw_line(painter, row, place, scale);
        } else {
            draw_row(painter, row, place, &layout, scale);
        }
        y += layout.row_height(row);
    }
    // The subtitle explains the versions' details.
    let subtitle = if layout.heights.card > MAX_ONE_LINE_CARD { &table.subtitle } else { "" };
    // A locked range is not a row, so ranges are counted only if no row is hidden.
    let is_row = |row: &&VersionRow| !row.versions.is_empty();
    let hidden_rows = table.rows.iter().filter(is_row).count() - rows.iter().copied().filter(is_row).count();
    let count = if hidden_rows > 0 { hidden_rows } else { table.rows.len() - rows.len() };
    let more = match server.and_then(|node| painter.snapshot.actor(node)) {
        Some(actor) if painter.is_editable => text!("scene-more-rows", count = count, node = actor.name),
        _ => text!("scene-more", count = count),
    };
    draw_heading(painter, [&table.title, subtitle], (count > 0).then_some(more), area, scale);
}

/// Returns the named sections that have no visible row or a hidden lock, each with its different hidden locks.
fn hidden_sections<'a>(table: &'a VersionTable, visible: &[&VersionRow]) -> Vec<(&'a str, Vec<&'a Chip>)> {
    let is_hidden = |row: &&VersionRow| !visible.iter().any(|other| std::ptr::eq(*other, *row));
    let mut hidden = Vec::new();
    for rows in sections(table).filter(|rows| !rows[0].section.is_empty()) {
        let mut locks = Vec::new();
        for lock in rows.iter().filter(is_hidden).flat_map(|row| &row.locks) {
            if !locks.contains(&lock) {
                locks.push(lock);
            }
        }
        if !locks.is_empty() || rows.iter().all(|row| is_hidden(&row)) {
            hidden.push((rows[0].section.as_str(), locks));
        }
    }
    hidden
}

/// Lists sections and their locks on one line. Each gets an equal share of the remaining width.
fn draw_hidden_sections(
    painter: &mut Painter<'_>,
    sections: &[(&str, Vec<&Chip>)],
    place: Rect,
    scale: Scale,
) {
    let (y, font) = (place.center().y, bold(scale.small_font.size));
    let label = painter.translate(&text!("scene-hidden-tables"));
    let mut x = painter.text(point(place.x, y), Align::Left, scale.small_font, Color::MUTED, &label).right();
    for (index, (name, locks)) in sections.iter().enumerate() {
        x += 8.0;
        let right = x + (place.right() - x) / (sections.len() - index) as f64;
        let first_lock = locks.first().map_or(0.0, |lock| tag_width(&lock.detail) + 4.5);
        let name = elide(font, name, right - x - first_lock);
        if !name.is_empty() {
            x = painter.text(point(x, y), Align::Left, font, Color::MUTED, &name).right();
        }
        for lock in locks {
            x = draw_tag(painter, lock, point(x + 4.0, place.y + 1.0), right - x - 4.0)
                .map_or(x, Rect::right);
        }
    }
}

/// Returns the rows that fit. It prefers subjects, then the rows that are waited for, then those that are locked or
/// changed, then those that have a session's color because it has used them, and then the first row of each table.
fn visible_rows<'a>(
    painter: &Painter<'_>,
    table: &'a VersionTable,
    layout: &Layout<'_>,
    mut room: f64,
) -> Vec<&'a VersionRow> {
    let mut chosen: Vec<Option<&VersionRow>> = vec![None; table.rows.len()];
    // Each round adds the rows that meet the next criterion in `is_wanted`.
    for round in 0..6 {
        for (index, row) in table.rows.iter().enumerate() {
            let is_first = !chosen.iter().flatten().any(|other| other.section == row.section);
            let is_awaited = row.locks.iter().any(|lock| lock.fill == Fill::Pending);
            let is_changed = !row.locks.is_empty() || row.versions.len() > 1;
            let is_wanted = [
                painter.is_subject(&row.header.id),
                is_awaited,
                is_changed,
                row.header.hue != 0,
                is_first,
                true,
            ];
            let height = layout.row_height(row) + if is_first { layout.section_height(row) } else { 0.0 };
            if chosen[index].is_none() && is_wanted[round] && height <= room {
                room -= height;
                chosen[index] = Some(row);
            }
        }
    }
    chosen.into_iter().flatten().collect()
}

fn name_width(width: f64) -> f64 {
    (width * 0.27).min(140.0)
}

/// Draws a table's name and the names of its cards' columns, followed by a rule. Either may be missing.
fn draw_section(painter: &mut Painter<'_>, name: &str, columns: Option<&str>, place: Rect, scale: Scale) {
    let legend = columns.map(|it| painter.translate(&text!("scene-version-columns", columns = it)));
    let (mut x, y) = (place.x, place.center().y);
    for (font, text) in [(bold(scale.small_font.size), name), (scale.small_font, &legend.unwrap_or_default())]
    {
        let text = elide(font, text, place.right() - x - 20.0);
        if !text.is_empty() {
            x = painter.text(point(x, y), Align::Left, font, Color::MUTED, &text).right() + 6.0;
        }
    }
    painter.line(vec![point(x, y), point(place.right(), y)], Color::LINE.stroke(1.0));
}

/// Draws a name, its locks and its description on one line.
fn draw_line(painter: &mut Painter<'_>, row: &VersionRow, place: Rect, scale: Scale) {
    let is_range = row.versions.is_empty();
    let (font, ink) =
        if is_range { (scale.small_font, Color::MUTED) } else { (bold(scale.font.size), Color::INK) };
    let short_locks: f64 = row.locks.iter().map(|lock| tag_width(&lock.detail) + 4.0).sum();
    let label = elide(font, &painter.translate(&row.header.label), place.width - short_locks - 6.0);
    let name = painter.text(point(place.x, place.center().y), Align::Left, font, ink, &label);
    let mut x = name.right() + 6.0;
    if is_range && row.description.is_empty() {
        x = x.max(place.x + name_width(place.width));
    }
    // The description gives way to the locks' whole labels.
    let locks: f64 = row.locks.iter().map(|lock| tag_width(&painter.translate(&lock.label)) + 4.0).sum();
    let description =
        elide(scale.small_font, &painter.translate(&row.description), place.right() - x - locks - 8.0);
    let is_stub = description.ends_with('…') && description.chars().count() < MIN_DESCRIPTION_CHARS;
    if !description.is_empty() && !is_stub {
        let color = if is_range { Color::FAINT } else { Color::MUTED };
        x = painter
            .text(point(x + 2.0, name.center().y), Align::Left, scale.small_font, color, &description)
            .right()
            + 6.0;
    }
    let mut later_locks = short_locks;
    for lock in &row.locks {
        later_locks -= tag_width(&lock.detail) + 4.0;
        let tag = draw_tag(painter, lock, point(x, place.y + 1.0), place.right() - x - later_locks);
        x = tag.map_or(x, |tag| tag.right() + 4.0);
    }
    if is_range {
        painter.anchor(&row.header.id, Rect { width: x - place.x, ..place });
    }
}

/// Draws a row's name with its locks below it, and returns the remaining area.
fn draw_name_column(painter: &mut Painter<'_>, row: &VersionRow, place: Rect, scale: Scale) -> Rect {
    let (label, width) = (painter.translate(&row.header.label), name_width(place.width));
    painter.text(point(place.x, place.center().y), Align::Left, bold(scale.font.size), Color::INK, &label);
    for (line, lock) in (1..).zip(&row.locks) {
        draw_tag(painter, lock, point(place.x, place.y + f64::from(line) * LINE_HEIGHT + 2.0), width - 4.0);
    }
    place.trim_left(width)
}

/// Draws a row, whose first line is `place`.
fn draw_row(painter: &mut Painter<'_>, row: &VersionRow, place: Rect, layout: &Layout<'_>, scale: Scale) {
    let area = if layout.is_stacked {
        draw_line(painter, row, place, scale);
        Rect { y: place.bottom() + 2.0, ..place }
    } else {
        draw_name_column(painter, row, place, scale)
    };
    let cards = cards::arrange(painter, row, area, layout.heights, scale);
    for pair in cards.windows(2) {
        let y = pair[0].area.center().y;
        let ends = vec![point(pair[0].area.right() + 2.0, y), point(pair[1].area.x - 2.0, y)];
        painter.arrow(ends, 1.1, Color::FAINT);
    }
    if let Some(newest) = cards.last() {
        painter.anchor(&row.header.id, newest.area);
    }
    for card in &cards {
        card.draw(painter, layout.legend(row).is_none(), layout.heights, scale);
    }
}
