//! The options of a check: the model, and the settings that some models take.

use std::str::FromStr;

use netsplit_checker::transactions::Level;

use crate::parse::{Value, parse_edn, parse_json};
use crate::{Amount, Error, Format};

/// Settings for [`check`](crate::check). A setting that does not apply to the model is ignored.
///
/// ```
/// use netsplit_history::{Model, Options};
///
/// let mut options = Options::new(Model::RwRegister);
/// options.consistency = "snapshot-isolation".parse()?;
/// options.initial = "0".parse()?;
/// # Ok::<(), netsplit_history::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Options {
    /// The kind of object that the history's operations act on.
    pub model: Model,
    /// The format of the history. The default, `None`, detects it from the content.
    pub format: Option<Format>,
    /// The number of steps after which a search gives up, which can make the verdict undecided. The limit is in
    /// steps instead of time so that the verdict does not depend on the machine.
    pub max_steps: u64,
    /// The initial value of every register, for [`Model::Register`] and [`Model::RwRegister`].
    pub initial: InitialValue,
    /// The required consistency model, for [`Model::ListAppend`] and [`Model::RwRegister`].
    pub consistency: Consistency,
    /// A guarantee that each key is assumed to provide, for [`Model::RwRegister`]. The default assumes none.
    pub key_order: Option<KeyOrder>,
    /// Whether a [`Model::Queue`] may return its elements in any order. The default is first in, first out.
    pub unordered: bool,
    /// The expected sum of all balances, for [`Model::Bank`]. The default is the sum in the first read.
    pub total: Option<Amount>,
    /// Whether a [`Model::Bank`] allows negative balances. By default it does not.
    pub allow_negative: bool,
}

impl Options {
    /// The default for [`Options::max_steps`]. It limits a search to a few seconds and a few hundred megabytes.
    pub const DEFAULT_MAX_STEPS: u64 = 100_000_000;

    /// Returns the default options for `model`.
    pub fn new(model: Model) -> Self {
        Self {
            model,
            format: None,
            max_steps: Self::DEFAULT_MAX_STEPS,
            initial: InitialValue::default(),
            consistency: Consistency::default(),
            key_order: None,
            unordered: false,
            total: None,
            allow_negative: false,
        }
    }
}

/// The kind of object that a history's operations act on. It determines which operations are valid and which
/// property is checked: linearizability of each key, unless the variant says otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Model {
    /// One register per key, with `read`, `write` and `cas` (compare-and-set).
    Register,
    /// One initially empty string per key, with `get`, `put` and `append`.
    Kv,
    /// A queue with `enqueue`, `dequeue` and `drain`.
    Queue,
    /// An append-only log with `append` and `poll`.
    Log,
    /// A set with `add`, `remove` and `read`.
    Set,
    /// A counter with `add` and `read`.
    Counter,
    /// A lock with `acquire` and `release`.
    Mutex,
    /// Transactions that read lists (`r`) and `append` to them, checked against [`Options::consistency`].
    ListAppend,
    /// Transactions that read (`r`) and write (`w`) registers, checked against [`Options::consistency`].
    RwRegister,
    /// Accounts with `transfer` and `read`. Every read must see the same total.
    Bank,
}

impl Model {
    pub const ALL: &[Self] = &[
        Self::Register,
        Self::Kv,
        Self::Queue,
        Self::Log,
        Self::Set,
        Self::Counter,
        Self::Mutex,
        Self::ListAppend,
        Self::RwRegister,
        Self::Bank,
    ];

    /// The name used in reports and in a record's `object` field, such as `list-append`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::Kv => "kv",
            Self::Queue => "queue",
            Self::Log => "log",
            Self::Set => "set",
            Self::Counter => "counter",
            Self::Mutex => "mutex",
            Self::ListAppend => "list-append",
            Self::RwRegister => "rw-register",
            Self::Bank => "bank",
        }
    }

    /// Looks up a model by its [name](Self::name).
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|model| model.name() == name)
    }
}

/// A guarantee that each key of a transactional store provides on its own. Assuming one reveals more about the
/// order of a register's values, so the check finds more anomalies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyOrder {
    /// Each process sees a key's values in the order in which they were written.
    Sequential,
    /// All processes see a key's values in real-time order.
    Linearizable,
}

/// The value that registers hold before the first write. It is parsed from JSON or EDN and defaults to null.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InitialValue(pub(crate) Value);

impl FromStr for InitialValue {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        parse_json(text).or_else(|_| parse_edn(text)).map(Self).map_err(Error::new)
    }
}

/// A consistency model for transactions. The default is strict serializability.
///
/// It is parsed from a name such as `snapshot-isolation`. Keywords (`:serializable`) and the names of Adya's
/// isolation levels (`PL-2`) are accepted too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Consistency(pub(crate) Level);

impl Default for Consistency {
    fn default() -> Self {
        Self(Level::StrictSerializable)
    }
}

impl FromStr for Consistency {
    type Err = Error;

    fn from_str(name: &str) -> Result<Self, Error> {
        let id = match name.trim_start_matches(':') {
            "strong-serializable" | "PL-SS" => "strict-serializable",
            "conflict-serializable" | "PL-3" => "serializable",
            "PL-SI" => "snapshot-isolation",
            "PL-2.99" => "repeatable-read",
            "PL-2+" => "consistent-view",
            "PL-2" => "read-committed",
            "PL-1" => "read-uncommitted",
            id => id,
        };
        Level::all().find(|level| level.id() == id).map(Self).ok_or_else(|| {
            let valid_ids: Vec<&str> = Level::all().map(Level::id).collect();
            Error::new(format!("expected one of: {}", valid_ids.join(", ")))
        })
    }
}
