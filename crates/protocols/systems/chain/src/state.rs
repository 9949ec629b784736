//! Persistent state: a server's data and the master's chain configuration.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{NodeId, Storage};

use netsplit_parts::client::Request;
use netsplit_parts::store::{Applied, Store};

/// A write with the sequence number that the head assigned to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    /// The sequence number, starting at 1.
    pub(crate) number: u64,
    pub(crate) request: Request,
}

/// The result of applying all writes up to `last` (the paper's `Hist`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    pub(crate) store: Store,
    /// The sequence number of the last write.
    pub(crate) last: u64,
    /// Digest of all writes, in order.
    pub(crate) history: u64,
}

impl State {
    /// Applies a write, unless it is a duplicate.
    pub(crate) fn apply(&mut self, update: &Update) -> Applied {
        let client = update.request.client.0;
        let operation = &update.request.operation;
        let applied = self.store.apply(client, operation);
        if let Applied::Fresh(_) = applied {
            self.last = update.number;
            let words = [self.history, u64::from(client), operation.number, operation.key, operation.value];
            self.history = digest::of(&words);
        }
        applied
    }
}

/// The history determines the store's contents, so the store is not hashed.
impl Hash for State {
    fn hash<H: Hasher>(&self, into: &mut H) {
        (self.last, self.history).hash(into);
    }
}

/// A server's membership in the chain. A restarted server counts as a different member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Membership {
    pub node: NodeId,
    pub incarnation: u32,
    /// The epoch in which this incarnation became a member.
    pub since: u64,
    /// Whether the server has the full state, as far as the master knows.
    pub has_full_state: bool,
}

/// A chain configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Plan {
    /// Increases with every membership change.
    pub(crate) epoch: u64,
    /// The members, head first.
    pub(crate) members: Vec<Membership>,
}

impl Plan {
    /// The initial configuration, which contains all servers.
    pub(crate) fn first(servers: &[NodeId]) -> Self {
        let member =
            |node: &NodeId| Membership { node: *node, incarnation: 0, since: 1, has_full_state: true };
        Self { epoch: 1, members: servers.iter().map(member).collect() }
    }
}

/// A node's disk: a server's state, or the master's plan.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// A server's data.
    pub(crate) state: State,
    /// The master's latest configuration, if it has saved one.
    pub(crate) plan: Option<Arc<Plan>>,
}

#[derive(Clone, Debug)]
pub enum Write {
    /// One client write.
    Update(Update),
    /// A snapshot from another server, which replaces the state.
    Snapshot(Arc<State>),
    Configuration(Arc<Plan>),
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Update(update) => {
                self.state.apply(&update);
            }
            Write::Snapshot(state) => self.state = (*state).clone(),
            Write::Configuration(plan) => self.plan = Some(plan),
        }
    }
}
