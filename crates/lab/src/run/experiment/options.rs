//! The features of an experiment that can be turned off for speed.

/// Selects what an experiment records and watches. No option affects the simulation itself.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    /// Keep the event log.
    pub(crate) record_details: bool,
    /// Take samples of the nodes' load and of the system's series.
    pub(crate) take_samples: bool,
    /// Take snapshots. Without them, seeking backward replays the run from its start.
    pub(crate) take_snapshots: bool,
    /// Evaluate the system's invariants after each event.
    pub(crate) watch_invariants: bool,
    /// In a design, keep the trace of every request, and the inputs of the parts that no verdict replays.
    pub(crate) trace_requests: bool,
}

impl Options {
    /// For interactive use.
    pub const FULL: Self = Self {
        record_details: true,
        take_samples: true,
        take_snapshots: true,
        watch_invariants: true,
        trace_requests: true,
    };
    /// For runs that must get the same grades as with [`Self::FULL`], but are never rewound.
    pub(crate) const FORWARD_ONLY: Self = Self { take_snapshots: false, ..Self::FULL };
    /// For runs that must get the same report as with [`Self::FULL`], but are neither rewound nor traced. A
    /// design keeps no request traces or timeline bands, and the replay of a load balancer stays at time 0.
    pub const REPORT: Self = Self { trace_requests: false, ..Self::FORWARD_ONLY };
    /// For runs that are graded and charted, but need no event log.
    pub(crate) const MEASURED: Self = Self { record_details: false, ..Self::REPORT };
    /// For measurements. It keeps no event log, samples or snapshots, and watches no invariants.
    pub const LIGHTWEIGHT: Self = Self {
        record_details: false,
        take_samples: false,
        take_snapshots: false,
        watch_invariants: false,
        trace_requests: true,
    };
    /// For finding out why a run stalled.
    pub(crate) const SAMPLED: Self = Self { take_samples: true, trace_requests: false, ..Self::LIGHTWEIGHT };
    /// For runs that are graded and then discarded.
    pub(crate) const SWEEP: Self =
        Self { watch_invariants: true, trace_requests: false, ..Self::LIGHTWEIGHT };
}
