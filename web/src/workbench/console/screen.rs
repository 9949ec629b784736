//! Handles the console's messages, and replays the run after each change to its script.
//!
//! Here a *session* is one client's column in the console, not the simulation in `cx.run.session`.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::script::{self, ScriptFormat, SessionState};
use netsplit_lab::scenario::{Action, Params, Scenario};

use super::editor::Editor;
use super::entry::{ConsoleMsg, Control, Field, has_console};
use super::model::{Prompt, append, check_length, forget_story, parse, remember};
use super::{editor_view, view};
use crate::session::context::Context;
use crate::session::intent::FeatureMsg;
use crate::session::intent::overlay::{Dialog, Toast};
use crate::session::navigation::autosave;
use crate::session::navigation::dialog::set_dialog;
use crate::session::navigation::open::{install_session, show_outcome};
use crate::session::run::model::error_toast;
use crate::session::simulation::Session;
use crate::session::simulation::playback::PlayState;
use crate::ui::browser;
use crate::ui::widgets::dom::El;
use crate::workbench::screen::{Region, Screen, Stages};

const EDITOR_DIALOG: Dialog =
    Dialog::Screen { class: "dlg script-editor", title_id: "script-edit", places_focus: false };
const PASTE_DIALOG: Dialog =
    Dialog::Screen { class: "dlg script-editor", title_id: "script-paste", places_focus: true };
const PASTE_INPUT: &str = ".script-editor .script-paste";
const SELECTED_INPUT: &str = ".script-session.selected textarea";

#[derive(Default)]
pub struct Console {
    pub sessions: Vec<SessionState>,
    /// The input of each session.
    pub prompts: Vec<Prompt>,
    /// The index of the session that the user typed in last. A phone shows only its input.
    pub selected: usize,
    /// The reason why an input could not run, with the index of its session.
    pub error: Option<(usize, String)>,
    /// The system's remark on the script.
    pub remark: Option<String>,
    /// The remarks on how a pasted script was read. They last until its statements or the settings change.
    pub paste_remarks: Vec<String>,
    /// The statements and settings that `paste_remarks` are about.
    pasted_actions: Vec<Action>,
    pasted_params: Params,
    /// The text in the dialog for pasting a script, and the reason why it could not run.
    pub paste: String,
    pub paste_error: Option<String>,
    /// The examples appear with an empty script, and stay while the user fills it.
    pub examples: Vec<String>,
    /// The initial data that the examples are for.
    examples_setup: Option<String>,
    /// The statements that were typed into any session, oldest first.
    typed: Vec<String>,
    /// The script editor's draft. It outlives a dialog that was dismissed without Cancel.
    pub(super) editor: Option<Editor>,
    /// The history id of the run that the inputs belong to.
    pub(super) history_id: String,
}

pub fn new_screen() -> Box<dyn Screen> {
    browser::add_style_sheet(include_str!("../../../../static/css/console.css"));
    Box::<Console>::default()
}

/// Returns the format of the run's script, if the user may change it.
fn editable_format(cx: &Context) -> Option<ScriptFormat> {
    ScriptFormat::of(&cx.run.scenario)
        .filter(|it| has_console(cx) && cx.ui.allows(it.script.statement_action()))
}

/// Returns whether the run has ended with this node crashed or paused, so that it would skip a further statement.
fn is_down_at_end(cx: &Context, node: &str) -> bool {
    let ended = cx.run.session.as_ref().filter(|session| session.finished());
    ended.is_some_and(|session| session.frame().nodes.iter().any(|it| it.name == node && it.status != "up"))
}

/// Opens `edited` in place of the run, at its end.
fn replay(cx: &mut Context, edited: Scenario) -> Result<(), String> {
    reopen(cx, edited).map(|next| show_end(cx, next))
}

/// Starts a simulation of `edited`, and leaves the open one as it is.
fn reopen(cx: &Context, mut edited: Scenario) -> Result<Session, String> {
    let session = cx.run.session.as_ref().ok_or_else(|| translate("refused", &[]))?;
    if cx.ui.lesson.is_none() {
        forget_story(&mut edited);
    }
    edited.view.clear_cursor();
    edited.semantics = None;
    let next = session.reopen_with(&mut |scenario| scenario.clone_from(&edited));
    next.map_err(|problems| error_toast(&problems).text)
}

