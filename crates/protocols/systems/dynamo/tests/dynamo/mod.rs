//! Integration tests of Dynamo.

mod fault_cases;
mod narration;
mod stories;
mod versions;
