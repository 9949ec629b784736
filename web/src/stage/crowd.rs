//! A crowd in numbers: how many nodes are in which state. Plain Rust.

use netsplit_lab::{Frame, NodeFrame, small, text};

/// Nodes of a crowd that look the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateGroup {
    /// What they are, in words.
    pub state: String,
    /// Their hue class.
    pub hue: u32,
    /// How their dots look: "", "faint", "fresh", "ring", "crashed".
    pub dot_style: String,
    /// How many they are.
    pub count: u64,
}

/// The groups of a picture without its clients: those to whom nothing has happened first, then those to whom something just has.
pub fn group_by_state(frame: &Frame) -> Vec<StateGroup> {
    let mut groups: Vec<StateGroup> = Vec::new();
    let servers = frame.nodes.iter().filter(|node| !node.client && node.status != "absent");
    for node in servers {
        let dot = if node.status == "crashed" { "crashed" } else { node.dot.as_str() };
        let same = |group: &&mut StateGroup| {
            group.dot_style == dot && (dot == "crashed" || group.state == node.state && group.hue == node.hue)
        };
        match groups.iter_mut().find(same) {
            Some(group) => group.count += 1,
            None => groups.push(group(node, dot)),
        }
    }
    let order = ["faint", "fresh", "", "ring", "crashed"];
    small::sort_by_key(&mut groups, |group| {
        order.iter().position(|dot| *dot == group.dot_style).map_or(0, |at| at as u64) << 32
            | u64::from(group.hue)
    });
    groups
}

fn group(node: &NodeFrame, dot: &str) -> StateGroup {
    let state = if dot == "crashed" { text::say("status-crashed", &[]) } else { node.state.clone() };
    StateGroup { state, hue: node.hue, dot_style: dot.to_owned(), count: 1 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_node_is_counted_once_and_clients_are_not() {
        let node = |state: &str, dot: &str, status: &str| NodeFrame {
            state: state.to_owned(),
            dot: dot.to_owned(),
            status: status.to_owned(),
            ..NodeFrame::default()
        };
        let mut nodes = vec![node("Spreads it", "", "up"), node("Not told", "faint", "up")];
        nodes.extend([node("Not told", "faint", "crashed"), node("Not told", "faint", "up")]);
        nodes.push(NodeFrame { client: true, ..node("Client", "", "up") });
        let groups = group_by_state(&Frame { nodes, ..Frame::default() });
        let found: Vec<(&str, u64)> = groups.iter().map(|it| (it.state.as_str(), it.count)).collect();
        assert_eq!(found, [("Not told", 2), ("Spreads it", 1), ("crashed", 1)]);
    }
}
