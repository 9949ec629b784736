//! A sweep over seeds: how a number is distributed, what became of each promise, and the runs behind every bar.

use netsplit_lab::breakpoints::metrics as own_metrics;
use netsplit_lab::sweep as lab;
use netsplit_lab::sweep::{Histogram, SeedResult, Spread};
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::model::{
    SEED_COUNTS, SweepMsg, SweepProgress, SweepSheet, SweepStatus, default_metric, metric_label,
};
use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::sheets::model::{Sheet, SheetMsg};
use crate::sheets::view::{sheet_toolbar, side_header};
use crate::shell::model::Ui;
use crate::shell::top_bar::{self, RunTitle};
use crate::util::format;
use crate::widgets::controls::{dropdown, input_value, option};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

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
fn sends(button: El, dispatch: &Callback<Msg>, msg: SweepMsg) -> El {
    button.emit_on_click(dispatch, msg)
}

fn list(dispatch: &Callback<Msg>, label: &'static str, make: fn(String) -> SweepMsg, entries: Vec<El>) -> El {
    let dispatch = dispatch.clone();
    let on_change = Callback::from(move |event: Event| dispatch.emit(make(input_value(&event)).into()));
    dropdown(
        "pick",
        el("select")
            .class("select sm")
            .attr("aria-label", plain(label))
            .on_change(on_change)
            .children(entries),
    )
}

/// The sheet in the stage's place.
pub fn sweep_main(run: &Run, ui: &Ui, sweep_sheet: Option<&SweepSheet>, dispatch: &Callback<Msg>) -> El {
    let Some(sweep_sheet) = sweep_sheet.as_ref() else { return fragment() };
    let (state, SweepProgress { done, total: all }) =
        sweep_sheet.with_sweep(|sweep| (sweep.status, sweep.progress()));
    let counts = SEED_COUNTS.map(|count| {
        option(count.to_string(), counted("count-seeds", count), count == sweep_sheet.seed_count)
    });
    let go = match state {
        SweepStatus::Running => sends(el("button").class("btn line sm sweepgo"), dispatch, SweepMsg::Cancel)
            .child(plain("button-cancel")),
        SweepStatus::Idle => sends(el("button").class("btn solid sm sweepgo"), dispatch, SweepMsg::Start)
            .child(plain("sweep-run")),
        _ => sends(el("button").class("btn line sm sweepgo"), dispatch, SweepMsg::Start)
            .child(plain("sweep-again")),
    };
    let executor = || match sweep_sheet.worker_count {
        0 => plain("sweep-own-thread").to_owned(),
        workers => counted("sweep-workers", workers as u64),
    };
    let args = [("count", done.to_string()), ("all", all.to_string()), ("where", executor())];
    let words = match state {
        SweepStatus::Idle => String::new(),
        SweepStatus::Running => say("sweep-running", &args),
        SweepStatus::Cancelled => say("sweep-cancelled", &args),
        SweepStatus::Done => say("sweep-done", &args),
    };
    let head = sheet_toolbar(dispatch)
        .child(el("h2").child(plain("sweep-title")))
        .child(list(
            dispatch,
            "sweep-count",
            |text| SweepMsg::SetSeedCount(text.parse().unwrap_or(200)),
            counts.into(),
        ))
        .child(go);
    let status_line = el("p").class("told").attr("role", "status").child(words);
    let progress = (state == SweepStatus::Running).then(|| {
        el("progress")
            .class("sweepbar")
            .attr("max", all.to_string())
            .attr("value", done.to_string())
            .attr("aria-label", plain("sweep-progress"))
    });
    let body = match done {
        0 => el("p").class("empty").child(match state {
            SweepStatus::Idle => plain("sweep-about"),
            _ => plain("sweep-first"),
        }),
        _ => sweep_sheet.with_sweep(|sweep| results(run, ui, dispatch, sweep_sheet, &sweep.results)),
    };
    let sheet = el("div")
        .class("ops sweep")
        .attr("tabindex", "0")
        .attr("role", "region")
        .attr("aria-label", plain("sweep-name"));
    fragment().child(head).child(sheet.child(progress).child(status_line).child(body))
}

