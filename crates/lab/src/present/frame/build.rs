//! The picture at the cursor.

use netsplit_scenario::MessageName;
use netsplit_sim::NodeId;
use netsplit_sim::core::{Core, InFlight};
use netsplit_sim::fault::{Entry, Fault, FaultKind};
use netsplit_sim::small::{self, Set};
use netsplit_sim::trace::Kind;
use netsplit_sim::view::{Arc, Detail, Group};

use crate::catalog::ids::{FaultType, StringId};
use crate::i18n::phrase::phrase;
use crate::i18n::{labels, text};
use crate::present::frame::node::{add_held_badges, fault_badges, inspect_node, node_frame};
use crate::present::frame::node_cache::try_reuse;
use crate::present::frame::sharding::{key_frame, sharding_frame};
use crate::present::frame::{
    ArcFrame, Frame, GroupFrame, KeyFrame, LegendEntry, LinkFrame, MessageFrame, NodeFrame, PartitionFrame,
};
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::timeline::entry::Origin;

/// How long a lost message stays in the picture (ns).
const LOST_FOR: u64 = 300_000_000;
/// Most lost messages that are listed.
const LOST: usize = 400;
/// Most links that are listed as unhealthy.
const LINKS: usize = 4096;
/// With more nodes than this, nodes show no more than a dot.
const CARDS: usize = 64;

impl Instance {
    /// The system's message kinds, indexed by [`MessageFrame::kind`].
    #[must_use]
    pub fn legend(&self) -> Vec<LegendEntry> {
        let algorithm = self.algorithm();
        let entries = algorithm.messages.iter().map(|kind| LegendEntry {
            label: labels::message(algorithm, kind),
            role: kind.role.id().to_owned(),
            shape: kind.shape.id().to_owned(),
        });
        entries.collect()
    }
}

/// Selects the work that [`Experiment::update_frame`] does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FrameUpdate {
    /// Update only the time and the messages, and leave nodes, links and everything else as they are.
    pub messages_only: bool,
    /// Give the messages ids and sort them by the time they were sent.
    pub message_ids: bool,
}

pub(crate) fn build_frame(x: &Experiment) -> Frame {
    let mut frame = Frame::default();
    refresh(x, &mut frame, FrameUpdate { messages_only: false, message_ids: true });
    frame
}

pub(crate) fn refresh(x: &Experiment, frame: &mut Frame, update: FrameUpdate) {
    let core = x.simulation.core();
    (frame.time, frame.events) = (core.now, core.events);
    messages(x, &mut frame.messages, update.message_ids);
    if update.messages_only {
        return;
    }
    let overview = x.simulation.overview();
    let detail = if core.nodes.len() > CARDS { Detail::Dot } else { Detail::Card };
    let mut badges = fault_badges(x);
    add_held_badges(&mut badges, &overview);
    let none = Vec::new();
    frame.layout.clear();
    frame.layout.push_str(x.instance().algorithm().layout.id());
    frame.nodes.truncate(core.nodes.len());
    let mut states = Vec::new();
    for id in 0..core.nodes.len() as u32 {
        let badges = badges.get(&id).unwrap_or(&none);
        let known = frame.nodes.get_mut(id as usize).filter(|_| detail == Detail::Dot);
        if known.is_some_and(|known| try_reuse(x, id, known, badges, &mut states)) {
            continue;
        }
        let made = node_frame(x, id, detail, badges.clone());
        match frame.nodes.get_mut(id as usize) {
            Some(known) => *known = made,
            None => frame.nodes.push(made),
        }
    }
    frame.links = links(core);
    frame.partitions = partitions(x);
    frame.ring = overview.ring.iter().map(arc).collect();
    frame.split = sharding_frame(x, &overview.split, &frame.nodes);
    let group = |it: Group| GroupFrame {
        label: phrase(&it.label),
        hue: it.hue,
        nodes: it.nodes,
        awaited: it.awaited,
    };
    frame.groups = overview.groups.into_iter().map(group).collect();
    frame.line = overview.line.map(|line| text::render_text(&line, |n| x.node_name(n)));
}

fn arc(arc: &Arc) -> ArcFrame {
    let share = |at: u32| f64::from(at) / 4_294_967_296.0;
    ArcFrame { from: share(arc.from), to: share(arc.to), owner: arc.owner, moving_from: arc.moving_from }
}

