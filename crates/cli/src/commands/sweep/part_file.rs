//! A part of a sweep as a file: JSON lines. The first says of what the part is, each other one is a seed's result, in
//! order. `docs/sweeps.md` describes it.

use std::collections::BTreeMap;
use std::fs::{self, File, OpenOptions};
use std::io::{self, BufRead, BufWriter, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};

use netsplit_lab::scenario::{Scenario, to_value};
use netsplit_lab::sweep::SeedResult;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use serde_json::value::RawValue;

use crate::{Failure, encoding};

/// The version of the form.
const FORM: u32 = 1;

/// The first line.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Head {
    /// The version of the form; it tells the file from others.
    netsplit_sweep: u32,
    /// The version of the program.
    netsplit: String,
    /// First seed.
    pub(crate) from: u64,
    /// The seed after the last.
    pub(crate) to: u64,
    /// What ran, with the semantics numbers and without a seed.
    pub(crate) scenario: Value,
}

impl Head {
    /// Of these seeds of a scenario that is bare but for its semantics numbers.
    pub(crate) fn new(scenario: &Scenario, seeds: Range<u64>) -> Self {
        let netsplit = env!("CARGO_PKG_VERSION").to_owned();
        Self {
            netsplit_sweep: FORM,
            netsplit,
            from: seeds.start,
            to: seeds.end,
            scenario: to_value(scenario),
        }
    }
}

/// A seed's line as it is read. Numbers are taken from their text: `serde_json` may miss the last bit of one.
#[derive(Deserialize)]
struct Line<'a> {
    seed: u64,
    trace_hash: String,
    events: u64,
    #[serde(borrow)]
    values: BTreeMap<String, &'a RawValue>,
    verdicts: BTreeMap<String, String>,
    against: Vec<String>,
}

impl Line<'_> {
    fn result(self) -> Option<SeedResult> {
        let value = |(name, text): (String, &RawValue)| {
            Some((name, text.get().parse().ok().filter(|value: &f64| value.is_finite())?))
        };
        Some(SeedResult {
            seed: self.seed,
            trace_hash: self.trace_hash,
            events: self.events,
            values: self.values.into_iter().map(value).collect::<Option<_>>()?,
            verdicts: self.verdicts,
            against: self.against,
        })
    }
}

/// A file that is there whole or not at all: it has another name until it is finished.
pub(crate) struct Unfinished {
    path: PathBuf,
    file: File,
    name: PathBuf,
    finished: bool,
}

impl Unfinished {
    /// Begins it, so that what cannot be written is known before there is anything to write.
    pub(crate) fn begin(name: &Path) -> Result<Self, Failure> {
        let trouble = |error: io::Error| Failure::Input(format!("{}: {error}", name.display()));
        let file = name.file_name().filter(|_| !name.is_dir());
        let file = file.ok_or_else(|| Failure::Input(format!("{}: this is a folder", name.display())))?;
        // Other machines may be writing the same part into the same folder.
        for number in 0_u32.. {
            let path = name.with_file_name(format!(".{}.{number}.unfinished", file.to_string_lossy()));
            match OpenOptions::new().write(true).create_new(true).open(&path) {
                Ok(file) => return Ok(Self { path, file, name: name.to_owned(), finished: false }),
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
                Err(error) => return Err(trouble(error)),
            }
        }
        Err(trouble(io::ErrorKind::AlreadyExists.into()))
    }

    /// Writes the part, and gives the file its name.
    pub(crate) fn finish(mut self, head: &Head, results: &[SeedResult]) -> Result<(), Failure> {
        let write = || -> io::Result<()> {
            let mut out = BufWriter::new(&self.file);
            serde_json::to_writer(&mut out, head)?;
            for result in results {
                out.write_all(b"\n")?;
                serde_json::to_writer(&mut out, result)?;
            }
            out.write_all(b"\n")?;
            out.flush()?;
            self.file.sync_all()?;
            fs::rename(&self.path, &self.name)
        };
        write().map_err(|error| Failure::Input(format!("{}: {error}", self.name.display())))?;
        self.finished = true;
        Ok(())
    }
}

impl Drop for Unfinished {
    fn drop(&mut self) {
        if !self.finished {
            let _ = fs::remove_file(&self.path);
        }
    }
}

/// Reads a part; why it is none, otherwise.
pub(crate) fn read(path: &Path) -> Result<(Head, Vec<SeedResult>), String> {
    let (_, input) = File::open(path).map_err(|error| error.to_string()).and_then(encoding::text)?;
    let mut lines = input.lines();
    let mut next = || lines.next().transpose().map_err(|error| encoding::trouble(&error));
    let first: Value = serde_json::from_str(&next()?.unwrap_or_default()).unwrap_or_default();
    let form = first
        .get("netsplit_sweep")
        .ok_or("this is no part of a sweep (`netsplit sweep --out` writes one)")?;
    if *form != FORM {
        return Err(format!("a part of form {form}; this netsplit reads form {FORM}"));
    }
    let head: Head = serde_json::from_value(first).map_err(|error| format!("line 1: {error}"))?;
    let version = env!("CARGO_PKG_VERSION");
    if head.netsplit != version {
        return Err(format!(
            "made by netsplit {}, and this is {version}: all has to be of one",
            head.netsplit
        ));
    }
    if head.from >= head.to {
        return Err(format!("line 1: no seed lies in {}..{}", head.from, head.to));
    }
    let mut results = Vec::new();
    for (number, seed) in (2..).zip(head.from..head.to) {
        let Some(line) = next()? else {
            return Err(format!("cut short: it ends before seed {seed} of {}..{}", head.from, head.to));
        };
        let read = serde_json::from_str(&line).map_err(|error| error.to_string());
        let result = read.and_then(|line: Line<'_>| line.result().ok_or("a number is too large".to_owned()));
        let result = result.map_err(|why| format!("line {number}: {why}"))?;
        if result.seed != seed {
            return Err(format!("line {number}: seed {} where {seed} belongs", result.seed));
        }
        results.push(result);
    }
    match next()? {
        Some(line) if !line.trim().is_empty() => {
            Err(format!("more lines than the seeds {}..{}", head.from, head.to))
        }
        _ => Ok((head, results)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_come_back_to_the_last_bit() {
        // serde_json's quick way misses some of these.
        let mut bits = 0x9e37_79b9_7f4a_7c15_u64;
        for _ in 0..20_000 {
            bits = bits.wrapping_mul(0x5851_f42d_4c95_7f2d).wrapping_add(0x1405_7b7e_f767_814f);
            let value = f64::from_bits(bits);
            let values = [("x".to_owned(), if value.is_finite() { value } else { -0.0 })].into();
            let (trace_hash, verdicts) = ("0".repeat(32), BTreeMap::new());
            let result =
                SeedResult { seed: 1, trace_hash, events: u64::MAX, values, verdicts, against: vec![] };
            let text = serde_json::to_string(&result).expect("it can be written");
            let back = serde_json::from_str(&text).ok().and_then(Line::result).expect("it can be read");
            assert_eq!(back.values["x"].to_bits(), result.values["x"].to_bits(), "{text}");
            assert_eq!(back, result);
        }
    }
}
