//! Random faults over random settings. The faults come from `chaos` entries, as in a user's document.

use netsplit_protocols::registry::Algorithm;
use netsplit_sim::fault::{FaultType, TargetKind};
use netsplit_testkit::documents;
use serde_json::{Value, json};

use super::{Cell, default_document, speed_up};
use crate::random_settings;

/// Cells per algorithm in the whole matrix.
const SEEDS: u64 = 200;

pub(super) fn cells(algorithm: &Algorithm) -> Vec<Cell> {
    let cell = |seed| Cell { name: format!("seed {seed:03}"), document: document(algorithm, seed) };
    let has_no_warning =
        |cell: &Cell| documents::open(&cell.document).diagnostics().setting_warnings().is_empty();
    (0..SEEDS).map(cell).filter(has_no_warning).collect()
}

fn document(algorithm: &Algorithm, seed: u64) -> Value {
    let bits = |purpose: &str| random_settings::bits(seed, purpose);
    let mut document = default_document(algorithm, seed);
    // Every fourth seed keeps the defaults.
    if !seed.is_multiple_of(4) {
        document["system"] = random_settings::system(algorithm, seed);
        speed_up(&mut document["system"]);
    }
    // A lost disk excuses nearly every promise, so it would hide what the other faults break.
    let drawn = FaultType::universal()
        .filter(|fault| fault.target() != TargetKind::Message && fault.id() != "disk_lost");
    // Each run has only some of the kinds, for the same reason.
    let kinds: Vec<&str> =
        drawn.map(FaultType::id).filter(|id| *id == "crash" || bits(id) % 4 == 0).collect();
    document["faults"] = json!([{
        "at": "2s", "for": "18s", "kind": "chaos", "kinds": kinds,
        "rate": 0.6, "max_at_once": 2, "each": "3s", "host": bits("host") % 2 == 0,
    }]);
    document
}
