//! Receives the texts that arrive with the parts: excerpts of the language bundle (see `xtask::excerpts`).

use std::sync::OnceLock;

use js_sys::Reflect;
use netsplit_lab::i18n::bundle;
use netsplit_on_demand::part::STORIES_SUFFIX;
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

/// Returns the excerpt with a gallery scenario or a lesson, and the part of the scenario's system.
pub fn parts_of_document(id: &str) -> Vec<&'static str> {
    let in_line = |line: &'static str| {
        let (name, ids) = line.split_once(' ')?;
        let excerpt = ids.split(' ').find(|other| *other == id)?;
        Some([excerpt].into_iter().chain(name.strip_suffix(STORIES_SUFFIX)).collect())
    };
    index().lines().find_map(in_line).unwrap_or_default()
}

/// Returns the excerpt with all stories of a system.
pub fn stories_of(system: &str) -> Option<&'static str> {
    let mut names = index().lines().filter_map(|line| line.split(' ').next());
    names.find(|name| name.strip_suffix(STORIES_SUFFIX) == Some(system))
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
