//! The armed fault tool, and what clicks on the stage make of it.

use netsplit_lab::{Frame, idle, text};
use netsplit_scenario::catalogue::{ActionDecl, Catalogue, FaultDecl, ParamDecl, TargetKind};
use netsplit_scenario::{Duration, Fault, LinkName, Params, Scenario, Target};
use serde_json::Value;

/// The tool that cuts a machine's power. In a document that is a `crash` with `host`.
pub const POWER_CUT: &str = "power_cut";

/// An entry of the fault palette.
pub struct PaletteTool {
    /// The kind of fault.
    pub kind: &'static str,
    pub icon: &'static str,
    /// The keyboard shortcut.
    pub key: &'static str,
}

/// A tool of the palette: kind of fault, icon, key. Further kinds are in the list of all faults.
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

/// The faults as the page offers them: `crash` is two tools, one that kills the process and one that cuts the power.
pub fn available_faults(catalog: &Catalogue) -> impl Iterator<Item = FaultDecl> {
    catalog.faults.iter().flat_map(|decl| {
        let variant = |kind: &str, id: &str| FaultDecl {
            kind: kind.to_owned(),
            label: text::say(id, &[]),
            help: text::say(&format!("{id}.help"), &[]),
            params: Vec::new(),
            ..decl.clone()
        };
        match decl.kind.as_str() {
            "crash" => vec![variant("crash", "tool-crash"), variant(POWER_CUT, "tool-power-cut")],
            _ => vec![decl.clone()],
        }
    })
}

/// The fault of a tool as a document has it.
pub fn to_document_fault(mut fault: Fault) -> Fault {
    if fault.kind == POWER_CUT {
        "crash".clone_into(&mut fault.kind);
        fault.params.insert("host".to_owned(), true.into());
    }
    fault
}

/// The icon of a kind of fault.
pub fn fault_icon(kind: &str) -> &'static str {
    if let Some(tool) = PALETTE.iter().find(|tool| tool.kind == kind) {
        return tool.icon;
    }
    match kind {
        "disk_stalled" | "disk_full" | "unsynced_lost" => "i-disk",
        "clock_drift" | "clock_jump" => "i-skew",
        "one_way" | "flap" => "i-cut",
        "duplicate" | "duplicate_message" => "i-copy",
        "reorder" | "delay_message" | "bandwidth" => "i-latency",
        "traffic_spike" => "i-bolt",
        "hot_key" => "i-hot",
        "drop_message" => "i-loss",
        _ => "i-bolt",
    }
}

/// That a fault of this kind does nothing in a run, and why; nothing where it does something.
pub fn no_op_warning(scenario: &Scenario, kind: &str) -> Option<String> {
    idle(scenario, kind).map(|why| format!("{} {why}", text::say("idle-here", &[])))
}

/// Which nodes are already as a fault of this kind would make them: who is down cannot crash. Where all run, none is restarted.
pub fn unaffected_nodes_note(kind: &str, frame: &Frame) -> Option<String> {
    let (id, spared): (&str, fn(&str) -> bool) = match kind {
        "crash" => ("spared-down", |status| status == "crashed"),
        "pause" => ("spared-still", |status| status == "crashed" || status == "paused"),
        "restart" => {
            let down = frame.nodes.iter().any(|node| node.status == "crashed" || node.status == "paused");
            return (!down).then(|| text::say("spared-none-down", &[]));
        }
        _ => return None,
    };
    let names = frame.nodes.iter().filter(|node| spared(&node.status)).map(|node| node.name.as_str());
    let names: Vec<&str> = names.collect();
    let nodes = match names.len() {
        0 => return None,
        1..=6 => names.join(" "),
        many => {
            text::say("spared-others", &[("nodes", names[..4].join(" ")), ("count", (many - 4).to_string())])
        }
    };
    Some(text::say(id, &[("nodes", nodes)]))
}

/// Actions with which servers come and go.
pub const MEMBERSHIP_ACTIONS: [&str; 3] = ["add_node", "remove_node", "decommission"];

/// An action on a node as a tool: it is aimed as a fault is.
pub fn action_as_tool(action: &ActionDecl) -> FaultDecl {
    FaultDecl {
        kind: action.kind.clone(),
        label: action.label.clone(),
        help: text::say("members-click", &[]),
        target: TargetKind::Node,
        has_duration: false,
        params: Vec::new(),
    }
}

