//! Pointers and the wheel on the stage.

use netsplit_lab::scenario::Target;
use netsplit_lab::text::say;
use wasm_bindgen::JsCast;
use web_sys::{Event, WheelEvent};

use super::App;
use super::delays::Due;
use crate::frame;
use crate::model::face::Face;
use crate::model::math;
use crate::model::run::RunDeed;
use crate::model::scene::{Phase, Pointer, Stroke};
use crate::model::tool::Hit;
use crate::model::ui::{Selection, Tab, Toast};
use crate::stage::draw::Line;
use crate::stage::hit;

/// A finger that rests so long means the menu (ms).
const LONG: f64 = 500.0;
/// The click that its lifting makes comes within so long (ms).
const LIFT: f64 = 350.0;

impl App {
    /// True where more than the picture changed.
    pub(super) fn pointer(&mut self, pointer: Pointer) -> bool {
        self.fresh = true;
        match pointer.phase {
            Phase::Down | Phase::Move => {
                self.scene.moves(pointer, &self.run.frame);
                if pointer.phase == Phase::Down && pointer.touch && self.ui.wishes.editable {
                    self.after(Due::Rest, LONG);
                }
                return false;
            }
            Phase::Up | Phase::Cancel if self.scene.held => self.after(Due::Lift, LIFT),
            Phase::Up | Phase::Cancel => {}
        }
        match self.scene.releases(pointer) {
            Some(Stroke::Click(x, y)) => self.point(x, y),
            Some(Stroke::Cut(line)) => self.cut_along(line),
            Some(Stroke::Moved(fault, line)) => self.cut_anew(fault, line),
            None => return false,
        }
        true
    }

    /// A click at a point of the stage: a node, else a message, else a link, else nothing.
    fn point(&mut self, x: f64, y: f64) {
        let hit = self.scene.at(&self.run, x, y);
        if self.scene.aim.is_some() || matches!(hit, Some(Hit::Node(_))) {
            return self.hit(hit);
        }
        self.ui.selection = match hit {
            Some(Hit::Link(a, b)) => self
                .run
                .node(&a)
                .zip(self.run.node(&b))
                .map_or(Selection::None, |(a, b)| Selection::Link(a, b)),
            Some(Hit::Message(_)) => {
                let found = hit::message(&self.scene.stage.glyphs, x, y);
                let found = found.and_then(|at| self.run.frame.messages.get(at));
                found.map_or(Selection::None, |found| Selection::Message(Box::new(self.run.named(found))))
            }
            _ => Selection::None,
        };
        if self.ui.selection != Selection::None {
            self.ui.tab = Tab::Inspector;
        }
    }

    /// The names on the smaller side of a line; says so where all are on one side.
    fn parted(&mut self, (a, b): Line) -> Option<Target> {
        let parted = hit::parted(&self.scene.stage.layout, a, b);
        let named = parted.iter().filter_map(|at| self.run.frame.nodes.get(*at));
        let names: Vec<String> = named.map(|node| node.name.clone()).collect();
        if names.is_empty() {
            self.toast(Toast::new(say("aim-parts-nothing", &[]), false, 4000.0));
            return None;
        }
        Some(Target::Groups(vec![names]))
    }

    /// The line of a partition was drawn elsewhere: the run is made again with the nodes that it parts now.
    fn cut_anew(&mut self, index: usize, line: Line) {
        let fault = self.run.session.as_ref().and_then(|session| session.fault(index));
        let (Some(mut fault), Some(target)) = (fault, self.parted(line)) else { return };
        fault.target = target;
        let line = self.scene.laid(line);
        let done = self.run.does(RunDeed::Put(index, fault));
        if done.said.is_none() {
            self.scene.overlay.drawn.insert(index, line);
        }
        self.done(done);
    }

    /// A line was drawn with the armed tool.
    fn cut_along(&mut self, line: Line) {
        let Some(target) = self.parted(line) else { return };
        let Some(fault) = self.scene.aim.as_ref().map(|aim| aim.fault(target)) else { return };
        self.does(RunDeed::Inject(fault), Some(self.scene.laid(line)));
    }

    /// The wheel magnifies what is under the pointer.
    pub(super) fn wheel(&mut self, event: &Event) {
        let Some(wheel) = event.dyn_ref::<WheelEvent>() else { return };
        let Some(canvas) = self.canvas().filter(|_| self.takes_wheel(event)) else { return };
        let rect = canvas.get_bounding_client_rect();
        let at = (f64::from(wheel.client_x()) - rect.left(), f64::from(wheel.client_y()) - rect.top());
        // A line is about 16 px; a page counts as a few lines.
        let unit = [1.0, 16.0, 100.0][wheel.delta_mode().min(2) as usize];
        let by = (wheel.delta_y() * unit).clamp(-240.0, 240.0);
        self.scene.zoom(at, math::pow(2.0, -by / 300.0));
        self.fresh = true;
    }

    /// Whether the wheel means something here: in somebody else's page it scrolls that page, alone in an embed, and
    /// until it is clicked in the whole page.
    pub(super) fn takes_wheel(&self, event: &Event) -> bool {
        let own = self.ui.face != Face::Embed && !frame::wheel_is_hosts();
        own || event.dyn_ref::<WheelEvent>().is_some_and(|wheel| wheel.ctrl_key() || wheel.meta_key())
    }
}
