//! Routes each message to the feature that handles it.

use netsplit_on_demand::{on_demand, part};

use super::App;
use super::defer::{self, retry_download};
use super::guards::{leave_welcome_if_needed, lesson_refusal, recording_refusal, story_editor_substitute};
use super::msg::{BrowserMsg, Msg};
use super::needs::defer_until_loaded;
use super::shell::update::{set_fullscreen, set_presenting, update_shell};
use crate::author::embed::update::{on_host_message, refresh_external_link, reject_host_message};
use crate::author::share::export::export_file;
use crate::author::share::model::ShareMsg;
use crate::author::share::update::{export_page, open_share_dialog};
use crate::inspect::charts::model::ChartMsg;
use crate::inspect::event_log::update::update_event_log;
use crate::inspect::search::entry::update_search;
use crate::inspect::sheets::update::update_sheets;
use crate::inspect::spacetime::model::DiagramMsg;
use crate::inspect::spacetime::update::{on_diagram_wheel, update_diagram};
use crate::inspect::sweep::update::update_sweep;
use crate::learn::lesson::update::update_lesson;
use crate::play::story::update::update_story;
use crate::session::context::{Command, SAVE_DEBOUNCE_MS, Timer};
use crate::session::intent::files::ExportFormat;
use crate::session::intent::overlay::{Menu, Toast};
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::ui::{UiMsg, WindowMsg};
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::loading::parts::if_loaded;
use crate::session::navigation::edit::edit_run;
use crate::session::navigation::lesson::suggest_next_lessons;
use crate::session::navigation::open::{open_in_new_entry, open_system};
use crate::session::navigation::routing::{on_url_changed, resolve_saved_work};
use crate::session::navigation::story_link::{gallery_url, story_url};
use crate::session::navigation::{autosave, bookmarks, request};
use crate::site::open_file::update::open_file;
use crate::site::welcome::update::update_welcome;
use crate::ui::browser;
use crate::workbench::branches::update::update_branches;
use crate::workbench::breakpoints::update::update_breakpoints;
use crate::workbench::compare::update::update_comparison;
use crate::workbench::screen::Stages;
use crate::workbench::setup::update::update_setup;
use crate::workbench::stage::menu::on_context_menu;
use crate::workbench::stage::model::StageMsg;
use crate::workbench::stage::targets;
use crate::workbench::stage::update::{on_stage_pointer, on_stage_wheel, update_stage};

impl App {
    /// Handles a message, unless it must wait for a part to load or the lesson forbids it. Returns whether
    /// the page needs to render.
    pub(super) fn update_guarded(&mut self, msg: Msg) -> bool {
        if_loaded!(part::WORKBENCH, {
            autosave::follow_run(&mut self.cx);
            if matches!(msg, Msg::Browser(BrowserMsg::UrlChanged)) {
                resolve_saved_work(&self.cx);
            }
        });
        let substitute = || on_demand!(part::STORY_EDITOR, story_editor_substitute(&msg).map(Intent::from));
        let msg = self.cx.run.screen_layout.edits_story.then(substitute).flatten().map_or(msg, Msg::from);
        if let Some(reason) = recording_refusal(&self.cx, &msg) {
            self.cx.ui.menu = None;
            self.cx.show_toast(Toast::notice(reason, 8000.0));
            return true;
        }
        if defer_until_loaded(&mut self.cx, &msg) {
            return false;
        }
        if let Some(reason) = lesson_refusal(&self.cx, &msg) {
            self.cx.show_toast(Toast::notice(reason, 4000.0));
            return true;
        }
        let needs_render = self.update_and_refresh(msg);
        if needs_render {
            if_loaded!(part::WORKBENCH, self.cx.run.refresh_undo_labels());
        }
        needs_render
    }

