//! The Inspector tab, which describes the current selection.
//!
//! `view` picks the page for the selected `node`, `link`, `message`, `fault`, consistency `violation` or
//! violated `invariant`. A node's page also includes its `last_change`, its `internals`, its data `structures`,
//! and a `console` for sending it commands. With nothing selected, the tab shows the scenario's `guide`.

pub(crate) mod branch;
mod console;
mod fault;
mod guide;
mod internals;
mod invariant;
mod last_change;
mod link;
mod message;
mod node;
pub mod structures;
pub mod view;
mod violation;
