//! Decides how many faults one run of a search gets, and when they start.
//!
//! Runs alternate between two strategies:
//!
//! - **Deviations** add one, two or three faults to the run in hand, with its own seed. Each is aimed at an
//!   event. Low seeds use fewer faults (iterative deepening), so simple violations are found first.
//! - **Swarm testing** (Groce et al., 2012) adds many faults to a run with a new seed, but draws them from a
//!   small random subset of the kinds. One kind of fault often hides the effect of another: a node that is
//!   crashed cannot serve a stale read.
//!
//! Faults are added while the run advances, because a later fault is aimed at the reaction to an earlier one.
//! If Byzantine servers are allowed, most runs first get those that [`twins`] picks, and their partitions.
//! A run that attacks liveness goes on after its faults, as [`recovery`] describes.

use netsplit_scenario::{Scenario, Seed};
use netsplit_sim::fault::{FaultType, TargetKind};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::dice::Dice;
use super::events::Event;
use super::goals::Attack;
use super::random_fault::FaultMaker;
use super::{Search, fairness, one_time_action, recovery, twins};
use crate::catalog::declarations::capabilities_of;
use crate::catalog::defaults::step_interval;
use crate::run::experiment::{Experiment, Options};

/// The most faults that a search adds to one run.
pub(super) const MAX_FAULTS: usize = 24;

/// The share of runs that get Byzantine servers if those are allowed, in percent.
const TWINS_PERCENT: u64 = 75;

/// The seeds from which deviations can have a second and a third fault.
const DEEPENING_SEEDS: [u64; 2] = [40, 400];

/// The shortest time that a run continues after the start of the search and after its last scripted entry.
const MIN_WINDOW: u64 = 4 * SECOND;
/// The same for a slow system, in its steps.
const MIN_WINDOW_STEPS: u64 = 12;

/// Some faults cause a storm of messages. A run ends early once it has this many times the usual number of
/// events, plus [`EXTRA_EVENTS`].
const MAX_EVENT_RATIO: u64 = 4;
const EXTRA_EVENTS: u64 = 100_000;

/// The choices that hold for a whole run.
struct Plan {
    fault_count: usize,
    kinds: Vec<FaultType>,
    /// Whether the run has the scenario's own seed, so that the events of the census happen in it.
    keeps_seed: bool,
    /// The share of faults that are aimed at an event, in percent.
    aimed_percent: u64,
    /// The typical duration of a fault, and the typical time between two faults.
    fault_scale: Nanos,
    gap_scale: u64,
    /// The length of the run, up to its [`fairness::deadline`].
    duration: Nanos,
}

impl Plan {
    fn new(search: &Search, attack: &Attack, seed: u64, dice: &mut Dice) -> Self {
        // Enough faults violate any objective, which would teach nothing.
        let is_deviation = (seed.is_multiple_of(2) || attack.is_objective) && !attack.kinds.is_empty();
        let fault_count = if attack.kinds.is_empty() {
            0
        } else if is_deviation {
            // The greater of two draws, because there are far more deep combinations than shallow ones.
            let depth = 1 + DEEPENING_SEEDS.iter().filter(|start| seed >= **start).count();
            1 + dice.index(depth).max(dice.index(depth))
        } else {
            dice.log_uniform(3, MAX_FAULTS as u64) as usize
        };
        let kind_count = if fault_count == 0 { 0 } else { 1 + dice.index(4) };
        // Only a long fault leaves time for the added action to take effect, or affects enough requests.
        let (duration, max_faults_per_window) = if search.added_action.is_some() || attack.is_objective {
            (search.base.duration.0, 8)
        } else {
            (pick_duration(search, seed, dice), 64)
        };
        let window = duration - search.from;
        let fault_scale = dice.log_uniform(window / max_faults_per_window, window / 2);
        Self {
            fault_count,
            kinds: (0..kind_count).map(|_| pick_kind(&attack.kinds, dice)).collect(),
            keeps_seed: is_deviation || search.from > 0,
            aimed_percent: match is_deviation {
                // Waiting for an event would delay the first fault until after the action.
                _ if search.added_action.is_some() => 0,
                _ if attack.is_objective => 0,
                true => 80,
                false => *dice.pick(&[0, 50, 100]),
            },
            fault_scale,
            gap_scale: fault_scale.min(2 * window / (fault_count as u64 + 1)),
            duration,
        }
    }

    /// Picks the time from the start of a fault that `lasts` this long to the next fault. That one comes at the same
    /// time, during this one, when it heals, or some time later.
    fn pick_gap(&self, lasts: u64, dice: &mut Dice) -> Nanos {
        match dice.below(8) {
            0 | 1 => 0,
            2 | 3 => dice.below(lasts),
            4 | 5 => lasts.min(4 * self.gap_scale),
            _ => dice.below(2 * self.gap_scale),
        }
    }
}

/// Picks the length of a run. Most are shorter than the scenario, because short runs find most violations
/// sooner. Each includes the scenario's own faults, actions and operations.
fn pick_duration(search: &Search, seed: u64, dice: &mut Dice) -> u64 {
    let Scenario { faults, actions, operations, workload, .. } = &search.base;
    let end = fairness::deadline(&search.base);
    let fault_times = faults.iter().map(|fault| fault.at.0.saturating_add(fault.lasts.unwrap_or_default().0));
    let times = fault_times
        .chain(actions.iter().map(|action| action.at.0))
        .chain(operations.iter().map(|operation| operation.at.0))
        .chain([workload.start.0]);
    let start = times.filter(|time| *time < end).fold(search.from, u64::max);
    let min_window = MIN_WINDOW.max(MIN_WINDOW_STEPS * step_interval(&search.base));
    let mut draw = || dice.log_uniform(min_window, 2 * (end - start));
    // The first runs are shorter still, so that an easy violation takes only seconds to find.
    let window = if seed < DEEPENING_SEEDS[1] { draw().min(draw()) } else { draw() };
    (start + window).next_multiple_of(SECOND).min(end)
}

