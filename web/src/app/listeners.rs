//! Event listeners that are registered outside of Yew.

use web_sys::Event;
use yew::html::Scope;
use yew::prelude::*;

use super::App;
use super::msg::{BrowserMsg, Msg};
use crate::browser;
use crate::browser::Listener;

/// Hears an event that the browser has an answer of its own to, and keeps that back where the page `takes` the event. It
/// cannot wait for the event's turn: on a busy page Yew gives way first, and the browser answers.
pub fn cancelable_handler(
    link: &Scope<App>,
    takes: fn(&App, &Event) -> bool,
    emit: fn(Event) -> BrowserMsg,
) -> impl Fn(Event) + use<> {
    let link = link.clone();
    move |event| {
        if event.default_prevented() {
            return;
        }
        if link.get_component().is_some_and(|app| takes(&app, &event)) {
            event.prevent_default();
        }
        link.send_message(emit(event));
    }
}

/// What the page hears besides its own elements.
pub(super) fn global_listeners(link: &Scope<App>, dispatch: &Callback<Msg>) -> Vec<Listener> {
    let (window, document) = (browser::window(), browser::document());
    let emit = |story_mode: fn() -> BrowserMsg| {
        let dispatch = dispatch.clone();
        move |_: Event| dispatch.emit(story_mode().into())
    };
    let mut all = vec![
        Listener::new(&document, "keydown", cancelable_handler(link, App::captures_key, BrowserMsg::KeyDown)),
        Listener::new(&document, "fullscreenchange", emit(|| BrowserMsg::FullscreenChanged)),
        Listener::new(&window, "popstate", emit(|| BrowserMsg::UrlChanged)),
        Listener::new(&window, "pagehide", |_| browser::save_cursor()),
    ];
    for query in ["(prefers-color-scheme: light)", "(forced-colors: active)"] {
        if let Ok(Some(list)) = window.match_media(query) {
            all.push(Listener::new(&list, "change", emit(|| BrowserMsg::ThemeChanged)));
        }
    }
    all
}
