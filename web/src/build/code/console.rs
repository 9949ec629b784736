//! The console with the nodes' output, and the descriptions of their crashes.

use netsplit_lab::NodeFrame;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::present::code::{CodeCrash, ConsoleLine, Level, Location};

use super::model::CodeMsg;
use super::page::Page;
use crate::session::settings::params::algorithm_of;
use crate::ui::util::format;
use crate::ui::widgets::controls::option;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The number of nodes that get a filter button. The others are in a dropdown.
const NODE_BUTTONS: usize = 4;
/// The most characters of a message that a crash's description quotes.
const MAX_CAUSE_CHARS: usize = 600;

/// Says which node crashed, and when.
pub fn crash_context(crash: &CodeCrash) -> String {
    let text_id = if crash.cause.is_some() { "editor-crash-on-message" } else { "editor-crash" };
    translate(text_id, &[("node", crash.node_name.clone()), ("time", format::time(crash.time))])
}

/// Returns the message that the node was handling, shortened if it is long.
pub fn crash_cause(crash: &CodeCrash) -> Option<String> {
    let cause = crash.cause.as_ref()?;
    let cut = cause.char_indices().nth(MAX_CAUSE_CHARS);
    Some(cut.map_or_else(|| cause.clone(), |(end, _)| format!("{}…", &cause[..end])))
}

/// Describes a crash that the editor cannot show at its line.
pub fn crash_card(page: &Page<'_>, crash: &CodeCrash) -> El {
    el("div")
        .class("code-crash")
        .attr("tabindex", "0")
        .child(el("strong").child(&crash.message))
        .child(el("span").child(crash_context(crash)))
        .child(crash_cause(crash).map(|cause| el("code").child(cause)))
        .child(source_link(page, crash.location.as_ref()))
}

fn source_link(page: &Page<'_>, location: Option<&Location>) -> Option<El> {
    let (file, line) = (location?.file.to_string(), location?.line);
    let files = &page.workspace.draft.as_ref()?.code().files;
    let label = if files.len() > 1 {
        format!("{file}:{line}")
    } else {
        translate("editor-line", &[("line", line.to_string())])
    };
    files.contains_key(&file).then(|| page.button("link", CodeMsg::RevealLine { file, line }).child(label))
}

pub fn console_view(page: &Page<'_>) -> El {
    let workspace = page.workspace;
    let is_open = workspace.layout.shows_console;
    let toggle = page
        .button("btn sm", CodeMsg::ToggleConsole)
        .attr("aria-expanded", is_open)
        .child(raw_message("editor-console"))
        .child(icon(if is_open { "i-down" } else { "i-up" }, "i16"));
    let hint = if is_open && !workspace.lines.is_empty() { raw_message("editor-console-hint") } else { "" };
    let header = el("header")
        .child(el("h2").child(toggle))
        .child(node_filters(page))
        .child(el("span").class("muted").child(el("span").child(hint)));
    el("section")
        .class("code-console")
        .attr("aria-label", raw_message("editor-console"))
        .child(header)
        .child(is_open.then(|| line_list(page)))
}

fn node_filters(page: &Page<'_>) -> El {
    let Page { workspace, run, dispatch, .. } = *page;
    let selected = workspace.layout.console_node;
    let count =
        algorithm_of(&run.catalog, &run.scenario).map_or(0, |algorithm| algorithm.node_count(&run.scenario));
    let servers = || run.frame.nodes.iter().take(count as usize);
    // The selected node and the latest one to crash always get a button.
    let mut featured: Vec<u32> = Vec::new();
    for node in selected.into_iter().chain(workspace.crashes.last().map(|crash| crash.node)).chain(0..count) {
        // A dropdown with one entry would save no space.
        if !featured.contains(&node) && (featured.len() < NODE_BUTTONS || count as usize == NODE_BUTTONS + 1)
        {
            featured.push(node);
        }
    }
    let errors = |node: &NodeFrame| {
        let count = workspace.crashes.iter().filter(|crash| crash.node == node.id).count() as u64;
        (count > 0).then(|| translate_count("editor-errors", count))
    };
    let chip =
        |node| page.button("chip", CodeMsg::FilterConsole(node)).attr("aria-pressed", node == selected);
    let node_chip = |node: &NodeFrame| {
        let errors = errors(node).map(|errors| fragment().child(" ").child(el("small").child(errors)));
        chip(Some(node.id)).key(node.name.clone()).child(&node.name).child(errors)
    };
    let entry = |node: &NodeFrame| {
        let label =
            errors(node).map_or_else(|| node.name.clone(), |errors| format!("{} ({errors})", node.name));
        option(node.id.to_string(), label, false).key(node.name.clone())
    };
    let others: Vec<El> = servers().filter(|node| !featured.contains(&node.id)).map(entry).collect();
    let dropdown = (!others.is_empty()).then(|| {
        el("select")
            .class("chip")
            .attr("aria-label", raw_message("editor-other-nodes"))
            .emit_on_change(dispatch, |node| CodeMsg::FilterConsole(node.parse().ok()))
            .child(option(String::new(), translate_count("editor-more-nodes", others.len() as u64), true))
            .children(others)
    });
    el("div")
        .class("code-filters")
        .child(chip(None).child(raw_message("editor-all-nodes")))
        .children(servers().filter(|node| featured.contains(&node.id)).map(node_chip))
        .child(dropdown)
}

fn line_list(page: &Page<'_>) -> El {
    let workspace = page.workspace;
    if workspace.lines.is_empty() {
        let text_id = if workspace.draft.is_some() { "editor-console-empty" } else { "editor-no-stderr" };
        return el("p").class("code-lines muted").child(raw_message(text_id));
    }
    let row = |(index, line): (usize, &ConsoleLine)| {
        let class = match line.level {
            _ if line.is_crash => "crash",
            Level::Warning | Level::Error => "warning",
            _ => "",
        };
        // A node goes down in the event after the one in which its program failed.
        let event = if line.is_crash { line.event + 1 } else { line.event };
        let moment = page
            .button("", CodeMsg::GoToEvent { event, time: line.time })
            .attr("title", raw_message("editor-console-hint"))
            .child(el("span").child(format::short_time(line.time, 3) + " "))
            .child(el("b").child(format!("{} ", line.node_name)))
            .child(el("samp").child(line.text.clone()));
        let position =
            workspace.lines[..index].iter().rev().take_while(|other| other.event == line.event).count();
        el("li")
            .key(format!("{}.{position}", line.event))
            .class(class)
            .optional_attr("aria-current", (line.time == page.run.panels.now).then_some(true))
            .child(moment)
            .child(source_link(page, line.location.as_ref()))
    };
    let earlier = || page.button("btn sm", CodeMsg::ShowEarlierLines).child(raw_message("editor-earlier"));
    let content = el("div")
        .child((workspace.lines.len() >= workspace.layout.console_limit).then(earlier))
        .child(el("ol").children(workspace.lines.iter().enumerate().map(row)));
    el("div").class("code-lines").child(content)
}
