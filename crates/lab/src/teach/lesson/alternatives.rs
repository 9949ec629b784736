//! Finds every single move that completes a step, so that an author can spot unintended solutions.

use netsplit_scenario::catalogue::{NodeUse, TargetKind};
use netsplit_scenario::lesson::{Lesson, Solution};
use netsplit_scenario::{Action, Duration, Fault, LinkName, Scenario, Target};

use crate::catalog::declarations::catalog;
use crate::catalog::ids::FaultType;
use crate::run::experiment::Experiment;
use crate::teach::lesson::solve::SolvedRun;
use crate::teach::lesson::{Tools, learner_edits, scenario_at_step, solve, tools};

/// A use of one tool with its default amounts, at the start of a step.
struct Move {
    /// The tool's id and its target, such as `cut n1<>n2`.
    description: String,
    solution: Solution,
}

/// The nodes that a learner can select at the start of a step.
struct Nodes {
    servers: Vec<String>,
    clients: Vec<String>,
}

/// Tries each unlocked tool on each target, and describes the moves that reach the step's goal within its
/// rules, such as `crash n1` or `heal`.
///
/// The targets are each node, each link, all servers and all clients. A partition also tries each pair of
/// nodes. Changes to the settings are not tried.
///
/// Returns nothing if the step has no goal, or if its goal only asks the learner to watch.
pub fn alternative_solutions(document: &Scenario, lesson: &Lesson, step_index: usize) -> Vec<String> {
    let goal = lesson.steps.get(step_index).and_then(|step| step.goal.as_ref());
    let Some(goal) = goal.filter(|goal| goal.solution != Solution::default()) else { return Vec::new() };
    let Some(scenario) = scenario_at_step(document, lesson, step_index) else { return Vec::new() };
    let open_at_start = || {
        let mut experiment = Experiment::open(&scenario).ok()?;
        experiment.seek_to_opening();
        Some(experiment)
    };
    let Some(start) = open_at_start() else { return Vec::new() };
    let frame = start.frame();
    let names = |client: bool| {
        let nodes = frame.nodes.iter().filter(|node| node.client == client && node.is_present());
        nodes.map(|node| node.name.clone()).collect()
    };
    let nodes = Nodes { servers: names(false), clients: names(true) };
    let Tools { unlocked: unlocked_tools, .. } = tools(lesson, step_index);
    let completes_step = |attempt: &Move| {
        let outcome = open_at_start().and_then(|experiment| solve(experiment, goal, &attempt.solution).ok());
        outcome.is_some_and(|SolvedRun { experiment: solved, goal_met_at: met_at }| {
            let edits = learner_edits(start.document(), solved.document());
            met_at.is_some() && edits.rule_violation(&unlocked_tools, goal).is_none()
        })
    };
    let moves = unlocked_tools.iter().flat_map(|tool| moves(tool, &scenario, &nodes));
    moves.filter(completes_step).map(|attempt| attempt.description).collect()
}

/// Lists the ways to use `tool` once.
fn moves(tool: &str, scenario: &Scenario, nodes: &Nodes) -> Vec<Move> {
    let describe = |target: &str| format!("{tool} {target}").trim_end().to_owned();
    if tool == "heal" {
        let solution = Solution { heal: Some(Duration::ZERO), ..Solution::default() };
        return vec![Move { description: describe(""), solution }];
    }
    if let Some(fault) = catalog().fault(tool) {
        let to_move = |(name, target): (String, Target)| {
            let faults = vec![Fault { target, ..Fault::new(Duration::ZERO, tool) }];
            Move { description: describe(&name), solution: Solution { faults, ..Solution::default() } }
        };
        let is_one_way = tool == FaultType::OneWay.id();
        return targets(fault.target, is_one_way, nodes).into_iter().map(to_move).collect();
    }
    let algorithm = catalog().algorithm(&scenario.system.pattern, &scenario.system.algorithm);
    let Some(action) = algorithm.and_then(|algorithm| algorithm.action(tool)) else { return Vec::new() };
    let action_nodes = match action.node {
        // Without a name, a new node is the next spare one.
        NodeUse::No | NodeUse::New => vec![None],
        NodeUse::Optional | NodeUse::Required => nodes.servers.iter().cloned().map(Some).collect(),
    };
    let to_move = |node: Option<String>| {
        let description = describe(node.as_deref().unwrap_or_default());
        let actions = vec![Action { kind: tool.to_owned(), node, ..Action::default() }];
        Move { description, solution: Solution { actions, ..Solution::default() } }
    };
    action_nodes.into_iter().map(to_move).collect()
}

/// Lists the targets for a kind of fault, each with its name.
fn targets(kind: TargetKind, is_one_way: bool, nodes: &Nodes) -> Vec<(String, Target)> {
    let all_nodes = [nodes.servers.as_slice(), &nodes.clients].concat();
    let pairs: Vec<[String; 2]> = all_nodes
        .iter()
        .enumerate()
        // Clients never talk to each other, so the first node of a pair is a server.
        .take(nodes.servers.len())
        .flat_map(|(index, first)| {
            all_nodes[index + 1..].iter().map(|second| [first.clone(), second.clone()])
        })
        .collect();
    let mut groups: Vec<Vec<String>> = all_nodes.iter().map(|node| vec![node.clone()]).collect();
    groups.extend([&nodes.servers, &nodes.clients].into_iter().filter(|group| group.len() > 1).cloned());
    let node_targets = groups.iter().map(|group| (group.join("+"), Target::Nodes(group.clone())));
    let link_targets = pairs.iter().flat_map(|[first, second]| {
        let directions = [(first, second), (second, first)].into_iter().take(if is_one_way { 2 } else { 1 });
        directions.map(|(from, to)| {
            let link = LinkName { from: from.clone(), to: to.clone(), both: !is_one_way };
            (link.to_string(), Target::Link(link))
        })
    });
    match kind {
        TargetKind::Node => node_targets.collect(),
        TargetKind::Link | TargetKind::Any => node_targets.chain(link_targets).collect(),
        TargetKind::Groups => {
            let sides = groups.iter().cloned().chain(pairs.iter().map(|pair| pair.to_vec()));
            sides.map(|side| (side.join("+"), Target::Groups(vec![side]))).collect()
        }
        TargetKind::None => vec![(String::new(), Target::None)],
        TargetKind::Message => Vec::new(),
    }
}
