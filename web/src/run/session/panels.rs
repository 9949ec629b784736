//! The snapshot of the run that the panels display.

use netsplit_lab::operator::Remedy;
use netsplit_lab::scenario::Duration;
use netsplit_lab::{
    Amounts, Band, BranchFrame, Chart, Consistency, Experiment, FaultBlock, Grade, LogPage, Plot,
};

use super::Session;
use super::stops::CHECKER_STEPS_PER_FRAME;
use crate::out_of_line;
use crate::verdict::model::OperationCounts;

/// The position of a violation or an invariant breach in the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventMark {
    pub event: u64,
    pub time: u64,
}

impl EventMark {
    /// Converts the `(event, time)` pairs that [`Experiment`] returns.
    pub fn from_pairs(pairs: Vec<(u64, u64)>) -> Vec<Self> {
        pairs.into_iter().map(|(event, time)| Self { event, time }).collect()
    }
}

/// The grade of each violation and each invariant breach, in the order of their marks.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Grades {
    pub violations: Vec<Grade>,
    pub breaches: Vec<Grade>,
}

impl Grades {
    pub fn of(experiment: &Experiment) -> Self {
        Self { violations: experiment.violation_grades(), breaches: experiment.breach_grades() }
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

/// What the panels show; made a few times a second.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Panels {
    /// The cursor (ns).
    pub now: u64,
    /// Simulated so far (ns).
    pub frontier: u64,
    /// The run's length (ns).
    pub duration: u64,
    /// Clients' operations.
    pub operations: OperationCounts,
    /// The number of landmarks (faults, violations and story moments) up to the cursor.
    pub landmarks_passed: usize,
    /// The number of landmarks simulated so far.
    pub landmark_count: usize,
    /// What clients saw, judged up to the cursor.
    pub consistency: Option<Consistency>,
    /// Operations that nothing explains: event and instant (ns).
    pub violations: Vec<EventMark>,
    /// Invariants that were broken: event and instant (ns).
    pub breaches: Vec<EventMark>,
    /// What each of the violations comes to, and each of the breaches.
    pub grades: Grades,
    /// What it says about the promise to answer that some requests were not answered just now.
    pub availability_grade: Option<Grade>,
    /// The step that an operator has to take before the system serves again.
    pub remedy: Option<Remedy>,
    /// Settings that make no sense together.
    pub warnings: Vec<String>,
    /// Faults as blocks.
    pub faults: Vec<FaultBlock>,
    /// Bands of the lanes.
    pub bands: Vec<Band>,
    /// Amounts of the lanes under them.
    pub amounts: Vec<Amounts>,
    /// Charts.
    pub charts: Vec<Chart>,
    /// Measures against each other.
    pub plots: Vec<Plot>,
    /// The event log around the cursor.
    pub log: LogPage,
    /// Courses of events, the main one first.
    pub branches: Vec<BranchFrame>,
}

impl Session {
    /// Takes a snapshot of the data that the panels display.
    pub fn panels(&mut self, options: PanelOptions) -> Panels {
        let PanelOptions { log_entries, charts } = options;
        self.checker_behind = !self.branches.current_mut().judge(8 * CHECKER_STEPS_PER_FRAME);
        let now = self.branches.current().now();
        let marks = self.landmarks();
        Panels {
            landmarks_passed: marks.partition_point(|mark| *mark <= now),
            landmark_count: marks.len(),
            now,
            frontier: self.branches.current().frontier(),
            duration: self.branches.current().duration(),
            operations: self.operation_counts(),
            consistency: self.branches.current().consistency(),
            violations: EventMark::from_pairs(self.branches.current().violations()),
            breaches: EventMark::from_pairs(self.branches.current().breach_marks()),
            grades: Grades::of(self.branches.current()),
            availability_grade: self.branches.current().unanswered(),
            remedy: self.branches.current().remedy(),
            warnings: self.branches.current().setting_warnings(),
            faults: self.branches.current().faults(),
            bands: self.branches.current().bands(),
            amounts: self.branches.current().amounts(),
            charts: if charts { out_of_line(|| self.branches.current().charts()) } else { Vec::new() },
            plots: if charts { out_of_line(|| self.branches.current().plots()) } else { Vec::new() },
            log: self.branches.current().log_around(None, log_entries, 0),
            branches: self.branches.list(),
        }
    }

    fn operation_counts(&self) -> OperationCounts {
        let x = self.branches.current();
        let (tally, whole) = (x.tally(), x.finished());
        let (mut ok, mut failed, mut waiting) = (tally.ok, tally.failed, tally.waiting(x.now()));
        if whole || x.document().workload.warm_up > Duration::ZERO {
            (ok, failed, waiting) = x.answered();
        }
        let (span_ok, span_failed) = if whole { (ok, failed) } else { tally.recent(x.now()) };
        OperationCounts {
            ok,
            failed,
            open: tally.open(),
            overdue: waiting,
            covers_whole_run: whole,
            window_ok: span_ok,
            window_failed: span_failed,
        }
    }
}
