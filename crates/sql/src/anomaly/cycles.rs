//! Finds the cycles of a serialization graph, and names them.
//!
//! An *anti-dependency* is an edge from a transaction that read something to one that changed it afterward.

use super::{Anomaly, Dependency, Graph, Kind};

/// The cost of a path. The fields are compared in order.
#[derive(Clone, Copy, Default, PartialEq, PartialOrd)]
struct Cost {
    anti_dependencies: usize,
    read_only_txns: usize,
    length: usize,
}

impl Graph {
    /// Returns the anomalies, without those that another one [covers](Anomaly::covers).
    pub fn anomalies(&self) -> Vec<Anomaly> {
        let dirty_reads =
            self.dirty_reads.iter().map(|edge| Anomaly { kind: Kind::DirtyRead, cycle: vec![*edge] });
        // Every cycle has an edge that runs against the order of the commits, and only an anti-dependency can do that.
        let commit = |txn| self.vertex(txn).map(|vertex| vertex.committed_at);
        let mut backward: Vec<&Dependency> = Vec::new();
        for edge in self.edges.iter().filter(|edge| edge.reason.is_anti_dependency()) {
            let is_alike = |other: &&Dependency| {
                (other.from, other.to, other.symptom) == (edge.from, edge.to, edge.symptom)
            };
            if commit(edge.from) >= commit(edge.to) && !backward.iter().any(is_alike) {
                backward.push(edge);
            }
        }
        let cycles = backward
            .into_iter()
            .filter_map(|edge| self.cycle_through(edge))
            .map(|cycle| Anomaly { kind: self.classify(&cycle), cycle });
        let mut anomalies: Vec<Anomaly> = Vec::new();
        for anomaly in dirty_reads.chain(cycles) {
            if !anomalies.iter().any(|other| other.covers(&anomaly)) {
                anomalies.retain(|other| !anomaly.covers(other));
                anomalies.push(anomaly);
            }
        }
        anomalies
    }

    fn is_from_reader(&self, edge: &Dependency) -> bool {
        self.vertex(edge.from).is_some_and(|vertex| !vertex.has_written)
    }

    fn classify(&self, cycle: &[Dependency]) -> Kind {
        if !cycle[1..].iter().any(|edge| edge.reason.is_anti_dependency()) {
            cycle[0].symptom
        } else if cycle.iter().any(|edge| self.is_from_reader(edge)) {
            Kind::ReadOnly
        } else {
            Kind::WriteSkew
        }
    }

    /// Returns the cheapest cycle that starts with `first` (Bellman–Ford).
    fn cycle_through(&self, first: &Dependency) -> Option<Vec<Dependency>> {
        // For each transaction, the cost and the first edge of its best path to the source of `first`.
        let mut best: Vec<Option<(Cost, &Dependency)>> = vec![None; self.vertices.len()];
        best[self.index(first.from)?] = Some((Cost::default(), first));
        let mut has_improved = true;
        while has_improved {
            has_improved = false;
            for edge in self.edges.iter().rev() {
                let Some((rest, _)) = best[self.index(edge.to)?] else { continue };
                let cost = Cost {
                    anti_dependencies: rest.anti_dependencies + usize::from(edge.reason.is_anti_dependency()),
                    read_only_txns: rest.read_only_txns + usize::from(self.is_from_reader(edge)),
                    length: rest.length + 1,
                };
                let slot = &mut best[self.index(edge.from)?];
                // Of two equally good edges, the one on the same row is easier to follow.
                let rank = |cost: Cost, edge: &Dependency| {
                    (cost, (edge.table, edge.row) != (first.table, first.row), edge.reason as u8)
                };
                if slot.is_none_or(|(old_cost, old_edge)| rank(cost, edge) < rank(old_cost, old_edge)) {
                    (*slot, has_improved) = (Some((cost, edge)), true);
                }
            }
        }
        let mut cycle = vec![*first];
        while let Some(last) = cycle.last().filter(|last| last.to != first.from) {
            cycle.push(*best[self.index(last.to)?]?.1);
        }
        Some(cycle)
    }
}
