//! The totals and the lag of the stream processors.

use netsplit_sim::view::Text;

use super::{PartStats, Run};

/// The records and results that have passed through a job since the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct JobTotals {
    /// The records that it has read again, because it went back to a checkpoint.
    pub reread: u64,
    /// The results that it has written, including those in transactions that were aborted later.
    pub written: u64,
}

impl Run<'_> {
    /// Returns a job's totals. They are 0 for any other part.
    #[must_use]
    pub fn job_totals(&self, part: usize) -> JobTotals {
        let counts = &self.ledger().streams.jobs[part];
        JobTotals { reread: counts.reread, written: counts.written }
    }

    /// Returns the number of records in a [pipeline](crate::Design::pipelines)'s input topic, or the number that its
    /// consumer has received, including duplicates. Returns `None` for any other part.
    #[must_use]
    pub fn pipeline_records(&self, part: usize) -> Option<u64> {
        let counts = self.ledger().streams.deliveries.iter().filter_map(|delivery| match part {
            _ if part == delivery.pipeline.input => Some(delivery.published.into()),
            _ => (part == delivery.pipeline.consumer).then_some(delivery.received),
        });
        counts.reduce(|sum, count| sum + count)
    }

    /// Returns the part that makes a job fall behind, and the sentence that says so.
    pub(super) fn explain_lag(&self, job: usize, stats: &[PartStats]) -> (usize, Text) {
        let spec = &self.design().parts[job];
        let mut suspects = [Some(job), spec.reads_from, spec.writes_to].into_iter().flatten();
        let (part, text) = match suspects.find(|part| stats[*part].nodes_up < stats[*part].nodes) {
            Some(part) => {
                let PartStats { nodes, nodes_up, .. } = stats[part];
                (part, Text::new("design-job-down").with("down", nodes - nodes_up).with("nodes", nodes))
            }
            None => (job, Text::new("design-job-behind")),
        };
        (part, text.with("job", spec.title.clone()).with("queued", stats[job].queued))
    }
}
