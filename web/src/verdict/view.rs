//! The verdict under the stage: consistency, availability, network, always in this order.

use netsplit_lab::text::plain;
use netsplit_lab::{Grade, LASTS, text};
use yew::prelude::*;

use super::model::{Tone, VerdictCell, breach_cell, is_fault_active, verdict_cells};
use crate::app::msg::Msg;
use crate::run::actions::RunMsg;
use crate::run::model::Run;
use crate::run::session::panels::EventMark;
use crate::sheets::model::{Sheet, SheetMsg};
use crate::shell::model::{ShellMsg, Ui};
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::terms::link_first_term;

/// The three cells.
pub fn verdict_bar(run: &Run, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let panels = &run.panels;
    let first = panels.consistency.as_ref();
    let mut cells =
        verdict_cells(first, &panels.operations, panels.availability_grade, &run.frame, &panels.faults);
    let so_far = |marks: &[EventMark]| marks.partition_point(|mark| mark.time <= panels.now);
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
        cells[0] = breach_cell(&breach, so_far(&panels.breaches) as u64);
        if breach.invariant == LASTS {
            // How many there are, and which.
            let (what, which) = breach.sentence.split_once(": ").unwrap_or((&breach.sentence, ""));
            let args = [("time", format::time(breach.time)), ("which", which.to_owned())];
            (cells[0].title, cells[0].detail) = (what.to_owned(), text::say("lost-writes-which", &args));
        }
    }
    let shown = so_far(&panels.violations).checked_sub(1);
    let faulty = panels.faults.iter().any(|f| is_fault_active(f, panels.now));
    // The partition at the playhead, or the one before it.
    let cuts = panels.faults.iter().filter(|f| f.kind == "partition" && f.from <= panels.now);
    let latest = cuts.count().saturating_sub(1);
    let cell = |(at, cell): (usize, &VerdictCell)| {
        let link = |msg: Msg, words: &'static str| {
            fragment().child(" ").child(el("button").class("link").emit_on_click(dispatch, msg).child(words))
        };
        let why = |index: usize| match ui.sheet {
            Some(Sheet::Witness(_)) => fragment(),
            _ => link(SheetMsg::Open(Some(Sheet::Witness(index))).into(), plain("verdict-why")),
        };
        let broke = |index: usize| {
            let time = panels.breaches.get(index).map_or(0, |mark| mark.time);
            link(SheetMsg::GoToBreach { index, time }.into(), plain("verdict-why"))
        };
        let cost = || match ui.sheet {
            Some(Sheet::Cap(_)) => fragment(),
            _ => link(SheetMsg::Open(Some(Sheet::Cap(latest))).into(), plain("verdict-cost")),
        };
        // A button has no links in it.
        let title = if ui.compact { fragment().child(&cell.title) } else { link_first_term(&cell.title) };
        let words = fragment()
            .child(el("span").class("full").child(title))
            .child(el("span").class("short").child(&cell.short_title));
        // Where there is no room for all of it, a touch tells it.
        let words = if ui.compact {
            let grade = if cell.grade_label_id.is_empty() {
                String::new()
            } else {
                format!(", {}", plain(cell.grade_label_id))
            };
            let whole = format!("{}{grade}. {}", cell.title, cell.detail);
            el("button").class("whole").emit_on_click(dispatch, ShellMsg::ShowToast(whole)).child(words)
        } else {
            words
        };
        let name = el("b").attr("title", &cell.title).child(words);
        let name = name
            .child((!cell.grade_label_id.is_empty()).then(|| el("small").child(plain(cell.grade_label_id))));
        el("div")
            .class(if cell.tone == Tone::Bad && at < 2 { "alarm" } else { "" })
            .child(icon(cell.icon, cell.tone.css_class()))
            .child(name)
            .child(
                el("p")
                    .attr("title", &cell.detail)
                    .child(el("span").child(link_first_term(&cell.detail)))
                    .child((at == 2 && faulty).then(|| link(RunMsg::HealAll.into(), plain("lesson-heal"))))
                    .child(broken.filter(|_| at == 0 && first_is_breach).map(broke))
                    .child(shown.filter(|_| at == 0 && !first_is_breach).map(why))
                    .child((at == 1 && first.is_some()).then(cost)),
            )
    };
    el("section")
        .class("verdict")
        .attr("aria-label", plain("label-verdict"))
        .children(cells.iter().enumerate().map(cell))
}
