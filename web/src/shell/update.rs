//! Handles shell messages: selection, tabs, dialogs, theme and fullscreen.

use netsplit_lab::text::say;

use super::model::{Dialog, Drawer, Selection, ShellMsg, Tab, Toast};
use crate::app::App;
use crate::app::msg::BrowserMsg;
use crate::browser;
use crate::browser::iframe;
use crate::navigation::request::{self, OpenRequest};
use crate::run::undo::HistoryStep;
use crate::stage::theme::Theme;

impl App {
    /// Something around the run.
    pub fn update_shell(&mut self, msg: ShellMsg) {
        match msg {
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
                if self.run.is_comparing() && !self.is_compact() {
                    self.ui.drawer = Drawer::Analysis;
                }
                self.reveal_selected_event();
            }
            ShellMsg::SetDialog(dialog) => self.set_dialog(dialog),
            ShellMsg::ToggleDrawer(drawer) => {
                self.ui.drawer = if self.ui.is_drawer_open(drawer) { Drawer::Closed } else { drawer };
            }
            ShellMsg::SetFullscreen(full) => self.set_fullscreen(full),
            ShellMsg::SetPresenting(presenting) => self.set_presenting(presenting),
            ShellMsg::ToggleTheme => {
                let light = self
                    .ui
                    .light_theme
                    .unwrap_or_else(|| browser::media_matches("(prefers-color-scheme: light)"));
                self.ui.light_theme = Some(!light);
                browser::set_theme(self.ui.light_theme);
                browser::storage_set("netsplit-theme", if light { "dark" } else { "light" });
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
                    self.show_toast(Toast::notice(say("link-none", &[]), 4000.0));
                }
                other => self.open_request(other),
            },
            ShellMsg::ShowToast(text) => {
                // So long as it takes to read.
                let lasts = 2500.0 + 50.0 * text.len() as f64;
                self.show_toast(Toast::notice(text, lasts));
            }
            ShellMsg::DismissNotes => self.ui.show_notes = false,
            ShellMsg::DismissToast => self.ui.toast = None,
            ShellMsg::RunWelcomeAction => self.run_welcome_action(),
            // It ends the first screen, as any action does.
            ShellMsg::OpenWorkbench => self.set_story_mode(false),
            ShellMsg::EnterStoryMode => self.set_story_mode(true),
            ShellMsg::RefreshExternalLink => self.refresh_external_link(),
            ShellMsg::SkipToStage => drop(browser::focus(".nodes button:not([tabindex='-1'])")),
        }
    }

    /// The page has other colours.
    pub fn reload_theme(&mut self) {
        self.stage.renderer.set_theme(Theme::from_css(browser::resolve_color));
        self.comparison.renderer.set_theme(self.stage.renderer.theme().clone());
        self.diagram.needs_redraw = true;
    }

    /// The stage on the whole screen, or as it was.
    pub fn set_fullscreen(&mut self, full: bool) {
        self.ui.fullscreen = full;
        browser::set_fullscreen(full);
    }

    /// For an audience: nothing but the stage, the verdict and play, on the whole screen; or all of the page again.
    pub fn set_presenting(&mut self, presenting: bool) {
        self.ui.presenting = presenting;
        if presenting {
            (self.ui.sheet, self.ui.drawer, self.stage.tool) = (None, Drawer::Closed, None);
            if self.ui.shows_diagram() {
                self.ui.tab = Tab::Metrics;
            }
        }
        browser::set_fullscreen(presenting);
        self.focus.pending_selector = Some(if presenting { ".play" } else { ".present" });
    }

    /// Opens a dialog, or none.
    pub fn set_dialog(&mut self, dialog: Option<Dialog>) {
        let playing = |app: &mut Self, playing: bool| {
            let session = app.run.session.as_mut();
            session.is_some_and(|session| {
                let was = session.playback.playing;
                session.playback.set_playing(playing);
                was
            })
        };
        if dialog.is_some() && self.ui.dialog.is_none() {
            if self.focus.opener.is_none() {
                self.focus.opener = browser::focused_element();
            }
            // The run waits meanwhile.
            self.resume_after_dialog = playing(self, false);
        } else if dialog.is_none()
            && std::mem::take(&mut self.resume_after_dialog)
            && self.ui.dialog.is_some()
        {
            playing(self, true);
        }
        let bad = |dialog: &Option<Dialog>| matches!(dialog, Some(Dialog::BadLink(_)));
        let page = |dialog: &Option<Dialog>| matches!(dialog, Some(Dialog::Page(_)));
        if bad(&self.ui.dialog) && !bad(&dialog) {
            // The address asks for what could not be opened: it says nothing about the run that is shown.
            if page(&dialog) { browser::set_run_url_suffix("") } else { self.clear_run_url() }
        }
        if page(&self.ui.dialog) && dialog.is_none() {
            self.close_route();
        }
        self.ui.dialog = dialog;
    }

    /// What the query asks for besides a run: theme, panel, an eye on whether an embed can be seen.
    pub fn apply_url_options(&mut self) {
        for strange in &self.ui.options.invalid_params {
            browser::log_to_console("warn", &format!("netsplit: ?{strange}= is not understood"));
        }
        let stored = browser::storage_get("netsplit-theme").filter(|_| !self.ui.options.embed);
        let chosen = self.ui.options.light_theme.or_else(|| stored.map(|theme| theme == "light"));
        self.ui.light_theme =
            chosen.or_else(|| if self.ui.options.system_theme { None } else { iframe::host_is_light() });
        browser::set_theme(self.ui.light_theme);
        self.stage.renderer.set_theme(Theme::from_css(browser::resolve_color));
        if self.ui.options.embed {
            let dispatch = self.dispatch.clone();
            browser::observe_visibility(move |seen| {
                dispatch.emit(BrowserMsg::VisibilityChanged(seen).into())
            });
        }
    }
}
