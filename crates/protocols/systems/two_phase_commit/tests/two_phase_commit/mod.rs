//! Integration tests of two-phase commit.

mod protocol;
