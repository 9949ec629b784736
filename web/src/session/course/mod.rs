//! The learner's state: the lesson in progress, its result, and the progress through the course.
//!
//! It is here, below the lesson's views in `learn`, because a lesson restricts the tools of every feature.

pub(crate) mod model;
pub(crate) mod outline;
pub(crate) mod record;
pub(crate) mod result;
pub(crate) mod settings;
pub(crate) mod store;
