//! Reads arbitrary text as a scenario. If it is valid, writing it and reading it again must give the same scenario.
#![no_main]

#[path = "../../tests/all/common/mod.rs"]
#[allow(dead_code, reason = "only the catalog is used")]
mod common;

use libfuzzer_sys::fuzz_target;
use netsplit_scenario::read;

fuzz_target!(|text: &str| {
    let catalog = common::catalogue();
    if let Ok(scenario) = read(text, &catalog) {
        assert_eq!(read(&scenario.to_json(), &catalog), Ok(scenario));
    }
});
