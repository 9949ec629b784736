//! Scorecards: several systems against several faults, with the worst [harm](crate::present::harm) in each cell.
//!
//! A [`Scorecard`] has a base scenario, *rows* that each choose a system, and *columns* that each add faults or change the
//! traffic. A *cell* is the scenario that these three make. A [`Runner`] measures it with each seed, against the same row
//! without the column. Its [`Outcome`] has no words, so the build computes it once for all languages.
//!
//! | Module | Job |
//! | --- | --- |
//! | `built_in` | The scorecard of each pattern |
//! | `plan` | Combines the base, a row and a column |
//! | `runner`, `measures` | Run a cell |
//! | `words`, `table` | Put the outcomes into a [`Table`] |
//! | `reason` | Explains the selected cell |
//! | `export`, `slide` | Write a table as a file |
//! | `edit` | Changes the document |

mod built_in;
mod edit;
mod export;
mod measures;
mod plan;
mod reason;
mod runner;
mod slide;
mod table;
mod words;

use netsplit_scenario::link::{encode_json, extract_json};
use netsplit_scenario::validate::{check_scorecard, unknown_name};
use netsplit_scenario::{Problem, ProblemMessage, Problems, Scenario, json, limits};
use serde_json::Value;

use crate::catalog::declarations::catalog;
use crate::catalog::import::to_yaml;
use crate::catalog::redaction::redact;
use crate::i18n::numbers::format_count;
use crate::i18n::text::translate;
pub use crate::present::export::document::Tone;
use crate::teach::figure::{Block, Mistake};
pub use built_in::IDS as BUILT_IN_IDS;
pub use edit::{Change, ColumnGroup, List};
pub use export::Format;
use plan::Plan;
pub use reason::reason;
pub use runner::{Outcome, Runner, worst_harm};
pub use slide::SIZE as SLIDE_SIZE;
pub use table::{Cell, Heading, Table};

/// The URL fragment of the page that shows a scorecard. A slash and the id or the encoded document follow it.
pub const FRAGMENT: &str = "#scorecard";
/// The field with the id of a built-in scorecard, whose other fields the document inherits.
const BUILT_IN: &str = "scorecard";
const DEFAULT_SEEDS: i64 = 5;

/// A valid scorecard.
#[derive(Clone)]
pub struct Scorecard {
    /// The document, with every shorthand written out.
    document: Value,
    seeds: Vec<u64>,
    /// The scenario of each row without any column.
    rows: Vec<Scenario>,
    /// Row by row, each cell or the reason why its column does not apply.
    cells: Vec<Result<Plan, String>>,
}

fn problem(path: &str, id: &str, args: &[(&str, String)]) -> Problems {
    Problems::one(Problem::new("conflict", path, ProblemMessage::verbatim(&translate(id, args)), ""))
}

impl Scorecard {
    /// Returns the text for [`Self::read`] that follows [`FRAGMENT`] and a slash in a link.
    ///
    /// # Errors
    /// Says how the link is damaged.
    pub fn source_in_link(path: &str) -> Result<String, netsplit_scenario::BrokenLink> {
        if Block::is_id(path) { Ok(path.to_owned()) } else { Ok(extract_json(path)?.unwrap_or_default()) }
    }

    /// Returns the document in a text, which is YAML, JSON or the id of a built-in scorecard.
    ///
    /// This is the first half of [`Self::read`]. It checks the document's fields, but not the scenarios in its cells.
    ///
    /// # Errors
    /// Returns the mistakes, in the order of their lines.
    pub fn parse(source: &str) -> Result<Value, Vec<Mistake>> {
        if source.trim().is_empty() {
            return Err(vec![Mistake { line: 1, text: translate("scorecard-empty", &[]) }]);
        }
        let block = Block::parse(source)?;
        let written = if Block::is_id(source) {
            serde_json::json!({BUILT_IN: source.trim()})
        } else {
            block.document()
        };
        Self::expand(written).map_err(|problems| block.locate(&problems))
    }

    /// Fills in what the document inherits from a built-in scorecard, writes out its shorthands and checks its fields.
    fn expand(mut document: Value) -> Result<Value, Problems> {
        if document.get("system").is_some() && !crate::catalog::files::is_scorecard(&document) {
            return Err(problem("", "scorecard-is-scenario", &[]));
        }
        document.as_object_mut().and_then(|fields| fields.shift_remove("$schema"));
        if let Some(id) = document.as_object_mut().and_then(|fields| fields.shift_remove(BUILT_IN)) {
            let id = id.as_str().map_or_else(|| json::compact(&id), str::to_owned);
            let unknown = || unknown_name("unknown_name", BUILT_IN, "problem-a-pattern", &id, BUILT_IN_IDS);
            let mut inherited = built_in::document(&id).ok_or_else(|| Problems::one(unknown()))?;
            crate::teach::figure::merge(&mut inherited, &document);
            document = inherited;
        }
        check_scorecard(&mut document, catalog())?;
        Ok(document)
    }

