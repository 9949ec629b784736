//! Loads what the visitor will probably need next, once the picture is moving. An embed loads only the text for
//! screen readers.

use gloo_timers::callback::Timeout;
use netsplit_on_demand::part;
use web_sys::Event;
use yew::Callback;

use super::parts;
use super::words::part_of_document;
use crate::browser;
use crate::msg::Msg;
use crate::navigation::welcome_scenarios;
use crate::shell::mode::Mode;

/// The time that the picture gets to itself after its first frame.
pub const PREFETCH_DELAY_MS: u32 = 300;

/// Starts prefetching after a pause.
pub fn start_prefetch(mode: Mode, dispatch: Callback<Msg>) {
    let rerender = dispatch.reform(|success| Msg::PartsLoaded { success, deferred: None });
    let load_speech = || parts::load_all(&[part::SPEECH], move |success| rerender.emit(success));
    Timeout::new(PREFETCH_DELAY_MS, load_speech).forget();
    let mut queue = vec![part::WORKBENCH, part::LIBRARY, part::PAGES];
    match mode {
        _ if mode == Mode::Embed || browser::iframe::is_framed() => return,
        Mode::Welcome => {
            queue.extend(welcome_scenarios::entries().filter_map(|(_, id)| part_of_document(id)))
        }
        _ => queue.push(part::FINDER),
    }
    Timeout::new(PREFETCH_DELAY_MS, || prefetch_next(queue.into_iter(), dispatch)).forget();
}

/// Loads one part at a time, which leaves bandwidth for whatever the visitor asks for.
fn prefetch_next(mut queue: std::vec::IntoIter<&'static str>, dispatch: Callback<Msg>) {
    match queue.find(|part| !parts::is_loaded(part)) {
        Some(part) => parts::load_in_background(part, || {
            dispatch.emit(Msg::PartsLoaded { success: true, deferred: None });
            prefetch_next(queue, dispatch);
        }),
        // `web/boot.js` now has the rest of the site cached for offline use.
        None => _ = Event::new("netsplit-prefetched").map(|event| browser::window().dispatch_event(&event)),
    }
}
