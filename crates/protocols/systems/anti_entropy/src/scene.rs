//! The scene: the replicas in one box, and a board with the version of each key that they store.
//!
//! Ids for spotlights: `replicas` (the box), `repair` (the latest repair), `held-n1` (a replica's versions that
//! have the highest timestamp), `stale` (all other versions), `lost` (a lost write) and a key's name (its column).

use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value, is_name};
use netsplit_parts::workload::Workload;
use netsplit_sim::scene::{
    Board, Chip, Column, Counter, Fill, Flow, Group, Header, NodeLabel, Note, ReplicaState, Row, Scene,
    SceneContext, Table, Tone, Trend, time,
};
use netsplit_sim::small::Map;
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use crate::protocol::{Replica, Version, VersionedValue};

const MAX_KEYS: usize = 20;
/// With more keys than this, the board omits timestamps and lost writes.
const MAX_DETAILED_KEYS: usize = 4;
/// How long a repair stands out on the map and the board.
const REPAIR_VISIBLE_FOR: Nanos = SECOND / 2;
/// A clock that is off by more than this is faulty.
const CLOCK_TOLERANCE: Nanos = SECOND / 10;
const CURRENT_HUE: u32 = 2;

/// A replica's recent history, kept only for the scene.
#[derive(Clone, Debug, Default)]
pub(crate) struct Trail {
    /// The latest client write to each key, with the version that the replica stored before it.
    pub writes: Map<u64, (VersionedValue, Option<Version>)>,
    /// The elapsed time of each of those writes.
    pub written_at: Map<u64, Nanos>,
    /// The recent repairs that the replica received, oldest first.
    pub repairs: Vec<Repair>,
}

impl Trail {
    pub(crate) fn forget_old_repairs(&mut self, elapsed: Nanos) {
        self.repairs.retain(|repair| repair.is_recent(elapsed));
    }
}

/// A version that a replica has copied from a peer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Repair {
    pub key: u64,
    /// The value that it replaced.
    pub previous: Option<u64>,
    pub peer: u32,
    /// The replica's elapsed time.
    pub at: Nanos,
}

impl Repair {
    fn is_recent(&self, elapsed: Nanos) -> bool {
        elapsed.saturating_sub(self.at) < REPAIR_VISIBLE_FOR
    }
}

struct Replicas<'a> {
    replicas: Vec<&'a Replica>,
    /// The highest version of each key at any replica.
    highest: Map<u64, Version>,
    context: &'a SceneContext<'a>,
}

