//! What the run so far says about every promise of its algorithm, every consistency model that the checker knows, and
//! every invariant that is watched: one graded row each, with a number and a sentence. Plain data for reports and the page.
//!
//! Clients cannot know everything that a row needs, such as the order of versions or what replicas hold. That comes from
//! `Node::data`. The rows are computed when a face asks for them, with a budget in steps. An invariant holds under the
//! conditions of the promise that names it (`Algorithm::invariants`); without such a promise it holds always, except
//! after a lost disk.

mod liveness;
mod models;

use netsplit_checker::{Call, Event, Outcome};
use netsplit_protocols::operations::Object;
use netsplit_protocols::parts::words;
use netsplit_protocols::registry::Invariant;
use netsplit_sim::declare::{Aspect, Condition, Promise};
use serde::Serialize;

use crate::called;
use crate::experiment::Experiment;
use crate::losses;
use crate::objects::{self, Objects};
use crate::recorder::Broken;
use crate::text::{self, say};
use crate::unreached::REACHED;
use crate::verdict::{self, Grade};

/// Steps that each model may take unless told otherwise: a second or so at most.
pub const BUDGET: u64 = 2_000_000;

/// An invariant of the algorithm that the run broke.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Breach {
    /// Number of the event that broke it.
    pub event: u64,
    /// When (ns).
    pub time: u64,
    /// Which invariant ("election_safety").
    pub invariant: &'static str,
    /// The nodes whose states contradict it.
    pub nodes: Vec<String>,
    /// In a sentence.
    pub sentence: String,
    /// What it comes to: a broken promise, one whose condition was broken before, or none.
    pub grade: Grade,
    /// What the invariant takes for granted.
    #[serde(skip)]
    pub assuming: Vec<Condition>,
}

impl Breach {
    pub(crate) fn new(x: &Experiment, broken: &Broken) -> Self {
        let (grade, assuming) = graded_breach(x, broken.breach.invariant, broken.time);
        Self {
            grade,
            assuming,
            event: broken.event,
            time: broken.time,
            invariant: broken.breach.invariant,
            nodes: broken.breach.nodes.iter().map(|node| x.name(node.0)).collect(),
            sentence: text::sentence(&broken.breach.text, |node| x.name(node)),
        }
    }
}

/// What became of a promise, a model or an invariant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Row {
    /// The promise's id, as in `expect`, or the model's or invariant's own ("monotonic_reads", "election_safety").
    pub id: String,
    /// "consistency", "durability", "liveness"; "invariant" for one that was watched and broken.
    pub aspect: &'static str,
    /// Whether it is promised, itself or by a stronger promise.
    pub promised: bool,
    /// Conditions of that promise.
    pub assuming: Vec<String>,
    /// What became of it.
    pub grade: Grade,
    /// How many violations, stale reads, lost writes, breaches … there are.
    pub number: u64,
    /// Its name, in a few words.
    pub title: String,
    /// What was found.
    pub sentence: String,
    /// Number of the event that shows it first, and when (ns).
    pub first: Option<(u64, u64)>,
    /// The operations that show it: indices of their invocations in the history.
    pub operations: Vec<usize>,
}

/// What a judge found, before it is graded.
#[derive(Clone, Debug, Default)]
struct Found {
    number: u64,
    undecided: bool,
    /// Whatever was found was to be expected: what the promise takes for granted did not hold.
    excused: bool,
    sentence: String,
    first: Option<(u64, u64)>,
    operations: Vec<usize>,
}

/// Promises that say as much as a model or more.
const STRONGER: [(&str, &[&str]); 7] = [
    ("sequential", &["linearizable"]),
    ("read_your_writes", &["linearizable", "sequential", "causal"]),
    ("monotonic_reads", &["linearizable", "sequential", "causal"]),
    ("monotonic_writes", &["linearizable", "sequential", "causal"]),
    ("writes_follow_reads", &["linearizable", "sequential", "causal"]),
    ("fresh_reads", &["linearizable"]),
    ("lost_updates", &["linearizable", "sequential"]),
];

/// All rows, as of the cursor; each judge may take so many steps, and says "undecided" where they do not do.
#[must_use]
pub fn rows(x: &Experiment, steps: u64) -> Vec<Row> {
    some(x, steps, false, None)
}

/// The rows about what the algorithm itself says something about, and the invariants that broke.
#[must_use]
pub fn declared(x: &Experiment, steps: u64) -> Vec<Row> {
    some(x, steps, true, None)
}

/// One of [`rows`], by the id of its model, promise or invariant; nobody else judges.
#[must_use]
pub fn row(x: &Experiment, id: &str, steps: u64) -> Option<Row> {
    some(x, steps, false, Some(id)).into_iter().find(|row| row.id == id)
}

