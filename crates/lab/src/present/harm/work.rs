//! Judges a system without clients by the progress of its work.

use netsplit_protocols::parts::narration::Progress;

use super::{Harm, HarmKind, Operations, Recovery};
use crate::run::marks::Period;

/// A stall is the worst harm only if it takes at least one part in this many of the time in which the work is stuck.
const STALL_SHARE: u64 = 4;

/// How the work went in a period.
#[derive(Clone)]
pub(crate) struct Work {
    period: Period,
    /// The progress at the end, and since when.
    pub state: Progress,
    pub since: u64,
    /// The time for which none of it could proceed, and the time for which some or none could.
    pub stalled: Stuck,
    pub stuck: Stuck,
    /// The amount of work done, if the system counts it.
    output: Option<f64>,
}

/// The parts of a period in which the work was in certain states.
#[derive(Clone, Copy, Default)]
pub(crate) struct Stuck {
    pub total: u64,
    /// From the start of the first to the end of the last.
    span: Option<Period>,
}

impl Stuck {
    fn add(&mut self, part: Period) {
        self.total += part.length();
        self.span = Some(Period { from: self.span.map_or(part.from, |span| span.from), to: part.to });
    }
}

fn is_clearly_longer(time: u64, usual: u64) -> bool {
    time > usual + usual / 4
}

impl Work {
    /// `changes` has each change of the progress, with its time.
    pub(super) fn new(changes: &[(u64, Progress)], period: Period, output: Option<f64>) -> Option<Self> {
        let &(since, state) = changes.last()?;
        let (mut stalled, mut stuck) = (Stuck::default(), Stuck::default());
        let ends = changes.iter().skip(1).map(|(time, _)| *time).chain([period.to]);
        for (&(from, progress), to) in changes.iter().zip(ends).filter(|(_, to)| *to > period.from) {
            let part = Period { from: from.max(period.from), to };
            if matches!(progress, Progress::Stalled | Progress::Failed) {
                stalled.add(part);
            }
            if !matches!(progress, Progress::Running | Progress::Finished) {
                stuck.add(part);
            }
        }
        Some(Self { period, state, since, stalled, stuck, output })
    }

    /// The time that the work has lost, because it has finished later or done less than `usual`.
    pub(crate) fn delay(&self, usual: &Self) -> u64 {
        let end = |work: &Self| if work.state == Progress::Finished { work.since } else { work.period.to };
        let missing_share =
            self.output.zip(usual.output).map_or(0.0, |(done, usual)| 1.0 - done / usual.max(1.0));
        match usual.state {
            Progress::Finished => end(self).saturating_sub(end(usual)),
            _ if usual.output < Some(1.0) || self.state == Progress::Finished => 0,
            _ => (missing_share.max(0.0) * self.period.length() as f64) as u64,
        }
    }

    pub(super) fn harms(&self, usual: Option<&Self>) -> (Vec<Harm>, Recovery) {
        let harm = |kind, amount, period: Period| Harm {
            operations: Operations::Work,
            ..Harm::new(kind, amount, period, period.to == self.period.to && self.state != Progress::Finished)
        };
        let excess = |kind, time: Stuck, usual: u64| {
            Some(harm(kind, time.total, time.span.filter(|_| is_clearly_longer(time.total, usual))?))
        };
        let outage = excess(HarmKind::Outage, self.stalled, usual.map_or(0, |usual| usual.stalled.total));
        let outage = outage.filter(|it| it.is_ongoing || it.amount * STALL_SHARE >= self.stuck.total);
        let failures = excess(HarmKind::Failures, self.stuck, usual.map_or(0, |usual| usual.stuck.total));
        let slowness = usual.and_then(|usual| {
            let end = if self.state == Progress::Finished { self.since } else { self.period.to };
            let (delay, period) = (self.delay(usual), Period { from: self.period.from.min(end), to: end });
            let is_late = is_clearly_longer(period.length(), period.length().saturating_sub(delay));
            is_late.then(|| harm(HarmKind::Slowness, delay, period))
        });
        let harms: Vec<Harm> = [outage, failures, slowness].into_iter().flatten().collect();
        // Less work done says nothing about when the work went on, so it decides only if nothing else does.
        let stuck = harms.iter().filter(|it| it.kind != HarmKind::Slowness || harms.len() == 1);
        let recoveries = stuck
            .map(|it| if it.is_ongoing { Recovery::Pending(it.clone()) } else { Recovery::At(it.to_ns) });
        let recovery = recoveries.fold(Recovery::NotNeeded, Recovery::or_later);
        (harms, recovery)
    }
}
