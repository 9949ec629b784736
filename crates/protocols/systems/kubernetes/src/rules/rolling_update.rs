//! Sizes the ReplicaSets of a rolling update, following `pkg/controller/deployment/rolling.go`.

use crate::spec::Amount;

/// The limits of a rolling update, in pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Bounds {
    /// The Deployment's desired replicas.
    pub replicas: u32,
    /// How many more pods may exist.
    pub surge: u32,
    /// How many fewer pods may be available.
    pub unavailable: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct SetSize {
    /// The desired number of pods.
    pub replicas: u32,
    /// The number of available pods. It can briefly exceed `replicas` after scaling down.
    pub available: u32,
}

/// Returns `(surge, unavailable)` in pods. If both were 0, no rollout could start, so the second becomes 1.
fn resolve(max_surge: Amount, max_unavailable: Amount, replicas: u32) -> (u32, u32) {
    match (max_surge.round_up(replicas), max_unavailable.round_down(replicas)) {
        (0, 0) => (0, 1),
        resolved => resolved,
    }
}

impl Bounds {
    /// Resolves a Deployment's `maxSurge`, which rounds up, and `maxUnavailable`, which rounds down.
    pub(crate) fn new(max_surge: Amount, max_unavailable: Amount, replicas: u32) -> Self {
        let (surge, unavailable) = resolve(max_surge, max_unavailable, replicas);
        Self { replicas, surge, unavailable: unavailable.min(replicas) }
    }

    /// Returns the most pods that may exist, not counting those that are terminating.
    pub(crate) fn max_pods(self) -> u32 {
        self.replicas.saturating_add(self.surge)
    }

    /// Returns the fewest pods that must stay available.
    pub(crate) fn min_available(self) -> u32 {
        self.replicas - self.unavailable
    }

    /// Returns the next size of the new ReplicaSet, given the total size of the old ones and its own.
    pub(crate) fn new_set_size(self, old_total: u32, new: u32) -> u32 {
        self.max_pods().saturating_sub(old_total).max(new).min(self.replicas)
    }

    /// Returns the next sizes of the old ReplicaSets, which are listed oldest first.
    pub(crate) fn old_set_sizes(self, old: &[SetSize], new: SetSize) -> Vec<u32> {
        let mut sizes: Vec<u32> = old.iter().map(|set| set.replicas).collect();
        let total = sizes.iter().sum::<u32>() + new.available.min(new.replicas);
        let mut removable = total.saturating_sub(self.min_available());
        // Unavailable pods go first, because removing them costs no availability.
        for spares_available in [true, false] {
            for (size, set) in sizes.iter_mut().zip(old) {
                let spared = if spares_available { set.available } else { 0 };
                let removed = size.saturating_sub(spared).min(removable);
                *size -= removed;
                removable -= removed;
            }
        }
        sizes
    }
}

/// Divides `max_pods` among the ReplicaSets of a Deployment that is scaled during a rollout, so that scaling does not
/// advance the rollout. This follows `scale` in `pkg/controller/deployment/sync.go`.
///
/// `sets` has each one's replicas and the `max_pods` that those were chosen for, oldest first.
pub(crate) fn proportional_sizes(sets: &[(u32, u32)], max_pods: u32) -> Vec<u32> {
    let mut sizes: Vec<u32> = sets.iter().map(|(replicas, _)| *replicas).collect();
    let mut remaining = i64::from(max_pods) - i64::from(sizes.iter().sum::<u32>());
    // The largest goes first. Among equals, the newest grows first and the oldest shrinks first.
    let mut order: Vec<usize> = (0..sets.len()).collect();
    if remaining > 0 {
        order.reverse();
    }
    netsplit_sim::small::sort_by_key(&mut order, |index| u64::from(u32::MAX - sizes[*index]));
    for &index in &order {
        let (replicas, old_max) = (i64::from(sets[index].0), i64::from(sets[index].1.max(1)));
        let rounded = (2 * replicas * i64::from(max_pods) + old_max) / (2 * old_max);
        let change = (rounded - replicas).clamp(remaining.min(0), remaining.max(0));
        sizes[index] = (replicas + change) as u32;
        remaining -= change;
    }
    if let Some(&largest) = order.first() {
        sizes[largest] = (i64::from(sizes[largest]) + remaining).max(0) as u32;
    }
    sizes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spec::Amount::{Percent, Pods};

    fn set(replicas: u32, available: u32) -> SetSize {
        SetSize { replicas, available }
    }

    #[test]
    fn surge_rounds_up_and_unavailable_rounds_down() {
        assert_eq!(resolve(Percent(0), Percent(0), 0), (0, 1));
        assert_eq!(resolve(Percent(39), Percent(39), 10), (4, 3));
        assert_eq!(resolve(Pods(0), Percent(39), 10), (0, 3));
        assert_eq!(resolve(Percent(39), Pods(0), 10), (4, 0));
        let defaults = Bounds::new(Percent(25), Percent(25), 10);
        assert_eq!((defaults.max_pods(), defaults.min_available()), (13, 8));
    }

    #[test]
    fn unavailable_is_capped_at_the_replicas() {
        assert_eq!(Bounds::new(Pods(1), Pods(10), 5).unavailable, 5);
        assert_eq!(Bounds::new(Pods(1), Pods(10), 0).unavailable, 0);
    }

    #[test]
    fn the_new_set_grows_into_the_surge() {
        for (surge, old, new, expected) in
            [(0, 10, 0, 0), (2, 10, 0, 2), (2, 5, 0, 7), (2, 10, 2, 2), (2, 2, 11, 10)]
        {
            assert_eq!(Bounds::new(Pods(surge), Pods(0), 10).new_set_size(old, new), expected);
        }
    }

    #[test]
    fn the_old_set_shrinks_as_far_as_availability_allows() {
        for (unavailable, old, ready, unready_new, expected) in
            [(0, 10, 10, 0, 9), (2, 10, 10, 0, 8), (2, 10, 8, 0, 8), (2, 10, 9, 0, 8), (2, 8, 8, 2, 8)]
        {
            let bounds = Bounds::new(Pods(0), Pods(unavailable), 10);
            assert_eq!(bounds.old_set_sizes(&[set(old, ready)], set(unready_new, 0)), [expected]);
        }
    }

    #[test]
    fn scaling_during_a_rollout_keeps_the_proportions() {
        // The example in the Kubernetes documentation: 10 replicas with a surge of 3 are scaled to 15.
        assert_eq!(proportional_sizes(&[(8, 13), (5, 13)], 18), [11, 7]);
        assert_eq!(proportional_sizes(&[(8, 13), (5, 13)], 7), [4, 3]);
        assert_eq!(proportional_sizes(&[(1, 2), (1, 2)], 3), [1, 2]);
        assert_eq!(proportional_sizes(&[(2, 4), (2, 4)], 3), [1, 2]);
    }

    #[test]
    fn unavailable_pods_go_before_older_available_ones() {
        let bounds = Bounds::new(Pods(3), Pods(2), 10);
        assert_eq!(bounds.old_set_sizes(&[set(8, 8), set(5, 0)], set(0, 0)), [8, 0]);
    }
}
