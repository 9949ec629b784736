//! A sweep over seeds: how a number is distributed, what became of each promise, and the runs behind every bar.

use netsplit_lab::breakpoints::metrics as own_metrics;
use netsplit_lab::sweep::{self as lab, Histogram, SeedResult, Spread};
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::{bar, head};
use crate::app::Msg;
use crate::model::format;
use crate::model::run::Run;
use crate::model::sheets::{Sheet, SheetDeed};
use crate::model::sweep::{self, COUNTS, Deed, State, Sweeping};
use crate::model::ui::Ui;
use crate::view::controls::{option, pick, typed};
use crate::view::dom::{El, el, fragment};
use crate::view::icons::icon;

/// Bars of the histogram where there is room, and where there is little.
const BARS: (usize, usize) = (24, 10);
/// Seeds of a row of the table, or of a list, that can be opened.
const SEEDS: usize = 12;
/// How wide a bar is at most (px).
const WIDEST: usize = 96;
/// Labels below the bars.
const TICKS: usize = 6;

/// What became of a promise: id, the id of its words, icon, and the class of its mark.
const GRADES: [(&str, &str, &str, &str); 5] = [
    ("kept", "grade-kept", "i-ok", "i16 c-ok"),
    ("broken", "grade-broken", "i-bad", "i16 c-bad"),
    ("never_promised", "grade-unpromised", "i-never", "i16"),
    ("assumption_broken", "grade-excused", "i-warn", "i16 c-warn"),
    ("undecided", "grade-undecided", "i-unsure", "i16"),
];

/// Sends what a hand does to the sweep.
fn sends(button: El, on: &Callback<Msg>, deed: Deed) -> El {
    button.sends(on, deed)
}

fn list(on: &Callback<Msg>, label: &'static str, make: fn(String) -> Deed, entries: Vec<El>) -> El {
    let on = on.clone();
    let hears = Callback::from(move |event: Event| on.emit(make(typed(&event)).into()));
    pick(
        "pick",
        el("select").class("select sm").set("aria-label", plain(label)).on_change(hears).each(entries),
    )
}

/// The sheet in the stage's place.
pub fn main(run: &Run, ui: &Ui, sweeping: Option<&Sweeping>, on: &Callback<Msg>) -> El {
    let Some(sweeping) = sweeping.as_ref() else { return fragment() };
    let (state, (done, all)) = sweeping.look(|sweep| (sweep.state, sweep.progress()));
    let counts =
        COUNTS.map(|count| option(count.to_string(), counted("count-seeds", count), count == sweeping.count));
    let go = match state {
        State::Running => {
            sends(el("button").class("btn line sm sweepgo"), on, Deed::Cancel).with(plain("button-cancel"))
        }
        State::Idle => {
            sends(el("button").class("btn solid sm sweepgo"), on, Deed::Start).with(plain("sweep-run"))
        }
        _ => sends(el("button").class("btn line sm sweepgo"), on, Deed::Start).with(plain("sweep-again")),
    };
    let hands = || match sweeping.hands {
        0 => plain("sweep-own-thread").to_owned(),
        workers => counted("sweep-workers", workers as u64),
    };
    let args = [("count", done.to_string()), ("all", all.to_string()), ("where", hands())];
    let words = match state {
        State::Idle => String::new(),
        State::Running => say("sweep-running", &args),
        State::Cancelled => say("sweep-cancelled", &args),
        State::Done => say("sweep-done", &args),
    };
    let head = bar(on)
        .with(el("h2").with(plain("sweep-title")))
        .with(list(on, "sweep-count", |text| Deed::Count(text.parse().unwrap_or(200)), counts.into()))
        .with(go);
    let told = el("p").class("told").set("role", "status").with(words);
    let progress = (state == State::Running).then(|| {
        el("progress")
            .class("sweepbar")
            .set("max", all.to_string())
            .set("value", done.to_string())
            .set("aria-label", plain("sweep-progress"))
    });
    let body = match done {
        0 => el("p").class("empty").with(match state {
            State::Idle => plain("sweep-about"),
            _ => plain("sweep-first"),
        }),
        _ => sweeping.look(|sweep| results(run, ui, on, sweeping, &sweep.results)),
    };
    let sheet = el("div")
        .class("ops sweep")
        .set("tabindex", "0")
        .set("role", "region")
        .set("aria-label", plain("sweep-name"));
    fragment().with(head).with(sheet.with(progress).with(told).with(body))
}

