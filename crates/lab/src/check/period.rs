//! A span of simulated time.

/// The simulated time between two points, in nanoseconds since the start of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Period {
    pub(crate) from: u64,
    pub(crate) to: u64,
}

impl Period {
    pub(crate) fn length(self) -> u64 {
        self.to - self.from
    }
}
