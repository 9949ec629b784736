//! CRDT merges: the student merges two replicas of a G-counter or of an OR-set.
//!
//! The answer is the state of the real replica that receives the other's state after a partition. Both types are from
//! Shapiro et al., "A comprehensive study of Convergent and Commutative Replicated Data Types".

mod counter;
mod grid;
mod or_set;
mod run;

use netsplit_lab::scenario::Scenario;
use serde_json::Value;

use super::Case;
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::Explanation;
use crate::question::{Answer, Question, Table};

/// The first two nodes merge their states. Only a counter has the third.
const NODES: [&str; 3] = ["n1", "n2", "n3"];

/// A problem about either data type.
pub(super) struct Merge(Box<dyn Case>);

pub(super) fn generate(dice: &mut Dice) -> Option<Merge> {
    Some(Merge(match dice.chance(1, 2) {
        true => Box::new(counter::generate(dice)?),
        false => Box::new(or_set::generate(dice)?),
    }))
}

/// Returns the names of the two replicas' states and of the merged one.
fn state_names() -> [String; 3] {
    let replica = |node: usize| say!("practice-crdt-merges-replica", node = NODES[node]);
    [replica(0), replica(1), say!("practice-crdt-merges-merged")]
}

impl Case for Merge {
    fn givens(&self) -> Value {
        self.0.givens()
    }

    fn question(&self) -> Question {
        self.0.question()
    }

    fn tables(&self) -> Vec<Table> {
        self.0.tables()
    }

    fn solution(&self) -> Answer {
        self.0.solution()
    }

    fn explain(&self, answer: &Answer, step: usize) -> Explanation {
        self.0.explain(answer, step)
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        self.0.draw(view)
    }

    fn run(&self) -> Scenario {
        self.0.run()
    }

    fn mistaken_run(&self, answer: &Answer) -> Option<(String, Scenario)> {
        self.0.mistaken_run(answer)
    }
}
