//! How nodes are displayed, and the cluster's metrics.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::view::{
    Body, ClusterView, Detail, IntervalStyle, Item, LaneBand, Mark, NodeView, TableRow, Text,
    TimelineInterval, localized,
};

use super::lock::Lock;
use super::node::Node;
use super::store::Store;
use super::worker::Worker;
use netsplit_parts::declare::gauge;
use netsplit_parts::measures;
use netsplit_parts::names;
use netsplit_parts::paxos::views::{log_view, refused_writes_fact};

measures! {
    /// Metrics over all nodes.
    pub(crate) struct Measured {
        /// Workers that believe that they hold the lease.
        holders: gauge(),
        /// The last token that was handed out.
        token: gauge(),
        /// Requests that the store rejected for an old token.
        fenced: gauge(),
        /// Writes that the store accepted although it had seen a newer token.
        stale: gauge(),
    }
}

fn name(node: Option<NodeId>, none_id: &'static str) -> String {
    node.map_or_else(|| localized(none_id, &[]), |node| format!("n{}", node.0 + 1))
}

pub(super) fn worker(worker: &Worker, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = if worker.token.is_some() { "role-holder" } else { "role-waiter" };
    let mut view = NodeView::new(Body::Ring, role);
    let Some(token) = worker.token else {
        if detail == Detail::Full {
            view.items.push(Item::fact("lease-holder", name(worker.holder, "phrase-unknown")));
            view.items.push(Item::fact("lease-rejected", worker.rejected.to_string()));
        }
        return view;
    };
    let now = worker.lease_clock(status);
    // Mark it as in doubt if its own clock says that the lease has expired.
    view.mark = if now < worker.lease_expiry { Mark::Leader } else { Mark::LeaderInDoubt };
    view.hue = token as u32;
    if detail >= Detail::Card {
        view.caption = localized("phrase-token", &[("token", &token)]);
        view.items.push(Item::Timer {
            label: "lease-left",
            remaining: worker.lease_expiry.saturating_sub(now),
            total: worker.config.ttl,
        });
        view.items.push(Item::fact("lease-token", token.to_string()));
        view.items.push(Item::fact("lease-jobs", worker.jobs.len().to_string()));
        view.items.push(Item::TimelineInterval(TimelineInterval {
            style: IntervalStyle::Lease,
            text: Text::new("lease-with-token").with("token", token),
            hue: token as u32,
            // Convert to wall clock time, even if the worker uses the monotonic clock.
            until: Some((status.clock + worker.lease_expiry).saturating_sub(now)),
        }));
    }
    if detail == Detail::Full {
        view.items.push(Item::Interval {
            label: "lease",
            start: worker.lease_start,
            end: worker.lease_expiry,
        });
        view.items.push(Item::fact("lease-rejected", worker.rejected.to_string()));
    }
    view
}

pub(super) fn lock(lock: &Lock, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = log_view(&lock.core, status, detail);
    // The holder comes from replaying the decided log, so only a running server knows it.
    if detail >= Detail::Card && status.up {
        let holder = name(lock.holder.map(|(node, _)| node), "phrase-nobody");
        view.items.insert(0, Item::fact("lease-holder", holder));
        view.items.insert(1, Item::fact("lease-token", lock.token.to_string()));
    }
    view
}

pub(super) fn store(store: &Store, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, "role-store");
    view.hue = store.state.token as u32;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-token", &[("token", &store.state.token)]);
    if status.up {
        view.items.push(Item::fact("lease-fenced-count", store.fenced.to_string()));
        view.items.push(Item::fact("lease-stale-count", store.stale.to_string()));
    }
    if detail == Detail::Full {
        if status.up {
            view.items.push(Item::fact("lease-writes", store.accepted.0.to_string()));
            view.items.extend(refused_writes_fact(store.refused()));
        }
        let values = store.state.document.values.iter();
        let rows = values.map(|(key, value)| TableRow {
            name: names::format_key(*key),
            value: names::format_value(*value),
            hue: 0,
        });
        view.items.push(Item::Table { label: "values", rows: rows.collect() });
    }
    view
}

pub(super) fn cluster(nodes: &[(usize, &Node)], up: &[bool]) -> ClusterView {
    let mut view = ClusterView::default();
    let mut last_token = 0;
    let mut fenced = 0;
    let mut stale = 0;
    for (index, node) in nodes {
        match node {
            Node::Worker(worker) => {
                if up[*index]
                    && let Some(token) = worker.token
                {
                    view.bands.push(LaneBand {
                        lane: "holders",
                        label: localized(
                            "phrase-node-token",
                            &[("node", &format_args!("n{}", index + 1)), ("token", &token)],
                        ),
                        hue: token as u32,
                    });
                }
            }
            Node::Lock(lock) => last_token = last_token.max(lock.token),
            Node::Store(store) => (fenced, stale) = (store.fenced, store.stale),
        }
    }
    let measured = Measured {
        holders: view.bands.len() as f64,
        token: last_token as f64,
        fenced: fenced as f64,
        stale: stale as f64,
    };
    view.values = measured.values();
    view
}
