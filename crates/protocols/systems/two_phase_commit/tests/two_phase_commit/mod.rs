//! Integration tests of two-phase commit.

mod explanations;
mod protocol;
