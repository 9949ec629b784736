//! `netsplit explain`: says what a fault led to, why a run violated a guarantee, or why a request failed.

use clap::Args;
use netsplit_lab::teach::explanation::{Explainer, Question};

use crate::args::{RunOptions, ScenarioArg};
use crate::{Failure, output, progress};

#[derive(Args)]
pub(crate) struct ExplainArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    /// The violated guarantee or invariant. `netsplit run` lists the ids. The default is the run's worst violation or,
    /// if it has none, a typical failed request, or else its last fault.
    #[arg(long, value_name = "ID")]
    promise: Option<String>,
    /// Explain the Nth failed request instead, counting from 1.
    #[arg(long, value_name = "N", conflicts_with = "promise")]
    request: Option<u64>,
    /// Report what happened after the Nth fault instead, counting from 1 in the order in which they begin.
    #[arg(long, value_name = "N", conflicts_with_all = ["promise", "request"])]
    fault: Option<u64>,
    #[command(flatten)]
    options: RunOptions,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(args: &ExplainArgs) -> Result<(), Failure> {
    let scenario = args.options.overrides.load(&args.scenario.source)?;
    let question = args.promise.clone().map(Question::Promise).or(args.request.map(Question::Request));
    let question = question.or(args.fault.map(Question::Fault)).unwrap_or(Question::Worst);
    let explainer = progress::show_elapsed("Simulating", || {
        Explainer::new(&scenario, &question, args.options.stop_time())
    });
    let mut explainer = explainer.map_err(|error| Failure::BadInput(error.to_string()))?;
    progress::show_elapsed("Testing causes and fixes", || while !explainer.step() {});
    let explanation = explainer.explanation();
    if args.json {
        return output::print_json(&explanation);
    }
    output::print_line(&output::printable(&explanation.to_string()))?;
    if explanation.ending.is_none()
        && let Some(last) = explanation.faults.last()
    {
        output::print_line(&format!(
            "For all that followed a fault, add its number, as in --fault {}",
            last.number
        ))?;
    }
    let Some(what_if) =
        explanation.what_if.first().filter(|it| it.helps).map(|it| &it.params).or(explanation.fix.as_ref())
    else {
        return Ok(());
    };
    let flags: Vec<String> = what_if
        .iter()
        .map(|(id, value)| format!("--set {id}={}", value.to_string().trim_matches('"')))
        .collect();
    output::print_line(&format!(
        "To replay it with the suggested change, add this to `netsplit run`: {}",
        flags.join(" ")
    ))
}
