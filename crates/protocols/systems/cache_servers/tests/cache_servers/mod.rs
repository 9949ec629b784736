//! Integration tests of the cache servers.

mod fault_cases;
mod protocol;
mod stories;
