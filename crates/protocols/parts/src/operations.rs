//! The objects that a system offers to clients, such as registers, queues or locks.
//!
//! A system lists its [`Object`]s in [`Algorithm::operations`](crate::record::Algorithm::operations). That
//! list determines what the workload generates, what documents and the page's console accept, and how the
//! history is checked.
//!
//! An answer that is a list travels as a handle. The server replies with `Answer::Ok(Some(ctx.store_list(&list)))`,
//! and `ctx.list(handle)` returns the list. The test system in `crates/testkit/src/toy_system.rs` serves
//! queues, logs, sets, counters, locks and lists, and is a good example to follow.
//!
//! A *handle* is a `u64` that stands for a stored list. A system's *watch* is its invariant checker.

use netsplit_sim::history::Function;

/// The expected value of a compare-and-set that expects 0, because 0 there is
/// [`Operation::ABSENT`](netsplit_sim::history::Operation::ABSENT).
pub const EXPECTS_ZERO: u64 = 1 << 63;

/// How often the workload picks a function, relative to the others of its kind.
pub type Weight = u32;

/// The sequential specification of an object, against which the client history is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// Requests that involve no data, so there is nothing to check.
    Work,
    /// One value per key.
    Registers,
    /// A FIFO queue.
    Queue,
    /// An append-only list. A poll returns all entries in order.
    Log,
    /// A set. A poll returns all elements.
    Set,
    /// A counter. A read returns the sum of all additions.
    Counter,
    /// A lock that at most one client holds at a time.
    Lock,
    /// Bank accounts with this initial balance. Transfers preserve the total, and no balance becomes
    /// negative.
    Accounts(i64),
    /// Lists that a transaction reads and appends to, several at a time.
    Lists,
    /// A data type whose replicas diverge and converge. An answer is correct if it reflects every update that
    /// the replica has seen. The history does not record that, so the system's watch checks it.
    Replicated(ReplicatedType),
    /// A log of keyed records with separate producers and consumers. The system's watch checks what consumers
    /// receive. Lost records are detected in the same way as lost writes to registers.
    Topic,
    /// A read-only search index. The system's watch knows its contents and checks the results.
    Index,
    /// A generator of ids, no two of which may be equal. The system checks this itself.
    UniqueIds,
    /// Transactions at an isolation level that a setting chooses. The system checks them itself.
    Transactions,
}

/// A data type that several replicas update concurrently.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicatedType {
    /// A counter that can be incremented and decremented.
    Counter,
    /// A set that supports adding and removing elements.
    Set,
    /// A collaboratively edited text.
    Text,
    /// A multi-value register. A poll returns all concurrently written values.
    Register,
}

/// A type of object that a system offers. An operation's key selects one instance of it.
#[derive(Clone, Copy, Debug)]
pub struct Object {
    /// The object's specification.
    pub model: Model,
    /// The supported functions, each with its weight in the workload.
    ///
    /// The workload first chooses between a read and an update according to `workload.read_share`, then picks
    /// a function of that kind by weight. A function with weight 0 can only be invoked manually.
    pub functions: &'static [(Function, Weight)],
    /// The id of the promise in `Algorithm::promises` that an incorrect history violates.
    pub promise: &'static str,
    /// Whether the system's own nodes invoke these functions, instead of the workload's clients. Such
    /// operations are checked, but do not count toward latency. Their numbers start at
    /// [`netsplit_sim::history::Operation::FIRST_BACKGROUND`].
    pub is_background: bool,
}

