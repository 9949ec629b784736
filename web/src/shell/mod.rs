//! The user interface around the run: modes, tabs, drawers, dialogs, toasts and the selection.
//!
//! `model::Ui` holds that state. `mode` derives the initial mode from the URL, `announcer` narrates the run
//! for screen readers, and `island` wraps the forms that keep their own state between renders.

mod announcer;
pub mod details;
pub mod dialogs;
pub mod island;
pub mod menu;
pub mod mode;
pub mod model;
pub mod page_frame;
pub mod run_bar;
pub mod tool_row;
pub mod top_bar;
pub mod update;
pub mod view;
