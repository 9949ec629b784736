//! Declares the parameters that a document can set for a single node, in `system.overrides`.
//!
//! The declarations decide what happens: an override that they do not allow never reaches the node, and gets a warning.
//! So a build function can pass all of [`Setup::settings_of`](crate::record::Setup::settings_of) to a node, and still
//! rely on every other parameter being the same everywhere.

/// The parameters for which the nodes of one role can have their own values.
#[derive(Clone, Copy, Debug)]
pub struct NodeParams {
    role: &'static str,
    nodes: Nodes,
    ids: Ids,
}

/// Some of a role's nodes.
#[derive(Clone, Copy, Debug)]
pub enum Nodes {
    All,
    First,
    AllButFirst,
}

/// A set of parameters. The ids are separated by spaces.
#[derive(Clone, Copy, Debug)]
enum Ids {
    Only(&'static str),
    AllBut(&'static str),
}

impl NodeParams {
    /// Allows the parameters with these ids, which are separated by spaces.
    pub const fn only(role: &'static str, ids: &'static str) -> Self {
        Self { role, nodes: Nodes::All, ids: Ids::Only(ids) }
    }

    /// Allows every parameter except those with these ids, which are separated by spaces.
    pub const fn all_but(role: &'static str, ids: &'static str) -> Self {
        Self { role, nodes: Nodes::All, ids: Ids::AllBut(ids) }
    }

    /// Allows every parameter.
    pub const fn all(role: &'static str) -> Self {
        Self::all_but(role, "")
    }

    /// Narrows the declaration to some of the role's nodes.
    #[must_use]
    pub const fn on(self, nodes: Nodes) -> Self {
        Self { nodes, ..self }
    }

    /// Returns whether this declaration is about the node with this role and this number in its name.
    pub fn covers(&self, role: &str, number: u32) -> bool {
        let has_number = match self.nodes {
            Nodes::All => true,
            Nodes::First => number == 1,
            Nodes::AllButFirst => number != 1,
        };
        self.role == role && has_number
    }

    /// Returns whether its nodes can have their own value of this parameter.
    pub fn allows(&self, id: &str) -> bool {
        let is_in = |ids: &str| ids.split(' ').any(|listed| listed == id);
        match self.ids {
            Ids::Only(ids) => is_in(ids),
            Ids::AllBut(ids) => !is_in(ids),
        }
    }
}
