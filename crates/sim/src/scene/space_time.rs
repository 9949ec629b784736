//! The board for a space-time diagram: one lane per process, with time running from left to right.
//!
//! A *position* is a number on the horizontal axis, in any unit. A *lane* is an index into [`SpaceTime::lanes`].

use super::{Chip, Header, Note, Tone};
use crate::view::Hue;

/// A space-time diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SpaceTime {
    pub title: String,
    /// A remark after the title.
    pub subtitle: String,
    /// A sentence below the title that says how to read the diagram. It is dropped if space is short.
    pub explanation: String,
    /// The position at the left edge. Earlier events are left out, and lines are clipped.
    pub from: u64,
    /// The position at the right edge.
    pub to: u64,
    /// Whether only the order of positions matters, so that those in use are spaced evenly.
    pub is_ordinal: bool,
    /// The lanes, from top to bottom.
    pub lanes: Vec<Lane>,
    /// The heading above the lanes' notes and chips, such as "Holdback buffer".
    pub trailer: String,
    /// The events. If space is short, the labels of later ones take precedence.
    pub events: Vec<Event>,
    /// The messages.
    pub arrows: Vec<Arrow>,
    /// The intervals during which something waits on a lane.
    pub waits: Vec<Wait>,
    /// The shaded regions and cuts.
    pub regions: Vec<Region>,
    /// The named columns.
    pub phases: Vec<Phase>,
    /// The outlines around lanes.
    pub outlines: Vec<Outline>,
    /// A table beside the diagram, or below it on a narrow board.
    pub table: Option<SideTable>,
    /// Labeled samples, which come before those of [`Scene::legend`](super::Scene::legend).
    pub legend: Vec<(Sample, String)>,
}

impl SpaceTime {
    /// Creates a diagram without lanes.
    pub fn new(title: String, from: u64, to: u64) -> Self {
        Self { title, from, to, ..Self::default() }
    }

    setters!([subtitle: String, explanation: String, trailer: String], [is_ordinal: bool]);
}

/// The timeline of one process.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lane {
    /// The name. Without a label, it is the name of its node.
    pub header: Header,
    /// A remark after the end of the lane, such as "executes x".
    pub note: Note,
    /// The color of that remark, unless it has a tone.
    pub hue: Hue,
    /// The things that the process holds, after the end of the lane.
    pub chips: Vec<Chip>,
    /// The actions that the header's node offers. They are drawn only where the user can change the run.
    pub buttons: Vec<Button>,
}

impl Lane {
    pub fn new(header: Header) -> Self {
        Self { header, ..Self::default() }
    }

    setters!([note: Note], [hue: Hue, chips: Vec<Chip>, buttons: Vec<Button>]);
}

/// A button that makes the node of a [`Lane`] perform one of the system's actions.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Button {
    /// A word or two, such as "Send to B".
    pub label: String,
    /// The full name for screen readers, such as "Send a message from A to B".
    pub description: String,
    /// The action's id.
    pub action: &'static str,
    /// The action's parameters, with their values as a document has them.
    pub params: Vec<(&'static str, String)>,
}

impl Button {
    /// Creates a button for an action with its default parameters.
    pub fn new(label: String, description: String, action: &'static str) -> Self {
        Self { label, description, action, params: Vec::new() }
    }

    setters!([], [params: Vec<(&'static str, String)>]);
}

/// The shape of an [`Event`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Symbol {
    /// A filled circle.
    #[default]
    Dot,
    /// A small filled circle.
    SmallDot,
    /// A hollow circle.
    Ring,
    /// A filled square.
    Square,
    /// A filled diamond.
    Diamond,
    Cross,
    /// Only the label.
    None,
}

/// A point on a lane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Event {
    /// The id for spotlights and for selecting.
    pub id: String,
    pub lane: usize,
    pub at: u64,
    /// The shape.
    pub symbol: Symbol,
    /// A short text beside the event.
    pub label: String,
    /// A fainter second line. It is dropped if space is short.
    pub detail: String,
    /// A text for screen readers, in place of the label and the detail.
    pub description: String,
    pub hue: Hue,
    pub tone: Tone,
    /// Whether the user can select it. See [`SceneContext::selected`](super::SceneContext::selected).
    pub is_selectable: bool,
    /// Whether it has a ring around it, and its label in a bubble.
    pub is_selected: bool,
}

impl Event {
    pub fn point(&self) -> LanePoint {
        LanePoint { lane: self.lane, position: self.at }
    }

    /// Creates a neutral dot without a label.
    pub fn new(lane: usize, at: u64) -> Self {
        Self { lane, at, ..Self::default() }
    }

    setters!(
        [id: String, label: String, detail: String, description: String],
        [symbol: Symbol, hue: Hue, tone: Tone, is_selectable: bool, is_selected: bool]
    );
}

/// The line of an [`Arrow`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Line {
    /// A solid line.
    #[default]
    Normal,
    /// A thin line, for one of many messages.
    Thin,
    /// A thick line, for the message that matters.
    Bold,
    /// A dashed line, for a control message.
    Dashed,
}

