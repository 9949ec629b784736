//! Makes one random fault: its target, duration and parameters.

use netsplit_scenario::{Duration, Fault, LEADER, LinkName, MessageName, Target};
use netsplit_sim::fault::{self, FaultType};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use serde_json::Value;

use super::dice::Dice;
use super::events::Event;
use super::fairness;
use super::goals::Attack;
use crate::batch::search::events::ArrivedMessage;
use crate::catalog::declarations::{ADD_NODE, capabilities_of};
use crate::catalog::defaults::step_interval;
use crate::run::design::part_leader;
use crate::run::experiment::Experiment;
use crate::run::setup::part_name;

/// The most servers, and the most clients, that one fault lists by name.
const MAX_NAMES: usize = 12;
/// The share of a design's runs whose faults concentrate on one part, in percent.
const FOCUS_PERCENT: u64 = 70;

/// The share of faults that heal, in percent. The others last to the end of the run.
const HEALING_PERCENT: u64 = 92;

/// Makes the faults of one run.
pub(super) struct FaultMaker<'a> {
    attack: &'a Attack,
    servers: Vec<String>,
    clients: Vec<String>,
    /// In a design, the part that this run concentrates on. All other nodes then count as its clients.
    focus: Option<String>,
    /// The typical duration of a fault.
    scale: Nanos,
    /// The longest delay that a fault may add.
    max_delay: Nanos,
    /// The share of faults that hit the leader, and of those that last only a moment, in percent.
    leader_percent: u64,
    brief_percent: u64,
    /// The node that the previous fault hit.
    last_victim: Option<String>,
}

/// The names of the clients that exist from the start.
pub(super) fn clients(experiment: &Experiment) -> Vec<String> {
    let roles = experiment.instance().algorithm().roles;
    let nodes = experiment.simulation.core().meta.iter();
    let is_client = |role: u8| roles.get(usize::from(role)).is_some_and(|role| role.client);
    nodes.filter(|node| is_client(node.role) && !node.absent).map(|node| node.name.clone()).collect()
}

/// Picks the part of a design that a run concentrates on: the one under attack, or often a random one.
fn pick_focus(experiment: &Experiment, attack: &Attack, dice: &mut Dice) -> Option<String> {
    if attack.id.contains('.') && !attack.is_objective {
        return Some(part_name(&attack.id).to_owned());
    }
    let in_parts = experiment.timeline.servers.iter().filter(|name| name.contains('.'));
    let mut parts: Vec<&str> = in_parts.map(|name| part_name(name)).collect();
    if parts.is_empty() {
        return None;
    }
    parts.dedup();
    parts.get(dice.index(parts.len())).filter(|_| dice.chance(FOCUS_PERCENT)).map(ToString::to_string)
}

impl<'a> FaultMaker<'a> {
    pub(super) fn new(experiment: &Experiment, attack: &'a Attack, scale: u64, dice: &mut Dice) -> Self {
        let focus = pick_focus(experiment, attack, dice);
        let is_in_focus = |name: &String| focus.as_ref().is_none_or(|part| part == part_name(name));
        let (mut servers, mut others): (Vec<_>, Vec<_>) =
            experiment.timeline.servers.iter().cloned().partition(is_in_focus);
        let capabilities = capabilities_of(experiment.document());
        if capabilities.has_churn {
            let additions = experiment.document().actions.iter().filter(|action| action.kind == ADD_NODE);
            for name in additions.filter_map(|action| action.node.as_ref()) {
                if !servers.contains(name) {
                    servers.push(name.clone());
                }
            }
        }
        // An attack on an objective spares the clients, because no design can serve users who are themselves cut off.
        if !capabilities.has_immune_clients && !attack.is_objective {
            others.extend(clients(experiment));
        }
        Self {
            attack,
            servers,
            clients: others,
            focus,
            scale,
            max_delay: if capabilities.has_final_phase {
                fairness::MAX_DELAY
            } else {
                step_interval(experiment.document()).max(10 * SECOND)
            },
            leader_percent: *dice.pick(&[0, 30, 60]),
            brief_percent: *dice.pick(&[0, 20, 70]),
            last_victim: None,
        }
    }

