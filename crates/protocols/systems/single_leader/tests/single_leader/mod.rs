//! Integration tests of single-leader replication.

mod fault_cases;
mod lag_limit;
mod narration;
mod primary_backup;
mod protocol;
