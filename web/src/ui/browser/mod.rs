//! Thin wrappers around browser APIs.
//!
//! Everything except `iframe` is re-exported here, so callers write `browser::focus(…)`. Most wrappers ignore
//! failures, because a sandboxed iframe denies storage, the clipboard and fullscreen, and the app
//! must still work there.

mod address;
mod announcements;
mod canvas;
mod crash;
mod dom;
mod download;
mod events;
mod fetch;
pub mod iframe;
mod saved_run;
mod storage;
mod style;

pub use address::*;
pub use announcements::*;
pub use canvas::*;
pub use crash::*;
pub use dom::*;
pub use download::*;
pub use events::*;
pub use fetch::*;
pub use saved_run::*;
pub use storage::*;
pub use style::*;

use wasm_bindgen::prelude::*;
use web_sys::{Document, Window};

/// Returns the global window. Panics in a web worker.
pub fn window() -> Window {
    web_sys::window().expect("a page has a window")
}

pub fn document() -> Document {
    window().document().expect("a window has a document")
}

thread_local! {
    static CLOCK: Option<web_sys::Performance> = window().performance();
}

/// Returns monotonic wall-clock time in milliseconds.
pub fn now_ms() -> f64 {
    CLOCK.with(|clock| clock.as_ref().map_or(0.0, web_sys::Performance::now))
}

/// Logs `text` with the console method named `level`, such as `"error"` or `"warn"`.
pub fn log_to_console(level: &str, text: &str) {
    let console = js_sys::Reflect::get(&js_sys::global(), &"console".into());
    let result = console.and_then(|console| {
        let function: js_sys::Function = js_sys::Reflect::get(&console, &level.into())?.dyn_into()?;
        function.call1(&console, &text.into())
    });
    drop(result);
}
