//! The information about a request that a load balancer exchanges with the services of a design.
//!
//! A request's body is opaque to the balancer, which sees only its [`Header`]. A backend runs in the process of a
//! service instance, and the two exchange a [`Notice`] when one has news about a request that the backend has
//! delegated.

use netsplit_sim::composite::Words;
use netsplit_sim::history::Operation;

/// The properties of a request that a load balancer can read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Header {
    /// The key that the request is about, as in its URL.
    pub key: u64,
    /// Whether the request changes something, as a POST does.
    pub is_write: bool,
}

impl Header {
    /// Creates a header.
    #[must_use]
    pub const fn new(key: u64, is_write: bool) -> Self {
        Self { key, is_write }
    }

    /// Returns the header as the [key of a call](netsplit_sim::composite::Call::key). It is never 0.
    #[must_use]
    pub fn encode(self) -> u64 {
        self.key << 2 | u64::from(self.is_write) << 1 | 1
    }

    /// Returns the header of a call. A call that a workload has generated has only a key.
    #[must_use]
    pub fn of(operation: &Operation) -> Self {
        match operation.expected {
            0 => Self::new(operation.key, false),
            encoded => Self::new(encoded >> 2, encoded & 2 != 0),
        }
    }
}

/// A signal about a delegated request. A backend's notices carry the request's body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Notice {
    /// From the backend: nobody is waiting for the response.
    Cancel,
    /// From the backend: it wants [`Self::Started`] with this number.
    Watch(u64),
    /// From the service: a worker has taken the request.
    Started(u64),
}

impl Notice {
    /// Returns the contents of the notice's signal.
    #[must_use]
    pub const fn encode(self) -> Words {
        match self {
            Self::Cancel => [0; 5],
            Self::Watch(number) => [1, number, 0, 0, 0],
            Self::Started(number) => [2, number, 0, 0, 0],
        }
    }

    /// Reverses [`Self::encode`].
    #[must_use]
    pub const fn decode([tag, number, ..]: Words) -> Self {
        match tag {
            0 => Self::Cancel,
            1 => Self::Watch(number),
            _ => Self::Started(number),
        }
    }
}
