//! What each partition cost, here and under a stronger and a weaker setting.

use netsplit_lab::cap::Impact;
use netsplit_lab::text::{counted, plain, say};
use netsplit_lab::{Cut, GivenUp, Measured, story, text};
use yew::prelude::*;

use super::{bar, head};
use crate::app::Msg;
use crate::model::format;
use crate::model::run::Run;
use crate::model::sheets::{Sheet, SheetDeed, Sheets};
use crate::model::ui::{PageDeed, Ui};
use crate::view::dom::{El, el, fragment};
use crate::view::icons::icon;
use crate::view::timeline::{path, px, rect, text as label};

/// A run's mark: each has a shape of its own.
pub fn mark(run: usize, x: f64, y: f64) -> El {
    let d = match run {
        0 => format!("M{x} {}l6.500 6.500-6.500 6.500-6.500-6.500z", y - 6.5),
        1 => format!("M{} {}h11v11h-11z", x - 5.5, y - 5.5),
        _ => format!("M{} {}l6.500 11h-13z", x, y - 6.0),
    };
    path(["rm ra", "rm rb", "rm rc"][run.min(2)], d)
}

/// A run's mark beside a word.
pub fn key(run: usize) -> El {
    el("svg").class("rk").set("viewBox", "-7 -7 14 14").set("aria-hidden", true).with(mark(run, 0.0, 0.0))
}

/// The sheet in the stage's place.
pub fn main(ui: &Ui, sheets: &Sheets, on: &Callback<Msg>, cut: usize) -> El {
    let cuts = sheets.measured.first().map_or(0, |run| run.cuts.len());
    let chip = |at: usize| {
        let cut = &sheets.measured[0].cuts[at];
        el("button")
            .class("chip")
            .set("aria-pressed", at == shown(sheets, cut_of(ui)))
            .sends(on, SheetDeed::Turn(Some(Sheet::Cap(at))))
            .with(between(cut))
    };
    let head = bar(on)
        .with(el("h2").with(plain("cap-title")))
        .with((cuts > 1).then(|| el("span").class("picks").each((0..cuts.min(6)).map(chip))))
        .with(el("span").class("grow"))
        .with(el("span").class("opt").with(plain("label-same")));
    let cut = shown(sheets, cut);
    let body = match sheets.measured.is_empty() {
        true => el("p").class("empty").set("role", "status").with(waiting(sheets)),
        false => fragment().with(table(sheets, cut)).with(
            (sheets.capped < 1000)
                .then(|| el("p").class("muted wait").set("role", "status").with(waiting(sheets))),
        ),
    };
    let sheet = el("div")
        .class("ops cap")
        .set("tabindex", "0")
        .set("role", "region")
        .set("aria-label", plain("cap-title"));
    fragment().with(head).with(sheet.with(body).with(landed(sheets, cut)))
}

fn cut_of(ui: &Ui) -> usize {
    match ui.sheet {
        Some(Sheet::Cap(cut)) => cut,
        _ => 0,
    }
}

/// The partition that is shown: it may no longer be there.
fn shown(sheets: &Sheets, cut: usize) -> usize {
    cut.min(sheets.measured.first().map_or(0, |run| run.cuts.len().saturating_sub(1)))
}

fn waiting(sheets: &Sheets) -> String {
    say("cap-running", &[("share", format::percent(sheets.capped as f64 / 1000.0))])
}

fn round(ns: u64) -> u64 {
    ns / 1_000_000 * 1_000_000
}

/// A row of the table: its name and a cell for each run.
fn row(name: String, cells: Vec<El>) -> El {
    el("tr").with(el("th").set("scope", "row").with(name)).each(cells)
}

/// "697 of 720", marked where something was lost.
fn share(part: u64, all: u64, lost: bool, id: &str, tone: &'static str) -> El {
    let mark = || icon(id, tone);
    let of = el("small").with(" ").with(say("cap-of", &[("all", all.to_string())]));
    el("td").with(lost.then(mark)).with(format::count(part)).with(of)
}

