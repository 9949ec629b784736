//! Builds a [`Frame`] from the simulation's state at the cursor.

use netsplit_scenario::MessageName;
use netsplit_sim::NodeId;
use netsplit_sim::core::{Core, InFlight};
use netsplit_sim::fault::{Entry, Fault, FaultKind, TargetKind};
use netsplit_sim::small::{self, Set};
use netsplit_sim::trace::Kind;
use netsplit_sim::view::{Detail, Group, RingArc};

use crate::catalog::ids::{FaultType, StringId};
use crate::i18n::{labels, text};
use crate::present::frame::node::{add_peer_badges, fault_badges, node_frame};
use crate::present::frame::node_cache::try_reuse;
use crate::present::frame::sharding::{ring_fraction, sharding_frame};
use crate::present::frame::{
    ArcFrame, Frame, GroupFrame, LegendEntry, LinkFrame, MessageFrame, PartitionFrame,
};
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::numbering::{ListedKind, whole_core};
use crate::run::timeline::entry::{EntryKind, Origin};
use crate::run::trace::cores;

/// The fault index of a partition that comes from neither the scenario nor chaos.
const UNKNOWN_FAULT: usize = usize::MAX;
/// How long a lost message remains in frames.
const LOST_MESSAGE_VISIBLE_NS: u64 = 300_000_000;
const MAX_LOST_MESSAGES: usize = 400;
const MAX_LINKS: usize = 4096;
/// In a larger cluster, nodes are drawn as dots.
const MAX_NODES_WITH_CARDS: usize = 64;

impl Instance {
    /// The message kinds of all instances in the run, indexed by [`MessageFrame::kind`].
    pub fn legend(&self) -> Vec<LegendEntry> {
        let entries = self.numbering.run_kinds.iter().map(|ListedKind { algorithm, kind, .. }| LegendEntry {
            label: labels::message(algorithm, kind),
            role: kind.role.id().to_owned(),
            shape: kind.shape.id().to_owned(),
        });
        entries.collect()
    }
}

/// Selects the work that [`update_frame`] does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FrameUpdate {
    /// Update only the time and the messages, and leave nodes, links and everything else as they are.
    pub messages_only: bool,
    /// Give the messages ids and sort them by the time they were sent.
    pub message_ids: bool,
}

/// Updates an earlier frame to the cursor. This is cheaper than [`Experiment::frame`], for frontends that draw
/// 60 times a second.
pub fn update_frame(experiment: &Experiment, frame: &mut Frame, update: FrameUpdate) {
    let _names = experiment.use_names();
    (frame.time, frame.events) = (experiment.now(), experiment.events());
    frame.messages.clear();
    for (instance, core) in cores(experiment, experiment.simulation.as_ref()) {
        add_messages(experiment, instance, core, &mut frame.messages, update.message_ids);
    }
    if update.messages_only {
        return;
    }
    let core = whole_core(experiment);
    let overview = experiment.simulation.overview();
    let detail = if core.nodes.len() > MAX_NODES_WITH_CARDS { Detail::Dot } else { Detail::Card };
    let mut badges = fault_badges(experiment);
    add_peer_badges(&mut badges, &overview);
    let no_badges = Vec::new();
    frame.layout.clear();
    frame.layout.push_str(experiment.instance().algorithm().layout.id());
    frame.nodes.truncate(core.nodes.len());
    let mut role_names = Vec::new();
    for id in 0..core.nodes.len() as u32 {
        let badges = badges.get(&id).unwrap_or(&no_badges);
        // Only dots are worth reusing, because only large clusters are expensive to rebuild.
        if detail == Detail::Dot
            && let Some(previous) = frame.nodes.get_mut(id as usize)
            && try_reuse(experiment, id, previous, badges, &mut role_names)
        {
            continue;
        }
        let rebuilt = node_frame(experiment, id, detail, badges.clone());
        match frame.nodes.get_mut(id as usize) {
            Some(previous) => *previous = rebuilt,
            None => frame.nodes.push(rebuilt),
        }
    }
    frame.links = faulty_links(experiment);
    frame.partitions = partitions(experiment);
    frame.ring = overview.ring.iter().map(arc_frame).collect();
    frame.sharding = sharding_frame(experiment, &overview.partitioning, &frame.nodes);
    let group = |group: Group| GroupFrame {
        label: text::render_localized(group.label),
        hue: group.hue,
        nodes: group.nodes,
        awaited: group.awaited,
    };
    frame.groups = overview.groups.into_iter().map(group).collect();
    frame.line =
        overview.latest_decision.map(|line| text::render_text(&line, |node| experiment.node_name(node)));
}

fn arc_frame(arc: &RingArc) -> ArcFrame {
    ArcFrame {
        from: ring_fraction(arc.from),
        to: ring_fraction(arc.to),
        owner: arc.owner,
        moving_from: arc.moving_from,
    }
}

