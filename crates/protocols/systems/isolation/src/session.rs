//! A client that sends one statement at a time, and queues the others.
//!
//! If its connection is lost during a transaction, it refuses the rest of that transaction, as a driver does. Those
//! statements would otherwise commit one by one on the new connection. For the same reason, `SET autocommit = 0`
//! outlasts the connection.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::{Ctx, NodeId, digest};
use netsplit_sql::{MAX_SESSIONS, SessionId, Statement, StatementKind, Value};

use crate::DATABASE;
use crate::member::Member;
use crate::message::{Request, RequestId, Wire};
use crate::outcome::Outcome;
use crate::script::kind_of;

/// The sessions' names in pictures and sentences.
pub(crate) const NAMES: [&str; MAX_SESSIONS] = ["A", "B", "C"];
/// Their colors: blue, purple and green.
pub(crate) const HUES: [u32; MAX_SESSIONS] = [1, 4, 3];

pub(crate) fn node(session: SessionId) -> NodeId {
    NodeId(session as u32 + 1)
}

pub(crate) fn of_node(node: NodeId) -> SessionId {
    node.index() - 1
}

/// A statement in the transcript. Times are true times.
#[derive(Clone)]
pub(crate) struct Line {
    pub text: Arc<str>,
    pub submitted_at: Nanos,
    /// The request that carried it, once it has been sent.
    pub request: Option<RequestId>,
    pub progress: Progress,
}

#[derive(Clone)]
pub(crate) enum Progress {
    Queued,
    Sent,
    Finished(Nanos, Outcome),
    /// The connection or the session ended while the statement was at the database, so it may have taken effect.
    Unanswered,
}

#[derive(Clone)]
pub(crate) struct Session {
    pub id: SessionId,
    /// The unfinished statements. The first has been sent.
    pub queue: VecDeque<Arc<str>>,
    request: RequestId,
    pub in_transaction: bool,
    /// Whether that transaction ended with its connection.
    is_transaction_lost: bool,
    autocommits: bool,
    pub transcript: DisplayOnly<Vec<Line>>,
}

impl Session {
    pub(crate) fn digest(&self) -> u64 {
        digest::hashed(&(self.id, &self.queue, self.request, self.in_transaction, self.is_transaction_lost))
    }

    pub(crate) fn new(id: SessionId) -> Self {
        Self {
            id,
            queue: VecDeque::new(),
            request: RequestId::default(),
            in_transaction: false,
            is_transaction_lost: false,
            autocommits: true,
            transcript: DisplayOnly::default(),
        }
    }

    pub(crate) fn start(&mut self, ctx: &Ctx<'_, Member>) {
        self.request.connection.0 = ctx.incarnation();
    }

    pub(crate) fn keep_display_state(&mut self, crashed: Self) {
        self.transcript = crashed.transcript;
        for line in self.transcript.iter_mut().rev().take(crashed.queue.len()) {
            line.progress = match line.progress {
                Progress::Sent => Progress::Unanswered,
                _ => Progress::Finished(line.submitted_at, Outcome::CONNECTION_LOST),
            };
        }
    }

    pub(crate) fn submit(&mut self, text: Arc<str>, ctx: &mut Ctx<'_, Member>) {
        self.transcript.push(Line {
            text: text.clone(),
            submitted_at: *ctx.time_for_scene(),
            request: None,
            progress: Progress::Queued,
        });
        self.queue.push_back(text);
        if self.queue.len() == 1 {
            self.send_next(ctx);
        }
    }

    pub(crate) fn receive(&mut self, id: RequestId, outcome: Outcome, ctx: &mut Ctx<'_, Member>) {
        if id != self.request || self.queue.is_empty() {
            return;
        }
        let is_lost = outcome.is_connection_lost();
        if outcome.result.is_ok() {
            self.note_autocommit();
        }
        let in_transaction = outcome.in_transaction;
        let progress = Progress::Finished(*ctx.time_for_scene(), outcome);
        if is_lost {
            self.reconnect(progress);
        } else {
            self.request.sequence += 1;
            self.in_transaction = in_transaction;
            self.finish(progress);
        }
        self.send_next(ctx);
    }

    pub(crate) fn connection_lost(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.reconnect(Progress::Unanswered);
        self.send_next(ctx);
    }

    /// Gives up the connection, and ends the statement that was sent on it.
    fn reconnect(&mut self, progress: Progress) {
        self.request.connection.1 += 1;
        self.request.sequence = 0;
        self.abandon(progress);
    }

    fn abandon(&mut self, progress: Progress) {
        match self.queue.front().and_then(|text| kind_of(text)) {
            Some(StatementKind::Begin) => self.in_transaction = true,
            Some(StatementKind::Commit | StatementKind::Rollback) => self.in_transaction = false,
            Some(
                StatementKind::Select | StatementKind::Insert | StatementKind::Update | StatementKind::Delete,
            ) => {
                self.in_transaction |= !self.autocommits;
            }
            _ => self.note_autocommit(),
        }
        self.is_transaction_lost = self.in_transaction;
        self.finish(progress);
    }

    /// Remembers the setting, if the first unfinished statement is a `SET autocommit`.
    fn note_autocommit(&mut self) {
        let setting = self.queue.front().and_then(|text| Statement::parse(text).ok()?.autocommit());
        self.autocommits = setting.unwrap_or(self.autocommits);
    }

    fn send_next(&mut self, ctx: &mut Ctx<'_, Member>) {
        while let Some(text) = self.queue.front().cloned() {
            if !self.is_transaction_lost
                || matches!(kind_of(&text), Some(StatementKind::Begin | StatementKind::Rollback))
            {
                self.is_transaction_lost = false;
                self.record(Progress::Sent);
                ctx.note(|| Text::new("isolation-sends").with("statement", &*text));
                let request = Request { id: self.request, text, autocommits: self.autocommits };
                return ctx.send(DATABASE, Wire::Statement(request));
            }
            self.abandon(Progress::Finished(*ctx.time_for_scene(), Outcome::CONNECTION_LOST));
        }
    }

    fn finish(&mut self, progress: Progress) {
        self.record(progress);
        self.queue.pop_front();
    }

    /// Records the progress of the first unfinished statement, if there is one.
    fn record(&mut self, progress: Progress) {
        let finished = self.finished();
        if let Some(line) = self.transcript.get_mut(finished) {
            if matches!(progress, Progress::Sent) {
                line.request = Some(self.request);
            }
            line.progress = progress;
        }
    }

    /// Returns the last value that any query has returned.
    pub(crate) fn last_value_read(&self) -> Option<Value> {
        self.transcript.iter().rev().find_map(|line| match &line.progress {
            Progress::Finished(_, Outcome { result: Ok(reply), .. }) => {
                reply.rows()?.pop()?.pop().filter(|value| *value != Value::Null)
            }
            _ => None,
        })
    }

    /// Returns the number of statements that have ended.
    pub(crate) fn finished(&self) -> usize {
        self.transcript.len() - self.queue.len()
    }
}
