//! Deprecated names of modules and of the items in them. Each module here is re-exported from its former
//! location.

pub mod root {
    #[deprecated = "use `stability`"]
    #[doc(hidden)]
    pub mod calm {

        pub use crate::stability::*;

        #[deprecated = "use `StabilityTracker`"]
        #[doc(hidden)]
        pub type Calm = crate::stability::StabilityTracker;
    }

    #[deprecated = "use `node_roles`"]
    #[doc(hidden)]
    pub mod declared {

        pub use crate::node_roles::*;
    }

    #[deprecated = "use `placement`"]
    #[doc(hidden)]
    pub mod placing {

        pub use crate::placement::*;

        #[deprecated = "use `Strategy`"]
        #[doc(hidden)]
        pub use crate::placement::Strategy as Way;

        #[deprecated = "use `Placement`"]
        #[doc(hidden)]
        pub type Placing = crate::placement::Placement;

        #[deprecated = "use `modulo_moved_fraction`"]
        #[doc(hidden)]
        pub fn modulo_moves(from: usize, to: usize) -> f64 {
            crate::placement::modulo_moved_fraction(from, to)
        }
    }

    #[deprecated = "use `shard_map`"]
    #[doc(hidden)]
    pub mod split {

        pub use crate::shard_map::*;

        #[deprecated = "use `slot_start`"]
        #[doc(hidden)]
        pub fn place(slot: usize, slots: usize) -> u32 {
            crate::shard_map::slot_start(slot, slots)
        }
    }

    #[deprecated = "use `common_params`"]
    #[doc(hidden)]
    pub mod switches {
        use netsplit_sim::distribution::Distribution;
        use netsplit_sim::time::Nanos;

        pub use crate::common_params::*;
        use crate::declare::Parameter;

        #[deprecated = "use `SERVICE_TIME`"]
        #[doc(hidden)]
        pub const WORK: Parameter<Nanos> = crate::common_params::SERVICE_TIME;

        #[deprecated = "use `SYNC_TIME`"]
        #[doc(hidden)]
        pub const DISK: Parameter<Distribution> = crate::common_params::SYNC_TIME;
    }

    #[deprecated = "use `names`"]
    #[doc(hidden)]
    pub mod words {

        pub use crate::names::*;

        #[deprecated = "use `pack`"]
        #[doc(hidden)]
        pub fn name(text: &str) -> Option<u64> {
            crate::names::pack(text)
        }

        #[deprecated = "use `parse_key`"]
        #[doc(hidden)]
        pub fn keyed(text: &str) -> u64 {
            crate::names::parse_key(text)
        }

        #[deprecated = "use `format_key`"]
        #[doc(hidden)]
        pub fn key(key: u64) -> String {
            crate::names::format_key(key)
        }

        #[deprecated = "use `format_value`"]
        #[doc(hidden)]
        pub fn value(value: u64) -> String {
            crate::names::format_value(value)
        }
    }
}

pub mod client {
    use netsplit_sim::history::Function;

    #[deprecated = "use `UNIQUE_ELEMENT`"]
    #[doc(hidden)]
    pub const OWN: u64 = crate::client::UNIQUE_ELEMENT;

    #[deprecated = "use `NearestServers`"]
    #[doc(hidden)]
    pub type Near = crate::client::NearestServers;

    #[deprecated = "use `is_manual`"]
    #[doc(hidden)]
    pub fn is_by_hand(number: u64) -> bool {
        crate::client::is_manual(number)
    }

    #[deprecated = "use `function_code`"]
    #[doc(hidden)]
    pub fn function_word(function: Function) -> u64 {
        crate::client::function_code(function)
    }
}

pub mod client_lock {

    #[deprecated = "use `LockState`"]
    #[doc(hidden)]
    pub use crate::client::lock::LockState as Hold;
}

pub mod corpus {

    #[deprecated = "use `document_words`"]
    #[doc(hidden)]
    pub fn text(document: u32) -> Vec<u8> {
        crate::corpus::document_words(document)
    }

    #[deprecated = "use `query_words`"]
    #[doc(hidden)]
    pub fn wanted(query: u64) -> Vec<u8> {
        crate::corpus::query_words(query)
    }
}

