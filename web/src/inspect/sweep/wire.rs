//! The text format of a sweep's batches and results. Each starts with the index of its variant of the scenario.

use netsplit_lab::batch::sweep::SeedResult;
use netsplit_lab::{Grade, StringId};

use super::model::SeedRange;
use crate::session::workers::job::{decode, encode};

/// Encodes a batch as its variant, its first seed and the seed after its last.
pub fn encode_batch(variant: usize, seeds: SeedRange) -> String {
    format!("{variant} {} {}", seeds.start, seeds.end)
}

/// Decodes the output of [`encode_batch`]. Returns `None` if the text is malformed.
pub fn decode_batch(text: &str) -> Option<(usize, SeedRange)> {
    let mut numbers = text.split(' ').map(|number| number.parse::<u64>().ok());
    Some((numbers.next()?? as usize, SeedRange { start: numbers.next()??, end: numbers.next()?? }))
}

/// Encodes a result as four JSON lists of strings: the run, its metrics, its verdicts and its violated properties.
/// Metrics are sent as their bits, so no precision is lost.
pub fn encode_result(variant: usize, result: &SeedResult) -> String {
    encode(&vec![
        vec![
            variant.to_string(),
            result.seed.to_string(),
            result.trace_hash.clone(),
            result.events.to_string(),
        ],
        result.values.iter().map(|(name, value)| format!("{name}={}", value.to_bits())).collect(),
        result.verdicts.iter().map(|(promise, grade)| format!("{promise}={}", Grade::id(*grade))).collect(),
        result.violated.clone(),
    ])
}

/// Decodes the output of [`encode_result`]. Returns `None` if the text is malformed.
pub fn decode_result(text: &str) -> Option<(usize, SeedResult)> {
    let [run, values, verdicts, violated]: [Vec<String>; 4] =
        decode::<Vec<Vec<String>>>(text)?.try_into().ok()?;
    let [variant, seed, trace_hash, events]: [String; 4] = run.try_into().ok()?;
    let (seed, events) = (seed.parse().ok()?, events.parse().ok()?);
    let mut result =
        SeedResult { seed, trace_hash, events, values: [].into(), verdicts: [].into(), violated };
    // An endpoint's name can contain "=".
    for item in values {
        let (name, bits) = item.rsplit_once('=')?;
        result.values.insert(name.to_owned(), f64::from_bits(bits.parse().ok()?));
    }
    for item in verdicts {
        let (promise, grade) = item.rsplit_once('=')?;
        result.verdicts.insert(promise.to_owned(), Grade::from_id(grade)?);
    }
    Some((variant.parse().ok()?, result))
}
