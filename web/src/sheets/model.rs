//! What the sheets beside the stage show: why a violation is one, and what partitions cost. Plain Rust.

use std::rc::Rc;

use netsplit_lab::{Around, Cap, Measured, Row};

use crate::run::session::Session;
use crate::run::session::panels::EventMark;

/// Events of a compared run between two looks at the clock.
const SLICE: u64 = 400;
/// Steps that each model may take: some milliseconds.
const MODELS: u64 = 40_000;

/// What lies beside the stage in place of the panels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// Why a violation is one, by its index.
    Witness(usize),
    /// What a partition cost, by its place among them.
    Cap(usize),
    /// The scenario over many seeds.
    Sweep,
}

/// What a hand does to the sheets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SheetMsg {
    /// Opens one, or goes back to the stage.
    Open(Option<Sheet>),
    /// A consistency model that is asked for, by its id.
    SelectModel(String),
    /// To an operation that nothing explains, by its index, at its instant (ns).
    GoToViolation { index: usize, time: u64 },
    /// To an invariant that was broken, by its index, at its instant (ns).
    GoToBreach { index: usize, time: u64 },
}

/// The violation that the "Show why" sheet explains.
pub struct Witness {
    /// Its index among the run's violations.
    index: usize,
    mark: EventMark,
    /// The operations around the violation.
    pub context: Rc<Around>,
}

/// What the sheets show, made when one opens or when the run became another one.
pub struct SheetData {
    /// Which violation is drawn, its event and instant (ns), and the operations around it.
    pub witness: Option<Witness>,
    /// What the runs that are compared came to so far.
    pub cap_results: Vec<Measured>,
    /// How far they are (thousandths).
    pub cap_permille: u64,
    /// What every model says up to the cursor.
    pub model_verdicts: Vec<Row>,
    /// The consistency model that is asked for, by its id; the strongest where it is empty.
    pub selected_model: String,
    /// How large the drawing is (px).
    pub drawing_size: (f64, f64),
    cap: Option<Cap>,
    /// At which event the models were asked.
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
            cap: None,
            checked_at_event: None,
        }
    }
}

impl SheetData {
    /// The run has become another one.
    pub fn invalidate(&mut self) {
        (self.witness, self.cap, self.checked_at_event) = (None, None, None);
    }

    /// Whether this sheet is about to find out which runs it compares.
    pub fn starts_cap_analysis(&self, open: Sheet) -> bool {
        matches!(open, Sheet::Cap(_)) && self.cap.is_none()
    }

    /// Brings what a sheet shows up to the run; `violations` are those of the panels. False where that is no longer there.
    pub fn refresh(&mut self, open: Sheet, session: &Session, violations: &[EventMark]) -> bool {
        match open {
            Sheet::Witness(index) => {
                let Some(mark) = violations.get(index).copied() else {
                    self.witness = None;
                    return false;
                };
                if self.witness.as_ref().is_none_or(|witness| (witness.index, witness.mark) != (index, mark))
                {
                    self.witness = session.witness_context(index).map(|around| Witness {
                        index,
                        mark,
                        context: Rc::new(around),
                    });
                }
                // While it plays the playhead is too quick for all models.
                let still = !session.playback.playing && session.seek_target.is_none();
                if still && self.checked_at_event != Some(session.event_count()) {
                    self.model_verdicts = session.check_all_models(MODELS);
                    self.checked_at_event = Some(session.event_count());
                }
            }
            Sheet::Cap(_) if self.cap.is_none() => {
                self.cap = session.cap_analysis();
                self.cap_results.clear();
                self.cap_permille = 0;
            }
            Sheet::Cap(_) | Sheet::Sweep => {}
        }
        true
    }

    /// Goes on with the runs that are compared, for so long (ms by `clock`). True where there is something new to show.
    pub fn advance_cap_analysis(&mut self, budget: f64, clock: impl Fn() -> f64) -> bool {
        let Some(cap) = self.cap.as_mut().filter(|_| self.cap_permille < 1000) else { return false };
        let start = clock();
        while !cap.work(SLICE) && clock() - start < budget {}
        let done = cap.progress();
        let new = done / 50 != self.cap_permille / 50;
        self.cap_permille = done;
        if new {
            self.cap_results = cap.measured();
        }
        new
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;
    use netsplit_lab::scenario::{Duration, Fault, Target};

    use super::*;
    use crate::navigation::request::{self, OpenRequest};
    use crate::run::session::panels::PanelOptions;

    #[test]
    fn what_partitions_cost_is_measured_bit_by_bit() {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = Duration::from_secs(4);
        let mut cut = Fault::new(Duration::from_secs(2), "partition");
        (cut.lasts, cut.target) =
            (Some(Duration::from_secs(1)), Target::Groups(vec![vec!["n1".to_owned(), "n2".to_owned()]]));
        scenario.faults.push(cut);
        let mut session = Session::open(scenario).expect("valid");
        session.seek_eagerly(session.duration(), f64::MAX, || 0.0);
        let mut sheets = SheetData::default();
        assert!(!sheets.advance_cap_analysis(0.0, || 0.0), "nothing is open");
        assert!(sheets.refresh(Sheet::Cap(0), &session, &[]));
        while sheets.cap_permille < 1000 {
            sheets.advance_cap_analysis(f64::MAX, || 0.0);
        }
        let cuts: Vec<usize> = sheets.cap_results.iter().map(|run| run.cuts.len()).collect();
        assert_eq!(cuts, [1, 1, 1], "{}", sheets.cap_permille);
        sheets.invalidate();
        assert!(!sheets.advance_cap_analysis(0.0, || 0.0));
    }

    #[test]
    fn a_violation_is_shown_until_the_run_is_another_one() {
        let OpenRequest::Scenario(scenario) = request::from_gallery("deposed-leader-reads") else {
            panic!("no such scenario")
        };
        let mut session = Session::open(*scenario).expect("valid");
        session.seek_eagerly(session.duration(), f64::MAX, || 0.0);
        let violations = session.panels(PanelOptions::default()).violations;
        let mut sheets = SheetData::default();
        assert!(!sheets.refresh(Sheet::Witness(violations.len()), &session, &violations));
        assert!(!violations.is_empty() && sheets.refresh(Sheet::Witness(0), &session, &violations));
        assert!(sheets.witness.is_some() && !sheets.model_verdicts.is_empty());
    }
}
