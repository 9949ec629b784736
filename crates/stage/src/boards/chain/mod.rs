//! Draws a chain board: a tree of blocks, with remarks beside the blocks that matter.
//!
//! A branch makes sense only next to its rivals, so the spotlight dims nothing here.

mod layout;
mod remarks;

use netsplit_sim::scene::{Board, Chain, Fill, Reorganization, Tone};

use super::Remarks;
use crate::geometry::{Point, Rect, point, rect, smoothstep};
use crate::metrics::bold;
use crate::painter::{Align, Painter};
use crate::shape::Color;
use layout::Layout;

/// The number of straight pieces in a curve.
const CURVE_STEPS: u32 = 10;
/// A shorter arrow has its label beside it.
const MIN_LABELED_WIDTH: f64 = 110.0;
const FOOTER_HEIGHT: f64 = 16.0;

pub(super) fn draw(painter: &mut Painter<'_>, board: &Board, area: Rect) -> Remarks {
    let Board::Chain(chain) = board else { return Remarks::default() };
    painter.dimmed = false;
    let layout = Layout::new(painter, chain, area);
    let links = draw_links(painter, chain, &layout);
    // A callout points at the first anchor with its id, which for a branch should be the newest block.
    for (block, place) in chain.blocks.iter().zip(&layout.places).rev() {
        let Some(place) = *place else { continue };
        painter.fill(place, 4.0, Color::SURFACE);
        painter.ringed_chip(place, bold(if place.height >= 30.0 { 13.5 } else { 11.5 }), &block.chip);
        block.ids.iter().for_each(|id| painter.anchor(id, place));
    }
    for (block, place) in chain.blocks.iter().zip(&layout.places) {
        let Some(place) = place else { continue };
        let at = point(place.center().x, place.bottom() + FOOTER_HEIGHT / 2.0 + 2.0);
        let (color, footer) = (painter.color(block.chip.hue, Tone::Normal), painter.translate(&block.footer));
        painter.text_at_first_fit(area, &[(at, Align::Center)], bold(11.5), color, &footer);
    }
    let first_remark = painter.shapes.len();
    let arrow = chain
        .reorganization
        .as_ref()
        .and_then(|switch| Some((switch, draw_arrow(painter, switch, &layout)?)));
    remarks::draw(painter, chain, &layout, arrow, area);
    painter.back_crossed_text(first_remark, &links, &[]);
    Remarks::default()
}

/// Joins each block to its nearest visible ancestor, and returns the lines. A dotted line skips blocks.
fn draw_links(painter: &mut Painter<'_>, chain: &Chain, layout: &Layout) -> Vec<Vec<Point>> {
    let mut links = Vec::new();
    for (block, place) in chain.blocks.iter().zip(&layout.places) {
        let mut ancestors = std::iter::successors(block.parent, |index| chain.blocks[*index].parent);
        let parent = ancestors.find_map(|index| Some((&chain.blocks[index], layout.places[index]?)));
        let (Some(place), Some((parent, parent_place))) = (place, parent) else { continue };
        let (from, to) =
            (point(parent_place.right(), parent_place.center().y), point(place.x, place.center().y));
        let curve = |step: u32| {
            let along = f64::from(step) / f64::from(CURVE_STEPS);
            point(from.mix(to, along).x, from.mix(to, smoothstep(along)).y)
        };
        let points: Vec<Point> = (0..=CURVE_STEPS).map(curve).collect();
        let stroke = painter.color(block.chip.hue, Tone::Normal).stroke(1.7);
        let stroke = if block.chip.fill == Fill::Pending { stroke.faded(0.55) } else { stroke };
        painter.line(points.clone(), if block.height > parent.height + 1 { stroke.dotted() } else { stroke });
        painter.key_lines.push([from, to]);
        links.push(points);
    }
    links
}

/// Draws the arrow of a reorganization, and returns the area of the stretch that gets its label.
fn draw_arrow(painter: &mut Painter<'_>, switch: &Reorganization, layout: &Layout) -> Option<Rect> {
    let (from, to) = ((*layout.places.get(switch.from)?)?, (*layout.places.get(switch.to)?)?);
    let down = (to.y - from.y).signum();
    let tip = to.center().offset(0.0, -down * (to.height / 2.0 + 3.0));
    let mut points = Vec::new();
    if tip.x > from.right() + 8.0 {
        let (start, corner) = (point(from.right() + 5.0, from.center().y), point(tip.x, from.center().y));
        let radius = (corner.x - start.x).min((tip.y - corner.y).abs() / 2.0);
        let (before, after) = (corner.offset(-radius, 0.0), corner.offset(0.0, down * radius));
        points.push(start);
        points.extend((0..=CURVE_STEPS).map(|step| {
            let along = f64::from(step) / f64::from(CURVE_STEPS);
            before.mix(corner, along).mix(corner.mix(after, along), along)
        }));
    } else {
        points.push(from.center().offset(0.0, down * (from.height / 2.0 + 3.0)));
    }
    let (start, last) = (points[0], points[points.len() - 1]);
    points.push(tip.step(last.direction(tip), -6.0, 0.0));
    painter.line(points, Color::INK.stroke(1.5).dashed());
    painter.arrowhead(last, tip, 8.0, Color::INK);
    let across = rect(start.x, start.y - 2.0, tip.x - start.x, 4.0);
    let upright = rect(tip.x - 4.0, start.y.min(tip.y), 8.0, (tip.y - start.y).abs());
    painter.taken.extend([across, upright]);
    let stretch = if across.width >= MIN_LABELED_WIDTH { across } else { upright };
    painter.anchor(&switch.id, stretch);
    Some(stretch)
}
