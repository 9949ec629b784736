//! Lays out boards that are tables: placement, versions and views. `table_cells` draws their contents.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::scene::{Arrow, Board, CellIndex, Column, Note, ReplicaCount, Row, Table, Tone};
use netsplit_sim::text;

use super::table_cells::{self, CellStyle};
use super::{Needs, Remarks, headers, key, select, trend};
use crate::geometry::{Point, Rect, point, rect, smoothstep};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

const HEADING_HEIGHT: f64 = 18.0;
const MIN_ROW_HEIGHT: f64 = 17.0;
/// The space between columns that are points in time, for the arrows between them.
const TIME_GAP: f64 = 30.0;
/// The width of a column in a table with sections, unless its chips need more. It keeps the remarks in place.
const KEY_COLUMN_WIDTH: f64 = 160.0;

fn heading_height(table: &Table) -> f64 {
    let has_names =
        table.columns.iter().any(|column| column.header.node.is_some() || !column.header.label.is_empty());
    // Columns over time keep room for a heading such as "Offline", which comes and goes.
    let has_groups = table.over_time || table.columns.iter().any(|column| !column.group.text.is_empty());
    HEADING_HEIGHT * f64::from(u8::from(has_names) + u8::from(has_groups))
}

fn is_anonymous_member(column: &Column) -> bool {
    !column.group.text.is_empty() && column.header.node.is_none() && column.header.label.is_empty()
}

pub(super) fn needs(board: &Board, table: &Table) -> Needs {
    let style = CellStyle::of(board);
    let height = |row_height: f64| heading_height(table) + table.rows.len().max(2) as f64 * row_height;
    let (roomy_row, width) = match style {
        CellStyle::Chips if table.over_time => (84.0, 760.0),
        // The columns of a group are interchangeable, so their number may change without moving the board.
        CellStyle::Chips if table.columns.first().is_some_and(is_anonymous_member) => (44.0, 560.0),
        CellStyle::Chips => (36.0, 220.0 + table.columns.len().min(4) as f64 * 130.0),
        CellStyle::Square => (31.0, 190.0 + table.columns.len() as f64 * 28.0),
        CellStyle::Filled => (30.0, 260.0 + table.columns.len() as f64 * 48.0),
    };
    if !table.sections.is_empty() {
        // The rows and one section tell the most, so the other sections give way before the map does.
        let sections: f64 = table.sections.iter().map(|section| key::heights(section).1).sum();
        return Needs {
            roomy_height: height(roomy_row) + sections,
            min_height: height(22.0) + 38.0,
            width: 480.0,
        };
    }
    Needs { roomy_height: height(roomy_row), min_height: height(MIN_ROW_HEIGHT + 1.0), width }
}

/// The visible rows and columns, each with its index in the table and its area.
struct Grid {
    rows: Vec<(usize, Rect)>,
    columns: Vec<(usize, Rect)>,
}

impl Grid {
    fn cell(&self, (row, column): (usize, usize)) -> Option<Rect> {
        let find = |areas: &[(usize, Rect)], wanted: usize| {
            areas.iter().find(|(index, _)| *index == wanted).map(|(_, area)| *area)
        };
        let (row, column) = (find(&self.rows, row)?, find(&self.columns, column)?);
        Some(rect(column.x, row.y, column.width, row.height))
    }
}

