//! Defines the fault tools, and turns clicks on the stage into faults while a tool is active.
//!
//! A tool is identified by its `kind`, which is normally the id of the fault that it injects. Its
//! [`FaultDecl`] declares the fault's label, parameters and kind of target.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::frame::NodeStatus;
use netsplit_lab::scenario::catalogue::{ActionDecl, Catalogue, FaultDecl, ParamDecl, TargetKind};
use netsplit_lab::scenario::{Duration, Fault, LinkName, Params, Scenario, Target};
use netsplit_lab::{FaultType, Frame, NodeFrame, StringId, no_op_reason};
use serde_json::Value;

/// The kind of the tool that cuts a machine's power. Documents store it as a `crash` with `host` set.
pub const POWER_CUT: &str = "power_cut";

/// The operator actions that add or remove a server.
pub const MEMBERSHIP_ACTIONS: [&str; 3] = ["add_node", "remove_node", "decommission"];

/// An entry of the fault palette.
pub struct PaletteTool {
    /// The kind of fault.
    pub kind: &'static str,
    pub icon: &'static str,
    /// The keyboard shortcut.
    pub key: &'static str,
}

/// The tools that have a button in the palette. All other faults are in the fault dialog.
pub const PALETTE: [PaletteTool; 11] = [
    PaletteTool { kind: "crash", icon: "i-crash", key: "C" },
    PaletteTool { kind: POWER_CUT, icon: "i-power", key: "O" },
    PaletteTool { kind: "restart", icon: "i-restart", key: "R" },
    PaletteTool { kind: "pause", icon: "i-pause", key: "Z" },
    PaletteTool { kind: "slow", icon: "i-slow", key: "S" },
    PaletteTool { kind: "cut", icon: "i-cut", key: "X" },
    PaletteTool { kind: "partition", icon: "i-partition", key: "P" },
    PaletteTool { kind: "loss", icon: "i-loss", key: "L" },
    PaletteTool { kind: "latency", icon: "i-latency", key: "T" },
    PaletteTool { kind: "clock_offset", icon: "i-skew", key: "K" },
    PaletteTool { kind: "disk_lost", icon: "i-disk", key: "D" },
];

/// Lists the faults that the page offers. The catalog's `crash` becomes two tools: one kills the process, and
/// the other cuts the machine's power.
pub fn available_faults(catalog: &Catalogue) -> impl Iterator<Item = FaultDecl> {
    catalog.faults.iter().flat_map(|decl| {
        let variant = |kind: &str, message_id: &str| FaultDecl {
            kind: kind.to_owned(),
            label: translate(message_id, &[]),
            help: translate(&format!("{message_id}.help"), &[]),
            params: Vec::new(),
            ..decl.clone()
        };
        match FaultType::from_id(&decl.kind) {
            Some(FaultType::Crash) => {
                vec![variant("crash", "tool-crash"), variant(POWER_CUT, "tool-power-cut")]
            }
            _ => vec![decl.clone()],
        }
    })
}

/// Converts a tool's fault to the form that documents use. Only [`POWER_CUT`] differs.
pub fn to_document_fault(mut fault: Fault) -> Fault {
    if fault.kind == POWER_CUT {
        "crash".clone_into(&mut fault.kind);
        fault.params.insert("host".to_owned(), true.into());
    }
    fault
}

/// Returns the id of the icon for a kind of fault.
pub fn fault_icon(kind: &str) -> &'static str {
    if let Some(tool) = PALETTE.iter().find(|tool| tool.kind == kind) {
        return tool.icon;
    }
    match FaultType::from_id(kind) {
        Some(FaultType::DiskStalled | FaultType::DiskFull | FaultType::UnsyncedLost) => "i-disk",
        Some(FaultType::ClockDrift | FaultType::ClockJump) => "i-skew",
        Some(FaultType::OneWay | FaultType::Flap) => "i-cut",
        Some(FaultType::Duplicate | FaultType::DuplicateMessage) => "i-copy",
        Some(FaultType::Reorder | FaultType::DelayMessage | FaultType::Bandwidth) => "i-latency",
        Some(FaultType::HotKey) => "i-hot",
        Some(FaultType::DropMessage) => "i-loss",
        _ => "i-bolt",
    }
}

/// Builds the target for a fault of this kind on a link. Only a one-way cut is limited to one direction.
pub fn link_target(kind: &str, from: &str, to: &str) -> Target {
    Target::Link(LinkName { from: from.to_owned(), to: to.to_owned(), both: !is_one_way(kind) })
}

fn is_one_way(kind: &str) -> bool {
    kind == FaultType::OneWay.id()
}

