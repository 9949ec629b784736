//! The line below a figure's picture: the author's text, a story's moment, or the live caption.

use netsplit_on_demand::{on_demand, part};

use crate::present::narration::{self, CaptionKind};
use crate::run::experiment::Experiment;
use crate::teach::story::reading_seconds;

/// A caption.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The main sentence.
    pub text: String,
    /// The rule behind it, if there is room for that. May be empty.
    pub rule: String,
    /// Whether it reports an event, and not how the system always works.
    pub is_news: bool,
}

/// The live caption, which changes no faster than it can be read.
#[derive(Default)]
pub(super) struct LiveCaption {
    pub line: Line,
    id: &'static str,
    is_violation: bool,
    /// The viewing time that the reader still needs (s).
    seconds_left: f64,
}

impl LiveCaption {
    /// Updates the caption after `seconds` of viewing time.
    pub(super) fn update(&mut self, run: &Experiment, seconds: f64) {
        let caption = on_demand!(part::NARRATION, narration::caption(run));
        let is_violation = caption.kind == CaptionKind::Violation;
        self.seconds_left -= seconds;
        if caption.id != self.id {
            if self.is_being_read() && (self.is_violation || !is_violation) {
                return;
            }
            let is_news = caption.kind != CaptionKind::Rule;
            self.seconds_left = if is_news { reading_seconds(&caption.statement.text) } else { 0.0 };
        }
        let narration::Statement { text, rule, .. } = caption.statement;
        self.line = Line { text, rule, is_news: caption.kind != CaptionKind::Rule };
        self.id = caption.id;
        self.is_violation = is_violation;
    }

    pub(super) fn is_being_read(&self) -> bool {
        self.seconds_left > 0.0
    }
}
