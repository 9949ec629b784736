//! The result of a test, as text or as JSON.

use std::fmt::{self, Display, Formatter};
use std::path::Path;

use netsplit_lab::Experiment;
use netsplit_lab::check::code::{CodeResults, Quantiles, Validity, code_results};
use netsplit_lab::i18n::numbers::{format_duration, format_time};
use netsplit_lab::present::code::{self, CodeCrash, CrashKind};
use netsplit_lab::present::report::full_report;
use netsplit_lab::run::code::recording;
use serde::Serialize;

use crate::{Failure, output};

/// The number of different node errors that the text shows.
const MAX_NODE_ERRORS: usize = 3;
const MAX_WITNESS_LINES: usize = 12;
const MAX_LINE_CHARS: usize = 600;
const OTHER_SIMULATOR_WARNING: &str = "A release with other semantics numbers made this recording. The messages \
    between the nodes may be delayed or lost differently in this replay.";

#[derive(Serialize)]
pub(super) struct Report {
    valid: bool,
    seed: u64,
    node_count: u32,
    /// Whether the nodes were real processes.
    recorded: bool,
    faults: usize,
    #[serde(flatten)]
    results: CodeResults,
    /// The operations that prove a violation.
    witness: Vec<String>,
    node_errors: Vec<NodeError>,
    warnings: Vec<String>,
    trace_hash: String,
    /// The saved scenario or recording.
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<String>,
}

/// A failure of a node's program, as opposed to an injected fault.
#[derive(Serialize)]
struct NodeError {
    id: &'static str,
    node: String,
    time: u64,
    message: String,
    location: Option<String>,
    stack: String,
    /// The message that the node was handling.
    cause: Option<String>,
}

impl From<CodeCrash> for NodeError {
    fn from(CodeCrash { id, node_name, time, message, location, stack, cause, .. }: CodeCrash) -> Self {
        Self { id, node: node_name, time, message, location: location.map(|it| it.to_string()), stack, cause }
    }
}

impl Report {
    pub(super) fn new(experiment: &Experiment) -> Result<Self, Failure> {
        let results = code_results(experiment).ok_or_else(|| {
            Failure::bad_input(
                "this scenario runs one of netsplit's own systems. Use `netsplit run` instead.",
            )
        })?;
        if let Some(crash) = code::crashes(experiment).into_iter().find(|crash| crash.kind == CrashKind::Host)
        {
            return Err(Failure::Host(crash.message));
        }
        let scenario = experiment.document();
        let node_errors: Vec<NodeError> =
            code::crashes(experiment).into_iter().map(NodeError::from).collect();
        let warnings = [
            experiment.limit().map(|limit| format!("The run ended early: {limit}.")),
            recording::is_from_other_simulator(scenario).then(|| OTHER_SIMULATOR_WARNING.to_owned()),
        ];
        Ok(Self {
            valid: results.validity == Validity::Valid,
            seed: scenario.seed.value(),
            node_count: scenario.system.nodes.unwrap_or(experiment.instance().algorithm().nodes.default),
            recorded: scenario.system.recording.is_some(),
            faults: scenario.faults.len(),
            witness: if node_errors.is_empty() { find_witness(experiment, &results) } else { Vec::new() },
            results,
            node_errors,
            warnings: warnings.into_iter().flatten().collect(),
            trace_hash: experiment.trace_hash(),
            file: None,
        })
    }

    pub(super) fn saved_as(self, path: &Path) -> Self {
        Self { file: Some(path.display().to_string()), ..self }
    }

    pub(super) fn with_warnings(self, warnings: Vec<String>) -> Self {
        Self { warnings: [self.warnings, warnings].concat(), ..self }
    }

    pub(super) fn is_valid(&self) -> bool {
        self.valid
    }

    /// Prints the report, and fails unless the run is valid.
    pub(super) fn print(&self, as_json: bool) -> Result<(), Failure> {
        if as_json {
            output::print_json(self)?;
        } else {
            self.warnings.iter().for_each(|warning| output::print_error_line(&format!("warning: {warning}")));
            output::print(&output::printable(&self.to_string()))?;
        }
        if self.valid { Ok(()) } else { Err(Failure::CheckFailed(None)) }
    }

