//! Paxos as a part: the messages and disks of acceptors, and the replicated log, which whoever needs an order on which a
//! majority agrees hosts.
//!
//! Lamport, "Paxos Made Simple", ACM SIGACT News 32(4), 2001.

mod core;
mod message;
pub mod show;
mod watch;

pub use self::core::{Config, Core, PaxosCtx, Role, Timer, nodes_in, set_of};
pub use message::{Ballot, CHOSEN, Command, Disk, Paxos, Value, Write, ballot, ballot_name};
pub use watch::{Chosen, Watch};

use crate::choices;

choices! {
    /// A mistake to find, in the log and in the single decree.
    pub enum Mistake {
        /// None.
        Nothing = "none",
        /// The acceptor keeps nothing on disk.
        AcceptorForgets = "acceptor_forgets",
        /// A proposer adopts the first accepted value that it hears of instead of that of the highest ballot.
        AdoptsAny = "adopts_any",
    }
}
