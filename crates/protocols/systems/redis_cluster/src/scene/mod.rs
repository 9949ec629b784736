//! The Redis Cluster scene: one box per shard, with a board of hash slots or of failure reports.
//!
//! Stories can spotlight these ids:
//!
//! - `shard-1` and so on: a shard's box
//! - `two-masters`, `unserved` and `migrating`: ranges of slots
//! - `migration`: the pipe between the masters that slots move between
//! - `key`: the slot of the key that the scene follows
//! - `slots-n1` and so on: the slots in a server's row
//! - `suspected`: the PFAIL and FAIL flags on the views board

mod failure_reports;
mod slot_map;

use netsplit_parts::client::Client;
use netsplit_parts::followed_key::FollowedKey;
use netsplit_sim::scene::{
    BoardKind, Counter, Flow, FlowKind, Group, NodeLabel, Note, Scene, SceneContext, Tone, count,
};
use netsplit_sim::small::{self, Map};
use netsplit_sim::text;
use netsplit_sim::view::Mark;

use crate::slots::SLOTS;
use crate::{Server, Slots, Span, view};

/// The name of the total of MOVED and ASK replies.
pub(crate) const REDIRECTS: &str = "redirects";

/// The state of the cluster at one instant.
struct Cluster<'a> {
    /// The servers that have joined, ordered by shard.
    servers: Vec<&'a Server>,
    /// The actual owner of each slot.
    owners: Slots,
    context: &'a SceneContext<'a>,
}

impl Cluster<'_> {
    fn server(&self, node: u32) -> Option<&Server> {
        self.servers.iter().copied().find(|server| server.id == node)
    }

    /// Returns the number of a server's shard, counting from 1 without gaps. It is also the shard's hue.
    fn shard_number(&self, server: &Server) -> u32 {
        let shards = self.servers.chunk_by(|a, b| a.myself.shard == b.myself.shard);
        shards.take_while(|shard| shard[0].myself.shard <= server.myself.shard).count() as u32
    }

    /// Returns the servers of the shard that owns a key's slot.
    fn holders(&self, key: u64) -> Vec<u32> {
        let owner =
            self.servers.first().and_then(|any| self.server(self.owners.owner(any.plan.slot_of(key))?));
        let is_holder =
            |server: &&&Server| owner.is_some_and(|owner| owner.myself.shard == server.myself.shard);
        self.servers.iter().filter(is_holder).map(|server| server.id).collect()
    }

    /// Returns whether this owner of a slot accepts commands.
    fn is_serving(&self, owner: Option<u32>) -> bool {
        owner
            .and_then(|node| self.server(node))
            .is_some_and(|server| server.is_cluster_ok && self.context.is_running(server.id))
    }

    /// Returns whether a running master still claims slots that all belong to others by now.
    fn is_replaced(&self, server: &Server) -> bool {
        self.context.is_up(server.id)
            && server.leads()
            && server.slots.count(server.id) > 0
            && self.owners.count(server.id) == 0
    }

    /// Counts the writes that a master has executed since it lost contact with the rest of its shard.
    fn stranded_writes(&self, master: &Server) -> u64 {
        if !master.leads() || !self.context.is_up(master.id) {
            return 0;
        }
        let is_peer = |peer: &&&Server| {
            peer.id != master.id && peer.myself.shard == master.myself.shard && self.context.is_up(peer.id)
        };
        let only_on_master = |peer: &&Server| {
            let is_connected = !peer.leads() && self.context.can_reach(master.id, peer.id);
            let is_predecessor = peer.leads() && peer.myself.config_epoch < master.myself.config_epoch;
            if is_connected || is_predecessor { 0 } else { writes_missing_on(peer, master) }
        };
        self.servers.iter().filter(is_peer).map(only_on_master).min().unwrap_or(0)
    }
}

fn writes_missing_on(peer: &Server, master: &Server) -> u64 {
    let missing = |(key, values): (&u64, &Vec<u64>)| {
        let copied = peer.data.items.get(key).map_or(&[][..], Vec::as_slice);
        // Both histories start alike, so a binary search finds where they part.
        let mut low = 0;
        let mut high = values.len().min(copied.len());
        while low < high {
            let middle = (low + high) / 2;
            (low, high) = if values[middle] == copied[middle] { (middle + 1, high) } else { (low, middle) };
        }
        (values.len() - low) as u64
    };
    master.data.items.iter().map(missing).sum()
}

