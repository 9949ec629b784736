//! Reads and writes *part files*, which hold the results of a range of a sweep's seeds.
//!
//! A part file is in JSON Lines format. The first line is a [`Header`], and each further line is the result of one
//! seed, in ascending order. With `--vary`, the seeds repeat for each value. `docs/sweeps.md` describes the fields.

use std::collections::BTreeMap;
use std::io::{BufRead as _, Read as _};
use std::ops::Range;
use std::path::Path;

use netsplit_history::encoding;
use netsplit_lab::Grade;
use netsplit_lab::batch::sweep::SeedResult;
use netsplit_lab::catalog::redaction::{redact, shared_document};
use netsplit_lab::scenario::{Scenario, limits};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use serde_json::value::RawValue;

use super::Variation;
use crate::output_file::OutputFile;
use crate::{Failure, input};

const FORMAT_VERSION: u32 = 1;
/// The version of the rules that turn a run into metrics and verdicts. Raise it when they give another result for the
/// same trace, and list the affected metrics in [`REDEFINED_METRICS`].
pub(crate) const ANALYSIS_VERSION: u32 = 11;
/// The metrics and groups of metrics that each analysis version has redefined, separated by spaces.
const REDEFINED_METRICS: [(u32, &str); 5] = [
    (
        1,
        "latency_ms latency_from_intended_ms longest_write_outage_ms operations.unanswered lost_writes dropped",
    ),
    (
        7,
        "acknowledged asked committed container_restarts discarded dropped fenced impossible late_records \
         preempted redirects results results_again revision shadowed stale throttled watch_events",
    ),
    (8, "dropped lost_writes"),
    (9, "faults_without_leader keys_moved lost_writes modulo_share moved_share"),
    (10, "discarded dropped"),
];
/// The longest line of a part file, and the largest result of a search. Each can contain a whole scenario.
pub(crate) const MAX_RECORD_BYTES: usize = 4 * limits::DOCUMENT_BYTES;
const PROGRAM_VERSION: &str = env!("CARGO_PKG_VERSION");

/// The first line of a part file.
#[derive(Serialize, Deserialize)]
pub(crate) struct Header {
    /// The format version. The field's name also identifies the file as a part file.
    netsplit_sweep: u32,
    /// The version of the program that wrote the file.
    pub netsplit: String,
    /// The [`ANALYSIS_VERSION`] of the program that wrote the file.
    #[serde(default)]
    pub analysis: u32,
    /// The first seed.
    from: u64,
    /// One past the last seed.
    to: u64,
    /// The scenario, with the versions of the simulation's behavior (`semantics`) but without a seed.
    pub scenario: Value,
    /// The setting that the sweep varies. It has at least two values, so a release without this field finds extra lines
    /// and refuses the file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub vary: Option<Variation>,
}

impl Header {
    /// Creates a header. The caller must strip `scenario` of everything that can differ between parts of one sweep.
    pub(super) fn new(scenario: &Scenario, seeds: Range<u64>, vary: Option<Variation>) -> Self {
        Self {
            netsplit_sweep: FORMAT_VERSION,
            netsplit: PROGRAM_VERSION.to_owned(),
            analysis: ANALYSIS_VERSION,
            from: seeds.start,
            to: seeds.end,
            scenario: shared_document(scenario),
            vary,
        }
    }
}

/// Whether a metric may mean something else in the analysis version `newer` than in `older`. This holds for every
/// metric if `newer` is unknown to this program.
pub(crate) fn is_redefined(metric: &str, older: u32, newer: u32) -> bool {
    let group = metric.split_once('.').map_or(metric, |(group, _)| group);
    newer > ANALYSIS_VERSION
        || REDEFINED_METRICS
            .iter()
            .filter(|(version, _)| (older + 1..=newer).contains(version))
            .any(|(_, names)| names.split(' ').any(|name| name == metric || name == group))
}

pub(crate) fn write(
    file: OutputFile,
    header: &impl Serialize,
    results: &[impl Serialize],
) -> Result<(), Failure> {
    file.write_with(|writer| {
        writeln!(writer, "{}", serde_json::to_string(header)?)?;
        results.iter().try_for_each(|result| writeln!(writer, "{}", serde_json::to_string(result)?))
    })
}

/// Opens a text file in any supported encoding. Reading stops as soon as a line exceeds [`MAX_RECORD_BYTES`].
pub(crate) fn read_lines(path: &Path) -> Result<impl Iterator<Item = Result<String, String>>, String> {
    let text = input::open_file(path).and_then(encoding::decode).map_err(|error| error.to_string())?;
    let mut reader = text.into_reader();
    Ok(std::iter::from_fn(move || {
        let mut line = Vec::new();
        Some(match reader.by_ref().take(MAX_RECORD_BYTES as u64 + 1).read_until(b'\n', &mut line) {
            Ok(0) => return None,
            Ok(..=MAX_RECORD_BYTES) => Ok(String::from_utf8_lossy(line.trim_ascii_end()).into_owned()),
            Ok(_) => Err(format!("a line exceeds the size limit ({MAX_RECORD_BYTES} bytes)")),
            Err(error) => Err(error.to_string()),
        })
    }))
}

