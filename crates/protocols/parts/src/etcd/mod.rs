//! etcd's server: a key-value store on [Raft](crate::raft), with revisions, watches and leases.
//!
//! The `etcd` system adds clients that watch and lock. Kubernetes stores its objects in the same [`Server`].

mod events;
mod lessor;
mod message;
pub mod narration;
mod params;
mod serve;
mod server;
mod startup;
mod store;
mod turns;

pub use message::{Etcd, SessionMessage};
pub use params::{Config, Consistency};
pub use server::{EtcdCtx, MemberAction, Server, SessionTimer, Timer, say};
pub use store::{CommandResult, Event, KeyValue, Kind, LOCK, Store, is_lock_key, partition_point};
