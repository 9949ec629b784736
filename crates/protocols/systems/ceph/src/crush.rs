//! CRUSH, which maps a number to a list of disks by descending a tree of racks and hosts. Every node has the
//! tree, so placement needs no lookup (Weil, Brandt, Miller and Maltzahn, SC 2006). The model uses the
//! defaults of new clusters: `straw2` buckets and `jewel` tunables.
//!
//! As in the paper, `x` is the number to place and `r` is the attempt, which varies the pseudorandom choice.

use super::hash;

/// A weight of 1 in CRUSH's 16.16 fixed-point format.
pub(crate) const ONE: u32 = 0x1_0000;

/// The maximum number of attempts to place a replica (`choose_total_tries`).
const CHOOSE_TOTAL_TRIES: u32 = 51;

/// A level of the CRUSH hierarchy, used as a bucket type and as a failure domain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Level {
    Disk,
    /// A machine.
    Host,
    Rack,
    /// The whole cluster.
    Root,
}

/// An inner node of the tree. Disks have IDs from 0 up, and buckets have negative IDs.
#[derive(Clone, Debug)]
pub(crate) struct Bucket {
    pub level: Level,
    /// Its items, each with its weight.
    pub items: Vec<(i32, u32)>,
}

/// The tree. Bucket -1 is the first in the list; the root is the last one.
#[derive(Clone, Debug)]
pub(crate) struct Crush {
    /// All buckets: hosts, racks, and the root.
    pub buckets: Vec<Bucket>,
}

impl Crush {
    /// Builds the tree from each disk's host, rack and weight. Hosts and racks must be numbered consecutively
    /// from 0.
    pub(crate) fn new(disks: &[(u32, u32, u32)]) -> Self {
        let hosts = disks.iter().map(|(host, ..)| *host).max().map_or(0, |last| last + 1);
        let racks = disks.iter().map(|(_, rack, _)| *rack).max().map_or(0, |last| last + 1);
        let mut buckets: Vec<Bucket> = Vec::new();
        for host in 0..hosts {
            let host_disks = (0..).zip(disks).filter(|(_, (disk_host, ..))| *disk_host == host);
            let items = host_disks.map(|(id, (.., weight))| (id, *weight)).collect();
            buckets.push(Bucket { level: Level::Host, items });
        }
        let bucket_item = |buckets: &[Bucket], index: u32| {
            let sum = buckets[index as usize].items.iter().map(|(_, weight)| weight).sum();
            (-1 - index as i32, sum)
        };
        for rack in 0..racks {
            let is_in_rack = |host: &u32| {
                disks.iter().any(|(disk_host, disk_rack, _)| disk_host == host && *disk_rack == rack)
            };
            let items = (0..hosts).filter(is_in_rack).map(|host| bucket_item(&buckets, host)).collect();
            buckets.push(Bucket { level: Level::Rack, items });
        }
        let items = (hosts..hosts + racks).map(|rack| bucket_item(&buckets, rack)).collect();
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
    fn straw2_choose(bucket: &Bucket, x: u32, r: u32) -> Option<i32> {
        let mut best: Option<(i64, i32)> = None;
        for (id, weight) in &bucket.items {
            let draw = match *weight {
                0 => i64::MIN,
                weight => {
                    let drawn = hash::hash32_3(x, *id as u32, r) as u16;
                    (hash::crush_ln(drawn) - (1 << 48)) / i64::from(weight)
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
            from = Self::straw2_choose(self.bucket(from)?, x, r)?;
        }
        Some(from)
    }

    /// Chooses up to `copies` disks, each in a different bucket at the level `failure_domain`
    /// (`chooseleaf firstn`). `reweights` holds each disk's probability of being accepted: 0 if it is out, and
    /// otherwise `ONE`.
    pub(crate) fn place(&self, x: u32, copies: u32, failure_domain: Level, reweights: &[u32]) -> Vec<u32> {
        let root = -(self.buckets.len() as i32);
        let (mut items, mut disks) = (Vec::new(), Vec::new());
        for copy in 0..copies {
            for r in copy..copy + CHOOSE_TOTAL_TRIES {
                let item = self.descend(root, x, r, failure_domain).filter(|item| !items.contains(item));
                let disk = item.and_then(|item| self.descend(item, x, r, Level::Disk));
                let Some((item, disk)) = item.zip(disk.and_then(|disk| u32::try_from(disk).ok())) else {
                    continue;
                };
                let reweight = reweights.get(disk as usize).copied().unwrap_or(0);
                if reweight >= ONE || hash::hash32_2(x, disk) & 0xffff < reweight {
                    items.push(item);
                    disks.push(disk);
                    break;
                }
            }
        }
        disks
    }
}
