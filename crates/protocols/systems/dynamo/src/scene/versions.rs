//! The versions board: what the nodes of one cart's preference list store for it.

use netsplit_sim::scene::{Board, Chip, Column, Fill, Header, Note, Row, Scene, Table, Tone, duration};
use netsplit_sim::text;

use super::cart::{Cart, describe_stored, list};
use crate::params::Versioning;
use crate::server::Server;
use crate::version::{Version, format_clock};
use netsplit_parts::followed_key::{RequestKind, TrackedRequest};
use netsplit_parts::names::format_key;

/// The number of nodes after the first N that get a row even while they hold nothing.
const STAND_IN_ROWS: usize = 1;

pub(super) fn add_board(scene: &mut Scene, cart: &Cart<'_>) {
    let subtitle = match cart.config.versioning {
        Versioning::Timestamps => text!("scene-dynamo-with-timestamps"),
        _ if !cart.context.is_story => text!("scene-dynamo-with-items"),
        Versioning::DottedVersionVectors => text!("scene-dynamo-with-dots"),
        Versioning::VectorClocks => text!("scene-dynamo-with-clocks"),
    };
    let columns = vec![Column::new(Header::new(text!("scene-dynamo-stored")))];
    let mut table = Table::new(text!("scene-dynamo-versions-of", key = format_key(cart.key)), columns);
    let nodes = visible_nodes(cart);
    table.rows.extend(nodes.iter().map(|(node, server)| row(cart, *node, server)));
    let mut add_column = |header: Header, chip: &dyn Fn(&Server) -> Option<Chip>| {
        table.columns.push(Column::new(header));
        for (row, (_, server)) in table.rows.iter_mut().zip(&nodes) {
            row.cells.push(Vec::from_iter(chip(server)));
        }
    };
    if !cart.lost_items.is_empty() {
        add_column(Header::new(text!("scene-dynamo-overwritten")), &|server| overwritten(cart, server));
    }
    // Without hints, anti-entropy is what brings a replica up to date.
    if cart.config.anti_entropy && !cart.config.hinted_handoff {
        let header = Header::new(text!("scene-dynamo-merkle-root")).id("merkle-root");
        add_column(header, &|server| merkle_root(cart, server));
    }
    // The stories are about the versions, which need all of the space.
    if !cart.context.is_story {
        let request = cart.request.as_ref();
        let name = match request.map(|request| request.kind) {
            Some(RequestKind::Read(_)) => text!("scene-dynamo-read-quorum"),
            Some(RequestKind::Write(_)) => text!("scene-dynamo-write-quorum"),
            _ => text!("scene-dynamo-quorum"),
        };
        table.sections = vec![
            cart.followed.ring_walk(&cart.ring.owners, cart.partition as usize, |node| node + 1),
            TrackedRequest::quorum_section(request, name, cart.homes.len(), cart.context),
        ];
    }
    scene.board = Some(Board::Versions(table.subtitle(subtitle)));
    let hue = cart.latest.first().map_or(1, |version| version.dot.writer.node + 1);
    scene.legend = vec![
        Chip::new(text!("scene-dynamo-legend-version")).hue(hue).fill(Fill::Tinted),
        Chip::new(text!("scene-dynamo-legend-stale")).fill(Fill::Tinted),
        Chip::new(text!("scene-dynamo-legend-hint")).hue(hue).fill(Fill::Pending),
        Chip::new(text!("scene-dynamo-overwritten")).fill(Fill::Lost),
    ];
}

/// Returns the head of the preference list, and any later nodes that hold the cart.
fn visible_nodes<'a>(cart: &Cart<'a>) -> Vec<(u32, &'a Server)> {
    let always = cart.homes.len() + if cart.config.hinted_handoff { STAND_IN_ROWS } else { 0 };
    let nodes = cart.ring.list(cart.partition).iter().filter_map(|node| Some((*node, cart.server(*node)?)));
    let visible = nodes
        .enumerate()
        .filter(|(rank, (_, server))| *rank < always || !server.local_versions(cart.key).is_empty());
    visible.map(|(_, node)| node).collect()
}

