//! The information about a request that a load balancer exchanges with the services of a design.
//!
//! A request's body is opaque to the balancer, which sees only its [`Header`]. A backend runs in the process of a
//! service instance, and the two exchange a [`Notice`] when one has news about a request that the backend has
//! delegated. Notices also carry what autoscaling needs: the number of instances, and the CPU time of pods.

use netsplit_sim::composite::Words;
use netsplit_sim::history::Operation;
use netsplit_sim::time::Nanos;

/// The properties of a request that a load balancer can read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Header {
    /// The key that the request is about, as in its URL.
    pub key: u64,
    /// Whether the request changes something, as a POST does.
    pub is_write: bool,
}

impl Header {
    pub const fn new(key: u64, is_write: bool) -> Self {
        Self { key, is_write }
    }

    /// Returns the header as the [key of a call](netsplit_sim::composite::Call::key). It is never 0.
    pub fn encode(self) -> u64 {
        self.key << 2 | u64::from(self.is_write) << 1 | 1
    }

    /// Returns the header of a call. A call that a workload has generated has only a key.
    pub fn of(operation: &Operation) -> Self {
        match operation.expected {
            0 => Self::new(operation.key, false),
            encoded => Self::new(encoded >> 2, encoded & 2 != 0),
        }
    }
}

/// A signal between a design and a load balancer, a cluster or a queue. A backend's notices carry the request's body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notice {
    /// From the backend: nobody is waiting for the response.
    Cancel,
    /// From the backend: it wants [`Self::Started`] with this number.
    Watch(u64),
    /// From the service: a worker has taken the request.
    Started(u64),
    /// From the autoscaler to a balancer: this many backends are in service, counted from the first.
    InService(u32),
    /// From the service to a worker node: the container with this key has used this much more CPU time.
    CpuUsed { container: u64, time: Nanos },
    /// From the service to its consumer: it polls before another attempt at a message.
    Polled,
}

impl Notice {
    /// Returns the contents of the notice's signal.
    pub const fn encode(self) -> Words {
        match self {
            Self::Cancel => [0; 5],
            Self::Watch(number) => [1, number, 0, 0, 0],
            Self::Started(number) => [2, number, 0, 0, 0],
            Self::InService(count) => [3, count as u64, 0, 0, 0],
            Self::CpuUsed { container, time } => [4, container, time, 0, 0],
            Self::Polled => [5, 0, 0, 0, 0],
        }
    }

    /// Reverses [`Self::encode`].
    pub const fn decode([tag, number, time, ..]: Words) -> Self {
        match tag {
            0 => Self::Cancel,
            1 => Self::Watch(number),
            3 => Self::InService(number as u32),
            4 => Self::CpuUsed { container: number, time },
            5 => Self::Polled,
            _ => Self::Started(number),
        }
    }
}
