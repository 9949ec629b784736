//! Credit-based flow control for publishers to a classic queue (`credit_flow`). A publisher's connection can
//! be at most 400 messages ahead of the queue, which grants 200 more credits for every 200 messages that it
//! accepts. The broker stops reading from a connection that has no credit.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;

use super::message::{Rabbit, Talk};
use super::{Broker, Member, say};

/// A publisher's initial credit. `MORE` is the size of each later grant (`credit_flow_default_credit`).
const FIRST: u32 = 400;
const MORE: u32 = 200;

/// A broker's flow control state.
#[derive(Clone, Debug, Default)]
pub struct Credit {
    /// The node and the remaining credit of each publisher that is connected to this broker.
    left: Map<u64, (u32, u32)>,
    /// On the queue's broker: the messages accepted since the last grant, by forwarding broker and publisher.
    taken: Map<(u32, u64), u32>,
}

impl Credit {
    /// Whether a publisher on this node has run out of credit.
    #[must_use]
    pub fn is_spent(&self, node: NodeId) -> bool {
        self.left.values().any(|(of, left)| *of == node.0 && *left == 0)
    }

    /// Discards the state for a node whose connection has closed.
    pub(super) fn forget(&mut self, node: NodeId) {
        self.left.retain(|_, (of, _)| *of != node.0);
        self.taken.retain(|(broker, _), _| *broker != node.0);
    }

    /// Restores everyone's full credit, because the queue has restarted or become unreachable.
    pub(super) fn renew_all(&mut self) {
        self.left.clear();
    }
}

/// The publisher's id, which is encoded in a message's value.
fn publisher(content: u64) -> u64 {
    content >> 24
}

impl Broker {
    /// Spends one credit for a message to a classic queue.
    pub(super) fn spend(&mut self, from: NodeId, content: u64, ctx: &mut Ctx<'_, Member>) {
        let (_, left) = self.credit.left.get_or_insert_with(publisher(content), || (from.0, FIRST));
        *left = left.saturating_sub(1);
        if *left == 0 {
            ctx.note(|| Text::new("rabbitmq-flow").with("client", from));
        }
    }

    /// Counts a message that the queue accepted via this broker, and grants more credit when it is due.
    pub(super) fn take(&mut self, broker: u32, content: u64, ctx: &mut Ctx<'_, Member>) {
        let publisher = publisher(content);
        let taken = self.credit.taken.get_or_insert_with((broker, publisher), || 0);
        *taken += 1;
        if *taken < MORE {
            return;
        }
        *taken = 0;
        if broker == self.me {
            self.renew(publisher);
        } else {
            ctx.send(NodeId(broker), say(Rabbit::Talk(Talk::Credit(publisher))));
        }
    }

    /// Adds a grant to a publisher's credit.
    pub(super) fn renew(&mut self, publisher: u64) {
        if let Some((_, left)) = self.credit.left.get_mut(&publisher) {
            *left = FIRST.min(*left + MORE);
        }
    }
}