/// Ids of the numbers that can be shown, and the one that is.
fn metric(run: &Run, sweeping: &Sweeping, results: &[SeedResult]) -> (Vec<String>, String) {
    let metrics = lab::metrics(results);
    let shown = match metrics.contains(&sweeping.metric) {
        true => sweeping.metric.clone(),
        false => sweep::first(&metrics, &run.scenario.notes),
    };
    (metrics, shown)
}

fn results(run: &Run, ui: &Ui, on: &Callback<Msg>, sweeping: &Sweeping, results: &[SeedResult]) -> El {
    let own = run.session.as_ref().map_or_else(Vec::new, |session| own_metrics(session.experiment()));
    let (metrics, shown) = metric(run, sweeping, results);
    let entry = |id: &String| option(id.clone(), sweep::name(id, &own), *id == shown);
    let name = sweep::name(&shown, &own);
    let table = sweeping.table;
    let as_table = sends(el("button").class("btn sm"), on, Deed::Table)
        .set("aria-pressed", table)
        .with(icon("i-list", "i16"))
        .with(plain("button-table"));
    let choose = el("div")
        .class("sweephead")
        .with(list(on, "label-metric", Deed::Metric, metrics.iter().map(entry).collect()))
        .with(as_table);
    let bars = lab::round_histogram(results, &shown, if ui.slim { BARS.1 } else { BARS.0 });
    let Some(mut spread) = lab::spread_of(results, &shown) else { return choose };
    let counts = results.iter().filter_map(|r| r.values.get(&shown)).all(|value| value.fract() == 0.0);
    // Of an algorithm's own whole numbers, terms for one, nothing lies between two: they have no mean.
    if counts && own.iter().any(|(id, _)| *id == shown) {
        (spread.median, spread.mean) = (spread.median.floor(), f64::NAN);
    }
    let drawing = match table {
        true => rows(on, &name, &bars, counts),
        false => plot(on, &name, (&bars, counts), &spread, results),
    };
    fragment()
        .with(choose)
        .with(figures(&spread))
        .with(drawing)
        .with(el("h3").with(plain("sweep-promises")))
        .each(promises(results).iter().map(|promise| {
            let title =
                run.session.as_ref().map_or_else(String::new, |s| lab::title(s.experiment(), promise));
            grades(on, (promise, format::sentence_case(&title)), results, table)
        }))
}

/// From one number to another.
fn range(from: f64, to: f64) -> String {
    say("label-range", &[("from", format::short(from)), ("to", format::short(to))])
}

/// The number's median, mean and so on, with the marks that they have in the histogram.
fn figures(spread: &Spread) -> El {
    let figure = |class: &'static str, name: &'static str, value: String| {
        let mark = (!class.is_empty()).then(|| el("i").class(class));
        el("div").with(el("dt").with(mark).with(plain(name))).with(el("dd").with(value))
    };
    let (low, high) = spread.median_ci95;
    el("dl")
        .class("figures")
        .with(figure("m0", "sweep-median", format::short(spread.median)))
        .with(spread.mean.is_finite().then(|| figure("m1", "sweep-mean", format::short(spread.mean))))
        .with(figure("m2", "90 %", format::short(spread.p90)))
        .with(figure("", "sweep-range", range(spread.min, spread.max)))
        .with(figure("", "sweep-median-range", range(low, high)))
        .with(figure("", "sweep-runs", format::count(spread.count)))
}

/// Whether a bar stands for one number only.
fn single(bars: &Histogram, whole: bool) -> bool {
    whole && (bars.width - 1.0).abs() < 1e-9
}

/// From where to where a bar reaches.
fn extent(bars: &Histogram, at: usize, whole: bool) -> String {
    let from = bars.from + bars.width * at as f64;
    match bars.width > 0.0 && !single(bars, whole) {
        true => range(from, from + bars.width),
        false => format::short(from),
    }
}