fn table(sheets: &Sheets, cut: usize) -> El {
    let runs = &sheets.measured;
    let column = |(at, run): (usize, &Measured)| {
        let name = el("span").class("keyed").with(key(at)).with(&run.title);
        el("th").set("scope", "col").set("title", &run.promise).with(name)
    };
    let cuts: Vec<&Cut> = runs.iter().filter_map(|run| run.cuts.get(cut)).collect();
    let each = |cell: &dyn Fn(&Cut) -> El| -> Vec<El> { cuts.iter().map(|cut| cell(cut)).collect() };
    let calm = |cell: &dyn Fn(&Measured) -> El| -> Vec<El> { runs.iter().map(cell).collect() };
    let until = runs.iter().find_map(|run| Some(run.impact.as_ref()?.until));
    let with_faults = until.map(|until| say("cap-with-faults", &[("time", format::span(round(until)))]));
    let mut rows = fragment();
    let measured = match cuts.first() {
        Some(first) => {
            for side in 0..first.sides.len().min(2) {
                let name = match first.sides.len() {
                    1 => plain("cap-answered").to_owned(),
                    _ => say("cap-answered-at", &[("nodes", names(&first.sides[side].servers))]),
                };
                let cell = |cut: &Cut| match cut.sides.get(side).filter(|side| side.asked > 0) {
                    Some(s) => share(s.answered, s.asked, s.answered < s.asked, "i-warn", "i16 c-warn"),
                    None => el("td").with(el("small").with(plain("cap-unasked"))),
                };
                rows = rows.with(row(name, each(&cell)));
            }
            let live = |cut: &Cut| {
                let all = cut.live - cut.silent.len() as u64;
                share(all, cut.live, all < cut.live, "i-warn", "i16 c-warn")
            };
            let odd =
                |cut: &Cut| share(cut.violations, cut.operations, cut.violations > 0, "i-bad", "i16 c-bad");
            let differ = |cut: &Cut| match cut.differing {
                Some(count) => {
                    el("td").with((count > 0).then(|| icon("i-bad", "i16 c-bad"))).with(format::count(count))
                }
                None => el("td").with(el("small").with(plain("cap-untold"))),
            };
            let agree = |cut: &Cut| match (cut.differing, cut.converged) {
                (_, Some(time)) => el("td").with(format::span(round(time))),
                (Some(_), None) => {
                    el("td").with(icon("i-bad", "i16 c-bad")).with(el("small").with(plain("lesson-not-yet")))
                }
                _ => el("td").with(el("small").with(plain("cap-untold"))),
            };
            let gave = |cut: &Cut| el("td").with(given(cut.given_up));
            rows = rows
                .with(row(plain("cap-live").to_owned(), each(&live)))
                .with(row(plain("cap-odd").to_owned(), each(&odd)))
                .with(row(plain("cap-differ").to_owned(), each(&differ)))
                .with(row(plain("cap-agree").to_owned(), each(&agree)))
                .with(row(plain("cap-given").to_owned(), each(&gave)).class("sum"));
            say("cap-partition", &[("time", between(first))])
        }
        None => with_faults.clone().unwrap_or_else(|| say("cap-calm", &[])),
    };
    let group = |title: String| {
        el("tr").class("group").with(el("th").set("colspan", runs.len() as u64 + 1).with(title))
    };
    if let Some(title) = with_faults {
        let impact = |run: &Measured| run.impact.clone().unwrap_or_default();
        let outage = |run: &Measured| match impact(run).outage {
            Some(outage) => el("td").with(icon("i-warn", "i16 c-warn")).with(story::span(outage)),
            None => el("td").with(el("small").with(plain("cap-no-time"))),
        };
        let answered = |run: &Measured| {
            let Impact { asked, answered, .. } = impact(run);
            share(answered, asked, answered < asked, "i-warn", "i16 c-warn")
        };
        rows = rows
            .with((!cuts.is_empty()).then(|| group(title)))
            .with(row(plain("cap-outage").to_owned(), calm(&outage)))
            .with(row(plain("cap-answered").to_owned(), calm(&answered)))
            .with(group(say("cap-calm", &[])));
    }
    let time = |time: Option<u64>| match time {
        Some(time) => el("td").with(format::span(time / 10_000 * 10_000)),
        None => el("td").with(el("small").with(plain("cap-no-time"))),
    };
    let quiet = |run: &Measured| {
        let (odd, all) = run.calm.violations;
        share(odd, all, odd > 0, "i-bad", "i16 c-bad")
    };
    let head = |words: String| {
        el("tr").class("group").with(el("th").with(words)).each(runs.iter().enumerate().map(column))
    };
    rows = rows
        .with(row(plain("cap-read").to_owned(), calm(&|run| time(run.calm.read))))
        .with(row(plain("cap-write").to_owned(), calm(&|run| time(run.calm.write))))
        .with(row(plain("cap-odd").to_owned(), calm(&quiet)));
    el("table").class("cmp").with(el("thead").with(head(measured))).with(el("tbody").with(rows))
}

