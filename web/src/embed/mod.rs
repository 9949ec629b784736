//! Embed mode, for running inside an iframe on another site.
//!
//! The surrounding page is the host. `protocol` defines the messages that it exchanges with the app.

pub mod protocol;
pub mod update;
pub mod view;

/// The height that a story's map, board and legend need (px).
const MIN_STORY_STAGE_HEIGHT: f64 = 430.0;

/// Returns the ideal height (px) of an embed with this width: the stage, plus the title, the verdict, and
/// optionally the playback controls and a story's caption.
pub fn preferred_height(width: f64, show_controls: bool, has_captions: bool) -> f64 {
    let bars_height = if show_controls { 134.0 } else { 80.0 };
    let stage_height = (width * 0.45).clamp(200.0, 520.0).round();
    if !has_captions {
        return bars_height + stage_height;
    }
    // These match `.narration` in `static/css/narration.css`.
    let caption_height = if width < 600.0 { 136.0 } else { 80.0 };
    bars_height + caption_height + stage_height.max(MIN_STORY_STAGE_HEIGHT)
}
