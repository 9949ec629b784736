//! The result of a lesson: recording it, showing it, and handing it in as a link.

pub mod link;
pub mod model;
mod record;
pub mod view;
