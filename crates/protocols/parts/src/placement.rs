//! Assigns keys to servers by a rule that every client can compute, without a directory.
//!
//! - Consistent hashing with virtual nodes: Karger et al., "Consistent Hashing and Random Trees", STOC 1997.
//! - Rendezvous, or highest random weight, hashing: Thaler and Ravishankar, 1998.
//! - Jump consistent hashing: Lamping and Veach, 2014. Its buckets are list indices, so removing a server
//!   from the middle of the list renumbers the servers after it.
//! - The hash modulo the number of servers.
//! - A fixed number of slots, as in Apache Ignite's `RendezvousAffinityFunction`: a key's hash selects one of 1,024 slots
//!   (`DFLT_PARTITION_COUNT`), and rendezvous hashing assigns each slot to a server.
//! - Ranges of keys, which keep their order. A new server takes the upper half of the widest range.
//!
//! Additional replicas go to the next servers: clockwise on the ring, by weight, or in list order.

use netsplit_sim::draw;
use netsplit_sim::small;

use crate::hashing::{Ring, RingPoint, ring_position};
use crate::{choices, keyhash, names};

const SLOTS: u64 = 1024;

choices! {
    /// The rule that maps a key to a server.
    pub enum Strategy {
        /// The next point clockwise on a consistent-hashing ring.
        Ring = "ring",
        /// The hash modulo the number of servers.
        Modulo = "modulo",
        /// The server with the highest combined hash of its name and the key.
        Rendezvous = "rendezvous",
        /// Jump consistent hash.
        Jump = "jump",
        /// The owner of one of a fixed number of slots.
        Slots = "slots",
        /// The owner of a range of keys. See [`Placement::with_ranges`].
        Ranges = "ranges",
    }
}

/// The assignment of keys to a fixed list of servers.
#[derive(Clone, Debug)]
pub struct Placement {
    strategy: Strategy,
    /// Each server's number and the hash of its name.
    servers: Vec<(u32, u64)>,
    /// Empty unless the strategy is [`Strategy::Ring`].
    ring: Ring,
    /// The first key of each range, with the index of its server. Only [`Strategy::Ranges`] uses them.
    ranges: Vec<(u64, usize)>,
}

impl Placement {
    /// Places keys on `servers`, which are hashed by their `name`. Only [`Strategy::Ring`] uses
    /// `points_per_server`.
    pub fn new(
        strategy: Strategy,
        servers: &[u32],
        points_per_server: u32,
        name: impl Fn(u32) -> String + Copy,
    ) -> Self {
        let ring = match strategy {
            Strategy::Ring => Ring::new(servers.iter().copied(), points_per_server, name),
            _ => Ring::default(),
        };
        let servers = servers.iter().map(|server| (*server, draw::mix(ring_position(&name(*server)))));
        Self { strategy, servers: servers.collect(), ring, ranges: Vec::new() }
    }

    /// Divides `key_count` keys evenly among the servers 1 to `initial_count`, and then splits a range for each later
    /// server. The range of a server that is not in use goes to its lower neighbor. The last range has no end.
    #[must_use]
    pub fn with_ranges(self, key_count: u64, initial_count: u32) -> Self {
        let bound = |server: u32| key_count * u64::from(server) / u64::from(initial_count.max(1));
        let mut ranges = Vec::from_iter((1..=initial_count).map(|it| (bound(it - 1), bound(it), it)));
        let last_server = self.servers.iter().map(|(server, _)| *server).max().unwrap_or(0);
        for server in initial_count + 1..=last_server {
            let widest = (0..ranges.len()).max_by_key(|index| ranges[*index].1 - ranges[*index].0);
            let Some(index) = widest else { break };
            let (start, end, _) = ranges[index];
            ranges[index].1 = start.midpoint(end);
            ranges.insert(index + 1, (start.midpoint(end), end, server));
        }
        let index_of = |server: u32| self.servers.iter().position(|(other, _)| *other == server);
        let ranges =
            ranges.into_iter().filter_map(|(start, _, server)| Some((start, index_of(server)?))).collect();
        Self { ranges, ..self }
    }

    /// Returns what [`Self::servers`] places a workload's key by: the hash of its name, or its number if keys keep their order.
    pub fn position(&self, key: u64) -> u64 {
        if self.keeps_order() { key } else { ring_position(&names::raw_key(key)) }
    }

