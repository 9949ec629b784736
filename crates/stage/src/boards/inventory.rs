//! Draws lists of items below each other, each row with its totals or its note.

use netsplit_sim::scene::{Board, Chip, Fill, Inventory, InventoryRow, count};
use netsplit_sim::text;

use super::{Needs, Remarks, headers, select};
use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, is_alarming, tone_color};
use crate::shape::Color;

const SMALL_FONT: Font = regular(11.0);
const ITEM_FONT: Font = bold(11.0);
const MIN_ROW_HEIGHT: f64 = 17.0;
const ROOMY_ROW_HEIGHT: f64 = 32.0;
const MAX_ROW_HEIGHT: f64 = 44.0;
/// The heights of a list's title and of the headings of its totals, in rows.
const TITLE_ROWS: f64 = 1.2;
const HEADING_ROWS: f64 = 0.7;
/// The height of the line that names the lists that did not fit, in rows.
const FOOTER_ROWS: f64 = 0.8;
/// A list asks for the space of at most this many rows.
const MAX_REQUESTED_ROWS: usize = 5;
/// Items that would be narrower than this are merged into bars.
const MIN_ITEM_WIDTH: f64 = 7.0;

/// Returns the height of a list in rows, including its title, if it shows at most `limit` of its own.
fn list_height(list: &Inventory, limit: usize) -> f64 {
    TITLE_ROWS + list.rows.len().min(limit) as f64 + if list.totals.is_empty() { 0.0 } else { HEADING_ROWS }
}

/// Returns the height of some lists in rows, if each shows at most `limit`. The first title is the board's.
fn height_in_rows(lists: &[Inventory], limit: usize) -> f64 {
    (lists.iter().map(|list| list_height(list, limit)).sum::<f64>() - TITLE_ROWS).max(1.0)
}

/// Returns the number of rows to show of each list that fits into `room` rows, and their total height. The
/// lists take turns, so the first ones get any odd rows.
fn share_rows(all: &[Inventory], room: f64) -> (Vec<usize>, f64) {
    let min_height =
        |length| height_in_rows(&all[..length], 1) + if length < all.len() { FOOTER_ROWS } else { 0.0 };
    let length = (1..=all.len()).rfind(|length| min_height(*length) <= room).unwrap_or(all.len().min(1));
    let (mut limits, mut height) = (vec![1; length], min_height(length));
    for round in 2..=room as usize {
        for (limit, list) in limits.iter_mut().zip(all) {
            if list.rows.len() >= round && height + 1.0 <= room {
                (*limit, height) = (round, height + 1.0);
            }
        }
    }
    (limits, height)
}

pub(super) fn needs(lists: &[Inventory]) -> Needs {
    Needs {
        roomy_height: height_in_rows(lists, MAX_REQUESTED_ROWS) * ROOMY_ROW_HEIGHT,
        min_height: height_in_rows(lists, 3) * (MIN_ROW_HEIGHT + 0.5),
        width: 470.0,
    }
}

