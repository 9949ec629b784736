//! Integration tests of Dynamo.

mod fault_cases;
mod stories;
mod versions;
