//! Says which lock, disk or machine a statement waits for, why a statement fails, and what the isolation level allows.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Progress, Reason, ReasonKind};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};
use netsplit_sql::{Database, Level, MAX_SESSIONS, Product, SessionId, Wait};

use crate::DATABASE;
use crate::config::Config;
use crate::member::{self, Member};
use crate::outcome::wait_text;
use crate::server::Server;
use crate::session::{self, NAMES, Session};
use crate::view::levels_in_use;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Output("commits"),
    Cost::Peak("blocked_sessions"),
    Cost::Increase("rollbacks"),
    Cost::Increase("deadlocks"),
]);

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    let cause = note.args.iter().find_map(|(name, arg)| match (*name, arg) {
        ("cause", Arg::Word(cause)) => Some(cause.as_str()),
        _ => None,
    });
    let refusal = Reason::decision(Decision::Refuse);
    Some(match (note.id, cause) {
        ("isolation-disconnects", _) => Reason::decision(Decision::Discard),
        ("isolation-recovers", _) => Reason::decision(Decision::Recover),
        ("isolation-fails", Some("deadlock")) => Reason::decision(Decision::Discard),
        ("isolation-fails", Some("timeout")) => refusal.adjustable("lock_wait_timeout"),
        ("isolation-fails", Some("conflict" | "dependencies"))
            if Config::of(settings).level() > Level::ReadCommitted =>
        {
            refusal.adjustable("level").among(["read_committed"])
        }
        ("isolation-fails", Some("conflict" | "dependencies" | "aborted" | "connection")) => refusal,
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let (server, sessions) = member::split(context.nodes::<Member>());
    let outage = outage(context, server, &sessions);
    let (mut lock_waits, mut absences) = (Vec::new(), Vec::new());
    // At time 0, the nodes have yet to start.
    if context.is_running(DATABASE.0) && context.now() > 0 {
        for session in 0..sessions.len() {
            lock_waits
                .extend(server.database.wait(session).map(|wait| lock_wait(context, server, session, wait)));
            if !is_connected(context, session) {
                absences.push(absent_session(context, server, session));
            }
        }
    }
    let (progress, text) = match (&outage, lock_waits.len() as u64) {
        (Some(_), _) => (Progress::Stalled, Text::new("why-isolation-stalled")),
        (None, count @ 1..) => (Progress::Impaired, Text::new("why-isolation-blocked").with("count", count)),
        _ if absences.iter().any(|it| it.kind == ReasonKind::Degrading) => {
            (Progress::Impaired, Text::new("why-isolation-absent"))
        }
        _ => (Progress::Running, Text::new("why-isolation-running")),
    };
    reasons.push(Reason::progress(progress, text));
    if outage.is_none() && !context.can_sync(DATABASE.0) {
        reasons.push(Reason::tolerated(Text::new("why-isolation-no-commit-yet")).by([DATABASE.0]));
    }
    reasons.extend(outage.into_iter().chain(lock_waits).chain(absences).chain(rules(server)));
}

fn is_connected(context: &NarrationContext<'_>, session: SessionId) -> bool {
    context.are_connected(session::node(session).0, DATABASE.0)
}

/// Returns the reason why the database answers no statement.
fn outage(context: &NarrationContext<'_>, server: &Server, sessions: &[&Session]) -> Option<Reason> {
    let outages = [
        (!context.is_up(DATABASE.0), "why-isolation-down"),
        (!context.is_running(DATABASE.0), "why-isolation-paused"),
        (*server.unsynced_saves > 0 && !context.can_sync(DATABASE.0), "why-isolation-no-sync"),
        (!sessions.iter().any(|it| is_connected(context, it.id)), "why-isolation-unreachable"),
    ];
    // At time 0, the nodes have yet to start.
    let (_, id) = outages.into_iter().find(|(applies, _)| *applies && context.now() > 0)?;
    Some(Reason::blocking(Text::new(id)).by([DATABASE.0]))
}

/// Describes a statement's wait for a lock, with the timeout that will end it, if any.
fn lock_wait(context: &NarrationContext<'_>, server: &Server, session: SessionId, wait: Wait) -> Reason {
    let (node, config) = (session::node(session).0, &server.config);
    let elapsed = context.since(DATABASE.0, server.wait_starts[session]);
    let blocking =
        |id| Reason::blocking(wait_text(id, &server.database, session, wait, server.statement_kind(session)));
    let reason = match config.product() {
        Product::MySql => blocking("why-isolation-timed-lock")
            .timer(node, elapsed, config.lock_wait_timeout)
            .adjustable("lock_wait_timeout"),
        Product::Postgres
            if is_deadlocked(&server.database, session) && elapsed < config.deadlock_timeout =>
        {
            blocking("why-isolation-deadlock")
                .timer(node, elapsed, config.deadlock_timeout)
                .adjustable("deadlock_timeout")
        }
        Product::Postgres if is_deadlocked(&server.database, session) => {
            return Reason::degrading(
                Text::new("why-isolation-checked-deadlock").with("session", NAMES[session]),
            )
            .by([node]);
        }
        Product::Postgres if is_connected(context, wait.blocker) => blocking("why-isolation-lock").by([node]),
        _ => blocking("why-isolation-silent-holder").by([node]).adjustable("keepalive"),
    };
    reason.awaiting([session::node(wait.blocker).0])
}

/// Returns whether following the waits from a session leads back to it.
fn is_deadlocked(database: &Database, session: SessionId) -> bool {
    let blocker = |waiter: &SessionId| database.wait(*waiter).map(|wait| wait.blocker);
    std::iter::successors(blocker(&session), blocker).take(MAX_SESSIONS).any(|other| other == session)
}

/// Says what the database does about a session that it has no contact with.
fn absent_session(context: &NarrationContext<'_>, server: &Server, session: SessionId) -> Reason {
    let node = session::node(session).0;
    let reason = match server.database.current(session) {
        Some(_) => Reason::degrading(Text::new("why-isolation-open-transaction")).adjustable("keepalive"),
        None if context.is_running(node) => {
            Reason::degrading(Text::new("why-isolation-cut-off")).setting("keepalive")
        }
        None => Reason::tolerated(Text::new("why-isolation-stopped")),
    };
    reason.by([node]).with("session", NAMES[session])
}

/// Returns the standing rule of the weakest level in use, and its risk.
fn rules(server: &Server) -> [Reason; 2] {
    let (product, (level, _)) = (server.config.product(), levels_in_use(server));
    // The setting has no effect on a transaction that names its own level.
    let follows_setting = level == server.config.level();
    let (rule, risk) = match (product, level) {
        (Product::MySql, Level::ReadUncommitted) => {
            ("why-isolation-uncommitted", "why-isolation-risk-uncommitted")
        }
        (_, Level::ReadUncommitted | Level::ReadCommitted) => {
            ("why-isolation-committed", "why-isolation-risk-committed")
        }
        (Product::Postgres, Level::RepeatableRead) => {
            ("why-isolation-snapshot", "why-isolation-risk-snapshot")
        }
        (Product::MySql, Level::RepeatableRead) => {
            ("why-isolation-repeatable", "why-isolation-risk-repeatable")
        }
        (Product::Postgres, Level::Serializable) => ("why-isolation-ssi", "why-isolation-risk-own-level"),
        _ => ("why-isolation-locking", "why-isolation-risk-own-level"),
    };
    let risk = Reason::risk(Aspect::Consistency, Text::new(risk)).setting("level");
    let risk = if follows_setting {
        risk.vary("level").among(["read_committed", "repeatable_read", "serializable"])
    } else {
        risk
    };
    [Reason::standing_rule(Text::new(rule)).setting("level"), risk]
}
