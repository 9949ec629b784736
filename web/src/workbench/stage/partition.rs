//! The button that starts a partition, and the instructions while the user draws it.

use netsplit_lab::Frame;
use netsplit_lab::i18n::nodes;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::Fault;
use yew::prelude::*;

use super::model::StageMsg;
use crate::session::intent::Intent;
use crate::session::intent::selection::Hit;
use crate::session::settings::faults::{isolate, toggle_node};
use crate::ui::widgets::controls::with_ctrl_enter;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

pub fn partition_button(is_active: bool, dispatch: &Callback<Intent>) -> El {
    el("button")
        .class("btn")
        .attr("data-tool", "partition")
        .attr("aria-pressed", is_active)
        .attr("aria-keyshortcuts", "P")
        .emit_on_click(dispatch, StageMsg::TogglePartition)
        .child(icon("i-partition", ""))
        .child(el("span").class("full").child(raw_message("tools-partition")))
        .child(el("span").class("short").child(raw_message("tools-partition-short")))
}

/// Renders what to do next, and a button that applies the partition once nodes have been picked.
pub fn partition_instructions(tool: &PartitionTool, frame: &Frame, dispatch: &Callback<Intent>) -> El {
    let picked = &tool.picked_nodes;
    let names: Vec<&str> = picked.iter().map(String::as_str).collect();
    let message_id = if picked.is_empty() {
        "aim-line"
    } else if frame.nodes.iter().any(|node| node.client && !picked.contains(&node.name)) {
        // Point out that the clients that were not picked end up on the other side.
        "aim-side-clients"
    } else {
        "aim-side"
    };
    let button = |class, label_id, msg: StageMsg| {
        el("button").class(class).emit_on_click(dispatch, msg).child(raw_message(label_id))
    };
    let apply = || with_ctrl_enter(button("btn solid sm", "aim-apply", StageMsg::ApplyPartition));
    el("div")
        .class("aimbar")
        .child(
            el("p")
                .attr("role", "status")
                .child(translate(message_id, &[("nodes", nodes::list(&names, nodes::MAX_NAMES))])),
        )
        .child((!picked.is_empty()).then(apply))
        .child(button("btn line sm", "button-cancel", StageMsg::TogglePartition))
}

/// The partition that the user is defining, by drawing a line or by picking the nodes on one side.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PartitionTool {
    pub picked_nodes: Vec<String>,
}

impl PartitionTool {
    /// Picks a node or puts it back. A click on a box returns the partition that isolates it.
    pub fn click(&mut self, hit: &Hit) -> Option<Fault> {
        match hit {
            Hit::Node(name) => toggle_node(&mut self.picked_nodes, name),
            // While nodes are being picked, a click on the box around them is probably a miss.
            Hit::Box(_) if self.picked_nodes.is_empty() => return Some(isolate(hit.node_names())),
            _ => {}
        }
        None
    }

    /// Puts a server's own clients on its side. The user can still move each of them with a click.
    pub fn bring_along(&mut self, server: &str, clients: Vec<String>) {
        self.picked_nodes.retain(|node| !clients.contains(node));
        if self.picked_nodes.iter().any(|node| node == server) {
            self.picked_nodes.extend(clients);
        }
    }
}
