//! Handles input for the space-time diagram, and schedules its building and drawing.
//!
//! A *build* replays part of the run to collect the events in the visible time window. It runs in *slices* of
//! a few milliseconds, so that the page stays responsive.

use netsplit_lab::NO_NODE;
use netsplit_lab::catalog::defaults::hues_are_shards;
use netsplit_lab::present::causality::{KeyEvent, key_event};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlCanvasElement, WheelEvent};

use super::dense::DenseRenderer;
use super::model::{Diagram, DiagramMsg};
use super::projection::MARGIN_RIGHT;
use super::render::Painter;
use crate::session::context::Context;
use crate::session::intent::selection::Selection;
use crate::ui::browser::{self, Listener};
use crate::workbench::stage::model::StageState;
use crate::workbench::stage::surfaces::Surfaces;
use crate::workbench::stage::wheel::{self, captures_wheel};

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

/// Handles a message for the diagram. Selecting an event pauses playback.
pub fn update_diagram(
    diagram: &mut Diagram,
    diagram_canvas: &mut DiagramCanvas,
    cx: &mut Context,
    msg: &DiagramMsg,
) {
    let Some(session) = cx.run.session.as_mut() else { return };
    match *msg {
        DiagramMsg::GoToSelected => {
            if let Some(step) = diagram.selected_step() {
                session.go_to_event(step.event, step.time);
            }
        }
        DiagramMsg::InspectMessage => {
            let Some(arrow) = diagram.selected_arrival() else { return };
            session.playback.set_playing(false);
            // Just after it was sent, the message is in flight.
            session.seek(arrow.sent + 1);
            let sending = (arrow.from, arrow.to, arrow.sent, arrow.kind);
            let mut in_flight = session.frame().messages.into_iter();
            if let Some(message) = in_flight.find(|it| (it.from, it.to, it.sent, it.kind) == sending) {
                cx.ui.inspect(Selection::Message(Box::new(message)));
            }
        }
        _ => {
            let size = diagram_canvas.size;
            let Some(event) = diagram.update(msg, session.experiment(), size) else { return };
            session.playback.set_playing(false);
            diagram.select_event(session.experiment(), event);
            // Mirror the selection in the event log and on the stage.
            cx.run.selected_event = Some(event);
            if let Some(step) = diagram.selected_step().filter(|step| step.node != NO_NODE) {
                cx.ui.selection = Selection::Node(step.node);
            }
        }
    }
}

/// Attaches a wheel listener to the diagram's element, unless it already has one. Yew's own listeners
/// are passive, so they cannot stop the page from scrolling.
pub fn attach_diagram_wheel(
    diagram_canvas: &mut DiagramCanvas,
    surfaces: &Surfaces,
    listen: impl FnOnce(&Element) -> Listener,
) {
    let element = surfaces.refs.diagram.cast::<Element>().and_then(|canvas| canvas.parent_element());
    let attached_to = diagram_canvas.wheel_listener.as_ref().map(|(element, _)| element);
    if element.as_ref() != attached_to {
        diagram_canvas.wheel_listener = element.map(|element| {
            let listener = listen(&element);
            (element, listener)
        });
    }
}

/// If the diagram is visible, opens it on the event that was selected in the event log, or else on the run's key event.
pub fn reveal_in_diagram(diagram: &mut Diagram, cx: &mut Context) {
    diagram.needs_redraw = true;
    let Some(session) = cx.run.session.as_mut().filter(|_| cx.ui.shows_diagram()) else { return };
    // In a lesson, finding that event may be the task.
    let key_event = || cx.ui.lesson.is_none().then(|| key_event(session.experiment())).flatten();
    let chosen =
        cx.run.selected_event.map(|event| KeyEvent { event, reason: String::new() }).or_else(key_event);
    if let Some(KeyEvent { event, reason }) = chosen.filter(|it| diagram.selected_event() != Some(it.event)) {
        session.playback.set_playing(false);
        diagram.open_on(session.experiment(), event);
        diagram.reason = reason;
    }
}

