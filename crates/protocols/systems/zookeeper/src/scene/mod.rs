//! The scene: the ensemble and its clients, above either the transaction logs or the lock's timeline.
//!
//! Stories can spotlight these ids:
//!
//! - Boxes: `ensemble` and `contenders`.
//! - Logs board: `committed`, `only-on-one`, `discarded`, and `log-n1` and so on for the rows.
//! - Clocks board: `cut-off`, `expiry`, `expired-holder`, `wakeups`, and `lock-p1` and so on for the rows.

pub(crate) mod ensemble;
mod labels;
mod lock;
mod logs;
mod window;

use netsplit_sim::scene::{BoardKind, Counter, Flow, FlowKind, Group, Quorum, Scene, SceneContext, Tone};
use netsplit_sim::text;

use super::Member;
use super::message::Role;
use ensemble::Ensemble;
use netsplit_parts::client::{Client, OpenOperation};

/// The name of the total of lock acquisitions.
pub(crate) const ACQUISITIONS: &str = "acquisitions";

/// The name of the total of watch events that clients have received.
pub(crate) const WAKEUPS: &str = "watch_events";

/// The color of the lock and of its holder.
const LOCK_HUE: u32 = 4;
/// With more contenders than this, their sessions get no lines.
const MAX_SESSION_LINES: usize = 6;

pub(super) fn build(
    members: &[(usize, &Member)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let Some(ensemble) = Ensemble::new(members, context) else { return scene };
    let mut servers: Vec<u32> = ensemble.servers.iter().map(|(node, _)| *node).collect();
    if servers.len() > 3 {
        // The last server wins the first election. In a wide circle, the first place is nearest to the clients.
        servers.rotate_right(1);
    }
    let contenders = ensemble.contenders.iter().map(|(node, _)| *node);
    scene.columns = vec![
        Group::boxed("ensemble", text!("scene-zk-ensemble"))
            .note(text!("scene-zk-ensemble-note"))
            .nodes(servers)
            .circle()
            .quorum(Quorum::Majority),
        Group::boxed("contenders", text!("scene-zk-contenders")).nodes(contenders),
    ];
    scene.labels = labels::all(&ensemble, clients);
    scene.flows = flows(&ensemble, clients);
    scene.counters =
        if ensemble.contenders.is_empty() { ensemble_counters(&ensemble) } else { lock_counters(&ensemble) };
    if context.wants(BoardKind::Clocks) && !ensemble.contenders.is_empty() {
        lock::add_board(&mut scene, &ensemble);
    } else {
        logs::add_board(&mut scene, &ensemble);
    }
    scene
}

fn flows(ensemble: &Ensemble<'_>, clients: &[(usize, &Client)]) -> Vec<Flow> {
    let followers = ensemble.servers.iter().filter(|(_, server)| server.role == Role::Following);
    let mut flows: Vec<Flow> = followers
        .map(|(node, server)| Flow::new(server.following.leader.0, *node).hue(server.current_epoch as u32))
        .collect();
    if ensemble.contenders.len() <= MAX_SESSION_LINES {
        let sessions =
            ensemble.contenders.iter().map(|(node, contender)| Flow::new(*node, contender.server().0));
        flows.extend(sessions.map(|flow| flow.kind(FlowKind::Heartbeat)));
    }
    for (index, client) in clients {
        let node = *index as u32;
        if let Some(OpenOperation { server, .. }) = client.oldest_open() {
            flows.push(Flow::new(node, server));
        } else if let Some(server) = ensemble.source_of_stale_read(node, client) {
            flows.push(Flow::new(server, node).tone(Tone::Warning));
        }
    }
    flows
}

fn ensemble_counters(ensemble: &Ensemble<'_>) -> Vec<Counter> {
    let servers = || ensemble.servers.iter().filter(|(node, _)| ensemble.context.is_running(*node));
    let leaders = servers().filter(|(_, server)| server.established()).count() as u64;
    let in_sync = servers().filter(|(node, server)| ensemble.is_in_sync(*node, server)).count() as u64;
    vec![
        Counter::count(text!("scene-zk-epoch"), ensemble.latest.1.current_epoch),
        Counter::count(text!("scene-zk-leaders"), leaders).tone(if leaders == 1 {
            Tone::Good
        } else {
            Tone::Bad
        }),
        Counter::part(text!("scene-zk-in-sync"), in_sync, ensemble.servers.len() as u64),
    ]
}

fn lock_counters(ensemble: &Ensemble<'_>) -> Vec<Counter> {
    let contenders = || ensemble.contenders.iter().map(|(_, contender)| contender);
    let holders = contenders().filter(|contender| contender.holds).count() as u64;
    let [acquisitions, wakeups] = [ACQUISITIONS, WAKEUPS].map(|name| ensemble.context.total(name));
    let wakeup_tone = if wakeups > acquisitions * 2 { Tone::Warning } else { Tone::Normal };
    vec![
        Counter::count(text!("scene-zk-holders"), holders).tone(if holders > 1 {
            Tone::Bad
        } else {
            Tone::Normal
        }),
        Counter::count(text!("scene-zk-acquisitions"), acquisitions),
        Counter::count(text!("scene-zk-wakeups"), wakeups).tone(wakeup_tone),
    ]
}