pub(super) fn draw(painter: &mut Painter<'_>, board: &Board, area: Rect) -> Remarks {
    let Board::Inventory(all) = board else { return Remarks::default() };
    let (limits, height) = share_rows(all, area.height / MIN_ROW_HEIGHT);
    let (lists, omitted) = all.split_at(limits.len());
    let row_height = (area.height / height).min(MAX_ROW_HEIGHT);
    let names: Vec<_> = lists.iter().flat_map(|list| &list.rows).map(|row| &row.header).collect();
    let name_width = headers::column_width(painter, &names, area.width.min(600.0));

    let mut remarks = Remarks::default();
    let mut y = area.y;
    let mut next_strip = |rows: f64| {
        y += rows * row_height;
        rect(area.x, y - rows * row_height, area.width, rows * row_height)
    };
    for (index, list) in lists.iter().enumerate() {
        // A row of zeros is the first to be hidden.
        let is_zero =
            |row: &InventoryRow| !row.totals.is_empty() && row.totals.iter().all(|total| *total == 0);
        let has_zeros = list.rows.iter().any(is_zero);
        let is_important = |index: usize| {
            let row = &list.rows[index];
            headers::is_subject(painter, &row.header)
                || is_alarming(row.note.tone)
                || (has_zeros && !is_zero(row))
        };
        let visible = select(list.rows.len(), limits[index], &is_important);
        let hidden = list.rows.len() - visible.len();
        if index == 0 {
            remarks.hidden += hidden;
        } else {
            draw_title(painter, list, hidden, next_strip(TITLE_ROWS));
        }
        let columns = Columns::new(painter, list, name_width, area.width);
        if !list.totals.is_empty() {
            let strip = next_strip(HEADING_ROWS);
            for (heading, right) in &columns.totals {
                let at = point(strip.x + right, strip.center().y);
                painter.text(at, Align::Right, SMALL_FONT, Color::FAINT, heading);
            }
        }
        let rows =
            visible.iter().map(|index| draw_row(painter, &list.rows[*index], &columns, next_strip(1.0)));
        if let Some(covered) = rows.reduce(Rect::union) {
            painter.anchor(&list.id, covered);
        }
    }
    if !omitted.is_empty() {
        draw_footer(painter, omitted, next_strip(FOOTER_ROWS));
    }
    remarks
}

/// Names the lists that did not fit.
fn draw_footer(painter: &mut Painter<'_>, omitted: &[Inventory], area: Rect) {
    let title =
        |list: &Inventory| painter.translate(&list.title).split(", ").next().unwrap_or_default().to_owned();
    let titles = omitted.iter().map(title).collect::<Vec<_>>().join(", ");
    let text = painter.translate(&text!("scene-lists-hidden", titles = titles));
    painter.fitted(point(area.x, area.center().y), Align::Left, area.width, SMALL_FONT, Color::MUTED, &text);
}

fn draw_title(painter: &mut Painter<'_>, list: &Inventory, hidden: usize, area: Rect) {
    let y = area.y + area.height * 0.15;
    painter.line(vec![point(area.x, y), point(area.right(), y)], Color::HAIRLINE.stroke(1.0));
    let (at, title) = (point(area.x, area.y + area.height * 0.62), painter.translate(&list.title));
    let font = bold(if area.width >= 560.0 { 13.5 } else { 12.0 });
    let title = painter.fitted(at, Align::Left, area.width, font, Color::INK, &title);
    let remark = if hidden > 0 && list.subtitle.is_empty() {
        &text!("scene-more", count = hidden)
    } else {
        &list.subtitle
    };
    let (x, remark) = (title.map_or(at.x, |title| title.right() + 8.0), painter.translate(remark));
    painter.fitted(point(x, at.y), Align::Left, area.right() - x, SMALL_FONT, Color::MUTED, &remark);
}

/// The horizontal layout of a list, measured from its left edge.
struct Columns {
    name_width: f64,
    /// The distance from one item to the next.
    item_step: f64,
    /// The translated heading and the right edge of each total that fits.
    totals: Vec<(String, f64)>,
}

impl Columns {
    fn new(painter: &Painter<'_>, list: &Inventory, name_width: f64, width: f64) -> Self {
        let longest = list.rows.iter().map(|row| row.items.len()).max().unwrap_or(0).max(1) as f64;
        let chips = list.rows.iter().flat_map(|row| row.items.iter().flatten().rev().take(8));
        let label_width =
            chips.map(|chip| ITEM_FONT.width(&painter.translate(&chip.label))).fold(14.0, f64::max);
        let room = width - name_width;
        // The first two totals are kept even if the items lose their labels.
        let spare = room - (longest * (label_width + 8.0)).min(room * 0.62);
        let (mut totals, mut end_width) = (Vec::new(), 0.0);
        for heading in list.totals.iter().map(|heading| painter.translate(heading)) {
            let next = end_width + SMALL_FONT.width(&heading).max(26.0) + width * 0.022;
            if next > if totals.len() < 2 { room * 0.6 } else { spare } {
                break;
            }
            end_width = next;
            totals.push((heading, next));
        }
        totals.iter_mut().for_each(|(_, right)| *right += width - end_width);
        if list.totals.is_empty() && list.rows.iter().any(|row| !row.note.text.is_empty()) {
            end_width = (room * 0.28).min(100.0);
        }
        Self { name_width, item_step: ((room - end_width) / longest).min(label_width + 27.0), totals }
    }
}

