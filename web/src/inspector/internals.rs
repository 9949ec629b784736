//! What a node has inside: its timers, its disk, its clock, its lives.

use netsplit_lab::Inside;
use netsplit_lab::text::{counted, plain, say};

use super::view::{property_row, section_title};
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{hatch, path, px, rect, svg_text};

/// Width of a drawing.
const WIDTH: f64 = 312.0;
/// Lives that are drawn.
const MAX_INCARNATIONS: usize = 24;
/// Writes that are drawn, the newest at the right.
const WRITES: u64 = 10;

fn drawing(height: u32, label: &str) -> El {
    el("svg")
        .attr("viewBox", format!("0 0 {WIDTH} {height}"))
        .attr("role", "img")
        .attr("aria-label", label.to_owned())
}

fn note(x: f64, y: u32, words: String) -> El {
    svg_text("ax", px(x.clamp(18.0, WIDTH - 18.0)), y.to_string()).attr("text-anchor", "middle").child(words)
}

/// Its running timers.
pub fn timers(inside: &Inside) -> Option<El> {
    let timer = |(label, left, of): &(String, u64, u64)| {
        let name = format::sentence_case(label);
        let bar = el("progress").attr("max", of.to_string()).attr("value", left.to_string());
        el("div").class("kv timer").child(el("span").child(&name)).child(bar.attr("aria-label", name)).child(
            el("b").child(say(
                "inside-left",
                &[("left", format::duration(*left)), ("whole", format::duration(*of))],
            )),
        )
    };
    let section = || {
        el("section")
            .child(section_title(plain("inside-timers"), String::new()))
            .children(inside.timers.iter().map(timer))
    };
    (!inside.timers.is_empty()).then(section)
}

/// The newest writes, in memory and on disk.
pub fn disk(inside: &Inside) -> Option<El> {
    let (made, open) = inside.writes;
    let shown = made.min(WRITES);
    let durable = shown - open.min(shown);
    let cells = |label: &'static str, missing: &'static str| {
        let cell = |at: u64| el("i").class(if at < durable { "" } else { missing });
        let cells = el("span").class("cells").attr("aria-hidden", true).children((0..shown).map(cell));
        el("div").class("kv").child(el("span").child(label)).child(cells)
    };
    let lost = || {
        let sync = inside.next_sync.map_or_else(
            || plain("inside-no-sync").to_owned(),
            |at| say("inside-next-sync", &[("time", format::precise_time(at))]),
        );
        el("p").class("advice").child(say("inside-unsynced", &[("count", open.to_string()), ("sync", sync)]))
    };
    let section = || {
        el("section")
            .class("disk")
            .child(section_title(plain("inside-disk-title"), counted("count-writes", made)))
            .child(cells(plain("inside-memory"), "unsynced"))
            .child(cells(plain("inside-disk"), "missing"))
            .child(if open > 0 { lost() } else { el("p").class("muted").child(plain("inside-synced")) })
    };
    (made > 0).then(section)
}

/// Its own clock beside true time.
pub fn clock(inside: &Inside, now: u64) -> El {
    let off = inside.clock as f64 - now as f64;
    let span = format::duration(off.abs() as u64);
    let words = match off {
        o if o > 0.0 => say("inside-ahead", &[("time", span)]),
        o if o < 0.0 => say("inside-behind", &[("time", span)]),
        _ => plain("inside-true-time").to_owned(),
    };
    let line = || {
        let mut reach = 1e6;
        while reach < off.abs() {
            reach *= 10.0;
        }
        let middle = WIDTH / 2.0;
        let own = middle + off / reach * (middle - 10.0);
        let ticks: String = (0..9).map(|at| format!("M{:.1} 26v8", 10.0 + 36.5 * f64::from(at))).collect();
        let edge = format::duration(reach as u64);
        drawing(56, &say("inside-clock-off", &[("off", words.clone())]))
            .child(path("gridl", format!("M10 30H302{ticks}")))
            .child(path("off", format!("M{middle} 30H{own:.1}")))
            .child(path("nowl", format!("M{middle} 20v20")))
            .child(el("circle").class("own").attr("cx", px(own)).attr("cy", "30").attr("r", "6"))
            .child(note(10.0, 52, format!("−{edge}")))
            .child(note(WIDTH, 52, format!("+{edge}")))
            .child(note(middle, 52, plain("inside-true").to_owned()))
    };
    el("section")
        .child(section_title(plain("inside-clock"), words.clone()))
        .child(property_row(plain("inside-own-clock"), format::precise_time(inside.clock)))
        .child((off != 0.0).then(line))
}

/// A bar for each life, hatched while the node was down.
pub fn incarnations(inside: &Inside, now: u64) -> Option<El> {
    let all = &inside.lives;
    let last = all.last()?;
    let name = |at: usize| say("inside-life", &[("number", (at + 1).to_string())]);
    let lost = all
        .iter()
        .rev()
        .find(|incarnation| incarnation.to.is_some())
        .map_or(0, |incarnation| incarnation.lost);
    let lost = if lost > 0 { format!("; {}", counted("inside-lost", lost)) } else { String::new() };
    let incarnation = name(all.len() - 1);
    let id = if last.to.is_none() { "inside-since" } else { "inside-down" };
    let time = format::time(last.to.unwrap_or(last.from));
    let words = say(id, &[("life", incarnation), ("time", time)]) + &lost;
    let first = all.len().saturating_sub(MAX_INCARNATIONS);
    let from = all[first].from;
    let x = |at: u64| WIDTH * (at - from) as f64 / (now - from).max(1) as f64;
    let mut free = 0.0;
    let mut label = |at: u64, y: u32| {
        let fits = x(at) >= free;
        if fits {
            free = x(at) + 48.0;
        }
        fits.then(|| note(x(at), y, format::time(at)))
    };
    let mut bars = fragment();
    for (at, incarnation) in all.iter().enumerate().skip(first) {
        let (a, b) = (x(incarnation.from), x(incarnation.to.unwrap_or(now)));
        let bar = rect(
            if incarnation.to.is_none() { "life now" } else { "life" },
            a,
            2.0,
            (b - a).max(1.5),
            px(14.0),
        );
        let inner = (b - a > 48.0).then(|| {
            svg_text(if incarnation.to.is_none() { "lifel now" } else { "lifel" }, px(a + 7.0), px(13.0))
                .child(name(at))
        });
        let end = incarnation.to.map(|to| {
            let until = all.get(at + 1).map_or(now, |next| next.from);
            let cross = (b + 4.0).min(WIDTH - 8.0);
            fragment()
                .child(hatch(b, 2.0, x(until) - b, 14.0))
                .child(path("off", format!("M{cross:.1} 5l8 8m0-8l-8 8")))
                .child(label(to, 34))
        });
        bars = bars.child(bar.attr("rx", "2")).child(inner).child(end);
    }
    let drawn = drawing(40, &words).child(bars);
    Some(
        el("section")
            .child(section_title(plain("inside-lives"), words.clone()))
            .child((all.len() > 1 || last.to.is_some()).then_some(drawn)),
    )
}
