//! Boards whose rows share one horizontal axis: logs, key spaces and clocks.

use super::{Fill, Graph, Header, Note, Tone};
use crate::view::Hue;

/// Rows of spans along a shared axis.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tracks {
    /// The title, such as "Log of partition 0".
    pub title: String,
    /// A remark after the title.
    pub subtitle: String,
    /// The id of a message that states the scale of [cells](SpanForm::Cells), such as "one cell is { $count }
    /// records". It follows the subtitle. If it is empty, cells are called entries.
    pub scale: &'static str,
    /// The name of the axis, such as "Offset".
    pub axis: String,
    /// The start of the visible part of the axis. Anything outside that part is clipped.
    pub from: u64,
    /// The end of the visible part, exclusive.
    pub to: u64,
    /// Labels along the axis. If there are none, logs and clocks get round numbers.
    pub ticks: Vec<AxisTick>,
    /// Line charts above the rows, from top to bottom. They share the rows' axis.
    pub graphs: Vec<Graph>,
    pub rows: Vec<Track>,
    /// The number of lanes in each row, such as a machine's cores, or 0 for ordinary rows. Rows with lanes hold
    /// only [bars](SpanForm::Bar), and get as thin as necessary for all of them to be visible.
    pub lanes: u32,
    /// Positions to point out, most important first.
    pub markers: Vec<Marker>,
    /// Ranges to point out, above the rows.
    pub brackets: Vec<Bracket>,
    /// Ranges that are being copied from one row to another.
    pub transfers: Vec<Transfer>,
    /// If it is set, the rows are copies of one log, and the axis is not to scale.
    pub folding: Option<Folding>,
}

/// A label on the axis of [`Tracks`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AxisTick {
    pub position: u64,
    pub label: String,
}

/// Shows a replicated log entry by entry only where that matters: at its end, in the spotlight, and where the rows
/// differ. Any other run of similar entries is folded into one cell, and the committed entries that all nodes have
/// become one block across their rows. The axis should cover the whole log.
#[derive(Clone, Debug, PartialEq)]
pub struct Folding {
    /// The id of a message that counts folded entries, such as "{ $count } entries".
    pub count: &'static str,
    /// The number of copies that commits an entry. If it is set, a last row counts each entry's copies.
    pub quorum: Option<u32>,
}

impl Folding {
    /// Creates the settings for a board without a count of copies.
    pub fn new(count: &'static str) -> Self {
        Self { count, quorum: None }
    }

    setters!([quorum: Option<u32>], []);
}

impl Tracks {
    /// Creates a board without rows.
    pub fn new(title: String, from: u64, to: u64) -> Self {
        Self { title, from, to, ..Self::default() }
    }

    setters!([subtitle: String, axis: String, folding: Option<Folding>], [scale: &'static str]);
}

/// One row of [`Tracks`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Track {
    /// The row's name.
    pub header: Header,
    /// The contents. Later spans are drawn over earlier ones.
    pub spans: Vec<Span>,
    /// A remark after the last span, such as "truncated".
    pub note: Note,
}

impl Track {
    /// Creates an empty row.
    pub fn new(header: Header) -> Self {
        Self { header, ..Self::default() }
    }

    /// Appends a span, or extends the last one if the new one continues it. Empty spans are ignored.
    pub fn push(&mut self, span: Span) {
        let looks_like = |last: &Span| {
            (last.to, last.lane, last.form, last.hue, last.fill, last.tone)
                == (span.from, span.lane, span.form, span.hue, span.fill, span.tone)
                && (&last.id, &last.label, &last.detail) == (&span.id, &span.label, &span.detail)
        };
        let has_extent = matches!(span.form, SpanForm::Cells | SpanForm::Bar);
        match self.spans.last_mut() {
            _ if has_extent && span.to <= span.from => {}
            Some(last) if has_extent && looks_like(last) => last.to = span.to,
            _ => self.spans.push(span),
        }
    }

