//! What the sheets beside the stage show: why a violation is one, and what partitions cost. Plain Rust.

use std::rc::Rc;

use netsplit_lab::{Around, Cap, Measured, Row};

use super::session::Session;

/// Events of a compared run between two looks at the clock.
const SLICE: u64 = 400;
/// Steps that each model may take: some milliseconds.
const MODELS: u64 = 40_000;

/// What lies beside the stage in place of the panels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// Why a violation is one, by its index.
    Why(usize),
    /// What a partition cost, by its place among them.
    Cap(usize),
    /// The scenario over many seeds.
    Sweep,
}

/// What a hand does to the sheets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SheetDeed {
    /// Opens one, or goes back to the stage.
    Turn(Option<Sheet>),
    /// A consistency model that is asked for, by its id.
    Model(String),
    /// To an operation that nothing explains, by its index, at its instant (ns).
    Violation(usize, u64),
    /// To an invariant that was broken, by its index, at its instant (ns).
    Breach(usize, u64),
}

/// What the sheets show, made when one opens or when the run became another one.
pub struct Sheets {
    /// Which violation is drawn, its event and instant (ns), and the operations around it.
    pub around: Option<((usize, (u64, u64)), Rc<Around>)>,
    /// What the runs that are compared came to so far.
    pub measured: Vec<Measured>,
    /// How far they are (thousandths).
    pub capped: u64,
    /// What every model says up to the cursor.
    pub judged: Vec<Row>,
    /// The consistency model that is asked for, by its id; the strongest where it is empty.
    pub model: String,
    /// How large the drawing is (px).
    pub size: (f64, f64),
    cap: Option<Cap>,
    /// At which event the models were asked.
    judged_at: Option<u64>,
}

impl Default for Sheets {
    fn default() -> Self {
        Self {
            around: None,
            measured: Vec::new(),
            capped: 0,
            judged: Vec::new(),
            model: String::new(),
            size: (780.0, 540.0),
            cap: None,
            judged_at: None,
        }
    }
}

impl Sheets {
    /// The run has become another one.
    pub fn forget(&mut self) {
        (self.around, self.cap, self.judged_at) = (None, None, None);
    }

    /// Whether this sheet is about to find out which runs it compares.
    pub fn begins(&self, open: Sheet) -> bool {
        matches!(open, Sheet::Cap(_)) && self.cap.is_none()
    }

    /// Brings what a sheet shows up to the run; `violations` are those of the panels. False where that is no longer there.
    pub fn bring(&mut self, open: Sheet, session: &Session, violations: &[(u64, u64)]) -> bool {
        match open {
            Sheet::Why(index) => {
                let Some(mark) = violations.get(index).copied() else {
                    self.around = None;
                    return false;
                };
                if self.around.as_ref().is_none_or(|(known, _)| *known != (index, mark)) {
                    self.around = session.around(index).map(|around| ((index, mark), Rc::new(around)));
                }
                // While it plays the playhead is too quick for all models.
                let still = !session.playback.playing && session.goal.is_none();
                if still && self.judged_at != Some(session.events()) {
                    self.judged = session.judged(MODELS);
                    self.judged_at = Some(session.events());
                }
            }
            Sheet::Cap(_) if self.cap.is_none() => {
                self.cap = session.cap();
                self.measured.clear();
                self.capped = 0;
            }
            Sheet::Cap(_) | Sheet::Sweep => {}
        }
        true
    }

    /// Goes on with the runs that are compared, for so long (ms by `clock`). True where there is something new to show.
    pub fn measure(&mut self, budget: f64, clock: impl Fn() -> f64) -> bool {
        let Some(cap) = self.cap.as_mut().filter(|_| self.capped < 1000) else { return false };
        let start = clock();
        while !cap.work(SLICE) && clock() - start < budget {}
        let done = cap.progress();
        let new = done / 50 != self.capped / 50;
        self.capped = done;
        if new {
            self.measured = cap.measured();
        }
        new
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::opening::{self, Opening};
    use netsplit_lab::default_scenario;
    use netsplit_lab::scenario::{Duration, Fault, Target};

    #[test]
    fn what_partitions_cost_is_measured_bit_by_bit() {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = Duration::from_secs(4);
        let mut cut = Fault::new(Duration::from_secs(2), "partition");
        (cut.lasts, cut.target) =
            (Some(Duration::from_secs(1)), Target::Groups(vec![vec!["n1".to_owned(), "n2".to_owned()]]));
        scenario.faults.push(cut);
        let mut session = Session::open(scenario).expect("valid");
        session.return_to(session.duration(), f64::MAX, || 0.0);
        let mut sheets = Sheets::default();
        assert!(!sheets.measure(0.0, || 0.0), "nothing is open");
        assert!(sheets.bring(Sheet::Cap(0), &session, &[]));
        while sheets.capped < 1000 {
            sheets.measure(f64::MAX, || 0.0);
        }
        let cuts: Vec<usize> = sheets.measured.iter().map(|run| run.cuts.len()).collect();
        assert_eq!(cuts, [1, 1, 1], "{}", sheets.capped);
        sheets.forget();
        assert!(!sheets.measure(0.0, || 0.0));
    }

    #[test]
    fn a_violation_is_shown_until_the_run_is_another_one() {
        let Opening::Scenario(scenario) = opening::from_gallery("deposed-leader-reads") else {
            panic!("no such scenario")
        };
        let mut session = Session::open(*scenario).expect("valid");
        session.return_to(session.duration(), f64::MAX, || 0.0);
        let violations = session.panels(None, (0, 0), false).violations;
        let mut sheets = Sheets::default();
        assert!(!sheets.bring(Sheet::Why(violations.len()), &session, &violations));
        assert!(!violations.is_empty() && sheets.bring(Sheet::Why(0), &session, &violations));
        assert!(sheets.around.is_some() && !sheets.judged.is_empty());
    }
}
