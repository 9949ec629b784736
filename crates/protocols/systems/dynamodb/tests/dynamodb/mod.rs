//! Integration tests of DynamoDB.

mod fault_cases;
mod protocol;
mod stories;