pub(super) fn draw(painter: &mut Painter<'_>, board: &Board, area: Rect) -> Remarks {
    let (Board::Placement(table) | Board::Versions(table) | Board::Views(table)) = board else {
        return Remarks::default();
    };
    let style = CellStyle::of(board);
    let area = match &table.trend {
        Some(trend) => {
            on_demand!(part::BOARD_TREND, trend::draw(painter, trend, needs(board, table).roomy_height, area))
        }
        None => area,
    };
    let (area, section_name_width) = if table.sections.is_empty() {
        (area, 0.0)
    } else {
        on_demand!(part::BOARD_KEY, key::draw_sections(painter, table, heading_height(table), area))
    };
    let body = area.trim_top(heading_height(table));
    let rows = place_rows(painter, table, style, body);
    let names: Vec<_> = rows.iter().map(|(index, _)| &table.rows[*index].header).collect();
    let name_width = if section_name_width > 0.0 {
        section_name_width
    } else {
        headers::column_width(painter, &names, area.width)
    };
    let bottom = rows.last().map_or(body.y, |(_, row)| row.bottom());
    let columns_width = area.width - name_width - note_width(painter, table, area);
    let room = rect(area.x + name_width, area.y, columns_width, bottom - area.y);
    let grid = Grid { columns: place_columns(painter, table, style, room), rows };
    let notes_x = grid.columns.last().map_or(room.x, |(_, column)| column.right()) + 10.0;

    draw_headings(painter, table, &grid, Rect { width: name_width, height: body.y - area.y, ..area });
    if table.rows.iter().any(|row| row.replicas.is_some()) {
        let (at, text) = (point(notes_x, body.y - 9.0), painter.translate(&text!("scene-live-replicas")));
        painter.fitted(at, Align::Left, area.right() - notes_x, regular(11.0), Color::FAINT, &text);
    }
    let mut contents: Vec<((usize, usize), Rect)> = Vec::new();
    for (index, row_area) in &grid.rows {
        let row = &table.rows[*index];
        painter.dimmed = false;
        if painter.is_subject(&row.header.id) {
            painter.outline(row_area.inset(-5.0, 0.0), 7.0, Color::INK.stroke(1.2));
        }
        headers::draw_row(painter, &row.header, Rect { width: name_width, ..*row_area });
        for (column, chips) in row.cells.iter().enumerate() {
            let Some(cell) = grid.cell((*index, column)) else { continue };
            let is_bright = [&row.header, &table.columns[column].header]
                .iter()
                .any(|header| headers::is_subject(painter, header));
            let drawn = table_cells::draw(painter, style, chips, cell, is_bright);
            contents.extend(drawn.map(|area| ((*index, column), area)));
        }
        let drawn =
            contents.iter().filter(|((row, _), _)| row == index).map(|(_, area)| *area).reduce(Rect::union);
        painter.anchor(&row.header.id, drawn.unwrap_or(*row_area));
        painter.dimmed = false;
        draw_row_end(painter, table, row, row_area.trim_left(notes_x - area.x));
    }
    draw_arrows(painter, table, &grid, &contents, area);
    let hidden_columns = if table.over_time { 0 } else { table.columns.len() - grid.columns.len() };
    Remarks { scale: None, hidden: table.rows.len() - grid.rows.len() + hidden_columns }
}

fn note_width(painter: &Painter<'_>, table: &Table, area: Rect) -> f64 {
    let widest = table
        .rows
        .iter()
        .map(|row| regular(11.5).width(&painter.translate(&row.note.text)))
        .fold(0.0, f64::max);
    if table.rows.iter().any(|row| row.replicas.is_some()) {
        if area.width >= 460.0 { 112.0 } else { 58.0 }
    } else if !table.sections.is_empty() && table.columns.len() == 1 {
        area.width * 0.42
    } else if widest > 0.0 {
        // Coarse steps keep the columns still while the notes change.
        (((widest + 14.0) / 45.0).ceil() * 45.0).min(area.width * 0.3)
    } else {
        0.0
    }
}

fn place_rows(painter: &Painter<'_>, table: &Table, style: CellStyle, area: Rect) -> Vec<(usize, Rect)> {
    let is_subject = |index: usize| {
        let row = &table.rows[index];
        headers::is_subject(painter, &row.header)
            || row.cells.iter().flatten().any(|chip| painter.is_subject(&chip.id))
    };
    let visible = select(table.rows.len(), (area.height / MIN_ROW_HEIGHT) as usize, &is_subject);
    let max_height = if table.over_time { 190.0 } else { style.max_row_height() };
    let height = (area.height / visible.len().max(1) as f64).min(max_height);
    let place = |(order, index): (usize, usize)| {
        (index, rect(area.x, area.y + height * order as f64, area.width, height))
    };
    visible.into_iter().enumerate().map(place).collect()
}

