//! Random faults over random settings. The faults come from `chaos` entries, as in a user's document.

use netsplit_protocols::registry::Algorithm;
use netsplit_sim::declare::{Kind, Param};
use netsplit_sim::draw;
use netsplit_sim::fault::{FAULTS, Target};
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents;
use serde_json::{Map, Value, json};

use super::{Cell, default_document};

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
        let (least, most, usual) = algorithm.nodes;
        document["system"]["params"] = Value::Object(values.collect::<Map<_, _>>());
        document["system"]["nodes"] =
            json!(least + draw::below(bits("nodes"), most.min(usual + 2) - least + 1));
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

/// A random value of a setting, or nothing for its default. A number stays within a factor of four of its default.
fn value(param: &Param, bits: u64) -> Option<Value> {
    let pick = |count: usize| draw::below(draw::mix(bits), count as u32) as usize;
    let factor = [0.25, 0.5, 2.0, 4.0][pick(4)];
    let scaled = |usual: f64, least: f64, most: f64| (usual * factor).clamp(least, most);
    match param.kind {
        Kind::Bool(usual) if bits.is_multiple_of(3) => Some(json!(!usual)),
        Kind::Choice(options) if bits.is_multiple_of(2) => Some(json!(options[pick(options.len())].0)),
        _ if !bits.is_multiple_of(4) => None,
        // A count that is off by default is switched on.
        Kind::Int(0, _, most) => Some(json!(most.min(1 + pick(3) as i64))),
        Kind::Int(usual, least, most) => Some(json!(scaled(usual as f64, least as f64, most as f64) as i64)),
        Kind::Real(usual, least, most) => Some(json!(scaled(usual, least, most))),
        Kind::Duration(usual, least, most) => {
            let usual = if usual == 0 { SECOND } else { usual };
            Some(json!(format!("{}ns", scaled(usual as f64, least as f64, most as f64) as u64)))
        }
        _ => None,
    }
}
