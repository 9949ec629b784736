//! Every system against faults, with no bug planted. No promise may be graded "broken", and once the faults have healed the
//! system must serve again or name an operator's action that makes it serve again.
//!
//! The ordinary check runs a fixed sample of each matrix, and `cargo xtask soak` runs all of it. These variables choose:
//!
//! | variable | meaning |
//! | --- | --- |
//! | `NETSPLIT_SYSTEM` | algorithm ids or folders, separated by commas; by default all |
//! | `NETSPLIT_CELLS` | cells per algorithm and matrix, or `all` |
//! | `NETSPLIT_ONLY` | only the cells whose name contains this text |
//!
//! A failure prints its scenario, which `netsplit run` accepts.

mod random;
mod recovery;
mod single;
mod twins;

use std::sync::Mutex;
use std::{env, panic};

use netsplit_protocols::registry::{self, Algorithm};
use netsplit_sim::draw;
use netsplit_testkit::{for_each_in_parallel, sample_size};
use serde_json::{Value, json};

/// One run of a matrix.
struct Cell {
    name: String,
    document: Value,
}

/// A system on its default settings, with the default workload of a document.
fn default_document(algorithm: &Algorithm, seed: u64) -> Value {
    let mut system = json!({"pattern": algorithm.pattern.id, "algorithm": algorithm.id});
    speed_up(&mut system);
    json!({"version": 1, "seed": seed, "duration": format!("{}s", recovery::RUN_SECONDS), "system": system})
}

/// Makes a slow system take a step every second, so that faults of a few seconds matter to it.
fn speed_up(system: &mut Value) {
    let algorithm = registry::algorithms().find(|algorithm| system["algorithm"] == algorithm.id);
    let capabilities = algorithm.map(|algorithm| registry::capabilities(algorithm.pattern.id, algorithm.id));
    if let Some(param) = capabilities.and_then(|capabilities| capabilities.step_interval_param) {
        system["params"][param] = json!("1s");
    }
}

fn is_chosen(algorithm: &Algorithm) -> bool {
    let folder = registry::folder(algorithm.pattern.id, algorithm.id);
    let names = |list: String| list.split(',').any(|name| name == algorithm.id || Some(name) == folder);
    env::var("NETSPLIT_SYSTEM").map_or(true, names)
}

/// A fixed sample of the cells. It depends on their names only, so a new cell displaces at most one other.
fn sample(algorithm: &Algorithm, mut cells: Vec<Cell>, default_size: u64) -> Vec<Cell> {
    let size = match env::var("NETSPLIT_CELLS").as_deref() {
        Ok("all") => usize::MAX,
        Ok(number) => number.parse().expect("NETSPLIT_CELLS is a number or `all`"),
        Err(_) => sample_size(default_size) as usize,
    };
    let only = env::var("NETSPLIT_ONLY").unwrap_or_default();
    cells.retain(|cell| cell.name.contains(&only));
    cells.sort_by_cached_key(|cell| draw::hash_bytes(format!("{} {}", algorithm.id, cell.name).as_bytes()));
    cells.truncate(size);
    cells
}

/// Checks a sample of each algorithm's cells, and reports all that fail.
fn check(cells: fn(&Algorithm) -> Vec<Cell>, default_size: u64) {
    let algorithms = registry::algorithms().filter(|algorithm| is_chosen(algorithm));
    let failures = Mutex::new(Vec::new());
    let check_one = |algorithm: &Algorithm| {
        let cells = sample(algorithm, cells(algorithm), default_size);
        for cell in &cells {
            let result = panic::catch_unwind(|| recovery::check(&cell.document));
            if let Err(reason) = result.unwrap_or_else(|_| Err("the run panicked".to_owned())) {
                let failure = format!("{} [{}]: {reason}\n    {}", algorithm.id, cell.name, cell.document);
                failures.lock().unwrap().push(failure);
            }
        }
        println!("{}: {} cells", algorithm.id, cells.len());
    };
    for_each_in_parallel(algorithms, check_one);
    let mut failures = failures.into_inner().unwrap();
    failures.sort();
    assert!(failures.is_empty(), "{} cells failed:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn every_kind_of_node_survives_every_kind_of_fault() {
    check(single::cells, 24);
}

#[test]
fn random_settings_survive_random_faults() {
    check(random::cells, 6);
}

#[test]
fn byzantine_servers_are_tolerated_or_excuse_the_violation() {
    check(twins::cells, 4);
}
