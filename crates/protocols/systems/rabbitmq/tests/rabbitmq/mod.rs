//! Integration tests of RabbitMQ.

mod fault_cases;
mod narration;
mod protocol;
mod stories;