/// Adds `name` to `picked_nodes`, or removes it if it is already there.
pub(super) fn toggle_node(picked_nodes: &mut Vec<String>, name: &str) {
    match picked_nodes.iter().position(|picked| picked == name) {
        Some(index) => drop(picked_nodes.remove(index)),
        None => picked_nodes.push(name.to_owned()),
    }
}

/// Explains why this kind of fault has no effect in `scenario`. Returns `None` if it has one.
pub fn no_op_warning(scenario: &Scenario, kind: &str) -> Option<String> {
    no_op_reason(scenario, kind).map(|reason| format!("{} {reason}", translate("idle-here", &[])))
}

/// Names the nodes on which this kind of fault would change nothing, such as crashed nodes for a crash. For a
/// restart, it only reports that all nodes are running.
pub fn unaffected_nodes_note(kind: &str, frame: &Frame) -> Option<String> {
    let is_crashed = |node: &NodeFrame| node.status() == NodeStatus::Crashed;
    let is_stopped = |node: &NodeFrame| matches!(node.status(), NodeStatus::Crashed | NodeStatus::Paused);
    let (message_id, is_unaffected): (&str, fn(&NodeFrame) -> bool) = match FaultType::from_id(kind)? {
        FaultType::Crash => ("spared-down", is_crashed),
        FaultType::Pause => ("spared-still", is_stopped),
        FaultType::Restart if !frame.nodes.iter().any(is_stopped) => {
            return Some(translate("spared-none-down", &[]));
        }
        _ => return None,
    };
    let names: Vec<&str> =
        frame.nodes.iter().filter(|node| is_unaffected(node)).map(|node| node.name.as_str()).collect();
    let node_list = match names.len() {
        0 => return None,
        1..=6 => names.join(" "),
        count => {
            translate("spared-others", &[("nodes", names[..4].join(" ")), ("count", (count - 4).to_string())])
        }
    };
    Some(translate(message_id, &[("nodes", node_list)]))
}

/// Describes an action on a node as a tool, so that the user can pick the node as they would for a fault.
pub fn action_as_tool(action: &ActionDecl) -> FaultDecl {
    FaultDecl {
        kind: action.kind.clone(),
        label: action.label.clone(),
        help: translate("members-click", &[]),
        target: TargetKind::Node,
        has_duration: false,
        params: Vec::new(),
    }
}

/// The object on the stage that the user clicked.
#[derive(Clone, Debug, PartialEq)]
pub enum Hit {
    /// A node, by name.
    Node(String),
    /// A message, by id.
    Message(String),
    /// The link between two nodes, by name.
    Link {
        from: String,
        to: String,
    },
    Box(NodeBox),
}

/// A labeled box on the map, such as a rack, with the names of the nodes inside it.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeBox {
    pub label: String,
    pub servers: Vec<String>,
    pub clients: Vec<String>,
}

impl NodeBox {
    /// Returns the target for a fault on all of the box's servers.
    pub fn server_target(&self) -> Target {
        match self.servers.as_slice() {
            [server] => Target::Node(server.clone()),
            servers => Target::Nodes(servers.to_vec()),
        }
    }

    /// Returns the partition that separates everything in the box from the rest.
    pub fn cut_off(&self) -> Fault {
        let target = Target::Groups(vec![[self.servers.as_slice(), &self.clients].concat()]);
        Fault { target, ..Fault::new(Duration::ZERO, FaultType::Partition.id()) }
    }
}

/// The selected tool, with its options and the part of its target that has been picked so far.
#[derive(Clone, Debug, PartialEq)]
pub struct ActiveTool {
    /// The declaration of the fault that the tool injects.
    pub decl: FaultDecl,
    /// The parameters that the user has changed.
    pub params: Params,
    /// The fault's duration. With `None`, it lasts until it is healed.
    pub duration: Option<Duration>,
    /// The first end of a link, or the nodes on one side of a partition.
    pub picked_nodes: Vec<String>,
}

impl ActiveTool {
    /// Activates a tool with its default options.
    pub fn new(decl: FaultDecl) -> Self {
        Self { decl, params: Params::new(), duration: None, picked_nodes: Vec::new() }
    }

    /// Returns the current value of a parameter.
    pub fn param_value(&self, decl: &ParamDecl) -> Value {
        self.params.get(&decl.id).cloned().unwrap_or_else(|| decl.default.clone())
    }

    /// Whether the tool reacts to clicks on nodes.
    pub fn targets_nodes(&self) -> bool {
        matches!(self.decl.target, TargetKind::Node | TargetKind::Link | TargetKind::Groups)
    }

    /// Whether the tool can be applied without picking anything.
    pub fn needs_no_target(&self) -> bool {
        matches!(self.decl.target, TargetKind::None | TargetKind::Any)
    }

