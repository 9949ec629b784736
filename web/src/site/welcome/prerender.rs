//! Generates `web/first.html`, the static top of the home page that is visible while the app loads.
//!
//! The markup comes from the app's own views, so nothing moves when the app takes over. The test at the end
//! checks that the file is up to date, or rewrites it if `NETSPLIT_DOCS=write` is set.

use std::fmt::Write as _;

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::stage::svg::escape;
use netsplit_lab::teach::figure::{Block, Canvas};
use yew::prelude::*;
use yew::virtual_dom::VNode;

use super::view::home_page;
use crate::session::context::ui::Ui;
use crate::session::intent::mode::UrlOptions;
use crate::session::navigation::welcome_scenarios::start_of;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::shapes::shape_element;

const UPDATE_COMMAND: &str = "NETSPLIT_DOCS=write cargo test -p netsplit-web --lib prerender";

/// The picture's size in windows that are 1366 and 390 pixels wide, as `(class, width, height)`. `home.css` shows one
/// of the pictures and scales it to the window.
const STILL_SIZES: [(&str, f64, f64); 2] = [("wide", 820.0, 306.0), ("narrow", 364.0, 264.0)];

/// Draws the figure's first picture, with its caption and its button.
fn still_figure() -> El {
    let player = Block::parse(start_of("").story).and_then(|block| block.open()).expect("a valid figure");
    let drawing = |(class, width, height): (&'static str, f64, f64)| {
        let mut canvas = Canvas::default();
        canvas.update(&player, width, height);
        el("svg")
            .class(class)
            .attr("viewBox", format!("0 0 {width} {height}"))
            .children(canvas.layers().iter().flat_map(|(_, shapes)| shapes).map(shape_element))
    };
    el("div")
        .class("still")
        .attr("slot", "still")
        .attr("aria-hidden", true)
        .children(STILL_SIZES.map(drawing))
        .child(el("p").child(player.caption().unwrap_or_default().text))
        .child(el("div").child(el("b").child(&player.figure().buttons[0].label)))
}

fn welcome_page() -> El {
    let ui = Ui::new(UrlOptions::parse("", false));
    let page = home_page(catalog(), &ui, Some(still_figure()), &Callback::noop());
    // Nothing works until the app has loaded, so hide the page from the keyboard and screen readers.
    el("div").class("boot first").attr("aria-hidden", true).bool_attr("inert", true).child(page)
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