fn show_end(cx: &mut Context, next: Session) {
    install_session(cx, next, PlayState::Paused);
    show_outcome(cx);
}

impl Console {
    fn press(&mut self, control: Control, format: ScriptFormat, cx: &mut Context) {
        let Some(scenario) = cx.run.session.as_ref().map(|it| it.current_branch_document()) else {
            return;
        };
        match control {
            Control::Select(index) => self.selected = index,
            Control::Run(index) => {
                self.selected = index;
                self.error = self.run(format, scenario, cx).err().map(|reason| (index, reason));
            }
            Control::Pasted(index) => {
                self.error =
                    self.run_if_whole_script(format, &scenario, cx).err().map(|reason| (index, reason));
            }
            Control::OpenPaste => {
                set_dialog(cx, Some(PASTE_DIALOG));
                cx.focus.pending_selector = Some(PASTE_INPUT);
                return;
            }
            Control::RunPaste => {
                self.paste_error = self.run_paste(format, scenario, cx).err();
                if self.paste_error.is_some() {
                    cx.focus.pending_selector = Some(PASTE_INPUT);
                    return;
                }
                set_dialog(cx, None);
            }
            Control::RecallOlder(index) => self.recall(index, 1, format, &scenario),
            Control::RecallNewer(index) => self.recall(index, -1, format, &scenario),
            Control::Example(index) => {
                self.set(Field::Prompt(self.selected), self.examples.get(index).cloned().unwrap_or_default())
            }
            Control::Clear => {
                self.error = self.clear(format, scenario, cx).err().map(|reason| (self.selected, reason));
            }
            Control::Cancel if cx.ui.dialog == Some(PASTE_DIALOG) => return set_dialog(cx, None),
            _ => return self.press_in_editor(control, format, scenario, cx),
        }
        cx.focus.pending_selector = Some(SELECTED_INPUT);
    }

    /// Removes the statements and the faults. If the script is saved, the empty one becomes another item.
    fn clear(&self, format: ScriptFormat, mut scenario: Scenario, cx: &mut Context) -> Result<(), String> {
        let is_new_item = self.has_saved_script(cx) && !format.statements(&scenario).is_empty();
        if is_new_item {
            (scenario.title, scenario.notes) = Default::default();
        }
        scenario.faults.clear();
        format.set_statements(&mut scenario, &[], &[]);
        let next = reopen(cx, scenario)?;
        if is_new_item {
            autosave::start_new_item(cx);
        }
        show_end(cx, next);
        let notice_id = if is_new_item { "script-cleared-as-new" } else { "script-cleared" };
        cx.show_toast(Toast::undoable(translate(notice_id, &[]), 6000.0));
        Ok(())
    }

    fn set(&mut self, field: Field, text: String) {
        if let Field::Prompt(index) = field {
            (self.selected, self.prompts[index].text) = (index, text);
        } else if field == Field::Paste {
            (self.paste, self.paste_error) = (text, None);
        } else if let Some(value) = self.editor.as_mut().and_then(|editor| editor.field(field)) {
            *value = text;
        }
    }

    /// Runs the selected session's input. After an error the text stays, so that the user can correct it.
    fn run(&mut self, format: ScriptFormat, mut scenario: Scenario, cx: &mut Context) -> Result<(), String> {
        self.run_if_whole_script(format, &scenario, cx)?;
        let texts = parse(format, &self.prompts[self.selected].text)?;
        if !texts.is_empty()
            && let Some(session) = self.sessions.get(self.selected)
        {
            if is_down_at_end(cx, &session.node) {
                return Err(translate("script-session-down", &[("session", session.label.clone())]));
            }
            let now = cx.run.session.as_ref().map_or(0, |it| it.now());
            append(format, &mut scenario, &session.node, &texts, now)?;
            replay(cx, scenario)?;
            texts.iter().for_each(|text| remember(&mut self.typed, text));
            self.prompts[self.selected] = Prompt::default();
        }
        Ok(())
    }

