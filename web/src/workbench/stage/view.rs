//! The DOM around the stage's canvases: node buttons, status lines and the zoom controls.
//!
//! A *crowd* is a cluster with more than [`CROWD_THRESHOLD`](super::render::CROWD_THRESHOLD) nodes.
//!
//! The CSS classes are `saying` (an error on the stage), `slow` (a notice in its corner), `look` (the
//! view buttons), `aim` (a partition is being drawn), and `sr` (only for screen readers).

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::stage::{Actor, Spotlight};
use netsplit_lab::{Frame, NodeFrame};
use netsplit_on_demand::{on_demand, part};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::board::takes_turns;
use super::board::view::{board_controls, board_id, board_switch, divider, paced_board_text};
use super::boxes::box_buttons;
use super::legend::legend;
use super::model::{PointerInput, PointerPhase, StageMsg, StageState, ZoomStep};
use super::neighbors::with_neighbors;
use super::render::{Renderer, is_crowd};
use super::surfaces::Refs;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Drawer;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::selection::{Hit, Selection};
use crate::session::intent::ui::WindowMsg;
use crate::session::run::model::{Run, error_toast};
use crate::session::run::title::{client_count, server_count, with_partitions};
use crate::session::simulation::Session;
use crate::ui::util::format;
use crate::ui::widgets::controls::roving_tabindex;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// The number of nodes that always have a button. Beyond that, only the focused node and its neighbors do.
const MAX_BUTTONS: usize = 256;

/// Renders the main stage: its canvases, node buttons and status lines.
pub fn stage_view(run: &Run, ui: &Ui, stage: &StageState, refs: &Refs, dispatch: &Callback<Intent>) -> El {
    let handlers = pointer_handlers(refs, dispatch);
    let session = run.session.as_ref();
    let open_error = run
        .open_error
        .as_ref()
        .map(|error| el("p").class("saying err").attr("role", "alert").child(error_toast(error).text));
    let renderer = &stage.renderer;
    let can_edit = ui.options.editable && (stage.board.is_adjustable || ui.is_drawer_open(Drawer::Faults));
    let has_targets = !renderer.picture().targets.is_empty() && stage.partition.is_none();
    let spotlight = &stage.overlay.framing.spotlight;
    let is_still = session.is_some_and(|session| !session.playback.playing && session.seek_target.is_none());
    let element = if is_still && renderer.is_up_to_date(spotlight) {
        with_layout_report(el("div"), renderer, spotlight)
    } else {
        el("div")
    };
    element
        .class(if stage.partition.is_some() { "stage aim" } else { "stage" })
        .attr("role", "group")
        .attr("aria-label", describe_stage(&run.frame))
        .on_pointer(handlers.on_down, handlers.on_move, handlers.on_up)
        .child(el("canvas").node_ref(&refs.stage_lower).attr("aria-hidden", true))
        .child(el("canvas").class("above").node_ref(&refs.stage_upper).attr("aria-hidden", true))
        .child(node_buttons(run, ui, stage, (&run.frame, &stage.renderer), dispatch))
        .child(can_edit.then(|| box_buttons(renderer, dispatch)))
        .child(has_targets.then(|| {
            on_demand!(part::BOARD_TARGETS, super::targets::target_buttons(run, ui, stage, dispatch))
        }))
        .child(divider(&stage.board, renderer.picture(), dispatch))
        .child(paced_board_text(&stage.board, renderer.snapshot(), is_still))
        .child(session.and_then(|session| pace_notice(session, dispatch)))
        .child(open_error)
}

/// Says that a seek is under way, with a button that ends it, or else that playback lags. It is not a live region, because it
/// would interrupt a story's captions.
pub fn pace_notice(session: &Session, dispatch: &Callback<Intent>) -> Option<El> {
    let Some(target) = session.seek_target else {
        let speed = format::speed(session.playback.achieved_fraction()?);
        return Some(el("p").class("slow").child(translate("stage-behind", &[("speed", speed)])));
    };
    let cancel = el("button").class("btn line sm").emit_on_click(dispatch, PlaybackMsg::CancelSeek);
    let text = el("span").child(translate("stage-goal", &[("time", format::clock(target))]));
    Some(el("p").class("slow seeking").child(text).child(cancel.child(raw_message("button-cancel"))))
}

/// Renders the row below the stage. It has the controls of the view and the board, so that they cover no label.
pub fn legend_bar(run: &Run, ui: &Ui, stage: &StageState, dispatch: &Callback<Intent>) -> El {
    let controls = if takes_turns(run, ui) {
        board_switch(&stage.board, stage.renderer.snapshot(), dispatch)
    } else {
        board_controls(&stage.board, &stage.renderer, dispatch)
    };
    let view_buttons = stage.board.is_adjustable.then(|| view_buttons(ui, &stage.renderer, dispatch));
    el("div").class("bar").child(legend(run, ui, stage)).child(controls).child(view_buttons)
}

