//! Raft's replicated log, as a component that a system's nodes embed.
//!
//! The node that embeds a [`Replica`] is its *host*. The host owns the state machine and talks to clients. It
//! gives the replica a context through [`Context::scoped`](netsplit_sim::node::Context::scoped), and does the
//! following on every event:
//!
//! 1. Call [`Replica::begin_event`].
//! 2. Forward the message, timer or completed sync, or call [`Replica::propose`] or [`Replica::read`] for a
//!    client.
//! 3. Restore the snapshot in [`Replica::snapshot_to_load`], if there is one.
//! 4. Apply the entries up to [`Replica::commit`], and answer the reads in [`Replica::ready_reads`].
//!
//! The `raft` system is the simplest host. `etcd` adds messages of its own, and queues messages while the
//! replica [is syncing](Replica::is_syncing).
//!
//! In this module, "the paper" is Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm
//! (Extended Version)", 2014. "The dissertation" is Ongaro, "Consensus: Bridging Theory and Practice", 2014.
//!
//! Assertions cover only a replica's own preconditions. A planted bug, a twin or a lost disk can violate Raft's
//! safety properties, so the host's watch reports those instead.

mod commit;
mod config;
mod detector;
mod election;
mod log;
mod members;
mod membership;
mod message;
pub mod narration;
mod persistence;
mod reads;
mod replica;
mod replication;
pub mod scene;
mod snapshot;
pub mod views;

pub use config::{PlantedBug, RaftConfig};
pub use log::Log;
pub use members::{Members, Roster};
pub use message::{Append, Command, Disk, Entry, LastLeader, Payload, Raft, Snapshot, Write};
pub use replica::TICKET_GROUP_SHIFT;
pub use replica::{RaftCtx, Replica, Role, SnapshotProgress, Timer};
