//! Architectures: users, services, caches, CDNs and external APIs in front of netsplit's other systems.
//!
//! A [`Design`] lists the *parts*, which are the boxes of its diagram, and who calls whom. [`build`] turns it into a
//! [`Composite`](netsplit_sim::composite::Composite). [`Run`] reads the results: each part's load, latency and
//! errors, the bottleneck, the trace of any request, and the end-to-end findings.
//!
//! - The *front* is the simulation of the parts that this crate implements, such as users, services and caches.
//! - Any other part is an *existing system*, such as Kafka. It runs as a separate simulation, called a *member*.
//! - A *stand-in* is a node of the front that represents a member's server, so that faults can name that server.
//! - An *order* is any request of a user, and a *span* is one interval in its life, as in distributed tracing.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod autoscaler;
mod build;
mod capabilities;
mod connection_limits;
mod consumers;
mod endpoint;
mod ledger;
mod message;
mod narration;
mod node;
pub mod params;
mod pipeline;
mod promises;
mod record_board;
pub mod report;
mod scene;
mod sparse;
pub mod spec;

use netsplit_parts::build_on_demand;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, Invariant, Needs, Pattern, ServerCount, System, Uses};
use netsplit_sim::declare::{ActionKind, Layout, NodeRole};

pub use build::{BuiltMember, build};
use capabilities::{CAPABILITIES, VOCABULARY};
pub use ledger::span::{Action, Ending, Span, SpanKind};
pub use ledger::{Finding, Totals};
pub use promises::{ACKNOWLEDGED_KEPT, CHARGED_ONCE, EXACTLY_ONCE, FRESH_CACHE, PAID_SHIPPED};
pub use report::Run;
use spec::Design;
pub use spec::{Category, PART_KINDS, PartKind};

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&DESIGN],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// An external API, such as a payment provider, keeps its idempotency keys on disk. Each part has its own system's fault model.
static FAULT_MODEL: FaultModel =
    FaultModel { dependencies: &[Dependency::disks(&["api"])], ..FaultModel::DEFAULT };

/// The pattern of designs. Pickers do not list it, because a design is built instead of picked.
pub static ARCHITECTURE: Pattern = Pattern { id: "architecture" };

/// The id of the action that empties a cache server or a CDN edge.
pub const PURGE: &str = "purge";

/// The record that all designs share. Their parameters and guarantees depend on their parts, so it declares no
/// parameters, and its `build` gives a design without parts.
pub static DESIGN: Algorithm = Algorithm {
    id: "design",
    pattern: &ARCHITECTURE,
    semantics: 9,
    nodes: ServerCount { min: 0, max: 0, default: 0 },
    // Indexed by `Category`. Those from "balancer" to "processor" are for the stand-ins of existing systems' servers.
    roles: &[
        NodeRole { id: "users", prefix: "c", tier: 0, client: true },
        NodeRole { id: "service", prefix: "n", tier: 3, client: false },
        NodeRole { id: "cache", prefix: "n", tier: 4, client: false },
        NodeRole { id: "cdn", prefix: "n", tier: 1, client: false },
        NodeRole { id: "api", prefix: "n", tier: 4, client: false },
        NodeRole { id: "balancer", prefix: "lb", tier: 2, client: false },
        NodeRole { id: "store", prefix: "n", tier: 4, client: false },
        NodeRole { id: "queue", prefix: "n", tier: 4, client: false },
        NodeRole { id: "cluster", prefix: "n", tier: 2, client: false },
        NodeRole { id: "processor", prefix: "n", tier: 4, client: false },
        NodeRole { id: "global_balancer", prefix: "n", tier: 1, client: false },
    ],
    operations: &[Object::WORK],
    messages: message::Kind::KINDS,
    layout: Layout::Tiers,
    series: Measured::SERIES,
    lanes: &["bottleneck"],
    actions: &[ActionKind::on_system(PURGE)],
    uses: |_| Uses::DATA,
    promises: |_| promises::ALL.to_vec(),
    // Each of these guarantees is decided by the invariant with the same id.
    invariants: &[
        Invariant::equivalent_to(CHARGED_ONCE, CHARGED_ONCE).needs(Needs::Request),
        Invariant::equivalent_to(PAID_SHIPPED, PAID_SHIPPED).needs(Needs::Request),
        Invariant::equivalent_to(FRESH_CACHE, FRESH_CACHE).needs(Needs::Request),
        Invariant::equivalent_to(EXACTLY_ONCE, EXACTLY_ONCE).needs(Needs::Request),
    ],
    build: build_on_demand!(|setup| build(&Design::default(), setup, Vec::new())),
    ..Algorithm::DEFAULTS
};

netsplit_parts::measures! {
    /// Metrics of the whole design.
    struct Measured {
        calls: total().in_chart("calls"),
        retries: total().in_chart("calls"),
        queued: gauge(),
        hit_rate: gauge(),
        charged_twice: gauge().in_chart("findings"),
        unshipped: gauge().in_chart("findings"),
        stale_reads: gauge().in_chart("findings"),
    }
}
