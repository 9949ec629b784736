//! `netsplit compare`: runs two variants of a scenario with the same seed, traffic and faults.

use std::fmt::Write as _;

use clap::Args;
use netsplit_lab::Experiment;
use netsplit_lab::batch::compare::{self, MetricComparison, Pair};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::design::designs;
use netsplit_lab::scenario::{Compare, Scenario};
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
    let divergence = pair.comparison().divergence();
    if args.json {
        return output::print_json(&json!({
            "a": { "title": title_a, "report": pair.a.extend_report(pair.a.report()) },
            "b": { "title": title_b, "report": pair.b.extend_report(pair.b.report()) },
            "differences": metrics,
            "verdicts": pair.comparison().verdicts(),
            "diverges": divergence,
        }));
    }

    let [setup_a, setup_b] = describe_runs(&scenario, &pair);
    let mut rows = vec![[String::new(), "A".to_owned(), "B".to_owned(), "B compared with A".to_owned()]];
    rows.extend(metrics.iter().map(metric_row));
    for (verdict, violations) in pair.comparison().verdicts_with_violations() {
        let [a, b] = [&verdict.a, &verdict.b]
            .map(|grade| output::grade_label(grade.as_deref().unwrap_or("-")).to_owned());
        let difference = match violations {
            [true, false] => "violated only in A",
            [false, true] => "violated only in B",
            [true, true] => "violated in both",
            [false, false] => "",
        };
        rows.push([verdict.promise, a, b, difference.to_owned()]);
    }
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let (label_width, value_width) = (width(0), width(1).max(width(2)));
    let mut out = output::printable(&format!("A: {setup_a}\nB: {setup_b}\n"));
    for [label, a, b, difference] in &rows {
        let line = format!("  {label:<label_width$}  {a:>value_width$}  {b:>value_width$}  {difference}");
        let _ = writeln!(out, "{}", line.trim_end());
    }
    match &divergence {
        Some(divergence) => out.push_str(&compare::describe_divergence(divergence)),
        None => out.push_str("The two runs are identical."),
    }
    output::print_line(&out)
}

/// The cells of a metric's row. Counts have no decimals.
fn metric_row(metric: &MetricComparison) -> [String; 4] {
    let is_count =
        metric.unit.is_empty() && metric.a.iter().chain(&metric.b).all(|value| value.fract() == 0.0);
    let decimals = if is_count { 0 } else { 2 };
    let [a, b] = [metric.a, metric.b]
        .map(|value| value.map_or_else(|| "-".to_owned(), |value| format!("{value:.decimals$}")));
    let unit = if metric.unit.is_empty() { String::new() } else { format!(" ({})", metric.unit) };
    [metric.label.clone() + &unit, a, b, metric.words.clone()]
}

/// Names what sets each run apart: its title, and its values of the settings that `compare` changes.
fn describe_runs(scenario: &Scenario, pair: &Pair) -> [String; 2] {
    let compare = scenario.compare.clone().unwrap_or_default();
    let describe = |run: &Experiment, title: &String, letter: &str, branch: Option<String>| {
        let document = run.document();
        let mut facts = Vec::from_iter((title != letter).then(|| title.clone()));
        facts.extend(branch);
        let declared = catalog().algorithm(&document.system.pattern, &document.system.algorithm);
        let nodes =
            declared.filter(|_| compare.nodes.is_some()).map(|declared| declared.node_count(document));
        facts.extend(nodes.map(|nodes| format!("nodes = {nodes}")));
        let params = match document.design() {
            Some(design) => design.params(designs()),
            None => declared.map(|declared| declared.params.clone()).unwrap_or_default(),
        };
        for param in params.iter().filter(|param| compare.params.contains_key(&param.id)) {
            let value = document.system.params.get(&param.id).unwrap_or(&param.default);
            facts.push(format!("{} = {value}", param.id));
        }
        if facts.is_empty() { "the scenario as it is".to_owned() } else { facts.join(", ") }
    };
    let branch = compare.branch.as_ref().map(|name| format!("the branch \"{name}\""));
    [describe(&pair.a, &pair.titles.0, "A", None), describe(&pair.b, &pair.titles.1, "B", branch)]
}
