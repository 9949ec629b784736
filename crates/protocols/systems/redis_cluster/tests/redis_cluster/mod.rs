//! Integration tests of Redis Cluster.

mod fault_cases;
mod figures;
mod stories;
