//! Who has a key, by nothing but a function of the key and a list of servers: hash modulo their number, a ring with virtual
//! nodes, rendezvous, and jump.
//!
//! Ring: Karger et al., "Consistent Hashing and Random Trees", STOC 1997. Rendezvous, or highest random weight: Thaler and
//! Ravishankar, 1998. Jump: Lamping and Veach, 2014; its buckets are numbers, so a server that leaves from the midst of the list
//! renumbers those after it. Further copies are on the next servers: clockwise, by weight, or by number.

use netsplit_sim::draw;
use netsplit_sim::small;

use super::hashing::{Ring, place};
use super::keyhash;
use crate::choices;

choices! {
    /// A way to place keys.
    pub enum Way {
        /// The next point clockwise on a ring.
        Ring = "ring",
        /// The hash modulo the number of servers.
        Modulo = "modulo",
        /// The server whose name and the key have the highest hash together.
        Rendezvous = "rendezvous",
        /// Jump consistent hash.
        Jump = "jump",
    }
}

/// Keys on a list of servers.
#[derive(Clone, Debug)]
pub struct Placing {
    way: Way,
    /// By number, with a word for each name.
    servers: Vec<(u32, u64)>,
    /// Only for [`Way::Ring`].
    ring: Ring,
}

impl Placing {
    /// On these servers, named by `name`; each has so many points on a ring.
    #[must_use]
    pub fn new(way: Way, servers: &[u32], points: u32, name: impl Fn(u32) -> String + Copy) -> Self {
        let ring = match way {
            Way::Ring => Ring::new(servers.iter().copied(), points, name),
            _ => Ring::default(),
        };
        let servers = servers.iter().map(|server| (*server, draw::mix(place(&name(*server)))));
        Self { way, servers: servers.collect(), ring }
    }

    /// The servers that have a key with this hash, at most so many; the first is asked first.
    #[must_use]
    pub fn servers(&self, hash: u64, copies: usize) -> Vec<u32> {
        let count = self.servers.len();
        let copies = copies.min(count);
        let following = |first: usize| (first..first + copies).map(|at| self.servers[at % count].0).collect();
        if copies == 0 {
            return Vec::new();
        }
        match self.way {
            Way::Modulo => following((hash % count as u64) as usize),
            Way::Jump => following(keyhash::jump(hash, count as u32) as usize),
            Way::Rendezvous => {
                let mut by_weight = self.servers.clone();
                small::sort_by_key(&mut by_weight, |(_, name)| !draw::word(*name, hash));
                by_weight.iter().take(copies).map(|(server, _)| *server).collect()
            }
            Way::Ring => {
                let (before, from) = self.ring.points().split_at(self.ring.arc(hash));
                let mut found: Vec<u32> = Vec::with_capacity(copies);
                for (_, server) in from.iter().chain(before) {
                    if !found.contains(server) {
                        found.push(*server);
                    }
                    if found.len() == copies {
                        break;
                    }
                }
                found
            }
        }
    }

    /// The ring, where that is the way.
    #[must_use]
    pub fn ring(&self) -> &Ring {
        &self.ring
    }

    /// The share of the keys with these hashes that another list puts elsewhere.
    #[must_use]
    pub fn moved(&self, other: &Self, hashes: impl Iterator<Item = u64>) -> f64 {
        let (mut moved, mut all) = (0u32, 0u32);
        for hash in hashes {
            moved += u32::from(self.servers(hash, 1) != other.servers(hash, 1));
            all += 1;
        }
        f64::from(moved) / f64::from(all.max(1))
    }
}

/// The share of keys that hash modulo N puts elsewhere when there are `to` servers instead of `from`.
#[must_use]
pub fn modulo_moves(from: usize, to: usize) -> f64 {
    let (mut a, mut b) = (from.max(1), to.max(1));
    // Of as many keys as the least common multiple only the first few stay.
    let stay = a.min(b);
    let whole = a * b;
    while b > 0 {
        (a, b) = (b, a % b);
    }
    1.0 - (stay * a) as f64 / whole as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEYS: u64 = 20_000;

    fn on(way: Way, servers: u32, points: u32) -> Placing {
        let list: Vec<u32> = (0..servers).collect();
        Placing::new(way, &list, points, |server| format!("n{}", server + 1))
    }

    fn hashes() -> impl Iterator<Item = u64> + Clone {
        (0..KEYS).map(|key| place(&format!("k{key}")))
    }

    #[test]
    fn a_new_server_moves_one_key_in_n_and_modulo_all_others() {
        for servers in [4u32, 9, 20] {
            let share = 1.0 / f64::from(servers + 1);
            let error = (share * (1.0 - share) / KEYS as f64).sqrt();
            for (way, expected, bound) in [
                (Way::Rendezvous, share, 3.0 * error),
                (Way::Jump, share, 3.0 * error),
                (Way::Ring, share, 3.0 * share / 10.0),
                (Way::Modulo, 1.0 - share, 3.0 * error),
            ] {
                let moved = on(way, servers, 100).moved(&on(way, servers + 1, 100), hashes());
                assert!((moved - expected).abs() < bound, "{way:?} {servers}: {moved}, not {expected}");
            }
            assert!((modulo_moves(servers as usize, servers as usize + 1) - (1.0 - share)).abs() < 1e-9);
        }
        assert!((modulo_moves(8, 16) - 0.5).abs() < 1e-9 && modulo_moves(5, 5).abs() < 1e-9);
    }

    #[test]
    fn copies_are_on_different_servers_and_loads_are_as_even_as_published() {
        for way in [Way::Ring, Way::Modulo, Way::Rendezvous, Way::Jump] {
            let placing = on(way, 10, 100);
            let mut counts = [0u64; 10];
            for hash in hashes() {
                let copies = placing.servers(hash, 3);
                assert!(copies.len() == 3 && copies[0] != copies[1] && copies[1] != copies[2]);
                assert!(copies[0] != copies[2]);
                counts[copies[0] as usize] += 1;
            }
            let mean = KEYS as f64 / 10.0;
            let spread =
                counts.iter().map(|count| (*count as f64 - mean) * (*count as f64 - mean)).sum::<f64>()
                    / 10.0;
            let spread = spread.sqrt() / mean;
            // A ring: about sqrt((N - 1) / (N V + 1)), here 0.095; all others only by chance.
            let bound = if way == Way::Ring { 0.2 } else { 0.04 };
            assert!(spread < bound, "{way:?}: {spread}");
        }
        assert!(
            on(Way::Ring, 0, 10).servers(7, 2).is_empty() && on(Way::Jump, 2, 10).servers(7, 5).len() == 2
        );
    }

    /// Lamping and Veach 2014, figure 2: 0.0997 with 100 points.
    #[test]
    fn rings_are_as_uneven_as_published() {
        let (nodes, points) = (1000, 100);
        let placing = on(Way::Ring, nodes, points);
        let mut shares = vec![0.0; nodes as usize];
        let all = placing.ring().points();
        for (at, (point, node)) in all.iter().enumerate() {
            let before = all[(at + all.len() - 1) % all.len()].0;
            shares[*node as usize] += point.wrapping_sub(before) as f64 / u64::MAX as f64 * f64::from(nodes);
        }
        let spread =
            (shares.iter().map(|share| (share - 1.0) * (share - 1.0)).sum::<f64>() / f64::from(nodes)).sqrt();
        assert!((spread / 0.0997 - 1.0).abs() < 0.09, "{spread}");
    }
}
