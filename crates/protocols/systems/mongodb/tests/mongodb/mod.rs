//! Integration tests of MongoDB.

mod fault_cases;
mod figures;
mod protocol;
mod random_schedules;
mod sharded;
mod stories;
