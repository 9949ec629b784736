//! Deprecated aliases that keep earlier names working.
//!
//! Each submodule holds the old names for the public module of the same name, which re-exports them.

pub mod cluster {
    #[doc(hidden)]
    #[deprecated = "use `StepOutput`"]
    pub type Done<M, T> = crate::cluster::StepOutput<M, T>;
}

pub mod core {
    use crate::core::{Core, LinkEffect};
    use crate::fault::Fault;
    use crate::node::NodeId;
    use crate::time::Nanos;

    #[doc(hidden)]
    #[deprecated = "use `LinkEffect`"]
    pub type Effect = crate::core::LinkEffect;

    impl LinkEffect {
        #[doc(hidden)]
        #[deprecated = "use `applies_to`"]
        pub fn concerns(&self, from: usize, to: usize) -> bool {
            self.applies_to(from, to)
        }
    }

    impl Core {
        #[doc(hidden)]
        #[deprecated = "use `median_latency`"]
        pub fn usual(&self, from: NodeId, to: NodeId) -> Nanos {
            self.median_latency(from, to)
        }

        #[doc(hidden)]
        #[deprecated = "use `cut_effect`"]
        pub fn cut(&self, fault: &Fault) -> Option<LinkEffect> {
            self.cut_effect(fault)
        }

        #[doc(hidden)]
        #[deprecated = "use `write_counts`"]
        pub fn writes(&self, node: NodeId) -> (u64, u64) {
            self.write_counts(node)
        }
    }
}

pub mod declare {
    use crate::declare::{Series, Settings};
    use crate::distribution::Distribution;

    #[doc(hidden)]
    #[deprecated = "use `DefaultDistribution`"]
    pub use crate::declare::DefaultDistribution as Law;

    impl Settings {
        #[doc(hidden)]
        #[deprecated = "use `distribution`"]
        pub fn law(&self, id: &str) -> Distribution {
            self.distribution(id)
        }
    }

    impl Series {
        #[doc(hidden)]
        #[deprecated = "use `in_chart`"]
        #[must_use]
        pub const fn on(self, chart: &'static str) -> Self {
            self.in_chart(chart)
        }
    }
}

pub mod draw {
    #[doc(hidden)]
    #[deprecated = "use `keyed`"]
    #[inline]
    pub const fn word(key: u64, occasion: u64) -> u64 {
        crate::draw::keyed(key, occasion)
    }
}

pub mod history {
    use crate::history::{Function, Operation, Step, Tally};
    use crate::time::Nanos;

    #[doc(hidden)]
    #[deprecated = "use `ObservationKind`"]
    pub use crate::history::ObservationKind as What;

    impl Tally {
        #[doc(hidden)]
        #[deprecated = "use `open_start_times`"]
        pub fn began(&self) -> impl Iterator<Item = Nanos> {
            self.open_start_times()
        }

        #[doc(hidden)]
        #[deprecated = "use `open_count`"]
        pub fn open(&self) -> u64 {
            self.open_count()
        }

        #[doc(hidden)]
        #[deprecated = "use `overdue_start_times`"]
        pub fn late(&self, now: Nanos) -> impl Iterator<Item = Nanos> {
            self.overdue_start_times(now)
        }

        #[doc(hidden)]
        #[deprecated = "use `overdue_count`"]
        pub fn waiting(&self, now: Nanos) -> u64 {
            self.overdue_count(now)
        }

        #[doc(hidden)]
        #[deprecated = "use `last_second`"]
        pub fn recent(&self, now: Nanos) -> (u64, u64) {
            self.last_second(now)
        }
    }

    impl Function {
        #[doc(hidden)]
        #[deprecated = "use `may_write`"]
        pub const fn changes(self) -> bool {
            self.may_write()
        }

        #[doc(hidden)]
        #[deprecated = "use `returns_list`"]
        pub const fn lists(self) -> bool {
            self.returns_list()
        }
    }

    impl Operation {
        #[doc(hidden)]
        #[deprecated = "use `FIRST_BACKGROUND`"]
        pub const ASIDE: u64 = Self::FIRST_BACKGROUND;
    }

    impl Step {
        #[doc(hidden)]
        #[deprecated = "use `decode`"]
        pub fn of(values: &[u64]) -> impl Iterator<Item = Self> {
            Self::decode(values)
        }

        #[doc(hidden)]
        #[deprecated = "use `encode`"]
        pub fn list(steps: &[Self]) -> Vec<u64> {
            Self::encode(steps)
        }

        #[doc(hidden)]
        #[deprecated = "use `encode_reads`"]
        pub fn answer(reads: &[&[u64]]) -> Vec<u64> {
            Self::encode_reads(reads)
        }