    /// A fault that starts just after the cursor, and usually hits a node that took part in `event`. A fault on a
    /// message starts while that message is in flight. Returns `None` if this kind has no possible target.
    pub(super) fn make(
        &mut self,
        experiment: &Experiment,
        kind: FaultType,
        event: Option<Event>,
        dice: &mut Dice,
    ) -> Option<Fault> {
        let now = experiment.now();
        let at = if event.is_some() { now + 1 } else { (now + 1).next_multiple_of(MILLISECOND) };
        let mut fault = Fault::new(Duration(at), kind.id());
        // A spare node has a name only in the documents that add it.
        let name = |node: u32| {
            Some(experiment.node_name(node))
                .filter(|name| self.servers.contains(name) || self.clients.contains(name))
        };
        let node = event.and_then(|event| name(event.node));
        let sender = event.and_then(|event| name(event.message?.sender));
        let leader =
            self.focus.as_ref().map_or_else(|| experiment.leader(), |part| part_leader(experiment, part));
        fault.target = match kind.target() {
            fault::TargetKind::Traffic => Target::None,
            fault::TargetKind::Message => {
                let ArrivedMessage { sent, .. } = event?.message?;
                fault.at = Duration(sent + 1);
                Target::Message(MessageName { from: sender?, to: node?, at: sent, nth: 0, copy: 0 })
            }
            _ => {
                let is_in_focus = |name: &String| self.focus.is_none() || self.servers.contains(name);
                let involved = [node.filter(is_in_focus), sender.filter(is_in_focus)];
                self.pick_target(kind, involved, leader, dice)?
            }
        };
        let heals = if kind == FaultType::Crash && !self.attack.restarts {
            false
        } else {
            dice.chance(HEALING_PERCENT)
        };
        fault.lasts = (kind.has_duration() && heals).then(|| self.pick_duration(kind, dice));
        for (name, value) in self.pick_params(kind, dice) {
            // Only `true` is worth writing, because every flag defaults to false.
            if value != false {
                fault.params.insert(name.to_owned(), value);
            }
        }
        Some(fault)
    }

    /// `involved` holds the node at which the event happened, and the sender of its message.
    fn pick_target(
        &mut self,
        kind: FaultType,
        involved: [Option<String>; 2],
        leader: Option<String>,
        dice: &mut Dice,
    ) -> Option<Target> {
        let [node, sender] = involved;
        // Unless the leader is chosen, the victim is the event's node (5 in 10), the sender (2 in 10), the previous victim
        // (1 in 10), a client (1 in 20), or else a random server.
        let preferred = match dice.below(10) {
            _ if leader.is_some() && dice.chance(self.leader_percent) => leader.clone(),
            0..=4 => node.clone(),
            5 | 6 => sender.clone(),
            7 => self.last_victim.clone(),
            8 => self.clients.get(dice.index(self.clients.len())).cloned().filter(|_| dice.chance(50)),
            _ => None,
        };
        let victim = preferred.or_else(|| self.servers.get(dice.index(self.servers.len())).cloned())?;
        self.last_victim = Some(victim.clone());
        let others: Vec<String> = self.servers.iter().filter(|name| **name != victim).cloned().collect();

        // The placeholder keeps its meaning when the shrinker removes an earlier fault and another node leads.
        let placeholder = self.focus.as_ref().map_or(LEADER.to_owned(), |part| format!("{part}.{LEADER}"));
        let to_placeholder =
            |name: String| if Some(&name) == leader.as_ref() { placeholder.clone() } else { name };
        let list = |mut names: Vec<String>| {
            names.insert(0, victim.clone());
            names.into_iter().map(to_placeholder).collect::<Vec<_>>()
        };
        // A percentage that selects the form of the target, such as one node or several.
        let roll = dice.below(100);
        Some(match kind.target() {
            fault::TargetKind::Groups => {
                // At least one server stays on the other side.
                let count = if roll < 50 { 0 } else { dice.index(others.len()) };
                let mut side = sample(&others, count, dice);
                let clients: Vec<String> =
                    self.clients.iter().filter(|name| **name != victim).cloned().collect();
                side.extend(sample(&clients, dice.index(clients.len() + 1), dice));
                Target::Groups(vec![list(side)])
            }
            fault::TargetKind::Link if roll < 55 && !others.is_empty() => {
                let partner = [node, sender].into_iter().flatten().find(|name| *name != victim);
                let partner =
                    partner.filter(|_| dice.chance(50)).unwrap_or_else(|| dice.pick(&others).clone());
                let (from, to) = if dice.chance(50) { (victim, partner) } else { (partner, victim) };
                let both = kind != FaultType::OneWay && (kind == FaultType::Cut || dice.chance(50));
                Target::Link(LinkName { from: to_placeholder(from), to: to_placeholder(to), both })
            }
            fault::TargetKind::Link if roll < 70 && !matches!(kind, FaultType::Cut | FaultType::OneWay) => {
                Target::All
            }
            fault::TargetKind::Node if roll < 25 && !others.is_empty() => {
                let count = if roll < 10 { others.len() } else { 1 + dice.index(others.len()) };
                Target::Nodes(list(sample(&others, count, dice)))
            }
            _ => Target::Node(to_placeholder(victim)),
        })
    }