    /// Whether the user has started to pick one side of a partition, but has not confirmed it yet.
    pub fn is_collecting_nodes(&self) -> bool {
        self.decl.target == TargetKind::Groups && !self.picked_nodes.is_empty()
    }

    /// Handles a click on the stage. Returns the fault once its target is complete.
    pub fn click(&mut self, hit: &Hit) -> Option<Fault> {
        match (self.decl.target, hit) {
            (TargetKind::Node, Hit::Node(name)) => Some(self.fault_on(Target::Node(name.clone()))),
            (TargetKind::Link, Hit::Node(name)) => match self.picked_nodes.first().cloned() {
                None => {
                    self.picked_nodes.push(name.clone());
                    None
                }
                // A second click on the same node targets all of its links.
                Some(first_node) if first_node == *name => self.finish(),
                Some(first_node) => {
                    self.picked_nodes.clear();
                    Some(self.fault_on(link_target(&self.decl.kind, &first_node, name)))
                }
            },
            (TargetKind::Link, Hit::Link { from, to }) => {
                self.picked_nodes.clear();
                Some(self.fault_on(link_target(&self.decl.kind, from, to)))
            }
            (TargetKind::Groups, Hit::Node(name)) => {
                toggle_node(&mut self.picked_nodes, name);
                None
            }
            // While nodes are being picked, a click on the box around them is probably a miss.
            (_, Hit::Box(node_box)) if self.picked_nodes.is_empty() => self.fault_on_box(node_box),
            (TargetKind::Message, Hit::Message(id)) => {
                id.parse().ok().map(|message| self.fault_on(Target::Message(message)))
            }
            _ => None,
        }
    }

    /// Returns the tool's fault for a whole box. Operator actions and other link faults do not apply to boxes.
    fn fault_on_box(&self, node_box: &NodeBox) -> Option<Fault> {
        let fault_type = FaultType::from_id(&self.decl.kind);
        if matches!(fault_type, Some(FaultType::Cut | FaultType::Partition)) {
            return Some(Fault { lasts: self.duration, ..node_box.cut_off() });
        }
        let is_fault = fault_type.is_some() || self.decl.kind == POWER_CUT;
        (is_fault && self.decl.target == TargetKind::Node).then(|| self.fault_on(node_box.server_target()))
    }

    /// Confirms the picked nodes as the target. Returns `None`, and keeps them, if they are not enough.
    pub fn finish(&mut self) -> Option<Fault> {
        let picked = std::mem::take(&mut self.picked_nodes);
        match (self.decl.target, picked.as_slice()) {
            (TargetKind::None | TargetKind::Any, _) => Some(self.fault_on(Target::None)),
            (TargetKind::Link, [node]) => {
                // With only one end picked, the fault affects all of that node's links.
                Some(self.fault_on(Target::Node(node.clone())))
            }
            (TargetKind::Groups, [_, ..]) => Some(self.fault_on(Target::Groups(vec![picked]))),
            _ => {
                self.picked_nodes = picked;
                None
            }
        }
    }

    /// Builds the tool's fault for `target`. The caller sets its start time.
    pub fn fault_on(&self, target: Target) -> Fault {
        Fault {
            at: Duration::ZERO,
            lasts: self.duration.filter(|_| self.decl.has_duration),
            kind: self.decl.kind.clone(),
            target,
            params: self.params.clone(),
        }
    }

