//! The map: one server in each zone, and a stripe across the zones for each Paxos group.

use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value};
use netsplit_parts::paxos::views::slot_value;
use netsplit_parts::truetime::Interval;
use netsplit_sim::history::{Outcome, Step};
use netsplit_sim::scene::{Chip, Fill, Group, NodeLabel, Note, Scene, Stripe, StripeCell, Tone, duration};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::commit::FollowedCommit;
use super::order::{self, Transaction};
use super::{Cluster, uncertainty};
use crate::leader::Stage;
use crate::message::group_name;
use crate::replica::Replica;
use crate::server::Server;

/// A true time this close to an interval counts as inside it, because the scene only extrapolates the clocks.
const CLOCK_TOLERANCE: Nanos = MILLISECOND;
/// The number of keys that a client's label names.
const MAX_KEYS: usize = 2;

pub(super) fn add_to(
    scene: &mut Scene,
    cluster: &Cluster<'_>,
    clients: &[(usize, &Client)],
    commit: Option<&FollowedCommit<'_>>,
) {
    let zone = |node: u32| {
        Group::boxed(format!("zone-{}", node + 1), text!("scene-zone", name = node + 1)).nodes([node])
    };
    let mut zones = Group::default().groups(cluster.nodes().map(|(node, _)| zone(node))).row();
    zones.stripes = (0..cluster.config.groups).map(|group| stripe(cluster, group, commit)).collect();
    scene.columns.push(zones);
    for (node, server) in cluster.nodes() {
        scene.labels.push(
            NodeLabel::new(node, text!("scene-kind-server")).state(server_state(cluster, node, server)),
        );
    }
    let transactions = order::last_transactions(cluster);
    for &(node, client) in clients {
        if let Some(state) = client_state(cluster, node as u32, client, &transactions) {
            scene.labels.push(NodeLabel::new(node as u32, text!("scene-kind-client")).state(state));
        }
    }
}

/// Says how far a clock is off, if the true time lies outside its interval.
pub(super) fn clock_error(interval: Interval, actual: Nanos) -> Option<Note> {
    let error = duration(interval.earliest.midpoint(interval.latest).abs_diff(actual));
    if actual + CLOCK_TOLERANCE < interval.earliest {
        Some(Note::new(text!("scene-spanner-clock-ahead", error = error), Tone::Bad))
    } else if actual > interval.latest + CLOCK_TOLERANCE {
        Some(Note::new(text!("scene-spanner-clock-behind", error = error), Tone::Bad))
    } else {
        None
    }
}

fn server_state(cluster: &Cluster<'_>, node: u32, server: &Server) -> Note {
    let interval = cluster.interval(node);
    if !cluster.context.is_running(node) {
        Note::default()
    } else if clock_error(interval, cluster.context.now()).is_some() {
        Note::new(text!("scene-spanner-bound-broken"), Tone::Bad)
    } else if !cluster.reaches_majority(node) {
        Note::new(text!("scene-spanner-no-majority"), Tone::Bad)
    } else if server.replicas.iter().any(|replica| replica.commit_wait().is_some()) {
        Note::new(text!("scene-spanner-in-commit-wait"), Tone::Waiting)
    } else {
        format!("TrueTime ±{}", duration(uncertainty(interval))).into()
    }
}

fn stripe(cluster: &Cluster<'_>, group: u32, commit: Option<&FollowedCommit<'_>>) -> Stripe {
    let commit = commit.filter(|commit| commit.group == group);
    let is_available = cluster.is_available(group);
    let cells = cluster.nodes().filter_map(|(node, server)| {
        let replica = server.replicas.get(group as usize)?;
        let is_leader = replica.leader_state.is_some();
        let write = commit.and_then(|commit| write_chip(replica, commit));
        let is_on_disk = write.as_ref().is_some_and(|chip| chip.fill == Fill::Solid);
        let state = match (is_leader, cluster.reaches_majority(node)) {
            (true, true) => text!("scene-spanner-leader").into(),
            (true, false) => Note::new(text!("scene-spanner-cannot-commit"), Tone::Bad),
            (false, true) if !is_available => Note::new(text!("scene-spanner-awaits-lease"), Tone::Waiting),
            (false, _) if is_on_disk => text!("scene-spanner-follower-on-disk").into(),
            (false, _) => text!("scene-spanner-follower").into(),
        };
        Some(StripeCell::new(node, is_leader, state).chip(write.or_else(|| lock_chip(replica))))
    });
    let name = group_name(group);
    Stripe::new(
        format!("group-{name}"),
        text!("scene-spanner-group", name = name),
        group + 1,
        cells.collect(),
    )
}

