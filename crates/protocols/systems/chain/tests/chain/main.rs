//! Integration tests of chain replication. They form one program, so that it is linked only once.

mod fault_cases;
