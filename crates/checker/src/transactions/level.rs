//! Isolation levels and the implications between them.
//!
//! The levels with a PL number are Adya's (PhD thesis, 1999), without predicate reads, because histories only
//! access keys. The "strong session" levels also respect the order of each process, and the "strong" levels
//! also respect real time (Daudjee and Salem, 2006).

/// An isolation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// PL-1: forbids write cycles (G0).
    ReadUncommitted,
    /// PL-2: also forbids aborted reads, intermediate reads and circular information flow (G1).
    ReadCommitted,
    /// PL-2+: a transaction that sees another's effects also sees everything that the other depends on.
    ConsistentView,
    /// PL-2.99: forbids all cycles with anti-dependencies on keys (G2-item).
    RepeatableRead,
    /// PL-SI: each transaction reads from one snapshot, and concurrent transactions do not write the same
    /// key.
    SnapshotIsolation,
    /// PL-3: the transactions appear to run one at a time.
    Serializable,
    /// Read uncommitted that respects the order of each process.
    StrongSessionReadUncommitted,
    /// Read committed that respects the order of each process.
    StrongSessionReadCommitted,
    /// Snapshot isolation that respects the order of each process.
    StrongSessionSnapshotIsolation,
    /// Serializability that respects the order of each process.
    StrongSessionSerializable,
    /// Read uncommitted that respects real time.
    StrongReadUncommitted,
    /// Read committed that respects real time.
    StrongReadCommitted,
    /// Snapshot isolation that respects real time.
    StrongSnapshotIsolation,
    /// PL-SS: serializability that respects real time.
    StrictSerializable,
}

use Level::{
    ConsistentView, ReadCommitted, ReadUncommitted, RepeatableRead, Serializable, SnapshotIsolation,
    StrictSerializable, StrongReadCommitted, StrongReadUncommitted, StrongSessionReadCommitted,
    StrongSessionReadUncommitted, StrongSessionSerializable, StrongSessionSnapshotIsolation,
    StrongSnapshotIsolation,
};

/// `(level, name, weaker levels that it directly implies)`, in declaration order.
const ALL: [(Level, &str, &[Level]); 14] = [
    (ReadUncommitted, "read-uncommitted", &[]),
    (ReadCommitted, "read-committed", &[ReadUncommitted]),
    (ConsistentView, "consistent-view", &[ReadCommitted]),
    (RepeatableRead, "repeatable-read", &[ReadCommitted]),
    (SnapshotIsolation, "snapshot-isolation", &[ConsistentView]),
    (Serializable, "serializable", &[RepeatableRead, SnapshotIsolation]),
    (StrongSessionReadUncommitted, "strong-session-read-uncommitted", &[ReadUncommitted]),
    (
        StrongSessionReadCommitted,
        "strong-session-read-committed",
        &[ReadCommitted, StrongSessionReadUncommitted],
    ),
    (
        StrongSessionSnapshotIsolation,
        "strong-session-snapshot-isolation",
        &[SnapshotIsolation, StrongSessionReadCommitted],
    ),
    (
        StrongSessionSerializable,
        "strong-session-serializable",
        &[Serializable, StrongSessionSnapshotIsolation],
    ),
    (StrongReadUncommitted, "strong-read-uncommitted", &[StrongSessionReadUncommitted]),
    (StrongReadCommitted, "strong-read-committed", &[StrongSessionReadCommitted, StrongReadUncommitted]),
    (
        StrongSnapshotIsolation,
        "strong-snapshot-isolation",
        &[StrongSessionSnapshotIsolation, StrongReadCommitted],
    ),
    (StrictSerializable, "strict-serializable", &[StrongSessionSerializable, StrongSnapshotIsolation]),
];

impl Level {
    /// All levels, each after the levels that it implies.
    pub fn all() -> impl Iterator<Item = Self> {
        ALL.iter().map(|(level, ..)| *level)
    }

    /// The name that Elle uses, such as `snapshot-isolation`.
    pub fn id(self) -> &'static str {
        let (_, id, _) = ALL[self as usize];
        id
    }

    fn implies(self) -> &'static [Self] {
        let (_, _, weaker_levels) = ALL[self as usize];
        weaker_levels
    }
}

/// The set of levels that a history violates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RuledOut(u32);

impl RuledOut {
    /// Rules out `level` and every level that implies it.
    pub(super) fn rule_out(&mut self, level: Level) {
        self.0 |= 1 << level as u32;
        // One pass is enough, because each level comes after the levels that it implies.
        for (stronger, _, implies) in ALL {
            if implies.iter().any(|weaker| !self.allows(*weaker)) {
                self.0 |= 1 << stronger as u32;
            }
        }
    }

    /// Returns the set of `levels` and every level that implies one of them.
    pub fn from_levels(levels: &[Level]) -> Self {
        let mut ruled = Self::default();
        levels.iter().for_each(|level| ruled.rule_out(*level));
        ruled
    }

    /// Returns whether `level` has not been ruled out.
    pub fn allows(self, level: Level) -> bool {
        self.0 >> level as u32 & 1 == 0
    }

    /// The strongest levels that are still allowed.
    pub fn strongest(self) -> Vec<Level> {
        let covered = |level| {
            ALL.iter().any(|(stronger, _, implies)| self.allows(*stronger) && implies.contains(&level))
        };
        Level::all().filter(|level| self.allows(*level) && !covered(*level)).collect()
    }

    /// The weakest levels that are ruled out.
    pub fn weakest(self) -> Vec<Level> {
        let lowest =
            |level: &Level| !self.allows(*level) && level.implies().iter().all(|weaker| self.allows(*weaker));
        Level::all().filter(lowest).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ruling_out_a_level_rules_out_the_stronger_ones() {
        for (index, (level, _, implies)) in ALL.iter().enumerate() {
            assert!(*level as usize == index && implies.iter().all(|weaker| weaker < level), "{level:?}");
        }
        let mut ruled = RuledOut::default();
        assert_eq!((ruled.strongest(), ruled.weakest()), (vec![StrictSerializable], vec![]));
        ruled.rule_out(RepeatableRead);
        assert!(
            !ruled.allows(StrictSerializable)
                && !ruled.allows(Serializable)
                && ruled.allows(SnapshotIsolation)
        );
        assert_eq!(
            (ruled.strongest(), ruled.weakest()),
            (vec![StrongSnapshotIsolation], vec![RepeatableRead])
        );
        ruled.rule_out(ReadUncommitted);
        assert_eq!((ruled.strongest(), ruled.weakest()), (vec![], vec![ReadUncommitted]));
    }
}
