//! The legend: the system's samples for its board, and the symbols that are currently on the map.

use netsplit_sim::scene::{Board, Chip, Fill, FlowKind, Tone};
use netsplit_sim::text;
use netsplit_sim::view::Mark;

use crate::geometry::{Rect, point};
use crate::metrics::bold;
use crate::painter::Painter;
use crate::picture::Spotlight;
use crate::shape::{Color, Shape};
use crate::snapshot::{LinkState, Snapshot, Status};

/// The width and height of a legend item's sample.
pub const SWATCH_SIZE: f64 = 18.0;

/// One entry of the legend.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct LegendItem {
    /// The sample, drawn in a square of [`SWATCH_SIZE`] at the origin.
    pub swatch: Vec<Shape>,
    /// The translated explanation.
    pub label: String,
}

/// Returns the legend, most important entries first. It does not cover messages.
#[must_use]
pub fn legend(snapshot: &Snapshot) -> Vec<LegendItem> {
    let spotlight = Spotlight::default();
    let center = point(SWATCH_SIZE / 2.0, SWATCH_SIZE / 2.0);
    let across = vec![point(0.0, center.y), point(SWATCH_SIZE, center.y)];
    let mut items = Vec::new();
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
            if has_rings {
                painter.ringed_chip(area, bold(11.0), &sample);
            } else if chip.fill == Fill::Hatched && chip.tone == Tone::Bad {
                // A chip would get a cross, which hides the hatching and stands for something lost.
                painter.cells(vec![area], Color::BAD, chip.fill);
            } else {
                painter.chip(area, bold(11.0), &sample);
            }
        });
    }
    for (mark, id) in
        [(Mark::Leader, "scene-legend-leader"), (Mark::LeaderInDoubt, "scene-legend-doubtful-leader")]
    {
        let is_shown = snapshot.actors.iter().any(|actor| actor.has_crown() && actor.mark == mark);
        add(is_shown, &text!(id), &|painter| {
            painter.crown(center, 0.65, Color::MUTED, mark == Mark::LeaderInDoubt)
        });
    }
    let has_status = |status: Status| snapshot.actors.iter().any(|actor| actor.status == status);
    add(has_status(Status::Crashed), &text!("scene-legend-crashed"), &|painter| {
        painter.circle(center, 7.0, None, Some(Color::BAD.stroke(1.3)));
        painter.cross(center, 3.0, Color::BAD);
    });
    add(has_status(Status::Paused), &text!("scene-legend-paused"), &|painter| {
        painter.circle(center, 7.0, None, Some(Color::BAD.stroke(1.3)));
        painter.pause_bars(center, 3.4, Color::BAD);
    });
    let has_flow = |kind: FlowKind| snapshot.scene.flows.iter().any(|flow| flow.kind == kind);
    add(has_flow(FlowKind::Pipe), &text!("scene-legend-pipe"), &|painter| {
        painter.line(across.clone(), Color::MUTED.stroke(10.0).faded(0.25));
        painter.line(vec![center.offset(-5.0, 0.0), center.offset(5.0, 0.0)], Color::MUTED.stroke(5.0));
    });
    let has_dead_link =
        snapshot.links.iter().any(|link| matches!(link.state, LinkState::Cut | LinkState::Losing));
    add(has_dead_link || has_flow(FlowKind::Stopped), &text!("scene-legend-stopped"), &|painter| {
        painter.line(across.clone(), Color::STRONG_LINE.stroke(1.4).dotted());
    });
    add(!snapshot.partitions.is_empty(), &text!("scene-partition"), &|painter| {
        let corners =
            (0..5).map(|index| point(1.0 + f64::from(index) * 4.0, 12.5 - f64::from(index % 2) * 7.0));
        painter.line(corners.collect(), Color::BAD.stroke(1.8));
    });
    let has_timer = snapshot.actors.iter().any(|actor| actor.timer.is_some() && actor.status == Status::Up);
    add(has_timer && snapshot.scene.machines.is_empty(), &text!("scene-legend-timer"), &|painter| {
        painter.line(center.arc(7.0, 0.0, 0.7), Color::STRONG_LINE.stroke(2.0));
    });
    items
}
