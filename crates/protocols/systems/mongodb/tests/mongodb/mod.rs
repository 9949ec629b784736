//! Integration tests of MongoDB.

mod fault_cases;
mod figures;
mod random_schedules;
mod stories;
