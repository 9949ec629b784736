//! Fetches the app's assets, using callbacks instead of futures.
//!
//! The *loader* is the JavaScript that starts the app. It passes data through globals whose names start with
//! `netsplit`. In those names and in file names, "words" means a language's message bundle.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::*;

use super::address::base_url;
use super::dom::document_language;
use super::window;

#[wasm_bindgen]
extern "C" {
    /// Returns a promise of a response's [`Body`]. It stops reading soon after `max_bytes`. See `web/openfile.js`.
    #[wasm_bindgen(js_name = netsplitReadBody)]
    pub fn read_body(response: &web_sys::Response, max_bytes: usize) -> JsValue;

    /// The contents of a response. It has no text if it is too large, empty or not validly encoded.
    pub type Body;
    #[wasm_bindgen(method, getter)]
    pub fn text(this: &Body) -> Option<String>;
    #[wasm_bindgen(method, getter = isTooLarge)]
    pub fn is_too_large(this: &Body) -> bool;
}

/// Calls `done` with the promise's value, or with `None` if the promise is rejected.
pub fn on_settled(promise: &JsValue, done: impl FnOnce(Option<JsValue>) + 'static) {
    // Only one of the two handlers will run, so they share the callback.
    let done: Rc<RefCell<Option<Box<dyn FnOnce(Option<JsValue>)>>>> =
        Rc::new(RefCell::new(Some(Box::new(done))));
    let done_on_reject = done.clone();
    let take = |done: &RefCell<Option<Box<dyn FnOnce(Option<JsValue>)>>>| done.borrow_mut().take();
    let on_fulfilled = Closure::once_into_js(move |value: JsValue| {
        if let Some(done) = take(&done) {
            done(Some(value));
        }
    });
    let on_rejected = Closure::once_into_js(move |_: JsValue| {
        if let Some(done) = take(&done_on_reject) {
            done(None);
        }
    });
    let then: Result<js_sys::Function, _> =
        js_sys::Reflect::get(promise, &"then".into()).and_then(|then| then.dyn_into());
    if let Ok(then) = then {
        let _ = then.call2(promise, &on_fulfilled, &on_rejected);
    }
}

/// Returns an asset's URL from the loader's `netsplitProgram` table, or `default_url` if `key` is not in it.
pub fn asset_url(key: &str, default_url: &str) -> String {
    let entry = js_sys::Reflect::get(&js_sys::global(), &"netsplitProgram".into())
        .and_then(|program| js_sys::Reflect::get(&program, &key.into()));
    entry.ok().and_then(|entry| entry.as_string()).unwrap_or_else(|| default_url.to_owned())
}

/// Resolves a URL against the page's URL.
pub fn absolute_url(url: &str) -> String {
    web_sys::Url::new_with_base(url, &base_url()).map_or_else(|_| url.to_owned(), |resolved| resolved.href())
}

/// Fetches a text asset (see [`asset_url`]). Passes an empty string on failure.
pub fn fetch_asset(key: &str, default_url: &str, done: impl FnOnce(String) + 'static) {
    fetch_text(&asset_url(key, default_url), done);
}

/// Fetches the message bundle for the document's language, unless the loader has already requested it
/// (`netsplitWordBytes`). Passes an empty string on failure.
pub fn fetch_locale(done: impl FnOnce(String) + 'static) {
    match js_sys::Reflect::get(&js_sys::global(), &"netsplitWordBytes".into()).ok().filter(JsValue::is_object)
    {
        Some(bytes) => decode_text(&bytes, done),
        None => fetch_asset("words", &format!("words-{}.txt", document_language()), done),
    }
}

/// Decodes a promise of bytes as UTF-8. Passes an empty string on failure.
fn decode_text(promise: &JsValue, done: impl FnOnce(String) + 'static) {
    on_settled(promise, |bytes| {
        let bytes = bytes.map(|bytes| js_sys::Uint8Array::new(&bytes).to_vec());
        done(bytes.and_then(|bytes| String::from_utf8(bytes).ok()).unwrap_or_default());
    });
}

/// Fetches a URL as text. Passes an empty string on failure.
pub fn fetch_text(url: &str, done: impl FnOnce(String) + 'static) {
    on_settled(window().fetch_with_str(url).as_ref(), move |response| {
        let response = response.and_then(|response| response.dyn_into::<web_sys::Response>().ok());
        // Read bytes, because `Response::text` would copy these large files twice more.
        match response.filter(web_sys::Response::ok).and_then(|response| response.array_buffer().ok()) {
            Some(bytes) => decode_text(bytes.as_ref(), done),
            None => done(String::new()),
        }
    });
}
