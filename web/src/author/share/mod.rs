//! Sharing a run as a link, a figure, an embed snippet, an image or a file.

pub mod export;
mod figure;
pub mod model;
mod standalone;
pub mod trace_export;
pub mod update;
pub mod view;
