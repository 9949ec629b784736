//! The waits of single nodes: for their disks, for gossip after a restart, and for hints. Also the effects of wrong clocks.

use netsplit_parts::narration::{NarrationContext, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Arg, Text};

use super::{STALE_READS, Servers};
use crate::gossip::Status;
use crate::halt::HaltReason;
use crate::moves::Stage;
use crate::params::{CommitLog, Config, Timestamps};
use crate::server::Server;

/// Returns the waits of all nodes.
pub(super) fn waits(context: &NarrationContext<'_>, servers: &Servers<'_>, config: &Config) -> Vec<Reason> {
    let running = || servers.iter().filter(|(node, _)| context.is_running(*node));
    let mut waits = Vec::from_iter(running().filter_map(|(_, server)| own_wait(context, server)));
    // Hints do not explain a node that cannot take them, or that serves no reads.
    let mut readable = running().filter(|(_, it)| {
        it.own.status == Status::Normal && it.halted.is_none() && !waits_for_disk(context, it)
    });
    waits.extend(readable.find_map(|(node, _)| hints(context, servers, *node, config)));
    waits.extend(wrong_clock(context, servers, config));
    waits
}

/// Returns whether a node coordinates the requests that reach it.
pub(super) fn accepts_clients(context: &NarrationContext<'_>, server: &Server) -> bool {
    let incarnation = server.own.generation.saturating_sub(1);
    context.is_running(server.me.0)
        && server.accepts_clients(incarnation, context.status(server.me.0).elapsed)
}

/// Returns whether a node holds back its acknowledgments because its disk is stalled.
pub(super) fn waits_for_disk(context: &NarrationContext<'_>, server: &Server) -> bool {
    let config = &server.config;
    let lags = context.since(server.me.0, server.buffers.synced_at) > config.max_sync_lag();
    context.core.nodes[server.me.index()].is_disk_stalled
        && (config.commitlog_sync == CommitLog::Batch || config.lwt || lags)
}

fn own_wait(context: &NarrationContext<'_>, server: &Server) -> Option<Reason> {
    let (node, config) = (server.me.0, &server.config);
    let (state, elapsed) = (&context.core.nodes[node as usize], context.status(node).elapsed);
    let wait = |id| Reason::tolerated(Text::new(id));
    Some(match (server.halted, server.own.status) {
        (Some(HaltReason::DiskFull | HaltReason::DiskFreed), _) => wait("why-cassandra-stopped").by([node]),
        (Some(HaltReason::JoinRefused(_)), _) | (_, Status::Left) => return None,
        _ if state.is_disk_full => wait("why-cassandra-disk-full").by([node]),
        _ if waits_for_disk(context, server) => {
            wait("why-cassandra-disk-blocks").by([node]).setting("commitlog_sync")
        }
        _ if state.is_disk_stalled => wait("why-cassandra-disk-lags")
            .timer(node, context.since(node, server.buffers.synced_at), config.max_sync_lag())
            .setting("commitlog_sync"),
        (_, Status::Rebuilding) if server.stage() == Stage::LearningRing => {
            wait("why-cassandra-ring-delay").timer(node, elapsed, config.ring_delay())
        }
        (_, Status::Rebuilding) => wait("why-cassandra-rebuilds").by([node]),
        (_, Status::Normal) if !accepts_clients(context, server) => {
            wait("why-cassandra-settles").timer(node, elapsed, config.settle_time())
        }
        _ => return None,
    })
}

/// Reports the writes that a running node has missed, and that a node which reaches it keeps as hints.
fn hints(
    context: &NarrationContext<'_>,
    servers: &Servers<'_>,
    target: u32,
    config: &Config,
) -> Option<Reason> {
    let holders = servers.iter().filter(|(node, server)| {
        server.halted.is_none()
            && server.store.hints_for(target).next().is_some()
            && context.are_connected(*node, target)
            && server.is_up(NodeId(target))
    });
    let hint_count = |server: &Server| server.store.hints.get(&target).map_or(0, |hints| hints.len() as u64);
    let count: u64 = holders.clone().map(|(_, server)| hint_count(server)).sum();
    (count > 0).then(|| {
        let wait = Reason::tolerated(Text::new("why-cassandra-hints")).by([target]).with("count", count);
        let wait = wait.with("period", Arg::Time(config.hint_dispatch_interval()));
        wait.awaiting(holders.map(|(node, _)| *node)).setting("hinted_handoff")
    })
}

/// Explains a wrong clock, preferring one that supplies timestamps.
fn wrong_clock(context: &NarrationContext<'_>, servers: &Servers<'_>, config: &Config) -> Option<Reason> {
    let error = |node: u32| context.status(node).clock.abs_diff(context.now());
    let stamps = |node: &u32| {
        let is_server = servers.iter().any(|(server, _)| server == node);
        !config.lwt && is_server == (config.timestamps == Timestamps::Coordinator)
    };
    let all = 0..context.core.nodes.len() as u32;
    let node = all.filter(|node| context.is_up(*node) && error(*node) >= MILLISECOND).max_by_key(stamps)?;
    let wait = if stamps(&node) {
        Reason::degrading(Text::new("why-cassandra-clock"))
            .vary("timestamps")
            .vary("lwt")
            .explains(STALE_READS)
    } else if config.lwt {
        Reason::tolerated(Text::new("why-cassandra-clock-lwt"))
    } else {
        let source = if config.timestamps == Timestamps::Client { "client" } else { "coordinator" };
        Reason::tolerated(Text::new("why-cassandra-clock-unused")).with("source", source)
    };
    let setting = if config.lwt { "lwt" } else { "timestamps" };
    Some(wait.by([node]).with("error", Arg::Time(error(node))).setting(setting))
}
