//! Integration tests of etcd.

mod explanations;
mod failover;
mod fault_cases;
mod figures;
mod harness;
mod random_schedules;
mod stories;
mod timing;
