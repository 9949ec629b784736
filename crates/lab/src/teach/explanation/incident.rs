//! An *incident* is a run from the start of some faults on, beside the same run without them.
//!
//! Its *chain* has the waits and decisions that only the first run has. "What happened" reads it forward from the fault,
//! and "Show why" and counterexamples read it backward from a harm.
//!
//! The run without the faults is the *baseline*. An [`Episode`] is one wait or decision, and it is *routine* if the baseline
//! has it too.

use netsplit_protocols::parts::narration::{Decision, ReasonKind};
use netsplit_scenario::Scenario;
use netsplit_sim::declare::Aspect;
use netsplit_sim::small;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use super::fixes::owner;
use super::observed::{Episode, Observed, Window};
use crate::present::narration::common::is_fallback;
use crate::present::narration::reasons::{RunReason, current_reasons, explains, risk_behind};
use crate::present::narration::statement::render_reason;
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::timeline::entry::Origin;
use crate::run::trace::total_events;
use crate::run::twins::{forget_missing_twins, has_twins};
use crate::teach::counterexample::draft::{Draft, Topic, lead_of, phrase, shard_of, to_sentence};

/// A replay is abandoned after this many times the events of the run, plus [`EXTRA_EVENTS`].
const MAX_EVENT_RATIO: u64 = 10;
const EXTRA_EVENTS: u64 = 2_000_000;
/// A decision is routine if the run without the fault makes it this often, and at least half as often.
const MIN_ROUTINE_COUNT: usize = 2;
/// A decision is not part of the chain if nothing has happened for this long, and for an eighth of the period.
const MIN_FINAL_PAUSE: Nanos = 30 * SECOND;
/// A wait gets no step if another is this many times as long.
const BRIEF_WAIT_RATIO: u64 = 10;

/// The number of events after which a replay of this run is abandoned.
pub(super) fn event_limit(run: &Experiment) -> u64 {
    total_events(run, run.simulation.as_ref()) * MAX_EVENT_RATIO + EXTRA_EVENTS
}

/// The run's scenario with only the faults and actions that `keeps` accepts, and without the sections that could refer to
/// the others.
pub(super) fn scenario_with(run: &Experiment, keeps: &dyn Fn(Origin) -> bool) -> Scenario {
    let document = run.document().clone();
    let mut scenario = Scenario { branches: Vec::new(), compare: None, ..document.without_story() };
    let mut faults = (0..).map(Origin::Fault);
    let mut actions = (0..).map(Origin::Action);
    scenario.faults.retain(|_| faults.next().is_some_and(keeps));
    scenario.actions.retain(|_| actions.next().is_some_and(keeps));
    forget_missing_twins(&mut scenario);
    scenario
}

pub(crate) struct Incident {
    pub observed: Observed,
    /// `None` if there is no fault to leave out, or if the run cannot do without it.
    pub baseline: Option<Observed>,
}

impl Incident {
    /// Observes `run` during `period`, with and without `causes`. `run` must have reached the end of the period. The
    /// incident keeps the waits as they are at `mark`.
    pub(crate) fn observe(
        run: &Experiment,
        causes: &[Origin],
        period: Period,
        mark: Option<u64>,
    ) -> Option<Self> {
        let window = Window {
            from: period.from,
            until: period.to.max(period.from),
            changes: run
                .faults()
                .iter()
                .flat_map(|fault| [fault.from, fault.to])
                .filter(|at| *at >= period.from)
                .collect(),
            mark,
            event_limit: event_limit(run),
        };
        let observed = Observed::run(&scenario_with(run, &|_| true), &window)?;
        let can_compare = !causes.is_empty() && run.document().system.recording.is_none();
        let without = can_compare.then(|| scenario_with(run, &|origin| !causes.contains(&origin)));
        Some(Self {
            baseline: without.and_then(|scenario| Observed::run(&scenario, &observed.window)),
            observed,
        })
    }

