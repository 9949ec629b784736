//! The figures that were measured on real products. Each system declares and tests its own.

#[path = "../../../../protocols/systems/etcd/tests/etcd/figures.rs"]
mod etcd;
#[path = "../../../../protocols/systems/load_balancing/tests/load_balancing/figures.rs"]
mod load_balancing;
#[path = "../../../../protocols/systems/mongodb/tests/mongodb/figures.rs"]
mod mongodb;
#[path = "../../../../protocols/systems/redis_cluster/tests/redis_cluster/figures.rs"]
mod redis_cluster;

use netsplit_testkit::Figure;

/// All figures, in the order of `docs/fidelity.md`.
pub const FIGURES: [&[Figure]; 4] =
    [etcd::FIGURES, redis_cluster::FIGURES, mongodb::FIGURES, load_balancing::FIGURES];
