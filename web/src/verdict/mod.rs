//! The verdict under the stage (consistency, availability and network health), and the operator notices
//! above it.

pub mod model;
pub mod notices;
pub mod view;