    /// The waits and decisions that the faults have caused, in the order in which they began.
    pub(super) fn chain(&self) -> Vec<&Episode> {
        let window = &self.observed.window;
        let max_pause = MIN_FINAL_PAUSE.max((window.until - window.from) / 8);
        let mut chain: Vec<&Episode> =
            self.observed.episodes.iter().filter(|it| !self.is_routine(it)).collect();
        // Any fault changes the random draws after it, so a decision after a long calm may be chance.
        let mut active_until = window.from;
        chain.retain(|it| {
            let last_change =
                window.changes.iter().copied().filter(|time| *time <= it.from).max().unwrap_or(0);
            let is_connected = !it.is_decision()
                || self.baseline.is_none()
                || it.from <= active_until.max(last_change) + max_pause;
            if is_connected {
                active_until = active_until.max(it.to);
            }
            is_connected
        });
        chain
    }

    /// Whether the run without the faults has this wait or decision too, so that the faults have not caused it.
    fn is_routine(&self, episode: &Episode) -> bool {
        let Some(baseline) = &self.baseline else { return false };
        let alike = |run: &'_ Observed| run.episodes.iter().filter(|it| it.is_like(&episode.first)).count();
        let is_shared = |other: &Episode| {
            other.is_like(&episode.first) && other.from <= episode.from && other.to >= episode.to
        };
        // A wait that the other run has for most of the time is routine, even if their samples differ a little.
        let overlaps = |other: &Episode| {
            other.is_like(&episode.first)
                && 2 * overlap(other, episode.from, episode.to) > episode.to - episode.from
        };
        baseline.episodes.iter().any(|other| is_shared(other) || overlaps(other))
            || (alike(baseline) >= MIN_ROUTINE_COUNT && 2 * alike(baseline) >= alike(&self.observed))
    }

    pub(super) fn standing_rule(&self) -> Option<RunReason> {
        super::standing_rule(&self.observed.run)
    }

