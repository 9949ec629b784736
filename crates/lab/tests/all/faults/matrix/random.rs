//! Random faults over random settings. The faults come from `chaos` entries, as in a user's document.

use netsplit_protocols::registry::Algorithm;
use netsplit_sim::declare::{Kind, Param};
use netsplit_sim::draw;
use netsplit_sim::fault::{FAULTS, Target};
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents;
use serde_json::{Map, Value, json};

use super::{Cell, default_document, speed_up};

/// Cells per algorithm in the whole matrix.
const SEEDS: u64 = 200;

pub(super) fn cells(algorithm: &Algorithm) -> Vec<Cell> {
    let cell = |seed| Cell { name: format!("seed {seed:03}"), document: document(algorithm, seed) };
    let has_no_warning =
        |cell: &Cell| documents::open(&cell.document).diagnostics().setting_warnings().is_empty();
    (0..SEEDS).map(cell).filter(has_no_warning).collect()
}

fn document(algorithm: &Algorithm, seed: u64) -> Value {
    let bits = |purpose: &str| draw::keyed(draw::mix(seed), draw::hash_bytes(purpose.as_bytes()));
    let mut document = default_document(algorithm, seed);
    // Every fourth seed keeps the defaults.
    if !seed.is_multiple_of(4) {
        let params = algorithm.params.iter().filter(|param| param.id != "broken");
        let values = params.filter_map(|param| Some((param.id.to_owned(), value(param, bits(param.id))?)));
        let (min, max, default) = algorithm.nodes;
        document["system"]["params"] = Value::Object(values.collect::<Map<_, _>>());
        speed_up(&mut document["system"]);
        document["system"]["nodes"] = json!(min + draw::below(bits("nodes"), max.min(default + 2) - min + 1));
        document["system"]["restart_time"] =
            json!(["0s", "0s", "2s"][draw::below(bits("restart"), 3) as usize]);
    }
    // A lost disk excuses nearly every promise, so it would hide what the other faults break.
    let drawn = FAULTS.iter().filter(|fault| fault.target != Target::Message && fault.id != "disk_lost");
    // Each run has only some of the kinds, for the same reason.
    let kinds: Vec<&str> =
        drawn.map(|fault| fault.id).filter(|id| *id == "crash" || bits(id) % 4 == 0).collect();
    document["faults"] = json!([{
        "at": "2s", "for": "18s", "kind": "chaos", "kinds": kinds,
        "rate": 0.6, "max_at_once": 2, "each": "3s", "host": bits("host") % 2 == 0,
    }]);
    document
}

/// Returns a random value for a setting, or `None` to keep its default. A number stays within a factor of
/// four of its default.
fn value(param: &Param, bits: u64) -> Option<Value> {
    let pick = |count: usize| draw::below(draw::mix(bits), count as u32) as usize;
    let factor = [0.25, 0.5, 2.0, 4.0][pick(4)];
    let scaled = |default: f64, min: f64, max: f64| (default * factor).clamp(min, max);
    match param.kind {
        Kind::Bool(default) if bits.is_multiple_of(3) => Some(json!(!default)),
        Kind::Choice(options) if bits.is_multiple_of(2) => Some(json!(options[pick(options.len())].0)),
        _ if !bits.is_multiple_of(4) => None,
        // A count that is off by default is switched on.
        Kind::Int(0, _, max) => Some(json!(max.min(1 + pick(3) as i64))),
        Kind::Int(default, min, max) => Some(json!(scaled(default as f64, min as f64, max as f64) as i64)),
        Kind::Real(default, min, max) => Some(json!(scaled(default, min, max))),
        Kind::Duration(default, min, max) => {
            let default = if default == 0 { SECOND } else { default };
            Some(json!(format!("{}ns", scaled(default as f64, min as f64, max as f64) as u64)))
        }
        _ => None,
    }
}