/// Zooms on vertical scrolling, and pans on horizontal scrolling or with Shift held.
pub fn on_diagram_wheel(
    diagram: &mut Diagram,
    diagram_canvas: &mut DiagramCanvas,
    surfaces: &Surfaces,
    cx: &mut Context,
    event: &Event,
) {
    let Some(wheel_event) = event.dyn_ref::<WheelEvent>() else { return };
    let Some(canvas) = surfaces.refs.diagram.cast::<Element>() else { return };
    if !captures_wheel(cx, event) {
        return;
    }
    let (dx, dy) = wheel::delta_in_pixels(wheel_event);
    let rect = canvas.get_bounding_client_rect();
    let msg = if wheel_event.shift_key() || dx.abs() > dy.abs() {
        let distance = if dx == 0.0 { dy } else { dx };
        DiagramMsg::Pan(distance / rect.width().max(1.0))
    } else {
        let anchor = Diagram::fraction_at(
            f64::from(wheel_event.client_x()) - rect.left(),
            rect.width(),
            diagram.margin_left(),
        );
        DiagramMsg::Scale { factor: wheel::zoom_factor(dy), anchor }
    };
    update_diagram(diagram, diagram_canvas, cx, &msg);
}

/// Does one animation frame's share of building, so that the edges fill in while the user pans. Returns
/// whether the DOM should be rendered for new data.
pub fn poll_diagram(
    diagram: &mut Diagram,
    diagram_canvas: &mut DiagramCanvas,
    cx: &Context,
    wall_ms: f64,
) -> bool {
    if cx.ui.shows_diagram() && (diagram.panning || diagram.is_building()) {
        build_diagram_slice(diagram, diagram_canvas, cx);
    }
    let canvas = diagram_canvas;
    let should_render = canvas.has_new_data && wall_ms - canvas.last_render_ms > RENDER_INTERVAL_MS;
    if should_render {
        canvas.has_new_data = false;
        canvas.last_render_ms = wall_ms;
    }
    should_render
}

/// Spends up to one slice on building the data for the current window, if the diagram is visible.
pub fn build_diagram_slice(diagram: &mut Diagram, diagram_canvas: &mut DiagramCanvas, cx: &Context) {
    let Some(session) = cx.run.session.as_ref().filter(|_| cx.ui.shows_diagram()) else { return };
    let experiment = session.experiment();
    let deadline = browser::now_ms() + SLICE_MS;
    // `panning` stays set until a build for the latest window has started, so that this is retried.
    if diagram.start_build(experiment) {
        diagram.panning = false;
    }
    while diagram.is_building() && browser::now_ms() < deadline {
        diagram_canvas.has_new_data |= diagram.continue_build(experiment, EVENTS_PER_CLOCK_CHECK);
    }
}

/// Redraws the diagram if it is visible and has changed, and moves its cursor line.
pub fn draw_diagram_if_open(
    diagram: &mut Diagram,
    diagram_canvas: &mut DiagramCanvas,
    stage: &StageState,
    surfaces: &Surfaces,
    cx: &Context,
) {
    if cx.ui.shows_diagram() {
        draw_diagram(diagram, diagram_canvas, stage, surfaces, cx);
    }
}

fn draw_diagram(
    diagram: &mut Diagram,
    diagram_canvas: &mut DiagramCanvas,
    stage: &StageState,
    surfaces: &Surfaces,
    cx: &Context,
) {
    let Some(canvas) = surfaces.refs.diagram.cast::<HtmlCanvasElement>() else { return };
    let Some(session) = cx.run.session.as_ref() else { return };
    // Measuring forces a page layout, so do it only before a redraw or while the size is unknown.
    let (last_width, _) = diagram_canvas.size;
    let is_size_unknown = last_width < 2.0;
    if (diagram.needs_redraw || is_size_unknown)
        && let Some(container) = canvas.parent_element()
    {
        diagram_canvas.size = browser::client_size(&container);
    }
    let size @ (width, height) = diagram_canvas.size;
    let needs_redraw = std::mem::take(&mut diagram.needs_redraw);
    if needs_redraw && let Some(context) = browser::resize_canvas(&canvas, size, browser::pixel_ratio()) {
        let painter = Painter {
            canvas: &context,
            diagram,
            plot: diagram.projection(size),
            legend: &session.legend,
            faults: &cx.run.panels.faults,
            theme: stage.renderer.theme(),
            hues_are_shards: hues_are_shards(&session.scenario),
            width,
            height,
            pixel_ratio: browser::pixel_ratio(),
        };
        let is_complete = painter.draw(&mut diagram_canvas.dense, &mut stage.renderer.palette.borrow_mut());
        diagram.needs_redraw = !is_complete;
    }
    if let Some(cursor) = surfaces.refs.diagram_cursor.cast::<Element>() {
        let x = diagram.projection(size).x(session.now());
        let is_visible = x >= diagram.margin_left() && x <= width - MARGIN_RIGHT;
        browser::set_style(&cursor, "transform", &format!("translateX({x:.1}px)"));
        browser::set_style(&cursor, "visibility", if is_visible { "visible" } else { "hidden" });
    }
}
