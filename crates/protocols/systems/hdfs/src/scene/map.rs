//! The map: racks, the state of each node, and the transfers between DataNodes.

use netsplit_parts::client::Client;
use netsplit_parts::names::format_key;
use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::scene::{Chip, Flow, FlowKind, Group, NodeLabel, Note, Scene, SceneContext, Tone};
use netsplit_sim::{NodeId, text};

use super::placement::{StoredBlock, VISIBLE_BLOCKS, replica_chip};
use super::{Cluster, DATA_HUE};
use crate::client::{Op, Stage};
use crate::{DataNode, NameNode, State};

/// A rack with more DataNodes than this is drawn as a grid.
const MAX_RACK_HEIGHT: usize = 4;

/// Builds the map. With `centers_on_journal`, the NameNodes and JournalNodes leave the control band for boxes.
pub(super) fn build(cluster: &Cluster<'_>, blocks: &[StoredBlock], centers_on_journal: bool) -> Scene {
    let mut scene = Scene::default();
    let namenodes = cluster.plan.namenodes.iter().map(|node| node.0);
    let journals = cluster.plan.journals.iter().map(|node| node.0);
    let racks = (1..).zip(cluster.racks()).map(|(number, nodes)| rack(cluster, number, nodes));
    if centers_on_journal {
        scene
            .columns
            .push(Group::boxed("namenodes", text!("scene-hdfs-namenodes")).nodes(namenodes).column());
        scene.columns.push(Group::boxed("journal", text!("scene-hdfs-journal")).nodes(journals).column());
    } else {
        scene.control.extend(namenodes.chain(journals));
    }
    scene.columns.extend(racks);

    let blocks = &blocks[..blocks.len().min(VISIBLE_BLOCKS)];
    scene.labels.extend(cluster.datanodes().map(|datanode| datanode_label(cluster, blocks, datanode)));
    scene.flows = copy_flows(cluster, blocks);
    for (index, member) in cluster.nodes {
        let node = *index as u32;
        if let Some(namenode) = member.namenode() {
            scene
                .labels
                .push(NodeLabel::new(node, "NameNode".into()).state(namenode_state(cluster, namenode)));
        } else if let Some(journal) = member.journal() {
            let state = text!("scene-hdfs-epoch", epoch = journal.storage.journal.promised);
            let state = if centers_on_journal { state } else { String::new() };
            scene.labels.push(NodeLabel::new(node, "JournalNode".into()).state(state));
        } else if let Some(operation) = member.writer().and_then(|writer| writer.pending.values().next_back())
        {
            add_operation(&mut scene, cluster, node, operation);
        }
    }
    scene
}

/// Names the file that each client last wrote or read. Its contents would look like a block number.
pub(super) fn label_clients(scene: &mut Scene, clients: &[(usize, &Client)], context: &SceneContext<'_>) {
    for (index, client) in clients {
        let node = *index as u32;
        let has_succeeded = client.activity(context.status(node).elapsed).tone == Tone::Good;
        let latest = client.latest_result().filter(|_| has_succeeded && scene.label_of(node).is_none());
        let Some((operation, outcome)) = latest else { continue };
        let name = format_key(operation.key);
        let text = match (operation.function, outcome) {
            (Function::Write, _) => text!("scene-hdfs-wrote-file", name = name),
            (Function::Read, Outcome::Ok(Some(_))) => text!("scene-hdfs-read-file", name = name),
            _ => continue,
        };
        scene.labels.push(NodeLabel::new(node, String::new()).state(Note::new(text, Tone::Good)));
    }
}

fn rack(cluster: &Cluster<'_>, number: u32, nodes: Vec<u32>) -> Group {
    let is_dead =
        |node: &u32| cluster.namenode.nodes.get(&NodeId(*node)).is_some_and(|descriptor| !descriptor.is_live);
    let down: Vec<u32> = nodes.iter().copied().filter(|node| !cluster.context.is_up(*node)).collect();
    let has_no_power = nodes.iter().all(|node| cluster.context.core.nodes[*node as usize].is_powered_off);
    let note = match (down.len() == nodes.len(), down.iter().all(is_dead)) {
        (true, true) => Note::new(text!("scene-hdfs-marked-dead"), Tone::Bad),
        (true, false) if has_no_power => Note::new(text!("scene-hdfs-no-power"), Tone::Bad),
        _ => Note::default(),
    };
    let group = Group::boxed(format!("rack-{number}"), text!("scene-hdfs-rack", number = number)).note(note);
    if nodes.len() <= MAX_RACK_HEIGHT { group.nodes(nodes).column() } else { group.nodes(nodes) }
}

