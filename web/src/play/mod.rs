//! Watching a run: the player and its timeline, a story's captions, and the status line.

pub(crate) mod playback;
pub(crate) mod story;
pub(crate) mod timeline;
pub(crate) mod verdict;
