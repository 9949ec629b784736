//! Fetches the app's assets, using callbacks instead of futures.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::*;

use super::address::base_url;
use super::dom::document_language;
use super::window;

/// Calls back when a promise is settled, with its value if it was kept.
pub fn on_settled(promise: &JsValue, done: impl FnOnce(Option<JsValue>) + 'static) {
    let done: Rc<RefCell<Option<Box<dyn FnOnce(Option<JsValue>)>>>> =
        Rc::new(RefCell::new(Some(Box::new(done))));
    let other = done.clone();
    let take = |done: &RefCell<Option<Box<dyn FnOnce(Option<JsValue>)>>>| done.borrow_mut().take();
    let yes = Closure::once_into_js(move |value: JsValue| {
        if let Some(done) = take(&done) {
            done(Some(value));
        }
    });
    let no = Closure::once_into_js(move |_: JsValue| {
        if let Some(done) = take(&other) {
            done(None);
        }
    });
    let then: Result<js_sys::Function, _> =
        js_sys::Reflect::get(promise, &"then".into()).and_then(|then| then.dyn_into());
    if let Ok(then) = then {
        let _ = then.call2(promise, &yes, &no);
    }
}

/// The address of a part of the program: the loader says where it is (`netsplitProgram`), else it has this name.
pub fn asset_url(what: &str, name: &str) -> String {
    let known = js_sys::Reflect::get(&js_sys::global(), &"netsplitProgram".into())
        .and_then(|program| js_sys::Reflect::get(&program, &what.into()));
    known.ok().and_then(|known| known.as_string()).unwrap_or_else(|| name.to_owned())
}

/// An address with all that it is relative to.
pub fn absolute_url(address: &str) -> String {
    web_sys::Url::new_with_base(address, &base_url()).map_or_else(|_| address.to_owned(), |url| url.href())
}

/// Loads a text that lies beside the program (see [`asset_url`]); an empty one where it is not to be had.
pub fn fetch_asset(what: &str, name: &str, done: impl FnOnce(String) + 'static) {
    fetch_text(&asset_url(what, name), done);
}

/// Loads the page's words; nothing where they are not to be had. The loader may have them already (`netsplitWordBytes`).
pub fn fetch_locale(done: impl FnOnce(String) + 'static) {
    match js_sys::Reflect::get(&js_sys::global(), &"netsplitWordBytes".into()).ok().filter(JsValue::is_object)
    {
        Some(bytes) => decode_text(&bytes, done),
        None => fetch_asset("words", &format!("words-{}.txt", document_language()), done),
    }
}

/// The text of bytes that are promised; an empty one where the promise is not kept.
fn decode_text(bytes: &JsValue, done: impl FnOnce(String) + 'static) {
    on_settled(bytes, |bytes| {
        let bytes = bytes.map(|bytes| js_sys::Uint8Array::new(&bytes).to_vec());
        done(bytes.and_then(|bytes| String::from_utf8(bytes).ok()).unwrap_or_default());
    });
}

/// Loads the text at an address; an empty one where it is not to be had.
pub fn fetch_text(address: &str, done: impl FnOnce(String) + 'static) {
    on_settled(window().fetch_with_str(address).as_ref(), move |response| {
        let response = response.and_then(|response| response.dyn_into::<web_sys::Response>().ok());
        // As bytes: a browser's own text would be copied twice more, and there is much of it.
        match response.filter(web_sys::Response::ok).and_then(|response| response.array_buffer().ok()) {
            Some(bytes) => decode_text(bytes.as_ref(), done),
            None => done(String::new()),
        }
    });
}
