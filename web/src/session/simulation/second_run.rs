//! The second run of a comparison. It has the same seed, workload and faults as the main run, and follows its
//! cursor.
//!
//! A run's *cursor* is the simulated time on display, and its *frontier* is the latest time simulated so far.

use netsplit_lab::batch::compare::{
    Comparison, LatencyCurve, MetricComparison, PerRun, VerdictComparison, default_titles,
};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::i18n::text::{translate, translate_count};
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::scenario::{Compare, Problems};
use netsplit_lab::{
    AmountLane, Band, Chart, Consistency, Experiment, Grade, LegendEntry, SeekTarget, capabilities_of,
};
use netsplit_on_demand::{on_demand, part};

use super::panels::{Grades, ViolationKind};
use super::stops::{CHECKER_STEPS_PER_FRAME, StopReason};
use super::{EVENTS_PER_CHUNK, Session};
use crate::session::settings::difference::Difference;
use crate::session::settings::params::{self, Section};

/// The run that the main run is compared with.
pub struct SecondRun {
    experiment: Experiment,
    /// The display names of both runs.
    pub titles: PerRun<String>,
    /// The system's message types.
    pub legend: Vec<LegendEntry>,
    /// The id of each timeline lane.
    pub lanes: Vec<Labeled<String>>,
    /// The kinds of violation in this run that have already paused playback.
    reported_kinds: Vec<&'static str>,
    /// The time up to which violations have been considered for a pause.
    checked_until: u64,
    /// Whether nodes with the user's code have yet to start. They are drawn as down until then.
    is_starting: bool,
}

impl SecondRun {
    pub fn experiment(&self) -> &Experiment {
        &self.experiment
    }
}

impl Session {
    /// Returns the second run, if a comparison is open.
    pub fn second_run(&self) -> Option<&SecondRun> {
        self.second_run.as_ref()
    }

    /// Iterates over the main run and the second run, if there is one.
    pub fn experiments(&self) -> impl Iterator<Item = &Experiment> {
        [self.experiment()].into_iter().chain(self.second_run().map(SecondRun::experiment))
    }

