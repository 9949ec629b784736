//! Counts the servers of a large cluster by state, for the legend. Such a cluster draws its nodes as dots.

use netsplit_lab::catalog::ids::Dot;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::frame::NodeStatus;
use netsplit_lab::{Frame, NodeFrame, small};

/// How a node's dot looks. The legend lists groups in this order, which starts with unaffected nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DotStyle {
    /// Faded, for a node that has not been involved yet.
    Faint,
    /// Filled with the text color, for a node that just changed.
    Fresh,
    /// Filled with the node's hue. This is the normal style.
    Full,
    /// Outlined, for a node that has finished.
    Ring,
    Crashed,
}

impl DotStyle {
    fn of(node: &NodeFrame) -> Self {
        match node.dot() {
            _ if node.status() == NodeStatus::Crashed => Self::Crashed,
            Dot::Faint => Self::Faint,
            Dot::Fresh => Self::Fresh,
            Dot::Full => Self::Full,
            Dot::Ring => Self::Ring,
        }
    }

    pub fn css_class(self) -> &'static str {
        match self {
            Self::Faint => "faint",
            Self::Fresh => "fresh",
            Self::Full => "full",
            Self::Ring => "ring",
            Self::Crashed => "crashed",
        }
    }
}

/// Servers that have the same state and appearance.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateGroup {
    /// The translated name of the state.
    pub state: String,
    /// The number that selects the dot's color.
    pub hue: u32,
    pub dot_style: DotStyle,
    pub count: u64,
}

/// Groups a frame's servers, sorted by dot style and then by hue. All crashed servers form one group.
pub fn group_by_state(frame: &Frame) -> Vec<StateGroup> {
    let mut groups: Vec<StateGroup> = Vec::new();
    for node in frame.nodes.iter().filter(|node| !node.client && node.is_present()) {
        let dot_style = DotStyle::of(node);
        let crashed = dot_style == DotStyle::Crashed;
        let existing = groups.iter_mut().find(|group| {
            let has_same_state_and_hue = || group.state == node.state && group.hue == node.hue;
            group.dot_style == dot_style && (crashed || has_same_state_and_hue())
        });
        match existing {
            Some(group) => group.count += 1,
            None => {
                let state = if crashed { translate("status-crashed", &[]) } else { node.state.clone() };
                groups.push(StateGroup { state, hue: node.hue, dot_style, count: 1 });
            }
        }
    }
    small::sort_by_key(&mut groups, |group| small::sort_key([group.dot_style as u32, group.hue]));
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_server_is_counted_once_and_clients_are_ignored() {
        let node = |state: &str, dot: &str, status: &str| NodeFrame {
            state: state.to_owned(),
            dot: dot.to_owned(),
            status: status.to_owned(),
            ..NodeFrame::default()
        };
        let mut nodes = vec![node("Infected", "", "up"), node("Susceptible", "faint", "up")];
        nodes.extend([node("Susceptible", "faint", "crashed"), node("Susceptible", "faint", "up")]);
        nodes.push(NodeFrame { client: true, ..node("Client", "", "up") });
        let groups = group_by_state(&Frame { nodes, ..Frame::default() });
        let counts: Vec<(&str, u64)> =
            groups.iter().map(|group| (group.state.as_str(), group.count)).collect();
        assert_eq!(counts, [("Susceptible", 2), ("Infected", 1), ("crashed", 1)]);
    }
}