    /// Replaces the script and empties the selected session's input, if that holds a whole script.
    fn run_if_whole_script(
        &mut self,
        format: ScriptFormat,
        scenario: &Scenario,
        cx: &mut Context,
    ) -> Result<(), String> {
        let mut scenario = scenario.clone();
        if let Some(remarks) = format.read_whole(&mut scenario, &self.prompts[self.selected].text)? {
            self.replace(format, scenario, remarks, Field::Prompt(self.selected), cx)?;
            self.prompts[self.selected] = Prompt::default();
        }
        Ok(())
    }

    /// Replaces the script with the text of the dialog. Plain statements go to the first session.
    fn run_paste(
        &mut self,
        format: ScriptFormat,
        mut scenario: Scenario,
        cx: &mut Context,
    ) -> Result<(), String> {
        if let Some(remarks) = format.read_whole(&mut scenario, &self.paste)? {
            return self.replace(format, scenario, remarks, Field::Paste, cx);
        }
        let texts = parse(format, &self.paste)?;
        let session = self.sessions.first().filter(|_| !texts.is_empty());
        let session = session.ok_or_else(|| translate("script-paste-empty", &[]))?;
        scenario.faults.clear();
        format.set_statements(&mut scenario, &[], &[]);
        append(format, &mut scenario, &session.node, &texts, 0)?;
        let remark = translate("script-paste-plain", &[("session", session.label.clone())]);
        self.replace(format, scenario, vec![remark], Field::Paste, cx)
    }

    /// Opens the script that was pasted into `source`. If the open script is saved, the pasted one becomes another item.
    fn replace(
        &mut self,
        format: ScriptFormat,
        mut scenario: Scenario,
        remarks: Vec<String>,
        source: Field,
        cx: &mut Context,
    ) -> Result<(), String> {
        if cx.ui.lesson.is_some() {
            return Err(translate("script-paste-lesson", &[]));
        }
        check_length(format.statements(&scenario).len())?;
        let is_new_item = self.has_saved_script(cx);
        if autosave::open_item(cx).is_some() {
            (scenario.title, scenario.notes) = Default::default();
        }
        let next = reopen(cx, scenario)?;
        self.set(source, String::new());
        if is_new_item {
            // The old item has saved the pasted text as input.
            self.save_input(cx);
            autosave::start_new_item(cx);
        }
        show_end(cx, next);
        self.editor = None;
        self.save_input(cx);
        self.pasted_actions = cx.run.scenario.actions.clone();
        self.pasted_params = cx.run.scenario.system.params.clone();
        self.paste_remarks = remarks;
        let notice_id = if is_new_item { "script-pasted-as-new" } else { "script-replaced" };
        cx.show_toast(Toast::undoable(translate(notice_id, &[]), 6000.0));
        Ok(())
    }

    /// Puts an earlier statement into a session's input. The sessions share their history, because
    /// they tend to run similar statements.
    fn recall(&mut self, index: usize, steps: isize, format: ScriptFormat, scenario: &Scenario) {
        let mut history = Vec::new();
        format.statements(scenario).iter().for_each(|(_, it)| remember(&mut history, &it.text));
        self.typed.iter().for_each(|text| remember(&mut history, text));
        self.selected = index;
        self.prompts[index].recall(&history, steps);
    }

    fn press_in_editor(
        &mut self,
        control: Control,
        format: ScriptFormat,
        mut scenario: Scenario,
        cx: &mut Context,
    ) {
        let editor = self.editor.get_or_insert_with(|| Editor::new(format, &scenario));
        editor.error = None;
        cx.focus.pending_selector = Some(match control {
            Control::OpenEditor => return set_dialog(cx, Some(EDITOR_DIALOG)),
            Control::MoveUp(index) => {
                editor.swap(index, index.saturating_sub(1));
                ".script-editor .current .script-up"
            }
            Control::MoveDown(index) => {
                editor.swap(index, index + 1);
                ".script-editor .current .script-down"
            }
            Control::Remove(index) => {
                editor.remove(index);
                ".script-editor :is(.current .script-remove,.script-add)"
            }
            Control::Add => {
                editor.add(self.sessions.get(self.selected).map(|it| it.node.clone()).unwrap_or_default());
                ".script-editor .current textarea"
            }
            Control::Apply => {
                let applied = editor.apply(format, &mut scenario);
                editor.error =
                    applied.and_then(|()| replay(cx, scenario).map_err(|reason| (None, reason))).err();
                if editor.error.is_none() {
                    return self.close_editor(cx);
                }
                ".script-editor [aria-invalid=true]"
            }
            _ => return self.close_editor(cx),
        });
    }

