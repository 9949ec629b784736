//! Integration tests of consistent hashing.

mod fault_cases;
mod random_schedules;
mod rebalancing;
