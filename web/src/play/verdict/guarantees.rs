//! Grades a run's guarantees at the playhead, and sums them up in one sentence.
//!
//! The grades come from the checks behind `netsplit run`'s report. Those read the whole history, so during playback they
//! are repeated only now and then, and whenever the online checker or an invariant reports a new kind of violation.

use netsplit_lab::catalog::ids::{Aspect, Condition};
use netsplit_lab::check::promises::check_declared;
use netsplit_lab::i18n::labels::{promise, promise_outcome};
use netsplit_lab::i18n::text::{invariant_name, language, translate, translate_count};
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::teach::explanation::Question;
use netsplit_lab::{
    ACKED_WRITES_SURVIVE, CheckResult, Consistency, DURABLE, Experiment, FaultBlock, Grade, Nanos,
};

use crate::inspect::sheets::model::SheetMsg;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::inquiry::Inquiry;
use crate::session::intent::overlay::{Menu, Sheet};
use crate::session::run::guarantees::{FullCheck, Guarantee, Guarantees, Status, is_violation};
use crate::session::run::model::Run;
use crate::ui::browser;
use crate::ui::util::format;

/// The number of search steps for each consistency model.
const STEP_BUDGET: u64 = 100_000;
/// The shortest time between two full checks during playback (wall-clock ms).
const MIN_INTERVAL_MS: f64 = 500.0;
/// The time between two full checks is at least this many times the duration of the first.
const INTERVAL_PER_COST: f64 = 50.0;
/// A full check that takes longer is not repeated for every step of a paused run (wall-clock ms).
const SLOW_CHECK_MS: f64 = 100.0;
/// The length from which a stall violates liveness.
const LONG_STALL: Nanos = 10_000_000_000;
/// The rank of a violated guarantee with no other merit: the highest of the five bits in `describe_violation`.
const BROKEN_RANK: u8 = 1 << 4;
/// The id of the promise that requests are eventually answered.
const LIVE: &str = "live";

/// The circumstances of a refresh.
#[derive(Clone, Copy)]
pub(super) struct Refresh {
    /// 0 for the open run, and 1 for a compared run.
    pub run_index: usize,
    /// Whether the playhead is moving.
    pub is_moving: bool,
    pub is_menu_open: bool,
    /// Returns the wall-clock time (ms).
    pub clock: fn() -> f64,
}

/// Updates the guarantees of the open run and of a compared run, if the status line shows them.
pub fn refresh_guarantees(run: &mut Run, ui: &Ui) {
    let is_shown = ui.has_status_line() && ui.lesson.is_none() && !run.screen_layout.replaces_map;
    let Some(session) = run.session.as_ref().filter(|_| is_shown) else { return };
    let is_seeking = session.seek_target.is_some() || session.is_catching_up() || run.timeline_frozen;
    let refresh = Refresh {
        run_index: 0,
        is_moving: session.playback.playing || is_seeking,
        is_menu_open: ui.menu.as_ref().is_some_and(|open| open.menu == Menu::Guarantees),
        clock: browser::now_ms,
    };
    run.guarantees[0].refresh(session.experiment(), run.panels.consistency.as_ref(), refresh);
    if let Some(second) = session.second_run().map(|second| second.experiment()) {
        let consistency = second.checks().consistency();
        run.guarantees[1].refresh(second, consistency.as_ref(), Refresh { run_index: 1, ..refresh });
    }
}

impl FullCheck {
    /// Whether this check can stand in for a new one at the playhead. `now_ms` is the wall-clock time.
    fn is_fresh_enough(&self, experiment: &Experiment, refresh: Refresh, now_ms: f64) -> bool {
        let position = (experiment.events(), experiment.now());
        let is_current = self.position == position && (refresh.is_moving || !self.was_moving);
        let has_violation = self.results.iter().any(|result| is_violation(result.grade));
        let may_be_undone = has_violation && position < self.position;
        let is_recent = now_ms - self.ended_ms < MIN_INTERVAL_MS.max(INTERVAL_PER_COST * self.cost_ms);
        let is_optional = self.cost_ms > SLOW_CHECK_MS && !refresh.is_menu_open && !experiment.finished();
        let can_wait = is_recent && !may_be_undone && (refresh.is_moving || is_optional);
        is_current || can_wait
    }
}

