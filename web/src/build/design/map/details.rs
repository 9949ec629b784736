//! The details of a card: a chip for each node, and badges for its faults, its queue or the harm that it did.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::{translate, translate_count};
use netsplit_lab::present::frame::BadgeFrame;
use netsplit_lab::run::design::PartStats;
use netsplit_lab::scenario::design::Category;

use super::pods::pod_marks;
use crate::build::design::page::Page;
use crate::build::design::status::{Harm, NodeState, Status};
use crate::build::design::trace::Subject;
use crate::session::intent::selection::Hit;
use crate::session::settings::faults::fault_icon;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::stage::model::StageMsg;

/// The number of chips that fit on a card.
const MAX_CHIPS: usize = 5;
/// Shorter queues come and go too quickly to be read.
pub(super) const MIN_SHOWN_QUEUE: u32 = 5;

/// Renders a part's zones and nodes. A click on a node opens its own menu.
pub(super) fn node_chips(page: &Page<'_>, nodes: &[NodeState], category: Category) -> El {
    let has_names = category != Category::Users;
    let subjects = &page.stage.overlay.framing.spotlight.subjects;
    let is_spotlighted = |node: &NodeState| page.ui.narrates(page.run) && subjects.contains(&node.name);
    let is_notable = |node: &NodeState| {
        !node.is_running || node.is_leader || !node.faults.is_empty() || is_spotlighted(node)
    };
    // Notable nodes get the slots first. A label such as "+3" counts the nodes that do not fit.
    let slots = match category {
        // The names of a cluster's nodes are long, and those of a job's even longer.
        Category::Cluster => 2,
        Category::Processor => 1,
        _ if nodes.len() > MAX_CHIPS => MAX_CHIPS - 2,
        _ => MAX_CHIPS,
    };
    let mut spare = slots.saturating_sub(nodes.iter().filter(|node| is_notable(node)).count());
    let mut visible_nodes = Vec::new();
    for node in nodes {
        if is_notable(node) {
            visible_nodes.push(node);
        } else if spare > 0 {
            spare -= 1;
            visible_nodes.push(node);
        }
    }
    visible_nodes.truncate(slots);
    let chip = |node: &NodeState| {
        let tool = page.stage.partition.as_ref();
        let is_picked = tool.is_some_and(|tool| tool.picked_nodes.contains(&node.name));
        let state = match (node.is_running, node.faults.is_empty(), node.is_leader) {
            (false, ..) => "down",
            (_, false, _) => "faulty",
            (.., true) => "leader",
            _ => "",
        };
        el("span")
            .class(format!("{state}{}", if is_picked || is_spotlighted(node) { " on" } else { "" }))
            .attr("data-node", &node.name)
            .emit_on_click(page.dispatch, StageMsg::Click(Hit::Node(node.name.clone())))
            .child(node.is_leader.then(|| icon("i-elect", "")))
            .child(match &node.pods {
                Some(pods) => pod_marks(pods, nodes.len().min(MAX_CHIPS)),
                None => fragment().child(node.short_name().to_owned()),
            })
    };
    // A card has no room for several full zone names, so they lose this prefix.
    let prefix = if nodes.iter().all(|node| node.zone == nodes[0].zone) { "" } else { "zone_" };
    let mut zone = "";
    let mut chips = Vec::new();
    for node in visible_nodes {
        if zone != node.zone {
            zone = &node.zone;
            chips.push(el("small").child(zone.strip_prefix(prefix).unwrap_or(zone).to_owned()));
        }
        if has_names {
            chips.push(chip(node));
        }
    }
    let rest = (has_names && nodes.len() > slots).then(|| el("b").child(format!("+{}", nodes.len() - slots)));
    // The inspector lists the same nodes for keyboards and screen readers.
    el("div").class("build-chips").attr("aria-hidden", true).children(chips).child(rest)
}

/// Renders the first fault of a part's running nodes, or else the data that it holds.
pub(super) fn state_badge(status: &Status, part: usize) -> Option<El> {
    if let Some((kind, text)) = fault_text(status, part) {
        return Some(el("p").class("build-badge state alarm").child(icon(fault_icon(kind), "")).child(text));
    }
    let (text, is_problem) = status.holdings[part].as_ref()?;
    Some(el("p").class(if *is_problem { "build-badge state alarm" } else { "build-badge state" }).child(text))
}

/// Renders the end-to-end problem that shows at a part, or else the length of its queue.
pub(super) fn badge(status: &Status, part: usize) -> Option<El> {
    if let Some(text) = finding_text(status, part) {
        return Some(el("p").class("build-badge bad").child(text));
    }
    let stats = status.parts.get(part)?;
    let text = queue_text(stats)?;
    // Each further bar means three times as many requests.
    let bars = (0..stats.queued.ilog(3).min(7)).map(|_| el("i"));
    Some(el("p").class("build-badge").children(bars).child(el("span").child(text)))
}

/// Returns the kind and the description of the first fault of a part's running nodes.
pub fn fault_text(status: &Status, part: usize) -> Option<(&str, String)> {
    let running = status.nodes[part].iter().filter(|node| node.is_running);
    let BadgeFrame { kind, amount } = running.flat_map(|node| &node.faults).next()?;
    let label = &catalog().faults.iter().find(|decl| decl.kind == *kind)?.label;
    Some((kind, format!("{label} {amount}")))
}

/// Describes the end-to-end problem that shows at a part.
pub fn finding_text(status: &Status, part: usize) -> Option<String> {
    let Harm { subject, count, .. } = status.findings.iter().find(|harm| harm.part == part)?;
    let message_id = match subject {
        Subject::ChargedTwice => "build-badge-charged-twice",
        Subject::Lost => "build-badge-lost",
        Subject::Unshipped => "build-badge-unshipped",
        Subject::CountedTwice => "build-badge-duplicates",
        Subject::Missing => "build-badge-missing",
        _ => "build-badge-stale",
    };
    Some(translate_count(message_id, *count))
}

/// Describes a part's queue, unless it is short.
pub fn queue_text(stats: &PartStats) -> Option<String> {
    (stats.queued >= MIN_SHOWN_QUEUE)
        .then(|| translate("build-badge-queued", &[("count", format::count(stats.queued.into()))]))
}
