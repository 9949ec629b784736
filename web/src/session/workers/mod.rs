//! Runs long jobs, such as sweeps and searches, in Web Workers.
//!
//! `job` defines the two halves of a job. `pool` connects them from the page, and `thread` is the code that
//! runs inside a worker.

pub mod job;
pub mod pool;
pub mod thread;
