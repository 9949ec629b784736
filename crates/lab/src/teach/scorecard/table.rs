//! [`Table`]: a scorecard and its outcomes in the active language, as every frontend and export shows them.

use netsplit_protocols::registry::{self, Algorithm};
use netsplit_scenario::{Compare, Cursor, Duration, Mode, Scenario, Seed, json, to_value};
use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::edit::List;
use super::measures::Measures;
use super::words::Wording;
use super::{Outcome, Scorecard};
use crate::catalog::declarations::catalog;
use crate::catalog::no_op_faults::no_op_reason;
use crate::catalog::redaction::shared_document;
use crate::i18n::labels;
use crate::i18n::numbers::{format_duration, format_number};
use crate::i18n::text::{translate, translate_count};
use crate::present::export::document::Tone;
use crate::present::share::link;
use crate::run::roles::servers_and_helpers;
use crate::run::timeline::faults::fault_description;
use crate::teach::counterexample::draft::join_list;

/// A cell's figure begins this long before there is something to see. It plays in slow motion.
const FIGURE_LEAD: Nanos = 30 * netsplit_sim::time::MILLISECOND;

/// The simulated seconds per second of a figure without faults.
const FIGURE_SPEED: f64 = 0.5;

/// A scorecard as it is shown. `web/scorecard/table.d.ts` declares its JSON.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Table {
    pub title: String,
    pub notes: String,
    /// Says how the cells were measured.
    pub method: String,
    /// The URL fragment that opens the scorecard.
    pub link: String,
    pub rows: Vec<Heading>,
    pub columns: Vec<Heading>,
    /// Row by row. A cell is `None` until it has been measured.
    pub cells: Vec<Option<Cell>>,
}

/// A row or a column.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Heading {
    pub name: String,
    pub note: String,
    /// Says when to choose a row.
    pub choose: String,
    /// A row's system and the settings that it changes.
    pub settings: String,
}

/// The median run of a cell.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cell {
    /// The names of its row and its column.
    pub row: String,
    pub column: String,
    /// Its worst harm, with the number.
    pub text: String,
    /// Its second line. If the column does not apply, this says why.
    pub detail: String,
    pub tone: Tone,
    /// The run's other harms and figures.
    pub facts: Vec<String>,
    /// Says how much the seeds differ.
    pub range: String,
    /// The requests that the column has made fail or slow, for comparing the cells of a column.
    pub troubled: u64,
    /// The run's requests that failed or timed out. This and the rest are `None` if the column does not apply.
    pub failed: Option<u64>,
    pub seed: Option<u64>,
    /// The URL fragment that opens the run at its end.
    pub link: Option<String>,
    /// The one that opens it beside the next row.
    pub comparison: Option<String>,
    /// The text of a figure that plays the run.
    pub figure: Option<String>,
}

pub(super) fn algorithm_of(scenario: &Scenario) -> &'static Algorithm {
    registry::find(&scenario.system.pattern, &scenario.system.algorithm).unwrap_or(&Algorithm::DEFAULTS)
}

fn text_of(entry: &Value, field: &str) -> String {
    entry[field].as_str().unwrap_or_default().to_owned()
}

/// The settings of a row that differ from its system's defaults, each with its value.
fn changed_settings(row: &Scenario, is_listed: &dyn Fn(&str) -> bool) -> Vec<String> {
    let declared =
        catalog().algorithm(&row.system.pattern, &row.system.algorithm).map_or(&[][..], |it| &it.params);
    let describe = |param: &netsplit_scenario::ParamDecl| {
        let value =
            row.system.params.get(&param.id).filter(|value| !param.values_equal(value, &param.default))?;
        let args = [("name", param.label.clone()), ("value", labels::param_value(param, value))];
        is_listed(&param.id).then(|| translate("scorecard-setting", &args))
    };
    declared.iter().filter_map(describe).collect()
}

