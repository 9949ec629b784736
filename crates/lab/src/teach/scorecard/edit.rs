//! The changes that the page's editor makes to a scorecard's document.

use netsplit_scenario::catalogue::{FaultDecl, TargetKind};
use netsplit_scenario::{Duration, LEADER, Scenario, to_value};
use netsplit_sim::time::{Nanos, SECOND};
use serde_json::{Value, json};

use super::{Scorecard, built_in};
use crate::catalog::declarations::catalog;
use crate::catalog::defaults::default_scenario;
use crate::catalog::import::{Comments, to_commented_yaml};
use crate::i18n::text::translate;
use crate::run::roles::faults_by_role;

/// The rows or the columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    Rows,
    Columns,
}

impl List {
    /// The name of its field.
    pub fn field(self) -> &'static str {
        if self == Self::Rows { "rows" } else { "columns" }
    }

    /// Its entries in a document.
    pub fn entries(self, document: &Value) -> &[Value] {
        document[self.field()].as_array().map_or(&[], Vec::as_slice)
    }
}

/// One change to a document.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    Add(List, Value),
    Remove(List, usize),
    /// Sets the field at a path, or removes it if the value is null. A number in the path is an index.
    Set(Vec<String>, Value),
    /// Adds a column, and makes every run this long.
    AddLongColumn(Value, Duration),
}

impl Change {
    /// Returns a run's system with its settings as a row. It gets the table's servers and traffic.
    pub fn row(run: &Scenario) -> Value {
        let mut run = run.clone();
        catalog().leave_out_defaults(&mut run);
        (run.system.nodes, run.system.overrides) = Default::default();
        let mut system = to_value(&run.system);
        system.as_object_mut().and_then(|fields| fields.shift_remove("pattern"));
        json!({"system": system})
    }

    /// Adds a run's faults and actions as a column, with roles in place of its servers. Returns `None` if it has neither.
    ///
    /// The first of them begins when the table's own do. The runs get longer if the last would not fit into them.
    pub fn add_column(run: &Scenario, table: &Scorecard) -> Option<Self> {
        let start_actions = default_scenario(&run.system.pattern, &run.system.algorithm).actions;
        let mut faults = faults_by_role(run);
        let mut actions = run.actions.clone();
        actions.retain(|action| !start_actions.contains(action));
        let mut times = Vec::from_iter(
            faults.iter_mut().map(|it| &mut it.at).chain(actions.iter_mut().map(|it| &mut it.at)),
        );
        let first = times.iter().map(|time| time.0).min()?;
        times.iter_mut().for_each(|time| time.0 = time.0 - first + table.fault_time());
        let last = times.iter().map(|time| time.0).max()?;
        let end = faults.iter().filter_map(|it| Some(it.at.0 + it.lasts?.0)).fold(last, u64::max)
            + table.fault_time();
        let mut column = json!({"faults": to_value(&faults), "actions": to_value(&actions)});
        column.as_object_mut()?.retain(|_, list| list.as_array().is_some_and(|list| !list.is_empty()));
        let fits = end <= table.rows[0].duration.0;
        Some(if fits {
            Self::Add(List::Columns, column)
        } else {
            Self::AddLongColumn(column, Duration(end.next_multiple_of(SECOND)))
        })
    }

    /// Returns the text of the document with this change, and with the comments of `source`, which the document was read
    /// from. It may be invalid.
    pub fn apply(self, source: &str, document: &Value) -> String {
        let mut changed = document.clone();
        let mut comments = Comments::read(source);
        match self {
            Self::Add(list, entry) => {
                changed[list.field()] = [list.entries(document), &[entry]].concat().into()
            }
            Self::Remove(list, index) => {
                let others = list.entries(document).iter().enumerate().filter(|(other, _)| *other != index);
                changed[list.field()] = others.map(|(_, entry)| entry.clone()).collect();
                comments.remove_item(list.field(), index);
            }
            Self::AddLongColumn(column, duration) => {
                changed["base"]["duration"] = to_value(&duration);
                return Self::Add(List::Columns, column).apply(source, &changed);
            }
            Self::Set(path, value) => {
                remove_outdated_texts(&mut changed, &path);
                set(&mut changed, &path, value);
            }
        }
        to_commented_yaml(&changed, comments)
    }
}

