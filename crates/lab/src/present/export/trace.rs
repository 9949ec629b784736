//! The trace as text. It is made by replay, some events at a time, so that a long run needs no more memory than a short
//! one.

use netsplit_sim::trace::{Kind, Record};

use crate::catalog::ids::StringId;
use crate::present::spacetime::clocks::LogicalClocks;
use crate::present::trace_window::TraceWindow;
use crate::run::experiment::Experiment;
use crate::run::time_travel::replay::Replay;

/// Events that are made at once.
const SLICE: u64 = 4_096;
/// Events that a ShiViz log holds if nobody says otherwise: its page draws each of them.
pub const SHIVIZ_EVENTS: u64 = 5_000;
/// How ShiViz reads [`shiviz`]: its own default (js/shiviz.js). The event is one line, host and clock are the next.
pub const SHIVIZ_PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";
/// The host of faults and actions.
const ENVIRONMENT: &str = "environment";

/// Goes through the records of events from `from` to `to`, both included, as far as the run was simulated.
fn each(x: &Experiment, from: u64, to: u64, see: &mut dyn FnMut(&TraceWindow, &Record)) {
    let to = to.min(x.time_travel.frontier.events);
    let mut replay = Replay::before_event(x, from);
    let mut window = TraceWindow::default();
    while replay.simulation.events() < to {
        let before = replay.simulation.events();
        replay.run_traced(
            x,
            to.min(before + SLICE),
            x.frontier(),
            &mut window.records,
            Some(&mut window.observations),
        );
        let within = |record: &&Record| record.event >= from && record.event <= to;
        window.records.iter().filter(within).for_each(|record| see(&window, record));
        window.records.clear();
        window.observations.clear();
        if replay.simulation.events() == before {
            return;
        }
    }
}

/// As a string of JSON.
fn quoted(text: &str) -> String {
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

fn place(x: &Experiment, node: u32) -> String {
    if node == u32::MAX { ENVIRONMENT.to_owned() } else { x.node_name(node) }
}

/// Each event from `from` to `to` as a line of JSON, given to `write`: number, instant (ns), kind, node, and where they
/// apply the event that caused it, the other node, the kind of message and when it was sent (ns). A message that is lost
/// on its way has a line as well, with the number of the event in which that happened.
pub fn json_lines(x: &Experiment, from: u64, to: u64, write: &mut dyn FnMut(&str)) {
    each(x, from, to, &mut |window, record| {
        let mut line = format!(
            "{{\"event\":{},\"time\":{},\"kind\":\"{}\",\"node\":{}",
            record.event,
            record.time,
            record.kind.id(),
            quoted(&place(x, record.node))
        );
        if record.cause() > 0 {
            line.push_str(",\"cause\":");
            line.push_str(&record.cause().to_string());
        }
        if record.peer != u32::MAX {
            line.push_str(",\"peer\":");
            line.push_str(&quoted(&x.node_name(record.peer)));
        }
        if record.peer != u32::MAX && record.kind != Kind::Broken {
            line.push_str(",\"message\":");
            line.push_str(&quoted(&TraceWindow::message_label(x, record)));
            line.push_str(",\"sent\":");
            line.push_str(&record.sent.to_string());
        }
        if record.kind != Kind::Lost {
            line.push_str(",\"text\":");
            line.push_str(&quoted(&window.sentence(x, record)));
        }
        line.push_str("}\n");
        write(&line);
    });
}

/// The events from `from` to `to` as a log for ShiViz, which reads it as it is ([`SHIVIZ_PARSER`]): clocks count from the first one
/// of them. Two empty lines come first: of a file that is chosen there, these may name another expression and a delimiter.
pub fn shiviz(x: &Experiment, from: u64, to: u64, write: &mut dyn FnMut(&str)) {
    let mut clocks = LogicalClocks::default();
    write("\n\n");
    each(x, from, to, &mut |window, record| {
        if record.kind == Kind::Lost {
            return;
        }
        let clock = clocks.tick(record.node, record.event, record.cause());
        let mut line = window.sentence(x, record).replace('\n', " ");
        line.push('\n');
        line.push_str(&place(x, record.node));
        for (at, (node, count)) in clock.vector.iter().enumerate() {
            line.push_str(if at == 0 { " {" } else { ", " });
            line.push_str(&quoted(&place(x, *node)));
            line.push(':');
            line.push_str(&count.to_string());
        }
        line.push_str("}\n");
        write(&line);
    });
}
