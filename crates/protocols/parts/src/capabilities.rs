//! Declares what a system can do, so that shared code never has to ask which system it is.
//!
//! Each system exports one [`Capabilities`] as `CAPABILITIES`, which covers all of its algorithms.
//!
//! ```
//! use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference};
//!
//! // A batch job has no clients, and its most instructive setting is the shuffle service.
//! pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
//!     .without_clients()
//!     .featuring(&[FeaturedAction::new("kill_executor")])
//!     .comparing(FirstDifference::Param("shuffle_service"));
//! ```

/// What the page, the command line and the analyses need to know about one system. Start from [`Self::DEFAULT`].
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Capabilities {
    /// Whether a scenario may give the system clients.
    pub accepts_clients: bool,
    /// Whether its clients run single operations that a scenario or the user supplies.
    pub accepts_operations: bool,
    /// Whether one event can take a noticeable amount of real time. Such a run is simulated in bounded slices.
    pub has_slow_events: bool,
    /// Whether faults affect only its servers. Every other node stays up, and reaches all sides of a partition.
    pub has_immune_clients: bool,
    /// Whether its workload ends with a phase in which the clients inspect the final state. That phase follows
    /// `workload.stop`, and assumes that all faults have healed.
    pub has_final_phase: bool,
    /// Whether a run is about its overall traffic rather than single messages, so that it plays in real time.
    pub plays_in_real_time: bool,
    /// The actions that are as central to the system as faults are. They get buttons of their own.
    pub featured_actions: &'static [FeaturedAction],
    /// The setting that a new comparison varies.
    pub first_difference: FirstDifference,
}

impl Capabilities {
    /// A system whose clients send requests, and that is compared with the other algorithms of its pattern.
    pub const DEFAULT: Self = Self {
        accepts_clients: true,
        accepts_operations: true,
        has_slow_events: false,
        has_immune_clients: false,
        has_final_phase: false,
        plays_in_real_time: false,
        featured_actions: &[],
        first_difference: FirstDifference::Algorithm(None),
    };

    /// Clears [`Self::accepts_clients`] and [`Self::accepts_operations`].
    #[must_use]
    pub const fn without_clients(self) -> Self {
        Self { accepts_clients: false, ..self.without_operations() }
    }

    /// Clears [`Self::accepts_operations`].
    #[must_use]
    pub const fn without_operations(self) -> Self {
        Self { accepts_operations: false, ..self }
    }

    /// Sets [`Self::has_slow_events`].
    #[must_use]
    pub const fn with_slow_events(self) -> Self {
        Self { has_slow_events: true, ..self }
    }

    /// Sets [`Self::has_immune_clients`].
    #[must_use]
    pub const fn with_immune_clients(self) -> Self {
        Self { has_immune_clients: true, ..self }
    }

    /// Sets [`Self::has_final_phase`].
    #[must_use]
    pub const fn with_final_phase(self) -> Self {
        Self { has_final_phase: true, ..self }
    }

    /// Sets [`Self::plays_in_real_time`].
    #[must_use]
    pub const fn in_real_time(self) -> Self {
        Self { plays_in_real_time: true, ..self }
    }

    /// Sets [`Self::featured_actions`].
    #[must_use]
    pub const fn featuring(self, featured_actions: &'static [FeaturedAction]) -> Self {
        Self { featured_actions, ..self }
    }

    /// Sets [`Self::first_difference`].
    #[must_use]
    pub const fn comparing(self, first_difference: FirstDifference) -> Self {
        Self { first_difference, ..self }
    }
}

/// An action that gets a button in the fault palette and in the inspector.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct FeaturedAction {
    /// The action's id.
    pub id: &'static str,
    /// The roles of the nodes that offer it. An action that takes a node needs none, because the nodes that it
    /// accepts offer it.
    pub offered_by: &'static [&'static str],
    /// Whether it is available only while the system proposes it as its remedy.
    pub only_as_remedy: bool,
}

impl FeaturedAction {
    /// Features the action `id`.
    #[must_use]
    pub const fn new(id: &'static str) -> Self {
        Self { id, offered_by: &[], only_as_remedy: false }
    }

    /// Sets [`Self::offered_by`].
    #[must_use]
    pub const fn offered_by(self, offered_by: &'static [&'static str]) -> Self {
        Self { offered_by, ..self }
    }

    /// Sets [`Self::only_as_remedy`].
    #[must_use]
    pub const fn only_as_remedy(self) -> Self {
        Self { only_as_remedy: true, ..self }
    }
}

/// The setting in which the second run of a new comparison differs from the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FirstDifference {
    /// Another algorithm of the same pattern: the one with this id, or else the next one. With any other variant,
    /// the system cannot be compared with another algorithm.
    Algorithm(Option<&'static str>),
    /// The number of nodes.
    Nodes,
    /// The first parameter with this id. It also matches the parameter of a part, such as `checkout.workers`.
    Param(&'static str),
}
