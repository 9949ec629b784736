//! The versions of a few items: in each region and its index, or else in each zone.

use netsplit_parts::names::{format_key, format_value};
use netsplit_sim::scene::{Board, Chip, Column, Counter, Fill, Header, Note, Row, Scene, Table, Tone, time};
use netsplit_sim::{small, text};

use super::Cluster;
use crate::replica::Replica;
use crate::table::{self, Item, Stamp};

const MAX_KEYS: usize = 3;
/// How far back a change stream is searched for a version that was overwritten.
const RECENT_CHANGES: usize = 32;

/// A place that holds a copy of the items.
struct Place<'a> {
    header: Header,
    /// The replica that holds each of the board's keys.
    replicas: Vec<Option<&'a Replica>>,
}

pub(super) fn add_to(scene: &mut Scene, cluster: &Cluster<'_>) {
    let keys = keys(cluster);
    let places =
        if cluster.has_asynchronous_copies() { regions(cluster, &keys) } else { zones(cluster, &keys) };
    let newest = |(column, key): (usize, &u64)| {
        let items = places.iter().filter_map(|place| place.replicas[column]?.table.items.get(key).copied());
        items.max_by_key(|item| item.stamp)
    };
    let newest: Vec<Option<Item>> = keys.iter().enumerate().map(newest).collect();
    let columns =
        keys.iter().map(|key| Column::new(Header::new(text!("scene-dynamodb-item", key = format_key(*key)))));
    let mut board = Table::new(text!("scene-dynamodb-versions"), columns.collect());
    board.rows = places.iter().map(|place| row(cluster, place, &keys, &newest)).collect();
    let behind = board.rows.iter().filter(|row| row.note.tone == Tone::Warning).count() as u64;
    scene.board = Some(Board::Versions(board));

    scene.legend = vec![
        Chip::new(text!("scene-dynamodb-latest-version")).hue(1).fill(Fill::Tinted),
        Chip::new(text!("scene-dynamodb-older-version")).fill(Fill::Tinted).tone(Tone::Warning),
    ];
    scene.counters = cluster.availability_counters(cluster.focused_partition());
    if cluster.has_asynchronous_copies() {
        scene.counters[0] = Counter::problem(text!("scene-dynamodb-copies-behind"), behind, Tone::Warning);
    }
    if cluster.layout.regions.len() > 1 {
        let lost = table_replicas(cluster).map(|replica| replica.table.dropped).sum();
        scene.counters[2] = Counter::lost_writes(lost);
        let regions = (0..cluster.layout.regions.len() as u32).map(|region| {
            let chip = Chip::new(text!("scene-dynamodb-from-region", number = region + 1));
            chip.hue(cluster.version_hue(0, region)).fill(Fill::Tinted)
        });
        scene.legend =
            regions.chain([Chip::new(text!("scene-dynamodb-overwritten")).fill(Fill::Lost)]).collect();
    }
}

/// One replica of each of the table's partitions in each region.
fn table_replicas<'a>(cluster: &'a Cluster<'a>) -> impl Iterator<Item = &'a Replica> {
    (0..cluster.layout.regions.len() as u32).flat_map(move |region| {
        (0..cluster.layout.config.partitions).filter_map(move |partition| cluster.newest(region, partition))
    })
}

/// The keys to show: the followed one, or else the highest few.
fn keys(cluster: &Cluster<'_>) -> Vec<u64> {
    if let Some(key) = cluster.key {
        return vec![key];
    }
    let highest = table_replicas(cluster).flat_map(|it| it.table.items.keys().rev().take(MAX_KEYS).copied());
    let mut keys: Vec<u64> = highest.collect();
    small::sort(&mut keys);
    keys.dedup();
    keys.split_off(keys.len().saturating_sub(MAX_KEYS))
}

