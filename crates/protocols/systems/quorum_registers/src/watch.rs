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
    highest_completed: Map<u64, Tag>,
    /// A snapshot of that tag at the start of each operation, by coordinator and operation id.
    tag_at_start: Map<(usize, u64), Tag>,
    reported: bool,
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// `tags_rise`: an operation's tag is at least that of every operation that completed before it began,
    /// and strictly higher for a write.
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let me = node_id.index();
        let server = nodes[me].server()?;
        if let Some((operation, key)) = server.just_begun {
            let highest = self.highest_completed.get(&key).copied().unwrap_or_default();
            self.tag_at_start.get_or_insert_with((me, operation), || highest);
            if self.tag_at_start.len() > 256 {
                // Drop the snapshots of operations that never completed.
                let is_abandoned = |operation: u64| (operation & 0xffff_ffff) + 1_024 < server.step_count;
                self.tag_at_start.retain(|(node, operation), _| *node != me || !is_abandoned(*operation));
            }
        }
        let completed = server.just_completed?;
        let tag_at_start = self.tag_at_start.remove(&(me, completed.operation))?;
        let highest = self.highest_completed.get_or_insert_with(completed.key, Tag::default);
        *highest = completed.tag.max(*highest);
        let is_ordered = completed.tag > tag_at_start || completed.tag == tag_at_start && !completed.is_write;
        if is_ordered || self.reported {
            return None;
        }
        self.reported = true;
        let id = if completed.is_write { "breach-quorum-write" } else { "breach-quorum-read" };
        Some(Violation::new(
            "tags_rise",
            &[me],
            Text::new(id).with("node", node_id).with("key", names::format_key(completed.key)),
        ))
    }

    fn heap_bytes(&self) -> usize {
        self.highest_completed.len() * size_of::<(u64, Tag)>()
            + self.tag_at_start.len() * size_of::<((usize, u64), Tag)>()
    }
}