/// What became of one of the algorithm's promises; nothing while there is nothing to judge.
pub(crate) fn grade(x: &Experiment, promise: &str, steps: u64) -> Option<Grade> {
    some(x, steps, true, Some(promise)).into_iter().find(|row| row.id == promise).map(|row| row.grade)
}

/// With `only`, models and promises that have no part in that row are not judged.
fn some(x: &Experiment, steps: u64, only_declared: bool, only: Option<&str>) -> Vec<Row> {
    let wanted = |id: &str| only.is_none_or(|only| only == id);
    let promises = (x.algorithm.promises)(&x.settings);
    let mut rows: Vec<Row> = Vec::new();
    let models = models::Models::of(x);
    for model in models::ALL {
        let declared = promises.iter().find(|promise| promise.id == model);
        if !wanted(model) || only_declared && declared.is_none() {
            continue;
        }
        let Some(found) = together(models.judge(model, steps), objects(x, model, steps)) else { continue };
        let stronger = STRONGER.iter().find(|(id, _)| *id == model).map_or(&[][..], |(_, stronger)| stronger);
        let by = promises.iter().find(|it| it.promised && (it.id == model || stronger.contains(&it.id)));
        let aspect = if model == "durable" { Aspect::Durability } else { Aspect::Consistency };
        rows.push(graded(x, model, aspect, by.or(declared), found));
    }
    for promise in &promises {
        let with_weaker = !only_declared && promise.id == Object::LISTS.promise;
        if (wanted(promise.id) || with_weaker) && !rows.iter().any(|row| row.id == promise.id) {
            let said = match promise.aspect {
                Aspect::Liveness => liveness::answered(x, promise.assuming).map(|found| {
                    let excused =
                        found.excused || verdict::slow(x, promise) || verdict::backend_errs(x, promise);
                    Found { excused, ..found }
                }),
                _ if promise.id == "read_lasts" => models.read_lasts().or_else(|| watched(x, promise.id)),
                _ => objects(x, promise.id, steps).or_else(|| watched(x, promise.id)),
            };
            let unknown = || Found {
                undecided: true,
                sentence: called::promise(x.algorithm, promise),
                ..Found::default()
            };
            let found = said.unwrap_or_else(unknown);
            rows.push(graded(x, promise.id, promise.aspect, Some(promise), found));
            if with_weaker {
                rows.extend(weaker(x, promise));
            }
        }
    }
    rows.extend(invariants(x));
    rows
}

/// What transactions say about the models that are weaker than the one of which this promise speaks.
fn weaker(x: &Experiment, promise: &Promise) -> Vec<Row> {
    let records = x.history().records();
    let row = |said: objects::Said| {
        let first = said.last.map(|record| (records[record].event, records[record].time));
        let time = first.map_or_else(String::new, |(_, time)| text::instant(time));
        let args = [("count", said.count.to_string()), ("names", said.names), ("time", time)];
        let id = match said.count {
            0 if said.undecided => "judged-undecided-budget",
            0 => "judged-model-kept",
            _ => "judged-anomalies",
        };
        let found = Found {
            number: said.count,
            undecided: said.undecided && said.count == 0,
            sentence: say(id, &args),
            first,
            operations: said.shown,
            ..Found::default()
        };
        graded(x, &said.model.replace('-', "_"), Aspect::Consistency, Some(promise), found)
    };
    objects::weaker(x).into_iter().map(row).collect()
}

/// What the run says about the objects of which something is promised, beside keys with values; nothing where there are none.
fn objects(x: &Experiment, promise: &str, steps: u64) -> Option<Found> {
    let of = |object: &&Object| object.promise == promise && object.is_special();
    x.algorithm.operations.iter().find(of)?;
    let mut others = Objects::new(x.algorithm);
    let done = others.feed(x.history(), steps.saturating_add(x.history().records().len() as u64));
    let all = others.known(x.history(), x.events());
    let found = all.iter().filter(|known| known.promise == promise).map(|known| {
        let Some(first) = known.first else {
            let undecided = known.undecided || !done;
            let id = if undecided { "judged-undecided-budget" } else { "judged-kept" };
            let sentence = say(id, &[("count", known.operations.to_string())]);
            return Found { undecided, sentence, ..Found::default() };
        };
        let number = known.violations as u64;
        let args = [("count", number.to_string()), ("time", text::instant(first.time))];
        Found {
            number,
            sentence: say("judged-linearizable", &args),
            first: Some((first.event, first.time)),
            operations: others.shown(x, &first),
            ..Found::default()
        }
    });
    found.map(Some).reduce(together).flatten()
}