impl Object {
    /// Calls that involve no data, as in load balancing.
    pub const WORK: Self = Self {
        model: Model::Work,
        functions: &[(Function::Call, 1)],
        promise: "linearizable",
        is_background: false,
    };
    /// Registers with read and write. [`Store`](crate::store::Store) implements these and the next two.
    pub const REGISTERS: Self = Self {
        model: Model::Registers,
        functions: &[(Function::Read, 1), (Function::Write, 1)],
        ..Self::WORK
    };
    /// Registers that also support a manual compare-and-set.
    pub const CAS_REGISTERS: Self = Self {
        functions: &[(Function::Read, 1), (Function::Write, 1), (Function::Cas, 0)],
        ..Self::REGISTERS
    };
    /// Registers that also support a manual delete.
    pub const DELETABLE_REGISTERS: Self = Self {
        functions: &[(Function::Read, 1), (Function::Write, 1), (Function::Delete, 0)],
        ..Self::REGISTERS
    };
    /// FIFO queues with enqueue and dequeue.
    pub const QUEUES: Self = Self {
        model: Model::Queue,
        functions: &[(Function::Enqueue, 1), (Function::Dequeue, 1)],
        ..Self::WORK
    };
    /// Logs with append and poll.
    pub const LOGS: Self =
        Self { model: Model::Log, functions: &[(Function::Append, 1), (Function::Poll, 1)], ..Self::WORK };
    /// Grow-only sets with add and poll.
    pub const SETS: Self =
        Self { model: Model::Set, functions: &[(Function::Add, 1), (Function::Poll, 1)], ..Self::WORK };
    /// Shopping carts: sets in which one update in four is a removal.
    pub const CARTS: Self =
        Self { functions: &[(Function::Add, 3), (Function::Remove, 1), (Function::Poll, 1)], ..Self::SETS };
    /// Counters with add and read.
    pub const COUNTERS: Self =
        Self { model: Model::Counter, functions: &[(Function::Add, 1), (Function::Read, 1)], ..Self::WORK };
    /// Locks. A client that holds one releases it with its next operation.
    pub const LOCKS: Self = Self {
        model: Model::Lock,
        functions: &[(Function::Acquire, 1), (Function::Release, 0)],
        promise: "one_holder",
        ..Self::WORK
    };
    /// `workload.keys` bank accounts, numbered from 0, each with an initial balance of 100.
    ///
    /// `Transfer` moves the amount `value` from account `key` to account `expected`, which may be the same
    /// account. It is declined if the funds are insufficient. The answer to `Balances` is a list that
    /// alternates between account and balance.
    pub const ACCOUNTS: Self = Self {
        model: Model::Accounts(100),
        functions: &[(Function::Transfer, 1), (Function::Balances, 1)],
        ..Self::WORK
    };
    /// Transactions made of reads and appends. `workload.read_share` is the fraction of steps that are reads.
    pub const LISTS: Self = Self {
        model: Model::Lists,
        functions: &[(Function::Transact, 1)],
        promise: "strict_serializable",
        ..Self::WORK
    };

    /// A topic to which clients publish.
    pub const TOPIC: Self = Self {
        model: Model::Topic,
        functions: &[(Function::Publish, 1)],
        promise: "durable",
        is_background: false,
    };
    /// The deliveries and offset commits of the system's own consumers of a [topic](Self::TOPIC).
    pub const CONSUMERS: Self = Self {
        functions: &[(Function::Deliver, 1), (Function::Commit, 1)],
        promise: "reads_stay",
        is_background: true,
        ..Self::TOPIC
    };

    /// An index that clients search.
    pub const SEARCH: Self = Self {
        model: Model::Index,
        functions: &[(Function::Search, 1)],
        promise: "complete",
        is_background: false,
    };

    /// Returns whether the object holds any data other than registers.
    pub fn is_special(&self) -> bool {
        !matches!(self.model, Model::Work | Model::UniqueIds | Model::Registers)
    }

    /// Returns whether a client can invoke `function`, either in the workload or manually.
    pub fn offers(&self, function: Function) -> bool {
        !self.is_background && self.functions.iter().any(|(listed, _)| *listed == function)
    }

    /// Returns the functions that the workload generates, each with its weight. A background object has none, because it is
    /// for the system's own nodes.
    pub fn generated_functions(&self) -> impl Iterator<Item = (Function, Weight)> {
        let functions: &[_] = if self.is_background { &[] } else { self.functions };
        functions.iter().copied().filter(|(_, weight)| *weight > 0)
    }

    /// Returns whether a function belongs to the workload's share of reads. A dequeue does, because it is how clients observe
    /// a queue.
    pub fn counts_as_read(function: Function) -> bool {
        !function.may_write() || function == Function::Dequeue
    }
}

/// Returns the first of `objects` that lists `function`.
pub fn object_for(objects: &'static [Object], function: Function) -> Option<&'static Object> {
    objects.iter().find(|object| object.functions.iter().any(|(listed, _)| *listed == function))
}
