//! Exports the trace as text. The run is replayed in batches, so the whole trace is never held in memory.
//!
//! There are two formats: lines of JSON, and a log for ShiViz, a tool that visualizes vector clocks.

use std::ops::RangeInclusive;

use netsplit_sim::history::Observation;
use netsplit_sim::trace::{Kind, Record};

use crate::catalog::ids::StringId;
use crate::present::event_log::sentences::observation_sentence;
use crate::present::spacetime::clocks::LogicalClocks;
use crate::present::trace_window::{NO_NODE, TraceWindow};
use crate::run::experiment::Experiment;
use crate::run::time_travel::replay::Replay;

/// The number of events to replay at a time.
const BATCH_EVENTS: u64 = 4_096;
/// The default number of events in a ShiViz log. It is small because ShiViz draws every event.
pub const SHIVIZ_EVENTS: u64 = 5_000;
/// The regular expression that parses the output of [`shiviz`]: a line for the event, then a line with the
/// host and its clock. It is ShiViz's default (js/shiviz.js).
pub const SHIVIZ_PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";
/// The host name used for faults and actions.
const ENVIRONMENT: &str = "environment";

/// The event number of a note in the logical clocks. No event has it as its cause.
const NO_EVENT: u64 = u64::MAX;

/// One entry of an exported trace.
enum Entry<'a> {
    Record(&'a Record),
    /// A [note of a design's member](TraceWindow::member_notes), with its sentence.
    Note(&'a Observation, String),
}

/// Calls `visit` with each entry of the events `from..=to`, as far as the run has been simulated.
fn for_each_entry(
    experiment: &Experiment,
    from: u64,
    to: u64,
    visit: &mut dyn FnMut(&TraceWindow, Entry<'_>),
) {
    let to = to.min(experiment.time_travel.frontier.events);
    let mut replay = Replay::before_event(experiment, from);
    let mut window = TraceWindow::default();
    while replay.simulation.events() < to {
        let before = replay.simulation.events();
        replay.run_traced(
            experiment,
            to.min(before + BATCH_EVENTS),
            experiment.frontier(),
            &mut window.records,
            Some(&mut window.observations),
        );
        visit_window(experiment, &window, &(from..=to), visit);
        window.records.clear();
        window.observations.clear();
        if replay.simulation.events() == before {
            return;
        }
    }
}

/// Calls `visit` with the entries of `window` that belong to these events, in the order of their times.
fn visit_window(
    experiment: &Experiment,
    window: &TraceWindow,
    events: &RangeInclusive<u64>,
    visit: &mut dyn FnMut(&TraceWindow, Entry<'_>),
) {
    let mut notes = window.member_notes(experiment).filter(|note| events.contains(&note.event)).peekable();
    let records = window.records.iter().filter(|record| events.contains(&record.event));
    for record in records.map(Some).chain([None]) {
        while let Some(note) = notes.next_if(|note| record.is_none_or(|record| note.event < record.event)) {
            if let Some(sentence) = observation_sentence(experiment, note) {
                visit(window, Entry::Note(note, sentence));
            }
        }
        if let Some(record) = record {
            visit(window, Entry::Record(record));
        }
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
/// Every line has `event`, `time` (ns), `kind` and `node`. The fields `cause`, `peer`, `message`, `sent` (ns)
/// and `text` are present if they apply. A lost message gets its own line, with the number of the event
/// during which it was lost. So does a note from a design's database, queue or job, whose `kind` is `note`, with
/// the number of the event before it.
pub fn json_lines(experiment: &Experiment, from: u64, to: u64, write: &mut dyn FnMut(&str)) {
    let start = |event: u64, time: u64, kind: &str, node: u32| {
        let node = json_string(&host_name(experiment, node));
        format!("{{\"event\":{event},\"time\":{time},\"kind\":\"{kind}\",\"node\":{node}")
    };
    for_each_entry(experiment, from, to, &mut |window, entry| {
        let record = match entry {
            Entry::Record(record) => record,
            Entry::Note(note, sentence) => {
                let start = start(note.event, note.time, "note", note.node.0);
                return write(&format!("{start},\"text\":{}}}\n", json_string(&sentence)));
            }
        };
        let mut line = start(record.event, record.time, record.kind.id(), record.node);
        if record.cause() > 0 {
            line.push_str(",\"cause\":");
            line.push_str(&record.cause().to_string());
        }
        if record.peer != NO_NODE {
            line.push_str(",\"peer\":");
            line.push_str(&json_string(&experiment.node_name(record.peer)));
        }
        // A connection reset (`Broken`) has a peer but no message.
        if record.peer != NO_NODE && record.kind != Kind::Broken {
            line.push_str(",\"message\":");
            line.push_str(&json_string(&TraceWindow::message_label(experiment, record)));
            line.push_str(",\"sent\":");
            line.push_str(&record.sent.to_string());
        }
        if record.kind != Kind::Lost {
            line.push_str(",\"text\":");
            line.push_str(&json_string(&window.sentence(experiment, record)));
        }
        line.push_str("}\n");
        write(&line);
    });
}

/// Writes the events `from..=to` as a ShiViz log (see [`SHIVIZ_PARSER`]). Vector clocks start at `from`.
///
/// The log starts with two empty lines, because ShiViz reads a custom parser and a delimiter from the first
/// two lines of an uploaded file.
pub fn shiviz(experiment: &Experiment, from: u64, to: u64, write: &mut dyn FnMut(&str)) {
    let mut clocks = LogicalClocks::default();
    write("\n\n");
    for_each_entry(experiment, from, to, &mut |window, entry| {
        let (node, event, cause, sentence) = match entry {
            Entry::Record(record) if record.kind == Kind::Lost => return,
            Entry::Record(record) => {
                (record.node, record.event, record.cause(), window.sentence(experiment, record))
            }
            Entry::Note(note, sentence) => (note.node.0, NO_EVENT, 0, sentence),
        };
        let clock = clocks.tick(node, event, cause);
        let mut line = sentence.replace('\n', " ");
        line.push('\n');
        line.push_str(&host_name(experiment, node));
        for (index, (node, count)) in clock.vector.iter().enumerate() {
            line.push_str(if index == 0 { " {" } else { ", " });
            line.push_str(&json_string(&host_name(experiment, *node)));
            line.push(':');
            line.push_str(&count.to_string());
        }
        line.push_str("}\n");
        write(&line);
    });
}