/// What two judges of one promise found.
fn together(a: Option<Found>, b: Option<Found>) -> Option<Found> {
    let (a, b) = match (a, b) {
        (Some(a), Some(b)) => (a, b),
        (a, b) => return a.or(b),
    };
    let (number, undecided) = (a.number + b.number, a.undecided || b.undecided);
    let worse = b.number > 0 && a.number == 0 || b.undecided && a.number == 0 && !a.undecided;
    let told = if worse { b } else { a };
    Some(Found { number, undecided: undecided && number == 0, ..told })
}

fn aspect_id(aspect: Aspect) -> &'static str {
    match aspect {
        Aspect::Consistency => "consistency",
        Aspect::Durability => "durability",
        Aspect::Liveness => "liveness",
    }
}

fn graded(x: &Experiment, id: &str, aspect: Aspect, promise: Option<&Promise>, found: Found) -> Row {
    let promised = promise.is_some_and(|promise| promise.promised);
    let assuming = promise.filter(|promise| promise.promised).map_or(&[][..], |promise| promise.assuming);
    let grade = match found.number {
        _ if found.undecided => Grade::Undecided,
        0 => Grade::Kept,
        _ if !promised => Grade::NeverPromised,
        _ if found.excused => Grade::AssumptionBroken,
        _ => {
            let until = match aspect {
                // A write is lost after it was made: what counts is when that showed.
                Aspect::Durability => {
                    let mut breaches = x.recorder.breaches.iter();
                    let shown = breaches.find(|broken| broken.breach.invariant == losses::LASTS);
                    shown.map_or(x.now(), |broken| broken.time)
                }
                _ => found.first.map_or(x.now(), |(_, time)| time),
            };
            if verdict::breaks(x, assuming, until) { Grade::AssumptionBroken } else { Grade::Broken }
        }
    };
    let label = format!("judge-{}", id.replace('_', "-"));
    Row {
        id: id.to_owned(),
        aspect: aspect_id(aspect),
        promised,
        assuming: assuming.iter().copied().map(text::condition).collect(),
        grade,
        number: found.number,
        title: if text::has(&label) { say(&label, &[]) } else { id.replace('_', " ") },
        sentence: found.sentence,
        first: found.first,
        operations: found.operations,
    }
}

/// What every invariant takes for granted.
const ASSUMED: Condition = Condition::NoDiskLost;

/// The invariant that `losses` looks at itself, in every system with data.
const LASTS: Invariant = Invariant::of("durable", losses::LASTS);

/// The promise of which an invariant says something, under whose conditions it holds. Any other holds whatever happens, but
/// for what is [`ASSUMED`].
fn promise_of(x: &Experiment, invariant: &str) -> Option<&'static str> {
    let mut all = x.algorithm.invariants.iter().chain([&LASTS]);
    all.find(|known| known.id == invariant).map(|known| known.promise)
}

/// What an invariant's breach at an instant comes to, and what it takes for granted.
fn graded_breach(x: &Experiment, invariant: &str, time: u64) -> (Grade, Vec<Condition>) {
    let (promised, assumed) = terms(x, invariant);
    (verdict::graded(promised, verdict::broken_since(x, &assumed), time), assumed)
}

/// What each breach of the run comes to, in their order.
pub(crate) fn breach_grades(x: &Experiment) -> Vec<Grade> {
    let mut known: Vec<(&str, bool, Option<u64>)> = Vec::new();
    let grade = |broken: &Broken| {
        let invariant = broken.breach.invariant;
        let at = known.iter().position(|(of, ..)| *of == invariant).unwrap_or_else(|| {
            let (promised, assumed) = terms(x, invariant);
            known.push((invariant, promised, verdict::broken_since(x, &assumed)));
            known.len() - 1
        });
        verdict::graded(known[at].1, known[at].2, broken.time)
    };
    x.recorder.breaches.iter().map(grade).collect()
}

/// Whether requests are promised to be answered, and what that takes for granted of a key that nobody reaches: it is looked for only
/// where no fault is felt.
fn reached(promises: &[Promise]) -> (bool, Vec<Condition>) {
    let live = promises.iter().find(|promise| promise.aspect == Aspect::Liveness);
    (live.is_some_and(|live| live.promised), vec![ASSUMED])
}

