//! The node views of backends and routers. For balancers, see [`super::balancer::view`].

use std::num::NonZeroU32;

use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{Body, Detail, Item, NodeView, PeerState, Text, WorkQueue};

use super::backend::{Backend, Stage};
use super::router::{MAX_MISSED_PROBES, Router};

pub(super) fn backend(backend: &Backend, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = if backend.config.is_database { "role-database" } else { "role-backend" };
    let mut view = NodeView::new(Body::Backend, role);
    view.hue = u32::from(backend.failing);
    if detail >= Detail::Card {
        view.items.push(Item::Queue(WorkQueue {
            in_service: status.busy,
            waiting: status.waiting,
            limit: NonZeroU32::new(backend.config.settings.queue_limit),
        }));
        view.items.push(Item::fact("lb-served", backend.served.to_string()));
        view.items.push(Item::fact("lb-errors", backend.errors.to_string()));
        if backend.failing {
            view.items.push(Item::Line(Text::new("lb-answers-errors")));
        }
        if backend.draining {
            view.items.push(Item::Line(Text::new("lb-draining")));
        }
    }
    if detail == Detail::Full {
        view.items.push(Item::fact("lb-turned-away", backend.rejected.to_string()));
        view.items.push(Item::fact("lb-stopped", backend.aborted.to_string()));
        let awaiting_database =
            backend.running.iter().filter(|(_, job)| matches!(job.stage, Stage::AwaitingDependency)).count();
        if backend.config.database.is_some() {
            view.items.push(Item::fact("lb-waits-for-database", awaiting_database.to_string()));
        }
    }
    view
}

pub(super) fn router(router: &Router, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-front-router");
    if detail >= Detail::Card {
        view.items.push(Item::fact("lb-forwarded", router.forwarded.to_string()));
        view.items.push(Item::fact("lb-flows-moved", router.moved.to_string()));
    }
    if detail == Detail::Full {
        let rows = router.config.balancers.iter().enumerate().map(|(index, node)| {
            let count = router
                .config
                .flows
                .iter()
                .filter(|flow| router.balancer(**flow) == Some(index as u32))
                .count();
            PeerState {
                node: node.0,
                state: count.to_string(),
                hue: u32::from(router.missed[index] >= MAX_MISSED_PROBES),
            }
        });
        view.items.push(Item::Matrix { label: "lb-flows-by-balancer", peers: rows.collect() });
    }
    view
}
