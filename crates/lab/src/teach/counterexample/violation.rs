//! Finds the first violation of a guarantee, and describes it from the checker's evidence.
//!
//! The *witness* is the few client operations that the checker names as proof, and the *culprit* is the one among them
//! whose result is impossible. A *stall* is a period in which no request succeeds.

use netsplit_checker::{Call, Event};
use netsplit_on_demand::{on_demand, part};
use netsplit_sim::declare::{Aspect, Condition};
use netsplit_sim::time::Nanos;

use crate::catalog::ids::StringId;
use crate::check::assumptions::conditions_broken_since;
use crate::check::consistency::LINEARIZABLE;
use crate::check::excuses::is_excused_by;
use crate::check::grade::Grade;
use crate::check::liveness::find_stalls;
use crate::check::promises::{CheckResult, DEFAULT_STEP_BUDGET, check_one};
use crate::check::{byzantine, watched};
use crate::i18n::labels;
use crate::i18n::text::{self, lookup, translate};
use crate::present::narration::statement::{capitalize, violation_sentence};
use crate::run::checker::{Finding, FindingKind, WitnessOperation};
use crate::run::experiment::Experiment;
use crate::run::marks::{EventMark, Period};
use crate::run::monitors::lost_writes::report_of_loss;
use crate::run::monitors::lost_writes::{ACKED_WRITES_SURVIVE, DURABLE};
use crate::run::recording::records::ViolationRecord;
use crate::run::timeline::recovery::MIN_RECOVERY_TIME;
use crate::teach::counterexample::design::violated_objective;
use crate::teach::counterexample::draft::{
    Draft, Topic, join_list, join_sentences, lead_of, phrase, rough_duration, shard_of, to_sentence,
};
use crate::teach::counterexample::operations::{MAX_OPERATION_STEPS, Operation};
use crate::teach::counterexample::setting::describe_required_setting;
use crate::teach::runs_user_code;

/// A violation in words.
pub(crate) struct Violation {
    /// The end of the headline, such as "cause a stale read".
    pub effect: String,
    /// The violation, in one short sentence without a period.
    pub outcome: String,
    /// Why the violation is no bug: the system does not give the guarantee (with the setting that would give it), or an
    /// assumption was not met. Empty if it is a bug.
    pub why_allowed: String,
    /// The sentence that closes the violation's step: `why_allowed`, or else the guarantee's name if the headline lacks it.
    pub verdict: String,
    /// A more cautious `why_allowed` that recommends no setting, for callers that test settings with a replay.
    pub caveat: String,
    /// Whether the violation is that requests do not succeed.
    pub is_stall: bool,
    /// The aspect of the guarantee. That of an invariant is consistency.
    pub aspect: Aspect,
    pub step: Draft,
    /// The steps for the earlier operations that are needed to see the violation.
    pub operations: Vec<Draft>,
}

/// The part of a [`Violation`] that depends on the kind of evidence.
struct Account {
    /// The id of the message `counterexample-effect-ID`, which need not exist.
    kind: String,
    step: Draft,
    operations: Vec<Draft>,
}

/// Grades the guarantee or invariant `id` at the cursor. An invariant has a result only if it is violated.
pub(crate) fn grade(experiment: &Experiment, id: &str) -> Option<CheckResult> {
    let id = if id == ACKED_WRITES_SURVIVE { DURABLE } else { id };
    let result = check_one(experiment, id, DEFAULT_STEP_BUDGET);
    if id != DURABLE
        || result.as_ref().is_some_and(|result| result.number > 0 && result.grade != Grade::Undecided)
    {
        return result;
    }
    // The monitor can see a loss that the final state no longer shows.
    let records = &experiment.recorder.invariant_violations;
    let is_loss =
        |it: &ViolationRecord| it.violation.invariant == ACKED_WRITES_SURVIVE && it.time <= experiment.now();
    let loss =
        records.iter().position(is_loss).and_then(|index| experiment.checks().invariant_violation(index));
    let Some(loss) = loss else { return result };
    Some(CheckResult {
        grade: loss.grade,
        first: Some(EventMark { event: loss.event, time: loss.time }),
        sentence: to_sentence(&capitalize(&loss.sentence)),
        ..result.unwrap_or_default()
    })
}

