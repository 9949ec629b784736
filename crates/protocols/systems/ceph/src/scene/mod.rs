//! The Ceph scene: OSDs in hosts and racks, with a board of placement groups (PGs). The key space board shows
//! how the objects are spread across the disks.
//!
//! Stories can spotlight these ids:
//!
//! - `rack-1` and `host-1`, and so on
//! - `object-x`: the PG that holds the object x, if x was the first object that clients wrote to it
//! - `pg-1.a`: any other PG
//! - `fullest`, `average` and `full-ratio` on the board of disk usage

mod map;
mod placement;
mod usage;

use netsplit_sim::scene::{BoardKind, Scene, SceneContext};

use crate::{Member, Osd, OsdMap, Plan};

const DATA_HUE: u32 = 1;

/// The state of the cluster at one instant.
struct Cluster<'a> {
    /// All OSDs, in the order of their node numbers.
    osds: Vec<&'a Osd>,
    /// The newest OSD map.
    map: &'a OsdMap,
    plan: &'a Plan,
    context: &'a SceneContext<'a>,
}

pub(crate) fn build(nodes: &[(usize, &Member)], context: &SceneContext<'_>) -> Option<Scene> {
    let monitor = nodes.iter().find_map(|(_, node)| node.monitor())?;
    let osds: Vec<&Osd> = nodes.iter().filter_map(|(_, node)| node.osd()).collect();
    let maps = osds.iter().map(|osd| &osd.maps).chain([&monitor.maps]).max_by_key(|maps| maps.epoch())?;
    let cluster = Cluster { osds, map: maps.last(), plan: &monitor.plan, context };
    let mut scene = map::build(&cluster);
    if context.wants(BoardKind::KeySpace) {
        usage::add_board(&mut scene, &cluster);
    } else {
        placement::add_board(&mut scene, &cluster);
    }
    Some(scene)
}
