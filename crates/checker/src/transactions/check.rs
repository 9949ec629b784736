//! Runs all checks on a history and collects the anomalies.

use std::collections::{BTreeMap, BTreeSet};

use super::anomaly::{Anomaly, Kind, Order};
use super::cycles::{self, Hop, Path};
use super::graph::{
    AntiDependencies, CycleShape, DATA, Graph, GraphBuilder, RW, SESSION, VIA_HELPER, WR, WW,
};
use super::history::{NONE, Object, Outcome, Transactions};
use super::level::RuledOut;
use super::lists::Lists;
use super::non_cycle;
use super::realtime;
use super::registers::{KeyAssumption, Registers};
use super::witness::{Dependency, Link, Witness};

/// The number of witnesses that are kept for each anomaly.
const MAX_WITNESSES: usize = 10;
/// All cycle searches together get at most `BASE_BUDGET + BUDGET_PER_EDGE * edges` steps, which keeps the
/// running time linear in the size of the history.
const BASE_BUDGET: u64 = 10_000_000;
const BUDGET_PER_EDGE: u64 = 16;

/// The cycle that defines each anomaly, from the most basic to the most subtle.
const SHAPES: [(Kind, CycleShape); 5] = [
    (Kind::G0, CycleShape { kinds: WW, anti_dependencies: AntiDependencies::Any }),
    (Kind::G1c, CycleShape { kinds: WW | WR, anti_dependencies: AntiDependencies::Any }),
    (Kind::GSingle, CycleShape { kinds: DATA, anti_dependencies: AntiDependencies::ExactlyOne }),
    (Kind::GNonadjacent, CycleShape { kinds: DATA, anti_dependencies: AntiDependencies::Nonadjacent }),
    (Kind::G2Item, CycleShape { kinds: DATA, anti_dependencies: AntiDependencies::Any }),
];

/// The occurrences of one anomaly.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cases {
    /// The number of occurrences. Cycles count once per strongly connected component, and at most ten
    /// real-time cycles are counted. Other anomalies count once per read or key.
    pub count: u64,
    /// Witnesses for the first ten occurrences.
    pub witnesses: Vec<Witness>,
    /// Whether this process or real-time anomaly only involves transactions that are also in cycles of data
    /// dependencies, which are more informative.
    pub is_redundant: bool,
}

/// The result of checking a history of transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    pub anomalies: BTreeMap<Anomaly, Cases>,
    /// The isolation levels that those anomalies rule out.
    pub ruled_out: RuledOut,
    /// Whether the budget ran out. Cycles may then not be the shortest, and G-single may be reported as a
    /// more subtle anomaly.
    pub is_budget_spent: bool,
    /// Register reads of a value that no transaction wrote.
    pub unwritten: UnattributedReads,
    /// Register reads of a value that several transactions wrote, or that is both written and the initial
    /// value.
    pub ambiguous: UnattributedReads,
}

/// Reads that cannot be attributed to one writer, and so imply no write-read dependency.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UnattributedReads {
    pub count: u64,
    /// The first such read, as `(transaction, key, value)`.
    pub first: Option<(u32, u32, u32)>,
}

impl UnattributedReads {
    pub(super) fn add(&mut self, reader: u32, key: u32, value: u32) {
        self.count += 1;
        self.first.get_or_insert((reader, key, value));
    }
}

impl Report {
    /// Records one occurrence of an anomaly.
    pub(super) fn add(&mut self, anomaly: Anomaly, witness: impl FnOnce() -> Witness) {
        anomaly.rules_out().iter().for_each(|level| self.ruled_out.rule_out(*level));
        let cases = self.anomalies.entry(anomaly).or_default();
        cases.count += 1;
        if cases.witnesses.len() < MAX_WITNESSES {
            cases.witnesses.push(witness());
        }
    }

    /// Returns whether `anomaly` would rule out a level that is still allowed.
    fn rules_out_more(&self, anomaly: Anomaly) -> bool {
        anomaly.rules_out().iter().any(|level| self.ruled_out.allows(*level))
    }
}

/// The inferred version order of all keys.
enum VersionOrder<'a> {
    Lists(Lists<'a>),
    Registers(Registers<'a>),
}

impl VersionOrder<'_> {
    fn dependency_graph(&self, transaction_count: usize) -> Graph {
        let mut builder = GraphBuilder::new(transaction_count);
        match self {
            Self::Lists(lists) => lists.add_edges(&mut builder),
            Self::Registers(registers) => registers.add_edges(&mut builder),
        }
        builder.build()
    }

    /// Explains each edge of a cycle. If the path does not return to its start, a real-time edge closes it.
    fn cycle_witness(&self, Path { hops, end }: Path) -> Witness {
        let targets = hops.iter().skip(1).map(|hop| hop.transaction).chain([end]);
        let link = |(&Hop { transaction: from, kind }, to): (&Hop, u32)| {
            let dependency = match self {
                _ if kind == SESSION => Dependency::Session,
                Self::Lists(lists) => lists.explain_edge(from, to, kind)?,
                Self::Registers(registers) => registers.explain_edge(from, to, kind)?,
            };
            Some(Link { from, to, dependency })
        };
        let mut links: Vec<Link> = hops.iter().zip(targets).filter_map(link).collect();
        let start = hops[0].transaction;
        if end != start {
            links.push(Link { from: end, to: start, dependency: Dependency::RealTime });
        }
        // Start the cycle at the transaction that was invoked first.
        let first = (0..links.len()).min_by_key(|index| links[*index].from).unwrap_or(0);
        links.rotate_left(first);
        Witness::Cycle(links)
    }
}

