//! The board that shows, for the first few keys, which server they hash to and whether it has them.
//!
//! It shows single keys because most placement schemes have no contiguous ranges.

use netsplit_parts::names::format_key;
use netsplit_parts::placement::{Placement, Strategy};
use netsplit_sim::scene::{
    Board, Chip, Fill, Header, Marker, Scene, SceneContext, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::text;

use crate::{Library, Member, Plan, hash};

const VISIBLE_KEYS: u64 = 16;
/// The number of different server lists that get a row, when clients disagree.
const VISIBLE_LISTS: usize = 3;
/// The length of one key on the axis. It is even, so that a marker can point at the key's middle.
const KEY_WIDTH: u64 = 2;

fn cell(key: u64) -> Span {
    Span::bar(key * KEY_WIDTH, (key + 1) * KEY_WIDTH)
}

fn middle(key: u64) -> u64 {
    key * KEY_WIDTH + KEY_WIDTH / 2
}

fn first_server(placement: &Placement, key: u64) -> Option<u32> {
    placement.servers(hash(key), 1).first().copied()
}

pub(super) fn add_board(
    scene: &mut Scene,
    nodes: &[(usize, &Member)],
    plan: &Plan,
    context: &SceneContext<'_>,
) {
    let keys = plan.keys.min(VISIBLE_KEYS);
    let mut tracks = Tracks::new(text!("scene-cache-board"), 0, keys * KEY_WIDTH).subtitle(text!(
        "scene-cache-scheme",
        scheme = scheme(plan),
        visible = keys,
        total = count(plan.keys)
    ));
    tracks.ticks = (0..keys).map(|key| (middle(key), format_key(key))).collect();
    let lists = distinct_lists(nodes);
    let initial: Vec<u32> = plan.initial_caches().collect();
    if lists.iter().all(|(_, library)| library.active_servers() != initial) {
        let header = Header::new(text!("scene-cache-before", count = initial.len()));
        tracks.rows.push(placement_row(header, &plan.placing, plan, context));
    }
    for (client, library) in &lists {
        let servers = library.active_servers().len();
        let label = match lists.len() {
            1 => text!("scene-cache-now", count = servers),
            _ => text!("scene-cache-list-of", client = context.name(*client), count = servers),
        };
        tracks.rows.push(placement_row(Header::new(label), &library.placing, plan, context));
    }
    let placement = lists.first().map_or(&plan.placing, |(_, library)| &library.placing);
    tracks.rows.push(lookup_row(nodes, placement, plan, context));
    let traffic = &context.core.traffic;
    if traffic.hot_permille > 0 && traffic.hot_key < keys {
        let label = text!("scene-cache-hot-key", percent = traffic.hot_permille / 10);
        tracks
            .markers
            .push(Marker::pointer(middle(traffic.hot_key), label).id("hot-key").tone(Tone::Warning));
    }
    scene.board = Some(Board::KeySpace(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-cache-legend-same")).hue(1).fill(Fill::Tinted),
        Chip::new(text!("scene-cache-legend-moved")).hue(1),
        Chip::new(text!("scene-cache-legend-miss")).fill(Fill::Lost),
    ];
}

fn scheme(plan: &Plan) -> &'static str {
    match plan.config.placement {
        Strategy::Ring => "ring",
        Strategy::Modulo => "modulo",
        Strategy::Rendezvous => "rendezvous",
        Strategy::Jump => "jump",
    }
}

/// Returns the first client that uses each server list.
fn distinct_lists<'a>(nodes: &[(usize, &'a Member)]) -> Vec<(u32, &'a Library)> {
    let mut lists: Vec<(u32, &Library)> = Vec::new();
    for (client, library) in nodes.iter().filter_map(|(index, node)| Some((*index as u32, node.library()?))) {
        let servers = library.active_servers();
        if lists.len() < VISIBLE_LISTS && lists.iter().all(|(_, other)| other.active_servers() != servers) {
            lists.push((client, library));
        }
    }
    lists
}

fn placement_row(header: Header, placement: &Placement, plan: &Plan, context: &SceneContext<'_>) -> Track {
    let mut row = Track::new(header);
    for key in 0..plan.keys.min(VISIBLE_KEYS) {
        let Some(server) = first_server(placement, key) else { continue };
        let span = cell(key).label(context.name(server)).hue(server);
        let has_moved = first_server(&plan.placing, key) != Some(server);
        // `Track::push` would merge neighboring keys on the same server.
        row.spans.push(if has_moved { span.id("moved") } else { span.fill(Fill::Tinted) });
    }
    row
}

/// Shows whether a read of each key would be a hit or a miss.
fn lookup_row(
    nodes: &[(usize, &Member)],
    placement: &Placement,
    plan: &Plan,
    context: &SceneContext<'_>,
) -> Track {
    let mut row = Track::new(Header::new(text!("scene-cache-lookup")).id("lookup"));
    for key in 0..plan.keys.min(VISIBLE_KEYS) {
        let server = first_server(placement, key).filter(|server| context.is_up(*server));
        let cache =
            nodes.iter().filter_map(|(_, node)| node.cache()).find(|cache| Some(cache.me.0) == server);
        row.spans.push(match cache.is_some_and(|cache| cache.items.contains_key(&key)) {
            true if server != first_server(&plan.placing, key) => {
                cell(key).label(text!("scene-cache-refilled")).fill(Fill::Tinted)
            }
            true => cell(key).label(text!("scene-cache-hit")).fill(Fill::Tinted),
            false => cell(key).label(text!("scene-cache-miss")).fill(Fill::Lost).id("misses"),
        });
    }
    row
}
