//! The first screen of a pattern: what one sees, one number, one thing to do. A first visit begins with one.

use netsplit_lab::first::First;
use netsplit_lab::text::plain;
use netsplit_lab::{LogEntry, text};
use yew::prelude::*;

use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::run::session::Session;
use crate::shell::model::ShellMsg;
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::{icon, message_glyph};
use crate::widgets::svg::{path, px};

/// Lines of what happened that have room.
const LINES: usize = 4;
/// Questions with which people come, by the ids of their words, and where each is answered.
const ASKED: [(&str, &str); 4] = [
    ("first-ask-crash", "?scenario=leader-crash"),
    ("first-ask-write", "?scenario=acknowledged-then-gone"),
    ("first-ask-cap", "#glossary/cap"),
    ("first-ask-join", "?scenario=one-more-shard"),
];
/// Values that the small line shows.
const VALUES: usize = 60;
/// Size of its box.
const BOX: (f64, f64) = (300.0, 36.0);
/// The least that its height stands for: a single key or write is no peak.
const LEAST: f64 = 8.0;

/// What lies around the stage.
pub fn welcome_view(run: &Run, dispatch: &Callback<Msg>) -> El {
    let Some(first) = First::of(&run.scenario) else { return fragment() };
    let hello = el("div")
        .class("hello")
        .child(el("h1").child(&run.scenario.title))
        .child(el("p").child(&run.scenario.notes));
    let asks = since(run).is_none().then(asks);
    fragment()
        .child(hello)
        .child(watch(run, &first))
        .child(todo(run, &first, dispatch))
        .child(asks)
        .child(legend(run, &first))
}

/// The one thing to do; once it is done, the way back.
fn todo(run: &Run, first: &First, dispatch: &Callback<Msg>) -> El {
    let since = since(run);
    let done = since.is_some();
    let button = match done {
        true => el("button")
            .class("btn line")
            .emit_on_click(dispatch, ShellMsg::Undo)
            .child(icon("i-undo", "i20")),
        false => el("button")
            .class("btn solid")
            .emit_on_click(dispatch, ShellMsg::RunWelcomeAction)
            .child(icon("i-bolt", "i20")),
    };
    let words = if done { text::say("first-back", &[]) } else { first.button.clone() };
    let look = el("p").child(el("b").child(text::say("first-look", &[]))).child(" ").child(&first.look);
    el("div")
        .class("todo")
        .child((!done && first.node().is_some()).then(|| el("i").attr("aria-hidden", true)))
        .child(button.child(words))
        .child(look)
        .child(since.map(|since| happened(run, since)))
}

/// When the first thing was done to the run (ns).
fn since(run: &Run) -> Option<u64> {
    let document = run.session.as_ref()?.experiment().document();
    let faults = document.faults.iter().map(|fault| fault.at.0);
    faults.chain(document.actions.iter().map(|action| action.at.0)).min()
}

/// What the nodes decided since an instant (ns), the latest last; what is said several times in a row is said once.
fn happened(run: &Run, since: u64) -> El {
    let log = &run.panels.log;
    let past = &log.rows[..log.rows.len() - log.later];
    let mut lines: Vec<(&LogEntry, u64)> = Vec::new();
    for entry in past.iter().filter(|entry| entry.kind == "notable" && entry.time >= since) {
        match lines.last_mut() {
            Some((last, times)) if alike(last, entry) => *times += 1,
            _ => lines.push((entry, 1)),
        }
    }
    if lines.is_empty() {
        return fragment();
    }
    let line = |(entry, times): &(&LogEntry, u64)| {
        let (subject, rest) = format::split_subject(&entry.node, &entry.sentence);
        let more = (*times > 1)
            .then(|| el("small").child(text::say("first-alike", &[("count", times.to_string())])));
        el("li").child(el("b").child(subject.to_owned())).child(rest).child(" ").child(more)
    };
    let latest = lines.len().saturating_sub(LINES);
    el("div")
        .class("happened")
        .child(el("h2").child(text::say("first-happened", &[])))
        .child(el("ol").children(lines[latest..].iter().map(line)))
}

/// Whether two sentences of one node differ in their numbers only.
fn alike(a: &LogEntry, b: &LogEntry) -> bool {
    let stem = |entry: &LogEntry| {
        let letters = entry.sentence.chars().take_while(|letter| !letter.is_ascii_digit());
        letters.collect::<String>()
    };
    a.node == b.node && stem(a).len() > 12 && stem(a) == stem(b)
}

/// Questions with which people come, each with the way to its answer.
fn asks() -> El {
    let ask =
        |(id, to): &(&str, &'static str)| el("li").child(el("a").attr("href", *to).child(text::say(id, &[])));
    el("nav")
        .class("asks")
        .attr("aria-label", text::say("first-asks", &[]))
        .child(el("h2").child(text::say("first-asks", &[])))
        .child(el("ul").children(ASKED.iter().map(ask)))
}

/// What travels on the stage, in plain words.
fn legend(run: &Run, first: &First) -> El {
    let kinds = run.session.iter().flat_map(|session| &session.legend);
    let entry = |kind: &netsplit_lab::Legend| {
        let (_, words) = first.legend.iter().find(|(label, _)| *label == kind.label)?;
        Some(el("li").child(message_glyph(&kind.role, &kind.shape)).child(words))
    };
    el("ul").class("legend plain").attr("aria-label", plain("label-legend")).children(kinds.filter_map(entry))
}

/// The number to watch, with what it was.
fn watch(run: &Run, first: &First) -> El {
    // The charts come with the panels, after the first action.
    let recent = |session: &Session| session.experiment().recent(&first.number, VALUES);
    let shown = run.session.as_ref().map_or_else(Vec::new, recent);
    let mean = shown.iter().sum::<f64>() / f64::max(shown.len() as f64, 1.0);
    // What is usual is halfway up, and nothing is cut off.
    let top = shown.iter().copied().fold(f64::max(2.0 * mean, LEAST), f64::max);
    let y = |value: f64| BOX.1 * (1.0 - value / top);
    let mut drawn = String::new();
    let (mut x, mut last) = (0.0, mean);
    for value in &shown {
        drawn.push_str(if drawn.is_empty() { "M" } else { "L" });
        drawn.push_str(&px(x));
        drawn.push(' ');
        drawn.push_str(&px(y(*value)));
        (x, last) = (x + BOX.0 / VALUES as f64, *value);
    }
    let dot = el("circle").attr("cx", px(x)).attr("cy", px(y(last))).attr("r", "4");
    let drawing = el("svg")
        .attr("viewBox", "0 0 310 40")
        .attr("aria-hidden", true)
        .child(path("gridl", format!("M0 39.500H{}", BOX.0)))
        .child(path("ln soft", drawn))
        .child(dot);
    let state = match () {
        () if last > mean * 1.5 + 1.0 => "first-rising",
        () if last < mean * 0.5 - 1.0 => "first-falling",
        () => "first-steady",
    };
    let number = format!("{} {}", format::number(last), first.unit).trim_end().to_owned();
    el("div")
        .class("watch")
        .child(el("h2").child(&first.label))
        .child(el("b").child(number).child(el("small").child(text::say(state, &[]))))
        .child(drawing)
}

/// The way to everything else, at the end of the transport.
pub fn workbench_button(dispatch: &Callback<Msg>) -> El {
    let words = el("span").class("word").child(text::say("first-workbench", &[]));
    el("button")
        .class("btn line bench")
        .emit_on_click(dispatch, ShellMsg::OpenWorkbench)
        .child(icon("i-sliders", ""))
        .child(words)
}
