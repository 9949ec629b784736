//! What is kept on disks: a server's state, and the chain as the master has decided it.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{NodeId, Storage};

use netsplit_parts::client::Request;
use netsplit_parts::store::{Applied, Store};

/// A write with its place in the order that the head has given to all of them, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    /// Its place.
    pub number: u64,
    /// What was asked, and by whom.
    pub request: Request,
}

/// All writes up to some number (the paper's `Hist`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    /// What they have made.
    pub store: Store,
    /// Number of the last one.
    pub last: u64,
    /// Digest of all of them, in their order.
    pub history: u64,
}

impl State {
    /// Applies a write, unless it was done before.
    pub fn apply(&mut self, update: &Update) -> Applied {
        let (client, operation) = (update.request.client.0, &update.request.operation);
        let done = self.store.apply(client, operation);
        if let Applied::Fresh(_) = done {
            self.last = update.number;
            let words = [self.history, u64::from(client), operation.number, operation.key, operation.value];
            self.history = digest::of(&words);
        }
        done
    }
}

/// The history says what the store holds.
impl Hash for State {
    fn hash<H: Hasher>(&self, into: &mut H) {
        (self.last, self.history).hash(into);
    }
}

/// A server's place in the chain. One that has started again is another: its old life is gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Seat {
    /// Who.
    pub node: NodeId,
    /// In which of its lives.
    pub life: u32,
    /// The epoch with which it got this place.
    pub since: u64,
    /// It has the state, as far as the master knows.
    pub whole: bool,
}

/// The chain, head first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Plan {
    /// Rises with each change.
    pub epoch: u64,
    /// Who is in it.
    pub seats: Vec<Seat>,
}

impl Plan {
    /// All of them, with nothing written yet.
    #[must_use]
    pub fn first(servers: &[NodeId]) -> Self {
        let seat = |node: &NodeId| Seat { node: *node, life: 0, since: 1, whole: true };
        Self { epoch: 1, seats: servers.iter().map(seat).collect() }
    }
}

/// A node's disk: a server's state, or the master's plan.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// What a server has.
    pub state: State,
    /// What the master has decided last, if anything.
    pub plan: Option<Arc<Plan>>,
}

/// What is written there.
#[derive(Clone, Debug)]
pub enum Write {
    /// One more write.
    Update(Update),
    /// Another server's state, instead of all that was there.
    Copy(Arc<State>),
    /// The master's plan.
    Plan(Arc<Plan>),
}

impl Storage for Disk {
    type Write = Write;

    fn apply(&mut self, write: Write) {
        match write {
            Write::Update(update) => {
                self.state.apply(&update);
            }
            Write::Copy(state) => self.state = (*state).clone(),
            Write::Plan(plan) => self.plan = Some(plan),
        }
    }
}
