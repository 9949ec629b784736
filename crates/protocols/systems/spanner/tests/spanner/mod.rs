//! Integration tests of Spanner.

mod fault_cases;
mod stories;
