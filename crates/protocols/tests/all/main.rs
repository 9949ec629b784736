//! The crate's tests from outside, in one program: it is linked once, and tests of different files run side by side.
//! `soak.rs` stands apart, for `cargo xtask soak`.

mod balancer_invariants;
mod balancer_products;
mod balancing_laws;
mod bully;
mod crashes;
mod data;
mod decree;
mod etcd;
mod etcd_laws;
mod etcd_world;
mod groups;
mod leases;
mod load_balancing;
mod mongodb;
mod operations;
mod paxos;
mod ping;
mod queueing;
mod raft;
mod raft_cases;
mod raft_figures;
mod raft_laws;
mod raft_world;
mod ring;
mod shards;
mod shop;
mod weather;
mod zookeeper;
mod zookeeper_laws;
mod zookeeper_schedules;
mod zookeeper_sessions;
mod zookeeper_world;
