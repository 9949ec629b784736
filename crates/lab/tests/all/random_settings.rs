//! Random settings for a system, which the fault matrix and the search's benchmark share.

use netsplit_parts::record::ServerCount;
use netsplit_protocols::registry::Algorithm;
use netsplit_sim::declare::{Kind, Param};
use netsplit_sim::draw;
use netsplit_sim::time::SECOND;
use serde_json::{Map, Value, json};

/// Returns random bits that depend only on the arguments.
pub(crate) fn bits(seed: u64, purpose: &str) -> u64 {
    draw::keyed(draw::mix(seed), draw::hash_bytes(purpose.as_bytes()))
}

/// Returns other values for some of an algorithm's parameters. It plants no bug.
pub(crate) fn params(algorithm: &Algorithm, seed: u64) -> Map<String, Value> {
    let params = algorithm.params.iter().filter(|param| param.id != "broken");
    params.filter_map(|param| Some((param.id.to_owned(), value(param, bits(seed, param.id))?))).collect()
}

/// Returns a document's `system`, with random parameters, number of nodes and restart time.
pub(crate) fn system(algorithm: &Algorithm, seed: u64) -> Value {
    let ServerCount { min, max, default } = algorithm.nodes;
    let nodes = min + draw::below(bits(seed, "nodes"), max.min(default + 2) - min + 1);
    let restart_time = ["0s", "0s", "2s"][draw::below(bits(seed, "restart"), 3) as usize];
    json!({
        "pattern": algorithm.pattern.id, "algorithm": algorithm.id,
        "params": params(algorithm, seed), "nodes": nodes, "restart_time": restart_time,
    })
}

/// Returns a random value for a setting, or `None` to keep its default. A number stays within a factor of
/// four of its default.
fn value(param: &Param, bits: u64) -> Option<Value> {
    let pick = |count: usize| draw::below(draw::mix(bits), count as u32) as usize;
    let factor = [0.25, 0.5, 2.0, 4.0][pick(4)];
    let scaled = |default: f64, min: f64, max: f64| (default * factor).clamp(min, max);
    match param.kind {
        Kind::Bool(default) if bits.is_multiple_of(3) => Some(json!(!default)),
        Kind::Choice(options) if bits.is_multiple_of(2) => Some(json!(options[pick(options.len())])),
        _ if !bits.is_multiple_of(4) => None,
        // A count that is off by default is switched on.
        Kind::Int { default: 0, max, .. } => Some(json!(max.min(1 + pick(3) as i64))),
        Kind::Int { default, min, max } => Some(json!(scaled(default as f64, min as f64, max as f64) as i64)),
        Kind::Real { default, min, max } => Some(json!(scaled(default, min, max))),
        Kind::Duration { default, min, max } => {
            let default = if default == 0 { SECOND } else { default };
            Some(json!(format!("{}ns", scaled(default as f64, min as f64, max as f64) as u64)))
        }
        _ => None,
    }
}
