//! The disruption controller, which computes how many evictions each budget allows. The API server enforces that.
//!
//! See Kubernetes' `pkg/controller/disruption/disruption.go` for disruption budgets.

use netsplit_sim::small::Set;

use super::{ControllerManager, Task};
use crate::member::Context;
use crate::objects::{Budget, BudgetStatus, Objects};

pub(crate) fn budget_status(budget: &Budget, objects: &Objects) -> BudgetStatus {
    let mut status = BudgetStatus::default();
    let mut workloads = Set::new();
    for pod in objects.pods.values().filter(|pod| budget.protects(pod)) {
        workloads.add(pod.workload);
        if pod.is_active() && budget.status.disrupted.contains(&pod.meta.uid) {
            status.disrupted.push(pod.meta.uid);
        } else if pod.is_healthy() {
            status.healthy += 1;
        }
    }
    let replicas =
        workloads.keys().filter_map(|key| objects.workloads.get(key)).map(|workload| workload.replicas);
    status.desired_healthy = budget.spec.limit.desired_healthy(replicas.sum());
    status.disruptions_allowed = status.healthy.saturating_sub(status.desired_healthy);
    status
}

impl ControllerManager {
    pub(super) fn sync_budget(&mut self, budget: &Budget, ctx: &mut Context<'_>) {
        let status = budget_status(budget, &self.client.cache);
        if status != budget.status {
            self.update(Task::Sync(budget.meta.key), Budget { status, ..budget.clone() }, ctx);
        }
    }
}
