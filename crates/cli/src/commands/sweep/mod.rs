//! `netsplit sweep`: runs one scenario with many seeds in parallel, and summarizes the results.
//!
//! With `--out`, the results go to a [part file](part_file) instead, so that a large sweep can be spread over several
//! machines and combined with `netsplit merge`.

pub(super) mod part_file;
mod variation;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::ops::Range;
use std::path::PathBuf;

use clap::Args;
use netsplit_lab::batch::sweep::{self, ConfidenceInterval, Rate, SeedResult, Sweep};
use netsplit_lab::scenario::{Problems, Scenario};
use netsplit_lab::{Experiment, Grade, Options};
use rayon::prelude::*;
use serde::Serialize;
use serde_json::{Value, json};

use crate::args::{ParamOverrides, ScenarioArg, parse_seed_range};
use crate::expectations::{UnmetExpectations, warn_not_applicable};
use crate::output_file::OutputFile;
use crate::progress::Progress;
use crate::{Failure, output};
use part_file::Header;
use variation::Variation;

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
    /// Run the same seeds with each of these values of a setting, as in `--vary shop.workers=8,16,32`. It takes the
    /// same names as `--set`, and applies after it.
    #[arg(long, value_name = "NAME=V1,V2,…", value_parser = Variation::parse)]
    vary: Option<Variation>,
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
    let scenario = args.overrides.load(&args.scenario.source)?;
    scenario.system.refuse_recording().map_err(|problems| args.scenario.invalid(&problems))?;
    // Errors in the scenario and an unwritable output file are reported before any seed runs.
    let experiment = Experiment::open_with(&scenario, Options::LIGHTWEIGHT)
        .map_err(|problems| args.scenario.invalid(&problems))?;
    let vary = args.vary.as_ref();
    let variants = vary.map_or_else(|| Ok(vec![scenario.clone()]), |vary| vary.apply(&scenario))?;
    let run_count = (args.seeds.end - args.seeds.start) * variants.len() as u64;
    if run_count > MAX_SEEDS {
        return Err(Failure::BadInput(format!(
            "--vary: that makes {run_count} runs, and the limit is {MAX_SEEDS}; split the seeds and use --out"
        )));
    }
    let warnings = variant_warnings(&variants, vary).map_err(|problems| args.scenario.invalid(&problems))?;
    output::print_warnings(&warnings);
    let out = OutputFile::claim_optional("--out", args.out.as_deref())?;

    // Rayon interprets zero threads as one per core.
    let pool = rayon::ThreadPoolBuilder::new().num_threads(args.jobs.unwrap_or(0)).build();
    let pool = pool.map_err(|error| Failure::with_context("--jobs", error))?;
    let progress = Progress::new(run_count);
    let run_seeds = |variant: &Scenario| -> Result<Vec<SeedResult>, Problems> {
        let run_seed = |seed| {
            progress.track_seed(|on_progress| sweep::run_seed_with_progress(variant, seed, on_progress))
        };
        args.seeds.clone().into_par_iter().map(run_seed).collect()
    };
    let results: Result<Vec<_>, _> =
        progress.display_during(|| pool.install(|| variants.par_iter().map(run_seeds).collect()));
    let results = results.map_err(|problems| args.scenario.invalid(&problems))?;

    if let Some(file) = out {
        let header =
            Header::new(&sweep::without_seed(&experiment.scenario()), args.seeds.clone(), vary.cloned());
        return part_file::write(file, &header, &results.iter().flatten().collect::<Vec<_>>());
    }
    report(results, vary, &scenario.expect, args.json)
}

/// The warnings about all variants. A warning names its value unless every value has it.
fn variant_warnings(variants: &[Scenario], vary: Option<&Variation>) -> Result<Vec<String>, Problems> {
    let of_variant =
        |variant| Ok(Experiment::open_with(variant, Options::LIGHTWEIGHT)?.diagnostics().document_warnings());
    let lists: Vec<Vec<String>> = variants.iter().map(of_variant).collect::<Result<_, Problems>>()?;
    let is_common = |warning: &&String| lists.iter().all(|list| list.contains(warning));
    let mut warnings: Vec<String> = lists[0].iter().filter(is_common).cloned().collect();
    for (index, list) in lists.iter().enumerate() {
        let specific = list.iter().filter(|warning| !is_common(warning));
        warnings.extend(specific.map(|warning| with_assignment(warning, vary, index)));
    }
    Ok(warnings)
}

fn with_assignment(text: &str, vary: Option<&Variation>, index: usize) -> String {
    vary.map_or_else(|| text.to_owned(), |vary| format!("{text} ({})", vary.assignment(index)))
}

/// A sweep as `--json` prints it.
#[derive(Serialize)]
struct SweepJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<Value>,
    #[serde(flatten)]
    summary: &'a Sweep,
    /// The number of runs that violated each property, whether or not it is guaranteed or excused.
    violations: BTreeMap<&'a str, usize>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    rates: Rates<'a>,
}

