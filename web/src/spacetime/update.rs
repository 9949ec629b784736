//! Handles input for the space-time diagram, and schedules its building and drawing.
//!
//! A *build* replays part of the run to collect the events in the visible time window. It runs in *slices* of
//! a few milliseconds, so that the page stays responsive.

use netsplit_lab::catalog::defaults::hues_are_shards;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlCanvasElement, WheelEvent};
use yew::html::Scope;

use super::dense::DenseRenderer;
use super::model::{Diagram, DiagramMsg, MARGIN_LEFT, MARGIN_RIGHT, NO_NODE};
use super::render::Painter;
use crate::app::App;
use crate::app::listeners::cancelable_handler;
use crate::app::msg::BrowserMsg;
use crate::browser;
use crate::browser::Listener;
use crate::shell::model::{Selection, Tab};
use crate::stage::wheel;

/// The minimum wall-clock time between DOM renders while new data keeps arriving.
const RENDER_INTERVAL_MS: f64 = 100.0;
/// The wall-clock time to spend on one slice of a build.
const SLICE_MS: f64 = 3.0;
const EVENTS_PER_CLOCK_CHECK: u64 = 256;

/// The diagram's browser-side state.
#[derive(Default)]
pub struct DiagramCanvas {
    dense: DenseRenderer,
    /// The width and height in CSS pixels.
    size: (f64, f64),
    /// The wall-clock time at which new data last triggered a DOM render.
    last_render_ms: f64,
    /// Whether a build has finished since the DOM was rendered.
    pub has_new_data: bool,
    /// The diagram's element with its wheel listener, while the element exists.
    wheel_listener: Option<(Element, Listener)>,
}

impl App {
    /// Handles a message for the diagram. Selecting an event pauses playback.
    pub fn update_diagram(&mut self, msg: &DiagramMsg) {
        let Some(session) = self.run.session.as_mut() else { return };
        match *msg {
            DiagramMsg::GoToSelected => {
                if let Some(step) = self.diagram.selected_step() {
                    session.go_to_event(step.event, step.time);
                }
            }
            DiagramMsg::Export(format) => self.export_file(format),
            _ => {
                let size = self.diagram_canvas.size;
                let Some(event) = self.diagram.update(msg, session.experiment(), size) else { return };
                session.playback.set_playing(false);
                self.diagram.select_event(session.experiment(), event);
                // Mirror the selection in the event log and on the stage.
                self.run.selected_event = Some(event);
                if let Some(step) = self.diagram.selected_step().filter(|step| step.node != NO_NODE) {
                    self.ui.selection = Selection::Node(step.node);
                }
            }
        }
    }

    /// Attaches a wheel listener to the diagram's element, unless it already has one. Yew's own listeners
    /// are passive, so they cannot stop the page from scrolling.
    pub fn attach_diagram_wheel(&mut self, link: &Scope<Self>) {
        let element = self.refs.diagram.cast::<Element>().and_then(|canvas| canvas.parent_element());
        let attached_to = self.diagram_canvas.wheel_listener.as_ref().map(|(element, _)| element);
        if element.as_ref() != attached_to {
            self.diagram_canvas.wheel_listener = element.map(|element| {
                let handler = cancelable_handler(link, Self::captures_wheel, BrowserMsg::DiagramWheel);
                let listener = Listener::new(&element, "wheel", handler);
                (element, listener)
            });
        }
    }

    /// Makes the current tab, the diagram or the event log, show the event that was selected in the other.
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

