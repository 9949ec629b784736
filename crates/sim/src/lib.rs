//! A deterministic discrete-event simulator for distributed systems.
//!
//! A simulated system is a set of state machines that perform no I/O. The simulator supplies their network,
//! disks, processors and clocks, and injects faults into all four. The same seed, nodes and faults always
//! produce the same run, in native code and in WebAssembly.
//!
//! This crate implements no protocol and does not depend on JSON or the browser. A few of its enums, such as
//! [`history::Function`] and [`declare::Condition`], have variants that only one kind of system uses.
//!
//! # Entry points
//!
//! - Implement [`Node`] to write a protocol. Its documentation has a complete example.
//! - A node acts through its [`Context`]: it sends messages, sets timers, writes to disk and draws random
//!   numbers.
//! - [`Cluster`] runs a set of nodes. Control it through the [`Simulation`] trait.
//! - [`Composite`](composite::Composite) runs several systems together.
//! - [`Bench`] runs a single node step by step, for unit tests.
//!
//! # Modules
//!
//! | To | See |
//! | --- | --- |
//! | configure links and latencies | [`network`], [`distribution`], [`time`] |
//! | inject faults | [`fault`], [`chaos`], [`twins`] |
//! | record client operations and check invariants | [`history`], [`lists`], [`watch`] |
//! | let a monitoring system measure a run | [`telemetry`] |
//! | describe a system to a frontend | [`declare`], [`view`] |
//! | keep a protocol deterministic and compact | [`draw`], [`digest`], [`math`], [`small`], [`chunked`] |
//! | understand the engine | [`cluster`], then [`core`], [`queue`] and [`trace`] |
//!
//! # Terms
//!
//! - A *run* is one execution of a simulation. All of its times are integer nanoseconds.
//! - *True time* is the simulator's global clock. Nodes see only their own clocks, which can be wrong.
//! - An *incarnation* is the lifetime of a node's process, from a start to the next crash or exit.
//! - A *draw* is a pseudorandom `u64`, computed by hashing instead of from a generator's state.
//! - The *schedule* is the list of faults and actions (operator commands) that a run applies at given times.
//! - A *snapshot* is a clone of a simulation. Rewinding restores a snapshot and replays from there.
//! - A *frontend* is a program that presents a run, such as the web page or the command line.
//!
//! # Determinism
//!
//! A protocol must avoid everything that differs between runs or targets. The workspace's Clippy
//! configuration rejects hash maps, the system clock and the common transcendental `f64` methods. It does not
//! check for code that depends on the width of `usize`; see [`digest`] for the one place where that is easy
//! to miss.

mod action;
pub mod chaos;
pub mod chunked;
pub mod cluster;
pub mod composite;
mod condition;
pub mod core;
pub mod declare;
pub mod digest;
pub mod distribution;
pub mod draw;
pub mod fault;
pub mod history;
pub mod instance;
pub mod lists;
pub mod math;
pub mod network;
pub mod node;
mod operation;
pub mod queue;
pub mod scene;
pub mod small;
pub mod telemetry;
pub mod time;
pub mod trace;
pub mod twins;
pub mod view;
pub mod watch;

pub use cluster::{Bench, Cluster, Simulation};
pub use node::{Context, Ctx, Node, NodeId};
