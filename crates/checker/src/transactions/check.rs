//! What is wrong with a history, all in all.

use std::collections::BTreeMap;

use super::anomaly::{Anomaly, Kind, Order};
use super::cases;
use super::cycles::{self, Path};
use super::graph::{DATA, Graph, Links, Missed, ON, RW, SESSION, Shape, WR, WW};
use super::history::{NONE, Object, Outcome, Transactions};
use super::level::Ruled;
use super::lists::Lists;
use super::realtime;
use super::registers::{Keys, Registers};
use super::witness::{Link, Why, Witness};

/// Witnesses that are kept of each anomaly.
const KEPT: usize = 10;
/// Steps of all searches together: so many, and more for each edge, so that time grows no faster than the history.
const STEPS: (u64, u64) = (10_000_000, 16);

/// The shapes of cycles, from the plainest to the subtlest.
const SHAPES: [(Kind, u8, Missed); 5] = [
    (Kind::G0, WW, Missed::Any),
    (Kind::G1c, WW | WR, Missed::Any),
    (Kind::GSingle, DATA, Missed::One),
    (Kind::GNonadjacent, DATA, Missed::Apart),
    (Kind::G2Item, DATA, Missed::Any),
];

/// What there is of one anomaly.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cases {
    /// How many there are: cycles in places of their own (of those that need real time ten at most), or reads and keys.
    pub count: u64,
    /// The first of them.
    pub witnesses: Vec<Witness>,
    /// Whether all of its transactions also are in cycles of the data alone, which say more.
    pub beside: bool,
}

/// What is wrong with a history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// Each anomaly that was found.
    pub anomalies: BTreeMap<Anomaly, Cases>,
    /// The models that it contradicts.
    pub ruled: Ruled,
    /// Whether the steps did not do to find the shortest cycles, and to tell one missed write from several.
    pub spent: bool,
    /// Reads of registers that had a value which nobody wrote: they say nothing of who was first.
    pub unwritten: Vague,
    /// Reads of registers that had a value which several transactions wrote, or one wrote and was there initially: nor do
    /// they.
    pub ambiguous: Vague,
}

/// Reads that say nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Vague {
    /// How many.
    pub count: u64,
    /// Who was the first one, and its key and value.
    pub first: Option<(u32, u32, u32)>,
}

impl Vague {
    pub(super) fn add(&mut self, reader: u32, key: u32, value: u32) {
        self.count += 1;
        self.first.get_or_insert((reader, key, value));
    }
}

impl Found {
    /// One more case.
    pub(super) fn add(&mut self, anomaly: Anomaly, witness: impl FnOnce() -> Witness) {
        anomaly.rules_out().iter().for_each(|level| self.ruled.out(*level));
        let cases = self.anomalies.entry(anomaly).or_default();
        cases.count += 1;
        if cases.witnesses.len() < KEPT {
            cases.witnesses.push(witness());
        }
    }

    /// Whether an anomaly would contradict a model that nothing else contradicts.
    fn matters(&self, anomaly: Anomaly) -> bool {
        anomaly.rules_out().iter().any(|level| self.ruled.allows(*level))
    }
}

/// The order of all versions.
enum Versions<'a> {
    Lists(Lists<'a>),
    Registers(Registers<'a>),
}

impl Versions<'_> {
    fn graph(&self, transactions: usize) -> Graph {
        let mut links = Links::new(transactions);
        match self {
            Self::Lists(lists) => lists.link(&mut links),
            Self::Registers(registers) => registers.link(&mut links),
        }
        links.graph()
    }

    /// A cycle with its reasons. A path that does not come back is closed by real time.
    fn told(&self, (path, end): Path) -> Witness {
        let after = path.iter().skip(1).map(|(next, _)| *next).chain([end]);
        let why = |from, to, kind| match self {
            _ if kind == SESSION => Some(Why::Session),
            Self::Lists(lists) => lists.why(from, to, kind),
            Self::Registers(registers) => registers.why(from, to, kind),
        };
        let link = |((from, kind), to): (&(u32, u8), u32)| {
            why(*from, to, *kind).map(|why| Link { from: *from, to, why })
        };
        let mut links: Vec<Link> = path.iter().zip(after).filter_map(link).collect();
        let begin = path[0].0;
        if end != begin {
            links.push(Link { from: end, to: begin, why: Why::RealTime });
        }
        // From the transaction that began first.
        let first = (0..links.len()).min_by_key(|at| links[*at].from).unwrap_or(0);
        links.rotate_left(first);
        Witness::Cycle(links)
    }
}

