//! Receives the texts that arrive with the parts: excerpts of the language bundle (see `xtask::excerpts`).

use std::sync::OnceLock;

use js_sys::Reflect;
use netsplit_lab::i18n::bundle;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The browser tests define this, to check that no message is needed before it has arrived.
    #[wasm_bindgen(js_name = netsplitMissingMessage)]
    fn report_missing_message(id: &str);
}

/// Adds the whole bundle or an excerpt. `web/parts.js` calls this.
#[wasm_bindgen]
pub fn add_words(text: Vec<u8>, is_complete: bool) {
    let text = String::from_utf8(text).unwrap_or_default().leak();
    if is_complete {
        return bundle::install(text);
    }
    bundle::add_excerpt(text);
    if Reflect::has(&js_sys::global(), &"netsplitMissingMessage".into()).unwrap_or(false) {
        bundle::on_missing_message(report_missing_message);
    }
}

/// Returns whether the page started with an excerpt instead of the whole bundle.
pub fn uses_excerpts() -> bool {
    !index().is_empty()
}

/// Returns the part whose excerpt has a gallery scenario or a lesson.
pub fn part_of_document(id: &str) -> Option<&'static str> {
    index().lines().find_map(|line| {
        let (part, ids) = line.split_once(' ')?;
        ids.split(' ').any(|other| other == id).then_some(part)
    })
}

/// Returns the index that `web/boot.js` describes.
fn index() -> &'static str {
    static INDEX: OnceLock<String> = OnceLock::new();
    let read = || {
        let excerpts = Reflect::get(&js_sys::global(), &"netsplitExcerpts".into()).ok()?;
        Reflect::get(&excerpts, &"index".into()).ok()?.as_string()
    };
    INDEX.get_or_init(|| cfg!(target_arch = "wasm32").then(read).flatten().unwrap_or_default())
}
