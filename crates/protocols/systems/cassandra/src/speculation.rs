//! A coordinator's read latencies, whose 99th percentile is its wait before a speculative retry.
//!
//! As in `ColumnFamilyStore`, the wait is half the read timeout when a process starts, and is recomputed once per read
//! timeout if there are samples. The nodes of the initial ring have been serving reads before the run begins, so they
//! start with samples.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::network::Network;
use netsplit_sim::node::NodeId;
use netsplit_sim::small::sort;
use netsplit_sim::time::Nanos;

use super::params::Level;
use super::read::TIMEOUT;
use super::server::Server;

/// The number of recent reads used to estimate the 99th percentile latency.
const SAMPLES: usize = 128;
const EARLIER_READS: Purpose = Purpose::named("cassandra.earlier_reads");

/// The latencies of a coordinator's latest reads.
#[derive(Clone, Debug)]
pub(crate) struct ReadLatencies {
    latencies: Vec<Nanos>,
    /// The position of the oldest latency, once there are [`SAMPLES`] of them.
    oldest: usize,
    threshold: Nanos,
    /// When the threshold is next recomputed (ns of elapsed time).
    next_update: Nanos,
}

impl Default for ReadLatencies {
    fn default() -> Self {
        Self { latencies: Vec::new(), oldest: 0, threshold: TIMEOUT / 2, next_update: TIMEOUT }
    }
}

impl ReadLatencies {
    /// Samples the reads that a node would have coordinated in a healthy, idle cluster.
    pub(crate) fn of_earlier_reads(server: &Server, network: &Network, seed: u64) -> Self {
        let level = if server.config.lwt { Level::Quorum } else { server.config.read };
        let (me, zones) = (server.me, &server.plan.zones);
        let node_key = draw::join(draw::join(draw::mix(seed), EARLIER_READS.0), me.0.into());
        let one_way = |from: NodeId, to: NodeId, read: u64| {
            let link = network.profile(from.0, to.0, zones[from.index()], zones[to.index()]);
            link.latency.sample(draw::keyed(read, u64::from(from.0) << 32 | u64::from(to.0)))
                + server.config.service
        };
        let latency = |number: u64| {
            let read = draw::keyed(node_key, number);
            let replicas = server.nearest_first(server.ring.current.replicas(read), level);
            let remote = replicas.into_iter().take(server.plan.block_for(level)).filter(|node| *node != me);
            remote.map(|node| one_way(me, node, read) + one_way(node, me, read)).max().unwrap_or(0)
        };
        Self { latencies: (0..SAMPLES as u64).map(latency).collect(), next_update: 0, ..Self::default() }
    }

    /// Records a read that has succeeded or timed out.
    pub(crate) fn add(&mut self, latency: Nanos, now: Nanos) {
        self.update(now);
        if self.latencies.len() < SAMPLES {
            self.latencies.push(latency);
        } else {
            self.latencies[self.oldest] = latency;
            self.oldest = (self.oldest + 1) % SAMPLES;
        }
    }

    /// Returns how long a read waits before its speculative retry.
    pub(crate) fn threshold(&mut self, now: Nanos) -> Nanos {
        self.update(now);
        self.threshold
    }

    /// Catches up with the periodic update. No sample has been added since that was due.
    fn update(&mut self, now: Nanos) {
        if now < self.next_update {
            return;
        }
        self.next_update = now - now % TIMEOUT + TIMEOUT;
        let mut sorted = self.latencies.clone();
        sort(&mut sorted);
        if let Some(rank) = (sorted.len() * 99).div_ceil(100).checked_sub(1) {
            self.threshold = sorted[rank];
        }
    }
}
