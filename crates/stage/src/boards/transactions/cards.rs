//! The cards of one row's versions, and the tags that name readers and locks.

use netsplit_sim::scene::transactions::{RowVersion, VersionRow};
use netsplit_sim::scene::{Chip, Fill};

use super::{COMPACT, Scale, elide};
use crate::geometry::{Point, Rect, point, rect};
use crate::metrics::{Font, bold};
use crate::painter::{Align, Painter};
use crate::shape::Color;

const TAG_FONT: Font = bold(11.0);
const TAG_HEIGHT: f64 = 16.0;
/// The space on either side of a tag that is on a card.
const TAG_MARGIN: f64 = 4.0;
/// A higher card also has room for its version's detail.
pub(super) const MAX_ONE_LINE_CARD: f64 = 30.0;
const MIN_CARD_WIDTH: f64 = 110.0;
const MEANING_GAP: f64 = 7.0;

/// The heights of a version's card, of the strip for its tag, and of the space below. Without a strip, the tag is on the card.
#[derive(Clone, Copy)]
pub(super) struct RowHeights {
    pub card: f64,
    pub tag: f64,
    pub gap: f64,
}

/// A version with its place and its translated texts.
pub(super) struct Card<'a> {
    pub area: Rect,
    version: &'a Chip,
    readers: &'a Chip,
    label: String,
    meaning: String,
    /// The width that the label and the meaning need.
    text_width: f64,
    /// The width that they can have. It leaves room for the short form of a tag on the card.
    text_room: f64,
}

/// Places as many versions as fit along the top of `area`. Those that nobody sees are dropped first.
pub(super) fn arrange<'a>(
    painter: &Painter<'_>,
    row: &'a VersionRow,
    area: Rect,
    heights: RowHeights,
    scale: Scale,
) -> Vec<Card<'a>> {
    let arrow = scale.margin * 2.0;
    let slots = (((area.width + arrow) / (MIN_CARD_WIDTH + arrow)) as usize).min(row.versions.len()).max(2);
    let mut versions: Vec<_> = row.versions.iter().enumerate().collect();
    while versions.len() > slots {
        versions.remove(
            versions
                .iter()
                .position(|(_, RowVersion { tag: readers, .. })| readers.label.is_empty())
                .unwrap_or(0),
        );
    }
    let pitch = (area.width + arrow) / slots as f64;
    let tag_room = |text: &str| {
        let is_on_card = heights.tag == 0.0 && !text.is_empty();
        if is_on_card { tag_width(&painter.translate(text)) + TAG_MARGIN * 2.0 } else { 2.0 }
    };
    let mut cards = Vec::new();
    for (slot, (index, RowVersion { value: version, tag: readers })) in versions.into_iter().enumerate() {
        let label = painter.translate(&version.label);
        let meaning = painter.translate(row.meanings.get(index).map_or("", String::as_str));
        let meaning_width =
            if meaning.is_empty() { 0.0 } else { MEANING_GAP + scale.small_font.width(&meaning) };
        let text_width = bold(scale.font.size).width(&label) + meaning_width;
        // A single version can grow into the place of a second one.
        let max_width = if row.versions.len() == 1 { area.width } else { pitch - arrow };
        let wanted_width = padding(scale) + text_width + tag_room(&readers.label) + TAG_MARGIN;
        let width = wanted_width.max(pitch - arrow).min(max_width);
        let text_room = width - padding(scale) - tag_room(&readers.detail);
        let area = rect(area.x + slot as f64 * pitch, area.y, width, heights.card);
        cards.push(Card { area, version, readers, label, meaning, text_width, text_room });
    }
    cards
}

fn padding(scale: Scale) -> f64 {
    scale.margin * 0.7
}

