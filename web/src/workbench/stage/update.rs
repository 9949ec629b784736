//! Handles input on the stage.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Fault;
use netsplit_on_demand::part;
use wasm_bindgen::JsCast;
use web_sys::{Event, WheelEvent};

use super::hit;
use super::menu::{open_at_button, open_at_point};
use super::model::{GestureResult, PointerInput, PointerPhase, StageMsg, StageState};
use super::render::Line;
use super::surfaces::Surfaces;
use super::wheel::{self, captures_wheel};
use crate::session::context::{Context, Timer};
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Drawer, Tab, Toast};
use crate::session::intent::selection::{Hit, Selection};
use crate::session::loading::parts::if_loaded;
use crate::session::navigation::edit::{apply_effects, edit_run};
use crate::session::settings::faults::isolate;
use crate::ui::browser;
use crate::workbench::faults::menu::shortcut_choice;

/// How long a menu stays locked after the finger is lifted, to ignore the click that the browser then sends.
const MENU_UNLOCK_DELAY_MS: f64 = 350.0;
const NOTICE_DURATION_MS: f64 = 4000.0;

/// Handles a pointer event. Returns whether the DOM has to be rendered, in addition to the canvases.
pub fn on_stage_pointer(
    stage: &mut StageState,
    surfaces: &Surfaces,
    cx: &mut Context,
    pointer: PointerInput,
) -> bool {
    if matches!(pointer.phase, PointerPhase::Down | PointerPhase::Move) {
        stage.view_changed = true;
        stage.on_pointer_down_or_move(pointer, &cx.run.frame);
        if pointer.phase == PointerPhase::Down {
            stage.press_closes_menu = browser::element_exists(".menu");
        }
        return false;
    }
    cx.ui.needs_redraw = true;
    let Some(result) = stage.on_pointer_up(pointer) else { return false };
    // Only a canceled gesture gets here without the workbench.
    if_loaded!(part::WORKBENCH, finish_gesture(stage, surfaces, cx, result, pointer.is_touch));
    true
}

fn finish_gesture(
    stage: &mut StageState,
    surfaces: &Surfaces,
    cx: &mut Context,
    result: GestureResult,
    is_touch: bool,
) {
    match result {
        GestureResult::Click { x, y } => {
            click_stage_at(stage, surfaces, cx, x, y);
            if is_touch {
                stage.menu_locked = true;
                cx.start_timer(Timer::UnlockMenu, MENU_UNLOCK_DELAY_MS);
            }
        }
        GestureResult::LineDrawn(line) => inject_partition(stage, cx, line),
        GestureResult::LineMoved { fault_index, line } => move_partition_line(stage, cx, fault_index, line),
        GestureResult::DividerMoved => {}
    }
}

/// Opens the menu of the object at a point, or picks it for a partition.
fn click_stage_at(stage: &mut StageState, surfaces: &Surfaces, cx: &mut Context, x: f64, y: f64) {
    let Some(canvas) = surfaces.stage_canvas().map(|canvas| canvas.get_bounding_client_rect()) else {
        return;
    };
    match stage.hit_test(&cx.run, x, y) {
        Some(hit) if stage.partition.is_some() => update_stage(stage, cx, StageMsg::Click(hit)),
        // Boxes and links are everywhere, so a click that dismisses a menu would usually open another.
        Some(Hit::Box(_) | Hit::Link { .. }) if stage.press_closes_menu => {}
        Some(hit) => {
            follow_with_inspector(cx, &hit);
            open_at_point(cx, hit, x + canvas.left(), y + canvas.top());
        }
        None if stage.press_closes_menu => {}
        None => (cx.ui.selection, stage.board.selected) = (Selection::None, None),
    }
}

/// Shows `hit` in the inspector if that is open anyway.
fn follow_with_inspector(cx: &mut Context, hit: &Hit) {
    if cx.ui.shows_tab(Tab::Inspector)
        && let Some(selection) = cx.run.selection_of(hit)
    {
        cx.ui.selection = selection;
    }
}

/// Returns the partition that cuts off the nodes on the smaller side of a line. Shows a notice if there are none.
fn partition_along(stage: &StageState, cx: &mut Context, (start, end): Line) -> Option<Fault> {
    let indices = hit::smaller_side(&stage.renderer.layout, start, end);
    let nodes = indices.iter().filter_map(|index| cx.run.frame.nodes.get(*index));
    let names: Vec<String> = nodes.map(|node| node.name.clone()).collect();
    if names.is_empty() {
        cx.show_toast(Toast::notice(translate("aim-parts-nothing", &[]), NOTICE_DURATION_MS));
        return None;
    }
    Some(isolate(names))
}

