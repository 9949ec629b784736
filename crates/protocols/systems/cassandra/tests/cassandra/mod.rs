//! Integration tests of Cassandra.

mod fault_cases;
mod stories;
