//! Systems that a script drives: sessions run the statements that the user writes, one after another.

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

    /// Returns what the user should know about a valid statement, such as that it overrides a setting.
    fn remark(&self, _statement: &str) -> Option<Text> {
        None
    }

    /// Splits typed or pasted text into statements.
    fn split(&self, text: &str) -> Vec<String>;

    /// Statements to try, in the order in which one session would run them.
    fn examples(&self) -> &'static [&'static str];

    /// Describes the sessions of a simulation of this system.
    fn sessions(&self, simulation: &dyn Simulation) -> Vec<Session>;
}

/// A node that runs statements.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Session {
    /// The node.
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
#[non_exhaustive]
pub struct Execution {
    /// The time of its action.
    pub at: Nanos,
    /// How far it has come.
    pub status: Status,
    /// Its result, its error, or what it waits for. `None` if there is nothing to say.
    pub result: Option<Text>,
}

impl Execution {
    /// Describes a statement. The arguments are in the order of the fields.
    pub fn new(at: Nanos, status: Status, result: Option<Text>) -> Self {
        Self { at, status, result }
    }
}

/// How far a statement has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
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
