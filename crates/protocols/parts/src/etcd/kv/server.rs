//! An etcd member as one of another system's kinds of node.

use std::sync::Arc;

use netsplit_sim::core::NodeMeta;
use netsplit_sim::declare::Settings;
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::{Message, NodeStatus};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Detail, Item, NodeView};
use netsplit_sim::{Ctx, Node, NodeId};

use super::KvMessage;
use crate::client::{Answer, ClientMessage, Request};
use crate::declare::Role;
use crate::etcd::server::{Asker, within};
use crate::etcd::store::{ANY_REVISION, REVISION_TXN};
use crate::etcd::{Config, EtcdCtx, KeyValue, Server, Timer};
use crate::host::Envelope;
use crate::raft::{Disk, Members, views};

/// How long history is kept before it is compacted.
const RETENTION: Nanos = 300 * SECOND;

/// The node type of a system that includes [`KvServer`]s.
pub trait KvHost: Node<Message = Envelope<Self::Inner>, Timer: From<Timer>, Disk = Disk> {
    /// The messages between the system's servers.
    type Inner: Message + From<KvMessage>;
    /// Unwraps a message if it is etcd's.
    fn kv_message(message: Self::Inner) -> Option<KvMessage>;
    /// Unwraps a timer if it is etcd's.
    fn kv_timer(timer: Self::Timer) -> Option<Timer>;
}

/// An etcd member with the default settings.
#[derive(Clone, Debug)]
pub struct KvServer {
    /// The member's log and store.
    pub server: Server,
    campaigns_at_start: bool,
}

impl KvServer {
    /// Creates a member that holds `entries` (key, value) at revision 1, as if restored from a backup.
    ///
    /// The first of `members` campaigns as soon as the run starts, so that the cluster is usable right away.
    #[must_use]
    pub fn new(me: NodeId, members: &[NodeId], entries: &[(u64, u64)]) -> Self {
        let config = Config { retention: RETENTION, ..Config::of(&Settings::defaults(Config::TABLE)) };
        let mut server = Server::new(me, Arc::new(config), Members::of(members.iter().copied()));
        for &(key, value) in entries {
            let entry = KeyValue { value, create_revision: 1, mod_revision: 1, version: 1, lease: 0 };
            server.store.keys.insert(key, entry);
        }
        Self { server, campaigns_at_start: members.first() == Some(&me) }
    }

    /// Configures the member's machine. `role` is the index of the members' node role.
    pub fn configure(&self, meta: &mut NodeMeta, role: u8) {
        self.server.configure(meta, role);
    }

    fn handle(&mut self, from: NodeId, message: KvMessage, ctx: &mut EtcdCtx<'_>) {
        let server = &mut self.server;
        match message {
            KvMessage::Etcd(message) => server.receive(from, Envelope::Server(message), ctx),
            KvMessage::Txn(number, txn) => {
                let (value, expected) = (txn.value.unwrap_or(0), txn.mod_revision.unwrap_or(ANY_REVISION));
                let operation = Operation { number, function: Function::Cas, key: txn.key, value, expected };
                server.begin();
                server.begin_request(REVISION_TXN, from, operation, Asker::Session(from, number), ctx);
                server.settle(ctx);
            }
            KvMessage::Range(number) => {
                let operation = Operation { number, function: Function::Poll, key: 0, value: 0, expected: 0 };
                server.begin();
                server.get(
                    Request { client: from, operation, attempt: 0, work: 0, session: 0, patience: 0 },
                    ctx,
                );
                server.settle(ctx);
            }
            KvMessage::RangeResponse(..) => {}
        }
    }
}

/// Runs `run` in a context that wraps etcd's messages and timers in those of the host.
fn hosted<N: KvHost>(ctx: &mut Ctx<'_, N>, run: impl FnOnce(&mut EtcdCtx<'_>)) {
    let wrap = |message| match message {
        Envelope::Server(message) => Envelope::Server(KvMessage::Etcd(message).into()),
        Envelope::Client(ClientMessage::Reply(reply)) => {
            let list = if let Answer::Ok(list) = reply.answer { list } else { None };
            Envelope::Server(KvMessage::RangeResponse(reply.number, list).into())
        }
        Envelope::Client(message) => Envelope::Client(message),
    };
    ctx.scoped(0, &wrap, &N::Timer::from, &|write| write, run);
}

impl<N: KvHost> Role<N> for KvServer {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, N>) {
        hosted::<N>(ctx, |ctx| {
            self.server.start(disk, ctx);
            if self.campaigns_at_start && ctx.incarnation() == 0 {
                let longest_timeout = self.server.config.rules().election_max;
                within(ctx, |ctx| self.server.replica.advance_election(longest_timeout, ctx));
            }
        });
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.server.recall(disk)
    }

    fn receive(&mut self, from: NodeId, message: N::Message, ctx: &mut Ctx<'_, N>) {
        if let Envelope::Server(message) = message
            && let Some(message) = N::kv_message(message)
        {
            hosted::<N>(ctx, |ctx| self.handle(from, message, ctx));
        }
    }

    fn timer(&mut self, timer: N::Timer, ctx: &mut Ctx<'_, N>) {
        if let Some(timer) = N::kv_timer(timer) {
            hosted::<N>(ctx, |ctx| self.server.timer(timer, ctx));
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, N>) {
        hosted::<N>(ctx, |ctx| self.server.synced(ticket, ctx));
    }

    fn demand(&self, _: NodeId, _: &N::Message) -> Nanos {
        self.server.demand()
    }

    fn heap(&self) -> usize {
        self.server.heap()
    }

    fn digest(&self) -> u64 {
        self.server.digest()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        // The full view would call the members n1, n2 and so on.
        let mut view = views::node_view(&self.server.replica, status, detail.min(Detail::Card));
        if status.up && detail != Detail::Dot {
            view.items.push(Item::Fact("etcd-revision", self.server.store.revision.to_string()));
        }
        view
    }
}