pub(crate) fn scene(
    servers: &[(usize, &Replica)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let replicas = Replicas::new(servers, context);
    let mut scene = Scene::default();
    scene.columns.push(boxes(servers.len(), clients));
    for (node, replica) in (0..).zip(&replicas.replicas) {
        // The stage reports a faulty clock in red, which "up to date" should not share.
        let is_clock_faulty = context.status(node).clock.abs_diff(context.now()) > CLOCK_TOLERANCE;
        let mut state = replicas.state(replica);
        if is_clock_faulty && state.tone == Tone::Normal {
            state = Note::default();
        }
        let hue = if state.tone == Tone::Normal { CURRENT_HUE } else { 0 };
        scene.labels.push(NodeLabel::new(node, text!("scene-kind-replica")).state(state).hue(hue));
    }
    let workload = clients.first().and_then(|(_, client)| small_workload(client, context.now()));
    if workload.is_some() && clients.len() <= servers.len() {
        // Its requests may be seconds apart, which is too rare to keep a link on the map.
        scene.flows.extend(clients.iter().map(|(node, client)| Flow::new(*node as u32, client.server().0)));
    }
    scene.flows.extend(replicas.latest_repair());
    let mut table = replicas.table(workload.map_or(0, |workload| workload.keys));
    table.trend =
        (!context.is_story && !table.columns.is_empty()).then(|| replicas.trend(table.columns.len()));
    scene.board = Some(Board::Versions(table));
    scene.counters = replicas.counters();
    scene.legend = vec![
        Chip::new(text!("scene-anti-entropy-legend-highest")).hue(CURRENT_HUE).fill(Fill::Faded),
        Chip::new(text!("scene-anti-entropy-legend-repaired")).hue(CURRENT_HUE),
        Chip::new(text!("scene-anti-entropy-legend-stale")).fill(Fill::Tinted).tone(Tone::Warning),
        Chip::new(text!("scene-anti-entropy-legend-lost")).fill(Fill::Lost),
    ];
    scene
}

/// Returns the workload if it has begun to write to a few keys, and each client stays with one replica.
fn small_workload(client: &Client, now: Nanos) -> Option<&Workload> {
    Some(&client.config().workload).filter(|it| {
        it.keys <= MAX_DETAILED_KEYS as u64 && it.sticky && it.read_share < 1.0 && it.start <= now
    })
}

/// Arranges the replicas in a circle. If each has its own client, they form a row below their clients instead, so
/// that a partition is a straight line.
fn boxes(count: usize, clients: &[(usize, &Client)]) -> Group {
    let replicas = Group::boxed("replicas", text!("scene-anti-entropy-replicas")).nodes(0..count as u32);
    if clients.len() != count || !(4..=6).contains(&count) {
        return replicas.circle();
    }
    let clients = Group::default().nodes(clients.iter().map(|(node, _)| *node as u32));
    Group::default().groups([clients.row(), replicas.row()]).column()
}

impl<'a> Replicas<'a> {
    fn new(servers: &[(usize, &'a Replica)], context: &'a SceneContext<'a>) -> Self {
        let mut highest: Map<u64, Version> = Map::new();
        for (key, item) in servers.iter().flat_map(|(_, replica)| replica.items.iter()) {
            let version = highest.get_or_insert_with(*key, || item.version);
            *version = item.version.max(*version);
        }
        Self { replicas: servers.iter().map(|(_, replica)| *replica).collect(), highest, context }
    }

    fn is_current(&self, replica: &Replica, key: u64) -> bool {
        replica.items.get(&key).map(|item| &item.version) == self.highest.get(&key)
    }

    fn stale_keys(&self, replica: &Replica) -> usize {
        self.highest.keys().filter(|key| !self.is_current(replica, **key)).count()
    }

    fn state(&self, replica: &Replica) -> Note {
        match self.stale_keys(replica) {
            0 => text!("scene-anti-entropy-up-to-date").into(),
            count => Note::new(text!("scene-anti-entropy-stale-keys", count = count), Tone::Warning),
        }
    }

    /// Iterates over the repairs at a replica that still stand out, newest first.
    fn recent_repairs(&self, node: u32) -> impl Iterator<Item = &'a Repair> {
        let elapsed = self.context.status(node).elapsed;
        let repairs = &self.replicas[node as usize].trail.repairs;
        repairs.iter().rev().take_while(move |repair| repair.is_recent(elapsed))
    }

    fn latest_repair(&self) -> Option<Flow> {
        let repairs = (0..self.replicas.len() as u32)
            .filter_map(|node| Some((node, self.recent_repairs(node).next()?)));
        let (node, repair) = repairs
            .min_by_key(|(node, repair)| self.context.status(*node).elapsed.saturating_sub(repair.at))?;
        let count = self.recent_repairs(node).take_while(|other| other.at == repair.at).count();
        let label = match self.repaired_item(node, repair.key) {
            Some((item, _)) if count == 1 => {
                format!("{} = {}", format_key(repair.key), format_value(item.value))
            }
            _ => text!("scene-anti-entropy-repair", count = count),
        };
        Some(Flow::new(repair.peer, node).id("repair").label(label).hue(CURRENT_HUE))
    }

    /// Returns a replica's item for a key with the repair that has just brought it, unless a client has written it since.
    fn repaired_item(&self, node: u32, key: u64) -> Option<(&'a VersionedValue, &'a Repair)> {
        let replica = self.replicas[node as usize];
        let repair = self.recent_repairs(node).find(|repair| repair.key == key)?;
        let is_overwritten = replica.trail.written_at.get(&key).is_some_and(|at| *at > repair.at);
        if is_overwritten { None } else { Some((replica.items.get(&key)?, repair)) }
    }

    /// Returns a replica's latest write to a key, if it lost to an earlier write or to one that had not seen it.
    fn lost_write(&self, replica: &Replica, key: u64) -> Option<VersionedValue> {
        let (write, previous) = *replica.trail.writes.get(&key)?;
        let version = Some(write.version);
        let is_concurrent_winner = |other: &&Replica| {
            let theirs = other.trail.writes.get(&key);
            theirs.is_some_and(|(item, previous)| item.version > write.version && *previous < version)
        };
        let is_replaced = replica.items.get(&key)?.version > write.version;
        (is_replaced && (previous > version || self.replicas.iter().any(is_concurrent_winner)))
            .then_some(write)
    }

    /// Says when a replica's latest write to a key really arrived, if it was lost or made another write lose.
    fn conflict(&self, node: u32, key: u64) -> Option<Note> {
        let replica = self.replicas[node as usize];
        let (write, _) = replica.trail.writes.get(&key)?;
        let age = self.context.status(node).elapsed.saturating_sub(*replica.trail.written_at.get(&key)?);
        let value = format_value(write.value);
        let at = time(self.context.now().saturating_sub(age));
        if self.lost_write(replica, key).is_some() {
            return Some(Note::new(text!("scene-anti-entropy-lost", value = value, time = at), Tone::Bad));
        }
        let has_won = self.highest.get(&key) == Some(&write.version)
            && self.replicas.iter().any(|other| self.lost_write(other, key).is_some());
        has_won.then(|| text!("scene-anti-entropy-won", value = value, time = at).into())
    }

    /// Chooses the keys on the board. The first `expected` ones are there before they are written, so that no column moves.
    fn keys(&self, expected: u64) -> Vec<u64> {
        let written = self.highest.keys().copied().filter(|key| *key >= expected);
        let (named, numbered): (Vec<u64>, Vec<u64>) = written.partition(|key| is_name(*key));
        named.into_iter().chain(0..expected).chain(numbered).take(MAX_KEYS).collect()
    }

    fn column(&self, key: u64, is_detailed: bool) -> Column {
        let header = Header::new(format_key(key)).id(format_key(key));
        let stale = self.replicas.iter().filter(|replica| !self.is_current(replica, key)).count();
        let note = (is_detailed && stale > 0)
            .then(|| Note::new(text!("scene-anti-entropy-stale-copies", count = stale), Tone::Warning));
        Column::new(header.note(note.unwrap_or_default()))
    }

    fn table(&self, expected_keys: u64) -> Table {
        let keys = self.keys(expected_keys);
        let is_detailed = keys.len() <= MAX_DETAILED_KEYS;
        let column = |key: &u64| self.column(*key, is_detailed);
        let mut table = Table::new(text!("scene-anti-entropy-title"), keys.iter().map(column).collect())
            .subtitle(text!("scene-anti-entropy-subtitle"));
        for (node, replica) in (0..).zip(&self.replicas) {
            let cells = keys.iter().map(|key| self.cell(node, *key, is_detailed));
            let conflict =
                if is_detailed { keys.iter().find_map(|key| self.conflict(node, *key)) } else { None };
            let note = conflict.unwrap_or_else(|| self.state(replica));
            table.rows.push(Row::new(Header::node(node), cells.collect()).note(note));
        }
        table
    }

    /// Returns the chart of stale copies, for a board with this many columns.
    fn trend(&self, columns: usize) -> Trend {
        let stale: usize = self.replicas.iter().map(|replica| self.stale_keys(replica)).sum();
        let total = self.highest.len().max(columns) * self.replicas.len();
        let header = Header::new(text!("scene-anti-entropy-trend")).note(text!(
            "scene-anti-entropy-trend-value",
            stale = stale,
            total = total
        ));
        Trend::new(header, "stale_copies", total as f64)
    }

    fn cell(&self, node: u32, key: u64, is_detailed: bool) -> Vec<Chip> {
        let replica = self.replicas[node as usize];
        let chip = |item: &VersionedValue| {
            let detail =
                is_detailed.then(|| text!("scene-anti-entropy-timestamp", time = time(item.version.time)));
            Chip::new(format_value(item.value)).detail(detail.unwrap_or_default())
        };
        let lost = if is_detailed { self.lost_write(replica, key) } else { None };
        let stale = |chip: Chip| chip.fill(Fill::Tinted).tone(Tone::Warning).id("stale");
        let no_value = || Chip::new(text!("scene-anti-entropy-no-value"));
        let stored = match (replica.items.get(&key), self.is_current(replica, key)) {
            (Some(item), true) => {
                let chip = chip(item).hue(CURRENT_HUE).id(format!("held-{}", self.context.name(node)));
                match self.repaired_item(node, key).map(|(_, repair)| repair.previous) {
                    // Beside a lost write, the timestamp explains more.
                    Some(Some(previous)) if is_detailed && lost.is_none() => {
                        chip.detail(text!("scene-anti-entropy-previous", value = format_value(previous)))
                    }
                    Some(_) => chip,
                    None => chip.fill(Fill::Faded),
                }
            }
            (Some(item), false) => stale(chip(item)),
            (None, true) => no_value().fill(Fill::Missing),
            (None, false) if is_detailed => stale(no_value()),
            (None, false) => Chip::new("").fill(Fill::Missing).id("stale"),
        };
        std::iter::once(stored).chain(lost.map(|item| chip(&item).fill(Fill::Lost).id("lost"))).collect()
    }

    fn counters(&self) -> Vec<Counter> {
        let replicas = (0..)
            .zip(&self.replicas)
            .map(|(node, replica)| ReplicaState { node, is_current: self.stale_keys(replica) == 0 });
        let differs = |key: &&u64| self.replicas.iter().any(|replica| !self.is_current(replica, **key));
        let divergent = self.highest.keys().filter(differs).count();
        let mut counters = vec![
            self.context.replica_counter(text!("scene-anti-entropy-current"), replicas),
            Counter::problem(text!("scene-anti-entropy-divergent"), divergent as u64, Tone::Warning),
        ];
        if self.highest.len() <= MAX_DETAILED_KEYS {
            let losers =
                |key: &u64| self.replicas.iter().filter_map(|replica| self.lost_write(replica, *key)).count();
            let lost: usize = self.highest.keys().map(losers).sum();
            counters.push(Counter::problem(
                text!("scene-anti-entropy-recently-lost"),
                lost as u64,
                Tone::Bad,
            ));
        }
        counters
    }
}
