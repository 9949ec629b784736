//! Boards that are tables of chips: placement, versions and views.

use super::{Chip, Header, Note};
use crate::time::{Nanos, TimeRange};
use crate::view::Hue;

/// A table whose cells hold chips.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Table {
    /// The title, such as "Where each block is stored".
    pub title: String,
    /// A remark after the title.
    pub subtitle: String,
    /// The heading of the rows' names, such as "Seen by".
    pub corner: String,
    /// The columns. If they do not all fit, those in the spotlight and the first ones are shown.
    pub columns: Vec<Column>,
    /// The rows, which give way like the columns.
    pub rows: Vec<Row>,
    /// Whether the columns are points in time. Arrows then lead from each cell to the next, and the last
    /// columns are kept if space is short.
    pub over_time: bool,
    /// Copies and merges between cells.
    pub arrows: Vec<Arrow>,
    /// If the rows are the replicas of one key, what else there is to know about it. If space is short, the first
    /// sections give way.
    pub sections: Vec<Section>,
    /// A small chart below the rows of a versions board. It is dropped if space is short.
    pub trend: Option<Trend>,
}

impl Table {
    /// Creates a table without rows.
    pub fn new(title: String, columns: Vec<Column>) -> Self {
        Self { title, columns, ..Self::default() }
    }

    setters!([subtitle: String, corner: String], [over_time: bool]);
}

/// A column of a [`Table`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Column {
    /// The column's name.
    pub header: Header,
    /// A heading such as "Rack 1". Neighbors with the same one share a backdrop, which is red if the tone is
    /// bad or all their nodes have crashed.
    pub group: Note,
}

impl Column {
    /// Creates a column outside of any group.
    pub fn new(header: Header) -> Self {
        Self { header, group: Note::default() }
    }

    setters!([group: Note], []);
}

/// A row of a [`Table`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Row {
    /// The row's name.
    pub header: Header,
    /// The chips in each column. Only a versions board shows more than one per cell.
    pub cells: Vec<Vec<Chip>>,
    /// A remark at the end of the row, such as "n1 thinks n4 is dead".
    pub note: Note,
    /// A count of replicas at the end of the row. It replaces the remark.
    pub replicas: Option<ReplicaCount>,
}

impl Row {
    pub fn new(header: Header, cells: Vec<Vec<Chip>>) -> Self {
        Self { header, cells, ..Self::default() }
    }

    setters!([note: Note, replicas: Option<ReplicaCount>], []);
}

/// How many replicas of an item exist, and how many should.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaCount {
    pub live: u32,
    pub wanted: u32,
}

/// An arrow between two cells of a [`Table`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrow {
    /// The source cell.
    pub from: CellIndex,
    /// The target cell.
    pub to: CellIndex,
    pub hue: Hue,
    /// The label. It is dropped if space is short.
    pub label: String,
}

impl Arrow {
    /// Creates an arrow without a label.
    pub fn new(from: CellIndex, to: CellIndex) -> Self {
        Self { from, to, ..Self::default() }
    }

    setters!([label: String], [hue: Hue]);
}

/// The place of a cell in a [`Table`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct CellIndex {
    pub row: usize,
    pub column: usize,
}

/// A strip above or below the rows of a [`Table`].
#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    /// The name, with its remark below it.
    pub header: Header,
    /// How the chips are drawn.
    pub form: SectionForm,
    /// The chips, from left to right.
    pub chips: Vec<Chip>,
    /// The conclusion from the chips, such as "2 replicas confirmed, so the write succeeds".
    pub headline: Note,
    /// A further sentence. It is dropped if space is short.
    pub remark: String,
}

impl Section {
    /// Creates a section without a headline.
    pub fn new(header: Header, form: SectionForm, chips: Vec<Chip>) -> Self {
        Self { header, form, chips, headline: Note::default(), remark: String::new() }
    }

    setters!([headline: Note, remark: String], []);
}

/// How a [`Section`] is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SectionForm {
    /// Tokens on a stretch of a ring, above the rows. The chip at this index is the key, and the walk from it ends at the
    /// last token that is not [missing](super::Fill::Missing).
    RingWalk(usize),
    /// One circle per replica, with a line after the number of responses that are needed.
    Quorum(usize),
    /// Writes that are waiting. Those without a label are narrow, and are left out if they do not fit.
    Backlog,
}

/// The recent history of one of the system's [series](crate::declare::Series). A system only names the series, and the
/// frontend fills in the rest from its recording of the run.
#[derive(Clone, Debug, PartialEq)]
pub struct Trend {
    /// The chart's name, with the current value as its remark.
    pub header: Header,
    /// The id of the series.
    pub series: &'static str,
    /// The value at the top of the chart.
    pub max: f64,
    /// The times from the left edge to the right one.
    pub period: TimeRange,
    /// The series' values so far.
    pub samples: Vec<TrendSample>,
    /// The faults so far.
    pub faults: Vec<TrendFault>,
}

impl Trend {
    /// Creates an empty chart.
    pub fn new(header: Header, series: &'static str, max: f64) -> Self {
        Self {
            header,
            series,
            max,
            period: TimeRange { start: 0, end: 0 },
            samples: Vec::new(),
            faults: Vec::new(),
        }
    }
}

/// One value of a [`Trend`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TrendSample {
    pub time: Nanos,
    pub value: f64,
}

/// A fault that a [`Trend`] marks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrendFault {
    pub start: Nanos,
    pub end: Nanos,
    /// The translated name.
    pub name: String,
}
