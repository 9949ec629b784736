//! The load that clients generate, which is independent of the system under test.
//!
//! The scenario document in `netsplit-lab` declares the bounds, units and help text of these settings.

use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

/// How clients decide when to start an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrivals {
    /// Open loop: operations arrive as a Poisson process, regardless of how many are in flight.
    Open,
    /// Closed loop: a client waits for each answer, then for a think time.
    Closed,
    /// Poisson arrivals, but with one operation in flight per client, like a load generator with a fixed
    /// number of connections. A client that is behind schedule sends immediately.
    Paced,
}

/// The workload of a run.
#[derive(Clone, Debug)]
pub struct Workload {
    /// The number of clients.
    pub clients: u32,
    /// The arrival process.
    pub arrivals: Arrivals,
    /// The operations per second of all clients together. A closed loop ignores it.
    pub rate: f64,
    /// The pause between operations in a closed loop.
    pub think: Distribution,
    /// The fraction of operations that are reads, from 0 to 1.
    pub read_share: f64,
    /// The number of distinct keys.
    pub keys: u64,
    /// The Zipf exponent of key popularity. With 0, all keys are equally likely.
    pub skew: f64,
    /// The timeout of each attempt, or 0 for none.
    pub timeout: Nanos,
    /// The maximum number of attempts after the first.
    pub retries: u32,
    /// The pause before the first retry. It doubles with each further retry.
    pub backoff: Nanos,
    /// The retry budget, in retries per 1,000 operations, or 0 for no limit.
    pub retry_permille: u32,
    /// The Zipf exponent of the clients' shares of `rate`. With 0, all shares are equal.
    pub client_skew: f64,
    /// Whether each client keeps using the same server.
    pub sticky: bool,
    /// The time before which no operation arrives.
    pub start: Nanos,
    /// The time after which no operation arrives.
    pub stop: Nanos,
}

impl Default for Workload {
    fn default() -> Self {
        Self {
            clients: 3,
            arrivals: Arrivals::Open,
            rate: 30.0,
            think: Distribution::Exponential { mean: 100 * MILLISECOND },
            read_share: 0.5,
            keys: 8,
            skew: 0.0,
            timeout: SECOND,
            retries: 0,
            backoff: 0,
            retry_permille: 0,
            client_skew: 0.0,
            sticky: true,
            start: 0,
            stop: Nanos::MAX,
        }
    }
}
