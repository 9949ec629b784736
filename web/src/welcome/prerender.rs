//! Generates `web/first.html`, the static welcome screen that is visible while the app loads.
//!
//! The markup comes from the app's own views, so nothing moves when the app takes over. The test at the end
//! checks that the file is up to date, or rewrites it if `NETSPLIT_DOCS=write` is set.

use std::fmt::Write as _;

use netsplit_lab::stage::{Align, Figure, NodePlace, Options, Picture, Shape, Snapshot, svg};
use yew::prelude::*;
use yew::virtual_dom::VNode;

use super::view::{welcome_view, workbench_button};
use crate::navigation::request::{self, OpenRequest};
use crate::navigation::welcome_scenarios;
use crate::playback::view::playback_controls;
use crate::run::model::Run;
use crate::run::session::Session;
use crate::setup::view::pattern_tabs;
use crate::shell::mode::{Mode, UrlOptions};
use crate::shell::model::Ui;
use crate::shell::top_bar::top_bar;
use crate::stage::legend::with_style;
use crate::surfaces::Refs;
use crate::widgets::dom::{El, el, fragment};

const UPDATE_COMMAND: &str = "NETSPLIT_DOCS=write cargo test -p netsplit-web --lib prerender";

/// The stage's size in windows of 1366 × 768, 1366 × 650 and 390 × 844, as `(class, width, height, has board)`.
/// `boot.css` shows one of the pictures and scales it to the window.
const STILL_SIZES: [(&str, f64, f64, bool); 3] =
    [("wide", 806.0, 496.0, true), ("low", 806.0, 378.0, false), ("narrow", 390.0, 327.0, false)];

/// Draws the stage's first picture as SVG.
fn static_stage(snapshot: &Snapshot) -> El {
    let drawing = |(class, width, height, has_board): (&'static str, f64, f64, bool)| {
        let mut options = Options::new(width, height);
        (options.stacks, options.hides_board) = (true, !has_board);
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

fn shape_element(shape: &Shape) -> El {
    let Figure::Text(bounds, font, align, text) = &shape.figure else {
        return with_style(el("path"), shape).attr("d", svg::path_data(&shape.figure));
    };
    let anchor = match align {
        Align::Left => None,
        Align::Center => Some("middle"),
        Align::Right => Some("end"),
    };
    with_style(el("text"), shape)
        .attr("x", svg::coordinate(align.position(*bounds).x))
        .attr("y", svg::coordinate(font.baseline(*bounds)))
        .attr("font-size", svg::coordinate(font.size))
        .optional_attr("font-weight", font.bold.then_some("600"))
        .optional_attr("text-anchor", anchor)
        .child(text)
}

fn welcome_page() -> El {
    let (pattern, id) = welcome_scenarios::first_visit();
    let OpenRequest::Scenario(scenario) = request::from_gallery(id) else {
        panic!("{id} is not in the gallery")
    };
    let mut session = Session::open(*scenario).expect("valid scenario");
    session.playback.set_playing(true);
    let mut run = Run::default();
    run.scenario = session.scenario.clone().into();
    run.frame = session.frame();
    let snapshot = session.experiment().stage_snapshot(&run.frame, session.scenario.board().as_deref(), &[]);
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
    let half = el("div").class("half").child(static_stage(&snapshot));
    // Nothing works until the app has loaded, so hide the page from the keyboard and screen readers.
    el("div")
        .class("boot app first oneline")
        .attr("aria-hidden", true)
        .bool_attr("inert", true)
        .child(top_bar(&ui, None, &dispatch))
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
    let generated = [
        "<header",
        "<aside",
        "<main",
        "<footer",
        "<svg class=\"wide",
        "<svg class=\"low",
        "<svg class=\"narrow",
    ]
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
