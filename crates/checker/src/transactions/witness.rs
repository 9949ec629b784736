//! The evidence for an anomaly. Transactions, keys and values have the numbers that they have in the history.

/// The reason why one transaction must precede another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dependency {
    /// Write-read dependency: the second transaction read a value that the first wrote.
    WriteRead {
        key: u32,
        /// The value that was written and read.
        value: u32,
    },
    /// Write-write dependency: the second transaction overwrote, or appended after, a value that the first
    /// wrote.
    WriteWrite {
        key: u32,
        /// The value that the first transaction wrote.
        before: u32,
        /// The value that the second transaction wrote.
        after: u32,
    },
    /// Anti-dependency: the second transaction overwrote, or appended to, a version that the first read.
    ReadWrite {
        key: u32,
        /// The result of the first transaction's read.
        result: Vec<u32>,
        /// The value that the second transaction wrote.
        after: u32,
    },
    /// One process ran the first transaction before the second.
    Session,
    /// The first transaction committed before the second was invoked.
    RealTime,
}

/// One edge of a dependency cycle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The transaction that must come first.
    pub from: u32,
    /// The transaction that must come second.
    pub to: u32,
    pub dependency: Dependency,
}

/// The transactions and values that demonstrate an anomaly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Witness {
    /// A dependency cycle. Each link ends where the next starts, and the last ends where the first starts.
    Cycle(Vec<Link>),
    /// An aborted read (G1a).
    Failed {
        reader: u32,
        key: u32,
        value: u32,
        /// The failed transaction that wrote the value.
        writer: u32,
    },
    /// An intermediate read (G1b).
    Intermediate {
        reader: u32,
        key: u32,
        value: u32,
        /// The transaction that wrote the value and then wrote the key again.
        writer: u32,
    },
    /// A read of a value that no transaction wrote.
    Garbage { reader: u32, key: u32, value: u32 },
    /// A read of a list that contains an element twice.
    Duplicate {
        reader: u32,
        key: u32,
        /// The repeated element.
        value: u32,
    },
    /// A read of a value that the same transaction wrote only afterward.
    Future {
        /// The transaction that read and later wrote the value.
        reader: u32,
        key: u32,
        /// The value that was read too early.
        value: u32,
    },
    /// A read that contradicts the same transaction's earlier operations.
    Internal {
        /// The transaction that contradicts itself.
        reader: u32,
        key: u32,
        /// The result of the read.
        result: Vec<u32>,
        /// The result that the earlier operations imply.
        expected: Vec<u32>,
        /// Whether `expected` is the whole result, as opposed to a suffix of the list.
        is_whole: bool,
    },
    /// Two reads of a list, neither of which is a prefix of the other.
    Orders {
        key: u32,
        /// The two reads, as `(transaction, result)`.
        reads: [(u32, Vec<u32>); 2],
    },
    /// A dirty update: a committed append follows a failed one.
    Dirty {
        key: u32,
        /// The failed append, as `(transaction, element)`.
        failed: (u32, u32),
        /// The committed append, as `(transaction, element)`.
        committed: (u32, u32),
    },
    /// A lost update: several transactions read the same version and then wrote the key.
    Lost {
        key: u32,
        /// The result that they all read.
        result: Vec<u32>,
        writers: Vec<u32>,
    },
    /// A cycle in the version order of a register.
    Versions {
        key: u32,
        /// The values on the cycle.
        values: Vec<u32>,
    },
}

impl Witness {
    /// The transactions that the witness mentions, in the order in which it mentions them.
    pub fn transactions(&self) -> Vec<u32> {
        match self {
            Self::Cycle(links) => links.iter().map(|link| link.from).collect(),
            Self::Failed { reader, writer, .. } | Self::Intermediate { reader, writer, .. } => {
                vec![*writer, *reader]
            }
            Self::Garbage { reader, .. }
            | Self::Duplicate { reader, .. }
            | Self::Future { reader, .. }
            | Self::Internal { reader, .. } => vec![*reader],
            Self::Orders { reads, .. } => reads.iter().map(|(reader, _)| *reader).collect(),
            Self::Dirty { failed: (aborted, _), committed: (committed, _), .. } => vec![*aborted, *committed],
            Self::Lost { writers, .. } => writers.clone(),
            Self::Versions { .. } => Vec::new(),
        }
    }
}
