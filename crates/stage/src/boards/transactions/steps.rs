//! The statements of a transcript, each on a card below its session.

use std::ops::Range;

use netsplit_sim::scene::Tone;
use netsplit_sim::scene::transactions::{Page, Step, Transcript};

use super::{Scale, wrap};
use crate::geometry::{Rect, point};
use crate::glyphs::ICON_WIDTH;
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

/// The width of the steps' numbers.
const GUTTER: f64 = 30.0;
const COLUMN_GAP: f64 = 8.0;
/// In a narrower column, a card that would need many lines reaches into the next column instead.
const MIN_COLUMN_WIDTH: f64 = 150.0;
const WIDE_CARD_WIDTH: f64 = 270.0;
/// The most lines of a statement, and of its result.
const MAX_LINES: usize = 3;
const CARD_GAP: f64 = 4.0;
const PADDING: f64 = 8.0;
/// The height of the line between the past and the future.
const NOW_HEIGHT: f64 = 10.0;

/// The horizontal places of the sessions.
pub(super) struct Columns {
    area: Rect,
    count: f64,
}

impl Columns {
    pub(crate) fn new(area: Rect, count: usize) -> Self {
        Self { area: area.trim_left(GUTTER), count: count.max(1) as f64 }
    }

    pub(crate) fn header(&self, session: usize) -> Rect {
        self.spread(session, (self.area.width + COLUMN_GAP) / self.count - COLUMN_GAP)
    }

    fn widest_card(&self, session: usize) -> Rect {
        let header = self.header(session);
        if header.width >= MIN_COLUMN_WIDTH {
            header
        } else {
            self.spread(session, WIDE_CARD_WIDTH.min(self.area.width * 0.8))
        }
    }

    fn spread(&self, session: usize, width: f64) -> Rect {
        let x = self.area.x + (self.area.width - width) * session as f64 / (self.count - 1.0).max(1.0);
        Rect { x, width, ..self.area }
    }
}

/// A step with its lines of text and its place.
struct Card<'a> {
    step: &'a Step,
    color: Color,
    statement: Vec<String>,
    result: Vec<String>,
    remark: String,
    /// Whether the result is on the statement's line.
    is_inline: bool,
    /// The index of the line that ends with the remark.
    remark_line: usize,
    area: Rect,
}

impl<'a> Card<'a> {
    fn new(
        painter: &Painter<'_>,
        transcript: &Transcript,
        step: &'a Step,
        column: Rect,
        scale: Scale,
    ) -> Self {
        let (width, Scale { code_font, small_font, .. }) = (column.width - PADDING * 2.0, scale);
        let [result, remark] = [&step.result.text, &step.remark].map(|text| painter.translate(text));
        let one_line = code_font.width(&step.statement) + PADDING + ICON_WIDTH + small_font.width(&result);
        let is_inline = one_line <= width && remark.is_empty();
        let statement = code_font.wrap(&step.statement, width, MAX_LINES);
        let result = wrap(small_font, &result, width - ICON_WIDTH, MAX_LINES);
        let mut line_widths: Vec<f64> = statement.iter().map(|line| code_font.width(line)).collect();
        line_widths.extend(result.iter().map(|line| ICON_WIDTH + small_font.width(line)));
        let has_room = |used: &f64| remark.is_empty() || used + PADDING + small_font.width(&remark) <= width;
        let remark_line = line_widths.iter().rposition(has_room).unwrap_or(line_widths.len());
        let lines = if is_inline { 1 } else { line_widths.len().max(remark_line + 1) };
        let area = Rect { height: (lines as f64 + 0.45) * scale.line_height, ..column };
        let hue = transcript.sessions.get(step.session).map_or(0, |session| session.hue);
        Self {
            step,
            color: painter.color(hue, Tone::Normal),
            statement,
            result,
            remark,
            is_inline,
            remark_line,
            area,
        }
    }