/// Appends an instance's messages: those in flight, and then those that were lost recently.
fn add_messages(
    experiment: &Experiment,
    instance: &Instance,
    core: &Core,
    all: &mut Vec<MessageFrame>,
    with_ids: bool,
) {
    let (now, first, numbering) = (experiment.now(), all.len(), &instance.numbering);
    let to_frame = |message: InFlight| {
        let (from, to) = (numbering.node(message.from.0), numbering.node(message.to.0));
        let name = || {
            let (from, to) = (experiment.node_name(from), experiment.node_name(to));
            MessageName { from, to, at: message.sent, nth: message.count, copy: u32::from(message.copy) }
        };
        MessageFrame {
            from,
            to,
            sent: message.sent,
            due: message.arrives,
            kind: numbering.kind(message.kind),
            lost: false,
            is_blocked: message.is_blocked,
            departed: message.departed,
            id: if with_ids { name().to_string() } else { String::new() },
        }
    };
    all.extend(core.in_flight().filter(|message| message.from != message.to).map(to_frame));
    let messages = &mut all[first..];
    // Streams deliver in order, so a message that is due waits if an earlier one on its stream is held up.
    let blocked_streams: Set<(u32, u32)> = messages
        .iter()
        .filter(|message| message.is_blocked)
        .map(|message| ((message.from, message.to), ()))
        .collect();
    if !blocked_streams.is_empty() {
        let due = messages
            .iter_mut()
            .filter(|message| message.due <= now && blocked_streams.contains(&(message.from, message.to)));
        due.for_each(|message| message.is_blocked = true);
    }
    if with_ids {
        let mut messages = all.split_off(first);
        small::sort_by_key(&mut messages, |message| message.sent);
        all.append(&mut messages);
    }
    // Lost messages are no longer in flight, so they come from the trace.
    let since = now.saturating_sub(LOST_MESSAGE_VISIBLE_NS);
    let recent = core.trace.iter().rev().take_while(|record| record.time >= since);
    let lost = recent.filter(|record| record.kind == Kind::Lost).take(MAX_LOST_MESSAGES);
    all.extend(lost.map(|record| MessageFrame {
        from: numbering.node(record.peer),
        to: numbering.node(record.node),
        sent: record.sent,
        due: record.time,
        kind: numbering.kind(record.label),
        lost: true,
        is_blocked: false,
        departed: record.sent,
        id: String::new(),
    }));
}

/// Returns the active faults, each with its index in the engine's schedule.
pub(super) fn active_faults(core: &Core) -> impl Iterator<Item = (u32, &Fault)> {
    core.active.iter().filter_map(|index| match core.entries.get(*index as usize) {
        Some(Entry::Fault(fault)) => Some((*index, fault)),
        _ => None,
    })
}

/// Like [`active_faults`], but with the partitions that are carried out as cuts in order to spare the clients.
fn displayed_faults(experiment: &Experiment) -> impl Iterator<Item = (u32, &Fault)> {
    let (timeline, spares_clients) = (&experiment.timeline, experiment.capabilities.has_immune_clients);
    active_faults(whole_core(experiment)).filter_map(move |(index, fault)| {
        match timeline.entries.get(index as usize).map(|entry| &entry.kind) {
            Some(EntryKind::Fault(fault)) if spares_clients => {
                (!timeline.continues_fault(index)).then_some((index, fault))
            }
            _ => Some((index, fault)),
        }
    })
}

fn faulty_links(experiment: &Experiment) -> Vec<LinkFrame> {
    let core = whole_core(experiment);
    let mut links: Vec<LinkFrame> = Vec::new();
    for (_, fault) in displayed_faults(experiment) {
        let fault_type = match fault.kind.fault_type() {
            FaultType::OneWay => FaultType::Cut,
            fault_type if fault_type.target() == TargetKind::Link => fault_type,
            _ => continue,
        };
        let directed = fault.directed || fault.kind == FaultKind::OneWay;
        let from = core.selected(&fault.from);
        // A fault without receivers affects the links to all nodes.
        let to = if fault.to.is_empty() {
            (0..core.nodes.len() as u32).map(NodeId).collect()
        } else {
            core.selected(&fault.to)
        };
        for source in &from {
            for target in to.iter().filter(|target| *target != source) {
                if links.len() + 2 > MAX_LINKS {
                    return links;
                }
                links.push(LinkFrame { from: source.0, to: target.0, state: fault_type.id().to_owned() });
                if !directed {
                    links.push(LinkFrame { from: target.0, to: source.0, state: fault_type.id().to_owned() });
                }
            }
        }
    }
    links
}

fn partitions(experiment: &Experiment) -> Vec<PartitionFrame> {
    let core = whole_core(experiment);
    let mut partitions = Vec::new();
    for (index, fault) in displayed_faults(experiment) {
        let FaultKind::Partition(groups) = &fault.kind else { continue };
        let mut sides: Vec<Vec<u32>> =
            groups.iter().map(|group| core.selected(group).iter().map(|node| node.0).collect()).collect();
        // The nodes that the fault does not list form one more side, unless they reach every side.
        let is_unlisted = |id: &u32| !sides.iter().any(|side: &Vec<u32>| side.contains(id));
        let rest: Vec<u32> = (0..core.nodes.len() as u32).filter(is_unlisted).collect();
        if !experiment.capabilities.has_immune_clients {
            sides.push(rest);
        }
        // Absent nodes belong to no side.
        sides.iter_mut().for_each(|side| side.retain(|id| !core.nodes[*id as usize].absent));
        sides.retain(|side| !side.is_empty());
        // Faults that chaos generated are numbered after the scenario's own.
        let fault = match experiment.timeline.origin(index) {
            Some(Origin::Fault(position)) => position,
            Some(Origin::Chaos(position)) => experiment.scenario.faults.len() + position,
            _ => UNKNOWN_FAULT,
        };
        partitions.push(PartitionFrame { fault, sides });
    }
    partitions
}
