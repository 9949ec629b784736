//! `netsplit merge`: combines the parts of a sweep, and reports on them as if they had been a single sweep.
//!
//! A *part* is a file that `netsplit sweep --out` wrote. It holds one result for each seed of a range. The parts of a
//! search are passed on to [`find::merge`], and those of a review to [`review::parts`].

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::{Path, PathBuf};

use clap::Args;
use netsplit_lab::batch::sweep::SeedResult;
use serde_json::Value;

use super::sweep::part_file::{self, Header};
use super::sweep::report;
use super::{find, review};
use crate::args::parse_seed_range;
use crate::{Failure, output};

#[derive(Args)]
pub(crate) struct MergeArgs {
    /// Files written by `sweep --out` or `review --out`, or the output of `find --json`, in any order.
    #[arg(required = true, value_name = "PART")]
    parts: Vec<PathBuf>,
    /// The seeds that must be present, from A up to but not including B. Without this option, a missing first or last
    /// part goes unnoticed.
    #[arg(long, value_name = "A..B", value_parser = parse_seed_range)]
    seeds: Option<Range<u64>>,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    exports: review::Exports,
}

pub(crate) fn run(args: &MergeArgs) -> Result<(), Failure> {
    // A pipe can be read only once, so it is assumed to be part of a sweep.
    if args.parts.iter().any(|path| path.is_file() && review::parts::is_part(path)) {
        return review::parts::merge(&args.parts, args.seeds.as_ref(), &args.exports, args.json);
    }
    if args.exports.has_files() {
        return Err(Failure::bad_input("--html and --markdown need the parts of a review"));
    }
    if args.parts.iter().any(|path| path.is_file() && find::merge::read(path).is_ok()) {
        return find::report::finish(&find::merge::merge(&args.parts, args.seeds.as_ref())?, args.json);
    }
    let (header, variants) = read_parts(&args.parts)?;
    let total_count: usize = variants.iter().flat_map(BTreeMap::values).map(Vec::len).sum();
    let results = variants.into_iter().map(combine_analyses).collect::<Result<Vec<_>, _>>()?;
    // Every value of a varied setting has the same seeds.
    let gaps = find_gaps(&results[0], args.seeds.as_ref());
    if !gaps.is_empty() {
        return Err(Failure::BadInput(format!(
            "missing seeds: {}. Run them with `netsplit sweep --out` and merge again.",
            gaps.join(", ")
        )));
    }
    let duplicate_count = total_count - results.len() * results[0].len();
    if duplicate_count > 0 {
        eprintln!("note: the parts overlap, so duplicate results were ignored ({duplicate_count} in total)");
    }

    let expected_promises: Vec<String> =
        serde_json::from_value(header.scenario["expect"].clone()).unwrap_or_default();
    report(results, header.vary.as_ref(), &expected_promises, args.json)
}

/// Results by the version of the analysis that produced their metrics and verdicts.
type ResultsByAnalysis = BTreeMap<u32, Vec<SeedResult>>;

/// Reads all parts, and returns the first header and the results for each value of the varied setting. Fails if the
/// parts belong to different sweeps.
fn read_parts(paths: &[PathBuf]) -> Result<(Header, Vec<ResultsByAnalysis>), Failure> {
    let read =
        |path: &PathBuf| part_file::read(path).map_err(|error| Failure::with_context(path.display(), error));
    let (first, first_results) = read(&paths[0])?;
    let mut results: Vec<ResultsByAnalysis> =
        first_results.into_iter().map(|list| [(first.analysis, list)].into()).collect();
    let mut versions = BTreeSet::from([first.netsplit.clone()]);
    for path in &paths[1..] {
        let (header, part_results) = read(path)?;
        if header.scenario != first.scenario {
            let fields = differing_fields(&first.scenario, &header.scenario).join(", ");
            if fields == "semantics" {
                return Err(different_releases(path, &paths[0]));
            }
            let message = format!(
                "its scenario does not match the one in {} (different fields: {fields}). All parts must use the same scenario.",
                paths[0].display()
            );
            return Err(Failure::with_context(path.display(), message));
        }
        if header.vary != first.vary {
            let message = format!(
                "its --vary does not match the one in {}. All parts must list the same values in the same order.",
                paths[0].display()
            );
            return Err(Failure::with_context(path.display(), message));
        }
        versions.insert(header.netsplit);
        for (variant, list) in results.iter_mut().zip(part_results) {
            variant.entry(header.analysis).or_default().extend(list);
        }
    }
    if versions.len() > 1 {
        let versions = output::printable(&Vec::from_iter(versions).join(", "));
        eprintln!(
            "note: the parts come from different versions of netsplit ({versions}). They simulate the same runs, \
             but may measure them differently."
        );
    }
    Ok((first, results))
}

/// The error for two parts whose runs cannot be compared, although their scenarios are the same.
pub(super) fn different_releases(path: &Path, other: &Path) -> Failure {
    let message = format!(
        "this part and {} come from releases of netsplit that may run this scenario differently. Merge each \
         release's parts separately, or run one of them again.",
        other.display()
    );
    Failure::with_context(path.display(), message)
}

