//! The space-time diagram: what hands do to it, and when it is drawn.

use netsplit_lab::declared::hues_are_shards;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlCanvasElement, WheelEvent};
use yew::html::Scope;

use super::dense::DenseRenderer;
use super::model::{Diagram, DiagramMsg, MARGIN_LEFT, MARGIN_RIGHT};
use super::render;
use crate::app::App;
use crate::app::listeners::cancelable_handler;
use crate::app::msg::BrowserMsg;
use crate::browser;
use crate::browser::Listener;
use crate::shell::model::{Selection, Tab};
use crate::util::math;

/// While it glides, who reads it is told of what it shows this often (wall ms).
const GLIDE: f64 = 100.0;
/// So long is made of it at a time (wall ms), and so many events between two looks at the clock.
const SLICE: (f64, u64) = (3.0, 256);

/// What the diagram is drawn with.
#[derive(Default)]
pub struct DiagramCanvas {
    dense: DenseRenderer,
    size: (f64, f64),
    /// When its reader was last told of what it shows (wall ms), and whether more has come since.
    at: f64,
    pub has_new_data: bool,
    /// The diagram, once it was there, with the ear for the wheel over it.
    wheel: Option<(Element, Listener)>,
}

impl App {
    pub fn update_diagram(&mut self, msg: &DiagramMsg) {
        let Some(session) = self.run.session.as_mut() else { return };
        match *msg {
            DiagramMsg::GoToSelected => {
                if let Some((event, time)) = self.diagram.selected_step().map(|step| (step.event, step.time))
                {
                    session.go_to_event(event, time);
                }
            }
            DiagramMsg::Export(kind) => self.export_file(kind),
            _ => {
                let Some(event) = self.diagram.update(msg, session.experiment(), self.diagram_canvas.size)
                else {
                    return;
                };
                session.playback.set_playing(false);
                self.diagram.select_event(session.experiment(), event);
                // The stage and the event log show the same.
                self.run.selected_event = Some(event);
                let node =
                    self.diagram.selected_step().map(|step| step.node).filter(|node| *node != u32::MAX);
                if let Some(node) = node {
                    self.ui.selection = Selection::Node(node);
                }
            }
        }
    }

    /// After the page was made: listens to the wheel over it. Yew's own listeners cannot keep the page from scrolling.
    pub fn attach_diagram_wheel(&mut self, link: &Scope<Self>) {
        let diagram = self.refs.diagram.cast::<Element>().and_then(|canvas| canvas.parent_element());
        if diagram.as_ref() != self.diagram_canvas.wheel.as_ref().map(|(known, _)| known) {
            self.diagram_canvas.wheel = diagram.map(|diagram| {
                let wheel = cancelable_handler(link, Self::captures_wheel, BrowserMsg::DiagramWheel);
                let listener = Listener::new(&diagram, "wheel", wheel);
                (diagram, listener)
            });
        }
    }

    /// A panel that comes into sight shows the event that was picked in another one.
    pub fn reveal_selected_event(&mut self) {
        let (Some(session), Some(event)) = (self.run.session.as_ref(), self.run.selected_event) else {
            return;
        };
        match self.ui.tab {
            Tab::SpaceTime if self.diagram.selected_event() != Some(event) => {
                self.diagram.build_now(session.experiment());
                self.diagram.select_event(session.experiment(), event);
            }
            Tab::Events => {
                self.event_log.refresh(session.experiment());
                self.event_log.select_event(session.experiment(), event);
            }
            _ => {}
        }
    }

    /// The wheel over it: up is closer, sideways moves; with a trackpad, two fingers do.
    pub fn on_diagram_wheel(&mut self, event: &Event) {
        let (Some(wheel), Some(canvas)) =
            (event.dyn_ref::<WheelEvent>(), self.refs.diagram.cast::<Element>())
        else {
            return;
        };
        if !self.captures_wheel(event) {
            return;
        }
        let unit = [1.0, 16.0, 100.0][wheel.delta_mode().min(2) as usize];
        let (dx, dy) = (wheel.delta_x() * unit, wheel.delta_y() * unit);
        let rect = canvas.get_bounding_client_rect();
        let msg = if wheel.shift_key() || dx.abs() > dy.abs() {
            let by = if dx == 0.0 { dy } else { dx };
            DiagramMsg::Pan(by / rect.width().max(1.0))
        } else {
            let share = Diagram::fraction_at(f64::from(wheel.client_x()) - rect.left(), rect.width());
            DiagramMsg::Scale { factor: math::pow(2.0, -dy.clamp(-240.0, 240.0) / 300.0), anchor: share }
        };
        self.update_diagram(&msg);
    }

    /// While time glides under a hand the picture moves with it, and what is missing at its edges comes bit by bit.
    /// True where what it shows has come, and who reads it was not told just now.
    pub fn poll_diagram(&mut self, wall: f64) -> bool {
        if self.ui.shows_diagram() && (self.diagram.panning || self.diagram.is_building()) {
            self.build_diagram_slice();
        }
        let should_render = self.diagram_canvas.has_new_data && wall - self.diagram_canvas.at > GLIDE;
        if should_render {
            (self.diagram_canvas.has_new_data, self.diagram_canvas.at) = (false, wall);
        }
        should_render
    }

    /// Makes some of what it shows; called as often as the panels are made.
    pub fn build_diagram_slice(&mut self) {
        if self.ui.shows_diagram()
            && let Some(session) = self.run.session.as_ref()
        {
            let (x, end) = (session.experiment(), browser::now_ms() + SLICE.0);
            self.diagram.panning &= !self.diagram.start_build(x);
            while self.diagram.is_building() && browser::now_ms() < end {
                self.diagram_canvas.has_new_data |= self.diagram.continue_build(x, SLICE.1);
            }
        }
    }

    /// Draws it where anything changed, and puts the cursor's line where it belongs.
    pub fn draw_diagram_if_open(&mut self) {
        if self.ui.shows_diagram() {
            self.draw_diagram();
        }
    }

    fn draw_diagram(&mut self) {
        let Some(canvas) = self.refs.diagram.cast::<HtmlCanvasElement>() else { return };
        let Some(session) = self.run.session.as_ref() else { return };
        if let Some(around) =
            canvas.parent_element().filter(|_| self.diagram.needs_redraw || self.diagram_canvas.size.0 < 2.0)
        {
            self.diagram_canvas.size = browser::client_size(&around);
        }
        if std::mem::take(&mut self.diagram.needs_redraw)
            && let Some(context) =
                browser::resize_canvas(&canvas, self.diagram_canvas.size, browser::pixel_ratio())
        {
            let faults = &self.run.panels.faults;
            self.diagram.needs_redraw = !render::draw_diagram(
                &context,
                (&self.diagram, &mut self.diagram_canvas.dense),
                &session.legend,
                faults,
                (self.stage.renderer.theme(), hues_are_shards(&session.scenario)),
                (self.diagram_canvas.size, browser::pixel_ratio()),
            );
        }
        if let Some(line) = self.refs.diagram_cursor.cast::<Element>() {
            let x = self.diagram.projection(self.diagram_canvas.size).x(session.now());
            let inside = x >= MARGIN_LEFT && x <= self.diagram_canvas.size.0 - MARGIN_RIGHT;
            browser::set_style(&line, "transform", &format!("translateX({x:.1}px)"));
            browser::set_style(&line, "visibility", if inside { "visible" } else { "hidden" });
        }
    }
}
