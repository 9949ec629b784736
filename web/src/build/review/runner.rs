//! Performs a review's runs, usually in a worker. Each request is one run, and its result is the only reply.

use netsplit_lab::batch::review::{Job, JobRunner};

use crate::session::workers::job::{EVENTS_PER_SLICE, Runner, decode, encode};

struct ReviewRunner(Option<JobRunner>);

pub fn new_runner() -> Box<dyn Runner> {
    Box::new(ReviewRunner(None))
}

impl Runner for ReviewRunner {
    fn begin(&mut self, request: &str) -> bool {
        self.0 = decode::<Job>(request).and_then(|job| job.start().ok());
        self.0.is_some()
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        if let Some(result) = self.0.as_mut().and_then(|run| run.advance(EVENTS_PER_SLICE)) {
            // WebAssembly's memory never shrinks, so the next run has to reuse this one's.
            self.0 = None;
            send(&encode(&result));
        }
        self.0.is_none()
    }
}
