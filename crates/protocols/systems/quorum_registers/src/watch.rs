//! Checks the tag order that makes the registers linearizable, with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::message::Tag;
use super::server::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// Tracks the operations that coordinators begin and complete.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The highest tag of any completed operation, by key.
    ended: Map<u64, Tag>,
    /// A snapshot of that tag at the start of each operation, by coordinator and operation id.
    before: Map<(usize, u64), Tag>,
    told: bool,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// `tags_rise`: an operation's tag is at least that of every operation that completed before it began,
    /// and strictly higher for a write.
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let me = who.index();
        let server = nodes[me].server()?;
        if let Some((operation, key)) = server.begun {
            let ended = self.ended.get(&key).copied().unwrap_or_default();
            self.before.get_or_insert_with((me, operation), || ended);
            if self.before.len() > 256 {
                // Drop the snapshots of operations that never completed.
                let old = |operation: u64| (operation & 0xffff_ffff) + 1_024 < server.steps;
                self.before.retain(|(node, operation), _| *node != me || !old(*operation));
            }
        }
        let done = server.done?;
        let before = self.before.remove(&(me, done.operation))?;
        let ended = self.ended.get_or_insert_with(done.key, Tag::default);
        *ended = done.tag.max(*ended);
        let rises = done.tag > before || done.tag == before && !done.wrote;
        if rises || std::mem::replace(&mut self.told, true) {
            return None;
        }
        let id = if done.wrote { "breach-quorum-write" } else { "breach-quorum-read" };
        Some(Violation::new(
            "tags_rise",
            &[me],
            Text::new(id).with("node", who).with("key", names::format_key(done.key)),
        ))
    }

    fn heap(&self) -> usize {
        self.ended.len() * size_of::<(u64, Tag)>() + self.before.len() * size_of::<((usize, u64), Tag)>()
    }
}
