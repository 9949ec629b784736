//! A story's prediction questions. Playback stops at each, and the first answers are saved and graded like a lesson's.

pub mod entry;
pub(crate) mod screen;
mod view;
