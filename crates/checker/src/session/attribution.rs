//! Decides which version an operation saw, if its result does not say.
//!
//! The search changes only the guesses that take part in a cycle, so it does nothing for a history in which
//! every read names its write.

use super::propagation::Propagation;
use super::{GuaranteeSet, Undecidable, cycle};
use crate::sort;

impl Propagation<'_> {
    /// Returns operations that contradict `guarantees` on `key`, in ascending order, whichever versions the
    /// operations outside `fixed` saw. If there are none, it keeps the guesses that show this.
    pub(super) fn contradiction(
        &mut self,
        guarantees: GuaranteeSet,
        key: u64,
        fixed: &mut Vec<u32>,
        budget: &mut u64,
    ) -> Result<Option<Vec<u32>>, Undecidable> {
        let cycle = cycle::earliest(&self.constraints(guarantees, Some(key), budget)?.for_key(key));
        let Some(mut witness) = cycle else { return Ok(None) };
        let is_open = |op: &u32| self.candidates(*op as usize).nth(1).is_some() && !fixed.contains(op);
        if let Some(reader) = witness.iter().copied().find(is_open) {
            let index = reader as usize;
            let guess = self.accessed[index].read;
            let others = self.candidates(index).filter(|version| Some(*version) != guess);
            let versions: Vec<u32> = others.chain(guess).collect();
            witness.clear();
            fixed.push(reader);
            for version in versions {
                self.accessed[index].read = Some(version);
                let Some(operations) = self.contradiction(guarantees, key, fixed, budget)? else {
                    return Ok(None);
                };
                // No other version can resolve a contradiction that does not involve the reader.
                if !operations.contains(&reader) {
                    witness = operations;
                    break;
                }
                witness.extend(operations);
            }
            fixed.pop();
            self.accessed[index].read = guess;
        }
        sort::by_key(&mut witness, |op| u64::from(*op));
        witness.dedup();
        Ok(Some(witness))
    }
}