    /// Returns the one of `episodes` that is still open and that its system considers the most important of this kind.
    pub(super) fn open_wait<'a>(&self, kind: ReasonKind, episodes: &[&'a Episode]) -> Option<&'a Episode> {
        let open =
            || episodes.iter().copied().filter(|it| it.kind() == kind && it.to == self.observed.window.until);
        current_reasons(&self.observed.run).iter().find_map(|reason| open().find(|it| it.is_like(reason)))
    }

    /// The time at which a wait began. A brief interruption, or a change of its nodes, does not start it over.
    pub(super) fn start_of(&self, wait: &Episode) -> Nanos {
        let Observed { window, episodes, .. } = &self.observed;
        let max_pause = (window.until - window.from) / 50;
        let earlier =
            episodes.iter().rev().filter(|it| it.from < wait.from && it.first.id() == wait.first.id());
        earlier.fold(wait.from, |start, it| if it.to + max_pause >= start { it.from } else { start })
    }

    /// The wait of this kind that covers most of the period.
    fn longest_wait(&self, kind: ReasonKind, Period { from, to }: Period) -> Option<&Episode> {
        // An earlier fault may have left the system in the state that matters, so routine waits count too.
        let all =
            self.observed.episodes.iter().filter(|it| it.kind() == kind && it.from <= to && it.to >= from);
        all.rev().max_by_key(|it| (!is_fallback(it.first.id()), !self.is_routine(it), overlap(it, from, to)))
    }

    /// Returns the reason that decides a harm. `violated` has the id and the aspect of a guarantee about data, and is `None`
    /// if requests fail.
    pub(crate) fn deciding_reason(
        &self,
        harm: &Draft,
        violated: Option<(&str, Aspect)>,
    ) -> Option<RunReason> {
        let period = Period { from: harm.period.from.min(harm.at), to: harm.at };
        let wait =
            |kind| self.longest_wait(kind, period).map(|it| it.marked.as_ref().unwrap_or(&it.first).clone());
        let decision = |wanted: &[Decision]| {
            let is_wanted = |it: &&Episode| {
                it.from <= harm.at && wanted.iter().any(|kind| it.kind() == ReasonKind::Decision(*kind))
            };
            self.chain().into_iter().rfind(is_wanted).map(|it| it.first.clone())
        };
        let reason = match violated {
            // The system's rules do not bind a Byzantine server.
            Some(_) if has_twins(&self.observed.run) => wait(ReasonKind::Degrading),
            Some((id, aspect)) => {
                self.rule_behind(id, aspect, harm.at).or_else(|| decision(&[Decision::Discard]))
            }
            None => wait(ReasonKind::Blocking).filter(|it| !is_fallback(it.id())),
        };
        let reason = reason.or_else(|| wait(ReasonKind::Degrading));
        if violated.is_some() {
            return reason.or_else(|| self.standing_rule());
        }
        // Refusing and waiting can explain failed requests, but not wrong data.
        reason
            .or_else(|| decision(&[Decision::Refuse, Decision::Discard]))
            .or_else(|| wait(ReasonKind::Blocking))
            .or_else(|| self.standing_rule())
    }

    /// The latest wait or decision up to `time` that explains violations of `id`, or else the risk behind them.
    pub(super) fn rule_behind(&self, id: &str, aspect: Aspect, time: Nanos) -> Option<RunReason> {
        let Observed { run, episodes, .. } = &self.observed;
        let episode = episodes.iter().rfind(|it| it.from <= time && explains(run, &it.first, id));
        let event = episode.map(|it| it.marked.as_ref().unwrap_or(&it.first).clone());
        event.or_else(|| risk_behind(run, owner(run, id).numbering.index, id, aspect))
    }

    /// Returns the `count` waits and decisions that best explain a harm. `evidence` has its steps, without the faults.
    pub(crate) fn episodes_before(
        &self,
        harm: &Draft,
        aspect: Option<Aspect>,
        evidence: &[&Draft],
        count: usize,
    ) -> Vec<&Episode> {
        let run = &self.observed.run;
        let involved: Vec<String> = evidence.iter().flat_map(|draft| draft.subjects.clone()).collect();
        let requests: Vec<(u64, u32)> =
            evidence.iter().filter_map(|draft| key_and_client(run, draft)).collect();
        let evidence_start = evidence.iter().map(|draft| draft.period.from).min().unwrap_or(0);
        let is_involved =
            |it: &Episode| it.first.subjects().iter().any(|node| involved.contains(&run.node_name(*node)));
        let mut chain = self.chain();
        chain.retain(|it| {
            let note = it.first.note.as_ref();
            let shard = shard_of(note.unwrap_or(&it.first.reason.text));
            let is_other_shard = shard.is_some() && harm.shard.is_some() && shard != harm.shard.as_deref();
            let is_other_request = note.is_some_and(|note| {
                is_about_another_request(note, &requests)
                    || (it.from < evidence_start && argument(note, "key").is_some())
            });
            // Without a baseline, the chain also has routine episodes, so only those of the harm's nodes are kept.
            let is_related = self.baseline.is_some() || is_involved(it);
            it.from <= harm.at && !is_other_shard && !is_other_request && is_related
        });
        // Waiting and refusing cost time, but they do not lead to wrong data.
        let is_cautious =
            |it: &Episode| matches!(it.kind(), ReasonKind::Blocking | ReasonKind::Decision(Decision::Refuse));
        chain.retain(|it| aspect.is_none() || !is_cautious(it));
        // A failure is detected once. Of another repeated decision, the latest that concerns the harm's nodes matters most.
        let mut detections = Vec::new();
        chain.retain(|it| {
            let key =
                (it.first.id(), self.observed.window.changes.iter().filter(|time| **time <= it.from).count());
            let is_repeated = detections.contains(&key);
            if it.kind() == ReasonKind::Decision(Decision::Detect) && !is_repeated {
                detections.push(key);
            }
            !is_repeated
        });
        chain.reverse();
        small::sort_by_key(&mut chain, |it| u64::from(!is_involved(it)));
        most_telling(chain, &[], count)
    }

    /// Drafts the step of a wait or a decision at `at`.
    pub(crate) fn draft(&self, at: Nanos, reason: &RunReason) -> Draft {
        let run = &self.observed.run;
        let statement = render_reason(run, reason);
        let subjects: Vec<String> = reason.subjects().into_iter().map(|node| run.node_name(node)).collect();
        let topic = Topic::Reason(reason.kind());
        let sentence = to_sentence(&statement.text);
        let becomes_leader = reason.kind() == ReasonKind::Decision(Decision::Elect) && subjects.len() == 1;
        let label = if becomes_leader {
            phrase("label-takeover", &[("node", subjects.concat())])
        } else {
            lead_of(&sentence).to_owned()
        };
        let shard = reason.note.as_ref().and_then(shard_of).map(str::to_owned);
        Draft {
            shard,
            reason_id: Some(reason.id()),
            rule: statement.rule,
            setting: statement.setting,
            ..Draft::new(at, topic, sentence, label, subjects)
        }
    }
}

