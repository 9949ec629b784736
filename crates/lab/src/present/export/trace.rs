//! Exports the trace as text. The run is replayed in batches, so the whole trace is never held in memory.
//!
//! There are two formats: lines of JSON, and a log for ShiViz, a tool that visualizes vector clocks.

use netsplit_protocols::parts::names::Naming;
use netsplit_sim::history::ObservationKind;
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::{Kind, NO_EVENT};

use crate::catalog::ids::StringId;
use crate::present::event_log::sentences::observation_sentence;
use crate::present::spacetime::clocks::{LogicalClocks, VectorEntry};
use crate::present::trace_window::TraceWindow;
use crate::run::experiment::Experiment;
use crate::run::numbering::{locate_event, message_label};
use crate::run::time_travel::replay::Replay;
use crate::run::trace::{NO_NODE, TraceRecord};

/// The number of events to replay at a time.
const BATCH_EVENTS: u64 = 4_096;
/// The default number of events in a ShiViz log. It is small because ShiViz draws every event.
pub const SHIVIZ_EVENTS: u64 = 5_000;
/// The regular expression that parses the output of [`shiviz`]: a line for the event, then a line with the
/// host and its clock. It is ShiViz's default (js/shiviz.js).
pub const SHIVIZ_PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";
/// The host name of events that belong to no node.
const ENVIRONMENT: &str = "environment";

/// Replays a range of the main instance's events in batches, as far as the run has been simulated. Every method needs the
/// experiment that it was created from, unchanged.
pub struct TraceReader {
    replay: Replay,
    from: u64,
    to: u64,
}

impl TraceReader {
    /// Starts to read the events `from..=to`.
    pub fn new(experiment: &Experiment, from: u64, to: u64) -> Self {
        let to = to.min(experiment.time_travel.frontier.events);
        Self { replay: Replay::before_event(experiment, from), from, to }
    }

    /// The share of the events that has been read.
    pub fn percent_read(&self) -> u64 {
        100 * self.replay.simulation.events().saturating_sub(self.from)
            / self.to.saturating_sub(self.from).max(1)
    }

    /// Writes the next batch like [`json_lines`]. Returns whether more may follow.
    pub fn next_json_lines(&mut self, experiment: &Experiment, write: &mut dyn FnMut(&str)) -> bool {
        self.next_batch(experiment, &mut |window, record, main_event| {
            write_json(experiment, window, record, main_event, write);
        })
    }

    /// Calls `visit` with each record of the next batch, and with the number of the main instance's latest event. Returns
    /// whether more may follow.
    fn next_batch(
        &mut self,
        experiment: &Experiment,
        visit: &mut dyn FnMut(&TraceWindow, &TraceRecord, u64),
    ) -> bool {
        let _names = Naming::RAW.enter();
        let (replay, from, to) = (&mut self.replay, self.from, self.to);
        let before = replay.simulation.events();
        if before >= to {
            return false;
        }
        let (mut records, mut observations) = (Vec::new(), Vec::new());
        let batch_end = to.min(before + BATCH_EVENTS);
        replay.run_traced(
            experiment,
            batch_end,
            experiment.frontier(),
            &mut records,
            Some(&mut observations),
        );
        let window = TraceWindow::new(records, observations);
        let mut main_event = before;
        for record in &window.records {
            if !record.is_nested() {
                main_event = record.event;
            }
            if (from..=to).contains(&main_event) || (from <= 1 && main_event == 0) {
                visit(&window, record, main_event);
            }
        }
        replay.simulation.events() > before
    }
}

/// Quotes `text` as a JSON string, replacing control characters with spaces.
fn json_string(text: &str) -> String {
    let mut out = String::from("\"");
    for character in text.chars() {
        match character {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            character if u32::from(character) < 32 => out.push(' '),
            character => out.push(character),
        }
    }
    out.push('"');
    out
}

fn host_name(experiment: &Experiment, node: u32) -> String {
    if node == NO_NODE { ENVIRONMENT.to_owned() } else { experiment.node_name(node) }
}