/// What was clicked.
#[derive(Clone, Debug, PartialEq)]
pub enum Hit {
    /// A node, by name.
    Node(String),
    /// A message, by name.
    Message(String),
    /// The link between two nodes, by name.
    Link { from: String, to: String },
}

/// An armed tool.
#[derive(Clone, Debug, PartialEq)]
pub struct ActiveTool {
    /// What it does.
    pub decl: FaultDecl,
    /// Amounts that differ from the defaults.
    pub params: Params,
    /// How long it lasts; without it until it is healed.
    pub duration: Option<Duration>,
    /// Nodes picked so far.
    pub picked_nodes: Vec<String>,
}

impl ActiveTool {
    /// This fault, nothing picked yet.
    pub fn new(decl: FaultDecl) -> Self {
        Self { decl, params: Params::new(), duration: None, picked_nodes: Vec::new() }
    }

    /// What an amount stands at.
    pub fn param_value(&self, decl: &ParamDecl) -> Value {
        self.params.get(&decl.id).cloned().unwrap_or_else(|| decl.default.clone())
    }

    /// Whether a click on a node means something.
    pub fn targets_nodes(&self) -> bool {
        matches!(self.decl.target, TargetKind::Node | TargetKind::Link | TargetKind::Groups)
    }

    /// Whether it needs no target.
    pub fn needs_no_target(&self) -> bool {
        matches!(self.decl.target, TargetKind::None | TargetKind::Any)
    }

    /// Whether nodes are picked for it one after the other, and it waits until that is all.
    pub fn is_collecting_nodes(&self) -> bool {
        self.decl.target == TargetKind::Groups && !self.picked_nodes.is_empty()
    }

    /// A click. Gives the fault where that was enough.
    pub fn click(&mut self, hit: &Hit) -> Option<Fault> {
        match (self.decl.target, hit) {
            (TargetKind::Node, Hit::Node(name)) => Some(self.fault_on(Target::Node(name.clone()))),
            (TargetKind::Link, Hit::Node(name)) => match self.picked_nodes.first().cloned() {
                None => {
                    self.picked_nodes.push(name.clone());
                    None
                }
                Some(first) if first == *name => self.finish(),
                Some(first) => {
                    self.picked_nodes.clear();
                    Some(self.fault_on(Target::Link(self.link(first, name.clone()))))
                }
            },
            (TargetKind::Link, Hit::Link { from, to }) => {
                self.picked_nodes.clear();
                Some(self.fault_on(Target::Link(self.link(from.clone(), to.clone()))))
            }
            (TargetKind::Groups, Hit::Node(name)) => {
                match self.picked_nodes.iter().position(|known| known == name) {
                    Some(at) => drop(self.picked_nodes.remove(at)),
                    None => self.picked_nodes.push(name.clone()),
                }
                None
            }
            (TargetKind::Message, Hit::Message(name)) => {
                name.parse().ok().map(|name| self.fault_on(Target::Message(name)))
            }
            _ => None,
        }
    }

    /// What is picked is all there is to it (Enter, or the button). Gives the fault where that suffices.
    pub fn finish(&mut self) -> Option<Fault> {
        let picked = std::mem::take(&mut self.picked_nodes);
        match (self.decl.target, picked.as_slice()) {
            (TargetKind::None | TargetKind::Any, _) => Some(self.fault_on(Target::None)),
            (TargetKind::Link, [one]) => {
                // All links of one node.
                Some(self.fault_on(Target::Node(one.clone())))
            }
            (TargetKind::Groups, [_, ..]) => Some(self.fault_on(Target::Groups(vec![picked]))),
            _ => {
                self.picked_nodes = picked;
                None
            }
        }
    }

    /// The fault on this target.
    pub fn fault_on(&self, target: Target) -> Fault {
        Fault {
            at: Duration::ZERO,
            lasts: self.duration.filter(|_| self.decl.has_duration),
            kind: self.decl.kind.clone(),
            target,
            params: self.params.clone(),
        }
    }

    fn link(&self, from: String, to: String) -> LinkName {
        LinkName { from, to, both: self.decl.kind != "one_way" }
    }

