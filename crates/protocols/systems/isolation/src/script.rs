//! The actions that make up a script, and what the console needs to know about them.

use netsplit_parts::capabilities::script::{
    Execution, Script, ScriptError, Session, SessionStatement, Status, WholeScript,
};
use netsplit_sim::declare::Settings;
use netsplit_sim::node::Action;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;
use netsplit_sim::{Cluster, Simulation};
use netsplit_sql::{Database, Dump, Error, Event, Level, Product, Statement, StatementKind, Value};

use crate::config::Config;
use crate::member::{self, Member};
use crate::{examples, outcome, paste, session, syntax};

pub(crate) const STATEMENT: &str = "sql";
pub(crate) const SET_ROWS: &str = "set_rows";
pub(crate) const SETUP: &str = "setup";
pub(crate) const DEFAULT_ROWS: &str = "(1, 100), (2, 100)";

/// Decodes the text parameter of an action.
pub(crate) fn text_of(action: &Action) -> String {
    action.args.iter().filter_map(|code| char::from_u32(u32::try_from(*code).ok()?)).collect()
}

pub(crate) fn kind_of(text: &str) -> Option<StatementKind> {
    Statement::parse(text).ok().map(|statement| statement.kind())
}

/// Parses the part of an `INSERT` after `VALUES`. A blank text is an empty table.
pub(crate) fn parse_rows(text: &str) -> Result<Dump, Error> {
    let mut database = Database::new(Product::Postgres, Level::ReadCommitted, &[])?;
    if !text.trim().is_empty()
        && let Some(Event::Finished { result, .. }) =
            database.execute(0, &format!("INSERT INTO t VALUES {text}")).pop()
    {
        result?;
    }
    if database.dump().tables().flat_map(|(_, rows)| rows).any(|row| row.contains(&Value::Null)) {
        return Err(Error::NullValue("value".to_owned()));
    }
    Dump::example(&database.committed_rows())
}

/// Returns the tables that a valid `set_rows` or `setup` action creates.
pub(crate) fn initial_data(product: Product, action: &Action) -> Option<Dump> {
    match action.id.as_str() {
        SET_ROWS => parse_rows(&text_of(action)).ok(),
        SETUP => Dump::from_setup(product, &text_of(action)).ok().map(|(dump, _)| dump),
        _ => None,
    }
}

/// Returns the table of a scenario that has neither action.
pub(crate) fn default_data() -> Dump {
    parse_rows(DEFAULT_ROWS).expect("the default rows are valid")
}

/// Whether initial data is written as statements, and not as rows.
pub(crate) fn is_sql(setup: &str) -> bool {
    netsplit_sql::tokenize(setup).next().is_some_and(|(_, token)| token.starts_with(char::is_alphabetic))
}

pub(crate) struct Sql;

impl Script for Sql {
    fn statement_action(&self) -> &'static str {
        STATEMENT
    }

    fn setup_action(&self) -> &'static str {
        SET_ROWS
    }

    fn setup_action_for(&self, text: &str) -> &'static str {
        if is_sql(text) { SETUP } else { SET_ROWS }
    }

    fn is_setup_action(&self, id: &str) -> bool {
        id == SET_ROWS || id == SETUP
    }

    fn default_setup(&self) -> &'static str {
        DEFAULT_ROWS
    }

    /// Longer than the default `deadlock_timeout`.
    fn interval(&self) -> Nanos {
        2 * SECOND
    }

    fn check(&self, action: &str, text: &str) -> Result<(), Text> {
        match action {
            SET_ROWS => syntax::load_rows(text).map(drop),
            SETUP => syntax::check_setup(text),
            _ => syntax::check_statement(text),
        }
    }

    fn check_together(
        &self,
        settings: &Settings,
        setup: &str,
        statements: &[&str],
    ) -> Result<(), ScriptError> {
        let product = Config::of(settings).product();
        let data =
            syntax::load(product, setup).map_err(|message| ScriptError { statement: None, message })?;
        syntax::check_names(product, &data, statements)
            .map_err(|(index, message)| ScriptError { statement: Some(index), message })
    }

    fn read_whole(&self, text: &str) -> Result<Option<WholeScript>, Text> {
        paste::read(text)
    }

    fn preamble_length(&self, statements: &[SessionStatement]) -> usize {
        let creates = |SessionStatement { text, .. }: &SessionStatement| {
            matches!(kind_of(text), Some(StatementKind::CreateTable | StatementKind::AddConstraint))
        };
        let Some(last) = statements.iter().rposition(creates) else { return 0 };
        // Without autocommit, an INSERT begins a transaction.
        let mut autocommits = true;
        let preparing = statements[last + 1..].iter().take_while(|SessionStatement { session, text }| {
            match kind_of(text) {
                Some(StatementKind::Insert | StatementKind::Commit) => {
                    autocommits && *session == statements[last].session
                }
                Some(StatementKind::Set) => {
                    autocommits &= !text.to_ascii_lowercase().contains("autocommit");
                    true
                }
                _ => false,
            }
        });
        last + 1 + preparing.count()
    }

    fn remarks(&self, settings: &Settings, setup: &str, statements: &[&str]) -> Vec<Text> {
        syntax::remarks(Config::of(settings).product(), setup, statements)
    }

    fn split(&self, text: &str) -> Vec<String> {
        paste::split(text)
    }

    fn examples(&self) -> &'static [&'static str] {
        &[
            "BEGIN",
            "SELECT * FROM t",
            "SELECT * FROM t FOR UPDATE",
            "UPDATE t SET value = value + 10 WHERE id = 1",
            "INSERT INTO t VALUES (3, 100)",
            "COMMIT",
            "ROLLBACK",
        ]
    }

    fn examples_for(&self, setup: &str) -> Vec<String> {
        let own = if is_sql(setup) { examples::for_setup(setup) } else { None };
        own.unwrap_or_else(|| self.examples().iter().map(|&example| example.to_owned()).collect())
    }

    fn sessions(&self, simulation: &dyn Simulation) -> Vec<Session> {
        let Some(cluster) = simulation.as_cluster().and_then(|any| any.downcast_ref::<Cluster<Member>>())
        else {
            return Vec::new();
        };
        let (server, sessions) = member::split(cluster.nodes());
        let describe = |session: &session::Session| {
            let statements = session.transcript.iter().map(|line| {
                let (status, result) = outcome::describe(line, session.id, &server.database);
                let mut execution = Execution::new(line.submitted_at, status, result);
                execution.answer = outcome::answer(line, server.database.product());
                execution.answer.has_waited |= status == Status::Blocked;
                execution
            });
            let name = session::NAMES[session.id].to_owned();
            Session::new(session::node(session.id), name, session.in_transaction, statements.collect())
        };
        sessions.into_iter().map(describe).collect()
    }
}
