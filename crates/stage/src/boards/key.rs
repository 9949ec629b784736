//! Draws what a board adds for the key that it follows: the keys to choose from, and the sections of a table.

use netsplit_sim::scene::{Chip, Fill, Section, SectionForm, Table, Tone};
use netsplit_sim::text;

use super::headers;
use crate::geometry::{Rect, point, rect};
use crate::glyphs::text_color;
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

const NAME_FONT: Font = bold(12.0);
const SMALL_FONT: Font = regular(11.0);
const LINE_HEIGHT: f64 = 14.0;
const CHOICE_HEIGHT: f64 = 24.0;
const CHOICE_GAP: f64 = 5.0;
/// The height that the row of keys takes from the board.
pub(super) const CHOICES_HEIGHT: f64 = CHOICE_HEIGHT + CHOICE_GAP;
/// A shorter board keeps all of its height for the data.
const MIN_HEIGHT_FOR_CHOICES: f64 = 96.0;
const MIN_ROW_HEIGHT: f64 = 22.0;
const ROOMY_ROW_HEIGHT: f64 = 44.0;
/// How far a tall board stretches its rows and sections, where 0 is their smallest height and 1 their best.
const MAX_GROWTH: f64 = 1.4;
/// The width of a write in a backlog that has no label, with the gap after it.
const TICK_WIDTH: f64 = 14.0;
const TICK_GAP: f64 = 5.0;

/// Draws the keys that the user can follow at the top of `area`, and returns the rest of it.
pub(super) fn draw_choices(painter: &mut Painter<'_>, choices: &[Chip], area: Rect) -> Rect {
    if area.height < MIN_HEIGHT_FOR_CHOICES {
        return area;
    }
    let y = area.y + CHOICE_HEIGHT / 2.0;
    let label = painter.translate(&text!("scene-key-follow"));
    let label =
        painter.fitted(point(area.x, y), Align::Left, area.width / 3.0, SMALL_FONT, Color::MUTED, &label);
    let mut x = label.map_or(area.x, |label| label.right() + 8.0);
    let width = |chip: &Chip| (NAME_FONT.width(&chip.label) + 16.0).max(34.0) + CHOICE_GAP;
    // The followed key is always shown, and the others while there is room.
    let is_followed = |chip: &&Chip| chip.fill == Fill::Solid;
    let mut room = area.right() - x - choices.iter().find(is_followed).map_or(0.0, width);
    for chip in choices {
        let (fill, border, ink, name) = if is_followed(&chip) {
            (Color::INK, Color::INK, Color::INVERSE, text!("scene-key-following", key = chip.label))
        } else {
            room -= width(chip);
            (Color::RAISED, Color::LINE, Color::INK, text!("scene-key-choose", key = chip.label))
        };
        let button = rect(x, area.y, width(chip) - CHOICE_GAP, CHOICE_HEIGHT);
        if (room >= 0.0 || is_followed(&chip)) && button.right() <= area.right() {
            painter.panel(button, CHOICE_HEIGHT / 2.0, fill, border.stroke(1.0));
            painter.text(button.center(), Align::Center, NAME_FONT, ink, &chip.label);
            painter.taken.push(button);
            painter.selectable(&chip.id, button, painter.translate(&name));
            x += width(chip);
        }
    }
    area.trim_top(CHOICES_HEIGHT)
}

/// Returns the smallest and the best height of a section.
pub(super) fn heights(section: &Section) -> (f64, f64) {
    if matches!(section.form, SectionForm::RingWalk(_)) { (50.0, 76.0) } else { (32.0, 58.0) }
}

