//! Keeps messages from hiding the picture: they pass behind its text, and recede outside the spotlight.

use netsplit_lab::MessageFrame;
use netsplit_lab::stage::{Figure, Rect};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::Renderer;

/// How much of a message is erased where it crosses a text or a card.
const ERASED_FRACTION: f64 = 0.93;
/// The free space to the left and right of a text, in CSS pixels.
const TEXT_MARGIN: f64 = 2.0;
/// The opacity of a message between two nodes that are outside the spotlight.
const DIMMED_OPACITY: f64 = 0.45;
/// The opacity of a held message while there is a spotlight. These pile up in front of a fault and would hide it.
const HELD_OPACITY: f64 = 0.25;

/// The parts of the current picture that messages must not obscure.
#[derive(Default)]
pub(super) struct Foreground {
    /// The bounds of the map's texts and cards on the screen.
    areas: Vec<Rect>,
    /// The ids of the nodes that the spotlight names, directly or through their box.
    spotlit_nodes: Vec<u32>,
}

impl Foreground {
    pub fn new(renderer: &Renderer) -> Self {
        let Renderer { picture, snapshot, options, camera, .. } = renderer;
        let cards: Vec<Rect> =
            picture.nodes.iter().filter(|node| !node.is_round).map(|node| node.body).collect();
        let texts = picture.map.iter().filter_map(|shape| match shape.figure {
            Figure::Text(bounds, ..) if !cards.iter().any(|card| card.contains(bounds.center())) => {
                Some(Rect { x: bounds.x - TEXT_MARGIN, width: bounds.width + 2.0 * TEXT_MARGIN, ..bounds })
            }
            _ => None,
        });
        let areas = texts.chain(cards.iter().copied()).map(|area| camera.rect_to_screen(area)).collect();

        let subjects = &options.spotlight.subjects;
        let is_spotlit = |id: &u32| {
            snapshot.actor(*id).is_some_and(|actor| subjects.contains(&actor.name))
                || picture.boxes.iter().any(|place| subjects.contains(&place.id) && place.nodes.contains(id))
        };
        Self { areas, spotlit_nodes: picture.nodes.iter().map(|node| node.id).filter(is_spotlit).collect() }
    }

    /// Returns the opacity of a message that is not lost.
    pub fn opacity(&self, message: &MessageFrame) -> f64 {
        let is_spotlit = self.spotlit_nodes.iter().any(|id| [message.from, message.to].contains(id));
        match (self.spotlit_nodes.is_empty(), message.is_blocked, is_spotlit) {
            (true, ..) | (_, false, true) => 1.0,
            (_, true, _) => HELD_OPACITY,
            _ => DIMMED_OPACITY,
        }
    }

    /// Fades what the upper canvas has drawn over the texts and cards.
    pub fn uncover(&self, canvas: &Canvas) {
        canvas.save();
        let _ = canvas.set_global_composite_operation("destination-out");
        canvas.set_global_alpha(ERASED_FRACTION);
        for area in &self.areas {
            canvas.fill_rect(area.x, area.y, area.width, area.height);
        }
        canvas.restore();
    }
}