fn names(servers: &[String]) -> String {
    if servers.len() > 4 { counted("count-servers", servers.len() as u64) } else { servers.join(" ") }
}

/// In the language's quotation marks.
fn quoted(what: String) -> String {
    say("cap-quoted", &[("what", what)])
}

/// From when to when the network was cut.
fn between(cut: &Cut) -> String {
    say("label-range", &[("from", format::span(round(cut.from))), ("to", format::span(round(cut.to)))])
}

fn given(what: GivenUp) -> &'static str {
    plain(match what {
        GivenUp::Neither => "cap-gave-neither",
        GivenUp::Consistency => "cap-gave-consistency",
        GivenUp::Availability => "cap-gave-availability",
        GivenUp::Both => "cap-gave-both",
    })
}

/// Where the runs landed: how much was answered, and how much of it was right.
fn landed(sheets: &Sheets, cut: usize) -> Option<El> {
    let cuts: Vec<&Cut> = sheets.measured.iter().filter_map(|run| run.cuts.get(cut)).collect();
    let first = cuts.first()?;
    // A field for each pair of answers; within it the share says how far.
    let (left, top, wide, tall) = (104.0, 44.0, 124.0, 84.0);
    let mut words = Vec::new();
    let place = |(at, cut): (usize, &&Cut)| {
        let (asked, answered) = cut.answered();
        let a = if asked == 0 { 1.0 } else { answered as f64 / asked as f64 };
        let c = 1.0 - cut.violations as f64 / cut.operations.max(1) as f64;
        let whole = matches!(cut.given_up, GivenUp::Neither | GivenUp::Consistency);
        let right = matches!(cut.given_up, GivenUp::Neither | GivenUp::Availability);
        // Marks of runs that landed in one place stand beside each other.
        let beside = at as f64 * 18.0;
        let x = if whole { left + wide + 36.0 + beside } else { left + 14.0 + a * (wide - 66.0) + beside };
        let y = if right { top + 24.0 } else { top + tall + 14.0 + (1.0 - c) * (tall - 42.0) };
        (at, x, y, a, c)
    };
    let places: Vec<_> = cuts.iter().enumerate().map(place).collect();
    for (at, _, _, a, c) in &places {
        words.push(say(
            "cap-landed",
            &[
                ("run", title(sheets, *at).to_owned()),
                ("answered", format::percent(*a)),
                ("explained", format::percent(*c)),
            ],
        ));
    }
    let start = (left + wide * 2.0 - 16.0, top + 12.0);
    let field = |x: f64, y: f64, class: &'static str| rect(class, x, y, wide, px(tall));
    let axis = |x: f64, y: f64, anchor: &'static str, words: &'static str| {
        label("ax", px(x), px(y)).set("text-anchor", anchor).with(plain(words))
    };
    let way = |(at, x, y, ..): &(usize, f64, f64, f64, f64)| {
        let class = ["way ra", "way rb", "way rc"][(*at).min(2)];
        // The table has its shape beside its name.
        fragment().with(path(class, format!("M{} {}L{x:.1} {y:.1}", start.0, start.1))).with(mark(
            *at,
            x.round(),
            y.round(),
        ))
    };
    let drawing = el("svg")
        .set("viewBox", "0 0 368 224")
        .set("role", "img")
        .set("aria-label", words.join(" "))
        .with(field(left, top, "fld"))
        .with(field(left, top + tall, "fld"))
        .with(field(left + wide, top + tall, "fld"))
        .with(field(left + wide, top, "fld best"))
        .with(axis(left + wide / 2.0, top - 8.0, "middle", "cap-axis-silent"))
        .with(axis(left + wide * 1.5, top - 8.0, "middle", "cap-axis-live"))
        .with(axis(left - 8.0, top + tall / 2.0 - 3.0, "end", "cap-axis-order"))
        .with(axis(left - 8.0, top + tall / 2.0 + 12.0, "end", "cap-axis-every"))
        .with(axis(left - 8.0, top + tall * 1.5 - 3.0, "end", "cap-axis-some"))
        .with(axis(left - 8.0, top + tall * 1.5 + 12.0, "end", "cap-axis-odd"))
        .each(places.iter().map(way))
        .with(el("circle").class("start").set("cx", px(start.0)).set("cy", px(start.1)).set("r", "5"));
    let sentence = el("div")
        .class("say")
        .with(el("h3").with(plain("cap-sentence")))
        .with(el("p").with(told(sheets, cut)));
    let from = say("cap-where", &[("time", format::span(round(first.from)))]);
    Some(el("div").class("landed").with(el("div").with(el("h3").with(from)).with(drawing)).with(sentence))
}