    /// Tells the user what to do next. `clients` has the names of the run's clients.
    pub fn hint<'a>(&self, mut clients: impl Iterator<Item = &'a String>) -> String {
        let message_id = match (self.decl.target, self.picked_nodes.as_slice()) {
            (TargetKind::Link, [_]) if is_one_way(&self.decl.kind) => "aim-receiver",
            (TargetKind::Link, [_]) => "aim-other-end",
            (TargetKind::Groups, []) => "aim-line",
            // Point out that the clients that were not picked end up on the other side.
            (TargetKind::Groups, picked) if clients.any(|client| !picked.contains(client)) => {
                "aim-side-clients"
            }
            (TargetKind::Groups, _) => "aim-side",
            _ => return self.decl.help.clone(),
        };
        translate(message_id, &[("nodes", self.picked_nodes.join(" "))])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn describe_target(target: &Target) -> String {
        match target {
            Target::None => String::new(),
            Target::Node(name) | Target::Zone(name) | Target::Role(name) => name.clone(),
            Target::Nodes(names) => names.join(" "),
            Target::Link(link) => link.to_string(),
            Target::Message(name) => name.to_string(),
            Target::Groups(groups) => {
                groups.iter().map(|group| group.join(" ")).collect::<Vec<_>>().join(" | ")
            }
            Target::All => translate("target-all", &[]),
        }
    }

    fn decl(kind: &str, target: TargetKind) -> FaultDecl {
        FaultDecl {
            kind: kind.to_owned(),
            label: kind.to_owned(),
            help: "Help.".to_owned(),
            target,
            has_duration: true,
            params: Vec::new(),
        }
    }

    fn node(name: &str) -> Hit {
        Hit::Node(name.to_owned())
    }

    #[test]
    fn note_lists_nodes_that_a_fault_would_not_change() {
        let node = |name: &str, status: &str| NodeFrame {
            name: name.to_owned(),
            status: status.to_owned(),
            ..Default::default()
        };
        let nodes = vec![node("n1", "up"), node("n2", "crashed"), node("n3", "paused"), node("n4", "absent")];
        let mut frame = Frame { nodes, ..Frame::default() };
        let note = |kind: &str, frame: &Frame| unaffected_nodes_note(kind, frame).unwrap_or_default();
        assert_eq!(note("crash", &frame), "Already down: n2.");
        assert_eq!(note("pause", &frame), "Already down or paused: n2 n3.");
        assert_eq!((note("restart", &frame), note("loss", &frame)), (String::new(), String::new()));
        frame.nodes.truncate(1);
        assert_eq!(note("restart", &frame), "All nodes are running, so there is nothing to restart.");
    }

    #[test]
    fn node_fault_needs_one_click() {
        let mut active_tool = ActiveTool::new(decl("crash", TargetKind::Node));
        let fault = active_tool.click(&node("n1"));
        assert_eq!(fault.map(|fault| fault.target), Some(Target::Node("n1".to_owned())));
        assert_eq!(active_tool.click(&Hit::Message("n1>n2@1".to_owned())), None);
    }

    #[test]
    fn one_click_crashes_the_servers_of_a_box_or_cuts_it_off_with_its_clients() {
        let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        let rack = Hit::Box(NodeBox {
            label: "Rack".to_owned(),
            servers: names(&["n1", "n2"]),
            clients: names(&["c1"]),
        });
        let click = |kind: &str, target: TargetKind| {
            let fault = ActiveTool::new(decl(kind, target)).click(&rack);
            fault
                .map(|fault| format!("{} {}", fault.kind, describe_target(&fault.target)))
                .unwrap_or_default()
        };
        assert_eq!(click("crash", TargetKind::Node), "crash n1 n2");
        assert_eq!(click("cut", TargetKind::Link), "partition n1 n2 c1");
        assert_eq!(click("partition", TargetKind::Groups), "partition n1 n2 c1");
        assert_eq!([click("loss", TargetKind::Link), click("remove_node", TargetKind::Node)], ["", ""]);
    }

    #[test]
    fn link_fault_needs_two_clicks_and_the_same_node_twice_targets_all_its_links() {
        let mut active_tool = ActiveTool::new(decl("cut", TargetKind::Link));
        assert_eq!(active_tool.click(&node("n1")), None);
        let Some(Fault { target: Target::Link(link), .. }) = active_tool.click(&node("n2")) else {
            panic!("a link")
        };
        assert_eq!(link.to_string(), "n1<>n2");
        assert_eq!(active_tool.click(&node("n3")), None);
        assert_eq!(
            active_tool.click(&node("n3")).map(|fault| fault.target),
            Some(Target::Node("n3".to_owned()))
        );
        let mut one_way = ActiveTool::new(decl("one_way", TargetKind::Link));
        one_way.click(&node("n1"));
        let Some(Fault { target: Target::Link(link), .. }) = one_way.click(&node("n2")) else {
            panic!("a link")
        };
        assert_eq!(link.to_string(), "n1>n2");
    }

    #[test]
    fn partition_collects_nodes_until_finished() {
        let mut active_tool = ActiveTool::new(decl("partition", TargetKind::Groups));
        assert_eq!(active_tool.finish(), None);
        for name in ["n1", "n2", "n3", "n3"] {
            assert_eq!(active_tool.click(&node(name)), None);
        }
        let fault = active_tool.finish();
        assert_eq!(fault.map(|fault| describe_target(&fault.target)), Some("n1 n2".to_owned()));
        assert!(active_tool.picked_nodes.is_empty());
    }

    #[test]
    fn message_fault_targets_an_id_and_traffic_spike_needs_no_target() {
        let mut active_tool = ActiveTool::new(decl("drop_message", TargetKind::Message));
        let fault = active_tool.click(&Hit::Message("n1>n2@12.480123456/1".to_owned()));
        assert_eq!(
            fault.map(|fault| describe_target(&fault.target)),
            Some("n1>n2@12.480123456/1".to_owned())
        );
        let mut spike = ActiveTool::new(decl("traffic_spike", TargetKind::None));
        assert!(spike.finish().is_some());
    }
}
