//! Showing a run to others: as a link, an embed, slides or a story.

pub(crate) mod embed;
pub(crate) mod lecture;
pub(crate) mod share;
pub(crate) mod story_editor;
