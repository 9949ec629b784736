//! Chooses a number of replicas from CPU use, following `pkg/controller/podautoscaler/horizontal.go`.

pub(crate) use netsplit_parts::autoscaling::{PodMetric, recommend};
use netsplit_sim::time::{Nanos, SECOND};

use crate::spec::{Autoscaler, ScalingBehavior, ScalingPolicies};

/// The time between two decisions of an autoscaler.
pub(crate) const AUTOSCALER_PERIOD: Nanos = 15 * SECOND;
/// The longest period that the API allows in a scaling policy.
pub const MAX_POLICY_PERIOD: Nanos = 1800 * SECOND;

/// An autoscaler's recent recommendations, which delay scaling down.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Stabilizer {
    /// When each recommendation was made, and its number of replicas.
    recent: Vec<(Nanos, u32)>,
    /// The pods that recent decisions added or removed, if the autoscaler has a `behavior`.
    changes: Vec<(Nanos, i64)>,
}

impl Stabilizer {
    /// Records a recommendation and returns the number of replicas to set.
    ///
    /// That is the highest recommendation in the window, but at most twice the current number (or 4), and
    /// within the autoscaler's limits.
    pub(crate) fn next(&mut self, now: Nanos, current: u32, recommended: u32, spec: &Autoscaler) -> u32 {
        // Scaling a workload to zero by hand turns its autoscaler off.
        if current == 0 {
            return 0;
        }
        // Without a history, the current size must also outlast one window.
        if self.recent.is_empty() {
            self.recent.push((now, current));
        }
        self.recent.retain(|(at, _)| now.saturating_sub(*at) < spec.scale_down_window);
        let highest = self.recent.iter().map(|(_, replicas)| *replicas).fold(recommended, u32::max);
        self.recent.push((now, recommended));
        highest.min((2 * current).max(4)).max(spec.min_replicas).min(spec.max_replicas)
    }

    /// Like [`Self::next`], for an autoscaler with a `behavior`. This follows
    /// `normalizeDesiredReplicasWithBehaviors` in `horizontal.go`.
    pub(crate) fn next_with_behavior(
        &mut self,
        now: Nanos,
        current: u32,
        recommended: u32,
        spec: &Autoscaler,
        behavior: &ScalingBehavior,
    ) -> u32 {
        if self.recent.is_empty() {
            self.recent.push((now, current));
        }
        self.recent.retain(|(at, _)| now - at < spec.scale_down_window.max(behavior.scale_up_window));
        self.changes.retain(|(at, _)| now - at < MAX_POLICY_PERIOD);
        let within = |window| {
            self.recent.iter().filter(move |(at, _)| now - at < window).map(|(_, replicas)| *replicas)
        };
        let lowest = within(behavior.scale_up_window).fold(recommended, u32::min);
        let highest = within(spec.scale_down_window).fold(recommended, u32::max);
        let stabilized = current.max(lowest).min(highest);
        self.recent.push((now, recommended));

        let fewest = current.saturating_sub(self.allowed_change(now, current, &behavior.down, -1));
        let most = current.saturating_add(self.allowed_change(now, current, &behavior.up, 1));
        let desired = stabilized.clamp(fewest, most).max(spec.min_replicas).min(spec.max_replicas);
        if desired != current {
            self.changes.push((now, i64::from(desired) - i64::from(current)));
        }
        desired
    }

    /// Returns how many more pods the policies allow to be added, or to be removed if `direction` is -1.
    fn allowed_change(&self, now: Nanos, current: u32, policies: &ScalingPolicies, direction: i64) -> u32 {
        let allowed = policies.limits.iter().map(|(amount, period)| {
            let changed: i64 =
                self.changes.iter().filter(|(at, _)| now - at < *period).map(|(_, pods)| pods).sum();
            let at_start = (i64::from(current) - changed).max(0) as u32;
            (i64::from(amount.round_up(at_start)) - direction * changed).max(0) as u32
        });
        (if policies.selects_smallest { allowed.min() } else { allowed.max() }).unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use netsplit_parts::autoscaling::Recommendation;

    use super::*;
    use crate::spec::Amount;

    /// Parses the usage of pods that request 1,000 millicores. `u` marks an unready pod, and `-` a missing metric.
    fn pods(usage: &str) -> Vec<PodMetric> {
        let pod = |text: &str| PodMetric {
            request: 1_000,
            usage: text.trim_end_matches('u').parse().ok(),
            is_ready: !text.ends_with('u'),
        };
        usage.split(' ').map(pod).collect()
    }

    #[test]
    fn recommendations_match_kubernetes() {
        for (usage, target, from, to) in [
            ("300 500 700", 30, 3, 5),
            ("300u 500 700", 30, 3, 4),
            ("400 500u 700u", 30, 3, 3),
            ("500 700", 30, 2, 4),
            ("100u 2000 -", 50, 3, 4),
            ("4000 9500 3000 7000", 100, 4, 24),
            ("100 300 500 250 250", 50, 5, 3),
            ("100 300 500 250u 250u", 50, 5, 2),
            ("400 95 - -", 100, 4, 3),
            ("1000 -", 100, 2, 2),
            ("1900 -", 100, 2, 2),
            ("600 -", 100, 2, 2),
            ("100u 450 -", 50, 3, 3),
            ("100u 100 100 -", 50, 4, 3),
        ] {
            assert_eq!(recommend(from, target, &pods(usage)).unwrap().replicas, to, "{usage}");
        }
    }

    #[test]
    fn a_small_deviation_changes_nothing() {
        let mut pods = pods("1010 1030 1020");
        (pods[0].request, pods[2].request) = (900, 1_100);
        assert_eq!(recommend(3, 100, &pods), Some(Recommendation { replicas: 3, utilization: 102 }));
    }

    #[test]
    fn there_is_no_recommendation_without_metrics() {
        assert_eq!(recommend(2, 50, &pods("- 900u")), None);
    }

    #[test]
    fn a_policy_limits_the_change_within_its_period() {
        let spec = Autoscaler { scale_down_window: 0, ..Autoscaler::new("web", 100) };
        let (mut behavior, mut stabilizer) = (ScalingBehavior::default(), Stabilizer::default());
        // The example in the Kubernetes documentation: 4 pods or 10% a minute, whichever is more.
        behavior.down.limits = vec![(Amount::Pods(4), 60 * SECOND), (Amount::Percent(10), 60 * SECOND)];
        for (seconds, current, recommended, expected) in
            [(0, 80, 10, 72), (15, 72, 10, 72), (60, 72, 10, 64), (120, 30, 10, 26), (135, 2, 50, 6)]
        {
            let next =
                stabilizer.next_with_behavior(seconds * SECOND, current, recommended, &spec, &behavior);
            assert_eq!(next, expected, "{seconds} s");
        }
    }

    #[test]
    fn scaling_up_doubles_and_scaling_down_waits_five_minutes() {
        let (spec, mut stabilizer) = (Autoscaler::new("web", 10), Stabilizer::default());
        for (seconds, current, recommended, expected) in
            [(0, 1, 24, 4), (15, 4, 24, 8), (30, 8, 24, 10), (315, 10, 2, 10), (330, 10, 2, 2)]
        {
            assert_eq!(stabilizer.next(seconds * SECOND, current, recommended, &spec), expected);
        }
    }
}
