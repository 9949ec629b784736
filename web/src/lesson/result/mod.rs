//! The result of a lesson: recording it, showing it, and handing it in as a link.

pub mod link;
pub mod model;
pub(crate) mod record;
pub mod view;
