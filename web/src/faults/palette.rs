//! The toolbar of fault tools above the stage.

use netsplit_lab::NodeFrame;
use netsplit_lab::catalog::action_params::is_kubectl_kind;
use netsplit_lab::i18n::labels;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::Action;
use netsplit_lab::scenario::catalogue::{ActionDecl, FaultDecl, NodeUse};
use netsplit_lab::teach::lesson;
use yew::prelude::*;

use super::featured::{featured_actions, find_featured, is_available};
use super::tool::{
    MEMBERSHIP_ACTIONS, PALETTE, POWER_CUT, PaletteTool, available_faults, fault_icon, no_op_warning,
};
use crate::msg::Msg;
use crate::playback::view::history_button;
use crate::run::actions::RunMsg;
use crate::run::model::Run;
use crate::run::undo::HistoryStep;
use crate::search::model::SearchMsg;
use crate::settings::params;
use crate::shell::model::{Dialog, ShellMsg, Ui};
use crate::stage::model::{StageMsg, StageState};
use crate::widgets::controls::roving_tabindex;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// The indexes in [`PALETTE`] at which a new group starts: network faults, then clock and disk faults.
const GROUP_STARTS: [usize; 2] = [5, 9];

/// Renders the palette. During a lesson, it has only the tools that the lesson has introduced so far.
pub fn fault_palette(run: &Run, ui: &Ui, stage_state: &StageState, dispatch: &Callback<Msg>) -> El {
    let lesson_tools = ui.lesson.as_ref().map(|active_lesson| {
        if active_lesson.blocks_playback() {
            // The tools would give the answer away.
            return LessonTools::default();
        }
        let (mut unlocked, new) = lesson::tools(&active_lesson.lesson, active_lesson.step_index);
        unlocked.extend(active_lesson.has_tool(POWER_CUT).then_some(POWER_CUT));
        LessonTools { unlocked, new }
    });
    let active_kind = stage_state.tool.as_ref().map(|active_tool| active_tool.decl.kind.as_str());
    let palette = Palette { run, dispatch, active_kind, lesson_tools };

    let faults: Vec<FaultDecl> = available_faults(&run.catalog).collect();
    let fault_buttons = PALETTE.iter().enumerate().filter_map(|(index, tool)| {
        let decl =
            faults.iter().find(|decl| decl.kind == tool.kind).filter(|_| palette.is_unlocked(tool.kind))?;
        let starts_group = ui.lesson.is_none() && GROUP_STARTS.contains(&index);
        Some(fragment().child(starts_group.then(separator)).child(palette.fault_button(tool, decl)))
    });
    let membership_buttons = palette.membership_buttons();
    let unlocked_kinds = palette.lesson_tools.iter().flat_map(|tools| &tools.unlocked);
    let extra_buttons = unlocked_kinds.filter_map(|kind| palette.extra_lesson_button(kind));
    // A lesson offers these actions through `extra_buttons`.
    let featured =
        featured_actions(run).filter(|action| ui.lesson.is_none() && is_available(run, &action.kind));
    let featured_buttons: Vec<El> = featured.map(|action| palette.featured_button(action)).collect();
    el("div")
        .class(if membership_buttons.is_empty() { "palette" } else { "palette long" })
        .attr("role", "toolbar")
        .attr("aria-label", raw_message("stage-tools"))
        .child(palette.select_button())
        .child(undo_redo_buttons(run, ui, dispatch))
        .child(separator())
        .children(fault_buttons)
        .child(separator())
        .children(membership_buttons)
        .children(extra_buttons)
        .child(ui.lesson.is_none().then(|| palette.more_button()))
        .child(
            (!featured_buttons.is_empty()).then(|| el("span").class("featured").children(featured_buttons)),
        )
}

/// The kinds of tool that the current lesson step allows.
#[derive(Default)]
struct LessonTools<'a> {
    unlocked: Vec<&'a str>,
    /// The tools that this step introduces.
    new: Vec<&'a str>,
}

