//! The node roles that most systems list in [`Algorithm::roles`](crate::record::Algorithm::roles).
//!
//! Define any other role directly: `NodeRole { id: "master", prefix: "m", tier: 0, client: false }`.

use netsplit_sim::declare::NodeRole;

/// Servers, named n1, n2 and so on.
pub const SERVER: NodeRole = NodeRole { id: "server", prefix: "n", tier: 1, client: false };

/// The clients that run the workload, named c1, c2 and so on.
pub const CLIENT: NodeRole = NodeRole { id: "client", prefix: "c", tier: 0, client: true };