/// Ids of the numbers that can be shown, and the one that is.
fn metric(run: &Run, sweep_sheet: &SweepSheet, results: &[SeedResult]) -> (Vec<String>, String) {
    let metrics = lab::metrics(results);
    let shown = match metrics.contains(&sweep_sheet.metric) {
        true => sweep_sheet.metric.clone(),
        false => default_metric(&metrics, &run.scenario.notes),
    };
    (metrics, shown)
}

fn results(
    run: &Run,
    ui: &Ui,
    dispatch: &Callback<Msg>,
    sweep_sheet: &SweepSheet,
    results: &[SeedResult],
) -> El {
    let own = run.session.as_ref().map_or_else(Vec::new, |session| own_metrics(session.experiment()));
    let (metrics, shown) = metric(run, sweep_sheet, results);
    let entry = |id: &String| option(id.clone(), metric_label(id, &own), *id == shown);
    let name = metric_label(&shown, &own);
    let table = sweep_sheet.as_table;
    let as_table = sends(el("button").class("btn sm"), dispatch, SweepMsg::ToggleTable)
        .attr("aria-pressed", table)
        .child(icon("i-list", "i16"))
        .child(plain("button-table"));
    let choose = el("div")
        .class("sweephead")
        .child(list(dispatch, "label-metric", SweepMsg::SelectMetric, metrics.iter().map(entry).collect()))
        .child(as_table);
    let bars = lab::round_histogram(results, &shown, if ui.compact { BARS.1 } else { BARS.0 });
    let Some(mut spread) = lab::spread_of(results, &shown) else { return choose };
    let counts = results.iter().filter_map(|r| r.values.get(&shown)).all(|value| value.fract() == 0.0);
    // Of an algorithm's own whole numbers, terms for one, nothing lies between two: they have no mean.
    if counts && own.iter().any(|(id, _)| *id == shown) {
        (spread.median, spread.mean) = (spread.median.floor(), f64::NAN);
    }
    let drawing = match table {
        true => rows(dispatch, &name, &bars, counts),
        false => plot(dispatch, &name, (&bars, counts), &spread, results),
    };
    fragment()
        .child(choose)
        .child(figures(&spread))
        .child(drawing)
        .child(el("h3").child(plain("sweep-promises")))
        .children(promises(results).iter().map(|promise| {
            let title =
                run.session.as_ref().map_or_else(String::new, |s| lab::title(s.experiment(), promise));
            grades(dispatch, (promise, format::sentence_case(&title)), results, table)
        }))
}

/// From one number to another.
fn range(from: f64, to: f64) -> String {
    say("label-range", &[("from", format::number(from)), ("to", format::number(to))])
}

/// The number's median, mean and so on, with the marks that they have in the histogram.
fn figures(spread: &Spread) -> El {
    let figure = |class: &'static str, name: &'static str, value: String| {
        let mark = (!class.is_empty()).then(|| el("i").class(class));
        el("div").child(el("dt").child(mark).child(plain(name))).child(el("dd").child(value))
    };
    let (low, high) = spread.median_ci95;
    el("dl")
        .class("figures")
        .child(figure("m0", "sweep-median", format::number(spread.median)))
        .child(spread.mean.is_finite().then(|| figure("m1", "sweep-mean", format::number(spread.mean))))
        .child(figure("m2", "90 %", format::number(spread.p90)))
        .child(figure("", "sweep-range", range(spread.min, spread.max)))
        .child(figure("", "sweep-median-range", range(low, high)))
        .child(figure("", "sweep-runs", format::count(spread.count)))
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
        false => format::number(from),
    }
}

