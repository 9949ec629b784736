//! The outcome of a statement, and the words for it.

use std::hash::{Hash, Hasher};

use netsplit_parts::capabilities::script::{Answer, Cell, Status};
use netsplit_sim::view::Text;
use netsplit_sql::{
    Database, Error, LockMode, LockTarget, Product, Reply, SessionId, Statement, StatementKind, Value, Wait,
};

use crate::naming::{self, RowName};
use crate::script::kind_of;
use crate::session::{Line, NAMES, Progress};
use crate::syntax;

/// A longer result is cut after a row, and its rows are counted.
const MAX_RESULT_CHARS: usize = 100;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Outcome {
    pub result: Result<Reply, Error>,
    /// The headings of the rows that it returned.
    pub columns: Vec<String>,
    /// Whether the session is in a transaction afterward, which may have failed.
    pub in_transaction: bool,
    pub took_snapshot: bool,
    pub has_waited: bool,
}

/// Leaves out what is only displayed, so that the trace hashes in links stay valid.
impl Hash for Outcome {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.result, self.in_transaction, self.took_snapshot).hash(state);
    }
}

impl Outcome {
    pub(crate) const CONNECTION_LOST: Self = Self {
        result: Err(Error::ConnectionLost),
        columns: Vec::new(),
        in_transaction: false,
        took_snapshot: false,
        has_waited: false,
    };

    pub(crate) fn is_connection_lost(&self) -> bool {
        self.result == Err(Error::ConnectionLost)
    }
}

/// Returns the outcome of a finished statement, for programs.
pub(crate) fn answer(line: &Line, product: Product) -> Answer {
    let mut answer = Answer::default();
    let Progress::Finished(_, outcome) = &line.progress else { return answer };
    let cell = |value: &Value| match *value {
        Value::Null => Cell::Null,
        Value::Integer(number) => Cell::Integer(number),
        Value::Boolean(truth) => Cell::Boolean(truth),
        _ => Cell::Text(value.to_string()),
    };
    answer.has_waited = outcome.has_waited;
    match &outcome.result {
        Ok(reply) => {
            answer.columns.clone_from(&outcome.columns);
            answer.rows =
                reply.rows().map(|rows| rows.iter().map(|row| row.iter().map(cell).collect()).collect());
            answer.count = reply.count(product).map(|count| count as u64);
        }
        Err(error) => answer.error = (!error.is_refusal()).then(|| error_code(error, product)),
    }
    answer
}

/// Returns how far a statement has come, and its result, its error or what it waits for.
pub(crate) fn describe(line: &Line, session: SessionId, database: &Database) -> (Status, Option<Text>) {
    match &line.progress {
        Progress::Queued => (Status::Pending, Some(Text::new("isolation-result-queued"))),
        Progress::Sent => match database.wait(session) {
            Some(wait) => (
                Status::Blocked,
                Some(wait_text("isolation-waits", database, session, wait, kind_of(&line.text))),
            ),
            None => (Status::Pending, Some(Text::new("isolation-result-sent"))),
        },
        Progress::Unanswered => (Status::Failed, Some(Text::new("isolation-result-unanswered"))),
        Progress::Finished(_, outcome) => match (&outcome.result, kind_of(&line.text)) {
            (Ok(Reply::RolledBack), Some(StatementKind::Commit)) => {
                (Status::Failed, Some(Text::new("isolation-result-rolled-back")))
            }
            (Ok(_), Some(StatementKind::Set))
                if !outcome.in_transaction
                    && Statement::parse(&line.text)
                        .is_ok_and(|it| it.needs_transaction(database.product())) =>
            {
                (Status::Done, Some(Text::new("isolation-result-no-effect")))
            }
            // Within a transaction, MySQL accepts only the level of the session.
            (Ok(_), Some(StatementKind::Set))
                if outcome.in_transaction
                    && database.product() == Product::MySql
                    && Statement::parse(&line.text).is_ok_and(|it| it.level().is_some()) =>
            {
                (Status::Done, Some(Text::new("isolation-result-later-level")))
            }
            (Ok(reply), kind) => (Status::Done, reply_text(reply, kind, &line.text)),
            (Err(error), _) => (Status::Failed, Some(error_text(error, database.product()))),
        },
    }
}

