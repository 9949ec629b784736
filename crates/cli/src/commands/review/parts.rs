//! Writes and merges a review's part files, which have a [`Header`] and then one line of JSON for each run.
//!
//! Each part is a whole review of its own seeds. Near the highest load, the parts can have tried different loads, so
//! the merge performs the runs that the review of all seeds still lacks. It also repeats the runs of a part whose
//! results may since have been corrected.

use std::ops::Range;
use std::path::{Path, PathBuf};

use netsplit_lab::Experiment;
use netsplit_lab::batch::review::{JobResult, Options, Review};
use netsplit_lab::batch::sweep::without_seed;
use netsplit_lab::catalog::redaction::{redact, shared_scenario};
use netsplit_lab::scenario::Scenario;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Exports, workers};
use crate::Failure;
use crate::commands::sweep::part_file::{self, ANALYSIS_VERSION, read_lines};
use crate::output_file::OutputFile;

/// Raise this when the format changes, or when a job gives another result for the same design.
const FORMAT_VERSION: u32 = 5;

#[derive(Serialize, Deserialize)]
struct Header {
    netsplit_review: u32,
    analysis: u32,
    options: Options,
    runs: usize,
    scenario: Scenario,
}

pub(super) fn write(
    file: OutputFile,
    experiment: &Experiment,
    options: Options,
    review: &Review,
) -> Result<(), Failure> {
    let (results, scenario) =
        (review.results().collect::<Vec<_>>(), shared_scenario(&without_seed(&experiment.scenario())));
    let header = Header {
        netsplit_review: FORMAT_VERSION,
        analysis: ANALYSIS_VERSION,
        options,
        runs: results.len(),
        scenario,
    };
    part_file::write(file, &header, &results)
}

fn header_json(lines: &mut dyn Iterator<Item = Result<String, String>>) -> Option<Value> {
    serde_json::from_str(&lines.next()?.ok()?)
        .ok()
        .filter(|json: &Value| json.get("netsplit_review").is_some())
}

pub(crate) fn is_part(path: &Path) -> bool {
    read_lines(path).is_ok_and(|mut lines| header_json(&mut lines).is_some())
}

fn read(path: &Path) -> Result<(Header, Vec<JobResult>), String> {
    let mut lines = read_lines(path)?;
    let json =
        header_json(&mut lines).ok_or("not a part of a review. Create one with `netsplit review --out`.")?;
    if json["netsplit_review"].as_u64() > Some(FORMAT_VERSION.into()) {
        return Err("a later version of netsplit wrote this part. Merge with that version.".to_owned());
    }
    let mut header: Header =
        serde_json::from_value(redact(json)).map_err(|error| format!("line 1: {error}"))?;
    let experiment = Experiment::open_with(&header.scenario, netsplit_lab::Options::LIGHTWEIGHT)
        .map_err(|problems| problems.to_string())?;
    let scenario = without_seed(&experiment.scenario());
    if (header.netsplit_review, header.analysis) != (FORMAT_VERSION, ANALYSIS_VERSION)
        || scenario.semantics != header.scenario.semantics
    {
        eprintln!(
            "note: another version of netsplit wrote {}, so the merge repeats its runs",
            path.display()
        );
        header.scenario = scenario;
        return Ok((header, Vec::new()));
    }
    let mut results = Vec::new();
    for (number, line) in (2..).zip(lines) {
        if results.len() == header.runs {
            return Err(format!(
                "the file has more than {} runs. Pass each part as a separate file.",
                header.runs
            ));
        }
        results.push(serde_json::from_str(&line?).map_err(|error| format!("line {number}: {error}"))?);
    }
    if results.len() != header.runs {
        return Err(format!(
            "the file has {} runs instead of {}. Run this part again.",
            results.len(),
            header.runs
        ));
    }
    Ok((header, results))
}

pub(in crate::commands) fn merge(
    paths: &[PathBuf],
    required: Option<&Range<u64>>,
    exports: &Exports,
    as_json: bool,
) -> Result<(), Failure> {
    let parts =
        paths.iter().map(|path| read(path).map_err(|error| Failure::with_context(path.display(), error)));
    let parts = parts.collect::<Result<Vec<_>, _>>()?;
    let files = exports.claim()?;
    let (first, _) = &parts[0];
    let mut options = first.options.clone();
    for (path, (header, _)) in paths.iter().zip(&parts) {
        options.seeds = header.options.seeds.clone();
        if header.scenario != first.scenario || header.options != options {
            let message =
                format!("its design or its sizing target does not match the one in {}", paths[0].display());
            return Err(Failure::with_context(path.display(), message));
        }
    }
    options.seeds = join(parts.iter().map(|(header, _)| header.options.seeds.clone()).collect(), required)?;
    let mut review = Review::new(&first.scenario, &options)
        .map_err(|problems| Failure::invalid_scenario("merge", &problems))?;
    parts.into_iter().flat_map(|(_, results)| results).for_each(|result| review.accept(result));
    let extra_runs = workers::complete(&mut review, None)?;
    if extra_runs > 0 {
        eprintln!(
            "note: the parts lacked some loads or sizes, so the merge added runs ({extra_runs} in total)"
        );
    }
    exports.write(files, &review, as_json)
}

/// Returns the union of some ranges of seeds. It must have no gap, and cover the required ones.
fn join(mut ranges: Vec<Range<u64>>, required: Option<&Range<u64>>) -> Result<Range<u64>, Failure> {
    ranges.extend(required.into_iter().flat_map(|seeds| [seeds.start..seeds.start, seeds.end..seeds.end]));
    ranges.sort_by_key(|range| range.start);
    ranges.iter().try_fold(ranges[0].clone(), |all, next| {
        if next.start > all.end {
            let gap = all.end..next.start;
            return Err(Failure::BadInput(format!(
                "missing seeds: {gap:?}. Run them with `netsplit review --out` and merge again."
            )));
        }
        Ok(all.start..all.end.max(next.end))
    })
}
