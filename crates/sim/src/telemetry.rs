//! The measurements that processes take of themselves, for a monitoring system to collect.
//!
//! Nothing is measured until [`enable`] is called. Nodes cannot read measurements and no hash covers them, so
//! they never change a run.
//!
//! A request is measured automatically if its messages implement [`Message::exchange`]. A node that runs several
//! containers declares each as an *endpoint* with [`Context::expose`], and counts their responses itself.

use crate::Simulation;
use crate::core::Core;
use crate::history::{Cause, Observation};
use crate::node::{Context, Message, NodeId};
use crate::time::Nanos;

/// The start or the end of a request. The number identifies the request among those of one caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exchange {
    /// The server received a request.
    Request { request: u64 },
    /// The server responded with an HTTP status.
    Response { request: u64, status: u16 },
}

/// The content of a [`Measurement`].
#[derive(Clone, Debug)]
pub enum Measured {
    /// A request of this caller started or ended.
    Exchange { caller: NodeId, exchange: Exchange },
    /// See [`Context::count_response`].
    Response { endpoint: Option<u64>, status: u16, duration: Nanos },
    /// See [`Context::expose`].
    Exposed { endpoint: u64, names: Box<EndpointNames> },
    /// See [`Context::unexpose`].
    Unexposed { endpoint: u64, is_deleted: bool },
    /// The process exited by itself, and its supervisor restarts it after this delay.
    Exited(Nanos),
}

/// The labels under which monitoring knows an endpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndpointNames {
    pub job: String,
    pub instance: String,
}

/// Something that a process observed about itself.
#[derive(Clone, Debug)]
pub struct Measurement {
    pub time: Nanos,
    /// The process.
    pub node: NodeId,
    /// The content.
    pub measured: Measured,
}

/// Returns the HTTP status that corresponds to a failure.
pub const fn status_of(cause: Cause) -> u16 {
    match cause {
        Cause::Error | Cause::ClientCrash => 500,
        Cause::Refused => 502,
        Cause::Unavailable | Cause::Overload => 503,
        Cause::Timeout => 504,
    }
}

/// Starts collecting measurements. The caller must [`take`] them regularly.
pub fn enable(simulation: &mut dyn Simulation) {
    if let Some(core) = simulation.core_access() {
        core.0.measuring = true;
    }
}

/// Returns the measurements since the last call, oldest first.
pub fn take(simulation: &mut dyn Simulation) -> Vec<Measurement> {
    simulation.core_access().map(|core| std::mem::take(&mut core.0.port.measurements)).unwrap_or_default()
}

impl Core {
    #[cold]
    #[inline(never)]
    pub(crate) fn measure(&mut self, node: NodeId, measured: Measured) {
        if self.measuring {
            self.port.measurements.push(Measurement { time: self.now, node, measured });
        }
    }

    #[cold]
    #[inline(never)]
    pub(crate) fn measure_arrival(&mut self, node: NodeId, from: NodeId, exchange: Exchange) {
        if let Exchange::Request { .. } = exchange {
            self.measure(node, Measured::Exchange { caller: from, exchange });
        }
    }

    #[cold]
    #[inline(never)]
    pub(crate) fn measure_send(&mut self, node: NodeId, to: NodeId, exchange: Exchange) {
        if let Exchange::Response { .. } = exchange {
            self.measure(node, Measured::Exchange { caller: to, exchange });
        }
    }

    /// Returns the observations after event number `event` that have not been drained yet.
    pub fn observations_after(&self, event: u64) -> &[Observation] {
        &self.observations[self.observations.partition_point(|observation| observation.event <= event)..]
    }
}

impl<M: Message, T: Copy, W> Context<'_, M, T, W> {
    /// Declares that an endpoint on this node has started, with its counters at zero. From now on, the node's messages are
    /// no longer measured automatically.
    pub fn expose(&mut self, endpoint: u64, names: impl FnOnce() -> EndpointNames) {
        if self.core.measuring {
            self.core.measure(self.me, Measured::Exposed { endpoint, names: Box::new(names()) });
        }
    }

    /// Declares that an endpoint has stopped. Unless it `is_deleted`, monitoring keeps trying to reach it.
    pub fn unexpose(&mut self, endpoint: u64, is_deleted: bool) {
        self.core.measure(self.me, Measured::Unexposed { endpoint, is_deleted });
    }

    /// Counts a response of an endpoint, or of the node itself.
    pub fn count_response(&mut self, endpoint: Option<u64>, status: u16, duration: Nanos) {
        if self.core.measuring {
            self.core.measure(self.me, Measured::Response { endpoint, status, duration });
        }
    }

    /// Measures the start or the end of a request that no message stands for.
    pub fn count_exchange(&mut self, exchange: Exchange) {
        if self.core.measuring {
            self.core.measure(self.me, Measured::Exchange { caller: self.me, exchange });
        }
    }
}
