//! The Chord paper's figures, measured on the routing code that the nodes run, and the survey's terms.

use netsplit_sim::draw;

use crate::identifiers::{Id, clockwise};
use crate::routing::{Lookup, Table};
use crate::survey::{Defect, Survey};

const FIGURE_4: [Id; 10] = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
const BITS: u32 = 30;
/// The mean path differs between random rings, so each figure is an average over several.
const RINGS: u64 = 10;
const LOOKUPS: u64 = 1000;

/// Runs a lookup among the nodes that have these tables, in the order of their identifiers. All others are dead.
fn resolve(tables: &[Table], origin: &Table, key: Id) -> (Option<Id>, Lookup) {
    let mut lookup = Lookup::new(key, origin.id, origin.refer(key));
    while let Some(hop) = lookup.next_hop() {
        let target = tables.binary_search_by_key(&hop.target, |table| table.id).ok();
        if hop.is_final && target.is_some() {
            return (Some(hop.target), lookup);
        }
        lookup.record(target.map(|index| tables[index].refer(key)));
    }
    (None, lookup)
}

/// Returns the totals for [`measure`] in a random ring of which a share has failed. Every lookup must succeed.
fn measure_ring(seed: u64, nodes: u64, successors: u32, failed_share: f64) -> [u64; 3] {
    let random =
        |stream, index, bound| draw::below(draw::keyed(draw::join(draw::mix(seed), stream), index), bound);
    let mut ring: Vec<Id> = (0..nodes).map(|node| random(1, node, 1 << BITS)).collect();
    let mut live = ring[(nodes as f64 * failed_share) as usize..].to_vec();
    ring.sort_unstable();
    live.sort_unstable();
    let tables: Vec<Table> = live.iter().map(|id| Table::ideal(*id, &ring, BITS, successors)).collect();
    let (mut hops, mut timeouts, mut before_key) = (0, 0, 0);
    for index in 0..LOOKUPS {
        let (origin, key) = (random(2, index, live.len() as u32), random(3, index, 1 << BITS));
        let (owner, lookup) = resolve(&tables, &tables[origin as usize], key);
        assert_eq!(owner, clockwise(&live, key).next());
        hops += lookup.path_length();
        timeouts += lookup.timeouts();
        before_key += lookup.hops.iter().filter(|hop| hop.has_failed && !hop.is_final).count() as u64;
    }
    [hops, timeouts, before_key]
}

/// Returns the mean hops and timeouts of a lookup, and how many of the timeouts are at nodes before the key.
fn measure(nodes: u64, successors: u32, failed_share: f64) -> [f64; 3] {
    let totals: Vec<[u64; 3]> =
        (1..=RINGS).map(|seed| measure_ring(seed, nodes, successors, failed_share)).collect();
    let [hops, timeouts, before_key] = [0, 1, 2]
        .map(|index| totals.iter().map(|ring| ring[index]).sum::<u64>() as f64 / (RINGS * LOOKUPS) as f64);
    println!(
        "{nodes} nodes, r = {successors}, {failed_share} failed: {hops:.2} hops, {timeouts:.2} timeouts ({before_key:.2} before the key)"
    );
    [hops, timeouts, before_key]
}

#[test]
fn figure_4_has_its_fingers_and_its_path() {
    let tables = FIGURE_4.map(|id| Table::ideal(id, &FIGURE_4, 6, 2));
    assert_eq!(tables[1].fingers, [14, 14, 14, 21, 32, 42].map(Some));
    let (owner, lookup) = resolve(&tables, &tables[1], 54);
    assert_eq!(lookup.hops.iter().map(|hop| hop.target).collect::<Vec<_>>(), [42, 51, 56]);
    assert_eq!((owner, lookup.path_length()), (Some(56), 2));
}

#[test]
fn every_node_finds_every_key_whichever_node_has_failed() {
    for failed in FIGURE_4.into_iter().chain([0]) {
        let live: Vec<Id> = FIGURE_4.into_iter().filter(|id| *id != failed).collect();
        let tables: Vec<Table> = live.iter().map(|id| Table::ideal(*id, &FIGURE_4, 6, 2)).collect();
        for (origin, key) in tables.iter().flat_map(|origin| (0..64).map(move |key| (origin, key))) {
            let owner = live.iter().find(|id| **id >= key).unwrap_or(&live[0]);
            assert_eq!(resolve(&tables, origin, key).0, Some(*owner), "key {key} from {}", origin.id);
        }
    }
}

#[test]
fn the_mean_path_is_half_the_logarithm_of_the_ring_size() {
    for (nodes, expected) in [(1024, 5.0), (4096, 6.0)] {
        let [hops, ..] = measure(nodes, 1, 0.0);
        assert!((hops / expected - 1.0).abs() < 0.05, "{nodes} nodes: {hops}");
    }
}

#[test]
fn paths_after_a_mass_failure_match_table_2() {
    for (failed_share, paper_hops, paper_timeouts) in
        [(0.0, 3.84, 0.0), (0.1, 4.03, 0.60), (0.3, 4.44, 2.02), (0.5, 5.09, 5.10)]
    {
        let [hops, _, timeouts] = measure(1000, 20, failed_share);
        assert!((hops / paper_hops - 1.0).abs() < 0.05, "{failed_share}: {hops} hops");
        // The paper's figures fit best without the timeouts at dead owners, but its counting is unconfirmed.
        assert!((timeouts - paper_timeouts).abs() < 0.2, "{failed_share}: {timeouts} timeouts");
    }
}

#[test]
fn the_survey_finds_each_defect_and_counts_the_principals() {
    let survey = |lists: [&[Id]; 3]| {
        let table = |(id, list): (Id, &[Id])| Table { successors: list.to_vec(), ..Table::empty(id, 6) };
        let tables: Vec<Table> = [10, 20, 30].into_iter().zip(lists).map(table).collect();
        let survey = Survey::of_tables(tables.iter().collect(), 2);
        (survey.defect(), survey.principals())
    };
    assert_eq!(survey([&[15, 20], &[30, 10], &[10, 15]]), (None, 3));
    assert_eq!(survey([&[20, 30], &[30, 10], &[10, 25]]), (None, 2));
    assert_eq!(survey([&[30], &[25], &[10]]), (Some(Defect::Stranded(20)), 2));
    assert_eq!(survey([&[20], &[25], &[10]]), (Some(Defect::Broken(20)), 3));
    assert_eq!(survey([&[15, 10], &[30], &[20]]), (Some(Defect::Split(10, 20)), 0));
    assert_eq!(survey([&[30], &[10], &[20]]), (Some(Defect::Disordered { node: 30, skipped: 10 }), 0));
}
