//! etcd's server: a key-value store on [Raft](crate::raft), with revisions, watches and leases.
//!
//! The `etcd` system runs a [`Server`] directly. Systems that keep their own state in etcd use [`kv`].

mod events;
pub mod kv;
mod lessor;
mod message;
mod params;
mod serve;
mod server;
mod startup;
mod store;
mod turns;

pub use message::{Etcd, Talk};
pub use params::{Broken, Config, Consistency};
pub use server::{Deed, EtcdCtx, Server, SessionTimer, Timer, say};
pub use store::{Done, Event, KeyValue, Kind, LOCK, Store, locks, place};