/// Adds attributes that tell scripts, such as the browser tests, whether everything has found a place.
fn with_layout_report(element: El, renderer: &Renderer, spotlight: &Spotlight) -> El {
    let picture = renderer.picture();
    let is_missing = |subject: &&String| !picture.anchors.iter().any(|(id, _)| id == *subject);
    let missing: Vec<&str> = spotlight.subjects.iter().filter(is_missing).map(String::as_str).collect();
    let callout = match picture.callout_area {
        Some(_) => "placed",
        None if spotlight.callout.is_empty() || renderer.options().hides_callout => "none",
        None => "missing",
    };
    element
        .attr("data-problems", picture.problems().len() as u64)
        .attr("data-callout", callout)
        .attr("data-subjects", spotlight.subjects.join(" "))
        .attr("data-missing-subjects", missing.join(" "))
        .attr("data-board", picture.board_area.and(board_id(renderer.snapshot())).unwrap_or(""))
}

/// Renders the system's latest decision below the stage. A load balancer's line is always there, so that the
/// stage keeps its size.
pub fn latest_decision(run: &Run, frame: &Frame) -> Option<El> {
    let algorithm = run.catalog.algorithm(&run.scenario.system.pattern, &run.scenario.system.algorithm);
    let has_balancer = algorithm.is_some_and(|decl| decl.roles.iter().any(|role| role.id == "balancer"));
    let has_line = frame.line.is_some() || has_balancer;
    // A balancer's decision has no subject, whereas other systems report whole sentences.
    let subject = if has_balancer { format!("{} ", raw_message("role-balancer")) } else { String::new() };
    let with_subject = |line: &String| subject + line;
    let text = frame.line.as_ref().map(with_subject).unwrap_or_default();
    has_line.then(|| el("p").class("decision").attr("title", &text).child(text))
}

/// The pointer event handlers of an element that contains a canvas.
pub struct PointerHandlers {
    pub on_down: Callback<PointerEvent>,
    pub on_move: Callback<PointerEvent>,
    /// Handles both `pointerup` and `pointercancel`.
    pub on_up: Callback<PointerEvent>,
}

/// Captures the pointer if its primary button was pressed on a canvas or the divider, and returns whether it was.
pub fn capture_canvas_press(event: &PointerEvent) -> bool {
    let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
    let is_surface = |target: &Element| target.matches("canvas, .divider").unwrap_or(false);
    let Some(surface) = target.filter(|target| is_surface(target) && event.button() == 0) else {
        return false;
    };
    let _ = surface.set_pointer_capture(event.pointer_id());
    true
}

/// Returns handlers that dispatch pointer events in stage coordinates.
fn pointer_handlers(refs: &Refs, dispatch: &Callback<Intent>) -> PointerHandlers {
    let canvas = refs.stage_lower.clone();
    let dispatch = dispatch.clone();
    let emit = move |phase: PointerPhase, event: &PointerEvent| {
        let rect = canvas.cast::<Element>().map(|canvas| canvas.get_bounding_client_rect());
        let (left, top) = rect.map_or((0.0, 0.0), |rect| (rect.left(), rect.top()));
        let input = PointerInput {
            phase,
            id: event.pointer_id(),
            x: f64::from(event.client_x()) - left,
            y: f64::from(event.client_y()) - top,
            is_touch: event.pointer_type() == "touch",
        };
        dispatch.emit(StageMsg::Pointer(input).into());
    };
    let on_down = {
        let emit = emit.clone();
        Callback::from(move |event: PointerEvent| {
            if capture_canvas_press(&event) {
                emit(PointerPhase::Down, &event);
            }
        })
    };
    let on_move = {
        let emit = emit.clone();
        Callback::from(move |event: PointerEvent| {
            let primary_button_down = event.buttons() & 1 == 1;
            if primary_button_down {
                emit(PointerPhase::Move, &event);
            }
        })
    };
    let on_up = Callback::from(move |event: PointerEvent| {
        let phase = if event.type_() == "pointercancel" { PointerPhase::Cancel } else { PointerPhase::Up };
        emit(phase, &event);
    });
    PointerHandlers { on_down, on_move, on_up }
}

