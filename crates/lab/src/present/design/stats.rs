//! The statistics of a design's parts, as its cards, its report and its pictures show them.

use netsplit_protocols::systems::design::Category;
use netsplit_sim::scene::Scene;

use crate::run::design::{PartStats, Run, Span, SpanKind};
use crate::run::experiment::Experiment;
use crate::run::recording::latency::recent_p99;

impl Experiment {
    /// The statistics of each part at the cursor. It is empty for a single system.
    ///
    /// Unlike in [`Run::stats`], the users' p99 is that of the latency chart, which includes waiting requests.
    #[must_use]
    pub fn part_stats(&self) -> Vec<PartStats> {
        let Some(run) = self.design() else { return Vec::new() };
        (0..run.design().parts.len()).map(|part| part_stats(self, run, part)).collect()
    }
}

pub(super) fn part_stats(experiment: &Experiment, run: Run<'_>, part: usize) -> PartStats {
    let mut stats = run.stats(part);
    if run.design().parts[part].category == Category::Users {
        let now = run.now();
        let is_request = |span: &Span| span.kind == SpanKind::Request && usize::from(span.part) == part;
        let recent = run.ended_spans().take_while(|span| span.end + PartStats::WINDOW > now);
        let latencies = recent.filter(|span| is_request(span)).map(|span| span.end - span.start);
        let open_starts = run.open_spans().filter(is_request).map(|span| span.start);
        let p99 = recent_p99(latencies, open_starts, experiment.tally(), now);
        stats.p99 = p99.map(|millis| (millis * 1e6).round() as u64);
    }
    stats
}

/// The picture of a design, or `None` for a single system.
pub(crate) fn scene(experiment: &Experiment) -> Option<Scene> {
    let run = experiment.design()?;
    Some(run.scene(&|part| part_stats(experiment, run, part)))
}
