//! Integration tests of the bully algorithm.

mod fault_cases;
mod protocol;
mod stories;