    /// Returns whether neighboring keys stay together, because they are not hashed.
    pub fn keeps_order(&self) -> bool {
        self.strategy == Strategy::Ranges
    }

    /// Returns up to `replicas` distinct servers for a workload's key, in order of preference.
    pub fn servers_of_key(&self, key: u64, replicas: usize) -> Vec<u32> {
        self.servers(self.position(key), replicas)
    }

    /// Returns up to `replicas` distinct servers for the key with this hash, in order of preference.
    pub fn servers(&self, hash: u64, replicas: usize) -> Vec<u32> {
        let count = self.servers.len();
        let replicas = replicas.min(count);
        if replicas == 0 {
            return Vec::new();
        }
        let consecutive_from =
            |first: usize| (first..first + replicas).map(|index| self.servers[index % count].0).collect();
        match self.strategy {
            Strategy::Modulo => consecutive_from((hash % count as u64) as usize),
            Strategy::Jump => consecutive_from(keyhash::jump(hash, count as u32) as usize),
            Strategy::Ranges => {
                let range = self.ranges.iter().rfind(|(start, _)| *start <= hash).or(self.ranges.first());
                consecutive_from(range.map_or(0, |(_, index)| *index))
            }
            Strategy::Rendezvous | Strategy::Slots => {
                let hash = if self.strategy == Strategy::Slots { hash % SLOTS } else { hash };
                let mut by_weight = self.servers.clone();
                // Inverting the weight sorts in descending order.
                small::sort_by_key(&mut by_weight, |(_, name_hash)| !draw::keyed(*name_hash, hash));
                by_weight.iter().take(replicas).map(|(server, _)| *server).collect()
            }
            Strategy::Ring => {
                let (before_key, after_key) = self.ring.points().split_at(self.ring.successor_index(hash));
                let mut owners: Vec<u32> = Vec::with_capacity(replicas);
                for RingPoint { node: server, .. } in after_key.iter().chain(before_key) {
                    if !owners.contains(server) {
                        owners.push(*server);
                    }
                    if owners.len() == replicas {
                        break;
                    }
                }
                owners
            }
        }
    }

    /// Returns the ring, which is empty unless the strategy is [`Strategy::Ring`].
    pub fn ring(&self) -> &Ring {
        &self.ring
    }

    /// Returns the fraction of `hashes` whose first server is different in `other`.
    pub fn moved_fraction(&self, other: &Self, hashes: impl Iterator<Item = u64>) -> f64 {
        let (mut moved, mut total) = (0u32, 0u32);
        for hash in hashes {
            if self.servers(hash, 1) != other.servers(hash, 1) {
                moved += 1;
            }
            total += 1;
        }
        f64::from(moved) / f64::from(total.max(1))
    }
}

/// Returns the fraction of keys that [`Strategy::Modulo`] moves when the number of servers changes.
pub fn modulo_moved_fraction(old_count: usize, new_count: usize) -> f64 {
    let (old, new) = (old_count.max(1), new_count.max(1));
    // The assignment repeats every lcm(old, new) = old * new / gcd(old, new) hashes. In each period, only the
    // first min(old, new) hashes keep their server.
    1.0 - (old.min(new) * gcd(old, new)) as f64 / (old * new) as f64
}