pub mod declare {
    use netsplit_sim::declare::{DefaultDistribution, MessageKind, Role, Shape};
    use netsplit_sim::distribution::Distribution;
    use netsplit_sim::time::Nanos;

    use crate::declare::Parameter;

    #[deprecated = "use `Unsigned`"]
    #[doc(hidden)]
    pub use crate::declare::Unsigned as Whole;

    #[deprecated = "use `duration`"]
    #[doc(hidden)]
    pub const fn span(default: Nanos, min: Nanos, max: Nanos) -> Parameter<Nanos> {
        crate::declare::duration(default, min, max)
    }

    #[deprecated = "use `distribution`"]
    #[doc(hidden)]
    pub const fn law(default: DefaultDistribution, max: Nanos) -> Parameter<Distribution> {
        crate::declare::distribution(default, max)
    }

    #[deprecated = "use `message_kind`"]
    #[doc(hidden)]
    pub const fn looks(name: &'static str, role: Role, shape: Shape) -> MessageKind {
        crate::declare::message_kind(name, role, shape)
    }

    #[deprecated = "use `kind_count`"]
    #[doc(hidden)]
    pub const fn rows(tables: &[&[MessageKind]]) -> usize {
        crate::declare::kind_count(tables)
    }

    #[deprecated = "use `concat_kinds`"]
    #[doc(hidden)]
    pub const fn joined<const N: usize>(tables: &[&[MessageKind]]) -> [MessageKind; N] {
        crate::declare::concat_kinds(tables)
    }

    #[deprecated = "use `kind_offsets`"]
    #[doc(hidden)]
    pub const fn firsts<const N: usize>(tables: &[&[MessageKind]]) -> [u8; N] {
        crate::declare::kind_offsets(tables)
    }

    #[deprecated = "use `concat`"]
    #[doc(hidden)]
    pub const fn chained<T: Copy, const N: usize>(tables: &[&[T]]) -> [T; N] {
        crate::declare::concat(tables)
    }
}

pub mod elections {
    use netsplit_sim::declare::Promise;

    #[deprecated = "use `synchronous_promises`"]
    #[doc(hidden)]
    pub const fn synchronous(sentence: &'static str) -> [Promise; 2] {
        crate::elections::synchronous_promises(sentence)
    }
}

pub mod hashing {

    #[deprecated = "use `ring_position`"]
    #[doc(hidden)]
    pub fn place(text: &str) -> u64 {
        crate::hashing::ring_position(text)
    }
}

pub mod host {

    #[deprecated = "use `AsServer`"]
    #[doc(hidden)]
    pub use crate::host::AsServer as Holds;

    #[deprecated = "use `FIRST_SERVER_KIND`"]
    #[doc(hidden)]
    pub const SERVER_KINDS: u8 = crate::host::FIRST_SERVER_KIND;
}

pub mod keyhash {

    #[deprecated = "use `md5_position`"]
    #[doc(hidden)]
    pub fn md5_place(key: &[u8]) -> u64 {
        crate::keyhash::md5_position(key)
    }
}

pub mod merkle {
    use netsplit_sim::view::TreeRow;

    use crate::merkle::{LEAVES, RingRange};

    #[deprecated = "use `RingRange`"]
    #[doc(hidden)]
    pub type Span = crate::merkle::RingRange;

    #[deprecated = "use `contains`"]
    #[doc(hidden)]
    pub fn within(range: &RingRange, position: u64) -> bool {
        crate::merkle::contains(range, position)
    }

    #[deprecated = "use `leaf_index`"]
    #[doc(hidden)]
    pub fn leaf(range: &RingRange, position: u64) -> usize {
        crate::merkle::leaf_index(range, position)
    }

    #[deprecated = "use `leaf_range`"]
    #[doc(hidden)]
    pub fn part(range: &RingRange, leaf: usize) -> RingRange {
        crate::merkle::leaf_range(range, leaf)
    }

    #[deprecated = "use `diff_trees`"]
    #[doc(hidden)]
    pub fn branch(range: RingRange, depth: u8, trees: [&[u64]; 2], rows: &mut Vec<TreeRow>) {
        crate::merkle::diff_trees(range, depth, trees, rows)
    }

