//! Breakpoints: conditions that pause a run. Story moments and lesson goals use the same conditions.

use crate::Duration;
use crate::record::{FieldVisitor, Record, impl_serde};

/// The fields that select a breakpoint's type. A breakpoint has exactly one of them.
pub(crate) const TRIGGERS: [&str; 7] = ["at", "event", "message", "metric", "fact", "promise", "answered"];

/// The values of [`BreakpointSpec::event`].
pub const EVENTS: [&str; 10] =
    ["notable", "fault", "failed", "lost", "start", "timer", "arrive", "served", "synced", "broken"];

/// The values of [`BreakpointSpec::is`]: the four grades that a report gives a promise, and `violated`, which
/// matches every grade except `kept`.
pub(crate) const GRADES: [&str; 5] = ["kept", "broken", "assumption_broken", "never_promised", "violated"];

/// A field that is only allowed together with a particular trigger.
pub(crate) struct Companion {
    pub(crate) trigger: &'static str,
    pub(crate) field: &'static str,
    pub(crate) required: bool,
}

/// The companion fields of all triggers. In addition, `metric` needs exactly one of `above` and `below`, and
/// `off` is allowed with any trigger.
pub(crate) const COMPANIONS: [Companion; 7] = [
    Companion { trigger: "event", field: "node", required: false },
    Companion { trigger: "metric", field: "above", required: false },
    Companion { trigger: "metric", field: "below", required: false },
    Companion { trigger: "fact", field: "node", required: true },
    Companion { trigger: "fact", field: "becomes", required: true },
    Companion { trigger: "promise", field: "is", required: true },
    Companion { trigger: "answered", field: "within", required: true },
];

/// A breakpoint as written in a document: one of the [`TRIGGERS`], plus the fields that qualify it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BreakpointSpec {
    /// Triggers at this time.
    pub at: Option<Duration>,
    /// Triggers after an event of this kind (one of [`EVENTS`]), on `node` or, without it, on any node.
    pub event: Option<String>,
    /// Triggers when a message of this kind arrives, such as `AppendEntries`.
    pub message: Option<String>,
    /// Triggers when this metric crosses `above` or `below`. The value is the id of one of the algorithm's
    /// series, or `ok`, `failed`, `waiting`, `up` or `together`.
    pub metric: Option<String>,
    /// The threshold that `metric` must rise above.
    pub above: Option<f64>,
    /// The threshold that `metric` must fall below.
    pub below: Option<f64>,
    /// Triggers when a value that `node` displays changes to `becomes`. This is the value's label, or `state`
    /// or `caption`.
    pub fact: Option<String>,
    /// The value that `fact` must change to.
    pub becomes: Option<String>,
    /// The node that `event` or `fact` refers to.
    pub node: Option<String>,
    /// Triggers when the promise with this id gets the grade `is`.
    pub promise: Option<String>,
    /// The grade that `promise` must get, one of [`GRADES`].
    pub is: Option<String>,
    /// Triggers when at least this fraction of all requests got a response in time (see `within`). Requests
    /// that started during the warm-up are not counted.
    pub answered: Option<f64>,
    /// The latency limit for `answered`.
    pub within: Option<Duration>,
    /// Disables the breakpoint without removing it.
    pub off: bool,
}

impl Record for BreakpointSpec {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("at", &mut self.at);
        visitor.optional("event", &mut self.event);
        visitor.optional("message", &mut self.message);
        visitor.optional("metric", &mut self.metric);
        visitor.optional("above", &mut self.above);
        visitor.optional("below", &mut self.below);
        visitor.optional("fact", &mut self.fact);
        visitor.optional("becomes", &mut self.becomes);
        visitor.optional("node", &mut self.node);
        visitor.optional("promise", &mut self.promise);
        visitor.optional("is", &mut self.is);
        visitor.optional("answered", &mut self.answered);
        visitor.optional("within", &mut self.within);
        visitor.optional("off", &mut self.off);
    }
}

impl_serde!(BreakpointSpec);