/// Returns one result per seed, in order, from the newest analysis that has the seed. A result from an older analysis
/// loses the metrics that have been redefined since, so that no summary mixes two definitions.
fn combine_analyses(by_analysis: ResultsByAnalysis) -> Result<Vec<SeedResult>, Failure> {
    let newest = by_analysis.keys().next_back().copied().unwrap_or_default();
    let mut combined: BTreeMap<u64, SeedResult> = BTreeMap::new();
    let (mut older_count, mut omitted) = (0, BTreeSet::new());
    for (analysis, results) in by_analysis.into_iter().rev() {
        for mut result in sort_and_deduplicate(results)? {
            if let Some(newer) = combined.get(&result.seed) {
                if (&newer.trace_hash, newer.events) != (&result.trace_hash, result.events) {
                    return Err(conflict(result.seed));
                }
                continue;
            }
            if analysis < newest {
                older_count += 1;
                let is_redefined =
                    |metric: &String, _: &mut f64| part_file::is_redefined(metric, analysis, newest);
                omitted.extend(result.values.extract_if(.., is_redefined).map(|(metric, _)| metric));
            }
            combined.insert(result.seed, result);
        }
    }
    if older_count > 0 {
        eprintln!(
            "note: an earlier release of netsplit analyzed {older_count} of the {} seeds, and its verdicts may follow \
             other rules. Run those seeds again for a uniform summary.",
            combined.len()
        );
    }
    if newest < part_file::ANALYSIS_VERSION {
        note_earlier_rules(newest, combined.values());
    }
    if !omitted.is_empty() {
        let metrics = output::printable(&Vec::from_iter(omitted).join(", "));
        eprintln!(
            "note: these metrics omit those seeds, because the releases may define them differently: {metrics}"
        );
    }
    Ok(combined.into_values().collect())
}

/// Warns that even the newest of the results, which have the version `analysis`, follow other rules than this release.
fn note_earlier_rules<'a>(analysis: u32, results: impl Iterator<Item = &'a SeedResult>) {
    eprintln!(
        "note: all parts come from an earlier release of netsplit, whose verdicts may follow other rules. Run the sweep \
         again for current results."
    );
    let is_redefined = |metric: &&str| part_file::is_redefined(metric, analysis, part_file::ANALYSIS_VERSION);
    let metrics = results.flat_map(|result| result.values.keys().map(String::as_str));
    let redefined: BTreeSet<&str> = metrics.filter(is_redefined).collect();
    if !redefined.is_empty() {
        let metrics = output::printable(&Vec::from_iter(redefined).join(", "));
        eprintln!("note: this release defines these metrics differently: {metrics}");
    }
}

fn conflict(seed: u64) -> Failure {
    Failure::BadInput(format!(
        "the parts have conflicting results for seed {seed}. Run the parts that contain it again."
    ))
}

/// Sorts results by seed and keeps one per seed. Fails if two results for the same seed disagree.
fn sort_and_deduplicate(mut results: Vec<SeedResult>) -> Result<Vec<SeedResult>, Failure> {
    results.sort_by_key(|result| result.seed);
    let mut unique: Vec<SeedResult> = Vec::with_capacity(results.len());
    for mut result in results {
        match unique.last_mut() {
            Some(previous) if previous.seed == result.seed => {
                share_entries(&mut previous.values, &mut result.values);
                share_entries(&mut previous.verdicts, &mut result.verdicts);
                if *previous != result {
                    return Err(conflict(result.seed));
                }
            }
            _ => unique.push(result),
        }
    }
    Ok(unique)
}

/// Copies each metric or verdict to the result that lacks it. A later release may report more about the same run, and
/// that is not a disagreement.
fn share_entries<T: Clone>(a: &mut BTreeMap<String, T>, b: &mut BTreeMap<String, T>) {
    for (name, value) in a.clone().into_iter().chain(b.clone()) {
        a.entry(name.clone()).or_insert_with(|| value.clone());
        b.entry(name).or_insert(value);
    }
}

/// Returns the ranges of seeds, formatted as `A..B`, that are missing from the sorted `results`. Gaps at either end
/// are found only if the `required` range is known.
fn find_gaps(results: &[SeedResult], required: Option<&Range<u64>>) -> Vec<String> {
    let mut next_expected = match required {
        Some(required) => required.start,
        None => results.first().map_or(0, |result| result.seed),
    };
    // Treating the end of the range as one more seed reveals a gap before it.
    let sentinel = required.map(|required| required.end);
    let mut gaps = Vec::new();
    for seed in results.iter().map(|result| result.seed).chain(sentinel) {
        if seed > next_expected {
            gaps.push(format!("{next_expected}..{seed}"));
        }
        next_expected = next_expected.max(seed.saturating_add(1));
    }
    gaps
}

/// Returns the sorted names of the top-level fields in which two scenarios differ.
fn differing_fields<'a>(a: &'a Value, b: &'a Value) -> Vec<&'a str> {
    let objects = [a, b].into_iter().filter_map(Value::as_object);
    let names: BTreeSet<&str> = objects.flat_map(|object| object.keys()).map(String::as_str).collect();
    names.into_iter().filter(|name| a.get(name) != b.get(name)).collect()
}