    /// Returns both runs, for queries about their differences.
    pub fn both_runs(&self) -> Option<Comparison<'_>> {
        let second_run = self.second_run.as_ref()?;
        let titles = PerRun { a: second_run.titles.a.as_str(), b: second_run.titles.b.as_str() };
        Some(Comparison { a: self.branches.current(), b: &second_run.experiment, titles })
    }

    /// Returns the scenario's definition of the second run.
    pub fn compare_spec(&self) -> Option<&Compare> {
        self.branches.compare()
    }

    /// Returns what distinguishes the second run from the main one.
    pub fn difference(&self) -> Option<Difference> {
        let scenario = self.branches.current().document();
        self.compare_spec()
            .map(|compare| Difference::infer(scenario, compare, self.chosen_difference.as_ref()))
    }

    /// Opens a second run beside the main one.
    ///
    /// # Errors
    /// Fails if `compare` is invalid, and restores the previous comparison settings.
    pub fn start_comparison(&mut self, compare: Compare) -> Result<(), Problems> {
        let previous_spec = self.branches.compare().cloned();
        let was_comparing = self.comparing;
        self.branches.set_compare(Some(compare));
        self.comparing = true;
        let result = self.rebuild_second_run();
        if result.is_err() {
            self.branches.set_compare(previous_spec);
            self.comparing = was_comparing;
        }
        result
    }

    /// Closes the second run, but keeps its definition in the scenario.
    pub fn stop_comparison(&mut self) {
        (self.comparing, self.second_run) = (false, None);
    }

    /// Recreates the second run if the comparison is on. It catches up during the following ticks.
    pub(super) fn rebuild_second_run(&mut self) -> Result<(), Problems> {
        if self.comparing && self.branches.compare().is_some() {
            return on_demand!(part::COMPARE, self.open_second_run());
        }
        self.stop_comparison();
        Ok(())
    }

    fn open_second_run(&mut self) -> Result<(), Problems> {
        let title = self.branches.compare().map(|compare| compare.title.clone()).unwrap_or_default();
        let experiment =
            self.branches.compared_experiment(self.second_run.as_ref().map(SecondRun::experiment))?;
        let mut titles = default_titles(self.branches.current(), &experiment);
        if let Some(specific) = self.difference_titles(&experiment).filter(|titles| !titles.a.is_empty()) {
            titles = specific;
        }
        if !title.is_empty() {
            titles.b = title;
        }
        let (legend, lanes) = (experiment.instance().legend(), experiment.instance().lanes());
        // Violations before the current time must not pause playback.
        let checked_until = self.branches.current().now();
        self.second_run = Some(SecondRun {
            experiment,
            titles,
            legend,
            lanes,
            reported_kinds: Vec::new(),
            checked_until,
            is_starting: capabilities_of(&self.scenario).has_slow_events,
        });
        Ok(())
    }

    /// Returns titles for two runs of the same algorithm, based on their branch, node count or differing
    /// parameter.
    fn difference_titles(&self, other: &Experiment) -> Option<PerRun<String>> {
        let (a, b) = (self.branches.current().document(), other.document());
        let algorithm = params::algorithm_of(catalog(), a)?;
        Some(match self.difference()? {
            Difference::Algorithm => return None,
            Difference::Branch(name) => {
                let current =
                    self.branches.list().into_iter().find(|branch| branch.id == self.branches.current_id());
                PerRun { a: branch_title(&current?.name), b: name }
            }
            Difference::Nodes => {
                let nodes = |scenario| translate_count("count-nodes", algorithm.node_count(scenario).into());
                PerRun { a: nodes(a), b: nodes(b) }
            }
            Difference::Param(id) => {
                let describe = |scenario| {
                    let decl = params::system_param(catalog(), scenario, &id)?;
                    let value = params::describe_value(&decl, &params::get(scenario, Section::System, &decl));
                    Some((decl.label, value))
                };
                let ((label, first), (_, second)) = (describe(a)?, describe(b)?);
                PerRun { a: format!("{label} = {first}"), b: second }
            }
        })
    }

    /// Starts more of the second run's nodes while the cursor is at time 0. Returns whether that run may have changed.
    pub(super) fn continue_starting_second_run(&mut self) -> bool {
        let is_at_start = self.now() == 0;
        let Some(run) = self.second_run.as_mut().filter(|run| run.is_starting) else { return false };
        run.is_starting =
            is_at_start && !run.experiment.seek_toward(SeekTarget::Time(0), 4 * EVENTS_PER_CHUNK);
        true
    }

    /// Simulates the second run toward the main run's frontier, for up to `budget_ms`. Returns whether it is
    /// still behind.
    pub(super) fn catch_up_second_run(&mut self, budget_ms: f64, clock: &impl Fn() -> f64) -> bool {
        let (frontier, now) = (self.branches.current().frontier(), self.branches.current().now());
        let Some(SecondRun { experiment, .. }) = &mut self.second_run else { return false };
        if experiment.frontier() >= frontier || experiment.finished() {
            return false;
        }
        let start = clock();
        let reached = experiment.frontier();
        if experiment.now() < reached {
            experiment.seek_toward(SeekTarget::Time(reached), EVENTS_PER_CHUNK);
        }
        while !experiment.advance(frontier, EVENTS_PER_CHUNK).done {
            if clock() - start >= budget_ms {
                return true;
            }
        }
        experiment.seek_toward(SeekTarget::Time(now), 4 * EVENTS_PER_CHUNK);
        false
    }

    /// Returns whether the second run is behind the main run's frontier, or still replaying up to its cursor.
    pub fn is_catching_up(&self) -> bool {
        let frontier = self.branches.current().frontier();
        self.second_run.as_ref().is_some_and(|second_run| {
            let experiment = &second_run.experiment;
            (second_run.is_starting || experiment.frontier() < frontier || experiment.now() < self.now())
                && !experiment.finished()
        })
    }

    /// Moves the second run's cursor to the main run's, as far as that is cheap.
    pub(super) fn sync_second_run(&mut self) {
        let now = self.branches.current().now();
        let Some(SecondRun { experiment, .. }) = &mut self.second_run else { return };
        // This covers a typical frame. `catch_up_second_run` closes any larger gap.
        if now > experiment.frontier() && experiment.now() == experiment.frontier() {
            experiment.advance(now, 4 * EVENTS_PER_CHUNK);
        } else if experiment.now() != now && now <= experiment.frontier() {
            experiment.seek_toward(SeekTarget::Time(now), 4 * EVENTS_PER_CHUNK);
        }
        let checker_steps = EVENTS_PER_CHUNK;
        experiment.run_checker(checker_steps);
    }

    /// Advances the second run's checker. If `may_pause`, returns the first new violation since `tick_start`,
    /// or since `checked_until` if that is earlier.
    pub(super) fn check_second_run(&mut self, tick_start: u64, may_pause: bool) -> Option<StopReason> {
        let now = self.branches.current().now();
        let SecondRun { experiment, reported_kinds, checked_until, .. } = self.second_run.as_mut()?;
        let caught_up = experiment.run_checker(CHECKER_STEPS_PER_FRAME);
        if !may_pause {
            *checked_until = now;
            return None;
        }
        let from = tick_start.min(*checked_until);
        let to = experiment.now().min(now);
        let found = StopReason::first_between(experiment, reported_kinds, from, to);
        // If the checker is behind, search this interval again on the next tick.
        if caught_up {
            *checked_until = to;
        }
        found
    }

    /// Marks a violation in the second run as reported, and returns the message for the pause.
    pub(super) fn second_run_stop_message(&mut self, reason: &StopReason) -> Option<String> {
        let SecondRun { experiment, reported_kinds, .. } = self.second_run.as_mut()?;
        reported_kinds.extend(reason.finding_id);
        reason.describe(experiment).map(|description| translate("stop-beside", &[("what", description)]))
    }

    /// Describes the second run's violation with this index among those of its `kind`.
    pub fn describe_second_run_finding(&self, index: usize, kind: ViolationKind) -> Option<String> {
        let second_run = self.second_run.as_ref()?;
        // `describe` reads only the index and the kind.
        let description =
            StopReason { time: 0, index, kind, finding_id: None }.describe(&second_run.experiment);
        description.map(|description| translate("beside-broke", &[("what", description)]))
    }

    /// Describes the second run's violation at the cursor, if there is one.
    pub fn second_run_finding_at_cursor(&self) -> Option<String> {
        let experiment = &self.second_run.as_ref()?.experiment;
        let now = self.now();
        let index_at_cursor = |marks: Vec<EventMark>| marks.iter().position(|mark| mark.time == now);
        let (index, kind) = match index_at_cursor(experiment.checks().violations()) {
            Some(index) => (index, ViolationKind::Consistency),
            None => {
                (index_at_cursor(experiment.checks().invariant_violation_marks())?, ViolationKind::Invariant)
            }
        };
        self.describe_second_run_finding(index, kind)
    }

    /// Compares the current branch with the branch `id`.
    ///
    /// # Errors
    /// Fails if the branch does not exist or is invalid.
    pub fn compare_with_branch(&mut self, id: u32) -> Result<(), Problems> {
        let current = self.branches.current_id();
        let main = self.branches.list().first().map(|branch| branch.id);
        // The second run is referenced by name, and the main branch has none, so it always goes first. If
        // `id` is the current branch, compare it with its parent.
        let (is_main, is_current) = (Some(id) == main, id == current);
        let (first, second) = match (is_main, is_current) {
            (true, false) => (id, current),
            (false, true) => (self.branch_info(id).and_then(|branch| branch.parent).unwrap_or(current), id),
            // `id` is some other branch, or it is the current one but has no parent, being the main one.
            (false, false) | (true, true) => (current, id),
        };
        if first != current {
            self.switch_branch(first)?;
        }
        let branch = self.branch_info(second).map(|branch| branch.name);
        self.start_comparison(Compare { branch, ..Compare::default() })
    }

    /// Compares both runs up to the cursor.
    pub fn comparison_results(&self) -> Option<ComparisonResults> {
        let (both, second_run) = (self.both_runs()?, self.second_run.as_ref()?);
        let charts = both.charts();
        // During playback, the second run can be a frame behind.
        let is_pending = self.is_catching_up() && both.a.now().abs_diff(both.b.now()) > both.a.now() / 50;
        let mut chart_values = both.current_values(&charts);
        if is_pending {
            chart_values.iter_mut().for_each(|values| values[1] = None);
        }
        Some(ComparisonResults {
            titles: second_run.titles.clone(),
            bands: both.b.time_series().bands(),
            amounts: both.b.time_series().amounts(),
            chart_values,
            charts,
            latency_curves: both.curves(),
            rows: both.rows(),
            verdicts: both.verdicts(),
            consistency: PerRun { a: both.a.checks().consistency(), b: both.b.checks().consistency() },
            violations: both.b.checks().violations(),
            invariant_violations: both.b.checks().invariant_violation_marks(),
            grades: Grades::of(both.b),
            missed_faults: both.missed_faults(),
            dropped_settings: both.dropped_settings(),
            compared_until: both.a.now(),
            is_pending,
        })
    }
}

