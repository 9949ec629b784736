//! The snapshot of the run that the panels display.

use netsplit_lab::check::failures::{self, Startup};
use netsplit_lab::check::remedy::Remedy;
use netsplit_lab::present::titles::{described_faults, with_titles};
use netsplit_lab::run::experiment::statistics;
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::{
    AmountLane, Band, BranchFrame, Chart, Consistency, Experiment, FaultBlock, Grade, LogPage, Plot,
};
use netsplit_on_demand::{on_demand, part};

use super::Session;
use super::stops::CHECKER_STEPS_PER_FRAME;
use crate::session::loading::parts::if_loaded;

/// The checker's step budget per snapshot. It exceeds a frame's, because snapshots are less frequent.
const CHECKER_STEPS_PER_SNAPSHOT: u64 = 8 * CHECKER_STEPS_PER_FRAME;

/// The two kinds of violation. A run numbers the violations of each kind separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViolationKind {
    /// Clients observed results that the consistency model forbids.
    Consistency,
    /// The nodes' internal state broke one of the system's invariants.
    Invariant,
}

/// The grade of each consistency violation and each invariant violation, in the order of their marks.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Grades {
    pub violations: Vec<Grade>,
    pub invariant_violations: Vec<Grade>,
}

impl Grades {
    pub fn of(experiment: &Experiment) -> Self {
        Self {
            violations: experiment.checks().violation_grades(),
            invariant_violations: experiment.checks().invariant_violation_grades(),
        }
    }
}

/// Which of the expensive parts of [`Panels`] to compute.
#[derive(Clone, Copy, Default)]
pub struct PanelOptions {
    /// The number of event log entries to include, ending at the cursor.
    pub log_entries: usize,
    /// Whether to include charts and plots.
    pub charts: bool,
}

/// A snapshot of the run for the panels, taken a few times per second. Times are in nanoseconds.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Panels {
    /// The cursor's time.
    pub now: u64,
    /// The latest time simulated so far.
    pub frontier: u64,
    pub duration: u64,
    pub operations: OperationCounts,
    /// The requests that failed during the first election.
    pub startup: Option<Startup>,
    /// The number of landmarks (see [`Session::landmarks`]) up to the cursor.
    pub landmarks_passed: usize,
    /// The number of landmarks simulated so far.
    pub landmark_count: usize,
    /// The checker's verdict on the client history up to the cursor.
    pub consistency: Option<Consistency>,
    /// The consistency violations found so far.
    pub violations: Vec<EventMark>,
    /// The invariant violations found so far.
    pub invariant_violations: Vec<EventMark>,
    pub grades: Grades,
    /// The operator action that the system needs before it can serve requests again.
    pub remedy: Option<Remedy>,
    /// Warnings about conflicting settings.
    pub warnings: Vec<String>,
    pub faults: Vec<FaultBlock>,
    /// The faults that have an effect at the cursor.
    pub active_faults: Vec<FaultBlock>,
    /// The intervals drawn in the timeline's lanes.
    pub bands: Vec<Band>,
    /// The timeline lanes that plot a quantity.
    pub amounts: Vec<AmountLane>,
    /// Metrics over time.
    pub charts: Vec<Chart>,
    /// For each chart, the values of its lines at the cursor.
    pub chart_values: Vec<Vec<Option<f64>>>,
    /// Metrics plotted against each other.
    pub plots: Vec<Plot>,
    /// The latest event log entries up to the cursor.
    pub log: LogPage,
    /// All branches, starting with the main one.
    pub branches: Vec<BranchFrame>,
}

impl Session {
    /// Takes a snapshot of the data that the panels display.
    pub fn panels(&mut self, options: PanelOptions) -> Panels {
        let PanelOptions { log_entries, charts } = options;
        let caught_up = self.branches.current_mut().run_checker(CHECKER_STEPS_PER_SNAPSHOT);
        self.checker_behind = !caught_up;
        let experiment = self.branches.current();
        let now = experiment.now();
        let landmarks = self.landmarks();
        let startup = failures::startup(experiment);
        let build_charts = || {
            let series = experiment.time_series();
            let mut charts = series.charts();
            let mut values = series.current_values(&charts);
            for (chart, current) in series.endpoint_charts() {
                charts.push(chart);
                values.push(current);
            }
            (values, charts, series.plots())
        };
        let (chart_values, charts, plots) =
            if charts { on_demand!(part::VIEWER, build_charts()) } else { Default::default() };
        Panels {
            landmarks_passed: landmarks.partition_point(|time| *time <= now),
            landmark_count: landmarks.len(),
            now,
            frontier: experiment.frontier(),
            duration: experiment.duration(),
            operations: operation_counts(experiment, startup),
            startup,
            // The home page shows no verdicts.
            consistency: if_loaded!(part::VIEWER, experiment.checks().consistency()),
            violations: experiment.checks().violations(),
            invariant_violations: experiment.checks().invariant_violation_marks(),
            grades: if_loaded!(part::VIEWER, Grades::of(experiment)),
            remedy: if_loaded!(part::VIEWER, experiment.checks().remedy()),
            warnings: if_loaded!(
                part::VIEWER,
                [
                    experiment.diagnostics().setting_warnings(),
                    experiment.diagnostics().run_warnings(),
                    experiment.diagnostics().ignored_settings()
                ]
                .concat()
            ),
            // The words for links and partitions load with the viewer.
            faults: if_loaded!(part::VIEWER, Some(described_faults(experiment)))
                .unwrap_or_else(|| with_titles(experiment, experiment.faults())),
            active_faults: with_titles(experiment, experiment.active_faults()),
            bands: experiment.time_series().bands(),
            amounts: experiment.time_series().amounts(),
            charts,
            chart_values,
            plots,
            log: experiment.event_log().page(None, log_entries, 0),
            branches: self.branches.list(),
        }
    }
}

/// Counts the operations of a run up to its cursor.
pub fn operation_counts(experiment: &Experiment, startup: Option<Startup>) -> OperationCounts {
    let tally = experiment.tally();
    let finished = experiment.finished();
    let statistics::OperationCounts { ok, failed, overdue } = experiment.operation_counts();
    let (window_ok, window_failed, window_overdue) = if finished {
        (ok, failed, overdue)
    } else {
        let second = experiment.last_second();
        (second.ok, second.unsuccessful(), tally.overdue_count(experiment.now()))
    };
    OperationCounts {
        ok,
        failed,
        open: tally.open_count(),
        overdue,
        covers_whole_run: finished,
        window_ok,
        window_failed,
        window_overdue,
        only_startup_failed: startup.is_some_and(|startup| tally.failed <= startup.failed_with_warm_up),
    }
}

/// Counts of client operations up to the playhead.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OperationCounts {
    /// Operations that succeeded.
    pub ok: u64,
    /// Operations that were refused, failed or timed out.
    pub failed: u64,
    /// Operations that are still in progress.
    pub open: u64,
    /// The open operations that have waited longer than usual.
    pub overdue: u64,
    /// Whether the availability window is the whole run after the warm-up, as it is once the run has ended.
    /// Otherwise, the window is the last second.
    pub covers_whole_run: bool,
    /// Operations that succeeded within the window.
    pub window_ok: u64,
    /// Operations that failed within the window. Open operations do not count.
    pub window_failed: u64,
    /// Like `overdue`, but it includes the warm-up whenever the window does.
    pub window_overdue: u64,
    /// Whether every failure so far is due to the first election.
    pub only_startup_failed: bool,
}
