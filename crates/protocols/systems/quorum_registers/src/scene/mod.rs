//! The scene: the replicas with the latest read and write quorums outlined, and a board that follows one key
//! through its latest operations.
//!
//! Ids for spotlights: `replicas` and `fallbacks` (boxes), `read-quorum` and `write-quorum` (outlines), `read`
//! and `write` (the responses to the latest operation of each kind), and `held-n1` (a server's stored version).

mod board;
mod operations;

use netsplit_parts::client::Client;
use netsplit_parts::followed_key::FollowedKey;
use netsplit_parts::names::{format_key, format_value};
use netsplit_sim::scene::{
    Board, Counter, Group, NodeLabel, Note, Outline, ReplicaState, Scene, SceneContext, Tone, decimal,
};
use netsplit_sim::text;

pub(crate) use operations::{Progress, Record, RecordLog};

use crate::message::TaggedValue;
use crate::server::Server;
use crate::view::hue;
use operations::Recent;

const READ_HUE: u32 = 4;
const WRITE_HUE: u32 = 1;
/// The share of stale reads is shown once it is based on this many.
const MIN_READS_FOR_SHARE: u64 = 20;

/// The servers and the key that the scene follows.
struct Register<'a> {
    /// The replicas and fallbacks, indexed by node.
    servers: Vec<&'a Server>,
    recent: Recent,
    context: &'a SceneContext<'a>,
}

