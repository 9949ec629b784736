//! CRDT merges: the student merges two replicas of a G-counter or of an OR-set.
//!
//! The answer is the state of the real replica that receives the other's state after a partition. Both types are from
//! Shapiro et al., "A comprehensive study of Convergent and Commutative Replicated Data Types".

mod counter;
mod grid;
mod or_set;
mod run;

use super::Case;
use crate::dice::Dice;

/// The first two nodes merge their states. Only a counter has the third.
const NODES: [&str; 3] = ["n1", "n2", "n3"];

/// Generates a problem about either data type.
pub(super) fn generate(dice: &mut Dice) -> Option<Box<dyn Case>> {
    if dice.chance(1, 2) {
        Some(counter::generate(dice)?.into())
    } else {
        Some(or_set::generate(dice)?.into())
    }
}

/// Returns the names of the two replicas' states and of the merged one.
fn state_names() -> [String; 3] {
    let replica = |node: usize| say!("practice-crdt-merges-replica", node = NODES[node]);
    [replica(0), replica(1), say!("practice-crdt-merges-merged")]
}
