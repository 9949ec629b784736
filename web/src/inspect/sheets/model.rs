//! The data behind the witness and CAP sheets, and the messages that control them.
//!
//! A sheet temporarily replaces the stage. The witness sheet ("Show why") explains a consistency violation,
//! and the CAP sheet shows what a partition cost.

use std::rc::Rc;

use netsplit_lab::run::marks::EventMark;
use netsplit_lab::{CapAnalysis, CheckResult, Measurement, Nanos, WitnessContext};
use netsplit_on_demand::part;

use crate::session::intent::FeatureMsg;
use crate::session::intent::overlay::Sheet;
use crate::session::loading::systems::for_scenario;
use crate::session::simulation::Session;

/// The number of events that the CAP analysis simulates before it checks its time budget again.
const EVENTS_PER_SLICE: u64 = 400;
/// The checker's step budget for each consistency model, which amounts to a few milliseconds.
const CHECKER_STEP_BUDGET: u64 = 40_000;
/// The CAP sheet gets new results each time that the analysis advances by this much.
const PERMILLE_PER_UPDATE: u64 = 50;

/// A user action that concerns sheets or violations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SheetMsg {
    /// Opens a sheet. `None` returns to the stage.
    Open(Option<Sheet>),
    /// Selects a consistency model by id in the witness sheet.
    SelectModel(String),
    /// Pauses at a consistency violation (`time` is) and selects it.
    GoToViolation { index: usize, time: Nanos },
    /// Pauses at an invariant violation (`time` is) and selects it.
    GoToInvariantViolation { index: usize, time: Nanos },
}

impl FeatureMsg for SheetMsg {
    fn parts(&self) -> Vec<&'static str> {
        match self {
            Self::Open(Some(_)) => vec![part::SHEETS],
            _ => Vec::new(),
        }
    }
}

/// The violation that the "Show why" sheet explains.
pub struct Witness {
    /// Its index among the run's violations.
    index: usize,
    /// The event that caused it. An edit can put a different violation at the same index.
    mark: EventMark,
    /// The operations around the violation.
    pub context: Rc<WitnessContext>,
}

/// Cached results for the sheets. They are computed when a sheet opens, and again after the run changes.
pub struct SheetData {
    /// The violation that the witness sheet shows.
    pub witness: Option<Witness>,
    /// The measurements of the CAP analysis so far, one per compared run.
    pub cap_results: Vec<Measurement>,
    /// The progress of the CAP analysis, from 0 to 1000.
    pub cap_permille: u64,
    /// The result of checking the history up to the playhead against each consistency model.
    pub model_verdicts: Vec<CheckResult>,
    /// The id of the selected consistency model. An empty id selects the strongest model.
    pub selected_model: String,
    /// The width and height available to the witness chart (px).
    pub drawing_size: (f64, f64),
    cap_analysis: Option<CapAnalysis>,
    /// The run's event count when `model_verdicts` was computed.
    checked_at_event: Option<u64>,
}

impl Default for SheetData {
    fn default() -> Self {
        Self {
            witness: None,
            cap_results: Vec::new(),
            cap_permille: 0,
            model_verdicts: Vec::new(),
            selected_model: String::new(),
            drawing_size: (780.0, 540.0),
            cap_analysis: None,
            checked_at_event: None,
        }
    }
}

impl SheetData {
    /// Marks the cached results as outdated. Call this after the run changes.
    pub fn invalidate(&mut self) {
        self.witness = None;
        self.cap_analysis = None;
        self.checked_at_event = None;
    }

    /// Whether refreshing `sheet` would start a new CAP analysis.
    pub fn starts_cap_analysis(&self, sheet: Sheet) -> bool {
        matches!(sheet, Sheet::Cap(_)) && self.cap_analysis.is_none()
    }

