//! Integration tests of Kafka.

mod fault_cases;
mod scene;
