//! Checks Cassandra's invariants with a global view of all nodes.

use std::collections::VecDeque;

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::cells::{Cell, Hint};
use super::server::{RequestState, Server};
use super::write::format_cell;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// A row's newest acknowledged write, and the newest cell that a read has returned.
type NewestCells = [Option<Cell>; 2];
const WRITTEN: usize = 0;
const READ: usize = 1;

/// Tracks the operations that coordinators begin and complete.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The newest cells, by key.
    newest: Map<u64, NewestCells>,
    /// A snapshot of `newest` at the start of each operation, by coordinator and operation id.
    newest_at_start: Map<(u32, u64), NewestCells>,
    /// The id of each coordinator's latest operation. An event that the coordinator ignores, such as a lost
    /// connection, leaves `Server::started` in place, and must not count as another start.
    last_started: Map<u32, u64>,
    /// The newest tombstone that a coordinator has sent out, by key. It may have taken effect without an acknowledgment.
    tombstones: Map<u64, Cell>,
    /// Whether each invariant has been reported: those in [`READ_INVARIANTS`], [`HINTS_GO`] and [`TRANSACTIONS_RISE`].
    reported: [bool; 4],
    /// The violations of the latest event that have not been returned yet.
    pending: VecDeque<Violation>,
}

/// The invariant and the violation message for each element of [`NewestCells`].
const READ_INVARIANTS: [(&str, &str); 2] =
    [("reads_meet_writes", "cassandra-breach-missed"), ("reads_go_on", "cassandra-breach-back")];

const HINTS_GO: usize = 2;
const TRANSACTIONS_RISE: usize = 3;

impl Watch {
    /// Remembers the newest cells of a row at the start of an operation on it.
    fn record_start(&mut self, node_id: NodeId, server: &Server) {
        if let Some((id, key)) = server.started
            && self.last_started.get(&node_id.0) != Some(&id)
        {
            self.last_started.insert(node_id.0, id);
            let newest = self.newest.get(&key).copied().unwrap_or_default();
            self.newest_at_start.insert((node_id.0, id), newest);
            if let Some(RequestState::Write(write)) =
                server.in_flight.get(&id).map(|in_flight| &in_flight.state)
                && write.cell.deleted
            {
                self.record_tombstone(key, write.cell);
            }
            if self.newest_at_start.len() > 1_024 {
                // Drop the snapshots of operations that never completed.
                self.newest_at_start
                    .retain(|(node, id), _| *node != node_id.0 || server.in_flight.contains_key(id));
            }
        }
    }

    /// Queues a violation if the completed read returned something older than one of the cells in `before`.
    fn check_read(&mut self, node_id: NodeId, server: &Server, before: NewestCells) {
        let Some(completed) = server.completed else { return };
        // A missing row is equivalent to a tombstone, and an expired tombstone no longer constrains reads.
        let is_irrelevant =
            |newest: Cell| newest.deleted && (completed.cell.is_none() || newest.time < server.gc_before);
        let tombstone =
            self.tombstones.get(&completed.key).copied().filter(|tombstone| is_irrelevant(*tombstone));
        let is_stale = |newest: Cell| {
            completed.cell < Some(newest) && !is_irrelevant(newest) && tombstone < Some(newest)
        };
        for (index, (invariant, id)) in READ_INVARIANTS.into_iter().enumerate() {
            let Some(newest) = before[index].filter(|newest| is_stale(*newest) && !self.reported[index])
            else {
                continue;
            };
            self.reported[index] = true;
            let read_value = completed.cell.map_or_else(|| "nothing".to_owned(), |cell| format_cell(&cell));
            let text = Text::new(id).with("node", node_id).with("key", names::format_key(completed.key));
            self.pending.push_back(Violation::new(
                invariant,
                &[node_id.index()],
                text.with("seen", read_value).with("known", format_cell(&newest)),
            ));
        }
    }

    fn record_tombstone(&mut self, key: u64, tombstone: Cell) {
        let newest = self.tombstones.get_or_insert_with(key, Cell::default);
        *newest = tombstone.max(*newest);
    }
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Checks four invariants. "Older" means a lower timestamp, regardless of real time.
    ///
    /// - `hints_go`: hint replay sends hints to every target that is up.
    /// - `transactions_rise`: if all operations are transactions, each is newer than all that completed
    ///   before it began.
    /// - `reads_meet_writes`: a read returns nothing older than a write that was acknowledged before it
    ///   began.
    /// - `reads_go_on`: a read returns nothing older than an earlier read did.
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let server = nodes.get(node_id.index())?.server()?;
        if server.has_replayed_hints && !self.reported[HINTS_GO] {
            let has_unsent_hints = |(node, hints): &(&u32, &Map<u64, Hint>)| {
                !hints.is_empty() && server.is_up(NodeId(**node)) && !server.hint_pages.contains_key(node)
            };
            if let Some(node) =
                server.store.hints.iter().find(has_unsent_hints).map(|(node, _)| NodeId(*node))
            {
                self.reported[HINTS_GO] = true;
                let text = Text::new("cassandra-breach-hints").with("node", node_id).with("other", node);
                return Some(Violation::new("hints_go", &[node_id.index(), node.index()], text));
            }
        }
        self.record_start(node_id, server);
        // A transaction's tombstone gets its timestamp from the ballot that succeeds, so it is not known at the start.
        if let Some((key, tombstone)) = server.committed_delete {
            self.record_tombstone(key, tombstone);
        }
        let completed = server.completed?;
        let before = self.newest_at_start.remove(&(node_id.0, completed.id))?;
        let newest = self.newest.get_or_insert_with(completed.key, NewestCells::default);
        let index = if completed.is_write { WRITTEN } else { READ };
        newest[index] = newest[index].max(completed.cell);
        if completed.is_write {
            let is_out_of_order = server.config.lwt && completed.cell <= before[WRITTEN].max(before[READ]);
            if !is_out_of_order || self.reported[TRANSACTIONS_RISE] {
                return None;
            }
            self.reported[TRANSACTIONS_RISE] = true;
            let text = Text::new("cassandra-breach-transaction")
                .with("node", node_id)
                .with("key", names::format_key(completed.key));
            return Some(Violation::new("transactions_rise", &[node_id.index()], text));
        }
        self.check_read(node_id, server, before);
        self.pending.pop_front()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.pending.pop_front()
    }

    fn heap_bytes(&self) -> usize {
        (self.newest.len() + self.tombstones.len()) * size_of::<(u64, NewestCells)>()
            + self.newest_at_start.len() * size_of::<((u32, u64), NewestCells)>()
    }
}
