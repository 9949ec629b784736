//! Handles the editor's messages, and keeps the open run in step with the draft.

use std::mem::take;

use netsplit_lab::Nanos;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::{Scenario, from_value, to_value};

use super::compose::without_story;
use super::draft::{Draft, DraftMoment};
use super::editor::{Editor, Saved};
use super::entry::{Edit, EditorMsg, Page};
use super::issues::IssueKind;
use super::suggestions::suggested_moments;
use super::view::{CAPTION_SELECTOR, View};
use crate::session::context::{Context, SAVE_DEBOUNCE_MS, Timer};
use crate::session::intent::FeatureMsg;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Drawer, Tab, Toast};
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::selection::Selection;
use crate::session::loading::{parts, systems};
use crate::session::navigation::autosave::{self, DRAFT_ID_PREFIX, has_draft};
use crate::session::navigation::history::{
    clear_run_url, push_history_entry, restore_cursor, save_run_to_history,
};
use crate::session::navigation::open::{open_paused, show_open_error};
use crate::session::navigation::suspend::{return_from_story, watch_story};
use crate::session::run::title::run_title;
use crate::session::run::undo::{HistoryStep, UndoHistory};
use crate::session::work::item::Kind;
use crate::ui::browser;
use crate::ui::widgets::dom::El;
use crate::workbench::screen::{Region, Screen, Stages};
use crate::workbench::stage::board::available_boards;

/// Turns a draft's history id into that of its preview, so that reloading a preview returns to the draft.
const PREVIEW_SUFFIX: &str = "-preview";
/// Turns a draft's item id into the history id under which the tab stores its undo steps.
const STEPS_SUFFIX: &str = "-steps";
const NOTICE_MS: f64 = 8000.0;
/// Playback takes about this long to cross the timeline. A story's own pace would hurry past the unwritten part.
const PLAYBACK_SECONDS: f64 = 20.0;

#[derive(Default)]
pub struct EditorScreen {
    /// The history id of the draft.
    pub id: String,
    pub editor: Editor,
    /// The history id and the scenario that a new draft was started from.
    origin: Option<(String, Scenario)>,
    /// The ids and titles of the system's boards.
    pub boards: Vec<(&'static str, String)>,
    is_visible: bool,
    /// The run with all its branches and its undo history, for the way back to the workbench.
    workbench: Option<(Scenario, UndoHistory)>,
    /// The cursor and the panels with which the author left the workbench.
    workbench_view: Option<(Nanos, Drawer, Tab, Selection)>,
    /// How far the author had played the run.
    frontier: Nanos,
}

pub fn new_screen() -> Box<dyn Screen> {
    browser::add_style_sheet(include_str!("../../../../static/css/story-editor.css"));
    Box::<EditorScreen>::default()
}

impl EditorScreen {
    fn is_previewing(&self, cx: &Context) -> bool {
        self.editor.is_open && cx.run.suspended.last().is_some_and(|run| run.history_id == self.id)
    }

    /// Starts a draft of the open run in a new history entry.
    fn start_draft(&mut self, cx: &mut Context) {
        let Some(session) = cx.run.session.as_ref() else { return };
        let mut draft = Draft { title: run_title(&cx.run).title, ..Draft::of(&session.scenario) };
        if !draft.moments.is_empty() && session.scenario.view.story.is_some() {
            draft.title = translate("author-copy-title", &[("title", draft.title)]);
        }
        if session.differs_from_story() {
            draft.mark_unchecked_from(0);
        }
        if draft.moments.is_empty() {
            draft.moments = suggested_moments(session);
        }
        let mut editor = Editor::new(without_story(session.current_branch_document()), draft);
        if let Some(cue) = session.current_moment() {
            editor.select(Page::Moment(cue.index));
        }
        let origin = Some((cx.ui.history_id.clone(), session.document_without_cursor()));
        push_history_entry(cx);
        cx.run.suspended.clear();
        cx.ui.history_id = format!("{DRAFT_ID_PREFIX}{}", browser::new_history_id());
        *self = Self { id: cx.ui.history_id.clone(), editor, origin, ..Self::default() };
    }