/// The key and the client of a step's operation.
fn key_and_client(run: &Experiment, draft: &Draft) -> Option<(u64, u32)> {
    let history = run.instance().history();
    let record = history.records().get(draft.invoke?)?;
    Some((history.call(record)?.key()?, *run.recorder.process_owners.get(record.process as usize)?))
}

fn argument<'a>(note: &'a Text, wanted: &str) -> Option<&'a Arg> {
    note.args.iter().find(|(name, _)| *name == wanted).map(|(_, arg)| arg)
}

/// Whether a note names a key or a client other than those of `requests`, which a reader would confuse with them.
fn is_about_another_request(note: &Text, requests: &[(u64, u32)]) -> bool {
    let Some(Arg::Number(key)) = argument(note, "key") else { return false };
    let is_named = |request: &(u64, u32)| {
        request.0 == *key as u64
            && !matches!(argument(note, "client"), Some(Arg::Node(client)) if *client != request.1)
    };
    !requests.is_empty() && !requests.iter().any(is_named)
}

pub(super) fn overlap(episode: &Episode, from: u64, to: u64) -> u64 {
    episode.to.min(to).saturating_sub(episode.from.max(from))
}

/// Picks up to `count` episodes, in chronological order. Among those with one message, it takes the first in `episodes`.
///
/// Each kind gets a turn before any gets a second. The times in `turns`, such as the end of a fault, start a new round.
pub(super) fn most_telling<'a>(episodes: Vec<&'a Episode>, turns: &[u64], count: usize) -> Vec<&'a Episode> {
    let is_wait = |it: &Episode| matches!(it.kind(), ReasonKind::Blocking | ReasonKind::Degrading);
    let length =
        |id: &str| episodes.iter().filter(|it| it.first.id() == id).map(|it| it.to - it.from).sum::<u64>();
    let blocking = episodes.iter().filter(|it| it.kind() == ReasonKind::Blocking);
    let longest = blocking.map(|it| it.to - it.from).max().unwrap_or(0);
    let round = |it: &Episode| turns.iter().filter(|time| **time <= it.from).count();
    let mut ranked: Vec<(u64, &Episode)> = Vec::new();
    for &episode in &episodes {
        let peers = || ranked.iter().map(|(_, it)| *it).filter(|it| round(it) == round(episode));
        if !peers().any(|it| it.first.id() == episode.first.id())
            && (episode.is_decision()
                || (is_wait(episode) && length(episode.first.id()) * BRIEF_WAIT_RATIO >= longest))
        {
            let turn = peers().filter(|it| it.kind() == episode.kind()).count() as u32;
            ranked.push((small::sort_key([turn, importance(episode.kind())]), episode));
        }
    }
    small::sort_by_key(&mut ranked, |(rank, _)| *rank);
    let mut chosen: Vec<&Episode> = ranked.into_iter().take(count).map(|(_, episode)| episode).collect();
    // At one instant, a decision leads to the wait.
    small::sort_by_key(&mut chosen, |it| u64::from(!it.is_decision()));
    small::sort_by_key(&mut chosen, |it| it.from);
    chosen
}

/// Lower is more important.
fn importance(kind: ReasonKind) -> u32 {
    match kind {
        ReasonKind::Decision(Decision::Discard) => 0,
        ReasonKind::Decision(Decision::Elect) => 1,
        ReasonKind::Blocking => 2,
        ReasonKind::Decision(Decision::Detect) => 3,
        ReasonKind::Decision(Decision::Reroute) => 4,
        ReasonKind::Degrading => 5,
        ReasonKind::Decision(Decision::Repair) => 6,
        ReasonKind::Decision(Decision::Recover) => 7,
        _ => 8,
    }
}
