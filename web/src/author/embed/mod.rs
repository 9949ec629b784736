//! Embed mode, for running inside an iframe on another site.
//!
//! The surrounding page is the host. `protocol` defines the messages that it exchanges with the app.

pub mod protocol;
pub mod update;
pub mod view;

/// The height that a story's map, board and legend need (px).
const MIN_STORY_STAGE_HEIGHT: f64 = 430.0;

/// The height that a lesson's longest step needs beside the stage, and above it in a narrow embed (px).
const LESSON_HEIGHT: f64 = 640.0;
const NARROW_LESSON_HEIGHT: f64 = 740.0;

/// The kind of content in an embed, which determines its height.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Content {
    /// Only the run.
    #[default]
    Run,
    /// A story with its captions.
    Story,
    Lesson,
}

impl Content {
    pub fn new(is_lesson: bool, has_captions: bool) -> Self {
        match (is_lesson, has_captions) {
            (true, _) => Self::Lesson,
            (false, true) => Self::Story,
            (false, false) => Self::Run,
        }
    }
}

/// Returns the ideal height (px) of an embed with this width: the stage, plus the title, the verdict, and
/// optionally the playback controls and a story's caption or a lesson's step.
pub fn preferred_height(width: f64, show_controls: bool, content: Content) -> f64 {
    let bars_height = if show_controls { 134.0 } else { 80.0 };
    let stage_height = (width * 0.45).clamp(200.0, 520.0).round();
    let is_narrow = width < 600.0;
    match content {
        // This matches `.live-caption` in `static/css/stage.css`.
        Content::Run => bars_height + stage_height + if is_narrow { 68.0 } else { 52.0 },
        Content::Story => {
            // These match `.narration` in `static/css/narration.css`.
            let caption_height = if is_narrow { 136.0 } else { 80.0 };
            bars_height + caption_height + stage_height.max(MIN_STORY_STAGE_HEIGHT)
        }
        Content::Lesson if is_narrow => NARROW_LESSON_HEIGHT,
        Content::Lesson => LESSON_HEIGHT,
    }
}
