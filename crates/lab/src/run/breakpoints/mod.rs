//! Breakpoints: where a run that goes on stops by itself. A condition stops it when it comes true, not while it is.

use netsplit_scenario::{BreakpointSpec, Duration, limits};
use netsplit_sim::NodeId;
use netsplit_sim::history::{Observation, Outcome, What};
use netsplit_sim::view::{Detail, Item};

use crate::called;
use crate::experiment::Experiment;
use crate::judges;
use crate::recorder::SAMPLES;
use crate::text;
use crate::verdict::Grade;
use crate::window;

/// Steps that a promise may take each time that it is looked at.
const STEPS: u64 = 100_000;

/// Numbers that every system has: operations that were answered and that failed so far, work that waits at servers, servers that
/// run, and the most of them that one server and those that it reaches come to.
pub const NUMBERS: [&str; 5] = ["ok", "failed", "waiting", "up", "together"];
/// With more servers than this nobody counts who reaches whom.
const COUNTED: usize = 256;

/// Where to stop.
#[derive(Clone, Debug, PartialEq)]
pub enum Break {
    /// At an instant (ns).
    At(u64),
    /// After an event of this kind: "start", "arrive", "served", "timer", "synced", "broken", "fault", "lost", or
    /// "notable" (what a node calls worth a stop), "failed" (an operation that fails); at this node, or at any.
    Event(String, Option<u32>),
    /// When a message of this kind (index in the legend) arrives.
    Message(u8),
    /// When a number passes a limit: one of the algorithm's series or of [`NUMBERS`]; upwards, or downwards. Looked at as often
    /// as the charts are.
    Metric(String, bool, f64),
    /// When a fact, the state or the caption of a node becomes this text; its label, "state" or "caption". Both in English, as
    /// documents have them, whatever the page speaks.
    Fact(u32, String, String),
    /// When this becomes of a promise, by its id: the id of a grade, or "violated", which is any grade that says that it does
    /// not hold. Looked at for each bar of the charts.
    Promise(String, String),
    /// When at least this share of all requests was answered within so long (ns). Those that began during the warm-up do not
    /// count. Looked at for each bar of the charts.
    Answered(f64, u64),
}

/// A breakpoint.
#[derive(Clone, Debug, PartialEq)]
pub struct Breakpoint {
    /// Where to stop.
    pub at: Break,
    /// Only then.
    pub on: bool,
    /// The condition holds already.
    held: bool,
}

impl Breakpoint {
    /// One that is on.
    #[must_use]
    pub fn new(at: Break) -> Self {
        Self { at, on: true, held: false }
    }
}

/// As a document says it. Nothing where it is about what the run does not have, or too large for a document.
#[must_use]
pub fn spec(x: &Experiment, point: &Breakpoint) -> Option<BreakpointSpec> {
    let short = |text: &String, most: usize| {
        let fits = !text.is_empty() && text.chars().count() <= most;
        fits.then(|| Some(text.clone()))
    };
    let named = |text: &String| short(text, limits::NAME_CHARS);
    let node = |node: u32| x.names.get(node as usize).cloned();
    let mut spec = BreakpointSpec { off: !point.on, ..BreakpointSpec::default() };
    match &point.at {
        Break::At(at) => spec.at = Some(Duration(*at)).filter(|at| at.0 > 0 && *at <= limits::DURATION),
        Break::Event(kind, at) => {
            spec.event = Some(kind.clone());
            if let Some(at) = at {
                spec.node = Some(node(*at)?);
            }
        }
        Break::Message(kind) => {
            spec.message = x.algorithm.messages.get(usize::from(*kind)).map(|kind| kind.label.to_owned());
        }
        Break::Metric(id, above, limit) => {
            spec.metric = named(id)?;
            let limit = Some(*limit).filter(|limit| limit.abs() <= limits::BREAK_LIMIT)?;
            *(if *above { &mut spec.above } else { &mut spec.below }) = Some(limit);
        }
        Break::Fact(at, label, value) => {
            (spec.node, spec.fact) = (Some(node(*at)?), named(label)?);
            spec.becomes = short(value, limits::TEXT_CHARS)?;
        }
        Break::Promise(id, grade) => (spec.promise, spec.is) = (named(id)?, named(grade)?),
        Break::Answered(share, within) => {
            (spec.answered, spec.within) = (Some(*share), Some(Duration(*within)));
        }
    }
    let places = [&spec.event, &spec.message, &spec.metric, &spec.fact, &spec.promise];
    let place = places.into_iter().any(Option::is_some);
    (place || spec.at.is_some() || spec.answered.is_some()).then_some(spec)
}

/// What a document says, but for what is about something that the run does not have.
#[must_use]
pub fn of_specs(x: &Experiment, all: &[BreakpointSpec]) -> Vec<Breakpoint> {
    all.iter().filter_map(|spec| of_spec(x, spec)).collect()
}

