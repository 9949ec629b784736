//! The inspector page for a node.
//!
//! A node's `state` is its role in the protocol, such as "Leader", and its `status` says whether its process
//! is running. Its `facts` are the labeled values that it reports, such as its term.

use netsplit_lab::catalog::defaults::hues_are_shards;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::present::frame::{
    BadgeFrame, CellFrame, FactFrame, NodeStatus, QueueFrame, StripFrame, TableFrame, TableRowFrame,
    TreeFrame,
};
use netsplit_lab::scenario::Target;
use netsplit_lab::{NodeFrame, capabilities_of};
use yew::prelude::*;

use super::structures::{self, MAX_ROWS, value_with_swatch};
use super::view::{fault_button, property_row, section_title};
use super::{console, internals, last_change};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::{FaultPage, Menu};
use crate::session::intent::selection::Hit;
use crate::session::menu::menu_button;
use crate::session::run::model::Run;
use crate::session::settings::faults::POWER_CUT;
use crate::session::settings::params;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::terms::term_link;
use crate::workbench::faults::featured::{featured_actions, is_available};
use crate::workbench::faults::offers::node_action;
use crate::workbench::faults::prompt::Prompt;
use crate::workbench::stage::theme;

/// Only this many of the most recent log entries are shown.
const MAX_LOG_CELLS: usize = 120;

/// Renders the page. Sections that would be empty for this node are left out.
pub fn view(run: &Run, ui: &Ui, dispatch: &Callback<Intent>, node: &NodeFrame) -> El {
    let hues_are_shards = hues_are_shards(&run.scenario);
    let diff = last_change::for_node(run, node.id);
    let accepts_commands = run.has_clients() && capabilities_of(&run.scenario).accepts_operations;
    let console = if !accepts_commands || node.client || is_stopped(node) {
        None
    } else {
        console::view(run, dispatch, &node.name)
    };
    let facts = || {
        // A crashed node has lost its memory, so its facts describe its disk.
        el("section")
            .child(el("h3").child(if is_crashed(node) && !run.screen_layout.keeps_crashed_state {
                raw_message("node-on-disk")
            } else {
                raw_message("field-state")
            }))
            .children(
                node.facts.iter().map(|FactFrame { label, value }| last_change::fact_row(diff, label, value)),
            )
    };
    let machine_sections = node.internals.as_deref().map(|machine| {
        fragment()
            .child(internals::timers(machine))
            .child(internals::disk(machine))
            .child(internals::clock(machine, run.frame.time))
            .child(internals::incarnations(machine, run.frame.time))
    });
    let table_row = |TableRowFrame { label, value, hue }: &TableRowFrame| {
        el("div").class("kv").child(el("span").child(label)).child(value_with_swatch(
            value,
            *hue,
            hues_are_shards,
        ))
    };
    let tables = node.tables.iter().map(|TableFrame { title, rows }| {
        el("section")
            .child(el("h3").child(format::sentence_case(title)))
            .children(rows.iter().take(MAX_ROWS).map(table_row))
    });
    // Without a console, the tables are the only place that shows a system's data.
    let (upper_machine_sections, lower_machine_sections) =
        if accepts_commands { (machine_sections, None) } else { (None, machine_sections) };
    el("div")
        .class("ins")
        .child(summary(run, ui, dispatch, node))
        .child(diff.map(|diff| last_change::section(diff, node, run.panels.now)))
        .child(console)
        .child((!node.facts.is_empty()).then(facts))
        .child((!node.cells.is_empty()).then(|| log_section(node, hues_are_shards)))
        .child(upper_machine_sections)
        .children(
            node.strips.iter().map(|StripFrame { title: name, ranges }| {
                structures::range_strip(name, ranges, hues_are_shards)
            }),
        )
        .children(
            node.trees
                .iter()
                .map(|TreeFrame { title: name, rows }| structures::tree(name, rows, hues_are_shards)),
        )
        .children(tables)
        .child(lower_machine_sections)
}

fn is_crashed(node: &NodeFrame) -> bool {
    node.status() == NodeStatus::Crashed
}

fn is_stopped(node: &NodeFrame) -> bool {
    matches!(node.status(), NodeStatus::Crashed | NodeStatus::Paused)
}

