//! The DOM around the stage's canvases: node buttons, the legend and the zoom controls.

use netsplit_lab::Frame;
use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::text::{counted, plain, say};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::crowd::{self, StateGroup};
use super::layout::is_huge_graph;
use super::model::{PointerInput, PointerPhase, StageMsg, StageState, ZoomStep};
use super::neighbors::with_neighbors;
use super::render::{Renderer, sole_balancer};
use super::theme;
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::compare::view::compare_button;
use crate::faults::tool::{Hit, no_op_warning, unaffected_nodes_note};
use crate::faults::tool_options::tool_options;
use crate::run::model::{Run, error_toast};
use crate::shell::mode::Mode;
use crate::shell::model::{Selection, ShellMsg, Ui};
use crate::shell::top_bar;
use crate::util::format;
use crate::widgets::controls::roving_tabindex;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::{decorative_svg, icon, message_glyph};
use crate::widgets::terms::link_first_term;

/// Nodes that always have a button; of more, those around the one where the arrows are have one as well.
const BUTTONS: usize = 256;
/// With more than so many, Tab stops at one of them.
const CROWD: usize = 60;

/// The stage.
pub fn stage_view(run: &Run, ui: &Ui, stage_state: &StageState, refs: &Refs, dispatch: &Callback<Msg>) -> El {
    let active_tool = stage_state.tool.as_ref();
    let (down, moved, up) = pointer(refs, dispatch);
    let behind = run.session.as_ref().and_then(|session| session.playback.achieved_fraction());
    let goal = run.session.as_ref().and_then(|session| session.seek_target);
    let saying = if sole_balancer(&run.frame).is_some() { "sr" } else { "saying" };
    let slow = |text: String| el("p").class("slow").attr("role", "status").child(text);
    el("div")
        .class(if active_tool.is_some() { "stage aim" } else { "stage" })
        .attr("role", "group")
        .attr("aria-label", describe_stage(&run.frame))
        .on_pointer(down, moved, up)
        .child(el("canvas").node_ref(&refs.stage_lower).attr("aria-hidden", true))
        .child(el("canvas").class("above").node_ref(&refs.stage_upper).attr("aria-hidden", true))
        .child(node_buttons(run, ui, stage_state, (&run.frame, &stage_state.renderer), dispatch))
        .child(run.frame.line.as_ref().map(|line| el("p").class(saying).child(line)))
        .child(behind.map(|share| slow(say("stage-behind", &[("speed", format::speed(share))]))))
        .child(goal.map(|goal| slow(say("stage-goal", &[("time", format::time(goal))]))))
        .child(run.open_error.as_ref().map(|trouble| {
            el("p").class("saying err").attr("role", "alert").child(error_toast(trouble).text)
        }))
}

/// What has a row of its own above the stage: the legend, or the armed tool, and how one looks at it.
pub fn stage_toolbar(run: &Run, ui: &Ui, stage_state: &StageState, dispatch: &Callback<Msg>) -> El {
    let first = match &stage_state.tool {
        Some(active_tool) => {
            let kind = active_tool.decl.kind.as_str();
            let idle = no_op_warning(&run.scenario, kind).map(|why| el("span").class("c-warn").child(why));
            let spared =
                || unaffected_nodes_note(kind, &run.frame).map(|who| el("span").class("muted").child(who));
            tool_options(active_tool, &run.frame, idle.or_else(spared), dispatch)
        }
        None => legend(run, ui, stage_state),
    };
    el("div")
        .class(if stage_state.tool.is_some() { "bar aims" } else { "bar" })
        .child(first)
        .child(view_buttons(ui, dispatch))
}

type PointerCallback = Callback<PointerEvent>;

/// What pointers do on the stage and on its nodes.
fn pointer(refs: &Refs, dispatch: &Callback<Msg>) -> (PointerCallback, PointerCallback, PointerCallback) {
    let canvas = refs.stage_lower.clone();
    let emit_pointer = {
        let dispatch = dispatch.clone();
        move |phase: PointerPhase, event: &PointerEvent| {
            let rect = canvas.cast::<Element>().map(|canvas| canvas.get_bounding_client_rect());
            let (left, top) = rect.map_or((0.0, 0.0), |rect| (rect.left(), rect.top()));
            let (x, y) = (f64::from(event.client_x()) - left, f64::from(event.client_y()) - top);
            dispatch.emit(
                StageMsg::Pointer(PointerInput {
                    phase,
                    id: event.pointer_id(),
                    x,
                    y,
                    is_touch: event.pointer_type() == "touch",
                })
                .into(),
            );
        }
    };
    let down = {
        let emit_pointer = emit_pointer.clone();
        Callback::from(move |event: PointerEvent| {
            let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
            let Some(target) = target.filter(|target| target.tag_name() == "CANVAS") else { return };
            if event.button() == 0 {
                let _ = target.set_pointer_capture(event.pointer_id());
                emit_pointer(PointerPhase::Down, &event);
            }
        })
    };
    let moved = {
        let emit_pointer = emit_pointer.clone();
        Callback::from(move |event: PointerEvent| {
            if event.buttons() & 1 == 1 {
                emit_pointer(PointerPhase::Move, &event);
            }
        })
    };
    let up = Callback::from(move |event: PointerEvent| {
        let phase = if event.type_() == "pointercancel" { PointerPhase::Cancel } else { PointerPhase::Up };
        emit_pointer(phase, &event);
    });
    (down, moved, up)
}