/// Draws as many of a table's sections as fit. Returns the area that is left for its heading and its rows, and the width
/// of the column of names.
pub(super) fn draw_sections(
    painter: &mut Painter<'_>,
    table: &Table,
    heading: f64,
    area: Rect,
) -> (Rect, f64) {
    let row_count = table.rows.len() as f64;
    let rows = (heading + row_count * MIN_ROW_HEIGHT + 4.0, heading + row_count * ROOMY_ROW_HEIGHT + 12.0);
    let total = |sections: &[&Section]| {
        sections.iter().map(|section| heights(section)).fold(rows, |a, b| (a.0 + b.0, a.1 + b.1))
    };
    // Sections are dropped until the rest fit: first the empty ones, and then those outside the spotlight.
    let mut sections: Vec<&Section> = table.sections.iter().collect();
    while total(&sections).0 > area.height && !sections.is_empty() {
        let is_optional = |section: &&Section| {
            !painter.is_subject(&section.header.id)
                && !section.chips.iter().any(|chip| painter.is_subject(&chip.id))
        };
        let empty = sections.iter().position(|section| section.chips.is_empty());
        sections.remove(empty.or_else(|| sections.iter().position(is_optional)).unwrap_or(0));
    }
    let (min, max) = total(&sections);
    let growth = ((area.height - min) / (max - min)).clamp(0.0, MAX_GROWTH);
    let height = |(min, max): (f64, f64)| min + (max - min) * growth;
    let name_width = (area.width * 0.2).clamp(78.0, 104.0).min(area.width / 3.0);

    let is_above = |section: &&&Section| matches!(section.form, SectionForm::RingWalk(_));
    let above: f64 = sections.iter().filter(is_above).map(|section| height(heights(section))).sum();
    let rows = Rect { y: area.y + above, height: height(rows).min(area.height), ..area };
    let (mut top, mut bottom) = (area.y, rows.bottom());
    for section in &sections {
        let next = if is_above(&section) { &mut top } else { &mut bottom };
        let strip = Rect { y: *next, height: height(heights(section)), ..area };
        *next = strip.bottom();
        painter.dimmed = false;
        let y = if is_above(&section) { strip.bottom() } else { strip.y };
        painter.line(vec![point(area.x, y), point(area.right(), y)], Color::HAIRLINE.stroke(1.0));
        draw_section(painter, section, strip, name_width);
    }
    let margin = 2.0 + 4.0 * growth;
    (rows.inset(0.0, margin), name_width)
}

fn draw_section(painter: &mut Painter<'_>, section: &Section, area: Rect, name_width: f64) {
    let (name, note) =
        (painter.translate(&section.header.label), painter.translate(&section.header.note.text));
    let at = point(area.x, area.center().y - if note.is_empty() { 0.0 } else { LINE_HEIGHT / 2.0 });
    // A long name such as LOCAL_QUORUM pushes the chips aside.
    let name_width = name_width.max(NAME_FONT.width(&name) + 6.0).min(area.width / 2.0);
    painter.fitted(at, Align::Left, name_width - 4.0, NAME_FONT, Color::INK, &name);
    let below = at.offset(0.0, LINE_HEIGHT);
    painter.fitted(below, Align::Left, name_width - 4.0, SMALL_FONT, Color::FAINT, &note);
    let content = area.trim_left(name_width);
    let is_bright = headers::is_subject(painter, &section.header);
    let right = match section.form {
        SectionForm::RingWalk(key) => draw_walk(painter, &section.chips, key, content),
        SectionForm::Quorum(needed) => draw_quorum(painter, &section.chips, needed, content),
        _ => draw_backlog(painter, &section.chips, content, is_bright),
    };
    painter.dimmed = false;
    painter.anchor(&section.header.id, Rect { width: right - content.x, ..content.grow(-3.0) });
    let gap = if right > content.x { 10.0 } else { 0.0 };
    draw_texts(painter, section, content.trim_left(right - content.x + gap));
}

/// Draws the headline, wrapped or shortened, and the remark if all of it fits below.
fn draw_texts(painter: &mut Painter<'_>, section: &Section, area: Rect) {
    let (capacity, mut lines) = ((area.height / LINE_HEIGHT) as usize, Vec::new());
    let tone = section.headline.tone;
    let color = if tone == Tone::Bad { tone_color(tone, Color::INK) } else { Color::INK };
    for (text, font, color) in
        [(&section.headline.text, bold(11.5), color), (&section.remark, regular(11.5), Color::MUTED)]
    {
        let text = painter.translate(text);
        let wrapped = if text.is_empty() { Vec::new() } else { font.wrap(&text, area.width) };
        if lines.len() + wrapped.len() <= capacity
            && wrapped.iter().all(|line| font.width(line) <= area.width)
        {
            lines.extend(wrapped.into_iter().map(|line| (line, font, color)));
        } else if lines.is_empty() {
            lines.push((text, font, color));
        }
    }
    let mut at = point(area.x, area.center().y - LINE_HEIGHT * (lines.len() as f64 - 1.0) / 2.0);
    for (line, font, color) in lines {
        painter.fitted(at, Align::Left, area.width, font, color, &line);
        at.y += LINE_HEIGHT;
    }
}

