//! Runs small programs in a `Runtime`, and checks their effects.

mod api;
mod errors;
mod limits;
mod modules;
mod nodejs;

use std::collections::BTreeMap;

use netsplit_interpreter::{Clocks, Crash, Effect, Input, Program, Runtime, Start};
use serde_json::{Value, json};

const MILLISECOND: u64 = 1_000_000;
const INIT: &str =
    r#"{"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}"#;

/// The node n0, with a clock and timers.
#[derive(Clone)]
struct TestNode {
    runtime: Runtime,
    now: u64,
    deadlines: BTreeMap<u32, u64>,
    effects: Vec<Effect>,
}

fn cluster_of(node_count: usize) -> Start {
    let node_ids = (0..node_count).map(|index| format!("n{index}")).collect();
    Start { node_id: "n0".into(), node_ids, ..Start::default() }
}

impl TestNode {
    fn new(source: &str) -> Self {
        Self::start(&Program::single(source), cluster_of(2))
    }

    fn start(program: &Program, start: Start) -> Self {
        let (runtime, effects) = Runtime::start(program, start);
        let mut node = Self { runtime, now: 0, deadlines: BTreeMap::new(), effects: Vec::new() };
        node.apply(effects);
        node.handle(Input::Message(INIT));
        node
    }

    fn apply(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            match effect {
                Effect::SetTimer { id, delay } => _ = self.deadlines.insert(id, self.now + delay),
                Effect::CancelTimer(id) => _ = self.deadlines.remove(&id),
                other => self.effects.push(other),
            }
        }
    }

    fn handle(&mut self, input: Input<'_>) -> &mut Self {
        let effects = self.runtime.handle(Clocks { monotonic: self.now, wall: self.now }, input);
        self.apply(effects);
        self
    }

    fn receive(&mut self, body: Value) -> &mut Self {
        self.handle(Input::Message(&json!({ "src": "n1", "dest": "n0", "body": body }).to_string()))
    }

    fn wait(&mut self, milliseconds: u64) -> &mut Self {
        let end = self.now + milliseconds * MILLISECOND;
        while !self.has_crashed()
            && let Some((time, id)) = self.deadlines.iter().map(|(id, time)| (*time, *id)).min()
            && time <= end
        {
            self.now = time;
            self.deadlines.remove(&id);
            self.handle(Input::Timer(id));
        }
        self.now = end;
        self
    }

    fn has_crashed(&self) -> bool {
        matches!(self.effects.last(), Some(Effect::Crash(_)))
    }

    #[track_caller]
    fn crash(&self) -> Crash {
        match self.effects.last() {
            Some(Effect::Crash(crash)) => (**crash).clone(),
            other => panic!("expected a crash, but the last effect is {other:?}"),
        }
    }

    /// The console's entries, followed by the message of a crash.
    fn logs(&self) -> Vec<&str> {
        let texts = self.effects.iter().filter_map(|effect| match effect {
            Effect::Log { text, .. } => Some(text.as_str()),
            Effect::Crash(crash) => Some(crash.message.as_str()),
            _ => None,
        });
        texts.collect()
    }

    fn output(&self) -> Vec<&str> {
        let lines = self.effects.iter().filter_map(|effect| match effect {
            Effect::Output(line) => Some(line.as_str()),
            _ => None,
        });
        lines.collect()
    }

    #[track_caller]
    fn last_body(&self) -> Value {
        assert!(!self.has_crashed(), "{:?}", self.crash());
        serde_json::from_str::<Value>(self.output().last().unwrap()).unwrap()["body"].take()
    }
}
