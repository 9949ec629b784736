//! Resolves the names in a scenario's faults, actions and operations to the simulator's node indices.
//!
//! The result is a list of timeline [`Entry`]s. In a design, one name can stand for several nodes: a part such as `db`,
//! or a machine. A *chaos entry* is an item in the scenario's fault list that generates random faults. Only those
//! faults reach the timeline.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::client::UNIQUE_ELEMENT;
use netsplit_protocols::parts::names;
use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::design::DesignNodes;
use netsplit_scenario::twins::{identity, twin_name};
use netsplit_scenario::{Action, Fault, LinkName, Operation, Scenario, Target};
use netsplit_sim::declare::ActionParamKind;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::fault::{self, FaultKind, FaultType, MessageName, Selector};
use netsplit_sim::history::Function;
use netsplit_sim::node::{self, NodeId};
use netsplit_sim::{Simulation, small};
use serde_json::Value;

use crate::catalog::action_params::is_kubectl_kind;
use crate::catalog::declarations::{capabilities_of, catalog, is_server_role};
use crate::catalog::params::resolve_settings;
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::kubernetes;
use crate::run::runner::Definition;
use crate::run::setup::node_index;
use crate::run::timeline::entry::{Entry, EntryKind, Origin};
use crate::run::timeline::functions::function_named;
use crate::run::timeline::leader::leader_names;

/// Keeps the random draws for chaos entries independent of all other draws from the same seed.
const CHAOS: Purpose = Purpose::named("lab.chaos");

/// The argument of an action whose count or node was not given.
const MISSING_ARG: u64 = u64::MAX;

/// The context needed to turn a scenario's faults, actions and operations into timeline entries.
pub(crate) struct Resolver<'a> {
    pub simulation: &'a dyn Simulation,
    /// The main instance, followed by those that are nested in it.
    pub instances: &'a [Instance],
    /// The names that stand for several nodes, such as a design's parts and machines.
    pub groups: &'a DesignNodes,
    pub scenario: &'a Scenario,
}

pub(crate) fn resolver(experiment: &Experiment) -> Resolver<'_> {
    Resolver {
        simulation: experiment.simulation.as_ref(),
        instances: experiment.instances(),
        groups: &experiment.groups,
        scenario: &experiment.scenario,
    }
}

/// All timeline entries of a scenario, sorted by time.
pub(crate) fn resolve_entries(resolver: &Resolver<'_>, servers: &[String]) -> Vec<Entry> {
    let scenario = resolver.scenario;
    let mut entries: Vec<Entry> = Vec::new();
    for (index, fault) in scenario.faults.iter().enumerate() {
        if fault.chaos().is_none() {
            entries.extend(resolver.fault(fault, Origin::Fault(index)));
        }
    }
    for (index, fault) in resolver.generate_faults(servers).iter().enumerate() {
        entries.extend(resolver.fault(fault, Origin::Chaos(index)));
    }
    for (index, action) in scenario.actions.iter().enumerate() {
        entries.extend(resolver.action_entries(action, Origin::Action(index)));
    }
    for (index, operation) in scenario.operations.iter().enumerate() {
        entries.extend(resolver.operation(operation, Origin::Operation(index)));
    }
    let mut entries = Definition::of(scenario).runner().adapt_entries(resolver.simulation, entries);
    // The sort is stable, so entries with the same time keep the order in which they were added.
    small::sort_by_key(&mut entries, |entry| entry.at);
    entries
}