    fn close_editor(&mut self, cx: &mut Context) {
        self.editor = None;
        set_dialog(cx, None);
    }
}

impl Screen for Console {
    fn update(&mut self, msg: &dyn FeatureMsg, _stages: &Stages<'_>, cx: &mut Context) {
        match (msg.get().cloned(), editable_format(cx)) {
            (Some(ConsoleMsg::Type(field, text)), _) => {
                self.keep_overwritten_text(field, &text, cx);
                self.set(field, text);
                self.save_input(cx);
            }
            (Some(ConsoleMsg::Focus(index)), _) => self.selected = index,
            (Some(ConsoleMsg::Press(control)), Some(format)) => {
                self.press(control, format, cx);
                let edits_draft =
                    matches!(control, Control::MoveUp(_) | Control::MoveDown(_) | Control::Remove(_));
                let ends_input = matches!(
                    control,
                    Control::Run(_)
                        | Control::Pasted(_)
                        | Control::RunPaste
                        | Control::Apply
                        | Control::Cancel
                );
                if edits_draft || (ends_input && autosave::open_item(cx).is_some()) {
                    self.save_input(cx);
                }
            }
            _ => {}
        }
    }

    fn refresh(&mut self, _stages: &Stages<'_>, cx: &mut Context) {
        if cx.ui.dialog == Some(EDITOR_DIALOG) && self.editor.is_none() {
            set_dialog(cx, None);
        }
        let format = ScriptFormat::of(&cx.run.scenario).filter(|_| has_console(cx));
        let Some((format, session)) = format.zip(cx.run.session.as_ref()) else { return };
        self.sessions = script::sessions(session.experiment());
        self.prompts.resize(self.sessions.len().max(self.prompts.len()), Prompt::default());
        let document = session.experiment().document();
        self.restore_input(format, document, cx);
        let is_rebased = self.editor.as_mut().is_some_and(|editor| editor.rebase(format, document));
        self.selected = self.selected.min(self.sessions.len().saturating_sub(1));
        let statements = format.statements(document);
        let setup = format.setup(&cx.run.scenario);
        let shows_examples = statements.is_empty() || self.examples_setup.is_some();
        if shows_examples && self.examples_setup.as_deref() != Some(setup) {
            (self.examples, self.examples_setup) =
                (format.script.examples_for(setup), Some(setup.to_owned()));
        }
        if self.pasted_actions != cx.run.scenario.actions
            || self.pasted_params != cx.run.scenario.system.params
        {
            self.paste_remarks.clear();
        }
        self.remark = script::remark(session.experiment());

        cx.run.screen_layout.accepts_statements = editable_format(cx).is_some();
        let layout = &mut cx.run.screen_layout;
        layout.classes = "scripted";
        // A lesson's step may ask for a prediction first.
        layout.reopens_at_end = cx.ui.lesson.is_none();
        (layout.hides_workload, layout.hides_client_count, layout.refuses_monitoring) = (true, true, true);
        if is_rebased && autosave::open_item(cx).is_some() {
            self.save_input(cx);
        }
    }

    fn view(&self, region: Region<'_>, _stages: &Stages<'_>, cx: &Context) -> Option<El> {
        editable_format(cx)?;
        match region {
            // A lesson forbids changing its own statements.
            Region::Tools if cx.ui.lesson.is_none() => Some(view::tools(&cx.dispatch)),
            Region::BelowStage => Some(view::console(self, &cx.dispatch)),
            Region::Dialog if cx.ui.dialog == Some(EDITOR_DIALOG) => {
                Some(editor_view::dialog(self.editor.as_ref()?, &self.sessions, &cx.dispatch))
            }
            Region::Dialog if cx.ui.dialog == Some(PASTE_DIALOG) => {
                Some(editor_view::paste_dialog(self, &cx.dispatch))
            }
            _ => None,
        }
    }

    fn invalidate(&mut self, _is_new_run: bool) {
        self.editor.take_if(|editor| !editor.is_changed());
        self.error = None;
    }
}
