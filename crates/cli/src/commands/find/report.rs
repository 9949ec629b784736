//! Prints the result of `netsplit find`, as JSON or as text.

use netsplit_lab::batch::search::{Coverage, UndecidedPromise, UndecidedRuns};
use netsplit_lab::scenario::Duration;
use netsplit_lab::teach::counterexample::report::{SearchReport, Seeds};

use crate::commands::shrink::{count, describe_example};
use crate::{Failure, output};

const INCONCLUSIVE: &str =
    "The search is inconclusive, because a guarantee was undecided in more than half of the runs.";
const PARTLY_UNDECIDED: &str = "The undecided runs are no evidence, and the others are not proof.";
const NO_PROOF: &str =
    "This is evidence, not proof: a sequence of faults that was not tried could still cause one.";

/// Prints the report, and fails if it has a violation or is inconclusive.
pub(crate) fn finish(report: &SearchReport, as_json: bool) -> Result<(), Failure> {
    let Coverage { outside_faults, outside_assumptions, notes, .. } = &report.coverage;
    if !outside_faults.is_empty() {
        let quoted: Vec<String> = outside_assumptions.iter().map(|name| format!("\"{name}\"")).collect();
        eprintln!(
            "note: this search goes outside the assumptions, because {} can break {}. A violation that follows \
             is graded \"assumption not met\", and is not a bug in the system.",
            outside_faults.join(", "),
            quoted.join(", "),
        );
    }
    for note in notes {
        eprintln!("note: {note}");
    }
    if as_json {
        output::print_json(report)?;
    } else if let Some(seed) = report.seed {
        let noun = if report.coverage.interleavings.is_some() { "interleaving" } else { "run" };
        let (runs, example) = (count(report.runs, noun), describe_example(&report.example));
        output::print_line(&output::printable(&format!(
            "Found a violation after {runs} (seed {seed}).\n{example}"
        )))?;
    } else {
        output::print_line(&describe_miss(report))?;
    }
    if report.found {
        Err(Failure::CheckFailed(None))
    } else if report.inconclusive {
        Err(Failure::Undecided(None))
    } else {
        Ok(())
    }
}

/// Returns a paragraph about the runs that left a guarantee undecided, or nothing if there are none.
fn describe_undecided(report: &SearchReport) -> String {
    let promises = report.undecided.as_ref().map(UndecidedRuns::promises).unwrap_or_default();
    if promises.is_empty() {
        return String::new();
    }
    let all = count(report.runs, "run");
    let describe = |it: &UndecidedPromise| {
        format!("  {}, in {} of {all}. With seed {}: {}", it.promise, it.runs, it.seed, it.reason)
    };
    let lines: Vec<String> = promises.iter().map(describe).collect();
    format!("\n\nUndecided:\n{}", output::printable(&lines.join("\n")))
}

fn describe_miss(report: &SearchReport) -> String {
    let coverage = &report.coverage;
    let mut targets = coverage.promises.clone();
    if report.example.promise.is_none() {
        targets.push("the system's invariants".to_owned());
    }
    let undecided = describe_undecided(report);
    if let Some(interleavings) = coverage.interleavings {
        return format!(
            "No violation found. {}{undecided}\n\nTried:\n  guarantees: {}\n  the order of {} in {}\n\nNot tried:\n  \
             faults (use --faults to inject them)\n  other statements, initial data and settings",
            if report.inconclusive { INCONCLUSIVE.to_owned() } else { interleavings.conclusion(report.runs) },
            targets.join(", "),
            count(interleavings.statements, "statement"),
            count(interleavings.sessions, "session"),
        );
    }
    let Seeds { from, to } = report.seeds;
    let seconds = |time: u64| Duration(time).as_secs_f64();
    let mut nodes = count(coverage.nodes.into(), "server");
    if coverage.clients > 0 {
        nodes = format!("{nodes} and {}", count(coverage.clients.into(), "client"));
    }
    let faults = match coverage.faults.as_slice() {
        [] => "none, because every kind breaks an assumption (use --faults to inject them anyway)".to_owned(),
        kinds => format!("{} (up to {} per run)", kinds.join(", "), coverage.max_faults),
    };
    let conclusion = if report.inconclusive {
        INCONCLUSIVE
    } else if undecided.is_empty() {
        NO_PROOF
    } else {
        PARTLY_UNDECIDED
    };
    let mut lines = vec![
        format!("No violation found in {} (seeds {from}..{to}).", count(report.runs, "run")),
        format!("{conclusion}{undecided}"),
        "\nTried:".to_owned(),
        format!("  guarantees: {}", targets.join(", ")),
        format!("  faults: {faults}"),
        format!("  runs of up to {} s, with {nodes}", seconds(coverage.duration)),
        "\nNot tried:".to_owned(),
    ];
    if !coverage.untried_faults.is_empty() {
        lines.push(format!("  faults: {}", coverage.untried_faults.join(", ")));
    }
    if coverage.from > 0 {
        lines.push(format!("  new faults in the first {} s", seconds(coverage.from)));
    }
    lines.push("  longer runs".to_owned());
    lines.push("  other cluster sizes, settings, workloads and operator actions".to_owned());
    lines.join("\n")
}
