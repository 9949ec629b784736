//! Recordings of runs whose nodes were real processes.
//!
//! A recording is a JSON Lines file: a header, the scenario, and then everything that the processes wrote.
//!
//! ```text
//! {"netsplit_recording":1,"checksum":"5f0c9a1e37b2d468"}
//! {"version":1,"system":{"pattern":"code","algorithm":"code_echo"}}
//! [1042,"n0","stderr","ready"]
//! ```
//!
//! Scenarios are small and are copied freely, so a scenario only holds its recording's checksum, in
//! `system.recording`. It opens on a thread that has [loaded](Recording::load) the recording, and only if it still
//! describes the recorded run.
//!
//! A recording opens whatever its semantics numbers are. The processes' output is fixed, and nothing delays or drops
//! a client's messages, so the history depends only on the requests that the clients generate.

use std::cell::RefCell;
use std::io::{self, Write};
use std::rc::Rc;

pub use netsplit_protocols::systems::maelstrom::FailureKind;
pub use netsplit_protocols::systems::maelstrom::external::OutputKind;
use netsplit_protocols::systems::maelstrom::external::{Output, Tape};
use netsplit_scenario::document::Semantics;
use netsplit_scenario::{Problem, ProblemMessage, Problems, Scenario, limits};
use netsplit_sim::{NodeId, draw};
use serde_json::{Value, json};

use crate::catalog::declarations::{ENGINE_SEMANTICS, catalog, runs_as_current_engine};
use crate::run::setup::find_algorithm;

/// The text with which every recording starts. `web/openfile.js` has it too.
pub const SIGNATURE: &str = "{\"netsplit_recording\":";
/// The size of the largest recording that the command line reads: 1 GiB.
pub const MAX_BYTES: usize = 1 << 30;
const VERSION: u64 = 1;
/// Keeping the previous recording lets the page go back to it.
const MAX_LOADED: usize = 2;

thread_local! {
    /// The loaded recordings, newest first.
    static LOADED: RefCell<Vec<Recording>> = const { RefCell::new(Vec::new()) };
}

/// A scenario, and what its nodes' processes wrote when it ran.
#[derive(Debug)]
pub struct Recording {
    /// Refers to this recording.
    scenario: Scenario,
    /// The scenario as it is in the file.
    document: String,
    tape: Rc<Tape>,
}

impl Recording {
    /// Creates the recording of a live run.
    pub(super) fn of_run(mut scenario: Scenario, tape: Rc<Tape>) -> Result<Self, Problems> {
        scenario.semantics = Some(current_semantics(&scenario)?);
        let document = scenario.to_json();
        Ok(Self::new(read_scenario(&document)?, document, tape))
    }

    fn new(mut scenario: Scenario, document: String, tape: Rc<Tape>) -> Self {
        let hash = |text: &str| draw::hash_bytes(text.as_bytes());
        let checksum = tape.outputs().iter().fold(hash(&document), |checksum, output| {
            let fields = [output.time, output.node.0.into(), hash(output.kind.name()), hash(&output.text)];
            fields.into_iter().fold(checksum, draw::keyed)
        });
        scenario.system.recording = Some(format!("{checksum:016x}"));
        Self { scenario, document, tape }
    }

    /// Parses and validates the text of a file.
    ///
    /// # Errors
    /// Fails if the file is damaged, or if it has the format of a later release.
    pub fn parse(text: &str) -> Result<Self, Problems> {
        let mut lines = text.trim_end().lines();
        let header = lines.next().filter(|line| line.len() <= limits::TEXT_CHARS);
        let header: Value =
            header.and_then(|line| serde_json::from_str(line).ok()).ok_or_else(|| bad_line(1))?;
        if header["netsplit_recording"] != VERSION {
            return Err(problem("wrong_version", "problem-recording-version"));
        }
        let document = lines.next().ok_or_else(|| bad_line(2))?;
        let scenario = read_scenario(document)?;
        let mut outputs: Vec<Output> = Vec::new();
        for (number, line) in (3..).zip(lines) {
            let times = outputs.last().map_or(0, |last| last.time) + 1..=scenario.duration.0;
            let fits =
                |output: &Output| times.contains(&output.time) && Some(output.node.0) < scenario.system.nodes;
            outputs.push(parse_output(line).filter(fits).ok_or_else(|| bad_line(number))?);
        }
        let semantics = scenario.semantics.ok_or_else(|| bad_line(2))?;
        let tape = Tape::recorded(outputs).with_semantics(semantics.algorithm);
        let recording = Self::new(scenario, document.to_owned(), Rc::new(tape));
        if header["checksum"].as_str() != recording.checksum() {
            return Err(problem("conflict", "problem-recording-checksum"));
        }
        Ok(recording)
    }

