//! Declares the actions that a system accepts, with their targets and parameters.

/// The declaration of an [`Action`](crate::node::Action) that a system accepts.
#[derive(Clone, Copy, Debug)]
pub struct ActionKind {
    /// The name in documents, such as `add_node`, `decommission` or `transfer_leadership`.
    pub id: &'static str,
    /// Whether the action takes a target node.
    pub on_node: bool,
    /// The ids of the roles that the target may have. If empty, it may be any node but a client.
    pub roles: &'static [&'static str],
    pub params: &'static [ActionParam],
}

impl ActionKind {
    /// Declares an action on the system as a whole.
    pub const fn on_system(id: &'static str) -> Self {
        Self { id, on_node: false, roles: &[], params: &[] }
    }

    /// Declares an action on any node but a client.
    pub const fn on_server(id: &'static str) -> Self {
        Self::on_roles(id, &[])
    }

    /// Declares an action on a node with one of these roles.
    pub const fn on_roles(id: &'static str, roles: &'static [&'static str]) -> Self {
        Self { id, on_node: true, roles, params: &[] }
    }

    /// Gives the action these parameters.
    #[must_use]
    pub const fn with_params(self, params: &'static [ActionParam]) -> Self {
        Self { params, ..self }
    }
}

/// A parameter of an action.
///
/// [`Action::args`](crate::node::Action::args) has one number for each parameter, in the order of their
/// declaration: a flag as 0 or 1, a count, or a node's index. An omitted count or node is `u64::MAX`. A text takes one
/// number per character, so it must come last.
#[derive(Clone, Copy, Debug)]
pub struct ActionParam {
    /// Its name in documents.
    pub id: &'static str,
    /// The message id of its label.
    pub label: &'static str,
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