/// Whether an invariant is promised, and what it takes for granted. One that is not promised may still follow from what is
/// (only one holds the lease, so nobody writes with an old token): then the conditions of that excuse it, and where they
/// held nobody had promised it.
fn terms(x: &Experiment, invariant: &str) -> (bool, Vec<Condition>) {
    let promises = (x.algorithm.promises)(&x.settings);
    if invariant == REACHED {
        return reached(&promises);
    }
    let by = promise_of(x, invariant);
    let own = promises.iter().find(|promise| Some(promise.id) == by);
    let promised = own.is_none_or(|own| own.promised);
    // What survives a failure does not follow from what is read.
    let may = !promised && own.is_none_or(|own| own.aspect == Aspect::Consistency);
    let stands = |promise: &&Promise| {
        let follows = may && promise.promised && promise.aspect == Aspect::Consistency;
        follows || own.is_some_and(|own| own.id == promise.id)
    };
    let mut assumed = vec![ASSUMED];
    for condition in promises.iter().filter(stands).flat_map(|promise| promise.assuming) {
        if !assumed.contains(condition) {
            assumed.push(*condition);
        }
    }
    (promised, assumed)
}

/// A promise that is judged by an invariant, where invariants are watched.
fn watched(x: &Experiment, promise: &str) -> Option<Found> {
    let by = x.algorithm.invariants.iter().find(|known| known.whole && known.promise == promise)?;
    if !x.watched {
        return None;
    }
    let so_far = x.recorder.breaches.iter().filter(|broken| broken.event <= x.events());
    let of: Vec<&Broken> = so_far.filter(|broken| broken.breach.invariant == by.id).collect();
    let Some(first) = of.first() else {
        return Some(Found { sentence: say("judged-watched", &[]), ..Found::default() });
    };
    Some(Found {
        number: of.len() as u64,
        sentence: told_breach(&Breach::new(x, first)),
        first: Some((first.event, first.time)),
        ..Found::default()
    })
}

fn told_breach(breach: &Breach) -> String {
    say(
        "invariant-broken",
        &[
            ("time", text::instant(breach.time)),
            ("event", breach.event.to_string()),
            ("nodes", breach.nodes.join(", ")),
            ("what", breach.sentence.clone()),
        ],
    )
}

/// The spells between answers in which somebody waited, up to the cursor: from, to (ns).
pub(crate) fn spells(x: &Experiment) -> Vec<(u64, u64)> {
    liveness::spells(x).0.into_iter().map(|spell| (spell.from, spell.to)).collect()
}

/// How many acknowledged writes were lost up to the cursor, in whatever way; nothing where nobody can tell.
pub(crate) fn lost_writes(x: &Experiment) -> Option<u64> {
    models::Models::of(x).all_lost()
}

/// The invariants that the run broke up to the cursor, each with its first breach.
pub(crate) fn invariants(x: &Experiment) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    // Acknowledged writes that are gone have a row of their own, by what the algorithm promises of them.
    let own = |breach: &Breach| breach.event <= x.events() && breach.invariant != losses::LASTS;
    for found in x.breaches().into_iter().filter(own) {
        if let Some(row) = rows.iter_mut().find(|row| row.id == found.invariant) {
            row.number += 1;
            continue;
        }
        rows.push(Row {
            id: found.invariant.to_owned(),
            aspect: "invariant",
            promised: found.grade != Grade::NeverPromised,
            assuming: found.assuming.iter().copied().map(text::condition).collect(),
            grade: found.grade,
            number: 1,
            title: text::invariant(found.invariant),
            sentence: told_breach(&found),
            first: Some((found.event, found.time)),
            operations: Vec::new(),
        });
    }
    rows
}

/// The operation whose invocation is this record of the history, in a sentence.
pub(crate) fn told(x: &Experiment, invoke: usize) -> String {
    let records = x.history().records();
    let Some(record) = records.get(invoke) else { return String::new() };
    let answer = records[invoke..].iter().find_map(|other| match &other.what {
        Event::Complete { invoke: of, outcome } if *of == invoke => Some((other.time, *outcome)),
        _ => None,
    });
    let ok = match answer {
        Some((time, Outcome::Ok(value))) => Some((time, value)),
        _ => None,
    };
    let Some(call) = x.history().call(record) else { return String::new() };
    if let Call::Other(_) = call {
        return objects::told(x, invoke);
    }
    let (value, id) = match (call, ok) {
        (Call::Write { value, .. } | Call::Cas { new: value, .. }, Some(_)) => (Some(*value), "shown-write"),
        (Call::Write { value, .. } | Call::Cas { new: value, .. }, None) => {
            (Some(*value), "shown-write-open")
        }
        (Call::Read { .. } | Call::Work | Call::Other(_), ok) => {
            (ok.and_then(|(_, value)| value), "shown-read")
        }
    };
    let args = [
        ("client", x.client(record.process)),
        (
            "what",
            format!(
                "{} = {}",
                call.key().map_or_else(String::new, words::key),
                value.map_or_else(|| say("value-none", &[]), words::value)
            ),
        ),
        ("from", text::instant(record.time)),
        ("to", ok.map_or_else(String::new, |(time, _)| text::instant(time))),
    ];
    say(id, &args)
}
