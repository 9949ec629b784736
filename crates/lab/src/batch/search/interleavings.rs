//! Varies the order of a script's statements, which a search does instead of adding faults.
//!
//! An *interleaving* keeps the order within each session, so it is determined by the sequence of the sessions' turns.
//! These sequences are numbered in lexicographic order. Seed 0 is the script's own, and each further seed moves on by a
//! stride that is coprime to their number. The first seeds are therefore spread over all interleavings, none repeats,
//! and enough of them are exhaustive. If there are too many to number, each seed shuffles the turns instead.

use netsplit_protocols::parts::capabilities::script::SessionStatement;
use netsplit_scenario::{Scenario, limits};
use netsplit_sim::time::{Nanos, SECOND};
use serde::{Deserialize, Serialize};

use super::dice::Dice;
use crate::i18n::text::translate;
use crate::run::experiment::{Experiment, Options};
use crate::run::script::{self, ScriptFormat, SessionState, Statement, Status};

/// The largest integer that JavaScript reads exactly from a report.
const MAX_COUNT: u64 = (1 << 53) - 1;
/// The most that is added to a run at once, so that its statements can finish.
const MAX_EXTENSION: u64 = 3600 * SECOND;

/// The interleavings of a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Interleavings {
    /// The number of statements whose order varies.
    pub statements: u64,
    /// The number of sessions that they belong to.
    pub sessions: u64,
    /// The number of interleavings, if it is below 2^53. Each seed below it stands for a different one.
    pub count: Option<u64>,
}

impl Interleavings {
    /// Counts those of a whole script. Returns `None` unless a script drives the scenario's system.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        Interleaver::new(scenario, 0).map(|interleaver| interleaver.interleavings())
    }

    /// Says, in the active language, what it means that `runs` seeds had no violation.
    pub fn conclusion(&self, runs: u64) -> String {
        let id = match self.count {
            Some(count) if runs >= count => "interleavings-all",
            Some(_) => "interleavings-some",
            None => "interleavings-sample",
        };
        translate(id, &[("runs", runs.to_string()), ("count", self.count.unwrap_or(0).to_string())])
    }
}

/// Produces the interleaving for each seed.
pub(crate) struct Interleaver {
    format: ScriptFormat,
    /// The statements that prepare the data or precede the start of the search, with their times.
    fixed: Vec<(Nanos, Statement)>,
    /// The other statements, by session.
    sessions: Vec<Vec<Statement>>,
    /// The script's own order, as indices into `sessions`.
    turns: Vec<usize>,
}

impl Interleaver {
    /// Prepares to vary the statements after `from`, or all of them if that is 0.
    pub(crate) fn new(scenario: &Scenario, from: Nanos) -> Option<Self> {
        let format = ScriptFormat::of(scenario)?;
        let mut fixed = format.statements(scenario);
        let mut sessions = Vec::<Vec<Statement>>::new();
        let mut turns = Vec::new();
        let texts: Vec<_> = fixed
            .iter()
            .map(|(_, it)| SessionStatement { session: it.node.clone(), text: it.text.clone() })
            .collect();
        let earlier = fixed.partition_point(|(at, _)| from > 0 && *at <= from);
        for (_, statement) in fixed.split_off(earlier.max(format.script.preamble_length(&texts))) {
            let known = sessions.iter().position(|session| session[0].node == statement.node);
            turns.push(known.unwrap_or(sessions.len()));
            match known {
                Some(index) => sessions[index].push(statement),
                None => sessions.push(vec![statement]),
            }
        }
        Some(Self { format, fixed, sessions, turns })
    }

    pub(super) fn interleavings(&self) -> Interleavings {
        let statements = self.turns.len() as u64;
        let sessions = self.sessions.len() as u64;
        Interleavings { statements, sessions, count: count(&lengths(&self.turns)) }
    }

    /// Simulates the interleaving for this seed. If a long timeout or a slow network keeps statements from finishing,
    /// the run is repeated with more time, unless it has faults, which could stall them forever.
    pub(super) fn run(
        &self,
        base: &Scenario,
        seed: u64,
        open: &dyn Fn(Scenario) -> Experiment,
    ) -> Experiment {
        let mut scenario = self.arrange(base, &turns_for_seed(&self.turns, seed), seed == 0);
        let mut extension = self.format.script.interval();
        loop {
            let mut run = open(scenario.clone());
            while !run.advance(u64::MAX, u64::MAX).done {}
            extension *= 2;
            scenario.duration.0 += extension;
            let can_extend =
                base.faults.is_empty() && extension <= MAX_EXTENSION && scenario.duration <= limits::DURATION;
            if !can_extend || is_settled(&script::sessions(&run)) {
                return run;
            }
        }
    }

    /// Returns `base` with one session after another.
    pub(crate) fn serial_scenario(&self, base: &Scenario) -> Scenario {
        let turns = self.sessions.iter().enumerate().flat_map(|(index, session)| vec![index; session.len()]);
        self.arrange(base, &turns.collect::<Vec<_>>(), false)
    }

