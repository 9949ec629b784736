//! Points and stretches of a run.

use netsplit_sim::time::Nanos;
use serde_tuple::{Deserialize_tuple, Serialize_tuple};

/// An event of a run, and its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize_tuple)]
pub struct EventMark {
    pub event: u64,
    pub time: Nanos,
}

/// The simulated time between two instants.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize_tuple, Deserialize_tuple)]
pub struct Period {
    pub from: Nanos,
    pub to: Nanos,
}

impl Period {
    pub fn length(self) -> Nanos {
        self.to - self.from
    }
}
