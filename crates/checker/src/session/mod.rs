//! The four session guarantees (Terry et al., "Session Guarantees for Weakly Consistent Replicated Data",
//! 1994). Each process is one session.
//!
//! # Definitions
//!
//! A history satisfies a guarantee if the versions of each key can be put in one order, shared by all
//! sessions, in which the following holds:
//!
//! - *Read your writes:* a read returns the version that its session wrote, or a later one.
//! - *Monotonic reads:* a read returns the version that its session read before, or a later one.
//! - *Monotonic writes:* a write comes after the session's earlier writes.
//! - *Writes follow reads:* a write comes after the versions that its session has read.
//!
//! The guarantees extend across keys: a read of a write also depends on everything that the guarantees order
//! before that write. Suppose that P1 writes x and then y, and P2 reads the new y and then an old x. Either
//! the servers applied P1's writes out of order (violating monotonic writes), or P2's second read went to a
//! less current server (violating monotonic reads). Clients cannot tell which. Both guarantees are then
//! [`Verdict::Undecided`], and one [`Violation`] names them together.
//!
//! Clients cannot see the version order either, so [`Versions`] selects what to assume about it. All values
//! written to a key must be distinct; otherwise reads are ambiguous and nothing is decided.
//!
//! # Algorithm
//!
//! For a set of guarantees, `propagation` replays the history and adds each implied constraint "version A is
//! no newer than version B" to an `order_graph`. The set is violated if `cycle` finds two versions on a
//! common cycle. The first pass assumes all four guarantees. Only the keys that fail it are then checked
//! against every subset, smallest first, to find the minimal violated sets.
//!
//! A read of an absent key may have seen the initial value or any delete, and a failed CAS any other version.
//! The replay guesses which. A cycle counts only if `attribution` finds no other guesses that avoid it.

mod attribution;
mod cycle;
mod frontier;
mod order_graph;
mod propagation;

use crate::history::Record;
use crate::operations::Operations;
use crate::sort;
use crate::versions::Order;
use propagation::Propagation;

/// A set of guarantees, with one [`Guarantee::bit`] for each.
type GuaranteeSet = u8;

const ALL_GUARANTEES: GuaranteeSet = 0b1111;

/// The number of times that the keys are checked again because a guess has changed.
const MAX_ROUNDS: usize = 8;

/// The default budget, in steps. It amounts to a few seconds at most.
pub const BUDGET: u64 = 50_000_000;

/// A session guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Guarantee {
    /// A read reflects the session's earlier writes.
    ReadYourWrites,
    /// A read reflects at least what the session's earlier reads did.
    MonotonicReads,
    /// A session's writes take effect in program order everywhere.
    MonotonicWrites,
    /// A write is ordered after the writes that its session has read.
    WritesFollowReads,
}

impl Guarantee {
    pub const ALL: [Self; 4] =
        [Self::ReadYourWrites, Self::MonotonicReads, Self::MonotonicWrites, Self::WritesFollowReads];

    /// The identifier used in reports.
    pub fn id(self) -> &'static str {
        match self {
            Self::ReadYourWrites => "read_your_writes",
            Self::MonotonicReads => "monotonic_reads",
            Self::MonotonicWrites => "monotonic_writes",
            Self::WritesFollowReads => "writes_follow_reads",
        }
    }

    fn bit(self) -> GuaranteeSet {
        1 << self as u8
    }
}

/// The assumption to make about the version order of each key.
#[derive(Clone, Copy, Debug)]
pub enum Versions<'a> {
    /// Any order is allowed in which the initial value comes first and each successful CAS comes after the
    /// value that it replaced.
    Unknown,
    /// In addition, a write that completed before another was invoked is older. This does not hold in stores
    /// that resolve conflicts by timestamp.
    RealTime,
    /// The order is given. Values that it omits are treated as in [`Versions::Unknown`].
    Known(&'a Order),
}

/// The result for one guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Nothing in the history contradicts the guarantee.
    Satisfied,
    /// No version order satisfies the guarantee.
    Violated,
    /// The guarantee is violated only in combination with others, or the check could not finish.
    Undecided,
}

/// The reason why a check could not finish.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Undecidable {
    /// The same value was written to a key twice.
    ValueWrittenTwice,
    /// A read returned a value that no write invoked so far had written.
    UnwrittenValue,
    /// A process had two operations in flight, or continued after an unknown outcome.
    NoSession,
    /// The version order contradicts the successful CAS operations.
    NoOrder,
    Budget,
}

