//! Handles shell messages: selection, tabs, dialogs, theme and fullscreen.

use netsplit_lab::i18n::text::translate;

use crate::app::msg::BrowserMsg;
use crate::session::context::{Command, Context};
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Drawer, FaultPage, Menu, OpenMenu, Tab, Toast};
use crate::session::intent::selection::Selection;
use crate::session::intent::ui::UiMsg;
use crate::session::navigation::dialog::set_dialog;
use crate::session::navigation::language::switch_language;
use crate::session::navigation::modes::set_story_mode;
use crate::session::navigation::open::{go_home, open_request};
use crate::session::navigation::request::{self, OpenRequest};
use crate::session::navigation::undo::undo_or_redo;
use crate::session::run::undo::HistoryStep;
use crate::ui::browser::{self, iframe};

pub fn update_shell(cx: &mut Context, msg: UiMsg) {
    match msg {
        // The click that ends dragging a fault must not select it.
        UiMsg::Select(Selection::Fault(_)) if cx.run.take_drag_click() => {}
        UiMsg::Select(Selection::None) => cx.ui.selection = Selection::None,
        UiMsg::Select(selection) => {
            set_story_mode(cx, false);
            cx.ui.inspect(selection);
            cx.focus.revealed_parts.retain(|part| *part != ".drawer");
        }
        UiMsg::SelectTab(tab) => {
            cx.ui.open_tab(tab);
            cx.request(Command::TabSelected);
        }
        UiMsg::ShowMap => {
            cx.ui.tab = Tab::Events;
            cx.ui.drawer = Drawer::Closed;
        }
        UiMsg::ToggleTimeline => cx.ui.timeline_expanded = !cx.ui.timeline_expanded,
        UiMsg::SetDialog(dialog) => set_dialog(cx, dialog),
        UiMsg::OpenMenu(open) => {
            cx.open_menu(open);
            focus_menu_field(cx);
        }
        UiMsg::SwitchMenu(menu) => {
            if let Some(open) = cx.ui.menu.take() {
                match open.parent {
                    Some((parent, anchor)) if parent == menu => {
                        cx.open_menu(OpenMenu::new(menu, anchor));
                        cx.focus.pending_selector = Some(".menu .mi[aria-expanded]");
                    }
                    _ => cx.open_menu(OpenMenu { menu, ..open }),
                }
            }
            focus_menu_field(cx);
        }
        UiMsg::OpenFlyout(menu, anchor) => {
            if let Some(open) = cx.ui.menu.take() {
                cx.open_menu(OpenMenu {
                    menu,
                    anchor,
                    parent: open.parent.or(Some((open.menu, open.anchor))),
                });
            }
        }
        // `app` closes the menu before it routes a message.
        UiMsg::CloseMenu => {}
        UiMsg::ToggleDrawer(drawer) => toggle_drawer(cx, drawer),
        UiMsg::SetPresenting(presenting) => set_presenting(cx, presenting),
        UiMsg::ToggleTheme => {
            let was_light =
                cx.ui.light_theme.unwrap_or_else(|| browser::media_matches("(prefers-color-scheme: light)"));
            cx.ui.light_theme = Some(!was_light);
            browser::set_theme(cx.ui.light_theme);
            browser::save_preference(browser::Preference::Theme, if was_light { "dark" } else { "light" });
            cx.request(Command::ThemeChanged);
        }
        UiMsg::CopyText(text) => cx.copy_text(&text),
        UiMsg::OpenPastedLink(text) => match request::from_link(&text) {
            OpenRequest::Empty => {
                cx.show_toast(Toast::notice(translate("link-none", &[]), 4000.0));
            }
            other => open_request(cx, other, &text),
        },
        UiMsg::ShowToast(text) => {
            // Allow more time for longer texts.
            let duration_ms = 2500.0 + 50.0 * text.len() as f64;
            cx.show_toast(Toast::notice(text, duration_ms));
        }
        UiMsg::ShowNotes(is_visible) => cx.ui.show_notes = is_visible,
        // On the home page, `leave_welcome_if_needed` does the switch.
        UiMsg::OpenWorkbench => set_story_mode(cx, false),
        UiMsg::EnterStoryMode => set_story_mode(cx, true),
        UiMsg::GoHome => go_home(cx),

        // Focus the one node button that is in the tab order, the map of a design, or the tab of the home page's figure.
        UiMsg::SkipToStage => {
            browser::focus(
                ".live [aria-selected=true], .app:not(.design) .nodes button:not([tabindex='-1']), .build-scroll, main[tabindex]",
            );
        }
        UiMsg::SetLanguage(code) => switch_language(cx, code),
        UiMsg::Undo => undo_or_redo(cx, HistoryStep::Undo),
        UiMsg::Redo => undo_or_redo(cx, HistoryStep::Redo),
    }
}

/// Focuses the first field of a menu that only asks for values.
fn focus_menu_field(cx: &mut Context) {
    if let Some(OpenMenu { menu: Menu::Rename | Menu::Faults(_, FaultPage::Prompt(_)), .. }) = cx.ui.menu {
        cx.focus.pending_selector = Some(".menu :is(input,select)");
    }
}

/// Opens or closes a drawer. The focus moves into it, and back to its button.
fn toggle_drawer(cx: &mut Context, drawer: Drawer) {
    let previous = cx.ui.drawer;
    cx.ui.drawer = if previous == drawer { Drawer::Closed } else { drawer };
    if cx.ui.mode == Mode::Embed && cx.ui.drawer == Drawer::Details {
        cx.ui.tab = cx.ui.options.panel.unwrap_or(cx.ui.tab);
    }
    cx.focus.pending_selector = match (previous, cx.ui.drawer) {
        (_, Drawer::Settings | Drawer::Details) => Some(".drawer [aria-selected=true]"),
        (_, Drawer::Rail) => Some(".rail-close"),
        (Drawer::Why, _) => Some(".status-summary"),
        (Drawer::Rail, _) => Some(".rail-open"),
        (Drawer::Settings, _) => Some("[data-drawer=tools-settings]"),
        (Drawer::Details, _) => Some("[data-drawer=tools-details]"),
        _ => None,
    };
    match (previous, cx.ui.drawer) {
        (_, Drawer::Details) => cx.request(Command::TabSelected),
        // A selected node dims the rest of the map.
        (Drawer::Details, _) => cx.ui.selection = Selection::None,
        (Drawer::Faults, _) => cx.request(Command::CancelPartition),
        _ => {}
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
        cx.request(Command::CancelPartition);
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
    let stored = browser::storage_get(browser::Preference::Theme.key()).filter(|_| !cx.ui.options.embed);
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