    fn write_figures(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let CodeResults { operations, server_messages, counted_operations, .. } = &self.results;
        let open =
            if operations.open > 0 { format!(", {} still open", operations.open) } else { String::new() };
        let counts = format!(
            "{} ({} ok, {} failed, {} unknown{open})",
            operations.invoked, operations.ok, operations.failed, operations.unknown
        );
        let divisor = if *counted_operations == operations.invoked {
            String::new()
        } else {
            format!(", over the {counted_operations} operations that are not commits")
        };
        let messages = |count| format!("{count:.2} per operation ({server_messages} in total{divisor})");
        let quantiles = |quantiles: &Quantiles| {
            let [median, p99, max] = [quantiles.median, quantiles.p99, quantiles.max].map(format_duration);
            format!("median {median}, p99 {p99}, max {max}")
        };
        // Rounding down keeps a run with a failed request from showing 100%.
        let percent = |share: f64| format!("{}%", (share * 1000.0).floor() / 10.0);
        let rows = [
            ("Operations", Some(counts)),
            ("Availability", self.results.availability.map(percent)),
            ("Server messages", self.results.messages_per_operation.map(messages)),
            ("Request latency", self.results.latency.as_ref().map(quantiles)),
            ("Stable latency", self.results.stable_latency.as_ref().map(quantiles)),
            ("Faults injected", (self.faults > 0).then(|| self.faults.to_string())),
            ("Trace hash", Some(self.trace_hash.clone())),
        ];
        rows.iter().try_for_each(|(label, value)| {
            value.iter().try_for_each(|value| writeln!(f, "  {label:<17}{value}"))
        })
    }

    fn write_node_errors(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let mut listed: Vec<&NodeError> = Vec::new();
        for error in &self.node_errors {
            let is_repeat = |other: &&NodeError| (other.id, &other.location) == (error.id, &error.location);
            if listed.len() == MAX_NODE_ERRORS || listed.iter().any(is_repeat) {
                continue;
            }
            listed.push(error);
            let place =
                error.location.as_ref().map(|location| format!(", in {location}")).unwrap_or_default();
            writeln!(f, "\n  {} failed at {}{place}:", error.node, format_time(error.time))?;
            write_indented(f, &error.message)?;
            write_indented(f, &error.stack)?;
            if let Some(cause) = &error.cause {
                write_indented(f, &format!("It was handling this message: {cause}"))?;
            }
        }
        if self.node_errors.len() > listed.len() {
            writeln!(
                f,
                "\n  Nodes failed {} times in total. --json lists every error.",
                self.node_errors.len()
            )?;
        }
        Ok(())
    }

    fn write_failures(&self, f: &mut Formatter<'_>) -> fmt::Result {
        // Whatever goes wrong after a node has failed is usually a consequence.
        let first_error = self.node_errors.first().map_or(u64::MAX, |error| error.time);
        for failure in self.results.failures.iter().filter(|failure| failure.time < first_error) {
            let repeats =
                if failure.count > 1 { format!(" (the first of {})", failure.count) } else { String::new() };
            writeln!(f, "\n  {}, at {}{repeats}:", failure.title, format_time(failure.time))?;
            write_indented(f, &failure.sentence)?;
            write_indented(f, failure.maelstrom_note.as_deref().unwrap_or_default())?;
        }
        if !self.witness.is_empty() {
            writeln!(f, "\n  These operations show the violation:")?;
            for (number, operation) in (1..=MAX_WITNESS_LINES).zip(&self.witness) {
                write_indented(f, &format!("({number}) {operation}"))?;
            }
            if self.witness.len() > MAX_WITNESS_LINES {
                write_indented(f, &format!("and {} more", self.witness.len() - MAX_WITNESS_LINES))?;
            }
        }
        self.write_node_errors(f)
    }
}

impl Display for Report {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let nodes = if self.node_count == 1 { "node" } else { "nodes" };
        let mode = if self.recorded { "real processes" } else { "embedded JavaScript" };
        writeln!(f, "{} on {} {nodes}, seed {}, {mode}", self.results.workload, self.node_count, self.seed)?;
        self.write_figures(f)?;
        if self.valid {
            writeln!(f, "\nThe run is valid.")?;
        } else if self.results.validity == Validity::Invalid {
            writeln!(f, "\nThe run is invalid.")?;
            self.write_failures(f)?;
        } else {
            writeln!(
                f,
                "\nThe result is unknown. {}",
                self.results.undecided.as_deref().unwrap_or_default()
            )?;
        }
        self.results.hints.iter().try_for_each(|hint| writeln!(f, "\n{hint}"))?;
        match &self.file {
            Some(file) => writeln!(
                f,
                "\nTo watch it, run `netsplit serve --open` and drop this file on the page:\n  {file}"
            ),
            None => Ok(()),
        }
    }
}

fn find_witness(experiment: &Experiment, results: &CodeResults) -> Vec<String> {
    let Some(failure) = results.failures.first() else { return Vec::new() };
    let verdict =
        full_report(experiment).verdicts.into_iter().find(|verdict| verdict.promise == failure.promise);
    verdict.map(|verdict| verdict.witness).unwrap_or_default()
}

fn write_indented(f: &mut Formatter<'_>, text: &str) -> fmt::Result {
    text.lines().try_for_each(|line| match line.char_indices().nth(MAX_LINE_CHARS) {
        Some((end, _)) => writeln!(f, "    {}…", &line[..end]),
        None => writeln!(f, "    {line}"),
    })
}
