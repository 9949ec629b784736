//! [`Runner`]: measures a cell with each seed.

use netsplit_scenario::{Scenario, Seed};
use netsplit_sim::small;
use serde::{Deserialize, Serialize};

use super::Scorecard;
use super::measures::{Measures, Trial};
use super::table::algorithm_of;
use super::words::Wording;
use crate::i18n::text::translate;
use crate::present::export::document::Tone;
use crate::run::timeline::entry::Origin;
use crate::teach::explanation::disturbances;

/// The result of a cell.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome(
    /// The runs from the least harmed to the worst, or the reason why there are none.
    pub(super) Result<Vec<Measures>, String>,
);

impl Outcome {
    /// The outcome of a cell whose runner has crashed.
    pub fn crashed() -> Self {
        Self(Err(translate("scorecard-crashed", &[])))
    }
}

/// Runs cells. It keeps the runs of the latest row without any column, which all of that row's cells are compared with.
#[derive(Default)]
pub struct Runner {
    row: Scenario,
    healthy: Vec<(u64, Trial)>,
}

impl Runner {
    /// Measures the cell with this number.
    pub fn run(&mut self, scorecard: &Scorecard, cell: usize) -> Outcome {
        Outcome(self.run_seeds(scorecard, cell))
    }

    fn run_seeds(&mut self, scorecard: &Scorecard, cell: usize) -> Result<Vec<Measures>, String> {
        let plan = scorecard.cells[cell].as_ref()?;
        let row = &scorecard.rows[cell / scorecard.column_count()];
        if self.row != *row {
            self.row = row.clone();
            self.healthy = Vec::new();
        }
        self.healthy.retain(|(seed, _)| scorecard.seeds.contains(seed));
        let too_large = || translate("scorecard-too-many-events", &[]);
        let mut runs = Vec::new();
        for &seed in &scorecard.seeds {
            let position =
                self.healthy.iter().position(|(other, _)| *other == seed).unwrap_or(self.healthy.len());
            if position == self.healthy.len() {
                let scenario = Scenario { seed: Seed::from_value(seed), ..row.clone() };
                self.healthy.push((seed, Trial::run(&scenario, row).ok_or_else(too_large)?));
            }
            let healthy = &self.healthy[position].1;
            if plan.scenario == *row {
                runs.push(Measures::new(healthy, None));
                continue;
            }
            let trial = Trial::run(&plan.with_seed(seed), row).ok_or_else(too_large)?;
            if has_ignored_action(&trial, row) {
                return Err(translate("scorecard-action-ignored", &[]));
            }
            runs.push(Measures::of_cell(&trial, healthy));
        }
        small::sort_by_key(&mut runs, Measures::severity);
        Ok(runs)
    }
}

/// Says what a run's faults do to it, in the words of a cell. Returns `None` if the run is too large to measure.
pub fn worst_harm(scenario: &Scenario) -> Option<(String, Tone)> {
    let row = Scenario { faults: Vec::new(), ..scenario.clone() };
    let run = Measures::of_cell(&Trial::run(scenario, &row)?, &Trial::run(&row, &row)?);
    let wording = Wording { run: &run, algorithm: algorithm_of(scenario) };
    let phrases = [wording.headline().text()].into_iter().chain(wording.details().into_iter().take(1));
    Some((Vec::from_iter(phrases).join(" · "), wording.tone()))
}

fn has_ignored_action(trial: &Trial, row: &Scenario) -> bool {
    let run = &trial.experience.run;
    let performed = disturbances(run);
    (row.actions.len()..run.document().actions.len())
        .any(|index| performed.iter().all(|(_, origin)| *origin != Origin::Action(index)))
}
