//! MongoDB's settings, and the guarantees that follow from them.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{Parameter, Setting, choice, count, duration, switch};
use netsplit_parts::elections::{DURABLE, LINEARIZABLE, LIVE};
use netsplit_parts::record::{Preset, PresetValue};
use netsplit_parts::{choices, parameters};

parameters! {
    /// Settings of a member, and of the clients' operations.
    pub struct Config {
        /// `w` of the clients' writes.
        write_concern: WriteConcern = WriteConcern::OPTION.in_group("concerns"),
        /// `j`: whether a numeric write concern counts only members that have journaled the write.
        journaled: bool = switch(false).in_group("concerns"),
        /// `wtimeout`; 0 for none.
        wtimeout: Nanos = duration(0, 0, 3600 * SECOND).in_group("concerns"),
        read_concern: ReadConcern = ReadConcern::OPTION.in_group("concerns"),
        /// The read preference. The two that fall back need no secondary, and appear here as `Primary`.
        read_preference: Preference = READ_PREFERENCE.in_group("concerns"),
        /// settings.electionTimeoutMillis.
        election: Nanos = duration(10 * SECOND, 10 * MILLISECOND, 3600 * SECOND).in_group("elections"),
        /// settings.heartbeatIntervalMillis.
        heartbeat: Nanos = duration(2 * SECOND, MILLISECOND, 3600 * SECOND).in_group("elections"),
        /// settings.heartbeatTimeoutSecs.
        silence: Nanos = duration(10 * SECOND, 10 * MILLISECOND, 3600 * SECOND).in_group("elections"),
        /// `settings.catchUpTimeoutMillis`: unlimited if true, and 0 if false.
        catch_up: bool = switch(true).in_group("elections"),
        /// members[n].priority.
        priority: u64 = count(1, 0, 1000).in_group("member"),
        member: Member = Member::OPTION.in_group("member"),
        /// settings.chainingAllowed.
        chaining: bool = switch(true).in_group("oplog"),
        /// `oplogSizeMB`, in entries.
        oplog: u64 = count(1_000_000, 10, 1_000_000_000).in_group("oplog"),
        /// writeConcernMajorityJournalDefault.
        majority_journals: bool = switch(true).in_group("oplog"),
        /// `storage.journal.commitIntervalMs`.
        journal: Nanos = duration(100 * MILLISECOND, MILLISECOND, 500 * MILLISECOND).in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// How many members must have a write before it is acknowledged.
    pub enum WriteConcern {
        Majority = "majority",
        /// The primary.
        One = "1",
        /// The primary and another one.
        Two = "2",
        /// The primary and two others.
        Three = "3",
    }
}

impl WriteConcern {
    /// The required number of members, or `None` for a majority.
    pub(super) fn number(self) -> Option<usize> {
        match self {
            Self::Majority => None,
            Self::One => Some(1),
            Self::Two => Some(2),
            Self::Three => Some(3),
        }
    }
}

choices! {
    /// Which data a read may return.
    pub enum ReadConcern {
        /// The member's newest data.
        Local = "local",
        /// Data that the member knows to be majority-committed.
        Majority = "majority",
        /// The primary's newest data, once it has confirmed that it is still the primary.
        Linearizable = "linearizable",
    }
}

choices! {
    /// The read preference: which members receive reads.
    pub enum Preference {
        Primary = "primary",
        Secondary = "secondary",
        /// One of the nearest members.
        Nearest = "nearest",
    }
}

choices! {
    /// The read preferences that fall back to the other kind of member (the drivers' "Server Selection" specification).
    pub(crate) enum Preferred {
        /// The primary, or else a secondary.
        Primary = "primary_preferred",
        /// A secondary, or else the primary.
        Secondary = "secondary_preferred",
    }
}

impl Preferred {
    /// Returns `None` if the read preference does not fall back.
    pub(crate) fn of(settings: &Settings) -> Option<Self> {
        settings.get("read_preference").and_then(Self::read)
    }
}

/// The options of both [`Preference`] and [`Preferred`].
const READ_PREFERENCE: Parameter<Preference> =
    choice(&["primary", "secondary", "nearest", "primary_preferred", "secondary_preferred"]);

choices! {
    /// A member's type, which is set per member.
    pub enum Member {
        /// Holds data and votes.
        Voter = "voter",
        /// Holds data but does not vote.
        NonVoting = "non_voting",
        /// Votes but holds no data.
        Arbiter = "arbiter",
    }
}

choices! {
    pub enum PlantedBug {
        /// No bug.
        Nothing = "none",
        /// A member votes for a candidate even if the candidate's oplog is behind its own.
        VotesForStaleCandidate = "stale_votes",
        /// A new primary commits an entry from an earlier term by counting its replicas.
        CommitsOldTermEntry = "old_term",
        /// A linearizable read skips the no-op write that confirms the primary.
        SkipsNoopWrite = "no_proof",
        /// A member accepts any commit point, even if its own oplog has diverged.
        AcceptsDivergedCommitPoint = "any_branch",
    }
}

/// Presets for versions with different defaults.
pub(super) static PRESETS: &[Preset] = &[Preset {
    id: "4.4",
    values: &[PresetValue {
        param: "write_concern",
        value: Value::Choice("1"),
        source: "Default MongoDB Read Concerns/Write Concerns, v4.4: w: 1",
    }],
}];

/// How many members can be down while a set still elects a primary and meets its write concern.
pub(super) fn spare_members(settings: &Settings, members: u32) -> u32 {
    let needed = match Config::of(settings).write_concern {
        WriteConcern::Majority | WriteConcern::One => 1,
        WriteConcern::Two => 2,
        WriteConcern::Three => 3,
    };
    members.saturating_sub(needed.max(members / 2 + 1))
}

/// The guarantees for these settings. A planted bug does not change them.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let majority = config.write_concern == WriteConcern::Majority && config.majority_journals;
    let has_linearizable_reads = config.read_concern == ReadConcern::Linearizable;
    let reads_survive = config.read_concern != ReadConcern::Local && config.majority_journals;
    let linearizable = match (majority, has_linearizable_reads) {
        (true, true) => "",
        (true, false) => "linearizable-reads",
        (false, _) => "linearizable-writes",
    };
    vec![
        Promise { promised: majority && has_linearizable_reads, sentence: linearizable, ..LINEARIZABLE },
        Promise {
            id: "reads_stay",
            aspect: Aspect::Consistency,
            promised: reads_survive,
            assuming: &[Condition::NoDiskLost],
            sentence: if reads_survive { "reads-stay" } else { "reads-stay-local" },
        },
        Promise {
            promised: majority,
            sentence: match config.write_concern {
                WriteConcern::Majority if majority => "",
                WriteConcern::Majority => "durable-memory",
                _ => "durable-number",
            },
            ..DURABLE
        },
        LIVE,
    ]
}
