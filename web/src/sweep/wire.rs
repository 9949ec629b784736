//! The text format in which a worker sends a seed's result to the page.

use std::collections::BTreeMap;

use netsplit_lab::sweep::SeedResult;

/// A result as a line. Numbers travel bit by bit.
pub fn encode_result(result: &SeedResult) -> String {
    let values: Vec<String> =
        result.values.iter().map(|(name, value)| format!("{name}={}", value.to_bits())).collect();
    let verdicts: Vec<String> =
        result.verdicts.iter().map(|(promise, grade)| format!("{promise}={grade}")).collect();
    format!(
        "{}\t{}\t{}\t{}\t{}\t{}",
        result.seed,
        result.trace_hash,
        result.events,
        values.join(","),
        verdicts.join(","),
        result.against.join(",")
    )
}

/// What such a line says; nothing where it is none.
pub fn decode_result(line: &str) -> Option<SeedResult> {
    let mut parts = line.split('\t');
    let seed = parts.next()?.parse().ok()?;
    let trace_hash = parts.next()?.to_owned();
    let events = parts.next()?.parse().ok()?;
    let list = |text: &str| -> Vec<String> {
        text.split(',').filter(|item| !item.is_empty()).map(str::to_owned).collect()
    };
    let mut values = BTreeMap::new();
    for item in list(parts.next()?) {
        let (name, bits) = item.split_once('=')?;
        values.insert(name.to_owned(), f64::from_bits(bits.parse().ok()?));
    }
    let mut verdicts = BTreeMap::new();
    for item in list(parts.next()?) {
        let (promise, grade) = item.split_once('=')?;
        verdicts.insert(promise.to_owned(), grade.to_owned());
    }
    Some(SeedResult { seed, trace_hash, events, values, verdicts, against: list(parts.next()?) })
}
