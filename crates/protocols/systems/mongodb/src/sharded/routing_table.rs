//! The routing table (`config.chunks`), migrations, and how both are encoded as documents.

use netsplit_parts::store::Store;

/// A position in the shard key space: a key's number, or its hash.
pub type KeyPosition = u32;
/// The exclusive upper bound of the shard key space.
pub(crate) const KEY_SPACE_END: KeyPosition = 1 << 24;
/// Keys from this value up hold the cluster's metadata.
pub(crate) const FIRST_METADATA_KEY: u64 = 1 << 60;

/// The version of a range, a shard or the whole routing table.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// Increases when a range migrates.
    pub(crate) major: u32,
    /// Distinguishes the ranges within one major version, such as after a split.
    pub(crate) minor: u32,
}

/// A range of shard keys, which ends where the next one begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Chunk {
    /// The inclusive lower bound.
    pub(crate) from: KeyPosition,
    /// The shard that owns the range.
    pub(crate) shard: u8,
    /// The version at which the range last changed.
    pub(crate) version: Version,
    /// Whether the range is jumbo: too large to move, and impossible to split.
    pub jumbo: bool,
}

impl Chunk {
    /// Encodes the range as a document's key and value. From the highest bit down, the value holds the major version
    /// (32 bits), the minor version (24), the jumbo flag (1) and the shard (7).
    pub(crate) fn document(&self) -> (u64, u64) {
        let version = u64::from(self.version.major) << 32 | u64::from(self.version.minor & 0xff_ffff) << 8;
        (
            FIRST_METADATA_KEY | u64::from(self.from),
            version | u64::from(self.jumbo) << 7 | u64::from(self.shard & 0x7f),
        )
    }

    fn read((key, value): (u64, u64)) -> Option<Self> {
        let version = Version { major: (value >> 32) as u32, minor: (value >> 8) as u32 & 0xff_ffff };
        let (from, shard) = ((key & u64::from(KEY_SPACE_END - 1)) as KeyPosition, value as u8 & 0x7f);
        (key >> 24 == FIRST_METADATA_KEY >> 24).then_some(Self {
            from,
            shard,
            version,
            jumbo: value >> 7 & 1 == 1,
        })
    }
}

/// The routing table: all ranges in order, covering the whole key space.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RoutingTable(pub Vec<Chunk>);

impl RoutingTable {
    /// Reads the routing table from a config server's documents.
    pub(crate) fn read(documents: &Store) -> Self {
        Self(documents.iter().filter_map(Chunk::read).collect())
    }

    /// The range that contains `position`, and its exclusive upper bound.
    pub(crate) fn chunk_at(&self, position: KeyPosition) -> Option<(&Chunk, KeyPosition)> {
        let next = self.0.partition_point(|chunk| chunk.from <= position);
        let end = self.0.get(next).map_or(KEY_SPACE_END, |chunk| chunk.from);
        self.0.get(next.checked_sub(1)?).map(|chunk| (chunk, end))
    }

    /// The shard that owns `position`.
    pub(crate) fn owner(&self, position: KeyPosition) -> Option<u8> {
        self.chunk_at(position).map(|(chunk, _)| chunk.shard)
    }

    /// The collection version: the highest version of any range.
    pub(crate) fn version(&self) -> Version {
        self.0.iter().map(|chunk| chunk.version).max().unwrap_or_default()
    }

    /// The shard version: the highest version of the shard's ranges.
    pub(crate) fn shard_version(&self, shard: u8) -> Version {
        let owned_chunks = self.0.iter().filter(|chunk| chunk.shard == shard);
        owned_chunks.map(|chunk| chunk.version).max().unwrap_or_default()
    }
}

/// The kinds of recovery document that a shard stores about a migration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RecoveryKind {
    Donating = 1,
    Receiving = 2,
    /// A range deletion that depends on the migration's outcome.
    Pending = 3,
    /// The range's documents are orphans and must be deleted.
    Orphans = 4,
}

/// The migration of a range from one shard to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Move {
    pub(crate) id: u8,
    /// The inclusive lower bound.
    pub(crate) from: KeyPosition,
    /// The exclusive upper bound.
    pub(crate) to: KeyPosition,
    pub(crate) donor: u8,
    pub(crate) recipient: u8,
}

impl Move {
    /// Whether the range contains `position`.
    pub(crate) fn contains(&self, position: KeyPosition) -> bool {
        (self.from..self.to).contains(&position)
    }

    /// The key of a migration's recovery document.
    pub(crate) fn key(id: u8, kind: RecoveryKind) -> u64 {
        FIRST_METADATA_KEY | (kind as u64) << 40 | u64::from(id)
    }

    /// Encodes the migration as a recovery document's value. From the highest bit down, it holds the first and the last
    /// position (24 bits each), the donor and the recipient (4 each), and the id (8).
    pub(crate) fn value(&self) -> u64 {
        let range = u64::from(self.from) << 40 | u64::from(self.to - 1) << 16;
        range | u64::from(self.donor & 15) << 12 | u64::from(self.recipient & 15) << 8 | u64::from(self.id)
    }

    /// All migrations that have a recovery document of this kind.
    pub(crate) fn from_recovery_documents(
        documents: &Store,
        kind: RecoveryKind,
    ) -> impl Iterator<Item = Self> + '_ {
        let matching =
            documents.iter().filter(move |(key, _)| key >> 40 == (FIRST_METADATA_KEY >> 40 | kind as u64));
        matching.map(|(_, value)| Self {
            id: value as u8,
            from: (value >> 40) as KeyPosition,
            to: (value >> 16) as KeyPosition % KEY_SPACE_END + 1,
            donor: (value >> 12) as u8 & 15,
            recipient: (value >> 8) as u8 & 15,
        })
    }
}