/// Draws a row, and returns the area of its name and its items.
fn draw_row(painter: &mut Painter<'_>, row: &InventoryRow, columns: &Columns, area: Rect) -> Rect {
    let Columns { name_width, item_step, .. } = *columns;
    let y = area.center().y;
    if painter.is_subject(&row.header.id) {
        painter.fill(area.inset(-5.0, 0.0), 6.0, Color::INK.at(0.07));
    }
    let mut header = row.header.clone();
    let (name, room) = (painter.translate(&header.label), name_width - 4.0);
    if SMALL_FONT.shorten(&name, room).is_none() {
        header.label = SMALL_FONT.elide_start(&name, room).unwrap_or(header.label);
    }
    headers::draw_row(painter, &header, Rect { width: name_width, ..area });
    let height = (area.height * 0.76).min(26.0);
    let items = rect(area.x + name_width, y - height / 2.0, item_step * row.items.len() as f64, height);
    if item_step < MIN_ITEM_WIDTH {
        draw_bars(painter, &row.items, items);
    } else {
        for (index, item) in row.items.iter().enumerate() {
            let width = item_step - (item_step * 0.18).min(8.0);
            draw_item(painter, item.as_ref(), Rect { x: items.x + item_step * index as f64, width, ..items });
        }
    }
    painter.taken.push(items);
    for (total, (_, right)) in row.totals.iter().zip(&columns.totals) {
        let size = if area.height >= 24.0 { 14.0 } else { 12.0 };
        let (font, color) =
            if *total == 0 { (regular(size), Color::FAINT) } else { (bold(size), Color::INK) };
        painter.text(point(area.x + right, y), Align::Right, font, color, &painter.translate(&count(*total)));
    }
    if columns.totals.is_empty() {
        let (color, note) = (tone_color(row.note.tone, Color::FAINT), painter.translate(&row.note.text));
        let width = area.right() - items.right();
        painter.fitted(point(area.right(), y), Align::Right, width, regular(11.5), color, &note);
    }
    let covered = items.trim_left(-name_width);
    painter.anchor(&row.header.id, covered);
    covered
}

fn draw_item(painter: &mut Painter<'_>, item: Option<&Chip>, area: Rect) {
    match item {
        None => painter.circle(area.center(), 1.3, Some(Color::STRONG_LINE.into()), None),
        Some(chip) => painter.ringed_chip(area, ITEM_FONT, chip),
    }
}

/// Draws each run of items with the same style as one bar.
fn draw_bars(painter: &mut Painter<'_>, items: &[Option<Chip>], area: Rect) {
    let style = |item: &Option<Chip>| item.as_ref().map(|chip| (chip.hue, chip.tone, chip.fill));
    let mut x = area.x;
    for run in items.chunk_by(|a, b| style(a) == style(b)) {
        let width = area.width * run.len() as f64 / items.len() as f64;
        if let Some((hue, tone, fill)) = style(&run[0]) {
            let opacity = if matches!(fill, Fill::Solid | Fill::Tinted) { 0.85 } else { 0.3 };
            painter.fill(Rect { x, width, ..area }, 0.0, painter.color(hue, tone).at(opacity));
        }
        x += width;
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::scene::Header;

    use super::*;

    #[test]
    fn lists_share_the_rows_and_the_last_ones_are_dropped_first() {
        let list = |length| {
            Inventory::new("", String::new(), vec![InventoryRow::new(Header::new(""), Vec::new()); length])
        };
        let lists = [list(2), list(4)];
        let limits = [2.0, 3.5, 4.5, 6.5, 20.0].map(|room| share_rows(&lists, room).0);
        assert_eq!(limits, [vec![1], vec![1, 1], vec![2, 1], vec![2, 3], vec![2, 4]]);
    }
}
