//! Executes a search's requests, usually in a worker. Each call to `advance` simulates one run.

use netsplit_lab::batch::search::{Attempt, Search, Shrinker, UndecidedRuns};
use netsplit_lab::teach::counterexample::explain;

use super::wire::{FinishedBatch, Reply, Request, Subject};
use crate::session::workers::job::{Runner, decode, encode};

struct SearchRunner {
    subject: Subject,
    /// Created for the first batch, and kept for the others.
    search: Option<Search>,
    request: Request,
    /// The number of seeds that the current batch has tried.
    tried: u64,
    /// The undecided runs among those seeds.
    undecided: UndecidedRuns,
    shrinker: Option<Shrinker>,
}

/// Creates a runner for an encoded [`Subject`].
pub fn new_runner(subject: &str) -> Option<Box<dyn Runner>> {
    let subject = decode(subject)?;
    Some(Box::new(SearchRunner {
        subject,
        search: None,
        request: Request::Try { start: 0, end: 0 },
        tried: 0,
        undecided: UndecidedRuns::default(),
        shrinker: None,
    }))
}

impl SearchRunner {
    /// Simulates one run. Returns the reply to send, if any, or the reason why the request cannot be executed.
    fn step(&mut self) -> Result<Option<Reply>, String> {
        let reply = match &self.request {
            &Request::Try { start, end } => {
                let Some(search) = &self.search else {
                    let Subject { scenario, query } = &self.subject;
                    let search = Search::new(scenario, query).map_err(|error| error.to_string())?;
                    return Ok(Some(Reply::Coverage(Box::new(self.search.insert(search).coverage()))));
                };
                let seed = start + self.tried;
                self.tried += 1;
                let failure = match search.attempt(seed) {
                    Attempt::Violated(violation) => Some((seed, violation)),
                    Attempt::NoViolation(undecided) => {
                        self.undecided.merge(undecided);
                        None
                    }
                };
                if failure.is_none() && seed + 1 < end {
                    return Ok(None);
                }
                Reply::Tried(FinishedBatch { start, failure, undecided: std::mem::take(&mut self.undecided) })
            }
            Request::Shrink(scenario, promise) => match &mut self.shrinker {
                Some(shrinker) => {
                    let is_finished = shrinker.step();
                    Reply::Shrunk(Box::new(shrinker.result()), is_finished)
                }
                None => {
                    let shrinker =
                        Shrinker::new(scenario, promise.as_deref()).map_err(|error| error.to_string())?;
                    Reply::Shrunk(Box::new(self.shrinker.insert(shrinker).result()), false)
                }
            },
            Request::Explain(scenario, promise) => {
                Reply::Explained(Box::new(explain(scenario, promise).map_err(|error| error.to_string())?))
            }
        };
        Ok(Some(reply))
    }
}

impl Runner for SearchRunner {
    fn begin(&mut self, request: &str) -> bool {
        let Some(request) = decode(request) else { return false };
        (self.request, self.tried, self.shrinker) = (request, 0, None);
        self.undecided = UndecidedRuns::default();
        true
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        let Some(reply) = self.step().unwrap_or_else(|reason| Some(Reply::Refused(reason))) else {
            return false;
        };
        send(&encode(&reply));
        !matches!(reply, Reply::Coverage(_) | Reply::Shrunk(_, false))
    }
}
