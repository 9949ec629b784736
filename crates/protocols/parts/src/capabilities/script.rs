//! Systems that a script drives: sessions run the statements that the user writes, one after another.

use netsplit_sim::declare::Settings;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, Simulation};

/// The language and the sessions of a system that a script drives.
///
/// A statement is an action on a session's node, whose first parameter is its text. The page offers a console for such
/// a system, and a search varies the order of its statements instead of adding faults.
pub trait Script: Sync {
    /// The id of the action that carries a statement.
    fn statement_action(&self) -> &'static str;

    /// The id of the action whose text is the initial data. It occurs at time 0, and takes no node.
    fn setup_action(&self) -> &'static str;

    /// The id of the action for this initial data, if the system has several ways to write it.
    fn setup_action_for(&self, _text: &str) -> &'static str {
        self.setup_action()
    }

    /// Whether the text of an action with this id is the initial data.
    fn is_setup_action(&self, id: &str) -> bool {
        id == self.setup_action()
    }

    /// The initial data of a scenario that has no such action.
    fn default_setup(&self) -> &'static str;

    /// The time between two statements. All effects of a statement must take less than this, unless it waits for
    /// another session.
    fn interval(&self) -> Nanos;

    /// Checks the text of either action.
    ///
    /// # Errors
    /// Returns a sentence that says what the system does not accept.
    fn check(&self, action: &str, text: &str) -> Result<(), Text>;

    /// Checks what depends on the rest of the script or on the settings, such as the names that a statement uses.
    ///
    /// # Errors
    /// Returns the first mistake.
    fn check_together(
        &self,
        _settings: &Settings,
        _setup: &str,
        _statements: &[&str],
    ) -> Result<(), ScriptError> {
        Ok(())
    }

    /// Reads text that is a whole script, with initial data or with the statements of several sessions. Returns `None`
    /// for plain statements, which [`split`](Self::split) reads.
    ///
    /// # Errors
    /// Returns a sentence that says what the system does not accept.
    fn read_whole(&self, _text: &str) -> Result<Option<WholeScript>, Text> {
        Ok(None)
    }

    /// The number of statements at the start that prepare the data, so that a search has to leave them in place.
    fn preamble_length(&self, _statements: &[SessionStatement]) -> usize {
        0
    }

    /// Returns what the user should know about a valid script, such as that it overrides a setting.
    fn remarks(&self, _settings: &Settings, _setup: &str, _statements: &[&str]) -> Vec<Text> {
        Vec::new()
    }

    /// Splits typed or pasted text into statements.
    fn split(&self, text: &str) -> Vec<String>;

    /// Statements to try, in the order in which one session would run them.
    fn examples(&self) -> &'static [&'static str];

    /// Such statements for this initial data.
    fn examples_for(&self, _setup: &str) -> Vec<String> {
        self.examples().iter().map(|&example| example.to_owned()).collect()
    }

    /// Describes the sessions of a simulation of this system.
    fn sessions(&self, simulation: &dyn Simulation) -> Vec<Session>;
}

/// A script that was read from one text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WholeScript {
    /// The initial data, if the text has any.
    pub setup: Option<String>,
    /// The statements, in order.
    pub statements: Vec<SessionStatement>,
    /// The settings that the script needs, each with its value as a scenario writes it.
    pub settings: Vec<(&'static str, String)>,
    /// Remarks for the user on how the text was read.
    pub remarks: Vec<Text>,
}

/// A mistake in a script.
#[derive(Clone, Debug, PartialEq)]
pub struct ScriptError {
    /// The index of the statement, or `None` if the mistake is in the setup.
    pub statement: Option<usize>,
    pub message: Text,
}

/// A statement of a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionStatement {
    /// The name of the session's node.
    pub session: String,
    pub text: String,
}

/// A node that runs statements.
#[derive(Clone, Debug, PartialEq)]
pub struct Session {
    pub node: NodeId,
    /// Its name in sentences, such as "A".
    pub label: String,
    /// Whether it has begun a transaction and not ended it.
    pub in_transaction: bool,
    /// The statements that it has been given so far, in order.
    pub statements: Vec<Execution>,
}

impl Session {
    /// Describes a session. The arguments are in the order of the fields.
    pub fn new(node: NodeId, label: String, in_transaction: bool, statements: Vec<Execution>) -> Self {
        Self { node, label, in_transaction, statements }
    }
}

/// The progress of a statement.
#[derive(Clone, Debug, PartialEq)]
pub struct Execution {
    /// The time of its action.
    pub at: Nanos,
    /// How far it has come.
    pub status: Status,
    /// Its result, its error, or what it waits for. `None` if there is nothing to say.
    pub result: Option<Text>,
    /// The same for programs.
    pub answer: Answer,
}

impl Execution {
    /// Describes a statement with an empty answer. The arguments are in the order of the fields.
    pub fn new(at: Nanos, status: Status, result: Option<Text>) -> Self {
        Self { at, status, result, answer: Answer::default() }
    }
}

/// The answer to a statement. The fields that do not apply are empty.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    /// The headings of its rows.
    pub columns: Vec<String>,
    /// The rows that it returned.
    pub rows: Option<Vec<Vec<Cell>>>,
    /// The number of rows that it affected.
    pub count: Option<u64>,
    /// Its error's code, as the product prints it.
    pub error: Option<String>,
    /// Whether it had to wait for another session.
    pub has_waited: bool,
}

/// A value in a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cell {
    /// No value.
    Null,
    /// A whole number.
    Integer(i64),
    /// A truth value.
    Boolean(bool),
    /// Anything else, as the product prints it.
    Text(String),
}

/// How far a statement has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// It is on its way, or behind an unfinished statement of its own session.
    Pending,
    /// It waits for another session.
    Blocked,
    /// It has succeeded.
    Done,
    /// It has ended with an error.
    Failed,
}
