//! Servers whose program runs outside the simulation, as a real process.
//!
//! Such a server only plays a [`Tape`] of the process's output. In a live run, the tape grows as the process writes.
//! In a replay, a timer fires for each line. No line shares its nanosecond with an event that it did not cause, so both
//! runs have the same order of events.

use std::cell::{Ref, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_interpreter::{Crash, CrashKind, Effect, Input, Level, Start};
use netsplit_sim::time::Nanos;
use netsplit_sim::{NodeId, Simulation};

use crate::journal::FailureKind;
use crate::member::Member;
use crate::records::SEMANTICS;
use crate::testbed::Testbed;

const NEXT_OUTPUT_TIMER: u32 = 0;
const MAX_MESSAGE_TYPES: usize = 1_000;

/// The meaning of an [`Output`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutputKind {
    /// A line on standard output.
    Stdout,
    /// A line on standard error.
    Stderr,
    /// The process has failed, and the text says why.
    Failure(FailureKind),
}

impl OutputKind {
    /// Returns the kind's name in a recording.
    pub fn name(self) -> &'static str {
        match self {
            Self::Stdout => "stdout",
            Self::Stderr => "stderr",
            Self::Failure(kind) => kind.id(),
        }
    }

    pub fn named(name: &str) -> Option<Self> {
        let failures =
            [FailureKind::Crashed, FailureKind::MalformedOutput, FailureKind::NoInit].map(Self::Failure);
        [Self::Stdout, Self::Stderr].into_iter().chain(failures).find(|kind| kind.name() == name)
    }
}

/// Something that a process did.
#[derive(Clone, Debug)]
pub struct Output {
    /// The simulated time.
    pub time: Nanos,
    /// The process's server.
    pub node: NodeId,
    /// The meaning of the text.
    pub kind: OutputKind,
    /// The line, without its newline.
    pub text: Box<str>,
}

/// An instruction from a live run to a server's process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcessInput {
    /// Start a new process, in place of any earlier one.
    Start,
    /// Write this line to its standard input.
    Line(String),
}

/// The output of all processes of a run.
#[derive(Debug, Default)]
pub struct Tape {
    outputs: RefCell<Vec<Output>>,
    /// The input that the processes have yet to get, by server index. A replay has none.
    inputs: Option<RefCell<Vec<(usize, ProcessInput)>>>,
    /// The semantics number under which a tape from a file was recorded.
    semantics: Option<u32>,
}

impl Tape {
    /// Creates an empty tape for a live run.
    pub fn live() -> Self {
        Self { inputs: Some(RefCell::default()), ..Self::default() }
    }

    /// Creates a tape to replay. The times must increase strictly.
    pub fn recorded(outputs: Vec<Output>) -> Self {
        Self { outputs: outputs.into(), ..Self::default() }
    }

    /// Makes a replay follow the rules of the release that recorded the tape, given its algorithm's semantics number.
    #[must_use]
    pub fn with_semantics(self, semantics: u32) -> Self {
        Self { semantics: Some(semantics), ..self }
    }

    pub(crate) fn semantics(&self) -> u32 {
        self.semantics.unwrap_or(SEMANTICS)
    }

