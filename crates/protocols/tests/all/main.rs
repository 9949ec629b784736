//! The integration tests of all systems. They form one program, so that the systems are linked only once.
//!
//! Each system keeps its tests in its own folder, and this file includes them as a module named after the system.
//! `cargo xtask test kafka` runs that module and the system's unit tests.
//!
//! The first five modules cover all systems, or the parts that they share.

mod common_causes;
mod operations;
mod raft_groups;
mod soak;
mod space_time;

#[path = "../../systems/anti_entropy/tests/anti_entropy/mod.rs"]
mod anti_entropy;
#[path = "../../systems/bitcoin/tests/bitcoin/mod.rs"]
mod bitcoin;
#[path = "../../systems/broadcast/tests/broadcast/mod.rs"]
mod broadcast;
#[path = "../../systems/bully/tests/bully/mod.rs"]
mod bully;
#[path = "../../systems/cache_servers/tests/cache_servers/mod.rs"]
mod cache_servers;
#[path = "../../systems/cassandra/tests/cassandra/mod.rs"]
mod cassandra;
#[path = "../../systems/ceph/tests/ceph/mod.rs"]
mod ceph;
#[path = "../../systems/chain/tests/chain/mod.rs"]
mod chain;
#[path = "../../systems/chord/tests/chord/mod.rs"]
mod chord;
#[path = "../../systems/consistent_hashing/tests/consistent_hashing/mod.rs"]
mod consistent_hashing;
#[path = "../../systems/crdt/tests/crdt/mod.rs"]
mod crdt;
#[path = "../../systems/design/tests/design/mod.rs"]
mod design;
#[path = "../../systems/dns/tests/dns/mod.rs"]
mod dns;
#[path = "../../systems/docker/tests/docker/mod.rs"]
mod docker;
#[path = "../../systems/dynamo/tests/dynamo/mod.rs"]
mod dynamo;
#[path = "../../systems/dynamodb/tests/dynamodb/mod.rs"]
mod dynamodb;
#[path = "../../systems/epidemics/tests/epidemics/mod.rs"]
mod epidemics;
#[path = "../../systems/etcd/tests/etcd/mod.rs"]
mod etcd;
#[path = "../../systems/flink/tests/flink/mod.rs"]
mod flink;
#[path = "../../systems/hdfs/tests/hdfs/mod.rs"]
mod hdfs;
#[path = "../../systems/isolation/tests/isolation/mod.rs"]
mod isolation;
#[path = "../../systems/kafka/tests/kafka/mod.rs"]
mod kafka;
#[path = "../../systems/kubernetes/tests/kubernetes/mod.rs"]
mod kubernetes;
#[path = "../../systems/leases/tests/leases/mod.rs"]
mod leases;
#[path = "../../systems/load_balancing/tests/load_balancing/mod.rs"]
mod load_balancing;
#[path = "../../systems/logical_time/tests/logical_time/mod.rs"]
mod logical_time;
#[path = "../../systems/maelstrom/tests/maelstrom/mod.rs"]
mod maelstrom;
#[path = "../../systems/membership/tests/membership/mod.rs"]
mod membership;
#[path = "../../systems/mongodb/tests/mongodb/mod.rs"]
mod mongodb;
#[path = "../../systems/multi_leader/tests/multi_leader/mod.rs"]
mod multi_leader;
#[path = "../../systems/multi_paxos/tests/multi_paxos/mod.rs"]
mod multi_paxos;
#[path = "../../systems/paxos/tests/paxos/mod.rs"]
mod paxos;
#[path = "../../systems/pbft/tests/pbft/mod.rs"]
mod pbft;
#[path = "../../systems/ping/tests/ping/mod.rs"]
mod ping;
#[path = "../../systems/prometheus/tests/prometheus/mod.rs"]
mod prometheus;
#[path = "../../systems/quorum_registers/tests/quorum_registers/mod.rs"]
mod quorum_registers;
#[path = "../../systems/rabbitmq/tests/rabbitmq/mod.rs"]
mod rabbitmq;
#[path = "../../systems/raft/tests/raft/mod.rs"]
mod raft;
#[path = "../../systems/redis_cluster/tests/redis_cluster/mod.rs"]
mod redis_cluster;
#[path = "../../systems/ring/tests/ring/mod.rs"]
mod ring;
#[path = "../../systems/search/tests/search/mod.rs"]
mod search;
#[path = "../../systems/single_leader/tests/single_leader/mod.rs"]
mod single_leader;
#[path = "../../systems/snapshots/tests/snapshots/mod.rs"]
mod snapshots;
#[path = "../../systems/spanner/tests/spanner/mod.rs"]
mod spanner;
#[path = "../../systems/spark/tests/spark/mod.rs"]
mod spark;
#[path = "../../systems/two_generals/tests/two_generals/mod.rs"]
mod two_generals;
#[path = "../../systems/two_phase_commit/tests/two_phase_commit/mod.rs"]
mod two_phase_commit;
#[path = "../../systems/zookeeper/tests/zookeeper/mod.rs"]
mod zookeeper;
