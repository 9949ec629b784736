//! The data types, replication modes and planted bugs.

use netsplit_sim::declare::{Param, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{Parameter, Setting, choice, concat, duration, switch};
use netsplit_parts::{choices, parameters};

parameters! {
    /// The replica settings that all data types share.
    pub(crate) struct Config {
        by: ReplicationMode = ReplicationMode::OPTION,
        interval: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
    }
}

choices! {
    /// How updates reach the other replicas.
    pub(crate) enum ReplicationMode {
        /// Each replica periodically sends its full state to a random peer.
        State = "state",
        /// Each replica sends the deltas that a peer has not acknowledged.
        Delta = "delta",
        /// Each update is broadcast, and applied once in causal order.
        Operations = "operations",
    }
}

choices! {
    /// The replicated data type: a CRDT or a naive alternative.
    pub enum Kind {
        /// A PN-counter, with increments and decrements per site.
        PnCounter = "pn",
        /// A grow-only G-counter, with increments per site.
        GCounter = "g",
        /// A single integer, merged by taking the maximum.
        MaxCounter = "largest",
        /// A single integer, merged by adding.
        SumCounter = "added",
        /// A last-writer-wins register.
        LwwRegister = "last_writer",
        /// A multi-value register, which keeps all concurrent values.
        MultiValueRegister = "multi_value",
        /// A register in which the last value to arrive wins.
        LastArrivalRegister = "arrival",
        /// An add-wins set (OR-set), in which an add beats a concurrent remove.
        AddWinsSet = "add_wins",
        /// A set without tags.
        PlainSet = "plain",
        /// A replicated growable array (RGA), in which each character refers to its predecessor.
        Rga = "rga",
        /// A text that is edited by position.
        IndexedText = "index",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// A merge adds the per-site counts instead of taking the maximum.
        MergeAddsCounts = "adds",
        /// A duplicated operation is applied again.
        AppliesDuplicates = "twice",
        /// A merge keeps only one of several concurrent values.
        DropsConcurrentValues = "one_value",
        /// A merge ignores the causal contexts, so removed elements return.
        IgnoresCausalContext = "no_context",
        /// A character is inserted directly after its predecessor, ignoring concurrent inserts.
        IgnoresConcurrentInserts = "no_order",
    }
}

/// The abstract data type that clients see.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Data {
    Counter,
    Register,
    Set,
    Text,
}

impl Kind {
    /// The abstract data type that this type implements.
    pub(crate) const fn data(self) -> Data {
        match self {
            Self::PnCounter | Self::GCounter | Self::MaxCounter | Self::SumCounter => Data::Counter,
            Self::LwwRegister | Self::MultiValueRegister | Self::LastArrivalRegister => Data::Register,
            Self::AddWinsSet | Self::PlainSet => Data::Set,
            Self::Rga | Self::IndexedText => Data::Text,
        }
    }

    /// Whether this is a naive type instead of a CRDT.
    pub const fn is_plain(self) -> bool {
        matches!(
            self,
            Self::MaxCounter
                | Self::SumCounter
                | Self::LastArrivalRegister
                | Self::PlainSet
                | Self::IndexedText
        )
    }
}

/// The settings that determine how states are merged and updates applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    pub(crate) kind: Kind,
    /// The planted bug, if any.
    pub(crate) broken: PlantedBug,
}

impl Rules {
    pub(crate) fn of(settings: &Settings) -> Self {
        let kind = settings.get("type").and_then(Kind::read).unwrap_or(Kind::PnCounter);
        let bug = settings.get("broken").and_then(PlantedBug::read).unwrap_or(PlantedBug::Nothing);
        Self { kind, broken: bug }
    }

    /// Whether merging a state with no new updates is guaranteed to be a no-op.
    pub(crate) fn is_sound(self) -> bool {
        !self.kind.is_plain() && self.broken == PlantedBug::Nothing
    }
}

const COUNTERS: Parameter<Kind> = choice(&["pn", "g", "largest", "added"]);
const REGISTERS: Parameter<Kind> = choice(&["last_writer", "multi_value", "arrival"]);
const SETS: Parameter<Kind> = choice(&["add_wins", "plain"]);
const TEXTS: Parameter<Kind> = choice(&["rga", "index"]);

/// The number of shared parameters: the replica settings, the type and the planted bug.
const SHARED_PARAM_COUNT: usize = Config::TABLE.len() + 2;

const fn table(kind: Parameter<Kind>, bug: Parameter<PlantedBug>) -> [Param; SHARED_PARAM_COUNT] {
    concat(&[&[kind.param("type")], Config::TABLE, &[bug.in_group("broken").param("broken")]])
}

/// Parameters of counters. With `check`, a site rejects decrements that exceed its local value.
pub(crate) const COUNTER: &[Param] = &concat::<Param, { SHARED_PARAM_COUNT + 1 }>(&[
    &table(COUNTERS, choice(&["none", "adds", "twice"])),
    &[switch(false).param("check")],
]);
pub(crate) const REGISTER: &[Param] = &table(REGISTERS, choice(&["none", "one_value"]));
pub(crate) const SET: &[Param] = &table(SETS, choice(&["none", "no_context"]));
pub(crate) const TEXT: &[Param] = &table(TEXTS, choice(&["none", "no_order"]));
