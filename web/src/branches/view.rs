//! A course of events: how it differs, and what can be done with it.

use netsplit_lab::BranchFrame;
use netsplit_lab::text::plain;
use yew::prelude::*;

use super::{row, title};
use crate::app::Msg;
use crate::model::course::{BranchDeed, CompareDeed};
use crate::model::run::Run;
use crate::model::ui::{PageDeed, Selection, Ui};
use crate::model::{compare, format};
use crate::view::controls::{field, typed};
use crate::view::dom::{El, el, fragment};
use crate::view::icons::icon;

/// A branch, and the others.
pub fn branch(run: &Run, on: &Callback<Msg>, id: u32) -> El {
    let all = &run.panels.branches;
    let Some(shown) = all.iter().find(|branch| branch.id == id) else {
        return el("p").class("empty").with(plain("branch-missing"));
    };
    let button = |deed: BranchDeed, id: &str, label: &'static str| {
        el("button").class("btn line sm").sends(on, deed).with(icon(id, "i16")).with(plain(label))
    };
    let parent = all.iter().find(|branch| Some(branch.id) == shown.parent);
    let main = parent.is_none();
    let name = || {
        let on = on.clone();
        let heard = Callback::from(move |event: Event| {
            on.emit(BranchDeed::Name(id, typed(&event)).into());
        });
        let field = field(&format!("branch {id}"), shown.name.clone(), heard)
            .class("box")
            .set("aria-label", plain("label-name"));
        el("div").class("kv").with(el("span").with(plain("label-name"))).with(field)
    };
    let left = parent.map(|parent| {
        fragment()
            .with(row(plain("branch-leaves"), compare::title(&parent.name)))
            .with(row(plain("label-at"), format::instant(shown.from.saturating_sub(1))))
            .with(el("p").class("differs").with(&shown.differs))
    });
    let acts = el("div")
        .class("acts")
        .with((!shown.current).then(|| button(BranchDeed::Show(id), "i-eye", "branch-show")))
        .with((all.len() > 1).then(|| button(BranchDeed::Compare(id), "i-compare", "button-compare")))
        .with((!main).then(|| button(BranchDeed::Delete(id), "i-x", "branch-delete")));
    let state = if shown.current { plain("branch-shown") } else { plain("branch-kept") };
    let body = el("section")
        .with(title(&compare::title(&shown.name), state.to_owned()))
        .with((!main).then(name))
        .with(left)
        .with(row(plain("branch-reached"), format::instant(shown.reached)))
        .with(acts);
    el("div").class("ins").with(body).with(list(run, on))
}

/// Other courses of events, and the ways to one.
pub fn begin(run: &Run, ui: &Ui, on: &Callback<Msg>) -> El {
    let button = |msg: Msg, id: &str, label: &'static str| {
        el("button").class("btn line sm").sends(on, msg).with(icon(id, "i16")).with(plain(label))
    };
    let compare = if crate::view::compare::two(run, ui) { "compare-end" } else { "button-compare" };
    let acts = el("div")
        .class("acts")
        .with(button(BranchDeed::Fork.into(), "i-fork", "button-fork"))
        .with(button(CompareDeed::Toggle.into(), "i-compare", compare));
    let others = (run.panels.branches.len() > 1).then(|| list(run, on));
    fragment().with(others).with(el("div").class("ins").with(el("section").with(acts)))
}

/// All courses of events: where there is no room for the time line's lane, this is the way to one.
pub fn list(run: &Run, on: &Callback<Msg>) -> El {
    let chip = |branch: &BranchFrame| {
        el("button")
            .class("chip")
            .set("aria-pressed", branch.current)
            .sends(
                on,
                if branch.current {
                    Msg::from(PageDeed::Select(Selection::Branch(branch.id)))
                } else {
                    Msg::from(BranchDeed::Show(branch.id))
                },
            )
            .with(compare::title(&branch.name))
    };
    fragment()
        .with(el("p").class("empty").with(plain("branch-all")))
        .with(el("div").class("nodepick").each(run.panels.branches.iter().map(chip)))
}
