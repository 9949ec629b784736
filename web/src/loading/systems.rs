//! Fetches the WebAssembly modules of individual systems.
//!
//! `cargo xtask build` splits each system out of the compiled app (`xtask::split`) and names it after its
//! folder. The `parts.js` loader fetches these modules. An unsplit build has no loader, so every system
//! counts as loaded.

use std::cell::Cell;
use std::rc::Rc;

use netsplit_lab::catalog::declarations;
use netsplit_lab::run::checker::needs_object_checkers;
use netsplit_lab::scenario::Scenario;
use wasm_bindgen::prelude::*;

use super::exercises::{self, EXERCISES_PART};
use super::interpreter::{self, INTERPRETER_PART};
use crate::build::entry::{BUILD_PART, mentions_design};
use crate::monitoring::entry::DASHBOARD_PART;
use crate::run::session::Session;
use crate::{browser, screens};

/// The part with the checkers of transactions, locks and other objects that are not registers.
const CHECKERS_PART: &str = "checkers";

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = netsplitParts, js_name = ready, catch)]
    fn is_ready(system: &str) -> Result<bool, JsValue>;
    #[wasm_bindgen(js_namespace = netsplitParts, js_name = load, catch)]
    fn load(system: &str) -> Result<JsValue, JsValue>;
}

/// Returns the address of `PROMISE_FUNCTIONS`, the table of functions that report each system's promises.
///
/// The app calls those functions even on systems that are not loaded, so `xtask::split` must keep them in
/// the main module. It finds them by looking for an export with exactly this name.
#[wasm_bindgen]
pub fn asked() -> usize {
    declarations::PROMISE_FUNCTIONS.as_ptr() as usize
}

/// Returns whether a system's code is available.
pub fn is_loaded(system: &str) -> bool {
    match system {
        INTERPRETER_PART => interpreter::module().is_some(),
        EXERCISES_PART => exercises::text().is_some(),
        _ => is_ready(system).unwrap_or(true),
    }
}

/// Returns whether reading a document needs the code for designs, and that has not loaded yet.
pub fn awaits_designs(document: &str) -> bool {
    // Native tests have no loader to ask.
    cfg!(target_arch = "wasm32") && mentions_design(document) && !is_loaded(BUILD_PART)
}

/// Returns the parts that implement an algorithm, or an empty list if the algorithm is unknown.
/// `pattern` is the algorithm's family, such as `leader_election`.
pub fn for_algorithm(pattern: &str, algorithm: &str) -> Vec<&'static str> {
    for_scenario(&Scenario::new(pattern, algorithm))
}

/// Returns the systems that a scenario needs, including the one for an active comparison.
pub fn for_scenario(scenario: &Scenario) -> Vec<&'static str> {
    let (pattern, algorithm) = (&scenario.system.pattern, &scenario.system.algorithm);
    let mut parts: Vec<_> = declarations::folder(pattern, algorithm).into_iter().collect();
    parts.extend(needs_object_checkers(pattern, algorithm).then_some(CHECKERS_PART));
    let compare = scenario.compare.as_ref().filter(|_| scenario.view.compare);
    if let Some(other) = compare.and_then(|compare| compare.algorithm.as_ref()) {
        parts.extend(for_algorithm(pattern, other));
    }
    for part in screens::parts_for_scenario(scenario) {
        if !parts.contains(&part) {
            parts.push(part);
        }
    }
    parts
}

/// Like [`for_scenario`], but for a worker, which draws nothing.
pub fn for_worker(scenario: &Scenario) -> Vec<&'static str> {
    for_scenario(scenario).into_iter().filter(|part| ![BUILD_PART, DASHBOARD_PART].contains(part)).collect()
}

/// Loads systems in parallel, and calls `done` with whether all of them loaded.
pub fn load_all(systems: &[&str], done: impl FnOnce(bool) + 'static) {
    if systems.is_empty() {
        return done(true);
    }
    let batch = Rc::new(LoadBatch {
        remaining: Cell::new(systems.len()),
        success: Cell::new(true),
        done: Cell::new(Some(done)),
    });
    for system in systems {
        let batch = batch.clone();
        if matches!(*system, INTERPRETER_PART | EXERCISES_PART) {
            let load_file = if *system == INTERPRETER_PART { interpreter::load } else { exercises::load };
            load_file(Box::new(move |is_loaded| {
                batch.success.set(batch.success.get() && is_loaded);
                batch.finish_one();
            }));
            continue;
        }
        match load(system) {
            Ok(promise) => browser::on_settled(&promise, move |value| {
                if value.is_none() {
                    batch.success.set(false);
                }
                batch.finish_one();
            }),
            // There is no loader, so the system is already part of this module.
            Err(_) => batch.finish_one(),
        }
    }
}

/// The progress of one [`load_all`] call.
struct LoadBatch<F> {
    remaining: Cell<usize>,
    success: Cell<bool>,
    done: Cell<Option<F>>,
}

impl<F: FnOnce(bool)> LoadBatch<F> {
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

/// Lists the systems that must be loaded before the CAP analysis can run.
pub fn cap_systems(session: &Session) -> Vec<&'static str> {
    session.cap_scenarios().iter().flat_map(for_scenario).collect()
}
