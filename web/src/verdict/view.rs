//! The verdict under the stage: consistency, availability, network, always in this order.

use netsplit_lab::text::plain;
use yew::prelude::*;

use super::dom::{El, el, fragment};
use super::icons::icon;
use super::term::worded;
use crate::app::Msg;
use crate::model::format;
use crate::model::run::{Run, RunDeed};
use crate::model::sheets::{Sheet, SheetDeed};
use crate::model::summary::{self, Cell, Tone};
use crate::model::ui::{PageDeed, Ui};
use netsplit_lab::{Grade, LASTS, text};

/// The three cells.
pub fn verdict(run: &Run, ui: &Ui, on: &Callback<Msg>) -> El {
    let panels = &run.panels;
    let first = panels.consistency.as_ref();
    let mut cells = summary::cells(first, &panels.operations, panels.unanswered, &run.frame, &panels.faults);
    let so_far = |marks: &[(u64, u64)]| marks.partition_point(|(_, time)| *time <= panels.now);
    // A protocol that breaks its own invariant has no excuse in what clients happened to see; what they saw that is as bad
    // is easier to understand, but for acknowledged writes that are gone: nothing that a client sees is worse.
    let broken = so_far(&panels.breaches).checked_sub(1);
    let breach = broken.and_then(|index| run.session.as_ref()?.breach(index));
    let seen = first.filter(|first| first.violations > 0).map(|first| first.grade);
    let breach = breach.filter(|breach| {
        let gone = breach.invariant == LASTS;
        seen.is_none_or(|seen| (gone || seen != breach.grade) && seen != Grade::Broken)
    });
    let first_is_breach = breach.is_some();
    if let Some(breach) = breach {
        cells[0] = summary::broken(&breach, so_far(&panels.breaches) as u64);
        if breach.invariant == LASTS {
            // How many there are, and which.
            let (what, which) = breach.sentence.split_once(": ").unwrap_or((&breach.sentence, ""));
            let args = [("time", format::instant(breach.time)), ("which", which.to_owned())];
            (cells[0].title, cells[0].text) = (what.to_owned(), text::say("lost-writes-which", &args));
        }
    }
    let shown = so_far(&panels.violations).checked_sub(1);
    let faulty = panels.faults.iter().any(|f| summary::in_force(f, panels.now));
    // The partition at the playhead, or the one before it.
    let cuts = panels.faults.iter().filter(|f| f.kind == "partition" && f.from <= panels.now);
    let latest = cuts.count().saturating_sub(1);
    let cell = |(at, cell): (usize, &Cell)| {
        let link = |msg: Msg, words: &'static str| {
            fragment().with(" ").with(el("button").class("link").sends(on, msg).with(words))
        };
        let why = |index: usize| match ui.sheet {
            Some(Sheet::Why(_)) => fragment(),
            _ => link(SheetDeed::Turn(Some(Sheet::Why(index))).into(), plain("verdict-why")),
        };
        let broke = |index: usize| {
            let time = panels.breaches.get(index).map_or(0, |mark| mark.1);
            link(SheetDeed::Breach(index, time).into(), plain("verdict-why"))
        };
        let cost = || match ui.sheet {
            Some(Sheet::Cap(_)) => fragment(),
            _ => link(SheetDeed::Turn(Some(Sheet::Cap(latest))).into(), plain("verdict-cost")),
        };
        // A button has no links in it.
        let title = if ui.slim { fragment().with(&cell.title) } else { worded(&cell.title) };
        let words = fragment()
            .with(el("span").class("full").with(title))
            .with(el("span").class("short").with(&cell.short));
        // Where there is no room for all of it, a touch tells it.
        let words = if ui.slim {
            let grade =
                if cell.grade.is_empty() { String::new() } else { format!(", {}", plain(cell.grade)) };
            let whole = format!("{}{grade}. {}", cell.title, cell.text);
            el("button").class("whole").sends(on, PageDeed::Say(whole)).with(words)
        } else {
            words
        };
        let name = el("b").set("title", &cell.title).with(words);
        let name = name.with((!cell.grade.is_empty()).then(|| el("small").with(plain(cell.grade))));
        el("div")
            .class(if cell.tone == Tone::Bad && at < 2 { "alarm" } else { "" })
            .with(icon(cell.icon, cell.tone.class()))
            .with(name)
            .with(
                el("p")
                    .set("title", &cell.text)
                    .with(el("span").with(worded(&cell.text)))
                    .with((at == 2 && faulty).then(|| link(RunDeed::HealAll.into(), plain("lesson-heal"))))
                    .with(broken.filter(|_| at == 0 && first_is_breach).map(broke))
                    .with(shown.filter(|_| at == 0 && !first_is_breach).map(why))
                    .with((at == 1 && first.is_some()).then(cost)),
            )
    };
    el("section")
        .class("verdict")
        .set("aria-label", plain("label-verdict"))
        .each(cells.iter().enumerate().map(cell))
}
