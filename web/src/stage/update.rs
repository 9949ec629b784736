//! Handles input on the stage.
//!
//! A *tool* is a kind of fault that the user has chosen, and now aims by clicking or by drawing a line.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Target;
use wasm_bindgen::JsCast;
use web_sys::{Event, WheelEvent};

use super::hit;
use super::menu::open_menu_at_button;
use super::model::{GestureResult, PointerInput, PointerPhase, StageMsg, StageState};
use super::render::Line;
use super::wheel::{self, captures_wheel};
use crate::browser;
use crate::context::{Context, Timer};
use crate::faults::tool::Hit;
use crate::navigation::edit::{apply_effects, edit_run};
use crate::run::actions::RunMsg;
use crate::shell::mode::Mode;
use crate::shell::model::{Drawer, Selection, Tab, Toast};
use crate::surfaces::Surfaces;

/// How long a finger has to stay down to open the context menu.
const LONG_PRESS_MS: f64 = 500.0;
/// How long the menu stays locked after the finger is lifted, to ignore the click that the browser then sends.
const MENU_UNLOCK_DELAY_MS: f64 = 350.0;
const NOTICE_DURATION_MS: f64 = 4000.0;

/// Handles a pointer event. Returns whether the DOM has to be rendered, in addition to the canvases.
pub fn on_stage_pointer(stage: &mut StageState, cx: &mut Context, pointer: PointerInput) -> bool {
    if matches!(pointer.phase, PointerPhase::Down | PointerPhase::Move) {
        stage.view_changed = true;
        stage.on_pointer_down_or_move(pointer, &cx.run.frame);
        if pointer.phase == PointerPhase::Down && pointer.is_touch && cx.ui.options.editable {
            cx.start_timer(Timer::LongPress, LONG_PRESS_MS);
        }
        return false;
    }
    cx.ui.needs_redraw = true;
    if stage.menu_locked {
        cx.start_timer(Timer::UnlockMenu, MENU_UNLOCK_DELAY_MS);
    }
    match stage.on_pointer_up(pointer) {
        Some(GestureResult::Click { x, y }) => click_stage_at(stage, cx, x, y),
        Some(GestureResult::LineDrawn(line)) => inject_partition(stage, cx, line),
        Some(GestureResult::LineMoved { fault_index, line }) => {
            move_partition_line(stage, cx, fault_index, line)
        }
        Some(GestureResult::DividerMoved) => {}
        None => return false,
    }
    true
}

/// Passes a click to the active tool, or selects the object at that point.
fn click_stage_at(stage: &mut StageState, cx: &mut Context, x: f64, y: f64) {
    let hit = stage.hit_test(&cx.run, x, y);
    if stage.tool.is_some() || matches!(hit, Some(Hit::Node(_))) {
        return click_target(stage, cx, hit);
    }
    cx.ui.selection = match hit {
        Some(Hit::Link { from, to }) => match (cx.run.node_id(&from), cx.run.node_id(&to)) {
            (Some(from), Some(to)) => Selection::Link(from, to),
            _ => Selection::None,
        },
        Some(Hit::Message(_)) => {
            let index = hit::message_at(&stage.renderer.message_positions, x, y);
            match index.and_then(|index| cx.run.frame.messages.get(index)) {
                Some(message) => Selection::Message(Box::new(cx.run.with_message_id(message))),
                None => Selection::None,
            }
        }
        // A click on a node was handled above.
        Some(Hit::Node(_) | Hit::Box(_)) | None => Selection::None,
    };
    if cx.ui.selection != Selection::None {
        cx.ui.tab = Tab::Inspector;
    }
}

/// Returns the nodes on the smaller side of a line as a fault target. Shows a notice if there are none.
fn partition_target(stage: &StageState, cx: &mut Context, (start, end): Line) -> Option<Target> {
    let indices = hit::smaller_side(&stage.renderer.layout, start, end);
    let nodes = indices.iter().filter_map(|index| cx.run.frame.nodes.get(*index));
    let names: Vec<String> = nodes.map(|node| node.name.clone()).collect();
    if names.is_empty() {
        cx.show_toast(Toast::notice(translate("aim-parts-nothing", &[]), NOTICE_DURATION_MS));
        return None;
    }
    Some(Target::Groups(vec![names]))
}

