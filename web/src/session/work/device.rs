//! The browser functions that saved work needs. Native tests replace this module with `device_for_tests.rs`.

use std::cell::Cell;

use wasm_bindgen::prelude::*;
use web_sys::Storage;

use crate::session::intent::mode::UrlOptions;
use crate::ui::browser::{self, iframe};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = ["navigator", "storage"], catch)]
    fn persist() -> Result<JsValue, JsValue>;

    /// The only storage of an isolated embed, from `web/progress/frame.js`. It refuses any key but those of progress.
    type ProgressStore;
    #[wasm_bindgen(method)]
    fn read(this: &ProgressStore, name: &str) -> Option<String>;
    #[wasm_bindgen(method)]
    fn write(this: &ProgressStore, name: &str, text: &str) -> bool;
    #[wasm_bindgen(method, js_name = hasLateRefusal)]
    fn has_late_refusal(this: &ProgressStore) -> bool;
}

thread_local! {
    static IS_EMBEDDED: bool = iframe::is_framed() || UrlOptions::parse(&browser::url_suffix(), false).embed;
    static HAS_ASKED_TO_PERSIST: Cell<bool> = const { Cell::new(false) };
}

pub(crate) fn is_embedded() -> bool {
    IS_EMBEDDED.with(bool::clone)
}

/// Returns the time in milliseconds since 1970.
pub(crate) fn now() -> u64 {
    js_sys::Date::now() as u64
}

pub(super) fn encode_for_url(text: &str) -> String {
    js_sys::encode_uri_component(text).into()
}

/// Asks the browser, once per visit, not to delete this site's storage when its disk fills up.
pub(super) fn ask_to_persist() {
    if !HAS_ASKED_TO_PERSIST.replace(true) {
        browser::on_settled(&persist().unwrap_or_default(), drop);
    }
}

fn local_storage() -> Option<Storage> {
    browser::window().local_storage().ok()?
}

fn progress_store() -> Option<ProgressStore> {
    let store = js_sys::Reflect::get(&js_sys::global(), &"netsplitProgress".into()).ok()?;
    store.is_object().then(|| store.unchecked_into())
}

/// Returns whether the host page of an embed could not store a text that [`write`] had accepted.
pub(super) fn has_late_refusal() -> bool {
    progress_store().is_some_and(|store| store.has_late_refusal())
}

pub(super) fn read(name: &str) -> Option<String> {
    progress_store().map_or_else(|| browser::storage_get(name), |store| store.read(name))
}

/// Stores or removes a text, and returns `None` if the browser refuses.
pub(super) fn write(name: &str, text: Option<&str>) -> Option<()> {
    if let Some(store) = progress_store() {
        return store.write(name, text.unwrap_or_default()).then_some(());
    }
    let storage = local_storage()?;
    text.map_or_else(|| storage.remove_item(name), |text| storage.set_item(name, text)).ok()
}

pub(super) fn names() -> Vec<String> {
    let Some(storage) = local_storage() else { return Vec::new() };
    (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?).collect()
}

pub(super) fn read_in_tab(name: &str) -> Option<String> {
    browser::window().session_storage().ok()??.get_item(name).ok()?
}

pub(super) fn write_in_tab(name: &str, text: &str) {
    if let Ok(Some(storage)) = browser::window().session_storage() {
        let _ = storage.set_item(name, text);
    }
}
