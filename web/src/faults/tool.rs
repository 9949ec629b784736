//! The armed fault tool, and what clicks on the stage make of it.

use netsplit_lab::{Frame, idle, text};
use netsplit_scenario::catalogue::{ActionDecl, Catalogue, FaultDecl, ParamDecl, TargetKind};
use netsplit_scenario::{Duration, Fault, LinkName, Params, Scenario, Target};
use serde_json::Value;

/// The tool that cuts a machine's power. In a document that is a `crash` with `host`.
pub const POWER_CUT: &str = "power_cut";

/// A tool of the palette: kind of fault, icon, key. Further kinds are in the list of all faults.
pub const PALETTE: [(&str, &str, &str); 11] = [
    ("crash", "i-crash", "C"),
    (POWER_CUT, "i-power", "O"),
    ("restart", "i-restart", "R"),
    ("pause", "i-pause", "Z"),
    ("slow", "i-slow", "S"),
    ("cut", "i-cut", "X"),
    ("partition", "i-partition", "P"),
    ("loss", "i-loss", "L"),
    ("latency", "i-latency", "T"),
    ("clock_offset", "i-skew", "K"),
    ("disk_lost", "i-disk", "D"),
];

/// The faults as the page offers them: `crash` is two tools, one that kills the process and one that cuts the power.
pub fn offered(catalogue: &Catalogue) -> impl Iterator<Item = FaultDecl> {
    catalogue.faults.iter().flat_map(|decl| {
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
pub fn in_document(mut fault: Fault) -> Fault {
    if fault.kind == POWER_CUT {
        "crash".clone_into(&mut fault.kind);
        fault.params.insert("host".to_owned(), true.into());
    }
    fault
}

/// The icon of a kind of fault.
pub fn icon(kind: &str) -> &'static str {
    if let Some((_, icon, ..)) = PALETTE.iter().find(|(known, ..)| *known == kind) {
        return icon;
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
pub fn useless(scenario: &Scenario, kind: &str) -> Option<String> {
    idle(scenario, kind).map(|why| format!("{} {why}", text::say("idle-here", &[])))
}

/// Which nodes are already as a fault of this kind would make them: who is down cannot crash. Where all run, none is restarted.
pub fn spared(kind: &str, frame: &Frame) -> Option<String> {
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
pub const MEMBERS: [&str; 3] = ["add_node", "remove_node", "decommission"];

/// An action on a node as a tool: it is aimed as a fault is.
pub fn deed(action: &ActionDecl) -> FaultDecl {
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
    Link(String, String),
}

/// An armed tool.
#[derive(Clone, Debug, PartialEq)]
pub struct Aim {
    /// What it does.
    pub decl: FaultDecl,
    /// Amounts that differ from the defaults.
    pub params: Params,
    /// How long it lasts; without it until it is healed.
    pub lasts: Option<Duration>,
    /// Nodes picked so far.
    pub picked: Vec<String>,
}

impl Aim {
    /// This fault, nothing picked yet.
    pub fn new(decl: FaultDecl) -> Self {
        Self { decl, params: Params::new(), lasts: None, picked: Vec::new() }
    }

    /// What an amount stands at.
    pub fn amount(&self, decl: &ParamDecl) -> Value {
        self.params.get(&decl.id).cloned().unwrap_or_else(|| decl.default.clone())
    }

    /// Whether a click on a node means something.
    pub fn wants_nodes(&self) -> bool {
        matches!(self.decl.target, TargetKind::Node | TargetKind::Link | TargetKind::Groups)
    }

    /// Whether it needs no target.
    pub fn untargeted(&self) -> bool {
        matches!(self.decl.target, TargetKind::None | TargetKind::Any)
    }

    /// Whether nodes are picked for it one after the other, and it waits until that is all.
    pub fn gathers(&self) -> bool {
        self.decl.target == TargetKind::Groups && !self.picked.is_empty()
    }

    /// A click. Gives the fault where that was enough.
    pub fn click(&mut self, hit: &Hit) -> Option<Fault> {
        match (self.decl.target, hit) {
            (TargetKind::Node, Hit::Node(name)) => Some(self.fault(Target::Node(name.clone()))),
            (TargetKind::Link, Hit::Node(name)) => match self.picked.first().cloned() {
                None => {
                    self.picked.push(name.clone());
                    None
                }
                Some(first) if first == *name => self.finish(),
                Some(first) => {
                    self.picked.clear();
                    Some(self.fault(Target::Link(self.link(first, name.clone()))))
                }
            },
            (TargetKind::Link, Hit::Link(from, to)) => {
                self.picked.clear();
                Some(self.fault(Target::Link(self.link(from.clone(), to.clone()))))
            }
            (TargetKind::Groups, Hit::Node(name)) => {
                match self.picked.iter().position(|known| known == name) {
                    Some(at) => drop(self.picked.remove(at)),
                    None => self.picked.push(name.clone()),
                }
                None
            }
            (TargetKind::Message, Hit::Message(name)) => {
                name.parse().ok().map(|name| self.fault(Target::Message(name)))
            }
            _ => None,
        }
    }

    /// What is picked is all there is to it (Enter, or the button). Gives the fault where that suffices.
    pub fn finish(&mut self) -> Option<Fault> {
        let picked = std::mem::take(&mut self.picked);
        match (self.decl.target, picked.as_slice()) {
            (TargetKind::None | TargetKind::Any, _) => Some(self.fault(Target::None)),
            (TargetKind::Link, [one]) => {
                // All links of one node.
                Some(self.fault(Target::Node(one.clone())))
            }
            (TargetKind::Groups, [_, ..]) => Some(self.fault(Target::Groups(vec![picked]))),
            _ => {
                self.picked = picked;
                None
            }
        }
    }

    /// The fault on this target.
    pub fn fault(&self, target: Target) -> Fault {
        Fault {
            at: Duration::ZERO,
            lasts: self.lasts.filter(|_| self.decl.has_duration),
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
        let id = match (self.decl.target, self.picked.as_slice()) {
            (TargetKind::Link, [_]) if self.decl.kind == "one_way" => "aim-receiver",
            (TargetKind::Link, [_]) => "aim-other-end",
            (TargetKind::Groups, []) => "aim-line",
            (TargetKind::Groups, picked) if clients.any(|client| !picked.contains(client)) => {
                "aim-side-clients"
            }
            (TargetKind::Groups, _) => "aim-side",
            _ => return self.decl.help.clone(),
        };
        text::say(id, &[("nodes", self.picked.join(" "))])
    }
}

/// The name of the node at the other end of a fault, for sentences: "n1 n2 | n3".
pub fn target_words(target: &Target) -> String {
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

#[cfg(test)]
mod tests {
    use super::*;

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
        let said = |kind: &str, frame: &Frame| spared(kind, frame).unwrap_or_default();
        assert_eq!(said("crash", &frame), "Already down: n2.");
        assert_eq!(said("pause", &frame), "Already down or paused: n2 n3.");
        assert_eq!((said("restart", &frame), said("loss", &frame)), (String::new(), String::new()));
        frame.nodes.truncate(1);
        assert_eq!(said("restart", &frame), "All nodes are running: there is nothing to restart.");
    }

    #[test]
    fn a_node_takes_one_click() {
        let mut aim = Aim::new(decl("crash", TargetKind::Node));
        let fault = aim.click(&node("n1"));
        assert_eq!(fault.map(|f| f.target), Some(Target::Node("n1".to_owned())));
        assert_eq!(aim.click(&Hit::Message("n1>n2@1".to_owned())), None);
    }

    #[test]
    fn a_link_takes_two_and_the_same_twice_means_all_links() {
        let mut aim = Aim::new(decl("cut", TargetKind::Link));
        assert_eq!(aim.click(&node("n1")), None);
        let Some(Fault { target: Target::Link(link), .. }) = aim.click(&node("n2")) else { panic!("a link") };
        assert_eq!(link.to_string(), "n1<>n2");
        assert_eq!(aim.click(&node("n3")), None);
        assert_eq!(aim.click(&node("n3")).map(|f| f.target), Some(Target::Node("n3".to_owned())));
        let mut one_way = Aim::new(decl("one_way", TargetKind::Link));
        one_way.click(&node("n1"));
        let Some(Fault { target: Target::Link(link), .. }) = one_way.click(&node("n2")) else {
            panic!("a link")
        };
        assert_eq!(link.to_string(), "n1>n2");
    }

    #[test]
    fn a_partition_collects_a_side() {
        let mut aim = Aim::new(decl("partition", TargetKind::Groups));
        assert_eq!(aim.finish(), None);
        for name in ["n1", "n2", "n3", "n3"] {
            assert_eq!(aim.click(&node(name)), None);
        }
        let fault = aim.finish();
        assert_eq!(fault.map(|f| target_words(&f.target)), Some("n1 n2".to_owned()));
        assert!(aim.picked.is_empty());
    }

    #[test]
    fn a_message_is_hit_by_name_and_traffic_needs_no_target() {
        let mut aim = Aim::new(decl("drop_message", TargetKind::Message));
        let fault = aim.click(&Hit::Message("n1>n2@12.480123456/1".to_owned()));
        assert_eq!(fault.map(|f| target_words(&f.target)), Some("n1>n2@12.480123456/1".to_owned()));
        let mut spike = Aim::new(decl("traffic_spike", TargetKind::None));
        assert!(spike.finish().is_some());
    }
}
