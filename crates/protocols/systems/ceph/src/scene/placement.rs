//! The board that shows the replicas of some placement groups.

use netsplit_parts::names::format_key;
use netsplit_sim::scene::{
    Arrow, Board, CellIndex, Chip, Column, Counter, Fill, Header, Note, ReplicaCount, Row, Scene, Table,
    Tone, count,
};
use netsplit_sim::{small, text};

use super::{Cluster, DATA_HUE};
use crate::{Osd, Pg, pg_name};

const VISIBLE_GROUPS: usize = 6;
const PRIMARY_MARK: &str = "P";

struct GroupStatus {
    id: u32,
    /// The first object that a client wrote to it.
    object: Option<u64>,
    /// The acting set, primary first.
    acting: Vec<u32>,
    /// The number of complete replicas in the acting set whose OSD is running.
    live_replicas: u32,
    /// Whether writes have to wait, because it is not active or a member of its acting set is gone.
    is_blocked: bool,
}

fn is_complete(pg: &Pg) -> bool {
    pg.copy.exists && pg.copy.complete && pg.copy.missing.is_empty()
}

fn status(cluster: &Cluster<'_>, id: u32) -> GroupStatus {
    let acting = cluster.map.acting(id);
    let replica =
        |osd: &u32| cluster.osds[*osd as usize].groups.get(&id).filter(|_| cluster.context.is_up(*osd));
    let is_active =
        acting.first().and_then(replica).and_then(Pg::primary).is_some_and(|primary| primary.is_active());
    GroupStatus {
        id,
        object: cluster.osds.iter().find_map(|osd| Some(osd.groups.get(&id)?.copy.log.get(0)?.key)),
        live_replicas: acting.iter().filter_map(replica).filter(|pg| is_complete(pg)).count() as u32,
        is_blocked: !is_active || acting.iter().any(|osd| !cluster.context.is_running(*osd)),
        acting,
    }
}

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>) {
    let mut groups: Vec<GroupStatus> = (0..cluster.plan.config.pgs).map(|id| status(cluster, id)).collect();
    scene.counters = counters(cluster, &groups);
    // Prefer the PGs that clients use.
    small::sort_by_key(&mut groups, |group| small::sort_key([group.object.is_none().into(), group.id]));
    groups.truncate(VISIBLE_GROUPS);
    small::sort_by_key(&mut groups, |group| u64::from(group.id));
    scene.board = Some(Board::Placement(table(cluster, &groups)));
    scene.legend = vec![
        Chip::new(text!("scene-ceph-replica")).hue(DATA_HUE),
        Chip::new(text!("scene-ceph-being-copied")).hue(DATA_HUE).fill(Fill::Partial(50)),
        Chip::new(text!("scene-ceph-unreachable")).fill(Fill::Lost),
    ];
}

fn table(cluster: &Cluster<'_>, groups: &[GroupStatus]) -> Table {
    let (plan, config) = (cluster.plan, &cluster.plan.config);
    let mut osds = cluster.osds.clone();
    small::sort_by_key(&mut osds, |osd| small::sort_key([plan.racks[osd.me as usize], osd.me]));
    let column = |osd: &&Osd| {
        Column::new(Header::node(osd.me))
            .group(text!("scene-ceph-rack", number = plan.racks[osd.me as usize] + 1))
    };
    let title = text!("scene-ceph-placement", visible = groups.len(), total = config.pgs);
    let mut table = Table::new(title, osds.iter().map(column).collect()).subtitle(text!(
        "scene-ceph-sizes",
        size = config.size,
        min = config.required_copies()
    ));
    for (index, group) in groups.iter().enumerate() {
        let chips: Vec<Option<Chip>> = osds.iter().map(|osd| replica_chip(cluster, group, osd)).collect();
        let primary = osds.iter().position(|osd| Some(&osd.me) == group.acting.first());
        let target = chips
            .iter()
            .position(|chip| chip.as_ref().is_some_and(|chip| matches!(chip.fill, Fill::Partial(_))));
        if let Some((from, to)) = primary.zip(target).filter(|(from, to)| from != to) {
            table.arrows.push(
                Arrow::new(CellIndex { row: index, column: from }, CellIndex { row: index, column: to })
                    .hue(DATA_HUE),
            );
        }
        let row = Row::new(row_header(group), chips.into_iter().map(Vec::from_iter).collect());
        table.rows.push(if group.is_blocked {
            row.note(Note::new(
                text!("scene-ceph-blocked", live = group.live_replicas, size = config.size),
                Tone::Bad,
            ))
        } else {
            row.replicas(ReplicaCount { live: group.live_replicas, wanted: config.size })
        });
    }
    table
}

fn row_header(group: &GroupStatus) -> Header {
    let name = pg_name(group.id);
    match group.object.map(format_key) {
        Some(object) => Header::new(text!("scene-ceph-object-in", object = object, group = name))
            .id(format!("object-{object}")),
        None => Header::new(format!("PG {name}")).id(format!("pg-{name}")),
    }
}

fn replica_chip(cluster: &Cluster<'_>, group: &GroupStatus, osd: &Osd) -> Option<Chip> {
    let is_acting = group.acting.contains(&osd.me);
    let pg = osd.groups.get(&group.id).filter(|pg| is_acting || pg.copy.exists)?;
    let fill = if !cluster.context.is_up(osd.me) || !cluster.map.is_up(osd.me) {
        Fill::Lost
    } else if !is_complete(pg) {
        Fill::Partial((pg.backfill_progress / 10).clamp(20, 80) as u8)
    } else if is_acting {
        Fill::Solid
    } else {
        Fill::Faded
    };
    let is_primary = group.acting.first() == Some(&osd.me) && fill != Fill::Lost;
    Some(Chip::new(if is_primary { PRIMARY_MARK } else { "" }).hue(DATA_HUE).fill(fill))
}

fn counters(cluster: &Cluster<'_>, groups: &[GroupStatus]) -> Vec<Counter> {
    let running = cluster.osds.iter().filter(|osd| cluster.context.is_running(osd.me)).count();
    let degraded = groups.iter().filter(|group| group.live_replicas < cluster.plan.config.size).count();
    let blocked = groups.iter().filter(|group| group.is_blocked).count();
    vec![
        Counter::part(text!("scene-ceph-osds-running"), running as u64, cluster.osds.len() as u64),
        Counter::problem(text!("scene-ceph-degraded-pgs"), degraded as u64, Tone::Warning)
            .unit(text!("scene-of", total = count(groups.len() as u64))),
        Counter::problem(text!("scene-ceph-blocked-pgs"), blocked as u64, Tone::Bad),
    ]
}
