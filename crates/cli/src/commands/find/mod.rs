//! `netsplit find`: searches for faults that violate a promise, and shrinks the first failing run.

pub(super) mod merge;
pub(super) mod report;

use std::num::NonZeroUsize;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::thread;

use clap::Args;
use netsplit_lab::batch::search::{Attempt, Query, Search, UndecidedRuns, Violation};
use netsplit_lab::scenario::Duration;
use netsplit_lab::teach::counterexample::report::{SearchReport, Seeds};
use netsplit_lab::{Experiment, Options, no_op_reason};

use super::shrink::{save, shrink_and_explain};
use crate::args::{ParamOverrides, ScenarioArg, parse_seed_range};
use crate::output_file::OutputFile;
use crate::progress::Progress;
use crate::{Failure, output};

const MAX_RUNS: u64 = 1_000_000_000;
const MAX_JOBS: usize = 1024;

#[derive(Args)]
pub(crate) struct FindArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    /// The guarantee or invariant to attack, even one that the system does not promise. The default is everything
    /// that it promises. `netsplit run` lists the ids.
    #[arg(long, value_name = "ID")]
    promise: Option<String>,
    /// The kinds of fault to inject, such as `crash,partition`. The default is every kind that is within the
    /// guarantee's assumptions. For a script of SQL statements, the default is to try its interleavings instead.
    #[arg(long, value_name = "KIND,…", value_delimiter = ',')]
    faults: Option<Vec<String>>,
    /// Give up after this many runs. The default is 10,000, or all of --seeds.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MAX_RUNS))]
    runs: Option<u64>,
    /// The seeds to try, one per run, from A up to but not including B. The default starts at 0.
    #[arg(long, value_name = "A..B", value_parser = parse_seed_range)]
    seeds: Option<Range<u64>>,
    /// Keep the run as it is up to this time, and replace the scenario's later faults with the search's own.
    #[arg(long, value_name = "TIME")]
    from: Option<Duration>,
    #[command(flatten)]
    overrides: ParamOverrides,
    /// The number of runs to simulate in parallel. The default is one per core. The result is the same either way.
    #[arg(long, value_name = "N")]
    jobs: Option<usize>,
    /// Save the shrunk scenario to this file, if there is a violation.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
}

impl FindArgs {
    fn seeds(&self) -> Result<Seeds, Failure> {
        let seeds = Seeds::new(self.seeds.clone(), self.runs);
        if seeds.count() > MAX_RUNS {
            return Err(Failure::BadInput(format!("--seeds: a search can try at most {MAX_RUNS} seeds")));
        }
        Ok(seeds)
    }

    fn query(&self) -> Query {
        let mut query = Query::default();
        query.promise.clone_from(&self.promise);
        query.faults =
            self.faults.as_ref().map(|kinds| kinds.iter().map(|kind| kind.trim().to_owned()).collect());
        query.outside_assumptions = self.faults.is_some();
        query.from = self.from.map(Duration::nanos);
        query
    }
}

pub(crate) fn run(args: &FindArgs) -> Result<(), Failure> {
    let scenario = args.overrides.load(&args.scenario.source)?;
    let experiment = Experiment::open_with(&scenario, Options::LIGHTWEIGHT)
        .map_err(|problems| args.scenario.invalid(&problems))?;
    if args.from.is_some_and(|from| from > scenario.duration) {
        return Err(Failure::BadInput(format!("--from: the run ends at {}", scenario.duration)));
    }
    let (seeds, query) = (args.seeds()?, args.query());
    let search = Search::new(&scenario, &query).map_err(|error| Failure::BadInput(error.to_string()))?;
    let out = OutputFile::claim_optional("--out", args.out.as_deref())?;
    let mut warnings = experiment.diagnostics().document_warnings();
    for kind in query.faults.iter().flatten() {
        if kind == "restart" {
            warnings.push(
                "skipping restart. The search restarts a crashed node as part of the crash.".to_owned(),
            );
        }
        warnings.extend(no_op_reason(&scenario, kind).map(|reason| format!("skipping {kind}. {reason}")));
    }
    output::print_warnings(&warnings);

    let mut result = SearchReport::new(&scenario, &query, search.coverage(), seeds);
    let findings = try_seeds(&search, result.seeds, args.jobs.unwrap_or(0))?;
    match findings.failure {
        Some(FailingRun { seed, violation }) => {
            result.set_violation(seed, shrink_and_explain(&violation.scenario, Some(&violation.promise))?);
            save(&result.example, out)?;
        }
        None => {
            result.runs = result.seeds.count();
            result.add_undecided(findings.undecided);
        }
    }
    report::finish(&result, args.json)
}

struct FailingRun {
    seed: u64,
    violation: Box<Violation>,
}

/// The results of some seeds.
#[derive(Default)]
struct Findings {
    /// The failing run with the lowest seed.
    failure: Option<FailingRun>,
    undecided: UndecidedRuns,
}

impl Findings {
    fn merge(mut self, other: Self) -> Self {
        self.undecided.merge(other.undecided);
        self.failure = self.failure.into_iter().chain(other.failure).min_by_key(|run| run.seed);
        self
    }
}

/// Tries the seeds up to the lowest failing one. `jobs` is the number of threads, or 0 for one per core.
fn try_seeds(search: &Search, seeds: Seeds, jobs: usize) -> Result<Findings, Failure> {
    let jobs = NonZeroUsize::new(jobs).or_else(|| thread::available_parallelism().ok());
    let pool = rayon::ThreadPoolBuilder::new().num_threads(jobs.map_or(1, usize::from).min(MAX_JOBS)).build();
    let pool = pool.map_err(|error| Failure::with_context("--jobs", error))?;
    let count = seeds.count();
    let progress = Progress::new(count);
    // The threads take the seeds in order, and skip only those after a failing one. So every seed before the
    // lowest failing one is tried, however the threads are scheduled.
    let (next_index, end_index) = (AtomicU64::new(0), AtomicU64::new(count));
    let work = |_: rayon::BroadcastContext<'_>| {
        let mut findings = Findings::default();
        while findings.failure.is_none() {
            let index = next_index.fetch_add(1, Relaxed);
            if index >= end_index.load(Relaxed) {
                break;
            }
            let seed = seeds.from + index;
            match progress.track_seed(|_| search.attempt(seed)) {
                Attempt::Violated(violation) => {
                    end_index.fetch_min(index, Relaxed);
                    findings.failure = Some(FailingRun { seed, violation });
                }
                Attempt::NoViolation(undecided) => findings.undecided.merge(undecided),
            }
        }
        findings
    };
    let of_threads = progress.display_during(|| pool.broadcast(work));
    Ok(of_threads.into_iter().fold(Findings::default(), Findings::merge))
}
