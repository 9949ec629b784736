//! Generates random fault schedules. Scenario documents and the simulator both use this crate, and it depends
//! on neither.
//!
//! Call [`incidents`] with a [`Plan`]. Incidents arrive as a Poisson process, each with a random kind, victim
//! and duration. All times are in nanoseconds.
//!
//! Saved links must reproduce the same faults, so the order of the random draws must never change.

/// The kind of target that a fault has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TargetKind {
    /// One node.
    Node,
    /// The link between two nodes.
    Link,
    /// The two sides of a partition.
    Groups,
    /// The system as a whole.
    System,
}

/// A kind of fault that the generator can choose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kind<'a> {
    /// The fault's name in documents.
    pub id: &'a str,
    /// The kind of target that the fault takes.
    pub aim: TargetKind,
    /// Whether the fault has a duration.
    pub lasts: bool,
}

/// The parameters of a random schedule.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan<'a> {
    /// The kinds of fault, each equally likely.
    pub kinds: Vec<Kind<'a>>,
    /// The mean number of incidents per second.
    pub rate: f64,
    /// The maximum number of simultaneous incidents. Further ones are skipped.
    pub max_at_once: u32,
    /// The mean duration. Durations are uniform between 0.5 and 1.5 times this value.
    pub mean_duration: u64,
    /// The start of the schedule.
    pub from: u64,
    /// The time by which every incident has ended.
    pub until: u64,
    /// The maximum number of incidents to generate, including skipped ones.
    pub max_incidents: usize,
}

/// The nodes that an incident affects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Victim<N> {
    /// One node.
    Node(N),
    /// The link between two nodes.
    Link(N, N),
    /// One side of a partition.
    Side(Vec<N>),
    /// The system as a whole.
    Nobody,
}

/// One fault in the generated schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident<'a, N> {
    /// The start time.
    pub at: u64,
    /// The duration, or `None` if this kind of fault has none.
    pub duration: Option<u64>,
    /// The kind of fault.
    pub kind: Kind<'a>,
    /// The affected nodes.
    pub victim: Victim<N>,
}

/// Generates a schedule of incidents on `nodes`, ordered by start time. `draw(n)` must return the n-th random
/// `u64`.
///
/// An incident is skipped if one with the same kind and victim is still in progress.
pub fn incidents<'a, N: Clone + PartialEq>(
    plan: &Plan<'a>,
    nodes: &[N],
    draw: &dyn Fn(u64) -> u64,
) -> Vec<Incident<'a, N>> {
    let mut schedule = Vec::new();
    if plan.kinds.is_empty() || nodes.is_empty() || plan.rate <= 0.0 || plan.rate.is_nan() {
        return schedule;
    }
    let mut draws = Draws { draw, next_index: 0 };
    let mean_gap = 1e9 / plan.rate;
    let mut at = plan.from;
    let mut in_progress: Vec<Incident<'a, N>> = Vec::new();
    for _ in 0..plan.max_incidents {
        at = at.saturating_add((draws.exponential() * mean_gap) as u64).saturating_add(1);
        if at >= plan.until {
            break;
        }
        let kind = plan.kinds[draws.below(plan.kinds.len() as u64) as usize];
        let victim = pick_victim(kind.aim, nodes, &mut draws);
        let duration = (plan.mean_duration / 2).saturating_add(draws.below(plan.mean_duration.max(1)));
        in_progress.retain(|other| other.at + other.duration.unwrap_or(0) > at);
        let Some(victim) = victim else { continue };
        let is_duplicate = in_progress.iter().any(|other| other.kind == kind && other.victim == victim);
        if is_duplicate || in_progress.len() >= plan.max_at_once as usize {
            continue;
        }
        let duration = kind.lasts.then_some(duration.min(plan.until - at));
        let incident = Incident { at, duration, kind, victim };
        in_progress.push(incident.clone());
        schedule.push(incident);
    }
    schedule
}

/// Picks a victim, or returns `None` if there are too few nodes. It always consumes two draws.
fn pick_victim<N: Clone>(target: TargetKind, nodes: &[N], draws: &mut Draws<'_>) -> Option<Victim<N>> {
    let count = nodes.len() as u64;
    let first = draws.below(count) as usize;
    let second = draws.below(count.saturating_sub(1).max(1)) as usize;
    // Skip over `first`, so that the two ends of a link differ.
    let other = if second >= first { second + 1 } else { second };
    match target {
        TargetKind::Node => Some(Victim::Node(nodes[first].clone())),
        TargetKind::Link => Some(Victim::Link(nodes[first].clone(), nodes.get(other)?.clone())),
        TargetKind::Groups => {
            // One side is a run of consecutive nodes that starts at `first`. Neither side may be empty.
            let size = 1 + second;
            let side = nodes.iter().cycle().skip(first).take(size).cloned().collect();
            (size < nodes.len()).then_some(Victim::Side(side))
        }
        TargetKind::System => Some(Victim::Nobody),
    }
}

/// Reads consecutive draws from the caller's random source.
struct Draws<'a> {
    draw: &'a dyn Fn(u64) -> u64,
    next_index: u64,
}

impl Draws<'_> {
    fn bits(&mut self) -> u64 {
        let bits = (self.draw)(self.next_index);
        self.next_index += 1;
        bits
    }

    /// Returns a uniform integer in `0..bound`. The bound must not be zero.
    fn below(&mut self, bound: u64) -> u64 {
        ((u128::from(self.bits()) * u128::from(bound)) >> 64) as u64
    }

    /// Samples an exponential distribution with mean 1 by von Neumann's method, which needs no logarithm and
    /// so gives the same result on every target.
    ///
    /// The method draws uniform numbers for as long as they decrease. If that run has an odd length, its
    /// first number is the fractional part of the result. The number of rejected runs is the integer part.
    fn exponential(&mut self) -> f64 {
        let mut rejections = 0u32;
        loop {
            let first = self.bits();
            let mut last = first;
            let mut run_length = 1u32;
            loop {
                let next = self.bits();
                if next >= last {
                    break;
                }
                last = next;
                run_length += 1;
            }
            if run_length % 2 == 1 {
                return f64::from(rejections) + (first >> 11) as f64 / (1u64 << 53) as f64;
            }
            rejections += 1;
        }
    }
}