impl Card<'_> {
    pub(crate) fn is_crowded(&self) -> bool {
        self.text_width > self.text_room
    }

    /// Returns `a, b` for the label `a = 1, b = 'x'`.
    pub(crate) fn column_names(&self) -> String {
        let unquoted = self.label.split('\'').step_by(2).flat_map(|part| part.split(", "));
        unquoted.filter_map(|it| Some(it.split_once(" = ")?.0)).collect::<Vec<_>>().join(", ")
    }

    pub(crate) fn draw(&self, painter: &mut Painter<'_>, has_names: bool, heights: RowHeights, scale: Scale) {
        let (area, readers) = (self.area, self.readers);
        let text_end = self.draw_version(painter, has_names, scale);
        if heights.tag == 0.0 {
            let corner = point(text_end + TAG_MARGIN, area.y + 2.5);
            // The half pixel keeps a rounding error from dropping the tag.
            draw_tag(painter, readers, corner, area.right() - TAG_MARGIN - corner.x + 0.5);
            return;
        }
        let corner = point(area.x, area.bottom() + heights.tag - TAG_HEIGHT);
        if let Some(tag) = draw_tag(painter, readers, corner, area.width + scale.margin) {
            let tip = point(tag.x + 10.0, area.bottom());
            painter.arrowhead(tip.offset(0.0, 8.0), tip, 8.0, painter.color(readers.hue, readers.tone));
        }
    }

    /// Draws the card without its tag, and returns the right edge of its value.
    fn draw_version(&self, painter: &mut Painter<'_>, has_names: bool, scale: Scale) -> f64 {
        let (version, card) = (self.version, self.area);
        let color = painter.color(version.hue, version.tone);
        let (tint, border, ink) = match version.fill {
            Fill::Pending => (0.14, color.stroke(1.4).dashed(), Color::INK),
            Fill::Missing => (0.0, Color::LINE.stroke(1.0), Color::FAINT),
            _ => (0.1, color.stroke(1.2), Color::INK),
        };
        painter.panel(card, 6.0, color.at(tint), border);
        let inner = Rect { x: card.x + padding(scale), width: self.text_room, ..card };
        let rise = if card.height > MAX_ONE_LINE_CARD { card.height * 0.2 } else { 0.0 };
        let (at, font) = (point(inner.x, inner.center().y - rise), bold(scale.font.size));
        let label = if has_names { self.label.clone() } else { without_names(&self.label) };
        let value =
            painter.fitted(at, Align::Left, inner.width, font, ink, &elide(font, &label, inner.width));
        let x = value.map_or(inner.x, Rect::right) + MEANING_GAP;
        let value = painter
            .fitted(point(x, at.y), Align::Left, inner.right() - x, scale.small_font, ink, &self.meaning)
            .or(value);
        if let Some(value) = value
            && version.fill == Fill::Missing
        {
            painter.line(vec![at, point(value.right(), at.y)], ink.stroke(1.0));
        }
        if rise > 0.0 {
            let (detail, font) = (painter.translate(&version.detail), COMPACT.small_font);
            painter.fitted(at.offset(0.0, rise * 2.0), Align::Left, inner.width, font, Color::MUTED, &detail);
        }
        painter.taken.push(card);
        value.map_or(inner.x, Rect::right)
    }
}

/// Shortens `a = 1, b = 'x'` to `1, 'x'`.
fn without_names(equations: &str) -> String {
    let values = |(index, part): (usize, &str)| match index % 2 {
        0 => part.split(", ").filter_map(|it| it.rsplit(" = ").next()).collect::<Vec<_>>().join(", "),
        _ => part.to_owned(),
    };
    // Every second part is between quotes.
    equations.split('\'').enumerate().map(values).collect::<Vec<_>>().join("'")
}

pub(super) fn tag_width(text: &str) -> f64 {
    TAG_FONT.width(text) + 8.0
}

/// Draws a chip's label in a small box, or its detail if the label is too wide.
pub(super) fn draw_tag(
    painter: &mut Painter<'_>,
    chip: &Chip,
    corner: Point,
    max_width: f64,
) -> Option<Rect> {
    let texts = [&chip.label, &chip.detail].map(|text| painter.translate(text));
    let text = texts.iter().find(|text| !text.is_empty() && tag_width(text) <= max_width)?;
    let area = rect(corner.x, corner.y, tag_width(text), TAG_HEIGHT);
    let ink = painter.cells(vec![area], painter.color(chip.hue, chip.tone), chip.fill);
    painter.text(area.center(), Align::Center, TAG_FONT, ink, text);
    painter.taken.push(area);
    Some(area)
}
