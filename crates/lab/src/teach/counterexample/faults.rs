//! Describes the faults and operator actions that precede the violation.

use netsplit_protocols::parts::names;
use netsplit_protocols::registry::{Algorithm, Hues, Leader, fault_model};
use netsplit_scenario::Action;
use netsplit_sim::NodeId;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Detail;

use crate::catalog::declarations::capabilities_of;
use crate::i18n::labels;
use crate::i18n::numbers::{decimal_separator, format_count, format_decimal};
use crate::i18n::text::lookup;
use crate::present::narration::statement::capitalize;
use crate::present::titles::title_or_name;
use crate::run::design::{algorithm_at, part_leader};
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::numbering::message_label;
use crate::run::script::ScriptFormat;
use crate::run::timeline::entry::Origin;
use crate::run::timeline::leader::engine_faults;
use crate::run::trace::cores;
use crate::teach::counterexample::draft::{Draft, Topic, join_list, lead_of, phrase, rough_duration};

/// With more faults and actions than this, the earlier ones share one step.
const MAX_STEPS: usize = 6;
/// The number of faults and actions that keep their own step in that case.
const RECENT_STEPS: usize = 3;
/// A list of more nodes than this ends with a count instead.
const MAX_NAMED_NODES: usize = 5;
/// Clients are only counted if a list has more of them than this.
const MAX_NAMED_CLIENTS: usize = 2;

