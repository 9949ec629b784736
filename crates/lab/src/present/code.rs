//! The console, the crashes and the messages of a run of the user's own code, up to the cursor.
//!
//! All text comes from the program. It has no control characters except line breaks and tabs, but is not escaped.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::systems::maelstrom::text::displayable;
use netsplit_protocols::systems::maelstrom::{Journal, LogLine, NodeCrash, Testbed, Transfer};
use netsplit_scenario::MessageName;
use netsplit_sim::Simulation;
use netsplit_sim::time::Nanos;

pub use netsplit_protocols::systems::maelstrom::interpreter::{CrashKind, Level, Location};

use crate::present::frame::MessageFrame;
use crate::run::code;
use crate::run::experiment::Experiment;

const MAX_MESSAGE_CHARS: usize = 4_096;

/// One entry of the console.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleLine {
    /// The time at which it was printed.
    pub time: Nanos,
    /// The number of that event.
    pub event: u64,
    /// The index of the node.
    pub node: u32,
    pub node_name: String,
    /// The severity.
    pub level: Level,
    /// The text, which may have several lines.
    pub text: String,
    /// Where the program printed it.
    pub location: Option<Location>,
    /// Whether it reports a [`CodeCrash`].
    pub is_crash: bool,
}

/// A failure of the program, which stopped its node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeCrash {
    /// The time of the failure.
    pub time: Nanos,
    /// The number of the event during which the program failed. The node goes down in the next one.
    pub event: u64,
    /// The index of the node.
    pub node: u32,
    pub node_name: String,
    /// `node_crashed`, `malformed_output` or `no_init`.
    pub id: &'static str,
    /// The cause, if `id` is `node_crashed`.
    pub kind: CrashKind,
    /// A description in English, such as `TypeError: not a function`.
    pub message: String,
    /// The position in the source, if it is known.
    pub location: Option<Location>,
    /// The program's calls, innermost first, one per line.
    pub stack: String,
    /// The message that the program was handling, as JSON. A long one is cut off.
    pub cause: Option<String>,
}

fn journal(experiment: &Experiment) -> Option<&Journal> {
    code::testbed(experiment).map(Testbed::journal)
}

/// The last `count` lines that one node or all nodes printed, oldest first. The console keeps about a megabyte.
pub fn console(experiment: &Experiment, node: Option<u32>, count: usize) -> Vec<ConsoleLine> {
    let convert = |line: &LogLine| ConsoleLine {
        time: line.time,
        event: line.event,
        node: line.node.0,
        node_name: experiment.node_name(line.node.0),
        level: line.level,
        text: line.text.to_string(),
        location: line.location.clone(),
        is_crash: line.is_crash,
    };
    let newest_first = journal(experiment).into_iter().flat_map(Journal::console).rev();
    let selected = newest_first.filter(|line| node.is_none_or(|node| node == line.node.0));
    let mut lines: Vec<ConsoleLine> = selected.take(count).map(convert).collect();
    lines.reverse();
    lines
}

/// The number of lines printed, including those that the console no longer keeps.
pub fn console_len(experiment: &Experiment) -> u64 {
    journal(experiment).map_or(0, Journal::lines_printed)
}

/// The messages that programs read and wrote during the last event.
pub fn latest_messages(experiment: &Experiment) -> &[Transfer] {
    journal(experiment).map_or(&[], |journal| journal.transfers(experiment.events()))
}

/// The program's failures, oldest first.
pub fn crashes(experiment: &Experiment) -> Vec<CodeCrash> {
    let convert = |NodeCrash { time, event, node, failure, .. }: &NodeCrash| CodeCrash {
        time: *time,
        event: *event,
        node: node.0,
        node_name: experiment.node_name(node.0),
        id: failure.kind.id(),
        kind: failure.crash.kind.clone(),
        message: failure.crash.message.clone(),
        location: failure.crash.location.clone(),
        stack: failure.crash.stack.clone(),
        cause: failure.cause.as_ref().map(|packet| displayable(packet.line(), MAX_MESSAGE_CHARS)),
    };
    journal(experiment).into_iter().flat_map(Journal::crashes).map(|crash| convert(crash)).collect()
}

/// The length of [`crashes`].
pub fn crash_count(experiment: &Experiment) -> usize {
    journal(experiment).map_or(0, |journal| journal.crashes().len())
}

/// Returns whether faults spare a node, because it is a client or a service of the user's program.
pub fn is_immune(experiment: &Experiment, node: u32) -> bool {
    code::testbed(experiment).is_some_and(|testbed| node >= testbed.directory().server_count)
}

/// A field of a message's body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BodyField {
    pub name: String,
    pub json: String,
}

/// Returns the fields of a message's body. The list is empty unless the message is in
/// flight in a run of the user's code.
pub fn message_body(experiment: &Experiment, message: &MessageFrame) -> Vec<BodyField> {
    code::testbed(experiment)
        .map_or_else(Vec::new, |testbed| on_demand!(part::MAELSTROM, body_fields(testbed, message)))
}

fn body_fields(testbed: &Testbed, message: &MessageFrame) -> Vec<BodyField> {
    const MAX_FIELDS: usize = 50;
    let count = message.id.parse::<MessageName>().map_or(0, |name| name.nth);
    let wanted = (message.from, message.to, message.sent, count, message.kind);
    let mut in_flight = testbed.core().in_flight();
    let found =
        in_flight.find(|other| (other.from.0, other.to.0, other.sent, other.count, other.kind) == wanted);
    let body = found.and_then(|found| Some(testbed.packet(&found)?.body())).unwrap_or_default();
    let safe = |text: &str| displayable(text, MAX_MESSAGE_CHARS);
    let fields = body.as_object().into_iter().flatten().take(MAX_FIELDS);
    fields.map(|(name, value)| BodyField { name: safe(name), json: safe(&value.to_string()) }).collect()
}
