//! The database's process: its connections, its timers and its disk.

use netsplit_parts::durable::Durable;
use netsplit_sim::node::{Action, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;
use netsplit_sim::{Ctx, digest};
use netsplit_sql::{
    Database, Dump, Error, Event, MAX_SESSIONS, Op, Reply, SessionId, Statement, StatementKind,
};

use crate::config::Config;
use crate::findings::{Findings, Release, waits};
use crate::member::Member;
use crate::message::{Request, RequestId, Wire};
use crate::outcome::{self, Outcome};
use crate::script;
use crate::session::{self, NAMES};

/// How often a commit is written again while the disk is full.
const RETRY_INTERVAL: Nanos = SECOND;

/// The tables, with their committed rows.
#[derive(Clone)]
pub(crate) struct Disk(Dump);

impl Default for Disk {
    fn default() -> Self {
        Self(Dump::example(&[]).unwrap_or_default())
    }
}

impl Storage for Disk {
    type Write = Dump;

    fn apply(&mut self, dump: Dump) {
        self.0 = dump;
    }
}

#[derive(Clone, Copy)]
pub(crate) enum Timer {
    /// The wait with this id, by this request of a session, has lasted for [`Config::wait_timeout`].
    Wait(SessionId, RequestId, u32),
    RetryWrite,
}

#[derive(Clone, Default)]
struct Connection {
    latest_request: Option<RequestId>,
    is_open: bool,
    /// Whether that request has taken a snapshot.
    took_snapshot: bool,
    /// Whether it arrived during a transaction.
    was_in_transaction: bool,
    has_waited: bool,
    kind: Option<StatementKind>,
    /// The headings of its result.
    columns: Vec<String>,
}

#[derive(Clone)]
pub(crate) struct Server {
    pub config: Config,
    pub database: Database,
    connections: [Connection; MAX_SESSIONS],
    /// The tables as they were last written to the disk.
    pub saved: Dump,
    /// Every response waits until the commits before it are durable. `None` only requests a sync.
    responses: Durable<Option<(SessionId, Wire)>, Dump>,
    pub findings: DisplayOnly<Findings>,
    /// When each session's latest wait for a lock began, on the monotonic clock.
    pub wait_starts: DisplayOnly<[Nanos; MAX_SESSIONS]>,
    /// The number of times that rows were written and have yet to be synced.
    pub unsynced_saves: DisplayOnly<usize>,
}

fn open(config: &Config, dump: &Dump) -> Database {
    let mut database = Database::restore(config.product(), config.level(), dump);
    if let Some(bug) = config.planted_bug() {
        database.plant(bug);
    }
    database
}

impl Server {
    pub(crate) fn new(config: Config) -> Self {
        let saved = script::default_data();
        Self {
            database: open(&config, &saved),
            config,
            connections: Default::default(),
            saved,
            responses: Durable::default(),
            findings: DisplayOnly::default(),
            wait_starts: DisplayOnly::default(),
            unsynced_saves: DisplayOnly::new(0),
        }
    }

    pub(crate) fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        if ctx.incarnation() == 0 {
            self.save(ctx);
        } else {
            self.load(&disk.0);
            ctx.note(|| Text::new("isolation-recovers").with("count", self.database.visible(0).len() as u64));
        }
    }

    /// Keeps the findings. The tables are kept only until the restart, which reads them from the disk.
    pub(crate) fn keep_display_state(&mut self, crashed: Self) {
        (self.database, self.findings) = (crashed.database, crashed.findings);
        self.database.crash();
        self.findings.update(&self.database, Default::default(), &[]);
    }

    pub(crate) fn load(&mut self, dump: &Dump) {
        self.database = open(&self.config, dump);
        self.saved = self.database.dump();
        self.findings.start_history();
    }

    /// Replaces the tables, which closes all connections. Returns false if the action has no valid initial data.
    pub(crate) fn set_up(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        let Some(dump) = script::initial_data(self.config.product(), action) else { return false };
        self.call(ctx, None, &mut Database::crash);
        self.connections.iter_mut().for_each(|connection| connection.is_open = false);
        self.load(&dump);
        self.save(ctx);
        true
    }

    pub(crate) fn execute(&mut self, session: SessionId, request: &Request, ctx: &mut Ctx<'_, Member>) {
        let id = request.id;
        // A duplicate or outdated request is ignored.
        if Some(id) <= self.connections[session].latest_request {
            return;
        }
        if id.sequence == 0 {
            self.disconnect(session, ctx);
            if !request.autocommits {
                self.database.execute(session, "SET autocommit = 0");
            }
        }
        let is_open = id.sequence == 0 || self.connections[session].is_open;
        let statement = Statement::parse(&request.text).ok();
        self.connections[session] = Connection {
            latest_request: Some(id),
            is_open,
            was_in_transaction: self.is_in_transaction(session),
            kind: statement.as_ref().map(Statement::kind),
            columns: statement.as_ref().map(|it| self.database.columns(it)).unwrap_or_default(),
            ..Connection::default()
        };
        if is_open {
            self.call(ctx, Some(Release::Request(session, id)), &mut |database| match &statement {
                Some(statement) => database.run(session, statement),
                None => database.execute(session, &request.text),
            });
        } else {
            self.respond(session, Err(Error::ConnectionLost), ctx);
        }
    }

    pub(crate) fn disconnect(&mut self, session: SessionId, ctx: &mut Ctx<'_, Member>) {
        if self.database.current(session).is_some() {
            ctx.notable(|| Text::new("isolation-disconnects").with("session", NAMES[session]));
        }
        if self.connections[session].is_open {
            self.connections[session].is_open = false;
            self.call(ctx, Some(Release::Disconnect(session)), &mut |database| database.disconnect(session));
        }
    }

    pub(crate) fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Wait(session, request, wait)
                if self.connections[session].latest_request == Some(request) =>
            {
                self.call(ctx, Some(Release::Request(session, request)), &mut |database| {
                    database.wait_expired(session, wait)
                });
            }
            Timer::Wait(..) => {}
            Timer::RetryWrite => {
                self.responses.retry(ctx);
                if self.responses.refused_writes() > 0 {
                    ctx.set_timer(RETRY_INTERVAL, Timer::RetryWrite);
                }
            }
        }
    }

    pub(crate) fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        for effect in self.responses.synced(ticket) {
            match effect {
                Some((session, response)) => ctx.send(session::node(session), response),
                None => *self.unsynced_saves -= 1,
            }
        }
    }

    /// Calls the database, and handles everything that results from the call. `cause` explains any waits that it ends.
    fn call(
        &mut self,
        ctx: &mut Ctx<'_, Member>,
        cause: Option<Release>,
        call: &mut dyn FnMut(&mut Database) -> Vec<Event>,
    ) {
        let (earlier_entries, earlier_waits) = (self.database.history().len(), waits(&self.database));
        let events = call(&mut self.database);
        // A change to the schema leaves no entry in the history.
        let mut has_committed =
            matches!(cause, Some(Release::Request(session, _)) if self.changes_schema(session));
        for entry in &self.database.history()[earlier_entries..] {
            self.connections[entry.session].took_snapshot |= matches!(entry.op, Op::Snapshot);
            has_committed |= matches!(entry.op, Op::Commit);
        }
        if has_committed && self.database.dump() != self.saved {
            self.save(ctx);
        }
        self.findings.update(&self.database, earlier_waits, &events);
        for event in events {
            match event {
                Event::Finished { session, result, .. } => {
                    let request = self.connections[session].latest_request.unwrap_or_default();
                    let has_resumed = cause != Some(Release::Request(session, request))
                        && !matches!(result, Err(Error::Deadlock | Error::ConnectionLost));
                    if let Some(cause) = cause
                        && has_resumed
                    {
                        self.findings.releases.push(((session, request), cause));
                    }
                    self.respond(session, result, ctx);
                }
                Event::Blocked { session, wait, .. } => {
                    ctx.notable(|| {
                        outcome::wait_text("isolation-blocks", &self.database, session, wait, None)
                    });
                    // MySQL resolves a deadlock at once, so the statement that closes the cycle may not wait at all.
                    self.connections[session].has_waited |= self.database.wait(session).is_some();
                    let request = self.connections[session].latest_request.unwrap_or_default();
                    self.wait_starts[session] = ctx.elapsed();
                    ctx.set_timer(self.config.wait_timeout(), Timer::Wait(session, request, wait.id));
                }
            }
        }
    }

    fn save(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.saved = self.database.dump();
        self.responses.write(self.saved.clone(), ctx);
        let is_durable = self.responses.when_durable(None, ctx).is_some();
        if !is_durable {
            *self.unsynced_saves += 1;
        }
        if self.responses.refused_writes() == 1 {
            ctx.set_timer(RETRY_INTERVAL, Timer::RetryWrite);
        }
    }

    fn respond(&mut self, session: SessionId, result: Result<Reply, Error>, ctx: &mut Ctx<'_, Member>) {
        if let Err(error) = &result
            && !error.is_refusal()
        {
            let code = outcome::error_code(error, self.config.product());
            let text = || Text::new("isolation-fails").with("session", NAMES[session]).with("code", code);
            ctx.notable(|| text().with("cause", outcome::error_cause(error)));
        }
        let Connection { latest_request, took_snapshot, was_in_transaction, has_waited, .. } =
            self.connections[session];
        let columns = std::mem::take(&mut self.connections[session].columns);
        // After MySQL has rolled back a deadlock's victim, the script's COMMIT must not look like a success.
        let result = match result {
            Ok(Reply::Committed | Reply::RolledBack) if !was_in_transaction => Ok(Reply::Done),
            other => other,
        };
        let in_transaction = self.is_in_transaction(session);
        // A snapshot is worth mentioning only if later statements use it too.
        let took_snapshot = took_snapshot && self.database.has_snapshot(session);
        let outcome = Outcome { result, columns, in_transaction, took_snapshot, has_waited };
        let response = Wire::Response(latest_request.unwrap_or_default(), outcome);
        if let Some((_, response)) = self.responses.when_durable(Some((session, response)), ctx).flatten() {
            ctx.send(session::node(session), response);
        }
    }

    /// Returns the kind of a session's latest statement.
    pub(crate) fn statement_kind(&self, session: SessionId) -> Option<StatementKind> {
        self.connections[session].kind
    }

    fn changes_schema(&self, session: SessionId) -> bool {
        use StatementKind::{AddConstraint, CreateTable, DropTable, Truncate};
        matches!(self.statement_kind(session), Some(CreateTable | AddConstraint | DropTable | Truncate))
    }

    fn is_in_transaction(&self, session: SessionId) -> bool {
        self.database.current(session).is_some() || self.database.is_failed(session)
    }

    /// The cells of the user's own tables enter the trace hash through the statements and their results.
    pub(crate) fn digest(&self) -> u64 {
        let database = &self.database;
        let connections = self
            .connections
            .each_ref()
            .map(|it| (it.latest_request, it.is_open, it.took_snapshot, it.was_in_transaction));
        let versions: Vec<_> =
            database.versions().iter().map(|it| (it.id, it.value, it.xmin, it.undone)).collect();
        digest::hashed(&(connections, database.committed_rows(), versions, database.history().len()))
    }
}
