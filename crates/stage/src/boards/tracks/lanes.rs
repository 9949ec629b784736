//! Draws rows that are divided into lanes, such as a machine's cores. There may be thousands of bars.

use netsplit_sim::scene::{Fill, Span, Tone, Track, Tracks};

use crate::boards::axis::Axis;
use crate::boards::headers;
use crate::geometry::{Rect, point, rect};
use crate::glyphs::text_color;
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

const LABEL_FONT: Font = bold(11.0);
const MAX_LANE_HEIGHT: f64 = 30.0;
const NAME_HEIGHT: f64 = 13.0;
/// A smaller bar has no room for a cross.
const MIN_CROSS_SIZE: f64 = 7.0;
/// In a smaller bar, an outline would hide the fill.
const MIN_OUTLINED_SIZE: f64 = 4.0;

/// Everything that decides how a bar is painted.
#[derive(Clone, Copy, PartialEq)]
struct Style {
    color: Color,
    fill: Fill,
    is_bright: bool,
}

/// Draws all rows into `axis.plot`, with their names from `left` up to the plot.
pub(super) fn draw(painter: &mut Painter<'_>, tracks: &Tracks, axis: &Axis, left: f64) {
    let plot = axis.plot;
    let pitch = plot.height / tracks.rows.len().max(1) as f64;
    let lanes = f64::from(tracks.lanes);
    let lane_height = ((pitch - (pitch * 0.1).min(5.0)) / lanes).min(MAX_LANE_HEIGHT);
    let row_area = |index: usize| {
        let center = point(plot.center().x, plot.y + pitch * (index as f64 + 0.5));
        Rect::around(center, plot.width, lane_height * lanes)
    };
    draw_names(painter, tracks, left, &row_area);

    let mut bars: Vec<(&Span, Rect, Style)> = Vec::new();
    for (index, track) in tracks.rows.iter().enumerate() {
        let row = row_area(index);
        let mut extent: Option<Rect> = None;
        for span in track.spans.iter().filter(|span| span.to >= axis.from && span.from <= axis.to) {
            let (x, width) = (axis.x(span.from), axis.x(span.to) - axis.x(span.from));
            let gap = if tracks.lanes > 1 { (lane_height * 0.1).min(1.0) } else { 0.0 };
            let y = row.y + lane_height * f64::from(span.lane);
            let bar = rect(x, y, (width - (width * 0.12).min(1.5)).max(2.0), lane_height - gap);
            let (color, is_bright) =
                (painter.color(span.hue, span.tone), is_bright(painter, tracks, track, span));
            bars.push((span, bar, Style { color, fill: span.fill, is_bright }));
            painter.anchor(&span.id, bar);
            extent = Some(extent.map_or(bar, |extent| extent.union(bar)));
        }
        painter.anchor(&track.header.id, extent.unwrap_or(row));
        if lane_height < LABEL_FONT.size {
            painter.taken.extend(extent);
        }
    }
    draw_bars(painter, &bars);
    if lane_height >= LABEL_FONT.size {
        draw_labels(painter, &bars, plot);
    }
}

fn is_bright(painter: &Painter<'_>, tracks: &Tracks, track: &Track, span: &Span) -> bool {
    let middle = span.from.midpoint(span.to);
    let mut brackets = tracks.brackets.iter().filter(|bracket| (bracket.from..bracket.to).contains(&middle));
    !painter.may_dim
        || span.fill == Fill::Lost
        || span.tone == Tone::Bad
        || painter.is_subject(&span.id)
        || headers::is_subject(painter, &track.header)
        || brackets.any(|bracket| painter.is_subject(&bracket.id))
        || tracks.markers.iter().any(|marker| painter.is_subject(&marker.id))
}

/// Names as many rows as fit, beginning with those that are in the spotlight or have crashed.
fn draw_names(painter: &mut Painter<'_>, tracks: &Tracks, left: f64, row_area: &dyn Fn(usize) -> Rect) {
    painter.dimmed = false;
    for wants_important in [true, false] {
        for (index, Track { header, .. }) in tracks.rows.iter().enumerate() {
            let row = row_area(index);
            let area = rect(left, row.center().y - NAME_HEIGHT / 2.0, row.x - left, NAME_HEIGHT);
            let is_important = headers::is_subject(painter, header) || headers::is_crashed(painter, header);
            if is_important == wants_important && painter.is_free(area) {
                headers::draw_row(painter, header, area);
            }
        }
    }
}

/// Paints all bars of one style as one shape.
fn draw_bars(painter: &mut Painter<'_>, bars: &[(&Span, Rect, Style)]) {
    let mut batches: Vec<(Style, Vec<Rect>)> = Vec::new();
    for &(_, bar, mut style) in bars {
        let has_outline = matches!(style.fill, Fill::Tinted | Fill::Hatched | Fill::Partial(_));
        if has_outline && bar.height < MIN_OUTLINED_SIZE {
            style.fill = Fill::Faded;
        }
        match batches.iter_mut().find(|(other, _)| *other == style) {
            Some((_, batch)) => batch.push(bar),
            None => batches.push((style, vec![bar])),
        }
    }
    for (Style { color, fill, is_bright }, batch) in batches {
        painter.focus(is_bright);
        painter.cells(batch, color, fill);
    }
}

/// Writes each label inside its bar. One that marks something unusual may also go behind the bar.
fn draw_labels(painter: &mut Painter<'_>, bars: &[(&Span, Rect, Style)], plot: Rect) {
    let mut outside = Vec::new();
    for &(span, bar, Style { color, fill, is_bright }) in bars {
        painter.focus(is_bright);
        let label = if span.label.is_empty() { String::new() } else { painter.translate(&span.label) };
        let text = LABEL_FONT.shorten(&label, bar.width - 3.0);
        match text {
            Some(text) => painter.cell_text(bar.center(), LABEL_FONT, text_color(color, fill), fill, text),
            None if fill == Fill::Lost && bar.width >= MIN_CROSS_SIZE => {
                painter.cross(bar.center(), (bar.width * 0.25).min(3.5), Color::BAD);
            }
            None => {}
        }
        painter.taken.push(bar);
        if text.is_none() && span.tone != Tone::Normal {
            outside.push((bar, tone_color(span.tone, Color::INK), is_bright, label));
        }
    }
    for (bar, color, is_bright, label) in outside {
        painter.focus(is_bright);
        let place = (point(bar.right() + 5.0, bar.center().y), Align::Left);
        painter.text_at_first_fit(plot.grow(1.0), &[place], regular(LABEL_FONT.size), color, &label);
    }
}
