//! Everything that is recorded while a run advances: the event log, periodic samples, and metrics of client
//! operations.

pub(crate) mod bands;
pub(super) mod chunked_list;
pub(crate) mod last_second;
pub(crate) mod latency;
pub(crate) mod metrics;
mod processes;
pub(crate) mod recorder;
pub(crate) mod records;
pub(crate) mod stalls;
pub(crate) mod write_outage;

pub(crate) use last_second::LastSecond;
pub use latency::Latency;
pub(crate) use latency::LatencyByOutcome;
pub use metrics::LatencyPoint;
pub use metrics::bucket_width;
pub use write_outage::WriteOutage;