    /// Handles frequent input events as cheaply as possible. Routes every other message to its feature, and
    /// then refreshes the panels. Returns whether the page needs to render.
    fn update_and_refresh(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Browser(BrowserMsg::KeyDown(event)) => self.on_key_down(&event),
            Msg::Browser(BrowserMsg::StageWheel(event)) => {
                on_demand!(part::VIEWER, on_stage_wheel(&mut self.stage, &self.surfaces, &self.cx, &event));
                false
            }
            Msg::Stage(StageMsg::Pointer(pointer)) => {
                let changed = on_demand!(
                    part::VIEWER,
                    on_stage_pointer(&mut self.stage, &self.surfaces, &mut self.cx, pointer)
                );
                if changed {
                    self.refresh_panels();
                }
                changed
            }
            // Only leaving fullscreen needs handling, because the browser can do that without the app.
            Msg::Browser(BrowserMsg::FullscreenChanged) if browser::is_fullscreen() => false,
            msg if is_frequent_input(&msg) => on_demand!(part::WORKBENCH, self.update_frequent_input(msg)),
            other => {
                self.cx.focus.previous = browser::document().active_element();
                leave_welcome_if_needed(&mut self.cx, &other);
                self.route(other);
                self.cx.ui.needs_redraw = true;
                self.refresh_panels();
                true
            }
        }
    }

    /// Handles a message that [`is_frequent_input`]. Returns whether the page needs to render.
    fn update_frequent_input(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Charts(msg) => self.charts.update(msg, &mut self.cx.run.chart_window_secs),
            Msg::Diagram(msg) => {
                self.update_diagram(&msg);
                false
            }
            Msg::Browser(BrowserMsg::DiagramWheel(event)) => {
                let Self { diagram, diagram_canvas, surfaces, cx, .. } = self;
                on_demand!(part::PANELS, on_diagram_wheel(diagram, diagram_canvas, surfaces, cx, &event));
                false
            }
            Msg::Browser(BrowserMsg::ContextMenu(event)) => {
                on_context_menu(&mut self.stage, &mut self.cx, &event);
                self.cx.ui.needs_redraw = true;
                true
            }
            _ => {
                self.update_screen(msg);
                true
            }
        }
    }

    /// Brings the page up to date with the parts that have arrived, and resumes the message that waited for them.
    pub(super) fn on_parts_loaded(&mut self, success: bool, deferred: Option<Msg>) {
        // Lets `restore_focus` notice if the next render removes the focused element.
        self.cx.focus.previous = browser::document().active_element();
        if let (false, Some(host), Some(Msg::Browser(BrowserMsg::HostMessage(text)))) =
            (success, &self.host, &deferred)
        {
            if_loaded!(part::VIEWER, reject_host_message(host, text));
        }
        // The titles of bookmarks and of other lessons come from the gallery.
        if !self.cx.ui.bookmarks.is_empty() {
            self.cx.ui.bookmarks = bookmarks::load();
        }
        if let Some(lesson) = self.cx.ui.lesson.as_deref_mut() {
            on_demand!(part::WORKBENCH, suggest_next_lessons(lesson, self.cx.ui.mode));
        }
        defer::on_parts_loaded(&mut self.cx, success, deferred);
    }

    /// Routes the messages that it takes to watch a run, and passes the rest to the workbench's part.
    pub(super) fn route(&mut self, msg: Msg) {
        if self.cx.ui.menu.as_ref().is_some_and(|open| closes_menu(&msg, &open.menu)) {
            (self.cx.ui.menu, self.cx.ui.lookup_typeahead) = (None, None);
        }
        match msg {
            Msg::ReportProgress(fields) => self.cx.request(Command::NotifyHost { kind: "progress", fields }),
            // These have already been handled.
            Msg::AnimationFrame(_) | Msg::TimerFired(_) | Msg::PartsLoaded { .. } | Msg::LoadParts(_) => {}
            Msg::Browser(msg) => self.update_browser(&msg),
            Msg::Playback(msg) => {
                // The speed is part of the saved run.
                if matches!(
                    msg,
                    PlaybackMsg::SetSpeed(_) | PlaybackMsg::StepSpeed { .. } | PlaybackMsg::SetAutoSpeed(_)
                ) {
                    self.cx.start_timer(Timer::SaveRun, SAVE_DEBOUNCE_MS);
                }
                if let Some(toast) = on_demand!(part::VIEWER, self.cx.run.update_playback(msg)) {
                    self.cx.show_toast(toast);
                }
            }
            Msg::Story(msg) => on_demand!(part::VIEWER, update_story(&mut self.cx, msg)),
            Msg::Stage(StageMsg::Select(id)) => {
                on_demand!(part::BOARD_TARGETS, targets::toggle(&mut self.stage, id))
            }
            Msg::Welcome(msg) => update_welcome(&mut self.cx, msg),
            Msg::Window(WindowMsg::DismissToast) => self.cx.ui.toast = None,
            Msg::Window(WindowMsg::RetryDownload) => retry_download(&mut self.cx),
            Msg::Window(WindowMsg::SetFullscreen(fullscreen)) => set_fullscreen(&mut self.cx, fullscreen),
            Msg::Window(WindowMsg::RefreshExternalLink) => refresh_external_link(&self.cx),
            _ => on_demand!(part::WORKBENCH, self.route_in_workbench(msg)),
        }
    }

    fn route_in_workbench(&mut self, msg: Msg) {
        match msg {
            Msg::Run(msg) => _ = edit_run(&mut self.cx, msg),
            Msg::Setup(msg) => update_setup(&mut self.cx, msg),
            Msg::Branch(msg) => update_branches(&mut self.cx, &msg),
            Msg::Compare(msg) => update_comparison(&self.comparison, &mut self.cx, &msg),
            Msg::Breakpoints(msg) => update_breakpoints(&mut self.cx, msg),
            Msg::Stage(msg) => update_stage(&mut self.stage, &mut self.cx, msg),
            Msg::Charts(msg) => drop(self.charts.update(msg, &mut self.cx.run.chart_window_secs)),
            Msg::EventLog(msg) => update_event_log(&mut self.event_log, &mut self.cx, msg),
            Msg::Export(format) => on_demand!(part::PANELS, self.export(format)),
            Msg::Diagram(msg) => self.update_diagram(&msg),
            Msg::Sheets(msg) => update_sheets(&mut self.sheets, &mut self.cx, msg),
            Msg::Sweep(msg) => update_sweep(&mut self.sweep, &mut self.sweep_workers, &mut self.cx, msg),
            Msg::Why(msg) => self.why.update(&mut self.cx, msg),
            Msg::Search(msg) => update_search(&mut self.search, &mut self.cx, msg),
            Msg::Lesson(msg) => update_lesson(&mut self.cx, &msg),
            Msg::OpenGalleryScenario(id) => {
                let link = story_url(&id);
                open_in_new_entry(&mut self.cx, request::from_url(&link), &link);
                // On success, no dialog is left open.
                if self.cx.ui.dialog.is_none() {
                    browser::replace_run_url(&gallery_url(&id));
                }
            }
            Msg::EditGalleryScenario(id) => {
                open_in_new_entry(&mut self.cx, request::from_gallery(&id), "?story=0");
            }
            Msg::OpenSystem { pattern, algorithm } => open_system(&mut self.cx, pattern, algorithm),
            Msg::Ui(msg) => update_shell(&mut self.cx, msg),
            Msg::Share(ShareMsg::Open(tab)) => open_share_dialog(&mut self.share_info, &mut self.cx, tab),
            Msg::Share(ShareMsg::CancelExport) => {
                if let Some(export) = self.trace_export.take() {
                    on_demand!(part::PANELS, export.cancel(&mut self.cx));
                }
            }
            Msg::Share(ShareMsg::ExportPage) => export_page(&self.cx),
            // Any other message belongs to a screen.
            _ => self.update_screen(msg),
        }
    }

    fn update_screen(&mut self, msg: Msg) {
        let stages = Stages { stage: &self.stage, comparison: &self.comparison, surfaces: &self.surfaces };
        if let Msg::Screen(msg) = msg {
            self.screens.update(&*msg, &stages, &mut self.cx);
        }
    }

    fn update_diagram(&mut self, msg: &DiagramMsg) {
        on_demand!(
            part::PANELS,
            update_diagram(&mut self.diagram, &mut self.diagram_canvas, &mut self.cx, msg)
        );
    }

    fn export(&mut self, format: ExportFormat) {
        if !self.screens.iter().any(|screen| screen.export(format, &mut self.cx)) {
            export_file(
                &self.diagram,
                &self.stage,
                &self.surfaces,
                &mut self.trace_export,
                &mut self.cx,
                format,
            );
        }
    }

    fn update_browser(&mut self, msg: &BrowserMsg) {
        match msg {
            BrowserMsg::UrlChanged => on_demand!(part::WORKBENCH, on_url_changed(&mut self.cx)),
            BrowserMsg::ThemeChanged => self.cx.request(Command::ThemeChanged),
            // The page only has to render.
            BrowserMsg::SavingChanged => {}
            // This arrives only after the page has left fullscreen.
            BrowserMsg::FullscreenChanged => {
                set_fullscreen(&mut self.cx, false);
                if self.cx.ui.presenting {
                    set_presenting(&mut self.cx, false);
                }
            }
            BrowserMsg::VisibilityChanged(visible) => self.offscreen = !visible,
            BrowserMsg::HostMessage(text) => {
                on_demand!(part::VIEWER, on_host_message(&self.host, &mut self.cx, text))
            }
            BrowserMsg::FileChosen(file) => on_demand!(part::WORKBENCH, open_file(&mut self.cx, file)),
            // `update_and_refresh` has already handled these.
            BrowserMsg::KeyDown(_)
            | BrowserMsg::StageWheel(_)
            | BrowserMsg::DiagramWheel(_)
            | BrowserMsg::ContextMenu(_) => {}
        }
    }
}

