//! Join-Idle-Queue (JIQ). A backend that becomes idle joins the idle queue of one randomly chosen balancer. A
//! balancer sends each request to the first backend in its idle queue, or to a random backend if that queue
//! is empty. No request has to wait for a load query.
//!
//! This is JIQ-Random from Lu, Xie, Kliot, Geller, Larus and Greenberg, "Join-Idle-Queue: a novel load
//! balancing algorithm for dynamically scalable web services", Performance Evaluation 68(11), 2011.

use std::collections::VecDeque;

use netsplit_sim::declare::Settings;
use netsplit_sim::digest::Digest;
use netsplit_sim::view::Text;

use super::rule::{RequestInfo, Rule, View};
use super::system::declare;
use netsplit_parts::build_on_demand;
use netsplit_parts::record::Algorithm;

pub static ALGORITHM: Algorithm = Algorithm {
    id: "join_idle_queue",
    build: build_on_demand!(|setup| declare::build_with_idle_reports(setup, make)),
    ..declare::UNWEIGHTED
};

pub fn make(_settings: &Settings, _backends: u32) -> Box<dyn Rule> {
    Box::new(JoinIdleQueue { idle: VecDeque::new(), last_pick: None })
}

#[derive(Clone, Debug)]
struct JoinIdleQueue {
    idle: VecDeque<u32>,
    /// The last backend picked, and whether it came from the idle queue.
    last_pick: Option<(u32, bool)>,
}

impl Rule for JoinIdleQueue {
    fn algorithm(&self) -> &'static str {
        "join_idle_queue"
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        while let Some(idle) = self.idle.pop_front() {
            if view.is_ready(idle) {
                self.last_pick = Some((idle, true));
                return Some(idle);
            }
        }
        let pick = view.any(request.word)?;
        self.last_pick = Some((pick, false));
        Some(pick)
    }
    fn idle(&mut self, backend: u32) {
        if !self.idle.contains(&backend) {
            self.idle.push_back(backend);
        }
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let (pick, idle) = self.last_pick?;
        let id = if idle { Text::new("lb-choice-idle") } else { Text::new("lb-choice-none-idle") };
        Some(id.with("c", view.node(pick)))
    }
    fn digest(&self) -> u64 {
        Digest::new().all(self.idle.iter().map(|backend| u64::from(*backend))).end()
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