/// The fate of the message that an [`Arrow`] stands for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Delivery {
    #[default]
    Arrived,
    /// It has come this percentage of the way. The rest of the arrow is dotted.
    InFlight(u8),
    /// It was lost. The arrow stops short, at a red cross.
    Lost,
}

/// A message between two points. Within one lane, it is drawn as an arc.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrow {
    /// The id for spotlights.
    pub id: String,
    /// Where it was sent.
    pub from: LanePoint,
    /// The point at which it arrived, or would have arrived.
    pub to: LanePoint,
    /// The label. It is dropped if space is short.
    pub label: String,
    pub hue: Hue,
    pub tone: Tone,
    pub line: Line,
    /// Whether it has arrived.
    pub delivery: Delivery,
}

impl Arrow {
    /// Creates a neutral arrow for a message that has arrived.
    pub fn new(from: LanePoint, to: LanePoint) -> Self {
        Self { from, to, ..Self::default() }
    }

    setters!([id: String, label: String], [hue: Hue, tone: Tone, line: Line, delivery: Delivery]);
}

/// A point on one of the diagram's lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct LanePoint {
    pub lane: usize,
    pub position: u64,
}

/// A hatched bar on a lane, such as the time that a message spends in a buffer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Wait {
    /// The id for spotlights.
    pub id: String,
    pub lane: usize,
    /// The position of its start.
    pub from: u64,
    /// The position of its end.
    pub to: u64,
    pub label: String,
    pub hue: Hue,
    pub tone: Tone,
}

impl Wait {
    /// Creates a neutral bar without a label.
    pub fn new(lane: usize, from: u64, to: u64) -> Self {
        Self { lane, from, to, ..Self::default() }
    }

    setters!([id: String, label: String], [hue: Hue, tone: Tone]);
}

/// A shaded area across all lanes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Region {
    /// The id for spotlights.
    pub id: String,
    /// The name, at the top.
    pub label: String,
    /// The stretch that it covers on each lane.
    pub spans: Vec<LaneSpan>,
    pub hue: Hue,
    /// Whether its right edge is drawn as a curved line.
    pub is_cut: bool,
}

impl Region {
    /// Creates a neutral region.
    pub fn new(label: String, spans: Vec<LaneSpan>) -> Self {
        Self { label, spans, ..Self::default() }
    }

    setters!([id: String], [hue: Hue, is_cut: bool]);
}

impl LaneSpan {
    /// The position that stands for the left edge of the diagram.
    pub const LEFT_EDGE: u64 = 0;
    /// The position that stands for the right edge.
    pub const RIGHT_EDGE: u64 = u64::MAX;
}

/// The positions that a [`Region`] covers on one lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct LaneSpan {
    pub first: u64,
    pub last: u64,
}

/// A named column. Every other one is shaded.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Phase {
    /// The id for spotlights.
    pub id: String,
    /// The name.
    pub label: String,
    /// The position of its start.
    pub from: u64,
    /// The position of its end.
    pub to: u64,
}

impl Phase {
    /// Creates a column.
    pub fn new(label: impl Into<String>, from: u64, to: u64) -> Self {
        Self { id: String::new(), label: label.into(), from, to }
    }

    setters!([id: String], []);
}

/// A dashed box around neighboring lanes, with their headers and notes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outline {
    /// The id for spotlights.
    pub id: String,
    /// The top lane.
    pub first: usize,
    /// The bottom lane.
    pub last: usize,
    pub tone: Tone,
}

impl Outline {
    pub fn new(first: usize, last: usize, tone: Tone) -> Self {
        Self { id: String::new(), first, last, tone }
    }

    setters!([id: String], []);
}

/// A list of named values. A row's name is its chip's label, and its value is the chip's detail.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SideTable {
    /// The id for spotlights.
    pub id: String,
    pub title: String,
    /// The rows. One whose fill is not solid is faint.
    pub rows: Vec<Chip>,
    /// A bold row below a rule.
    pub total: Option<Chip>,
    /// A remark at the bottom.
    pub note: Note,
}

impl SideTable {
    /// Creates a table without a total.
    pub fn new(title: String, rows: Vec<Chip>) -> Self {
        Self { title, rows, ..Self::default() }
    }

    setters!([id: String, total: Option<Chip>, note: Note], []);
}

/// A style that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sample {
    /// An [`Event`].
    Event(Symbol, Hue, Tone),
    /// An [`Arrow`].
    Arrow(Line, Hue, Tone),
    /// An [`Arrow`] whose message was lost.
    Lost,
    /// A [`Wait`].
    Wait(Hue, Tone),
    /// The edge of a [`Region`] that is a cut.
    Cut(Hue),
    /// An [`Outline`].
    Outline(Tone),
}
