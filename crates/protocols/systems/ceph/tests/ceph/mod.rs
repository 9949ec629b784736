//! Integration tests of Ceph.

mod fault_cases;
mod stories;
