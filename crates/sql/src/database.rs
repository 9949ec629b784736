//! Sessions: transaction control, autocommit, and suspending and resuming statements.

use std::sync::Arc;
use std::{array, mem};

use crate::engine::{Engine, Execution, Stop};
use crate::expr::{Arithmetic, Row};
use crate::mysql::MySql;
use crate::postgres::Postgres;
use crate::statement::{Command, Query, Scope};
use crate::store::Store;
use crate::{Error, Level, MAX_ROWS, MAX_SESSIONS, PlantedBug, Product, SessionId, Statement, TxnId, Wait};

/// A change in a statement's progress. It can be blocked several times, and finishes once.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Event {
    /// The statement succeeded or failed.
    Finished {
        /// The session that sent it.
        session: SessionId,
        /// The server's answer.
        result: Result<Reply, Error>,
    },
    /// The statement began to wait. The caller starts a timer for [`Database::wait_expired`].
    Blocked {
        /// The session that sent it.
        session: SessionId,
        /// The lock that it needs.
        wait: Wait,
    },
}

/// The answer to a successful statement.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Reply {
    /// The answer to `BEGIN` and `SET`.
    Done,
    /// The answer to `COMMIT`, even if no transaction was open.
    Committed,
    /// The answer to `ROLLBACK`, and PostgreSQL's answer to `COMMIT` in a failed transaction.
    RolledBack,
    /// The result of a `SELECT`, where `None` is NULL.
    Rows(Vec<Vec<Option<i64>>>),
    /// The answer to `INSERT`, `UPDATE` and `DELETE`.
    Affected {
        /// The number of rows that were inserted or matched.
        count: usize,
        /// The number that were written. MySQL skips a row whose value stays the same.
        changed: usize,
    },
}

#[derive(Clone, Debug, Default)]
pub struct Session {
    pub txn: Option<TxnId>,
    /// Whether PostgreSQL has rolled the transaction back, but the client has not ended it yet.
    pub is_failed: bool,
    pub waiting: Option<Execution>,
    /// The session's own default level.
    pub level: Option<Level>,
    /// MySQL's level for the next transaction only.
    pub next_level: Option<Level>,
    /// PostgreSQL's new default level, which applies if the open transaction commits.
    uncommitted_level: Option<Level>,
}

#[derive(Clone, Debug)]
pub enum Server {
    Postgres(Box<Postgres>),
    MySql(Box<MySql>),
}

impl Server {
    pub fn engine(&self) -> &dyn Engine {
        match self {
            Self::Postgres(engine) => &**engine,
            Self::MySql(engine) => &**engine,
        }
    }

    fn engine_mut(&mut self) -> &mut dyn Engine {
        match self {
            Self::Postgres(engine) => &mut **engine,
            Self::MySql(engine) => &mut **engine,
        }
    }
}

/// A server with one table and [`MAX_SESSIONS`] sessions.
#[derive(Clone, Debug)]
pub struct Database {
    pub(crate) store: Store,
    pub(crate) server: Server,
    pub(crate) sessions: [Session; MAX_SESSIONS],
    pub(crate) default_level: Level,
    statement_count: usize,
    /// The events of the current call.
    events: Vec<Event>,
}

impl Database {
    /// A database with a default isolation level, and initial rows as `(id, value)`.
    pub fn new(product: Product, level: Level, rows: &[(i32, i32)]) -> Result<Self, Error> {
        let store = Store::new(rows)?;
        let server = match product {
            Product::Postgres => Server::Postgres(Box::new(Postgres::new(&store))),
            Product::MySql => Server::MySql(Box::new(MySql::new(&store))),
        };
        let sessions = array::from_fn(|_| Session::default());
        Ok(Self { store, server, sessions, default_level: level, statement_count: 0, events: Vec::new() })
    }

    /// Turns on a deliberate mistake.
    pub fn plant(&mut self, bug: PlantedBug) {
        self.store.bugs.push(bug);
    }

    /// Parses one statement and [runs](Self::run) it.
    pub fn execute(&mut self, session: SessionId, sql: &str) -> Vec<Event> {
        self.submit(session, Statement::parse(sql))
    }

    /// Runs a parsed statement. Its own event comes first, followed by those of statements whose waits ended.
    pub fn run(&mut self, session: SessionId, statement: &Statement) -> Vec<Event> {
        self.submit(session, Ok(statement.clone()))
    }