    /// Replaces the open run with the story of its current branch.
    fn open(&mut self, cx: &mut Context) {
        let Some(session) = cx.run.session.as_ref().filter(|it| !it.narration.is_edited) else { return };
        let (cursor, frame) = (session.seek_target.unwrap_or(session.now()), session.frame());
        let mut run = without_story(session.current_branch_document());
        // A story has no other branch to compare with.
        run.compare.take_if(|compare| compare.branch.is_some());
        (run.view.compare, run.view.branch) = (run.view.compare && run.compare.is_some(), None);
        self.boards = available_boards(session.experiment(), &frame);
        self.frontier = session.experiment().frontier().max(cursor);
        let mut workbench = without_story(session.document_without_cursor());
        let was_open = self.editor.is_open;
        if was_open {
            // A reload or a preview comes back with the story, which may be shorter than its run.
            (run.duration, workbench.duration) = (self.editor.run.duration, self.editor.run.duration);
        }
        if cx.ui.mode == Mode::Workbench {
            self.workbench_view = Some((cursor, cx.ui.drawer, cx.ui.tab, cx.ui.selection.clone()));
        }
        self.workbench = Some((workbench, take(&mut cx.run.history)));
        self.editor.set_run(run, &frame);
        let issues = self.editor.issues();
        let first_of = |kind| issues.iter().find(|issue| issue.kind == kind).map(|issue| issue.page);
        let affected = first_of(IssueKind::Impossible).or(first_of(IssueKind::Unchecked));
        let at_cursor = self.editor.draft.moment_at(cursor).map(Page::Moment);
        self.editor.select(affected.or(at_cursor).unwrap_or(self.editor.page));

        (cx.ui.drawer, cx.ui.show_notes, cx.ui.toast) = (Drawer::Closed, false, None);
        self.open_story(self.editor.selected_time().unwrap_or(cursor), cx);
        if !was_open {
            self.save(cx);
        }
        (cx.focus.opener, cx.focus.pending_selector) = (None, Some(".play"));
    }

    /// Makes the story the open run, paused at `cursor`.
    fn open_story(&mut self, cursor: Nanos, cx: &mut Context) {
        self.editor.is_open = open_paused(cx, self.editor.composed.story.clone());
        let Some(session) = cx.run.session.as_mut().filter(|_| self.editor.is_open) else {
            return show_open_error(cx);
        };
        session.narration.is_edited = true;
        let length = self.reach().max(cx.run.timeline_end).min(self.editor.end());
        session.playback.auto_speed = false;
        session.playback.set_rounded_auto_speed(length as f64 / 1e9 / PLAYBACK_SECONDS);
        restore_cursor(cx, Some(cursor.min(self.editor.end())));
        cx.ui.mode = Mode::Story;
        self.publish(cx);
    }

    /// Publishes and saves an edit. A run has a fixed length, so it is reopened if the story's end has moved.
    fn publish_edit(&mut self, cx: &mut Context) {
        match cx.run.session.as_ref().filter(|session| session.duration() != self.editor.end()) {
            Some(session) => {
                self.frontier = self.frontier.max(session.experiment().frontier());
                self.open_story(session.now(), cx);
            }
            None => self.publish(cx),
        }
        if self.editor.can_step(HistoryStep::Undo) || self.editor.can_step(HistoryStep::Redo) {
            self.save(cx);
        }
    }

    /// Returns to the workbench. The run leaves its story behind, so that no moment can get in the way of a change.
    fn close(&mut self, cx: &mut Context) {
        let Some((mut run, history)) = self.workbench.take() else { return };
        let mut cursor = cx.run.session.as_ref().map(|session| session.now());
        (self.editor.is_open, cx.ui.mode, cx.run.history) = (false, Mode::Workbench, history);
        clear_run_url();
        if autosave::open_item(cx).is_some() {
            self.save(cx);
        } else {
            // The author has only looked at the editor, which leaves no draft behind.
            let unchanged = || (browser::new_history_id(), self.editor.composed.story.clone());
            (cx.ui.history_id, run) = self.origin.take().unwrap_or_else(unchanged);
            self.id.clear();
        }
        open_paused(cx, run);
        if let Some((time, drawer, tab, selection)) = self.workbench_view.take() {
            // An explanation does not outlast its run.
            cx.ui.drawer = if drawer == Drawer::Why { Drawer::Closed } else { drawer };
            (cursor, cx.ui.tab, cx.ui.selection) = (Some(time), tab, selection);
        }
        restore_cursor(cx, cursor);
        cx.focus.pending_selector = Some(".play");
    }