fn plot(
    dispatch: &Callback<Msg>,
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
        sends(el("button").class("hbar"), dispatch, SweepMsg::OpenSeed(seed))
            .attr("tabindex", if at == first { "0" } else { "-1" })
            .attr("aria-label", words.clone())
            .attr("title", words)
            .child(el("i").attr("data-css", format!("height:{:.1}%", share(seeds.len()))))
            .child(
                (against > 0)
                    .then(|| el("i").class("odd").attr("data-css", format!("height:{:.1}%", share(against)))),
            )
    };
    // Of what only counts, a bar one wide stands for its number: its middle is there.
    let many = bars.bars.len();
    let (whole, half) = (bars.width * many as f64, if single(bars, counts) { 0.5 } else { 0.0 });
    let place = |value: f64| if whole > 0.0 { (value - bars.from + half) / whole * 100.0 } else { 50.0 };
    let mark = |class: &'static str, value: f64| {
        el("i").class(class).attr("data-css", format!("left:{:.2}%", place(value)))
    };
    // At edges of bars, which are round.
    let step = many.div_ceil(TICKS).max(1);
    let tick = |at: usize| {
        let value = bars.from + bars.width * at as f64;
        el("span").attr("data-css", format!("left:{:.1}%", place(value))).child(format::number(value))
    };
    let last = if half > 0.0 { many - 1 } else { many };
    let ticks = (0..=if whole > 0.0 { last } else { 0 }).step_by(step);
    let drawn = el("div")
        .class("hbars")
        .attr("role", "toolbar")
        .attr("aria-label", say("sweep-bars", &[("what", name.to_owned())]))
        .children(bars.bars.iter().enumerate().map(bar));
    el("div")
        .class(if half > 0.0 || whole == 0.0 { "histogram middle" } else { "histogram" })
        .attr("data-css", format!("max-width:{}px", many * WIDEST))
        .child(el("span").class("hmost").attr("aria-hidden", true).child(counted("count-runs", most as u64)))
        .child(drawn)
        .child(
            el("div")
                .class("hmarks")
                .attr("aria-hidden", true)
                .child(mark("m0", spread.median))
                .child(spread.mean.is_finite().then(|| mark("m1", spread.mean)))
                .child(mark("m2", spread.p90)),
        )
        .child(el("div").class("hticks").attr("aria-hidden", true).children(ticks.map(tick)))
}

fn opens(seed: u64) -> String {
    say("sweep-open", &[("seed", seed.to_string())])
}

/// Buttons that open runs, and how many more there are.
fn seeds(dispatch: &Callback<Msg>, seeds: &[u64]) -> El {
    let open = |seed: &u64| {
        sends(el("button").class("link"), dispatch, SweepMsg::OpenSeed(*seed))
            .attr("aria-label", opens(*seed))
            .child(seed.to_string())
    };
    let more = seeds.len().saturating_sub(SEEDS);
    let list = el("span").class("seeds").children(seeds.iter().take(SEEDS).map(open));
    list.child((more > 0).then(|| el("small").child(counted("sweep-more", more as u64))))
}

/// A table of how many runs there are of each kind, and which.
fn table(caption: &str, first: &'static str, rows: impl Iterator<Item = (String, usize, El)>) -> El {
    let column = |name: &'static str| el("th").attr("scope", "col").child(plain(name));
    let row = |(name, count, seeds): (String, usize, El)| {
        el("tr")
            .child(el("th").attr("scope", "row").child(name))
            .child(el("td").child(format::count(count as u64)))
            .child(el("td").child(seeds))
    };
    let head = el("tr").child(column(first)).child(column("sweep-runs")).child(column("sweep-seeds"));
    el("table")
        .class("sweeprows")
        .child(el("caption").class("sr").child(caption.to_owned()))
        .child(el("thead").child(head))
        .child(el("tbody").children(rows.map(row)))
}