fn gcd(mut a: usize, mut b: usize) -> usize {
    while b > 0 {
        (a, b) = (b, a % b);
    }
    a
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEYS: u64 = 20_000;

    fn placement(strategy: Strategy, server_count: u32, points_per_server: u32) -> Placement {
        let servers: Vec<u32> = (0..server_count).collect();
        Placement::new(strategy, &servers, points_per_server, |server| format!("n{}", server + 1))
    }

    fn hashes() -> impl Iterator<Item = u64> + Clone {
        (0..KEYS).map(|key| ring_position(&format!("k{key}")))
    }

    /// The standard deviation divided by the mean.
    fn relative_deviation(loads: &[f64]) -> f64 {
        let count = loads.len() as f64;
        let mean = loads.iter().sum::<f64>() / count;
        let variance = loads.iter().map(|load| (load - mean) * (load - mean)).sum::<f64>() / count;
        variance.sqrt() / mean
    }

    #[test]
    fn adding_a_server_moves_only_its_share_except_with_modulo() {
        for servers in [4u32, 9, 20] {
            let share = 1.0 / f64::from(servers + 1);
            let standard_error = (share * (1.0 - share) / KEYS as f64).sqrt();
            for (strategy, expected, tolerance) in [
                (Strategy::Rendezvous, share, 3.0 * standard_error),
                (Strategy::Jump, share, 3.0 * standard_error),
                (Strategy::Ring, share, 3.0 * share / 10.0),
                (Strategy::Modulo, 1.0 - share, 3.0 * standard_error),
            ] {
                let grown = placement(strategy, servers + 1, 100);
                let moved = placement(strategy, servers, 100).moved_fraction(&grown, hashes());
                assert!(
                    (moved - expected).abs() < tolerance,
                    "{strategy:?} {servers}: {moved}, not {expected}"
                );
            }
            let predicted = modulo_moved_fraction(servers as usize, servers as usize + 1);
            assert!((predicted - (1.0 - share)).abs() < 1e-9);
        }
        assert!((modulo_moved_fraction(8, 16) - 0.5).abs() < 1e-9);
        assert!(modulo_moved_fraction(5, 5).abs() < 1e-9);
    }

    #[test]
    fn replicas_are_distinct_and_load_is_balanced() {
        for strategy in [Strategy::Ring, Strategy::Modulo, Strategy::Rendezvous, Strategy::Jump] {
            let placement = placement(strategy, 10, 100);
            let mut loads = [0.0; 10];
            for hash in hashes() {
                let [first, second, third] = placement.servers(hash, 3)[..] else {
                    panic!("expected three replicas")
                };
                assert!(first != second && second != third && first != third);
                loads[first as usize] += 1.0;
            }
            // A ring of N servers with V points each deviates by about sqrt((N - 1) / (N V + 1)), here 0.095.
            // The other strategies have only sampling noise.
            let limit = if strategy == Strategy::Ring { 0.2 } else { 0.04 };
            let deviation = relative_deviation(&loads);
            assert!(deviation < limit, "{strategy:?}: {deviation}");
        }
    }

    #[test]
    fn slots_move_whole_and_only_to_the_new_server() {
        let [old, new] = [4, 5].map(|count| placement(Strategy::Slots, count, 1));
        for hash in hashes().take(2_000) {
            assert_eq!(new.servers(hash, 1), new.servers(hash % SLOTS, 1));
            assert!(new.servers(hash, 1) == old.servers(hash, 1) || new.servers(hash, 1) == [4]);
        }
        assert!((old.moved_fraction(&new, hashes()) - 0.2).abs() < 0.04);
    }

    #[test]
    fn a_new_server_splits_one_range_and_a_missing_one_leaves_its_range_to_a_neighbor() {
        let owners = |servers: &[u32]| {
            let ranges = Placement::new(Strategy::Ranges, servers, 1, |_| String::new()).with_ranges(8, 2);
            [0, 3, 4, 5, 6, 7, 1_000].map(|key| ranges.servers_of_key(key, 1)[0])
        };
        assert_eq!(owners(&[1, 2]), [1, 1, 2, 2, 2, 2, 2]);
        assert_eq!(owners(&[1, 2, 3]), [1, 1, 2, 2, 3, 3, 3]);
        assert_eq!(owners(&[1, 3]), [1, 1, 1, 1, 3, 3, 3]);
        assert_eq!(owners(&[2, 3]), [2, 2, 2, 2, 3, 3, 3]);
    }

    #[test]
    fn replicas_are_limited_to_the_number_of_servers() {
        assert!(placement(Strategy::Ring, 0, 10).servers(7, 2).is_empty());
        assert_eq!(placement(Strategy::Jump, 2, 10).servers(7, 5).len(), 2);
    }

    /// Lamping and Veach 2014, figure 2, gives 0.0997 for 100 points per server.
    #[test]
    fn ring_imbalance_matches_the_published_figure() {
        let placement = placement(Strategy::Ring, 1000, 100);
        let points = placement.ring().points();
        let mut arc_lengths = vec![0.0; 1000];
        for (index, RingPoint { position, node: server }) in points.iter().enumerate() {
            let RingPoint { position: previous, .. } = points[(index + points.len() - 1) % points.len()];
            arc_lengths[*server as usize] += position.wrapping_sub(previous) as f64;
        }
        let deviation = relative_deviation(&arc_lengths);
        assert!((deviation / 0.0997 - 1.0).abs() < 0.09, "{deviation}");
    }
}