/// Leaves a result undecided if it was pending in the `previous` check and holds now. Replicas agree and differ in
/// turns while clients write, which would otherwise make the status line flicker.
fn keep_pending(results: &mut [CheckResult], previous: &[CheckResult]) {
    for pending in previous.iter().filter(|it| it.grade == Grade::Undecided && it.number > 0) {
        if let Some(result) = results.iter_mut().find(|it| it.id == pending.id && it.grade == Grade::Kept) {
            (result.grade, result.number) = (Grade::Undecided, 1);
        }
    }
}

impl Guarantees {
    /// Grades a run that is not on display.
    pub fn of(experiment: &Experiment) -> Self {
        let mut guarantees = Self::default();
        let refresh = Refresh { run_index: 0, is_moving: false, is_menu_open: true, clock: || 0.0 };
        guarantees.refresh(experiment, experiment.checks().consistency().as_ref(), refresh);
        guarantees
    }

    pub(super) fn refresh(
        &mut self,
        experiment: &Experiment,
        consistency: Option<&Consistency>,
        refresh: Refresh,
    ) {
        let marks = Marks::new(experiment, consistency, refresh.run_index);
        let marked_kinds = marks.invariants.len() + usize::from(marks.anomaly().is_some());
        let (position, started_ms) = ((experiment.events(), experiment.now()), (refresh.clock)());
        let has_same_marks =
            |check: &FullCheck| check.marked_kinds == marked_kinds && check.language == language();
        let check = match self.check.take() {
            Some(check)
                if has_same_marks(&check) && check.is_fresh_enough(experiment, refresh, started_ms) =>
            {
                check
            }
            previous => {
                let mut results = check_declared(experiment, STEP_BUDGET);
                if refresh.is_moving
                    && let Some(previous) = &previous
                {
                    keep_pending(&mut results, &previous.results);
                }
                let ended_ms = (refresh.clock)();
                let (cost_ms, was_moving) = (ended_ms - started_ms, refresh.is_moving);
                FullCheck {
                    results,
                    position,
                    was_moving,
                    marked_kinds,
                    language: language(),
                    ended_ms,
                    cost_ms,
                }
            }
        };
        self.list = marks.guarantees(&check.results);
        self.is_outdated = !refresh.is_moving && check.position != position;
        self.check = Some(check);
    }

    /// The violation that the status line names.
    pub fn main_violation(&self) -> Option<&Guarantee> {
        self.list.iter().rev().filter(|it| it.is_violated()).max_by_key(|it| it.rank)
    }

    /// Whether the last full check found that this property holds, be it guaranteed or not.
    pub fn has_kept(&self, id: &str) -> bool {
        let mut results = self.check.iter().flat_map(|check| &check.results);
        !self.is_outdated
            && self.violation_of(id).is_none()
            && results.any(|it| it.id == id && it.grade == Grade::Kept)
    }

    pub(super) fn violation_of(&self, id: &str) -> Option<&Guarantee> {
        self.list.iter().find(|it| it.id == id && it.is_violated())
    }

    /// The guarantees that this run makes and `other` explicitly does not. Another system may have one under another id.
    pub(super) fn promised_beyond<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a Guarantee> {
        let is_waived = |id: &str| {
            other.check.iter().flat_map(|check| &check.results).any(|it| it.id == id && !it.promised)
        };
        self.list.iter().filter(move |it| !it.statement.is_empty() && is_waived(&it.id))
    }

    /// Sums up the guarantees, which the user's own code has as `requirements`.
    pub fn status(&self, requirements: bool) -> Status {
        if let Some(violation) = self.main_violation() {
            return violation.status();
        }
        let is_undecided = self.list.iter().any(|it| it.grade == Grade::Undecided);
        let (grade, id) = match self.list.len() {
            0 if self.check.is_some() => (Grade::Undecided, "summary-no-guarantees"),
            count if count == 0 || is_undecided || self.is_outdated => {
                (Grade::Undecided, "summary-no-violation")
            }
            _ if requirements => (Grade::Kept, "summary-all-met"),
            _ => (Grade::Kept, "summary-all-hold"),
        };
        Status::new(grade, translate_count(id, self.list.len() as u64))
    }
}

