//! Invariant checking during a run.
//!
//! A [`Watch`] inspects the state of all nodes after each event and reports a [`Violation`] if an invariant
//! no longer holds. A system selects its watch with [`Node::Watch`](crate::Node::Watch), and
//! [`Simulation::watch_invariants`](crate::Simulation::watch_invariants) turns it on.
//!
//! A watch can accumulate state, so it must be on from the start of the run, including while the past is
//! replayed.

use crate::node::NodeId;
use crate::view::Text;

/// A report that an invariant was violated.
#[derive(Clone, Debug, PartialEq)]
pub struct Violation {
    /// The id of the invariant, such as `election_safety`.
    pub invariant: &'static str,
    /// The nodes whose states violate it.
    pub nodes: Vec<NodeId>,
    /// An explanation for the user.
    pub text: Text,
    /// Whether the run had already left an assumption that only the watch can check, such as a
    /// [watched condition](crate::declare::Condition::is_watched).
    pub is_excused: bool,
}

impl Violation {
    /// Creates a violation that involves the nodes at these indices.
    pub fn new(invariant: &'static str, nodes: &[usize], text: Text) -> Self {
        Self::on_nodes(invariant, nodes.iter().map(|node| NodeId(*node as u32)).collect(), text)
    }

    /// Creates a violation that involves these nodes.
    pub fn on_nodes(invariant: &'static str, nodes: Vec<NodeId>, text: Text) -> Self {
        Self { invariant, nodes, text, is_excused: false }
    }

    #[must_use]
    pub fn excused(self) -> Self {
        Self { is_excused: true, ..self }
    }
}

/// An invariant checker for nodes of type `N`. Use `()` if there is nothing to check.
///
/// A watch is included in snapshots, so it rewinds with the simulation. It cannot influence the run: nodes
/// never see it, and it is not part of the trace hash.
pub trait Watch<N>: Clone + Default + 'static {
    /// Whether the watch checks anything. If false, the call to [`Watch::after`] is compiled out.
    const ACTIVE: bool = true;

    /// Whether the system's nodes can get [twins](crate::twins). If false, the engine's support for them is compiled out.
    const ALLOWS_TWINS: bool = false;

    /// Called when `node` gets a twin. From then on, [`Watch::after`] is called for neither copy.
    fn mark_byzantine(&mut self, _node: NodeId) {}

    /// Called before [`Watch::after`], for an invariant that depends on the engine's state, such as the messages in flight.
    fn inspect_engine(&mut self, _core: &crate::core::Core) {}

    /// Checks the invariants after `node` has handled an event. `up[i]` is true if node `i` is running.
    ///
    /// Report each violation once, not after every later event.
    fn after(&mut self, nodes: &[N], node: NodeId, up: &[bool]) -> Option<Violation>;

    /// Checks the invariants that a crash alone can violate, after `node` has crashed and lost its state.
    fn after_crash(&mut self, _nodes: &[N], _node: NodeId, _up: &[bool]) -> Option<Violation> {
        None
    }

    /// Returns another violation that the same event caused. Once [`Watch::after`] has reported one, this is called
    /// until it returns `None`.
    fn next_violation(&mut self) -> Option<Violation> {
        None
    }

    /// Says why the watch has skipped a check of this invariant, if it has. The invariant's promise is then undecided.
    fn skipped_check(&self, _invariant: &str) -> Option<Text> {
        None
    }

    /// The number of acknowledged writes that conflicts have discarded, in a system where only the watch can tell.
    fn discarded_writes(&self, _nodes: &[N]) -> Option<u64> {
        None
    }

    /// Estimates the heap bytes that a clone allocates. Leave out shared data; a few kilobytes can be
    /// ignored.
    fn heap_bytes(&self) -> usize {
        0
    }
}

impl<N> Watch<N> for () {
    const ACTIVE: bool = false;

    fn after(&mut self, _: &[N], _: NodeId, _: &[bool]) -> Option<Violation> {
        None
    }
}
