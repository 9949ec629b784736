//! Collects the failures of the user's code, and grades its promises with them.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_checker::Event;
use netsplit_protocols::systems::maelstrom::Testbed;
use netsplit_protocols::systems::maelstrom::workload::{AVAILABLE, Config, Workload};
use netsplit_sim::declare::{Condition, Promise};

use super::explain::{explain, join_names, node_names, title};
use super::{Failure, statistics, strictness};
use crate::check::assumptions::{fault_breaks, is_broken_at};
use crate::check::consistency::Consistency;
use crate::check::explain::registers::{KeyHistory, register_finding};
use crate::check::grade::Grade;
use crate::check::grader::grader;
use crate::check::invariants::InvariantViolation;
use crate::check::promises::{CheckResult, Evidence, grade_evidence};
use crate::i18n::labels;
use crate::i18n::numbers::{format_count, format_time};
use crate::i18n::text::translate;
use crate::run::checker::ViolationMark;
use crate::run::checker::code::violation::Kind;
use crate::run::checker::code::{CodeChecker, CountAtEvent, Pace, checked, unready_server};
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::timeline::faults::fault_in_words;

/// The most search steps for the linearizability of all keys together.
const LINEARIZABILITY_STEPS: u64 = 100_000_000;
/// A fault may reach this many percent into the recovery time, as one that heals when the workload stops does.
const RECOVERY_GRACE_PERCENT: u64 = 10;

struct GradedFailure {
    kind: Kind,
    failure: Failure,
    /// Why a correct program could have failed in the same way.
    excuse: Option<String>,
    /// The history indices of the witness's invocations.
    invocations: Vec<usize>,
}

/// The failures up to the cursor, earliest first.
pub(super) struct Judgment {
    pub checker: Rc<CodeChecker>,
    failures: Vec<GradedFailure>,
    is_search_unfinished: bool,
}

/// Says why a failure at `time` is not the program's fault, if it is not.
fn excuse(experiment: &Experiment, workload: Workload, kind: Kind, time: u64) -> Option<String> {
    let promises = experiment.instance().promises();
    let promise = promises.iter().find(|promise| promise.id == kind.promise(workload))?;
    if is_broken_at(experiment, promise.assuming, time) {
        return Some(translate("code-undecided.disk", &[]));
    }
    if !kind.needs_recovery() {
        return None;
    }
    // A fault that is still active after the workload has stopped leaves the program too little time to converge.
    let stop = experiment.scenario.workload.stop?.0;
    let grace = Config::of(experiment.instance().settings()).recovery_time / 100 * RECOVERY_GRACE_PERCENT;
    let fault = experiment.faults().into_iter().find(|fault| {
        fault.from <= time
            && fault.to > stop + grace
            && fault_breaks(experiment, fault, &[Condition::AllReachable])
    })?;
    Some(translate(
        "code-undecided.fault",
        &[("fault", fault_in_words(experiment, &fault)), ("time", format_time(stop))],
    ))
}

fn grade(is_excused: bool) -> Grade {
    if is_excused { Grade::AssumptionBroken } else { Grade::Broken }
}

impl Judgment {
    pub(super) fn new(experiment: &Experiment, pace: Pace) -> Option<Self> {
        let checker = checked(experiment, pace)?;
        let mut judgment = Self { checker, failures: Vec::new(), is_search_unfinished: false };
        judgment.add_failed_nodes(experiment);
        judgment.add_unready_node(experiment);
        judgment.add_violations(experiment);
        if judgment.checker.workload == Workload::LinKv {
            judgment.add_linearizability(experiment, pace);
        }
        judgment.failures.sort_by_key(|graded| (graded.failure.time, graded.failure.event));
        Some(judgment)
    }

    /// Adds a failure at `(event, time)`, and returns it so that the caller can fill in the details.
    fn add(
        &mut self,
        experiment: &Experiment,
        kind: Kind,
        (event, time): (u64, u64),
        sentence: String,
    ) -> &mut GradedFailure {
        let workload = self.checker.workload;
        let id = kind.id();
        let promise = kind.promise(workload);
        let title = title(kind);
        let failure = Failure {
            id,
            promise,
            title,
            sentence,
            maelstrom_note: None,
            time,
            event,
            count: 1,
            nodes: Vec::new(),
            violation: None,
        };
        let excuse = excuse(experiment, workload, kind, time);
        self.failures.push_mut(GradedFailure { kind, failure, excuse, invocations: Vec::new() })
    }

    fn add_failed_nodes(&mut self, experiment: &Experiment) {
        for kind in Kind::OF_NODES {
            let records = experiment.recorder.invariant_violations.iter();
            let mut records = records.filter(|record| {
                record.violation.invariant == kind.id() && record.event <= experiment.events()
            });
            let Some(first) = records.next() else { continue };
            let InvariantViolation { event, time, nodes, sentence, .. } =
                InvariantViolation::new(experiment, first);
            let failure = &mut self.add(experiment, kind, (event, time), sentence).failure;
            failure.nodes = nodes;
            failure.count += records.count() as u64;
        }
    }

