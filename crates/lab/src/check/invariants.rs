//! Grades and describes violations of a system's invariants.

use netsplit_protocols::registry::Invariant;
use netsplit_sim::declare::{Aspect, Condition, Promise};
use serde::Serialize;

use crate::check::assumptions::broken_since;
use crate::check::grade::{Grade, grade_violation};
use crate::check::promises::{CheckResult, Evidence};
use crate::i18n::numbers::format_time;
use crate::i18n::text::{self, translate};
use crate::run::experiment::Experiment;
use crate::run::monitors::lost_writes::ACKED_WRITES_SURVIVE;
use crate::run::monitors::unreachable_keys::EVERY_KEY_REACHED;
use crate::run::recording::records::ViolationRecord;

/// An invariant of the algorithm that the run broke.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct InvariantViolation {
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

impl InvariantViolation {
    /// Whether the violation is the loss of acknowledged writes.
    #[must_use]
    pub fn is_lost_write(&self) -> bool {
        self.invariant == ACKED_WRITES_SURVIVE
    }
}

impl InvariantViolation {
    pub(crate) fn new(x: &Experiment, broken: &ViolationRecord) -> Self {
        let (grade, assuming) = graded_breach(x, broken.violation.invariant, broken.time);
        Self {
            grade,
            assuming,
            event: broken.event,
            time: broken.time,
            invariant: broken.violation.invariant,
            nodes: broken.violation.nodes.iter().map(|node| x.node_name(node.0)).collect(),
            sentence: text::render_text(&broken.violation.text, |node| x.node_name(node)),
        }
    }
}

/// What every invariant takes for granted.
const ASSUMED: Condition = Condition::NoDiskLost;

/// The invariant that `losses` looks at itself, in every system with data.
const DURABILITY_INVARIANT: Invariant = Invariant::of("durable", ACKED_WRITES_SURVIVE);

/// The promise of which an invariant says something, under whose conditions it holds. Any other holds whatever happens, but
/// for what is [`ASSUMED`].
fn promise_of(x: &Experiment, invariant: &str) -> Option<&'static str> {
    let mut all = x.instance().algorithm().invariants.iter().chain([&DURABILITY_INVARIANT]);
    all.find(|known| known.id == invariant).map(|known| known.promise)
}

/// What an invariant's breach at an instant comes to, and what it takes for granted.
fn graded_breach(x: &Experiment, invariant: &str, time: u64) -> (Grade, Vec<Condition>) {
    let (promised, assumed) = terms(x, invariant);
    (grade_violation(promised, broken_since(x, &assumed), time), assumed)
}

/// What each breach of the run comes to, in their order.
pub(crate) fn violation_grades(x: &Experiment) -> Vec<Grade> {
    let mut known: Vec<(&str, bool, Option<u64>)> = Vec::new();
    let grade = |broken: &ViolationRecord| {
        let invariant = broken.violation.invariant;
        let at = known.iter().position(|(of, ..)| *of == invariant).unwrap_or_else(|| {
            let (promised, assumed) = terms(x, invariant);
            known.push((invariant, promised, broken_since(x, &assumed)));
            known.len() - 1
        });
        grade_violation(known[at].1, known[at].2, broken.time)
    };
    x.recorder.invariant_violations.iter().map(grade).collect()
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
    let promises = x.instance().promises();
    if invariant == EVERY_KEY_REACHED {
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
pub(super) fn evidence_for_promise(x: &Experiment, promise: &str) -> Option<Evidence> {
    let by =
        x.instance().algorithm().invariants.iter().find(|known| known.whole && known.promise == promise)?;
    if !x.options.watch_invariants {
        return None;
    }
    let so_far = x.recorder.invariant_violations.iter().filter(|broken| broken.event <= x.events());
    let of: Vec<&ViolationRecord> = so_far.filter(|broken| broken.violation.invariant == by.id).collect();
    let Some(first) = of.first() else {
        return Some(Evidence { sentence: translate("judged-watched", &[]), ..Evidence::default() });
    };
    Some(Evidence {
        number: of.len() as u64,
        sentence: told_breach(&InvariantViolation::new(x, first)),
        first: Some((first.event, first.time)),
        ..Evidence::default()
    })
}

fn told_breach(breach: &InvariantViolation) -> String {
    translate(
        "invariant-broken",
        &[
            ("time", format_time(breach.time)),
            ("event", breach.event.to_string()),
            ("nodes", breach.nodes.join(", ")),
            ("what", breach.sentence.clone()),
        ],
    )
}

/// The invariants that the run broke up to the cursor, each with its first breach.
pub(crate) fn invariant_results(x: &Experiment) -> Vec<CheckResult> {
    let mut rows: Vec<CheckResult> = Vec::new();
    // Acknowledged writes that are gone have a row of their own, by what the algorithm promises of them.
    let own =
        |breach: &InvariantViolation| breach.event <= x.events() && breach.invariant != ACKED_WRITES_SURVIVE;
    for found in x.checks().invariant_violations().into_iter().filter(own) {
        if let Some(row) = rows.iter_mut().find(|row| row.id == found.invariant) {
            row.number += 1;
            continue;
        }
        rows.push(CheckResult {
            id: found.invariant.to_owned(),
            aspect: "invariant",
            promised: found.grade != Grade::NeverPromised,
            assuming: found.assuming.iter().copied().map(text::condition_name).collect(),
            grade: found.grade,
            number: 1,
            title: text::invariant_name(found.invariant),
            sentence: told_breach(&found),
            first: Some((found.event, found.time)),
            operations: Vec::new(),
        });
    }
    rows
}

/// The sentence of an [`InvariantViolation`], in parts that a frontend can place separately.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViolationText {
    /// A summary, such as "2 acknowledged writes are gone". `None` if the sentence has only one part.
    pub headline: Option<String>,
    /// The specifics, or the whole sentence if there is no headline.
    pub detail: String,
}

impl ViolationText {
    /// Uses the message's `.headline` and `.detail` attributes. A message without them has no headline.
    pub(super) fn new(experiment: &Experiment, record: &ViolationRecord) -> Self {
        let message = &record.violation.text;
        let node_name = |node| experiment.node_name(node);
        let attribute = |name| text::render_attribute(message, name, node_name);
        let detail = attribute("detail").unwrap_or_else(|| text::render_text(message, node_name));
        Self { headline: attribute("headline"), detail }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::view::Text;

    use super::*;

    #[test]
    fn headline_and_detail_add_up_to_the_sentence() {
        let lost = |count: u64, more: u64| {
            Text::new("lost-writes").with("count", count).with("which", "x = 1".to_owned()).with("more", more)
        };
        let unreachable = Text::new("unreached").with("key", "x".to_owned()).with("count", 7u64);
        for message in [lost(1, 0), lost(5, 3), unreachable] {
            let part = |name| {
                text::render_attribute(&message, name, |_| String::new()).expect("the attribute exists")
            };
            assert_eq!(
                format!("{}: {}", part("headline"), part("detail")),
                text::render_text(&message, |_| String::new())
            );
        }
    }
}