/// The violations that have a mark on the timeline, up to the playhead.
struct Marks<'a> {
    experiment: &'a Experiment,
    run_index: usize,
    consistency: Option<&'a Consistency>,
    /// The event number and time of each consistency violation.
    anomalies: Vec<EventMark>,
    /// The latest violation of each invariant, oldest first.
    invariants: Vec<InvariantMark>,
}

#[derive(Clone, Copy)]
struct InvariantMark {
    id: &'static str,
    index: usize,
    time: u64,
    /// The event number of this invariant's first violation.
    first_event: u64,
}

impl<'a> Marks<'a> {
    fn new(experiment: &'a Experiment, consistency: Option<&'a Consistency>, run_index: usize) -> Self {
        let (checks, last_event) = (experiment.checks(), experiment.events());
        let mut anomalies = checks.violations();
        anomalies.retain(|mark| mark.event <= last_event);
        let mut invariants: Vec<InvariantMark> = Vec::new();
        for (index, EventMark { event, time }) in checks.invariant_violation_marks().into_iter().enumerate() {
            let Some(id) = checks.violated_invariant(index).filter(|_| event <= last_event) else { break };
            let earlier = invariants.iter().position(|mark| mark.id == id).map(|at| invariants.remove(at));
            let first_event = earlier.map_or(event, |mark| mark.first_event);
            invariants.push(InvariantMark { id, index, time, first_event });
        }
        Self { experiment, run_index, consistency, anomalies, invariants }
    }

    /// The online checker's verdict, if clients have seen an anomaly.
    fn anomaly(&self) -> Option<&Consistency> {
        self.consistency.filter(|it| it.violations > 0)
    }

    /// Returns the message that explains a violation. If it `has_witness`, the explanation links to its operations.
    fn explain(&self, question: Question, has_witness: bool) -> Intent {
        let witness = (has_witness && self.run_index == 0)
            .then(|| SheetMsg::Open(Some(Sheet::Witness(self.anomalies.len().saturating_sub(1)))).into());
        Inquiry { question, run_index: self.run_index, evidence: witness.map(|msg| (msg, "witness-draw")) }
            .into()
    }

    /// Lists the guarantees, and the other properties that were violated.
    fn guarantees(&self, results: &[CheckResult]) -> Vec<Guarantee> {
        let instance = self.experiment.instance();
        let (algorithm, promises) = (instance.algorithm(), instance.promises());
        let is_violated = |id: &str| results.iter().any(|it| it.id == id && is_violation(it.grade));
        // The full check can run out of steps, or miss a lost write, where the monitors of the run do not.
        let lost = if is_violated(DURABLE) { None } else { self.marked_loss(results) };
        let has_failures = self.experiment.tally().failed > 0;
        let mut list = Vec::new();
        for result in results.iter().filter(|it| lost.is_none() || it.id != DURABLE).chain(&lost) {
            let declared = promises.iter().find(|it| it.id == result.id);
            // An invariant that is a whole promise is listed as that promise.
            let mut ties =
                algorithm.invariants.iter().filter(|tie| tie.is_whole_promise && tie.id == result.id);
            if declared.is_none() && ties.any(|tie| is_violated(tie.promise)) {
                continue;
            }
            let mut guarantee = Guarantee {
                id: result.id.clone(),
                statement: match declared.filter(|_| result.promised) {
                    Some(declared) if declared.promised => promise(algorithm, declared),
                    Some(_) => promise_outcome(algorithm, &result.id, true).unwrap_or_default(),
                    None => String::new(),
                },
                grade: result.grade,
                finding: match result.grade {
                    Grade::Kept if result.id == LIVE && has_failures => {
                        translate("summary-live-threshold", &[])
                    }
                    Grade::Kept => String::new(),
                    _ => result.sentence.clone(),
                },
                ..Guarantee::default()
            };
            if result.promised && guarantee.statement.is_empty() && declared.is_some() {
                guarantee.statement = format::sentence_case(&result.title);
            }
            if guarantee.is_violated() {
                self.describe_violation(result, &mut guarantee);
            }
            if result.promised || guarantee.is_violated() {
                list.push(guarantee);
            }
        }
        let is_listed = results.iter().any(|it| self.is_anomaly(it));
        if let Some(anomaly) = self.anomaly().filter(|it| !is_listed && is_violation(it.grade)) {
            list.push(Guarantee {
                grade: anomaly.grade,
                violation: anomaly.title.clone(),
                finding: anomaly.sentence.clone(),
                why: Some(self.explain(Question::LatestViolation(None), true)),
                rank: if anomaly.grade == Grade::Broken { BROKEN_RANK } else { 0 },
                ..Guarantee::default()
            });
        }
        for guarantee in list.iter_mut().filter(|it| it.grade == Grade::NeverPromised && it.id != DURABLE) {
            guarantee.is_routine = self.is_undisturbed();
        }
        list
    }

