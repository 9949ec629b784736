//! The lag of each queue over time: the messages that wait for its slowest consumer.

use netsplit_sim::composite::Composite;
use netsplit_sim::time::Nanos;

use super::Run;
use crate::node::Process;
use crate::spec::Category;

#[derive(Clone, Copy, Debug)]
pub(crate) struct LagSample {
    time: Nanos,
    queue: u8,
    messages: u32,
}

/// Adds the current lag of each queue to the ledger, once the warm-up is over.
pub(super) fn sample_lags(composite: &mut Composite<Process>) {
    let run = Run::new(composite);
    let (time, design) = (run.now(), run.design());
    if time < design.warm_up {
        return;
    }
    let queues = design.parts_in(Category::Queue);
    let samples: Vec<_> =
        queues.map(|queue| LagSample { time, queue: queue as u8, messages: run.backlog(queue) }).collect();
    for sample in samples {
        composite.journal_mut().lags.push(sample);
    }
}

impl Run<'_> {
    /// Iterates over a queue's lag since the warm-up, as `(time, messages)`. There are four samples a second.
    pub fn lags(&self, queue: usize) -> impl Iterator<Item = (Nanos, u32)> {
        let samples = self.ledger().lags.iter().filter(move |sample| usize::from(sample.queue) == queue);
        samples.map(|sample| (sample.time, sample.messages))
    }
}
