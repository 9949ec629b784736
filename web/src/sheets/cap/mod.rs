//! What each partition cost, here and under a stronger and a weaker setting.

use netsplit_lab::cap::Impact;
use netsplit_lab::text::{counted, plain, say};
use netsplit_lab::{Cut, GivenUp, Measured, story, text};
use yew::prelude::*;

use super::model::{Sheet, SheetData, SheetMsg};
use super::view::{sheet_toolbar, side_header};
use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::shell::model::{ShellMsg, Ui};
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::svg::{path, px, rect, run_marker, run_marker_icon, svg_text};

/// The sheet in the stage's place.
pub fn main_view(ui: &Ui, sheets: &SheetData, dispatch: &Callback<Msg>, cut: usize) -> El {
    let cuts = sheets.cap_results.first().map_or(0, |run| run.cuts.len());
    let chip = |at: usize| {
        let cut = &sheets.cap_results[0].cuts[at];
        el("button")
            .class("chip")
            .attr("aria-pressed", at == shown(sheets, cut_of(ui)))
            .emit_on_click(dispatch, SheetMsg::Open(Some(Sheet::Cap(at))))
            .child(between(cut))
    };
    let head = sheet_toolbar(dispatch)
        .child(el("h2").child(plain("cap-title")))
        .child((cuts > 1).then(|| el("span").class("picks").children((0..cuts.min(6)).map(chip))))
        .child(el("span").class("grow"))
        .child(el("span").class("opt").child(plain("label-same")));
    let cut = shown(sheets, cut);
    let body = match sheets.cap_results.is_empty() {
        true => el("p").class("empty").attr("role", "status").child(waiting(sheets)),
        false => fragment().child(table(sheets, cut)).child(
            (sheets.cap_permille < 1000)
                .then(|| el("p").class("muted wait").attr("role", "status").child(waiting(sheets))),
        ),
    };
    let sheet = el("div")
        .class("ops cap")
        .attr("tabindex", "0")
        .attr("role", "region")
        .attr("aria-label", plain("cap-title"));
    fragment().child(head).child(sheet.child(body).child(landed(sheets, cut)))
}

fn cut_of(ui: &Ui) -> usize {
    match ui.sheet {
        Some(Sheet::Cap(cut)) => cut,
        _ => 0,
    }
}

/// The partition that is shown: it may no longer be there.
fn shown(sheets: &SheetData, cut: usize) -> usize {
    cut.min(sheets.cap_results.first().map_or(0, |run| run.cuts.len().saturating_sub(1)))
}

fn waiting(sheets: &SheetData) -> String {
    say("cap-running", &[("share", format::percent(sheets.cap_permille as f64 / 1000.0))])
}

fn round(ns: u64) -> u64 {
    ns / 1_000_000 * 1_000_000
}

/// A row of the table: its name and a cell for each run.
fn row(name: String, cells: Vec<El>) -> El {
    el("tr").child(el("th").attr("scope", "row").child(name)).children(cells)
}

/// "697 of 720", marked where something was lost.
fn share(part: u64, all: u64, lost: bool, id: &str, tone: &'static str) -> El {
    let mark = || icon(id, tone);
    let of = el("small").child(" ").child(say("cap-of", &[("all", all.to_string())]));
    el("td").child(lost.then(mark)).child(format::count(part)).child(of)
}

