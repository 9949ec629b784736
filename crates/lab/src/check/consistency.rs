//! What the run so far says about what its algorithm promised clients: whether the answers that they got can be
//! explained by some order of the operations ([`crate::why`] tells why not), and whether they were answered.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings, Value};
use serde::Serialize;

use crate::called;
use crate::experiment::Experiment;
use crate::frame::FaultBlock;
use crate::judge::{Judge, Known, Violated};
use crate::operator;
use crate::synchrony;
use crate::text::{self, say};
use crate::{timeline, why};

/// The settings of which delays are to be less than a tenth (one way, a write to disk included), where a condition says so:
/// the first that the algorithm has.
fn bounds(condition: Condition) -> &'static [&'static str] {
    match condition {
        Condition::QuickBesideElection => &["election_min", "election"],
        Condition::QuickBesideTimeout => &["election_min", "timeout", "poll"],
        // Redis Cluster keeps a master marked as failed for two node timeouts, even if it is reachable again
        // (`CLUSTER_FAIL_UNDO_TIME_MULT` in its source).
        Condition::OwnerReachable => &["timeout"],
        Condition::QuickBesideTick => &["tick"],
        Condition::QuickBesideSession => &["session"],
        // A failover starts only after the failure detection timeout (`ttl` in Patroni's "Dynamic Configuration Settings").
        Condition::PrimaryUp => &["patience", "failover"],
        _ => &[],
    }
}

/// What became of a promise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Grade {
    /// Nothing in this run speaks against it.
    Kept,
    /// It was promised, and this run shows that it does not hold.
    Broken,
    /// It does not hold, and nobody said that it would.
    NeverPromised,
    /// It does not hold, and a condition of the promise was broken before.
    AssumptionBroken,
    /// The check has not come to an end.
    #[default]
    Undecided,
}

impl Grade {
    /// Its name in reports.
    #[must_use]
    pub fn id(self) -> &'static str {
        match self {
            Self::Kept => "kept",
            Self::Broken => "broken",
            Self::NeverPromised => "never_promised",
            Self::AssumptionBroken => "assumption_broken",
            Self::Undecided => "undecided",
        }
    }
}

/// The verdict on what clients saw, up to the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Consistency {
    /// What became of the promise.
    pub grade: Grade,
    /// Whether every read was promised to see the latest write.
    pub promised: bool,
    /// Operations that were checked.
    pub operations: u64,
    /// Operations of unknown outcome among those that ended.
    pub unknown: u64,
    /// Operations that nothing explains.
    pub violations: usize,
    /// In a few words: the latest violation, if there is one.
    pub title: String,
    /// In a sentence.
    pub sentence: String,
    /// What was promised.
    pub promise: String,
}

/// The promise that reads see the latest write.
pub(crate) const LINEARIZABLE: &str = "linearizable";

/// How much a grade matters: the worst of several objects is what a run is said to have come to.
fn weight(grade: Grade) -> u8 {
    match grade {
        Grade::Kept => 0,
        Grade::Undecided => 1,
        Grade::NeverPromised => 2,
        Grade::AssumptionBroken => 3,
        Grade::Broken => 4,
    }
}

/// What a violation at an instant comes to.
fn of(x: &Experiment, promise: &Promise, time: u64) -> Grade {
    let since = broken_since(x, promise.assuming).filter(|_| promise.promised);
    graded(promise.promised, since, time)
}

