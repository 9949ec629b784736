//! Integration tests of single-leader replication.

mod fault_cases;
mod primary_backup;
mod protocol;
