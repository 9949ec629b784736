//! Integration tests of Kafka.

mod fault_cases;
mod protocol;
mod scene;
