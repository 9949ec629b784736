//! Checks Cassandra's invariants with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::cells::{Cell, Hint};
use super::server::{Server, Work};
use super::write::value;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// A row's newest acknowledged write, and the newest cell that a read has returned.
type Known = [Option<Cell>; 2];

/// Tracks the operations that coordinators begin and complete.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The newest cells, by key.
    known: Map<u64, Known>,
    /// A snapshot of `known` at the start of each operation, by coordinator and operation id.
    before: Map<(u32, u64), Known>,
    /// The newest tombstone that a coordinator has sent out, by key. It may have taken effect without an acknowledgment.
    tombstones: Map<u64, Cell>,
    told: [bool; 4],
}

/// The invariant and the violation message for each element of [`Known`].
const NAMES: [(&str, &str); 2] =
    [("reads_meet_writes", "cassandra-breach-missed"), ("reads_go_on", "cassandra-breach-back")];

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Checks four invariants. "Older" means a lower timestamp, regardless of real time.
    ///
    /// - `hints_go`: hint replay sends hints to every target that is up.
    /// - `transactions_rise`: if all operations are transactions, each is newer than all that completed
    ///   before it began.
    /// - `reads_meet_writes`: a read returns nothing older than a write that was acknowledged before it
    ///   began.
    /// - `reads_go_on`: a read returns nothing older than an earlier read did.
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let server = nodes.get(who.index())?.server()?;
        if server.replays && !self.told[2] {
            let waits = |(node, hints): &(&u32, &Map<u64, Hint>)| {
                !hints.is_empty() && server.is_up(NodeId(**node)) && !server.pages.contains_key(node)
            };
            if let Some(node) = server.store.hints.iter().find(waits).map(|(node, _)| NodeId(*node)) {
                self.told[2] = true;
                let text = Text::new("cassandra-breach-hints").with("node", who).with("other", node);
                return Some(Violation::new("hints_go", &[who.index(), node.index()], text));
            }
        }
        if let Some((id, key)) = server.begun {
            let known = self.known.get(&key).copied().unwrap_or_default();
            self.before.insert((who.0, id), known);
            if let Some(Work::Write(writing)) = server.open.get(&id).map(|open| &open.work)
                && writing.cell.deleted
            {
                let newest = self.tombstones.get_or_insert_with(key, Cell::default);
                *newest = writing.cell.max(*newest);
            }
            if self.before.len() > 1_024 {
                // Drop the snapshots of operations that never completed.
                self.before.retain(|(node, id), _| *node != who.0 || server.open.contains_key(id));
            }
        }
        let done = server.done?;
        let before = self.before.remove(&(who.0, done.id))?;
        let known = self.known.get_or_insert_with(done.key, Known::default);
        let at = usize::from(!done.wrote);
        known[at] = known[at].max(done.cell);
        if done.wrote {
            let falls = server.config.lwt && done.cell <= before[0].max(before[1]);
            return (falls && !std::mem::replace(&mut self.told[3], true)).then(|| {
                let text = Text::new("cassandra-breach-transaction")
                    .with("node", who)
                    .with("key", names::format_key(done.key));
                Violation::new("transactions_rise", &[who.index()], text)
            });
        }
        // A missing row is equivalent to a tombstone, and an expired tombstone no longer constrains reads.
        let over = |known: Cell| known.deleted && (done.cell.is_none() || known.time < server.grace);
        let tombstone = self.tombstones.get(&done.key).copied().filter(|tombstone| over(*tombstone));
        let older = |known: Cell| done.cell < Some(known) && !over(known) && tombstone < Some(known);
        for (at, (invariant, id)) in NAMES.into_iter().enumerate() {
            let Some(known) = before[at].filter(|known| older(*known) && !self.told[at]) else { continue };
            self.told[at] = true;
            let seen = done.cell.map_or_else(|| "nothing".to_owned(), |cell| value(&cell));
            let text = Text::new(id).with("node", who).with("key", names::format_key(done.key));
            return Some(Violation::new(
                invariant,
                &[who.index()],
                text.with("seen", seen).with("known", value(&known)),
            ));
        }
        None
    }

    fn heap(&self) -> usize {
        (self.known.len() + self.tombstones.len()) * size_of::<(u64, Known)>()
            + self.before.len() * size_of::<((u32, u64), Known)>()
    }
}