pub(crate) fn scene(
    nodes: &[(usize, &Server)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let Some((_, first)) = nodes.first() else { return scene };
    // The coordinators that are embedded in clients come after the servers.
    let servers = nodes.iter().take(first.servers.len()).map(|(_, server)| *server).collect();
    let followed =
        FollowedKey::choose(context, clients, &|_| first.replicas().iter().map(|node| node.0).collect());
    followed.offer_choices(&mut scene);
    let register = Register { servers, recent: Recent::collect(nodes, followed.key, context), context };
    scene.columns.push(register.boxes());
    scene.labels.extend((0..register.servers.len() as u32).map(|node| register.label(node)));
    scene
        .labels
        .extend(clients.iter().filter_map(|(node, client)| register.client_label(*node as u32, client)));
    scene.outlines = register.outlines();
    scene.counters = register.counters(nodes);
    scene.board = Some(Board::Versions(board::table(&register)));
    scene.legend = board::legend();
    scene
}

impl Register<'_> {
    /// Puts a few replicas in a column. Fallback servers form a row below a row of replicas.
    fn boxes(&self) -> Group {
        let copies = self.servers[0].replicas().len() as u32;
        let total = self.servers.len() as u32;
        let replicas = Group::boxed("replicas", text!("scene-quorum-replicas")).nodes(0..copies);
        if copies == total {
            return if copies <= 3 { replicas.column() } else { replicas };
        }
        let fallbacks = Group::boxed("fallbacks", text!("scene-quorum-fallbacks")).nodes(copies..total);
        let as_row = |group: Group| if group.nodes.len() <= 4 { group.row() } else { group };
        Group::default().groups([replicas, fallbacks].map(as_row)).column()
    }

    fn stored_version(&self, node: u32) -> Option<TaggedValue> {
        self.servers[node as usize].copies.versions.get(&self.recent.key).copied()
    }

    fn is_stale(&self, node: u32) -> bool {
        (0..self.servers.len() as u32).any(|other| self.stored_version(other) > self.stored_version(node))
    }

    /// Describes what is unusual about a server's version: it is stale, or it awaits handoff.
    fn remark(&self, node: u32) -> Option<Note> {
        let server = self.servers[node as usize];
        match server.copies.hints.keys().find(|(key, _)| *key == self.recent.key) {
            Some((_, home)) => {
                Some(Note::new(text!("scene-quorum-hint", node = self.context.name(home.0)), Tone::Waiting))
            }
            None => (server.is_replica && self.is_stale(node))
                .then(|| Note::new(text!("scene-quorum-stale"), Tone::Warning)),
        }
    }

    fn label(&self, node: u32) -> NodeLabel {
        let is_replica = self.servers[node as usize].is_replica;
        let kind = if is_replica { text!("scene-kind-replica") } else { text!("scene-quorum-fallback") };
        let tagged = self.stored_version(node);
        let text = match tagged {
            Some(tagged) => format!("{} = {}", format_key(self.recent.key), format_value(tagged.value)),
            None => text!("scene-quorum-no-value"),
        };
        let state = Note::new(text, self.remark(node).unwrap_or_default().tone);
        NodeLabel::new(node, kind).state(state).hue(tagged.as_ref().map_or(0, hue))
    }

    /// Labels a client whose latest operation is a stale read.
    fn client_label(&self, node: u32, client: &Client) -> Option<NodeLabel> {
        if client.in_flight() > 0 {
            return None;
        }
        let (operation, _) = client.latest_result()?;
        let is_latest_operation = |record: &&Record| (record.client, record.operation) == (node, operation);
        let read = self
            .recent
            .records
            .iter()
            .find(is_latest_operation)
            .filter(|record| self.recent.is_stale_read(record))?;
        let text = match read.version {
            Some(tagged) => text!(
                "scene-quorum-client-stale",
                key = format_key(operation.key),
                value = format_value(tagged.value)
            ),
            None => text!("scene-quorum-stale-read"),
        };
        Some(NodeLabel::new(node, text!("scene-kind-client")).state(Note::new(text, Tone::Bad)))
    }

    /// Outlines the latest quorum of each kind. A write that follows the latest read makes that one obsolete.
    fn outlines(&self) -> Vec<Outline> {
        let read = self.recent.latest_read();
        let write = self.recent.latest_write();
        let read = read.filter(|read| write.is_none_or(|write| write.began <= read.began));
        let outline = |record: Option<&Record>, id: &str, hue: u32| {
            let record = record.filter(|record| record.ended.is_some())?;
            let client = self.context.name(record.client);
            let label = if record.is_write() {
                text!("scene-quorum-write-quorum", client = client)
            } else {
                text!("scene-quorum-read-quorum", client = client)
            };
            let nodes = record.responses.iter().map(|(node, _)| *node).collect();
            Some(Outline::new(id, label, nodes).hue(hue))
        };
        let write = outline(write, "write-quorum", WRITE_HUE);
        write.into_iter().chain(outline(read, "read-quorum", READ_HUE)).collect()
    }

    /// Says whether the latest completed operation was a stale read or a lost write.
    fn latest_outcome(&self) -> Counter {
        let latest = self.recent.records.iter().rfind(|record| record.ended.is_some());
        let (value, tone) = match latest {
            Some(write) if self.recent.is_lost_write(write) => (text!("scene-quorum-lost"), Tone::Bad),
            Some(write) if write.is_write() => (text!("scene-quorum-saved"), Tone::Good),
            Some(read) if self.recent.is_stale_read(read) => (text!("scene-quorum-stale"), Tone::Bad),
            Some(_) => (text!("scene-quorum-fresh"), Tone::Good),
            None => ("–".to_owned(), Tone::Normal),
        };
        let is_write = latest.is_some_and(Record::is_write);
        let label =
            if is_write { text!("scene-quorum-latest-write") } else { text!("scene-quorum-latest-read") };
        Counter::new(label, value).tone(tone)
    }

    fn counters(&self, nodes: &[(usize, &Server)]) -> Vec<Counter> {
        let copies = self.servers[0].replicas().len() as u32;
        let replicas = (0..copies).map(|node| ReplicaState { node, is_current: !self.is_stale(node) });
        let (reads, missed) = nodes
            .iter()
            .fold((0, 0), |sum, (_, server)| (sum.0 + server.checked_reads, sum.1 + server.missed_writes));
        let freshness = if reads >= MIN_READS_FOR_SHARE {
            let share = decimal(100.0 * missed as f64 / reads as f64, 1);
            let tone = if missed == 0 { Tone::Good } else { Tone::Bad };
            Counter::new(text!("scene-quorum-missed-writes"), share).unit("%").tone(tone)
        } else {
            self.latest_outcome()
        };
        vec![self.context.replica_counter(text!("scene-quorum-current"), replicas), freshness]
    }
}
