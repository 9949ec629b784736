//! The versions board: each server's clean and dirty versions of a few keys, which decide how CRAQ reads.

use netsplit_parts::names::{format_key, format_value};
use netsplit_sim::scene::{
    Board, Chip, Column, Counter, Fill, Flow, Header, Note, Row, Scene, Table, Tone, count,
};
use netsplit_sim::text;

use super::{Chain, HUE};
use crate::Server;

const KEYS: usize = 3;
const DIRTY_HUE: u32 = 3;

pub(super) fn draw(chain: &Chain<'_>, scene: &mut Scene) {
    let state = chain.servers.iter().find_map(|server| server.state.as_ref());
    let mut keys: Vec<u64> =
        state.iter().flat_map(|state| state.store.iter()).map(|(key, _)| key).take(KEYS).collect();
    if keys.is_empty() {
        keys.push(0);
    }
    let columns = keys.iter().map(|key| Column::new(Header::new(format_key(*key))));
    let mut table = Table::new(text!("scene-chain-versions"), columns.collect());
    for server in &chain.servers {
        let cells = keys.iter().map(|key| versions(server, *key)).collect();
        let header = Header::node(server.me.0).note(chain.role(server));
        table.rows.push(Row::new(header, cells).note(reads(server)));
        if is_asking(server)
            && let Some(tail) = chain.plan.members.last()
        {
            let query = Flow::new(server.me.0, tail.node.0).id("version-query").hue(DIRTY_HUE);
            scene.flows.push(query.label(text!("scene-chain-query")));
        }
    }
    scene.board = Some(Board::Versions(table));
    scene.legend = vec![
        Chip::new(text!("scene-chain-legend-clean")).hue(HUE),
        Chip::new(text!("scene-chain-legend-dirty")).hue(DIRTY_HUE).fill(Fill::Pending),
    ];
    let reads = chain.servers.iter().map(|server| *server.reads_answered).sum();
    let queries = chain.context.total(super::VERSION_QUERIES);
    scene.counters.push(Counter::count(text!("scene-chain-reads"), reads));
    scene.counters.push(Counter::count(text!("scene-chain-queries"), queries));
}

/// Returns a key's committed version, followed by the versions that the tail has not acknowledged.
fn versions(server: &Server, key: u64) -> Vec<Chip> {
    if server.state.is_none() {
        return Vec::new();
    }
    let clean = server.value(key, server.clean).map_or_else(|| text!("scene-chain-unset"), format_value);
    let writes =
        server.sent.iter().map(|sent| sent.update.request.operation).filter(|write| write.key == key);
    let dirty = writes.map(|write| {
        let chip = Chip::new(format_value(write.value)).id("dirty").detail(text!("scene-chain-dirty"));
        chip.hue(DIRTY_HUE).fill(Fill::Pending)
    });
    [Chip::new(clean).detail(text!("scene-chain-clean")).hue(HUE)].into_iter().chain(dirty).collect()
}

fn is_asking(server: &Server) -> bool {
    server.can_read && !server.is_tail() && !server.waiting_reads.is_empty()
}

fn reads(server: &Server) -> Note {
    if is_asking(server) {
        Note::new(text!("scene-chain-asks"), Tone::Waiting)
    } else {
        text!("scene-chain-answered", count = count(*server.reads_answered)).into()
    }
}
