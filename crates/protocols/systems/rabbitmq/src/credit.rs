//! Credit-based flow control for publishers to a classic queue (`credit_flow`). A publisher's connection can
//! be at most 400 messages ahead of the queue, which grants 200 more credits for every 200 messages that it
//! accepts. The broker stops reading from a connection that has no credit.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;

use super::message::{BrokerMessage, Rabbit};
use super::{Broker, Member, envelope};

/// A publisher's initial credit (`credit_flow_default_credit`).
const INITIAL_CREDIT: u32 = 400;
/// The size of each later grant.
const CREDIT_GRANT: u32 = 200;

/// A broker's flow control state.
#[derive(Clone, Debug, Default)]
pub(crate) struct Credit {
    /// The node and the remaining credit of each publisher that is connected to this broker.
    remaining: Map<u64, (u32, u32)>,
    /// On the queue's broker: the messages accepted since the last grant, by forwarding broker and publisher.
    accepted: Map<(u32, u64), u32>,
}

impl Credit {
    /// Whether a publisher on this node has run out of credit.
    pub(crate) fn is_spent(&self, node: NodeId) -> bool {
        self.remaining.values().any(|(publisher_node, credit)| *publisher_node == node.0 && *credit == 0)
    }

    /// Discards the state for a node whose connection has closed.
    pub(super) fn forget(&mut self, node: NodeId) {
        self.remaining.retain(|_, (publisher_node, _)| *publisher_node != node.0);
        self.accepted.retain(|(broker, _), _| *broker != node.0);
    }

    /// Restores everyone's full credit, because the queue has restarted or become unreachable.
    pub(super) fn reset_all(&mut self) {
        self.remaining.clear();
    }
}

/// The publisher's id, which is encoded in a message's value.
fn publisher_id(payload: u64) -> u64 {
    payload >> 24
}

impl Broker {
    /// Spends one credit for a message to a classic queue.
    pub(super) fn spend_credit(&mut self, from: NodeId, payload: u64, ctx: &mut Ctx<'_, Member>) {
        let (_, credit) =
            self.credit.remaining.get_or_insert_with(publisher_id(payload), || (from.0, INITIAL_CREDIT));
        *credit = credit.saturating_sub(1);
        if *credit == 0 {
            ctx.note(|| Text::new("rabbitmq-flow").with("client", from));
        }
    }

    /// Counts a message that the queue accepted via this broker, and grants more credit when it is due.
    pub(super) fn count_accepted(&mut self, broker: u32, payload: u64, ctx: &mut Ctx<'_, Member>) {
        let publisher = publisher_id(payload);
        let accepted = self.credit.accepted.get_or_insert_with((broker, publisher), || 0);
        *accepted += 1;
        if *accepted < CREDIT_GRANT {
            return;
        }
        *accepted = 0;
        if broker == self.me {
            self.grant_credit(publisher);
        } else {
            ctx.send(NodeId(broker), envelope(Rabbit::Broker(BrokerMessage::Credit(publisher))));
        }
    }

    pub(super) fn grant_credit(&mut self, publisher: u64) {
        if let Some((_, credit)) = self.credit.remaining.get_mut(&publisher) {
            *credit = INITIAL_CREDIT.min(*credit + CREDIT_GRANT);
        }
    }
}
