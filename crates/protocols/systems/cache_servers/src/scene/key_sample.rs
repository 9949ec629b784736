//! The board that shows, for a sample of the keys, which server they hash to and whether it has them.
//!
//! It shows single keys because most placement schemes have no contiguous ranges.

use netsplit_parts::client::ClientConfig;
use netsplit_parts::names::format_key;
use netsplit_parts::placement::{Placement, Strategy};
use netsplit_sim::scene::{
    AxisTick, Board, Chip, Fill, Header, Marker, Scene, SceneContext, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::{draw, small, text};

use crate::{Library, Member, SharedConfig};

const VISIBLE_KEYS: u64 = 16;
/// The number of imagined reads from which the share of hits is estimated. A hot key gets its permille of them.
const TRIAL_READS: u64 = 1000;
/// The number of different server lists that get a row, when clients disagree.
const VISIBLE_LISTS: usize = 3;
/// The length of one key on the axis. It is even, so that a marker can point at the key's middle.
const KEY_WIDTH: u64 = 2;

fn cell(column: u64) -> Span {
    Span::bar(column * KEY_WIDTH, (column + 1) * KEY_WIDTH)
}

fn middle(column: u64) -> u64 {
    column * KEY_WIDTH + KEY_WIDTH / 2
}

fn first_server(placement: &Placement, key: u64) -> Option<u32> {
    placement.servers_of_key(key, 1).first().copied()
}

/// Chooses the keys to show, so that about as many of them are cached as of the keys that clients read. It prefers a hot
/// key and then the same few keys, so the choice rarely changes.
fn typical_keys(
    shared: &SharedConfig,
    clients: Option<&ClientConfig>,
    is_cached: &dyn Fn(u64) -> bool,
    context: &SceneContext<'_>,
) -> Vec<u64> {
    let mut keys: Vec<u64> = (0..shared.keys.min(VISIBLE_KEYS)).collect();
    let Some(clients) = clients else { return keys };
    let traffic = &context.core.traffic;
    let hot_key = |read: u64| (read < u64::from(traffic.hot_permille)).then_some(traffic.hot_key);
    let key_of = |read| hot_key(read).unwrap_or_else(|| clients.sample_key(draw::join(0, read)));
    let reads: Vec<u64> = (0..TRIAL_READS).map(key_of).collect();
    let hits = reads.iter().filter(|key| is_cached(**key)).count() as u64;
    keys.extend(reads);
    // The hot key, if there is one, sorts before all others.
    let rank = |key: &u64| match *key {
        key if hot_key(0) == Some(key) => 0,
        // The lowest keys would all be in the first range.
        key if shared.placement.keeps_order() => draw::join(1, key).max(1),
        key => key.saturating_add(1),
    };
    small::sort_by_key(&mut keys, rank);
    keys.dedup();

    let [mut hits_left, mut misses_left] =
        [hits, TRIAL_READS - hits].map(|reads| (reads * VISIBLE_KEYS).div_ceil(TRIAL_READS));
    let (mut chosen, spare): (Vec<u64>, Vec<u64>) = keys.into_iter().partition(|key| {
        let left = if is_cached(*key) { &mut hits_left } else { &mut misses_left };
        let has_room = *left > 0;
        *left = left.saturating_sub(1);
        has_room
    });
    chosen.extend(spare);
    chosen.truncate(VISIBLE_KEYS as usize);
    small::sort(&mut chosen);
    chosen
}

pub(super) fn add_board(
    scene: &mut Scene,
    nodes: &[(usize, &Member)],
    shared: &SharedConfig,
    clients: Option<&ClientConfig>,
    context: &SceneContext<'_>,
) {
    let lists = distinct_lists(nodes);
    let placement = lists.first().map_or(&shared.placement, |(_, library)| &library.placement);
    let is_cached = |key: u64| {
        let server = first_server(placement, key).filter(|server| context.is_up(*server));
        let mut caches = nodes.iter().filter_map(|(_, node)| node.cache());
        caches.any(|cache| Some(cache.me.0) == server && cache.items.contains_key(&key))
    };
    let keys = typical_keys(shared, clients, &is_cached, context);
    let columns = keys.len() as u64;
    let mut tracks = Tracks::new(text!("scene-cache-board"), 0, columns * KEY_WIDTH).subtitle(text!(
        "scene-cache-scheme",
        scheme = scheme(shared),
        visible = columns,
        total = count(shared.keys)
    ));
    tracks.ticks = (0..)
        .zip(&keys)
        .map(|(column, key)| AxisTick { position: middle(column), label: format_key(*key) })
        .collect();
    let initial: Vec<u32> = shared.initial_caches().collect();
    if lists.iter().all(|(_, library)| library.active_servers() != initial) {
        let header = Header::new(text!("scene-cache-before", count = initial.len()));
        tracks.rows.push(placement_row(header, &keys, &shared.placement, shared, context));
    }
    for (client, library) in &lists {
        let servers = library.active_servers().len();
        let label = match lists.len() {
            1 => text!("scene-cache-now", count = servers),
            _ => text!("scene-cache-list-of", client = context.name(*client), count = servers),
        };
        tracks.rows.push(placement_row(Header::new(label), &keys, &library.placement, shared, context));
    }
    tracks.rows.push(lookup_row(&keys, &is_cached, placement, shared));
    let traffic = &context.core.traffic;
    if traffic.hot_permille > 0
        && let Ok(column) = keys.binary_search(&traffic.hot_key)
    {
        let label = text!("scene-cache-hot-key", percent = traffic.hot_permille / 10);
        tracks.markers.push(Marker::pointer(middle(column as u64), label).id("hot-key").tone(Tone::Warning));
    }
    scene.board = Some(Board::KeySpace(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-cache-legend-same")).hue(1).fill(Fill::Tinted),
        Chip::new(text!("scene-cache-legend-moved")).hue(1),
        Chip::new(text!("scene-cache-legend-miss")).fill(Fill::Lost),
    ];
}

fn scheme(shared: &SharedConfig) -> &'static str {
    match shared.config.placement {
        Strategy::Ring => "ring",
        Strategy::Modulo => "modulo",
        Strategy::Rendezvous => "rendezvous",
        Strategy::Jump => "jump",
        Strategy::Slots => "slots",
        Strategy::Ranges => "ranges",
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

fn placement_row(
    header: Header,
    keys: &[u64],
    placement: &Placement,
    shared: &SharedConfig,
    context: &SceneContext<'_>,
) -> Track {
    let mut row = Track::new(header);
    for (column, &key) in (0..).zip(keys) {
        let Some(server) = first_server(placement, key) else { continue };
        let span = cell(column).label(context.name(server)).hue(server);
        let has_moved = first_server(&shared.placement, key) != Some(server);
        // `Track::push` would merge neighboring keys on the same server.
        row.spans.push(if has_moved { span.id("moved") } else { span.fill(Fill::Tinted) });
    }
    row
}

/// Shows whether a read of each key would be a hit or a miss.
fn lookup_row(
    keys: &[u64],
    is_cached: &dyn Fn(u64) -> bool,
    placement: &Placement,
    shared: &SharedConfig,
) -> Track {
    let mut row = Track::new(Header::new(text!("scene-cache-lookup")).id("lookup"));
    for (column, &key) in (0..).zip(keys) {
        row.spans.push(match is_cached(key) {
            true if first_server(placement, key) != first_server(&shared.placement, key) => {
                cell(column).label(text!("scene-cache-refilled")).fill(Fill::Tinted)
            }
            true => cell(column).label(text!("scene-cache-hit")).fill(Fill::Tinted),
            false => cell(column).label(text!("scene-cache-miss")).fill(Fill::Lost).id("misses"),
        });
    }
    row
}
