//! The declarations that the textbook algorithms have in common.

use netsplit_sim::declare::{Aspect, Promise};
use netsplit_sim::network::Transport;

use crate::node_roles::SERVER;
use crate::record::{Algorithm, Invariant, TIME, Uses};

/// The defaults for a fixed group of equal nodes, which exchange datagrams and have no clients.
pub const DEFAULTS: Algorithm = Algorithm {
    pattern: TIME,
    roles: &[SERVER],
    operations: &[],
    transport: Transport::Datagram,
    uses: |_| Uses { clients: false, keys: false, work: false, ..Uses::DATA },
    ..Algorithm::DEFAULTS
};

/// Declares the invariant that decides the promise with the same id.
pub const fn invariant(id: &'static str) -> Invariant {
    Invariant::equivalent_to(id, id)
}

/// Declares a promise that holds under every fault.
pub const fn promise(id: &'static str) -> Promise {
    Promise::new(id, Aspect::Consistency, &[])
}

/// Declares a promise that depends on the settings. `denial` names the sentence for when it is not made.
pub const fn promise_if(id: &'static str, promised: bool, denial: &'static str) -> Promise {
    Promise { promised, sentence: if promised { "" } else { denial }, ..promise(id) }
}
