//! The answer to each statement of a script, for a run's report. The field names are JSON keys.

use netsplit_protocols::parts::capabilities::script::Cell;
use netsplit_sim::declare;
use serde::Serialize;
use serde_json::Value;

use super::{ScriptFormat, Status};
use crate::run::experiment::Experiment;
use crate::run::script::{raw_sessions, render_result};

/// A statement and what has become of it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct StatementReport {
    /// The time at which the script gives it to its session.
    pub at_ns: u64,
    /// The session's name in sentences, such as "A".
    pub session: String,
    /// The name of the session's node.
    pub node: String,
    /// The statement as the user wrote it.
    pub statement: String,
    /// `done`, `failed`, `blocked`, `pending` or `not_run`.
    pub status: &'static str,
    /// Whether it had to wait for another session.
    pub waited: bool,
    /// The headings of its rows.
    pub columns: Vec<String>,
    /// The rows that it returned.
    pub rows: Option<Vec<Vec<Value>>>,
    /// The number of rows that it affected.
    pub count: Option<u64>,
    /// Its error's code, as the product prints it.
    pub error: Option<String>,
    /// Its result, its error or what it waits for, in the active language. May be empty.
    pub result: String,
}

/// The option that a setting has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyChoice {
    pub setting: &'static str,
    pub option: &'static str,
}

/// Returns each key setting that is a choice.
pub fn key_choices(experiment: &Experiment) -> impl Iterator<Item = KeyChoice> {
    experiment.capabilities.key_settings.split(' ').filter_map(|id| {
        match experiment.instance().settings().get(id)? {
            declare::Value::Choice(option) => Some(KeyChoice { setting: id, option }),
            _ => None,
        }
    })
}

/// Describes the statements at the cursor, in the order of the script.
pub(crate) fn statement_reports(experiment: &Experiment) -> Vec<StatementReport> {
    let Some(format) = ScriptFormat::of(experiment.document()) else { return Vec::new() };
    let (mut sessions, mut reports) = (raw_sessions(experiment), Vec::new());
    for (at_ns, statement) in format.statements(experiment.document()) {
        let is_own = |node: u32| experiment.node_name(node) == statement.node;
        let Some(session) = sessions.iter_mut().find(|it| is_own(it.node.0)) else { continue };
        // A session that is down misses its statements, and a statement at time 0 runs 1 ns later.
        let index = session.statements.iter().position(|it| it.at.max(1) == at_ns.max(1));
        let execution = index.map(|index| session.statements.remove(index));
        let answer = execution.as_ref().map(|it| it.answer.clone()).unwrap_or_default();
        reports.push(StatementReport {
            at_ns,
            session: session.label.clone(),
            node: statement.node,
            statement: statement.text,
            status: match execution.as_ref().map(|it| it.status) {
                Some(Status::Done) => "done",
                Some(Status::Failed) => "failed",
                Some(Status::Blocked) => "blocked",
                Some(_) => "pending",
                None => "not_run",
            },
            waited: answer.has_waited,
            columns: answer.columns,
            rows: answer.rows.map(|rows| rows.iter().map(|row| row.iter().map(to_json).collect()).collect()),
            count: answer.count,
            error: answer.error,
            result: render_result(experiment, execution.and_then(|it| it.result).as_ref()),
        });
    }
    reports
}

fn to_json(cell: &Cell) -> Value {
    match cell {
        Cell::Integer(number) => (*number).into(),
        Cell::Boolean(truth) => (*truth).into(),
        Cell::Text(text) => text.as_str().into(),
        _ => Value::Null,
    }
}