/// The event number and time of each occurrence of a violation up to the cursor, if the online checker or an invariant
/// reports them one by one.
pub(crate) fn marks(experiment: &Experiment, result: &CheckResult) -> Vec<EventMark> {
    let records = || experiment.recorder.invariant_violations.iter();
    let mut marks = match records().find(|record| Some(record.mark()) == result.first) {
        // Each report of lost writes includes the earlier ones.
        Some(first) if first.violation.invariant == ACKED_WRITES_SURVIVE => Vec::new(),
        _ if runs_user_code(experiment) => Vec::new(),
        _ if result.id == LINEARIZABLE && !result.operations.is_empty() => experiment.checks().violations(),
        Some(first) if result.operations.is_empty() && violated_invariant(experiment, result).is_some() => {
            let alike = records().filter(|record| record.violation.invariant == first.violation.invariant);
            alike.map(ViolationRecord::mark).collect()
        }
        _ => Vec::new(),
    };
    marks.retain(|mark| mark.time <= experiment.now());
    marks
}

impl Violation {
    /// Returns `None` if the run does not violate the guarantee or invariant `id` up to the cursor.
    pub(crate) fn find(experiment: &Experiment, id: &str) -> Option<Self> {
        let id = if id == ACKED_WRITES_SURVIVE { DURABLE } else { id };
        let result =
            grade(experiment, id).filter(|result| !matches!(result.grade, Grade::Kept | Grade::Undecided))?;
        violated_objective(experiment, &result).or_else(|| Some(Self::describe(experiment, id, result)))
    }

    /// Like [`Self::find`], but for the occurrence at this event, which is one of the [`marks`].
    pub(crate) fn find_at(experiment: &Experiment, id: &str, mark: EventMark) -> Option<Self> {
        let mut result = grade(experiment, id)?;
        if !result.operations.is_empty() {
            let checks = experiment.checks();
            let finding = checks.finding(checks.violations().iter().position(|other| *other == mark)?)?;
            let records = experiment.instance().history().records();
            let invocation = |shown: &WitnessOperation| {
                records.iter().position(|record| {
                    record.time == shown.from
                        && matches!(record.entry, Event::Invoke(_))
                        && experiment.process_name(record.process) == shown.client
                })
            };
            result.operations = finding.operations.iter().map(invocation).collect::<Option<_>>()?;
        }
        result.first = Some(mark);
        Some(Self::describe(experiment, id, result))
    }

    fn describe(experiment: &Experiment, id: &str, result: CheckResult) -> Self {
        let Account { kind, mut step, operations } = account(experiment, &result);
        step.topic = Topic::Violation;

        let algorithm = experiment.instance().algorithm();
        let is_invariant = result.aspect().is_none();
        let statement = labels::promise_outcome(algorithm, id, true)
            .filter(|_| !is_invariant && labels::property(id).is_none());
        let name = [("name", statement.unwrap_or_else(|| result.title.clone()))];
        let property = [("property", phrase(if is_invariant { "invariant" } else { "guarantee" }, &name))];
        let effect_id = format!("counterexample-effect-{}", kind.replace('_', "-"));
        let outcome = lookup(&format!("{effect_id}.outcome"))
            .or_else(|| labels::promise_outcome(algorithm, id, false).filter(|_| !is_invariant));

        let effect = lookup(&effect_id);
        let why_allowed = match result.grade {
            Grade::NeverPromised => {
                let setting = describe_required_setting(experiment, id).unwrap_or_default();
                join_sentences(&[&phrase("never-promised", &name), &setting])
            }
            Grade::AssumptionBroken => describe_assumptions(experiment, &result, step.at),
            _ => String::new(),
        };
        // A headline without an effect of its own already names the guarantee.
        let is_unnamed = why_allowed.is_empty() && effect.is_some();
        let verdict = if is_unnamed { phrase("broken", &property) } else { why_allowed.clone() };
        let is_stall = result.aspect() == Some(Aspect::Liveness);
        let caveat = match result.grade {
            Grade::NeverPromised => translate("explain-allowed", &[]),
            Grade::AssumptionBroken => {
                let unmet = unmet_assumptions(experiment, &result, step.at);
                let args = [("count", unmet.len().to_string()), ("assumptions", join_list(&unmet))];
                match (unmet.is_empty(), is_stall) {
                    (true, _) => String::new(),
                    (_, true) => translate("explain-assumes", &args),
                    (_, false) => why_allowed.clone(),
                }
            }
            _ => String::new(),
        };
        if step.label.is_empty() {
            step.label = phrase(if is_invariant { "invariant.label" } else { "guarantee.label" }, &[]);
        }
        Self {
            effect: effect.unwrap_or_else(|| phrase("effect", &property)),
            outcome: outcome.unwrap_or_else(|| capitalize(&phrase("effect.outcome", &property))),
            why_allowed,
            verdict,
            caveat,
            is_stall,
            aspect: result.aspect().unwrap_or(Aspect::Consistency),
            step,
            operations,
        }
    }
}

