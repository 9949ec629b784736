//! A record of the programs' logs, messages and crashes.
//!
//! A node loses its state when it crashes, and knows neither the true time nor the event's number. So it only
//! fills in a [`Report`], which the testbed moves to the [`Journal`] after each event. The journal is part of
//! every snapshot, so it always describes the run up to the current event.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_interpreter::{Crash, Level, Location};
use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use crate::message::Packet;
use crate::text::excerpt;

/// Snapshots share the console in chunks of this many lines.
const CHUNK_LINES: usize = 64;
/// The console drops its oldest lines beyond this size, which holds about 10,000 short ones.
const MAX_CONSOLE_BYTES: usize = 1 << 20;
/// The size of a line without its text. It is not `size_of`, so that all platforms keep the same lines.
const LINE_BYTES: usize = 80;
const MAX_CRASHES: usize = 1_000;
/// Later crashes are kept without the message that caused them, which may be large.
const MAX_CAUSES: usize = 100;
const MAX_SUMMARY_CHARS: usize = 500;
/// Fewer errors in answer to errors can be an artifact of counting, or an exchange that ends by itself.
const MIN_LOOP_ERRORS: u64 = 50;

/// The ways in which a program can fail. Each one stops its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureKind {
    /// It threw an exception, exceeded a limit or exited.
    Crashed,
    /// It printed a line that is not a valid message.
    MalformedOutput,
    /// It did not acknowledge `init` or `topology`.
    NoInit,
}

impl FailureKind {
    /// Returns the id of the invariant that the failure violates.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Crashed => "node_crashed",
            Self::MalformedOutput => "malformed_output",
            Self::NoInit => "no_init",
        }
    }
}

/// Why a program stopped.
#[derive(Clone, Debug)]
pub struct Failure {
    pub kind: FailureKind,
    /// The description and the position in the source. Its text is safe to display.
    pub crash: Crash,
    /// The message that the program was handling, if any.
    pub cause: Option<Packet>,
    /// If it failed when a timer fired, the message that it had sent just before it set the timer, with its destination.
    pub(crate) expired_request: Option<(NodeId, Packet)>,
}

impl Failure {
    /// Describes the failure in one sentence.
    pub(crate) fn text(&self, node: NodeId) -> Text {
        let text = match (self.kind, &self.crash.location) {
            (FailureKind::Crashed, Some(location)) => Text::new("breach-code-crashed-at")
                .with("place", format!("{}:{}", location.file, location.line)),
            (FailureKind::Crashed, None) => Text::new("breach-code-crashed"),
            _ => Text::new("breach-code-stopped"),
        };
        let summary = excerpt(&self.crash.message, MAX_SUMMARY_CHARS);
        text.with("node", node).with("message", summary.trim_end_matches('.'))
    }
}

/// A failure, with its node and moment.
#[derive(Clone, Debug)]
pub struct NodeCrash {
    pub time: Nanos,
    pub event: u64,
    pub node: NodeId,
    pub failure: Failure,
}

/// One entry of the console.
#[derive(Clone, Debug)]
pub struct LogLine {
    pub time: Nanos,
    pub event: u64,
    pub node: NodeId,
    pub level: Level,
    /// The text, which is safe to display.
    pub text: Arc<str>,
    /// Where the program printed it.
    pub location: Option<Location>,
    /// Whether the line reports a [`Failure`].
    pub is_crash: bool,
}

impl LogLine {
    fn bytes(&self) -> usize {
        LINE_BYTES + self.text.len()
    }
}

/// A message that a program read or wrote.
#[derive(Clone, Debug)]
pub struct Transfer {
    /// The program's server.
    pub node: NodeId,
    /// Whether the program wrote the message.
    pub is_outgoing: bool,
    pub packet: Packet,
}

/// Errors that programs have sent in answer to errors.
#[derive(Clone, Debug)]
pub struct ErrorLoop {
    /// The true time of the first one.
    pub time: Nanos,
    /// The server that sent it.
    pub node: NodeId,
    /// The node that it went to.
    pub peer: NodeId,
    /// That first error.
    pub packet: Packet,
    /// The number of such errors from all servers.
    pub count: u64,
}

/// A server's activity during one event.
#[derive(Clone, Debug, Default)]
pub(crate) struct Report {
    pub logs: Vec<(Level, String, Option<Location>)>,
    /// The kinds of the messages that it sent, or received from a client or a service.
    pub kinds: Vec<u8>,
    /// How many of those had no client at either end.
    pub server_messages: u64,
    /// The length of the longest of them.
    pub largest_message: usize,
    pub transfers: Vec<Transfer>,
    /// The errors that it sent in answer to errors, with their destinations.
    pub answered_errors: Vec<(NodeId, Packet)>,
    /// The message that reached it, with its sender.
    pub received: Option<(NodeId, Packet)>,
    pub failure: Option<Failure>,
}