/// The verdict as of an event, as far as this check has come.
pub(crate) fn consistency(x: &Experiment, judge: &Judge, event: u64) -> Option<Consistency> {
    let promises = (x.algorithm.promises)(&x.settings);
    let mut all = Vec::new();
    for (kind, known) in judge.known(x.history(), event) {
        let Some(promise) = promises.iter().find(|promise| promise.id == known.promise) else { continue };
        let grade = match &known.first {
            Some(first) => of(x, promise, first.time),
            None if known.undecided => Grade::Undecided,
            None => Grade::Kept,
        };
        all.push((kind, known, promise, grade));
    }
    let mut worst = all.first()?;
    for other in &all {
        if weight(other.3) > weight(worst.3) {
            worst = other;
        }
    }
    let (kind, _, promise, grade) = worst;
    let sum = |count: fn(&Known) -> usize| all.iter().map(|(_, known, ..)| count(known)).sum::<usize>();
    let (operations, unknown) = (sum(|known| known.operations), sum(|known| known.unknown));
    let count = |operations: usize| text::count(operations as u64);
    let args = [("count", count(operations)), ("unknown", count(unknown))];
    // The first one decides what became of the promise; the latest one is what somebody sees happen.
    let latest = judge.found().iter().rev().find(|found| found.kind == *kind && found.event <= event);
    let own = |id: &str| match kind {
        Some(_) => called::promise(x.algorithm, promise),
        None => say(id, &[]),
    };
    let (title, sentence, words) = match latest.map(|found| why::finding(x, judge, found)) {
        Some(latest) => {
            let id = format!("verdict-{}", grade.id().replace('_', "-"));
            let words = if *grade == Grade::NeverPromised { own(&id) } else { say(&id, &[]) };
            (latest.title, latest.sentence, words)
        }
        None => {
            let id = if *grade == Grade::Undecided { "verdict-undecided" } else { "verdict-kept" };
            let promised = if promise.promised { "verdict-promised" } else { "verdict-not-promised" };
            (say(id, &args), say("verdict-checked", &args), own(promised))
        }
    };
    Some(Consistency {
        grade: *grade,
        promised: promise.promised,
        operations: operations as u64,
        unknown: unknown as u64,
        violations: sum(|known| known.violations),
        title,
        sentence,
        promise: words,
    })
}

/// What became of the promise that requests are answered, where some were not; nothing where the algorithm says nothing
/// about it. What the conditions say of load is not looked at: a fault may have broken them, and without one they hold.
pub(crate) fn unanswered(x: &Experiment) -> Option<Grade> {
    let promises = (x.algorithm.promises)(&x.settings);
    let promise = promises.iter().find(|promise| promise.aspect == Aspect::Liveness)?;
    let recent = recent(x, promise.assuming);
    let recently = |fault: &FaultBlock| {
        let felt = fault.from <= x.now() && x.now() <= fault.to.saturating_add(recent);
        felt && broken_by(x, fault, promise.assuming)
    };
    let down = || x.world.core().nodes.iter().any(|node| !node.up && !node.absent);
    Some(match promise.promised {
        false => Grade::NeverPromised,
        true if x.faults().iter().any(recently) || down() || slow(x, promise) => Grade::AssumptionBroken,
        true if backend_errs(x, promise) => Grade::AssumptionBroken,
        true if operator::waits(x).last().is_some_and(|wait| x.now() <= wait.end.saturating_add(recent)) => {
            Grade::AssumptionBroken
        }
        true if !x.setting_warnings().is_empty() => Grade::AssumptionBroken,
        // Whoever has just been started has to find together first.
        true if x.now() < recent => Grade::Undecided,
        true => Grade::Broken,
    })
}

/// The timeout of which delays are to be a small part.
fn timeout(x: &Experiment, assuming: &[Condition]) -> Option<u64> {
    let bounds = assuming.iter().flat_map(|condition| bounds(*condition));
    bounds.map(|id| x.settings.duration(id)).find(|least| *least > 0)
}

/// Whether the document's own network and disks are slower than the promise takes for granted; the median of a law is
/// its delay.
pub(crate) fn slow(x: &Experiment, promise: &Promise) -> bool {
    const MIDDLE: u64 = 1 << 63;
    if synchrony::is_broken_by_network(x, promise.assuming) {
        return true;
    }
    let Some(least) = timeout(x, promise.assuming) else { return false };
    let sync = if let Some(Value::Law(law)) = x.settings.get("sync") { law.sample(MIDDLE) } else { 0 };
    let core = x.world.core();
    let servers = || (0..core.nodes.len()).filter(|at| core.meta[*at].role == 0);
    servers().any(|a| {
        servers().filter(|b| *b != a).any(|b| {
            let link = core.network.profile(a as u32, b as u32, core.meta[a].zone, core.meta[b].zone);
            link.latency.sample(MIDDLE).saturating_add(sync).saturating_mul(10) > least
        })
    })
}

/// Whether the promise needs working backends and the settings (`error_from`) have made one answer errors by now.
pub(crate) fn backend_errs(x: &Experiment, promise: &Promise) -> bool {
    let needs_backends =
        |condition: &Condition| matches!(condition, Condition::BackendsWork | Condition::OthersCarry);
    let errs = |settings: &Settings| (1..=x.now()).contains(&settings.duration("error_from"));
    let overridden = || crate::setup::of(&x.scenario, x.algorithm).overrides.iter().any(|(_, own)| errs(own));
    promise.assuming.iter().any(needs_backends) && (errs(&x.settings) || overridden())
}