fn place_columns(painter: &Painter<'_>, table: &Table, style: CellStyle, area: Rect) -> Vec<(usize, Rect)> {
    let count = table.columns.len();
    let cells = |column: usize| table.rows.iter().filter_map(move |row| row.cells.get(column));
    // Each column has a smallest and a largest useful width. Columns are hidden until the smallest widths fit, and the
    // rest then grow toward their largest.
    let range = |column: usize| {
        let heading =
            regular(11.0).width(&headers::name(painter.snapshot, &table.columns[column].header, false)) + 4.0;
        let ranges = cells(column).map(|chips| style.width_range(painter, chips));
        let (min, max) = ranges.fold(style.width_range(painter, &[]), |a, b| (a.0.max(b.0), a.1.max(b.1)));
        let max = if table.sections.is_empty() { max } else { max.max(KEY_COLUMN_WIDTH) };
        (min.max(heading.min(70.0)), max.max(heading + 8.0))
    };
    let mut ranges: Vec<(f64, f64)> = (0..count).map(range).collect();
    if style != CellStyle::Chips {
        let widest = ranges.iter().fold((0.0_f64, 0.0_f64), |a, b| (a.0.max(b.0), a.1.max(b.1)));
        ranges.fill(widest);
    }
    let min_gap = if table.over_time { TIME_GAP.min(area.width * 0.06) } else { 0.0 };
    let is_subject = |column: usize| {
        headers::is_subject(painter, &table.columns[column].header)
            || cells(column).flatten().any(|chip| painter.is_subject(&chip.id))
    };
    let choose = |capacity: usize| {
        if table.over_time {
            (count - capacity..count).collect()
        } else {
            select(count, capacity, &is_subject)
        }
    };
    let total = |chosen: &[usize], width: fn(&(f64, f64)) -> f64| {
        chosen.iter().map(|index| width(&ranges[*index]) + min_gap).sum::<f64>() - min_gap
    };
    let fitting = (1..=count)
        .rev()
        .map(choose)
        .find(|chosen: &Vec<usize>| total(chosen, |range| range.0) <= area.width);
    let visible = fitting.unwrap_or_else(|| choose(count.min(1)));
    let (min, max) = (total(&visible, |range| range.0), total(&visible, |range| range.1));
    let growth = ((area.width - min) / (max - min).max(1.0)).clamp(0.0, 1.0);
    let spare = (area.width - max).max(0.0) / visible.len().saturating_sub(1).max(1) as f64;
    let gap = min_gap + spare.min(if table.over_time { 150.0 } else { 0.0 });
    let mut x = area.x;
    let place = |index: usize| {
        let (min, max) = ranges[index];
        let width = (min + (max - min) * growth).min(area.width);
        x += width + gap;
        (index, rect(x - width - gap, area.y, width, area.height))
    };
    visible.into_iter().map(place).collect()
}

fn draw_headings(painter: &mut Painter<'_>, table: &Table, grid: &Grid, corner: Rect) {
    painter.dimmed = false;
    let (y, text) = (corner.bottom() - HEADING_HEIGHT / 2.0, painter.translate(&table.corner));
    if corner.height > 0.0 {
        let at = point(corner.x, y);
        painter.fitted(at, Align::Left, corner.width - 2.0, regular(11.0), Color::FAINT, &text);
    }
    let column = |(index, _): &(usize, Rect)| -> &Column { &table.columns[*index] };
    for run in grid.columns.chunk_by(|a, b| column(a).group == column(b).group) {
        let (group, area) = (&column(&run[0]).group, run[0].1.union(run[run.len() - 1].1));
        if group.text.is_empty() {
            continue;
        }
        let has_failed = group.tone == Tone::Bad
            || run.iter().all(|place| headers::is_crashed(painter, &column(place).header));
        let backdrop = if table.over_time { area.trim(-8.0, 0.0, -4.0, 0.0) } else { area.inset(1.5, 0.0) };
        painter.fill(backdrop, 6.0, if has_failed { Color::BAD.at(0.1) } else { Color::INK.at(0.045) });
        let (color, text) =
            (if has_failed { Color::BAD } else { Color::INK }, painter.translate(&group.text));
        let at = point(area.center().x, area.y + 10.0);
        painter.fitted(at, Align::Center, area.width - 2.0, bold(11.5), color, &text);
    }
    for place in &grid.columns {
        let (header, area) = (&column(place).header, place.1);
        let name = headers::name(painter.snapshot, header, false);
        let is_emphasized = headers::is_subject(painter, header) && bold(11.0).width(&name) <= area.width;
        let (font, color) =
            if is_emphasized { (bold(11.0), Color::INK) } else { (regular(11.0), Color::MUTED) };
        let color = if headers::is_crashed(painter, header) {
            Color::BAD
        } else {
            tone_color(header.note.tone, color)
        };
        let note = painter.translate(&header.note.text);
        let text = if note.is_empty() { name } else { format!("{name} ({note})") };
        painter.fitted(point(area.center().x, y), Align::Center, area.width - 1.0, font, color, &text);
        painter.anchor(&header.id, area);
    }
}

