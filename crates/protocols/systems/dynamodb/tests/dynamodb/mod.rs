//! Integration tests of DynamoDB.

mod fault_cases;
mod stories;