    fn draw_frame(&self, painter: &mut Painter<'_>) {
        let (step, area) = (self.step, self.area);
        let width = if painter.is_subject(&step.id) { 2.2 } else { 1.1 };
        let (tint, border) = match step.result.tone {
            _ if step.is_upcoming => (0.0, self.color.stroke(1.0).faded(0.45).dashed()),
            Tone::Waiting => (0.06, Color::WARNING.stroke(width).dashed()),
            Tone::Bad => (0.06, Color::BAD.stroke(width)),
            _ if step.is_write => (0.16, self.color.stroke(width)),
            _ => (0.06, self.color.stroke(width).faded(0.45)),
        };
        painter.fill(area, 5.0, Color::SURFACE);
        painter.panel(area, 5.0, self.color.at(tint), border);
        painter.anchor(&step.id, area);
    }

    fn draw_text(&self, painter: &mut Painter<'_>, scale: Scale) {
        let (step, inner) = (self.step, self.area.inset(PADDING, 0.0));
        let first = point(inner.x, inner.y + scale.line_height * 0.725);
        let mut at = first;
        for line in &self.statement {
            scale.code_font.draw(painter, at, if step.is_upcoming { Color::FAINT } else { Color::INK }, line);
            at.y += scale.line_height;
        }
        if let Some(line) = self.result.first() {
            if self.is_inline {
                at = point(inner.right() - scale.small_font.width(line) - ICON_WIDTH, first.y);
            }
            painter.tone_icon(at.offset(5.5, 0.0), step.result.tone);
        }
        let color = if step.result.tone == Tone::Good {
            Color::MUTED
        } else {
            tone_color(step.result.tone, Color::MUTED)
        };
        for line in &self.result {
            painter.text(at.offset(ICON_WIDTH, 0.0), Align::Left, scale.small_font, color, line);
            at.y += scale.line_height;
        }
        let at = point(inner.right(), first.y + self.remark_line as f64 * scale.line_height);
        painter.fitted(at, Align::Right, inner.width, scale.small_font, self.color, &self.remark);
        painter.taken.push(self.area);
    }
}

/// Draws the steps that fit, and returns their numbers.
pub(super) fn draw(
    painter: &mut Painter<'_>,
    transcript: &Transcript,
    area: Rect,
    scale: Scale,
) -> Range<usize> {
    if transcript.steps.is_empty() {
        let text = painter.translate(&transcript.placeholder);
        painter.fitted(area.center(), Align::Center, area.width, scale.font, Color::MUTED, &text);
        return 1..1;
    }
    let columns = Columns::new(area, transcript.sessions.len());
    let cards = arrange(painter, transcript, area, scale);
    draw_open_transactions(painter, &cards, &columns);
    for (index, card) in cards.iter().enumerate() {
        card.draw_frame(painter);
        card.draw_text(painter, scale);
        let at = point(area.x + GUTTER / 2.0 - 3.0, card.area.y + scale.line_height * 0.725);
        painter.text(at, Align::Center, regular(11.0), Color::FAINT, &card.step.number.to_string());
        if index > 0 && card.step.is_upcoming && !cards[index - 1].step.is_upcoming {
            let at = point(area.x, card.area.y - (NOW_HEIGHT + CARD_GAP) / 2.0);
            let label = painter.translate(&transcript.now_label);
            let label = painter.text(at, Align::Left, bold(11.0), Color::INK, &label);
            let line = [point(label.right() + 4.0, at.y), point(area.right(), at.y)];
            painter.line(line.into(), Color::INK.stroke(1.5));
            painter.key_lines.push(line);
        }
    }
    // A card that is too high for the area must not keep the user from paging past it.
    let first = cards.first().map_or(&transcript.steps[focus(painter, transcript)], |card| card.step).number;
    first..first + cards.len().max(1)
}

