//! The targets and parameters of a system's operator actions.

use netsplit_sim::declare::Settings;
use netsplit_sim::time::Nanos;

/// The targets or the parameters of some actions.
#[derive(Clone, Copy, Debug)]
pub struct ActionRules {
    pub(super) ids: &'static [&'static str],
    /// Empty if these rules do not restrict the targets.
    pub(super) roles: &'static [&'static str],
    pub(super) params: &'static [ActionParam],
}

impl ActionRules {
    /// Restricts the actions `ids` to the nodes with one of these roles.
    pub const fn on_roles(ids: &'static [&'static str], roles: &'static [&'static str]) -> Self {
        Self { ids, roles, params: &[] }
    }

    /// Gives the actions `ids` these parameters.
    pub const fn with_params(ids: &'static [&'static str], params: &'static [ActionParam]) -> Self {
        Self { ids, roles: &[], params }
    }
}

/// A parameter of an action.
///
/// [`Action::args`](netsplit_sim::node::Action::args) has one number for each parameter, in the order of their
/// declaration: a flag as 0 or 1, a count, or a node's index. An omitted count or node is `u64::MAX`. A text takes one
/// number per character, so it must come last.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct ActionParam {
    /// Its name in documents.
    pub id: &'static str,
    /// The message id of its label.
    pub label: &'static str,
    /// Its type.
    pub kind: ActionParamKind,
    /// The count that a form submits if the user enters none.
    pub suggestion: Option<u32>,
}

impl ActionParam {
    /// Declares a parameter.
    pub const fn new(id: &'static str, label: &'static str, kind: ActionParamKind) -> Self {
        Self { id, label, kind, suggestion: None }
    }

    /// Sets the [`suggestion`](Self::suggestion).
    #[must_use]
    pub const fn suggesting(self, count: u32) -> Self {
        Self { suggestion: Some(count), ..self }
    }
}

/// The type of an [`ActionParam`].
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum ActionParamKind {
    /// A Boolean that is false by default.
    Flag,
    /// A whole number from 0 to this maximum.
    Count(u32),
    /// The name of an object.
    Name,
    /// A string with at most this many characters.
    Text(u32),
    /// The contents of a file.
    File,
    /// The name of a node.
    Node,
}

/// An action that works only once in a run, such as spending a coin. A guarantee is about its effect, so a search for a
/// violation of that guarantee adds the action.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct OneTimeAction {
    /// The action's id.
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
#[non_exhaustive]
pub struct StartAction {
    /// Its time.
    pub at: Nanos,
    /// The action's id.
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
