//! Handles the messages of the code screen.

use netsplit_lab::scenario::Code;

use super::check::{self, CheckState, GoalCheck};
use super::draft::Draft;
use super::model::{CONSOLE_PAGE, CodeMsg, CodeScreen, Workspace};
use super::{editor, files, refresh};
use crate::session::context::Context;
use crate::session::intent::overlay::Drawer;
use crate::session::intent::selection::Selection;
use crate::session::navigation::address::requested_key;
use crate::session::navigation::code::task::Task;
use crate::session::navigation::open::{install_session, open_in_new_entry, open_paused, show_open_error};
use crate::session::run::model::error_toast;
use crate::session::simulation::playback::PlayState;
use crate::ui::browser;
use crate::workbench::screen::Stages;

pub fn update(screen: &mut CodeScreen, cx: &mut Context, msg: CodeMsg) {
    if let CodeMsg::OpenFile(file) = &msg {
        return files::open(screen, cx, file);
    }
    let Some(workspace) = screen.workspace.as_mut() else { return };
    let layout = &mut workspace.layout;
    match msg {
        CodeMsg::OpenFile(_) => {}
        CodeMsg::OpenTask(key) => Task::from_key(&key).iter().for_each(|task| open_task(screen, cx, task)),
        CodeMsg::ExercisesLoaded => workspace.read_library(),
        CodeMsg::EditorLoaded => {
            if browser::element_exists(".code-source:focus") {
                cx.focus.pending_selector = Some(editor::TAG);
            }
        }
        CodeMsg::Edit { file, text } => {
            layout.offers_undo = false;
            if let Some(draft) = &mut workspace.draft {
                draft.edit(file, text, workspace.task.starter().as_ref());
            }
        }
        CodeMsg::Run => run(screen, cx),
        CodeMsg::CancelCheck => workspace.check.iter_mut().for_each(GoalCheck::cancel),
        CodeMsg::ShowGoal(index) => drop(show_goal(screen, cx, index)),
        CodeMsg::Reset => workspace.replace_code(workspace.task.starter()),
        CodeMsg::RestorePrevious => {
            let is_undo = layout.offers_undo;
            workspace.replace_code(workspace.draft.as_ref().and_then(Draft::previous).cloned());
            workspace.layout.offers_undo = !is_undo;
        }
        CodeMsg::ResolveConflict { keep_draft } => {
            layout.offers_undo = keep_draft;
            workspace.draft.iter_mut().for_each(|draft| draft.resolve(keep_draft));
            // The address may be that of the copy.
            if requested_key(&browser::url_fragment()).is_some() {
                browser::replace_run_url(&workspace.task.url());
            }
            workspace.reload_editor();
            if !keep_draft {
                run(screen, cx);
            }
        }
        CodeMsg::Download => files::download(workspace),
        CodeMsg::ExportForMaelstrom => files::export_for_maelstrom(screen, cx),
        CodeMsg::SelectFile(file) => workspace.select_file(&file),
        CodeMsg::SelectPane(pane) => layout.pane = pane,
        CodeMsg::ToggleInstructions => {
            let is_column_hidden = editor::is_drawer(&cx.ui) && !cx.ui.is_drawer_open(Drawer::Rail);
            layout.shows_instructions = !layout.shows_instructions || is_column_hidden;
            uncover_editor(cx);
        }
        CodeMsg::NextHint => {
            layout.hint_count += 1;
            cx.focus.pending_selector = Some(".code-hints li:last-child");
        }
        CodeMsg::ToggleConsole => layout.shows_console = !layout.shows_console,
        CodeMsg::FilterConsole(node) => {
            (layout.console_node, layout.console_limit, layout.shows_console) = (node, CONSOLE_PAGE, true);
            workspace.jumped_to = None;
        }
        CodeMsg::ShowEarlierLines => {
            layout.console_limit *= 2;
            workspace.jumped_to = None;
            cx.run.session.iter_mut().for_each(|session| session.playback.set_playing(false));
        }
        CodeMsg::GoToEvent { event, time } => {
            if let Some(session) = &mut cx.run.session {
                if time == 0 {
                    // Between the first events, the nodes that have yet to start would be drawn as down.
                    session.playback.set_playing(false);
                    session.seek(0);
                } else {
                    session.go_to_event(event, time);
                }
                workspace.jumped_to = Some(time);
            }
        }
        CodeMsg::RevealLine { file, line } => {
            workspace.select_file(&file);
            workspace.layout.reveal = Some(line);
            workspace.layout.reveal_count += 1;
            uncover_editor(cx);
        }
    }
}