/// Names the assumptions that were not met by `time`.
fn unmet_assumptions(experiment: &Experiment, result: &CheckResult, time: Nanos) -> Vec<String> {
    if let Some((_, name)) = byzantine::unmet_by(experiment, time).or(watched::unmet_by(experiment, time)) {
        return vec![phrase("quoted", &[("text", name)])];
    }
    if watched::explains_itself(experiment, &result.id) {
        return Vec::new();
    }
    let is_liveness = result.aspect() == Some(Aspect::Liveness);
    let is_unmet = |condition: Condition| match is_liveness {
        true => is_excused_by(experiment, condition, time),
        false => conditions_broken_since(experiment, &[condition]).is_some_and(|since| since <= time),
    };
    let unmet = result.conditions_in_order().filter(|condition| is_unmet(*condition));
    unmet.map(|condition| phrase("quoted", &[("text", text::condition_name(condition))])).collect()
}

fn describe_assumptions(experiment: &Experiment, result: &CheckResult, time: u64) -> String {
    let unmet = unmet_assumptions(experiment, result, time);
    let is_liveness = result.aspect() == Some(Aspect::Liveness);
    if unmet.is_empty() {
        // A stall can also be excused by the settings, by overload, or by a wait for an operator.
        return translate("verdict-assumption-broken", &[]);
    }
    // Any fault that could break an assumption excuses a stall, whether or not it did.
    let id = if is_liveness { "assumption-doubtful" } else { "assumption-broken" };
    phrase(id, &[("count", unmet.len().to_string()), ("assumptions", join_list(&unmet))])
}

fn account(experiment: &Experiment, result: &CheckResult) -> Account {
    let witness: Vec<Operation> =
        result.operations.iter().filter_map(|invoke| Operation::new(experiment, *invoke)).collect();
    let account = match (result.id.as_str(), witness.first()) {
        (_, None) => {
            violated_invariant(experiment, result).or_else(|| stall_without_history(experiment, result))
        }
        (id, _) if runs_user_code(experiment) && id != LINEARIZABLE => {
            Some(workload_failure(experiment, result))
        }
        (_, Some(first)) if result.aspect() == Some(Aspect::Liveness) => stall(experiment, first),
        (DURABLE | "read_lasts" | "lost_updates", Some(first)) if first.call.key().is_some() => {
            Some(loss(experiment, result, first))
        }
        // This check names only the read. The witness for linearizability also has the write that it missed.
        ("fresh_reads", _) => check_one(experiment, LINEARIZABLE, DEFAULT_STEP_BUDGET)
            .filter(|stronger| !stronger.operations.is_empty())
            .map(|stronger| account(experiment, &stronger))
            .filter(|account| account.kind == FindingKind::StaleRead.id())
            .or_else(|| contradiction(experiment, result, &witness)),
        _ => contradiction(experiment, result, &witness),
    };
    account.unwrap_or_else(|| {
        // The check has no witness, so its own summary has to do.
        let at = result.first.map_or(experiment.now(), |EventMark { time, .. }| time);
        let step = Draft::new(at, Topic::Violation, result.sentence.clone(), String::new(), Vec::new());
        Account { kind: result.id.clone(), step, operations: Vec::new() }
    })
}

/// Describes a stall of requests that carry no data. They are not in the history, so the stall has no witness.
fn stall_without_history(experiment: &Experiment, result: &CheckResult) -> Option<Account> {
    let is_stall =
        result.aspect() == Some(Aspect::Liveness) && experiment.instance().history().records().is_empty();
    let EventMark { time: from, .. } = result.first?;
    if !is_stall || from + MIN_RECOVERY_TIME > experiment.now() {
        return None;
    }
    let to = from + MIN_RECOVERY_TIME;
    let step = Draft::new(to, Topic::Violation, result.sentence.clone(), String::new(), Vec::new());
    let step = Draft { period: Period { from, to }, ..step };
    Some(Account { kind: result.id.clone(), step, operations: Vec::new() })
}

