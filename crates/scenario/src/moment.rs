//! Moments: the captions that narrate a scenario as a story.

use crate::Duration;
use crate::breakpoint::BreakpointSpec;
use crate::record::{FieldVisitor, Record, impl_serde};

/// One caption of a story. It has either `at` or `when`. A scenario lists its moments in chronological order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Moment {
    /// The time of the moment.
    pub at: Option<Duration>,
    /// A condition. The moment occurs when it first holds after the previous moment.
    pub when: Option<BreakpointSpec>,
    /// A short label for the timeline, such as "n2 crashes". At most [`crate::limits::LABEL_CHARS`]
    /// characters.
    pub label: String,
    /// One sentence that describes what the stage shows at this moment.
    pub text: String,
}

impl Record for Moment {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("at", &mut self.at);
        visitor.optional("when", &mut self.when);
        visitor.optional("label", &mut self.label);
        visitor.required("text", &mut self.text);
    }
}

impl_serde!(Moment);