/// Reads a part file, and checks that it is complete. Any version of netsplit may have written it. Returns one
/// list of results for each value of the varied setting, or else a single list.
pub(crate) fn read(path: &Path) -> Result<(Header, Vec<Vec<SeedResult>>), String> {
    let mut lines = read_lines(path)?;
    let mut next_line = || lines.next().transpose();

    let header = parse_header(&next_line()?.unwrap_or_default())?;
    let Header { from, to, .. } = header;
    let mut results = vec![Vec::new(); header.vary.as_ref().map_or(1, |vary| vary.values.len())];
    let runs = (0..results.len()).flat_map(|variant| (from..to).map(move |seed| (variant, seed)));
    // The header is line 1.
    for (line_number, (variant, seed)) in (2..).zip(runs) {
        let line = next_line()?.ok_or_else(|| {
            format!("the file is truncated: it ends before seed {seed} of {from}..{to}. Run this part again.")
        })?;
        let result = parse_result(&line).map_err(|message| format!("line {line_number}: {message}"))?;
        if result.seed != seed {
            return Err(format!(
                "line {line_number}: expected seed {seed}, found seed {}. Run this part again.",
                result.seed
            ));
        }
        results[variant].push(result);
    }
    if next_line()?.is_some_and(|line| !line.trim().is_empty()) {
        return Err(format!(
            "the file has extra lines after the results for seeds {from}..{to}. Pass each part as a separate file."
        ));
    }
    Ok((header, results))
}

fn parse_header(line: &str) -> Result<Header, String> {
    // The format version is checked first, because another version may have different fields.
    let json: Value = serde_json::from_str(line).unwrap_or_default();
    let format_version = json
        .get("netsplit_sweep")
        .ok_or("not a part file. Create one with `netsplit sweep --out`, `netsplit review --out` or `netsplit find --json`.")?;
    if *format_version != FORMAT_VERSION {
        return Err(format!(
            "the file uses format version {format_version}, but this netsplit reads version {FORMAT_VERSION}. Run the merge with the version of netsplit that wrote the file."
        ));
    }
    let header: Header = serde_json::from_value(redact(json)).map_err(|error| format!("line 1: {error}"))?;
    if header.from >= header.to {
        return Err(format!("line 1: the seed range {}..{} is empty", header.from, header.to));
    }
    if let Some(vary) = &header.vary {
        vary.check_count().map_err(|error| format!("line 1: vary: {error}"))?;
    }
    Ok(header)
}

fn parse_result(line: &str) -> Result<SeedResult, String> {
    /// A [`SeedResult`] whose metrics are still text. `serde_json` can get the last bit of a float wrong, so they
    /// are parsed with the standard library instead.
    #[derive(Deserialize)]
    struct Line<'a> {
        seed: u64,
        trace_hash: String,
        events: u64,
        #[serde(borrow)]
        values: BTreeMap<String, &'a RawValue>,
        verdicts: BTreeMap<String, Grade>,
        /// The ids of the properties that the run violated.
        against: Vec<String>,
    }

    let Line { seed, trace_hash, events, values: raw_values, verdicts, against: violated } =
        serde_json::from_str(line).map_err(|error| error.to_string())?;
    let mut values = BTreeMap::new();
    for (metric, raw_value) in raw_values {
        let value = raw_value.get().parse().ok().filter(|value: &f64| value.is_finite());
        values.insert(metric, value.ok_or("a metric is not a finite number")?);
    }
    Ok(SeedResult { seed, trace_hash, events, values, verdicts, violated })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn metrics_round_trip_bit_for_bit() {
        // A linear congruential generator produces the bits. `serde_json` misparses some of these floats.
        let mut bits = 0x9e37_79b9_7f4a_7c15_u64;
        for _ in 0..20_000 {
            bits = bits.wrapping_mul(0x5851_f42d_4c95_7f2d).wrapping_add(0x1405_7b7e_f767_814f);
            let value = Some(f64::from_bits(bits)).filter(|value| value.is_finite()).unwrap_or(-0.0);
            let original = SeedResult {
                seed: 1,
                trace_hash: "0".repeat(32),
                events: u64::MAX,
                values: [("x".to_owned(), value)].into(),
                verdicts: BTreeMap::new(),
                violated: Vec::new(),
            };
            let line = serde_json::to_string(&original).expect("a result can be serialized");
            let parsed = parse_result(&line).expect("the line is valid");
            assert_eq!(parsed.values["x"].to_bits(), value.to_bits(), "{line}");
            assert_eq!(parsed, original);
        }
    }
}
