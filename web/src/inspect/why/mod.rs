//! "What happened" and "Show why": the drawer that explains a fault, a violation or a failed request.
//!
//! `job` gets the explanation from a worker, `update` handles the drawer's messages, and `view` renders it. The rest of
//! the app goes through `entry` and `model`, so that those three can be downloaded on demand.

pub mod entry;
mod job;
pub mod model;
pub(crate) mod replay;
mod update;
mod view;
