//! Draws the ring with its nodes and keys. The solution shades the range that moves.

use netsplit_lab::stage::{Align, Color, Point, Rect, Stroke, bold, point, regular};

use super::{Handover, Node, RING_SIZE, distance};
use crate::canvas::{Canvas, Emphasis, Illustration, SMALL, Swatch, View};
use crate::kinds::Case;

/// The space around the ring for the positions, and the radii of a node and a key, all before zooming.
const MARGIN: f64 = 35.0;
const NODE_RADIUS: f64 = 14.0;
const KEY_RADIUS: f64 = 6.5;
const LEGEND_WIDTH: f64 = 170.0;

/// The ring's place in the picture.
#[derive(Clone, Copy)]
struct Layout {
    center: Point,
    radius: f64,
    /// The factor by which symbols and labels are enlarged.
    zoom: f64,
}

impl Layout {
    /// Returns the point at a position, this far outside the ring.
    fn at(&self, position: u32, outside: f64) -> Point {
        self.center.orbit(self.radius + outside * self.zoom, turns(position))
    }
}

fn turns(position: u32) -> f64 {
    f64::from(position) / f64::from(RING_SIZE)
}

pub(super) fn draw(handover: &Handover, view: &View<'_>) -> Illustration {
    let mut canvas = Canvas::new(view);
    let (radius, zoom) =
        if view.is_wide() { (185.0, 1.4) } else { (if view.is_print { 89.0 } else { 93.0 }, 1.0) };
    let size = 2.0 * (radius + MARGIN * zoom);
    let has_side_legend = view.width >= size + LEGEND_WIDTH;
    let ring_width = if has_side_legend { view.width - LEGEND_WIDTH } else { view.width };
    let layout = Layout { center: point(ring_width / 2.0, size / 2.0), radius, zoom };

    draw_ring(&mut canvas, handover, view, &layout);
    for node in &handover.ring.nodes {
        draw_node(&mut canvas, handover, view, &layout, *node);
    }
    for key in &handover.ring.keys {
        draw_key(&mut canvas, handover, view, &layout, *key);
    }
    let side = has_side_legend.then(|| layout.center.offset(size / 2.0 + 22.0, -24.0));
    let bottom = draw_legend(&mut canvas, handover, view, side, size);
    canvas.finish(bottom)
}

fn draw_ring(canvas: &mut Canvas, handover: &Handover, view: &View<'_>, layout: &Layout) {
    let (Layout { center, radius, zoom }, ring) = (*layout, &handover.ring);
    if view.is_solved() {
        let start = ring.neighbors()[0].position;
        let end = start + distance(start, ring.subject.position);
        let range = center.arc(radius, turns(start), turns(end));
        canvas.drawing.lines(vec![range], Color::LINE.stroke(18.0 * zoom));
    }
    canvas.outline(Rect::around(center, 2.0 * radius, 2.0 * radius), radius, Color::MUTED.stroke(1.2));
    let font = regular(12.0 * zoom);
    canvas.line(layout.at(0, 0.0), layout.at(0, -10.0), Color::MUTED.stroke(1.2));
    canvas.centered(layout.at(0, -19.0), font, Color::MUTED, "0");

    let (arrow_radius, stroke) = (radius * 0.5, Color::MUTED.stroke(1.2));
    canvas.drawing.lines(vec![center.arc(arrow_radius, -0.1, 0.07)], stroke);
    canvas.arrow(center.orbit(arrow_radius, 0.07), center.orbit(arrow_radius, 0.11), 0.0, stroke);
    canvas.centered(center.offset(0.0, -12.0 * zoom), font, Color::MUTED, &handover.say("positions"));
    canvas.centered(center.offset(0.0, 4.0 * zoom), font, Color::MUTED, &handover.say("extent"));
    if view.is_solved() {
        let text = handover.say("callout");
        canvas.pill(Canvas::pill_around(center.offset(0.0, 32.0 * zoom), &text), Emphasis::Solid, &text);
    }
}

fn wrong_stroke() -> Stroke {
    Color::BAD.stroke(1.8).dashed()
}