fn plot(
    on: &Callback<Msg>,
    name: &str,
    (bars, counts): (&Histogram, bool),
    spread: &Spread,
    results: &[SeedResult],
) -> El {
    let most = bars.bars.iter().map(Vec::len).max().unwrap_or(0).max(1);
    let odd = |seed: &u64| {
        let at = results.partition_point(|result| result.seed < *seed);
        results.get(at).is_some_and(|result| !result.against.is_empty())
    };
    let first = bars.bars.iter().position(|bar| !bar.is_empty()).unwrap_or(0);
    let bar = |(at, seeds): (usize, &Vec<u64>)| {
        let Some(seed) = seeds.first().copied() else { return el("span").class("hbar") };
        let against = seeds.iter().filter(|seed| odd(seed)).count();
        let share = |count: usize| count as f64 / most as f64 * 100.0;
        let words = say(
            if against > 0 { "sweep-bar-against" } else { "sweep-bar" },
            &[
                ("what", extent(bars, at, counts)),
                ("runs", counted("count-runs", seeds.len() as u64)),
                ("count", against.to_string()),
                ("seed", seed.to_string()),
            ],
        );
        sends(el("button").class("hbar"), on, Deed::Open(seed))
            .set("tabindex", if at == first { "0" } else { "-1" })
            .set("aria-label", words.clone())
            .set("title", words)
            .with(el("i").set("data-css", format!("height:{:.1}%", share(seeds.len()))))
            .with(
                (against > 0)
                    .then(|| el("i").class("odd").set("data-css", format!("height:{:.1}%", share(against)))),
            )
    };
    // Of what only counts, a bar one wide stands for its number: its middle is there.
    let many = bars.bars.len();
    let (whole, half) = (bars.width * many as f64, if single(bars, counts) { 0.5 } else { 0.0 });
    let place = |value: f64| if whole > 0.0 { (value - bars.from + half) / whole * 100.0 } else { 50.0 };
    let mark = |class: &'static str, value: f64| {
        el("i").class(class).set("data-css", format!("left:{:.2}%", place(value)))
    };
    // At edges of bars, which are round.
    let step = many.div_ceil(TICKS).max(1);
    let tick = |at: usize| {
        let value = bars.from + bars.width * at as f64;
        el("span").set("data-css", format!("left:{:.1}%", place(value))).with(format::short(value))
    };
    let last = if half > 0.0 { many - 1 } else { many };
    let ticks = (0..=if whole > 0.0 { last } else { 0 }).step_by(step);
    let drawn = el("div")
        .class("hbars")
        .set("role", "toolbar")
        .set("aria-label", say("sweep-bars", &[("what", name.to_owned())]))
        .each(bars.bars.iter().enumerate().map(bar));
    el("div")
        .class(if half > 0.0 || whole == 0.0 { "histogram middle" } else { "histogram" })
        .set("data-css", format!("max-width:{}px", many * WIDEST))
        .with(el("span").class("hmost").set("aria-hidden", true).with(counted("count-runs", most as u64)))
        .with(drawn)
        .with(
            el("div")
                .class("hmarks")
                .set("aria-hidden", true)
                .with(mark("m0", spread.median))
                .with(spread.mean.is_finite().then(|| mark("m1", spread.mean)))
                .with(mark("m2", spread.p90)),
        )
        .with(el("div").class("hticks").set("aria-hidden", true).each(ticks.map(tick)))
}

fn opens(seed: u64) -> String {
    say("sweep-open", &[("seed", seed.to_string())])
}

/// Buttons that open runs, and how many more there are.
fn seeds(on: &Callback<Msg>, seeds: &[u64]) -> El {
    let open = |seed: &u64| {
        sends(el("button").class("link"), on, Deed::Open(*seed))
            .set("aria-label", opens(*seed))
            .with(seed.to_string())
    };
    let more = seeds.len().saturating_sub(SEEDS);
    let list = el("span").class("seeds").each(seeds.iter().take(SEEDS).map(open));
    list.with((more > 0).then(|| el("small").with(counted("sweep-more", more as u64))))
}

/// A table of how many runs there are of each kind, and which.
fn table(caption: &str, first: &'static str, rows: impl Iterator<Item = (String, usize, El)>) -> El {
    let column = |name: &'static str| el("th").set("scope", "col").with(plain(name));
    let row = |(name, count, seeds): (String, usize, El)| {
        el("tr")
            .with(el("th").set("scope", "row").with(name))
            .with(el("td").with(format::count(count as u64)))
            .with(el("td").with(seeds))
    };
    let head = el("tr").with(column(first)).with(column("sweep-runs")).with(column("sweep-seeds"));
    el("table")
        .class("sweeprows")
        .with(el("caption").class("sr").with(caption.to_owned()))
        .with(el("thead").with(head))
        .with(el("tbody").each(rows.map(row)))
}

fn rows(on: &Callback<Msg>, name: &str, bars: &Histogram, counts: bool) -> El {
    let filled = bars.bars.iter().enumerate().filter(|(_, bar)| !bar.is_empty());
    table(name, "sweep-part", filled.map(|(at, bar)| (extent(bars, at, counts), bar.len(), seeds(on, bar))))
}

/// The promises that runs were judged by.
fn promises(results: &[SeedResult]) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for promise in results.iter().flat_map(|result| result.verdicts.keys()) {
        if !all.contains(promise) {
            all.push(promise.clone());
        }
    }
    all
}

