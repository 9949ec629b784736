//! Integration tests of etcd.

mod fault_cases;
mod figures;
mod harness;
mod random_schedules;
mod stories;
mod timing;