/// Returns the index of the step that must be visible: the end of the user's page, the subject, or the latest one.
fn focus(painter: &Painter<'_>, transcript: &Transcript) -> usize {
    let is_wanted = |step: &Step| match transcript.page {
        Some(page) => step.number == page.number,
        None => painter.spotlight.subjects.first() == Some(&step.id),
    };
    let steps = &transcript.steps;
    steps.iter().position(is_wanted).or(steps.iter().rposition(|step| !step.is_upcoming)).unwrap_or(0)
}

/// Returns the cards that fit, in their places.
fn arrange<'a>(painter: &Painter<'_>, transcript: &'a Transcript, area: Rect, scale: Scale) -> Vec<Card<'a>> {
    let (steps, columns) = (&transcript.steps, Columns::new(area, transcript.sessions.len()));
    let card = |index: usize| {
        let step = &steps[index];
        let card = Card::new(painter, transcript, step, columns.header(step.session), scale);
        if card.statement.len().max(card.result.len()) < MAX_LINES {
            card
        } else {
            Card::new(painter, transcript, step, columns.widest_card(step.session), scale)
        }
    };
    let past = steps.iter().take_while(|step| !step.is_upcoming).count();
    let height = |index| card(index).area.height + CARD_GAP + if index == past { NOW_HEIGHT } else { 0.0 };
    let mut bottom = area.y;
    let place = |index| {
        let mut card = card(index);
        bottom += height(index);
        card.area.y = bottom - CARD_GAP - card.area.height;
        card
    };
    window(steps.len(), past, focus(painter, transcript), transcript.page, area.height + CARD_GAP, &height)
        .map(place)
        .collect()
}

/// Chooses the steps that fit into `room`: from `focus` to the present, a few before it, the next one, and then the rest.
/// A page grows from `focus` in its own direction first.
fn window(
    count: usize,
    past: usize,
    focus: usize,
    page: Option<Page>,
    mut room: f64,
    height: &dyn Fn(usize) -> f64,
) -> Range<usize> {
    let mut range = focus..focus;
    let preferred = match page {
        Some(page) if page.is_forward => (focus, count),
        Some(_) => (0, focus + 1),
        None => (focus.saturating_sub(3), past.max(focus + 1)),
    };
    for (start, end) in [preferred, (0, past + 1), (0, count)] {
        while range.end < end.min(count) && height(range.end) <= room {
            room -= height(range.end);
            range.end += 1;
        }
        while !range.is_empty() && range.start > start && height(range.start - 1) <= room {
            range.start -= 1;
            room -= height(range.start);
        }
    }
    range
}

/// Connects the statements of each transaction. The line of one that is still open ends at the present.
fn draw_open_transactions(painter: &mut Painter<'_>, cards: &[Card<'_>], columns: &Columns) {
    let past = &cards[..cards.iter().take_while(|card| !card.step.is_upcoming).count()];
    let present = past.last().map_or(0.0, |card| card.area.bottom() + CARD_GAP);
    for (index, card) in past.iter().enumerate().filter(|(_, card)| card.step.leaves_open) {
        let next = past[index + 1..].iter().find(|next| next.step.session == card.step.session);
        let header = columns.header(card.step.session);
        // If cards are wider than their columns, only the outer edges are free.
        let x = if columns.widest_card(card.step.session).x < header.x - 1.0 {
            header.right() - 14.0
        } else {
            header.x + 14.0
        };
        let ends = [card.area.bottom(), next.map_or(present, |next| next.area.y)];
        painter.line(ends.map(|y| point(x, y)).into(), card.color.stroke(1.5).faded(0.6));
    }
}

#[cfg(test)]
mod tests {
    use super::window;

    #[test]
    fn a_long_script_shows_the_present_or_the_subject() {
        let window = |past, focus, room| window(100, past, focus, None, room, &|_| 1.0);
        assert_eq!(window(0, 0, 8.0), 0..8);
        assert_eq!(window(50, 49, 8.0), 43..51);
        assert_eq!(window(50, 49, 3.0), 47..50);
        assert_eq!(window(50, 10, 3.0), 10..13);
        assert_eq!(window(100, 99, 8.0), 92..100);
    }
}
