//! Integration tests of the bully algorithm. They form one program, so that it is linked only once.

mod fault_cases;
mod protocol;
mod stories;
