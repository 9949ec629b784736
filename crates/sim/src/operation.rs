//! Client operations, in a form that is common to all systems.

/// A key, or another object that clients operate on.
pub type Key = u64;
/// A value that a client has written.
pub type StoredValue = u64;

/// The result of an update that depends on a condition, such as a compare-and-set or a transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Conditional {
    /// The condition held, and the update took effect.
    Applied,
    /// The condition did not hold, so nothing changed.
    Declined,
}

impl Conditional {
    /// The encoded results, for use in patterns.
    pub const APPLIED: Option<u64> = Some(1);
    pub const DECLINED: Option<u64> = Some(0);

    pub const fn applied_if(condition: bool) -> Self {
        if condition { Self::Applied } else { Self::Declined }
    }

    /// Encodes it as an operation's result.
    pub const fn encode(self) -> Option<u64> {
        match self {
            Self::Applied => Self::APPLIED,
            Self::Declined => Self::DECLINED,
        }
    }

    /// Decodes the result of a conditional update. One without a result has taken effect.
    pub const fn decode(result: Option<u64>) -> Self {
        Self::applied_if(!matches!(result, Self::DECLINED))
    }
}

/// The type of an [`Operation`].
///
/// Each variant defines the meaning of the operation's `key`, `value` and `expected` fields, and of its
/// result. All of these are `u64`. A list is passed as a handle from
/// [`Context::store_list`](crate::Context::store_list).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Function {
    /// Reads `key`. Returns its value, or `None` if it has none.
    Read,
    /// Writes `value` to `key`.
    Write,
    /// Compare-and-set: writes `value` if `key` holds `expected`, which may be [`Operation::ABSENT`]. Returns a
    /// [`Conditional`].
    Cas,
    /// A request that involves no data, as in load balancing.
    Call,
    /// Acquires the lock `key`. Completes when the client holds it.
    Acquire,
    /// Releases the lock `key`.
    Release,
    /// Adds `value` to the queue `key`.
    Enqueue,
    /// Removes an element from the queue `key`. Returns the element, or `None` if the queue is empty.
    Dequeue,
    /// Appends `value` to the log `key`.
    Append,
    /// Returns the contents of a log or set as a list.
    Poll,
    /// Adds `value` to a set or a counter. For a counter, it is an `i64` cast to `u64`.
    Add,
    /// Transfers `value` from account `key` to account `expected`, which may be the same. Returns a
    /// [`Conditional`], which is declined if the balance is too low.
    Transfer,
    /// Returns all accounts as a list of alternating account numbers and balances.
    Balances,
    /// Runs a transaction. `value` is a list from [`Step::encode`], and the result is a list from
    /// [`Step::encode_reads`].
    Transact,
    /// Deletes `key`.
    Delete,
    /// Removes `value` from a set, or subtracts it from a counter. Returns a [`Conditional`], which is declined if
    /// there was nothing to remove.
    Remove,
    /// Inserts the characters encoded in `value` into the text `key`, at position `expected`.
    Insert,
    /// Deletes the character at position `value` of a text. Returns a [`Conditional`], which is declined if there
    /// was nothing to delete.
    Erase,
    /// Appends a record with key `key` and payload `value` to a partitioned log.
    Publish,
    /// Delivers `value` records of partition `key` to a consumer, starting at position `expected`.
    Deliver,
    /// Records that the consumers have processed everything before position `value` of partition `key`.
    Commit,
    /// Runs the query `key` on a partitioned index. Returns a list: the number of partitions that answered,
    /// the total number of partitions, and then the matches, best first.
    Search,
}

impl Function {
    /// Every function, in the order of the discriminants that digests use.
    pub const ALL: [Self; 22] = [
        Self::Read,
        Self::Write,
        Self::Cas,
        Self::Call,
        Self::Acquire,
        Self::Release,
        Self::Enqueue,
        Self::Dequeue,
        Self::Append,
        Self::Poll,
        Self::Add,
        Self::Transfer,
        Self::Balances,
        Self::Transact,
        Self::Delete,
        Self::Remove,
        Self::Insert,
        Self::Erase,
        Self::Publish,
        Self::Deliver,
        Self::Commit,
        Self::Search,
    ];

