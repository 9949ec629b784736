//! Integration tests of Redis Cluster. They form one program, so that it is linked only once.

mod fault_cases;
mod figures;
mod stories;
