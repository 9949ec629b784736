//! The frame that joins the features' controls: the run's bar, the tool row, dialogs and toasts.
//!
//! `update` changes what is open, and `island` wraps the forms that keep their own state between renders.

pub mod dialogs;
pub mod island;
pub mod page_frame;
pub mod run_bar;
pub mod tool_row;
pub mod update;
pub mod view;
