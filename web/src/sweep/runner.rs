//! Simulates batches of a sweep's seeds, usually in a worker. Each seed's result is one reply.

use netsplit_lab::batch::sweep::SweepRunner;
use netsplit_lab::scenario::Scenario;

use super::wire;
use crate::navigation::request::{self, OpenRequest};
use crate::workers::job::{EVENTS_PER_SLICE, Runner};

struct BatchRunner {
    scenario: Box<Scenario>,
    batch: Option<SweepRunner>,
    /// The number of the batch's results that have been sent.
    sent_count: usize,
}

/// Creates a runner for the scenario in `link`.
pub fn new_sweep_runner(link: &str) -> Option<Box<dyn Runner>> {
    let OpenRequest::Scenario(scenario) = request::from_url(link) else { return None };
    Some(Box::new(BatchRunner { scenario, batch: None, sent_count: 0 }))
}

impl Runner for BatchRunner {
    fn begin(&mut self, request: &str) -> bool {
        let seeds = wire::decode_batch(request);
        self.batch = seeds.and_then(|seeds| SweepRunner::new(&self.scenario, seeds.start, seeds.end).ok());
        self.sent_count = 0;
        self.batch.is_some()
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        let Some(batch) = self.batch.as_mut() else { return true };
        let is_finished = batch.advance(EVENTS_PER_SLICE);
        for result in &batch.results()[self.sent_count..] {
            send(&wire::encode_result(result));
        }
        self.sent_count = batch.results().len();
        is_finished
    }
}