fn rows(dispatch: &Callback<Msg>, name: &str, bars: &Histogram, counts: bool) -> El {
    let filled = bars.bars.iter().enumerate().filter(|(_, bar)| !bar.is_empty());
    table(
        name,
        "sweep-part",
        filled.map(|(at, bar)| (extent(bars, at, counts), bar.len(), seeds(dispatch, bar))),
    )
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
    dispatch: &Callback<Msg>,
    (promise, title): (&str, String),
    results: &[SeedResult],
    as_table: bool,
) -> El {
    let found = lab::verdicts(results, promise);
    let known = |grade: &str| GRADES.iter().find(|row| row.0 == grade).unwrap_or(&GRADES[4]);
    if as_table {
        let row = |(grade, list): &(String, Vec<u64>)| {
            (plain(known(grade).1).to_owned(), list.len(), seeds(dispatch, list))
        };
        let body = table(&title, "label-verdict", found.iter().map(row));
        return fragment().child(el("h4").child(title)).child(body);
    }
    let part = |(at, (grade, list)): (usize, &(String, Vec<u64>))| {
        let (_, words, id, class) = known(grade);
        let seed = list.first().copied().unwrap_or(0);
        let part = format!("{} {}", format::count(list.len() as u64), plain(words));
        let args = [("what", title.clone()), ("runs", part.clone()), ("seed", seed.to_string())];
        let said = say("sweep-bar", &args);
        sends(el("button"), dispatch, SweepMsg::OpenSeed(seed))
            .attr("tabindex", if at == 0 { "0" } else { "-1" })
            .attr("data-css", format!("flex-grow:{}", list.len()))
            .attr("aria-label", said.clone())
            .attr("title", said)
            .child(icon(id, class))
            .child(part)
    };
    let parts = el("div").class("gparts").attr("role", "toolbar").attr("aria-label", title.clone());
    let parts = parts.children(found.iter().enumerate().map(part));
    el("div").class("grow-row").child(el("span").child(title)).child(parts)
}

/// What stands in the right panel's place: the scenario, and the runs that stand out.
pub fn sweep_side(run: &Run, sweep_sheet: Option<&SweepSheet>, dispatch: &Callback<Msg>) -> El {
    let RunTitle { title, subtitle: sub } = top_bar::run_title(run);
    let notes = &run.scenario.notes;
    let about = el("section")
        .class("pad")
        .child(el("h3").child(title))
        .child(el("p").class("muted").child(sub))
        .child((!notes.is_empty()).then(|| el("p").class("muted").child(notes)));
    let panel = el("div")
        .class("panel sweepside")
        .attr("role", "region")
        .attr("tabindex", "0")
        .attr("aria-label", plain("sweep-side"));
    let Some(sweep_sheet) = sweep_sheet.as_ref() else { return panel };
    let found = sweep_sheet.with_sweep(|sweep| {
        let (_, shown) = metric(run, sweep_sheet, &sweep.results);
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
            let words = format!("{name}, {}", format::number(value));
            let open = sends(el("button").class("btn line sm"), dispatch, SweepMsg::OpenSeed(seed));
            el("div").class("kv").child(el("span").child(words)).child(open.child(opens(seed)))
        })
    };
    let stands_out = |named: [Option<(u64, f64)>; 3]| {
        el("section").class("pad").child(el("h3").child(plain("sweep-notable"))).children(
            [plain("sweep-least"), plain("sweep-middle"), plain("sweep-most")]
                .into_iter()
                .zip(named)
                .filter_map(run),
        )
    };
    let odd = || {
        el("section")
            .class("pad")
            .child(el("h3").child(counted("sweep-against", against.len() as u64)))
            .child(seeds(dispatch, &against))
    };
    let opened = sweep_sheet
        .opened_seed
        .map(|seed| el("p").class("muted pad").child(say("sweep-opened", &[("seed", seed.to_string())])));
    let body =
        panel.child(about).child(named.map(stands_out)).child((!against.is_empty()).then(odd)).child(opened);
    fragment().child(side_header(dispatch, plain("sweep-scenario"))).child(body)
}

/// The way to it, beside the seed.
pub fn sweep_button(dispatch: &Callback<Msg>) -> El {
    el("button")
        .class("btn line sq")
        .attr("aria-label", plain("gallery-seeds"))
        .attr("title", plain("sweep-entry"))
        .emit_on_click(dispatch, SheetMsg::Open(Some(Sheet::Sweep)))
        .child(icon("i-seeds", ""))
}