fn table(sheets: &SheetData, cut: usize) -> El {
    let runs = &sheets.cap_results;
    let column = |(at, run): (usize, &Measured)| {
        let name = el("span").class("keyed").child(run_marker_icon(at)).child(&run.title);
        el("th").attr("scope", "col").attr("title", &run.promise).child(name)
    };
    let cuts: Vec<&Cut> = runs.iter().filter_map(|run| run.cuts.get(cut)).collect();
    let each = |cell: &dyn Fn(&Cut) -> El| -> Vec<El> { cuts.iter().map(|cut| cell(cut)).collect() };
    let calm = |cell: &dyn Fn(&Measured) -> El| -> Vec<El> { runs.iter().map(cell).collect() };
    let until = runs.iter().find_map(|run| Some(run.impact.as_ref()?.until));
    let with_faults = until.map(|until| say("cap-with-faults", &[("time", format::duration(round(until)))]));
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
                    None => el("td").child(el("small").child(plain("cap-unasked"))),
                };
                rows = rows.child(row(name, each(&cell)));
            }
            let live = |cut: &Cut| {
                let all = cut.live - cut.silent.len() as u64;
                share(all, cut.live, all < cut.live, "i-warn", "i16 c-warn")
            };
            let odd =
                |cut: &Cut| share(cut.violations, cut.operations, cut.violations > 0, "i-bad", "i16 c-bad");
            let differ = |cut: &Cut| match cut.differing {
                Some(count) => el("td")
                    .child((count > 0).then(|| icon("i-bad", "i16 c-bad")))
                    .child(format::count(count)),
                None => el("td").child(el("small").child(plain("cap-untold"))),
            };
            let agree = |cut: &Cut| match (cut.differing, cut.converged) {
                (_, Some(time)) => el("td").child(format::duration(round(time))),
                (Some(_), None) => el("td")
                    .child(icon("i-bad", "i16 c-bad"))
                    .child(el("small").child(plain("lesson-not-yet"))),
                _ => el("td").child(el("small").child(plain("cap-untold"))),
            };
            let gave = |cut: &Cut| el("td").child(given(cut.given_up));
            rows = rows
                .child(row(plain("cap-live").to_owned(), each(&live)))
                .child(row(plain("cap-odd").to_owned(), each(&odd)))
                .child(row(plain("cap-differ").to_owned(), each(&differ)))
                .child(row(plain("cap-agree").to_owned(), each(&agree)))
                .child(row(plain("cap-given").to_owned(), each(&gave)).class("sum"));
            say("cap-partition", &[("time", between(first))])
        }
        None => with_faults.clone().unwrap_or_else(|| say("cap-calm", &[])),
    };
    let group = |title: String| {
        el("tr").class("group").child(el("th").attr("colspan", runs.len() as u64 + 1).child(title))
    };
    if let Some(title) = with_faults {
        let impact = |run: &Measured| run.impact.clone().unwrap_or_default();
        let outage = |run: &Measured| match impact(run).outage {
            Some(outage) => el("td").child(icon("i-warn", "i16 c-warn")).child(story::span(outage)),
            None => el("td").child(el("small").child(plain("cap-no-time"))),
        };
        let answered = |run: &Measured| {
            let Impact { asked, answered, .. } = impact(run);
            share(answered, asked, answered < asked, "i-warn", "i16 c-warn")
        };
        rows = rows
            .child((!cuts.is_empty()).then(|| group(title)))
            .child(row(plain("cap-outage").to_owned(), calm(&outage)))
            .child(row(plain("cap-answered").to_owned(), calm(&answered)))
            .child(group(say("cap-calm", &[])));
    }
    let time = |time: Option<u64>| match time {
        Some(time) => el("td").child(format::duration(time / 10_000 * 10_000)),
        None => el("td").child(el("small").child(plain("cap-no-time"))),
    };
    let quiet = |run: &Measured| {
        let (odd, all) = run.calm.violations;
        share(odd, all, odd > 0, "i-bad", "i16 c-bad")
    };
    let head = |words: String| {
        el("tr").class("group").child(el("th").child(words)).children(runs.iter().enumerate().map(column))
    };
    rows = rows
        .child(row(plain("cap-read").to_owned(), calm(&|run| time(run.calm.read))))
        .child(row(plain("cap-write").to_owned(), calm(&|run| time(run.calm.write))))
        .child(row(plain("cap-odd").to_owned(), calm(&quiet)));
    el("table").class("cmp").child(el("thead").child(head(measured))).child(el("tbody").child(rows))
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
    say(
        "label-range",
        &[("from", format::duration(round(cut.from))), ("to", format::duration(round(cut.to)))],
    )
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
fn landed(sheets: &SheetData, cut: usize) -> Option<El> {
    let cuts: Vec<&Cut> = sheets.cap_results.iter().filter_map(|run| run.cuts.get(cut)).collect();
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
        svg_text("ax", px(x), px(y)).attr("text-anchor", anchor).child(plain(words))
    };
    let way =
        |(at, x, y, ..): &(usize, f64, f64, f64, f64)| {
            let class = ["way ra", "way rb", "way rc"][(*at).min(2)];
            // The table has its shape beside its name.
            fragment()
                .child(path(class, format!("M{} {}L{x:.1} {y:.1}", start.0, start.1)))
                .child(run_marker(*at, x.round(), y.round()))
        };
    let drawing = el("svg")
        .attr("viewBox", "0 0 368 224")
        .attr("role", "img")
        .attr("aria-label", words.join(" "))
        .child(field(left, top, "fld"))
        .child(field(left, top + tall, "fld"))
        .child(field(left + wide, top + tall, "fld"))
        .child(field(left + wide, top, "fld best"))
        .child(axis(left + wide / 2.0, top - 8.0, "middle", "cap-axis-silent"))
        .child(axis(left + wide * 1.5, top - 8.0, "middle", "cap-axis-live"))
        .child(axis(left - 8.0, top + tall / 2.0 - 3.0, "end", "cap-axis-order"))
        .child(axis(left - 8.0, top + tall / 2.0 + 12.0, "end", "cap-axis-every"))
        .child(axis(left - 8.0, top + tall * 1.5 - 3.0, "end", "cap-axis-some"))
        .child(axis(left - 8.0, top + tall * 1.5 + 12.0, "end", "cap-axis-odd"))
        .children(places.iter().map(way))
        .child(el("circle").class("start").attr("cx", px(start.0)).attr("cy", px(start.1)).attr("r", "5"));
    let sentence = el("div")
        .class("say")
        .child(el("h3").child(plain("cap-sentence")))
        .child(el("p").child(summarize(sheets, cut)));
    let from = say("cap-where", &[("time", format::duration(round(first.from)))]);
    Some(
        el("div").class("landed").child(el("div").child(el("h3").child(from)).child(drawing)).child(sentence),
    )
}