fn reply_text(reply: &Reply, kind: Option<StatementKind>, statement: &str) -> Option<Text> {
    if let Some(rows) = reply.rows() {
        return Some(rows_text(&rows));
    }
    let counted = |id, count: usize| Text::new(id).with("count", count as u64);
    Some(match *reply {
        Reply::Committed => Text::new("isolation-result-committed"),
        Reply::RolledBack => Text::new("isolation-result-rolled-back"),
        Reply::Affected { count, changed, .. } => {
            let id = match kind {
                Some(StatementKind::Insert) => "isolation-result-inserted",
                Some(StatementKind::Delete) => "isolation-result-deleted",
                _ if changed < count => "isolation-result-matched",
                _ => "isolation-result-updated",
            };
            counted(id, count).with("changed", changed as u64)
        }
        Reply::Upserted { inserted, updated: 0, unchanged: 0, .. } => {
            counted("isolation-result-inserted", inserted)
        }
        Reply::Upserted { inserted: 0, updated, unchanged: 0, .. } => {
            counted("isolation-result-updated", updated)
        }
        Reply::Upserted { inserted, updated, unchanged, .. } => {
            counted("isolation-result-upserted", inserted)
                .with("matched", (updated + unchanged) as u64)
                .with("changed", updated as u64)
        }
        _ => Text::new(match kind? {
            StatementKind::Commit | StatementKind::Rollback => "isolation-result-no-transaction",
            StatementKind::CreateTable => "isolation-result-created",
            StatementKind::DropTable => "isolation-result-dropped",
            StatementKind::Truncate => "isolation-result-truncated",
            _ if Statement::parse(statement).ok()?.autocommit()? => "isolation-result-autocommit-on",
            _ => "isolation-result-autocommit-off",
        }),
    })
}

fn rows_text(rows: &[Vec<Value>]) -> Text {
    let (mut listed, mut length) = (Vec::new(), 0);
    for row in rows {
        let text = naming::tuple(&row.iter().map(naming::literal).collect::<Vec<_>>());
        length += text.chars().count() + ", ".len();
        if length > MAX_RESULT_CHARS && !listed.is_empty() {
            break;
        }
        listed.push(text);
    }
    let id = match rows.len() {
        0 => "isolation-result-no-rows",
        count if count > listed.len() => "isolation-result-many-rows",
        _ => "isolation-result-rows",
    };
    Text::new(id).with("rows", listed.join(", ")).with("count", rows.len() as u64)
}

/// Returns MySQL's error number, or PostgreSQL's SQLSTATE.
pub(crate) fn error_code(error: &Error, product: Product) -> String {
    error
        .code(product)
        .map_or_else(|| error.sqlstate(product).unwrap_or_default().to_owned(), |code| code.to_string())
}

/// Names the rule behind an error, because the products' codes do not tell them all apart.
pub(crate) fn error_cause(error: &Error) -> &'static str {
    match error {
        Error::Deadlock => "deadlock",
        Error::LockWaitTimeout => "timeout",
        Error::ConcurrentUpdate | Error::ConcurrentDelete => "conflict",
        Error::ReadWriteDependencies => "dependencies",
        Error::TransactionAborted => "aborted",
        Error::ConnectionLost => "connection",
        _ => "other",
    }
}

