//! Sessions: transaction control, autocommit, and suspending and resuming statements.

use std::sync::Arc;
use std::{array, mem};

use crate::engine::{Engine, Execution, Stop};
use crate::mysql::MySql;
use crate::postgres::Postgres;
use crate::query::{Output, Query};
use crate::store::Store;
use crate::syntax::{Command, Scope};
use crate::{
    Dump, Error, Event, Level, MAX_ROWS, MAX_SESSIONS, PlantedBug, Product, Reply, SessionId, Statement,
    TxnId, Value, bind,
};

#[derive(Clone, Debug, Default)]
pub(crate) struct Session {
    pub txn: Option<TxnId>,
    /// Whether PostgreSQL has rolled the transaction back, but the client has not ended it yet.
    pub is_failed: bool,
    pub waiting: Option<Execution>,
    pub settings: Settings,
    /// MySQL's level for the next transaction only.
    pub next_level: Option<Level>,
    /// PostgreSQL's new default level, which applies if the open transaction commits.
    uncommitted_level: Option<Level>,
}

/// The part of a session that outlasts its transactions.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Settings {
    /// The session's own default level.
    pub level: Option<Level>,
    /// Whether autocommit is off, so that any query begins a transaction.
    begins_implicitly: bool,
}

#[derive(Clone, Debug)]
pub(crate) enum Server {
    Postgres(Box<Postgres>),
    MySql(Box<MySql>),
}

impl Server {
    pub(crate) fn engine(&self) -> &dyn Engine {
        match self {
            Self::Postgres(engine) => &**engine,
            Self::MySql(engine) => &**engine,
        }
    }

    pub(crate) fn engine_mut(&mut self) -> &mut dyn Engine {
        match self {
            Self::Postgres(engine) => &mut **engine,
            Self::MySql(engine) => &mut **engine,
        }
    }
}