/// What a run is called.
fn title(sheets: &SheetData, run: usize) -> &str {
    sheets.cap_results.get(run).map_or("", |run| run.title.as_str())
}

/// What the runs gave up, in words.
fn summarize(sheets: &SheetData, cut: usize) -> String {
    let each = sheets.cap_results.iter().filter_map(|run| {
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
pub fn side_view(run: &Run, ui: &Ui, sheets: &SheetData, dispatch: &Callback<Msg>) -> El {
    let pattern = run.scenario.system.pattern.as_str();
    let also = match pattern {
        "replication" => "copies",
        "leader_election" => "agree",
        "eventual_consistency" => "converge",
        _ => "more",
    };
    let card = |id: &str| {
        let said = |end: &str| text::say(&format!("cap-{id}-{end}"), &[]);
        el("section").child(el("h3").child(quoted(said("said")))).child(el("p").child(said("true")))
    };
    let cards = ["two", "calm", "c", "a", "p"].into_iter().chain([also]).map(card);
    let panel = el("div")
        .class("panel said")
        .attr("role", "region")
        .attr("tabindex", "0")
        .attr("aria-label", plain("cap-said"));
    let words = summarize(sheets, shown(sheets, cut_of(ui)));
    let copy = el("button")
        .class("btn line")
        .emit_on_click(dispatch, ShellMsg::CopyText(words.clone()))
        .bool_attr("disabled", words.is_empty());
    let odd = run.panels.violations.first().map(|_| Sheet::Witness(0));
    let show = el("button")
        .class("btn solid")
        .bool_attr("disabled", odd.is_none())
        .emit_on_click(dispatch, SheetMsg::Open(odd));
    let foot = el("div")
        .class("foot")
        .child(copy.child(icon("i-copy", "i16")).child(plain("button-copy")))
        .child(show.child(plain("cap-violation")));
    fragment().child(side_header(dispatch, plain("cap-said-title"))).child(panel.children(cards)).child(foot)
}