/// Changes an existing partition to separate the nodes along a new line.
fn move_partition_line(stage: &mut StageState, cx: &mut Context, fault_index: usize, line: Line) {
    let fault = cx.run.session.as_ref().and_then(|session| session.fault(fault_index));
    let (Some(mut fault), Some(target)) = (fault, partition_target(stage, cx, line)) else { return };
    fault.target = target;
    let line = stage.line_to_layout(line);
    let effects = cx.run.update(RunMsg::ReplaceFault { index: fault_index, fault });
    // A toast means that the edit was rejected.
    if effects.toast.is_none() {
        stage.overlay.drawn_lines.insert(fault_index, line);
    }
    apply_effects(cx, effects);
}

/// Injects the active tool's fault along a line that the user drew.
fn inject_partition(stage: &mut StageState, cx: &mut Context, line: Line) {
    let Some(target) = partition_target(stage, cx, line) else { return };
    let Some(fault) = stage.tool.as_ref().map(|tool| tool.fault_on(target)) else { return };
    if let Some(fault_index) = edit_run(cx, RunMsg::InjectFault(fault)) {
        let line = stage.line_to_layout(line);
        stage.overlay.drawn_lines.insert(fault_index, line);
    }
}

/// Zooms around the pointer.
pub fn on_stage_wheel(stage: &mut StageState, surfaces: &Surfaces, cx: &Context, event: &Event) {
    let Some(wheel_event) = event.dyn_ref::<WheelEvent>() else { return };
    let Some(canvas) = surfaces.stage_canvas().filter(|_| captures_wheel(cx, event)) else { return };
    let rect = canvas.get_bounding_client_rect();
    let x = f64::from(wheel_event.client_x()) - rect.left();
    let y = f64::from(wheel_event.client_y()) - rect.top();
    let (_, delta_y) = wheel::delta_in_pixels(wheel_event);
    stage.zoom((x, y), wheel::zoom_factor(delta_y));
    stage.view_changed = true;
}

/// Handles a click, tool or zoom message.
pub fn update_stage(stage: &mut StageState, cx: &mut Context, msg: StageMsg) {
    match msg {
        StageMsg::Click(hit) => click_target(stage, cx, hit),
        StageMsg::SelectTool(_) => {
            update_tool(stage, cx, msg);
            if stage.tool.is_some() {
                cx.ui.dialog = None;
            }
        }
        _ => update_tool(stage, cx, msg),
    }
}

/// Passes a message to the stage's model, and injects the resulting fault, if any.
fn update_tool(stage: &mut StageState, cx: &mut Context, msg: StageMsg) {
    if let Some(fault) = stage.update(msg, &cx.run) {
        edit_run(cx, RunMsg::InjectFault(fault));
    }
}

/// Passes a click to the active tool. Without a tool, a click on a node opens it in the inspector, and
/// one on a box's button opens its menu.
fn click_target(stage: &mut StageState, cx: &mut Context, hit: Option<Hit>) {
    if stage.tool.is_some() {
        return update_tool(stage, cx, StageMsg::Click(hit));
    }
    if let (Some(Hit::Box(_)), Some(button)) = (&hit, browser::focused_element()) {
        return open_menu_at_button(stage, cx, hit, &button);
    }
    let Some(Hit::Node(name)) = hit else { return };
    if let Some(id) = cx.run.node_id(&name) {
        cx.ui.selection = Selection::Node(id);
        cx.ui.tab = Tab::Inspector;
        // On a phone, the inspector is in a drawer.
        if cx.ui.mode == Mode::Workbench && browser::media_matches("(max-width: 599px)") {
            cx.ui.drawer = Drawer::Analysis;
        }
    }
}
