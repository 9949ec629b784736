//! The EndpointSlice controller, which lists the ready pods of each Service.
//!
//! See Kubernetes' `staging/src/k8s.io/endpointslice/utils.go` for endpoint readiness.

use std::sync::Arc;

use netsplit_sim::small;

use super::{ControllerManager, Task};
use crate::member::Context;
use crate::objects::{Endpoint, Objects, Service};

pub(crate) fn endpoints_of(service: &Service, objects: &Objects) -> Arc<[Endpoint]> {
    let pods =
        objects.pods.values().filter(|pod| pod.is_healthy() && service.selects(&pod.meta, &pod.template));
    let mut endpoints: Vec<Endpoint> = pods
        .filter_map(|pod| {
            Some(Endpoint {
                uid: pod.meta.uid,
                name: Arc::clone(&pod.meta.name),
                node: pod.node?,
                revision: pod.revision,
            })
        })
        .collect();
    small::sort_by_key(&mut endpoints, |endpoint| endpoint.uid);
    endpoints.into()
}

impl ControllerManager {
    pub(super) fn sync_endpoints(&mut self, service: &Service, ctx: &mut Context<'_>) {
        let endpoints = endpoints_of(service, &self.client.cache);
        if endpoints != service.endpoints {
            ctx.note(|| {
                service.meta.text("kubernetes-updates-endpoints").with("count", endpoints.len() as u64)
            });
            self.update(Task::Sync(service.meta.key), Service { endpoints, ..service.clone() }, ctx);
        }
    }
}
