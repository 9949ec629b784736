//! Routes each message to the feature that handles it.

use super::App;
use super::msg::{BrowserMsg, Msg};
use super::timers::{SAVE_DEBOUNCE_MS, Timer};
use crate::browser;
use crate::charts::model::ChartMsg;
use crate::navigation::request;
use crate::playback::model::PlaybackMsg;
use crate::shell::model::Toast;
use crate::stage::model::StageMsg;

impl App {
    /// What a person did, or the page for one.
    pub(super) fn update_guarded(&mut self, msg: Msg) -> bool {
        if self.defer_until_loaded(&msg) {
            return false;
        }
        if let Some(words) = self.lesson_refusal(&msg) {
            self.show_toast(Toast::notice(words, 4000.0));
            return true;
        }
        let other = self.update_and_refresh(msg);
        if other {
            self.run.refresh_undo_labels();
        }
        other
    }

    fn update_and_refresh(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Browser(BrowserMsg::KeyDown(event)) => self.on_key_down(&event),
            // Nothing of the run is to be made anew.
            Msg::Charts(msg @ ChartMsg::SetReadout(_)) => self.charts.update(msg),
            Msg::Browser(BrowserMsg::StageWheel(event)) => {
                self.on_stage_wheel(&event);
                false
            }
            Msg::Stage(StageMsg::Pointer(pointer)) => {
                let more = self.on_stage_pointer(pointer);
                if more {
                    self.leave_welcome_if_needed(&msg);
                    self.refresh_panels();
                }
                more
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
        // Whatever else happens, the menu is done; the focus goes back.
        self.stage.menu = None;
        match msg {
            Msg::AnimationFrame(_) | Msg::TimerFired(_) | Msg::SystemsLoaded { .. } => {}
            Msg::Browser(msg) => self.update_browser(&msg),
            Msg::Playback(msg) => {
                if matches!(
                    msg,
                    PlaybackMsg::SetSpeed(_) | PlaybackMsg::StepSpeed { .. } | PlaybackMsg::SetAutoSpeed(_)
                ) {
                    self.start_timer(Timer::SaveRun, SAVE_DEBOUNCE_MS);
                }
                let said = self.run.update_playback(msg);
                said.into_iter().for_each(|said| self.show_toast(said));
            }
            Msg::Run(msg) => self.update_run(msg, None),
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
            Msg::Lesson(msg) => self.update_lesson(&msg),
            Msg::OpenGalleryScenario(id) => {
                // From the gallery, leaving the page is the step in the browser's history.
                if self.ui.dialog.is_none() {
                    browser::push_run_url();
                }
                self.open_request(request::from_gallery(&id));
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
            BrowserMsg::FullscreenChanged => {
                self.set_fullscreen(false);
                if self.ui.presenting {
                    self.set_presenting(false);
                }
            }
            BrowserMsg::VisibilityChanged(seen) => self.offscreen = !seen,
            BrowserMsg::HostMessage(text) => self.on_host_message(text),
            BrowserMsg::KeyDown(_)
            | BrowserMsg::StageWheel(_)
            | BrowserMsg::DiagramWheel(_)
            | BrowserMsg::ContextMenu(_) => {}
        }
    }
}
