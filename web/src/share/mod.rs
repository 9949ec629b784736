//! Sharing a run as a link, an embed snippet, an image or a file.

mod export;
pub mod model;
mod update;
pub mod view;
