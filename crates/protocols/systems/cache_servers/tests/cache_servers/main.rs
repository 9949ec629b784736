//! Integration tests of the cache servers. They form one program, so that it is linked only once.

mod fault_cases;
mod stories;
