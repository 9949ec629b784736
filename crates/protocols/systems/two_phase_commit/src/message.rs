//! Transactions, and the messages between the coordinator and the participants.

use netsplit_sim::node::NodeId;

use netsplit_parts::messages;

/// The coordinator. All other servers are participants.
pub(crate) const COORDINATOR: NodeId = NodeId(0);

/// One attempt at a transaction. Older transactions sort first, and a retry keeps its age.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Txn {
    /// The coordinator's incarnation when the transaction started.
    pub(crate) incarnation: u32,
    /// Its number within that incarnation, from 1.
    pub(crate) number: u32,
    /// 0 for the first attempt.
    pub(crate) attempt: u32,
}

impl Txn {
    /// The part of the id that all attempts share.
    pub(crate) fn age(self) -> (u32, u32) {
        (self.incarnation, self.number)
    }

    /// The display name: "T17", or "T2.17" after the coordinator's first restart.
    pub(crate) fn name(self) -> String {
        match self.incarnation {
            0 => format!("T{}", self.number),
            incarnation => format!("T{}.{}", incarnation + 1, self.number),
        }
    }
}

/// A transaction's operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Task {
    /// Moves money between two accounts.
    Transfer { from: u64, to: u64, amount: u64 },
    /// Reads all accounts.
    Balances,
}

/// The participant that owns an account.
pub(crate) fn owner(account: u64, participants: u32) -> NodeId {
    NodeId((account % u64::from(participants.max(1))) as u32 + 1)
}

impl Task {
    /// The participants that the task involves.
    pub(crate) fn participants(self, participants: u32) -> Vec<NodeId> {
        match self {
            Self::Transfer { from, to, .. } => {
                let (from, to) = (owner(from, participants), owner(to, participants));
                if from == to { vec![from] } else { vec![from, to] }
            }
            Self::Balances => (1..=participants).map(NodeId).collect(),
        }
    }

    /// Whether two tasks need conflicting locks at a participant whose accounts satisfy `owns_account`. A read takes
    /// shared locks on all accounts, and a transfer takes exclusive locks on its two.
    pub(crate) fn conflicts(self, other: Self, owns_account: impl Fn(u64) -> bool) -> bool {
        match (self, other) {
            (Self::Balances, Self::Balances) => false,
            (Self::Transfer { from, to, .. }, Self::Transfer { from: source, to: target, .. }) => [from, to]
                .into_iter()
                .any(|account| owns_account(account) && (account == source || account == target)),
            _ => true,
        }
    }
}

/// Why a participant votes no.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// This older transaction holds or awaits a conflicting lock.
    OlderTransaction(Txn),
    InsufficientFunds,
    /// It has already aborted, because another participant asked for the outcome before it had voted.
    AlreadyAborted,
}

messages! {
    /// Between the coordinator and participants.
    pub enum TwoPhase {
        /// To a participant: prepare and vote.
        Prepare(Txn, Task): VoteRequest Diamond,
        /// The participant can commit, even after a crash. Includes the balances, for a read.
        VoteYes(Txn, Vec<(u64, u64)>): Vote Triangle "Vote yes",
        /// The participant will not commit.
        VoteNo(Txn, Refusal): Vote HollowTriangle "Vote no",
        /// To a participant: commit.
        Commit(Txn): Append Square,
        /// To a participant: abort.
        Abort(Txn): Gossip HollowSquare,
        /// To a participant: the read is complete, so release its locks.
        Release(Txn): Append HollowSquare,
        /// The participant has synced the commit.
        Ack(Txn): Append TickSquare "Acknowledge",
        /// A prepared participant asks for the outcome.
        DecisionRequest(Txn): Gossip Hexagon "Ask for the outcome",
    }
}
