//! Integration tests of chain replication.

mod fault_cases;
mod protocol;