    /// Zooms on vertical scrolling, and pans on horizontal scrolling or with Shift held.
    pub fn on_diagram_wheel(&mut self, event: &Event) {
        let Some(wheel_event) = event.dyn_ref::<WheelEvent>() else { return };
        let Some(canvas) = self.refs.diagram.cast::<Element>() else { return };
        if !self.captures_wheel(event) {
            return;
        }
        let (dx, dy) = wheel::delta_in_pixels(wheel_event);
        let rect = canvas.get_bounding_client_rect();
        let msg = if wheel_event.shift_key() || dx.abs() > dy.abs() {
            let distance = if dx == 0.0 { dy } else { dx };
            DiagramMsg::Pan(distance / rect.width().max(1.0))
        } else {
            let anchor = Diagram::fraction_at(f64::from(wheel_event.client_x()) - rect.left(), rect.width());
            DiagramMsg::Scale { factor: wheel::zoom_factor(dy), anchor }
        };
        self.update_diagram(&msg);
    }

    /// Does one animation frame's share of building, so that the edges fill in while the user pans. Returns
    /// whether the DOM should be rendered for new data.
    pub fn poll_diagram(&mut self, wall_ms: f64) -> bool {
        if self.ui.shows_diagram() && (self.diagram.panning || self.diagram.is_building()) {
            self.build_diagram_slice();
        }
        let canvas = &mut self.diagram_canvas;
        let should_render = canvas.has_new_data && wall_ms - canvas.last_render_ms > RENDER_INTERVAL_MS;
        if should_render {
            canvas.has_new_data = false;
            canvas.last_render_ms = wall_ms;
        }
        should_render
    }

    /// Spends up to one slice on building the data for the current window, if the diagram is visible.
    pub fn build_diagram_slice(&mut self) {
        let Some(session) = self.run.session.as_ref().filter(|_| self.ui.shows_diagram()) else { return };
        let experiment = session.experiment();
        let deadline = browser::now_ms() + SLICE_MS;
        // `panning` stays set until a build for the latest window has started, so that this is retried.
        if self.diagram.start_build(experiment) {
            self.diagram.panning = false;
        }
        while self.diagram.is_building() && browser::now_ms() < deadline {
            self.diagram_canvas.has_new_data |=
                self.diagram.continue_build(experiment, EVENTS_PER_CLOCK_CHECK);
        }
    }

    /// Redraws the diagram if it is visible and has changed, and moves its cursor line.
    pub fn draw_diagram_if_open(&mut self) {
        if self.ui.shows_diagram() {
            self.draw_diagram();
        }
    }

    fn draw_diagram(&mut self) {
        let Some(canvas) = self.refs.diagram.cast::<HtmlCanvasElement>() else { return };
        let Some(session) = self.run.session.as_ref() else { return };
        // Measuring forces a page layout, so do it only before a redraw or while the size is unknown.
        let (last_width, _) = self.diagram_canvas.size;
        let is_size_unknown = last_width < 2.0;
        if (self.diagram.needs_redraw || is_size_unknown)
            && let Some(container) = canvas.parent_element()
        {
            self.diagram_canvas.size = browser::client_size(&container);
        }
        let size @ (width, height) = self.diagram_canvas.size;
        if std::mem::take(&mut self.diagram.needs_redraw)
            && let Some(context) = browser::resize_canvas(&canvas, size, browser::pixel_ratio())
        {
            let painter = Painter {
                canvas: &context,
                diagram: &self.diagram,
                projection: self.diagram.projection(size),
                legend: &session.legend,
                faults: &self.run.panels.faults,
                theme: self.stage.renderer.theme(),
                hues_are_shards: hues_are_shards(&session.scenario),
                width,
                height,
                pixel_ratio: browser::pixel_ratio(),
            };
            let is_complete = painter.draw(&mut self.diagram_canvas.dense);
            self.diagram.needs_redraw = !is_complete;
        }
        if let Some(cursor) = self.refs.diagram_cursor.cast::<Element>() {
            let x = self.diagram.projection(size).x(session.now());
            let is_visible = x >= MARGIN_LEFT && x <= width - MARGIN_RIGHT;
            browser::set_style(&cursor, "transform", &format!("translateX({x:.1}px)"));
            browser::set_style(&cursor, "visibility", if is_visible { "visible" } else { "hidden" });
        }
    }
}
