//! Both halves of the job that explains a run. Its only request is the question, and each replay gets a reply.

use netsplit_lab::Nanos;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::explanation::{Explainer, Explanation, Question};

use crate::session::workers::job::{Job, Runner, decode, encode};

/// The scenario, the question, and the time up to which it looks at the run.
type Request = (Scenario, Question, Nanos);
/// The explanation so far or the reason that there is none, and whether that is final.
type Reply = (Result<Explanation, String>, bool);

/// The page's half.
pub struct ExplainJob {
    request: Option<String>,
    pub result: Result<Explanation, String>,
    is_finished: bool,
}

impl ExplainJob {
    pub fn new(request: &Request) -> Self {
        Self { request: Some(encode(request)), result: Ok(Explanation::default()), is_finished: false }
    }
}

impl Job for ExplainJob {
    fn is_running(&self) -> bool {
        !self.is_finished
    }

    fn next_request(&mut self) -> Option<String> {
        self.request.take()
    }

    fn on_reply(&mut self, reply: &str) {
        match decode::<Reply>(reply) {
            Some(reply) => (self.result, self.is_finished) = reply,
            None => self.on_failure(reply),
        }
    }

    fn on_failure(&mut self, _request: &str) {
        (self.result, self.is_finished) = (Err(translate("explain-aborted", &[])), true);
    }
}

struct ExplainRunner {
    explainer: Result<Explainer, String>,
    has_replied: bool,
}

pub fn new_runner() -> Box<dyn Runner> {
    Box::new(ExplainRunner { explainer: Err(String::new()), has_replied: false })
}

impl Runner for ExplainRunner {
    fn begin(&mut self, request: &str) -> bool {
        let Some((scenario, question, until)) = decode::<Request>(request) else { return false };
        self.explainer = Explainer::new(&scenario, &question, until).map_err(|error| error.to_string());
        self.has_replied = false;
        true
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        // The first reply has only the headline and the costs, which are ready at once.
        let is_finished = std::mem::replace(&mut self.has_replied, true)
            && self.explainer.as_mut().map_or(true, Explainer::step);
        send(&encode(&(self.explainer.as_ref().map(Explainer::explanation), is_finished)));
        is_finished
    }
}
