//! Event listeners that are registered outside of Yew.

use netsplit_on_demand::part;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlInputElement};
use yew::html::Scope;
use yew::prelude::*;

use super::App;
use super::msg::{BrowserMsg, Msg};
use crate::session::intent::Intent;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts::if_loaded;
use crate::session::navigation::history::save_position;
use crate::session::work::backup::has_unsaved_work;
use crate::session::work::store;
use crate::site::open_file::update::file_listener;
use crate::ui::browser::{self, Listener};
use crate::workbench::stage::menu::captures_context_menu;
use crate::workbench::stage::wheel::captures_wheel;

/// Returns a handler that forwards an event to the app, and prevents its default action if `captures` says
/// so.
///
/// The decision cannot wait for the message, because Yew yields to the browser when the page is busy, and the
/// default action would have run by then.
pub(super) fn cancelable_handler(
    link: &Scope<App>,
    captures: fn(&App, &Event) -> bool,
    to_msg: fn(Event) -> BrowserMsg,
) -> impl Fn(Event) + use<> {
    let link = link.clone();
    move |event| {
        if event.default_prevented() {
            return;
        }
        if link.get_component().is_some_and(|app| captures(&app, &event)) {
            event.prevent_default();
        }
        link.send_message(Msg::Browser(to_msg(event)));
    }
}

/// Returns a handler that closes the open menu on a press outside of it and its button.
fn close_menu_on_press(dispatch: Callback<Intent>) -> impl Fn(Event) + use<> {
    move |event| {
        let belongs_to_menu =
            |target| browser::is_inside(&target, ".menu,.parent-menu,[aria-haspopup][aria-expanded=true]");
        if browser::element_exists(".menu") && !event.target_dyn_into().is_some_and(belongs_to_menu) {
            dispatch.emit(UiMsg::CloseMenu.into());
        }
    }
}

/// Registers the stage's listeners directly, because Yew's are passive and cannot prevent scrolling or the
/// browser's own context menu.
pub(super) fn stage_listeners(link: &Scope<App>, stage: &Element) -> [Listener; 2] {
    let on_wheel =
        cancelable_handler(link, |app, event| captures_wheel(&app.cx, event), BrowserMsg::StageWheel);
    let on_menu =
        cancelable_handler(link, |app, event| captures_context_menu(&app.cx, event), BrowserMsg::ContextMenu);
    [Listener::new(stage, "wheel", on_wheel), Listener::new(stage, "contextmenu", on_menu)]
}

/// Returns a handler that calls `handle` at once, for an event that is too frequent or too late for a message.
fn direct_handler(link: &Scope<App>, handle: fn(&App)) -> impl Fn(Event) + use<> {
    let link = link.clone();
    move |_| link.get_component().iter().for_each(|app| handle(app))
}

/// Returns a handler for Back, Forward and fragment links. It notes the move at once, because messages that are queued
/// ahead of its own must not save the open run into the new history entry.
fn follow_navigation(dispatch: Callback<Intent>) -> impl Fn(Event) + use<> {
    move |_| {
        browser::set_navigation_pending(true);
        dispatch.emit(BrowserMsg::UrlChanged.into());
    }
}

/// Returns a handler for leaving the page. It commits the field that is being edited, and asks before work is lost.
fn protect_work(link: Scope<App>) -> impl Fn(Event) + use<> {
    move |event| {
        if let Some(Ok(field)) = browser::focused_element().map(JsCast::dyn_into::<HtmlInputElement>) {
            let _ = field.blur();
        }
        let has_input = link.get_component().is_some_and(|app| app.cx.run.screen_layout.has_unsaved_input);
        if !browser::iframe::is_framed() && (has_input || if_loaded!(part::WORKBENCH, has_unsaved_work())) {
            event.prevent_default();
        }
    }
}

/// Registers the listeners on the window, the document and the theme media queries.
pub(super) fn global_listeners(link: &Scope<App>, dispatch: &Callback<Intent>) -> Vec<Listener> {
    let (window, document) = (browser::window(), browser::document());
    let emit = |to_msg: fn() -> BrowserMsg| {
        let dispatch = dispatch.clone();
        move |_: Event| dispatch.emit(to_msg().into())
    };
    let mut listeners = vec![
        Listener::new(&document, "keydown", cancelable_handler(link, App::captures_key, BrowserMsg::KeyDown)),
        Listener::new(&document, "fullscreenchange", emit(|| BrowserMsg::FullscreenChanged)),
        Listener::new(&window, "popstate", follow_navigation(dispatch.clone())),
        Listener::new(&window, "pagehide", direct_handler(link, |app| save_position(&app.cx))),
        Listener::new(&window, "beforeunload", protect_work(link.clone())),
        Listener::new(&window, "storage", |event| _ = if_loaded!(part::WORKBENCH, on_storage(&event))),
        // A phone may discard a hidden tab without a `pagehide` event.
        Listener::new(&document, "visibilitychange", direct_handler(link, |app| save_position(&app.cx))),
        Listener::new(&document, "pointerdown", close_menu_on_press(dispatch.clone())),
        file_listener(dispatch.clone()),
        // A script that changes `data-theme` from outside the app sends this, as `web/first.js` does for a host page.
        Listener::new(&window, "netsplit-theme", emit(|| BrowserMsg::ThemeChanged)),
        Listener::new(&window, "netsplit-saving", emit(|| BrowserMsg::SavingChanged)),
    ];
    for query in ["(prefers-color-scheme: light)", "(forced-colors: active)"] {
        if let Ok(Some(list)) = window.match_media(query) {
            listeners.push(Listener::new(&list, "change", emit(|| BrowserMsg::ThemeChanged)));
        }
    }
    listeners
}

fn on_storage(event: &Event) -> Option<()> {
    let field = |name: &str| js_sys::Reflect::get(event, &name.into()).ok()?.as_string();
    store::reconcile(&field("key")?, field("oldValue").as_deref(), field("newValue").as_deref())
}