pub(crate) fn build(
    nodes: &[(usize, &Server)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Option<Scene> {
    let mut present = view::servers(nodes);
    present.retain(|(node, _)| context.is_present(*node));
    small::sort_by_key(&mut present, |(node, server)| small::sort_key([server.myself.shard, *node]));
    let servers = present.iter().map(|(_, server)| *server).collect();
    let cluster = Cluster { servers, owners: view::owners(&present), context };
    let followed = FollowedKey::choose(context, clients, &|key| cluster.holders(key));
    let mut scene = Scene::default();
    scene.columns.push(shard_boxes(&cluster, &followed));
    for server in &cluster.servers {
        let hue = cluster.shard_number(server);
        let label = NodeLabel::new(server.id, "Redis".into()).hue(hue).mark(crown(&cluster, server));
        scene.labels.push(label.state(server_state(&cluster, server)));
        scene.flows.extend(server.myself.master.map(|master| Flow::new(master, server.id).hue(hue)));
        for (_, source) in server.importing.runs_in(Span::ALL) {
            let pipe = |source| Flow::new(source, server.id).id("migration").kind(FlowKind::Pipe).hue(hue);
            scene.flows.extend(source.map(pipe));
        }
    }
    if context.wants(BoardKind::Views) {
        failure_reports::add_board(&mut scene, &cluster);
    } else {
        slot_map::add_board(&mut scene, &cluster, &followed);
        followed.offer_choices(&mut scene);
    }
    followed.mute_others(&mut scene, &mut cluster.servers.iter().map(|server| server.id));
    scene.counters = counters(&cluster, nodes.first()?.1);
    Some(scene)
}

fn shard_boxes(cluster: &Cluster<'_>, followed: &FollowedKey<'_>) -> Group {
    let mut shards: Map<u32, Vec<u32>> = Map::new();
    for server in &cluster.servers {
        shards.get_or_insert_with(cluster.shard_number(server), Vec::new).push(server.id);
    }
    Group::default().groups(shards.iter().map(|(number, nodes)| {
        Group::boxed(format!("shard-{number}"), text!("scene-redis-shard", number = number))
            .note(followed.box_note(nodes))
            .hue(*number)
            .nodes(nodes.clone())
    }))
}

/// Returns a solid crown for the owner of slots, and a hollow one for a master that has been replaced.
fn crown(cluster: &Cluster<'_>, server: &Server) -> Option<Mark> {
    if cluster.is_replaced(server) {
        return Some(Mark::LeaderInDoubt);
    }
    let is_owner = cluster.context.is_up(server.id) && server.leads() && cluster.owners.count(server.id) > 0;
    is_owner.then_some(Mark::Leader)
}

fn server_state(cluster: &Cluster<'_>, server: &Server) -> Note {
    let has_slots = server.slots.count(server.id) > 0;
    let is_predecessor =
        |other: &&Server| other.myself.shard == server.myself.shard && cluster.is_replaced(other);
    match server.myself.master {
        _ if !cluster.context.is_up(server.id) => Note::default(),
        Some(_) if server.candidacy.is_some() => Note::new(text!("scene-redis-candidate"), Tone::Waiting),
        Some(master) => text!("scene-redis-replica-of", master = cluster.context.name(master)).into(),
        None if !has_slots => text!("scene-redis-no-slots").into(),
        None if cluster.is_replaced(server) => Note::new(text!("scene-redis-old-master"), Tone::Warning),
        None if !server.is_cluster_ok => Note::new(text!("scene-redis-refuses"), Tone::Bad),
        None if server.lacks_replicas => Note::new(text!("scene-redis-refuses-writes"), Tone::Bad),
        None if cluster.servers.iter().any(is_predecessor) => text!("scene-redis-new-master").into(),
        None => text!("scene-redis-master").into(),
    }
}

fn counters(cluster: &Cluster<'_>, any_server: &Server) -> Vec<Counter> {
    let ranges = cluster.owners.runs_in(Span::ALL);
    let served: u32 =
        ranges.iter().filter(|(_, owner)| cluster.is_serving(*owner)).map(|(span, _)| span.width()).sum();
    let sum =
        |counter: &dyn Fn(&Server) -> u64| cluster.servers.iter().map(|server| counter(server)).sum::<u64>();
    let discarded = sum(&|server| *server.discarded);
    let stranded = sum(&|server| cluster.stranded_writes(server));
    // With WAIT, no client was told that these writes succeeded.
    let tone = |tone: Tone| if any_server.plan.config.wait > 0 { Tone::Normal } else { tone };
    let writes = if cluster.context.lost_writes > 0 {
        Counter::lost_writes(cluster.context.lost_writes)
    } else if discarded > 0 {
        Counter::count(text!("scene-redis-discarded"), discarded).tone(tone(Tone::Bad))
    } else if stranded > 0 {
        Counter::count(text!("scene-redis-unreplicated"), stranded).tone(tone(Tone::Warning))
    } else {
        Counter::new(text!("scene-redis-redirects"), count(cluster.context.total(REDIRECTS)))
    };
    let mut slots = Counter::part(text!("scene-redis-slots-served"), served.into(), SLOTS.into());
    if served == 0 {
        slots.tone = Tone::Bad;
    }
    vec![slots, writes, Counter::failed(cluster.context.core.tally.failed, Tone::Bad)]
}
