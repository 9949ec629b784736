//! Draws a design's board: the circuit breakers and the gauges of the parts that a moment is about.

use netsplit_lab::stage::drawing::{Drawing, LABEL_SIZE, Paragraph};
use netsplit_lab::stage::{Color, Rect, bold, point, rect, regular};

use crate::build::design::map::board::{MAX_GAUGES, cell_count, cell_unit, unit_label};
use crate::build::design::mechanism::{Gauge, Mechanism};
use crate::build::design::status::Status;

/// The numbers of cells per row that are tried, until all gauges fit.
const ROW_LENGTHS: [u64; 5] = [20, 25, 34, 50, 100];
const MAX_CELL_PITCH: f64 = 30.0;
const LINE_HEIGHT: f64 = 14.0;

pub fn draw(drawing: &mut Drawing, area: Rect, status: &Status) {
    for (mechanism, area) in status.mechanisms.iter().zip(area.divide(status.mechanisms.len(), 1.4)) {
        drawing.boxes(&[area], 8.0, Some(Color::SURFACE.into()), Some(Color::LINE.stroke(1.0)));
        let (title, mut panel) = (status.design.parts[mechanism.part].label(), Drawing::default());
        for row_length in ROW_LENGTHS {
            panel = Drawing::default();
            if draw_panel(&mut panel, area.inset(8.0, 6.0), title, mechanism, row_length) {
                break;
            }
        }
        drawing.extend(panel.shapes());
    }
}

/// Draws the gauges that fit, and returns whether all of them did.
fn draw_panel(
    drawing: &mut Drawing,
    area: Rect,
    title: &str,
    mechanism: &Mechanism,
    row_length: u64,
) -> bool {
    let mut heading = vec![Paragraph::new(title, bold(13.0), Color::INK)];
    for breaker in &mechanism.breakers {
        heading.push(Paragraph::new(
            &breaker.label,
            bold(LABEL_SIZE),
            if breaker.is_open { Color::WARNING } else { Color::MUTED },
        ));
    }
    let mut y = area.y + drawing.paragraphs(area, &heading);
    for gauge in mechanism.gauges.iter().take(MAX_GAUGES) {
        let mut cells = Drawing::default();
        y = draw_gauge(&mut cells, Rect { y: y + 4.0, ..area }, gauge, row_length);
        if y > area.bottom() {
            return false;
        }
        drawing.extend(cells.shapes());
    }
    true
}

/// Draws a gauge from the top of an area, and returns its bottom.
fn draw_gauge(drawing: &mut Drawing, area: Rect, gauge: &Gauge, row_length: u64) -> f64 {
    let (font, unit) = (regular(LABEL_SIZE), cell_unit(gauge));
    let (mut x, mut y) = (
        area.x + drawing.label(point(area.x, area.y), bold(LABEL_SIZE), Color::INK, &gauge.title) + 8.0,
        area.y,
    );
    let keys = gauge.shares.iter().map(|share| (share.label.clone(), Some(share.tone)));
    for (label, tone) in keys.chain(unit_label(unit).map(|label| (label, None))) {
        let indent = tone.map_or(0.0, |_| 11.0);
        if x + indent + font.width(&label) > area.right() {
            (x, y) = (area.x, y + LINE_HEIGHT);
        }
        if let Some(tone) = tone {
            draw_cells(drawing, &[rect(x, y + 3.0, 7.5, 7.5)], tone);
        }
        x += indent + drawing.label(point(x + indent, y), font, Color::MUTED, &label) + 8.0;
    }
    let (top, pitch) = (y + LINE_HEIGHT + 2.0, (area.width / row_length as f64).min(MAX_CELL_PITCH));
    // Narrow cells become stripes.
    let row_pitch = pitch.max(7.0);
    let cell = |index: u64| {
        let (column, row) = ((index % row_length) as f64, (index / row_length) as f64);
        rect(area.x + column * pitch, top + row * row_pitch, pitch * 0.76, row_pitch * 0.76)
    };
    let mut count = 0;
    for share in &gauge.shares {
        let cells: Vec<Rect> = (count..count + cell_count(share, unit)).map(cell).collect();
        count += cells.len() as u64;
        draw_cells(drawing, &cells, share.tone);
    }
    top + count.div_ceil(row_length) as f64 * row_pitch
}

/// Draws cells in the colors that `build.css` has for the class `tone`. Those that it hatches are outlined.
fn draw_cells(drawing: &mut Drawing, cells: &[Rect], tone: &str) {
    let color = match tone.trim_end_matches(" other") {
        "good" => Color::GOOD,
        "waiting" => Color::ACCENT,
        "queued" => Color::WARNING,
        "bad" => Color::BAD,
        _ => Color::STRONG_LINE,
    };
    let (fill, width) = match tone {
        "idle" => (None, 0.5),
        _ if tone.ends_with(" other") => (None, 1.4),
        _ => (Some(color.into()), 0.5),
    };
    drawing.boxes(cells, 1.0, fill, Some(color.stroke(width)));
}