/// Draws tokens on a line, with the key as a diamond. Like the other forms, it returns the right edge of what it drew.
fn draw_walk(painter: &mut Painter<'_>, chips: &[Chip], key: usize, area: Rect) -> f64 {
    let (step, y) = (area.width / chips.len().max(1) as f64, area.center().y);
    let center = |index: usize| point(area.x + step * (index as f64 + 0.5), y);
    let radius = (area.height / 2.0 - LINE_HEIGHT).min(step * 0.42).min(15.0);
    painter.line(vec![point(area.x, y), point(area.right(), y)], Color::LINE.stroke(1.5));
    if let Some(last) = chips.iter().rposition(|chip| chip.fill != Fill::Missing) {
        painter.line(vec![center(key), center(last)], Color::MUTED.stroke(2.5));
    }
    for (index, chip) in chips.iter().enumerate() {
        let (at, label) = (center(index), painter.translate(&chip.label));
        if index == key {
            let corners = (0..4).map(|corner| at.orbit(8.0, f64::from(corner) / 4.0)).collect();
            painter.polygon(corners, Some(Color::INK.into()), None);
            let above = at.offset(0.0, -radius - 7.0);
            painter.fitted(above, Align::Center, step * 2.0, NAME_FONT, Color::INK, &label);
        } else {
            let color = painter.color(chip.hue, chip.tone);
            let (fill, stroke) = match chip.fill {
                Fill::Solid => (color, None),
                Fill::Lost => (Color::SURFACE, Some(Color::BAD.stroke(1.4).dashed())),
                _ => (Color::SURFACE, Some(Color::LINE.stroke(1.2))),
            };
            painter.circle(at, radius, Some(fill.into()), stroke);
            let font = if chip.fill == Fill::Missing { SMALL_FONT } else { bold(11.0) };
            painter.fitted(at, Align::Center, step - 2.0, font, text_color(color, chip.fill), &label);
            let (below, detail) = (at.offset(0.0, radius + 7.5), painter.translate(&chip.detail));
            painter.fitted(below, Align::Center, step - 0.5, SMALL_FONT, Color::MUTED, &detail);
        }
        let body = Rect::around(at, radius * 2.0, radius * 2.0);
        painter.taken.push(body);
        painter.anchor(&chip.id, body);
    }
    area.right()
}

/// Draws a circle for each response, and a line after those that are needed.
fn draw_quorum(painter: &mut Painter<'_>, chips: &[Chip], needed: usize, area: Rect) -> f64 {
    let step = (area.height * 0.75).min(38.0).min(area.width * 0.3 / chips.len().max(1) as f64);
    let y = area.center().y;
    for (index, chip) in chips.iter().enumerate() {
        let at = point(area.x + step * (index as f64 + 0.38), y);
        if chip.fill == Fill::Solid {
            painter.circle(at, step * 0.38, Some(Color::GOOD.into()), None);
            let check =
                [(-0.16, 0.0), (-0.05, 0.12), (0.16, -0.13)].map(|(dx, dy)| at.offset(dx * step, dy * step));
            painter.line(check.into(), Color::GOOD.contrast().stroke(1.8));
        } else {
            painter.circle(at, step * 0.38, None, Some(Color::LINE.stroke(1.2)));
        }
    }
    if needed > 0 {
        let x = area.x + step * (needed as f64 - 0.12);
        painter.line(vec![point(x, y - step * 0.55), point(x, y + step * 0.55)], Color::INK.stroke(2.0));
    }
    let width = step * chips.len() as f64;
    painter.taken.push(rect(area.x, y - step / 2.0, width, step));
    area.x + width
}

/// Draws the labeled writes in full, and as many of the others as leave room for the texts.
fn draw_backlog(painter: &mut Painter<'_>, chips: &[Chip], area: Rect, is_bright: bool) -> f64 {
    let height = (area.height - 8.0).min(32.0);
    let width =
        |painter: &Painter<'_>, chip: &Chip| painter.chip_width(chip, NAME_FONT).min(area.width * 0.55);
    let labeled: f64 =
        chips.iter().filter(|chip| !chip.label.is_empty()).map(|chip| width(painter, chip)).sum();
    let (mut x, mut room) = (area.x, area.width * 0.6 - labeled);
    for chip in chips {
        let width = if chip.label.is_empty() { TICK_WIDTH - TICK_GAP } else { width(painter, chip) };
        if chip.label.is_empty() {
            room -= TICK_WIDTH;
        }
        if room >= 0.0 || !chip.label.is_empty() {
            let body = rect(x, area.center().y - height / 2.0, width, height);
            painter.focus(is_bright || painter.is_subject(&chip.id));
            painter.fill(body, 3.0, painter.color(chip.hue, chip.tone).at(0.12));
            painter.chip(body, NAME_FONT, chip);
            x += width + TICK_GAP;
        }
    }
    x
}
