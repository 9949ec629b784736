//! Kinds of node that most systems have.

use netsplit_sim::declare::NodeRole;

/// A server: n1, n2 …
pub const SERVER: NodeRole = NodeRole { id: "server", prefix: "n", tier: 1, client: false };

/// A client of the workload: c1, c2 …
pub const CLIENT: NodeRole = NodeRole { id: "client", prefix: "c", tier: 0, client: true };
