//! Checks arbitrary bytes as a history and renders the report. The input may be rejected, but it must never cause
//! a panic or a hang. The first byte selects the model, and the rest is the history.
#![no_main]

use libfuzzer_sys::fuzz_target;
use netsplit_history::{Model, Options, check};

/// A low limit keeps each run fast.
const MAX_STEPS: u64 = 20_000;

fuzz_target!(|data: &[u8]| {
    let Some((&selector, history)) = data.split_first() else { return };
    let mut options = Options::new(Model::ALL[usize::from(selector) % Model::ALL.len()]);
    options.max_steps = MAX_STEPS;
    if let Ok(report) = check(history, &options) {
        let _ = report.to_text();
        let _ = report.to_json();
        let _ = report.to_html("fuzz");
    }
});