        #[doc(hidden)]
        #[deprecated = "use `decode_reads`"]
        pub fn seen(encoded: &[u64]) -> Vec<&[u64]> {
            Self::decode_reads(encoded)
        }
    }
}

pub mod network {
    #[doc(hidden)]
    #[deprecated = "use `LatencyOverride`"]
    pub type Own = crate::network::LatencyOverride;
}

pub mod node {
    use std::sync::Arc;

    use crate::node::{Context, Message, WorkId};
    use crate::time::Nanos;

    #[doc(hidden)]
    #[deprecated = "use `NodeStatus`"]
    pub type Look = crate::node::NodeStatus;

    impl<M: Message, T: Copy, W> Context<'_, M, T, W> {
        #[doc(hidden)]
        #[deprecated = "use `start_work`"]
        pub fn work(&mut self, demand: Nanos, timer: T) -> WorkId {
            self.start_work(demand, timer)
        }

        #[doc(hidden)]
        #[deprecated = "use `incarnation`"]
        pub fn life(&self) -> u32 {
            self.incarnation()
        }

        #[doc(hidden)]
        #[deprecated = "use `store_list`"]
        pub fn keep(&mut self, values: &[u64]) -> u64 {
            self.store_list(values)
        }

        #[doc(hidden)]
        #[deprecated = "use `list`"]
        pub fn kept(&self, handle: u64) -> Arc<[u64]> {
            self.list(handle)
        }
    }
}

pub mod small {
    use crate::small::Map;

    impl<K: Ord + Copy, V> Map<K, V> {
        #[doc(hidden)]
        #[deprecated = "use `get_or_insert_with`"]
        pub fn slot(&mut self, key: K, default: impl FnOnce() -> V) -> &mut V {
            self.get_or_insert_with(key, default)
        }

        #[doc(hidden)]
        #[deprecated = "use `range_from`"]
        pub fn from(&self, key: &K) -> impl Iterator<Item = (&K, &V)> {
            self.range_from(key)
        }
    }
}

pub mod trace {
    use crate::time::Nanos;
    use crate::trace::{Hash, Kind, Record, Ring};

    impl Ring {
        #[doc(hidden)]
        #[deprecated = "use `find_event`"]
        pub fn of(&self, event: u64) -> Option<&Record> {
            self.find_event(event)
        }

        #[doc(hidden)]
        #[deprecated = "use `max_bytes`"]
        pub fn most(&self) -> usize {
            self.max_bytes()
        }
    }

    impl Hash {
        #[doc(hidden)]
        #[deprecated = "use `add_event`"]
        #[inline]
        pub fn event(&mut self, time: Nanos, kind: Kind, node: u32, peer: u32, digest: u64) {
            self.add_event(time, kind, node, peer, digest);
        }

        #[doc(hidden)]
        #[deprecated = "use `add_u64`"]
        pub fn word(&mut self, value: u64) {
            self.add_u64(value);
        }
    }
}

pub mod view {
    use crate::view::StoredData;

    #[doc(hidden)]
    #[deprecated = "use `UnsafeWrites`"]
    pub type Told = crate::view::UnsafeWrites;

    #[doc(hidden)]
    #[deprecated = "use `RingArc`"]
    pub type Arc = crate::view::RingArc;

    #[doc(hidden)]
    #[deprecated = "use `KeyRange`"]
    pub type Range = crate::view::KeyRange;

    #[doc(hidden)]
    #[deprecated = "use `TreeRow`"]
    pub type Branch = crate::view::TreeRow;

    #[doc(hidden)]
    #[deprecated = "use `IntervalStyle`"]
    pub use crate::view::IntervalStyle as Form;

    #[doc(hidden)]
    #[deprecated = "use `TimelineInterval`"]
    pub type Lasting = crate::view::TimelineInterval;

    #[doc(hidden)]
    #[deprecated = "use `Partitioning`"]
    pub type Split = crate::view::Partitioning;

    #[doc(hidden)]
    #[deprecated = "use `ServerShare`"]
    pub type Share = crate::view::ServerShare;

    #[doc(hidden)]
    #[deprecated = "use `KeyMovement`"]
    pub type Moved = crate::view::KeyMovement;

    #[doc(hidden)]
    #[deprecated = "use `KeyLocation`"]
    pub type Whereabouts = crate::view::KeyLocation;

    #[doc(hidden)]
    #[deprecated = "use `StoredData`"]
    pub type Data = crate::view::StoredData;

    impl StoredData {
        #[doc(hidden)]
        #[deprecated = "use `from_writes`"]
        pub fn of_writes(writes: Vec<(u64, u64)>) -> Self {
            Self::from_writes(writes)
        }
    }
}

pub mod watch {
    #[doc(hidden)]
    #[deprecated = "use `Violation`"]
    pub type Breach = crate::watch::Violation;
}