impl Scorecard {
    /// The table without any results.
    pub fn table(&self) -> Table {
        let title = Some(text_of(&self.document, "title")).filter(|title| !title.is_empty());
        let Scenario { workload, duration, .. } = &self.rows[0];
        let load = match workload.mode {
            Mode::Closed => translate_count("scorecard-method-clients", workload.clients.into()),
            Mode::Open | Mode::Paced => {
                translate("scorecard-method-rate", &[("rate", format_number(workload.rate))])
            }
        };
        let args =
            [("count", self.seeds.len().to_string()), ("time", format_duration(duration.0)), ("load", load)];
        Table {
            title: title.unwrap_or_else(|| translate("scorecard-untitled", &[])),
            notes: text_of(&self.document, "notes"),
            method: translate("scorecard-method", &args),
            link: self.link(),
            rows: (0..self.rows.len()).map(|index| self.row_heading(index)).collect(),
            columns: (0..self.column_count()).map(|index| self.column_heading(index)).collect(),
            cells: vec![None; self.cells.len()],
        }
    }

    /// The table with the outcome of every cell.
    pub fn finished_table(&self, outcomes: &[Outcome]) -> Table {
        let cells = outcomes.iter().enumerate().map(|(index, outcome)| Some(self.cell(index, outcome)));
        Table { cells: cells.collect(), ..self.table() }
    }

    fn row_heading(&self, index: usize) -> Heading {
        let entry = &List::Rows.entries(&self.document)[index];
        let row = &self.rows[index];
        let system = labels::system_name(algorithm_of(row));
        let mut note = text_of(entry, "note");
        let servers = translate_count("scorecard-servers", servers_and_helpers(row).0.len() as u64);
        let settings = [vec![servers], changed_settings(row, &|_| true)].concat().join("; ");
        if entry.get("note").is_none() {
            note = changed_settings(row, &|id| self.document["base"]["system"]["params"].get(id).is_none())
                .join("; ");
        }
        Heading {
            name: Some(text_of(entry, "name")).filter(|name| !name.is_empty()).unwrap_or(system.clone()),
            note,
            choose: text_of(entry, "choose"),
            settings: translate("scorecard-row-settings", &[("system", system), ("settings", settings)]),
        }
    }

    fn column_heading(&self, index: usize) -> Heading {
        let entry = &List::Columns.entries(&self.document)[index];
        let generated = || {
            let faults: Vec<netsplit_scenario::Fault> =
                netsplit_scenario::from_value(&entry["faults"]).unwrap_or_default();
            match Vec::from_iter(faults.iter().take(2).map(fault_description)) {
                names if !names.is_empty() => join_list(&names),
                _ if self.is_healthy(index) => translate("scorecard-healthy", &[]),
                _ => translate_count("scorecard-column-number", index as u64 + 1),
            }
        };
        let name = Some(text_of(entry, "name")).filter(|name| !name.is_empty());
        Heading { name: name.unwrap_or_else(generated), note: text_of(entry, "note"), ..Heading::default() }
    }

    fn is_healthy(&self, cell: usize) -> bool {
        self.cells[cell].as_ref().is_ok_and(|plan| plan.scenario == self.rows[cell / self.column_count()])
    }

