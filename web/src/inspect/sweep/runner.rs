//! Simulates batches of a sweep's seeds, usually in a worker. Each seed's result is one reply.

use netsplit_lab::batch::sweep::SweepRunner;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::{Decoded, Scenario, decode};
use netsplit_on_demand::{on_demand, part};

use super::wire;
use crate::session::workers::job::{EVENTS_PER_SLICE, Runner, RunnerKind};

struct BatchRunner {
    variants: Vec<Scenario>,
    /// The index of the variant that the batch runs.
    variant: usize,
    batch: Option<SweepRunner>,
    /// The number of the batch's results that have been sent.
    sent_count: usize,
}

/// Creates a runner for the scenarios in `links`, which has one link per line.
pub fn new_sweep_runner(links: &str) -> Option<Box<dyn Runner>> {
    let mut variants = Vec::new();
    for link in links.lines() {
        let Decoded::Scenario(scenario) = decode(link, catalog()) else { return None };
        variants.push(*scenario);
    }
    Some(Box::new(BatchRunner { variants, variant: 0, batch: None, sent_count: 0 }))
}

impl Runner for BatchRunner {
    fn begin(&mut self, request: &str) -> bool {
        let Some((variant, seeds)) = wire::decode_batch(request) else { return false };
        self.variant = variant;
        self.batch =
            self.variants.get(variant).and_then(|it| SweepRunner::new(it, seeds.start, seeds.end).ok());
        self.sent_count = 0;
        self.batch.is_some()
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        let Some(batch) = self.batch.as_mut() else { return true };
        let is_finished = batch.advance(EVENTS_PER_SLICE);
        for result in &batch.results()[self.sent_count..] {
            send(&wire::encode_result(self.variant, result));
        }
        self.sent_count = batch.results().len();
        is_finished
    }
}

pub(crate) const SWEEP_RUNNER: RunnerKind = RunnerKind {
    name: "sweep",
    part: part::SHEETS,
    create: |data| on_demand!(part::SHEETS, new_sweep_runner(data)),
};
