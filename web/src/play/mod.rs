//! Watching a run: the player and its timeline, a story's captions, the live caption, and the status line.

pub(crate) mod caption;
pub(crate) mod playback;
pub(crate) mod story;
pub(crate) mod timeline;
pub(crate) mod verdict;