    /// Puts the story into the open run.
    fn publish(&mut self, cx: &mut Context) {
        let Some(session) = cx.run.session.as_mut() else { return };
        session.set_story(&self.editor.composed.story);
        cx.run.scenario = Scenario::clone(&session.scenario).into();
        self.follow_replay();
        cx.ui.needs_redraw = true;
        cx.start_timer(Timer::SaveRun, SAVE_DEBOUNCE_MS);
    }

    /// Simulates the replay, once its system has loaded.
    fn follow_replay(&mut self) {
        let is_loaded = |replay: &Scenario| systems::for_scenario(replay).into_iter().all(parts::request);
        self.editor.outcomes[1].follow(self.editor.composed.story.with_fix().filter(is_loaded));
    }

    fn save(&mut self, cx: &mut Context) {
        let Editor { draft, run, .. } = &self.editor;
        let mut fields = to_value(&self.editor.to_saved());
        fields["title"] = draft.title.as_str().into();
        fields["summary"] = draft.moments.first().map(|first| first.moment.text.as_str()).into();
        fields["link"] =
            netsplit_lab::private_link(self.workbench.as_ref().map_or(run, |(run, _)| run).clone()).into();
        autosave::save(cx, Kind::Story, &fields);
        self.id.clone_from(&cx.ui.history_id);
        let steps = self.editor.steps_to_text();
        browser::SavedRun { history_id: steps_id(cx), link: String::new(), cursor: None, steps }.store();
    }

    /// The time that the timeline has to include.
    fn reach(&self) -> Nanos {
        let last =
            self.editor.draft.moments.iter().filter_map(DraftMoment::time).fold(self.frontier, u64::max);
        self.editor.draft.end_at.map_or(last, |end| end.0).min(self.editor.end())
    }

    fn show_selected(&self, cx: &mut Context) {
        if let Some(time) = self.editor.selected_time() {
            cx.run.update_playback(PlaybackMsg::PauseAt(time));
        }
    }

    fn select(&mut self, page: Page, cx: &mut Context) {
        self.editor.select(page);
        if page == Page::Ending {
            self.editor.recompose();
            self.follow_replay();
        }
        self.show_selected(cx);
    }

    fn edit(&mut self, edit: Edit, cx: &mut Context) {
        if matches!(edit, Edit::AddMoment(time) if self.editor.draft.moment_at(self.editor.clamp(time)).is_some())
        {
            return cx.show_toast(Toast::notice(translate("author-time-taken", &[]), NOTICE_MS));
        }
        cx.focus.pending_selector = match edit {
            Edit::AddMoment(_) => Some(CAPTION_SELECTOR),
            Edit::ToggleQuestion => Some(".author-question textarea"),
            Edit::AddAnswer => Some(".author-answer:last-of-type textarea"),
            _ => None,
        };
        if matches!(edit, Edit::SetReplayParam(..) | Edit::SetReplayField(..)) {
            cx.focus.scroll_to_all = Some(".author-replay .author-note");
        }
        if matches!(edit, Edit::Delete) {
            cx.show_toast(Toast::undoable(translate("author-deleted", &[]), NOTICE_MS));
        } else {
            cx.ui.toast = None;
        }
        let is_typing = matches!(edit, Edit::Type(..));
        self.editor.edit(edit);
        self.publish_edit(cx);
        if !is_typing {
            self.show_selected(cx);
        }
    }

