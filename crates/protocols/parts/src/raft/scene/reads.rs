//! Points out clients that have read a stale value from a server's state machine.

use std::collections::VecDeque;

use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::scene::{Flow, NodeLabel, Note, Scene, SceneContext, Tone};
use netsplit_sim::small::Map;
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use crate::client::{Client, Request};
use crate::names::{format_key, format_value};

const REMEMBERED_WRITES: usize = 32;

/// A read or a write of the state machine.
#[derive(Clone, Copy, Debug)]
struct Access {
    key: u64,
    /// The last log index applied at the time.
    applied: u64,
    /// The server's wall clock.
    at: Nanos,
}

/// The latest accesses to a server's state machine. They are for display only, so leave them out of digests.
#[derive(Clone, Debug, Default)]
pub struct RecentAccesses {
    /// Each client's latest read, with its operation number.
    reads: Map<u32, (u64, Access)>,
    writes: VecDeque<Access>,
    applied: u64,
}

impl RecentAccesses {
    /// Records a read that was answered from the state at log index `applied`.
    pub fn record_read(&mut self, request: &Request, applied: u64, clock: Nanos) {
        let access = Access { key: request.operation.key, applied, at: clock };
        self.reads.insert(request.client.0, (request.operation.number, access));
    }

    /// Records that the entry at log index `applied` has changed a key.
    pub fn record_write(&mut self, key: u64, applied: u64, clock: Nanos) {
        if self.writes.len() == REMEMBERED_WRITES {
            self.writes.pop_front();
        }
        self.writes.push_back(Access { key, applied, at: clock });
        self.applied = applied;
    }

    /// Returns whether this server had already applied a write that `read` missed.
    fn supersedes(&self, read: Access) -> bool {
        self.writes
            .iter()
            .any(|write| write.key == read.key && write.applied > read.applied && write.at < read.at)
    }
}

/// Marks each client whose latest read was stale, until the server that answered it has caught up. The arrow
/// from that server has the id `stale-read`.
pub fn mark_stale_reads(
    scene: &mut Scene,
    servers: &[(u32, &RecentAccesses)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) {
    let Some((_, newest)) = servers.iter().max_by_key(|(_, accesses)| accesses.applied) else { return };
    for (node, client) in clients.iter().map(|(node, client)| (*node as u32, client)) {
        let Some((operation, Outcome::Ok(value))) = client.latest_result() else { continue };
        let answered = |accesses: &RecentAccesses| {
            let is_stale =
                |(number, read): &(u64, Access)| *number == operation.number && newest.supersedes(*read);
            accesses.applied < newest.applied && accesses.reads.get(&node).is_some_and(is_stale)
        };
        if operation.function == Function::Read
            && let Some((server, _)) = servers.iter().find(|(_, accesses)| answered(accesses))
            && client.activity(context.status(node).elapsed).tone == Tone::Good
        {
            let value = value.map_or_else(|| "–".to_owned(), format_value);
            let text = text!("scene-raft-stale-value", key = format_key(operation.key), value = value);
            scene.labels.push(NodeLabel::new(node, String::new()).state(Note::new(text, Tone::Bad)));
            let flow = Flow::new(*server, node).id("stale-read").tone(Tone::Bad);
            scene.flows.push(flow.label(text!("scene-raft-stale-read")));
        }
    }
}
