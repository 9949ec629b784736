//! The board with each site's items and death certificates.

use netsplit_parts::names::{format_key, format_value, is_name};
use netsplit_sim::scene::{
    Board, Chip, Column, Counter, Fill, Header, Note, Row, Scene, SceneContext, Table, Tone, time,
};
use netsplit_sim::small::Set;
use netsplit_sim::text;

use super::{REACHED_HUE, SPREADING_HUE, Sites};
use crate::message::Version;
use crate::site::Site;

const MAX_KEYS: usize = 5;
/// An item with a longer value is labeled with its key.
const MAX_VALUE_LENGTH: usize = 8;

/// The key and version of the latest deletion at any site.
type Deletion = Option<(u64, Version)>;

/// Adds the board and its legend. After a deletion, the labels and counters follow that deletion as well.
pub(super) fn add(scene: &mut Scene, sites: &Sites<'_>, context: &SceneContext<'_>) {
    let deletion =
        sites.iter().filter_map(|(_, site)| site.trail.deletion).max_by_key(|(_, version)| *version);
    let keys = visible_keys(sites, deletion);
    let columns = keys.iter().map(|key| Column::new(Header::new(format_key(*key))));
    let mut table = Table::new(text!("scene-epidemics-versions"), columns.collect());
    for ((node, site), label) in sites.iter().zip(&mut scene.labels) {
        let id = format!("held-{}", context.name(*node as u32));
        if let Some(state) = deletion_state(site, deletion) {
            label.state = state;
        }
        let cells = keys.iter().map(|key| vec![chip(site, *key, deletion).id(id.clone())]);
        table.rows.push(Row::new(Header::node(*node as u32), cells.collect()).note(label.state.clone()));
    }
    scene.board = Some(Board::Versions(table));
    scene.legend = vec![
        Chip::new(text!("scene-epidemics-legend-item")).hue(REACHED_HUE),
        Chip::new(text!("scene-epidemics-legend-certificate")).fill(Fill::Tinted),
        Chip::new(text!("scene-epidemics-legend-deleted")).fill(Fill::Tinted).tone(Tone::Bad),
    ];
    if deletion.is_some() {
        let informed = sites.iter().filter(|(_, site)| site.trail.deletion == deletion).count();
        let holders = sites.iter().filter(|(_, site)| holds_deleted(site, deletion)).count();
        scene.counters = vec![
            Counter::part(text!("scene-epidemics-saw-deletion"), informed as u64, sites.len() as u64),
            Counter::problem(text!("scene-epidemics-holders"), holders as u64, Tone::Bad),
        ];
    }
}

/// Returns the first few keys, starting with those that the user has named. A deleted key keeps its column.
fn visible_keys(sites: &Sites<'_>, deletion: Deletion) -> Vec<u64> {
    let mut all: Set<u64> = deletion.iter().map(|(key, _)| (*key, ())).collect();
    for (_, site) in sites {
        let keys = site.items.keys();
        all.extend(keys.clone().take(MAX_KEYS).chain(keys.rev().take(MAX_KEYS)).map(|key| (*key, ())));
    }
    let (named, numbered): (Vec<u64>, Vec<u64>) = all.keys().partition(|key| is_name(**key));
    named.into_iter().chain(numbered).take(MAX_KEYS).collect()
}

/// Returns whether a site stores a value that the deletion should have removed.
fn holds_deleted(site: &Site, deletion: Deletion) -> bool {
    deletion.is_some_and(|(key, version)| {
        site.items
            .get(&key)
            .is_some_and(|item| item.versioned.value.is_some() && item.versioned.version < version)
    })
}

/// Describes how the deletion has affected a site, unless the key has been written again.
fn deletion_state(site: &Site, deletion: Deletion) -> Option<Note> {
    let (key, _) = deletion?;
    let has_value = site.items.get(&key).is_some_and(|item| item.versioned.value.is_some());
    match (holds_deleted(site, deletion), site.trail.deletion == deletion) {
        (true, true) => Some(Note::new(text!("scene-epidemics-resurrected"), Tone::Bad)),
        (true, false) => Some(Note::new(text!("scene-epidemics-missed-deletion"), Tone::Warning)),
        (false, true) if !has_value => Some(text!("scene-epidemics-deleted", key = format_key(key)).into()),
        (false, _) => None,
    }
}

fn chip(site: &Site, key: u64, deletion: Deletion) -> Chip {
    let Some(item) = site.items.get(&key) else {
        return Chip::new(text!("scene-epidemics-nothing")).fill(Fill::Missing);
    };
    let is_deleted = deletion.is_some_and(|(deleted, _)| deleted == key) && holds_deleted(site, deletion);
    let stored = |value: u64| {
        let text = Some(format_value(value)).filter(|text| text.len() <= MAX_VALUE_LENGTH);
        Chip::new(text.unwrap_or_else(|| format_key(key)))
    };
    let chip = match item.versioned.value.map(stored) {
        None if item.dormant => Chip::new(text!("scene-epidemics-dormant")).fill(Fill::Faded),
        None => Chip::new(text!("scene-epidemics-certificate")).fill(Fill::Tinted),
        Some(chip) if is_deleted => chip.fill(Fill::Tinted).tone(Tone::Bad),
        Some(chip) => chip.hue(if item.hot.is_some() { SPREADING_HUE } else { REACHED_HUE }),
    };
    chip.detail(text!("scene-epidemics-timestamp", time = time(item.versioned.version.time)))
}
