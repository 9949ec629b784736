//! Performs a review's runs, usually in a worker. Each request is one run, and its result is the only reply.

use netsplit_lab::batch::review::{Job, JobRunner, WarmUps};

use crate::session::workers::job::{EVENTS_PER_SLICE, Runner, decode, encode};

#[derive(Default)]
struct ReviewRunner {
    run: Option<JobRunner>,
    /// The run has them while it is in progress.
    warm_ups: WarmUps,
}

pub fn new_runner() -> Box<dyn Runner> {
    Box::<ReviewRunner>::default()
}

impl Runner for ReviewRunner {
    fn begin(&mut self, request: &str) -> bool {
        let warm_ups = std::mem::take(&mut self.warm_ups);
        self.run = decode::<Job>(request).and_then(|job| job.start(warm_ups).ok());
        self.run.is_some()
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        if let Some(result) = self.run.as_mut().and_then(|run| run.advance(EVENTS_PER_SLICE)) {
            // WebAssembly's memory never shrinks, so the next run has to reuse this one's.
            self.warm_ups = self.run.take().map(JobRunner::into_warm_ups).unwrap_or_default();
            send(&encode(&result));
        }
        self.run.is_none()
    }
}
