//! Quorum sizes for any number of replicas.
//!
//! Two quorums of q out of n replicas share at least 2q − n. One of those must be correct, so q is at least
//! (n + f + 1) / 2. That is the paper's 2f + 1 if n is 3f + 1, but larger for any other n.

use netsplit_sim::NodeId;
use netsplit_sim::declare::Settings;

use crate::params::Config;

/// The sizes that all replicas and clients agree on.
#[derive(Clone, Copy)]
pub(crate) struct Quorums {
    /// The number of replicas, n.
    pub replicas: u32,
    /// The number of replicas in a quorum, q.
    pub size: u32,
    /// The number of Byzantine replicas that cannot violate safety, f.
    pub faulty: u32,
}

impl Quorums {
    pub(crate) fn of(settings: &Settings, replicas: u32) -> Self {
        let replicas = replicas.max(1);
        let size = match Config::of(settings).quorum {
            0 => (replicas + (replicas - 1) / 3 + 1).div_ceil(2),
            size => size.clamp(replicas / 2 + 1, replicas),
        };
        // Larger quorums overlap even more, but a view change must still find f + 1 backups that ask for it.
        Self { replicas, size, faulty: (2 * size - replicas - 1).min(replicas / 3) }
    }

    pub(crate) fn all(self) -> impl Iterator<Item = NodeId> {
        (0..self.replicas).map(NodeId)
    }

    pub(crate) fn primary(self, view: u64) -> NodeId {
        NodeId((view % u64::from(self.replicas)) as u32)
    }
}

/// A set of replicas that have sent matching messages. Twins share an identity, so they count once.
#[derive(Clone, Copy, Default, Hash)]
pub(crate) struct Signers(u16);

impl Signers {
    pub(crate) fn add(&mut self, replica: NodeId) {
        self.0 |= 1 << replica.0;
    }

    pub(crate) fn contains(self, replica: NodeId) -> bool {
        self.0 >> replica.0 & 1 == 1
    }

    pub(crate) fn count(self) -> u32 {
        self.0.count_ones()
    }
}
