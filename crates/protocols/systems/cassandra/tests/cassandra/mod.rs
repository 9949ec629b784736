//! Integration tests of Cassandra.

mod fault_cases;
mod protocol;
mod stories;