/// Removes the built-in texts that a change at `path` would make untrue. A note such as "for 8 s" depends on any setting of
/// its row or column. The other texts depend on those that are words, such as `asynchronous` or `leader`.
fn remove_outdated_texts(document: &mut Value, path: &[String]) {
    let [list, index, _, _, ..] = path else { return };
    let before = document.pointer(&format!("/{}", path.join("/")));
    let is_word = |text: &str| text.starts_with(char::is_alphabetic);
    let is_word = before.is_some_and(|value| value.is_array() || value.as_str().is_some_and(is_word));
    let built_in = Vec::from_iter(built_in::IDS.iter().filter_map(|id| built_in::document(id)));
    let entries = || built_in.iter().filter_map(|it| it[list].as_array()).flatten();
    if let Some(Value::Object(fields)) = document.pointer_mut(&format!("/{list}/{index}")) {
        let outdated: &[&str] = if is_word { &["name", "note", "choose"] } else { &["note"] };
        fields.retain(|name, text| {
            !(outdated.contains(&name.as_str()) && entries().any(|it| it[name] == *text))
        });
    }
}

/// Also removes the objects that a removal leaves empty.
fn set(target: &mut Value, path: &[String], value: Value) {
    let [step, rest @ ..] = path else { return *target = value };
    if let Some(entry) =
        target.as_array_mut().zip(step.parse::<usize>().ok()).and_then(|(list, index)| list.get_mut(index))
    {
        return set(entry, rest, value);
    }
    if target.is_null() || target.is_object() {
        set(&mut target[step], rest, value);
        let is_empty =
            target[step].is_null() || target[step].as_object().is_some_and(serde_json::Map::is_empty);
        target.as_object_mut().filter(|_| is_empty).and_then(|fields| fields.shift_remove(step));
    }
}

impl Scorecard {
    /// The columns that the editor offers, in named groups: those of each built-in scorecard, and then each kind of fault.
    pub fn column_offers(&self) -> Vec<ColumnGroup> {
        let of_pattern = |id: &&str| {
            let mut columns = List::Columns.entries(&built_in::document(id)?).to_vec();
            columns.retain(|column| {
                List::Columns.entries(&self.document).iter().all(|it| it["name"] != column["name"])
            });
            Some(ColumnGroup { name: catalog().pattern(id)?.label.clone(), columns })
        };
        let start = self.fault_time();
        let lasts = self.rows[0].duration.0.saturating_sub(start).min(2 * start);
        let of_kind = |kind: &FaultDecl| {
            let mut fault = json!({"at": to_value(&Duration(start)), "for": to_value(&Duration(lasts)), "kind": kind.kind});
            if kind.target != TargetKind::None {
                fault["node"] = LEADER.into();
            }
            json!({"name": kind.label, "faults": [fault]})
        };
        let kinds =
            catalog().faults.iter().filter(|kind| kind.has_duration && kind.target != TargetKind::Message);
        let any_fault = ColumnGroup {
            name: translate("scorecard-any-fault", &[]),
            columns: kinds.map(of_kind).collect(),
        };
        built_in::IDS.iter().filter_map(of_pattern).chain([any_fault]).collect()
    }

    /// The time at which a new column's faults begin: that of the other columns, or else a quarter into the run.
    fn fault_time(&self) -> Nanos {
        let starts =
            self.cells.iter().flatten().flat_map(|plan| &plan.scenario.faults).map(|fault| fault.at.0);
        starts.filter(|time| *time > 0).min().unwrap_or(self.rows[0].duration.0 / 4)
    }
}

/// Columns that the editor offers under one heading.
#[derive(Clone, Debug, PartialEq)]
pub struct ColumnGroup {
    pub name: String,
    pub columns: Vec<Value>,
}
