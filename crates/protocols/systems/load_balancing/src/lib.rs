//! Load balancing distributes requests across backends, each of which has its own queue.
//!
//! Each balancing algorithm has its own module. They all share `system`, which models the balancers,
//! backends, health checks, retries, front-end routers and database.
//!
//! The sources, assumptions and omissions are in `fidelity.json`.

mod aliases;
mod average;
pub mod bounded_hash;
mod capabilities;
pub mod join_idle_queue;
pub mod least_connections;
pub mod least_response_time;
pub mod maglev;
mod narration;
pub mod peak_ewma;
mod presets;
pub mod random;
pub mod round_robin;
pub mod rule;
pub mod smooth_weighted;
pub mod source_hash;
mod system;
pub mod two_choices;
pub mod weighted_random;

use capabilities::{CAPABILITIES, VOCABULARY};
use netsplit_parts::record::System;
pub use system::{Balancer, Ledger, Peer, Tier, cluster, cluster_with};

use netsplit_parts::fault_model::{Dependency, FaultModel, Harm, HarmfulAction};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[
        &round_robin::ALGORITHM,
        &least_connections::ALGORITHM,
        &two_choices::ALGORITHM,
        &smooth_weighted::ALGORITHM,
        &random::ALGORITHM,
        &weighted_random::ALGORITHM,
        &least_response_time::ALGORITHM,
        &peak_ewma::ALGORITHM,
        &join_idle_queue::ALGORITHM,
        &source_hash::ALGORITHM,
        &bounded_hash::ALGORITHM,
        &maglev::ALGORITHM,
    ],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// The directives of NGINX, HAProxy and Envoy.
pub const DIRECTIVES: &str = include_str!("../directives.json");

/// Every promise depends on every node behind the clients.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[Dependency::liveness(&["balancer", "backend", "router", "database"])
        .with_extra_recovery(system::declare::readmission_time)],
    size_limits: system::declare::size_limits,
    actions: &[HarmfulAction::new("decommission", Harm::Removes)],
    errors_from: Some("error_from"),
    ..FaultModel::DEFAULT
};
