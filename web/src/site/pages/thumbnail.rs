//! The export with which the build draws the gallery's thumbnails (`crates/xtask/src/cards.rs`).
//!
//! The page never calls it, so a release build removes it before it optimizes the module.

use netsplit_lab::catalog::{declarations, gallery};
use netsplit_lab::scenario;
use netsplit_lab::teach::story::thumbnail_symbol;
use netsplit_on_demand::{on_demand, part};
use wasm_bindgen::prelude::*;

/// Runs the scenario or lesson with this id, and returns its thumbnail as an SVG `<symbol>`.
#[wasm_bindgen]
pub fn draw_thumbnail(id: &str) -> Result<String, JsError> {
    on_demand!(part::PAGES, draw(id))
}

fn draw(id: &str) -> Result<String, JsError> {
    let document = gallery::document(id).ok_or_else(|| JsError::new("no such scenario"))?;
    scenario::read(document, declarations::catalog())
        .and_then(|scenario| thumbnail_symbol(id, &scenario))
        .map_err(|problems| JsError::new(&problems.to_string()))
}