/// Calls `write` with one line of JSON for each event in `from..=to`.
///
/// Every line has `event`, `time`, `kind` and `node`. The fields `cause`, `peer`, `message`, `sent`
/// and `text` are present if they apply. A lost message gets its own line, with the number of the event
/// during which it was lost. The `node` of every fault and action is `environment`.
///
/// The events of nested instances, such as a design's database, appear in between. They also have an `instance`, and
/// their numbers start at 10¹². Each of their important decisions gets one more line, whose `kind` is `note`, with the
/// number of the main instance's latest event.
pub fn json_lines(experiment: &Experiment, from: Nanos, to: Nanos, write: &mut dyn FnMut(&str)) {
    let mut reader = TraceReader::new(experiment, from, to);
    while reader.next_json_lines(experiment, write) {}
}

fn write_json(
    experiment: &Experiment,
    window: &TraceWindow,
    record: &TraceRecord,
    main_event: u64,
    write: &mut dyn FnMut(&str),
) {
    let start = |event: u64, time: u64, kind: &str, node: u32| {
        let node = json_string(&host_name(experiment, node));
        format!("{{\"event\":{event},\"time\":{time},\"kind\":\"{kind}\",\"node\":{node}")
    };
    let node = if record.kind == Kind::Schedule { NO_NODE } else { record.node };
    let record = &TraceRecord { node, ..*record };
    let mut line = start(record.event, record.time, record.kind.id(), record.node);
    if record.is_nested() {
        line.push_str(",\"instance\":");
        line.push_str(&json_string(locate_event(experiment, record.event).0.name()));
    }
    if record.cause != NO_EVENT {
        line.push_str(",\"cause\":");
        line.push_str(&record.cause.to_string());
    }
    if record.peer != NO_NODE {
        line.push_str(",\"peer\":");
        line.push_str(&json_string(&experiment.node_name(record.peer)));
    }
    // A connection reset (`Broken`) has a peer but no message.
    if record.peer != NO_NODE && record.kind != Kind::ConnectionLost {
        line.push_str(",\"message\":");
        line.push_str(&json_string(&message_label(experiment, record.label)));
        line.push_str(",\"sent\":");
        line.push_str(&record.sent.to_string());
    }
    if record.kind != Kind::Lost {
        line.push_str(",\"text\":");
        line.push_str(&json_string(&window.sentence(experiment, record)));
    }
    line.push_str("}\n");
    write(&line);
    if record.is_nested() && record.kind != Kind::Lost {
        let observations = window.observations_of(record.event);
        for note in
            observations.filter(|note| matches!(note.kind, ObservationKind::Note { is_notable: true, .. }))
        {
            let text = json_string(&observation_sentence(experiment, note).unwrap_or_default());
            write(&format!("{},\"text\":{text}}}\n", start(main_event, note.time, "note", note.node.0)));
        }
    }
}

/// Writes the events `from..=to` as a ShiViz log (see [`SHIVIZ_PARSER`]). Vector clocks start at `from`.
///
/// The log starts with two empty lines, because ShiViz reads a custom parser and a delimiter from the first
/// two lines of an uploaded file.
pub fn shiviz(experiment: &Experiment, from: u64, to: u64, write: &mut dyn FnMut(&str)) {
    let mut clocks = LogicalClocks::default();
    write("\n\n");
    let mut write_record = |window: &TraceWindow, record: &TraceRecord, _| {
        if record.kind == Kind::Lost {
            return;
        }
        let clock = clocks.tick(record.node, record.event, record.cause);
        let mut line = window.sentence(experiment, record).replace('\n', " ");
        line.push('\n');
        line.push_str(&host_name(experiment, record.node));
        for (index, VectorEntry { node, events: count }) in clock.vector.iter().enumerate() {
            line.push_str(if index == 0 { " {" } else { ", " });
            line.push_str(&json_string(&host_name(experiment, *node)));
            line.push(':');
            line.push_str(&count.to_string());
        }
        line.push_str("}\n");
        write(&line);
    };
    let mut reader = TraceReader::new(experiment, from, to);
    while reader.next_batch(experiment, &mut write_record) {}
}
