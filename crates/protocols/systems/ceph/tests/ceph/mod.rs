//! Integration tests of Ceph.

mod fault_cases;
mod narration;
mod stories;