/// Whether a fault breaks one of these conditions.
pub(crate) fn broken_by(x: &Experiment, fault: &FaultBlock, assuming: &[Condition]) -> bool {
    let only_kills = || {
        let written = x.scenario.faults.get(fault.index).cloned();
        let drawn = || x.chaos_faults().into_iter().nth(fault.index - x.scenario.faults.len());
        fault.kind == "crash" && !written.or_else(drawn).is_some_and(|fault| timeline::cuts_power(&fault))
    };
    let stays_down = fault.kind == "crash" && fault.to >= x.duration();
    let breaks = |condition: &Condition| {
        condition.broken_by().contains(&fault.kind.as_str())
            && !(*condition == Condition::NoRestart && stays_down)
            && !(condition.survives_process_kill() && only_kills())
    };
    !fault.no_effect && assuming.iter().any(breaks)
}

/// A fault is felt for at least so long after its end, and so is the start of the run (ns).
pub(crate) const RECENT: u64 = 10_000_000_000;

/// For how long it is felt under these conditions (ns): where elections wait long, whom the others had taken for alive until
/// now is given up after a timeout, and somebody stands for election after another one.
pub(crate) fn recent(x: &Experiment, assuming: &[Condition]) -> u64 {
    let recovery = RECENT.max(timeout(x, assuming).unwrap_or(0).saturating_mul(3));
    // A process that exited just before the fault ended is down until its supervisor restarts it.
    let restart = x.scenario.system.restart_time.0.saturating_add(x.world.core().longest_supervisor_delay());
    // dfs.namenode.safemode.extension: a restarted NameNode refuses writes for 30 s after the block reports.
    let safe_mode = if assuming.contains(&Condition::OutOfSafeMode) { 30_000_000_000 } else { 0 };
    recovery.saturating_add(restart).saturating_add(safe_mode)
}

/// Whether a fault before this instant broke one of these conditions.
pub(crate) fn breaks(x: &Experiment, assuming: &[Condition], time: u64) -> bool {
    broken_since(x, assuming).is_some_and(|since| since <= time)
}

/// When a fault, an action or the document's own network first breaks one of these conditions (ns), if any does.
pub(crate) fn broken_since(x: &Experiment, assuming: &[Condition]) -> Option<u64> {
    if synchrony::is_broken_by_network(x, assuming) {
        return Some(0);
    }
    let faults = x.faults().into_iter().filter(|fault| broken_by(x, fault, assuming)).map(|fault| fault.from);
    let breaks = |kind: &str| assuming.iter().any(|condition| condition.broken_by_actions().contains(&kind));
    let actions = x.scenario.actions.iter().filter(|action| breaks(&action.kind));
    faults.chain(actions.map(|action| action.at.0)).min()
}

/// What it comes to that something does not hold at an instant: by whether it is promised, and since when one of the
/// promise's conditions is broken.
pub(crate) fn graded(promised: bool, broken_since: Option<u64>, time: u64) -> Grade {
    match broken_since {
        Some(since) if since <= time => Grade::AssumptionBroken,
        _ if promised => Grade::Broken,
        _ => Grade::NeverPromised,
    }
}

/// What each violation comes to, in their order.
pub(crate) fn grades(x: &Experiment) -> Vec<Grade> {
    let judge = x.judge_of();
    if judge.found().is_empty() {
        return Vec::new();
    }
    let promises = (x.algorithm.promises)(&x.settings);
    let terms = |(kind, known): (Option<usize>, Known)| {
        let promise = promises.iter().find(|promise| promise.id == known.promise && promise.promised);
        (kind, promise.is_some(), promise.and_then(|promise| broken_since(x, promise.assuming)))
    };
    let terms: Vec<_> = judge.known(x.history(), 0).into_iter().map(terms).collect();
    let grade = |found: &Violated| {
        let of = terms.iter().find(|(kind, ..)| *kind == found.kind);
        of.map_or(Grade::NeverPromised, |(_, promised, since)| graded(*promised, *since, found.time))
    };
    judge.found().iter().map(grade).collect()
}
