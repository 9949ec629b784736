//! Integration tests of RabbitMQ.

mod fault_cases;
mod protocol;
mod stories;
