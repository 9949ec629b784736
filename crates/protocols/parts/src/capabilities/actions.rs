//! The actions that have a special role in a system's runs.

use netsplit_sim::declare::Settings;
use netsplit_sim::time::Nanos;

/// An action that works only once in a run, such as spending a coin. A guarantee is about its effect, so a search for a
/// violation of that guarantee adds the action.
#[derive(Clone, Copy, Debug)]
pub struct OneTimeAction {
    pub id: &'static str,
    /// The message id of the warning about a repetition.
    pub repeat_warning: &'static str,
    /// Returns whether the system performs it by itself at the start of a run.
    pub occurs_at_start: fn(&Settings) -> bool,
    /// The id of the guarantee.
    pub promise: &'static str,
    /// The number of [step intervals](super::Capabilities::step_interval_param) that a violation may take.
    pub steps_to_violate: u64,
}

impl OneTimeAction {
    /// Declares such an action. The arguments are in the order of the fields.
    pub const fn new(
        id: &'static str,
        repeat_warning: &'static str,
        occurs_at_start: fn(&Settings) -> bool,
        promise: &'static str,
        steps_to_violate: u64,
    ) -> Self {
        Self { id, repeat_warning, occurs_at_start, promise, steps_to_violate }
    }
}

/// An action of a new scenario.
#[derive(Clone, Copy, Debug)]
pub struct StartAction {
    pub at: Nanos,
    pub id: &'static str,
    /// The name of its node.
    pub node: &'static str,
    /// The text or the name in its first parameter, or empty for none.
    pub argument: &'static str,
}

impl StartAction {
    /// Declares such an action. The arguments are in the order of the fields.
    pub const fn new(at: Nanos, id: &'static str, node: &'static str, argument: &'static str) -> Self {
        Self { at, id, node, argument }
    }
}
