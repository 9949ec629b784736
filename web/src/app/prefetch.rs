//! Loads what the visitor will probably need next, once the picture is moving. An embed loads only the text for
//! screen readers and, unless it is a story, the live caption.

use gloo_timers::callback::Timeout;
use netsplit_on_demand::part;
use web_sys::Event;
use yew::Callback;

use super::msg::Msg;
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::loading::parts::{self, PREFETCH_DELAY_MS};
use crate::session::loading::words::parts_of_document;
use crate::session::navigation::welcome_scenarios::starts;
use crate::site::welcome::directory::load_directory;
use crate::ui::browser;

/// Starts prefetching after a pause.
pub fn start_prefetch(cx: &Context) {
    let (mode, dispatch) = (cx.ui.mode, cx.dispatch.clone());
    if mode == Mode::Welcome {
        let (dispatch, deferred) = (dispatch.clone(), Some(Box::new(Msg::LoadParts(vec![part::PAGES]))));
        load_directory(move |success| dispatch.emit(Msg::PartsLoaded { success, deferred }.into()));
    }
    let rerender = dispatch.reform(|success| Msg::PartsLoaded { success, deferred: None }.into());
    let load_speech = || parts::load_all(&[part::SPEECH], move |success| rerender.emit(success));
    Timeout::new(PREFETCH_DELAY_MS, load_speech).forget();
    if cx.ui.explains_live(&cx.run) {
        // Any message refreshes the page, and this one does nothing else.
        let deferred = |success: bool| success.then(|| Box::new(Msg::LoadParts(Vec::new())));
        let refresh =
            dispatch.reform(move |success| Msg::PartsLoaded { success, deferred: deferred(success) }.into());
        let load_caption = || parts::load_all(&[part::CAPTION], move |success| refresh.emit(success));
        Timeout::new(PREFETCH_DELAY_MS, load_caption).forget();
    }
    if mode == Mode::Embed || browser::iframe::is_framed() {
        return;
    }
    let mut queue = vec![part::WORKBENCH, part::LIBRARY, part::PAGES];
    match mode {
        Mode::Welcome => queue.extend(starts().flat_map(|start| parts_of_document(start.story))),
        _ => queue.push(part::FINDER),
    }
    Timeout::new(PREFETCH_DELAY_MS, || prefetch_next(queue.into_iter(), dispatch)).forget();
}

/// Loads one part at a time, which leaves bandwidth for whatever the visitor asks for.
fn prefetch_next(mut queue: std::vec::IntoIter<&'static str>, dispatch: Callback<Intent>) {
    match queue.find(|part| !parts::is_loaded(part)) {
        Some(part) => parts::load_in_background(part, || {
            dispatch.emit(Msg::PartsLoaded { success: true, deferred: None }.into());
            prefetch_next(queue, dispatch);
        }),
        // `web/boot.js` now has the rest of the site cached for offline use.
        None => _ = Event::new("netsplit-prefetched").map(|event| browser::window().dispatch_event(&event)),
    }
}
