//! A short run of three processes with vector clocks, which three kinds of problem ask about.

pub(super) mod diagram;

use netsplit_lab::scenario::Scenario;
use netsplit_protocols::systems::logical_time::stamped_events;
use serde_json::{Value, json};

use super::{ms, open, paused_at};
use crate::dice::Dice;
use crate::question::Table;

pub(super) const PROCESSES: [&str; 3] = ["A", "B", "C"];
const MAX_RUNS: usize = 2000;
/// The time between two scripted events. Latencies are not multiples of it, so no two events coincide.
const STEP_MS: u32 = 200;

pub(super) type Vector = [i64; PROCESSES.len()];

pub(super) struct Event {
    /// A name such as "B3".
    pub name: String,
    pub process: usize,
    time: u64,
    /// The timestamp that its process gave it.
    pub vector: Vector,
    /// For a receive, the index of the send.
    pub send: Option<usize>,
}

/// The events of a run in the order of time.
pub(super) struct History {
    scenario: Scenario,
    pub events: Vec<Event>,
}

impl History {
    /// Simulates runs until `choose` finds something to ask in one.
    pub(crate) fn search<T>(
        dice: &mut Dice,
        choose: &dyn Fn(&Self, &mut Dice) -> Option<T>,
    ) -> Option<(Self, T)> {
        (0..MAX_RUNS).find_map(|_| {
            let history = Self::simulate(dice).filter(Self::is_clear)?;
            let chosen = choose(&history, dice)?;
            Some((history, chosen))
        })
    }

    fn simulate(dice: &mut Dice) -> Option<Self> {
        let node = |process: u32| format!("n{}", process % 3 + 1);
        let mut is_send = dice
            .pick(&[&[true, true, true, false, false, false][..], &[true, true, true, true, false]])
            .to_vec();
        dice.shuffle(&mut is_send);
        let mut actions = Vec::new();
        for (step, is_send) in (1..).zip(is_send) {
            let (at, from) = (ms(step * STEP_MS), dice.roll(0..=2));
            actions.push(match is_send {
                true => {
                    json!({"at": at, "kind": "send", "node": node(from), "to": node(from + dice.roll(1..=2))})
                }
                false => json!({"at": at, "kind": "local_event", "node": node(from)}),
            });
        }
        // The six one-way links: first from each process to the next, then to the one after that.
        let mut link = |index: u32| {
            let latency = ms(dice.pick(&[0, 0, 1, 2]) * STEP_MS + 70 + 10 * index);
            json!({"from": node(index), "to": node(index + 1 + index / 3), "one_way": true, "latency": latency})
        };
        let mut run = open(json!({
            "version": 1,
            "duration": ms(10 * STEP_MS),
            "system": {"pattern": "time", "algorithm": "logical_time", "nodes": 3, "params": {"timestamps": "vector", "rate": 0}},
            "topology": {"links": Vec::from_iter((0..6).map(&mut link))},
            "actions": actions,
        }))?;
        run.seek(run.duration());
        let stamped = stamped_events(run.simulation());
        let events = stamped.iter().map(|event| Event {
            name: event.name.clone(),
            process: event.node.index(),
            time: event.time,
            vector: std::array::from_fn(|process| event.vector[process].into()),
            send: stamped.iter().position(|other| Some(&other.name) == event.receives.as_ref()),
        });
        Some(Self { scenario: run.document().clone(), events: events.collect() })
    }

