//! The two halves of a job, which exchange strings. The [`Job`] hands out requests and collects the replies,
//! and each worker has a [`Runner`] that executes one request at a time.

use netsplit_lab::scenario::json;
use netsplit_on_demand::{on_demand, part};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::code::entry::new_goal_runner;
use crate::review::entry::new_review_runner;
use crate::search::entry::new_search_runner;
use crate::sweep::runner::new_sweep_runner;
use crate::trace_import::entry::new_import_runner;
use crate::why::entry::new_explain_runner;

/// The page's half of a job.
pub trait Job {
    /// Returns whether the job still needs its workers.
    fn is_running(&self) -> bool;
    /// Returns whether the page has so little to do during the job that it needs no core of its own.
    fn uses_every_core(&self) -> bool {
        false
    }
    /// Returns whether each request builds on the earlier ones, so that a late worker cannot take over.
    fn needs_same_runner(&self) -> bool {
        false
    }
    /// Takes the next request for an idle runner, if there is one at the moment.
    fn next_request(&mut self) -> Option<String>;
    /// Handles a reply from a runner.
    fn on_reply(&mut self, reply: &str);
    /// Handles the failure of the runner that was executing `request`.
    fn on_failure(&mut self, request: &str);
}

/// The half of a job that simulates.
pub trait Runner {
    /// Starts on a request. Returns `false` if the request is invalid.
    fn begin(&mut self, request: &str) -> bool;
    /// Does a small part of the work, and passes any replies to `send`. Returns whether the request is finished.
    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool;
}

/// The number of events to simulate at a time. It is small enough for the main thread's time budget.
pub const EVENTS_PER_SLICE: u64 = 400;

/// The names of the kinds of runner.
pub const SWEEP_RUNNER: &str = "sweep";
pub const SEARCH_RUNNER: &str = "search";
pub const EXPLAIN_RUNNER: &str = "explain";
pub const REVIEW_RUNNER: &str = "review";
pub const IMPORT_RUNNER: &str = "import";
pub const GOAL_RUNNER: &str = "goals";

/// Describes a runner: its kind, the WebAssembly parts that it needs, and the data that all requests share.
pub fn runner_setup(kind: &str, parts: &[&str], data: &str) -> String {
    format!("{kind}\n{}\n{data}", parts.join(" "))
}

/// Returns the parts that must be loaded before [`new_runner`] is called with `setup`.
pub fn required_parts(setup: &str) -> Vec<&str> {
    setup.split('\n').nth(1).unwrap_or_default().split(' ').collect()
}

/// Creates the runner that [`runner_setup`] described. Returns `None` if the description is invalid.
pub fn new_runner(setup: &str) -> Option<Box<dyn Runner>> {
    let mut lines = setup.splitn(3, '\n');
    match (lines.next()?, lines.nth(1)?) {
        (SWEEP_RUNNER, data) => on_demand!(part::SHEETS, new_sweep_runner(data)),
        (SEARCH_RUNNER, data) => new_search_runner(data),
        (EXPLAIN_RUNNER, _) => Some(new_explain_runner()),
        (REVIEW_RUNNER, _) => Some(new_review_runner()),
        (IMPORT_RUNNER, _) => Some(new_import_runner()),
        (GOAL_RUNNER, _) => Some(new_goal_runner()),
        _ => None,
    }
}

/// Encodes a message as JSON.
pub fn encode(message: &impl Serialize) -> String {
    serde_json::to_value(message).map_or_else(|_| String::new(), |value| json::compact(&value))
}

/// Decodes a message. Returns `None` if it is malformed.
pub fn decode<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_value(json::parse(text).ok()?).ok()
}

/// Executes one request to its end, as a worker would.
#[cfg(test)]
pub fn execute(runner: &mut dyn Runner, request: &str, job: &mut dyn Job) {
    assert!(runner.begin(request), "{request}");
    while !runner.advance(&mut |reply| job.on_reply(reply)) {}
}