    /// Writes the recording in its file format.
    ///
    /// # Errors
    /// Returns the writer's error.
    pub fn write(&self, mut writer: impl Write) -> io::Result<()> {
        let header = json!({"netsplit_recording": VERSION, "checksum": self.checksum()});
        writeln!(writer, "{header}\n{}", self.document)?;
        for Output { time, node, kind, text } in self.tape.outputs().iter() {
            serde_json::to_writer(&mut writer, &(time, format!("n{}", node.0), kind.name(), text))?;
            writeln!(writer)?;
        }
        writer.flush()
    }

    /// Makes the recording available on this thread, and returns the scenario that replays it.
    pub fn load(self) -> Scenario {
        let scenario = self.scenario.clone();
        LOADED.with_borrow_mut(|loaded| {
            loaded.retain(|other| other.checksum() != self.checksum());
            loaded.insert(0, self);
            loaded.truncate(MAX_LOADED);
        });
        scenario
    }

    fn checksum(&self) -> Option<&str> {
        self.scenario.system.recording.as_deref()
    }
}

/// Returns whether a scenario replays a recording whose simulator this release cannot imitate: one with another
/// engine, or with later workloads. The messages between the nodes may then differ from the real ones.
pub fn is_from_other_simulator(scenario: &Scenario) -> bool {
    if scenario.system.recording.is_none() {
        return false;
    }
    let (Some(recorded), Ok(current)) = (scenario.semantics, current_semantics(scenario)) else {
        return false;
    };
    !runs_as_current_engine(recorded.engine, scenario) || recorded.algorithm > current.algorithm
}

/// Returns the output that a scenario replays, unless it is not loaded or the scenario has been changed.
pub(crate) fn find_tape(scenario: &Scenario) -> Result<Rc<Tape>, Problems> {
    LOADED.with_borrow(|loaded| {
        let recording =
            loaded.iter().find(|recording| recording.checksum() == scenario.system.recording.as_deref());
        let recording = recording.ok_or_else(|| problem("missing", "problem-recording-missing"))?;
        let recorded = &recording.scenario;
        let comparable =
            Scenario { view: recorded.view.clone(), semantics: recorded.semantics, ..scenario.clone() };
        if comparable != *recorded {
            // This always fails here, with the problem that a recorded run cannot be changed.
            recorded.system.refuse_recording()?;
        }
        Ok(recording.tape.clone())
    })
}

fn read_scenario(document: &str) -> Result<Scenario, Problems> {
    let scenario = netsplit_scenario::read(document, catalog())?;
    let is_one_run =
        scenario.branches.is_empty() && scenario.compare.is_none() && !scenario.has_presentation();
    if !is_one_run || !scenario.system.runs_code() || scenario.system.code.is_some() {
        return Err(bad_line(2));
    }
    Ok(scenario)
}

fn current_semantics(scenario: &Scenario) -> Result<Semantics, Problems> {
    Ok(Semantics { engine: ENGINE_SEMANTICS, algorithm: find_algorithm(scenario)?.semantics })
}

fn parse_output(line: &str) -> Option<Output> {
    let (time, node, kind, text): (u64, &str, &str, Box<str>) = serde_json::from_str(line).ok()?;
    Some(Output {
        time,
        node: NodeId(node.strip_prefix('n')?.parse().ok()?),
        kind: OutputKind::named(kind)?,
        text,
    })
}

fn bad_line(number: u64) -> Problems {
    problem("syntax", ProblemMessage::new("problem-recording-line", &[("line", &number.to_string())]))
}

fn problem(code: &str, message: impl Into<ProblemMessage>) -> Problems {
    Problems::one(Problem::new(code, "", message, ""))
}
