//! The node views of backends and routers. For balancers, see [`super::balancer::view`].

use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{Body, Detail, Item, NodeView, Text};

use super::backend::{Backend, Stage};
use super::router::{MISSES, Router};

/// Builds a backend's node view.
pub(super) fn backend(me: &Backend, look: &NodeStatus, detail: Detail) -> NodeView {
    let role = if me.config.is_database { "role-database" } else { "role-backend" };
    let mut view = NodeView::new(Body::Backend, role);
    view.hue = u32::from(me.failing);
    if detail >= Detail::Card {
        view.items.push(Item::Queue(look.busy, look.waiting, me.config.set.queue_limit));
        view.items.push(Item::Fact("lb-served", me.served.to_string()));
        view.items.push(Item::Fact("lb-errors", me.errors.to_string()));
        if me.failing {
            view.items.push(Item::Line(Text::new("lb-answers-errors")));
        }
        if me.draining {
            view.items.push(Item::Line(Text::new("lb-draining")));
        }
    }
    if detail == Detail::Full {
        view.items.push(Item::Fact("lb-turned-away", me.turned_away.to_string()));
        view.items.push(Item::Fact("lb-stopped", me.stopped.to_string()));
        let called = me.running.iter().filter(|(_, r)| matches!(r.stage, Stage::Called)).count();
        if me.config.database.is_some() {
            view.items.push(Item::Fact("lb-waits-for-database", called.to_string()));
        }
    }
    view
}

/// Builds a router's node view.
pub(super) fn router(me: &Router, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-front-router");
    if detail >= Detail::Card {
        view.items.push(Item::Fact("lb-forwarded", me.forwarded.to_string()));
        view.items.push(Item::Fact("lb-flows-moved", me.moved.to_string()));
    }
    if detail == Detail::Full {
        let rows = me.config.balancers.iter().enumerate().map(|(at, node)| {
            let count = me.config.flows.iter().filter(|f| me.balancer(**f) == Some(at as u32)).count();
            (node.0, count.to_string(), u32::from(me.missed[at] >= MISSES))
        });
        view.items.push(Item::Matrix("lb-flows-by-balancer", rows.collect()));
    }
    view
}
