//! The credit of those who publish to a classic queue (`credit_flow`). The process of a publisher's connection is 400 messages ahead of
//! the queue at most, and the queue lets it send 200 more whenever it has taken 200. Who has no credit left is not read from.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;

use super::message::{Rabbit, Talk};
use super::{Broker, Member, say};

/// So many messages a publisher sends before it hears of the queue, and so many more each time (`credit_flow_default_credit`).
const FIRST: u32 = 400;
const MORE: u32 = 200;

/// What a broker knows of credit.
#[derive(Clone, Debug, Default)]
pub struct Credit {
    /// Publishers that are connected here: their nodes, and how many messages they may send.
    left: Map<u64, (u32, u32)>,
    /// Where the queue is: how many messages it has taken since it last gave credit, by broker and publisher.
    taken: Map<(u32, u64), u32>,
}

impl Credit {
    /// Whether a node has none left.
    #[must_use]
    pub fn is_spent(&self, node: NodeId) -> bool {
        self.left.values().any(|(of, left)| *of == node.0 && *left == 0)
    }

    /// A connection to this broker is gone.
    pub(super) fn forget(&mut self, node: NodeId) {
        self.left.retain(|_, (of, _)| *of != node.0);
        self.taken.retain(|(broker, _), _| *broker != node.0);
    }

    /// The queue has started again, or is gone: what it has not taken is nobody's matter.
    pub(super) fn renew_all(&mut self) {
        self.left.clear();
    }
}

/// Who published a message, by its content.
fn publisher(content: u64) -> u64 {
    content >> 24
}

impl Broker {
    /// A publisher's message goes to a classic queue.
    pub(super) fn spend(&mut self, from: NodeId, content: u64, ctx: &mut Ctx<'_, Member>) {
        let (_, left) = self.credit.left.get_or_insert_with(publisher(content), || (from.0, FIRST));
        *left = left.saturating_sub(1);
        if *left == 0 {
            ctx.note(|| Text::new("rabbitmq-flow").with("client", from));
        }
    }

    /// The queue has taken a message that came by this broker.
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

    /// The queue lets a publisher send more.
    pub(super) fn renew(&mut self, publisher: u64) {
        if let Some((_, left)) = self.credit.left.get_mut(&publisher) {
            *left = FIRST.min(*left + MORE);
        }
    }
}
