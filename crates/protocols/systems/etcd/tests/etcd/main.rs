//! Integration tests of etcd. They form one program, so that it is linked only once.

mod fault_cases;
mod figures;
mod harness;
mod random_schedules;
mod stories;
mod timing;
