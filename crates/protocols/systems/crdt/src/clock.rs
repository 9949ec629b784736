//! The names of updates, and who has seen which.

use netsplit_sim::small::Set;

/// Most sites.
pub const SITES: usize = 6;

/// Of each site, how many of its updates: all from the first one on.
pub type Vector = [u64; SITES];

/// The name of an update. Names are in the order of Roh's S4Vector: whoever has seen more comes later, so an update comes after
/// all that its site had seen; then the site decides.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot {
    /// How many updates its site had seen, itself included.
    pub sum: u64,
    /// The site that made it.
    pub site: u32,
    /// Its number among that site's updates, from 1.
    pub number: u64,
}

impl Dot {
    /// The next update of a site that has seen these.
    #[must_use]
    pub fn next(site: u32, seen: &Vector) -> Self {
        Self { sum: seen.iter().sum::<u64>() + 1, site, number: seen[site as usize] + 1 }
    }

    /// Whether it is one of these.
    #[must_use]
    pub fn is_in(&self, seen: &Vector) -> bool {
        self.number <= seen[self.site as usize]
    }

    /// A word that is in the order of names.
    #[must_use]
    pub fn place(&self) -> u64 {
        self.sum << 3 | u64::from(self.site)
    }
}

/// The updates that a state knows of, its causal context. A replica has all of each site up to a number; what travels by itself
/// has single ones.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Context {
    vector: Vector,
    /// Those beyond, as (site, number).
    loose: Set<(u32, u64)>,
}

impl Context {
    /// All of each site from the first one on.
    #[must_use]
    pub fn vector(&self) -> &Vector {
        &self.vector
    }

    /// Whether it knows of an update.
    #[must_use]
    pub fn has(&self, dot: &Dot) -> bool {
        dot.is_in(&self.vector) || self.loose.contains(&(dot.site, dot.number))
    }

    /// Whether it knows of all that the other one knows of.
    #[must_use]
    pub fn covers(&self, other: &Self) -> bool {
        let has = |site: u32, number: u64| {
            number <= self.vector[site as usize] || self.loose.contains(&(site, number))
        };
        let mut rows = (0u32..).zip(self.vector.iter().zip(other.vector));
        rows.all(|(site, (mine, theirs))| (*mine + 1..=theirs).all(|number| has(site, number)))
            && other.loose.keys().all(|(site, number)| has(*site, *number))
    }

    /// Adds an update.
    pub fn add(&mut self, dot: &Dot) {
        if !self.has(dot) {
            self.loose.add((dot.site, dot.number));
            self.settle();
        }
    }

    /// Adds all that the other one knows of; whether that was more.
    pub fn join(&mut self, other: &Self) -> bool {
        let mut news = false;
        for (site, (mine, theirs)) in (0u32..).zip(self.vector.iter_mut().zip(other.vector)) {
            news |= (*mine + 1..=theirs).any(|number| !self.loose.contains(&(site, number)));
            *mine = theirs.max(*mine);
        }
        for (site, number) in other.loose.keys() {
            if *number > self.vector[*site as usize] {
                news |= self.loose.add((*site, *number));
            }
        }
        self.settle();
        news
    }

    /// What follows the last one of its site is no longer loose. They are in the order of their numbers.
    fn settle(&mut self) {
        let vector = &mut self.vector;
        self.loose.retain(|(site, number), ()| {
            let last = &mut vector[*site as usize];
            if *number == *last + 1 {
                *last += 1;
            }
            *number > *last
        });
    }

    /// How many single ones there are.
    #[must_use]
    pub fn loose(&self) -> usize {
        self.loose.len()
    }
}
