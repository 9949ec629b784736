//! The function that the WebAssembly module exports to `runners/wasm.mjs`.

use std::cell::RefCell;

use wasm_bindgen::prelude::wasm_bindgen;

use crate::workload::{Run, Workload};
use crate::{bare, netsplit};

thread_local! {
    /// The runs by engine and workload. Each is started on first use.
    static RUNS: RefCell<[[Option<Box<dyn Run>>; 3]; 2]> = RefCell::default();
}

/// Processes the next `events` events. `engine` is 0 for netsplit or 1 for the bare loop, and `workload` is
/// an index into [`Workload::ALL`].
#[wasm_bindgen]
pub fn advance(engine: u32, workload: u32, events: u32) {
    RUNS.with_borrow_mut(|runs| {
        let start = if engine == 0 { netsplit::start } else { bare::start };
        let run = &mut runs[engine as usize][workload as usize];
        run.get_or_insert_with(|| start(Workload::ALL[workload as usize])).advance(u64::from(events));
    });
}