fn of_spec(x: &Experiment, spec: &BreakpointSpec) -> Option<Breakpoint> {
    let node = |name: &String| x.names.iter().position(|known| known == name).map(|at| at as u32);
    let at = if let Some(at) = spec.at {
        Break::At(at.0)
    } else if let Some(kind) = &spec.event {
        let at = match &spec.node {
            Some(name) => Some(node(name)?),
            None => None,
        };
        Break::Event(kind.clone(), at)
    } else if let Some(name) = &spec.message {
        let former = x.algorithm.former.iter().find(|(before, _)| before == name);
        let name = former.map_or(name.as_str(), |(_, now)| now);
        let kind = x.algorithm.messages.iter().position(|kind| kind.label == name)?;
        Break::Message(u8::try_from(kind).ok()?)
    } else if let Some(id) = &spec.metric {
        Break::Metric(id.clone(), spec.above.is_some(), spec.above.or(spec.below)?)
    } else if let Some(id) = &spec.promise {
        Break::Promise(id.clone(), spec.is.clone()?)
    } else if let Some(share) = spec.answered {
        Break::Answered(share, spec.within?.0)
    } else {
        Break::Fact(node(spec.node.as_ref()?)?, spec.fact.clone()?, spec.becomes.clone()?)
    };
    Some(Breakpoint { on: !spec.off, ..Breakpoint::new(at) })
}

/// What a fact's label or "state" or "caption" says now, all in English.
fn fact(x: &Experiment, node: u32, label: &str) -> Option<String> {
    if node as usize >= x.names.len() {
        return None;
    }
    let core = x.world.core();
    let state = &core.nodes[node as usize];
    if label == "state" && !state.up {
        return Some("crashed".to_owned());
    }
    // It is asked after each of the node's events.
    let view = |detail| x.world.observe(NodeId(node), detail);
    match label {
        "state" => Some(text::in_english(view(Detail::Dot).role)),
        "caption" => Some(text::label(&view(Detail::Full).caption)),
        _ => view(Detail::Full).items.into_iter().find_map(|item| match item {
            Item::Fact(known, value) if text::in_english(known) == label => Some(value),
            _ => None,
        }),
    }
}

/// The servers that run.
fn servers(x: &Experiment) -> Vec<NodeId> {
    let core = x.world.core();
    let client = |at: usize| {
        let role = x.algorithm.roles.get(usize::from(core.meta[at].role));
        role.is_some_and(|role| role.client)
    };
    let runs = |at: &usize| core.nodes[*at].up && !core.nodes[*at].absent && !client(*at);
    (0..core.nodes.len()).filter(runs).map(|at| NodeId(at as u32)).collect()
}

/// The most servers that one of them and those that it reaches come to, each way.
fn together(x: &Experiment) -> Option<usize> {
    let (core, servers) = (x.world.core(), servers(x));
    let reaches = |a: NodeId, b: NodeId| !core.is_cut(a, b) && !core.is_cut(b, a);
    let around = |a: &NodeId| servers.iter().filter(|b| reaches(*a, **b)).count();
    (servers.len() <= COUNTED).then(|| servers.iter().map(around).max().unwrap_or(0))
}

fn metric(x: &Experiment, id: &str) -> Option<f64> {
    let core = x.world.core();
    match id {
        "ok" => Some(core.tally.ok as f64),
        "failed" => Some(core.tally.failed as f64),
        "waiting" => Some(core.nodes.iter().map(|node| u64::from(node.queued)).sum::<u64>() as f64),
        "up" => Some(servers(x).len() as f64),
        "together" => together(x).map(|count| count as f64),
        crate::losses::SERIES if x.algorithm.series.iter().any(|series| series.id == id) => {
            crate::losses::count(x).map(|count| count as f64)
        }
        _ => x.world.overview().values.into_iter().find(|(known, _)| *known == id).map(|(_, value)| value),
    }
}

/// Whether a condition holds; false for what is no condition.
fn holds(x: &Experiment, at: &Break) -> bool {
    match at {
        Break::Metric(id, above, limit) => {
            metric(x, id).is_some_and(|value| if *above { value > *limit } else { value < *limit })
        }
        Break::Fact(node, label, value) => fact(x, *node, label).is_some_and(|now| now == *value),
        Break::Promise(id, wanted) => {
            judges::grade(x, id, STEPS).is_some_and(|grade| match wanted.as_str() {
                "violated" => !matches!(grade, Grade::Kept | Grade::Undecided),
                wanted => grade.id() == wanted,
            })
        }
        Break::Answered(share, within) => x.answered_within(*within).is_some_and(|now| now >= *share),
        Break::At(_) | Break::Event(..) | Break::Message(_) => false,
    }
}

