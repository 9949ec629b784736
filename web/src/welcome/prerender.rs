//! What a first visit sees until the program is there: `web/first.html`, a part of the entry page. It is made of the same
//! views, so nothing moves when the program takes over. This test compares it with them, or writes it anew.

use std::fmt::Write as _;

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

const RENEW: &str = "NETSPLIT_DOCS=write cargo test -p netsplit-web --lib prerender";

/// The stage of a frame in tiers. Everything stands at a share of the drawing, whose size is the style sheet's
/// (`boot.css`): that way it is right for every window.
fn stage(frame: &Frame) -> El {
    let nodes: Vec<&NodeFrame> = frame.nodes.iter().filter(|node| node.status != "absent").collect();
    let mut tiers: Vec<u8> = nodes.iter().map(|node| node.tier).collect();
    tiers.sort_unstable();
    tiers.dedup();
    let column = |node: &NodeFrame| tiers.iter().position(|tier| *tier == node.tier).unwrap_or_default();
    let within = |at: usize| nodes.iter().copied().filter(move |node| column(node) == at);
    let rows = (0..tiers.len()).map(|at| within(at).count()).max().unwrap_or(1) as f64;
    let place = |node: &NodeFrame| {
        let at = column(node);
        let row = within(at).position(|other| other.id == node.id).unwrap_or_default() as f64;
        let middle = (within(at).count() as f64 - 1.0) / 2.0;
        let share = |value: f64| format!("{:.3}%", value * 100.0);
        (share(at as f64 / (tiers.len().max(2) - 1) as f64), share(0.5 + (row - middle) / rows))
    };
    let link = |(from, to): (&NodeFrame, &NodeFrame)| {
        let ((x1, y1), (x2, y2)) = (place(from), place(to));
        el("line").attr("x1", x1).attr("y1", y1).attr("x2", x2).attr("y2", y2)
    };
    let links = nodes.iter().flat_map(|from| within(column(from) + 1).map(move |to| (*from, to)));
    let node = |node: &NodeFrame| {
        let (x, y) = place(node);
        let shape = if node.body == "balancer" { "circle" } else { "rect" };
        let words = (node.body == "balancer").then(|| el("text").class("state").child(&node.state));
        el("svg")
            .class(format!("node {}", node.body))
            .attr("x", x)
            .attr("y", y)
            .child(el("circle").class("gap"))
            .child(el(shape))
            .child(el("text").child(&node.name))
            .child(words)
    };
    let drawing = el("svg")
        .attr("aria-hidden", true)
        .children(links.map(link))
        .children(nodes.iter().copied().map(node));
    el("div").class("stage").child(el("div").class("still").child(drawing))
}

fn page() -> El {
    let (pattern, id) = scenarios::first_visit();
    let OpenRequest::Scenario(scenario) = request::from_gallery(id) else { panic!("{id}") };
    let mut session = Session::open(*scenario).expect("it runs");
    session.playback.set_playing(true);
    let mut run = Run::default();
    (run.scenario, run.frame) = (session.scenario.clone().into(), session.frame());
    run.session = Some(session);
    let mut ui = Ui::new(UrlOptions::parse("", false));
    ui.mode = Mode::Welcome;
    let (refs, dispatch) = (Refs::default(), Callback::noop());
    let time = el("footer")
        .class("time")
        .child(playback_controls(&run, true, &refs, &dispatch))
        // Of the time line a first screen shows the line alone.
        .child(el("div").class("strip line-area"))
        .child(workbench_button(&dispatch));
    let half = el("div").class("half").child(stage(&run.frame));
    // Nobody can press anything yet, and what is read aloud comes with the program.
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
        .child(time)
}

/// Markup of what Yew would show.
fn write(node: &VNode, out: &mut String) {
    let text = |text: &str| text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;");
    match node {
        VNode::VText(words) => out.push_str(&text(&words.text)),
        VNode::VList(all) => all.iter().for_each(|node| write(node, out)),
        VNode::VTag(tag) => {
            let _ = write!(out, "<{}", tag.tag());
            for (name, value) in tag.attributes.iter() {
                let _ = write!(out, " {name}=\"{}\"", text(value));
            }
            out.push('>');
            if tag.tag() != "input" {
                tag.children().into_iter().for_each(|inside| write(inside, out));
                let _ = write!(out, "</{}>", tag.tag());
            }
        }
        // What has a life of its own comes with the program.
        _ => {}
    }
}

#[test]
fn the_first_picture_is_that_of_the_program() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/first.html");
    let mut made = String::new();
    write(&fragment().child(page()).build(), &mut made);
    // A line for each part of it.
    let made = ["<header", "<aside", "<main", "<footer", "<svg class=\"node"]
        .iter()
        .fold(made, |text, tag| text.replace(tag, &format!("\n{tag}")))
        + "\n";
    if std::env::var_os("NETSPLIT_DOCS").is_some_and(|what| what == "write") {
        std::fs::write(path, made).expect("it can be written");
    } else {
        let kept = std::fs::read_to_string(path).unwrap_or_default().replace("\r\n", "\n");
        assert!(kept == made, "web/first.html is out of date; this renews it:\n{RENEW}");
    }
}
