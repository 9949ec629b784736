//! Reads the systems' tables of directives on first use. The page downloads them with the validator.

use std::sync::OnceLock;

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::registry;
use netsplit_protocols::systems::DIRECTIVES;
use netsplit_scenario::directives::Directives;

/// Returns the table of the system that has this algorithm.
pub(super) fn of_algorithm(id: &str) -> Option<&'static Directives> {
    on_demand!(part::VALIDATOR, find(id))
}

fn find(algorithm: &str) -> Option<&'static Directives> {
    static TABLES: [OnceLock<Directives>; DIRECTIVES.len()] = [const { OnceLock::new() }; DIRECTIVES.len()];
    let folder = registry::index().find(|entry| entry.id == algorithm)?.folder();
    let (file, table) = DIRECTIVES.iter().zip(&TABLES).find(|(file, _)| file.folder == folder)?;
    Some(table.get_or_init(|| Directives::parse(file.text).expect("the systems' tests read their tables")))
}
