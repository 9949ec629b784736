//! Multi-Paxos, as a component that a system's nodes embed (Lamport, "Paxos Made Simple", ACM SIGACT News
//! 32(4), 2001).
//!
//! The log is a sequence of *slots*, numbered from 1. Each slot is one instance of consensus. A leader runs
//! phase 1 once for all slots, and then phase 2 for each value.
//!
//! The node that embeds a [`Replica`] is its *host*. The host forwards messages, timers and completed syncs
//! through [`Context::scoped`](netsplit_sim::node::Context::scoped), and then applies the values from
//! [`Replica::next_decided`]. Single-decree Paxos reuses the messages and the disk format.

mod message;
pub mod narration;
mod replica;
pub mod views;
mod watch;

pub use message::{Accepted, Ballot, CHOSEN, Command, Disk, Paxos, Value, Write, ballot, ballot_name};
pub use replica::{Config, PaxosCtx, Replica, Role, TimeoutRange, Timer, nodes_in, set_of};
pub use watch::{Acceptance, ChosenValues, Watch};

use crate::choices;

choices! {
    /// Bugs that learners can enable in both Multi-Paxos and single-decree Paxos.
    pub enum PlantedBug {
        /// No bug.
        Nothing = "none",
        /// Acceptors write nothing to disk.
        AcceptorNotPersisted = "acceptor_forgets",
        /// A proposer adopts the first accepted value that is reported, instead of the one with the highest
        /// ballot.
        AdoptsFirstValue = "adopts_any",
    }
}
