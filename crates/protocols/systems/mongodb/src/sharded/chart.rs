//! Which shard has which range of keys (`config.chunks`), which ranges are on their way, and the documents that say so.

use netsplit_parts::store::Store;

/// A place in the order of shard keys: a key's number, or its hash.
pub type Place = u32;
/// All places are below it.
pub const END: Place = 1 << 24;
/// Keys from here on are the cluster's own documents.
pub const OWN: u64 = 1 << 60;

/// What became of the map, for one shard or for all: major changes move ranges, minor ones cut them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// Ranges moved.
    pub major: u32,
    /// Ranges were cut since.
    pub minor: u32,
}

/// A range of places: from here to where the next one begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Chunk {
    /// The first place.
    pub from: Place,
    /// Who has it.
    pub shard: u8,
    /// Since when.
    pub version: Version,
    /// It is too large to move, and cannot be cut.
    pub jumbo: bool,
}

impl Chunk {
    /// Its document: key and value.
    #[must_use]
    pub fn document(&self) -> (u64, u64) {
        let version = u64::from(self.version.major) << 32 | u64::from(self.version.minor & 0xff_ffff) << 8;
        (OWN | u64::from(self.from), version | u64::from(self.jumbo) << 7 | u64::from(self.shard & 0x7f))
    }

    fn read((key, value): (u64, u64)) -> Option<Self> {
        let version = Version { major: (value >> 32) as u32, minor: (value >> 8) as u32 & 0xff_ffff };
        let (from, shard) = ((key & u64::from(END - 1)) as Place, value as u8 & 0x7f);
        (key >> 24 == OWN >> 24).then_some(Self { from, shard, version, jumbo: value >> 7 & 1 == 1 })
    }
}

/// All ranges, in order. Together they have every place.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Chart(pub Vec<Chunk>);

impl Chart {
    /// What the documents say.
    #[must_use]
    pub fn read(documents: &Store) -> Self {
        Self(documents.iter().filter_map(Chunk::read).collect())
    }

    /// The range that has a place, and where it ends.
    #[must_use]
    pub fn at(&self, place: Place) -> Option<(&Chunk, Place)> {
        let next = self.0.partition_point(|chunk| chunk.from <= place);
        let end = self.0.get(next).map_or(END, |chunk| chunk.from);
        self.0.get(next.checked_sub(1)?).map(|chunk| (chunk, end))
    }

    /// Who has a place.
    #[must_use]
    pub fn owner(&self, place: Place) -> Option<u8> {
        self.at(place).map(|(chunk, _)| chunk.shard)
    }

    /// The newest version of all.
    #[must_use]
    pub fn version(&self) -> Version {
        self.0.iter().map(|chunk| chunk.version).max().unwrap_or_default()
    }

    /// A shard's version: the newest of its ranges.
    #[must_use]
    pub fn of(&self, shard: u8) -> Version {
        let own = self.0.iter().filter(|chunk| chunk.shard == shard);
        own.map(|chunk| chunk.version).max().unwrap_or_default()
    }
}

/// What a shard notes about a move, each a document of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// It gives a range away.
    Gives = 1,
    /// It gets one.
    Gets = 2,
    /// What it has of a range may have to go.
    Pending = 3,
    /// It has to go.
    Orphans = 4,
}

/// A range on its way from one shard to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Move {
    /// Its number.
    pub id: u8,
    /// The first place.
    pub from: Place,
    /// The first place after it.
    pub to: Place,
    /// Who has it.
    pub donor: u8,
    /// Who gets it.
    pub recipient: u8,
}

impl Move {
    /// Whether it has this place.
    #[must_use]
    pub fn has(&self, place: Place) -> bool {
        (self.from..self.to).contains(&place)
    }

    /// The key of such a note.
    #[must_use]
    pub fn key(id: u8, note: Note) -> u64 {
        OWN | (note as u64) << 40 | u64::from(id)
    }

    /// What a note says.
    #[must_use]
    pub fn value(&self) -> u64 {
        let range = u64::from(self.from) << 40 | u64::from(self.to - 1) << 16;
        range | u64::from(self.donor & 15) << 12 | u64::from(self.recipient & 15) << 8 | u64::from(self.id)
    }

    /// All moves of which there are such notes.
    pub fn noted(documents: &Store, note: Note) -> impl Iterator<Item = Self> + '_ {
        let noted = documents.iter().filter(move |(key, _)| key >> 40 == (OWN >> 40 | note as u64));
        noted.map(|(_, value)| Self {
            id: value as u8,
            from: (value >> 40) as Place,
            to: (value >> 16) as Place % END + 1,
            donor: (value >> 12) as u8 & 15,
            recipient: (value >> 8) as u8 & 15,
        })
    }
}
