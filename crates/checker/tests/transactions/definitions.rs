//! Consistency models by their definitions: for some order of the versions there is none of the cycles that they forbid.

use netsplit_checker::transactions::{Level, Outcome};

use super::drawn::{Op, Step};

/// An edge's kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Edge {
    Ww,
    Wr,
    Rw,
    Session,
    RealTime,
}

/// Whether a model forbids a cycle of these edges.
fn forbids(level: Level, cycle: &[Edge]) -> bool {
    use Level::{
        ConsistentView, ReadCommitted, ReadUncommitted, RepeatableRead, Serializable, SnapshotIsolation,
        StrictSerializable, StrongReadCommitted, StrongReadUncommitted, StrongSessionReadCommitted,
        StrongSessionReadUncommitted, StrongSessionSerializable, StrongSessionSnapshotIsolation,
        StrongSnapshotIsolation,
    };
    let has = |edge: Edge| cycle.contains(&edge);
    let ordered = match level {
        ReadUncommitted | ReadCommitted | ConsistentView | RepeatableRead | SnapshotIsolation
        | Serializable => !has(Edge::Session) && !has(Edge::RealTime),
        StrongSessionReadUncommitted
        | StrongSessionReadCommitted
        | StrongSessionSnapshotIsolation
        | StrongSessionSerializable => !has(Edge::RealTime),
        _ => true,
    };
    let missed = cycle.iter().filter(|edge| **edge == Edge::Rw).count();
    let adjacent = (0..cycle.len()).any(|at| [cycle[at], cycle[(at + 1) % cycle.len()]] == [Edge::Rw; 2]);
    ordered
        && match level {
            ReadUncommitted | StrongSessionReadUncommitted | StrongReadUncommitted => {
                missed == 0 && !has(Edge::Wr)
            }
            ReadCommitted | StrongSessionReadCommitted | StrongReadCommitted => missed == 0,
            ConsistentView => missed <= 1,
            SnapshotIsolation | StrongSessionSnapshotIsolation | StrongSnapshotIsolation => !adjacent,
            RepeatableRead | Serializable | StrongSessionSerializable | StrictSerializable => true,
        }
}

/// The models that a graph violates, a bit each.
fn violated(edges: &[(usize, usize, Edge)]) -> u32 {
    fn walk(edges: &[(usize, usize, Edge)], path: &mut Vec<usize>, kinds: &mut Vec<Edge>, bits: &mut u32) {
        let (first, last) = (path[0], path[path.len() - 1]);
        for (_, to, kind) in edges.iter().filter(|(from, ..)| *from == last) {
            kinds.push(*kind);
            if *to == first {
                Level::all()
                    .filter(|level| forbids(*level, kinds))
                    .for_each(|level| *bits |= 1 << level as u32);
            } else if *to > first && !path.contains(to) {
                path.push(*to);
                walk(edges, path, kinds, bits);
                path.pop();
            }
            kinds.pop();
        }
    }
    let mut bits = 0;
    for start in 0..edges.iter().map(|(from, ..)| from + 1).max().unwrap_or(0) {
        walk(edges, &mut vec![start], &mut Vec::new(), &mut bits);
    }
    bits
}

/// All orders of these elements.
fn permutations(list: &[(u32, usize)]) -> Vec<Vec<(u32, usize)>> {
    if list.is_empty() {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for at in 0..list.len() {
        let mut rest = list.to_vec();
        let first = rest.remove(at);
        all.extend(permutations(&rest).into_iter().map(|rest| [vec![first], rest].concat()));
    }
    all
}

/// Whether a model allows a history of lists that all follow one order.
pub fn allowed(ops: &[Op]) -> impl Fn(Level) -> bool + use<> {
    let reads = |key: u32| {
        let done = ops.iter().enumerate().filter(|(_, op)| op.outcome == Outcome::Done);
        done.flat_map(|(reader, op)| op.steps.iter().map(move |step| (reader, step))).filter_map(
            move |(reader, step)| match step {
                Step::Read(of, list) if *of == key => Some((reader, list.clone())),
                _ => None,
            },
        )
    };
    let seen = |value: u32| (0..2).any(|key| reads(key).any(|(_, list)| list.contains(&value)));
    let mut fixed: Vec<(usize, usize, Edge)> = Vec::new();
    for (a, one) in ops.iter().enumerate() {
        for (b, other) in ops.iter().enumerate().filter(|(b, other)| *b != a && one.before(other)) {
            fixed.push((a, b, if one.process == other.process { Edge::Session } else { Edge::RealTime }));
        }
    }
    let orders = |key: u32| {
        let longest = reads(key).map(|(_, list)| list).max_by_key(Vec::len).unwrap_or_default();
        // Whoever was never answered took effect only if somebody saw so.
        let there = |op: &Op| match op.outcome {
            Outcome::Done => true,
            Outcome::Unknown => op.writes().any(|(_, value)| seen(value)),
            Outcome::Failed => false,
        };
        let written: Vec<(u32, usize)> = ops
            .iter()
            .enumerate()
            .filter(|(_, op)| there(op))
            .flat_map(|(writer, op)| op.writes().map(move |(of, value)| (of, value, writer)))
            .filter(|(of, ..)| *of == key)
            .map(|(_, value, writer)| (value, writer))
            .collect();
        let writer = |value: &u32| written.iter().find(|(of, _)| of == value).copied();
        let begin: Vec<(u32, usize)> = longest.iter().filter_map(writer).collect();
        let rest: Vec<(u32, usize)> =
            written.iter().filter(|(value, _)| !longest.contains(value)).copied().collect();
        permutations(&rest).into_iter().map(|rest| [begin.clone(), rest].concat()).collect::<Vec<_>>()
    };
    let graph = |key: u32, order: &[(u32, usize)]| {
        let mut edges: Vec<(usize, usize, Edge)> =
            order.windows(2).map(|pair| (pair[0].1, pair[1].1, Edge::Ww)).collect();
        for (reader, list) in reads(key) {
            edges.extend(list.len().checked_sub(1).map(|last| (order[last].1, reader, Edge::Wr)));
            edges.extend(order.get(list.len()).map(|(_, writer)| (reader, *writer, Edge::Rw)));
        }
        edges.retain(|(from, to, _)| from != to);
        edges
    };
    let mut violations = Vec::new();
    for x in orders(0) {
        for y in orders(1) {
            let mut edges = [&fixed[..], &graph(0, &x), &graph(1, &y)].concat();
            edges.sort_unstable_by_key(|(from, to, kind)| (*from, *to, *kind as u8));
            edges.dedup();
            violations.push(violated(&edges));
        }
    }
    move |level| violations.iter().any(|bits| bits >> level as u32 & 1 == 0)
}