    /// Reports a node that never finished starting, if the checker has no request to it to show as a witness.
    fn add_unready_node(&mut self, experiment: &Experiment) -> Option<()> {
        if self.checker.found.iter().any(|found| found.first.kind == Kind::NoInit) {
            return None;
        }
        let (node, case) = unready_server(experiment)?;
        let name = experiment.node_name(node);
        let sentence = translate(&format!("code-failure-no-init.{case}"), &[("node", name.clone())]);
        let end = (experiment.events(), experiment.now());
        self.add(experiment, Kind::NoInit, end, sentence).failure.nodes = vec![name];
        Some(())
    }

    fn add_violations(&mut self, experiment: &Experiment) {
        let checker = self.checker.clone();
        let marks = experiment.instance().checker().violations();
        for (index, found) in
            checker.found.iter().enumerate().filter(|(_, found)| found.moment.is_reached(experiment))
        {
            let finding = explain(experiment, &checker, found);
            let graded =
                self.add(experiment, found.first.kind, (finding.event, finding.time), finding.sentence);
            let counts = found.counts.iter().filter(|event| event.event <= experiment.events());
            graded.failure.count = counts.map(|CountAtEvent { count, .. }| count).sum();
            graded.failure.maelstrom_note = strictness::of_violation(&checker, &found.first);
            graded.failure.nodes = node_names(experiment, &checker, &found.first);
            graded.failure.violation = marks.iter().position(|mark| mark.object_index == Some(index));
            graded.invocations =
                found.first.witness.iter().map(|index| checker.operations[*index].start.record).collect();
        }
    }

    fn add_linearizability(&mut self, experiment: &Experiment, pace: Pace) -> Option<()> {
        let history = experiment.instance().history();
        let online = experiment.instance().checker();
        // During playback, the frontend runs the online checker in slices.
        let mut registers = Cow::Borrowed(online.registers());
        if pace == Pace::Exact || experiment.finished() {
            self.is_search_unfinished = !registers.to_mut().feed(history, LINEARIZABILITY_STEPS);
        }
        let summary = registers.as_of(experiment.events());
        self.is_search_unfinished |= summary.undecided > 0;
        let first = summary.first?;
        let finding =
            experiment.caches.finding(first.record, || register_finding(experiment, &registers, &first));
        let Event::Complete { invoke, .. } = history.records()[first.record].entry else { return None };
        let operation = &self.checker.operations[self.checker.operation_at(invoke)?];
        let server = operation.server;
        let maelstrom_note = strictness::of_register_operation(operation);

        let graded = self.add(experiment, Kind::NotLinearizable, (first.event, first.time), finding.sentence);
        graded.failure.maelstrom_note = maelstrom_note;
        graded.failure.count = summary.violations as u64;
        graded.failure.nodes = vec![experiment.node_name(server)];
        graded.failure.violation = online.violations().iter().position(|mark| mark.record == first.record);
        graded.invocations = vec![invoke];
        if pace == Pace::Exact {
            let witness = KeyHistory::new(history.records(), &registers, &first)?.witness()?;
            graded.invocations = witness.ops.list().iter().map(|op| op.begin as usize).collect();
        }
        Some(())
    }

    pub(super) fn unexcused(&self) -> impl Iterator<Item = &Failure> {
        self.failures.iter().filter(|graded| graded.excuse.is_none()).map(|graded| &graded.failure)
    }

    /// Says why the absence of failures does not make the run valid, if it does not.
    pub(super) fn why_undecided(&self, experiment: &Experiment) -> Option<String> {
        let reason = |name: &str, detail: String| {
            Some(translate(&format!("code-undecided.{name}"), &[("detail", detail)]))
        };
        let testbed = Testbed::of(experiment.simulation.as_ref())?;
        let clients = || testbed.members().iter().filter_map(|member| member.client());
        let answered = || self.checker.operations.iter().filter(|operation| operation.reply().is_some());
        if !experiment.finished() {
            return Some(translate("code-undecided", &[]));
        } else if let Some(limit) = experiment.limit() {
            return reason("limit", limit.to_owned());
        } else if let Some(excuse) = self.failures.iter().find_map(|graded| graded.excuse.clone()) {
            return Some(excuse);
        } else if clients().any(|client| client.is_out_of_memory()) {
            return reason("memory", String::new());
        } else if self.is_search_unfinished {
            return Some(translate("judged-undecided-budget", &[]));
        } else if answered().all(|operation| operation.is_final) {
            return reason("idle", String::new());
        } else if !self.checker.workload.has_final_reads() {
            return None;
        } else if let Some(time) =
            clients().map(|client| client.final_reads_at()).find(|time| *time > experiment.now())
        {
            return reason("early", format_time(time));
        }
        let mut unread: BTreeSet<u32> = clients().map(|client| client.server().0).collect();
        for read in answered().filter(|operation| operation.is_final) {
            unread.remove(&read.server);
        }
        let names: Vec<String> = unread.iter().map(|server| experiment.node_name(*server)).collect();
        if names.is_empty() { None } else { reason("unread", join_names(&names)) }
    }

