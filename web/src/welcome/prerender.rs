//! Generates `web/first.html`, the static welcome screen that is visible while the app loads.
//!
//! The markup comes from the app's own views, so nothing moves when the app takes over. The test at the end
//! checks that the file is up to date, or rewrites it if `NETSPLIT_DOCS=write` is set.

use std::fmt::Write as _;

use netsplit_lab::catalog::ids::Body;
use netsplit_lab::{Frame, NodeFrame};
use yew::prelude::*;
use yew::virtual_dom::VNode;

use super::scenarios;
use super::view::{welcome_view, workbench_button};
use crate::app::surfaces::Refs;
use crate::navigation::request::{self, OpenRequest};
use crate::playback::view::playback_controls;
use crate::run::model::Run;
use crate::run::session::Session;
use crate::setup::view::pattern_tabs;
use crate::shell::mode::{Mode, UrlOptions};
use crate::shell::model::Ui;
use crate::shell::top_bar::top_bar;
use crate::widgets::dom::{El, el, fragment};

const UPDATE_COMMAND: &str = "NETSPLIT_DOCS=write cargo test -p netsplit-web --lib prerender";

/// Draws the stage as an SVG with one column per tier. Positions are percentages and `boot.css` sets the size,
/// so the drawing fits any window.
fn static_stage(frame: &Frame) -> El {
    let nodes: Vec<&NodeFrame> = frame.nodes.iter().filter(|node| node.is_present()).collect();
    let mut tiers: Vec<u8> = nodes.iter().map(|node| node.tier).collect();
    tiers.sort_unstable();
    tiers.dedup();
    let column_of = |node: &NodeFrame| tiers.iter().position(|tier| *tier == node.tier).unwrap_or_default();
    let nodes_in = |column: usize| nodes.iter().copied().filter(move |node| column_of(node) == column);
    let row_count = (0..tiers.len()).map(|column| nodes_in(column).count()).max().unwrap_or(1) as f64;
    let position = |node: &NodeFrame| {
        let column = column_of(node);
        let row = nodes_in(column).position(|other| other.id == node.id).unwrap_or_default() as f64;
        let middle_row = (nodes_in(column).count() as f64 - 1.0) / 2.0;
        let percent = |value: f64| format!("{:.3}%", value * 100.0);
        (
            percent(column as f64 / (tiers.len().max(2) - 1) as f64),
            percent(0.5 + (row - middle_row) / row_count),
        )
    };
    let link_line = |(from, to): (&NodeFrame, &NodeFrame)| {
        let ((x1, y1), (x2, y2)) = (position(from), position(to));
        el("line").attr("x1", x1).attr("y1", y1).attr("x2", x2).attr("y2", y2)
    };
    let links = nodes.iter().flat_map(|from| nodes_in(column_of(from) + 1).map(move |to| (*from, to)));
    let node_shape = |node: &NodeFrame| {
        let (x, y) = position(node);
        let is_balancer = node.body() == Body::Balancer;
        let shape = if is_balancer { "circle" } else { "rect" };
        let state_label = is_balancer.then(|| el("text").class("state").child(&node.state));
        el("svg")
            .class(format!("node {}", node.body))
            .attr("x", x)
            .attr("y", y)
            .child(el("circle").class("gap"))
            .child(el(shape))
            .child(el("text").child(&node.name))
            .child(state_label)
    };
    let drawing = el("svg")
        .attr("aria-hidden", true)
        .children(links.map(link_line))
        .children(nodes.iter().copied().map(node_shape));
    el("div").class("stage").child(el("div").class("still").child(drawing))
}

fn welcome_page() -> El {
    let (pattern, id) = scenarios::first_visit();
    let OpenRequest::Scenario(scenario) = request::from_gallery(id) else {
        panic!("{id} is not in the gallery")
    };
    let mut session = Session::open(*scenario).expect("valid scenario");
    session.playback.set_playing(true);
    let mut run = Run::default();
    run.scenario = session.scenario.clone().into();
    run.frame = session.frame();
    run.session = Some(session);
    let mut ui = Ui::new(UrlOptions::parse("", false));
    ui.mode = Mode::Welcome;
    let refs = Refs::default();
    let dispatch = Callback::noop();
    let footer = el("footer")
        .class("time")
        .child(playback_controls(&run, Mode::Welcome, &refs, &dispatch))
        // The welcome screen shows only the compact timeline.
        .child(el("div").class("strip line-area"))
        .child(workbench_button(&dispatch));
    let half = el("div").class("half").child(static_stage(&run.frame));
    // Nothing works until the app has loaded, so hide the page from the keyboard and screen readers.
    el("div")
        .class("boot app first oneline")
        .attr("aria-hidden", true)
        .bool_attr("inert", true)
        .child(top_bar(&run, &ui, &dispatch))
        .child(el("aside").class("rail").child(pattern_tabs(&run.catalog, pattern, &dispatch)))
        .child(
            el("main")
                .class("main")
                .child(el("div").class("stages").child(half))
                .child(welcome_view(&run, &dispatch)),
        )
        .child(footer)
}

/// Serializes a virtual DOM node as HTML.
fn write_html(node: &VNode, out: &mut String) {
    let escape = |text: &str| text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;");
    match node {
        VNode::VText(text_node) => out.push_str(&escape(&text_node.text)),
        VNode::VList(children) => children.iter().for_each(|child| write_html(child, out)),
        VNode::VTag(tag) => {
            let _ = write!(out, "<{}", tag.tag());
            for (name, value) in tag.attributes.iter() {
                let _ = write!(out, " {name}=\"{}\"", escape(value));
            }
            out.push('>');
            if tag.tag() != "input" {
                tag.children().into_iter().for_each(|child| write_html(child, out));
                let _ = write!(out, "</{}>", tag.tag());
            }
        }
        // Components only render once the app is running.
        _ => {}
    }
}

#[test]
fn prerendered_page_matches_the_app() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/first.html");
    let mut generated = String::new();
    write_html(&fragment().child(welcome_page()).build(), &mut generated);
    // Start a new line for each major element, to keep diffs readable.
    let generated = ["<header", "<aside", "<main", "<footer", "<svg class=\"node"]
        .iter()
        .fold(generated, |text, tag| text.replace(tag, &format!("\n{tag}")))
        + "\n";
    if std::env::var_os("NETSPLIT_DOCS").is_some_and(|mode| mode == "write") {
        std::fs::write(path, generated).expect("first.html is writable");
    } else {
        let on_disk = std::fs::read_to_string(path).unwrap_or_default().replace("\r\n", "\n");
        assert!(on_disk == generated, "web/first.html is out of date; to update it, run:\n{UPDATE_COMMAND}");
    }
}
