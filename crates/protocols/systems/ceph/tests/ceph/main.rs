//! Integration tests of Ceph. They form one program, so that it is linked only once.

mod fault_cases;
mod stories;