/// Numbers that a condition can be on: id and name.
#[must_use]
pub fn metrics(x: &Experiment) -> Vec<(String, String)> {
    let all = NUMBERS.map(|id| (id.to_owned(), text::say(&format!("metric-{id}"), &[])));
    let own = x.algorithm.series.iter().map(|series| {
        let label = called::series(x.algorithm, series);
        let unit = called::series_unit(x.algorithm, series);
        (series.id.to_owned(), if unit.is_empty() { label } else { format!("{label} ({unit})") })
    });
    all.into_iter().chain(own).collect()
}

/// What becomes of a promise, in a sentence ("Clients are answered"). A grade that says why it does not hold is named as well.
#[must_use]
pub fn outcome(x: &Experiment, promise: &str, grade: &str) -> String {
    let what = called::outcome(x.algorithm, promise, grade == Grade::Kept.id());
    let what = what.unwrap_or_else(|| promise.replace('_', " "));
    match grade {
        "kept" | "violated" => what,
        grade => text::say("outcome-graded", &[("what", what), ("grade", grade.to_owned())]),
    }
}

/// The promises that a condition can be on: id, and what is so while it holds.
#[must_use]
pub fn promises(x: &Experiment) -> Vec<(String, String)> {
    let all = (x.algorithm.promises)(&x.settings);
    all.iter().map(|promise| (promise.id.to_owned(), outcome(x, promise.id, Grade::Kept.id()))).collect()
}

/// What the page calls something that can be asked of a node.
#[must_use]
pub fn fact_name(label: &str) -> String {
    match label {
        "state" | "caption" => text::say(&format!("fact-{label}"), &[]),
        _ => text::from_english(label),
    }
}

/// What can be asked of a node, with what it says now: "state", "caption", the labels of its facts. All in English.
#[must_use]
pub fn facts(x: &Experiment, node: u32) -> Vec<(String, String)> {
    if node as usize >= x.names.len() {
        return Vec::new();
    }
    let view = x.world.observe(NodeId(node), Detail::Full);
    let own = view.items.into_iter().filter_map(|item| match item {
        Item::Fact(label, _) => Some(text::in_english(label)),
        _ => None,
    });
    let all = ["state".to_owned(), "caption".to_owned()].into_iter().chain(own);
    all.filter_map(|label| fact(x, node, &label).map(|value| (label, value))).collect()
}

/// Before the run goes on from somewhere else: what holds already stops nothing.
pub(crate) fn arm(x: &Experiment, breaks: &mut [Breakpoint]) {
    for point in breaks.iter_mut().filter(|point| point.on) {
        point.held = holds(x, &point.at);
    }
}

/// The next instant at which a breakpoint stops the run by itself, or looks at a number.
pub(crate) fn next(x: &Experiment, breaks: &[Breakpoint]) -> u64 {
    let on = breaks.iter().filter(|point| point.on);
    on.map(|point| due(x, &point.at)).min().unwrap_or(u64::MAX)
}

/// The same of one condition.
fn due(x: &Experiment, at: &Break) -> u64 {
    match (at, pause(x, at)) {
        (Break::At(at), _) if *at > x.now() => *at,
        (_, Some(pause)) => (x.now() / pause + 1) * pause,
        _ => u64::MAX,
    }
}

/// The time between two looks at a condition that is looked at now and then (ns).
fn pause(x: &Experiment, at: &Break) -> Option<u64> {
    let tick = x.recorder.tick.max(1);
    match at {
        Break::Metric(..) => Some(tick),
        Break::Promise(..) | Break::Answered(..) => Some(tick * SAMPLES),
        _ => None,
    }
}

/// Whether something has just happened that is over with that.
fn occurs(x: &Experiment, at: &Break, before: (u64, u64), heard: &[Observation]) -> bool {
    let core = x.world.core();
    let new = || core.trace.iter().rev().take_while(|record| record.event > before.0);
    let here = |node: u32, wanted: &Option<u32>| wanted.is_none_or(|wanted| wanted == node);
    match at {
        Break::At(at) => before.1 < *at && *at <= x.now(),
        Break::Message(kind) => {
            new().any(|r| r.kind == netsplit_sim::trace::Kind::Arrive && r.label == *kind)
        }
        Break::Event(kind, node) => match kind.as_str() {
            "notable" => {
                heard.iter().any(|seen| matches!(seen.what, What::Note(_, true)) && here(seen.node.0, node))
            }
            "failed" => heard.iter().any(|seen| {
                let failed =
                    matches!(seen.what, What::Complete(_, Outcome::Fail(_) | Outcome::Unknown(_), _));
                failed && here(seen.node.0, node)
            }),
            "lost" => heard.iter().any(|seen| matches!(seen.what, What::Lost(..)) && here(seen.node.0, node)),
            kind => new().any(|record| window::kind(record.kind) == kind && here(record.node, node)),
        },
        Break::Metric(..) | Break::Fact(..) | Break::Promise(..) | Break::Answered(..) => false,
    }
}