/// The account of a failure of the user's code, whose check has described it already.
fn workload_failure(experiment: &Experiment, result: &CheckResult) -> Account {
    let to_draft = |invoke: &usize| {
        let operation =
            on_demand!(part::MAELSTROM, crate::check::code::explain::describe_step(experiment, *invoke))?;
        let at = operation.to.unwrap_or(operation.from);
        let mut draft =
            Draft::new(at, Topic::Operation, operation.sentence, operation.label, vec![operation.client]);
        draft.period.from = operation.from;
        Some(Draft { invoke: Some(*invoke), ..draft })
    };
    let at = result.first.map_or(experiment.now(), |EventMark { time, .. }| time);
    Account {
        kind: result.id.clone(),
        step: Draft::new(at, Topic::Violation, result.sentence.clone(), String::new(), Vec::new()),
        operations: result.operations.iter().filter_map(to_draft).collect(),
    }
}

fn violated_invariant(experiment: &Experiment, result: &CheckResult) -> Option<Account> {
    let declarations = experiment.instance().algorithm().invariants;
    let is_match = |record: &&ViolationRecord| {
        let id = record.violation.invariant;
        let mut equivalents =
            declarations.iter().filter(|declared| declared.is_whole_promise && declared.promise == result.id);
        (id == result.id || equivalents.any(|declared| declared.id == id))
            && Some(record.mark()) == result.first
    };
    let record = experiment.recorder.invariant_violations.iter().find(is_match)?;
    let nodes: Vec<String> = record.violation.nodes.iter().map(|node| experiment.node_name(node.0)).collect();
    let message = &record.violation.text;
    let mut step = Draft::new(
        record.time,
        Topic::Violation,
        to_sentence(&violation_sentence(experiment, &record.violation)),
        String::new(),
        nodes,
    );
    step.shard = shard_of(message).map(str::to_owned);
    Some(Account { kind: result.id.clone(), step, operations: Vec::new() })
}

/// Describes the stall in which `first` is the first request.
fn stall(experiment: &Experiment, first: &Operation) -> Option<Account> {
    let (stalls, _) = find_stalls(experiment);
    // Other clients may get a few more replies after that request.
    let periods = || stalls.iter().map(|stall| stall.period);
    let near = periods().filter(|it| it.to > first.from && it.from < first.from + MIN_RECOVERY_TIME / 2);
    let period = near.max_by_key(|it| it.length()).or_else(|| periods().rfind(|it| it.from <= first.from))?;
    let args = [("time", rough_duration(period.length()))];
    // A stall ends with a success, which the stage should not show yet.
    let at = period.to.saturating_sub(1);
    let subjects = vec![first.client.clone()];
    let step =
        Draft::new(at, Topic::Violation, phrase("stall", &args), phrase("stall.label", &args), subjects);
    let sentence = phrase("stall-begins", &first.args());
    let mut begins = Draft::new(
        first.from,
        Topic::Evidence,
        sentence,
        phrase("stall-begins.label", &[]),
        step.subjects.clone(),
    );
    begins.invoke = Some(first.invoke);
    Some(Account { kind: "stall".to_owned(), step: Draft { period, ..step }, operations: vec![begins] })
}

/// Describes the loss of the value that `operation` wrote or read.
fn loss(experiment: &Experiment, result: &CheckResult, operation: &Operation) -> Account {
    let mut args = operation.args();
    let report = operation
        .call
        .key()
        .zip(operation.value())
        .and_then(|(key, value)| report_of_loss(experiment, key, value));
    // The monitor reports a loss only once no replica has the value. Otherwise, the samples or the final state show it.
    let recorder = &experiment.recorder;
    let interval = experiment.recorder.sample_interval;
    let mut sample_times =
        (operation.end() / interval + 1..=experiment.now() / interval).map(|index| index * interval);
    let sampled = sample_times.find(|time| result.id == DURABLE && recorder.lost_writes_at(*time) > 0);
    let at = report.map(|record| record.time).or(sampled).unwrap_or(experiment.now());
    let earlier = operation.to_draft(experiment, 0, at);
    let id = format!("lost-{}", result.id.replace('_', "-"));
    args.push(("count", result.number.to_string()));
    let mut step =
        Draft::new(at, Topic::Violation, phrase(&id, &args), phrase("label-lost", &args), Vec::new());
    if result.number > 1 {
        step.detail = phrase(&format!("{id}.total"), &args);
    }
    // The callout points at the client, because the node that the monitor suspects is only a guess.
    step.subjects.clone_from(&earlier.subjects);
    step.subjects.extend(
        report.iter().flat_map(|record| &record.violation.nodes).map(|node| experiment.node_name(node.0)),
    );
    Account { kind: result.id.clone(), step, operations: vec![earlier] }
}

