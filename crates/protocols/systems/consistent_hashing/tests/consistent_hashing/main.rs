//! Integration tests of consistent hashing. They form one program, so that it is linked only once.

mod fault_cases;
mod random_schedules;
mod rebalancing;