/// What became of a promise, as a bar in parts or as a table.
fn grades(
    on: &Callback<Msg>,
    (promise, title): (&str, String),
    results: &[SeedResult],
    as_table: bool,
) -> El {
    let found = lab::verdicts(results, promise);
    let known = |grade: &str| GRADES.iter().find(|row| row.0 == grade).unwrap_or(&GRADES[4]);
    if as_table {
        let row = |(grade, list): &(String, Vec<u64>)| {
            (plain(known(grade).1).to_owned(), list.len(), seeds(on, list))
        };
        let body = table(&title, "label-verdict", found.iter().map(row));
        return fragment().with(el("h4").with(title)).with(body);
    }
    let part = |(at, (grade, list)): (usize, &(String, Vec<u64>))| {
        let (_, words, id, class) = known(grade);
        let seed = list.first().copied().unwrap_or(0);
        let part = format!("{} {}", format::count(list.len() as u64), plain(words));
        let args = [("what", title.clone()), ("runs", part.clone()), ("seed", seed.to_string())];
        let said = say("sweep-bar", &args);
        sends(el("button"), on, Deed::Open(seed))
            .set("tabindex", if at == 0 { "0" } else { "-1" })
            .set("data-css", format!("flex-grow:{}", list.len()))
            .set("aria-label", said.clone())
            .set("title", said)
            .with(icon(id, class))
            .with(part)
    };
    let parts = el("div").class("gparts").set("role", "toolbar").set("aria-label", title.clone());
    let parts = parts.each(found.iter().enumerate().map(part));
    el("div").class("grow-row").with(el("span").with(title)).with(parts)
}

/// What stands in the right panel's place: the scenario, and the runs that stand out.
pub fn side(run: &Run, sweeping: Option<&Sweeping>, on: &Callback<Msg>) -> El {
    let (title, sub) = crate::view::top::names(run);
    let notes = &run.scenario.notes;
    let about = el("section")
        .class("pad")
        .with(el("h3").with(title))
        .with(el("p").class("muted").with(sub))
        .with((!notes.is_empty()).then(|| el("p").class("muted").with(notes)));
    let panel = el("div")
        .class("panel sweepside")
        .set("role", "region")
        .set("tabindex", "0")
        .set("aria-label", plain("sweep-side"));
    let Some(sweeping) = sweeping.as_ref() else { return panel };
    let found = sweeping.look(|sweep| {
        let (_, shown) = metric(run, sweeping, &sweep.results);
        let spread = lab::spread_of(&sweep.results, &shown);
        let near = |value: f64| {
            let far =
                |result: &&SeedResult| (result.values.get(&shown).copied().unwrap_or(f64::NAN) - value).abs();
            let with = sweep.results.iter().filter(|result| result.values.contains_key(&shown));
            let found = with.min_by(|a, b| far(a).total_cmp(&far(b)))?;
            Some((found.seed, *found.values.get(&shown)?))
        };
        let named = |spread: Spread| [near(spread.min), near(spread.median), near(spread.max)];
        let against: Vec<u64> =
            sweep.results.iter().filter(|r| !r.against.is_empty()).map(|r| r.seed).collect();
        (spread.map(named), against)
    });
    let (named, against) = found;
    let run = |(name, at): (&'static str, Option<(u64, f64)>)| {
        at.map(|(seed, value)| {
            let words = format!("{name}, {}", format::short(value));
            let open = sends(el("button").class("btn line sm"), on, Deed::Open(seed));
            el("div").class("kv").with(el("span").with(words)).with(open.with(opens(seed)))
        })
    };
    let stands_out = |named: [Option<(u64, f64)>; 3]| {
        el("section").class("pad").with(el("h3").with(plain("sweep-notable"))).each(
            [plain("sweep-least"), plain("sweep-middle"), plain("sweep-most")]
                .into_iter()
                .zip(named)
                .filter_map(run),
        )
    };
    let odd = || {
        el("section")
            .class("pad")
            .with(el("h3").with(counted("sweep-against", against.len() as u64)))
            .with(seeds(on, &against))
    };
    let opened = sweeping
        .opened
        .map(|seed| el("p").class("muted pad").with(say("sweep-opened", &[("seed", seed.to_string())])));
    let body =
        panel.with(about).with(named.map(stands_out)).with((!against.is_empty()).then(odd)).with(opened);
    fragment().with(head(on, plain("sweep-scenario"))).with(body)
}

/// The way to it, beside the seed.
pub fn entry(on: &Callback<Msg>) -> El {
    el("button")
        .class("btn line sq")
        .set("aria-label", plain("gallery-seeds"))
        .set("title", plain("sweep-entry"))
        .sends(on, SheetDeed::Turn(Some(Sheet::Sweep)))
        .with(icon("i-seeds", ""))
}
