//! Expands a test plan's nemeses into ordinary faults.
//!
//! As in `src/maelstrom/nemesis.clj` of jepsen-io/maelstrom, a nemesis starts and heals its fault in turn, after
//! waits that are uniform between 0 and twice the interval. Everything heals at the time limit. Unlike there, the
//! first fault starts in the first half of the test, so that no seed passes for lack of faults.

use netsplit_scenario::{Duration, Fault, LinkName, Target};
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::{draw, small};

use super::options::Nemesis;
use super::plan::{TestPlan, seconds};

/// A ring of majorities takes one fault for each cut link, which would swamp the timeline of a larger cluster.
const RING_SIZES: std::ops::RangeInclusive<usize> = 4..=9;
const LOSS_RATES: [f64; 3] = [0.1, 0.25, 0.5];

/// The random numbers of one nemesis, which do not depend on the other nemeses.
struct Draws {
    key: u64,
    count: u64,
}

impl Draws {
    fn next(&mut self) -> u64 {
        self.count += 1;
        draw::keyed(self.key, self.count)
    }

    fn pick<T: Copy>(&mut self, options: &[T]) -> T {
        options[draw::below(self.next(), options.len() as u32) as usize]
    }

    /// Returns a whole number of milliseconds, from 1 ms to `max`.
    fn wait(&mut self, max: u64) -> u64 {
        (1 + self.next() % (max / MILLISECOND).max(1)) * MILLISECOND
    }
}

/// Returns the faults in the order in which they start.
pub(super) fn faults(plan: &TestPlan) -> Vec<Fault> {
    let (end, max_wait) = (seconds(plan.time_limit).0, seconds(2.0 * plan.nemesis_interval).0);
    let mut nemeses = plan.nemeses.clone();
    small::sort_by_key(&mut nemeses, |nemesis| *nemesis as u64);
    nemeses.dedup();
    let mut faults = Vec::new();
    for nemesis in nemeses {
        let key = draw::join(draw::mix(plan.seed), draw::hash_bytes(nemesis.to_string().as_bytes()));
        let draws = &mut Draws { key, count: 0 };
        let mut start = MILLISECOND + draws.wait(max_wait.min(end / 2));
        while start < end {
            let length = draws.wait(max_wait).min(end - start);
            let timed = |fault| Fault { at: Duration(start), lasts: Some(Duration(length)), ..fault };
            faults.extend(incident(nemesis, plan.node_count, draws).into_iter().map(timed));
            start += length + draws.wait(max_wait);
        }
    }
    small::sort_by_key(&mut faults, |fault| fault.at.0);
    faults
}

/// Returns the faults that start together, without their times.
fn incident(nemesis: Nemesis, node_count: u32, draws: &mut Draws) -> Vec<Fault> {
    let mut nodes: Vec<u32> = (0..node_count).collect();
    let order = draws.next();
    small::sort_by_key(&mut nodes, |node| draw::keyed(order, (*node).into()));
    match nemesis {
        Nemesis::Partition | Nemesis::Loss if node_count < 2 => Vec::new(),
        Nemesis::Partition => partition(&nodes, draws),
        Nemesis::Loss => {
            let mut loss = fault("loss", Target::All);
            loss.params.insert("p".to_owned(), draws.pick(&LOSS_RATES).into());
            vec![loss]
        }
        Nemesis::Crash | Nemesis::Kill | Nemesis::Pause => {
            let majority = nodes.len() / 2 + 1;
            let count = draws.pick(&[1, nodes.len().saturating_sub(majority).max(1), majority, nodes.len()]);
            nodes.truncate(count);
            let kind = if nemesis == Nemesis::Pause { "pause" } else { "crash" };
            let mut outage = fault(kind, Target::Nodes(sorted_names(&nodes)));
            if nemesis == Nemesis::Crash {
                outage.params.insert("host".to_owned(), true.into());
            }
            vec![outage]
        }
    }
}

/// Isolates one node, less than a third, or half of the nodes, or else forms a ring of majorities.
fn partition(nodes: &[u32], draws: &mut Draws) -> Vec<Fault> {
    let count = nodes.len();
    // `None` stands for the ring.
    let mut isolated_counts = vec![Some(1), Some(((count - 1) / 3).max(1)), Some(count / 2)];
    if RING_SIZES.contains(&count) {
        isolated_counts.push(None);
    }
    if let Some(isolated) = draws.pick(&isolated_counts) {
        return vec![fault("partition", Target::Groups(vec![sorted_names(&nodes[..isolated])]))];
    }
    // Each node reaches just enough of its neighbors on the ring to see a majority.
    let reach = (count / 2).div_ceil(2);
    let pairs = (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b)));
    let distant = pairs.filter(|(a, b)| (b - a).min(count - (b - a)) > reach);
    let link = |(a, b): (usize, usize)| LinkName { from: name(nodes[a]), to: name(nodes[b]), both: true };
    distant.map(|pair| fault("cut", Target::Link(link(pair)))).collect()
}

fn fault(kind: &str, target: Target) -> Fault {
    Fault { target, ..Fault::new(Duration::ZERO, kind) }
}

fn name(node: u32) -> String {
    format!("n{node}")
}

fn sorted_names(nodes: &[u32]) -> Vec<String> {
    let mut nodes = nodes.to_vec();
    small::sort(&mut nodes);
    nodes.into_iter().map(name).collect()
}