    /// Reports that a wait has lasted for `deadlock_timeout`, so PostgreSQL checks it for a deadlock, or for
    /// `innodb_lock_wait_timeout`, so MySQL fails the statement. A wait that has ended is ignored.
    pub fn wait_expired(&mut self, session: SessionId, wait_id: u32) -> Vec<Event> {
        if self.wait(session).is_some_and(|wait| wait.id == wait_id)
            && let Some(txn) = self.sessions[session].txn
            && let Some(error) = self.server.engine_mut().wait_expired(&self.store, txn)
        {
            self.end_wait(session, Err(error));
        }
        self.settle()
    }

    /// Runs PostgreSQL's pending deadlock checks, oldest first, for callers without timers. MySQL has none.
    pub fn check_deadlocks(&mut self) -> Vec<Event> {
        let mut events = Vec::new();
        while let Server::Postgres(postgres) = &self.server
            && let Some((txn, wait_id)) = postgres.row_locks.oldest_unchecked_wait()
        {
            events.append(&mut self.wait_expired(self.store.txn(txn).session, wait_id));
        }
        events
    }

    /// Rolls back a session's transaction and resets its settings. Its next statement uses a new connection.
    pub fn disconnect(&mut self, session: SessionId) -> Vec<Event> {
        if session < MAX_SESSIONS {
            self.close(session);
        }
        self.settle()
    }

    /// Crashes and recovers. All sessions are disconnected at once, and only committed changes survive.
    pub fn crash(&mut self) -> Vec<Event> {
        (0..MAX_SESSIONS).for_each(|session| self.close(session));
        self.settle()
    }

    fn close(&mut self, session: SessionId) {
        self.end_wait(session, Err(Error::ConnectionLost));
        self.roll_back(session);
        self.sessions[session] = Session::default();
    }

    fn submit(&mut self, session: SessionId, statement: Result<Statement, Error>) -> Vec<Event> {
        match self.admit(session, statement) {
            Ok(command) => self.dispatch(session, command),
            Err(error) => self.events.push(Event::Finished { session, result: Err(error) }),
        }
        self.statement_count += 1;
        self.settle()
    }

    /// Makes every check that can refuse a statement.
    fn admit(&self, session: SessionId, statement: Result<Statement, Error>) -> Result<Command, Error> {
        if self.sessions.get(session).ok_or(Error::UnknownSession)?.waiting.is_some() {
            return Err(Error::SessionBusy);
        }
        let Statement(command) = statement?;
        if let Command::Query(query) = &command {
            self.server.engine().check_support(query)?;
            self.check_capacity(query)?;
        }
        Ok(command)
    }

    fn check_capacity(&self, query: &Query) -> Result<(), Error> {
        let arithmetic =
            if self.product() == Product::Postgres { Arithmetic::Postgres } else { Arithmetic::MySqlWrite };
        let waiting = self.sessions.iter().filter_map(|session| Some(&*session.waiting.as_ref()?.query));
        let mut new_ids = Vec::new();
        for [id, _] in waiting.chain([query]).flat_map(Query::new_rows) {
            let id = id.evaluate_int(Row::default(), arithmetic).ok();
            new_ids.extend(id.filter(|&id| self.store.newest(id).is_none() && !new_ids.contains(&id)));
        }
        if self.store.records.len() + new_ids.len() > MAX_ROWS { Err(Error::TableFull) } else { Ok(()) }
    }

    fn dispatch(&mut self, session: SessionId, command: Command) {
        self.store.statements[session] = self.statement_count;
        let is_failed = self.sessions[session].is_failed;
        let result = match command {
            Command::Commit if !is_failed => self.commit(session).map(|()| Reply::Committed),
            Command::Commit | Command::Rollback => {
                self.roll_back(session);
                Ok(Reply::RolledBack)
            }
            _ if is_failed => Err(Error::TransactionAborted),
            Command::Begin(level) => self.begin_transaction(session, level).map(|()| Reply::Done),
            Command::Set(scope, level) => self.set_level(session, scope, level).map(|()| Reply::Done),
            Command::Query(query) => return self.start_query(session, query),
        };
        self.events.push(Event::Finished { session, result });
    }

    fn begin_transaction(&mut self, session: SessionId, level: Option<Level>) -> Result<(), Error> {
        // Inside a transaction, PostgreSQL only warns, and MySQL commits first.
        if self.sessions[session].txn.is_some() {
            if self.product() == Product::Postgres {
                return level.map_or(Ok(()), |level| self.set_level(session, Scope::Transaction, level));
            }
            self.commit(session)?;
        }
        let level = level.unwrap_or(self.level(session));
        self.sessions[session].txn = Some(self.store.begin(session, level, false));
        Ok(())
    }