/// Draws a row's count of replicas, or its note.
fn draw_row_end(painter: &mut Painter<'_>, table: &Table, row: &Row, area: Rect) {
    const DOT_SPACING: f64 = 12.0;
    let mut at = point(area.x, area.center().y);
    let Some(ReplicaCount { live, wanted }) = row.replicas else {
        let (color, text) = (tone_color(row.note.tone, Color::MUTED), painter.translate(&row.note.text));
        if table.sections.is_empty() {
            painter.fitted(at, Align::Left, area.width, regular(11.5), color, &text);
        } else {
            painter.note(at, area.width, regular(11.5), &Note::new(text, row.note.tone));
        }
        return;
    };
    let (font, color) = match live {
        0 => (bold(11.0), Color::BAD),
        _ if live < wanted => (bold(11.0), Color::WARNING),
        _ => (regular(11.0), Color::MUTED),
    };
    let text = painter.translate(&text!("scene-part", part = live, total = wanted));
    let dots = live.max(wanted);
    if f64::from(dots) * DOT_SPACING + font.width(&text) + 4.0 <= area.width {
        for index in 0..dots {
            let (fill, stroke) = if index < live {
                (Some(Color::MUTED.into()), None)
            } else {
                (None, Some(color.stroke(1.3)))
            };
            painter.circle(at.offset(4.5, 0.0), 4.2, fill, stroke);
            at.x += DOT_SPACING;
        }
        painter.taken.push(rect(area.x, at.y - 5.0, at.x - area.x, 10.0));
        at.x += 4.0;
    }
    painter.fitted(at, Align::Left, area.right() - at.x, font, color, &text);
}

/// Draws the arrows from each point in time to the next, and the table's own. `contents` has the area that the chips
/// cover in each `(row, column)`.
fn draw_arrows(
    painter: &mut Painter<'_>,
    table: &Table,
    grid: &Grid,
    contents: &[((usize, usize), Rect)],
    bounds: Rect,
) {
    painter.dimmed = false;
    for ((before_cell, before), (after_cell, after)) in contents.iter().zip(contents.iter().skip(1)) {
        let is_same_row = before_cell.0 == after_cell.0;
        if table.over_time && is_same_row {
            let y = before.center().y;
            let ends = vec![point(before.right() + 3.0, y), point(after.x - 3.0, y)];
            painter.arrow(ends, 1.2, Color::STRONG_LINE);
        }
    }
    let area_of = |CellIndex { row, column }: CellIndex| {
        let cell = (row, column);
        let drawn = contents.iter().find(|(other, _)| *other == cell).map(|(_, area)| *area);
        drawn.or_else(|| grid.cell(cell).map(|area| Rect::around(area.center(), 6.0, 6.0)))
    };
    for Arrow { from, to, hue, label, .. } in &table.arrows {
        let (Some(source), Some(target)) = (area_of(*from), area_of(*to)) else { continue };
        let (points, color) = (curve(source, target), painter.color(*hue, Tone::Normal));
        let near = |fraction: f64| points[(points.len() as f64 * fraction) as usize];
        let places = [0.72, 0.3]
            .map(|f| [(near(f).offset(10.0, 0.0), Align::Left), (near(f).offset(-10.0, 0.0), Align::Right)]);
        let label = painter.translate(label);
        painter.arrow(points.clone(), 1.8, color);
        painter.text_at_first_fit(bounds, places.as_flattened(), bold(11.5), color, &label);
    }
}

/// Returns a smooth path between two cells: side to side, or vertical within one column.
fn curve(source: Rect, target: Rect) -> Vec<Point> {
    const STEPS: u32 = 16;
    let (a, b) = (source.center(), target.center());
    if source.x < target.right() && target.x < source.right() {
        let x = (source.x.max(target.x) + source.right().min(target.right())) / 2.0
            + if a.y < b.y { -4.0 } else { 4.0 };
        return vec![point(x, source.nearest(b).y), point(x, target.nearest(a).y)];
    }
    // An arrow from another row ends off center, beside the one from the same row.
    let shift = (a.y - b.y).clamp(-1.0, 1.0) * target.height * 0.3;
    let (start, end) = (
        point(source.grow(2.0).nearest(b).x, a.y - shift),
        point(target.grow(2.0).nearest(a).x, b.y + shift),
    );
    let at = |step: u32| {
        let t = f64::from(step) / f64::from(STEPS);
        point(start.mix(end, t).x, start.mix(end, smoothstep(t)).y)
    };
    (0..=STEPS).map(at).collect()
}