type Args = Vec<(&'static str, String)>;

/// The faults and operator actions that had an effect.
pub(crate) struct Disturbances {
    pub fault_count: usize,
    pub action_count: usize,
    /// The number of different nodes that the faults crash, reboot or pause.
    pub stopped_nodes: usize,
    /// In chronological order.
    pub steps: Vec<Draft>,
}

enum Disturbance {
    Fault(Fault),
    /// An index into the scenario's actions.
    Action(usize),
}

impl Disturbances {
    /// Describes those that begin no later than `violation_time`, except the `irrelevant` ones. The experiment
    /// must have reached that time. This moves its cursor.
    pub(crate) fn until(experiment: &mut Experiment, violation_time: Nanos, irrelevant: &[Origin]) -> Self {
        let mut all: Vec<(u64, Disturbance)> = Vec::new();
        for (at, origin, disturbance) in effective_disturbances(experiment) {
            // A restart matters only if the fault that it ends does.
            let is_idle_restart = matches!(&disturbance, Disturbance::Fault(fault) if fault.kind == FaultKind::Restart
                && !irrelevant.is_empty()
                && !select(experiment, &fault.from).iter().any(|node| stopped_nodes(experiment, &all).contains(node)));
            if at <= violation_time && !irrelevant.contains(&origin) && !is_idle_restart {
                all.push((at, disturbance));
            }
        }
        let fault_count = all.iter().filter(|(_, what)| !matches!(what, Disturbance::Action(_))).count();
        let action_count = all.len() - fault_count;
        let stopped_nodes = stopped_nodes(experiment, &all).len();
        let all = merge_simultaneous(all);
        let (early, recent) = all.split_at(if all.len() > MAX_STEPS { all.len() - RECENT_STEPS } else { 0 });
        let mut steps = Vec::from_iter(summarize(early, action_count > 0));
        for (at, disturbance) in recent {
            // The roles of the nodes, and the messages in flight, are those just before the fault.
            experiment.seek(at.saturating_sub(1));
            steps.push(match disturbance {
                Disturbance::Fault(fault) if fault.kind == FaultKind::Byzantine => {
                    describe_twin(experiment, fault)
                }
                Disturbance::Fault(fault) => describe_fault(experiment, fault, violation_time),
                Disturbance::Action(index) => {
                    describe_action(experiment, &experiment.scenario.actions[*index])
                }
            });
        }
        Self { fault_count, action_count, stopped_nodes, steps }
    }
}

fn stopped_nodes(experiment: &Experiment, disturbances: &[(u64, Disturbance)]) -> Vec<NodeId> {
    let mut selectors = Vec::new();
    for (_, disturbance) in disturbances {
        if let Disturbance::Fault(fault) = disturbance
            && matches!(
                fault.kind,
                FaultKind::Crash { .. } | FaultKind::LoseUnsynced | FaultKind::LoseDisk | FaultKind::Pause
            )
        {
            selectors.extend(&fault.from);
        }
    }
    select(experiment, &selectors)
}

/// Returns the times and origins of the faults and operator actions that had an effect.
pub(crate) fn effective_origins(experiment: &Experiment) -> Vec<(u64, Origin)> {
    effective_disturbances(experiment).into_iter().map(|(at, origin, _)| (at, origin)).collect()
}

/// Returns the timeline's faults and operator actions with their times, except those that had no effect.
fn effective_disturbances(experiment: &Experiment) -> Vec<(u64, Origin, Disturbance)> {
    let blocks = experiment.faults();
    let script = ScriptFormat::of(&experiment.scenario);
    let mut faults = engine_faults(experiment);
    let mut disturbances: Vec<(u64, Origin, Disturbance)> = Vec::new();
    for (index, entry) in (0u32..).zip(&experiment.timeline.entries) {
        let block = match entry.origin {
            Origin::Fault(position) => &blocks[position],
            Origin::Chaos(position) => &blocks[experiment.scenario.faults.len() + position],
            // A script is the system's workload.
            Origin::Action(position)
                if script.is_some_and(|it| it.contains(&experiment.scenario.actions[position])) =>
            {
                continue;
            }
            Origin::Action(position) => {
                // An action on a whole part has an entry for each node.
                if matches!(disturbances.last(), Some((.., Disturbance::Action(last))) if *last == position) {
                    continue;
                }
                if !experiment.recorder.no_op_entries.iter().any(|entry| entry.entry == index) {
                    disturbances.push((entry.at, entry.origin, Disturbance::Action(position)));
                }
                continue;
            }
            Origin::Operation(_) => continue,
        };
        let fault = faults.next().filter(|_| !block.no_effect && !experiment.timeline.continues_fault(index));
        disturbances.extend(fault.map(|fault| (entry.at, entry.origin, Disturbance::Fault(fault))));
    }
    disturbances
}

/// Combines faults that differ only in their target, such as the cuts of all links of one node.
fn merge_simultaneous(disturbances: Vec<(u64, Disturbance)>) -> Vec<(u64, Disturbance)> {
    let mut merged: Vec<(u64, Disturbance)> = Vec::new();
    for (at, disturbance) in disturbances {
        if let (Some((_, Disturbance::Fault(last))), Disturbance::Fault(next)) =
            (merged.last_mut(), &disturbance)
            && (last.at, last.duration, last.directed) == (next.at, next.duration, next.directed)
            && last.kind == next.kind
            && next.kind != FaultKind::Byzantine
            && !next.from.is_empty()
        {
            if last.to.is_empty() && next.to.is_empty() {
                last.from.extend(&next.from);
                continue;
            }
            if last.from == next.from && !last.to.is_empty() && !next.to.is_empty() {
                last.to.extend(&next.to);
                continue;
            }
        }
        merged.push((at, disturbance));
    }
    merged
}

/// Returns one step for all of `disturbances`, or `None` if there are none.
fn summarize(disturbances: &[(u64, Disturbance)], has_actions: bool) -> Option<Draft> {
    let period = Period { from: disturbances.first()?.0, to: disturbances.last()?.0 };
    let id = if has_actions { "many-disturbances" } else { "many-faults" };
    let sentence = phrase(id, &[("time", rough_duration(period.to))]);
    let label = lead_of(&sentence).to_owned();
    Some(Draft { period, ..Draft::new(period.to, Topic::Disturbance, sentence, label, Vec::new()) })
}

fn describe_twin(experiment: &Experiment, fault: &Fault) -> Draft {
    let twin = select(experiment, &fault.from)[0];
    let original = experiment.simulation.core().identity(twin);
    let names = node_names(experiment, &[original, twin]);
    let args = [
        ("who", describe_nodes(experiment, &[original], true).concat()),
        ("node", names[0].clone()),
        ("twin", names[1].clone()),
    ];
    Draft::new(
        fault.at,
        Topic::Disturbance,
        phrase("byzantine", &args),
        phrase("byzantine.label", &args),
        names,
    )
}

fn describe_action(experiment: &Experiment, action: &Action) -> Draft {
    let algorithm = algorithm_at(experiment, action.node.as_deref().unwrap_or_default());
    let declared = algorithm.actions.iter().find(|declared| declared.id == action.kind);
    let label = declared.map_or_else(|| action.kind.clone(), |declared| labels::action(algorithm, declared));
    let mut subjects = Vec::from_iter(action.node.clone());
    let target = action.node.as_ref().map(|name| title_or_name(experiment, name));
    let args = [("action", label.clone()), ("node", target.clone().unwrap_or_default())];
    let (sentence, label) = match target {
        Some(node) => (phrase("action-on", &args), format!("{label}: {node}")),
        // A system may have its own sentence, for an action that is not an operator's.
        None => {
            let own = lookup(&format!("counterexample-{}-{}", algorithm.id, action.kind.replace('_', "-")));
            (own.unwrap_or_else(|| phrase("action", &args)), label)
        }
    };
    // In a design, an action can also name a whole part or its leader.
    subjects.retain(|name| experiment.node_names.contains(name));
    Draft::new(action.at.0, Topic::Disturbance, sentence, label, subjects)
}

fn describe_fault(experiment: &Experiment, fault: &Fault, violation_time: u64) -> Draft {
    let (targets, sides) = match &fault.kind {
        FaultKind::Partition(groups) => partition_sides(experiment, groups),
        // Clients keep nothing on their disks.
        FaultKind::LoseDisk | FaultKind::StallDisk | FaultKind::FillDisk
            if fault.from.contains(&Selector::All) =>
        {
            (
                select(experiment, &fault.from)
                    .into_iter()
                    .filter(|node| !is_client(experiment, *node))
                    .collect(),
                Vec::new(),
            )
        }
        _ => (select(experiment, &fault.from), Vec::new()),
    };

    let end = fault.duration.map(|duration| fault.at.saturating_add(duration));
    // What happens after the violation does not matter.
    let duration = fault.duration.filter(|_| end.is_some_and(|end| end <= violation_time));
    let span = duration.map_or_else(String::new, |time| phrase("span", &[("time", rough_duration(time))]));

    let (mut id, mut args) = kind_message(&fault.kind);
    let mut subjects = node_names(experiment, &targets);
    subjects.extend(node_names(experiment, &select(experiment, &fault.to)));
    if sides.len() > 2 {
        id = "split";
        let braced =
            |side: &Vec<NodeId>| format!("{{{}}}", describe_nodes(experiment, side, true).join(", "));
        args.push(("sides", join_list(&sides.iter().map(braced).collect::<Vec<_>>())));
        args.push(("number", sides.len().to_string()));
    }
    if let Some(name) = fault.message {
        subjects = node_names(experiment, &[name.from, name.to]);
        let kind = cores(experiment, experiment.simulation.as_ref()).find_map(|(instance, core)| {
            let numbering = &instance.numbering;
            let found = core.in_flight().find(|message| {
                (numbering.node(message.from.0), numbering.node(message.to.0), message.sent, message.count)
                    == (name.from.0, name.to.0, name.sent, name.count)
            });
            Some(message_label(experiment, numbering.kind(found?.kind)))
        });
        let id = if kind.is_some() { "message-of-kind" } else { "message" };
        let ends =
            [("from", subjects[0].clone()), ("to", subjects[1].clone()), ("kind", kind.unwrap_or_default())];
        args.push(("what", phrase(id, &ends)));
    }
    args.extend([
        ("count", targets.len().to_string()),
        ("span", span),
        ("restart", describe_restart(experiment, fault, &targets, violation_time)),
    ]);
    let render = |with_roles: bool| {
        let list = |nodes: &[NodeId]| join_list(&describe_nodes(experiment, nodes, with_roles));
        // The subject of a sentence can begin with its role.
        let who = match (&targets[..], targets.first().and_then(|node| leader_role(experiment, *node))) {
            ([node], Some(role)) if with_roles => format!("{role}, {},", experiment.node_name(node.0)),
            _ => list(&targets),
        };
        let names =
            [("who", who), ("nodes", list(&targets)), ("link", describe_link(experiment, fault, &list))];
        capitalize(&phrase(id, &[&args[..], &names].concat()))
    };
    let sentence = render(true);
    let label = lead_of(&render(false)).to_owned();

    let to =
        if fault.kind.is_instant() { fault.at } else { end.unwrap_or(u64::MAX).min(experiment.duration()) };
    let period = Period { from: fault.at, to };
    let detail = describe_lost_writes(experiment, fault, &targets);
    Draft { period, detail, ..Draft::new(fault.at, Topic::Disturbance, sentence, label, subjects) }
}

/// Says how many unsynced writes a crash destroys on `nodes`. Empty if there are none.
fn describe_lost_writes(experiment: &Experiment, fault: &Fault, nodes: &[NodeId]) -> String {
    let changes = experiment.recorder.lifecycle.iter();
    let crashes = changes.filter(|change| change.time == fault.at && nodes.contains(&NodeId(change.node)));
    let count: u64 = crashes.filter_map(|crash| crash.crash_lost_writes).sum();
    if count > 0 && matches!(fault.kind, FaultKind::Crash { .. } | FaultKind::LoseUnsynced) {
        phrase("lost-writes", &[("count", count.to_string())])
    } else {
        String::new()
    }
}

/// Returns the id of the message for a kind of fault, and the arguments that hold its parameters.
fn kind_message(kind: &FaultKind) -> (&'static str, Args) {
    let time = |nanos: u64| ("time", rough_duration(nanos));
    let percent = |fraction: f64| ("percent", format_real(fraction * 100.0));
    let factor = |factor: f64| ("factor", format_real(factor));
    let sign = |is_negative: bool| ("sign", if is_negative { "minus" } else { "plus" }.to_owned());
    match *kind {
        FaultKind::Crash { host } => (if host { "power-cut" } else { "crash" }, vec![]),
        FaultKind::Restart => ("restart", vec![]),
        FaultKind::Pause => ("pause", vec![]),
        FaultKind::Slow(by) => ("slow", vec![factor(by)]),
        FaultKind::LoseDisk => ("disk-lost", vec![]),
        FaultKind::StallDisk => ("disk-stalled", vec![]),
        FaultKind::FillDisk => ("disk-full", vec![]),
        FaultKind::LoseUnsynced => ("unsynced-lost", vec![]),
        FaultKind::ClockOffset(by) => ("clock-offset", vec![time(by.unsigned_abs()), sign(by < 0)]),
        FaultKind::ClockDrift(ppm) => ("clock-drift", vec![percent(ppm.abs() / 1e6), sign(ppm < 0.0)]),
        FaultKind::ClockJump(by) => ("clock-jump", vec![time(by.unsigned_abs()), sign(by < 0)]),
        FaultKind::Partition(_) => ("partition", vec![]),
        FaultKind::OneWay | FaultKind::Cut => ("cut", vec![]),
        FaultKind::Flap(period) => ("flap", vec![time(period)]),
        FaultKind::Loss(share) => ("loss", vec![percent(share)]),
        FaultKind::Duplicate(share) => ("duplicate", vec![percent(share)]),
        FaultKind::Reorder { probability: share, delay: by } => ("reorder", vec![percent(share), time(by)]),
        FaultKind::Latency(added) => ("latency", vec![time(added)]),
        FaultKind::Bandwidth(limit) => ("bandwidth", vec![("limit", format_count(limit))]),
        FaultKind::TrafficSpike(by) => ("traffic-spike", vec![factor(by)]),
        FaultKind::HotKey { key, fraction: share } => {
            ("hot-key", vec![("key", names::format_key(key)), percent(share)])
        }
        FaultKind::DropMessage => ("drop-message", vec![]),
        FaultKind::DelayMessage(by) => ("delay-message", vec![time(by)]),
        FaultKind::DuplicateMessage(after) => ("duplicate-message", vec![time(after)]),
        FaultKind::Byzantine => ("byzantine", vec![]),
    }
}

/// Formats a number without trailing zeros. Only a small one gets more than one decimal.
fn format_real(value: f64) -> String {
    let digits = format_decimal(value, if value < 1.0 { 4 } else { 1 });
    digits.trim_end_matches('0').trim_end_matches(decimal_separator()).to_owned()
}

/// Returns the selected nodes, without spares that have not joined.
fn select(experiment: &Experiment, selectors: &[Selector]) -> Vec<NodeId> {
    let core = experiment.simulation.core();
    let mut nodes = core.selected(selectors);
    let is_named = |node: &NodeId| selectors.contains(&Selector::Node(*node));
    nodes.retain(|node| is_named(node) || !core.nodes[node.index()].absent);
    nodes
}

fn node_names(experiment: &Experiment, nodes: &[NodeId]) -> Vec<String> {
    nodes.iter().map(|node| experiment.node_name(node.0)).collect()
}

/// Returns the side of a partition that has the fewest servers, and all of its sides.
fn partition_sides(experiment: &Experiment, groups: &[Vec<Selector>]) -> (Vec<NodeId>, Vec<Vec<NodeId>>) {
    let mut sides: Vec<Vec<NodeId>> = groups.iter().map(|group| select(experiment, group)).collect();
    let mut unlisted = select(experiment, &[Selector::All]);
    unlisted.retain(|node| !sides.iter().any(|side| side.contains(node)));
    if !capabilities_of(&experiment.scenario).has_immune_clients {
        sides.push(unlisted);
    }
    sides.retain(|side| !side.is_empty());
    let server_count =
        |side: &&Vec<NodeId>| side.iter().filter(|node| !is_client(experiment, **node)).count();
    (sides.iter().min_by_key(server_count).cloned().unwrap_or_default(), sides)
}

pub(crate) fn is_client(experiment: &Experiment, node: NodeId) -> bool {
    let role = experiment.simulation.core().meta[node.index()].role;
    experiment.instance().algorithm().roles.get(usize::from(role)).is_some_and(|role| role.client)
}

/// Whether a system's servers form several groups, each with its own leader.
fn has_shards(algorithm: &Algorithm) -> bool {
    algorithm.hues == Hues::Shards && fault_model(algorithm).quorum.is_none()
}

/// The role of a node that is a leader at the cursor, such as "the primary".
fn leader_role(experiment: &Experiment, node: NodeId) -> Option<String> {
    let name = experiment.node_name(node.0);
    let algorithm = algorithm_at(experiment, &name);
    let is_leader = match algorithm.leader {
        // `Experiment::leader` knows only the leader of one key.
        Leader::OfKey => experiment.simulation.core().nodes[node.index()].up,
        _ => experiment.leader().or_else(|| part_leader(experiment, &name)) == Some(name),
    };
    let role = is_leader.then(|| experiment.simulation.observe(node, Detail::Dot).role)?;
    lookup(&format!("counterexample-{role}{}", if has_shards(algorithm) { ".shard" } else { "" }))
}

/// Returns the items of a list of nodes, such as "n1 (the leader)", "n2" and "3 clients".
pub(crate) fn describe_nodes(experiment: &Experiment, nodes: &[NodeId], with_roles: bool) -> Vec<String> {
    let client_count = nodes.iter().filter(|node| is_client(experiment, **node)).count();
    let counts_clients = client_count > MAX_NAMED_CLIENTS;
    let describe = |node: &NodeId| {
        let name = experiment.node_name(node.0);
        let role = if with_roles { leader_role(experiment, *node) } else { None };
        role.map_or_else(|| name.clone(), |role| format!("{name} ({role})"))
    };
    let named = nodes.iter().filter(|node| !(counts_clients && is_client(experiment, **node)));
    let mut items: Vec<String> = named.map(describe).collect();
    if items.len() > MAX_NAMED_NODES {
        let more = items.drain(MAX_NAMED_NODES - 2..).count();
        items.push(phrase("more-nodes", &[("number", more.to_string())]));
    }
    if counts_clients {
        items.push(phrase("clients", &[("number", client_count.to_string())]));
    }
    items
}

/// Says which messages a network fault affects, as in "from n1 to n2". `list` describes nodes.
fn describe_link(experiment: &Experiment, fault: &Fault, list: &dyn Fn(&[NodeId]) -> String) -> String {
    let from = select(experiment, &fault.from);
    let to = select(experiment, &fault.to);
    let is_directed = fault.directed || fault.kind == FaultKind::OneWay;
    let id = match (to.len(), is_directed) {
        _ if fault.from.contains(&Selector::All) => "link-all",
        (2.., _) if from == to => "link-among",
        (0, true) => "link-from",
        (0, false) => "link-of",
        (_, true) => "link-from-to",
        (1, false) => "link-between",
        (_, false) => "link-between-each",
    };
    phrase(id, &[("from", list(&from)), ("to", list(&to))])
}

/// Says when the nodes that a crash hits are back. Empty unless the crash ends, and they all restart at the
/// same time before the violation.
fn describe_restart(experiment: &Experiment, fault: &Fault, nodes: &[NodeId], violation_time: u64) -> String {
    let restart_time = |node: &NodeId| {
        let mut starts = experiment.recorder.lifecycle.iter().filter(|change| !change.is_crash());
        starts.find(|start| start.node == node.0 && start.time > fault.at).map(|start| start.time)
    };
    let time = nodes.first().and_then(restart_time).filter(|time| *time <= violation_time);
    match time {
        Some(time)
            if fault.duration.is_some() && nodes.iter().all(|node| restart_time(node) == Some(time)) =>
        {
            phrase(
                "restart-after",
                &[("count", nodes.len().to_string()), ("time", rough_duration(time - fault.at))],
            )
        }
        _ => String::new(),
    }
}
