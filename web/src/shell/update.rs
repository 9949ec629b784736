//! Handles shell messages: selection, tabs, dialogs, theme and fullscreen.

use netsplit_lab::i18n::text::translate;

use super::model::{Drawer, Selection, ShellMsg, Tab, Toast};
use crate::browser::{self, iframe};
use crate::context::{Command, Context};
use crate::msg::BrowserMsg;
use crate::navigation::bookmarks;
use crate::navigation::dialog::set_dialog;
use crate::navigation::modes::set_story_mode;
use crate::navigation::open::{go_home, open_request};
use crate::navigation::request::{self, OpenRequest};

/// Handles a shell message.
pub fn update_shell(cx: &mut Context, msg: ShellMsg) {
    match msg {
        // The click that ends dragging a fault must not select it.
        ShellMsg::Select(Selection::Fault(_)) if cx.run.take_drag_click() => {}
        ShellMsg::Select(selection) => {
            if matches!(selection, Selection::Violation(_)) && cx.is_compact() {
                cx.ui.drawer = Drawer::Analysis;
            }
            if selection != Selection::None {
                cx.ui.tab = Tab::Inspector;
            }
            cx.ui.selection = selection;
        }
        ShellMsg::SelectTab(tab) => {
            cx.ui.tab = tab;
            if (cx.run.is_comparing() || cx.run.screen_layout.hides_side_panel) && !cx.is_compact() {
                cx.ui.drawer = Drawer::Analysis;
            }
            cx.request(Command::TabSelected);
        }
        ShellMsg::SetDialog(dialog) => set_dialog(cx, dialog),
        ShellMsg::OpenMenu(open) => cx.open_menu(open),
        // `app` closes the menu before it routes a message.
        ShellMsg::CloseMenu => {}
        ShellMsg::ToggleDrawer(drawer) => {
            cx.ui.drawer = if cx.ui.is_drawer_open(drawer) { Drawer::Closed } else { drawer };
        }
        ShellMsg::SetFullscreen(fullscreen) => set_fullscreen(cx, fullscreen),
        ShellMsg::SetPresenting(presenting) => set_presenting(cx, presenting),
        ShellMsg::ToggleTheme => {
            let was_light =
                cx.ui.light_theme.unwrap_or_else(|| browser::media_matches("(prefers-color-scheme: light)"));
            cx.ui.light_theme = Some(!was_light);
            browser::set_theme(cx.ui.light_theme);
            browser::storage_set("netsplit-theme", if was_light { "dark" } else { "light" });
            cx.request(Command::ThemeChanged);
        }
        ShellMsg::CopyText(text) => cx.copy_text(&text),
        ShellMsg::OpenPastedLink(text) => match request::from_link(&text) {
            OpenRequest::Empty => {
                cx.show_toast(Toast::notice(translate("link-none", &[]), 4000.0));
            }
            other => open_request(cx, other, &text),
        },
        ShellMsg::ShowToast(text) => {
            // Allow more time for longer texts.
            let duration_ms = 2500.0 + 50.0 * text.len() as f64;
            cx.show_toast(Toast::notice(text, duration_ms));
        }
        ShellMsg::DismissNotes => cx.ui.show_notes = false,
        ShellMsg::DismissToast => cx.ui.toast = None,
        // On the home page, `leave_welcome_if_needed` does the switch.
        ShellMsg::OpenWorkbench => set_story_mode(cx, false),
        ShellMsg::EnterStoryMode => set_story_mode(cx, true),
        ShellMsg::GoHome => go_home(cx),
        ShellMsg::DismissBookmarks => {
            bookmarks::clear();
            cx.ui.bookmarks.clear();
            cx.focus.pending_selector = Some(".pitch h1");
        }
        // Focus the one node button that is in the tab order, or the map of a design.
        ShellMsg::SkipToStage => {
            browser::focus(":is(.home,.app:not(.design)) .nodes button:not([tabindex='-1']), .build-scroll");
        }
        // `app` routes these to the features that they belong to.
        ShellMsg::SetLanguage(_)
        | ShellMsg::Undo
        | ShellMsg::Redo
        | ShellMsg::OpenShareDialog
        | ShellMsg::ExportPage
        | ShellMsg::RunWelcomeAction
        | ShellMsg::ApplyWelcomeFix
        | ShellMsg::OpenWelcomePattern(_)
        | ShellMsg::RefreshExternalLink => {}
    }
}

/// Makes the stage fill the screen, or restores the layout.
pub fn set_fullscreen(cx: &mut Context, fullscreen: bool) {
    cx.ui.fullscreen = fullscreen;
    browser::set_fullscreen(fullscreen);
}

/// Enters or leaves presentation mode, which shows only the stage, the verdict and playback, in full
/// screen.
pub fn set_presenting(cx: &mut Context, presenting: bool) {
    cx.ui.presenting = presenting;
    if presenting {
        cx.ui.sheet = None;
        cx.ui.drawer = Drawer::Closed;
        cx.request(Command::SetTool(None));
        if cx.ui.shows_diagram() {
            cx.ui.tab = Tab::Metrics;
        }
    }
    browser::set_fullscreen(presenting);
    // Focus the play button on entering, and the button that started the presentation on leaving.
    cx.focus.pending_selector = Some(if presenting { ".play" } else { ".present" });
}

/// Applies the URL options at startup: warns about invalid ones, sets the theme, and starts tracking
/// whether an embed is scrolled into view.
pub fn apply_url_options(cx: &mut Context) {
    for name in &cx.ui.options.invalid_params {
        browser::log_to_console("warn", &format!("netsplit: ?{name}= is not understood"));
    }
    let stored = browser::storage_get("netsplit-theme").filter(|_| !cx.ui.options.embed);
    let chosen = cx.ui.options.light_theme.or_else(|| stored.map(|theme| theme == "light"));
    cx.ui.light_theme =
        chosen.or_else(|| if cx.ui.options.system_theme { None } else { iframe::host_is_light() });
    browser::set_theme(cx.ui.light_theme);
    cx.request(Command::ThemeChanged);
    if cx.ui.options.embed {
        let dispatch = cx.dispatch.clone();
        browser::observe_visibility(move |is_visible| {
            dispatch.emit(BrowserMsg::VisibilityChanged(is_visible).into())
        });
    }
}
