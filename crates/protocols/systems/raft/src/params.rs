//! Raft's parameters, and the guarantees that depend on them.

use netsplit_sim::declare::{Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration, real, switch};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE, timing_warnings};
use netsplit_parts::raft::{PlantedBug, RaftConfig};
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};

parameters! {
    pub struct Config {
        election_min: Nanos = duration(150 * MILLISECOND, MILLISECOND, 60 * SECOND),
        election_max: Nanos = duration(300 * MILLISECOND, MILLISECOND, 60 * SECOND),
        heartbeat: Nanos = duration(50 * MILLISECOND, MILLISECOND, 10 * SECOND),
        pre_vote: bool = switch(false).in_group("elections"),
        check_quorum: bool = switch(false).in_group("elections"),
        refuse_votes: bool = switch(false).in_group("elections"),
        no_op: bool = switch(true).in_group("elections"),
        reads: Reads = Reads::OPTION,
        drift: f64 = real(1000.0, 0.0, 500_000.0).in_group("reads"),
        max_entries: u64 = count(64, 1, 1024).in_group("log"),
        inflight: u64 = count(64, 1, 1024).in_group("log"),
        batch: Nanos = duration(0, 0, SECOND).in_group("log"),
        snapshot_every: u64 = count(1000, 0, 1_000_000).in_group("log"),
        snapshot_chunk: u64 = count(65_536, 64, 1_048_576).in_group("log"),
        membership: Membership = Membership::OPTION.in_group("log"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        measure_from: Nanos = duration(0, 0, 3600 * SECOND).in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// How a leader answers reads.
    pub enum Reads {
        /// Commits each read as a log entry.
        Log = "log",
        /// Confirms its leadership with a round of heartbeats.
        ReadIndex = "read_index",
        /// Like `ReadIndex`, but skips the heartbeats while its lease is valid.
        Lease = "lease",
        /// Reads its local state, which is fast but not linearizable.
        LeaderLocal = "leader_local",
    }
}

choices! {
    /// How servers join and leave.
    pub enum Membership {
        /// One server at a time.
        Single = "single",
        /// By joint consensus.
        Joint = "joint",
    }
}

impl Config {
    /// Builds the consensus module's configuration. `shortest_timeout` is the shortest election timeout of
    /// any server.
    pub(super) fn rules(&self, shortest_timeout: Nanos) -> RaftConfig {
        let lease = (shortest_timeout as f64 / (1.0 + self.drift / 1e6)) as u64;
        RaftConfig {
            election_min: self.election_min,
            election_max: self.election_max.max(self.election_min),
            heartbeat: self.heartbeat,
            pre_vote: self.pre_vote,
            check_quorum: self.check_quorum,
            has_sticky_leader: self.refuse_votes,
            starts_term_with_no_op: self.no_op,
            lease: if self.reads == Reads::Lease { lease } else { 0 },
            joint_consensus: self.membership == Membership::Joint,
            max_entries: self.max_entries as usize,
            max_inflight: self.inflight as u32,
            batch_delay: self.batch,
            announces_commit: false,
            persists_before_sending: false,
            snapshot_interval: self.snapshot_every,
            catch_up_entries: self.snapshot_every / 2,
            chunk_bytes: self.snapshot_chunk as u32,
            measure_from: self.measure_from,
            planted_bug: self.broken,
        }
    }
}

pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let linearizable = match config.reads {
        Reads::LeaderLocal => {
            let sentence =
                if config.no_op { "linearizable-local" } else { "linearizable-local-without-no-op" };
            Promise { promised: false, sentence, ..LINEARIZABLE }
        }
        Reads::Lease => {
            Promise { assuming: &[Condition::NoDiskLost, Condition::DriftBounded], ..LINEARIZABLE }
        }
        Reads::Log | Reads::ReadIndex => LINEARIZABLE,
    };
    // Without randomized timeouts, repeated split votes made elections take over 10 s (Raft paper, section 9.3 and figure 16).
    let live = if config.election_max > config.election_min {
        LIVE
    } else {
        Promise { promised: false, sentence: "live-fixed-timeout", ..LIVE }
    };
    vec![linearizable, DURABLE, live]
}

pub(super) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let timeout = setup.workload.timeout;
    let mut warnings = timing_warnings(config.heartbeat, config.election_min, config.election_max);
    if timeout > 0 && config.batch >= timeout {
        let text = Text::new("raft-warning-batch").with("batch", Arg::Time(config.batch));
        warnings.push(text.with("timeout", Arg::Time(timeout)));
    }
    warnings
}
