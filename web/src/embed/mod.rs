//! Embed mode, for running inside an iframe on another site.
//!
//! The surrounding page is the host. `protocol` defines the messages that it exchanges with the app.

pub mod protocol;
pub mod update;
pub mod view;

/// Returns the ideal height (px) of an embed with this width: the stage, plus the title, the verdict and
/// optionally the playback controls.
pub fn preferred_height(width: f64, show_controls: bool) -> f64 {
    let bars_height = if show_controls { 134.0 } else { 80.0 };
    bars_height + (width * 0.45).clamp(200.0, 520.0).round()
}