    fn set_level(&mut self, session: SessionId, scope: Scope, level: Level) -> Result<(), Error> {
        let product = self.product();
        let state = &mut self.sessions[session];
        match (product, scope, state.txn) {
            (Product::MySql, Scope::Transaction, Some(_)) => return Err(Error::TransactionInProgress),
            (Product::MySql, Scope::Transaction, None) => state.next_level = Some(level),
            (Product::MySql, ..) => (state.level, state.next_level) = (Some(level), None),
            (Product::Postgres, Scope::SessionCharacteristics, None) => state.level = Some(level),
            (Product::Postgres, Scope::SessionCharacteristics, _) => state.uncommitted_level = Some(level),
            // PostgreSQL warns that the statement has no effect outside a transaction.
            (Product::Postgres, _, None) => {}
            (Product::Postgres, _, Some(txn)) => {
                let transaction = self.store.txn_mut(txn);
                if transaction.snapshot.is_some() && transaction.level != level {
                    self.fail_transaction(session);
                    return Err(Error::TransactionInProgress);
                }
                transaction.level = level;
            }
        }
        Ok(())
    }

    fn commit(&mut self, session: SessionId) -> Result<(), Error> {
        if let Some(txn) = self.sessions[session].txn {
            self.server.engine_mut().commit(&mut self.store, txn).inspect_err(|_| self.roll_back(session))?;
        }
        let state = mem::take(&mut self.sessions[session]);
        self.sessions[session].level = state.uncommitted_level.or(state.level);
        Ok(())
    }

    fn roll_back(&mut self, session: SessionId) {
        let state = mem::take(&mut self.sessions[session]);
        self.sessions[session].level = state.level;
        if let Some(txn) = state.txn {
            self.server.engine_mut().roll_back(&mut self.store, txn);
        }
    }

    fn fail_transaction(&mut self, session: SessionId) {
        let is_explicit = self.current(session).is_some_and(|transaction| !transaction.autocommit);
        self.roll_back(session);
        self.sessions[session].is_failed = is_explicit && self.product() == Product::Postgres;
    }

    fn start_query(&mut self, session: SessionId, query: Arc<Query>) {
        let level = self.level(session);
        let txn = *self.sessions[session].txn.get_or_insert_with(|| self.store.begin(session, level, true));
        let mut execution = Execution::new(&self.store, txn, query);
        match self.server.engine_mut().start(&mut self.store, &mut execution) {
            Ok(()) => self.advance(execution),
            Err(error) => self.finish(&execution, Err(error)),
        }
    }

    fn advance(&mut self, mut execution: Execution) {
        let session = execution.session;
        match self.server.engine_mut().advance(&mut self.store, &mut execution) {
            Ok(reply) => self.finish(&execution, Ok(reply)),
            Err(Stop::Failed(error)) => self.finish(&execution, Err(error)),
            Err(Stop::Blocked) => {
                self.sessions[session].waiting = Some(execution);
                self.events.extend(self.wait(session).map(|wait| Event::Blocked { session, wait }));
            }
        }
    }

    fn finish(&mut self, execution: &Execution, mut result: Result<Reply, Error>) {
        let (session, autocommit) = (execution.session, self.store.txn(execution.txn).autocommit);
        match &result {
            Ok(_) if autocommit => result = self.commit(session).and(result),
            Ok(_) => {}
            Err(error) => {
                if autocommit || !self.server.engine_mut().undo_query(&mut self.store, execution, error) {
                    self.fail_transaction(session);
                }
            }
        }
        self.events.push(Event::Finished { session, result });
    }

    fn end_wait(&mut self, session: SessionId, outcome: Result<(), Error>) {
        let Some(execution) = self.sessions[session].waiting.take() else { return };
        match outcome {
            Ok(()) => self.advance(execution),
            Err(error) => self.finish(&execution, Err(error)),
        }
    }

    /// Resumes statements until each has finished or is blocked, and returns the events of the current call.
    fn settle(&mut self) -> Vec<Event> {
        while let Some((txn, outcome)) = self.server.engine_mut().wake(&self.store) {
            self.end_wait(self.store.txn(txn).session, outcome);
        }
        mem::take(&mut self.events)
    }
}
