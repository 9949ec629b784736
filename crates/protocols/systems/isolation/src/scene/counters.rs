//! The counters: a column's total from each point of view if the script is about that, and otherwise the conflicts.

use netsplit_sim::scene::{Counter, SceneContext, Tone};
use netsplit_sim::text;
use netsplit_sql::{Database, SessionId, Status, TableId, Value, VersionId};

use super::columns::ScriptWords;
use super::meaning::{COUNT, Terms};
use crate::config::Meaning;
use crate::findings::waits;
use crate::server::Server;
use crate::session::{self, NAMES};
use crate::view::{committed_versions, newest_versions};

/// The column whose total the script is about.
struct Measure {
    table: TableId,
    column: usize,
    terms: &'static Terms,
}

impl Measure {
    /// Prefers a column that a query adds up or counts by. With a meaning, any column that changes will do.
    fn find(database: &Database, meaning: Meaning, script: &ScriptWords) -> Option<Self> {
        let (terms, mut changing) = (Terms::of(meaning), None);
        for table in database.tables() {
            let definition = database.table(table);
            for (column, name) in definition.columns().into_iter().enumerate() {
                if script.sums(definition, name) && !definition.key_columns().contains(&column) {
                    return Some(Self { table, column, terms });
                } else if script.counts_by(definition, name) {
                    let terms = if terms.is_count { terms } else { &COUNT };
                    return Some(Self { table, column, terms });
                }
            }
            let column = script.card_columns(database, table).first().copied();
            changing = changing.or(column.map(|column| Self { table, column, terms }));
        }
        if meaning == Meaning::Numbers { None } else { changing }
    }

    /// Returns the total of some rows, and its text, which has as many decimal places as their values.
    fn total(&self, database: &Database, rows: Vec<VersionId>) -> (f64, String) {
        let (mut total, mut places) = (0.0, 0);
        for version in rows.into_iter().filter(|&it| database.versions()[it].table == self.table) {
            total += match database.cells(version).map(|cells| &cells[self.column]) {
                Some(Value::Boolean(true) | Value::Integer(1)) => 1.0,
                Some(value @ (Value::Integer(_) | Value::Decimal(_))) if !self.terms.is_count => {
                    let digits = value.to_string();
                    places = places.max(digits.split_once('.').map_or(0, |(_, fraction)| fraction.len()));
                    digits.parse().unwrap_or(0.0)
                }
                _ => 0.0,
            };
        }
        (total, format!("{total:.places$}"))
    }
}

pub(super) fn build(server: &Server, script: &ScriptWords, context: &SceneContext<'_>) -> Vec<Counter> {
    match Measure::find(&server.database, server.config.meaning, script) {
        // There is no room for a third session's total.
        Some(measure) if server.config.sessions == 2 => totals(server, &measure, context),
        _ => conflicts(server),
    }
}

fn totals(server: &Server, measure: &Measure, context: &SceneContext<'_>) -> Vec<Counter> {
    let (database, terms) = (&server.database, measure.terms);
    let seen_by = |session: SessionId| {
        let (_, total) = measure.total(database, database.visible(session));
        let figure = if context.is_up(session::node(session).0) { total } else { "–".to_owned() };
        Counter::new(text!(terms.seen_total, session = NAMES[session]), figure)
    };
    let has_written = |session| {
        let versions = database.versions();
        database.current(session).is_some_and(|txn| versions.iter().any(|it| it.xmin == txn.id && !it.undone))
    };
    let (label, rows, alarm) = if terms.rule.is_some() && (0..2).all(has_written) {
        let rows = newest_versions(database, &|it| it != Status::Aborted);
        ("scene-isolation-if-both-commit", rows, Tone::Warning)
    } else {
        (terms.committed_total, committed_versions(database), Tone::Bad)
    };
    let (total, figure) = measure.total(database, rows);
    let is_fine = terms.rule.map_or(server.findings.anomalies.is_empty(), |(_, least)| total >= least);
    let outcome = Counter::new(text!(label), figure).tone(if is_fine { Tone::Normal } else { alarm });
    vec![seen_by(0), seen_by(1), outcome]
}

fn conflicts(server: &Server) -> Vec<Counter> {
    let findings = &*server.findings;
    let blocked = waits(&server.database).iter().flatten().count() as u64;
    vec![
        Counter::problem(text!("scene-isolation-blocked"), blocked, Tone::Waiting),
        Counter::problem(text!("scene-isolation-rollbacks"), findings.rollbacks, Tone::Warning),
        Counter::problem(text!("scene-isolation-anomalies"), findings.anomalies.len() as u64, Tone::Bad),
    ]
}
