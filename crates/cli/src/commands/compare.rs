//! `netsplit compare`: runs two variants of a scenario with the same seed, traffic and faults.

use std::fmt::Write as _;

use clap::Args;
use netsplit_lab::batch::compare::{self, Pair};
use netsplit_lab::scenario::Compare;
use serde_json::json;

use super::EVENTS_PER_BATCH;
use crate::args::{ParamOverrides, ScenarioArg};
use crate::{Failure, output};

#[derive(Args)]
pub(crate) struct CompareArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    /// Use this algorithm, from the same pattern, for the second run. Overrides the scenario's `compare` field.
    #[arg(long, value_name = "ALGORITHM")]
    with: Option<String>,
    #[command(flatten)]
    overrides: ParamOverrides,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(args: &CompareArgs) -> Result<(), Failure> {
    let mut scenario = args.scenario.load()?.scenario;
    scenario.system.refuse_recording().map_err(|problems| args.scenario.invalid(&problems))?;
    args.overrides.apply(&mut scenario)?;
    if let Some(algorithm) = &args.with {
        scenario.compare = Some(Compare { algorithm: Some(algorithm.clone()), ..Compare::default() });
    }
    let mut pair = Pair::open(&scenario).map_err(|problems| args.scenario.invalid(&problems))?;
    while !pair.advance(scenario.duration.nanos(), EVENTS_PER_BATCH).done {}

    let (title_a, title_b) = &pair.titles;
    let metrics = pair.comparison().rows();
    let verdicts = pair.comparison().verdicts();
    let divergence = pair.comparison().divergence();
    if args.json {
        return output::print_json(&json!({
            "a": { "title": title_a, "report": pair.a.extend_report(pair.a.report()) },
            "b": { "title": title_b, "report": pair.b.extend_report(pair.b.report()) },
            "differences": metrics,
            "verdicts": verdicts,
            "diverges": divergence,
        }));
    }

    let mut out = format!("A: {title_a}\nB: {title_b}\n");
    let format_value =
        |value: Option<f64>| value.map_or_else(|| "-".to_owned(), |value| format!("{value:.2}"));
    for metric in &metrics {
        let label = format!("{} {}", metric.label, metric.unit);
        let [a, b] = [metric.a, metric.b].map(format_value);
        // A phrase such as "16.2× lower" or "same".
        let difference = &metric.words;
        let _ = writeln!(out, "  {label:<44} {a:>18} {b:>18}  {difference}");
    }
    for verdict in &verdicts {
        let [a, b] =
            [&verdict.a, &verdict.b].map(|grade| output::grade_label(grade.as_deref().unwrap_or("-")));
        let _ = writeln!(out, "  {:<44} {a:>18} {b:>18}", verdict.promise);
    }
    match &divergence {
        Some(divergence) => out.push_str(&compare::describe_divergence(divergence)),
        None => out.push_str("The two runs are identical."),
    }
    output::print_line(&out)
}
