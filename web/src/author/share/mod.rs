//! Sharing a run as a link, an embed snippet, an image or a file.

pub mod export;
pub mod model;
mod standalone;
pub mod update;
pub mod view;
