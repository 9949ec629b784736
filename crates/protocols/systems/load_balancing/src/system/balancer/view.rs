//! The node view of a balancer, and the cluster-wide metrics.

use std::num::NonZeroU32;

use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{
    Body, ClusterView, Detail, Item, LaneBand, NodeBadge, NodeView, PeerState, RequestCount, Text, WorkQueue,
};

use super::{Balancer, Ledger};
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::ClientTotals;
use netsplit_parts::measures;

measures! {
    /// The cluster-wide time series. Reports have some additional values.
    pub(crate) struct Measured {
        /// Requests that backends have finished.
        finished: total().in_chart("work"),
        /// Requests that succeeded for clients. With fan-out, each subrequest counts.
        answered: total().in_chart("work"),
        /// Attempts sent to backends.
        tries: total().in_chart("attempts"),
        /// Requests that balancers received.
        requests: total().in_chart("attempts"),
        /// The highest load per unit of weight, divided by the mean.
        imbalance: gauge(),
        /// Active requests at backends.
        open_requests: gauge().in_chart("open"),
        /// Requests queued in balancers.
        waiting: gauge().in_chart("open"),
        /// Backends that at least one balancer excludes.
        ejected: gauge(),
    }
}

impl Balancer {
    pub(super) fn node_view(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Balancer, "role-balancer");
        if detail >= Detail::Card {
            view.items.push(Item::fact("lb-open", self.calls.len().to_string()));
            if self.config.limits_connections() {
                view.items.push(Item::Queue(WorkQueue {
                    in_service: 0,
                    waiting: self.waiting_count,
                    limit: NonZeroU32::new(self.config.settings.queue_max),
                }));
                view.items.push(Item::fact("lb-waiting", self.waiting_count.to_string()));
            }
            let lone = self.peers.is_lone();
            let rows = self.peers.members().map(|(index, peer)| {
                let is_excluded = peer.is_out(status.elapsed, lone);
                PeerState {
                    node: self.node(index).0,
                    state: peer.open.to_string(),
                    hue: u32::from(is_excluded),
                }
            });
            view.items.push(Item::Matrix { label: "lb-open-by-backend", peers: rows.collect() });
            if let Some(text) = self.why() {
                view.items.push(Item::Line(text));
            }
        }
        if detail == Detail::Full {
            let ledger = self.ledger();
            let tries: u64 = self.peers.members().map(|(_, peer)| peer.tries).sum();
            let weights: u64 = self.peers.members().map(|(_, peer)| u64::from(peer.weight)).sum();
            let rows = self.peers.members().map(|(index, peer)| {
                let percent = |part: u64, total: u64| part as f64 * 100.0 / total.max(1) as f64;
                let actual = percent(peer.tries, tries);
                let ideal = percent(u64::from(peer.weight), weights);
                PeerState {
                    node: self.node(index).0,
                    state: format!("{actual:.1} % · {ideal:.1} %"),
                    hue: u32::from(actual > ideal * 1.1),
                }
            });
            view.items.push(Item::Matrix { label: "lb-share-and-ideal", peers: rows.collect() });
            for (label, value) in [
                ("lb-requests", ledger.requests),
                ("lb-tries", ledger.tries),
                ("lb-retries", ledger.retries),
                ("lb-retries-forbidden", ledger.retries_forbidden),
                ("lb-second-copies", ledger.hedges),
                ("lb-given-up", ledger.tries_given_up),
                ("lb-failed", ledger.all_failed()),
                ("lb-shed", ledger.shed()),
                ("lb-late", ledger.late),
            ] {
                view.items.push(Item::fact(label, value.to_string()));
            }
            if self.peers.panic {
                view.items.push(Item::Line(Text::new("lb-panic")));
            }
        }
        view
    }

    /// Explains the most recent pick.
    fn why(&self) -> Option<Text> {
        if let Some((client, backend)) = self.last_pick?.sticky {
            return Some(Text::new("lb-choice-sticky").with("client", client).with("c", self.node(backend)));
        }
        self.rule.why(&self.peers.view(&self.peers.ready, self.last_event_at, &self.config))
    }
}

/// Combines all balancers into a cluster view. `finished` is the number of requests that backends have
/// finished.
pub(in super::super) fn overview(
    balancers: &[&Balancer],
    finished: u64,
    clients: ClientTotals,
) -> ClusterView {
    let mut view = ClusterView::default();
    let Some(first) = balancers.first() else { return view };
    let mut max_load = 0.0f64;
    let mut total = 0u64;
    let mut ejected = 0u64;
    let mut weights = 0u64;
    let members = first.peers.members().count();
    for index in 0..first.peers.all.len() {
        if !balancers.iter().any(|balancer| balancer.peers.all[index].member) {
            continue;
        }
        let open: u64 = balancers.iter().map(|balancer| u64::from(balancer.peers.all[index].open)).sum();
        let weight = u64::from(first.peers.all[index].weight);
        weights += weight;
        max_load = max_load.max(open as f64 / weight as f64);
        total += open;
        let tries = balancers.iter().map(|balancer| balancer.peers.all[index].tries).sum();
        view.routed_requests.push(RequestCount { node: first.node(index as u32).0, requests: tries });
        let excludes = |first: &&Balancer| first.peers.all[index].is_out(first.last_event_at, members == 1);
        if balancers.iter().any(excludes) {
            ejected += 1;
            view.bands.push(LaneBand {
                lane: "ejected",
                label: format!("b{}", index + 1),
                hue: index as u32 + 1,
            });
            view.badges.push(NodeBadge { node: first.node(index as u32).0, id: "left_out" });
        }
    }
    if balancers.iter().any(|balancer| balancer.peers.panic) {
        view.bands.push(LaneBand { lane: "ejected", label: "panic".to_owned(), hue: 0 });
    }
    let imbalance = if total == 0 { 1.0 } else { max_load * weights as f64 / total as f64 };
    let sum = |counter: fn(&Ledger) -> u64| {
        balancers.iter().map(|balancer| counter(&balancer.ledger())).sum::<u64>()
    };
    let requests = sum(|ledger| ledger.requests);
    let tries = sum(|ledger| ledger.tries);
    let answered = clients.answered * u64::from(first.config.tiers.fan_out);
    let ratio = |a: u64, b: u64| if b == 0 { 0.0 } else { a as f64 / b as f64 };
    let measured = Measured {
        finished: finished as f64,
        answered: answered as f64,
        tries: tries as f64,
        requests: requests as f64,
        imbalance,
        open_requests: total as f64,
        waiting: sum(|ledger| ledger.waiting) as f64,
        ejected: ejected as f64,
    };
    view.values = measured.values();
    view.values.extend([
        ("tries_per_request", ratio(tries, requests)),
        ("wasted_share", ratio(finished.saturating_sub(answered), finished)),
        ("second_copies", sum(|ledger| ledger.hedges) as f64),
        ("retries", sum(|ledger| ledger.retries) as f64),
        ("shed", sum(Ledger::shed) as f64),
    ]);
    if first.config.reports_limits {
        view.values.extend(super::limits::metrics(balancers));
    }
    // Show the most recent pick by any balancer.
    let latest = balancers.iter().filter_map(|balancer| Some((balancer.last_pick?.clock, balancer)));
    view.latest_decision = latest.max_by_key(|(index, _)| *index).and_then(|(_, balancer)| balancer.why());
    view
}