    fn pick_duration(&self, kind: FaultType, dice: &mut Dice) -> Duration {
        // A quick restart puts a node that has lost its memory back into the exchange that it left.
        if kind == FaultType::Crash && dice.chance(self.brief_percent) {
            return whole_millis(dice.log_uniform(MILLISECOND, 100 * MILLISECOND));
        }
        whole_millis(dice.log_uniform(self.scale / 2, self.scale * 2))
    }

    fn pick_params(&self, kind: FaultType, dice: &mut Dice) -> Vec<(&'static str, Value)> {
        use FaultType::*;
        let delay = dice.log_uniform(10 * MILLISECOND, (2 * self.scale).min(self.max_delay));
        let delay = Value::from(whole_millis(delay).to_string());
        let offset = Value::from(whole_millis(dice.log_uniform(10 * MILLISECOND, 60 * SECOND)).to_string());
        let probability = Value::from(*dice.pick(&[0.1, 0.3, 0.5, 0.8]));
        let flag = dice.chance(50);
        match kind {
            Crash => vec![("host", (flag && self.attack.cuts_power).into())],
            Slow => vec![("factor", (*dice.pick(&[4, 20, 100])).into())],
            ClockOffset => vec![("offset", offset), ("behind", flag.into())],
            ClockJump => vec![("by", offset), ("back", flag.into())],
            ClockDrift => {
                let ppm: i32 = *dice.pick(&[1_000, 100_000, 500_000, 500_000]);
                vec![("ppm", if flag { -ppm } else { ppm }.into())]
            }
            Flap => vec![("period", delay)],
            Loss | Duplicate => vec![("p", probability)],
            Reorder => vec![("p", probability), ("by", delay)],
            Latency => vec![("add", delay)],
            Bandwidth => vec![("bytes_per_s", (*dice.pick(&[1_000, 10_000, 100_000])).into())],
            TrafficSpike => vec![("factor", (*dice.pick(&[2, 5, 10])).into())],
            HotKey => vec![("share", probability)],
            DelayMessage => vec![("by", delay)],
            DuplicateMessage => vec![("after", delay)],
            Restart | Pause | DiskLost | DiskStalled | DiskFull | UnsyncedLost | Partition | OneWay | Cut
            | DropMessage | Byzantine => Vec::new(),
        }
    }
}

/// Rounds a time to two significant digits of milliseconds, so that it reads well in a caption.
pub(super) fn whole_millis(time: Nanos) -> Duration {
    let millis = (time / MILLISECOND).max(1);
    let unit = 10_u64.pow(millis.ilog10().saturating_sub(1));
    Duration::from_millis(millis - millis % unit)
}

/// A random choice of `count` names, but at most [`MAX_NAMES`], in their original order.
fn sample(names: &[String], count: usize, dice: &mut Dice) -> Vec<String> {
    sample_all(names, count.min(MAX_NAMES), dice)
}

/// Like [`sample`], without the limit.
pub(super) fn sample_all(names: &[String], count: usize, dice: &mut Dice) -> Vec<String> {
    let mut chosen = Vec::new();
    for (index, name) in names.iter().enumerate() {
        if dice.index(names.len() - index) < count - chosen.len() {
            chosen.push(name.clone());
        }
    }
    chosen
}