/// Picks a kind of fault. Crashes and partitions get extra weight, because most bugs need one of them.
fn pick_kind(kinds: &[FaultType], dice: &mut Dice) -> FaultType {
    let weight = |kind: FaultType| match kind {
        FaultType::Crash | FaultType::Partition => 8,
        FaultType::Pause
        | FaultType::OneWay
        | FaultType::Cut
        | FaultType::UnsyncedLost
        | FaultType::Latency => 3,
        _ => 1,
    };
    let weighted: Vec<_> = kinds.iter().flat_map(|kind| std::iter::repeat_n(*kind, weight(*kind))).collect();
    *dice.pick(&weighted)
}

/// Simulates the run with this seed to its end.
pub(super) fn run(search: &Search, seed: u64, options: Options) -> Experiment {
    let max_events = search.census.total_events.saturating_mul(MAX_EVENT_RATIO).saturating_add(EXTRA_EVENTS);
    // Returns false if the run has used up its events before that time.
    let advance = |experiment: &mut Experiment, until: u64| {
        // User-written code makes `advance` return before its budget of events is used up.
        while !experiment.advance(until, max_events.saturating_sub(experiment.events())).done {
            if experiment.events() >= max_events {
                return false;
            }
        }
        true
    };
    let open = |scenario: Scenario| Experiment::open_unchecked(scenario, search.algorithm, options);
    let mut scenario = search.base.clone();
    if seed == 0 {
        let mut experiment = open(scenario);
        while !experiment.advance(u64::MAX, u64::MAX).done {}
        return experiment;
    }

    let dice = &mut Dice::new(seed);
    let attack = dice.pick(&search.attacks);
    let plan = Plan::new(search, attack, seed, dice);
    let has_final_phase = capabilities_of(&scenario).has_final_phase;
    fairness::set_deadline(&mut scenario, plan.duration);
    if has_final_phase {
        scenario.faults.iter_mut().for_each(|fault| fairness::heal_by(fault, plan.duration));
    }
    let end = scenario.duration.0;
    let recovery_window = if attack.tests_recovery { search.recovery_window } else { 0 };
    scenario.duration.0 += recovery_window;
    if !plan.keeps_seed {
        scenario.seed = Seed::from_value(seed);
    }
    let mut experiment = open(scenario);
    let mut maker = FaultMaker::new(&experiment, attack, plan.fault_scale, dice);

    // The first fault leaves time for the others, and for their consequences.
    let latest_start = search.from + (plan.duration - search.from) / 3 * 2;
    let mut time = search.from + dice.below((latest_start - search.from) * 2 / 3);
    if let Some(kind) = search.added_action {
        let mut scenario = experiment.document().clone();
        scenario.actions.push(one_time_action::after(kind, time));
        experiment = open(scenario);
    }
    let mut fault_count = plan.fault_count;
    let twin_limit = twins::limit(&search.base, &attack.twin_kinds);
    if twin_limit > 0 && (fault_count == 0 || dice.chance(TWINS_PERCENT)) {
        // An early start leaves time for several rounds.
        let start =
            (search.from + (time - search.from) * dice.below(3) / 2 + 1).next_multiple_of(MILLISECOND);
        advance(&mut experiment, start - 1);
        experiment = open(twins::attack(&experiment, twin_limit, (start, plan.duration), dice));
        let added = experiment.document().faults.len() - search.base.faults.len();
        fault_count = if dice.chance(50) { 0 } else { fault_count.min(MAX_FAULTS.saturating_sub(added)) };
    }
    for index in 0..fault_count {
        let kind = *dice.pick(&plan.kinds);
        let needs_message = kind.target() == TargetKind::Message;
        let is_aimed = needs_message || dice.chance(plan.aimed_percent);
        let mut event: Option<Event> = None;
        if index == 0 && is_aimed && plan.keeps_seed && !needs_message {
            event = search.census.pick(latest_start, dice);
        }
        time = event.map_or(time - time % MILLISECOND, |event| event.time).max(search.from);
        if time >= plan.duration || !advance(&mut experiment, time) {
            break;
        }
        if is_aimed && event.is_none() {
            let until = experiment.now() + 2 * plan.fault_scale;
            event = search.census.wait(&mut experiment, until, needs_message, dice);
        }
        let Some(mut fault) = maker.make(&experiment, kind, event, dice) else { continue };
        if fault.at.0 <= search.from || fault.at.0 >= plan.duration {
            continue;
        }
        // A node that stays down tests whether the others take over.
        let stays_down = fault.kind == FaultType::Crash.id() && fault.lasts.is_none();
        if has_final_phase || (recovery_window > 0 && !stays_down) {
            fairness::heal_by(&mut fault, plan.duration);
        }

        let now = experiment.now();
        let lasts = fault.lasts.map_or(plan.gap_scale, |lasts| lasts.0);
        time = now + plan.pick_gap(lasts, dice);
        if let Err(fault) = experiment.inject_unchecked(fault) {
            // A message is chosen when it arrives, which is too late to drop it, so start over with the fault.
            let mut scenario = experiment.document().clone();
            scenario.faults.push(*fault);
            experiment = open(scenario);
        }
    }
    let mut is_running = advance(&mut experiment, end);
    while is_running && !experiment.finished() && recovery::is_in_doubt(&experiment) {
        let next = (experiment.now() + SECOND).min(experiment.duration());
        is_running = advance(&mut experiment, next);
    }
    experiment
}
