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
    (Some(Rect { height, ..area }), area.trim_top(height + gap))
}

pub(super) struct Band<'a> {
    area: Rect,
    /// The band's name, or empty if it does not fit.
    title: String,
    nodes: Vec<BandNode<'a>>,
}

struct BandNode<'a> {
    actor: &'a Actor,
    cell: Rect,
    /// The name, with the kind if there is room.
    label: String,
}

fn equal_cells<'a>(actors: &[&'a Actor], room: Rect, shows_kinds: bool) -> Vec<BandNode<'a>> {
    let count = actors.len().max(1) as f64;
    let width = (room.width / count).min(if actors.len() == 1 { 480.0 } else { 280.0 });
    let start = room.center().x - width * count / 2.0;
    let node = |(index, actor): (usize, &&'a Actor)| BandNode {
        actor,
        cell: rect(start + width * index as f64, room.y, width, room.height),
        label: if shows_kinds { actor.title() } else { actor.name.clone() },
    };
    actors.iter().enumerate().map(node).collect()
}

/// Names the kind only at its first node. The nodes of the first kind get most of the space for states.
fn cells_with_each_kind_once<'a>(actors: &[&'a Actor], room: Rect) -> Option<Vec<BandNode<'a>>> {
    let label = |(index, actor): (usize, &&Actor)| {
        let repeats_kind = index > 0 && actors[index - 1].kind == actor.kind;
        if repeats_kind { actor.name.clone() } else { actor.title() }
    };
    let labels: Vec<String> = actors.iter().enumerate().map(label).collect();
    let weight = |actor: &Actor| if actor.kind == actors[0].kind { 4.0 } else { 1.0 };
    let spare = room.width - labels.iter().map(|label| NODE_OVERHEAD + NAME_FONT.width(label)).sum::<f64>();
    let unit = spare / actors.iter().map(|actor| weight(actor)).sum::<f64>();
    let mut x = room.x;
    let node = |(actor, label): (&&'a Actor, String)| {
        let width = NODE_OVERHEAD + NAME_FONT.width(&label) + unit * weight(actor);
        x += width;
        BandNode { actor, cell: rect(x - width, room.y, width, room.height), label }
    };
    (unit * 4.0 >= STATE_WIDTH).then(|| actors.iter().zip(labels).map(node).collect())
}

impl<'a> Band<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot, area: Rect) -> Self {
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
        let nodes = if widest(Actor::title) + STATE_WIDTH <= room.width / count {
            equal_cells(&actors, room, true)
        } else {
            cells_with_each_kind_once(&actors, room).unwrap_or_else(|| equal_cells(&actors, room, false))
        };
        Self { area, title, nodes }
    }

    fn body(cell: Rect) -> Rect {
        let size = NODE_SIZE.min(cell.width - 1.0);
        rect(cell.x, cell.center().y - size / 2.0, size, size)
    }

    pub(crate) fn places(&self) -> impl Iterator<Item = NodePlace> {
        self.nodes.iter().map(|BandNode { actor, cell, .. }| NodePlace {
            cell: *cell,
            ..NodePlace::circle(actor.id, Self::body(*cell))
        })
    }

    pub(crate) fn draw_backdrop(&self, painter: &mut Painter<'_>) {
        painter.focus(true);
        painter.fill(self.area, 8.0, Color::INK.at(0.045));
        painter.anchor("control-plane", self.area);
    }

    pub(crate) fn draw_nodes(&self, painter: &mut Painter<'_>, bright_nodes: &[u32]) {
        let y = self.area.center().y;
        painter.focus(true);
        painter.text(point(self.area.x + 12.0, y), Align::Left, NAME_FONT, Color::FAINT, &self.title);
        for BandNode { actor, cell, label } in &self.nodes {
            let (body, is_subject) = (Self::body(*cell), bright_nodes.contains(&actor.id));
            painter.focus(is_subject || actor.has_fault() || painter.is_subject("control-plane"));
            let color = draw_body(painter, actor, body, true);
            if actor.has_fault() {
                draw_badge(painter, actor, body.center(), body.width / 2.0);
            } else if actor.has_crown() {
                painter.crown(body.center(), 0.45, color, actor.mark == Mark::LeaderInDoubt);
            }
            if let Some(remaining) = actor.timer
                && actor.is_counting_down()
            {
                let arc =
                    body.center().arc(body.width / 2.0 + 1.0, 0.0, f64::from(remaining).clamp(0.0, 1.0));
                painter.line(arc, actor.timer_stroke());
            }
            painter.taken.push(body);
            painter.anchor(&actor.name, body);

            let (x, ink) = (body.right() + 5.0, if is_subject { Color::INK } else { Color::MUTED });
            let Some(name) =
                painter.fitted(point(x, y), Align::Left, cell.right() - x - 2.0, NAME_FONT, ink, label)
            else {
                continue;
            };
            let (x, color) = (name.right() + 6.0, tone_color(actor.state.tone, Color::FAINT));
            let width = cell.right() - x - 5.0;
            painter.fitted(point(x, y), Align::Left, width, STATE_FONT, color, &actor.state.text);
        }
    }
}
