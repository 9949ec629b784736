//! `netsplit merge`: parts of a sweep become what one run would have given.

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::PathBuf;

use clap::Args;
use netsplit_lab::sweep::{SeedResult, WRITE_OUTAGE};
use serde_json::Value;

use crate::part::{self, Head};
use crate::{Failure, sweep};

#[derive(Args)]
pub(crate) struct Arguments {
    /// Files that `netsplit sweep --out` wrote, in any order.
    #[arg(required = true, value_name = "PART")]
    parts: Vec<PathBuf>,
    /// The seeds that there have to be, B excluded: so that a part that is missing at either end is noticed, too.
    #[arg(long, value_name = "A..B", value_parser = sweep::range)]
    seeds: Option<Range<u64>>,
    /// Print one JSON object.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(arguments: &Arguments) -> Result<(), Failure> {
    let mut first: Option<Head> = None;
    let mut results: Vec<SeedResult> = Vec::new();
    for path in &arguments.parts {
        let wrong = |why: String| Failure::Input(format!("{}: {why}", path.display()));
        let (head, more) = part::read(path).map_err(wrong)?;
        let known = first.get_or_insert_with(|| head.clone());
        if head.scenario != known.scenario {
            let (fields, other) = (differing(&known.scenario, &head.scenario), arguments.parts[0].display());
            return Err(wrong(format!("of another scenario than {other}: {fields} differ")));
        }
        results.extend(more);
    }
    results.sort_by_key(|result| result.seed);
    let count = results.len();
    let mut differ = None;
    results.dedup_by(|again, one| {
        let same = again.seed == one.seed;
        if same {
            share_write_outage(again, one);
        }
        if same && again != one {
            differ.get_or_insert(one.seed);
        }
        same
    });
    if let Some(seed) = differ {
        return Err(Failure::Input(format!("the parts say two different things of seed {seed}")));
    }
    let missing = missing(&results, arguments.seeds.as_ref());
    if !missing.is_empty() {
        return Err(Failure::Input(format!("no part has the seeds {}", missing.join(", "))));
    }
    if count > results.len() {
        eprintln!(
            "{} seeds are in more than one part, with the same results: they count once",
            count - results.len()
        );
    }
    let expect = first.map(|head| head.scenario["expect"].clone()).unwrap_or_default();
    let expect: Vec<String> = serde_json::from_value(expect).unwrap_or_default();
    sweep::report(results, &expect, arguments.json)
}

/// Parts from earlier builds lack the write outage. That is no disagreement, so the result that has it completes the other.
fn share_write_outage(a: &mut SeedResult, b: &mut SeedResult) {
    let Some(outage) = a.values.get(WRITE_OUTAGE).or(b.values.get(WRITE_OUTAGE)).copied() else { return };
    for result in [a, b] {
        result.values.entry(WRITE_OUTAGE.to_owned()).or_insert(outage);
    }
}

/// The seeds between results (in order), and between them and the ends of what there has to be.
fn missing(results: &[SeedResult], all: Option<&Range<u64>>) -> Vec<String> {
    let mut next = all.map_or(results.first().map_or(0, |result| result.seed), |all| all.start);
    let mut missing = Vec::new();
    for seed in results.iter().map(|result| result.seed).chain(all.map(|all| all.end)) {
        if seed > next {
            missing.push(format!("{next}..{seed}"));
        }
        next = next.max(seed.saturating_add(1));
    }
    missing
}

/// The names of the fields in which two scenarios differ.
fn differing(one: &Value, other: &Value) -> String {
    let names = [one, other].into_iter().filter_map(Value::as_object).flat_map(|fields| fields.keys());
    let differing: BTreeSet<&str> =
        names.map(String::as_str).filter(|name| one.get(name) != other.get(name)).collect();
    differing.into_iter().collect::<Vec<_>>().join(", ")
}
