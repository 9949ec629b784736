//! What clients ask of a system: declared once, in its record. The workload, documents, the page's console, the history and the
//! verdict read it there.

use netsplit_sim::history::Function;

/// What an object does when only one client exists. The answers that clients got are judged by that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// Work without data: there is nothing to judge.
    Work,
    /// A value for each key.
    Registers,
    /// Elements come out in the order in which they went in.
    Queue,
    /// A poll shows all entries, in the order in which they were appended.
    Log,
    /// A poll shows all elements.
    Set,
    /// A read shows the sum of all that was added.
    Counter,
    /// One client has the lock at a time.
    Lock,
    /// Money is only moved. Each account has so much at first, and none falls below zero.
    Accounts(i64),
    /// Lists of which a transaction reads and extends several at once.
    Lists,
    /// Data whose copies go apart and come together again. An answer is right where it has all that the copy had seen: that is
    /// not in the history, and so the system itself watches it.
    Replicated(Shared),
    /// Records with keys, which are appended and read by others than those who publish them. The system's own watch judges what
    /// readers get; what is published and then gone is found as it is for keys with values.
    Topic,
    /// An index that is only searched. The system's own watch knows what is in it, and judges what is found.
    Index,
}

/// Data that several copies of it change at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shared {
    /// A counter, to which somebody adds, and off which somebody takes.
    Counter,
    /// A set, into which things are put, and out of which they are taken.
    Set,
    /// A text in which several write.
    Text,
    /// A key with a value; a poll shows all that were written at once.
    Register,
}

/// What a system offers to clients. A key names one of several that are alike.
#[derive(Clone, Copy, Debug)]
pub struct Object {
    /// What it is.
    pub model: Model,
    /// What clients can ask, and how often the workload does: beside the others that read (`workload.read_share` says how many
    /// operations do), or beside the others that change something. With 0 only a person asks for it.
    pub functions: &'static [(Function, u32)],
    /// The promise that a violation breaks: its id in `Algorithm::promises`.
    pub promise: &'static str,
    /// The system's own nodes ask, beside the workload; its clients cannot. Such operations have numbers from
    /// [`netsplit_sim::history::Operation::ASIDE`] on.
    pub aside: bool,
}

impl Object {
    /// Work without data.
    pub const WORK: Self =
        Self { model: Model::Work, functions: &[(Function::Call, 1)], promise: "linearizable", aside: false };
    /// Keys with values, which are read and written.
    pub const REGISTERS: Self = Self {
        model: Model::Registers,
        functions: &[(Function::Read, 1), (Function::Write, 1)],
        ..Self::WORK
    };
    /// The same, and a person can have one compared and set.
    pub const COMPARED: Self = Self {
        functions: &[(Function::Read, 1), (Function::Write, 1), (Function::Cas, 0)],
        ..Self::REGISTERS
    };
    /// The same without that, and a person can have one deleted.
    pub const DELETABLE: Self = Self {
        functions: &[(Function::Read, 1), (Function::Write, 1), (Function::Delete, 0)],
        ..Self::REGISTERS
    };
    /// Queues, first in, first out.
    pub const QUEUES: Self = Self {
        model: Model::Queue,
        functions: &[(Function::Enqueue, 1), (Function::Dequeue, 1)],
        ..Self::WORK
    };
    /// Logs that are appended to and polled.
    pub const LOGS: Self =
        Self { model: Model::Log, functions: &[(Function::Append, 1), (Function::Poll, 1)], ..Self::WORK };
    /// Sets that are added to and polled.
    pub const SETS: Self =
        Self { model: Model::Set, functions: &[(Function::Add, 1), (Function::Poll, 1)], ..Self::WORK };
    /// Sets from which elements are removed as well: one change in four does that.
    pub const CARTS: Self =
        Self { functions: &[(Function::Add, 3), (Function::Remove, 1), (Function::Poll, 1)], ..Self::SETS };
    /// Counters.
    pub const COUNTERS: Self =
        Self { model: Model::Counter, functions: &[(Function::Add, 1), (Function::Read, 1)], ..Self::WORK };
    /// Locks. Who has one gives it back with the next operation.
    pub const LOCKS: Self = Self {
        model: Model::Lock,
        functions: &[(Function::Acquire, 1), (Function::Release, 0)],
        promise: "one_holder",
        ..Self::WORK
    };
    /// Accounts with 100 each: transfers between two, and reads of all.
    pub const ACCOUNTS: Self = Self {
        model: Model::Accounts(100),
        functions: &[(Function::Transfer, 1), (Function::Balances, 1)],
        ..Self::WORK
    };
    /// Transactions of reads and appends. `workload.read_share` is the share of reads among their steps.
    pub const LISTS: Self = Self {
        model: Model::Lists,
        functions: &[(Function::Transact, 1)],
        promise: "strict_serializable",
        ..Self::WORK
    };

    /// A topic to which clients publish.
    pub const TOPIC: Self =
        Self { model: Model::Topic, functions: &[(Function::Publish, 1)], promise: "durable", aside: false };
    /// What the system's own readers do with it.
    pub const READERS: Self = Self {
        functions: &[(Function::Deliver, 1), (Function::Commit, 1)],
        promise: "reads_stay",
        aside: true,
        ..Self::TOPIC
    };

    /// An index that clients search.
    pub const SEARCH: Self =
        Self { model: Model::Index, functions: &[(Function::Search, 1)], promise: "complete", aside: false };

    /// Whether it is more than work or keys with values.
    #[must_use]
    pub fn is_special(&self) -> bool {
        !matches!(self.model, Model::Work | Model::Registers)
    }

    /// Whether clients, or a person through one of them, can ask this.
    #[must_use]
    pub fn has(&self, function: Function) -> bool {
        !self.aside && self.functions.iter().any(|(known, _)| *known == function)
    }
}

/// The object among these on which a function works.
#[must_use]
pub fn of(objects: &'static [Object], function: Function) -> Option<&'static Object> {
    objects.iter().find(|object| object.functions.iter().any(|(known, _)| *known == function))
}