    /// What to do next, in words, in a run with these clients.
    pub fn hint<'a>(&self, mut clients: impl Iterator<Item = &'a String>) -> String {
        let id = match (self.decl.target, self.picked_nodes.as_slice()) {
            (TargetKind::Link, [_]) if self.decl.kind == "one_way" => "aim-receiver",
            (TargetKind::Link, [_]) => "aim-other-end",
            (TargetKind::Groups, []) => "aim-line",
            (TargetKind::Groups, picked) if clients.any(|client| !picked.contains(client)) => {
                "aim-side-clients"
            }
            (TargetKind::Groups, _) => "aim-side",
            _ => return self.decl.help.clone(),
        };
        text::say(id, &[("nodes", self.picked_nodes.join(" "))])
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
            Target::Groups(groups) => groups.iter().map(|g| g.join(" ")).collect::<Vec<_>>().join(" | "),
            Target::All => text::say("target-all", &[]),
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
    fn a_tool_says_who_is_already_as_it_would_make_them() {
        let node = |name: &str, status: &str| netsplit_lab::NodeFrame {
            name: name.to_owned(),
            status: status.to_owned(),
            ..Default::default()
        };
        let nodes = vec![node("n1", "up"), node("n2", "crashed"), node("n3", "paused"), node("n4", "absent")];
        let mut frame = Frame { nodes, ..Frame::default() };
        let said = |kind: &str, frame: &Frame| unaffected_nodes_note(kind, frame).unwrap_or_default();
        assert_eq!(said("crash", &frame), "Already down: n2.");
        assert_eq!(said("pause", &frame), "Already down or paused: n2 n3.");
        assert_eq!((said("restart", &frame), said("loss", &frame)), (String::new(), String::new()));
        frame.nodes.truncate(1);
        assert_eq!(said("restart", &frame), "All nodes are running: there is nothing to restart.");
    }

    #[test]
    fn a_node_takes_one_click() {
        let mut active_tool = ActiveTool::new(decl("crash", TargetKind::Node));
        let fault = active_tool.click(&node("n1"));
        assert_eq!(fault.map(|f| f.target), Some(Target::Node("n1".to_owned())));
        assert_eq!(active_tool.click(&Hit::Message("n1>n2@1".to_owned())), None);
    }

    #[test]
    fn a_link_takes_two_and_the_same_twice_means_all_links() {
        let mut active_tool = ActiveTool::new(decl("cut", TargetKind::Link));
        assert_eq!(active_tool.click(&node("n1")), None);
        let Some(Fault { target: Target::Link(link), .. }) = active_tool.click(&node("n2")) else {
            panic!("a link")
        };
        assert_eq!(link.to_string(), "n1<>n2");
        assert_eq!(active_tool.click(&node("n3")), None);
        assert_eq!(active_tool.click(&node("n3")).map(|f| f.target), Some(Target::Node("n3".to_owned())));
        let mut one_way = ActiveTool::new(decl("one_way", TargetKind::Link));
        one_way.click(&node("n1"));
        let Some(Fault { target: Target::Link(link), .. }) = one_way.click(&node("n2")) else {
            panic!("a link")
        };
        assert_eq!(link.to_string(), "n1>n2");
    }

    #[test]
    fn a_partition_collects_a_side() {
        let mut active_tool = ActiveTool::new(decl("partition", TargetKind::Groups));
        assert_eq!(active_tool.finish(), None);
        for name in ["n1", "n2", "n3", "n3"] {
            assert_eq!(active_tool.click(&node(name)), None);
        }
        let fault = active_tool.finish();
        assert_eq!(fault.map(|f| describe_target(&f.target)), Some("n1 n2".to_owned()));
        assert!(active_tool.picked_nodes.is_empty());
    }

    #[test]
    fn a_message_is_hit_by_name_and_traffic_needs_no_target() {
        let mut active_tool = ActiveTool::new(decl("drop_message", TargetKind::Message));
        let fault = active_tool.click(&Hit::Message("n1>n2@12.480123456/1".to_owned()));
        assert_eq!(fault.map(|f| describe_target(&f.target)), Some("n1>n2@12.480123456/1".to_owned()));
        let mut spike = ActiveTool::new(decl("traffic_spike", TargetKind::None));
        assert!(spike.finish().is_some());
    }
}
