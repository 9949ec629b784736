//! Integration tests of ring election.

mod fault_cases;
mod protocol;
mod stories;
