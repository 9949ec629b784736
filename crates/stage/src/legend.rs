//! The legend: the system's samples for its board, and the symbols that are currently on the map.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::scene::{Board, Chip, Fill, FlowKind, Layout, Tone};
use netsplit_sim::text;

use crate::drawing::Drawing;
use crate::geometry::{Rect, point};
use crate::metrics::{bold, regular};
use crate::painter::Painter;
use crate::picture::Spotlight;
use crate::shape::{Color, Shape};
use crate::snapshot::{Actor, LinkState, Snapshot, Status};

/// The width and height of a legend item's sample.
pub const SWATCH_SIZE: f64 = 18.0;
/// The most entries that a legend has, including those for messages.
pub const MAX_LEGEND_ITEMS: usize = 6;

#[derive(Clone, Debug, PartialEq)]
pub struct LegendItem {
    /// The sample, drawn in a square of [`SWATCH_SIZE`] at the origin.
    pub swatch: Vec<Shape>,
    /// The translated explanation.
    pub label: String,
}

impl LegendItem {
    /// Creates an entry whose sample is what `draw` draws.
    pub fn new(label: String, draw: &dyn Fn(&mut Drawing)) -> Self {
        let mut drawing = Drawing::default();
        draw(&mut drawing);
        Self { swatch: drawing.shapes().to_vec(), label }
    }
}

impl Drawing {
    /// Draws a legend on one line, as large as it fits, but at most at `max_scale`.
    pub fn legend(&mut self, mut area: Rect, items: &[LegendItem], max_scale: f64) {
        let font = regular(12.0);
        let pitch = |item: &LegendItem| SWATCH_SIZE + font.width(&item.label) + 20.0;
        let scale = (area.width / items.iter().map(pitch).sum::<f64>()).min(max_scale);
        for item in items {
            self.scaled(area, scale, &mut |drawing, _| {
                drawing.extend(&item.swatch);
                drawing.label(point(SWATCH_SIZE + 5.0, 2.0), font, Color::MUTED, &item.label);
            });
            area.x += pitch(item) * scale;
        }
    }
}

/// Returns the legend, most important entries first. It does not cover messages, or the states that the map has in
/// words.
pub fn legend(snapshot: &Snapshot) -> Vec<LegendItem> {
    let spotlight = Spotlight::default();
    let center = point(SWATCH_SIZE / 2.0, SWATCH_SIZE / 2.0);
    let across = vec![point(0.0, center.y), point(SWATCH_SIZE, center.y)];
    let mut items = Vec::new();
    if let Some(Board::SpaceTime(diagram)) = &snapshot.scene.board {
        on_demand!(
            part::BOARD_SPACE_TIME,
            crate::boards::space_time::add_samples(snapshot, diagram, &mut items)
        );
    }
    let mut add = |is_shown: bool, label: &str, draw: &dyn Fn(&mut Painter<'_>)| {
        if is_shown {
            let mut painter = Painter::new(snapshot, &spotlight);
            draw(&mut painter);
            items.push(LegendItem { swatch: painter.shapes, label: snapshot.text(label) });
        }
    };
    let has_rings = matches!(snapshot.scene.board, Some(Board::Inventory(_) | Board::Chain(_)));
    for chip in &snapshot.scene.legend {
        let sample = Chip::new("").hue(chip.hue).fill(chip.fill).tone(chip.tone);
        add(true, &chip.label, &|painter| {
            let area = Rect::around(center, 14.0, 14.0);
            if let Some(ring) = snapshot.ring_overlay() {
                on_demand!(part::BOARD_OVERLAY, crate::map::overlay::draw_sample(painter, ring, chip, area));
            } else if has_rings {
                painter.ringed_chip(area, bold(11.0), &sample);
            } else if chip.fill == Fill::Hatched && chip.tone == Tone::Bad {
                // A chip would get a cross, which hides the hatching and stands for something lost.
                painter.cells(vec![area], Color::BAD, chip.fill);
            } else {
                painter.chip(area, bold(11.0), &sample);
            }
        });
    }
    let has_map = snapshot.scene.layout != Layout::BoardOnly;
    let has_one_way_cut = snapshot.links.iter().any(|link| link.state == LinkState::OneWayCut);
    add(has_map && has_one_way_cut, &text!("scene-legend-one-way"), &|painter| {
        painter.arrow(vec![across[0], center.offset(1.0, 0.0)], 1.4, Color::BAD);
        painter.cross(center.offset(5.0, 0.0), 3.0, Color::BAD);
    });
    add(!snapshot.partitions.is_empty(), &text!("scene-partition"), &|painter| {
        painter.zigzag_symbol(center, 1.0);
    });
    let crown_label = snapshot.scene.crown_label.unwrap_or("scene-legend-leader");
    add(has_map && snapshot.actors.iter().any(Actor::has_crown), &text!(crown_label), &|painter| {
        painter.crown(center, 0.65, Color::MUTED, false);
    });
    let has_flow = |kind: FlowKind| snapshot.scene.flows.iter().any(|flow| flow.kind == kind);
    add(has_map && has_flow(FlowKind::Pipe), &text!("scene-legend-pipe"), &|painter| {
        painter.line(across.clone(), Color::MUTED.stroke(10.0).faded(0.25));
        painter.line(vec![center.offset(-5.0, 0.0), center.offset(5.0, 0.0)], Color::MUTED.stroke(5.0));
    });
    let has_dead_link =
        snapshot.links.iter().any(|link| matches!(link.state, LinkState::Cut | LinkState::Losing));
    let has_stopped_line = has_dead_link || has_flow(FlowKind::Stopped);
    add(has_map && has_stopped_line, &text!("scene-legend-stopped"), &|painter| {
        painter.line(across.clone(), Color::STRONG_LINE.stroke(1.4).dotted());
    });
    let timed = snapshot.actors.iter().find(|actor| actor.timer.is_some() && actor.status == Status::Up);
    if let Some(actor) = timed {
        add(has_map && snapshot.scene.machines.is_empty(), &text!("scene-legend-timer"), &|painter| {
            painter.line(center.arc(7.0, 0.0, 0.7), actor.timer_stroke());
        });
    }
    items.truncate(MAX_LEGEND_ITEMS);
    items
}
