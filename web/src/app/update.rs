//! Routes each message to the feature that handles it.

use super::App;
use super::msg::{BrowserMsg, Msg};
use super::timers::{SAVE_DEBOUNCE_MS, Timer};
use crate::browser;
use crate::charts::model::ChartMsg;
use crate::code::model::CodeMsg;
use crate::navigation::request;
use crate::playback::model::PlaybackMsg;
use crate::shell::model::Toast;
use crate::stage::model::StageMsg;
use crate::story::link::story_url;

impl App {
    /// Handles a message, unless it must wait for a system to load or the lesson forbids it. Returns whether
    /// the page needs to render.
    pub(super) fn update_guarded(&mut self, msg: Msg) -> bool {
        if let Some(reason) = self.recording_refusal(&msg) {
            self.stage.menu = None;
            self.show_toast(Toast::notice(reason, 8000.0));
            return true;
        }
        if self.defer_until_loaded(&msg) {
            return false;
        }
        if let Some(reason) = self.lesson_refusal(&msg) {
            self.show_toast(Toast::notice(reason, 4000.0));
            return true;
        }
        let needs_render = self.update_and_refresh(msg);
        if needs_render {
            self.run.refresh_undo_labels();
        }
        needs_render
    }

    /// Handles frequent input events as cheaply as possible. Routes every other message to its feature, and
    /// then refreshes the panels. Returns whether the page needs to render.
    fn update_and_refresh(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Browser(BrowserMsg::KeyDown(event)) => self.on_key_down(&event),
            // Hovering over a chart does not affect the run.
            Msg::Charts(msg @ ChartMsg::SetReadout(_)) => self.charts.update(msg),
            // Neither does typing code.
            Msg::Code(msg @ CodeMsg::Edit { .. }) => {
                self.update_code(msg);
                true
            }
            Msg::Browser(BrowserMsg::StageWheel(event)) => {
                self.on_stage_wheel(&event);
                false
            }
            Msg::Stage(StageMsg::Pointer(pointer)) => {
                let changed = self.on_stage_pointer(pointer);
                if changed {
                    self.leave_welcome_if_needed(&msg);
                    self.refresh_panels();
                }
                changed
            }
            Msg::Diagram(msg) if msg.is_continuous() => {
                self.update_diagram(&msg);
                false
            }
            Msg::Browser(BrowserMsg::DiagramWheel(event)) => {
                self.on_diagram_wheel(&event);
                false
            }
            Msg::Browser(BrowserMsg::ContextMenu(event)) => {
                self.on_context_menu(&event);
                self.stage.menu.is_some()
            }
            // Only leaving fullscreen needs handling, because the browser can do that without the app.
            Msg::Browser(BrowserMsg::FullscreenChanged) if browser::is_fullscreen() => false,
            other => {
                self.focus.previous = browser::document().active_element();
                self.leave_welcome_if_needed(&other);
                self.route(other);
                self.needs_redraw = true;
                self.refresh_panels();
                true
            }
        }
    }

    fn route(&mut self, msg: Msg) {
        // Any routed message closes the context menu.
        self.stage.menu = None;
        match msg {
            // `Component::update` has already handled these.
            Msg::AnimationFrame(_) | Msg::TimerFired(_) | Msg::SystemsLoaded { .. } => {}
            Msg::Browser(msg) => self.update_browser(&msg),
            Msg::Playback(msg) => {
                // The speed is part of the saved run.
                if matches!(
                    msg,
                    PlaybackMsg::SetSpeed(_) | PlaybackMsg::StepSpeed { .. } | PlaybackMsg::SetAutoSpeed(_)
                ) {
                    self.start_timer(Timer::SaveRun, SAVE_DEBOUNCE_MS);
                }
                if let Some(toast) = self.run.update_playback(msg) {
                    self.show_toast(toast);
                }
            }
            Msg::Run(msg) => self.update_run(msg, None),
            Msg::Kubectl(msg) => self.update_kubectl(msg),
            Msg::Manifest(msg) => self.update_manifest(msg),
            Msg::Setup(msg) => self.update_setup(msg),
            Msg::Branch(msg) => self.update_branches(&msg),
            Msg::Compare(msg) => self.update_comparison(&msg),
            Msg::Breakpoints(msg) => self.update_breakpoints(msg),
            Msg::Stage(msg) => self.update_stage(msg),
            Msg::Charts(msg) => drop(self.charts.update(msg)),
            Msg::EventLog(msg) => self.update_event_log(msg),
            Msg::Diagram(msg) => self.update_diagram(&msg),
            Msg::Sheets(msg) => self.update_sheets(msg),
            Msg::Sweep(msg) => self.update_sweep(msg),
            Msg::Search(msg) => self.update_search(msg),
            Msg::Build(msg) => self.update_build(msg),
            Msg::Code(msg) => self.update_code(msg),
            Msg::Dashboard(msg) => self.update_dashboard(msg),
            Msg::Lesson(msg) => self.update_lesson(&msg),
            Msg::Story(msg) => self.update_story(msg),
            Msg::OpenGalleryScenario(id) => {
                // If the gallery page is open, closing it adds the history entry.
                if self.ui.dialog.is_none() {
                    browser::push_run_url();
                }
                self.open_request(request::from_gallery(&id), &story_url(&id));
                // On success, no dialog is left open.
                if self.ui.dialog.is_none() {
                    browser::set_scenario_url(&id);
                }
            }
            Msg::Shell(msg) => self.update_shell(msg),
        }
    }

    fn update_browser(&mut self, msg: &BrowserMsg) {
        match msg {
            BrowserMsg::UrlChanged => self.on_url_changed(),
            BrowserMsg::ThemeChanged => self.reload_theme(),
            // This arrives only after the page has left fullscreen.
            BrowserMsg::FullscreenChanged => {
                self.set_fullscreen(false);
                if self.ui.presenting {
                    self.set_presenting(false);
                }
            }
            BrowserMsg::VisibilityChanged(visible) => self.offscreen = !visible,
            BrowserMsg::HostMessage(text) => self.on_host_message(text),
            BrowserMsg::FileChosen(file) => self.open_file(file),
            // `update_and_refresh` has already handled these.
            BrowserMsg::KeyDown(_)
            | BrowserMsg::StageWheel(_)
            | BrowserMsg::DiagramWheel(_)
            | BrowserMsg::ContextMenu(_) => {}
        }
    }
}
