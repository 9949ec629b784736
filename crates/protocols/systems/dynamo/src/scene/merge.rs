//! The board that explains the latest merge: the writes that became siblings, and what a client made of them.

use netsplit_sim::history::Function;
use netsplit_sim::scene::{Board, Chip, Column, Fill, Header, Note, Row, Scene, Table, Tone};
use netsplit_sim::text;

use super::cart::{Cart, describe_stored, list};
use super::recent::Rewrite;
use crate::version::Version;
use netsplit_parts::names::{format_key, format_value};

/// Returns the client whose merge produced the cart, as long as every replica stores the result.
pub(super) fn latest<'a>(cart: &Cart<'a>) -> Option<(u32, &'a Rewrite)> {
    let [current] = &*cart.latest else { return None };
    let is_settled =
        cart.lost_items.is_empty() && cart.homes.iter().all(|node| cart.stored_on(*node) == cart.latest);
    rewrites(cart).find(|(_, rewrite)| {
        is_settled
            && rewrite.read.len() > 1
            && *rewrite.written == *current.items
            && rewrite.read.iter().all(|sibling| current.knows(&sibling.dot))
    })
}

fn rewrites<'a>(cart: &Cart<'a>) -> impl Iterator<Item = (u32, &'a Rewrite)> + use<'a> {
    let key = cart.key;
    let all = cart
        .servers
        .iter()
        .filter_map(|(node, server)| Some((*node as u32, server.recent.rewrite.as_deref()?)));
    all.filter(move |(_, rewrite)| rewrite.operation.key == key)
}

pub(super) fn add_board(scene: &mut Scene, cart: &Cart<'_>, (client, merge): (u32, &Rewrite)) {
    let columns = [text!("scene-dynamo-column-read"), text!("scene-dynamo-column-wrote")];
    let columns = columns.map(Header::new).map(Column::new).into();
    let mut table = Table::new(text!("scene-dynamo-merge-of", key = format_key(cart.key)), columns)
        .subtitle(text!("scene-dynamo-concurrent"));
    table.rows.extend(merge.read.iter().map(|sibling| sibling_row(cart, client, sibling)));
    let (id, note) = if cart.returned_items.is_empty() {
        ("current", Note::new(text!("scene-dynamo-merged"), Tone::Good))
    } else {
        let items = list(&cart.returned_items);
        ("item-back", Note::new(text!("scene-dynamo-merged-back", items = items), Tone::Bad))
    };
    let result = chip(&merge.written).id(id).tone(note.tone);
    let read = vec![merge.read.iter().map(sibling_chip).collect(), Vec::new()];
    let siblings = text!("scene-dynamo-got-siblings", count = merge.read.len());
    table.rows.push(Row::new(Header::node(client), read).note(siblings));
    table.rows.push(Row::new(Header::node(client), vec![Vec::new(), vec![result]]).note(note));
    scene.board = Some(Board::Versions(table));
    let legend = |sibling: &Version| {
        let node = sibling.dot.writer.node;
        let label = text!("scene-dynamo-legend-sibling", node = cart.context.name(node));
        Chip::new(label).hue(node + 1).fill(Fill::Tinted)
    };
    scene.legend = merge.read.iter().map(legend).collect();
    scene.legend.dedup();
}

/// Shows the write that created a sibling. Its client may have forgotten it by now.
fn sibling_row(cart: &Cart<'_>, merger: u32, sibling: &Version) -> Row {
    let written = vec![sibling_chip(sibling).id("merged-siblings")];
    let author = rewrites(cart).find(|(client, it)| *client != merger && *it.written == *sibling.items);
    let Some((client, rewrite)) = author else {
        return Row::new(Header::new(text!("scene-dynamo-earlier-write")), vec![Vec::new(), written]);
    };
    let item = format_value(rewrite.operation.value);
    let note = match rewrite.operation.function {
        Function::Add => text!("scene-dynamo-added", item = item),
        Function::Remove => text!("scene-dynamo-removed", item = item),
        _ => text!("scene-dynamo-merged"),
    };
    let read = rewrite.read.iter().map(|version| chip(&version.items)).collect();
    Row::new(Header::node(client), vec![read, written]).note(note)
}

fn sibling_chip(sibling: &Version) -> Chip {
    chip(&sibling.items).hue(sibling.dot.writer.node + 1)
}

fn chip(items: &[u64]) -> Chip {
    Chip::new(describe_stored(items)).fill(Fill::Tinted)
}
