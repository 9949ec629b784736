//! Enums for the string ids in frames, reports and documents.
//!
//! Serialized data names things with strings such as `"partition"`. Rust code should match on enums instead,
//! and [`StringId`] converts between the two. Each string is declared once, next to its variant.

pub use netsplit_sim::declare::{Aspect, Layout, Role, Shape};
pub use netsplit_sim::trace::Kind as EventKind;
pub use netsplit_sim::view::{Body, Dot, IntervalStyle, Mark};

/// An enum whose variants appear as fixed strings in serialized data.
pub trait StringId: Copy {
    /// The string for this variant.
    fn id(self) -> &'static str;

    /// The variant for this string, if there is one.
    fn from_id(id: &str) -> Option<Self>;
}

/// Implements [`StringId`] for an existing enum. A variant with a field also lists the value that `from_id`
/// gives that field, as in `Joining(0) = "joining"`.
macro_rules! impl_string_id {
    ($name:ty { $($variant:ident $(($field:expr))? = $id:literal),* $(,)? }) => {
        impl $crate::catalog::ids::StringId for $name {
            fn id(self) -> &'static str {
                match self {
                    $(Self::$variant { .. } => $id,)*
                }
            }

            fn from_id(id: &str) -> Option<Self> {
                match id {
                    $($id => Some(Self::$variant $(($field))?),)*
                    _ => None,
                }
            }
        }
    };
}

/// Declares a public enum and implements [`StringId`] for it.
macro_rules! string_id_enum {
    ($(#[$attribute:meta])* $name:ident { $($(#[$doc:meta])* $variant:ident = $id:literal),* $(,)? }) => {
        $(#[$attribute])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name {
            $($(#[$doc])* $variant,)*
        }

        $crate::catalog::ids::impl_string_id!($name { $($variant = $id),* });
    };
}

pub(crate) use {impl_string_id, string_id_enum};

string_id_enum! {
    /// A kind of fault, without its target and parameters.
    #[non_exhaustive]
    FaultType {
        /// A process or its machine stops.
        Crash = "crash",
        /// A stopped node starts again.
        Restart = "restart",
        /// A process freezes and keeps its memory.
        Pause = "pause",
        /// A node's work takes longer.
        Slow = "slow",
        /// A disk loses all its data.
        DiskLost = "disk_lost",
        /// A disk stops completing syncs.
        DiskStalled = "disk_stalled",
        /// A disk has no space left.
        DiskFull = "disk_full",
        /// A disk loses the writes that were not synced.
        UnsyncedLost = "unsynced_lost",
        /// A clock is off by a fixed amount.
        ClockOffset = "clock_offset",
        /// A clock runs too fast or too slowly.
        ClockDrift = "clock_drift",
        /// A clock jumps forward or backward.
        ClockJump = "clock_jump",
        /// The network splits into groups that cannot reach each other.
        Partition = "partition",
        /// A link is cut in one direction.
        OneWay = "one_way",
        /// A link is cut in both directions.
        Cut = "cut",
        /// A link goes down and up periodically.
        Flap = "flap",
        /// A link drops some messages.
        Loss = "loss",
        /// A link delivers some messages twice.
        Duplicate = "duplicate",
        /// A link delivers some messages out of order.
        Reorder = "reorder",
        /// A link has additional latency.
        Latency = "latency",
        /// A link has limited bandwidth.
        Bandwidth = "bandwidth",
        /// Clients send more requests than usual.
        TrafficSpike = "traffic_spike",
        /// One key receives a large share of the requests.
        HotKey = "hot_key",
        /// One particular message is dropped.
        DropMessage = "drop_message",
        /// One particular message is delayed.
        DelayMessage = "delay_message",
        /// One particular message is delivered twice.
        DuplicateMessage = "duplicate_message",
        /// A server runs as two copies with one identity.
        Byzantine = "byzantine",
    }
}

// The simulator's enums. Their ids appear in serialized data, so they cannot change, even where they differ
// from the variant's name.
impl_string_id!(Aspect { Consistency = "consistency", Durability = "durability", Liveness = "liveness" });
impl_string_id!(Body { Ring = "ring", Client = "client", Balancer = "balancer", Backend = "backend" });
impl_string_id!(Dot { Full = "", Faint = "faint", Fresh = "fresh", Ring = "ring" });
impl_string_id!(IntervalStyle { Lease = "lease", Lock = "lock", Wait = "wait" });
impl_string_id!(Layout { Tiers = "tiers", Ring = "ring", Circle = "circle", Graph = "graph" });

impl_string_id!(EventKind {
    Start = "start",
    Arrive = "arrive",
    Served = "served",
    Timer = "timer",
    Synced = "synced",
    Broken = "broken",
    Schedule = "fault",
    Lost = "lost",
});

impl_string_id!(Mark {
    None = "none",
    Leader = "leader",
    LeaderInDoubt = "leader_in_doubt",
    Candidate = "candidate",
    Joining(0) = "joining",
});

impl_string_id!(Role {
    Append = "append",
    VoteRequest = "vote_request",
    Vote = "vote",
    Client = "client",
    Data = "data",
    Gossip = "gossip",
});

impl_string_id!(Shape {
    Square = "square",
    HollowSquare = "hollow_square",
    TickSquare = "tick_square",
    Diamond = "diamond",
    Triangle = "triangle",
    HollowTriangle = "hollow_triangle",
    Circle = "circle",
    HollowCircle = "hollow_circle",
    Pill = "pill",
    Hexagon = "hexagon",
});