impl Workspace {
    /// Replaces the editor's code, if there is a replacement, and offers to undo that.
    pub(super) fn replace_code(&mut self, code: Option<Code>) {
        let Some((draft, code)) = self.draft.as_mut().zip(code) else { return };
        self.layout.offers_undo |= *draft.code() != code;
        draft.replace(code, false, self.task.starter().as_ref());
        self.reload_editor();
    }
}

fn uncover_editor(cx: &mut Context) {
    (cx.ui.sheet, cx.ui.selection) = (None, Selection::None);
    cx.ui.drawer = if editor::is_drawer(&cx.ui) { Drawer::Rail } else { Drawer::Closed };
}

/// Opens a task in a new history entry.
pub(super) fn open_task(screen: &mut CodeScreen, cx: &mut Context, task: &Task) {
    let Some(request) = task.request() else { return };
    open_in_new_entry(cx, request, "");
    browser::replace_run_url(&task.url());
    // A file may have replaced the open exercise with a new version of it.
    let revision = screen.workspace.take().map_or(0, |workspace| workspace.revision);
    refresh::refresh(screen, cx);
    screen.workspace.iter_mut().for_each(|workspace| workspace.revision += revision);
}

/// Restarts the run with the editor's code, keeping its settings and faults, and starts checking the goals.
pub(super) fn run(screen: &mut CodeScreen, cx: &mut Context) {
    let (Some(workspace), Some(session)) = (screen.workspace.as_mut(), cx.run.session.as_ref()) else {
        return;
    };
    let Some(draft) = workspace.draft.as_mut().filter(|_| cx.ui.options.editable) else { return };
    let code = draft.code().clone();
    match session.reopen_with(&mut |scenario| scenario.system.code = Some(code.clone().into())) {
        Ok(next) => {
            draft.record_run(&code);
            workspace.check = workspace.exercise.as_ref().map(|exercise| GoalCheck::start(exercise, &code));
            install_session(cx, next, PlayState::Playing);
            if cx.ui.is_drawer_open(Drawer::Rail) {
                cx.ui.drawer = Drawer::Closed;
            }
        }
        Err(problems) => cx.show_toast(error_toast(&problems)),
    }
}

/// Opens the run that decided a goal. If the goal failed at a particular time, the run pauses there.
fn show_goal(screen: &CodeScreen, cx: &mut Context, index: usize) -> Option<()> {
    let workspace = screen.workspace.as_ref()?;
    let goal = workspace.check.as_ref()?.goals.get(index)?;
    let time = goal.failure.as_ref().and_then(|failure| failure.time);
    if goal.run != workspace.open_run {
        let scenario = workspace.task.scenario(goal.run?, workspace.draft.as_ref()?.running())?;
        if !open_paused(cx, scenario) {
            show_open_error(cx);
            return None;
        }
    }
    let session = cx.run.session.as_mut()?;
    session.playback.set_playing(time.is_none());
    session.seek(time.unwrap_or(0));
    Some(())
}

/// Advances the check of the goals. Returns whether the page needs to render.
pub fn poll(screen: &mut CodeScreen, stages: &Stages<'_>, cx: &Context, budget_ms: f64) -> bool {
    let Some(workspace) = screen.workspace.as_mut() else { return false };
    let (Some(check), Some(exercise)) = (&mut workspace.check, &workspace.exercise) else { return false };
    if !check.poll(exercise, budget_ms) {
        return false;
    }
    if check.state != CheckState::Finished {
        return true;
    }
    if let Some(index) = check.failed_goal(exercise, None) {
        if workspace.open_run.is_some() && is_only_watching(stages, cx) {
            cx.dispatch.emit(CodeMsg::ShowGoal(index).into());
        }
    } else if workspace.draft.as_ref().is_some_and(|draft| draft.conflict().is_none()) {
        check::mark_solved(&workspace.task);
        workspace.read_library();
    }
    true
}

/// Returns whether the user is not working with the open run, so that a failed run may replace it.
fn is_only_watching(stages: &Stages<'_>, cx: &Context) -> bool {
    let session = cx.run.session.as_ref();
    let is_watching = session.is_some_and(|session| session.playback.playing || session.finished());
    let is_busy = cx.ui.dialog.is_some() || cx.ui.sheet.is_some() || stages.stage.partition.is_some();
    let is_examining = cx.ui.menu.is_some()
        || matches!(cx.ui.drawer, Drawer::Details | Drawer::Why)
        || cx.ui.shows_diagram();
    is_watching && !is_busy && !is_examining
}
