//! What quorums promise, checked by an observer who sees every node.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::cells::{Cell, Hint};
use super::server::Server;
use super::write::value;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// The newest that was acknowledged, and the newest that was read.
type Known = [Option<Cell>; 2];

/// Watches what coordinators begin and end.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Of each row.
    known: Map<u64, Known>,
    /// The same as it was when an operation began, by its coordinator and its number.
    before: Map<(u32, u64), Known>,
    told: [bool; 4],
}

/// What each part of [`Known`] stands for: an invariant, and the sentence for its breach.
const NAMES: [(&str, &str); 2] =
    [("reads_meet_writes", "cassandra-breach-missed"), ("reads_go_on", "cassandra-breach-back")];

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// `hints_go`: whoever looks for hints of nodes that are up sends them. `transactions_rise`: where all is done by transactions,
    /// each is newer than all that had ended when it began. `reads_meet_writes`: a read returns nothing older than a write that
    /// was acknowledged before it began. `reads_go_on`: nor anything older than a read before it has returned. Older is what has
    /// the lower timestamp, whatever clocks say.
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
            if self.before.len() > 1_024 {
                // Of those that never ended.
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
        // Nothing is as good as a tombstone, which is worth nothing itself once it has been kept for long enough.
        let over = |known: Cell| known.deleted && (done.cell.is_none() || known.time < server.grace);
        let older = |known: Cell| done.cell < Some(known) && !over(known);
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
        self.known.len() * size_of::<(u64, Known)>() + self.before.len() * size_of::<((u32, u64), Known)>()
    }
}