    /// Returns whether the story is complete, and shows what is missing or unchecked.
    fn require_complete(&mut self, cx: &mut Context) -> bool {
        let worst = self.editor.issues().into_iter().min_by_key(|it| it.kind == IssueKind::Unchecked);
        let Some(issue) = worst else { return true };
        self.select(issue.page, cx);
        cx.show_toast(Toast::notice(issue.text, NOTICE_MS));
        issue.kind == IssueKind::Unchecked
    }
}

fn steps_id(cx: &Context) -> String {
    [autosave::item_id(&cx.ui.history_id), STEPS_SUFFIX].concat()
}

/// Returns the saved draft of the open run.
fn saved_draft(cx: &Context) -> Option<Saved> {
    let item = autosave::open_item(cx)?;
    let mut saved: Saved = from_value(&item.fields).ok()?;
    item.text("title").clone_into(&mut saved.draft.title);
    Some(saved)
}

impl Screen for EditorScreen {
    fn update(&mut self, msg: &dyn FeatureMsg, _stages: &Stages<'_>, cx: &mut Context) {
        let Some(msg) = msg.get::<EditorMsg>().cloned() else { return };
        match msg {
            EditorMsg::Open if self.is_previewing(cx) => return_from_story(cx),
            EditorMsg::Open => {
                if !has_draft(&cx.ui) {
                    self.start_draft(cx);
                }
                self.open(cx);
            }
            _ if !self.is_visible => {}
            EditorMsg::Close => self.close(cx),
            EditorMsg::Preview if self.require_complete(cx) => {
                watch_story(cx, self.editor.composed.story.clone());
                cx.ui.history_id = format!("{}{PREVIEW_SUFFIX}", self.id);
                save_run_to_history(cx);
            }
            EditorMsg::Share(msg) if self.require_complete(cx) => cx.dispatch.emit(*msg),
            EditorMsg::Preview | EditorMsg::Share(_) | EditorMsg::Refresh => {}
            EditorMsg::Select(page) => self.select(page, cx),
            EditorMsg::Edit(edit) => self.edit(edit, cx),
            EditorMsg::Step(step) => {
                cx.ui.toast = None;
                self.editor.step(step);
                self.publish_edit(cx);
                self.show_selected(cx);
            }
            EditorMsg::Refuse => {
                cx.show_toast(Toast::notice(translate("author-needs-workbench", &[]), NOTICE_MS))
            }
        }
    }

    fn refresh(&mut self, _stages: &Stages<'_>, cx: &mut Context) {
        self.is_visible = false;
        if self.is_previewing(cx) {
            cx.run.screen_layout.way_back = Some(("author-return", EditorMsg::Open.into()));
            return;
        }
        cx.ui.history_id = cx.ui.history_id.replace(PREVIEW_SUFFIX, "");
        let Some(session) = cx.run.session.as_ref().filter(|_| has_draft(&cx.ui)) else { return };
        if self.id != cx.ui.history_id {
            // Without storage, the history entry still has the finished parts of the story.
            let from_run = || {
                Editor::new(without_story(session.current_branch_document()), Draft::of(&session.scenario))
            };
            let mut editor = saved_draft(cx).map_or_else(from_run, Editor::restore);
            editor.restore_steps(&browser::stored_run(steps_id(cx), "").steps);
            *self = Self { id: cx.ui.history_id.clone(), editor, ..Self::default() };
        }
        if !self.editor.is_open {
            return;
        }
        if !session.narration.is_edited {
            return cx.dispatch.emit(EditorMsg::Open.into());
        }
        let has_left = self.editor.selected_time().is_some_and(|time| time != session.now());
        let is_at_rest = !session.playback.playing && session.seek_target.is_none();
        if has_left
            && is_at_rest
            && let Some(index) = self.editor.draft.moment_at(session.now())
        {
            self.editor.select(Page::Moment(index));
        }
        if is_at_rest {
            self.editor.record_nodes(&cx.run.frame);
        }
        (self.is_visible, cx.ui.mode) = (true, Mode::Story);
        cx.run.screen_layout.edits_story = true;
        cx.run.screen_layout.timeline_reach = self.reach();
    }

    fn view(&self, region: Region<'_>, stages: &Stages<'_>, cx: &Context) -> Option<El> {
        let session = cx.run.session.as_ref().filter(|_| self.is_visible)?;
        View { screen: self, editor: &self.editor, session, stages, cx }.region(region)
    }

    fn poll(&mut self, _wall_ms: f64, budget_ms: f64, _stages: &Stages<'_>, cx: &mut Context) -> bool {
        let Some(session) = cx.run.session.as_ref().filter(|_| self.is_visible) else { return false };
        let time = self.editor.selected_time();
        let has_new_times = match &session.lookahead {
            Some(lookahead) => self.editor.record_times(&lookahead.moment_times),
            None => false,
        };
        if self.editor.selected_time() != time {
            cx.dispatch.emit(EditorMsg::Select(self.editor.page).into());
        } else if has_new_times {
            cx.dispatch.emit(EditorMsg::Refresh.into());
        }
        let to_fix = self.editor.outcomes[0].violation.clone();
        let Some(outcome) = self.editor.outcomes.iter_mut().find(|it| it.is_pending()) else { return false };
        let deadline_ms = browser::now_ms() + 2.0 * budget_ms;
        while !outcome.advance(to_fix.as_deref()) {
            if browser::now_ms() > deadline_ms {
                return false;
            }
        }
        self.editor.recompose();
        self.publish(cx);
        true
    }
}