/// A set of operations that contradicts a set of guarantees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// At least one of these guarantees is violated.
    pub guarantees: Vec<Guarantee>,
    /// The key whose versions cannot be ordered.
    pub key: u64,
    /// The indexes of the operations' invocation records, in ascending order.
    pub operations: Vec<usize>,
}

/// The result of checking all four guarantees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    verdicts: [Verdict; 4],
    /// The earliest violation for each key and each minimal violated set of guarantees.
    pub violations: Vec<Violation>,
    /// The reason why the check stopped early, if it did.
    pub undecidable: Option<Undecidable>,
}

impl Report {
    pub fn verdict(&self, guarantee: Guarantee) -> Verdict {
        self.verdicts[guarantee as usize]
    }
}

/// Checks all four guarantees, using at most `budget` steps.
pub fn check(records: &[Record], versions: Versions, budget: u64) -> Report {
    check_operations(&Operations::from_records(records), versions, budget)
}

/// Whether the operations satisfy all four guarantees, provided that they are linearizable. This is much
/// cheaper than [`check`].
///
/// A linearization may order the writes differently from `order`, so the operations must also agree with `order`.
pub fn hold_if_linearizable(operations: &Operations, order: Option<&Order>) -> bool {
    !operations.has_overlapping_process
        && order.map_or(operations.has_unique_values(), |order| operations.took_effect_in(order))
}

/// Like [`check`], for a history that is already prepared.
pub fn check_operations(operations: &Operations, versions: Versions, mut budget: u64) -> Report {
    let mut report = Report { verdicts: [Verdict::Satisfied; 4], violations: Vec::new(), undecidable: None };
    report.undecidable = find_violations(operations, versions, &mut budget, &mut report.violations).err();
    if report.undecidable.is_some() {
        report.verdicts = [Verdict::Undecided; 4];
    }
    for violation in &report.violations {
        for guarantee in &violation.guarantees {
            let verdict = &mut report.verdicts[*guarantee as usize];
            if violation.guarantees.len() == 1 {
                *verdict = Verdict::Violated;
            } else if *verdict == Verdict::Satisfied {
                *verdict = Verdict::Undecided;
            }
        }
    }
    report
}

fn find_violations(
    operations: &Operations,
    versions: Versions,
    budget: &mut u64,
    violations: &mut Vec<Violation>,
) -> Result<(), Undecidable> {
    let mut propagation = Propagation::new(operations, versions)?;
    // A guess that is changed for the sake of one key can cause a cycle in another.
    for _ in 0..MAX_ROUNDS {
        let guesses = propagation.accessed.clone();
        // A key that satisfies all four guarantees together also satisfies every subset.
        let mut keys = cycle::keys_with_cycles(&propagation.constraints(ALL_GUARANTEES, None, budget)?);
        for violation in violations.iter() {
            keys.remove(&violation.key);
        }
        for key in keys {
            check_key(&mut propagation, key, budget, violations)?;
        }
        if propagation.accessed == guesses {
            return Ok(());
        }
    }
    Err(Undecidable::Budget)
}

/// Adds a violation for each minimal set of guarantees that `key` violates.
fn check_key(
    propagation: &mut Propagation,
    key: u64,
    budget: &mut u64,
    violations: &mut Vec<Violation>,
) -> Result<(), Undecidable> {
    let mut sets: Vec<GuaranteeSet> = (0..=ALL_GUARANTEES).collect();
    sort::by_key(&mut sets, |set| u64::from(set.count_ones()));
    let mut violated_sets: Vec<GuaranteeSet> = Vec::new();
    for set in sets {
        // Only minimal sets are reported, so skip the supersets of a violated set.
        if violated_sets.iter().any(|smaller| smaller & set == *smaller) {
            continue;
        }
        let Some(witness) = propagation.contradiction(set, key, &mut Vec::new(), budget)? else { continue };
        // The cycle exists without assuming any guarantee, so the version order itself is at fault.
        if set == 0 {
            return Err(Undecidable::NoOrder);
        }
        violated_sets.push(set);
        let guarantees = Guarantee::ALL.into_iter().filter(|guarantee| set & guarantee.bit() != 0).collect();
        let operations = witness.iter().map(|op| propagation.operations.list[*op as usize].invoke).collect();
        violations.push(Violation { guarantees, key, operations });
    }
    Ok(())
}

#[cfg(test)]
mod tests;