/// A snapshot of the comparison for the panels.
pub struct ComparisonResults {
    /// The display names of both runs.
    pub titles: PerRun<String>,
    /// The intervals in the second run's timeline lanes.
    pub bands: Vec<Band>,
    /// The second run's timeline lanes that plot a quantity.
    pub amounts: Vec<AmountLane>,
    /// Charts with one line per run.
    pub charts: Vec<Chart>,
    /// For each chart, the values of both runs at the cursor.
    pub chart_values: Vec<Vec<Option<f64>>>,
    /// The latency distribution of each run.
    pub latency_curves: PerRun<LatencyCurve>,
    /// Summary metrics of both runs.
    pub rows: Vec<MetricComparison>,
    /// Each property's verdicts, and its outcome in each run.
    pub verdicts: Vec<(VerdictComparison, [Option<Grade>; 2])>,
    /// The checker's verdict on each run's client history.
    pub consistency: PerRun<Option<Consistency>>,
    /// The second run's consistency violations.
    pub violations: Vec<EventMark>,
    /// The second run's invariant violations.
    pub invariant_violations: Vec<EventMark>,
    /// The grades of `violations` and `invariant_violations`.
    pub grades: Grades,
    /// For each run, a sentence about a fault that hit only the other run.
    pub missed_faults: [Option<String>; 2],
    /// Sentences about the settings that the second run lacks.
    pub dropped_settings: Vec<String>,
    /// The time up to which the results count both runs.
    pub compared_until: u64,
    /// Whether the second run has yet to reach that time, so that its figures cannot be compared.
    pub is_pending: bool,
}

/// Returns the name to display for a branch. The main branch's own name is empty.
pub fn branch_title(name: &str) -> String {
    if name.is_empty() { translate("branch-main", &[]) } else { name.to_owned() }
}