/// What a run is called.
fn title(sheets: &Sheets, run: usize) -> &str {
    sheets.measured.get(run).map_or("", |run| run.title.as_str())
}

/// What the runs gave up, in words.
fn told(sheets: &Sheets, cut: usize) -> String {
    let each = sheets.measured.iter().filter_map(|run| {
        let cut = run.cuts.get(cut)?;
        let (asked, answered) = cut.answered();
        let args = [
            ("run", quoted(run.title.clone())),
            ("lost", format::count(asked - answered)),
            ("asked", format::count(asked)),
            ("silent", names(&cut.silent)),
            ("odd", format::count(cut.violations)),
            ("all", format::count(cut.operations)),
        ];
        let lost = asked > answered;
        let id = match cut.given_up {
            GivenUp::Neither => "cap-neither",
            GivenUp::Consistency => "cap-consistency",
            GivenUp::Availability => "cap-availability",
            GivenUp::Both => "cap-both",
        };
        let kept = matches!(cut.given_up, GivenUp::Neither | GivenUp::Consistency);
        let mut words = text::say(id, &args);
        if lost {
            words = words + " " + &text::say(if kept { "cap-unreached" } else { "cap-unanswered" }, &args);
        }
        Some(words)
    });
    each.collect::<Vec<String>>().join(" ")
}

/// What is often said, and what is true of it.
pub fn side(run: &Run, ui: &Ui, sheets: &Sheets, on: &Callback<Msg>) -> El {
    let pattern = run.scenario.system.pattern.as_str();
    let also = match pattern {
        "replication" => "copies",
        "leader_election" => "agree",
        "eventual_consistency" => "converge",
        _ => "more",
    };
    let card = |id: &str| {
        let said = |end: &str| text::say(&format!("cap-{id}-{end}"), &[]);
        el("section").with(el("h3").with(quoted(said("said")))).with(el("p").with(said("true")))
    };
    let cards = ["two", "calm", "c", "a", "p"].into_iter().chain([also]).map(card);
    let panel = el("div")
        .class("panel said")
        .set("role", "region")
        .set("tabindex", "0")
        .set("aria-label", plain("cap-said"));
    let words = told(sheets, shown(sheets, cut_of(ui)));
    let copy = el("button")
        .class("btn line")
        .sends(on, PageDeed::Copy(words.clone()))
        .flag("disabled", words.is_empty());
    let odd = run.panels.violations.first().map(|(_, _)| Sheet::Why(0));
    let show =
        el("button").class("btn solid").flag("disabled", odd.is_none()).sends(on, SheetDeed::Turn(odd));
    let foot = el("div")
        .class("foot")
        .with(copy.with(icon("i-copy", "i16")).with(plain("button-copy")))
        .with(show.with(plain("cap-violation")));
    fragment().with(head(on, plain("cap-said-title"))).with(panel.each(cards)).with(foot)
}
