//! A fault of the run.

use netsplit_lab::scenario::catalogue::ParamDecl;
use netsplit_lab::scenario::{Duration, Fault};
use netsplit_lab::text::{plain, say};
use netsplit_lab::{idle, numbers};
use yew::prelude::*;

use super::{row, title};
use crate::app::Msg;
use crate::model::run::{Run, RunDeed};
use crate::model::{format, setup};
use crate::view::controls::{self, a_span, switch, typed, wrong};
use crate::view::dom::{El, el, fragment};
use crate::view::icons::icon;

/// A fault.
pub fn fault(run: &Run, on: &Callback<Msg>, index: usize) -> El {
    let Some(block) = run.panels.faults.iter().find(|f| f.index == index) else {
        return el("p").class("empty").with(plain("fault-gone"));
    };
    let now = run.panels.now;
    let active = block.from <= now && now < block.to;
    let decl = run.catalogue.fault(&block.kind);
    let until = || {
        let whole = block.to >= run.panels.duration;
        row(
            plain("label-until"),
            if whole { plain("fault-to-end").to_owned() } else { format::instant(block.to) },
        )
    };
    let button = |msg: Msg, id: &str, label: &'static str| {
        el("button").class("btn line sm").sends(on, msg).with(icon(id, "i16")).with(plain(label))
    };
    // What chaos makes is not in the document's list, and is not edited.
    let own = run.session.as_ref().and_then(|s| s.fault(index)).zip(decl);
    let times = match &own {
        None => fragment()
            .with(row(plain("fault-from"), format::instant(block.from)))
            .with((block.to > block.from).then(until)),
        Some((fault, decl)) => fragment()
            .with(field(
                on,
                index,
                fault,
                "fault-from",
                fault.at.to_string(),
                String::new(),
                |fault, text| text.parse().map(|at| fault.at = at).is_ok(),
            ))
            .with(decl.has_duration.then(|| {
                let lasts = fault.lasts.map(|lasts| lasts.to_string()).unwrap_or_default();
                field(
                    on,
                    index,
                    fault,
                    "label-lasts",
                    lasts,
                    plain("label-until-healed").to_owned(),
                    |fault, text| {
                        fault.lasts = text.parse::<Duration>().ok().filter(|lasts| lasts.0 > 0);
                        fault.lasts.is_some() || text.is_empty()
                    },
                )
            })),
    };
    let acts = el("div")
        .class("acts")
        .with(active.then(|| button(RunDeed::Heal(index).into(), "i-heal", "fault-heal")))
        .with(button(RunDeed::Remove(index).into(), "i-x", "fault-remove"));
    let acts = if own.is_some() {
        fragment().with(acts).with(el("p").class("hint").with(plain("fault-about")))
    } else {
        el("p").class("hint").with(plain("fault-chaos"))
    };
    let body = el("section")
        .with(title(
            &block.label,
            if active { plain("fault-active") } else { plain("fault-over") }.to_owned(),
        ))
        .with(el("p").class("muted").with(decl.map(|d| d.label.clone()).unwrap_or_default()))
        .with(times)
        .each(
            own.iter()
                .flat_map(|(fault, decl)| decl.params.iter().map(|decl| amount(on, index, fault, decl))),
        )
        .with(block.no_effect.then(|| {
            let why = idle(&run.scenario, &block.kind);
            let why = why.unwrap_or_else(|| plain("fault-no-target").to_owned());
            row(plain("fault-effect"), say("fault-no-effect", &[("why", why)]))
        }))
        .with(acts);
    el("div").class("ins").with(body)
}

/// A field that changes the fault by what is typed into it.
fn field(
    on: &Callback<Msg>,
    index: usize,
    fault: &Fault,
    label: &'static str,
    value: String,
    none: String,
    change: fn(&mut Fault, &str) -> bool,
) -> El {
    let (on, fault) = (on.clone(), fault.clone());
    let heard = Callback::from(move |event: Event| {
        let mut fault = fault.clone();
        let fine = change(&mut fault, &numbers::typed(&typed(&event)));
        wrong(&event, (!fine).then(a_span));
        if fine {
            on.emit(RunDeed::Put(index, fault).into());
        }
    });
    let key = format!("{index} {label}");
    let field = controls::field(&key, value, heard)
        .class("box")
        .set("aria-label", plain(label))
        .set("placeholder", none);
    el("div").key(key).class("kv").with(el("span").with(plain(label))).with(field)
}

/// An amount of the fault.
fn amount(on: &Callback<Msg>, index: usize, fault: &Fault, decl: &ParamDecl) -> El {
    let value = fault.params.get(&decl.id).unwrap_or(&decl.default);
    if let Some(checked) = value.as_bool() {
        let mut other = fault.clone();
        other.params.insert(decl.id.clone(), (!checked).into());
        return row(&decl.label, switch(&decl.label, checked).sends(on, RunDeed::Put(index, other)));
    }
    let (text, unit) = setup::shown(decl, value);
    let (on, fault, owned, behind) = (on.clone(), fault.clone(), decl.clone(), unit.clone());
    let heard = Callback::from(move |event: Event| {
        let value = setup::typed(&owned, &typed(&event), &behind);
        wrong(&event, value.is_none().then(|| setup::possible(&owned)).as_deref());
        if let Some(value) = value {
            let mut fault = fault.clone();
            fault.params.insert(owned.id.clone(), value);
            on.emit(RunDeed::Put(index, fault).into());
        }
    });
    let key = format!("{index} {}", decl.id);
    let field = controls::field(&key, text, heard).class("box").set("aria-label", &decl.label);
    el("div")
        .key(key)
        .class("kv")
        .set("title", &decl.help)
        .with(el("span").with(&decl.label))
        .with(el("span").with(field).with(" ").with(unit))
}
