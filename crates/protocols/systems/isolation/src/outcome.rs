//! The outcome of a statement, and the words for it.

use netsplit_parts::capabilities::script::Status;
use netsplit_sim::view::Text;
use netsplit_sql::{Database, Error, LockMode, LockTarget, Product, Reply, SessionId, StatementKind, Wait};

use crate::script::kind_of;
use crate::session::{Line, NAMES, Progress};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Outcome {
    pub result: Result<Reply, Error>,
    /// Whether the session is in a transaction afterward, which may have failed.
    pub in_transaction: bool,
    pub took_snapshot: bool,
}

impl Outcome {
    pub const CONNECTION_LOST: Self =
        Self { result: Err(Error::ConnectionLost), in_transaction: false, took_snapshot: false };
}

/// Returns how far a statement has come, and its result, its error or what it waits for.
pub(crate) fn describe(line: &Line, session: SessionId, database: &Database) -> (Status, Option<Text>) {
    match &line.progress {
        Progress::Queued => (Status::Pending, Some(Text::new("isolation-result-queued"))),
        Progress::Sent => match database.wait(session) {
            Some(wait) => (Status::Blocked, Some(wait_text(session, wait))),
            None => (Status::Pending, Some(Text::new("isolation-result-sent"))),
        },
        Progress::Unanswered => (Status::Failed, Some(Text::new("isolation-result-unanswered"))),
        Progress::Finished(_, outcome) => match (&outcome.result, kind_of(&line.text)) {
            (Ok(Reply::RolledBack), Some(StatementKind::Commit)) => {
                (Status::Failed, Some(Text::new("isolation-result-rolled-back")))
            }
            (Ok(reply), kind) => (Status::Done, reply_text(reply, kind)),
            (Err(error), _) => (Status::Failed, Some(error_text(error, database.product()))),
        },
    }
}

fn reply_text(reply: &Reply, kind: Option<StatementKind>) -> Option<Text> {
    Some(match reply {
        Reply::Committed => Text::new("isolation-result-committed"),
        Reply::RolledBack => Text::new("isolation-result-rolled-back"),
        Reply::Rows(rows) if rows.is_empty() => Text::new("isolation-result-no-rows"),
        Reply::Rows(rows) => {
            let rows: Vec<String> = rows.iter().map(|row| row_text(row)).collect();
            Text::new("isolation-result-rows").with("rows", rows.join(", "))
        }
        Reply::Affected { count, changed, .. } => {
            let id = match kind {
                Some(StatementKind::Insert) => "isolation-result-inserted",
                Some(StatementKind::Delete) => "isolation-result-deleted",
                _ if changed < count => "isolation-result-matched",
                _ => "isolation-result-updated",
            };
            Text::new(id).with("count", *count as u64).with("changed", *changed as u64)
        }
        _ if matches!(kind, Some(StatementKind::Commit | StatementKind::Rollback)) => {
            Text::new("isolation-result-no-transaction")
        }
        _ => return None,
    })
}

fn row_text(row: &[Option<i64>]) -> String {
    let values: Vec<String> =
        row.iter().map(|value| value.map_or("NULL".to_owned(), |value| value.to_string())).collect();
    if values.len() == 1 { values.concat() } else { format!("({})", values.join(", ")) }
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

fn error_text(error: &Error, product: Product) -> Text {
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
        Error::TableFull => Text::new("isolation-error-full").with("count", netsplit_sql::MAX_ROWS as u64),
        _ => Text::new("isolation-error-unsupported"),
    };
    text.with("code", error_code(error, product))
}

pub(crate) fn wait_text(session: SessionId, wait: Wait) -> Text {
    describe_wait(session, wait, "isolation-waits-for-row", "isolation-waits-for-gap")
}

pub(crate) fn past_wait_text(session: SessionId, wait: Wait) -> Text {
    describe_wait(session, wait, "scene-isolation-waited-for-row", "scene-isolation-waited-for-gap")
}

fn describe_wait(
    session: SessionId,
    wait: Wait,
    row_message: &'static str,
    gap_message: &'static str,
) -> Text {
    let text = match awaited_row(wait) {
        Some(id) => Text::new(row_message).with("row", i64::from(id)),
        None => Text::new(gap_message),
    };
    text.with("session", NAMES[session]).with("blocker", NAMES[wait.blocker])
}

/// Returns the id of the row whose lock is awaited, or `None` for a gap.
pub(crate) fn awaited_row(wait: Wait) -> Option<i32> {
    match wait.target {
        LockTarget::Row(id) | LockTarget::NextKey { id, .. } if wait.mode != LockMode::InsertIntention => {
            Some(id)
        }
        _ => None,
    }
}
