//! What a placement group's primary keeps in mind.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;

use super::message::Op;
use super::pg::{Entry, Held, Info, Version};

/// How far a primary is, by the names of Ceph's states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// GetInfo: it asks all who may have written since the group was clean.
    Info,
    /// Down: nobody is there of some epochs in which somebody may have written.
    Down,
    /// WaitActingChange: others should serve the group for now.
    Acting,
    /// Incomplete: nobody has all of it.
    Incomplete,
    /// GetLog: it fetches the log that counts.
    Log,
    /// GetMissing: it asks what the others lack.
    Missing,
    /// WaitUpThru: the monitors have to know that it leads.
    UpThru,
    /// Activating: all of them write down what was agreed on.
    Activating,
    /// Peered, but too few for clients (`min_size`).
    Peered,
    /// Active.
    Active,
}

/// A write that not all have on disk.
#[derive(Clone, Debug)]
pub struct Pending {
    /// The write.
    pub entry: Entry,
    /// Who has not.
    pub open: Set<u32>,
    /// Who waits for it.
    pub client: NodeId,
    /// What he asked.
    pub op: Op,
}

/// Copying of objects that some of them lack.
#[derive(Clone, Debug, Default)]
pub struct Repair {
    /// A whole group is copied, and not just what a log names.
    pub fills: bool,
    /// Who has not yet said that he has room for it: the next one is the last.
    pub asks: Vec<u32>,
    /// Whether it was its turn here.
    pub admitted: bool,
    /// Objects are on their way.
    pub runs: bool,
}

/// A primary's part.
#[derive(Clone, Debug)]
pub struct Lead {
    /// How far it is.
    pub step: Step,
    /// What others say of their copies.
    pub infos: Map<u32, Info>,
    /// Who has not answered yet.
    pub owes: Set<u32>,
    /// The acting OSDs that it asked the monitors for.
    pub wants: Option<Vec<u32>>,
    /// Who gets each write, beside itself.
    pub follows: Vec<u32>,
    /// Which of them have yet to get everything.
    pub fills: Vec<u32>,
    /// What each of them lacks.
    pub lacks: Map<u32, Map<u64, Version>>,
    /// What those who get everything have.
    pub theirs: Map<u32, Map<u64, Version>>,
    /// Objects before this one have been copied, or are on their way.
    pub cursor: u64,
    /// Objects on their way, and who has not got them.
    pub flying: Map<u64, Set<u32>>,
    /// The present repair.
    pub repair: Option<Repair>,
    /// Writes under way.
    pub writes: Vec<Pending>,
    /// Requests that wait for something.
    pub waits: Vec<(NodeId, Op)>,
    /// Until when all others let it answer (`readable_until`), by its own clock.
    pub lease: Nanos,
    /// What it last asked them for.
    pub sent: Nanos,
    /// What each of them agreed to.
    pub agreed: Map<u32, Nanos>,
    /// Until when somebody may answer who led before.
    pub former: Nanos,
    /// Whether there is somebody of before who is neither up nor surely dead.
    pub unsure: bool,
}

impl Lead {
    /// At the beginning of an interval.
    #[must_use]
    pub fn new(former: Nanos) -> Self {
        Self {
            step: Step::Info,
            infos: Map::new(),
            owes: Set::new(),
            wants: None,
            follows: Vec::new(),
            fills: Vec::new(),
            lacks: Map::new(),
            theirs: Map::new(),
            cursor: 0,
            flying: Map::new(),
            repair: None,
            writes: Vec::new(),
            waits: Vec::new(),
            lease: 0,
            sent: 0,
            agreed: Map::new(),
            former,
            unsure: false,
        }
    }

    /// Of a group that is as it should be, with a lease.
    #[must_use]
    pub fn created(held: &Held, others: &[u32], log: u32, lease: Nanos) -> Self {
        let infos = others.iter().map(|osd| (*osd, held.info(log, 0))).collect();
        Self { step: Step::Active, infos, follows: others.to_vec(), lease, sent: lease, ..Self::new(0) }
    }

    /// What clients wait for, in their order: it begins again in the next interval.
    #[must_use]
    pub fn unanswered(self) -> Vec<(NodeId, Op)> {
        let under_way = self.writes.into_iter().map(|write| (write.client, Op { again: true, ..write.op }));
        under_way.chain(self.waits).collect()
    }

    /// Whether clients are served.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.step == Step::Active
    }

    /// Whether all of its OSDs have agreed on what there is.
    #[must_use]
    pub fn has_peered(&self) -> bool {
        matches!(self.step, Step::Active | Step::Peered)
    }

    /// Whether somebody of those who get writes lacks this object, or just gets it.
    #[must_use]
    pub fn lacks(&self, key: u64) -> bool {
        self.flying.contains_key(&key) || self.lacks.values().any(|lacks| lacks.contains_key(&key))
    }
}
