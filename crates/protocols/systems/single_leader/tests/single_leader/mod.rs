//! Integration tests of single-leader replication.

mod fault_cases;
mod narration;
mod primary_backup;
mod protocol;
