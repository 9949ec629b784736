//! What is selected: a node, a link, a message or a fault.
//!
//! - [`node`]: a node's state, log and tables;
//! - [`before`]: what the last event changed in a node;
//! - [`inside`]: a node's timers, disk, clock and lives;
//! - [`console`]: what a client asks at a node by hand, and the answers;
//! - [`guide`]: what the scenario says about itself;
//! - [`message`]: a message in flight;
//! - [`link`]: the link between two nodes;
//! - [`fault`]: a fault of the run;
//! - [`witness`]: an operation that nothing explains;
//! - [`breach`]: an invariant that was broken.

mod before;
mod branch;
mod breach;
mod console;
mod fault;
pub mod guide;
mod inside;
mod link;
mod message;
mod node;
pub(super) mod shapes;
mod witness;

use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_lab::text::plain;
use netsplit_lab::{FaultBlock, NodeFrame};
use yew::prelude::*;

use super::dom::{Content, El, el, fragment};
use super::icons::icon;
use crate::app::Msg;
use crate::model::face::Face;
use crate::model::format;
use crate::model::run::{Run, RunDeed};
use crate::model::scene::StageDeed;
use crate::model::tool::{self, Hit};
use crate::model::ui::{PageDeed, Selection, Ui};

/// The inspector.
pub fn inspector(run: &Run, ui: &Ui, on: &Callback<Msg>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let selected = match &ui.selection {
        Selection::None => {
            let nodes = run.frame.nodes.iter().filter(|n| n.status != "absent").take(400);
            let chip = |node: &NodeFrame| {
                let hit = Hit::Node(node.name.clone());
                el("button").class("chip").sends(on, StageDeed::Hit(Some(hit))).with(&node.name)
            };
            fragment()
                .with(guide::guide(run).map(|guide| el("div").class("ins").with(guide)))
                .with(el("p").class("empty").with(plain("inspector-about")))
                .with(el("div").class("nodepick").each(nodes.map(chip)))
                .with((!run.panels.faults.is_empty()).then(|| faults(run, on)))
                .with((ui.face == Face::Full).then(|| branch::begin(run, ui, on)))
        }
        Selection::Node(id) => node::node(run, on, &session.inspect(*id)),
        Selection::Message(sent) => message::message(run, on, sent),
        Selection::Link(a, b) => link::link(run, on, *a, *b),
        Selection::Fault(index) => fault::fault(run, on, *index),
        Selection::Violation(index) => witness::witness(run, on, *index),
        Selection::Breach(index) => breach::breach(run, on, *index),
        Selection::Branch(id) => branch::branch(run, on, *id),
    };
    fragment().with(el("h2").class("sr").with(plain("label-inspector"))).with(selected)
}

/// What goes wrong in this run, and when: where there is no room for the time line's blocks, this is the way to one.
fn faults(run: &Run, on: &Callback<Msg>) -> El {
    let chip = |fault: &FaultBlock| {
        el("button").class("chip").sends(on, PageDeed::Select(Selection::Fault(fault.index))).with(format!(
            "{}, {}",
            fault.label,
            format::instant(fault.from)
        ))
    };
    let listed = run.panels.faults.iter().take(100).map(chip);
    fragment()
        .with(el("p").class("empty").with(plain("inspector-faults")))
        .with(el("div").class("nodepick").each(listed))
}

pub(super) fn row(label: impl Content, value: impl Content) -> El {
    el("div").class("kv").with(el("span").with(label)).with(el("b").with(value))
}

fn title(name: &str, more: String) -> El {
    el("h3").with(name.to_owned()).with(el("small").with(more))
}

/// A button that breaks what is looked at.
fn act(on: &Callback<Msg>, kind: &str, label: &str, target: Target) -> El {
    let mut fault = Fault::new(Duration::ZERO, kind);
    fault.target = target;
    el("button")
        .class("btn line sm")
        .sends(on, RunDeed::Inject(fault))
        .with(icon(tool::icon(kind), "i16"))
        .with(label.to_owned())
}