/// Renders the buttons for zooming and full screen. They stay visible while the view is not the default one.
fn view_buttons(ui: &Ui, renderer: &Renderer, dispatch: &Callback<Intent>) -> El {
    let button = |icon_id: &str, label_id: &'static str, title_id: &'static str, msg: Intent| {
        el("button")
            .class("btn sq sm")
            .attr("aria-label", raw_message(label_id))
            .attr("title", raw_message(title_id))
            .emit_on_click(dispatch, msg)
            .child(icon(icon_id, "i16"))
    };
    let zoom = |step: ZoomStep| Intent::from(StageMsg::Zoom(step));
    let toggle_fullscreen = WindowMsg::SetFullscreen(!ui.fullscreen).into();
    el("div")
        .class(if renderer.camera.is_identity() && renderer.moved_nodes.is_empty() {
            "look"
        } else {
            "look changed"
        })
        .attr("role", "group")
        .attr("aria-label", raw_message("stage-view"))
        .child(button("i-minus", "stage-zoom-out", "stage-zoom-out-key", zoom(ZoomStep::Out)))
        .child(button("i-plus", "stage-zoom-in", "stage-zoom-in-key", zoom(ZoomStep::In)))
        .child(button("i-tidy", "stage-tidy", "stage-tidy-key", zoom(ZoomStep::Reset)))
        .child(
            button("i-fit", "stage-full", "stage-full", toggle_fullscreen)
                .attr("aria-pressed", ui.fullscreen),
        )
}

/// Returns a stage's accessible name, which counts the nodes and mentions any partition.
pub fn describe_stage(frame: &Frame) -> String {
    let args = [
        ("nodes", translate_count("count-nodes", server_count(frame))),
        ("clients", translate_count("count-clients", client_count(frame))),
    ];
    with_partitions(translate("stage-is", &args), frame)
}

/// Renders the transparent buttons that make nodes available to the keyboard and to screen readers.
///
/// `frame` and `renderer` belong either to the main run or to the second run of a comparison.
pub fn node_buttons(
    run: &Run,
    ui: &Ui,
    stage: &StageState,
    (frame, renderer): (&Frame, &Renderer),
    dispatch: &Callback<Intent>,
) -> El {
    // A topology's clients come and go, so their buttons could not keep the focus.
    let topology = renderer.snapshot().scene.topology.as_ref();
    let stays = |id: &u32| {
        !renderer.snapshot().is_stacked(*id)
            && topology.is_none_or(|map| map.servers.contains(id) || map.services.contains(id))
    };
    let present = || frame.nodes.iter().enumerate().filter(|(_, node)| node.is_present() && stays(&node.id));
    // In a crowd, only the focused node is a tab stop.
    let is_crowd = is_crowd(frame);
    let focused = present().find(|(_, node)| node.id == stage.focused_node).or(present().next());
    let focused_index = focused.map(|(index, _)| index);
    let near_focus = match focused_index {
        Some(index) if present().nth(MAX_BUTTONS).is_some() => with_neighbors(&renderer.layout, index),
        _ => Vec::new(),
    };
    let is_second_run = !std::ptr::eq(frame, &run.frame);
    // The selection applies to both runs, whose nodes are matched by name.
    let selected = match ui.selection {
        Selection::Node(id) => run.frame.nodes.iter().find(|node| node.id == id),
        _ => None,
    };
    let mut buttons = el("div").class(if is_crowd { "nodes crowd" } else { "nodes" });
    for (order, (index, node)) in present().enumerate() {
        let has_button = order < MAX_BUTTONS || near_focus.contains(&index);
        if !has_button {
            continue;
        }
        let is_picked = stage.partition.as_ref().is_some_and(|tool| tool.picked_nodes.contains(&node.name));
        let is_selected = selected.is_some_and(|selected| selected.name == node.name);
        let mut label = node_name(node, renderer.snapshot().actor(node.id));
        if is_second_run {
            label = format!("{label}, {}", raw_message("compare-run"));
        }
        let button = el("button")
            .key(node.id.to_string())
            .attr("data-node", u64::from(node.id))
            .attr("data-name", &node.name)
            .attr("aria-label", label)
            .attr("tabindex", roving_tabindex(!is_crowd || focused_index == Some(index)))
            .attr("aria-pressed", is_picked || is_selected)
            .emit_on_click(dispatch, StageMsg::Click(Hit::Node(node.name.clone())));
        buttons = buttons.child(button);
    }
    buttons
}

/// Returns a node's accessible name, including the kind and the state that the map shows.
fn node_name(node: &NodeFrame, actor: Option<&Actor>) -> String {
    let mut name = node.name_in_words.clone();
    let texts = actor.into_iter().flat_map(|actor| [&actor.kind, &actor.state.text]);
    for part in texts.flat_map(|text| text.split(", ")) {
        let has_part = name.split(", ").any(|other| other.eq_ignore_ascii_case(part));
        if !part.is_empty() && !has_part {
            name = format!("{name}, {part}");
        }
    }
    name
}
