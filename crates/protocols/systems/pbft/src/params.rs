//! Settings, guarantees and warnings.

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE};
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};
use netsplit_sim::declare::{Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use crate::quorums::Quorums;

choices! {
    /// A deliberate implementation bug.
    pub(crate) enum PlantedBug {
        None = "none",
        /// Every quorum is one replica too small: 2f instead of 2f + 1.
        SmallQuorum = "small_quorum",
        /// A backup accepts a second pre-prepare for the same view and sequence number.
        SecondPrePrepare = "second_pre_prepare",
        /// A new view needs only 2f view-change messages.
        EarlyNewView = "early_new_view",
    }
}

parameters! {
    /// The settings of a replica or a client. The paper gives no timeouts, so those defaults are our own.
    pub(crate) struct Config {
        /// The size of a quorum, or 0 to derive it from the number of replicas.
        quorum: u32 = count(0, 0, 13),
        /// How long a backup waits for a request to execute before it suspects the primary.
        view_change_timeout: Nanos = duration(500 * MILLISECOND, 10 * MILLISECOND, 60 * SECOND),
        /// How long a client waits before it sends its request to all replicas.
        resend_interval: Nanos = duration(200 * MILLISECOND, 10 * MILLISECOND, 60 * SECOND),
        /// How often a replica that makes no progress asks for the messages that it lacks.
        status_interval: Nanos = duration(100 * MILLISECOND, 10 * MILLISECOND, 60 * SECOND),
        /// The number of requests between checkpoints.
        checkpoint_interval: u64 = count(128, 1, 512),
        /// The CPU time for one message.
        service: Nanos = SERVICE_TIME.in_group("machine"),
        /// The latency of a disk sync.
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

pub(crate) fn promises(_: &Settings) -> Vec<Promise> {
    let live =
        Promise { assuming: &[Condition::EnoughReachable, Condition::DelaysBelowFailureTimeout], ..LIVE };
    vec![Promise { id: "execution_order", ..LINEARIZABLE }, LINEARIZABLE, DURABLE, live]
}

pub(crate) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let mut warnings = Vec::new();
    let size = Quorums::of(&setup.settings, setup.nodes).size;
    if config.quorum != 0 && config.quorum != size {
        warnings.push(Text::new("pbft-warning-quorum").with("wanted", config.quorum).with("size", size));
    }
    if (1..=config.resend_interval).contains(&setup.workload.timeout) {
        let text = Text::new("pbft-warning-resend").with("interval", Arg::Time(config.resend_interval));
        warnings.push(text.with("timeout", Arg::Time(setup.workload.timeout)));
    }
    warnings
}
