//! Draws the first row of a key space as a ring.

use netsplit_sim::scene::{Fill, SpanForm, Tracks};

use crate::geometry::{Rect, rect};
use crate::metrics::bold;
use crate::painter::{Align, Painter};
use crate::shape::Color;

const MIN_DIAMETER: f64 = 76.0;
const MAX_DIAMETER: f64 = 250.0;

/// Draws the ring at the left of `area`, or at the top if the area is tall. Returns the remaining area.
pub(super) fn draw(painter: &mut Painter<'_>, tracks: &Tracks, area: Rect) -> Rect {
    let rows_height = super::tracks::needs(tracks).roomy_height;
    let (beside, above) = (area.height.min(area.width * 0.3), area.height - rows_height);
    let diameter = beside.max(above).min(MAX_DIAMETER).min(area.width);
    let track = match tracks.rows.first() {
        Some(track) if diameter >= MIN_DIAMETER => track,
        _ => return area,
    };
    let (slot, rest) = if above > beside {
        (Rect { height: diameter, ..area }, area.trim_top(diameter))
    } else {
        (rect(area.x, area.y, diameter, area.height), area.trim_left(diameter + 16.0))
    };
    let (center, band) = (slot.center(), (diameter * 0.085).max(8.0));
    let radius = diameter / 2.0 - band / 2.0 - 8.0;
    let length = tracks.to.saturating_sub(tracks.from).max(1) as f64;
    let turns = |position: u64| (position.saturating_sub(tracks.from) as f64 / length).min(1.0);

    painter.dimmed = false;
    for span in track.spans.iter().filter(|span| span.form != SpanForm::Point) {
        let (from, to) = (turns(span.from), turns(span.to));
        let gap = ((to - from) * 0.1).min(0.003);
        let stroke = painter.color(span.hue, span.tone).stroke(band);
        let stroke = match span.fill {
            Fill::Solid => stroke,
            Fill::Tinted | Fill::Faded => stroke.faded(0.55),
            Fill::Lost => Color::BAD.stroke(band).dotted(),
            Fill::Missing => Color::LINE.stroke(1.0),
            _ => stroke.dashed(),
        };
        painter.line(center.arc(radius, from + gap, to - gap), stroke);
        let (font, label) = (bold(11.0), painter.translate(&span.label));
        let at = center.orbit(radius - band / 2.0 - 11.0, (from + to) / 2.0);
        let fits = font.width(&label) <= 26.0 && (to - from) * radius >= 3.0;
        if fits && let Some((area, text)) = painter.find_place(slot, &[(at, Align::Center)], font, &label) {
            painter.text(area.center(), Align::Center, font, Color::INK, text);
        }
    }
    for marker in &tracks.markers {
        let tip = |distance: f64| center.orbit(radius + band / 2.0 + distance, turns(marker.at));
        painter.arrowhead(tip(9.0), tip(0.5), 7.5, Color::INK);
    }
    painter.taken.push(Rect::around(center, diameter - 8.0, diameter - 8.0));
    rest
}
