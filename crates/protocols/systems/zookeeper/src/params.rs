//! ZooKeeper's parameters, and the guarantees that depend on them.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE};
use netsplit_parts::{choices, parameters};

parameters! {
    /// Settings of a server, and of the clients that contend for a lock.
    pub(crate) struct Config {
        /// tickTime.
        tick: Nanos = duration(2 * SECOND, 10 * MILLISECOND, 60 * SECOND),
        /// initLimit: the ticks that followers have to synchronize with a new leader.
        init_limit: u64 = count(10, 1, 1000),
        /// syncLimit: the ticks of silence after which a leader and a follower disconnect.
        sync_limit: u64 = count(5, 1, 1000),
        reads: Reads = Reads::OPTION,
        /// commitLogCount: how many committed transactions are kept for lagging followers.
        kept: u64 = count(500, 1, 100_000),
        contenders: u64 = count(0, 0, 100).in_group("sessions"),
        recipe: Recipe = Recipe::OPTION.in_group("sessions"),
        hold: Nanos = duration(2 * SECOND, 0, 3600 * SECOND).in_group("sessions"),
        /// The session timeout that clients ask for.
        session: Nanos = duration(10 * SECOND, 10 * MILLISECOND, 3600 * SECOND).in_group("sessions"),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

impl Config {
    /// The session timeout, as negotiated.
    pub(super) fn session_timeout(&self) -> Nanos {
        self.session.clamp(2 * self.tick, 20 * self.tick)
    }
}

choices! {
    /// How reads of the workload are served.
    pub(crate) enum Reads {
        /// From the server's local state.
        Local = "local",
        /// After a `sync`.
        Sync = "sync",
        /// After a no-op write, which orders the read among the writes.
        Write = "write",
    }
}

choices! {
    /// Which znode a waiting contender watches.
    pub(crate) enum Recipe {
        /// Its immediate predecessor.
        Predecessor = "predecessor",
        /// The holder's, so a release wakes every contender.
        Holder = "holder",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// The correct protocol.
        Nothing = "none",
        /// A new leader does not synchronize its followers' histories with its own.
        SkipsSynchronization = "no_synchronisation",
        /// Epochs are ignored, both in votes and when a leader proposes a new one.
        IgnoresEpochs = "no_epoch_check",
        /// Servers acknowledge writes before they are on disk.
        AckBeforeSync = "ack_before_sync",
        /// A server accepts clients that have seen a later zxid than it has.
        IgnoresLastZxidSeen = "no_zxid_check",
        /// Compare-and-set writes with version -1, which matches any version.
        IgnoresVersion = "no_version",
        /// Watch events wait for the next tick.
        DelaysWatchEvents = "late_watches",
    }
}

/// Returns the guarantees. A planted bug does not change them.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let (promised, sentence) = match Config::of(settings).reads {
        Reads::Write => (true, "linearizable-written"),
        Reads::Sync => (false, "linearizable-synced"),
        Reads::Local => (false, ""),
    };
    vec![
        Promise { promised, sentence, ..LINEARIZABLE },
        Promise::new("linearizable_writes", Aspect::Consistency, &[Condition::NoDiskLost]),
        Promise::new("sequential", Aspect::Consistency, &[Condition::NoDiskLost]),
        Promise::not_promised("one_holder", Aspect::Consistency),
        DURABLE,
        Promise { assuming: &[Condition::MajorityConnected, Condition::DelaysBelowTick], ..LIVE },
    ]
}
