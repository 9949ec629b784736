//! The board with the versions that each leader stores, and the last one that it dropped.

use netsplit_parts::names::{format_key, format_value, is_name};
use netsplit_sim::scene::{
    Board, Chip, Column, Fill, Header, Note, Row, Scene, SceneContext, Table, Tone, time,
};
use netsplit_sim::small::Set;
use netsplit_sim::text;

use crate::Conflicts;
use crate::site::Site;
use crate::state::Change;

const MAX_KEYS: usize = 5;

/// Adds the board and its legend.
pub(super) fn add(scene: &mut Scene, sites: &[&Site], context: &SceneContext<'_>) {
    let keys = visible_keys(sites);
    let column = |key: &u64| Column::new(Header::new(format_key(*key)).id(format_key(*key)));
    let subtitle = match sites.first().map(|site| site.config.conflicts) {
        Some(Conflicts::Precedence) => text!("scene-multi-leader-precedence"),
        Some(Conflicts::Merge) => text!("scene-multi-leader-merge"),
        _ => text!("scene-multi-leader-last-writer"),
    };
    let mut table = Table::new(text!("scene-multi-leader-versions"), keys.iter().map(column).collect())
        .subtitle(subtitle);
    for (node, site) in (0..).zip(sites) {
        let cells = keys.iter().map(|key| cell(site, node, *key, keys.len() == 1, context));
        table.rows.push(Row::new(Header::node(node), cells.collect()).note(remark(site, sites, context)));
    }
    scene.board = Some(Board::Versions(table));
    let written_at = |node: u32| {
        Chip::new(text!("scene-multi-leader-written-at", node = context.name(node))).hue(node + 1)
    };
    scene.legend = (0..sites.len().min(3) as u32).map(written_at).collect();
    scene.legend.push(Chip::new(text!("scene-multi-leader-legend-dropped")).fill(Fill::Lost));
}

/// Returns the first few keys, starting with those that the user has named.
fn visible_keys(sites: &[&Site]) -> Vec<u64> {
    let mut all = Set::new();
    for site in sites {
        let keys = site.state.items.keys();
        all.extend(keys.clone().take(MAX_KEYS).chain(keys.rev().take(MAX_KEYS)).map(|key| (*key, ())));
    }
    let (named, numbered): (Vec<u64>, Vec<u64>) = all.keys().partition(|key| is_name(**key));
    named.into_iter().chain(numbered).take(MAX_KEYS).collect()
}

/// Returns the write that a site dropped last, if it was acknowledged, while it still serves the version that won.
pub(super) fn dropped(site: &Site) -> Option<Change> {
    let (loser, winner) = site.last_conflict.filter(|(loser, _)| !site.is_unacknowledged(loser))?;
    (site.state.visible_version(loser.key) == Some(&winner)).then_some(loser)
}

fn cell(site: &Site, node: u32, key: u64, names_key: bool, context: &SceneContext<'_>) -> Vec<Chip> {
    let chip = |change: &Change| {
        let detail = match site.config.conflicts {
            Conflicts::LastWriteWins => text!("scene-multi-leader-timestamp", time = time(change.time)),
            Conflicts::Precedence | Conflicts::Merge => {
                let vector: Vec<String> =
                    change.version_vector.iter().take(site.site_count as usize).map(u32::to_string).collect();
                format!("[{}]", vector.join(", "))
            }
        };
        let value = format_value(change.value);
        let label = if names_key { format!("{} = {value}", format_key(key)) } else { value };
        Chip::new(label).detail(detail).hue(change.site + 1)
    };
    let id = format!("held-{}", context.name(node));
    let loser = dropped(site).filter(|loser| loser.key == key);
    let versions = site.state.items.get(&key).into_iter().flatten().filter(|change| Some(**change) != loser);
    let mut chips: Vec<Chip> = versions.map(|change| chip(change).id(id.clone())).collect();
    if chips.is_empty() {
        chips.push(Chip::new(text!("scene-multi-leader-no-value")).fill(Fill::Missing).id(id));
    }
    chips.extend(loser.map(|loser| chip(&loser).fill(Fill::Lost).id("dropped")));
    chips
}

fn remark(site: &Site, sites: &[&Site], context: &SceneContext<'_>) -> Note {
    let has_siblings = || site.state.items.values().any(|versions| versions.len() > 1);
    match dropped(site) {
        Some(loser) => {
            Note::new(text!("scene-multi-leader-dropped", client = context.name(loser.client.0)), Tone::Bad)
        }
        None if site.config.conflicts == Conflicts::Merge && has_siblings() => {
            Note::new(text!("scene-multi-leader-siblings"), Tone::Warning)
        }
        None => super::state(site, sites),
    }
}
