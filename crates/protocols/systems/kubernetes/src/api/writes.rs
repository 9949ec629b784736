//! The meaning of each kind of write: optimistic concurrency, graceful deletion and the eviction API.
//!
//! See Kubernetes' `pkg/registry/core/pod/storage/eviction.go` for evictions.

use super::{ApiServer, PendingWrite, RequestId};
use crate::message::{Status, Write};
use crate::objects::{Budget, Change, DeletionCause, Lease, Meta, Object, Phase, Pod};

impl ApiServer {
    /// Returns the next change that a write needs, or its outcome if there is nothing to store.
    pub(super) fn plan(
        &self,
        (client, request): RequestId,
        pending: &PendingWrite,
    ) -> Result<Change, Status> {
        let key = pending.write.key(client);
        let object = match (&pending.write, self.cache.get(key)) {
            (Write::RenewLease, _) => {
                Some(Lease { meta: Meta::with_key(key, self.topology.name(client)), renewal: request }.into())
            }
            (Write::Create(_), Some(_)) => return Err(Status::Conflict),
            (Write::Create(object), None) => {
                let mut object = object.clone();
                let meta = object.meta_mut();
                (meta.uid, meta.created_at) = (0, pending.received_at);
                Some(object)
            }
            (Write::Update(object), Some(current)) => {
                // Version 0 makes the update unconditional.
                if object.meta().version != 0 && object.meta().version != current.meta().version {
                    return Err(Status::Conflict);
                }
                Some(object.clone())
            }
            (Write::Remove { uid, .. }, Some(current)) if current.meta().uid == *uid => None,
            (Write::Terminate { uid, cause, .. }, Some(Object::Pod(pod))) if pod.meta.uid == *uid => {
                if !pod.is_active() {
                    return Err(Status::Ok);
                }
                if *cause == DeletionCause::Drain
                    && let Some(budget) = self.charge_budget(&pod)?
                {
                    return Ok(Object::from(budget).into());
                }
                // A pod without a node has no kubelet to wait for.
                pod.node.map(|_| Pod { deletion: Some(*cause), ..Pod::clone(&pod) }.into())
            }
            _ => return Err(Status::NotFound),
        };
        Ok(Change { key, object })
    }

    /// Returns a budget that has to record this pod's eviction first, so that two evictions cannot both use the
    /// last allowed disruption.
    fn charge_budget(&self, pod: &Pod) -> Result<Option<Budget>, Status> {
        if matches!(pod.status.phase, Phase::Pending | Phase::ImagePullBackOff) {
            return Ok(None);
        }
        let mut charged = None;
        for budget in self.cache.budgets.values().filter(|budget| budget.protects(pod)) {
            let status = &budget.status;
            let is_met = status.desired_healthy > 0 && status.healthy >= status.desired_healthy;
            let is_harmless = !pod.status.is_ready && (budget.spec.always_evicts_unhealthy || is_met);
            if is_harmless || status.disrupted.contains(&pod.meta.uid) {
                continue;
            }
            let mut budget = Budget::clone(budget);
            budget.status.disruptions_allowed =
                status.disruptions_allowed.checked_sub(1).ok_or(Status::BudgetExhausted)?;
            budget.status.disrupted.push(pod.meta.uid);
            charged = Some(budget);
        }
        Ok(charged)
    }
}
