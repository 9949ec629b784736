//! Integration tests of multi-leader replication.

mod protocol;