/// Renders the node's name, status, active faults and request queue, followed by buttons that inject faults.
fn summary(run: &Run, ui: &Ui, dispatch: &Callback<Intent>, node: &NodeFrame) -> El {
    let status = match node.status() {
        NodeStatus::Up => node.state.clone(),
        _ => translate(&format!("status-{}", node.status), &[]),
    };
    let caption_label =
        if is_crashed(node) { raw_message("node-on-disk") } else { raw_message("node-caption") };
    // A badge is either an active fault or something that the system itself reports.
    let badge_row = |BadgeFrame { kind, amount }: &BadgeFrame| {
        let label =
            run.catalog.fault(kind).map_or_else(|| format::sentence_case(kind), |decl| decl.label.clone());
        property_row(
            label,
            if amount.is_empty() { raw_message("fault-active").to_owned() } else { amount.clone() },
        )
    };
    let queue_rows = |QueueFrame { in_service, waiting, limit }| {
        // A limit of 0 means that the queue is unbounded.
        let queue_length = if limit > 0 {
            translate("label-of", &[("number", waiting.to_string()), ("all", limit.to_string())])
        } else {
            waiting.to_string()
        };
        fragment()
            .child(property_row(raw_message("node-serving"), format::count(u64::from(in_service))))
            .child(property_row(raw_message("node-waiting"), queue_length))
    };
    let button = |kind: &str| {
        let label = run.find_fault(kind).map(|decl| decl.label).unwrap_or_default();
        fault_button(dispatch, kind, &label, Target::Node(node.name.clone()))
    };
    let start_stop_buttons = if is_stopped(node) {
        button("restart")
    } else {
        fragment().children(["crash", POWER_CUT, "pause"].map(button))
    };
    let slow_button =
        (!is_stopped(node) && !node.client && !run.screen_layout.hides_slow_button).then(|| button("slow"));
    // Faults hit a whole machine, so the actions on its containers need buttons here.
    let has_containers = netsplit_lab::capabilities_of(&run.scenario).has_containers;
    let has_buttons = has_containers || featured_actions(run).next().is_some();
    let algorithm = params::algorithm_of(&run.catalog, &run.scenario).filter(|_| has_buttons);
    let actions = algorithm.into_iter().flat_map(|algorithm| &algorithm.actions);
    let actions = actions.filter_map(|decl| Some((decl, node_action(run, decl, &node.name)?)));
    let action_buttons = actions.map(|(decl, msg)| {
        let button = if Prompt::of(run, &decl.kind).is_some() {
            let page = FaultPage::Prompt(decl.kind.clone());
            menu_button(Menu::Faults(Hit::Node(node.name.clone()), page), ui, dispatch)
        } else {
            el("button").emit_on_click(dispatch, msg)
        };
        button.class("btn line sm").bool_attr("disabled", !is_available(run, &decl.kind)).child(&decl.label)
    });
    el("section")
        .child(section_title(&node.name, status))
        .child((!node.caption.is_empty()).then(|| property_row(caption_label, &node.caption)))
        .children(node.badges.iter().map(badge_row))
        .child(node.queue.map(queue_rows))
        .child((!run.is_immune(node.id)).then(|| {
            el("div").class("acts").child(start_stop_buttons).child(slow_button).children(action_buttons)
        }))
}

/// Renders the node's log as cells: solid if the entry is committed, dashed otherwise.
fn log_section(node: &NodeFrame, hues_are_shards: bool) -> El {
    let cell = |CellFrame { label, hue, is_committed }: &CellFrame| {
        let modifier = if *is_committed { "" } else { " open" };
        el("i").class(format!("{}{modifier}", theme::hue_class(*hue, hues_are_shards))).child(label)
    };
    let count = translate_count("count-entries", node.cells.len() as u64);
    let first_visible = node.cells.len().saturating_sub(MAX_LOG_CELLS);
    let cells = el("div").class("cells").children(node.cells[first_visible..].iter().map(cell));
    // Some systems use the cells for something other than a log. The legend would not apply to those.
    let custom_title = &node.cells_title;
    if !custom_title.is_empty() {
        return el("section").child(section_title(&format::sentence_case(custom_title), count)).child(cells);
    }
    let legend = if is_crashed(node) {
        fragment().child(raw_message("node-log-disk"))
    } else {
        fragment()
            .child(raw_message("node-log-solid"))
            .child(" ")
            .child(term_link("log-cell", raw_message("node-log-dashed")))
            .child(": ")
            .child(raw_message("node-log-open"))
    };
    el("section")
        .child(section_title(raw_message("field-log"), count))
        .child(cells)
        .child(el("p").class("muted").child(legend))
}
