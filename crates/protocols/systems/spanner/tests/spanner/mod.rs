//! Integration tests of Spanner.

mod fault_cases;
mod protocol;
mod stories;
