//! Compares the nodes' TrueTime intervals with the true time.

use netsplit_parts::narration::Reason;
use netsplit_parts::truetime::Interval;
use netsplit_sim::declare::Aspect;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::Cluster;
use crate::PlantedBug;
use crate::scene::uncertainty;
use crate::server::advanced;

/// Returns the current interval of each running node that has a clock fault.
fn faulty_clocks(cluster: &Cluster<'_>) -> Vec<(u32, Interval)> {
    let context = cluster.context;
    let clock = |node: u32| context.status(node).clock;
    let servers = cluster.servers.iter().map(|(node, server)| (*node, server.interval_at(clock(*node))));
    let clients = cluster
        .libraries
        .iter()
        .filter_map(|(node, it)| Some((*node, advanced((*it.last_reading)?, clock(*node)))));
    servers
        .chain(clients)
        .filter(|(node, _)| context.is_running(*node) && clock(*node) != context.now())
        .collect()
}

/// Returns the distance from the middle of an interval to the true time.
fn error(interval: Interval, now: Nanos) -> Nanos {
    interval.earliest.midpoint(interval.latest).abs_diff(now)
}

/// Says for each faulty clock whether its interval still contains the true time.
pub(super) fn waits(cluster: &Cluster<'_>) -> Vec<Reason> {
    let now = cluster.context.now();
    let describe = |(node, interval): (u32, Interval)| {
        let is_ahead = interval.earliest > now;
        let id = match (cluster.voters.contains(&node), is_ahead) {
            _ if !is_ahead && interval.latest >= now => {
                return Reason::tolerated(Text::new("why-spanner-clock-covered")).by([node]).setting("poll");
            }
            (true, true) => "why-spanner-clock-ahead",
            (true, false) => "why-spanner-clock-behind",
            (false, true) => "why-spanner-client-clock-ahead",
            (false, false) => "why-spanner-client-clock-behind",
        };
        let text = Text::new(id).with("error", Arg::Time(error(interval, now)));
        Reason::degrading(text.with("uncertainty", Arg::Time(uncertainty(interval)))).by([node]).vary("poll")
    };
    faulty_clocks(cluster).into_iter().map(describe).collect()
}

/// Returns the assumption on which the order of transactions rests, unless a planted bug breaks that order.
pub(super) fn risk(cluster: &Cluster<'_>) -> Option<Reason> {
    let risk = Reason::risk(Aspect::Consistency, Text::new("why-spanner-truetime"));
    (cluster.config.broken == PlantedBug::Nothing).then(|| risk.vary("master").vary("drift").vary("poll"))
}
