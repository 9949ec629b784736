//! Integration tests of Cassandra.

mod fault_cases;
mod narration;
mod protocol;
mod stories;