    /// Reads and validates a scorecard. This simulates nothing.
    ///
    /// # Errors
    /// Returns the mistakes, in the order of their lines.
    pub fn read(source: &str) -> Result<Self, Vec<Mistake>> {
        let document = Self::parse(source)?;
        let block = Block::parse(source)?;
        Self::new(document).map_err(|problems| block.locate(&problems))
    }

    /// Plans the runs of every cell in a [parsed](Self::parse) document, and checks them against the limits.
    fn new(document: Value) -> Result<Self, Problems> {
        let number = |value: &Value| json::to_integer(value).unwrap_or(DEFAULT_SEEDS) as u64;
        let seeds: Vec<u64> = match &document["seeds"] {
            Value::Array(seeds) => seeds.iter().map(number).collect(),
            count => (1..=number(count)).collect(),
        };
        let runs = List::Rows.entries(&document).len() * List::Columns.entries(&document).len() * seeds.len();
        check_limit("scorecard-too-many-runs", runs as f64, limits::SCORECARD_RUNS as u64)?;
        let (rows, cells) = plan::plan(&document)?;
        let total =
            |size: fn(&Plan) -> f64| cells.iter().flatten().map(size).sum::<f64>() * seeds.len() as f64;
        check_limit("scorecard-too-many-requests", total(Plan::requests), limits::SCORECARD_REQUESTS)?;
        check_limit("scorecard-too-long", total(Plan::server_hours), limits::SCORECARD_SERVER_HOURS)?;
        Ok(Self { document, seeds, rows, cells })
    }

    /// A scenario with the system of each row in a [parsed](Self::parse) document, if they are all valid. It needs only the
    /// catalog, so a page can find out which systems to download.
    pub fn systems(document: &Value) -> Vec<Scenario> {
        plan::systems(document).unwrap_or_default()
    }

    /// The document, with every shorthand written out.
    pub fn document(&self) -> &Value {
        &self.document
    }

    /// The scenario of each row, without any column.
    pub fn rows(&self) -> &[Scenario] {
        &self.rows
    }

    /// The number of cells. They are numbered row by row.
    pub fn cell_count(&self) -> usize {
        self.cells.len()
    }

    /// The number of runs in each cell.
    pub fn seed_count(&self) -> usize {
        self.seeds.len()
    }

    fn column_count(&self) -> usize {
        self.cells.len() / self.rows.len()
    }

    /// Identifies everything that a cell's [`Outcome`] depends on, so that an edit can keep the outcomes of other cells.
    pub fn key(&self, cell: usize) -> u64 {
        let inputs = self.cells[cell].as_ref().map_or_else(String::clone, Plan::inputs);
        let text = format!("{inputs}{}{:?}", self.rows[cell / self.column_count()].to_json(), self.seeds);
        netsplit_scenario::seed::fnv1a(text.as_bytes())
    }

    /// The id of the built-in scorecard that this is, if it is unchanged.
    pub fn built_in_id(&self) -> Option<&'static str> {
        BUILT_IN_IDS.iter().copied().find(|id| built_in::document(id).as_ref() == Some(&self.document))
    }

    /// The URL fragment that opens the scorecard. It has no secrets from a pasted file.
    pub fn link(&self) -> String {
        let encoded = || encode_json(&json::compact(&redact(self.document.clone())));
        format!("{FRAGMENT}/{}", self.built_in_id().map_or_else(encoded, str::to_owned))
    }

    /// The scorecard as YAML, for a file or a fenced block. It has no secrets from a pasted file.
    pub fn to_yaml(&self) -> String {
        let reference = self.built_in_id().map(|id| serde_json::json!({BUILT_IN: id}));
        to_yaml(&reference.unwrap_or_else(|| redact(self.document.clone())))
    }
}

fn check_limit(id: &str, size: f64, limit: u64) -> Result<(), Problems> {
    let args = [("size", format_count(size.ceil() as u64)), ("limit", format_count(limit))];
    if size > limit as f64 { Err(problem("", id, &args)) } else { Ok(()) }
}
