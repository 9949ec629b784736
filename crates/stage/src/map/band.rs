//! The control plane: a quiet band of small nodes above the rest of the map.

use netsplit_sim::text;
use netsplit_sim::view::Mark;

use super::nodes::{draw_badge, draw_body};
use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::picture::NodePlace;
use crate::shape::Color;
use crate::snapshot::{Actor, Snapshot};

const NAME_FONT: Font = bold(11.5);
const STATE_FONT: Font = regular(11.0);
const NODE_SIZE: f64 = 18.0;
/// The width that a node's circle and the spaces around its texts take.
const NODE_OVERHEAD: f64 = NODE_SIZE + 12.0;
/// The width that each node should have for its state before the band spends any on kinds.
const STATE_WIDTH: f64 = 50.0;

/// Divides the map into the band, if the system has a control plane, and the rest.
pub(super) fn split(snapshot: &Snapshot, area: Rect) -> (Option<Rect>, Rect) {
    let (height, gap) = if area.height >= 250.0 { (30.0, 10.0) } else { (24.0, 4.0) };
    if snapshot.scene.control.is_empty() {
        return (None, area);
    }
    (Some(Rect { height, ..area }), area.trim(0.0, height + gap, 0.0, 0.0))
}

pub(super) struct Band<'a> {
    area: Rect,
    /// The band's name, or empty if it does not fit.
    title: String,
    shows_kinds: bool,
    /// The nodes with their cells.
    nodes: Vec<(&'a Actor, Rect)>,
}

impl<'a> Band<'a> {
    pub fn new(snapshot: &'a Snapshot, area: Rect) -> Self {
        let actors: Vec<&Actor> =
            snapshot.scene.control.iter().filter_map(|id| snapshot.actor(*id)).collect();
        let count = actors.len().max(1) as f64;
        let widest = |text: fn(&Actor) -> String| {
            NODE_OVERHEAD + actors.iter().map(|actor| NAME_FONT.width(&text(actor))).fold(0.0, f64::max)
        };
        let mut title = snapshot.text(&text!("scene-control-plane"));
        if NAME_FONT.width(&title) + 28.0 + widest(|actor| actor.name.clone()) * count > area.width {
            title.clear();
        }
        let left = if title.is_empty() { 6.0 } else { NAME_FONT.width(&title) + 24.0 };
        let room = area.trim(left, 0.0, 4.0, 0.0);
        let width = (room.width / count).min(if actors.len() == 1 { 480.0 } else { 280.0 });
        let start = room.center().x - width * count / 2.0;
        let cell = |index: usize| rect(start + width * index as f64, area.y, width, area.height);
        let shows_kinds = widest(Actor::title) + STATE_WIDTH <= width;
        let nodes = actors.iter().enumerate().map(|(index, actor)| (*actor, cell(index))).collect();
        Self { area, title, shows_kinds, nodes }
    }

    fn body(cell: Rect) -> Rect {
        let size = NODE_SIZE.min(cell.width - 1.0);
        rect(cell.x, cell.center().y - size / 2.0, size, size)
    }

    pub fn places(&self) -> impl Iterator<Item = NodePlace> {
        self.nodes.iter().map(|(actor, cell)| NodePlace {
            id: actor.id,
            body: Self::body(*cell),
            is_round: true,
            cell: *cell,
        })
    }

    pub fn draw_backdrop(&self, painter: &mut Painter<'_>) {
        painter.focus(true);
        painter.fill(self.area, 8.0, Color::INK.at(0.045));
        painter.anchor("control-plane", self.area);
    }

    pub fn draw_nodes(&self, painter: &mut Painter<'_>, bright_nodes: &[u32]) {
        let y = self.area.center().y;
        painter.focus(true);
        painter.text(point(self.area.x + 12.0, y), Align::Left, NAME_FONT, Color::FAINT, &self.title);
        for (actor, cell) in &self.nodes {
            let (body, is_subject) = (Self::body(*cell), bright_nodes.contains(&actor.id));
            painter.focus(is_subject || actor.has_fault() || painter.is_subject("control-plane"));
            let color = draw_body(painter, actor, body, true);
            if actor.has_fault() {
                draw_badge(painter, actor, body.center(), body.width / 2.0);
            } else if actor.has_crown() {
                painter.crown(body.center(), 0.45, color, actor.mark == Mark::LeaderInDoubt);
            }
            painter.taken.push(body);
            painter.anchor(&actor.name, body);

            let name = if self.shows_kinds { actor.title() } else { actor.name.clone() };
            let (x, ink) = (body.right() + 5.0, if is_subject { Color::INK } else { Color::MUTED });
            let Some(name) =
                painter.fitted(point(x, y), Align::Left, cell.right() - x - 2.0, NAME_FONT, ink, &name)
            else {
                continue;
            };
            let (x, color) = (name.right() + 6.0, tone_color(actor.state.tone, Color::FAINT));
            painter.fitted(
                point(x, y),
                Align::Left,
                cell.right() - x - 5.0,
                STATE_FONT,
                color,
                &actor.state.text,
            );
        }
    }
}