impl Report {
    pub(crate) fn is_empty(&self) -> bool {
        self.logs.is_empty()
            && self.transfers.is_empty()
            && self.kinds.is_empty()
            && self.received.is_none()
            && self.failure.is_none()
    }
}

/// The console, the crashes and the message counts of a run.
#[derive(Clone, Debug, Default)]
pub struct Journal {
    console: VecDeque<Arc<Vec<LogLine>>>,
    console_bytes: usize,
    lines_printed: u64,
    crashes: Vec<Arc<NodeCrash>>,
    sent_by_kind: Vec<u64>,
    /// The last event in which a server did something, and the messages of that event.
    latest_transfers: (u64, Vec<Transfer>),
    server_messages: u64,
    error_loop: Option<ErrorLoop>,
}

impl Journal {
    pub(crate) fn add(&mut self, time: Nanos, event: u64, node: NodeId, report: Report) {
        self.server_messages += report.server_messages;
        if self.latest_transfers.0 == event {
            self.latest_transfers.1.extend(report.transfers);
        } else {
            self.latest_transfers = (event, report.transfers);
        }
        for kind in report.kinds.into_iter().map(usize::from) {
            self.sent_by_kind.resize(self.sent_by_kind.len().max(kind + 1), 0);
            self.sent_by_kind[kind] += 1;
        }
        let mut logs = report.logs;
        for (peer, packet) in report.answered_errors {
            let error_loop = self.error_loop.get_or_insert(ErrorLoop { time, node, peer, packet, count: 0 });
            error_loop.count += 1;
            if error_loop.count == MIN_LOOP_ERRORS {
                let warning = "This node answers errors with errors, which can go on forever. Do not reply to an error.";
                logs.push((Level::Warning, warning.to_owned(), None));
            }
        }
        for (level, text, location) in logs {
            self.print(LogLine { time, event, node, level, text: text.into(), location, is_crash: false });
        }
        if let Some(mut failure) = report.failure {
            if self.crashes.len() >= MAX_CAUSES {
                failure.cause = None;
            }
            let (text, location) = (failure.crash.message.as_str().into(), failure.crash.location.clone());
            self.print(LogLine { time, event, node, level: Level::Error, text, location, is_crash: true });
            if self.crashes.len() < MAX_CRASHES {
                self.crashes.push(Arc::new(NodeCrash { time, event, node, failure }));
            }
        }
    }

    fn print(&mut self, line: LogLine) {
        self.lines_printed += 1;
        self.console_bytes += line.bytes();
        match self.console.back_mut().filter(|chunk| chunk.len() < CHUNK_LINES) {
            Some(chunk) => Arc::make_mut(chunk).push(line),
            None => self.console.push_back(Arc::new(vec![line])),
        }
        while self.console_bytes > MAX_CONSOLE_BYTES
            && self.console.len() > 1
            && let Some(oldest) = self.console.pop_front()
        {
            self.console_bytes -= oldest.iter().map(LogLine::bytes).sum::<usize>();
        }
    }

    /// Iterates over the console's most recent lines, oldest first.
    pub fn console(&self) -> impl DoubleEndedIterator<Item = &LogLine> {
        self.console.iter().flat_map(|chunk| chunk.iter())
    }

    /// Returns the messages that programs read and wrote during `event`, which must be the latest event.
    pub fn transfers(&self, event: u64) -> &[Transfer] {
        if self.latest_transfers.0 == event { &self.latest_transfers.1 } else { &[] }
    }

    /// Returns the number of lines printed, including those that the console has dropped.
    pub fn lines_printed(&self) -> u64 {
        self.lines_printed
    }

    /// Returns the first 1,000 failures, oldest first.
    pub fn crashes(&self) -> &[Arc<NodeCrash>] {
        &self.crashes
    }

    /// Returns a node's latest failure.
    pub(crate) fn last_crash(&self, node: NodeId) -> Option<&NodeCrash> {
        self.crashes.iter().rev().find(|crash| crash.node == node).map(Arc::as_ref)
    }

    /// Returns the number of messages of each kind. The list ends with the last kind that has been sent.
    pub fn sent_by_kind(&self) -> &[u64] {
        &self.sent_by_kind
    }

    /// Returns the number of messages that had no client at either end.
    pub fn server_messages(&self) -> u64 {
        self.server_messages
    }

    /// Returns the loop of errors, if programs keep answering errors with errors.
    pub fn error_loop(&self) -> Option<&ErrorLoop> {
        self.error_loop.as_ref().filter(|error_loop| error_loop.count >= MIN_LOOP_ERRORS)
    }

    /// Estimates the bytes that a snapshot keeps alive. Its lines count once the console has begun to drop some.
    pub(crate) fn heap_bytes(&self) -> usize {
        let has_dropped_lines = self.lines_printed > (self.console.len() * CHUNK_LINES) as u64;
        let lines = if has_dropped_lines { self.console_bytes } else { CHUNK_LINES * LINE_BYTES };
        lines + (self.console.len() + self.crashes.len() + self.sent_by_kind.len()) * size_of::<u64>()
    }
}
