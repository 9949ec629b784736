//! Embed mode, for running inside an iframe on another site.
//!
//! The surrounding page is the host. `protocol` defines the messages that it exchanges with the app.

pub mod protocol;
pub mod update;
pub mod view;

/// How high an embed of this width is at its best (px): title, stage, verdict, and the transport where it is shown.
pub fn preferred_height(width: f64, controls: bool) -> f64 {
    let around = if controls { 134.0 } else { 80.0 };
    around + (width * 0.45).clamp(200.0, 520.0).round()
}