    /// Returns a violation of durability if the timeline has a mark for a lost write.
    fn marked_loss(&self, results: &[CheckResult]) -> Option<CheckResult> {
        let mark = self.invariants.iter().find(|mark| mark.id == ACKED_WRITES_SURVIVE)?;
        let violation = self.experiment.checks().invariant_violation(mark.index)?;
        Some(CheckResult {
            id: DURABLE.to_owned(),
            promised: violation.grade != Grade::NeverPromised,
            grade: violation.grade,
            number: results.iter().find(|it| it.id == DURABLE).map_or(0, |it| it.number),
            sentence: violation.sentence,
            ..CheckResult::default()
        })
    }

    /// Whether only the workload has acted so far: no fault has begun, and no story or user has set out to show something.
    fn is_undisturbed(&self) -> bool {
        let (scenario, now) = (self.experiment.document(), self.experiment.now());
        scenario.moments.is_empty()
            && scenario.operations.is_empty()
            && scenario.actions.is_empty()
            && scenario.faults.iter().all(|fault| fault.at.nanos() > now)
    }

    /// Whether this is the property that the online checker found to be violated.
    fn is_anomaly(&self, result: &CheckResult) -> bool {
        let is_first = |mark: &EventMark| result.first.is_some_and(|first| first.event == mark.event);
        // A weaker model can fail at the same operation, but the online checker does not report on it.
        is_violation(result.grade)
            && result.id != DURABLE
            && !result.is_read_model
            && self.anomalies.iter().any(is_first)
    }

    /// Returns the latest invariant mark that belongs to a violated property.
    fn mark_of(&self, result: &CheckResult) -> Option<&InvariantMark> {
        let algorithm = self.experiment.instance().algorithm();
        let is_loss = result.id == DURABLE;
        let latest = |is_related: &dyn Fn(&InvariantMark) -> bool| {
            self.invariants.iter().rev().find(|mark| is_related(mark))
        };
        latest(&|mark| mark.id == if is_loss { ACKED_WRITES_SURVIVE } else { &result.id })
            .or_else(|| {
                latest(&|mark| result.first.is_some_and(|EventMark { event, .. }| event == mark.first_event))
            })
            .or_else(|| {
                latest(&|mark| {
                    algorithm.invariants.iter().any(|tie| tie.id == mark.id && tie.promise == result.id)
                })
            })
            // Some systems, such as Kafka, mark only the consequences of lost writes.
            .or_else(|| latest(&|_| is_loss))
    }

