//! The statements of all sessions, in the order of the script.

use netsplit_parts::capabilities::script::Status;
use netsplit_sim::scene::transactions::{Page, Step, Transcript};
use netsplit_sim::scene::{Header, Note, Tone};
use netsplit_sim::text;
use netsplit_sql::{Database, Level, Reply, SessionId, StatementKind};

use super::localize;
use super::meaning::Terms;
use super::statements::Statement;
use crate::findings::Release;
use crate::server::Server;
use crate::session::{self, HUES, Line, NAMES, Progress};
use crate::view::{levels_in_use, product_name};
use crate::{DATABASE, naming, outcome, script};

/// A scene has this many statements on either side of the present, or of the user's page.
const MAX_STEPS: usize = 40;

pub(super) fn build(server: &Server, script: &[Statement<'_>], selected: Option<&str>) -> Transcript {
    let mut transcript = Transcript {
        title: text!("scene-isolation-statements"),
        subtitle: Terms::of(server.config.meaning).rule.map(|(id, _)| text!(id)).unwrap_or_default(),
        placeholder: text!("scene-isolation-no-statements"),
        now_label: text!("scene-isolation-now"),
        ..Transcript::default()
    };
    let (weakest, strongest) = levels_in_use(server);
    let is_mixed = weakest != strongest;
    let level = if is_mixed { text!("scene-isolation-mixed-levels") } else { level_name(weakest).to_owned() };
    transcript.server = Header::node(DATABASE.0).label(product_name(server.config.product())).note(level);
    transcript.sessions =
        (0..server.config.sessions as usize).map(|session| header(server, session, is_mixed)).collect();

    let past = &script[..script.iter().rposition(|statement| statement.is_past).map_or(0, |index| index + 1)];
    (transcript.step_count, transcript.past_count) = (script.len(), past.len());
    transcript.page = selected.and_then(|id| Page::from_id(id, &transcript));
    let middle = transcript.page.map_or(past.len(), |page| page.number);
    for (index, statement) in
        script.iter().enumerate().take(middle + MAX_STEPS).skip(middle.saturating_sub(MAX_STEPS))
    {
        let mut step = new_step(index, statement.session, &statement.text);
        match statement.line {
            Some(line) => add_result(&mut step, line, past, server),
            None if index < past.len() => {
                step.result = Note::new(text!("scene-isolation-skipped"), Tone::Bad)
            }
            None => step.is_upcoming = true,
        }
        transcript.steps.push(step);
    }
    transcript
}

/// Returns a level's name in SQL, which is not translated.
fn level_name(level: Level) -> &'static str {
    match level {
        Level::ReadUncommitted => "Read Uncommitted",
        Level::ReadCommitted => "Read Committed",
        Level::RepeatableRead => "Repeatable Read",
        _ => "Serializable",
    }
}

fn header(server: &Server, session: SessionId, has_mixed_levels: bool) -> Header {
    let database = &server.database;
    let level = database.level(session);
    let note = match (database.wait(session), database.current(session)) {
        (Some(wait), _) => {
            Note::new(text!("scene-isolation-waits-for", blocker = NAMES[wait.blocker]), Tone::Waiting)
        }
        _ if database.is_failed(session) => Note::new(text!("scene-isolation-failed"), Tone::Warning),
        _ if database.is_doomed(session) => Note::new(text!("scene-isolation-doomed"), Tone::Warning),
        _ if level != server.config.level() => level_name(level).to_owned().into(),
        (_, Some(_)) if has_mixed_levels => level_name(level).to_owned().into(),
        (_, Some(txn)) => text!("scene-isolation-transaction", id = txn.id).into(),
        (_, None) => text!("scene-isolation-idle").into(),
    };
    Header::node(session::node(session).0)
        .label(text!("scene-isolation-session", session = NAMES[session]))
        .note(note)
        .hue(HUES[session])
}

fn new_step(index: usize, session: SessionId, statement: &str) -> Step {
    let mut step = Step::default();
    (step.number, step.session) = (index + 1, session);
    step.id = format!("step-{}", step.number);
    step.statement =
        statement.split_whitespace().collect::<Vec<_>>().join(" ").chars().map(naming::printable).collect();
    step
}

fn add_result(step: &mut Step, line: &Line, past: &[Statement<'_>], server: &Server) {
    let (status, result) = outcome::describe(line, step.session, &server.database);
    let tone = match status {
        Status::Done => Tone::Good,
        Status::Blocked => Tone::Waiting,
        Status::Failed => Tone::Bad,
        _ => Tone::Normal,
    };
    step.result = Note::new(result.as_ref().map(localize).unwrap_or_default(), tone);
    step.leaves_open = matches!(status, Status::Pending | Status::Blocked);
    let Progress::Finished(at, outcome) = &line.progress else { return };
    let is_lost = outcome.in_transaction && is_transaction_lost(step, line, past, &server.database);
    step.leaves_open = outcome.in_transaction && !is_lost;
    step.is_write = outcome.result.as_ref().is_ok_and(|reply| has_written(reply, &line.text));
    let latest = past.iter().rposition(|other| {
        other.line.is_some_and(|other| other.submitted_at < *at && other.submitted_at > line.submitted_at)
    });
    if is_lost {
        step.remark = text!("isolation-result-rolled-back");
    } else if let Some(remark) = release_remark(step.session, line, past, server) {
        step.remark = remark;
    } else if let Some(index) = latest {
        step.remark = text!("scene-isolation-ended-after", step = index + 1);
    } else if outcome.took_snapshot {
        step.remark = text!("scene-isolation-snapshot");
    }
}

fn has_written(reply: &Reply, statement: &str) -> bool {
    match *reply {
        Reply::Affected { changed, .. } => changed > 0,
        Reply::Upserted { inserted, updated, .. } => inserted + updated > 0,
        // A write with RETURNING answers with its rows.
        _ => {
            reply.rows().is_some_and(|rows| !rows.is_empty())
                && !matches!(script::kind_of(statement), Some(StatementKind::Select | StatementKind::Show))
        }
    }
}

/// Says what ended a statement's wait for a lock.
fn release_remark(
    session: SessionId,
    line: &Line,
    past: &[Statement<'_>],
    server: &Server,
) -> Option<String> {
    Some(match server.findings.release_of(session, line.request?)? {
        Release::Disconnect(other) => text!("scene-isolation-waited-for-rollback", session = NAMES[other]),
        Release::Request(other, request) => {
            let is_cause = |it: &Statement<'_>| {
                it.session == other && it.line.is_some_and(|line| line.request == Some(request))
            };
            text!("scene-isolation-waited", step = past.iter().position(is_cause)? + 1)
        }
    })
}

/// Returns whether the transaction that a step left open ended with its connection, before another statement ran.
fn is_transaction_lost(step: &Step, line: &Line, past: &[Statement<'_>], database: &Database) -> bool {
    let connection = |line: &Line| line.request.map(|request| request.connection);
    match past[step.number..].iter().filter(|it| it.session == step.session).find_map(|it| it.line) {
        Some(next) => {
            connection(next) != connection(line)
                || matches!(&next.progress, Progress::Finished(_, outcome) if outcome.is_connection_lost())
        }
        None => database.current(step.session).is_none() && !database.is_failed(step.session),
    }
}
