//! `netsplit story`: previews how the web app will tell a scenario's story.
//!
//! A story is a list of *moments*: captions that appear at a given time or when a condition becomes true. This
//! command shows when each moment occurs, the playback speed for each part of the run, and the impact on clients.

use std::fmt::Write as _;

use clap::Args;
use netsplit_lab::check::client_impact::format_wait;
use netsplit_lab::i18n::numbers::{format_count, format_time};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::story::{Lookahead, MomentTime, PlaybackPlan};
use serde_json::{Value, json};

use super::EVENTS_PER_BATCH;
use crate::args::{Overrides, ScenarioArg};
use crate::{Failure, output, progress};

#[derive(Args)]
pub(crate) struct StoryArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    #[command(flatten)]
    overrides: Overrides,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
}

/// Simulates the whole run with a [`Lookahead`], which finds the time of each moment, and prints the result.
pub(crate) fn run(args: &StoryArgs) -> Result<(), Failure> {
    let scenario = args.overrides.load(&args.scenario.source)?;
    let mut lookahead = Lookahead::new(&scenario).map_err(|problems| args.scenario.invalid(&problems))?;
    progress::show_elapsed("Simulating", || while !lookahead.advance(EVENTS_PER_BATCH) {});
    if args.json {
        output::print_json(&to_json(&scenario, &lookahead))?;
    } else {
        output::print_line(output::printable(&to_text(&scenario, &lookahead)).trim_end())?;
    }

    let missing_moments: Vec<String> = (1..)
        .zip(lookahead.moments())
        .filter(|(_, timing)| timing.at().is_none())
        .map(|(number, _)| number.to_string())
        .collect();
    if missing_moments.is_empty() {
        return Ok(());
    }
    Err(Failure::CheckFailed(Some(format!("moments that never occur: {}", missing_moments.join(", ")))))
}

/// The wall-clock seconds that the web app takes to play the story from its opening to its last moment.
fn viewing_seconds(lookahead: &Lookahead, plan: &PlaybackPlan) -> Option<f64> {
    let last_moment = lookahead.moments().iter().rev().find_map(|timing| timing.at())?;
    Some(plan.viewing_seconds(lookahead.opening_time()?, last_moment))
}

fn to_json(scenario: &Scenario, lookahead: &Lookahead) -> Value {
    let moments: Value = scenario
        .moments
        .iter()
        .zip(lookahead.moments())
        .map(|(moment, timing)| json!({ "at_ns": timing.at(), "label": moment.label, "text": moment.text }))
        .collect();
    let plan = lookahead.plan();
    json!({
        "title": scenario.title,
        "moments": moments,
        "opens_ns": lookahead.opening_time(),
        "watched_s": viewing_seconds(lookahead, &plan),
        "pace": plan.segments(),
        "ending": lookahead.client_impact(),
    })
}

fn to_text(scenario: &Scenario, lookahead: &Lookahead) -> String {
    let mut out = format!("{}\n", scenario.title);
    if scenario.moments.is_empty() {
        out += "  This scenario has no story moments.\n";
    }
    for (number, (moment, timing)) in (1..).zip(scenario.moments.iter().zip(lookahead.moments())) {
        let time = match timing {
            MomentTime::At(time) => format_time(*time),
            MomentTime::Ahead | MomentTime::Never => "never".to_owned(),
            // The moment's condition refers to a name that the run does not have.
            MomentTime::Meaningless => "never (the condition uses an unknown name)".to_owned(),
        };
        let _ = writeln!(out, "  {number:>2}  {time:>10}  {}", moment.label);
        let _ = writeln!(out, "                  {}", moment.text);
    }

    let plan = lookahead.plan();
    if let (Some(opening), Some(seconds)) = (lookahead.opening_time(), viewing_seconds(lookahead, &plan)) {
        let _ = writeln!(
            out,
            "Playback starts at {} and takes {seconds:.0} s to reach the last moment.",
            format_time(opening)
        );
    }
    for segment in plan.segments() {
        let start = format_time(segment.from);
        let speed = format_speed(segment.speed);
        let seconds = plan.viewing_seconds(segment.from, segment.to);
        let _ = writeln!(out, "  {start:>14}  {speed:>6}  {seconds:>5.1} s  {}", segment.reason);
    }

    if let Some(impact) = lookahead.client_impact().filter(|impact| impact.sent > 0) {
        let _ = writeln!(out, "{}", impact.sentence);
        let _ = writeln!(
            out,
            "{} of {} requests were answered; the longest wait was {}.",
            format_count(impact.succeeded),
            format_count(impact.sent),
            format_wait(impact.longest)
        );
    }
    out
}

/// Formats a playback speed relative to real time, such as `20×` or `1/50`.
fn format_speed(speed: f64) -> String {
    // A speed just below 1 would print as `1/1`, so it is shown as `1×`.
    if speed < 0.95 { format!("1/{:.0}", 1.0 / speed) } else { format!("{speed:.0}×") }
}
