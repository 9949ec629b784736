//! CRUSH, which maps a number to a list of disks by descending a tree of racks and hosts. Every node has the
//! tree, so placement needs no lookup (Weil, Brandt, Miller and Maltzahn, SC 2006). The model uses the
//! defaults of new clusters: `straw2` buckets and `jewel` tunables.

use super::hash;

/// A weight of 1 in CRUSH's 16.16 fixed-point format.
pub const ONE: u32 = 0x1_0000;

/// The maximum number of attempts to place a replica (`choose_total_tries`).
const TRIES: u32 = 51;

/// A level of the CRUSH hierarchy, used as a bucket type and as a failure domain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// A disk.
    Disk,
    /// A machine.
    Host,
    /// A rack.
    Rack,
    /// The whole cluster.
    Root,
}

/// An inner node of the tree. Disks have IDs from 0 up, and buckets have negative IDs.
#[derive(Clone, Debug)]
pub struct Bucket {
    /// The bucket type.
    pub level: Level,
    /// Its items, each with its weight.
    pub items: Vec<(i32, u32)>,
}

/// The tree. Bucket -1 is the first in the list; the root is the last one.
#[derive(Clone, Debug)]
pub struct Crush {
    /// All buckets: hosts, racks, and the root.
    pub buckets: Vec<Bucket>,
}

impl Crush {
    /// Builds the tree from each disk's host, rack and weight. Hosts and racks must be numbered consecutively
    /// from 0.
    #[must_use]
    pub fn new(disks: &[(u32, u32, u32)]) -> Self {
        let count = |of: fn(&(u32, u32, u32)) -> u32| disks.iter().map(of).max().map_or(0, |last| last + 1);
        let (hosts, racks) = (count(|disk| disk.0), count(|disk| disk.1));
        let mut buckets: Vec<Bucket> = Vec::new();
        for host in 0..hosts {
            let own = (0..).zip(disks).filter(|(_, disk)| disk.0 == host);
            let items = own.map(|(id, disk)| (id, disk.2)).collect();
            buckets.push(Bucket { level: Level::Host, items });
        }
        let whole = |buckets: &[Bucket], at: u32| {
            let sum = buckets[at as usize].items.iter().map(|(_, weight)| weight).sum();
            (-1 - at as i32, sum)
        };
        for rack in 0..racks {
            let within = |host: &u32| disks.iter().any(|disk| disk.0 == *host && disk.1 == rack);
            let items = (0..hosts).filter(within).map(|host| whole(&buckets, host)).collect();
            buckets.push(Bucket { level: Level::Rack, items });
        }
        let items = (hosts..hosts + racks).map(|rack| whole(&buckets, rack)).collect();
        buckets.push(Bucket { level: Level::Root, items });
        Self { buckets }
    }

    fn bucket(&self, id: i32) -> Option<&Bucket> {
        self.buckets.get(usize::try_from(-1 - id).ok()?)
    }

    fn level(&self, id: i32) -> Level {
        self.bucket(id).map_or(Level::Disk, |bucket| bucket.level)
    }

    /// `bucket_straw2_choose`: each item draws a straw scaled by its own weight, and the longest straw wins.
    /// The draws are independent, so changing an item's weight moves data only to or from that item.
    fn straw(bucket: &Bucket, x: u32, r: u32) -> Option<i32> {
        let mut best: Option<(i64, i32)> = None;
        for (id, weight) in &bucket.items {
            let draw = match *weight {
                0 => i64::MIN,
                weight => {
                    let drawn = hash::three(x, *id as u32, r) as u16;
                    (hash::ln(drawn) - (1 << 48)) / i64::from(weight)
                }
            };
            if best.is_none_or(|(longest, _)| draw > longest) {
                best = Some((draw, *id));
            }
        }
        best.map(|(_, id)| id)
    }

    /// Descends from a bucket to an item at level `to`.
    fn descend(&self, mut from: i32, x: u32, r: u32, to: Level) -> Option<i32> {
        while self.level(from) > to {
            from = Self::straw(self.bucket(from)?, x, r)?;
        }
        Some(from)
    }

    /// Chooses up to `copies` disks, each in a different failure domain at level `apart` (`chooseleaf
    /// firstn`). `taken` holds each disk's probability of being accepted: 0 if it is out, and otherwise
    /// `ONE`.
    #[must_use]
    pub fn place(&self, x: u32, copies: u32, apart: Level, taken: &[u32]) -> Vec<u32> {
        let root = -(self.buckets.len() as i32);
        let (mut items, mut disks) = (Vec::new(), Vec::new());
        for copy in 0..copies {
            for r in copy..copy + TRIES {
                let item = self.descend(root, x, r, apart).filter(|item| !items.contains(item));
                let disk = item.and_then(|item| self.descend(item, x, r, Level::Disk));
                let Some((item, disk)) = item.zip(disk.and_then(|disk| u32::try_from(disk).ok())) else {
                    continue;
                };
                let share = taken.get(disk as usize).copied().unwrap_or(0);
                if share >= ONE || hash::two(x, disk) & 0xffff < share {
                    items.push(item);
                    disks.push(disk);
                    break;
                }
            }
        }
        disks
    }
}