    #[deprecated = "use `node_hash`"]
    #[doc(hidden)]
    pub fn node(tree: &[u64; LEAVES], level: u8, index: u8) -> u64 {
        crate::merkle::node_hash(tree, level, index)
    }
}

pub mod operations {
    use netsplit_sim::history::Function;

    use crate::operations::Object;

    #[deprecated = "use `ReplicatedType`"]
    #[doc(hidden)]
    pub use crate::operations::ReplicatedType as Shared;

    #[deprecated = "use `object_for`"]
    #[doc(hidden)]
    pub fn of(objects: &'static [Object], function: Function) -> Option<&'static Object> {
        crate::operations::object_for(objects, function)
    }
}

pub mod paxos {

    #[deprecated = "use `Replica`"]
    #[doc(hidden)]
    pub type Core = crate::paxos::Replica;

    #[deprecated = "use `ChosenValues`"]
    #[doc(hidden)]
    pub type Chosen = crate::paxos::ChosenValues;

    #[deprecated = "use `PlantedBug`"]
    #[doc(hidden)]
    pub use crate::paxos::PlantedBug as Mistake;

    #[deprecated = "use `paxos::views`"]
    #[doc(hidden)]
    pub mod show {
        use netsplit_sim::view::Item;

        pub use crate::paxos::views::*;
        use crate::paxos::{Replica, Value};

        #[deprecated = "use `refused_writes_fact`"]
        #[doc(hidden)]
        pub fn refused(count: usize) -> Option<Item> {
            crate::paxos::views::refused_writes_fact(count)
        }

        #[deprecated = "use `slot_value`"]
        #[doc(hidden)]
        pub fn in_slot(replica: &Replica, slot: u64) -> Option<(u64, Value)> {
            crate::paxos::views::slot_value(replica, slot)
        }
    }
}

pub mod raft {

    #[deprecated = "use `PlantedBug`"]
    #[doc(hidden)]
    pub use crate::raft::PlantedBug as Broken;

    #[deprecated = "use `RaftConfig`"]
    #[doc(hidden)]
    pub type Rules = crate::raft::RaftConfig;

    #[deprecated = "use `LastLeader`"]
    #[doc(hidden)]
    pub type Led = crate::raft::LastLeader;

    #[deprecated = "use `Roster`"]
    #[doc(hidden)]
    pub use crate::raft::Roster as Seats;

    #[deprecated = "use `TICKET_GROUP_SHIFT`"]
    #[doc(hidden)]
    pub const GROUP: u32 = crate::raft::TICKET_GROUP_SHIFT;

    #[deprecated = "use `raft::views`"]
    #[doc(hidden)]
    pub mod show {
        use netsplit_sim::node::{NodeId, NodeStatus};
        use netsplit_sim::view::{ClusterView, Detail, NodeView};

        pub use crate::raft::views::*;
        use crate::raft::{Entry, Members, Replica};

        #[deprecated = "use `ClusterMetrics`"]
        #[doc(hidden)]
        pub type Measured = crate::raft::views::ClusterMetrics;

        #[deprecated = "use `node_name`"]
        #[doc(hidden)]
        pub fn name(node: NodeId) -> String {
            crate::raft::views::node_name(node)
        }

        #[deprecated = "use `format_members`"]
        #[doc(hidden)]
        pub fn members(members: &Members) -> String {
            crate::raft::views::format_members(members)
        }

        #[deprecated = "use `visible_entries`"]
        #[doc(hidden)]
        pub fn shown(replica: &Replica) -> impl Iterator<Item = (u64, &Entry)> {
            crate::raft::views::visible_entries(replica)
        }

        #[deprecated = "use `node_view`"]
        #[doc(hidden)]
        pub fn node(replica: &Replica, look: &NodeStatus, detail: Detail) -> NodeView {
            crate::raft::views::node_view(replica, look, detail)
        }

        #[deprecated = "use `add_follower_table`"]
        #[doc(hidden)]
        pub fn followers(replica: &Replica, view: &mut NodeView) {
            crate::raft::views::add_follower_table(replica, view)
        }

        #[deprecated = "use `cluster_view`"]
        #[doc(hidden)]
        pub fn cluster(replicas: &[(usize, &Replica)], up: &[bool]) -> (ClusterView, ClusterMetrics) {
            crate::raft::views::cluster_view(replicas, up)
        }
    }
}
