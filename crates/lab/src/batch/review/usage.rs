//! Measures the utilization of each part's workers, cores, disks, connection pools and rate limits.

use netsplit_sim::small::Map;
use netsplit_sim::time::SECOND;
use serde::{Deserialize, Serialize};

use super::job::Fixed;
use crate::run::design::{Resource, Run, SpanKind};

/// The resource whose utilization is the rate of arrivals at a token bucket, divided by its limit.
pub(super) const RATE_LIMIT: &str = "rate_limit";

/// The mean utilization of one of a part's resources.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Usage {
    pub part: String,
    pub resource: String,
    /// The database that a connection pool leads to.
    pub store: Option<String>,
    /// The endpoint that a rate limit belongs to.
    pub endpoint: Option<String>,
    /// The part's instances or pods that were running at the end.
    pub instances: u32,
    pub mean: Fixed,
    pub busiest_node: Fixed,
}

impl Usage {
    pub(crate) fn is_rate_limit(&self) -> bool {
        self.resource == RATE_LIMIT
    }

    /// Identifies its row in the saturation table. A part's workers, cores and disk share one.
    pub(crate) fn row(&self) -> (&str, Option<&str>, bool) {
        (&self.part, self.store.as_deref().or(self.endpoint.as_deref()), self.is_rate_limit())
    }

    pub(crate) fn is_same_resource(&self, other: &Self) -> bool {
        self.row() == other.row() && self.resource == other.resource
    }
}

/// A part, a resource, and the index of a pool's database or of a rate limit's endpoint.
type ResourceKey = (usize, &'static str, Option<usize>);

#[derive(Default)]
pub(super) struct UsageMeter {
    seconds: u32,
    /// The busy seconds of each node and client. The client is 0 unless each one has its own token bucket.
    busy: Map<ResourceKey, Map<(u32, u64), f64>>,
    /// The seconds at whose end syncs were piling up in each part.
    disk_backlogs: Map<usize, u32>,
}

impl UsageMeter {
    pub(crate) fn record_second(&mut self, run: Run<'_>) {
        self.seconds += 1;
        for part in 0..run.design().parts.len() {
            for usage in run.resource_loads(part) {
                self.add((part, usage.resource.id(), usage.store), (usage.node, 0), usage.load);
            }
            if run.has_disk_backlog(part) {
                *self.disk_backlogs.get_or_insert_with(part, || 0) += 1;
            }
            self.record_rate_limits(run, part);
        }
    }

    fn add(&mut self, resource: ResourceKey, holder: (u32, u64), seconds: f64) {
        *self.busy.get_or_insert_with(resource, Map::new).get_or_insert_with(holder, || 0.0) += seconds;
    }

    fn record_rate_limits(&mut self, run: Run<'_>, index: usize) {
        let part = &run.design().parts[index];
        // Consumers ignore their rate limits.
        if part.consumes().is_some() {
            return;
        }
        let is_by_client = part.settings.choice("rate_limit_by") == "client";
        let limits = part.endpoints.iter().enumerate().map(|(at, it)| (Some(at), it.config.rate_limit));
        for (endpoint, limit) in
            limits.chain([(None, part.settings.real(RATE_LIMIT))]).filter(|it| it.1 > 0.0)
        {
            for span in run.ended_spans().take_while(|span| span.end + SECOND > run.now()) {
                if span.kind == SpanKind::Serve
                    && usize::from(span.part) == index
                    && endpoint.is_none_or(|at| run.endpoint_of(span) == Some(&part.endpoints[at].name))
                {
                    let client = if is_by_client { span.client() } else { 0 };
                    self.add((index, RATE_LIMIT, endpoint), (span.node, client), 1.0 / limit);
                }
            }
        }
    }

    /// Leaves out the disks that kept up most of the time. With group commit, a busy disk is no sign of a limit.
    pub(crate) fn usages(&self, run: Run<'_>) -> Vec<Usage> {
        let parts = &run.design().parts;
        let limited = self.busy.iter().filter(|((part, resource, _), _)| {
            *resource != Resource::Disk.id()
                || self.disk_backlogs.get(part).is_some_and(|it| 2 * it > self.seconds)
        });
        let usages = limited.map(|(&(part, resource, detail), holders)| {
            let is_limit = resource == RATE_LIMIT;
            let loads = holders.iter().map(|(&(node, _), busy)| {
                // Each pod on a node has its own bucket.
                let buckets =
                    if is_limit { run.workers_of(part, node..node + 1).instances.max(1) } else { 1 };
                (busy / f64::from(self.seconds * buckets)).min(1.0)
            });
            Usage {
                part: parts[part].name.clone(),
                resource: resource.to_owned(),
                store: detail.filter(|_| !is_limit).map(|store| parts[store].name.clone()),
                endpoint: detail.filter(|_| is_limit).map(|at| parts[part].endpoints[at].name.clone()),
                instances: run.workers(part).instances,
                mean: Fixed::new(loads.clone().sum::<f64>() / holders.len() as f64),
                busiest_node: Fixed::new(loads.fold(0.0, f64::max)),
            }
        });
        usages.collect()
    }
}
