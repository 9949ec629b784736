//! The two halves of a job, which exchange strings. The [`Job`] hands out requests and collects the replies,
//! and each worker has a [`Runner`] that executes one request at a time.

use netsplit_lab::scenario::json;
use serde::Serialize;
use serde::de::DeserializeOwned;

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

/// A kind of runner. `app::registry` lists them all, so that a worker can find one by its name.
#[derive(Clone, Copy)]
pub(crate) struct RunnerKind {
    pub name: &'static str,
    /// The part with the runner's code.
    pub part: &'static str,
    /// Returns `None` if the data is invalid.
    pub create: fn(data: &str) -> Option<Box<dyn Runner>>,
}

/// Describes a runner.
pub(crate) struct RunnerSetup {
    pub kind: RunnerKind,
    /// The parts of the runs that it simulates.
    pub parts: Vec<&'static str>,
    /// The data that all requests share.
    pub data: String,
}

impl RunnerSetup {
    pub(super) fn to_text(&self) -> String {
        format!("{}\n{}\n{}", self.kind.name, self.parts.join(" "), self.data)
    }

    pub(super) fn from_text(text: &'static str, kinds: &[RunnerKind]) -> Option<Self> {
        let mut lines = text.splitn(3, '\n');
        let (name, parts, data) = (lines.next()?, lines.next()?, lines.next()?);
        let kind = *kinds.iter().find(|kind| kind.name == name)?;
        let parts = parts.split_terminator(' ').collect();
        Some(Self { kind, parts, data: data.to_owned() })
    }

    /// Returns the parts that must load before the runner is created.
    pub(super) fn required_parts(&self) -> Vec<&'static str> {
        [&self.parts[..], &[self.kind.part]].concat()
    }

    pub(super) fn new_runner(&self) -> Option<Box<dyn Runner>> {
        (self.kind.create)(&self.data)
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