    /// Names and ranks a violation.
    fn describe_violation(&self, result: &CheckResult, guarantee: &mut Guarantee) {
        let algorithm = self.experiment.instance().algorithm();
        let (is_loss, is_stall) = (result.id == DURABLE, result.aspect() == Some(Aspect::Liveness));
        let mark = self.mark_of(result);
        let anomaly = self.anomaly().filter(|_| self.is_anomaly(result));
        guarantee.why =
            Some(self.explain(Question::LatestViolation(Some(result.id.clone())), anomaly.is_some()));
        let has_mark = mark.is_some()
            || anomaly.is_some()
            || (result.aspect() == Some(Aspect::Consistency) && !self.anomalies.is_empty());

        let outcome = promise_outcome(algorithm, &result.id, false);
        guarantee.violation = match (anomaly, mark, outcome) {
            _ if is_loss => translate_count("summary-lost-writes", result.number),
            (Some(anomaly), ..) => anomaly.title.clone(),
            (_, None, _) if result.id == LIVE => translate("summary-stalled", &[]),
            (_, None, Some(outcome)) => outcome,
            (_, None, None) => translate("summary-violated", &[("what", result.title.clone())]),
            (_, Some(mark), outcome) => {
                let id = if outcome.is_some() { "summary-violated-at" } else { "summary-invariant-at" };
                let what = outcome.unwrap_or_else(|| invariant_name(mark.id));
                translate(id, &[("what", what), ("time", format::time(mark.time))])
            }
        };
        // A violated guarantee comes first. After that, what clients saw is easier to understand than an invariant. A loss
        // without a mark must not hide the anomaly at which playback has paused.
        let merits = [
            result.grade == Grade::Broken,
            is_loss && has_mark,
            result.grade == Grade::AssumptionBroken && !is_stall,
            anomaly.is_some(),
            has_mark,
        ];
        guarantee.rank = merits.into_iter().fold(0, |rank, has_merit| 2 * rank + u8::from(has_merit));

        if result.grade == Grade::AssumptionBroken {
            guarantee.cause = self.unmet_assumption_cause(result, mark);
            if !result.assuming.is_empty() {
                guarantee.remark = translate("summary-assumes", &[("what", result.assuming.join("; "))]);
            }
        }
    }

    /// Returns the variant of `summary-excused` that names the faults behind an unmet assumption.
    fn unmet_assumption_cause(&self, result: &CheckResult, mark: Option<&InvariantMark>) -> &'static str {
        let (instance, checks) = (self.experiment.instance(), self.experiment.checks());
        let is_stall = result.aspect() == Some(Aspect::Liveness);
        let declared = instance.promises().into_iter().find(|it| it.id == result.id);
        let of_mark = || Some(checks.invariant_violation(mark?.index)?.assuming);
        let conditions = declared.map(|it| it.assuming.to_vec()).or_else(of_mark).unwrap_or_default();
        // A fault counts if it overlaps this period. Without a known time, the period is empty.
        let (from, to) = match result.first {
            Some(EventMark { time: start, .. }) if is_stall => (start, start + LONG_STALL),
            _ => checks.assumptions_broken_since(&conditions).map_or((u64::MAX, 0), |since| (since, since)),
        };
        let mut faults = self.experiment.faults();
        faults.retain(|fault| {
            let breaks_one =
                fault.fault_type().is_some_and(|kind| conditions.iter().any(|it| it.is_broken_by(kind)));
            breaks_one && !fault.no_effect && fault.from <= to && fault.to >= from
        });
        match checks.unmet_byzantine_assumption(to) {
            Some(_) => "byzantine",
            None if mark.is_some() && conditions.contains(&Condition::HealthChecksDetect) => "checks",
            None => common_cause(self.experiment, &faults),
        }
    }
}

/// Returns the variant of `summary-excused` that describes all of these faults, or an empty string.
fn common_cause(experiment: &Experiment, faults: &[FaultBlock]) -> &'static str {
    use netsplit_lab::FaultType::*;
    let is_only_target = |name: &str| faults.iter().all(|it| it.target == name);
    let hit_one_node = experiment.instance().nodes().any(|node| is_only_target(&experiment.node_name(node)));
    let by_number = |singular, plural| if hit_one_node { singular } else { plural };
    let mut causes = faults.iter().filter_map(|fault| Some((fault, fault.fault_type()?))).map(
        |(fault, kind)| match kind {
            DiskLost | DiskStalled => by_number("disk", "disks"),
            Crash if fault.cuts_power => by_number("power", "power-cuts"),
            Crash | UnsyncedLost => by_number("crash", "crashes"),
            Pause => by_number("pause", "pauses"),
            Partition => "partition",
            Cut | OneWay | Flap | Loss | DropMessage => "loss",
            Latency | DelayMessage => "delay",
            ClockOffset | ClockDrift | ClockJump => by_number("clock", "clocks"),
            _ => "",
        },
    );
    let first = causes.next().unwrap_or_default();
    if causes.all(|cause| cause == first) { first } else { "" }
}