/// The write that the board follows, if it is in this replica's log.
fn write_chip(replica: &Replica, followed: &FollowedCommit<'_>) -> Option<Chip> {
    let slot = followed.commit.slot.max(1);
    slot_value(&replica.core, slot)?;
    let is_synced = slot <= replica.core.decided() || replica.core.voted.contains_key(&slot);
    let fill = if is_synced || followed.commit.replicated.is_some() { Fill::Solid } else { Fill::Pending };
    Some(Chip::new(followed.write()?).hue(replica.group + 1).fill(fill))
}

/// A key that this leader keeps locked for a prepared transaction.
fn lock_chip(replica: &Replica) -> Option<Chip> {
    let prepare = replica.recent.prepare.as_ref()?;
    replica
        .leader_state
        .as_ref()?
        .active
        .get(&prepare.txn)
        .filter(|active| active.stage == Stage::Prepared)?;
    let label = text!("scene-spanner-key-locked", key = format_key(prepare.key));
    Some(Chip::new(label).fill(Fill::Tinted).tone(Tone::Warning))
}

/// Names the keys and values of a client's transaction. Returns `None` if the client's own label says enough.
fn client_state(
    cluster: &Cluster<'_>,
    node: u32,
    client: &Client,
    transactions: &[Transaction<'_>],
) -> Option<Note> {
    let lists = &cluster.context.core.lists;
    match client.activity(cluster.context.status(node).elapsed).tone {
        Tone::Waiting => {
            let steps = lists.get(client.oldest_open()?.operation.value);
            let text = match writes(&steps) {
                _ if waits_for_lock(cluster, node) => text!("scene-spanner-waits-for-lock"),
                Some(writes) => text!("scene-spanner-writing", writes = writes),
                None => text!(
                    "scene-spanner-reading",
                    keys = list(Step::decode(&steps).map(|it| format_key(it.key)))
                ),
            };
            Some(Note::new(text, Tone::Waiting))
        }
        Tone::Good => {
            let (operation, Outcome::Ok(Some(result))) = client.latest_result()? else { return None };
            let own_txn =
                transactions.iter().find(|it| it.client == node && it.finished.number == operation.number);
            if let Some(Step { key, append }) =
                own_txn.and_then(|own_txn| transactions.iter().find_map(|it| own_txn.missed_write(it)))
            {
                let text = text!("scene-spanner-missed", key = format_key(key), value = format_value(append));
                return Some(Note::new(text, Tone::Bad));
            }
            Some(Note::new(describe_success(&lists.get(operation.value), &lists.get(result)), Tone::Good))
        }
        _ => None,
    }
}

fn waits_for_lock(cluster: &Cluster<'_>, client: u32) -> bool {
    let leaders =
        cluster.servers.iter().flat_map(|server| &server.replicas).filter_map(|it| it.leader_state.as_ref());
    let mut locks = leaders.flat_map(|leader_state| &leader_state.locks.all);
    locks.any(|lock| !lock.held && lock.txn.node(cluster.servers.len() as u32).0 == client)
}

fn describe_success(steps: &[u64], result: &[u64]) -> String {
    if let Some(writes) = writes(steps) {
        return text!("scene-spanner-wrote", writes = writes);
    }
    let reads = Step::decode(steps).zip(Step::decode_reads(result)).map(|(step, elements)| {
        let last = elements.last().map_or_else(|| "–".to_owned(), |element| format_value(*element));
        format!("{} = {last}", format_key(step.key))
    });
    text!("scene-spanner-read", reads = list(reads))
}

/// Formats a transaction's writes, such as "k0 = 5, k1 = 7". Returns `None` if it is read-only.
fn writes(steps: &[u64]) -> Option<String> {
    let writes = Step::decode(steps).filter(|step| step.append > 0);
    let text = list(writes.map(|step| format!("{} = {}", format_key(step.key), format_value(step.append))));
    (!text.is_empty()).then_some(text)
}

fn list(items: impl Iterator<Item = String>) -> String {
    items.take(MAX_KEYS).collect::<Vec<_>>().join(", ")
}
