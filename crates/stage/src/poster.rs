//! A still picture that stands on its own, with the caption, counters, messages and legend that the page draws
//! separately.

use crate::bidi::is_right_to_left;
use crate::geometry::{Point, Rect, point, rect};
use crate::legend::{LegendItem, SWATCH_SIZE, legend};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::picture::{Options, Picture};
use crate::shape::{Color, Shape};
use crate::snapshot::{InFlight, Snapshot};
use crate::traffic::Traffic;

const MARGIN: f64 = 14.0;
const COUNTER_HEIGHT: f64 = 46.0;
const LEGEND_ROW_HEIGHT: f64 = 24.0;

/// A picture with a header above it and a legend below it.
#[derive(Clone, Debug)]
pub struct Poster {
    /// The total height. The width is the picture's.
    pub height: f64,
    /// Groups of shapes in drawing order, each with the offset at which it is drawn.
    pub layers: Vec<(Point, Vec<Shape>)>,
}

/// Draws some of the messages in flight on a still picture.
pub fn message_shapes(snapshot: &Snapshot, picture: &Picture, messages: &[InFlight]) -> Vec<Shape> {
    Traffic::default().shapes(snapshot, picture, messages, None)
}

/// Returns the [`legend`], followed by as many kinds of these messages as it has room for.
pub fn legend_with_messages(snapshot: &Snapshot, messages: &[InFlight]) -> Vec<LegendItem> {
    let spotlight = Default::default();
    let mut items = legend(snapshot);
    for (index, message) in messages.iter().enumerate() {
        let looks_the_same = |other: &InFlight| {
            other.name == message.name
                || (other.kind.role, other.kind.shape) == (message.kind.role, message.kind.shape)
        };
        if items.len() < crate::MAX_LEGEND_ITEMS && !messages[..index].iter().any(looks_the_same) {
            let mut painter = Painter::new(snapshot, &spotlight);
            painter.message(point(SWATCH_SIZE / 2.0, SWATCH_SIZE / 2.0), &message.kind);
            items.push(LegendItem { swatch: painter.shapes, label: message.name.clone() });
        }
    }
    items
}

impl Poster {
    /// Lays out a poster whose picture has the size in `options`. The caption may be empty.
    pub fn new(snapshot: &Snapshot, options: &Options, messages: &[InFlight], caption: &str) -> Self {
        let mut painter = Painter::new(snapshot, &options.spotlight);
        let top = draw_header(&mut painter, options.width, caption);
        let mut layers = vec![(point(0.0, 0.0), std::mem::take(&mut painter.shapes))];

        let picture = Picture::new(snapshot, options);
        let messages = if picture.is_board_only { &[] } else { messages };
        let in_flight = message_shapes(snapshot, &picture, messages);
        layers.push((point(0.0, top), [picture.map, in_flight, picture.board, picture.callout].concat()));

        let (font, mut at) = (regular(12.0), point(MARGIN, top + options.height + 6.0));
        for LegendItem { swatch, label } in legend_with_messages(snapshot, messages) {
            let width = SWATCH_SIZE + 5.0 + font.width(&label);
            if at.x + width > options.width - MARGIN {
                at = point(MARGIN, at.y + LEGEND_ROW_HEIGHT);
            }
            painter.shapes = swatch;
            let label_at = point(SWATCH_SIZE + 5.0, SWATCH_SIZE / 2.0);
            painter.text(label_at, Align::Left, font, Color::MUTED, &label);
            layers.push((at, std::mem::take(&mut painter.shapes)));
            at.x += width + 16.0;
        }
        Self { height: at.y + LEGEND_ROW_HEIGHT, layers }
    }
}

/// Draws the caption and the counters, side by side if there is room. Returns the header's height.
fn draw_header(painter: &mut Painter<'_>, width: f64, caption: &str) -> f64 {
    let is_wide = width >= 900.0;
    let counters_width = if is_wide { 440.0 } else { width - MARGIN * 2.0 };
    let font = bold(if is_wide { 19.0 } else { 14.0 });
    let mut y = 10.0;
    let caption_width = width - MARGIN * 2.0 - if is_wide { counters_width + 20.0 } else { 0.0 };
    let (indent, align) =
        if is_right_to_left(caption) { (caption_width, Align::Right) } else { (0.0, Align::Left) };
    for line in font.wrap(caption, caption_width) {
        painter.text(point(MARGIN + indent, y + font.size * 0.65), align, font, Color::INK, &line);
        y += font.size * 1.3;
    }
    let top = if is_wide { 10.0 } else { y + 2.0 };
    let counters = rect(width - MARGIN - counters_width, top, counters_width, COUNTER_HEIGHT);
    draw_counters(painter, counters);
    y.max(counters.bottom()) + 6.0
}

fn draw_counters(painter: &mut Painter<'_>, area: Rect) {
    let counters = &painter.snapshot.scene.counters;
    let width = area.width / counters.len().max(1) as f64;
    for (index, counter) in counters.iter().enumerate() {
        let at = point(area.x + width * index as f64, area.y + 7.0);
        let [label, value, unit] =
            [&counter.label, &counter.value, &counter.unit].map(|text| painter.translate(text));
        painter.fitted(at, Align::Left, width - 4.0, regular(11.5), Color::MUTED, &label);
        let color = tone_color(counter.tone, Color::INK);
        let value = painter.text(at.offset(0.0, 23.0), Align::Left, bold(21.0), color, &value);
        let unit_at = point(value.right() + 4.0, at.y + 26.0);
        painter.fitted(
            unit_at,
            Align::Left,
            at.x + width - unit_at.x - 4.0,
            regular(11.5),
            Color::MUTED,
            &unit,
        );
    }
}