fn messages(x: &Experiment, messages: &mut Vec<MessageFrame>, ids: bool) {
    let core = x.simulation.core();
    let id = |m: &InFlight| {
        let (from, to) = (x.node_name(m.from.0), x.node_name(m.to.0));
        MessageName { from, to, at: m.sent, nth: m.count, copy: u32::from(m.copy) }.to_string()
    };
    messages.clear();
    messages.extend(core.in_flight().filter(|m| m.from != m.to).map(|m| MessageFrame {
        from: m.from.0,
        to: m.to.0,
        sent: m.sent,
        due: m.at,
        kind: m.kind,
        lost: false,
        held: m.held,
        left: m.left,
        id: if ids { id(&m) } else { String::new() },
    }));
    // A stream hands over in order: what is due waits where the one before it is held up.
    let held: Set<(u32, u32)> = messages.iter().filter(|m| m.held).map(|m| ((m.from, m.to), ())).collect();
    if !held.is_empty() {
        let due = messages.iter_mut().filter(|m| m.due <= core.now && held.contains(&(m.from, m.to)));
        due.for_each(|m| m.held = true);
    }
    if ids {
        small::sort_by_key(messages, |message| message.sent);
    }
    // Lost ones come from the trace.
    let since = core.now.saturating_sub(LOST_FOR);
    let recent = core.trace.iter().rev().take_while(|record| record.time >= since);
    let lost = recent.filter(|record| record.kind == Kind::Lost).take(LOST);
    messages.extend(lost.map(|record| MessageFrame {
        from: record.peer,
        to: record.node,
        sent: record.sent,
        due: record.time,
        kind: record.label,
        lost: true,
        held: false,
        left: record.sent,
        id: String::new(),
    }));
}

/// Faults in force with their engine's index.
pub(super) fn active_faults(core: &Core) -> impl Iterator<Item = (u32, &Fault)> {
    core.active.iter().filter_map(|index| match core.entries.get(*index as usize) {
        Some(Entry::Fault(fault)) => Some((*index, fault)),
        _ => None,
    })
}

fn links(core: &Core) -> Vec<LinkFrame> {
    let mut links: Vec<LinkFrame> = Vec::new();
    for (_, fault) in active_faults(core) {
        let fault_type = match &fault.kind {
            FaultKind::OneWay | FaultKind::Cut => FaultType::Cut,
            FaultKind::Flap(_) => FaultType::Flap,
            FaultKind::Loss(_) => FaultType::Loss,
            FaultKind::Duplicate(_) => FaultType::Duplicate,
            FaultKind::Reorder(..) => FaultType::Reorder,
            FaultKind::Latency(_) => FaultType::Latency,
            FaultKind::Bandwidth(_) => FaultType::Bandwidth,
            _ => continue,
        };
        let directed = fault.directed || fault.kind == FaultKind::OneWay;
        let from = core.selected(&fault.from);
        let to = if fault.to.is_empty() {
            (0..core.nodes.len() as u32).map(NodeId).collect()
        } else {
            core.selected(&fault.to)
        };
        for a in &from {
            for b in to.iter().filter(|b| *b != a) {
                if links.len() + 2 > LINKS {
                    return links;
                }
                links.push(LinkFrame { from: a.0, to: b.0, state: fault_type.id().to_owned() });
                if !directed {
                    links.push(LinkFrame { from: b.0, to: a.0, state: fault_type.id().to_owned() });
                }
            }
        }
    }
    links
}

fn partitions(x: &Experiment) -> Vec<PartitionFrame> {
    let core = x.simulation.core();
    let mut partitions = Vec::new();
    for (index, fault) in active_faults(core) {
        let FaultKind::Partition(groups) = &fault.kind else { continue };
        let mut sides: Vec<Vec<u32>> =
            groups.iter().map(|group| core.selected(group).iter().map(|n| n.0).collect()).collect();
        let named = |id: &u32| !sides.iter().any(|side: &Vec<u32>| side.contains(id));
        let rest: Vec<u32> = (0..core.nodes.len() as u32).filter(named).collect();
        sides.push(rest);
        // Who is not there yet is on no side.
        sides.iter_mut().for_each(|side| side.retain(|id| !core.nodes[*id as usize].absent));
        sides.retain(|side| !side.is_empty());
        let fault = match x.timeline.origin(index) {
            Some(Origin::Fault(at)) => at,
            Some(Origin::Chaos(at)) => x.scenario.faults.len() + at,
            _ => usize::MAX,
        };
        partitions.push(PartitionFrame { fault, sides });
    }
    partitions
}

impl Experiment {
    /// The picture at the cursor.
    #[must_use]
    pub fn frame(&self) -> Frame {
        build_frame(self)
    }

    /// Updates an earlier frame to the cursor. This is cheaper than [`Self::frame`], for frontends that draw 60 times a second.
    pub fn update_frame(&self, frame: &mut Frame, update: FrameUpdate) {
        refresh(self, frame, update);
    }

    /// Everything about one node at the cursor; nothing much where there is no such node.
    #[must_use]
    pub fn inspect(&self, node: u32) -> NodeFrame {
        inspect_node(self, node)
    }

    /// Where the key of this name is, in a system that splits its keys.
    #[must_use]
    pub fn locate_key(&self, key: &str) -> Option<KeyFrame> {
        key_frame(self, key)
    }
}