    /// Puts the outcome of the cell with this number into words.
    pub fn cell(&self, index: usize, outcome: &Outcome) -> Cell {
        let row = index / self.column_count();
        let column = index % self.column_count();
        let names = Cell {
            row: self.row_heading(row).name,
            column: self.column_heading(column).name,
            ..Cell::default()
        };
        let (plan, runs) = match (&self.cells[index], &outcome.0) {
            (Ok(plan), Ok(runs)) if !runs.is_empty() => (plan, runs),
            (plan, runs) => {
                let detail = plan.as_ref().err().or(runs.as_ref().err()).cloned().unwrap_or_default();
                return Cell { text: translate("scorecard-inapplicable", &[]), detail, ..names };
            }
        };
        let wording = |run| Wording { run, algorithm: algorithm_of(&plan.scenario) };
        let median = wording(&runs[runs.len() / 2]);
        let run = median.run;
        let headline = median.headline();
        let title =
            translate("scorecard-run-title", &[("row", names.row.clone()), ("column", names.column.clone())]);
        let scenario = Scenario {
            title,
            seed: Seed::from_value(run.seed),
            faults: run.faults.clone(),
            ..plan.scenario.clone()
        };

        let mut details = median.details();
        let stand_in =
            (plan.names_leader() && run.lacks_leader).then(|| translate("scorecard-stand-in", &[]));
        if median.tone() == Tone::Good
            && scenario.faults.iter().any(|it| no_op_reason(&scenario, &it.kind).is_some())
        {
            details.insert(0, translate("scorecard-immune", &[]));
        }
        let mut detail = details.first().or(stand_in.as_ref()).cloned().unwrap_or_default();
        if headline.id == "latency" && detail.is_empty() {
            detail = translate("scorecard-per-request", &[]);
        }
        let at = |time: u64| {
            let mut scenario = scenario.clone();
            scenario.view.cursor = Some(Cursor { time: Duration(time), events: 0 });
            scenario
        };
        let mut figure = shared_document(&at(run.onset.saturating_sub(FIGURE_LEAD)));
        // A figure hurries to the effects of a fault, but nothing marks those of a setting.
        if scenario.faults.is_empty() && run.worst().is_some() {
            figure["view"]["speed"] = FIGURE_SPEED.into();
        }
        figure["figure"] = json!({"number": headline.number(), "caption": true});
        Cell {
            text: headline.text(),
            detail,
            tone: median.tone(),
            facts: details.into_iter().chain(stand_in).chain(median.fine_print()).collect(),
            range: range(runs, &wording),
            troubled: run.troubled(),
            failed: Some(run.failed),
            seed: Some(run.seed),
            link: Some(link(at(scenario.duration.0))),
            comparison: self.next_row(index).map(|other| link(beside(scenario, other))),
            figure: Some(json::compact(&figure)),
            ..names
        }
    }

    /// The scenario of the cell below this one, if a comparison can describe it.
    fn next_row(&self, index: usize) -> Option<&Scenario> {
        let scenario = |cell: usize| Some(&self.cells.get(cell)?.as_ref().ok()?.scenario);
        let own = scenario(index)?;
        let other = scenario(index + self.column_count())?;
        let inputs =
            |it: &Scenario| json!([to_value(&it.workload), to_value(&it.network), to_value(&it.topology)]);
        (own.system != other.system && inputs(own) == inputs(other)).then_some(other)
    }
}

fn range<'a>(runs: &'a [Measures], wording: &dyn Fn(&'a Measures) -> Wording<'a>) -> String {
    let [best, worst] = [0, runs.len() - 1].map(|index| wording(&runs[index]).headline());
    let id = match runs.len() {
        1 => return String::new(),
        _ if best == worst => "scorecard-range-same",
        _ => "scorecard-range",
    };
    translate(id, &[("count", runs.len().to_string()), ("best", best.text()), ("worst", worst.text())])
}

/// The scenario with `other`'s system as its second run.
fn beside(mut scenario: Scenario, other: &Scenario) -> Scenario {
    let system = &other.system;
    let mut params = system.params.clone();
    // The second run would inherit the settings of the first.
    let declared = catalog().algorithm(&system.pattern, &system.algorithm).map_or(&[][..], |it| &it.params);
    for param in declared.iter().filter(|param| scenario.system.params.contains_key(&param.id)) {
        params.entry(param.id.clone()).or_insert(param.default.clone());
    }
    let algorithm = Some(system.algorithm.clone()).filter(|id| *id != scenario.system.algorithm);
    let nodes = system.nodes.filter(|_| system.nodes != scenario.system.nodes);
    scenario.compare = Some(Compare { algorithm, nodes, params, ..Compare::default() });
    scenario.view.compare = true;
    scenario
}