/// Whether a condition that lasts may have changed since.
fn concerns(x: &Experiment, at: &Break, before: (u64, u64)) -> bool {
    match (at, pause(x, at)) {
        (Break::Fact(node, ..), _) => {
            let trace = x.world.core().trace.iter().rev();
            let mut new = trace.take_while(|record| record.event > before.0);
            new.any(|record| record.node == *node || record.node == u32::MAX)
        }
        (_, Some(pause)) => before.1 / pause != x.now() / pause,
        _ => false,
    }
}

/// After an event, or at an instant: the breakpoint that stops the run here. `before` is the number of events and the
/// instant where it was looked at last, `heard` what was observed since.
pub(crate) fn hit(
    x: &Experiment,
    breaks: &mut [Breakpoint],
    before: (u64, u64),
    heard: &[Observation],
) -> Option<usize> {
    let mut found = None;
    for (index, point) in breaks.iter_mut().enumerate().filter(|(_, point)| point.on) {
        let mut stops = occurs(x, &point.at, before, heard);
        if concerns(x, &point.at, before) {
            let now = holds(x, &point.at);
            stops = now && !point.held;
            point.held = now;
        }
        found = found.or(stops.then_some(index));
    }
    found
}

/// Conditions that are waited for together: the run stops once all of them hold at the same instant. What is over as soon as it
/// has happened has happened from then on.
#[derive(Clone, Debug)]
pub(crate) struct Awaited {
    all: Vec<Break>,
    /// Since when each of them holds (ns).
    since: Vec<Option<u64>>,
    /// When all of them did, for the first time (ns).
    pub met: Option<u64>,
}

impl Awaited {
    pub(crate) fn new(all: Vec<Break>) -> Self {
        Self { since: vec![None; all.len()], all, met: None }
    }

    /// They are still waited for.
    pub(crate) fn open(&self) -> bool {
        self.met.is_none()
    }

    /// Which of them hold.
    pub(crate) fn held(&self) -> impl Iterator<Item = bool> {
        self.since.iter().map(Option::is_some)
    }

    /// What was so after an instant (ns) is none any more: the run goes on otherwise from there.
    pub(crate) fn back(&mut self, to: u64) {
        self.since.iter_mut().chain([&mut self.met]).for_each(|at| *at = at.filter(|at| *at <= to));
    }

    /// Before the run goes on from somewhere else; true where all hold.
    pub(crate) fn begin(&mut self, x: &Experiment) -> bool {
        let now = x.now();
        for (at, since) in self.all.iter().zip(&mut self.since) {
            *since = match at {
                Break::Event(..) | Break::Message(_) => since.filter(|since| *since <= now),
                Break::At(at) => (*at <= now).then_some(*at),
                _ => holds(x, at).then(|| since.map_or(now, |since| since.min(now))),
            };
        }
        self.settle(now)
    }

    /// After an event, or at an instant, as [`hit`]; true where all of them hold now.
    pub(crate) fn look(&mut self, x: &Experiment, before: (u64, u64), heard: &[Observation]) -> bool {
        for (at, since) in self.all.iter().zip(&mut self.since) {
            if concerns(x, at, before) {
                *since = holds(x, at).then(|| since.unwrap_or(x.now()));
            } else if since.is_none() && occurs(x, at, before, heard) {
                *since = Some(x.now());
            }
        }
        self.settle(x.now())
    }

    fn settle(&mut self, now: u64) -> bool {
        let met = self.met.is_none() && self.since.iter().all(Option::is_some);
        if met {
            self.met = Some(now);
        }
        met
    }

    /// The next instant at which one of them is to be looked at.
    pub(crate) fn next(&self, x: &Experiment) -> u64 {
        self.all.iter().map(|at| due(x, at)).min().unwrap_or(u64::MAX)
    }
}

impl Experiment {
    /// Has [`Experiment::advance`] stop once all of this holds at the same instant; nothing where it is about something that the
    /// run does not have.
    pub fn wait_for(&mut self, all: &[BreakpointSpec]) -> Option<()> {
        let found = of_specs(self, all);
        let whole = found.len() == all.len() && !all.is_empty();
        self.awaited = whole.then(|| Awaited::new(found.into_iter().map(|point| point.at).collect()));
        whole.then_some(())
    }

    /// When all of what is waited for held for the first time (ns).
    #[must_use]
    pub fn came(&self) -> Option<u64> {
        self.awaited.as_ref().and_then(|awaited| awaited.met)
    }

    /// Of what is waited for, which holds now; nothing where nothing is waited for.
    #[must_use]
    pub fn waits(&self) -> Vec<bool> {
        self.awaited.iter().flat_map(Awaited::held).collect()
    }
}
