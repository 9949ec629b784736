//! The control plane above the machines: a box with one row of cards.

use netsplit_sim::text;

use super::cards::{self, STATE_FONT};
use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, bold};
use crate::painter::{Align, Painter, is_alarming, tone_color};
use crate::picture::{BoxPlace, NodePlace};
use crate::shape::Color;
use crate::snapshot::{Actor, Snapshot, Status};

const ID: &str = "control-plane";
const TITLE_FONT: Font = bold(12.5);
/// The height of the box with its title. A lower box has none.
const FULL_HEIGHT: f64 = 72.0;
/// The width that a card keeps for its countdown, if there is room.
const COUNTDOWN_WIDTH: f64 = 90.0;

/// Divides the map into the control plane, if the system has one, and the rest.
pub(super) fn split(snapshot: &Snapshot, area: Rect) -> (Option<Rect>, Rect) {
    if snapshot.scene.control.is_empty() {
        return (None, area);
    }
    let height = match area.height {
        380.0.. => FULL_HEIGHT,
        230.0.. => 41.0,
        _ => (area.height * 0.3).min(26.0),
    };
    (Some(Rect { height, ..area }), area.trim_top(height * 1.22))
}

fn countdown(snapshot: &Snapshot, actor: &Actor) -> Option<u8> {
    snapshot.scene.label_of(actor.id)?.countdown
}

pub(super) struct ControlPlane<'a> {
    area: Rect,
    header: Rect,
    cards: Vec<(&'a Actor, Rect)>,
}

impl<'a> ControlPlane<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot, area: Rect) -> Self {
        let actors = || snapshot.scene.control.iter().filter_map(|id| snapshot.actor(*id));
        let (header_height, bottom) = if area.height >= FULL_HEIGHT { (26.0, 8.0) } else { (0.0, 3.0) };
        let gap = if area.width >= 520.0 { 7.0 } else { 3.0 };
        let row = area.trim(gap, f64::max(header_height, bottom), 0.0, bottom);
        let roomy = |actor: &Actor| {
            let bar = countdown(snapshot, actor).map_or(0.0, |_| COUNTDOWN_WIDTH);
            TITLE_FONT.width(cards::title(snapshot, actor)) + 12.0 + gap + bar
        };
        let compact = |actor: &Actor| bold(11.0).width(cards::title(snapshot, actor)) + 6.5 + gap;
        let name_only = |actor: &Actor| bold(11.0).width(&actor.name) + 6.5 + gap;
        let choices: [&dyn Fn(&Actor) -> f64; 2] = [&roomy, &compact];
        let total = |width: &dyn Fn(&Actor) -> f64| actors().map(width).sum::<f64>();
        let width = choices.into_iter().find(|width| total(width) <= row.width).unwrap_or(&name_only);
        let (stretch, mut x) = (row.width / total(width), row.x);
        let card = |actor: &'a Actor| {
            let width = width(actor) * stretch;
            x += width;
            (actor, rect(x - width, row.y, width - gap, row.height))
        };
        Self { area, header: Rect { height: header_height, ..area }, cards: actors().map(card).collect() }
    }

    pub(crate) fn places(&self) -> impl Iterator<Item = NodePlace> {
        self.cards.iter().map(|&(actor, body)| NodePlace::card(actor.id, body))
    }

    pub(crate) fn draw_box(&self, painter: &mut Painter<'_>) -> BoxPlace {
        let Self { area, header, .. } = *self;
        let nodes = painter.snapshot.scene.control.clone();
        let label = painter.translate(&text!("scene-control-plane"));
        if painter.snapshot.are_all_crashed(&nodes) {
            painter.panel(area, 9.0, Color::BAD.at(0.09), Color::BAD.stroke(1.8));
        } else {
            let border = if painter.is_subject(ID) { Color::INK } else { Color::LINE };
            painter.panel(area, 9.0, Color::SURFACE, border.stroke(1.0));
        }
        if header.height > 0.0 {
            let at = point(area.x + 12.0, header.center().y + 1.0);
            painter.fitted(at, Align::Left, area.width - 16.0, bold(13.0), Color::INK, &label);
        }
        painter.anchor(ID, area);
        BoxPlace { id: ID.to_owned(), label, area, header, nodes }
    }

    pub(crate) fn draw_nodes(&self, painter: &mut Painter<'_>) {
        for &(actor, body) in &self.cards {
            match countdown(painter.snapshot, actor) {
                Some(percent @ 1..) if actor.status == Status::Up => {
                    draw_with_countdown(painter, actor, body, percent)
                }
                _ => cards::draw(painter, actor, body),
            }
        }
    }
}

/// Draws a card with a bar beside its title, or along its bottom edge if it is small.
fn draw_with_countdown(painter: &mut Painter<'_>, actor: &Actor, body: Rect, percent: u8) {
    let (title, room) = (cards::title(painter.snapshot, actor), body.inset(10.0, 0.0));
    let bar_width = room.width - TITLE_FONT.width(title) - 10.0;
    let bar = if bar_width >= 40.0 && body.height >= 30.0 {
        cards::draw_frame(painter, actor, body);
        let at = point(room.x, body.center().y - 7.0);
        painter.text(at, Align::Left, TITLE_FONT, Color::INK, title);
        let color =
            if is_alarming(actor.state.tone) { tone_color(actor.state.tone, Color::INK) } else { Color::INK };
        painter.fitted(at.offset(0.0, 15.0), Align::Left, room.width, STATE_FONT, color, &actor.state.text);
        rect(room.right() - bar_width, at.y - 3.0, bar_width, 6.0)
    } else {
        cards::draw(painter, actor, body);
        body.trim(4.0, body.height - 4.0, 4.0, 1.0)
    };
    painter.fill(bar, bar.height / 2.0, Color::LINE);
    let width = (bar.width * f64::from(percent.min(100)) / 100.0).max(bar.height);
    painter.fill(Rect { width, ..bar }, bar.height / 2.0, Color::WARNING);
}
