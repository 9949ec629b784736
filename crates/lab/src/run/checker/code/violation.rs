//! The violations that a workload's checks report.

use netsplit_protocols::systems::maelstrom::workload::{AVAILABLE, NODES_RUN, VALID_REPLIES, Workload};

use crate::run::checker::Dependency;

macro_rules! failure_kinds {
    ($($kind:ident = $id:literal,)*) => {
        /// A way in which a run can be invalid.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum Kind { $($kind,)* }

        /// The id of every way in which a run of the user's code can be invalid.
        pub(crate) const FAILURE_IDS: &[&str] = &[$($id,)*];
    };
}

failure_kinds! {
    NodeCrashed = "node_crashed",
    MalformedOutput = "malformed_output",
    NoInit = "no_init",
    MalformedReply = "malformed_reply",
    NoSuccess = "no_success",
    LowAvailability = "low_availability",
    WrongEcho = "wrong_echo",
    DuplicateId = "duplicate_id",
    LostValue = "lost_value",
    UnexpectedValue = "unexpected_value",
    WrongCount = "wrong_count",
    NotLinearizable = "not_linearizable",
    DuplicateOffset = "duplicate_offset",
    InconsistentOffset = "inconsistent_offset",
    LostRecord = "lost_record",
    SkippedRecord = "skipped_record",
    OffsetOrder = "offset_order",
    UnexpectedRecord = "unexpected_record",
    CommittedOffset = "committed_offset",
    Anomaly = "anomaly",
}

impl Kind {
    /// The kinds that the nodes report as violated invariants.
    pub(crate) const OF_NODES: [Self; 3] = [Self::NodeCrashed, Self::MalformedOutput, Self::NoInit];

    pub(crate) fn id(self) -> &'static str {
        FAILURE_IDS[self as usize]
    }

    /// The id of the promise that this violates.
    pub(crate) fn promise(self, workload: Workload) -> &'static str {
        match self {
            _ if Self::OF_NODES.contains(&self) => NODES_RUN,
            Self::MalformedReply => VALID_REPLIES,
            Self::NoSuccess | Self::LowAvailability => AVAILABLE,
            _ => workload.main_promise(),
        }
    }

    /// Whether a correct program can show this if it gets no time to recover from a fault.
    pub(crate) fn needs_recovery(self) -> bool {
        matches!(self, Self::LostValue | Self::WrongCount | Self::LostRecord)
    }
}

/// The evidence for a violation. Operations are indices into the checker's list.
#[derive(Clone, Debug)]
pub(crate) struct Violation {
    pub kind: Kind,
    /// The attribute of the kind's Fluent message that describes this case. The general one is `"sentence"`.
    pub case: &'static str,
    pub args: Vec<(&'static str, String)>,
    /// The operation whose response is wrong.
    pub culprit: usize,
    /// The operations to show, including the culprit.
    pub witness: Vec<usize>,
    /// The servers that gave wrong answers, if the culprit's is not the only one.
    pub servers: Vec<u32>,
    /// The dependencies between the transactions of `witness`.
    pub links: Vec<Dependency>,
    /// The number of occurrences that this one stands for.
    pub count: u64,
    /// Whether it is an anomaly only in the order of writes that its isolation level implies.
    pub assumes_write_order: bool,
}

impl Violation {
    /// A violation in which `culprit` contradicts `others`.
    pub(super) fn new(kind: Kind, culprit: usize, others: &[usize]) -> Self {
        let mut witness = [others, &[culprit]].concat();
        witness.sort_unstable();
        witness.dedup();
        let (args, servers, links) = Default::default();
        Self {
            kind,
            case: "sentence",
            args,
            culprit,
            witness,
            servers,
            links,
            count: 1,
            assumes_write_order: false,
        }
    }

    pub(super) fn case(self, case: &'static str) -> Self {
        Self { case, ..self }
    }

    pub(super) fn with(mut self, name: &'static str, value: impl ToString) -> Self {
        self.args.push((name, value.to_string()));
        self
    }
}
