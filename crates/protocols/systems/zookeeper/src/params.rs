//! ZooKeeper's switches, and what is promised under them.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE};
use netsplit_parts::{choices, parameters};

parameters! {
    /// Settings of a server, and of the clients that contend for a lock.
    pub struct Config {
        /// tickTime (ns).
        tick: Nanos = duration(2 * SECOND, 10 * MILLISECOND, 60 * SECOND),
        /// initLimit: ticks within which a leader and its followers come into sync.
        init_limit: u64 = count(10, 1, 1000),
        /// syncLimit: ticks without a word after which either gives the other up.
        sync_limit: u64 = count(5, 1, 1000),
        reads: Reads = Reads::OPTION,
        /// commitLogCount: committed transactions kept, out of which a follower that lags is sent what it lacks.
        kept: u64 = count(500, 1, 100_000),
        contenders: u64 = count(0, 0, 100).in_group("sessions"),
        recipe: Recipe = Recipe::OPTION.in_group("sessions"),
        hold: Nanos = duration(2 * SECOND, 0, 3600 * SECOND).in_group("sessions"),
        /// The session timeout that clients ask for (ns).
        session: Nanos = duration(10 * SECOND, 10 * MILLISECOND, 3600 * SECOND).in_group("sessions"),
        sync: Distribution = SYNC_TIME,
        service: Nanos = SERVICE_TIME,
        broken: Broken = Broken::OPTION.in_group("broken"),
    }
}

impl Config {
    /// The session timeout, as negotiated (ns).
    pub(super) fn timeout(&self) -> Nanos {
        self.session.clamp(2 * self.tick, 20 * self.tick)
    }
}

choices! {
    /// How reads of the workload are served.
    pub enum Reads {
        /// From the server's own state.
        Local = "local",
        /// After a `sync`.
        Sync = "sync",
        /// After a write of nothing, which takes its place in the order.
        Write = "write",
    }
}

choices! {
    /// Whom those watch who wait for the lock.
    pub enum Recipe {
        /// The one just before.
        Predecessor = "predecessor",
        /// The holder: all wake up when it goes.
        Holder = "holder",
    }
}

choices! {
    /// Deliberate mistakes.
    pub enum Broken {
        /// None.
        Nothing = "none",
        /// A new leader does not bring its followers' histories in line with its own.
        Synchronisation = "no_synchronisation",
        /// Epochs are not compared: neither in votes nor when a leader proposes one.
        Epochs = "no_epoch_check",
        /// Effects do not wait for the disk.
        Sync = "ack_before_sync",
        /// A server takes any client, whatever that has seen.
        Seen = "no_zxid_check",
        /// Whoever compares sets the data whatever its version is by then (the API's version -1).
        Version = "no_version",
        /// Watch events wait for the next tick.
        Watches = "late_watches",
    }
}

/// A broken variant claims what the correct one does.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let (promised, sentence) = match Config::of(settings).reads {
        Reads::Write => (true, "linearizable-written"),
        Reads::Sync => (false, "linearizable-synced"),
        Reads::Local => (false, ""),
    };
    vec![
        Promise { promised, sentence, ..LINEARIZABLE },
        Promise {
            id: "linearizable_writes",
            aspect: Aspect::Consistency,
            promised: true,
            assuming: &[Condition::NoDiskLost],
            sentence: "",
        },
        Promise {
            id: "sequential",
            aspect: Aspect::Consistency,
            promised: true,
            assuming: &[Condition::NoDiskLost],
            sentence: "",
        },
        Promise {
            id: "one_holder",
            aspect: Aspect::Consistency,
            promised: false,
            assuming: &[],
            sentence: "",
        },
        DURABLE,
        Promise { assuming: &[Condition::MajorityConnected, Condition::QuickBesideTick], ..LIVE },
    ]
}
