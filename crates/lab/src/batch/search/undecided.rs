//! Counts the runs of a search that neither violate a promise nor show that it holds. They are no evidence for it.

use serde::{Deserialize, Serialize};

use crate::check::grade::Grade;
use crate::check::models::MODEL_IDS;
use crate::check::promises::{CheckResult, Gist};
use crate::i18n::text::translate;

/// The runs in which one promise was undecided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndecidedPromise {
    /// The promise's id.
    pub promise: String,
    pub runs: u64,
    /// Those of the runs that had no operations of the kind that the promise covers.
    pub runs_without_operations: u64,
    /// The lowest seed among the runs.
    pub seed: u64,
    /// Why the run with that seed was undecided.
    pub reason: String,
}

/// The promises that were undecided in some runs, sorted by id. The order in which runs are added does not matter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct UndecidedRuns(Vec<UndecidedPromise>);

impl UndecidedRuns {
    /// Finds those of the `attacked` promises that the results of one run leave undecided.
    pub(super) fn of_run(seed: u64, attacked: &[String], results: &[CheckResult]) -> Self {
        let mut undecided = Self::default();
        for id in attacked {
            let (reason, lacks_operations) = match results.iter().find(|result| result.id == *id) {
                Some(result) if result.grade == Grade::Undecided => {
                    (result.sentence.clone(), result.gist == Some(Gist::NoOperations))
                }
                // A model has no result if no operation has succeeded, whereas an invariant has none if it holds.
                None if MODEL_IDS.contains(&id.as_str()) => (translate("judged-undecided-empty", &[]), true),
                _ => continue,
            };
            undecided.add(UndecidedPromise {
                promise: id.clone(),
                runs: 1,
                runs_without_operations: u64::from(lacks_operations),
                seed,
                reason,
            });
        }
        undecided
    }

    /// Adds the counts of other seeds.
    pub fn merge(&mut self, other: Self) {
        for promise in other.0 {
            self.add(promise);
        }
    }

    fn add(&mut self, new: UndecidedPromise) {
        match self.0.binary_search_by(|listed| listed.promise.cmp(&new.promise)) {
            Err(index) => self.0.insert(index, new),
            Ok(index) => {
                let listed = &mut self.0[index];
                listed.runs += new.runs;
                listed.runs_without_operations += new.runs_without_operations;
                if new.seed < listed.seed {
                    listed.seed = new.seed;
                    listed.reason = new.reason;
                }
            }
        }
    }

    pub fn promises(&self) -> &[UndecidedPromise] {
        &self.0
    }

    /// Whether `runs` runs without a violation fail to support the `attacked` promises, because most of them left one
    /// undecided. A promise about operations that the clients never send counts only if no other was decided either.
    pub fn is_inconclusive(&self, attacked: &[String], runs: u64) -> bool {
        let is_most = |count: u64| count > runs / 2;
        let mostly_undecided = self.0.iter().filter(|it| is_most(it.runs)).count();
        let has_decided_nothing = mostly_undecided > 0 && mostly_undecided == attacked.len();
        has_decided_nothing || self.0.iter().any(|it| is_most(it.runs - it.runs_without_operations))
    }
}
