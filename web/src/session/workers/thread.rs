//! The code that runs inside a Web Worker.
//!
//! All messages are strings:
//!
//! 1. The worker creates its runner and sends [`IDLE`].
//! 2. The page sends a request.
//! 3. The worker sends the runner's replies, and then [`IDLE`].
//!
//! Steps 2 and 3 repeat until the page terminates the worker. An error starts with [`FAILED`].

use netsplit_lab::i18n::bundle;
use netsplit_on_demand::part;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use super::job::{RunnerKind, RunnerSetup};
use crate::session::loading::words::add_words;
use crate::session::loading::{interpreter, parts};
use crate::ui::language;

/// The message with which a worker asks for a request.
pub(super) const IDLE: &str = "idle";
/// The start of an error message. `worker.js` uses it too.
pub(super) const FAILED: &str = "trouble";
/// Ends each excerpt in the texts that the page sends, if it lacks the whole bundle.
const EXCERPT_SEPARATOR: &str = "\u{1c}";

/// Returns the page's texts, for a new worker.
pub(super) fn loaded_words() -> String {
    match bundle::contents() {
        "" => bundle::excerpts().flat_map(|text| [text, EXCERPT_SEPARATOR]).collect(),
        complete => complete.to_owned(),
    }
}

/// Returns whether this code is running in a worker, which has no `window`.
pub fn is_worker_thread() -> bool {
    web_sys::window().is_none()
}

/// Loads what the runner needs, and then serves the page's requests.
pub fn serve(kinds: &[RunnerKind]) {
    // `worker.js` has stored the page's first message in global variables.
    let global = |name: &str| js_sys::Reflect::get(&js_sys::global(), &name.into()).ok()?.as_string();
    // Results include translated text, so the worker needs the page's locale.
    if let Some(locale) = global("netsplitWords") {
        let is_complete = !locale.contains(EXCERPT_SEPARATOR);
        locale.split(EXCERPT_SEPARATOR).for_each(|text| add_words(text.into(), is_complete));
        language::apply_locale();
    }
    interpreter::install_in_worker();
    // The build starts the program without a runner, to draw the gallery's thumbnails.
    let Some(setup) = global("netsplitRunner") else { return };
    let Some(setup) = RunnerSetup::from_text(setup.leak(), kinds) else { return send(FAILED) };
    parts::load_all(&[setup.required_parts(), vec![part::VALIDATOR]].concat(), move |is_loaded| {
        let Some(mut runner) = is_loaded.then(|| setup.new_runner()).flatten() else { return send(FAILED) };
        let on_message: Closure<dyn FnMut(MessageEvent)> = Closure::new(move |event: MessageEvent| {
            if !runner.begin(&event.data().as_string().unwrap_or_default()) {
                return send(FAILED);
            }
            while !runner.advance(&mut send) {}
            send(IDLE);
        });
        scope().set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        // The handler must live as long as the worker.
        on_message.forget();
        send(IDLE);
    });
}

/// Tells the page that this worker cannot serve it.
pub fn report_failure() {
    send(FAILED);
}

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

fn send(message: &str) {
    let _ = scope().post_message(&message.into());
}
