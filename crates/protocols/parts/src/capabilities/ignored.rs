//! The conditions under which a setting of a design's part has no effect. Lists are separated by spaces.

use Condition::Because;

/// The ids of some settings, and a condition under which they have no effect. If several rules apply to a setting, the
/// first one explains it.
pub type Rule<T = Fact> = (&'static str, Condition<T>);

/// Returns whether a rule's ids include a setting. A list that starts with `*` stands for all settings except those in it.
pub fn covers(ids: &str, setting: &str) -> bool {
    ids.starts_with('*') != ids.split(' ').any(|id| id == setting)
}

/// A reason why a setting has no effect. `T` is a test of the part's surroundings.
#[derive(Clone, Copy, Debug)]
pub enum Condition<T: 'static = Fact> {
    /// This other setting is 0 or false.
    Off(&'static str),
    /// All of these are.
    AllOff(&'static str),
    /// Another setting has one of these values, which are separated by spaces.
    Is { setting: &'static str, values: &'static str },
    /// Both conditions hold. The first is the explanation.
    Both(&'static Self, &'static Self),
    /// The test passes. The message with this id is the explanation.
    Because(&'static str, T),
}

/// Something that can be true of a part in its design.
#[derive(Clone, Copy, Debug)]
pub enum Fact {
    /// True in every design.
    Always,
    /// The opposite of another fact.
    Not(&'static Self),
    /// This setting is neither 0 nor false.
    IsOn(&'static str),
    /// None of these settings has this value.
    NoneIs { settings: &'static str, value: &'static str },
    /// The part runs one of these algorithms.
    Runs(&'static str),
    /// The part has one node.
    OneNode,
    /// No step reads from the part.
    NoReads,
    /// No step writes to it.
    NoWrites,
    /// No step publishes to it.
    NoPublisher,
    /// No service consumes from it.
    NoConsumer,
    /// No stream processor that writes to it has this value for this setting.
    NoWriterWith { setting: &'static str, value: &'static str },
    /// Every request that reaches it is a read, and none is a compensation.
    OnlyReads,
    /// Every request that reaches it is a write.
    OnlyWrites,
    /// It routes to exactly one backend.
    OneBackend,
    /// It routes to fewer backends than this.
    FewerBackendsThan(u32),
    /// The percentage of its backends that this setting gives is less than one backend.
    LessThanOneBackend(&'static str),
}

/// [`Fact::NoReads`], with its explanation.
pub const NO_READS: Condition = Because("design-ignored-no-reads", Fact::NoReads);
/// [`Fact::NoWrites`], with its explanation.
pub const NO_WRITES: Condition = Because("design-ignored-no-writes", Fact::NoWrites);
/// [`Fact::NoConsumer`], with its explanation.
pub const NO_CONSUMER: Condition = Because("design-ignored-no-consumer", Fact::NoConsumer);