/// How the stage is looked at.
fn view_buttons(ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let tool = |id: &str, label: &'static str, title: &'static str, msg: Msg| {
        let button =
            el("button").class("btn sq sm").attr("aria-label", plain(label)).attr("title", plain(title));
        button.emit_on_click(dispatch, msg).child(icon(id, "i16"))
    };
    let full = ui.fullscreen;
    let wide = tool("i-fit", "stage-full", "stage-full", ShellMsg::SetFullscreen(!full).into())
        .attr("aria-pressed", full);
    el("div")
        .class("look")
        .attr("role", "group")
        .attr("aria-label", plain("stage-view"))
        .child((ui.mode == Mode::Workbench).then(|| compare_button(dispatch)))
        .child(tool("i-minus", "stage-zoom-out", "stage-zoom-out-key", StageMsg::Zoom(ZoomStep::Out).into()))
        .child(tool("i-plus", "stage-zoom-in", "stage-zoom-in-key", StageMsg::Zoom(ZoomStep::In).into()))
        .child(tool("i-tidy", "stage-tidy", "stage-tidy-key", StageMsg::Zoom(ZoomStep::Reset).into()))
        .child(wide)
}

/// What a stage shows, in words.
pub fn describe_stage(frame: &Frame) -> String {
    let (nodes, clients) = (top_bar::server_count(frame), top_bar::client_count(frame));
    let args = [("nodes", counted("count-nodes", nodes)), ("clients", counted("count-clients", clients))];
    let words = say("stage-is", &args);
    if frame.partitions.is_empty() { words } else { format!("{words}, {}", plain("label-partitioned")) }
}

/// The nodes' buttons: of the run that is shown, or of the one beside it, with its picture and its stage.
pub fn node_buttons(
    run: &Run,
    ui: &Ui,
    stage_state: &StageState,
    (frame, stage): (&Frame, &Renderer),
    dispatch: &Callback<Msg>,
) -> El {
    let present = || frame.nodes.iter().enumerate().filter(|(_, node)| node.status != "absent");
    let crowd = present().nth(CROWD).is_some();
    let focused_index = present()
        .find(|(_, node)| node.id == stage_state.focused_node)
        .or(present().next())
        .map(|(at, _)| at);
    let many = focused_index.filter(|_| present().nth(BUTTONS).is_some());
    let beside = !std::ptr::eq(frame, &run.frame);
    let near = many.map_or_else(Vec::new, |at| with_neighbors(&stage.layout, at));
    // What is selected is so in both, by its name.
    let selected = match ui.selection {
        Selection::Node(id) => run.frame.nodes.iter().find(|node| node.id == id),
        _ => None,
    };
    let mut list = el("div").class(if crowd { "nodes crowd" } else { "nodes" });
    for (order, (at, node)) in present().enumerate() {
        if order >= BUTTONS && !near.contains(&at) {
            continue;
        }
        let picked = stage_state
            .tool
            .as_ref()
            .is_some_and(|active_tool| active_tool.picked_nodes.contains(&node.name));
        let mut words = node.name_in_words.clone();
        if beside {
            words = format!("{words}, {}", plain("compare-run"));
        }
        let button = el("button")
            .key(node.id.to_string())
            .attr("data-node", u64::from(node.id))
            .attr("data-name", &node.name)
            .attr("aria-label", words)
            .attr("tabindex", roving_tabindex(!crowd || focused_index == Some(at)))
            .attr("aria-pressed", picked || selected.is_some_and(|selected| selected.name == node.name))
            .emit_on_click(dispatch, StageMsg::Click(Some(Hit::Node(node.name.clone()))));
        list = list.child(button);
    }
    list
}

/// The kinds of message that are on the stage.
fn legend(run: &Run, ui: &Ui, stage_state: &StageState) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let entry = |(at, kind): (usize, &netsplit_lab::Legend)| {
        let same = |other: &&netsplit_lab::Legend| other.role == kind.role && other.shape == kind.shape;
        // Kinds that look the same share an entry; its title names them all.
        if session.legend[..at].iter().any(|other| same(&other)) {
            return None;
        }
        let alike = || session.legend.iter().enumerate().filter(|(_, kind)| same(kind));
        if !alike().any(|(at, _)| stage_state.legend_shows(Some(at))) {
            return None;
        }
        let all: Vec<&str> = alike().map(|(_, kind)| kind.label.as_str()).collect();
        Some(
            // Whoever has the focus in it keeps it when others come and go.
            el("li")
                .key(format!("{} {}", kind.role, kind.shape))
                .attr("title", all.join(", "))
                .child(message_glyph(&kind.role, &kind.shape))
                .child(link_first_term(&kind.label)),
        )
    };
    // Of a crowd: how many are what. Where everybody is the same that says nothing.
    let crowd = run.frame.nodes.len() > CROWD;
    let groups = if crowd { crowd::group_by_state(&run.frame) } else { Vec::new() };
    let shards = hues_are_shards(&run.scenario);
    let group = |group: &StateGroup| {
        let dot = el("circle").attr("r", if group.dot_style == "faint" { "2.2" } else { "5" });
        let look = if group.dot_style.is_empty() { "full" } else { group.dot_style.as_str() };
        let drawing =
            decorative_svg("-7 -7 14 14", format!("dot {look} {}", theme::hue_class(group.hue, shards)))
                .child(dot);
        let count = el("b").child(format::count(group.count));
        el("li")
            .key(format!("{} {look}", group.state))
            .child(drawing)
            .child(link_first_term(&group.state))
            .child(count)
    };
    let many = groups.len() > 1;
    el("ul")
        .class("legend")
        .optional_attr("tabindex", ui.compact.then_some("0"))
        .attr("aria-label", plain("label-legend"))
        .children(groups.iter().filter(|_| many).map(group))
        .children(session.legend.iter().enumerate().filter(|_| !is_huge_graph(&run.frame)).filter_map(entry))
        .child(stage_state.legend_shows(None).then(|| {
            el("li").key(String::new()).child(message_glyph("fault", "cross")).child(plain("stage-lost"))
        }))
}
