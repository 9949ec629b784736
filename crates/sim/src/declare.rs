//! Static descriptions of a system: its parameters, messages, node roles, charts, actions and promises.
//!
//! Frontends combine these tables into a catalog, from which they build controls and validate documents.
//! Nothing here depends on a document format.

use crate::distribution::Distribution;
use crate::time::Nanos;

pub use crate::action::{ActionKind, ActionParam, ActionParamKind};
pub use crate::condition::Condition;

/// The type of a parameter, with its default and bounds.
#[derive(Clone, Copy, Debug)]
pub enum Kind {
    /// A boolean, with its default.
    Bool(bool),
    /// An integer.
    Int { default: i64, min: i64, max: i64 },
    /// A real number.
    Real { default: f64, min: f64, max: f64 },
    /// A duration.
    Duration { default: Nanos, min: Nanos, max: Nanos },
    /// One of the options with these ids. The first is the default.
    Choice(&'static [&'static str]),
    /// A distribution of durations. `max` bounds its time parameters.
    Distribution { default: DefaultDistribution, max: Nanos },
}

/// The default value of a distribution parameter. Unlike [`Distribution`], it is `Copy`, which suits static
/// tables.
#[derive(Clone, Copy, Debug)]
pub enum DefaultDistribution {
    /// A fixed duration.
    Constant(Nanos),
    /// A uniform distribution.
    Uniform { min: Nanos, max: Nanos },
    /// An exponential distribution with this mean.
    Exponential(Nanos),
    /// A log-normal distribution.
    LogNormal { median: Nanos, sigma: f64 },
}

impl DefaultDistribution {
    /// Converts to a distribution that can be sampled.
    pub fn distribution(self) -> Distribution {
        match self {
            Self::Constant(duration) => Distribution::Constant(duration),
            Self::Uniform { min, max } => Distribution::Uniform { min, max },
            Self::Exponential(mean) => Distribution::Exponential { mean },
            Self::LogNormal { median, sigma } => Distribution::LogNormal { median, sigma },
        }
    }
}

/// The declaration of a parameter. The page's control, the command line, the schema and validation all derive
/// from it.
#[derive(Clone, Copy, Debug)]
pub struct Param {
    /// The name in documents. It is `snake_case` and unique within its table.
    pub id: &'static str,
    /// The name shown to users.
    pub label: &'static str,
    /// The unit shown next to the value, or empty. Durations need none.
    pub unit: &'static str,
    /// The heading under which a long list of parameters shows this one, or empty.
    pub group: &'static str,
    /// The type, default and bounds.
    pub kind: Kind,
    /// One sentence that explains the parameter.
    pub help: &'static str,
}

/// The value of a parameter.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    Bool(bool),
    Int(i64),
    Real(f64),
    Duration(Nanos),
    /// The id of the selected option of a [`Kind::Choice`] parameter.
    Choice(&'static str),
    Distribution(Distribution),
}

impl Kind {
    pub fn default(&self) -> Value {
        match self {
            Self::Bool(value) => Value::Bool(*value),
            Self::Int { default: value, .. } => Value::Int(*value),
            Self::Real { default: value, .. } => Value::Real(*value),
            Self::Duration { default: value, .. } => Value::Duration(*value),
            Self::Choice(options) => Value::Choice(options.first().copied().unwrap_or_default()),
            Self::Distribution { default, .. } => Value::Distribution(default.distribution()),
        }
    }
}

/// The values of a table of parameters, by id.
///
/// The typed getters never fail. They return a zero value if the id is unknown or the parameter has another
/// type.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    values: Vec<(&'static str, Value)>,
    attachment: Vec<u64>,
}

impl Settings {
    /// Creates settings in which every parameter has its default value.
    pub fn defaults(table: &[Param]) -> Self {
        let values = table.iter().map(|param| (param.id, param.kind.default())).collect();
        Self { values, attachment: Vec::new() }
    }

    /// Attaches configuration that no parameter can express, in an encoding that the system defines.
    pub fn set_attachment(&mut self, attachment: Vec<u64>) {
        self.attachment = attachment;
    }

    /// Returns the attached configuration, which is empty unless it was set.
    pub fn attachment(&self) -> &[u64] {
        &self.attachment
    }

    /// Sets a parameter's value. The type and bounds are not checked.
    ///
    /// # Errors
    ///
    /// Returns the id if it is not in the table that these settings were created from.
    pub fn set(&mut self, id: &str, value: Value) -> Result<(), String> {
        let entry = self.values.iter_mut().find(|(name, _)| *name == id).ok_or_else(|| id.to_owned())?;
        entry.1 = value;
        Ok(())
    }

    /// Returns a parameter's value, or `None` if the id is unknown.
    pub fn get(&self, id: &str) -> Option<&Value> {
        self.values.iter().find(|(name, _)| *name == id).map(|(_, value)| value)
    }

    /// Returns a boolean parameter, or false.
    pub fn bool(&self, id: &str) -> bool {
        matches!(self.get(id), Some(Value::Bool(true)))
    }

    /// Returns an integer parameter, or 0.
    pub fn int(&self, id: &str) -> i64 {
        if let Some(Value::Int(value)) = self.get(id) { *value } else { 0 }
    }

    /// Returns a real parameter, or 0.
    pub fn real(&self, id: &str) -> f64 {
        if let Some(Value::Real(value)) = self.get(id) { *value } else { 0.0 }
    }

