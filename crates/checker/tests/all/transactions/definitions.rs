//! Isolation levels by their definitions: a level allows a history if some version order has none of the
//! cycles that the level forbids.

use netsplit_checker::transactions::{Level, Outcome};

use super::generate::{Step, Txn};

/// The kind of a dependency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Edge {
    Ww,
    Wr,
    Rw,
    Session,
    RealTime,
}

/// Returns whether `level` forbids a cycle with these edges.
fn forbids(level: Level, cycle: &[Edge]) -> bool {
    use Level::{
        ConsistentView, ReadCommitted, ReadUncommitted, RepeatableRead, Serializable, SnapshotIsolation,
        StrictSerializable, StrongReadCommitted, StrongReadUncommitted, StrongSessionReadCommitted,
        StrongSessionReadUncommitted, StrongSessionSerializable, StrongSessionSnapshotIsolation,
        StrongSnapshotIsolation,
    };
    let has = |edge: Edge| cycle.contains(&edge);
    let order_applies = match level {
        ReadUncommitted | ReadCommitted | ConsistentView | RepeatableRead | SnapshotIsolation
        | Serializable => !has(Edge::Session) && !has(Edge::RealTime),
        StrongSessionReadUncommitted
        | StrongSessionReadCommitted
        | StrongSessionSnapshotIsolation
        | StrongSessionSerializable => !has(Edge::RealTime),
        _ => true,
    };
    let anti_dependencies = cycle.iter().filter(|edge| **edge == Edge::Rw).count();
    let adjacent =
        (0..cycle.len()).any(|index| [cycle[index], cycle[(index + 1) % cycle.len()]] == [Edge::Rw; 2]);
    order_applies
        && match level {
            ReadUncommitted | StrongSessionReadUncommitted | StrongReadUncommitted => {
                anti_dependencies == 0 && !has(Edge::Wr)
            }
            ReadCommitted | StrongSessionReadCommitted | StrongReadCommitted => anti_dependencies == 0,
            ConsistentView => anti_dependencies <= 1,
            SnapshotIsolation | StrongSessionSnapshotIsolation | StrongSnapshotIsolation => !adjacent,
            RepeatableRead | Serializable | StrongSessionSerializable | StrictSerializable => true,
        }
}

/// Returns the levels that a graph of `(from, to, kind)` edges violates, with one bit for each level.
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

fn permutations(list: &[(u32, usize)]) -> Vec<Vec<(u32, usize)>> {
    if list.is_empty() {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for index in 0..list.len() {
        let mut rest = list.to_vec();
        let first = rest.remove(index);
        all.extend(permutations(&rest).into_iter().map(|rest| [vec![first], rest].concat()));
    }
    all
}

/// Returns a predicate for the levels that allow a history of lists. All reads of a key must agree on one
/// order.
pub fn allowed(txns: &[Txn]) -> impl Fn(Level) -> bool + use<> {
    let reads = |key: u32| {
        let done = txns.iter().enumerate().filter(|(_, txn)| txn.outcome == Outcome::Committed);
        done.flat_map(|(reader, txn)| txn.steps.iter().map(move |step| (reader, step))).filter_map(
            move |(reader, step)| match step {
                Step::Read(other, list) if *other == key => Some((reader, list.clone())),
                _ => None,
            },
        )
    };
    let was_read = |value: u32| (0..2).any(|key| reads(key).any(|(_, list)| list.contains(&value)));
    let mut fixed: Vec<(usize, usize, Edge)> = Vec::new();
    for (a, one) in txns.iter().enumerate() {
        for (b, other) in txns.iter().enumerate().filter(|(b, other)| *b != a && one.precedes(other)) {
            fixed.push((a, b, if one.process == other.process { Edge::Session } else { Edge::RealTime }));
        }
    }
    let version_orders = |key: u32| {
        let longest = reads(key).map(|(_, list)| list).max_by_key(Vec::len).unwrap_or_default();
        // A transaction with an unknown outcome counts only if one of its writes was read.
        let took_effect = |txn: &Txn| match txn.outcome {
            Outcome::Committed => true,
            Outcome::Unknown => txn.writes().any(|(_, value)| was_read(value)),
            Outcome::Failed => false,
        };
        let written: Vec<(u32, usize)> = txns
            .iter()
            .enumerate()
            .filter(|(_, txn)| took_effect(txn))
            .flat_map(|(writer, txn)| txn.writes().map(move |(other, value)| (other, value, writer)))
            .filter(|(other, ..)| *other == key)
            .map(|(_, value, writer)| (value, writer))
            .collect();
        let writer = |value: &u32| written.iter().find(|(other, _)| other == value).copied();
        let read_prefix: Vec<(u32, usize)> = longest.iter().filter_map(writer).collect();
        let rest: Vec<(u32, usize)> =
            written.iter().filter(|(value, _)| !longest.contains(value)).copied().collect();
        permutations(&rest).into_iter().map(|rest| [read_prefix.clone(), rest].concat()).collect::<Vec<_>>()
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
    for x in version_orders(0) {
        for y in version_orders(1) {
            let mut edges = [&fixed[..], &graph(0, &x), &graph(1, &y)].concat();
            edges.sort_unstable_by_key(|(from, to, kind)| (*from, *to, *kind as u8));
            edges.dedup();
            violations.push(violated(&edges));
        }
    }
    move |level| violations.iter().any(|bits| bits >> level as u32 & 1 == 0)
}
