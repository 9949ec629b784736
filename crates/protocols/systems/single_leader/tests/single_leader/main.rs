//! Integration tests of single-leader replication. They form one program, so that it is linked only once.

mod fault_cases;
mod primary_backup;
