//! Combines the output of `netsplit find --json` from several machines, for `netsplit merge`.

use std::cmp::Reverse;
use std::ops::Range;
use std::path::{Path, PathBuf};

use netsplit_history::encoding;
use netsplit_lab::batch::search::UndecidedRuns;
use netsplit_lab::teach::counterexample::report::{SearchReport, Seeds};

use crate::commands::merge::different_releases;
use crate::commands::sweep::part_file::MAX_RECORD_BYTES;
use crate::{Failure, input};

/// Reads the result of a search.
pub(crate) fn read(path: &Path) -> Result<SearchReport, Failure> {
    let text = input::open_file(path)
        .and_then(encoding::decode)
        .and_then(|text| text.read_up_to(MAX_RECORD_BYTES))
        .map_err(|error| Failure::with_context(path.display(), error))?;
    if text.len() > MAX_RECORD_BYTES {
        let reason = format!("the file exceeds the size limit ({MAX_RECORD_BYTES} bytes)");
        return Err(Failure::with_context(path.display(), reason));
    }
    serde_json::from_str(&text).map_err(|_| {
        Failure::with_context(path.display(), "this is not the complete output of `netsplit find --json`")
    })
}

/// Returns what one search over all of the parts' seeds would have reported. There must be at least one path.
pub(crate) fn merge(paths: &[PathBuf], required: Option<&Range<u64>>) -> Result<SearchReport, Failure> {
    let mut parts: Vec<SearchReport> = Vec::new();
    for path in paths {
        let part = read(path)?;
        if parts.first().is_some_and(|first| first.search_id != part.search_id) {
            let message = format!(
                "this search does not match the one in {}. All parts must use the same scenario and options.",
                paths[0].display()
            );
            return Err(Failure::with_context(path.display(), message));
        }
        if let Some(index) = parts.iter().position(|other| !is_same_simulation(other, &part)) {
            return Err(different_releases(path, &paths[index]));
        }
        parts.push(part);
    }
    if parts.iter().any(|part| part.semantics.is_some() != parts[0].semantics.is_some()) {
        eprintln!(
            "note: some parts do not record their semantics numbers, so they may come from a release that \
             simulates this system differently"
        );
    }
    parts.sort_by_key(|part| (part.seeds.from, Reverse(part.runs)));
    let ends = parts.iter().map(|part| part.seeds.to).chain(required.map(|required| required.end));
    let from = parts[0].seeds.from.min(required.map_or(u64::MAX, |required| required.start));
    let seeds = Seeds { from, to: ends.max().unwrap_or(from) }.below(parts[0].coverage.seed_limit());

    // The seeds after the lowest failing one do not matter, so they may be missing.
    let needed_end = parts.iter().filter_map(|part| part.seed).min().map_or(seeds.to, |seed| seed + 1);
    let gaps = find_gaps(&parts, seeds.from..needed_end);
    if !gaps.is_empty() {
        return Err(Failure::BadInput(format!(
            "missing seeds: {}. Run them with `netsplit find --json` and merge again.",
            gaps.join(", ")
        )));
    }
    let undecided = parts.iter().all(|part| !part.found).then(|| count_undecided(&parts)).transpose()?;
    parts.sort_by_key(|part| part.seed.unwrap_or(u64::MAX));
    let mut merged = parts.swap_remove(0);
    merged.runs = needed_end - seeds.from;
    merged.seeds = seeds;
    if let Some(undecided) = undecided {
        merged.undecided = None;
        merged.add_undecided(undecided);
    }
    Ok(merged)
}

/// Adds up the undecided runs of the sorted `parts`, of which none has found a violation.
fn count_undecided(parts: &[SearchReport]) -> Result<UndecidedRuns, Failure> {
    if parts.iter().any(|part| part.undecided.is_none()) {
        eprintln!(
            "note: some parts come from a release that did not count undecided runs. Search their seeds again to \
             find out how many there are."
        );
    }
    let mut total = UndecidedRuns::default();
    let mut counted_up_to = 0;
    for part in parts {
        let end = part.seeds.from.saturating_add(part.runs);
        let Some(undecided) = part.undecided.as_ref().filter(|it| !it.promises().is_empty()) else {
            continue;
        };
        if end <= counted_up_to {
            continue;
        }
        if part.seeds.from < counted_up_to {
            return Err(Failure::BadInput(format!(
                "two parts have the seeds {}..{counted_up_to}, so their undecided runs cannot be added up. Search \
                 ranges that do not overlap.",
                part.seeds.from
            )));
        }
        total.merge(undecided.clone());
        counted_up_to = end;
    }
    Ok(total)
}

/// Whether two searches with the same id also tried the same runs.
fn is_same_simulation(a: &SearchReport, b: &SearchReport) -> bool {
    let limits = |report: &SearchReport| {
        let coverage = &report.coverage;
        (coverage.promises.clone(), coverage.faults.clone(), coverage.duration, coverage.max_faults)
    };
    a.semantics.zip(b.semantics).is_none_or(|(a, b)| a == b) && limits(a) == limits(b)
}

/// Returns the ranges within `needed`, formatted as `A..B`, that none of the sorted `parts` has tried.
fn find_gaps(parts: &[SearchReport], needed: Range<u64>) -> Vec<String> {
    let tried = parts.iter().map(|part| (part.seeds.from, part.runs));
    let mut next_seed = needed.start;
    let mut gaps = Vec::new();
    // An empty part at the end of the range reveals a gap before it.
    for (from, runs) in tried.filter(|(from, _)| *from < needed.end).chain([(needed.end, 0)]) {
        if from > next_seed {
            gaps.push(format!("{next_seed}..{from}"));
        }
        next_seed = next_seed.max(from.saturating_add(runs));
    }
    gaps
}
