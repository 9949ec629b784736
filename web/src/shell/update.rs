//! Handles shell messages: selection, tabs, dialogs, theme and fullscreen.

use netsplit_lab::i18n::text::translate;

use super::mode::Mode;
use super::model::{Dialog, Drawer, Selection, ShellMsg, Tab, Toast};
use crate::app::App;
use crate::app::msg::BrowserMsg;
use crate::browser;
use crate::browser::iframe;
use crate::navigation::request::{self, OpenRequest};
use crate::run::undo::HistoryStep;
use crate::stage::theme::Theme;

impl App {
    /// Handles a shell message.
    pub fn update_shell(&mut self, msg: ShellMsg) {
        match msg {
            // The click that ends dragging a fault must not select it.
            ShellMsg::Select(Selection::Fault(_)) if self.run.take_drag_click() => {}
            ShellMsg::Select(selection) => {
                if matches!(selection, Selection::Violation(_)) && self.is_compact() {
                    self.ui.drawer = Drawer::Analysis;
                }
                if selection != Selection::None {
                    self.ui.tab = Tab::Inspector;
                }
                self.ui.selection = selection;
            }
            ShellMsg::SelectTab(tab) => {
                self.ui.tab = tab;
                self.diagram.needs_redraw = true;
                if (self.run.is_comparing() || self.code.is_some()) && !self.is_compact() {
                    self.ui.drawer = Drawer::Analysis;
                }
                self.reveal_selected_event();
            }
            ShellMsg::SetDialog(dialog) => self.set_dialog(dialog),
            ShellMsg::ToggleDrawer(drawer) => {
                self.ui.drawer = if self.ui.is_drawer_open(drawer) { Drawer::Closed } else { drawer };
            }
            ShellMsg::SetFullscreen(fullscreen) => self.set_fullscreen(fullscreen),
            ShellMsg::SetPresenting(presenting) => self.set_presenting(presenting),
            ShellMsg::ToggleTheme => {
                let was_light = self
                    .ui
                    .light_theme
                    .unwrap_or_else(|| browser::media_matches("(prefers-color-scheme: light)"));
                self.ui.light_theme = Some(!was_light);
                browser::set_theme(self.ui.light_theme);
                browser::storage_set("netsplit-theme", if was_light { "dark" } else { "light" });
                self.reload_theme();
            }
            ShellMsg::SetLanguage(code) => self.switch_language(code),
            ShellMsg::Undo => self.undo_or_redo(HistoryStep::Undo),
            ShellMsg::Redo => self.undo_or_redo(HistoryStep::Redo),
            ShellMsg::OpenShareDialog => self.open_share_dialog(),
            ShellMsg::CopyText(text) => self.copy_text(&text),
            ShellMsg::ExportPage => self.export_page(),
            ShellMsg::OpenPastedLink(text) => match request::from_link(&text) {
                OpenRequest::Empty => {
                    self.show_toast(Toast::notice(translate("link-none", &[]), 4000.0));
                }
                other => self.open_request(other, &text),
            },
            ShellMsg::ShowToast(text) => {
                // Allow more time for longer texts.
                let duration_ms = 2500.0 + 50.0 * text.len() as f64;
                self.show_toast(Toast::notice(text, duration_ms));
            }
            ShellMsg::DismissNotes => self.ui.show_notes = false,
            ShellMsg::DismissToast => self.ui.toast = None,
            ShellMsg::RunWelcomeAction => self.run_welcome_action(),
            ShellMsg::ApplyWelcomeFix => self.apply_welcome_fix(),
            ShellMsg::RestartWelcome => self.open_welcome_scenario(&self.run.scenario.system.pattern.clone()),
            // On the welcome screen, `leave_welcome_if_needed` does the switch.
            ShellMsg::OpenWorkbench => self.choose_mode(Mode::Workbench),
            ShellMsg::EnterStoryMode => self.choose_mode(Mode::Story),
            ShellMsg::RefreshExternalLink => self.refresh_external_link(),
            // Focus the one node button that is in the tab order, or the map of a design.
            ShellMsg::SkipToStage => {
                browser::focus(".app:not(.design) .nodes button:not([tabindex='-1']), .build-scroll");
            }
        }
    }