impl Resolver<'_> {
    /// The algorithm of the main instance.
    fn algorithm(&self) -> &'static Algorithm {
        self.instances[0].algorithm()
    }

    /// The names of the initial servers, which excludes clients and spare nodes.
    pub(crate) fn servers(&self) -> Vec<String> {
        let is_server = |index: u8| self.algorithm().roles.get(usize::from(index)).is_none_or(is_server_role);
        let nodes = self.simulation.core().meta.iter();
        nodes.filter(|node| is_server(node.role) && !node.absent).map(|node| node.name.clone()).collect()
    }

    /// The faults that the scenario's chaos entries generate. They depend only on the scenario and its seed.
    pub(super) fn generate_faults(&self, servers: &[String]) -> Vec<Fault> {
        let scenario = self.scenario;
        let chaos: Vec<Fault> =
            scenario.faults.iter().filter(|fault| fault.chaos().is_some()).cloned().collect();
        if chaos.is_empty() {
            return Vec::new();
        }
        let candidates = |target: &Target| {
            self.chaos_candidates(servers, target).iter().flat_map(|name| self.nodes_named(name)).collect()
        };
        let key = draw::mix(scenario.seed.value() ^ CHAOS.0);
        let random = |entry, counter| draw::keyed(draw::join(key, entry), counter);
        netsplit_scenario::expand::expand(&chaos, catalog(), scenario.duration, &candidates, &random)
    }

    /// The names of the nodes that a chaos entry with this target may hit.
    fn chaos_candidates(&self, servers: &[String], target: &Target) -> Vec<String> {
        match target {
            Target::Node(node) => vec![node.clone()],
            Target::Nodes(nodes) => nodes.clone(),
            Target::Zone(name) => {
                let zone = self.scenario.topology.zones.iter().find(|zone| zone.name == *name);
                zone.map_or(Vec::new(), |zone| zone.nodes.clone())
            }
            Target::Role(id) => {
                let role = self.algorithm().roles.iter().position(|role| role.id == *id);
                let nodes = self.simulation.core().meta.iter();
                let in_role =
                    nodes.filter(|node| Some(usize::from(node.role)) == role).map(|node| &node.name);
                in_role.filter(|name| servers.contains(name)).cloned().collect()
            }
            _ => servers.to_vec(),
        }
    }

    fn node(&self, name: &str) -> Option<NodeId> {
        node_index(self.simulation, name).map(NodeId)
    }

    /// The names of the nodes in a part or on a machine. Any other name stands for itself.
    fn nodes_named(&self, name: &str) -> Vec<String> {
        let nodes = self.groups.expand(name);
        if nodes.is_empty() { vec![name.to_owned()] } else { nodes }
    }

    /// Selects the nodes that these names stand for. `others` are the names on the other sides of a link or a
    /// partition. A node that one of them names directly stays there, so that `db.leader<>db` means the links between
    /// the leader and the rest of its part.
    fn select(&self, names: &[String], others: &[&String]) -> Vec<Selector> {
        let mut selectors = Vec::new();
        for name in names {
            let mut nodes = self.nodes_named(name);
            if nodes.len() > 1 {
                nodes.retain(|node| !others.contains(&node));
            }
            selectors.extend(nodes.iter().filter_map(|node| self.node(node)).map(Selector::Node));
        }
        selectors
    }

    /// Adds the other processes on the machines of the selected nodes.
    fn add_neighbors(&self, selectors: &mut Vec<Selector>) {
        let core = self.simulation.core();
        for node in core.selected(selectors) {
            let Some(machine) = self.groups.machine_of(&core.meta[node.index()].name) else { continue };
            for neighbor in self.select(&[machine.to_owned()], &[]) {
                if !selectors.contains(&neighbor) {
                    selectors.push(neighbor);
                }
            }
        }
    }

    /// The selectors for a target that names nodes. Empty for a link, a message or the sides of a partition.
    fn selectors(&self, target: &Target) -> Vec<Selector> {
        match target {
            Target::Node(name) => self.select(std::slice::from_ref(name), &[]),
            Target::Nodes(names) => self.select(names, &[]),
            Target::Zone(name) => {
                let index = self.scenario.topology.zones.iter().position(|zone| zone.name == *name);
                // Zone 0 is for the nodes that the scenario assigns to no zone.
                index.map(|index| Selector::Zone(index as u16 + 1)).into_iter().collect()
            }
            Target::Role(id) => {
                let index = self.algorithm().roles.iter().position(|role| role.id == *id);
                index.map(|index| Selector::Role(index as u8)).into_iter().collect()
            }
            Target::All => vec![Selector::All],
            Target::None | Target::Link(_) | Target::Message(_) | Target::Groups(_) => Vec::new(),
        }
    }

    /// The entry for a fault. Returns `None` if its kind is unknown, or if it targets a message between
    /// unknown nodes.
    pub(crate) fn fault(&self, spec: &Fault, origin: Origin) -> Option<Entry> {
        let fault_type = FaultType::from_id(&spec.kind)?;
        if !leader_names(&spec.target).is_empty() {
            return Some(Entry { at: spec.at.0, origin, kind: EntryKind::OnLeader(Box::new(spec.clone())) });
        }
        let mut fault = fault::Fault {
            at: spec.at.0,
            // An instantaneous kind of fault, such as a restart, ignores the document's duration.
            duration: if fault_type.has_duration() { spec.lasts.map(|duration| duration.0) } else { None },
            kind: fault_type.with_settings(&resolve_settings(fault_type.params(), &[&spec.params])),
            from: match spec.byzantine_server() {
                Some(server) => vec![Selector::Node(self.node(&twin_name(server))?)],
                None => self.selectors(&spec.target),
            },
            to: Vec::new(),
            message: None,
            directed: false,
        };
        match &spec.target {
            Target::Link(link) => self.target_link(&mut fault, link),
            Target::Message(name) => {
                fault.message = Some(MessageName {
                    from: self.node(&name.from)?,
                    to: self.node(&name.to)?,
                    sent: name.at,
                    count: name.nth,
                    copy: u8::try_from(name.copy).unwrap_or(u8::MAX),
                });
            }
            Target::Groups(sides) => {
                let named: Vec<&String> = sides.iter().flatten().collect();
                fault.kind =
                    FaultKind::Partition(sides.iter().map(|side| self.select(side, &named)).collect());
            }
            // A partition with only one side isolates the selected nodes from all others.
            _ if matches!(fault.kind, FaultKind::Partition(_)) => {
                let isolated = std::mem::take(&mut fault.from);
                fault.kind = FaultKind::Partition(vec![isolated]);
            }
            _ => {}
        }
        // A power cut stops every process on the machine.
        if fault.kind == (FaultKind::Crash { host: true }) {
            self.add_neighbors(&mut fault.from);
        }
        Some(Entry { at: spec.at.0, origin, kind: EntryKind::Fault(fault) })
    }

    /// Points a fault at a link. The link's name decides whether one direction is cut or both, so it overrides the kind.
    fn target_link(&self, fault: &mut fault::Fault, link: &LinkName) {
        fault.from = self.select(std::slice::from_ref(&link.from), &[&link.to]);
        fault.to = self.select(std::slice::from_ref(&link.to), &[&link.from]);
        fault.directed = !link.both;
        if matches!(fault.kind, FaultKind::Cut | FaultKind::OneWay) {
            fault.kind = if link.both { FaultKind::Cut } else { FaultKind::OneWay };
        }
    }

    /// One entry for each node that an action names. A nested instance gets only one, and passes it on to its nodes.
    fn action_entries(&self, spec: &Action, origin: Origin) -> Vec<Entry> {
        let is_nested_instance =
            |name: &str| self.instances.iter().any(|it| it.numbering.is_nested() && it.name() == name);
        match &spec.node {
            Some(name) if !is_nested_instance(name) => {
                let on_node = |node| self.action(&Action { node: Some(node), ..spec.clone() }, origin);
                self.nodes_named(name).into_iter().map(on_node).collect()
            }
            _ => vec![self.action(spec, origin)],
        }
    }

    pub(crate) fn action(&self, spec: &Action, origin: Origin) -> Entry {
        let node = spec.node.as_deref().and_then(|name| self.node(name));
        let action = if is_kubectl_kind(&spec.kind) {
            let command =
                on_demand!(part::KUBERNETES, kubernetes::engine_action(spec, self.scenario, self.simulation));
            command.unwrap_or_else(|| node::Action { id: spec.kind.clone(), node, args: Vec::new() })
        } else {
            node::Action { id: spec.kind.clone(), node, args: self.action_args(spec) }
        };
        // An action at time 0 comes before the nodes have started, which would lose a script's initial data.
        let has_script = capabilities_of(self.scenario).script.is_some();
        let at = if has_script { spec.at.0.max(1) } else { spec.at.0 };
        Entry { at, origin, kind: EntryKind::Action(action) }
    }

    /// Encodes an action's parameters, as `ActionParam` describes.
    fn action_args(&self, spec: &Action) -> Vec<u64> {
        let mut args = Vec::new();
        for param in self.algorithm().action_params(&spec.kind) {
            let value = spec.params.get(param.id).unwrap_or(&Value::Null);
            let text = value.as_str().unwrap_or_default();
            match param.kind {
                ActionParamKind::Flag => args.push(u64::from(value.as_bool() == Some(true))),
                ActionParamKind::Count(_) => args.push(value.as_u64().unwrap_or(MISSING_ARG)),
                ActionParamKind::Node => args.push(self.node(text).map_or(MISSING_ARG, |node| node.0.into())),
                _ => text.chars().for_each(|character| args.push(character.into())),
            }
        }
        args
    }

    /// Encodes a manual operation as an action for `Client::act`.
    ///
    /// The arguments are `[function, key, value, expected, server]`, where `server` is a node index plus 1,
    /// or 0 to let the client choose. A transaction adds a key and an element for each step. Element 0 means
    /// a read.
    fn operation(&self, spec: &Operation, origin: Origin) -> Option<Entry> {
        let client = self.node(&spec.client)?;
        let function = function_named(&spec.f)?;
        let key = spec.key.as_deref().map_or(0, names::parse_raw_key);
        let server = spec
            .node
            .as_deref()
            .and_then(|name| self.node(identity(name)))
            .map_or(0, |node| u64::from(node.0) + 1);
        let list = spec.value.as_ref().and_then(Value::as_array);
        let list_item = |index: usize| list.and_then(|list| list.get(index));
        // Functions with two arguments take a list: `[expected, new]` for a compare-and-set, and `[receiving
        // account, amount]` for a transfer.
        let (value, expected) = match function {
            Function::Read => (0, 0),
            Function::Cas | Function::Insert => (encode_value(list_item(1)), encode_value(list_item(0))),
            Function::Transfer => (encode_value(list_item(1)), encode_key(list_item(0))),
            _ => (encode_value(spec.value.as_ref()), 0),
        };
        let mut args = vec![function as u64, key, value, expected, server];
        if function == Function::Transact {
            // Each step is `[verb, key, element]`.
            for step in list.into_iter().flatten() {
                let element = match step.get(0).and_then(Value::as_str) {
                    Some("append") => {
                        step.get(2).map_or(UNIQUE_ELEMENT, |element| encode_value(Some(element)))
                    }
                    _ => 0,
                };
                args.extend([encode_key(step.get(1)), element]);
            }
        }
        let action = node::Action { id: "operation".to_owned(), node: Some(client), args };
        Some(Entry { at: spec.at.0, origin, kind: EntryKind::Action(action) })
    }
}

/// Encodes an operation's value as a `u64`. A short name is packed reversibly, and other text is hashed to 52
/// bits.
fn encode_value(value: Option<&Value>) -> u64 {
    let encode_text =
        |text: &str| names::pack(text).unwrap_or_else(|| draw::hash_bytes(text.as_bytes()) >> 12);
    match value {
        Some(Value::String(text)) => text.parse().unwrap_or_else(|_| encode_text(text)),
        Some(value) => value.as_u64().unwrap_or(0),
        None => 0,
    }
}

fn encode_key(key: Option<&Value>) -> u64 {
    key.and_then(Value::as_str).map_or_else(|| encode_value(key), names::parse_raw_key)
}
