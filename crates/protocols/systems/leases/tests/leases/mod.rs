//! Integration tests of leases and fencing.

mod protocol;
mod stories;