fn regions<'a>(cluster: &Cluster<'a>, keys: &[u64]) -> Vec<Place<'a>> {
    let mut places = Vec::new();
    for region in 0..cluster.layout.regions.len() as u32 {
        let (table, index) = match cluster.layout.regions.len() {
            1 => (text!("scene-dynamodb-table"), text!("scene-dynamodb-index")),
            _ => (
                text!("scene-dynamodb-region", number = region + 1),
                text!("scene-dynamodb-index-of", number = region + 1),
            ),
        };
        let replicas =
            keys.iter().map(|key| cluster.newest(region, cluster.layout.partition(*key))).collect();
        places.push(Place { header: Header::new(table).id(format!("region-{}", region + 1)), replicas });
        if let Some(partition) = cluster.layout.index() {
            let replicas = vec![cluster.newest(region, partition); keys.len()];
            places.push(Place { header: Header::new(index).id(cluster.partition_id(partition)), replicas });
        }
    }
    places
}

fn zones<'a>(cluster: &Cluster<'a>, keys: &[u64]) -> Vec<Place<'a>> {
    let place = |zone: usize| {
        let replica = |key: &u64| {
            let replicas = cluster.replicas(0, cluster.layout.partition(*key));
            replicas
                .filter(|replica| cluster.layout.zone(replica.me) == Some(zone))
                .max_by_key(|replica| replica.slot)
        };
        let header = Header::new(text!("scene-zone", name = zone + 1)).id(format!("zone-{}", zone + 1));
        Place { header, replicas: keys.iter().map(replica).collect() }
    };
    (0..cluster.layout.home(0, 0).len()).map(place).collect()
}

fn row(cluster: &Cluster<'_>, place: &Place<'_>, keys: &[u64], newest: &[Option<Item>]) -> Row {
    let mut row = Row::new(place.header.clone(), Vec::new());
    for ((replica, key), newest) in place.replicas.iter().zip(keys).zip(newest) {
        let mut cell = Vec::new();
        let describe = |item: Item| format!("{} = {}", format_key(*key), value_text(item));
        match replica.filter(|replica| cluster.context.is_up(replica.me.0)) {
            Some(replica) => {
                if let Some(lost) = overwritten(replica, *key) {
                    cell.push(chip(cluster, *key, lost).id("overwritten").fill(Fill::Lost));
                    row.note =
                        Note::new(text!("scene-dynamodb-was-overwritten", item = describe(lost)), Tone::Bad);
                }
                let item = replica.table.items.get(key).copied();
                let item_chip = item.map(|item| chip(cluster, *key, item));
                match newest.filter(|newest| item != Some(*newest)) {
                    Some(newest) => {
                        // Across regions, the color has to say where a version came from.
                        let tone =
                            if cluster.layout.regions.len() > 1 { Tone::Normal } else { Tone::Warning };
                        cell.extend(item_chip.map(|chip| chip.id("stale").tone(tone)));
                        row.note =
                            Note::new(text!("scene-dynamodb-lacks", item = describe(newest)), Tone::Warning);
                    }
                    None => cell.extend(item_chip.map(|chip| chip.id("current"))),
                }
            }
            None => cell.push(Chip::new(text!("scene-dynamodb-unreachable")).fill(Fill::Lost)),
        }
        row.cells.push(cell);
    }
    row
}

fn value_text(item: Item) -> String {
    item.value.map_or_else(|| "–".to_owned(), format_value)
}

fn chip(cluster: &Cluster<'_>, key: u64, item: Item) -> Chip {
    let (region, written) = (table::region(item.stamp) + 1, time(table::time(item.stamp)));
    let chip = Chip::new(format!("{} = {}", format_key(key), value_text(item))).fill(Fill::Tinted);
    let chip = chip.hue(cluster.version_hue(cluster.layout.partition(key), region - 1));
    match cluster.layout.regions.len() {
        1 => chip.detail(text!("scene-dynamodb-written-at", time = written)),
        _ => chip.detail(text!("scene-dynamodb-written-in", region = region, time = written)),
    }
}

/// The version from this replica's region that the key's current version replaced without having seen it.
fn overwritten(replica: &Replica, key: u64) -> Option<Item> {
    let mut changes =
        replica.table.stream.iter().rev().take(RECENT_CHANGES).filter(|change| change.key == key);
    let (current, previous) = (changes.next()?, changes.next()?);
    let is_local = |stamp: Stamp| table::region(stamp) == replica.region;
    let is_lost = is_local(previous.stamp) && !is_local(current.stamp) && previous.stamp > current.before;
    is_lost.then_some(Item { value: previous.value, stamp: previous.stamp })
}
