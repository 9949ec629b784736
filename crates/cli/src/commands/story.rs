//! `netsplit story`: when the moments of a scenario fall in its run, how the page plays it, what clients lived through.

use std::fmt::Write as _;

use clap::Args;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::story::{Ahead, Falls, Plan, span};
use netsplit_lab::text;
use serde_json::json;

use crate::{Failure, input, output};

/// Events between two steps.
const BATCH: u64 = 1 << 20;

#[derive(Args)]
pub(crate) struct Arguments {
    /// A file, a link, `gallery:ID`, or `-` for standard input.
    scenario: String,
    /// Print one JSON object.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(arguments: &Arguments) -> Result<(), Failure> {
    let scenario = input::read(&arguments.scenario)?;
    let problems = |problems| Failure::Input(format!("{}:\n{problems}", arguments.scenario));
    let mut ahead = Ahead::new(&scenario).map_err(problems)?;
    while !ahead.work(BATCH) {}
    if arguments.json {
        output::json(&told(&scenario, &ahead))?;
    } else {
        output::line(words(&scenario, &ahead).trim_end())?;
    }
    let missing = |(at, falls): (usize, &Falls)| falls.at().is_none().then(|| (at + 1).to_string());
    let missing: Vec<String> = ahead.moments().iter().enumerate().filter_map(missing).collect();
    match missing.is_empty() {
        true => Ok(()),
        false => Err(Failure::Broken(format!("these moments do not come: {}", missing.join(", ")))),
    }
}

/// How long it takes to watch the story on the page, from where it opens to its last moment (s).
fn watched(ahead: &Ahead, plan: &Plan) -> Option<f64> {
    let last = ahead.moments().iter().rev().find_map(|falls| falls.at())?;
    Some(plan.watched(ahead.begins()?, last))
}

fn told(scenario: &Scenario, ahead: &Ahead) -> serde_json::Value {
    let moments = scenario.moments.iter().zip(ahead.moments());
    let moments = moments
        .map(|(moment, falls)| json!({ "at_ns": falls.at(), "label": moment.label, "text": moment.text }));
    let plan = ahead.plan();
    json!({
        "title": scenario.title,
        "moments": moments.collect::<Vec<_>>(),
        "opens_ns": ahead.begins(),
        "watched_s": watched(ahead, &plan),
        "pace": plan.stretches(),
        "ending": ahead.ending(),
    })
}

/// A speed: "20×" real time, or a part of it.
fn speed(speed: f64) -> String {
    if speed < 0.95 { format!("1/{:.0}", 1.0 / speed) } else { format!("{speed:.0}×") }
}

fn words(scenario: &Scenario, ahead: &Ahead) -> String {
    let mut out = format!("{}\n", scenario.title);
    if scenario.moments.is_empty() {
        out += "  It has no moments.\n";
    }
    for (at, (moment, falls)) in scenario.moments.iter().zip(ahead.moments()).enumerate() {
        let when = match falls {
            Falls::At(at) => text::instant(*at),
            Falls::Ahead | Falls::Never => "never".to_owned(),
            Falls::Meaningless => "never: the run has nothing of this name".to_owned(),
        };
        let _ = writeln!(out, "  {:>2}  {when:>10}  {}", at + 1, moment.label);
        let _ = writeln!(out, "                  {}", moment.text);
    }
    let plan = ahead.plan();
    if let (Some(from), Some(seconds)) = (ahead.begins(), watched(ahead, &plan)) {
        let _ =
            writeln!(out, "It opens at {}; its last moment comes after {seconds:.0} s.", text::instant(from));
    }
    for stretch in plan.stretches() {
        let (from, seconds) = (text::instant(stretch.from), plan.watched(stretch.from, stretch.to));
        let _ = writeln!(out, "  {from:>14}  {:>6}  {seconds:>5.1} s  {}", speed(stretch.speed), stretch.why);
    }
    if let Some(end) = ahead.ending() {
        let (answered, asked, longest) =
            (text::count(end.answered), text::count(end.asked), span(end.longest));
        let _ = writeln!(out, "{}", end.sentence);
        let _ =
            writeln!(out, "{answered} of {asked} requests were answered; the longest wait was {longest}.");
    }
    out
}