/// Prints the summary, and fails unless the `expected` promises held in every run. `results` has one list for each
/// value of `vary`, or else a single list.
pub(super) fn report(
    results: Vec<Vec<SeedResult>>,
    vary: Option<&Variation>,
    expected: &[String],
    as_json: bool,
) -> Result<(), Failure> {
    let summaries: Vec<Sweep> = results.into_iter().map(sweep::aggregate).collect();
    let to_json = |index: usize| SweepJson {
        value: vary.map(|vary| sweep::parse_value(&vary.values[index])),
        summary: &summaries[index],
        violations: violations(&summaries[index]),
        rates: rates(&summaries[index]),
    };
    let print_text = |text: String| output::print_line(output::printable(&text).trim_end());
    match vary {
        Some(vary) if as_json => {
            let sweeps: Vec<_> = (0..summaries.len()).map(to_json).collect();
            output::print_json(&json!({"vary": vary.name, "sweeps": sweeps}))
        }
        None if as_json => output::print_json(&to_json(0)),
        Some(vary) => print_text(vary.format(&summaries)),
        None => print_text(format_table(&summaries[0]) + &format_rates(&rates(&summaries[0]))),
    }?;
    check_expectations(expected, &summaries, vary)
}

fn violations(summary: &Sweep) -> BTreeMap<&str, usize> {
    let count = |id: &str| summary.seeds.iter().filter(|result| result.violates(id)).count();
    summary.verdicts.keys().map(|id| (id.as_str(), count(id))).collect()
}

fn rates(summary: &Sweep) -> Rates<'_> {
    let rate = |metric| Some((metric, sweep::rate_of(&summary.seeds, metric)?));
    summary.spreads.keys().map(String::as_str).filter_map(rate).collect()
}

fn check_expectations(
    expected: &[String],
    summaries: &[Sweep],
    vary: Option<&Variation>,
) -> Result<(), Failure> {
    let mut unmet = UnmetExpectations::default();
    for (index, summary) in summaries.iter().enumerate() {
        for id in expected {
            if !summary.verdicts.contains_key(id) {
                warn_not_applicable(&with_assignment(id, vary, index));
            }
            for (grade, seeds) in sweep::seeds_by_outcome(&summary.seeds, id) {
                let Some(grade) = grade else { continue };
                let (count, total) = (seeds.len(), summary.seeds.len());
                let details = format!("{id} in {count} of {total} runs, first with seed {}", seeds[0]);
                unmet.record(grade, &with_assignment(&details, vary, index));
            }
        }
    }
    unmet.into_result()
}

/// Formats one row per metric with its distribution over the seeds, then one line per promise with its grades.
fn format_table(summary: &Sweep) -> String {
    let mut out = format!("seeds {}..{}\n", summary.from, summary.to);
    let width = summary.spreads.keys().map(|metric| metric.chars().count()).fold(32, usize::max);
    let _ = writeln!(
        out,
        "{:<width$} {:>6} {:>12} {:>12} {:>26} {:>12} {:>12} {:>12} {:>12}",
        "", "seeds", "mean", "median", "95% CI of the median", "p90", "p99", "p99.9", "max"
    );
    for (metric, stats) in &summary.spreads {
        let ConfidenceInterval { low, high } = stats.median_ci95;
        let interval = format!("{low:.3} – {high:.3}");
        let _ = writeln!(
            out,
            "{metric:<width$} {:>6} {:>12.3} {:>12.3} {interval:>26} {:>12.3} {:>12.3} {:>12.3} {:>12.3}",
            stats.count, stats.mean, stats.median, stats.p90, stats.p99, stats.p999, stats.max
        );
    }
    for promise in summary.verdicts.keys() {
        let _ = writeln!(out, "{promise}: {}", format_grades(summary, promise));
    }
    out
}

fn format_grades(summary: &Sweep, promise: &str) -> String {
    let Some(counts) = summary.verdicts.get(promise) else { return "not applicable".to_owned() };
    // The grade of a property that is not guaranteed does not say whether it was violated.
    let violating =
        summary.seeds.iter().filter(|result| result.outcome(promise) == Some(Grade::NeverPromised));
    let violation_count = violating.count();
    let describe = |(&grade, count): (&Grade, &u64)| {
        let (label, runs) = (output::grade_label(grade), summary.seeds.len() as u64);
        if grade != Grade::NeverPromised || violation_count == 0 {
            format!("{label} in {count} of {runs} runs")
        } else if *count < runs {
            // An invariant has a verdict only in the runs that violate it.
            format!("violated in {violation_count} of {runs} runs ({label})")
        } else {
            format!("{label} in {count} of {runs} runs (violated in {violation_count})")
        }
    };
    counts.iter().map(describe).collect::<Vec<_>>().join(", ")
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