    /// Returns whether every process has its share of events, and no arrow passes through an event or another arrow.
    fn is_clear(&self) -> bool {
        let hits_event = |(send, receive): (usize, usize)| {
            let spans_lanes = self.events[send].process.abs_diff(self.events[receive].process) == 2;
            spans_lanes && (send + receive) % 2 == 0 && self.events[(send + receive) / 2].process == 1
        };
        // An event's place in the diagram: its column and its lane.
        let position = |event: usize| (event as i64, self.events[event].process as i64);
        // The sign of the cross product says on which side of a message's arrow an event lies.
        let side = |(send, receive): (usize, usize), event: usize| {
            let [from, to, at] = [send, receive, event].map(position);
            ((to.0 - from.0) * (at.1 - from.1) - (to.1 - from.1) * (at.0 - from.0)).signum()
        };
        let separates =
            |line: (usize, usize), ends: (usize, usize)| side(line, ends.0) * side(line, ends.1) < 0;
        let is_crossed = |one| self.messages().any(|other| separates(one, other) && separates(other, one));
        (0..PROCESSES.len()).all(|process| (2..=4).contains(&self.events_of(process).count()))
            && !self.messages().any(|message| hits_event(message) || is_crossed(message))
    }

    /// Iterates over the indices of a process's events.
    pub(crate) fn events_of(&self, process: usize) -> impl Iterator<Item = usize> {
        (0..self.events.len()).filter(move |index| self.events[*index].process == process)
    }

    /// Iterates over the send and the receive of each message, in the order of the sends.
    pub(crate) fn messages(&self) -> impl Iterator<Item = (usize, usize)> {
        (0..self.events.len()).filter_map(|send| Some((send, self.receive_of(send)?)))
    }

    fn receive_of(&self, send: usize) -> Option<usize> {
        self.events.iter().position(|event| event.send == Some(send))
    }

    /// Returns the event before this one on its process.
    pub(crate) fn previous(&self, event: usize) -> Option<usize> {
        self.events_of(self.events[event].process).take_while(|other| *other < event).last()
    }

    /// Returns whether one event happened before another, according to their vectors.
    pub(crate) fn precedes(&self, first: usize, second: usize) -> bool {
        first != second
            && self.events[first].vector.iter().zip(self.events[second].vector).all(|(a, b)| *a <= b)
    }

    /// Returns a chain of steps and messages from an event to one that it [precedes](Self::precedes).
    pub(crate) fn path(&self, first: usize, last: usize) -> Vec<usize> {
        let mut path = vec![last];
        let leads_back = |event: &usize| *event == first || self.precedes(first, *event);
        while let Some(event) =
            self.previous(path[0]).filter(leads_back).or(self.events[path[0]].send.filter(leads_back))
        {
            path.insert(0, event);
        }
        path
    }

    pub(crate) fn names(&self, events: impl IntoIterator<Item = usize>) -> Vec<&str> {
        events.into_iter().map(|event| self.events[event].name.as_str()).collect()
    }

    pub(crate) fn givens(&self) -> Value {
        let event = |event: &Event| json!({"name": event.name, "receives": event.send.map(|it| &self.events[it].name)});
        self.events.iter().map(event).collect()
    }

    /// Lists the events of each process, and the messages between them.
    pub(crate) fn tables(&self) -> Vec<Table> {
        let process = |process: usize| {
            vec![PROCESSES[process].to_owned(), self.names(self.events_of(process)).join(", ")]
        };
        let message = |(index, (send, receive)): (usize, (usize, usize))| {
            vec![message_name(index), self.events[send].name.clone(), self.events[receive].name.clone()]
        };
        vec![
            Table {
                caption: say!("practice-events-table"),
                columns: vec![say!("practice-events-process"), say!("practice-events-in-order")],
                rows: (0..PROCESSES.len()).map(process).collect(),
            },
            Table {
                caption: say!("practice-events-messages"),
                columns: ["message", "sent-at", "received-at"]
                    .map(|id| say!(&format!("practice-events-{id}")))
                    .into(),
                rows: self.messages().enumerate().map(message).collect(),
            },
        ]
    }

    /// Returns the run, paused just before an event.
    pub(crate) fn run_before(&self, event: usize) -> Scenario {
        paused_at(&self.scenario, self.events[event].time - 5_000_000)
    }
}

/// Returns the name of one of the [messages](History::messages), by its index.
pub(super) fn message_name(index: usize) -> String {
    format!("m{}", index + 1)
}

pub(super) fn format_vector(vector: Vector) -> String {
    format!("[{}]", crate::question::format_numbers(&vector))
}