    /// The evidence about one promise. It describes the first failure without an excuse, or else the first with one.
    fn evidence(&self, experiment: &Experiment, promise: &str) -> Evidence {
        let failures = || self.failures.iter().filter(|graded| graded.failure.promise == promise);
        if let Some(GradedFailure { failure, excuse, invocations, .. }) =
            failures().min_by_key(|graded| graded.excuse.is_some())
        {
            return Evidence {
                count: failures().map(|graded| graded.failure.count).sum(),
                excused: excuse.is_some(),
                sentence: with_excuse(&failure.sentence, excuse.as_deref()),
                first: Some(EventMark { event: failure.event, time: failure.time }),
                operations: invocations.clone(),
                ..Evidence::default()
            };
        }
        let workload = self.checker.workload;
        let can_be_undecided = if promise == workload.main_promise() {
            experiment.finished() || workload.has_final_reads()
        } else {
            promise == AVAILABLE && experiment.now() < experiment.duration()
        };
        let reason = if can_be_undecided { self.why_undecided(experiment) } else { None };
        let kept = || {
            translate(
                "judged-kept",
                &[("count", statistics::count(experiment, &self.checker).ok.to_string())],
            )
        };
        Evidence { undecided: reason.is_some(), sentence: reason.unwrap_or_else(kept), ..Evidence::default() }
    }
}

fn with_excuse(sentence: &str, excuse: Option<&str>) -> String {
    excuse.map_or_else(|| sentence.to_owned(), |excuse| format!("{sentence} {excuse}"))
}

/// One result for each promise.
pub(crate) fn check_results(experiment: &Experiment) -> Vec<CheckResult> {
    let Some(judgment) = Judgment::new(experiment, Pace::Exact) else { return Vec::new() };
    let check = |promise: &Promise| {
        let evidence = judgment.evidence(experiment, promise.id);
        grade_evidence(experiment, promise.id, promise.aspect, Some(promise), evidence)
    };
    experiment.instance().promises().iter().map(check).collect()
}

/// The verdict on what the clients have seen. Frontends show failed nodes as invariant violations.
pub(crate) fn consistency(experiment: &Experiment) -> Option<Consistency> {
    let judgment = Judgment::new(experiment, Pace::Live)?;
    let counts = statistics::count(experiment, &judgment.checker);
    let invariants = &experiment.recorder.invariant_violations;
    let is_invariant = |kind: Kind| invariants.iter().any(|record| record.violation.invariant == kind.id());
    let failures = || judgment.failures.iter().filter(|graded| !is_invariant(graded.kind));
    // "Show why" opens the latest violation, so the text describes that one.
    let latest = failures().next_back();
    let (grade, title, sentence) = if let Some(GradedFailure { failure, excuse, .. }) = latest {
        let grade = grade(failures().all(|graded| graded.excuse.is_some()));
        let online = experiment.instance().checker();
        let mark = online.violations().iter().rfind(|mark| mark.event <= experiment.events());
        match mark
            .filter(|mark| mark.object_index.is_none())
            .map(|mark| grader(experiment).finding(experiment, mark))
        {
            Some(on_register) => (grade, on_register.title, on_register.sentence),
            None => (grade, failure.title.clone(), with_excuse(&failure.sentence, excuse.as_deref())),
        }
    } else if experiment.finished()
        && let Some(reason) = judgment.why_undecided(experiment)
    {
        (Grade::Undecided, translate("verdict-undecided", &[]), reason)
    } else {
        let args = [("count", format_count(counts.ok)), ("unknown", format_count(counts.unknown))];
        let title_id = if experiment.finished() { "verdict-kept" } else { "code-kept-so-far" };
        (Grade::Kept, translate(title_id, &[]), translate("verdict-checked", &args))
    };
    let promise_id = latest.map_or(judgment.checker.workload.main_promise(), |graded| graded.failure.promise);
    let promise = experiment.instance().promises().into_iter().find(|promise| promise.id == promise_id)?;
    // The timeline marks every violation of linearizability, but only the first of any other kind.
    let mark_count = |graded: &GradedFailure| match graded.kind {
        Kind::NotLinearizable => graded.failure.count as usize,
        _ => 1,
    };
    Some(Consistency {
        grade,
        promised: true,
        operations: counts.ok,
        unknown: counts.unknown,
        violations: failures().map(mark_count).sum(),
        title,
        sentence,
        promise: labels::promise(experiment.instance().algorithm(), &promise),
    })
}

/// The grade of each of the online checker's violations.
pub(crate) fn violation_grades(experiment: &Experiment) -> Vec<Grade> {
    let Some(checker) = checked(experiment, Pace::Live) else { return Vec::new() };
    let marks = experiment.instance().checker().violations();
    let grade_at = |kind, time| grade(excuse(experiment, checker.workload, kind, time).is_some());
    // Registers can have thousands of violations, and the first decides the grade.
    let mut register_grade = None;
    let grade_mark = |mark: &ViolationMark| match mark.object_index.and_then(|index| checker.found.get(index))
    {
        Some(found) => grade_at(found.first.kind, mark.time),
        None => *register_grade.get_or_insert_with(|| grade_at(Kind::NotLinearizable, mark.time)),
    };
    marks.iter().map(grade_mark).collect()
}