fn draw_node(canvas: &mut Canvas, handover: &Handover, view: &View<'_>, layout: &Layout, node: Node) {
    let (name, at, radius) = (node.name(), layout.at(node.position, 0.0), NODE_RADIUS * layout.zoom);
    let (is_subject, is_chosen) = (node == handover.ring.subject, view.answer.has("node", &name));
    let is_marked = if view.is_solved() { node == handover.partner } else { is_chosen };
    let (fill, ink) = if is_marked { (Color::INK, Color::INVERSE) } else { (Color::STAGE, Color::INK) };
    let stroke = if is_subject { Color::INK.stroke(1.6).dashed() } else { Color::INK.stroke(1.3) };
    canvas.drawing.circle(at, radius, fill, stroke);
    if is_chosen && !is_marked {
        canvas.outline(Rect::around(at, 2.0 * radius, 2.0 * radius).grow(3.5), 99.0, wrong_stroke());
    }
    canvas.centered(at, bold(12.0 * layout.zoom), ink, &name);
    let position = node.position.to_string();
    canvas.centered(layout.at(node.position, 27.0), regular(12.0 * layout.zoom), Color::MUTED, &position);
    if !is_subject {
        canvas.target("node", &name, Rect::around(at, 2.0 * radius, 2.0 * radius).grow(4.0));
    }
}

fn draw_key(canvas: &mut Canvas, handover: &Handover, view: &View<'_>, layout: &Layout, key: u32) {
    let (name, at, zoom) = (key.to_string(), layout.at(key, 0.0), layout.zoom);
    let is_chosen = view.answer.has("keys", &name);
    let is_marked = if view.is_solved() { handover.moved_keys.contains(&key) } else { is_chosen };
    if is_chosen && !(view.is_solved() && is_marked) {
        let stroke = if is_marked { Color::INK.stroke(2.0) } else { wrong_stroke() };
        canvas.drawing.circle(at, 10.5 * zoom, Color::STAGE, stroke);
    }
    draw_diamond(canvas, at, KEY_RADIUS * zoom, is_marked || !view.is_solved());
    let font = if is_marked { bold(13.0 * zoom) } else { regular(13.0 * zoom) };
    canvas.centered(layout.at(key, 22.0), font, Color::INK, &name);
    canvas.target("keys", &name, Rect::around(layout.at(key, 10.0), 36.0 * zoom, 36.0 * zoom));
}

fn draw_diamond(canvas: &mut Canvas, at: Point, radius: f64, is_solid: bool) {
    canvas.diamond(at, radius, Color::INK);
    if !is_solid {
        canvas.diamond(at, radius - 1.8, Color::STAGE);
    }
}

/// Draws the legend as a column at `side`, or else below the ring, and returns the picture's bottom.
fn draw_legend(
    canvas: &mut Canvas,
    handover: &Handover,
    view: &View<'_>,
    side: Option<Point>,
    top: f64,
) -> f64 {
    let stroke = Color::INK.stroke(1.3);
    let node = |canvas: &mut Canvas, at| canvas.drawing.circle(at, 7.0, Color::STAGE, stroke);
    let subject = |canvas: &mut Canvas, at| canvas.drawing.circle(at, 7.0, Color::STAGE, stroke.dashed());
    let wrong = |canvas: &mut Canvas, at| canvas.drawing.circle(at, 7.0, Color::STAGE, wrong_stroke());
    let solid = |canvas: &mut Canvas, at| draw_diamond(canvas, at, KEY_RADIUS, true);
    let hollow = |canvas: &mut Canvas, at| draw_diamond(canvas, at, KEY_RADIUS, false);
    let range = |canvas: &mut Canvas, at| canvas.fill(Rect::around(at, 18.0, 12.0), 0.0, Color::LINE);
    let items: &[(Swatch<'_>, &str)] = match view.is_solved() {
        true => {
            &[(&subject, "subject"), (&range, "own-range"), (&solid, "key-moves"), (&hollow, "key-stays")]
        }
        false => &[(&node, "node"), (&subject, "subject"), (&solid, "key")],
    };
    let mut items = Vec::from_iter(items.iter().map(|(swatch, id)| (*swatch, handover.say(id))));
    let solution = handover.solution();
    let has_wrong_choice = |field: &&str| view.answer.get(field).iter().any(|it| !solution.has(field, it));
    if view.is_solved() && ["keys", "node"].iter().any(has_wrong_choice) {
        items.push((&wrong, handover.say("wrong")));
    }
    let Some(mut at) = side else { return canvas.legend(top, &items) };
    for (swatch, label) in items {
        swatch(canvas, at);
        canvas.text(at.offset(16.0, 0.0), Align::Left, SMALL, Color::MUTED, &label);
        at.y += 24.0;
    }
    top
}
