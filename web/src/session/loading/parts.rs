//! Fetches parts through the loader in `web/parts.js`. An unsplit build has no loader, so every part counts as loaded.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use netsplit_on_demand::part;
use wasm_bindgen::prelude::*;

use super::{exercises, interpreter};
use crate::ui::browser;

#[wasm_bindgen(js_namespace = netsplitParts)]
extern "C" {
    #[wasm_bindgen(catch)]
    fn ready(part: &str) -> Result<bool, JsValue>;
    #[wasm_bindgen(catch)]
    fn load(part: &str, priority: &str) -> Result<JsValue, JsValue>;
    #[wasm_bindgen(js_name = isOutdated, catch)]
    fn outdated() -> Result<bool, JsValue>;
}

thread_local! {
    /// Native tests have no JavaScript to ask.
    static HAS_LOADER: bool = cfg!(target_arch = "wasm32") && ready("").is_ok();
    /// The parts that views have asked for, and how many of them [`take_requests`] has returned.
    static REQUESTED: RefCell<(Vec<&'static str>, usize)> = const { RefCell::new((Vec::new(), 0)) };
}

/// Like `on_demand!`, but for a view. It returns `None` while the part is missing, and the page renders again once
/// the part has loaded.
macro_rules! once_loaded {
    ($part:expr, $work:expr $(,)?) => {
        $crate::session::loading::parts::request($part).then(|| netsplit_on_demand::on_demand!($part, $work))
    };
}
pub(crate) use once_loaded;

/// Like `on_demand!`, but for the upkeep of features that cannot be open without the part. It returns the default value
/// while the part is missing.
macro_rules! if_loaded {
    ($part:expr, $work:expr $(,)?) => {
        if $crate::session::loading::parts::is_loaded($part) {
            netsplit_on_demand::on_demand!($part, $work)
        } else {
            Default::default()
        }
    };
}
pub(crate) use if_loaded;

/// Returns whether a part is available.
pub fn is_loaded(part: &str) -> bool {
    match part {
        part::INTERPRETER => interpreter::module().is_some(),
        part::EXERCISES => exercises::text().is_some(),
        _ => !HAS_LOADER.with(bool::clone) || ready(part).unwrap_or(true),
    }
}

/// Returns those of `parts` that are not available.
pub fn missing(parts: &[&'static str]) -> Vec<&'static str> {
    parts.iter().copied().filter(|part| !is_loaded(part)).collect()
}

/// Returns whether the site has been deployed again, so that the missing parts no longer fit this page.
pub fn is_outdated() -> bool {
    outdated().unwrap_or(false)
}

/// Returns whether a part is available, and otherwise has it loaded after the next render.
pub fn request(part: &'static str) -> bool {
    let is_loaded = is_loaded(part);
    REQUESTED.with_borrow_mut(|(parts, _)| {
        if !is_loaded && !parts.contains(&part) {
            parts.push(part);
        }
    });
    is_loaded
}

/// Returns each requested part once, so that a failed download is not repeated with every render.
pub fn take_requests() -> Vec<&'static str> {
    REQUESTED.with_borrow_mut(|(parts, taken)| parts[std::mem::replace(taken, parts.len())..].to_vec())
}

/// Loads a part at a low priority, and then calls `done`, even after a failure.
pub fn load_in_background(part: &str, done: impl FnOnce() + 'static) {
    browser::on_settled(&load(part, "low").unwrap_or_default(), |_| done());
}

/// Loads parts in parallel, and calls `done` with whether all of them loaded.
pub fn load_all(parts: &[&str], done: impl FnOnce(bool) + 'static) {
    load_batch(parts, Box::new(done));
}

fn load_batch(parts: &[&str], done: Box<dyn FnOnce(bool)>) {
    if parts.is_empty() {
        return done(true);
    }
    let batch = Rc::new(LoadBatch {
        remaining: Cell::new(parts.len()),
        success: Cell::new(true),
        done: Cell::new(Some(done)),
    });
    for part in parts {
        let batch = batch.clone();
        if matches!(*part, part::INTERPRETER | part::EXERCISES) {
            let load_file = if *part == part::INTERPRETER { interpreter::load } else { exercises::load };
            load_file(Box::new(move |is_loaded| {
                batch.success.set(batch.success.get() && is_loaded);
                batch.finish_one();
            }));
            continue;
        }
        match load(part, "auto") {
            Ok(promise) => browser::on_settled(&promise, move |value| {
                if value.is_none() {
                    batch.success.set(false);
                }
                batch.finish_one();
            }),
            // There is no loader, so the part is already in this module.
            Err(_) => batch.finish_one(),
        }
    }
}

/// The progress of one [`load_all`] call.
struct LoadBatch {
    remaining: Cell<usize>,
    success: Cell<bool>,
    done: Cell<Option<Box<dyn FnOnce(bool)>>>,
}

impl LoadBatch {
    /// Counts one load as finished, and runs the callback after the last one.
    fn finish_one(&self) {
        self.remaining.set(self.remaining.get() - 1);
        if self.remaining.get() == 0
            && let Some(done) = self.done.take()
        {
            done(self.success.get());
        }
    }
}

/// The time that the picture gets to itself after its first frame.
pub const PREFETCH_DELAY_MS: u32 = 300;
