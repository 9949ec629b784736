//! `netsplit sweep`: runs one scenario with many seeds in parallel, and summarizes the results.
//!
//! With `--out`, the results go to a [part file](part_file) instead, so that a large sweep can be spread over several
//! machines and combined with `netsplit merge`.

pub(super) mod part_file;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::ops::Range;
use std::path::PathBuf;

use clap::Args;
use netsplit_lab::Experiment;
use netsplit_lab::batch::sweep::{self, Rate, SeedResult, Sweep};
use rayon::prelude::*;
use serde::Serialize;

use crate::args::{ParamOverrides, ScenarioArg, parse_seed_range};
use crate::input::LoadedScenario;
use crate::progress::Progress;
use crate::{Failure, output};
use part_file::{Header, PartWriter};

const MAX_SEEDS: u64 = 1_000_000;

/// The metrics that are rates, by name.
type Rates<'a> = BTreeMap<&'a str, Rate>;

#[derive(Args)]
pub(crate) struct SweepArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    /// The seeds to run, from A up to but not including B.
    #[arg(long, value_name = "A..B", value_parser = parse_limited_seed_range)]
    seeds: Range<u64>,
    #[command(flatten)]
    overrides: ParamOverrides,
    /// The number of seeds to run in parallel. The default is one per core. The results are the same either way.
    #[arg(long)]
    jobs: Option<usize>,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
    /// Save the results to a part file instead of printing a summary. Use `netsplit merge` to combine part files.
    #[arg(long, value_name = "PART", conflicts_with = "json")]
    out: Option<PathBuf>,
}

fn parse_limited_seed_range(text: &str) -> Result<Range<u64>, String> {
    let seeds = parse_seed_range(text)?;
    if seeds.end - seeds.start > MAX_SEEDS {
        Err(format!("a sweep can run at most {MAX_SEEDS} seeds; split the range and use --out"))
    } else {
        Ok(seeds)
    }
}

pub(crate) fn run(args: &SweepArgs) -> Result<(), Failure> {
    let LoadedScenario { mut scenario, mut warnings } = args.scenario.load()?;
    args.overrides.apply(&mut scenario)?;
    scenario.system.refuse_recording().map_err(|problems| args.scenario.invalid(&problems))?;
    // Errors in the scenario and an unwritable output file are reported before any seed runs.
    let experiment =
        Experiment::open_lightweight(&scenario).map_err(|problems| args.scenario.invalid(&problems))?;
    warnings.extend(experiment.diagnostics().document_warnings());
    output::print_warnings(&warnings);
    let part_writer = args.out.as_deref().map(PartWriter::create).transpose()?;

    // Rayon interprets zero threads as one per core.
    let pool = rayon::ThreadPoolBuilder::new().num_threads(args.jobs.unwrap_or(0)).build();
    let pool = pool.map_err(|error| Failure::with_context("--jobs", error))?;
    let progress = Progress::new(args.seeds.end - args.seeds.start);
    let run_seed = |seed: u64| {
        progress.track_seed(|on_progress| sweep::run_seed_with_progress(&scenario, seed, on_progress))
    };
    let results: Result<Vec<SeedResult>, _> = progress
        .display_during(|| pool.install(|| args.seeds.clone().into_par_iter().map(run_seed).collect()));
    let results = results.map_err(|problems| args.scenario.invalid(&problems))?;

    if let Some(writer) = part_writer {
        let header = Header::new(&sweep::without_seed(&experiment.scenario()), args.seeds.clone());
        return writer.finish(&header, &results);
    }
    let summary = sweep::aggregate(results);
    print_summary(&summary, args.json)?;
    check_expectations(&scenario.expect, &summary)
}

pub(super) fn print_summary(summary: &Sweep, as_json: bool) -> Result<(), Failure> {
    #[derive(Serialize)]
    struct Json<'a> {
        #[serde(flatten)]
        summary: &'a Sweep,
        #[serde(skip_serializing_if = "BTreeMap::is_empty")]
        rates: Rates<'a>,
    }

    let rate = |metric| Some((metric, sweep::rate_of(&summary.seeds, metric)?));
    let rates: Rates<'_> = summary.spreads.keys().map(String::as_str).filter_map(rate).collect();
    if as_json {
        output::print_json(&Json { summary, rates })
    } else {
        output::print_line((format_table(summary) + &format_rates(&rates)).trim_end())
    }
}

/// Fails if any seed violated one of the promises in the scenario's `expect` field.
pub(super) fn check_expectations(expected_promises: &[String], summary: &Sweep) -> Result<(), Failure> {
    for promise in expected_promises {
        // `against` lists the properties that a seed violated.
        let violating: Vec<&SeedResult> =
            summary.seeds.iter().filter(|result| result.against.contains(promise)).collect();
        if let Some(first) = violating.first() {
            return Err(Failure::CheckFailed(Some(format!(
                "violated: {promise} in {} of {} runs, first with seed {}",
                violating.len(),
                summary.seeds.len(),
                first.seed
            ))));
        }
    }
    Ok(())
}

/// Formats one row per metric with its distribution over the seeds, then one line per promise with its grades.
fn format_table(summary: &Sweep) -> String {
    let mut out = format!("seeds {}..{}\n", summary.from, summary.to);
    let _ = writeln!(
        out,
        "{:<32} {:>6} {:>12} {:>12} {:>26} {:>12} {:>12} {:>12} {:>12}",
        "", "seeds", "mean", "median", "95% CI of the median", "p90", "p99", "p99.9", "max"
    );
    let distributions = &summary.spreads;
    for (metric, stats) in distributions {
        let (low, high) = stats.median_ci95;
        let interval = format!("{low:.3} – {high:.3}");
        let _ = writeln!(
            out,
            "{metric:<32} {:>6} {:>12.3} {:>12.3} {interval:>26} {:>12.3} {:>12.3} {:>12.3} {:>12.3}",
            stats.count, stats.mean, stats.median, stats.p90, stats.p99, stats.p999, stats.max
        );
    }
    for (promise, grade_counts) in &summary.verdicts {
        let grades: Vec<String> = grade_counts
            .iter()
            .map(|(grade, count)| {
                format!("{} in {count} of {} runs", output::grade_label(grade), summary.seeds.len())
            })
            .collect();
        let _ = writeln!(out, "{promise}: {}", grades.join(", "));
    }
    out
}

/// Formats one line per rate, as a percentage with its standard error.
fn format_rates(rates: &Rates<'_>) -> String {
    let mut out = String::new();
    for (metric, rate) in rates {
        let error = rate.standard_error.map(|error| format!(" ± {:.4}% (standard error)", error * 100.0));
        let _ = writeln!(
            out,
            "{metric}: {:.4}%{} over {} samples",
            rate.mean * 100.0,
            error.unwrap_or_default(),
            rate.samples
        );
    }
    out
}