    /// Returns the function's name in scenario documents.
    pub const fn id(self) -> &'static str {
        const IDS: [&str; Function::ALL.len()] = [
            "read", "write", "cas", "call", "acquire", "release", "enqueue", "dequeue", "append", "poll",
            "add", "transfer", "balances", "txn", "delete", "remove", "insert", "erase", "publish",
            "deliver", "commit", "search",
        ];
        IDS[self as usize]
    }

    /// Returns true if the function can change the system's state, so that a missing reply leaves its effect
    /// unknown.
    pub const fn may_write(self) -> bool {
        !matches!(self, Self::Read | Self::Call | Self::Poll | Self::Balances | Self::Deliver | Self::Search)
    }

    /// Returns true if the result is the handle of a list.
    pub const fn returns_list(self) -> bool {
        matches!(self, Self::Poll | Self::Balances | Self::Transact | Self::Search)
    }
}

/// A client operation, identified by its client and its `number`.
///
/// Every write has a unique value, so a read reveals which write it saw.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Operation {
    /// The client's sequence number, counted from 0, or from [`Operation::FIRST_BACKGROUND`] for background
    /// operations.
    pub number: u64,
    /// The type of operation, which defines the meaning of the other fields.
    pub function: Function,
    /// The key, or other object, to operate on.
    pub key: Key,
    /// The value to write, if the function has one.
    pub value: u64,
    /// The value that a compare-and-set expects, or another function's second argument.
    pub expected: u64,
}

impl Operation {
    /// The `expected` value of a compare-and-set that succeeds if the key has no value.
    pub const ABSENT: u64 = 0;

    /// The lowest number of a *background operation*: one that a node issues for its own purposes, such as
    /// waiting for a lock. These operations appear in the history and are checked, but do not count toward
    /// throughput or latency.
    pub const FIRST_BACKGROUND: u64 = 1 << 40;
}

/// One step of a [`Function::Transact`] operation: a read of, or an append to, the list stored under a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The key of the list.
    pub key: u64,
    /// The value to append, or 0 to read the list.
    pub append: u64,
}

impl Step {
    /// Decodes the output of [`Step::encode`].
    pub fn decode(values: &[u64]) -> impl Iterator<Item = Self> {
        values.as_chunks::<2>().0.iter().map(|pair| Self { key: pair[0], append: pair[1] })
    }

    /// Encodes steps as a flat list of alternating `key` and `append` values.
    pub fn encode(steps: &[Self]) -> Vec<u64> {
        steps.iter().flat_map(|step| [step.key, step.append]).collect()
    }

    /// Encodes the results of a transaction's reads, each as its length followed by its elements.
    pub fn encode_reads(reads: &[&[u64]]) -> Vec<u64> {
        reads.iter().flat_map(|read| [read.len() as u64].into_iter().chain(read.iter().copied())).collect()
    }

    /// Decodes the output of [`Step::encode_reads`]. If the input is truncated, the last read is cut short.
    pub fn decode_reads(mut encoded: &[u64]) -> Vec<&[u64]> {
        let mut reads = Vec::new();
        while let [length, rest @ ..] = encoded {
            let (read, remainder) = rest.split_at(rest.len().min(*length as usize));
            reads.push(read);
            encoded = remainder;
        }
        reads
    }
}

#[cfg(test)]
mod tests {
    use super::{Function, Step};

    #[test]
    fn functions_are_listed_in_order_and_have_unique_ids() {
        for (index, function) in Function::ALL.into_iter().enumerate() {
            assert_eq!(function as usize, index);
            assert!(Function::ALL[..index].iter().all(|other| other.id() != function.id()), "{function:?}");
        }
    }

    #[test]
    fn steps_and_reads_survive_encoding() {
        let steps = [Step { key: 3, append: 0 }, Step { key: 4, append: 9 }];
        assert!(Step::decode(&Step::encode(&steps)).eq(steps));
        let reads: [&[u64]; 3] = [&[7, 8], &[], &[9]];
        assert_eq!(Step::decode_reads(&Step::encode_reads(&reads)), reads);
        assert_eq!(Step::decode_reads(&[5, 1]), [&[1][..]], "truncated input must not panic");
    }
}
