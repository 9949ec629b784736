//! The tools for injecting faults.
//!
//! `tool` turns clicks on the stage into a fault. Users pick a tool from the `palette` and adjust it in
//! `tool_options`, or they inject a fault directly from the context `menu` or the `dialog` that lists all
//! faults.

pub mod dialog;
pub mod featured;
pub mod menu;
pub mod palette;
pub mod tool;
pub mod tool_options;
