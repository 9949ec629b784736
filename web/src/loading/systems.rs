//! Systems are fetched when somebody wants to see them: `cargo xtask build` cuts each out of the finished module
//! (`xtask::split`), by the name of its folder, and a loader (`parts.js`) brings them. Where the program is in one piece
//! everything is there.

use std::cell::Cell;
use std::rc::Rc;

use netsplit_lab::declared;
use netsplit_lab::scenario::Scenario;
use wasm_bindgen::prelude::*;

use crate::browser;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = netsplitParts, js_name = ready, catch)]
    fn is_ready(system: &str) -> Result<bool, JsValue>;
    #[wasm_bindgen(js_namespace = netsplitParts, js_name = load, catch)]
    fn load(system: &str) -> Result<JsValue, JsValue>;
}

/// Where the functions stand that the page asks of every system: `xtask::split` leaves them with the page.
#[wasm_bindgen]
pub fn asked() -> usize {
    declared::ASKED.as_ptr() as usize
}

/// Whether a system is there.
pub fn is_loaded(system: &str) -> bool {
    is_ready(system).unwrap_or(true)
}

/// The system that has an algorithm; nothing where there is no such algorithm.
pub fn for_algorithm(pattern: &str, algorithm: &str) -> Vec<&'static str> {
    declared::folder(pattern, algorithm).into_iter().collect()
}

/// The systems that run a scenario: its own, and that of the run beside it.
pub fn for_scenario(scenario: &Scenario) -> Vec<&'static str> {
    let system = &scenario.system;
    let mut needs = for_algorithm(&system.pattern, &system.algorithm);
    if let Some(other) = scenario.compare.as_ref().filter(|_| scenario.view.compare) {
        needs.extend(other.algorithm.iter().flat_map(|algorithm| for_algorithm(&system.pattern, algorithm)));
    }
    needs
}

/// Brings systems, all at the same time; `done` hears whether all of them are there.
pub fn load_all(systems: &[&str], done: impl FnOnce(bool) + 'static) {
    let open = Rc::new((Cell::new(systems.len()), Cell::new(true), Cell::new(Some(done))));
    if systems.is_empty() {
        return finish_if_complete(&open);
    }
    for system in systems {
        let open = open.clone();
        match load(system) {
            Ok(promise) => browser::on_settled(&promise, move |value| {
                open.1.set(open.1.get() && value.is_some());
                open.0.set(open.0.get() - 1);
                finish_if_complete(&open);
            }),
            Err(_) => {
                open.0.set(open.0.get() - 1);
                finish_if_complete(&open);
            }
        }
    }
}

/// Tells whoever waits when nothing is open any more.
fn finish_if_complete<F: FnOnce(bool)>((open, good, done): &(Cell<usize>, Cell<bool>, Cell<Option<F>>)) {
    if open.get() == 0
        && let Some(done) = done.take()
    {
        done(good.get());
    }
}