    /// Returns a duration parameter, or 0.
    pub fn duration(&self, id: &str) -> Nanos {
        if let Some(Value::Duration(value)) = self.get(id) { *value } else { 0 }
    }

    /// Returns the id of the selected option, or an empty string.
    pub fn choice(&self, id: &str) -> &'static str {
        if let Some(Value::Choice(value)) = self.get(id) { value } else { "" }
    }

    /// Returns a distribution parameter, or a constant 0.
    pub fn distribution(&self, id: &str) -> Distribution {
        if let Some(Value::Distribution(value)) = self.get(id) {
            value.clone()
        } else {
            Distribution::Constant(0)
        }
    }
}

/// The shape in which a message is drawn. Each shape has the same meaning in every system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// A replication message that carries data.
    Square,
    /// A heartbeat, which carries no data.
    HollowSquare,
    /// An acknowledgment.
    TickSquare,
    /// A request for a vote.
    Diamond,
    /// A granted vote.
    Triangle,
    /// A denied vote.
    HollowTriangle,
    /// A client's request.
    Circle,
    /// A reply to a client.
    HollowCircle,
    /// A bulk transfer, such as a copy of a key range.
    Pill,
    /// A gossip or repair message.
    Hexagon,
}

/// The purpose of a message, which determines its color.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Replication traffic.
    Append,
    VoteRequest,
    /// A reply to a request for a vote.
    Vote,
    /// A client's request, or the reply to one.
    Client,
    /// A data transfer between servers.
    Data,
    /// Gossip or repair traffic.
    Gossip,
}

/// The name and appearance of one kind of message. [`Message::kind`](crate::node::Message::kind) is an index
/// into a system's table of these.
#[derive(Clone, Copy, Debug)]
pub struct MessageKind {
    /// The message's name in the protocol, such as "AppendEntries".
    pub label: &'static str,
    /// The purpose, which determines the color.
    pub role: Role,
    /// The shape in which it is drawn.
    pub shape: Shape,
    /// Whether nodes send it all the time, mainly to show that they are alive. Pictures can hide such messages.
    pub is_heartbeat: bool,
}

impl MessageKind {
    pub const fn new(label: &'static str, role: Role, shape: Shape) -> Self {
        Self { label, role, shape, is_heartbeat: false }
    }

    /// Declares the message to be a heartbeat.
    #[must_use]
    pub const fn heartbeat(self) -> Self {
        Self { is_heartbeat: true, ..self }
    }
}

/// The arrangement of the nodes on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout {
    /// One column per tier, such as clients, load balancers and backends.
    Tiers,
    /// A hash ring with the nodes on it.
    Ring,
    /// Servers on a circle, with the clients outside it.
    Circle,
    /// Servers placed freely, as the vertices of a graph.
    Graph,
}

/// A kind of node in a system. [`NodeMeta::role`](crate::core::NodeMeta::role) is an index into a system's
/// table of these.
#[derive(Clone, Copy, Debug)]
pub struct NodeRole {
    /// The role's name, such as `server`, `client` or `balancer`.
    pub id: &'static str,
    /// The prefix of the nodes' names. For example, `n` gives n1, n2 and so on.
    pub prefix: &'static str,
    /// The column in [`Layout::Tiers`], counted from 0 on the left.
    pub tier: u8,
    /// Whether nodes with this role issue client operations.
    pub client: bool,
}

/// The [`Series::id`] of a metric.
pub type SeriesId = &'static str;

/// A metric that is charted over time. Its values come from
/// [`ClusterView::values`](crate::view::ClusterView::values).
#[derive(Clone, Copy, Debug)]
pub struct Series {
    /// The name in documents and reports.
    pub id: &'static str,
    /// The id of a shared chart, or empty for a separate chart. Series that share a chart must have the same
    /// unit, and be either all counters or all gauges.
    pub chart: &'static str,
    /// Whether the series is a cumulative counter. Charts show a counter as a rate per second.
    pub is_counter: bool,
    /// Whether the series is a fraction from 0 to 1. A figure shows it as a percentage.
    pub is_share: bool,
}

impl Series {
    /// Places the series in a shared chart.
    #[must_use]
    pub const fn in_chart(self, chart: &'static str) -> Self {
        Self { chart, ..self }
    }
}

/// The category of a [`Promise`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aspect {
    /// Which values a read may return.
    Consistency,
    /// Which failures an acknowledged write survives.
    Durability,
    /// Whether requests are eventually answered.
    Liveness,
}

/// A guarantee that a system gives, or explicitly does not give, under its current settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Promise {
    /// The name that a document's `expect` uses, such as `linearizable`, `eventual` or
    /// `survives_minority_crash`.
    pub id: &'static str,
    /// The category of the guarantee.
    pub aspect: Aspect,
    /// Whether the system gives the guarantee. If false, the entry documents that it does not.
    pub promised: bool,
    /// The conditions under which the guarantee holds.
    pub assuming: &'static [Condition],
    /// A one-sentence description. May be empty.
    pub sentence: &'static str,
}

impl Promise {
    /// Declares a guarantee that holds under the conditions in `assuming`.
    pub const fn new(id: &'static str, aspect: Aspect, assuming: &'static [Condition]) -> Self {
        Self { id, aspect, promised: true, assuming, sentence: "" }
    }

    /// Declares a property that is checked, although the system does not guarantee it.
    pub const fn not_promised(id: &'static str, aspect: Aspect) -> Self {
        Self { id, aspect, promised: false, assuming: &[], sentence: "" }
    }
}
