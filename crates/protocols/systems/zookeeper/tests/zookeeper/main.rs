//! Integration tests of ZooKeeper. They form one program, so that it is linked only once.

mod ensemble;
mod fault_cases;
mod harness;
mod random_schedules;
mod sessions;
mod stories;
mod timing;
