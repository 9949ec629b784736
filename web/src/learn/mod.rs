//! Learning: interactive lessons, and the questions in a story.

pub(crate) mod lesson;
pub(crate) mod practice;
pub(crate) mod quiz;
