//! The rules by which a recording, a lesson, the story editor or the home page restricts the messages of other features.

use netsplit_lab::i18n::text::translate;
use netsplit_on_demand::{on_demand, part};

use super::msg::{BrowserMsg, Msg};
use crate::author::story_editor::entry::{Edit, EditorMsg};
use crate::build::design::model::BuildMsg;
use crate::inspect::search::model::SearchMsg;
use crate::inspect::sheets::model::SheetMsg;
use crate::inspect::sweep::model::SweepMsg;
use crate::session::context::Context;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Dialog, Sheet};
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::selection::Hit;
use crate::session::intent::ui::UiMsg;
use crate::session::navigation::open::open_welcome_story;
use crate::session::run::undo::HistoryStep;
use crate::workbench::stage::model::StageMsg;

/// Returns why `msg` cannot be handled, if the run is a recording.
pub(crate) fn recording_refusal(cx: &Context, msg: &Msg) -> Option<String> {
    cx.run.scenario.system.recording.as_deref()?;
    let reason = match msg {
        Msg::Share(_) => "file-recording-no-link",
        // The start of the drag has been refused already.
        Msg::Run(RunMsg::DragFaultTo(_) | RunMsg::EndFaultDrag) => return None,
        Msg::Run(_)
        | Msg::Setup(_)
        | Msg::Branch(_)
        | Msg::Compare(_)
        | Msg::Search(_)
        | Msg::Sweep(SweepMsg::Start)
        | Msg::Stage(StageMsg::TogglePartition | StageMsg::Shortcut(_))
        | Msg::Sheets(SheetMsg::Open(Some(Sheet::Sweep | Sheet::Cap(_))))
        | Msg::Ui(UiMsg::SetDialog(Some(Dialog::Faults(_)))) => "file-recording-fixed",
        _ => return None,
    };
    Some(translate(reason, &[]))
}

/// Returns the reason why the current step forbids `msg`, or `None` if it is allowed.
pub(crate) fn lesson_refusal(cx: &Context, msg: &Msg) -> Option<String> {
    let active = cx.ui.lesson.as_deref()?;
    let has_tool = |kind: &str| active.has_tool(kind);
    let allowed = match msg {
        Msg::Playback(
            PlaybackMsg::SetSpeed(_)
            | PlaybackMsg::StepSpeed { .. }
            | PlaybackMsg::SetAutoSpeed(_)
            | PlaybackMsg::SetScrubbing(_),
        ) => true,
        Msg::Playback(_)
        | Msg::Stage(StageMsg::TogglePartition | StageMsg::Shortcut(_))
        | Msg::Run(RunMsg::InjectFault(_))
        | Msg::Search(_)
            if active.blocks_playback() =>
        {
            return Some(translate("lesson-answer-first", &[]));
        }
        // Selecting an event on a board shows how it relates to the others.
        Msg::Stage(StageMsg::Select(_)) if active.awaits_answer() => {
            return Some(translate("lesson-answer-first", &[]));
        }
        Msg::Stage(StageMsg::TogglePartition) => has_tool("partition"),
        Msg::Stage(StageMsg::Shortcut(kind)) => has_tool(kind),
        Msg::Run(RunMsg::InjectFault(fault)) => has_tool(&fault.kind),
        Msg::Run(RunMsg::PerformAction(action)) => has_tool(&action.kind),
        Msg::Run(RunMsg::HealFault(_) | RunMsg::HealAll) => has_tool("heal"),
        Msg::Search(SearchMsg::Open) => has_tool("search"),
        Msg::Search(SearchMsg::Simplify) => has_tool("simplify"),
        Msg::Setup(_) => has_tool("settings"),
        _ => true,
    };
    (!allowed).then(|| translate("lesson-later", &[]))
}

/// Opens the home page's story in the workbench if `msg` needs a run.
pub(crate) fn leave_welcome_if_needed(cx: &mut Context, msg: &Msg) {
    let needs_run = match msg {
        Msg::Browser(_) | Msg::LoadParts(_) | Msg::ReportProgress(_) | Msg::Welcome(_) | Msg::Window(_) => {
            false
        }
        Msg::OpenGalleryScenario(_) | Msg::EditGalleryScenario(_) | Msg::OpenSystem { .. } => false,
        Msg::Ui(msg) => matches!(msg, UiMsg::OpenWorkbench | UiMsg::SetPresenting(true)),
        _ => true,
    };
    if needs_run && cx.ui.mode == Mode::Welcome {
        on_demand!(part::WORKBENCH, open_welcome_story(cx));
    }
}

/// Returns the story editor's own message in place of one that would edit or leave its run.
pub(super) fn story_editor_substitute(msg: &Msg) -> Option<EditorMsg> {
    let toggle_subject = |name: &str| EditorMsg::Edit(Edit::ToggleSubject(name.to_owned()));
    Some(match msg {
        Msg::Ui(UiMsg::Undo) => EditorMsg::Step(HistoryStep::Undo),
        Msg::Ui(UiMsg::Redo) => EditorMsg::Step(HistoryStep::Redo),
        Msg::Stage(StageMsg::Click(Hit::Node(name))) => toggle_subject(name),
        Msg::Screen(msg) => match msg.get::<BuildMsg>()? {
            BuildMsg::ClickPart(name) => toggle_subject(name),
            BuildMsg::ToggleCard(_) | BuildMsg::Cancel => return None,
            _ => EditorMsg::Refuse,
        },
        Msg::Run(_)
        | Msg::Setup(_)
        | Msg::Branch(_)
        | Msg::Compare(_)
        | Msg::Breakpoints(_)
        | Msg::Sheets(_)
        | Msg::Search(_)
        | Msg::Why(_)
        | Msg::Stage(StageMsg::TogglePartition | StageMsg::Shortcut(_) | StageMsg::Click(_))
        | Msg::Browser(BrowserMsg::ContextMenu(_))
        | Msg::Ui(UiMsg::SelectTab(_) | UiMsg::SetPresenting(true)) => EditorMsg::Refuse,
        _ => return None,
    })
}
