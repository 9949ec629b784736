//! Nodes that run the user's own program, tested with the workloads of [Maelstrom].
//!
//! A [`Testbed`] simulates three kinds of node, which exchange JSON messages:
//!
//! - The servers `n0`, `n1` and so on each run one copy of the program.
//! - The services, such as `lin-kv`, store data for the servers.
//! - The clients send the requests of a [`workload`] and record the replies, which `netsplit-lab` checks.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.
//!
//! [Maelstrom]: https://github.com/jepsen-io/maelstrom

mod backlog;
mod capabilities;
mod client;
mod directory;
pub mod external;
mod journal;
mod kinds;
mod member;
mod message;
mod narration;
mod network;
mod records;
mod scene;
mod server;
mod services;
mod testbed;
pub mod text;
pub mod topology;
pub mod workload;

use netsplit_parts::fault_model::FaultModel;

pub use backlog::BACKLOG_LIMIT;
use capabilities::{CAPABILITIES, VOCABULARY};
pub use journal::{FailureKind, Journal, LogLine, NodeCrash, Transfer};
pub use netsplit_interpreter as interpreter;
use netsplit_parts::record::System;
pub use records::{CODE, DEFAULT_NODES, MAX_NODES, record_of};
pub use server::Source;
pub use services::Service;
pub use testbed::Testbed;

/// Every promise depends on every node and service.
static FAULT_MODEL: FaultModel = FaultModel::DEFAULT;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: records::RECORDS,
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};