/// Judges a history as far as it goes. `keys` is what may be assumed of registers; searches for the shortest cycles take so
/// many steps at most. The time that it takes grows in proportion to the history.
#[must_use]
pub fn judge(of: &Transactions, keys: Keys, mut steps: u64) -> Found {
    let (mut found, count) = (Found::default(), of.len());
    cases::all(of, &mut found);
    let versions = match of.object {
        Object::List => Versions::Lists(Lists::new(of)),
        Object::Register => {
            let registers = Registers::new(of, keys);
            for witness in &registers.cyclic {
                found.add(Anomaly::of(Kind::CyclicVersions), || witness.clone());
            }
            Versions::Registers(registers)
        }
    };
    let graph = versions.graph(count);
    steps = steps.min(STEPS.0 + STEPS.1 * graph.edges() as u64).max(1);
    let parts = graph.parts();
    let alone = alone(&parts, count);
    if alone.contains(&false) {
        data(&graph, &parts, count, &versions, &mut steps, &mut found);
    }
    if realtime::contradicts(&graph, &parts, of) {
        let session = sessions(&graph, of);
        for order in [Order::Process, Order::RealTime] {
            for (kind, kinds, missed) in SHAPES {
                let anomaly = Anomaly { order, kind };
                let shape = Shape { kinds: kinds | SESSION, missed };
                // What other cycles do not say already comes first.
                for through in [Some(&alone[..]), None] {
                    if !found.matters(anomaly) {
                        break;
                    }
                    let paths = match order {
                        Order::RealTime => realtime::find(&graph, shape, of, through, &mut steps),
                        _ => cycles::find(&session, shape, count, through, &|_| false, &mut steps),
                    };
                    let beside = through.is_none() && !paths.is_empty();
                    paths.into_iter().for_each(|path| found.add(anomaly, || versions.told(path)));
                    if beside && let Some(cases) = found.anomalies.get_mut(&anomaly) {
                        cases.beside = true;
                    }
                }
            }
        }
    }
    found.spent = steps == 0;
    found
}

/// Which transactions are in no cycle.
fn alone(parts: &[u32], transactions: usize) -> Vec<bool> {
    let mut members = vec![0_u32; parts.len()];
    parts.iter().for_each(|part| members[*part as usize] += 1);
    parts[..transactions].iter().map(|part| members[*part as usize] == 1).collect()
}

/// Cycles of the data alone: in each place the plainest, and whether a single read misses a write.
fn data(
    graph: &Graph,
    parts: &[u32],
    transactions: usize,
    versions: &Versions,
    steps: &mut u64,
    found: &mut Found,
) {
    let mut known: BTreeMap<u32, Vec<Kind>> = BTreeMap::new();
    for (kind, kinds, missed) in SHAPES {
        let said = |transaction: u32| {
            let known = known.get(&parts[transaction as usize]).map_or(&[][..], |known| known);
            kind != Kind::GSingle && !known.is_empty()
        };
        let paths = cycles::find(graph, Shape { kinds, missed }, transactions, None, &said, steps);
        for path in paths {
            known.entry(parts[path.1 as usize]).or_default().push(kind);
            // Without the steps to look for a single one there may be one left here.
            let missed = path.0.iter().filter(|(_, kind)| *kind == RW).count();
            let kind = if missed == 1 { Kind::GSingle } else { kind };
            found.add(Anomaly::of(kind), || versions.told(path));
        }
    }
}

/// The dependencies together with the order of each process.
fn sessions(graph: &Graph, of: &Transactions) -> Graph {
    let mut links = graph.links();
    let mut all: Vec<(u32, u32)> =
        (0u32..).zip(&of.txns).map(|(transaction, txn)| (txn.process, transaction)).collect();
    all.retain(|(process, _)| *process != NONE);
    all.sort_unstable();
    for process in all.chunk_by(|a, b| a.0 == b.0) {
        // A helper for each transaction leads to it and to all after it.
        let mut after = NONE;
        for (_, transaction) in process.iter().rev() {
            let txn = of.txns[*transaction as usize];
            if txn.outcome == Outcome::Done {
                links.add(*transaction, after, SESSION);
            }
            let helper = links.node();
            if txn.begin > 0 {
                links.add(helper, *transaction, ON);
            }
            links.add(helper, after, ON);
            after = helper;
        }
    }
    links.graph()
}
