//! Integration tests of ZooKeeper.

mod ensemble;
mod explanations;
mod fault_cases;
mod harness;
mod random_schedules;
mod sessions;
mod stories;
mod timing;