    /// Updates the data that `sheet` shows. Returns `false` if its violation is no longer among `violations`.
    pub fn refresh(&mut self, sheet: Sheet, session: &Session, violations: &[EventMark]) -> bool {
        match sheet {
            Sheet::Witness(index) => {
                let Some(mark) = violations.get(index).copied() else {
                    self.witness = None;
                    return false;
                };
                let is_cached = self
                    .witness
                    .as_ref()
                    .is_some_and(|witness| witness.index == index && witness.mark == mark);
                if !is_cached {
                    let context = session.witness_context(index);
                    self.witness = context.map(|context| Witness { index, mark, context: Rc::new(context) });
                }
                // Checking every model takes too long to keep up with playback.
                let is_paused = !session.playback.playing && session.seek_target.is_none();
                if is_paused && self.checked_at_event != Some(session.event_count()) {
                    self.model_verdicts = session.check_all_models(CHECKER_STEP_BUDGET);
                    self.checked_at_event = Some(session.event_count());
                }
            }
            Sheet::Cap(_) if self.cap_analysis.is_none() => {
                self.cap_analysis = session.cap_analysis();
                self.cap_results.clear();
                self.cap_permille = 0;
            }
            Sheet::Cap(_) | Sheet::Sweep => {}
        }
        true
    }

    /// Runs the CAP analysis for about `budget_ms`. Returns whether `cap_results` was updated, which happens
    /// after every 5% of progress.
    pub fn advance_cap_analysis(&mut self, budget_ms: f64, now_ms: impl Fn() -> f64) -> bool {
        let Some(cap_analysis) = self.cap_analysis.as_mut().filter(|_| self.cap_permille < 1000) else {
            return false;
        };
        let start_ms = now_ms();
        let has_time_left = || now_ms() - start_ms < budget_ms;
        // `advance` returns `true` once the analysis is finished.
        while !cap_analysis.advance(EVENTS_PER_SLICE) && has_time_left() {}
        let permille = cap_analysis.progress();
        let has_progressed = permille / PERMILLE_PER_UPDATE != self.cap_permille / PERMILLE_PER_UPDATE;
        self.cap_permille = permille;
        if has_progressed {
            self.cap_results = cap_analysis.measurements();
        }
        has_progressed
    }
}

/// Lists the systems that must be loaded before the CAP analysis can run.
pub fn cap_systems(session: &Session) -> Vec<&'static str> {
    session.cap_scenarios().iter().flat_map(for_scenario).collect()
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;
    use netsplit_lab::scenario::{Duration, Fault, Target};

    use super::*;
    use crate::session::navigation::request::{self, OpenRequest};
    use crate::session::simulation::panels::PanelOptions;

    const UNLIMITED_MS: f64 = f64::MAX;

    #[test]
    fn cap_analysis_runs_incrementally() {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = Duration::from_secs(4);
        let mut partition = Fault::new(Duration::from_secs(2), "partition");
        partition.lasts = Some(Duration::from_secs(1));
        partition.target = Target::Groups(vec![vec!["n1".to_owned(), "n2".to_owned()]]);
        scenario.faults.push(partition);
        let mut session = Session::open(scenario).expect("valid");
        session.seek_eagerly(session.duration(), UNLIMITED_MS, || 0.0);
        let mut sheets = SheetData::default();
        assert!(!sheets.advance_cap_analysis(0.0, || 0.0), "nothing is open");
        assert!(sheets.refresh(Sheet::Cap(0), &session, &[]));
        while sheets.cap_permille < 1000 {
            sheets.advance_cap_analysis(UNLIMITED_MS, || 0.0);
        }
        let partition_counts: Vec<usize> =
            sheets.cap_results.iter().map(|run| run.partitions.len()).collect();
        assert_eq!(partition_counts, [1, 1, 1], "{}", sheets.cap_permille);
        sheets.invalidate();
        assert!(!sheets.advance_cap_analysis(0.0, || 0.0));
    }

    #[test]
    fn witness_sheet_needs_an_existing_violation() {
        let OpenRequest::Scenario(scenario) = request::from_gallery("deposed-leader-reads") else {
            panic!("no such scenario")
        };
        let mut session = Session::open(*scenario).expect("valid");
        session.seek_eagerly(session.duration(), UNLIMITED_MS, || 0.0);
        let violations = session.panels(PanelOptions::default()).violations;
        let mut sheets = SheetData::default();
        assert!(!sheets.refresh(Sheet::Witness(violations.len()), &session, &violations));
        assert!(!violations.is_empty() && sheets.refresh(Sheet::Witness(0), &session, &violations));
        assert!(sheets.witness.is_some() && !sheets.model_verdicts.is_empty());
    }
}
