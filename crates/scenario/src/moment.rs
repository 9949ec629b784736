//! Moments: the captions that narrate a scenario as a story.

use crate::breakpoint::BreakpointSpec;
use crate::lesson::Question;
use crate::record::{FieldVisitor, Record, impl_serde};
use crate::{Duration, Spotlight};

/// One caption of a story. It has either `at` or `when`. A scenario lists its moments in chronological order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Moment {
    pub at: Option<Duration>,
    /// A condition. The moment occurs when it first holds after the previous moment.
    pub when: Option<BreakpointSpec>,
    /// A short label for the timeline, such as "n2 crashes". At most [`crate::limits::LABEL_CHARS`]
    /// characters.
    pub label: String,
    /// One sentence that describes what the stage shows at this moment.
    pub text: String,
    /// What the stage emphasizes. In JSON, its fields are those of the moment.
    pub spotlight: Spotlight,
    /// A question to answer before the story continues.
    pub question: Option<Question>,
    /// A question that a reader may skip. It is asked only if [`crate::Scenario::predict`] is set.
    pub prediction: Option<Question>,
}

impl Record for Moment {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let Self { at, when, label, text, spotlight, question, prediction } = self;
        visitor.optional("at", at);
        visitor.optional("when", when);
        visitor.optional("label", label);
        visitor.required("text", text);
        spotlight.fields(visitor);
        visitor.optional("question", question);
        visitor.optional("prediction", prediction);
    }
}

impl_serde!(Moment);
