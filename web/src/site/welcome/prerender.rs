//! Generates `web/first.html`, the static top of the home page that is visible while the app loads.
//!
//! The markup comes from the app's own views, so nothing moves when the app takes over. The test at the end
//! checks that the file is up to date, or rewrites it if `NETSPLIT_DOCS=write` is set.

use std::fmt::Write as _;

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::svg::escape;
use netsplit_lab::stage::{NodePlace, Options, Picture, Snapshot};
use yew::prelude::*;
use yew::virtual_dom::VNode;

use super::view::home_page;
use crate::session::context::ui::Ui;
use crate::session::intent::mode::{Mode, UrlOptions};
use crate::session::navigation::request::{self, OpenRequest};
use crate::session::navigation::welcome_scenarios;
use crate::session::run::model::Run;
use crate::session::simulation::Session;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::shapes::shape_element;

const UPDATE_COMMAND: &str = "NETSPLIT_DOCS=write cargo test -p netsplit-web --lib prerender";

/// The stage's size in windows that are 1366 and 390 pixels wide, as `(class, width, height)`. `boot.css` shows one
/// of the pictures and scales it to the window.
const STILL_SIZES: [(&str, f64, f64); 2] = [("wide", 576.0, 344.0), ("narrow", 364.0, 280.0)];

/// Draws the stage's first picture as SVG.
fn static_stage(snapshot: &Snapshot) -> El {
    let drawing = |(class, width, height): (&'static str, f64, f64)| {
        let mut options = Options::new(width, height);
        (options.stacks, options.hides_board) = (true, true);
        let picture = Picture::new(snapshot, &options);
        el("svg")
            .class(class)
            .attr("viewBox", format!("0 0 {width} {height}"))
            .children(picture.shapes().map(shape_element))
            .children(picture.nodes.iter().filter_map(|node| node_marker(snapshot, node)))
    };
    el("div").class("stage").child(el("div").class("still").children(STILL_SIZES.map(drawing)))
}

/// Marks a node's center invisibly, so that a browser test can compare it with the app's.
fn node_marker(snapshot: &Snapshot, node: &NodePlace) -> Option<El> {
    let center = node.body.center();
    let data = format!("M{:.0} {:.0}h2", center.x - 1.0, center.y);
    Some(el("path").attr("data-name", &snapshot.actor(node.id)?.name).attr("d", data))
}

fn welcome_page() -> El {
    let (_, id) = welcome_scenarios::first_visit();
    let OpenRequest::Scenario(scenario) = request::from_gallery(id) else {
        panic!("{id} is not in the gallery")
    };
    let mut session = Session::open(*scenario).expect("valid scenario");
    session.playback.set_playing(true);
    let mut run = Run::default();
    run.scenario = Scenario::clone(&session.scenario).into();
    run.frame = session.frame();
    let snapshot = stage_snapshot(session.experiment(), &run.frame, session.scenario.board.as_deref(), &[]);
    run.session = Some(session);
    let mut ui = Ui::new(UrlOptions::parse("", false));
    ui.mode = Mode::Welcome;
    // Nothing works until the app has loaded, so hide the page from the keyboard and screen readers.
    el("div").class("boot first").attr("aria-hidden", true).bool_attr("inert", true).child(home_page(
        &run,
        &ui,
        static_stage(&snapshot),
        el("div").class("live-caption"),
        &Callback::noop(),
    ))
}

/// Serializes a virtual DOM node as HTML.
fn write_html(node: &VNode, out: &mut String) {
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
    let generated = ["<header", "<section", "<main", "<svg class=\"wide", "<svg class=\"narrow"]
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
