//! Integration tests of quorum registers.

mod fault_cases;
mod protocol;
mod stories;
