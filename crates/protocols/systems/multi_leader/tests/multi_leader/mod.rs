//! Integration tests of multi-leader replication.

mod narration;
mod protocol;
