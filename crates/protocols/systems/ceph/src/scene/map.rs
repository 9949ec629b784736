//! The map: the CRUSH hierarchy, and the state of each OSD.

use netsplit_sim::scene::{Group, NodeLabel, Note, Scene, Tone};
use netsplit_sim::small::Map;
use netsplit_sim::text;

use super::{Cluster, usage};
use crate::{Fullness, Osd};

pub(super) fn build(cluster: &Cluster<'_>) -> Scene {
    let mut scene = Scene::default();
    let monitor = cluster.plan.monitor.0;
    scene.control.push(monitor);
    scene.columns = racks(cluster);
    scene.labels.push(NodeLabel::new(monitor, text!("scene-ceph-monitors")).state(monitor_state(cluster)));
    for osd in &cluster.osds {
        scene.labels.push(NodeLabel::new(osd.me, "OSD".into()).hue(0).state(osd_state(cluster, osd)));
    }
    scene
}

fn racks(cluster: &Cluster<'_>) -> Vec<Group> {
    let mut racks: Map<u32, Map<u32, Vec<u32>>> = Map::new();
    for (osd, (rack, host)) in (0..).zip(cluster.plan.racks.iter().zip(&cluster.plan.hosts)) {
        racks.get_or_insert_with(rack + 1, Map::new).get_or_insert_with(host + 1, Vec::new).push(osd);
    }
    let host = |(number, osds): (&u32, &Vec<u32>)| {
        Group::boxed(format!("host-{number}"), text!("scene-ceph-host", number = number)).nodes(osds.clone())
    };
    let rack = |(number, hosts): (&u32, &Map<u32, Vec<u32>>)| {
        let group = Group::boxed(format!("rack-{number}"), text!("scene-ceph-rack", number = number))
            .groups(hosts.iter().map(host));
        let has_no_power =
            group.all_nodes().iter().all(|osd| cluster.context.core.nodes[*osd as usize].is_powered_off);
        if has_no_power { group.note(Note::new(text!("scene-ceph-no-power"), Tone::Bad)) } else { group }
    };
    racks.iter().map(rack).collect()
}

fn monitor_state(cluster: &Cluster<'_>) -> Note {
    let osds = &cluster.map.osds;
    let down = osds.iter().filter(|osd| !osd.up).count();
    let out = osds.iter().filter(|osd| !osd.is_in()).count();
    let is_unnoticed = |osd: &&Osd| cluster.map.is_up(osd.me) && !cluster.context.is_up(osd.me);
    if cluster.map.full {
        Note::new(text!("scene-ceph-pool-full"), Tone::Bad)
    } else if cluster.osds.iter().any(is_unnoticed) {
        Note::new(text!("scene-ceph-unnoticed"), Tone::Waiting)
    } else if out > 0 {
        Note::new(text!("scene-ceph-marked-out", count = out), Tone::Warning)
    } else if down > 0 {
        Note::new(text!("scene-ceph-marked-down", count = down), Tone::Warning)
    } else {
        text!("scene-ceph-all-up").into()
    }
}

fn osd_state(cluster: &Cluster<'_>, osd: &Osd) -> Note {
    let state = cluster.map.osds[osd.me as usize];
    let percent = usage::percent_full(osd);
    let groups = || osd.groups.values();
    let (text, tone) = if osd.booting {
        (text!("scene-ceph-booting"), Tone::Waiting)
    } else if !state.up {
        (text!("scene-ceph-down"), Tone::Warning)
    } else if !state.is_in() {
        (text!("scene-ceph-out"), Tone::Warning)
    } else if state.full > Fullness::Normal {
        let tone = if state.full == Fullness::Full { Tone::Bad } else { Tone::Warning };
        (text!("scene-ceph-percent-full", percent = percent), tone)
    } else if groups().any(|pg| pg.up.contains(&osd.me) && !(pg.copy.complete && pg.copy.missing.is_empty()))
    {
        (text!("scene-ceph-recovering"), Tone::Waiting)
    } else {
        (text!("scene-ceph-pgs", count = groups().count()), Tone::Normal)
    };
    Note::new(text, tone)
}