pub(crate) fn error_text(error: &Error, product: Product) -> Text {
    let naming = |id, name: &str| Text::new(id).with("name", naming::name(name));
    // A key is SQL already, so its quotes separate the texts from the names.
    let equations = |key: &str| key.split('\'').map(naming::name).collect::<Vec<_>>().join("'");
    let text = match error {
        Error::DuplicateKey(id) => Text::new("isolation-error-duplicate").with("row", i64::from(*id)),
        Error::ConcurrentUpdate => Text::new("isolation-error-concurrent-update"),
        Error::ConcurrentDelete => Text::new("isolation-error-concurrent-delete"),
        Error::ReadWriteDependencies => Text::new("isolation-error-dependencies"),
        Error::Deadlock => Text::new("isolation-error-deadlock"),
        Error::LockWaitTimeout => Text::new("isolation-error-timeout"),
        Error::TransactionAborted => Text::new("isolation-error-aborted"),
        Error::TransactionInProgress => Text::new("isolation-error-in-progress"),
        Error::OutOfRange | Error::ArithmeticOverflow => Text::new("isolation-error-range"),
        Error::DivisionByZero => Text::new("isolation-error-division"),
        Error::ConnectionLost => Text::new("isolation-error-connection"),
        Error::UniqueViolation(key) => Text::new("isolation-error-unique").with("equations", equations(key)),
        Error::MissingParent { table, key } => {
            naming("isolation-error-missing-parent", table).with("equations", equations(key))
        }
        Error::RemainingChild { table, key } => {
            naming("isolation-error-remaining-child", table).with("equations", equations(key))
        }
        Error::DropOfParent(table) | Error::TruncationOfParent(table) => {
            naming("isolation-error-referenced", table)
        }
        Error::CascadeTooDeep => Text::new("isolation-error-cascade-depth"),
        Error::AmbiguousColumn(column) => naming("isolation-error-ambiguous", column),
        Error::NullValue(column) => naming("isolation-error-null", column),
        Error::NoDefault(column) => naming("isolation-error-no-default", column),
        Error::ValueTooLong(column) => naming("isolation-error-too-long", column),
        Error::CheckViolation(table) => naming("isolation-error-check", table),
        Error::TableExists(table) => naming("isolation-error-table-exists", table),
        Error::IndexExists(index) => naming("isolation-error-index-exists", index),
        Error::IncompatibleForeignKey(column) => naming("isolation-error-key-type", column),
        Error::NoTableToDrop(table) => naming("isolation-error-no-table", table),
        Error::LockNotAvailable => Text::new("isolation-error-nowait"),
        Error::LockedAggregate => Text::new("isolation-error-locked-aggregate"),
        Error::RowAffectedTwice => Text::new("isolation-error-affected-twice"),
        _ => return syntax::refusal(error),
    };
    text.with("code", error_code(error, product))
}

/// Returns a message about a wait of this kind of statement. Its `$form` is that of a [`RowName`], or else `duplicate`,
/// `foreign_key`, `gap`, `unique_gap`, `index_gap` or `example_gap`.
pub(crate) fn wait_text(
    id: &'static str,
    database: &Database,
    session: SessionId,
    wait: Wait,
    kind: Option<StatementKind>,
) -> Text {
    let row = match wait.target {
        LockTarget::Row(id) | LockTarget::NextKey { id, .. } if wait.mode != LockMode::InsertIntention => {
            let row = RowName::new(database, wait.index, id);
            let form = match row.form {
                "key" | "unique" | "index" if wait.is_for_foreign_key => "foreign_key",
                // Otherwise, an INSERT waits for a row only if their keys clash.
                "key" | "number" if kind == Some(StatementKind::Insert) && !wait.is_for_foreign_key => {
                    "duplicate"
                }
                form => form,
            };
            RowName { form, ..row }
        }
        _ => {
            let form = match wait.index.number {
                _ if database.table(wait.index.table).is_example() => "example_gap",
                0 => "gap",
                number if database.table(wait.index.table).is_unique(number) => "unique_gap",
                _ => "index_gap",
            };
            RowName { form, ..RowName::new(database, wait.index, 0) }
        }
    };
    row.add_to(Text::new(id).with("session", NAMES[session]).with("blocker", NAMES[wait.blocker]))
}