/// Describes operations whose results contradict each other. The last one to end is the violation.
fn contradiction(experiment: &Experiment, result: &CheckResult, witness: &[Operation]) -> Option<Account> {
    let last_event = |operation: &Operation| operation.response.map(|response| response.event);
    let reported = result.first.map(|EventMark { event, .. }| event);
    let culprit_index = (0..witness.len()).max_by_key(|index| {
        let event = last_event(&witness[*index]);
        (event == reported && result.id == LINEARIZABLE, event)
    })?;
    let culprit = &witness[culprit_index];
    let at = culprit.end();
    let to_draft = |index: usize| witness[index].to_draft(experiment, index + 1, at);
    let others: Vec<usize> =
        (0..witness.len()).filter(|index| *index != culprit_index && witness[*index].from <= at).collect();
    let operations = others[others.len().saturating_sub(MAX_OPERATION_STEPS - 1)..]
        .iter()
        .map(|index| to_draft(*index))
        .collect();

    let finding = online_finding(experiment, result, culprit);
    let mut args = culprit.args();
    let mut step = to_draft(culprit_index);
    step.at = at;
    step.period.to = at;
    let own_reason = result.id.replace('_', "-");
    let (kind, reason) = match (finding.as_ref().map(Finding::kind), newer_operation(witness, culprit)) {
        (Some(FindingKind::StaleRead), Some(newer)) => {
            step.label = phrase("label-stale", &args);
            args.push(("other", newer.client.clone()));
            args.push(("newer", newer.assignment()));
            let reason = match newer.call {
                Call::Read { .. } => "after-read",
                _ if may_be_overwritten(witness, newer, culprit) => "linearizable",
                _ if newer.value().is_none() => "after-delete",
                _ => "after-write",
            };
            (FindingKind::StaleRead.id(), reason)
        }
        (Some(FindingKind::UnwrittenValue), _) => (FindingKind::UnwrittenValue.id(), "unwritten"),
        (Some(FindingKind::TwoHolders), _) => {
            let holder =
                witness.iter().rfind(|other| other.client != culprit.client && other.response.is_some());
            args.extend(holder.map(|holder| ("other", holder.client.clone())));
            (result.id.as_str(), if holder.is_some() { "two-holders" } else { "linearizable" })
        }
        _ if culprit.is_transaction() => (result.id.as_str(), "transaction"),
        _ => (result.id.as_str(), own_reason.as_str()),
    };
    if text::has_message(&format!("counterexample-reason-{reason}")) {
        args.extend([("what", lead_of(&step.sentence).to_owned()), ("sentence", step.sentence.clone())]);
        step.sentence = phrase(&format!("reason-{reason}"), &args);
    }
    if let Some(finding) = finding.filter(|finding| finding.kind() == FindingKind::Anomaly) {
        let links = finding.links.iter().map(|link| link.sentence.as_str());
        step.detail = join_sentences(&links.chain([finding.reason.as_str()]).collect::<Vec<_>>());
    }
    Some(Account { kind: kind.to_owned(), step, operations })
}

/// The online checker's finding about `culprit`, if that checker is the one that decides `result`.
fn online_finding(experiment: &Experiment, result: &CheckResult, culprit: &Operation) -> Option<Finding> {
    let objects = experiment.instance().algorithm().operations;
    if result.id != LINEARIZABLE && !objects.iter().any(|object| object.promise == result.id) {
        return None;
    }
    let event = culprit.response?.event;
    let checks = experiment.checks();
    checks.finding(checks.violations().iter().position(|mark| mark.event == event)?)
}

/// Whether the value that `read` returned could be newer than `write`. That write alone then does not make the read stale.
fn may_be_overwritten(witness: &[Operation], write: &Operation, read: &Operation) -> bool {
    let mut same_value = witness.iter().filter(|other| other.value() == read.value());
    read.value().is_some()
        && same_value.clone().any(|other| matches!(other.call, Call::Write { .. }))
        && !same_value.any(|other| other.response.is_some_and(|response| response.time <= write.from))
}

/// The latest operation that ended before `read` began, and that wrote, deleted or read another value.
fn newer_operation<'a>(witness: &'a [Operation], read: &Operation) -> Option<&'a Operation> {
    let conflicts = |other: &&Operation| {
        let has_ended = other.response.is_some_and(|response| response.time <= read.from);
        // A read of the initial state says nothing about newer values.
        let is_informative =
            !other.is_failed_cas() && (other.value().is_some() || matches!(other.call, Call::Write { .. }));
        has_ended && is_informative && other.value() != read.value()
    };
    witness.iter().filter(conflicts).max_by_key(|other| other.end())
}