fn datanode_label(cluster: &Cluster<'_>, blocks: &[StoredBlock], datanode: (u32, &DataNode)) -> NodeLabel {
    let numbered = |stored: &StoredBlock| {
        let mut chip = replica_chip(cluster, stored, datanode)?;
        chip.label = stored.block.id.to_string();
        Some(chip)
    };
    let chips: Vec<Chip> = blocks.iter().filter_map(numbered).collect();
    let state = text!("scene-hdfs-blocks", count = datanode.1.storage.replicas.len());
    NodeLabel::new(datanode.0, "DataNode".into()).card(true).state(state).chips(chips)
}

fn namenode_state(cluster: &Cluster<'_>, namenode: &NameNode) -> Note {
    let is_superseded = cluster.namenodes().any(|(_, other)| other.epoch > namenode.epoch);
    // The NameNode still counts these DataNodes as alive.
    let unnoticed = namenode
        .nodes
        .iter()
        .filter(|(node, descriptor)| descriptor.is_live && !cluster.context.is_up(node.0));
    let (unnoticed, epoch) = (unnoticed.count(), namenode.epoch);
    match namenode.state {
        State::Active if is_superseded => {
            Note::new(text!("scene-hdfs-still-active", epoch = epoch), Tone::Warning)
        }
        State::Active if namenode.in_safe_mode => Note::new(text!("scene-hdfs-safe-mode"), Tone::Warning),
        State::Active if unnoticed > 0 => {
            Note::new(text!("scene-hdfs-awaits", count = unnoticed), Tone::Waiting)
        }
        State::Active if !namenode.reconstructions.is_empty() => text!("scene-hdfs-repairs").into(),
        State::Active => text!("scene-hdfs-active", epoch = epoch).into(),
        State::Standby => text!("scene-hdfs-standby").into(),
        State::Aborted if is_superseded => Note::new(text!("scene-hdfs-fenced"), Tone::Bad),
        State::Aborted => Note::new(text!("scene-hdfs-aborted"), Tone::Bad),
        State::Fencing(_) | State::Claiming(_) => Note::new(text!("scene-hdfs-taking-over"), Tone::Waiting),
    }
}

/// Returns a pipe for each copy. Pipes tend to cross, so the spotlight on one hides the others.
fn copy_flows(cluster: &Cluster<'_>, blocks: &[StoredBlock]) -> Vec<Flow> {
    let mut flows: Vec<Flow> =
        blocks.iter().filter_map(|stored| copy_flow(cluster, stored.block.id)).collect();
    if flows.iter().any(|flow| cluster.context.is_subject(&flow.id)) {
        flows.retain(|flow| cluster.context.is_subject(&flow.id));
    }
    flows
}

fn copy_flow(cluster: &Cluster<'_>, block_id: u64) -> Option<Flow> {
    let (from, to) = cluster.namenode.reconstructions.get(&block_id)?.current_hop()?;
    Some(Flow::new(from.0, to.0).id(format!("copy-{block_id}")).kind(FlowKind::Pipe).hue(DATA_HUE))
}

/// Draws a client's write pipeline, or its attempt to read from a DataNode that does not answer.
fn add_operation(scene: &mut Scene, cluster: &Cluster<'_>, client: u32, operation: &Op) {
    let Some(NodeId(first)) = operation.nodes.first().copied() else { return };
    match operation.stage {
        _ if operation.deadline <= cluster.context.status(client).elapsed => {}
        Stage::Reading if !cluster.context.can_reach(client, first) => {
            let state = text!("scene-hdfs-no-reply", node = cluster.context.name(first));
            scene.labels.push(NodeLabel::new(client, String::new()).state(Note::new(state, Tone::Waiting)));
            scene.flows.push(Flow::new(client, first));
        }
        Stage::Called | Stage::Reading => {}
        _ => {
            let targets = operation.nodes.iter().map(|node| node.0);
            let hops = [client].into_iter().chain(targets.clone()).zip(targets);
            scene.flows.extend(hops.map(|(from, to)| Flow::new(from, to).id("pipeline").hue(DATA_HUE)));
        }
    }
}
