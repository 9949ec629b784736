//! Dialogs: share, help, a broken link; and the pages of their own, which take their place.

use netsplit_lab::text::{label, plain};
use yew::prelude::*;

use super::island::{IslandKind, IslandProps, island};
use super::model::{Dialog, ShellMsg, Ui};
use super::top_bar::{self, RunTitle};
use crate::app::msg::Msg;
use crate::faults::dialog::FaultTargets;
use crate::navigation::request::{BadLink, LinkProblem};
use crate::pages;
use crate::run::model::Run;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// The open dialog; `props` makes what an island is given.
pub fn dialog_view(
    run: &Run,
    ui: &Ui,
    dispatch: &Callback<Msg>,
    props: &dyn Fn(IslandKind) -> IslandProps,
) -> El {
    let Some(open) = &ui.dialog else { return fragment() };
    let away = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: MouseEvent| {
            let target: Option<web_sys::Element> = event.target_dyn_into();
            if target.is_some_and(|target| target.class_list().contains("scrim")) {
                dispatch.emit(ShellMsg::SetDialog(None).into());
            }
        })
    };
    let focus = |button: El| island(props(IslandKind::AutoFocus(button.build())));
    let (class, role, title, body) = match open {
        Dialog::Share(offer) => {
            let tabs = island(props(IslandKind::ShareDialog(offer.clone())));
            ("dlg wide sharing", "dialog", plain("dialog-share"), fragment().child(tabs))
        }
        Dialog::Help => ("dlg mid", "dialog", plain("dialog-help"), help()),
        Dialog::AboutModel => {
            let system = &run.scenario.system;
            let folder =
                netsplit_lab::declared::folder(&system.pattern, &system.algorithm).unwrap_or_default();
            ("dlg mid", "dialog", plain("fidelity-title"), fragment().child(pages::about_model(folder)))
        }
        Dialog::Faults => {
            // Who may yet be added has nothing that could break.
            let there = run.frame.nodes.iter().filter(|node| node.status != "absent");
            let nodes = there.map(|node| node.name.clone()).collect();
            let flying = run.frame.messages.iter().filter(|m| !m.lost && !m.id.is_empty());
            let messages = flying.take(60).map(|m| m.id.clone()).collect();
            let list = island(props(IslandKind::FaultDialog(FaultTargets { nodes, messages })));
            ("dlg mid", "dialog", plain("dialog-faults"), fragment().child(list))
        }
        Dialog::BadLink(bad) => ("dlg msg mid", "alertdialog", "", bad_link(run, dispatch, bad, focus)),
        Dialog::Page(place) => return fragment().child(pages::view(place, dispatch)),
    };
    let head = || {
        let close = el("button")
            .class("btn sq")
            .attr("aria-label", plain("button-close"))
            .emit_on_click(dispatch, ShellMsg::SetDialog(None))
            .child(icon("i-x", ""));
        el("header").child(el("h2").attr("id", "dialog-title").child(title)).child(focus(close))
    };
    let section = el("section")
        .class(class)
        .attr("role", role)
        .attr("aria-modal", true)
        .attr("aria-labelledby", "dialog-title")
        .child((!title.is_empty()).then(head))
        .child(body);
    el("div").class("scrim").on_click(away).child(section)
}

/// Keys, as signs or by the ids of their names, and the ids of what they do.
const KEYS: [(&str, &str); 33] = [
    ("key-space", "help-play"),
    ("key-undo", "button-undo"),
    ("key-redo", "button-redo"),
    ("+ − 0", "help-zoom"),
    ("key-move", "help-move"),
    ("key-menu", "help-menu"),
    ("← →", "help-step"),
    ("key-shift", "help-shift"),
    (", .", "help-jump"),
    ("W", "help-why"),
    ("G", "cap-title"),
    ("F", "help-fork"),
    ("M", "help-compare"),
    ("N", "sweep-title"),
    ("B", "breaks-title"),
    ("[ ]", "help-speed"),
    ("C", "tool-crash"),
    ("O", "tool-power-cut"),
    ("R", "help-restart"),
    ("Z", "help-pause"),
    ("S", "help-slow"),
    ("X", "help-cut"),
    ("P", "help-partition"),
    ("L", "help-loss"),
    ("T", "help-latency"),
    ("K", "help-clock"),
    ("D", "help-disk"),
    ("H", "help-heal"),
    ("V, Esc", "tool-away"),
    ("1 2 3 4", "help-tabs"),
    ("A", "help-present"),
    ("/", "help-search"),
    ("?", "help-page"),
];

fn help() -> El {
    let key = |(key, what): (&'static str, &'static str)| {
        el("div").child(el("span").child(plain(what))).child(el("kbd").child(label(key)))
    };
    el("div")
        .class("body")
        .child(el("p").class("lead").child(plain("help-lead")))
        .child(el("div").class("keys").children(KEYS.into_iter().map(key)))
}

fn bad_link(run: &Run, dispatch: &Callback<Msg>, bad: &BadLink, focus: impl Fn(El) -> Html) -> El {
    let problem = |LinkProblem { path, message }: &LinkProblem| {
        let place = || fragment().child(el("b").class("mono").child(path)).child("  ");
        el("li")
            .child(el("span").class("c-bad").child(icon("i-bad", "")))
            .child(el("span").child((!path.is_empty()).then(place)).child(message))
            .child(el("em"))
    };
    let problems = || el("ul").class("facts").children(bad.problems.iter().map(problem));
    let body = el("div")
        .class("body")
        .child(el("h2").attr("id", "dialog-title").child(&bad.title))
        .child(el("p").class("lead").child(&bad.reason))
        .child((!bad.problems.is_empty()).then(problems))
        .child((!bad.requested_by_name).then(|| paste(dispatch)));
    // What is seen behind the dialog is a run all the same: which one it is, is said.
    let shown = el("span").class("grow").child(run.session.is_some().then(|| {
        let RunTitle { title, subtitle: sub } = top_bar::run_title(run);
        fragment()
            .child(plain("link-instead"))
            .child(" ")
            .child(el("b").child(title))
            .child(format!(" ({sub})."))
    }));
    let gallery = el("a")
        .class("btn line")
        .attr("href", "#gallery")
        .child(icon("i-gallery", ""))
        .child(plain("link-gallery"));
    let stay = el("button")
        .class("btn solid")
        .emit_on_click(dispatch, ShellMsg::SetDialog(None))
        .child(plain("link-stay"));
    fragment().child(body).child(el("footer").child(shown).child(gallery).child(focus(stay)))
}

/// A field for the whole link.
fn paste(dispatch: &Callback<Msg>) -> El {
    let field = NodeRef::default();
    let open = {
        let (dispatch, field) = (dispatch.clone(), field.clone());
        Callback::from(move |_: MouseEvent| {
            let text =
                field.cast::<web_sys::HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
            dispatch.emit(ShellMsg::OpenPastedLink(text).into());
        })
    };
    let field = el("input")
        .class("field")
        .node_ref(&field)
        .attr("id", "paste-link")
        .attr("placeholder", plain("link-paste"))
        .attr("aria-label", plain("link-whole"));
    let button = el("button").class("btn line").on_click(open).child(plain("link-open"));
    fragment()
        .child(el("h3").child(plain("link-have")))
        .child(el("div").class("row").child(field).child(button))
}