/// Returns whether a message is input to the workbench that leaves the run alone, so that the panels need no refresh.
fn is_frequent_input(msg: &Msg) -> bool {
    match msg {
        Msg::Charts(ChartMsg::SetReadout(_))
        | Msg::Browser(BrowserMsg::DiagramWheel(_) | BrowserMsg::ContextMenu(_)) => true,
        Msg::Diagram(msg) => msg.is_continuous(),
        _ => msg.feature_msg().is_some_and(FeatureMsg::is_typing),
    }
}

/// Returns whether a message closes the open menu. Those from its own fields do not. The lookup also stays
/// open when the run behind it sends a message, as the code editor does after a pause.
fn closes_menu(msg: &Msg, menu: &Menu) -> bool {
    match (msg, menu) {
        (Msg::LoadParts(_) | Msg::Ui(UiMsg::SwitchMenu(_) | UiMsg::OpenFlyout(..)), _) => false,
        // A host page's scroll is reported a frame late, which can be after the click that has opened a menu.
        (Msg::Browser(BrowserMsg::VisibilityChanged(_)), _) => false,
        (Msg::Setup(_), Menu::Setting(_)) | (Msg::Playback(_), Menu::Speed) => false,
        (Msg::Ui(_) | Msg::Browser(_) | Msg::OpenGalleryScenario(_) | Msg::OpenSystem { .. }, _) => true,
        (Msg::Window(_) | Msg::Share(_) | Msg::Welcome(_), _) => true,
        _ => !matches!(menu, Menu::Lookup | Menu::Objective(_)),
    }
}