    /// Returns the output so far, oldest first.
    pub fn outputs(&self) -> Ref<'_, Vec<Output>> {
        self.outputs.borrow()
    }

    /// Moves the output of a live run to a tape that can be replayed.
    #[must_use]
    pub fn finish(&self) -> Self {
        Self::recorded(self.outputs.take())
    }

    /// Returns whether a live run has pending input.
    pub fn has_inputs(&self) -> bool {
        self.inputs.as_ref().is_some_and(|inputs| !inputs.borrow().is_empty())
    }

    /// Removes and returns the pending input of a live run.
    pub fn take_inputs(&self) -> Vec<(usize, ProcessInput)> {
        self.inputs.as_ref().map(RefCell::take).unwrap_or_default()
    }

    /// Appends output at the testbed's current time, and has its server act on it.
    pub fn record(&self, testbed: &mut Testbed, node: NodeId, kind: OutputKind, text: String) {
        self.outputs.borrow_mut().push(Output { time: testbed.now(), node, kind, text: text.into() });
        testbed.run_handler(node, |member, ctx| {
            if let Member::Server(server) = member {
                server.timer(NEXT_OUTPUT_TIMER, ctx);
            }
        });
    }

    /// Returns the values of all `type` fields, most frequent first. Parsing every line would take much longer.
    pub(crate) fn message_types(&self) -> Vec<String> {
        let outputs = self.outputs();
        let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
        for output in outputs.iter().filter(|output| output.kind == OutputKind::Stdout) {
            for name in output.text.split("\"type\"").skip(1).filter_map(|rest| rest.split('"').nth(1)) {
                if counts.len() < MAX_MESSAGE_TYPES {
                    *counts.entry(name).or_default() += 1;
                }
            }
        }
        let mut counts = Vec::from_iter(counts);
        counts.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        counts.into_iter().map(|(name, _)| name.to_owned()).collect()
    }
}

/// Plays one process's part of a tape.
#[derive(Clone)]
pub(crate) struct Player {
    tape: Rc<Tape>,
    node: usize,
    stdout_lines: u64,
    recorded_failure: Option<FailureKind>,
}

impl Player {
    pub(crate) fn start(tape: &Rc<Tape>, start: &Start) -> (Self, Vec<Effect>) {
        let node = start.node_ids.iter().position(|id| *id == start.node_id).unwrap_or_default();
        let player = Self { tape: tape.clone(), node, stdout_lines: 0, recorded_failure: None };
        player.forward(|| ProcessInput::Start);
        let timer = player.timer_after(start.clocks.wall);
        (player, timer.into_iter().collect())
    }

    /// `now` is the node's wall clock. That is the true time, because a recorded run has no clock faults.
    pub(crate) fn handle(&mut self, now: Nanos, input: Input<'_>) -> Vec<Effect> {
        if let Input::Message(line) = input {
            self.forward(|| ProcessInput::Line(line.to_owned()));
            return Vec::new();
        }
        self.play(now).into_iter().chain(self.timer_after(now)).collect()
    }

    fn forward(&self, input: impl FnOnce() -> ProcessInput) {
        if let Some(inputs) = &self.tape.inputs {
            inputs.borrow_mut().push((self.node, input()));
        }
    }

    fn play(&mut self, now: Nanos) -> Option<Effect> {
        let outputs = self.tape.outputs();
        let output = &outputs[outputs.binary_search_by_key(&now, |output| output.time).ok()?];
        let text = output.text.to_string();
        Some(match output.kind {
            OutputKind::Stdout => {
                self.stdout_lines += 1;
                Effect::Output(text)
            }
            OutputKind::Stderr => Effect::Log { level: Level::Info, text, location: None },
            OutputKind::Failure(kind) => {
                self.recorded_failure = Some(kind);
                Effect::Crash(Box::new(Crash::new(CrashKind::Exception, text)))
            }
        })
    }

    /// If the next output belongs to a later process, the crash in between discards this timer.
    fn timer_after(&self, now: Nanos) -> Option<Effect> {
        let outputs = self.tape.outputs();
        let later = &outputs[outputs.partition_point(|output| output.time <= now)..];
        let next = later.iter().find(|output| output.node.index() == self.node)?;
        Some(Effect::SetTimer { id: NEXT_OUTPUT_TIMER, delay: next.time - now })
    }

    /// Adds what only the tape knows about a failure: its recorded kind, or the number of a malformed line.
    pub(crate) fn explain(&self, kind: &mut FailureKind, crash: &mut Crash) {
        if *kind == FailureKind::MalformedOutput {
            crash.message = format!("Line {} of stdout: {}", self.stdout_lines, crash.message);
        }
        *kind = self.recorded_failure.unwrap_or(*kind);
    }
}