    /// Reads the theme's colors from CSS again and passes them to the canvas renderers.
    pub fn reload_theme(&mut self) {
        self.stage.renderer.set_theme(Theme::from_css(browser::resolve_color));
        self.comparison.renderer.set_theme(self.stage.renderer.theme().clone());
        self.diagram.needs_redraw = true;
    }

    /// Makes the stage fill the screen, or restores the layout.
    pub fn set_fullscreen(&mut self, fullscreen: bool) {
        self.ui.fullscreen = fullscreen;
        browser::set_fullscreen(fullscreen);
    }

    /// Enters or leaves presentation mode, which shows only the stage, the verdict and playback, in full
    /// screen.
    pub fn set_presenting(&mut self, presenting: bool) {
        self.ui.presenting = presenting;
        if presenting {
            self.ui.sheet = None;
            self.ui.drawer = Drawer::Closed;
            self.stage.tool = None;
            if self.ui.shows_diagram() {
                self.ui.tab = Tab::Metrics;
            }
        }
        browser::set_fullscreen(presenting);
        // Focus the play button on entering, and the button that started the presentation on leaving.
        self.focus.pending_selector = Some(if presenting { ".play" } else { ".present" });
    }

    /// Opens a dialog, or closes the current one. Playback pauses while a dialog is open.
    pub fn set_dialog(&mut self, dialog: Option<Dialog>) {
        // A file error replaces a page such as the gallery, so closing the error returns to that page.
        let was_file_error = matches!(self.ui.dialog, Some(Dialog::BadFile(_)));
        let dialog = dialog.or_else(|| self.requested_route().filter(|_| was_file_error).map(Dialog::Page));
        // Returns whether the run was playing before.
        let set_playing = |app: &mut Self, playing: bool| {
            let session = app.run.session.as_mut();
            session.is_some_and(|session| {
                let was_playing = session.playback.playing;
                session.playback.set_playing(playing);
                was_playing
            })
        };
        if dialog.is_some() && self.ui.dialog.is_none() {
            if self.focus.opener.is_none() {
                self.focus.opener = browser::focused_element();
            }
            self.resume_after_dialog = set_playing(self, false);
        } else if dialog.is_none() {
            // Clear the flag even if no dialog was open.
            let should_resume = std::mem::take(&mut self.resume_after_dialog);
            if should_resume && self.ui.dialog.is_some() {
                set_playing(self, true);
            }
        }
        let is_bad_link = |dialog: &Option<Dialog>| matches!(dialog, Some(Dialog::BadLink(_)));
        let is_page = |dialog: &Option<Dialog>| matches!(dialog, Some(Dialog::Page(_)));
        if is_bad_link(&self.ui.dialog) && !is_bad_link(&dialog) {
            // The URL still holds the broken link, which has nothing to do with the visible run.
            if is_page(&dialog) { browser::set_run_url_suffix("") } else { self.clear_run_url() }
        }
        if is_page(&self.ui.dialog) && dialog.is_none() {
            self.close_route();
        }
        self.ui.dialog = dialog;
    }

    /// Applies the URL options at startup: warns about invalid ones, sets the theme, and starts tracking
    /// whether an embed is scrolled into view.
    pub fn apply_url_options(&mut self) {
        for name in &self.ui.options.invalid_params {
            browser::log_to_console("warn", &format!("netsplit: ?{name}= is not understood"));
        }
        let stored = browser::storage_get("netsplit-theme").filter(|_| !self.ui.options.embed);
        let chosen = self.ui.options.light_theme.or_else(|| stored.map(|theme| theme == "light"));
        self.ui.light_theme =
            chosen.or_else(|| if self.ui.options.system_theme { None } else { iframe::host_is_light() });
        browser::set_theme(self.ui.light_theme);
        self.stage.renderer.set_theme(Theme::from_css(browser::resolve_color));
        if self.ui.options.embed {
            let dispatch = self.dispatch.clone();
            browser::observe_visibility(move |is_visible| {
                dispatch.emit(BrowserMsg::VisibilityChanged(is_visible).into())
            });
        }
    }
}
