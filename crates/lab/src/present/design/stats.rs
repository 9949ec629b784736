//! The statistics of a design's parts, as its cards, its report and its pictures show them.

use netsplit_protocols::systems::design::Category;
use netsplit_sim::scene::Scene;

use crate::run::design::{PartStats, Run};
use crate::run::experiment::Experiment;
use crate::run::experiment::statistics::last_second_of;
use crate::run::recording::latency::recent_p99;

/// The series that counts the calls between the parts.
pub(crate) const CALLS_SERIES: &str = "calls";

/// The statistics of each part at the cursor. It is empty for a single system.
///
/// Unlike in [`Run::stats`], the p99 includes waiting calls, and the users' figures are those of
/// [`Experiment::last_second`].
pub fn part_stats(experiment: &Experiment) -> Vec<PartStats> {
    let Some(run) = experiment.design() else { return Vec::new() };
    (0..run.design().parts.len()).map(|part| stats_of_part(experiment, run, part)).collect()
}

pub(super) fn stats_of_part(experiment: &Experiment, run: Run<'_>, part: usize) -> PartStats {
    let mut stats = run.stats(part);
    let open_starts: Vec<u64> = run.open_calls(part).map(|span| span.start).collect();
    let p99 = if run.design().parts[part].category == Category::Users {
        let second = last_second_of(experiment, run.nodes(part), &open_starts);
        let ended = second.ok + second.unsuccessful();
        stats.goodput = second.rate(second.ok);
        stats.errors = (ended > 0).then(|| second.unsuccessful() as f64 / ended as f64);
        second.p99
    } else {
        recent_p99(run.recent_latencies(part), &open_starts, experiment.tally(), run.now())
    };
    stats.p99 = p99.map(|millis| (millis * 1e6).round() as u64);
    stats
}

/// The calls per second to all parts but the users, as the sum of the rates on their cards.
pub(crate) fn calls_per_second(experiment: &Experiment) -> Option<f64> {
    let run = experiment.design()?;
    let called = run.design().parts.iter().enumerate().filter(|(_, part)| part.category != Category::Users);
    Some(called.map(|(part, _)| run.stats(part).rate).sum())
}

/// The picture of a design, or `None` for a single system.
pub(crate) fn scene(experiment: &Experiment) -> Option<Scene> {
    let run = experiment.design()?;
    Some(run.scene(&|part| stats_of_part(experiment, run, part)))
}
