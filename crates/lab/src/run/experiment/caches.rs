//! Results that are expensive to compute, and that frontends ask for repeatedly.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_scenario::Fault;

use crate::run::checker::finding::Finding;
use crate::run::recording::metrics::OperationMetrics;

/// The number of a period of the run, and the indices of the faults that are active.
type Situation = (u64, Vec<u32>);

/// The memoized results of one experiment.
#[derive(Default)]
pub(crate) struct Caches {
    /// Explanations of violations, keyed by the history record that completes the violating operation.
    findings: RefCell<Vec<(usize, Finding)>>,
    /// The most recently requested metrics, keyed by the trace hash at their position.
    metrics: RefCell<Option<(u128, Rc<OperationMetrics>)>>,
    /// The strengths that trials have chosen for faults in the most recent situation.
    strengths: RefCell<(Situation, Vec<(Fault, usize)>)>,
}

impl Caches {
    /// The caches for a fork of the experiment, which keeps the findings.
    pub(super) fn fork(&self) -> Self {
        Self { findings: self.findings.clone(), ..Self::default() }
    }

    /// The finding for the violation at history index `record`. Calls `explain` if it is not cached.
    pub(crate) fn finding(&self, record: usize, explain: impl FnOnce() -> Finding) -> Finding {
        if let Some((_, finding)) = self.findings.borrow().iter().find(|(cached, _)| *cached == record) {
            return finding.clone();
        }
        let finding = explain();
        self.findings.borrow_mut().push((record, finding.clone()));
        finding
    }

    /// Drops the findings. Their keys become invalid when the history is truncated.
    pub(super) fn clear_findings(&mut self) {
        self.findings.get_mut().clear();
    }

    /// The strength of a fault in this situation. Calls `choose` if it is not cached.
    pub(crate) fn strength(
        &self,
        situation: Situation,
        fault: &Fault,
        choose: impl FnOnce() -> usize,
    ) -> usize {
        let mut cache = self.strengths.borrow_mut();
        if cache.0 != situation {
            *cache = (situation, Vec::new());
        }
        let cached = cache.1.iter().find(|(tried, _)| tried == fault).map(|(_, strength)| *strength);
        cached.unwrap_or_else(|| cache.1.push_mut((fault.clone(), choose())).1)
    }

    /// The metrics at the position with this trace hash. Calls `count` if they are not cached.
    pub(super) fn metrics(
        &self,
        trace_hash: u128,
        count: impl FnOnce() -> OperationMetrics,
    ) -> Rc<OperationMetrics> {
        if let Some((cached_hash, metrics)) = &*self.metrics.borrow()
            && *cached_hash == trace_hash
        {
            return metrics.clone();
        }
        let metrics = Rc::new(count());
        *self.metrics.borrow_mut() = Some((trace_hash, metrics.clone()));
        metrics
    }
}