/// Changes an existing partition to separate the nodes along a new line.
fn move_partition_line(stage: &mut StageState, cx: &mut Context, fault_index: usize, line: Line) {
    let fault = cx.run.session.as_ref().and_then(|session| session.fault(fault_index));
    let (Some(mut fault), Some(moved)) = (fault, partition_along(stage, cx, line)) else { return };
    fault.target = moved.target;
    let line = stage.line_to_layout(line);
    let effects = cx.run.update(RunMsg::ReplaceFault { index: fault_index, fault });
    // A toast means that the edit was rejected.
    if effects.toast.is_none() {
        stage.overlay.drawn_lines.insert(fault_index, line);
    }
    apply_effects(cx, effects);
}

/// Injects a partition along a line that the user drew.
fn inject_partition(stage: &mut StageState, cx: &mut Context, line: Line) {
    let Some(fault) = partition_along(stage, cx, line) else { return };
    stage.partition = None;
    if let Some(fault_index) = edit_run(cx, RunMsg::InjectFault(fault)) {
        let line = stage.line_to_layout(line);
        stage.overlay.drawn_lines.insert(fault_index, line);
    }
}

/// Zooms around the pointer.
pub fn on_stage_wheel(stage: &mut StageState, surfaces: &Surfaces, cx: &Context, event: &Event) {
    let Some(wheel_event) = event.dyn_ref::<WheelEvent>() else { return };
    let Some(canvas) = surfaces.stage_canvas() else { return };
    if !captures_wheel(cx, event) {
        return;
    }
    let rect = canvas.get_bounding_client_rect();
    let x = f64::from(wheel_event.client_x()) - rect.left();
    let y = f64::from(wheel_event.client_y()) - rect.top();
    let (_, delta_y) = wheel::delta_in_pixels(wheel_event);
    stage.zoom((x, y), wheel::zoom_factor(delta_y));
    stage.view_changed = true;
}

/// Handles every message but pointer events.
pub fn update_stage(stage: &mut StageState, cx: &mut Context, msg: StageMsg) {
    match msg {
        StageMsg::Click(hit) if stage.partition.is_none() => {
            follow_with_inspector(cx, &hit);
            open_at_button(cx, hit);
        }
        StageMsg::DeliverNewMessages => super::targets::deliver_new_messages(cx),
        StageMsg::Shortcut(kind) => inject_by_key(cx, kind),
        _ => {
            // Apply and Cancel disappear with the mode.
            if browser::element_exists(".aimbar :focus") {
                cx.focus.pending_selector = Some(".tool-row [data-tool=partition]");
            }
            let clicked = if let StageMsg::Click(Hit::Node(name)) = &msg { Some(name.clone()) } else { None };
            if let Some(fault) = stage.update(msg) {
                edit_run(cx, RunMsg::InjectFault(fault));
            }
            if let Some((tool, server)) = stage.partition.as_mut().zip(clicked) {
                tool.bring_along(&server, cx.run.clients_pinned_to(&server));
            }
            // An embed's instructions are in its tool row.
            if stage.partition.is_some() && cx.ui.mode == Mode::Embed {
                cx.ui.drawer = Drawer::Faults;
            } else if stage.partition.is_some() && cx.ui.drawer == Drawer::Rail {
                cx.ui.drawer = Drawer::Closed;
            }
        }
    }
}

/// Injects a fault on the node that has the focus, or else on the selected node or link.
fn inject_by_key(cx: &mut Context, kind: &str) {
    let focused = browser::focused_element().and_then(|element| element.get_attribute("data-name"));
    let selected = || match cx.ui.selection.to_link_name(&cx.run.frame)?.split_once("<>") {
        Some((from, to)) => Some(Hit::Link { from: from.to_owned(), to: to.to_owned() }),
        None => cx.ui.selection.to_link_name(&cx.run.frame).map(Hit::Node),
    };
    let Some(hit) = focused.map(Hit::Node).or_else(selected) else {
        return cx.show_toast(Toast::notice(translate("shortcut-needs-target", &[]), NOTICE_DURATION_MS));
    };
    let choice = shortcut_choice(&cx.run, &cx.ui, &hit, kind);
    if !matches!(choice, Some(Intent::Edit(_))) {
        // The menu asks for the link's other end, or shows what is possible instead.
        open_at_button(cx, hit);
    }
    if let Some(msg) = choice {
        cx.route(msg);
    }
}