/// The state that all of the palette's buttons depend on.
struct Palette<'a> {
    run: &'a Run,
    dispatch: &'a Callback<Msg>,
    /// The kind of the active tool, or `None` if clicks select things.
    active_kind: Option<&'a str>,
    /// `None` outside a lesson.
    lesson_tools: Option<LessonTools<'a>>,
}

impl Palette<'_> {
    fn is_unlocked(&self, kind: &str) -> bool {
        self.lesson_tools.as_ref().is_none_or(|tools| tools.unlocked.contains(&kind))
    }

    fn is_new(&self, kind: &str) -> bool {
        self.lesson_tools.as_ref().is_some_and(|tools| tools.new.contains(&kind))
    }

    /// Renders the button that puts the active tool away.
    fn select_button(&self) -> El {
        let is_active = self.active_kind.is_none();
        el("button")
            .class("tool")
            .attr("aria-pressed", is_active)
            .attr("tabindex", roving_tabindex(is_active))
            .emit_on_click(self.dispatch, StageMsg::SelectTool(None))
            .child(icon("i-select", "i20"))
            .child(raw_message("stage-select"))
            .child(tooltip(translate("stage-select", &[]), "V").child(raw_message("stage-select-about")))
    }

    fn fault_button(&self, tool: &PaletteTool, decl: &FaultDecl) -> El {
        let is_active = self.active_kind == Some(tool.kind);
        let is_new = self.is_new(tool.kind);
        let warning = no_op_warning(&self.run.scenario, tool.kind);
        el("button")
            .class(match warning {
                // The fault would have no effect in this scenario.
                Some(_) => "tool idle",
                None if is_new => "tool new",
                None => "tool",
            })
            .attr("data-tool", tool.kind)
            .attr("aria-pressed", is_active)
            .attr("aria-keyshortcuts", tool.key)
            .attr("tabindex", roving_tabindex(is_active))
            .emit_on_click(self.dispatch, StageMsg::SelectTool(Some(tool.kind.to_owned())))
            .child(icon(tool.icon, "i20"))
            .child(&decl.label)
            .optional_attr("aria-description", warning.as_ref())
            .child(is_new.then(|| el("em").attr("aria-hidden", true).child(translate("lesson-new", &[]))))
            .child(tooltip(decl.label.clone(), tool.key).child(warning.as_ref().unwrap_or(&decl.help)))
    }

    /// Renders the buttons that add and remove servers, if the system supports membership changes.
    fn membership_buttons(&self) -> Vec<El> {
        let Some(algorithm) = params::algorithm_of(&self.run.catalog, &self.run.scenario) else {
            return Vec::new();
        };
        let is_offered = |action: &&ActionDecl| {
            MEMBERSHIP_ACTIONS.contains(&action.kind.as_str()) && self.is_unlocked(&action.kind)
        };
        algorithm.actions.iter().filter(is_offered).map(|action| self.membership_button(action)).collect()
    }

    /// Adding a server happens immediately. Removing one activates a tool, so that the user can pick it.
    fn membership_button(&self, action: &ActionDecl) -> El {
        let adds_node = action.node == NodeUse::New;
        let is_active = self.active_kind == Some(action.kind.as_str());
        // Adding a server activates a node that is absent so far, so there must be one left.
        let lacks_spare_node = adds_node && self.run.frame.nodes.iter().all(NodeFrame::is_present);
        let msg = if adds_node {
            Msg::from(RunMsg::PerformAction(Action { kind: action.kind.clone(), ..Action::default() }))
        } else {
            Msg::from(StageMsg::SelectTool(Some(action.kind.clone())))
        };
        // Only one word fits on the button.
        let default_label = raw_message(if adds_node { "tool-add" } else { "tool-remove" });
        let short_label = labels::short_action(&self.run.scenario.system.algorithm, &action.kind)
            .unwrap_or_else(|| default_label.to_owned());
        el("button")
            .class("tool")
            .attr("data-tool", &action.kind)
            .attr("aria-label", &action.label)
            .attr("title", &action.label)
            .attr("aria-pressed", is_active)
            .attr("tabindex", roving_tabindex(is_active))
            .bool_attr("disabled", lacks_spare_node)
            .emit_on_click(self.dispatch, msg)
            .child(icon(if adds_node { "i-plus" } else { "i-minus" }, "i20"))
            .child(short_label)
    }

    /// An action on a node activates a tool, so that the user can pick the node. Any other happens immediately.
    fn featured_button(&self, action: &ActionDecl) -> El {
        let is_active = self.active_kind == Some(action.kind.as_str());
        let msg = if action.node == NodeUse::Required {
            Msg::from(StageMsg::SelectTool(Some(action.kind.clone())))
        } else {
            Msg::from(RunMsg::PerformAction(Action { kind: action.kind.clone(), ..Action::default() }))
        };
        el("button")
            .class("tool")
            .attr("data-tool", &action.kind)
            .attr("aria-pressed", is_active)
            .attr("tabindex", roving_tabindex(is_active))
            .emit_on_click(self.dispatch, msg)
            .child(icon(fault_icon(&action.kind), "i20"))
            .child(&action.label)
    }

    /// Renders a button for a lesson's tool, unless the palette already has one.
    fn extra_lesson_button(&self, kind: &str) -> Option<El> {
        let (icon_id, label, msg) = match kind {
            "heal" => ("i-heal", translate("lesson-heal", &[]), Msg::from(RunMsg::HealAll)),
            "search" => ("i-search", translate("find-title", &[]), SearchMsg::Open.into()),
            "simplify" => ("i-shrink", translate("find-simplify", &[]), SearchMsg::Simplify.into()),
            _ => {
                let decl =
                    self.run.find_tool(kind).filter(|_| !has_own_button(kind) && !is_kubectl_kind(kind))?;
                (fault_icon(kind), decl.label, Msg::from(StageMsg::SelectTool(Some(kind.to_owned()))))
            }
        };
        let button = el("button")
            .class(if self.is_new(kind) { "tool new" } else { "tool" })
            .attr("data-tool", kind.to_owned())
            .attr("aria-pressed", self.active_kind == Some(kind))
            .emit_on_click(self.dispatch, msg);
        Some(button.child(icon(icon_id, "i20")).child(label))
    }

    /// Renders the button that opens the fault dialog. It looks pressed while a tool from that dialog is active.
    fn more_button(&self) -> El {
        let is_active = self
            .active_kind
            .is_some_and(|kind| !has_own_button(kind) && find_featured(self.run, kind).is_none());
        el("button")
            .class("tool")
            .attr("aria-haspopup", "dialog")
            .attr("aria-pressed", is_active)
            .attr("tabindex", roving_tabindex(is_active))
            .emit_on_click(self.dispatch, ShellMsg::SetDialog(Some(Dialog::Faults)))
            .child(icon("i-more", "i20"))
            .child(raw_message("stage-more"))
    }
}

/// Whether the full palette has a button for this kind of fault or action.
fn has_own_button(kind: &str) -> bool {
    MEMBERSHIP_ACTIONS.contains(&kind) || PALETTE.iter().any(|tool| tool.kind == kind)
}

fn tooltip(label: String, shortcut: &'static str) -> El {
    let title = el("b").child(label).child(el("kbd").child(shortcut));
    el("span").class("tip").attr("aria-hidden", true).child(title)
}

fn separator() -> El {
    el("span").class("sep")
}

/// Renders undo and redo on small screens, where the playback controls have no room for them. They appear
/// after the first edit.
fn undo_redo_buttons(run: &Run, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let has_history = run.history.can_step(HistoryStep::Undo) || run.history.can_step(HistoryStep::Redo);
    if !ui.compact || !has_history {
        return fragment();
    }
    let button = |step: HistoryStep, label: &'static str| {
        history_button(run, dispatch, step, "tool").attr("tabindex", roving_tabindex(false)).child(label)
    };
    fragment()
        .child(button(HistoryStep::Undo, raw_message("button-undo")))
        .child(button(HistoryStep::Redo, raw_message("button-redo")))
}
