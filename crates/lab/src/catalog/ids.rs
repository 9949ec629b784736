//! Enums for the string ids in frames, reports and documents.
//!
//! Serialized data names things with strings such as `"partition"`. Rust code should match on enums instead,
//! and [`StringId`] converts between the two. Each string is declared once, next to its variant.

pub use netsplit_sim::declare::{Aspect, Condition, Layout, Role, Shape};
pub use netsplit_sim::fault::FaultType;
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
    ConnectionLost = "broken",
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
