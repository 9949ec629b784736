//! A board for concurrent transactions: what each session ran, the versions of the data, and who depends on whom.

use super::{Chip, Header, Note, Tone};

/// The board. Its transcript stands for the nodes, so use it with [`Layout::BoardOnly`](super::Layout::BoardOnly).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Transactions {
    /// The statements and their results.
    pub transcript: Transcript,
    /// The data and its locks.
    pub versions: VersionTable,
    /// The dependencies or the waits between the transactions.
    pub graph: DependencyGraph,
}

/// The statements of a few sessions, with one column for each session.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Transcript {
    pub title: String,
    /// The remark after the title, such as the rule that the transactions must keep.
    pub subtitle: String,
    /// The node that the sessions are connected to.
    pub server: Header,
    /// The sessions, each with its node.
    pub sessions: Vec<Header>,
    /// The statements in order. If they do not all fit, those around the present are shown.
    pub steps: Vec<Step>,
    /// The length of the whole script, of which `steps` may be an excerpt.
    pub step_count: usize,
    /// The number of statements in the whole script that are not upcoming.
    pub past_count: usize,
    /// The statements that the user has asked for, instead of those around the present.
    pub page: Option<Page>,
    /// The text that is shown if there are no statements.
    pub placeholder: String,
    /// The label of the line between the past and the upcoming statements.
    pub now_label: String,
}

/// As many consecutive statements of a [`Transcript`] as fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Page {
    /// The [number](Step::number) of the statement at one end.
    pub number: usize,
    /// Whether that statement is the first instead of the last.
    pub is_forward: bool,
}

impl Page {
    /// Creates a page. The arguments are in the order of the fields.
    pub fn new(number: usize, is_forward: bool) -> Self {
        Self { number, is_forward }
    }

    /// Returns the id by which the user selects this page.
    pub fn id(self, transcript: &Transcript) -> String {
        let direction = if self.is_forward { "later" } else { "earlier" };
        format!("{direction}={}/{}", self.number, transcript.past_count)
    }

    /// Parses such an id. It expires when another statement runs, so that the transcript returns to the present.
    pub fn from_id(id: &str, transcript: &Transcript) -> Option<Self> {
        let page = Self::new(id.split(['=', '/']).nth(1)?.parse().ok()?, id.starts_with("later"));
        (page.id(transcript) == id && (1..=transcript.step_count).contains(&page.number)).then_some(page)
    }
}

/// One statement of a [`Transcript`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
    /// The id for spotlights.
    pub id: String,
    /// Its position in the whole script, counted from 1.
    pub number: usize,
    /// The index of its session.
    pub session: usize,
    /// The statement, which is never translated.
    pub statement: String,
    /// Its result, its error, or what it waits for.
    pub result: Note,
    /// A side effect, such as "takes snapshot". It is dropped if space is short.
    pub remark: String,
    /// Whether it changed data.
    pub is_write: bool,
    /// Whether it lies in the future.
    pub is_upcoming: bool,
    /// Whether its session is in a transaction afterward.
    pub leaves_open: bool,
}

/// The versions of some rows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct VersionTable {
    pub title: String,
    /// The remark after the title.
    pub subtitle: String,
    /// The rows, and the locked ranges between them.
    pub rows: Vec<VersionRow>,
}

/// A row. Without versions, it is something else that can be locked, such as a gap.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct VersionRow {
    /// The name of the table that it belongs to, if there are several. It is shown above that table's first row.
    pub section: String,
    /// The name.
    pub header: Header,
    /// The values that all of its versions have in common, such as a name. May be empty.
    pub description: String,
    /// The versions, oldest first.
    pub versions: Vec<RowVersion>,
    /// The meaning of each version's value, such as "on call". May be empty.
    pub meanings: Vec<String>,
    /// The locks that are held or requested. A lock's detail is a short form of its label.
    pub locks: Vec<Chip>,
}

/// One version of a row.
#[derive(Clone, Debug, PartialEq)]
pub struct RowVersion {
    pub value: Chip,
    /// Those who see the version. It is not drawn without a label, and its detail is a short form of the label.
    pub tag: Chip,
}

/// A small directed graph of transactions.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DependencyGraph {
    /// The id for spotlights.
    pub id: String,
    pub title: String,
    /// The remark after the title, which says what an arrow means.
    pub subtitle: String,
    /// The transactions, with short labels.
    pub vertices: Vec<Chip>,
    /// The arrows. There is at most one in each direction between two vertices.
    pub edges: Vec<DependencyEdge>,
    /// Whether the arrows are good or bad news.
    pub tone: Tone,
    /// The conclusion from the graph.
    pub conclusion: Note,
}

/// An arrow of a [`DependencyGraph`], between the vertices with these indices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DependencyEdge {
    pub from: usize,
    pub to: usize,
    pub label: String,
}
