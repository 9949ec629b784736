//! What is replicated, how updates travel, and which mistakes there are to find.

use netsplit_sim::declare::{Param, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{Parameter, Setting, choice, concat, duration, switch};
use netsplit_parts::{choices, parameters};

parameters! {
    /// Settings of a replica, whatever it replicates.
    pub struct Config {
        by: By = By::OPTION,
        interval: Nanos = duration(500 * MILLISECOND, MILLISECOND, 3600 * SECOND),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
    }
}

choices! {
    /// How updates reach the other replicas.
    pub enum By {
        /// Each replica sends all that it has to a random other one, again and again.
        State = "state",
        /// It sends what the other one lacks, until that says that it has it.
        Delta = "delta",
        /// It sends each update to all, and all apply it once, in causal order.
        Operations = "operations",
    }
}

choices! {
    /// The type of what is replicated: a CRDT, or what one writes in its place without a thought of merges.
    pub enum Kind {
        /// A counter that goes up and down: what each site added, and what it took away.
        UpDown = "pn",
        /// A counter that only grows: what each site added.
        Grows = "g",
        /// One number; of two the larger one stays.
        Largest = "largest",
        /// One number; two are added up.
        Added = "added",
        /// A register with the latest value.
        LastWriter = "last_writer",
        /// A register with all values that have not seen each other.
        MultiValue = "multi_value",
        /// A register with the value that came last.
        Arrival = "arrival",
        /// A set: of an addition and a removal that have not seen each other, the addition wins.
        AddWins = "add_wins",
        /// A set without names for what is in it.
        PlainSet = "plain",
        /// A text of letters that know behind which other one they belong.
        Rga = "rga",
        /// A text whose letters have numbers.
        Index = "index",
    }
}

choices! {
    /// A mistake to find.
    pub enum Mistake {
        /// None.
        Nothing = "none",
        /// A merge adds what each site has counted.
        Adds = "adds",
        /// An operation that comes again is applied again.
        Twice = "twice",
        /// Of values that have not seen each other a merge keeps one.
        OneValue = "one_value",
        /// A merge does not look at what the other one has seen.
        NoContext = "no_context",
        /// A new letter is put right behind the one before it, whoever else wrote there.
        NoOrder = "no_order",
    }
}

/// What users see of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Data {
    /// A number.
    Counter,
    /// A value.
    Register,
    /// Things.
    Set,
    /// Letters.
    Text,
}

impl Kind {
    /// What users see of it.
    #[must_use]
    pub const fn data(self) -> Data {
        match self {
            Self::UpDown | Self::Grows | Self::Largest | Self::Added => Data::Counter,
            Self::LastWriter | Self::MultiValue | Self::Arrival => Data::Register,
            Self::AddWins | Self::PlainSet => Data::Set,
            Self::Rga | Self::Index => Data::Text,
        }
    }

    /// Whether it is none of the CRDTs.
    #[must_use]
    pub const fn is_plain(self) -> bool {
        matches!(self, Self::Largest | Self::Added | Self::Arrival | Self::PlainSet | Self::Index)
    }
}

/// By which rules states are joined and updates applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    /// The type.
    pub kind: Kind,
    /// The mistake, if one is made.
    pub broken: Mistake,
}

impl Rules {
    /// The rules that were chosen.
    #[must_use]
    pub fn of(settings: &Settings) -> Self {
        let kind = settings.get("type").and_then(Kind::read).unwrap_or(Kind::UpDown);
        let broken = settings.get("broken").and_then(Mistake::read).unwrap_or(Mistake::Nothing);
        Self { kind, broken }
    }

    /// Whether it makes no difference to join a state whose updates are all known.
    #[must_use]
    pub fn is_sound(self) -> bool {
        !self.kind.is_plain() && self.broken == Mistake::Nothing
    }
}

const COUNTERS: Parameter<Kind> = choice(&[("pn", ""), ("g", ""), ("largest", ""), ("added", "")]);
const REGISTERS: Parameter<Kind> = choice(&[("last_writer", ""), ("multi_value", ""), ("arrival", "")]);
const SETS: Parameter<Kind> = choice(&[("add_wins", ""), ("plain", "")]);
const TEXTS: Parameter<Kind> = choice(&[("rga", ""), ("index", "")]);

/// How many parameters all of them have: those of every replica, the type and the mistake.
const ROWS: usize = Config::TABLE.len() + 2;

const fn table(kind: Parameter<Kind>, broken: Parameter<Mistake>) -> [Param; ROWS] {
    concat(&[&[kind.param("type")], Config::TABLE, &[broken.in_group("broken").param("broken")]])
}

/// Parameters of counters. A site that checks takes away no more than it sees.
pub const COUNTER: &[Param] = &concat::<Param, { ROWS + 1 }>(&[
    &table(COUNTERS, choice(&[("none", ""), ("adds", ""), ("twice", "")])),
    &[switch(false).param("check")],
]);
/// Parameters of registers.
pub const REGISTER: &[Param] = &table(REGISTERS, choice(&[("none", ""), ("one_value", "")]));
/// Parameters of sets.
pub const SET: &[Param] = &table(SETS, choice(&[("none", ""), ("no_context", "")]));
/// Parameters of texts.
pub const TEXT: &[Param] = &table(TEXTS, choice(&[("none", ""), ("no_order", "")]));
