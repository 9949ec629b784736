//! Declares what a system can do, so that shared code never has to ask which system it is.
//!
//! Each system declares one [`Capabilities`] as `CAPABILITIES`, which covers all of its algorithms, and one
//! [`Vocabulary`] as `VOCABULARY`.
//!
//! ```
//! use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference};
//!
//! // A batch job has no clients, and its most instructive setting is the shuffle service.
//! static CAPABILITIES: Capabilities = Capabilities {
//!     accepts_clients: false,
//!     accepts_operations: false,
//!     featured_actions: &[FeaturedAction::new("kill_executor")],
//!     first_difference: FirstDifference::Param("shuffle_service"),
//!     ..Capabilities::DEFAULT
//! };
//! ```

mod actions;
pub mod ignored;
mod part;
pub mod script;
mod vocabulary;

use netsplit_sim::declare::Settings;
use netsplit_sim::time::{Nanos, SECOND};

use crate::narration::Narrator;

pub use actions::{OneTimeAction, StartAction};
pub use part::PartRules;
pub use vocabulary::Vocabulary;

/// Given the settings and the size of the cluster, returns the numbers in the names of the first role's nodes: first
/// those that the run starts with, and then the spares.
pub type ServerNumbers = fn(&Settings, u32) -> Vec<u32>;

/// The facts about one system that the page, the command line and the analyses use. Start from [`Self::DEFAULT`].
#[derive(Clone, Copy, Debug)]
pub struct Capabilities {
    /// Whether it models one product, such as Kafka, rather than a technique that many products use.
    pub is_product: bool,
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
    /// Whether its clients send a fixed mix of requests at a fixed rate, which no fault changes.
    pub has_fixed_workload: bool,
    /// Whether its own nodes generate requests at a rate that its settings give, instead of following `workload`.
    pub has_own_traffic: bool,
    /// Whether its guarantees do not say which faults they tolerate, so that a search has to guess.
    pub lacks_assumptions: bool,
    /// Whether every run also checks the properties that it does not guarantee, so that no finding means that they held.
    pub checks_every_property: bool,
    /// Whether it keeps a trace of each request.
    pub traces_requests: bool,
    /// Whether its links have different default transports.
    pub mixes_transports: bool,
    /// Whether its map shows rates over a second instead of single messages.
    pub shows_rates: bool,
    /// Whether the user names its kinds of message, so that they are not translated. The first kind stands for all
    /// that have none of their own.
    pub has_verbatim_messages: bool,
    /// Whether its nodes are machines that run containers.
    pub has_containers: bool,
    /// Whether the user can make its servers Byzantine. Its watch must also [allow twins](netsplit_sim::twins).
    pub allows_twins: bool,
    /// The length of its longest run.
    pub max_duration: Nanos,
    /// The length of a run whose document gives none, if that is not the usual one.
    pub default_duration: Option<Nanos>,
    /// If minutes pass between its steps, the id of the parameter that holds the mean interval.
    pub step_interval_param: Option<&'static str>,
    /// An action that works only once, and that one of its guarantees is about.
    pub one_time_action: Option<&'static OneTimeAction>,
    /// Returns its language and sessions, if a script drives it. Use `on_demand!` in the function.
    pub script: Option<fn() -> &'static dyn script::Script>,
    /// Returns its explanations of itself. Use [`narrator_on_demand!`](crate::narrator_on_demand) for the function.
    pub narrator: Option<fn() -> &'static Narrator>,
    /// The numbers in its servers' names, if they do not count up from 1.
    pub server_numbers: Option<ServerNumbers>,
    /// Whether its guarantees are about nodes that join and fail, so that a search also attacks those that a scenario adds.
    pub has_churn: bool,
    /// The actions that a new scenario starts with, if the system does nothing by itself.
    pub start_actions: &'static [StartAction],
    /// How it behaves as a part of a design.
    pub as_part: &'static PartRules,
    /// The actions that are as central to the system as faults are. They come first in a node's menu.
    pub featured_actions: &'static [FeaturedAction],
    /// The ids of the settings that matter most, separated by spaces; `nodes` is the size of the cluster. The page shows
    /// the first four that an algorithm has above the map.
    pub key_settings: &'static str,
    /// The algorithms whose [readable](crate::names::Naming) keys are a prefix and a number, such as "user17". This keeps the keys' order visible.
    pub key_prefixes: &'static [KeyPrefix],
    /// The setting that a new comparison varies.
    pub first_difference: FirstDifference,
}

impl Capabilities {
    /// A system whose clients send requests, and that is compared with the other algorithms of its pattern.
    pub const DEFAULT: Self = Self {
        is_product: false,
        accepts_clients: true,
        accepts_operations: true,
        has_slow_events: false,
        has_immune_clients: false,
        has_final_phase: false,
        plays_in_real_time: false,
        has_fixed_workload: false,
        has_own_traffic: false,
        lacks_assumptions: false,
        checks_every_property: false,
        traces_requests: false,
        mixes_transports: false,
        shows_rates: false,
        has_verbatim_messages: false,
        has_containers: false,
        allows_twins: false,
        max_duration: 24 * 3_600 * SECOND,
        default_duration: None,
        step_interval_param: None,
        one_time_action: None,
        script: None,
        narrator: None,
        server_numbers: None,
        has_churn: false,
        start_actions: &[],
        as_part: &PartRules::DEFAULT,
        featured_actions: &[],
        key_settings: "nodes",
        key_prefixes: &[],
        first_difference: FirstDifference::Algorithm(None),
    };
}

/// The word that an algorithm's readable keys begin with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyPrefix {
    pub algorithm: &'static str,
    pub prefix: &'static str,
}

/// An action that comes first in a node's menu, and gets a button in the inspector.
#[derive(Clone, Copy, Debug)]
pub struct FeaturedAction {
    pub id: &'static str,
    /// The roles of the nodes that offer it. An action that takes a node needs none, because the nodes that it
    /// accepts offer it.
    pub offered_by: &'static [&'static str],
    /// Whether it is available only while the system proposes it as its remedy.
    pub only_as_remedy: bool,
}

impl FeaturedAction {
    /// Features the action `id`.
    pub const fn new(id: &'static str) -> Self {
        Self { id, offered_by: &[], only_as_remedy: false }
    }

    #[must_use]
    pub const fn offered_by(self, offered_by: &'static [&'static str]) -> Self {
        Self { offered_by, ..self }
    }

    #[must_use]
    pub const fn only_as_remedy(self) -> Self {
        Self { only_as_remedy: true, ..self }
    }
}

/// The setting in which the second run of a new comparison differs from the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstDifference {
    /// Another algorithm of the same pattern: the one with this id. Without an id, a key setting differs at first. With
    /// any other variant, the system cannot be compared with another algorithm.
    Algorithm(Option<&'static str>),
    /// The number of nodes.
    Nodes,
    /// The first parameter with this id. It also matches the parameter of a part, such as `checkout.workers`.
    Param(&'static str),
}
