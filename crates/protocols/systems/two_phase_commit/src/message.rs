//! What coordinator and participants speak about, and what they say.

use netsplit_sim::node::NodeId;

use netsplit_parts::messages;

/// The node that coordinates. The others take part.
pub const COORDINATOR: NodeId = NodeId(0);

/// An attempt at a transaction. Of two transactions the lesser one is older, and stays so when it is tried again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Txn {
    /// The coordinator's life in which it was asked for.
    pub life: u32,
    /// Counts the transactions of that life from 1.
    pub number: u32,
    /// 0 for the first attempt.
    pub attempt: u32,
}

impl Txn {
    /// What all attempts at the same transaction have alike.
    #[must_use]
    pub fn age(self) -> (u32, u32) {
        (self.life, self.number)
    }

    /// Its name for people: "T17", and "T2.17" where the coordinator has crashed once before.
    #[must_use]
    pub fn name(self) -> String {
        match self.life {
            0 => format!("T{}", self.number),
            life => format!("T{}.{}", life + 1, self.number),
        }
    }
}

/// What a transaction does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Task {
    /// Moves money between two accounts.
    Transfer {
        /// From this account …
        from: u64,
        /// … to that one.
        to: u64,
        /// So much.
        amount: u64,
    },
    /// Reads all accounts.
    Balances,
}

/// Who has an account, of so many participants.
#[must_use]
pub fn owner(account: u64, participants: u32) -> NodeId {
    NodeId((account % u64::from(participants.max(1))) as u32 + 1)
}

impl Task {
    /// Who takes part in it, of so many participants.
    #[must_use]
    pub fn parts(self, participants: u32) -> Vec<NodeId> {
        match self {
            Self::Transfer { from, to, .. } => {
                let (from, to) = (owner(from, participants), owner(to, participants));
                if from == to { vec![from] } else { vec![from, to] }
            }
            Self::Balances => (1..=participants).map(NodeId).collect(),
        }
    }

    /// Whether two cannot have their locks at the same time at a participant that has these accounts. Who reads locks all
    /// accounts against changes, who moves money locks the two.
    #[must_use]
    pub fn conflicts(self, other: Self, has: impl Fn(u64) -> bool) -> bool {
        match (self, other) {
            (Self::Balances, Self::Balances) => false,
            (Self::Transfer { from, to, .. }, Self::Transfer { from: source, to: target, .. }) => {
                [from, to].into_iter().any(|account| has(account) && (account == source || account == target))
            }
            _ => true,
        }
    }
}

/// Why a participant votes no.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// This one is older and has, or waits for, a lock that it needs.
    Older(Txn),
    /// There is not so much in the account.
    Short,
    /// Another participant asked how it had ended, before this one was to vote: it never will.
    Ended,
}

messages! {
    /// Between the coordinator and participants.
    pub enum TwoPhase {
        /// To a participant: do your part, and vote.
        Prepare(Txn, Task): VoteRequest Diamond,
        /// I can do it, whatever happens to me. With the balances, where they were asked for.
        Yes(Txn, Vec<(u64, u64)>): Vote Triangle "Vote yes",
        /// I will not do it.
        No(Txn, Refusal): Vote HollowTriangle "Vote no",
        /// To a participant: it is done.
        Commit(Txn): Append Square,
        /// To a participant: it is not done.
        Abort(Txn): Gossip HollowSquare,
        /// To a participant: the balances are read.
        Release(Txn): Append HollowSquare,
        /// The commit is on my disk.
        Ack(Txn): Append TickSquare "Acknowledge",
        /// I voted yes: how did it end?
        Ask(Txn): Gossip Hexagon "Ask for the outcome",
    }
}