fn row(cart: &Cart<'_>, node: u32, server: &Server) -> Row {
    let stored = cart.stored_on(node);
    let mut chips: Vec<Chip> =
        stored.iter().map(|version| stored_chip(cart, version, stored.len())).collect();
    for (_, versions) in cart.hints_on(server) {
        chips.extend(versions.iter().map(|version| chip(cart, version).id("hint").fill(Fill::Pending)));
    }
    let header = Header::node(node).id(format!("cart-{}", cart.context.name(node)));
    Row::new(header, vec![chips]).note(note(cart, node, server))
}

fn note(cart: &Cart<'_>, node: u32, server: &Server) -> Note {
    let stored = cart.stored_on(node);
    let request = cart.request.as_ref().filter(|_| !cart.context.is_story);
    let request_note = |is_current: bool| request?.replica_note(node, is_current, cart.context);
    if let Some((home, _)) = cart.hints_on(server).next() {
        Note::new(text!("scene-dynamo-hint-for", node = cart.context.name(home)), Tone::Waiting)
    } else if !cart.homes.contains(&node) {
        text!("scene-dynamo-next-in-line").into()
    } else if stored.len() > 1 {
        Note::new(text!("scene-dynamo-siblings", count = stored.len()), Tone::Warning)
    } else if !cart.returned_items.is_empty() {
        Note::new(text!("scene-dynamo-item-back", items = list(&cart.returned_items)), Tone::Bad)
    } else if !cart.lost_items.is_empty() {
        Note::new(text!("scene-dynamo-item-lost", items = list(&cart.lost_items)), Tone::Bad)
    } else if stored == cart.latest {
        let repair = cart.repair_of(server).map(|repair| Note::new(repair.kind.name(), Tone::Good));
        repair.or_else(|| request_note(true)).unwrap_or_default()
    } else if stored.first().is_some_and(|version| !is_stale(cart, version)) {
        Note::new(text!("scene-dynamo-diverged"), Tone::Warning)
    } else {
        request_note(false).unwrap_or_else(|| Note::new(text!("scene-dynamo-stale"), Tone::Warning))
    }
}

/// Returns whether a version is superseded. One that loses by timestamp although it has items of its own is a
/// conflict instead.
fn is_stale(cart: &Cart<'_>, version: &Version) -> bool {
    let survives = |item: &u64| cart.latest.iter().any(|latest| latest.items.contains(item));
    !cart.latest.contains(version)
        && (cart.config.versioning != Versioning::Timestamps || version.items.iter().all(survives))
}

fn stored_chip(cart: &Cart<'_>, version: &Version, siblings: usize) -> Chip {
    let chip = chip(cart, version);
    if is_stale(cart, version) {
        chip.id("stale").hue(0)
    } else if siblings > 1 {
        chip.id("siblings")
    } else if cart.returned_items.is_empty() {
        chip.id("current")
    } else {
        chip.id("item-back")
    }
}

/// Returns the version with which a node threw away a lost item.
fn overwritten(cart: &Cart<'_>, server: &Server) -> Option<Chip> {
    let (key, version) = server.recent.dropped.as_ref()?;
    let has_lost_item = *key == cart.key && cart.lost_items.iter().any(|item| version.items.contains(item));
    has_lost_item.then(|| chip(cart, version).id("overwritten").fill(Fill::Lost))
}

fn merkle_root(cart: &Cart<'_>, server: &Server) -> Option<Chip> {
    let tone = if cart.stored_on(server.me.0) == cart.latest { Tone::Good } else { Tone::Warning };
    cart.homes.contains(&server.me.0).then(|| {
        let hash = server.merkle_root(cart.partition);
        Chip::new(format!("#{:04x}", hash >> 48)).id("merkle-root").fill(Fill::Tinted).tone(tone)
    })
}

/// Creates a version's chip, in the color of the node that coordinated it.
fn chip(cart: &Cart<'_>, version: &Version) -> Chip {
    let detail = match cart.config.versioning {
        Versioning::Timestamps => text!("scene-dynamo-timestamp", time = duration(version.dot.time)),
        // Only the stories explain the clocks. The inspector has them too.
        _ if !cart.context.is_story => String::new(),
        Versioning::DottedVersionVectors | Versioning::VectorClocks => format!("[{}]", format_clock(version)),
    };
    Chip::new(describe_stored(&version.items))
        .detail(detail)
        .hue(version.dot.writer.node + 1)
        .fill(Fill::Tinted)
}
