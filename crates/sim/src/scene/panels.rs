//! A board that consists of panels, each with its own title.

use super::{BoardKind, Chip, Header, Note, Tone};
use crate::time::Nanos;

/// One part of a [`Board::Panels`](super::Board::Panels).
#[derive(Clone, Debug, PartialEq)]
pub struct Panel {
    /// The id for spotlights.
    pub id: String,
    /// The kind by which a story asks for a board that starts with this panel.
    pub kind: BoardKind,
    pub title: String,
    /// A remark after the title.
    pub subtitle: String,
    /// The rows, from top to bottom.
    pub bars: Vec<Bar>,
    /// Windows on an axis of event time, below the rows. Each row is then a watermark: an arrow on that axis,
    /// which ends at the total length of the row's segments.
    pub event_time: Option<EventTime>,
}

impl Panel {
    /// Creates a panel of bars.
    pub fn new(id: impl Into<String>, kind: BoardKind, title: String, bars: Vec<Bar>) -> Self {
        Self { id: id.into(), kind, title, subtitle: String::new(), bars, event_time: None }
    }

    setters!([subtitle: String, event_time: Option<EventTime>], []);
}

/// A row of a [`Panel`]. All rows of a panel have the same scale.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Bar {
    /// The row's name.
    pub header: Header,
    /// The segments from left to right. A missing one is drawn as a dotted line.
    pub segments: Vec<BarSegment>,
    /// A remark after the last segment.
    pub note: Note,
}

impl Bar {
    /// Creates a row without a remark.
    pub fn new(header: Header, segments: Vec<BarSegment>) -> Self {
        Self { header, segments, note: Note::default() }
    }

    setters!([note: Note], []);
}

/// One stretch of a [`Bar`].
#[derive(Clone, Debug, PartialEq)]
pub struct BarSegment {
    pub length: u64,
    pub chip: Chip,
}

/// The windows of an operator, and the watermark that closes them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EventTime {
    /// The name of the row of windows.
    pub label: String,
    /// The operator's own watermark.
    pub watermark: Nanos,
    /// The start of the first window, and of the axis.
    pub from: Nanos,
    /// The length of each window.
    pub size: Nanos,
    /// Consecutive windows.
    pub windows: Vec<TimeWindow>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct TimeWindow {
    /// The id, the state as the label, the contents as the detail, and the style.
    pub chip: Chip,
    /// A remark on what went wrong, such as "1 dropped".
    pub note: Note,
    /// The times of a few of its events. One with a bad tone is crossed out.
    pub events: Vec<(Nanos, Tone)>,
}

impl TimeWindow {
    /// Creates a window without events.
    pub fn new(chip: Chip) -> Self {
        Self { chip, ..Self::default() }
    }

    setters!([note: Note], []);
}
