//! `netsplit shrink`: reduces a failing scenario to a minimal one. `netsplit find` reports its result in the same
//! way.

use std::path::PathBuf;

use clap::Args;
use netsplit_lab::batch::search;
use netsplit_lab::run::timeline::expanded_scenario;
use netsplit_lab::scenario::{Duration, Scenario};
use netsplit_lab::teach::counterexample::report::{Example, Size};
use netsplit_lab::{Experiment, Options, capabilities_of};

use crate::args::{RunOptions, ScenarioArg};
use crate::grading::mark::enumerate;
use crate::output_file::OutputFile;
use crate::{Failure, output, progress};

#[derive(Args)]
pub(crate) struct ShrinkArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    /// The guarantee or invariant that the scenario violates. The default is the run's worst violation.
    /// `netsplit run` lists the ids.
    #[arg(long, value_name = "ID")]
    promise: Option<String>,
    #[command(flatten)]
    options: RunOptions,
    /// Save the shrunk scenario to this file.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(args: &ShrinkArgs) -> Result<(), Failure> {
    let mut scenario = args.options.overrides.load(&args.scenario.source)?;
    let out = OutputFile::claim_optional("--out", args.out.as_deref())?;
    if let Some(until) = args.options.until.filter(|until| *until < scenario.duration) {
        // Random faults depend on the duration, so draw them before shortening the run.
        let run = Experiment::open_with(&scenario, Options::LIGHTWEIGHT)
            .map_err(|problems| args.scenario.invalid(&problems))?;
        scenario = Scenario { duration: until, ..expanded_scenario(&run) };
    }
    let example = shrink_and_explain(&scenario, args.promise.as_deref())?;
    save(&example, out)?;
    if args.json { output::print_json(&example) } else { output::print_line(&describe_example(&example)) }
}

pub(super) fn shrink_and_explain(scenario: &Scenario, promise: Option<&str>) -> Result<Example, Failure> {
    let shrunk = progress::show_elapsed("Shrinking", || search::shrink(scenario, promise))
        .map_err(|error| Failure::BadInput(error.to_string()))?;
    Example::new(&shrunk).map_err(|problems| Failure::invalid_scenario("the shrunk scenario", &problems))
}

/// Writes the example's scenario to the file given by `--out`, if any.
pub(super) fn save(example: &Example, out: Option<OutputFile>) -> Result<(), Failure> {
    match (out, &example.scenario) {
        (Some(file), Some(scenario)) => file.write(scenario.to_json_pretty() + "\n"),
        _ => Ok(()),
    }
}

pub(super) fn describe_example(example: &Example) -> String {
    let mut lines = Vec::new();
    // A script keeps its statements, so it is not minimal.
    let has_script = example.scenario.as_ref().is_some_and(|it| capabilities_of(it).script.is_some());
    if !has_script && let (Some(before), Some(after)) = (&example.before, &example.after) {
        lines.push(if before == after {
            format!("The scenario is already minimal, with {}.\n", describe_size(after))
        } else {
            format!("Shrunk from {} to {}.\n", describe_size(before), describe_size(after))
        });
    }
    lines.extend(example.headline.clone());
    for (number, step) in (1..).zip(&example.steps) {
        lines.push(format!("{number:>3}. {:>7.3} s  {}", Duration(step.at_ns).as_secs_f64(), step.text));
    }
    if let (Some(promise), Some(grade)) = (&example.promise, example.grade) {
        lines.push(format!("\n{promise}: {}", output::grade_label(grade)));
    }
    if !has_script {
        lines.push("No single fault, operator action or scripted request can be removed.".to_owned());
    }
    if let Some(link) = &example.link {
        lines.push(format!("\nTo watch it, append this to the web app's URL:\n{link}"));
    }
    lines.join("\n")
}

/// A phrase such as "2 faults and 3 scripted requests in 1.8 s".
fn describe_size(size: &Size) -> String {
    let mut parts = vec![count(size.faults, "fault")];
    if size.actions > 0 {
        parts.push(count(size.actions, "operator action"));
    }
    if size.operations > 0 {
        parts.push(count(size.operations, "scripted request"));
    }
    if size.has_workload {
        parts.push("a random workload".to_owned());
    }
    format!("{} in {} s", enumerate(&parts), size.duration.as_secs_f64())
}

/// A number with its noun, such as "1 fault" or "2 faults".
pub(super) fn count(number: u64, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