/// A server with its tables and [`MAX_SESSIONS`] sessions.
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
    /// A database with a default isolation level, and the example table's rows as `(id, value)`.
    pub fn new(product: Product, level: Level, rows: &[(i32, i32)]) -> Result<Self, Error> {
        Ok(Self::restore(product, level, &Dump::example(rows)?))
    }

    /// A database with the tables of a dump, which must come from the same product or have only the example table.
    pub fn restore(product: Product, level: Level, dump: &Dump) -> Self {
        let mut store = dump.load(product);
        let mut server = match product {
            Product::Postgres => Server::Postgres(Box::default()),
            Product::MySql => Server::MySql(Box::default()),
        };
        server.engine_mut().load(&mut store, 0);
        let sessions = array::from_fn(|_| Session::default());
        Self { store, server, sessions, default_level: level, statement_count: 0, events: Vec::new() }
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
        self.resume_waiters()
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
        self.resume_waiters()
    }

    /// Crashes and recovers. All sessions are disconnected at once, and only committed changes survive.
    pub fn crash(&mut self) -> Vec<Event> {
        (0..MAX_SESSIONS).for_each(|session| self.close(session));
        self.resume_waiters()
    }

    fn close(&mut self, session: SessionId) {
        self.end_wait(session, Err(Error::ConnectionLost));
        self.roll_back(session);
        self.sessions[session] = Session::default();
    }

    fn submit(&mut self, session: SessionId, statement: Result<Statement, Error>) -> Vec<Event> {
        if let Some(result) = self.dispatch(session, statement).transpose() {
            self.events.push(Event::Finished { session, result });
        }
        self.statement_count += 1;
        self.resume_waiters()
    }

    /// Returns no reply for a query, which reports its own progress.
    fn dispatch(
        &mut self,
        session: SessionId,
        statement: Result<Statement, Error>,
    ) -> Result<Option<Reply>, Error> {
        if self.sessions.get(session).ok_or(Error::UnknownSession)?.waiting.is_some() {
            return Err(Error::SessionBusy);
        }
        let Statement(command) = statement?;
        self.store.statements[session] = self.statement_count;
        let is_failed = self.sessions[session].is_failed;
        match command {
            Command::Commit if !is_failed => return self.commit(session).map(|()| Some(Reply::Committed)),
            Command::Commit | Command::Rollback => {
                self.roll_back(session);
                return Ok(Some(Reply::RolledBack));
            }
            _ if is_failed => return Err(Error::TransactionAborted),
            Command::Begin(level, takes_snapshot) => {
                self.begin_transaction(session, level, takes_snapshot)?
            }
            Command::Set(scope, level) => self.set_level(session, scope, level)?,
            Command::SetAutocommit(is_on) => self.set_autocommit(session, is_on)?,
            Command::ShowLevel => return Ok(Some(self.show_level(session))),
            Command::Constants(outputs) => return self.select_constants(session, &outputs).map(Some),
            // A sleep is a `SELECT` without a table, so it may take a snapshot.
            Command::Sleep(_) => drop(self.select_constants(session, &[])?),
            Command::Schema(change) => self.change_schema(session, &change)?,
            Command::Query(syntax) => {
                let query = self.store.catalog.bind(&syntax)?;
                self.server.engine().check_support(&query)?;
                self.check_capacity(&query)?;
                self.store.catalog.note_use(&query);
                self.start_query(session, Arc::new(query));
                return Ok(None);
            }
        }
        Ok(Some(Reply::Done))
    }

    /// Refuses an `INSERT` whose new keys, with those of the waiting statements, would exceed [`MAX_ROWS`].
    fn check_capacity(&self, query: &Query) -> Result<(), Error> {
        let table = &self.store.catalog.tables[query.table_id];
        let waiting = self.sessions.iter().filter_map(|session| Some(&*session.waiting.as_ref()?.query));
        let (mut keys, mut count) = (Vec::new(), table.rows.len());
        for row in waiting.chain([query]).filter(|it| it.table_id == query.table_id).flat_map(Query::new_rows)
        {
            let rank = |&column: &usize| Some(row.get(column)?.constant(query.product)?.rank(query.product));
            // A generated key is always new.
            let key: Option<Vec<_>> = query.table.indexes[0].iter().map(rank).collect();
            let is_known =
                |key: &Vec<_>| keys.contains(key) || table.rows.iter().any(|row| row.key.ranks == *key);
            if !key.as_ref().is_some_and(is_known) {
                count += 1;
            }
            keys.extend(key);
        }
        if count > MAX_ROWS { Err(Error::TableFull) } else { Ok(()) }
    }

    fn begin_transaction(
        &mut self,
        session: SessionId,
        level: Option<Level>,
        takes_snapshot: bool,
    ) -> Result<(), Error> {
        // Inside a transaction, PostgreSQL only warns, and MySQL commits first.
        if self.sessions[session].txn.is_some() {
            if self.product() == Product::Postgres {
                return level.map_or(Ok(()), |level| self.set_level(session, Scope::Transaction, level));
            }
            self.commit(session)?;
        }
        let level = level.unwrap_or(self.level(session));
        let txn = self.store.begin(session, level, false);
        self.sessions[session].txn = Some(txn);
        if takes_snapshot && level == Level::RepeatableRead {
            self.store.take_snapshot(txn);
        }
        Ok(())
    }

    fn set_autocommit(&mut self, session: SessionId, is_on: bool) -> Result<(), Error> {
        // PostgreSQL has no such setting. Its clients do, and they leave an open transaction alone.
        if is_on && !self.autocommits(session) && self.product() == Product::MySql {
            self.commit(session)?;
        }
        self.sessions[session].settings.begins_implicitly = !is_on;
        Ok(())
    }

    /// MySQL's variable has the session's default level, even if the open transaction has another.
    fn show_level(&self, session: SessionId) -> Reply {
        let name = match self.product() {
            Product::Postgres => self.level(session).name().to_owned(),
            Product::MySql => {
                let level = self.sessions[session].settings.level.unwrap_or(self.default_level);
                level.name().replace(' ', "-").to_ascii_uppercase()
            }
        };
        Reply::Values(vec![vec![Value::Text(name.into())]])
    }

    /// On PostgreSQL, even a query without a table takes the transaction's snapshot.
    fn select_constants(&mut self, session: SessionId, outputs: &[Output]) -> Result<Reply, Error> {
        let result = bind::constants(outputs, self.product(), self.store.catalog.clock);
        if self.product() == Product::Postgres && !result.as_ref().is_err_and(Error::is_refusal) {
            if !self.autocommits(session) {
                self.begin_transaction(session, None, false)?;
            }
            if let Some(txn) = self.sessions[session].txn {
                self.store.take_snapshot(txn);
                if result.is_err() {
                    self.fail_transaction(session);
                }
            }
        }
        Ok(Reply::of_rows(vec![result?]))
    }

    /// Whether a query outside a transaction commits by itself.
    fn autocommits(&self, session: SessionId) -> bool {
        self.sessions.get(session).is_none_or(|session| !session.settings.begins_implicitly)
    }

    fn set_level(&mut self, session: SessionId, scope: Scope, level: Level) -> Result<(), Error> {
        let product = self.product();
        let state = &mut self.sessions[session];
        match (product, scope, state.txn) {
            (Product::MySql, Scope::Transaction, Some(_)) => return Err(Error::TransactionInProgress),
            (Product::MySql, Scope::Transaction, None) => state.next_level = Some(level),
            (Product::MySql, ..) => (state.settings.level, state.next_level) = (Some(level), None),
            (Product::Postgres, Scope::SessionCharacteristics, None) => state.settings.level = Some(level),
            (Product::Postgres, Scope::SessionCharacteristics, _) => state.uncommitted_level = Some(level),
            // Without autocommit, the client sends `BEGIN` first.
            (Product::Postgres, _, None) if state.settings.begins_implicitly => {
                return self.begin_transaction(session, Some(level), false);
            }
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

    pub(crate) fn commit(&mut self, session: SessionId) -> Result<(), Error> {
        if let Some(txn) = self.sessions[session].txn {
            self.server.engine_mut().commit(&mut self.store, txn).inspect_err(|_| self.roll_back(session))?;
        }
        let state = mem::take(&mut self.sessions[session]);
        let level = state.uncommitted_level.or(state.settings.level);
        self.sessions[session].settings = Settings { level, ..state.settings };
        Ok(())
    }

    fn roll_back(&mut self, session: SessionId) {
        let state = mem::take(&mut self.sessions[session]);
        self.sessions[session].settings = state.settings;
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
        let (level, autocommit) = (self.level(session), self.autocommits(session));
        let txn =
            *self.sessions[session].txn.get_or_insert_with(|| self.store.begin(session, level, autocommit));
        let mut execution = Execution::new(&mut self.store, txn, query);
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
                let is_undone =
                    !autocommit && self.server.engine_mut().undo_query(&mut self.store, execution, error);
                if !is_undone {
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
    fn resume_waiters(&mut self) -> Vec<Event> {
        while let Some((txn, outcome)) = self.server.engine_mut().wake(&self.store) {
            self.end_wait(self.store.txn(txn).session, outcome);
        }
        mem::take(&mut self.events)
    }
}