    fn arrange(&self, base: &Scenario, turns: &[usize], keeps_times: bool) -> Scenario {
        let (mut times, mut statements): (Vec<u64>, Vec<Statement>) = self.fixed.iter().cloned().unzip();
        let own_times: Vec<u64> = self.format.statements(base).into_iter().map(|(at, _)| at).collect();
        let interval = self.format.script.interval();
        // Statements that are sent close together can arrive in another order.
        if keeps_times && own_times.windows(2).all(|pair| pair[1] - pair[0] >= interval / 2) {
            times = own_times;
        } else if let Some(&start) = own_times.get(times.len()) {
            // Whatever precedes the statements, such as new data, must still precede them.
            let latest = limits::DURATION.0.saturating_sub(interval * turns.len() as u64);
            times.push(start.min(latest).max(times.last().unwrap_or(&0) + interval));
        }
        let mut queues: Vec<_> = self.sessions.iter().map(|session| session.iter()).collect();
        statements.extend(turns.iter().filter_map(|session| queues[*session].next().cloned()));
        let mut scenario = base.clone();
        self.format.set_statements(&mut scenario, &statements, &times);
        // A script may leave time at its end for a long timeout.
        let last = base.actions.iter().map(|action| action.at.0).max().unwrap_or(0);
        scenario.duration.0 += base.duration.0.saturating_sub(last + interval);
        scenario.duration = scenario.duration.min(limits::DURATION);
        scenario
    }

    /// Returns sentences about what keeps a search of this script from finding much.
    pub(super) fn notes(&self, base: &Scenario) -> Vec<String> {
        if self.sessions.len() < 2 {
            return vec![translate("interleavings-one-session", &[])];
        }
        let Ok(mut run) = Experiment::open_with(&self.serial_scenario(base), Options::LIGHTWEIGHT) else {
            return Vec::new();
        };
        let statements = self.format.statements(run.document());
        let is_slow = statements.iter().skip(self.fixed.len() + 1).any(|(at, _)| {
            while !run.advance(at - 1, u64::MAX).done {}
            has_status(&script::sessions(&run), Status::Pending)
        });
        while !run.advance(u64::MAX, u64::MAX).done {}
        let open = script::sessions(&run).into_iter().filter(is_idle_in_transaction);
        let notes = open.map(|it| translate("interleavings-open", &[("session", it.label)]));
        notes.chain(is_slow.then(|| translate("interleavings-slow", &[]))).collect()
    }
}

fn has_status(sessions: &[SessionState], status: Status) -> bool {
    sessions.iter().any(|session| session.status == Some(status))
}

fn is_idle_in_transaction(session: &SessionState) -> bool {
    session.in_transaction && matches!(session.status, Some(Status::Done | Status::Failed))
}

/// Whether every statement has finished, or may be waiting for a transaction that the script never ends.
fn is_settled(sessions: &[SessionState]) -> bool {
    !has_status(sessions, Status::Pending)
        && (!has_status(sessions, Status::Blocked) || sessions.iter().any(is_idle_in_transaction))
}

fn turns_for_seed(own: &[usize], seed: u64) -> Vec<usize> {
    let lengths = lengths(own);
    let Some(count) = count(&lengths) else { return shuffle(own, seed) };
    let number = u128::from(rank(own, count)) + u128::from(seed) * u128::from(stride(count));
    unrank(lengths, count, (number % u128::from(count)) as u64)
}

fn shuffle(own: &[usize], seed: u64) -> Vec<usize> {
    let mut turns = own.to_vec();
    let mut dice = Dice::new(seed);
    if seed > 0 {
        (1..turns.len()).for_each(|index| turns.swap(index, dice.index(index + 1)));
    }
    turns
}

/// The number of turns that each session has.
fn lengths(turns: &[usize]) -> Vec<u64> {
    let mut lengths = vec![0; turns.iter().max().map_or(0, |last| last + 1)];
    turns.iter().for_each(|session| lengths[*session] += 1);
    lengths
}

/// The multinomial coefficient, unless it exceeds [`MAX_COUNT`].
fn count(lengths: &[u64]) -> Option<u64> {
    let mut factors = (1..).zip(lengths.iter().flat_map(|length| 1..=*length));
    factors
        .try_fold(1, |count, (total, own)| Some(scale(count, total, own)).filter(|count| *count <= MAX_COUNT))
}

fn scale(number: u64, numerator: u64, denominator: u64) -> u64 {
    u64::try_from(u128::from(number) * u128::from(numerator) / u128::from(denominator)).unwrap_or(u64::MAX)
}

/// A number that is coprime to `count`. It is near the golden section, whose multiples spread most evenly.
fn stride(count: u64) -> u64 {
    fn gcd(a: u64, b: u64) -> u64 {
        if b == 0 { a } else { gcd(b, a % b) }
    }
    (scale(count, 618_033_989, 1_000_000_000)..count).find(|stride| gcd(count, *stride) == 1).unwrap_or(1)
}

/// The position of `turns` among its `count` permutations. The share of them that start with a session equals that
/// session's share of the turns.
fn rank(turns: &[usize], mut count: u64) -> u64 {
    let mut lengths = lengths(turns);
    let mut rank = 0;
    for (&session, left) in turns.iter().zip((1..=turns.len() as u64).rev()) {
        rank += scale(count, lengths[..session].iter().sum(), left);
        count = scale(count, lengths[session], left);
        lengths[session] -= 1;
    }
    rank
}

/// The inverse of [`rank`].
fn unrank(mut lengths: Vec<u64>, mut count: u64, mut rank: u64) -> Vec<usize> {
    let mut turns = Vec::new();
    for left in (1..=lengths.iter().sum()).rev() {
        let mut session = 0;
        while let Some(rest) = rank.checked_sub(scale(count, lengths[session], left)) {
            rank = rest;
            session += 1;
        }
        count = scale(count, lengths[session], left);
        lengths[session] -= 1;
        turns.push(session);
    }
    turns
}