/// Finds the anomalies in a history, in time linear in its size.
///
/// `assumption` only matters for registers. `budget` limits the steps spent on finding the shortest cycles.
pub fn check(history: &Transactions, assumption: KeyAssumption, mut budget: u64) -> Report {
    let mut report = Report::default();
    let transaction_count = history.len();
    non_cycle::find_all(history, &mut report);
    let versions = match history.object {
        Object::List => VersionOrder::Lists(Lists::new(history)),
        Object::Register => {
            let registers = Registers::new(history, assumption);
            for witness in &registers.cyclic_versions {
                report.add(Anomaly::from_data(Kind::CyclicVersions), || witness.clone());
            }
            VersionOrder::Registers(registers)
        }
    };
    let graph = versions.dependency_graph(transaction_count);
    budget = budget.min(BASE_BUDGET + BUDGET_PER_EDGE * graph.edges() as u64).max(1);
    let components = graph.components();
    let acyclic = outside_cycles(&components, transaction_count);
    if acyclic.contains(&false) {
        find_data_cycles(&graph, &components, transaction_count, &versions, &mut budget, &mut report);
    }
    // Process order is part of real-time order, so this test covers both.
    if realtime::contradicts(&graph, &components, history) {
        let session_graph = with_session_order(&graph, history);
        for order in [Order::Process, Order::RealTime] {
            for (kind, shape) in SHAPES {
                let anomaly = Anomaly { order, kind };
                let shape = CycleShape { kinds: shape.kinds | SESSION, ..shape };
                // Prefer cycles through transactions that no data cycle has covered yet.
                for through in [Some(&acyclic[..]), None] {
                    if !report.rules_out_more(anomaly) {
                        break;
                    }
                    let paths = match order {
                        Order::RealTime => realtime::find(&graph, shape, history, through, &mut budget),
                        Order::Process | Order::Data => cycles::find(
                            &session_graph,
                            shape,
                            transaction_count,
                            through,
                            &|_| false,
                            &mut budget,
                        ),
                    };
                    let only_in_data_cycles = through.is_none() && !paths.is_empty();
                    paths.into_iter().for_each(|path| report.add(anomaly, || versions.cycle_witness(path)));
                    if only_in_data_cycles && let Some(cases) = report.anomalies.get_mut(&anomaly) {
                        cases.is_redundant = true;
                    }
                }
            }
        }
    }
    report.is_budget_spent = budget == 0;
    report
}

/// Returns, for each transaction, whether it lies on no cycle.
fn outside_cycles(components: &[u32], transaction_count: usize) -> Vec<bool> {
    let mut members = vec![0_u32; components.len()];
    components.iter().for_each(|component| members[*component as usize] += 1);
    components[..transaction_count].iter().map(|component| members[*component as usize] == 1).collect()
}

/// Reports the most basic cycle of data dependencies in each component, and a G-single cycle if there is one.
fn find_data_cycles(
    graph: &Graph,
    components: &[u32],
    transaction_count: usize,
    versions: &VersionOrder,
    budget: &mut u64,
    report: &mut Report,
) {
    let mut reported_components = BTreeSet::new();
    for (kind, shape) in SHAPES {
        let already_reported = |transaction: u32| {
            kind != Kind::GSingle && reported_components.contains(&components[transaction as usize])
        };
        let paths = cycles::find(graph, shape, transaction_count, None, &already_reported, budget);
        for path in paths {
            reported_components.insert(components[path.end as usize]);
            // If the G-single search ran out of budget, a later search can still find such a cycle.
            let anti_dependencies = path.hops.iter().filter(|hop| hop.kind == RW).count();
            let kind = if anti_dependencies == 1 { Kind::GSingle } else { kind };
            report.add(Anomaly::from_data(kind), || versions.cycle_witness(path));
        }
    }
}

/// Returns `graph` with added edges for the order of each process.
fn with_session_order(graph: &Graph, history: &Transactions) -> Graph {
    let mut builder = graph.to_builder();
    let mut by_process: Vec<(u32, u32)> =
        (0u32..).zip(&history.txns).map(|(transaction, txn)| (txn.process, transaction)).collect();
    by_process.retain(|(process, _)| *process != NONE);
    by_process.sort_unstable();
    for process in by_process.chunk_by(|a, b| a.0 == b.0) {
        // Each transaction gets a helper that leads to it and to all later transactions of the process.
        let mut after = NONE;
        for (_, transaction) in process.iter().rev() {
            let txn = history.txns[*transaction as usize];
            if txn.outcome == Outcome::Committed {
                builder.add(*transaction, after, SESSION);
            }
            let helper = builder.add_helper();
            // A transaction whose invocation was not recorded is not known to follow the earlier ones.
            if txn.begin > 0 {
                builder.add(helper, *transaction, VIA_HELPER);
            }
            builder.add(helper, after, VIA_HELPER);
            after = helper;
        }
    }
    builder.build()
}