    /// The chainable form of [`Self::push`].
    #[must_use]
    pub fn with(mut self, span: Span) -> Self {
        self.push(span);
        self
    }

    setters!([note: Note], []);
}

/// The shape of a [`Span`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SpanForm {
    /// One cell per position, each with the label. If they would be too narrow, one cell stands for several.
    #[default]
    Cells,
    /// One bar, with the label inside or beside it.
    Bar,
    /// An uncertainty interval, with a dot at this true value.
    Interval(u64),
    /// A single event at `from`.
    Point,
}

/// A range of one row.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Span {
    /// The id for spotlights.
    pub id: String,
    /// The start position.
    pub from: u64,
    /// The end position, exclusive.
    pub to: u64,
    /// The lane within the row, from 0 at the top. See [`Tracks::lanes`].
    pub lane: u32,
    /// The shape.
    pub form: SpanForm,
    pub label: String,
    /// In a [folded](Folding) log, the term, epoch or ballot of the entries, such as "term 3". A narrow cell shows only
    /// its last word.
    pub detail: String,
    pub hue: Hue,
    pub fill: Fill,
    pub tone: Tone,
}

impl Span {
    /// Creates a run of cells.
    pub fn cells(from: u64, to: u64) -> Self {
        Self { from, to, ..Self::default() }
    }

    pub fn bar(from: u64, to: u64) -> Self {
        Self { form: SpanForm::Bar, ..Self::cells(from, to) }
    }

    /// Creates an uncertainty interval around a true value.
    pub fn interval(from: u64, to: u64, actual: u64) -> Self {
        Self { form: SpanForm::Interval(actual), ..Self::cells(from, to) }
    }

    /// Creates a single event.
    pub fn point(at: u64) -> Self {
        Self { form: SpanForm::Point, ..Self::cells(at, at) }
    }

    setters!([id: String, label: String, detail: String], [lane: u32, hue: Hue, fill: Fill, tone: Tone]);
}

/// A labeled position on the axis, such as the commit index or a key.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Marker {
    /// The id for spotlights.
    pub id: String,
    pub at: u64,
    pub label: String,
    /// Whether a line crosses all rows. Otherwise there is only a pointer above them.
    pub has_line: bool,
    pub hue: Hue,
    pub tone: Tone,
}

impl Marker {
    /// Creates a line across all rows.
    pub fn line(at: u64, label: String) -> Self {
        Self { has_line: true, ..Self::pointer(at, label) }
    }

    /// Creates a pointer above the rows.
    pub fn pointer(at: u64, label: String) -> Self {
        Self { at, label, ..Self::default() }
    }

    setters!([id: String], [hue: Hue, tone: Tone]);
}

/// A labeled range of the axis, such as "only on b1".
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Bracket {
    /// The id for spotlights.
    pub id: String,
    /// The start position.
    pub from: u64,
    /// The end position, exclusive.
    pub to: u64,
    /// The text and the color.
    pub note: Note,
}

impl Bracket {
    /// Creates a bracket. An empty one is not drawn.
    pub fn new(id: impl Into<String>, from: u64, to: u64, note: impl Into<Note>) -> Self {
        Self { id: id.into(), from, to, note: note.into() }
    }
}

/// Arrows from one row to another, along a range of the axis.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Transfer {
    /// The rows that it connects.
    pub rows: TransferRows,
    /// The start position.
    pub from: u64,
    /// The end position, exclusive.
    pub to: u64,
    pub hue: Hue,
    /// A remark beside the arrows, such as "copy interrupted".
    pub note: Note,
}

impl Transfer {
    /// Creates a transfer without a remark.
    pub fn new(rows: TransferRows, from: u64, to: u64) -> Self {
        Self { rows, from, to, ..Self::default() }
    }

    setters!([note: Note], [hue: Hue]);
}

/// The indices of the rows at the ends of a [`Transfer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct TransferRows {
    pub source: usize,
    pub target: usize,
}
