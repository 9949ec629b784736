//! Tests for killed processes and power failures: the page cache, write-back, restart times and voluntary
//! exits.

use crate::common::{Packet, constant_link};
use netsplit_sim::core::NodeMeta;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::network::{Network, Transport};
use netsplit_sim::node::{Ctx, NodeStatus, Storage};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::view::{Body, Detail, NodeView};
use netsplit_sim::{Cluster, Node, NodeId, Simulation};

const NODE: NodeId = NodeId(0);
const KILL: FaultKind = FaultKind::Crash { host: false };
const POWER_CUT: FaultKind = FaultKind::Crash { host: true };

const SYNC_ON_RECOVERY: bool = true;
const NO_SYNC_ON_RECOVERY: bool = false;

/// A file that only counts its records. `SYNCS` is whether crash recovery syncs it.
#[derive(Clone, Default)]
struct File<const SYNCS: bool>(u64);

impl<const SYNCS: bool> Storage for File<SYNCS> {
    type Write = ();
    fn apply(&mut self, (): ()) {
        self.0 += 1;
    }
    fn recovery_syncs(&self) -> bool {
        SYNCS
    }
}

/// Appends a record every second and never syncs. It exits if its disk is full.
#[derive(Clone, Default)]
struct Appender<const SYNCS: bool> {
    records_at_start: u64,
}

impl<const SYNCS: bool> Node for Appender<SYNCS> {
    type Message = Packet;
    type Timer = ();
    type Disk = File<SYNCS>;
    type Watch = ();

    fn start(&mut self, file: &File<SYNCS>, ctx: &mut Ctx<'_, Self>) {
        self.records_at_start = file.0;
        ctx.set_timer(SECOND, ());
    }
    fn receive(&mut self, _: NodeId, _: Packet, _: &mut Ctx<'_, Self>) {}
    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Self>) {
        if ctx.write(()).is_err() {
            ctx.exit(5 * SECOND);
        }
        ctx.set_timer(SECOND, ());
    }
    fn digest(&self) -> u64 {
        self.records_at_start
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}

fn fault(kind: FaultKind, at_ms: u64, duration_ms: u64) -> Fault {
    Fault {
        at: at_ms * MILLISECOND,
        duration: Some(duration_ms * MILLISECOND),
        kind,
        from: vec![Selector::Node(NODE)],
        to: Vec::new(),
        message: None,
        directed: false,
    }
}

/// Builds a single-node cluster with these faults.
fn cluster<const SYNCS: bool>(faults: &[Fault]) -> Cluster<Appender<SYNCS>> {
    let nodes = vec![(NodeMeta::new("n1".to_owned(), 0), Appender::default())];
    let mut sim = Cluster::new(1, Network::uniform(constant_link(1, Transport::Stream)), nodes);
    for fault in faults {
        sim.schedule_fault(fault.clone());
    }
    sim
}

/// Runs for 100 s, and returns the number of records that the node found at its last start.
fn surviving_records<const SYNCS: bool>(faults: &[Fault]) -> u64 {
    let mut sim = cluster::<SYNCS>(faults);
    sim.run(100 * SECOND, u64::MAX);
    sim.nodes()[0].records_at_start
}

#[test]
fn unsynced_writes_survive_a_killed_process_but_not_a_power_cut() {
    assert_eq!(surviving_records::<SYNC_ON_RECOVERY>(&[fault(KILL, 10_500, 1000)]), 10);
    assert_eq!(surviving_records::<SYNC_ON_RECOVERY>(&[fault(POWER_CUT, 10_500, 1000)]), 0);
    assert_eq!(
        surviving_records::<SYNC_ON_RECOVERY>(&[fault(KILL, 10_500, 5000), fault(POWER_CUT, 12_000, 1000)]),
        0
    );
}

#[test]
fn the_page_cache_stays_at_risk_after_a_restart_unless_recovery_syncs() {
    let faults = [fault(KILL, 10_500, 1000), fault(POWER_CUT, 14_000, 1000)];
    assert_eq!(
        (surviving_records::<SYNC_ON_RECOVERY>(&faults), surviving_records::<NO_SYNC_ON_RECOVERY>(&faults)),
        (10, 0)
    );
}

#[test]
fn the_kernel_writes_back_after_thirty_seconds_unless_the_disk_hangs() {
    // The file becomes dirty at 1 s and expires at 31 s. The next write-back is at 35 s.
    assert_eq!(surviving_records::<SYNC_ON_RECOVERY>(&[fault(POWER_CUT, 34_500, 1000)]), 0);
    assert_eq!(surviving_records::<SYNC_ON_RECOVERY>(&[fault(POWER_CUT, 40_500, 1000)]), 34);
    assert_eq!(
        surviving_records::<SYNC_ON_RECOVERY>(&[fault(KILL, 10_500, 60_000), fault(POWER_CUT, 40_500, 1000)]),
        10
    );
    assert_eq!(
        surviving_records::<SYNC_ON_RECOVERY>(&[
            fault(FaultKind::StallDisk, 20_000, 60_000),
            fault(POWER_CUT, 40_500, 1000)
        ]),
        0
    );
}

#[test]
fn a_machine_is_silent_only_while_its_power_is_cut() {
    let mut sim = cluster::<SYNC_ON_RECOVERY>(&[fault(KILL, 1000, 9000), fault(POWER_CUT, 3000, 2000)]);
    let silent = [2, 4, 6].map(|seconds| {
        sim.run(seconds * SECOND, u64::MAX);
        sim.core().nodes[0].is_powered_off
    });
    assert_eq!(silent, [false, true, false]);
}

#[test]
fn a_restart_takes_time_and_a_crash_interrupts_it() {
    let mut sim = cluster::<SYNC_ON_RECOVERY>(&[fault(POWER_CUT, 1000, 1000), fault(KILL, 3000, 500)]);
    sim.set_restart_time(NODE, 2 * SECOND);
    sim.run(2500 * MILLISECOND, u64::MAX);
    assert_eq!((sim.core().starts_at(NODE), sim.core().nodes[0].is_powered_off), (Some(4 * SECOND), false));
    sim.run(5499 * MILLISECOND, u64::MAX);
    assert!(!sim.core().nodes[0].up);
    sim.run(5500 * MILLISECOND, u64::MAX);
    assert!(sim.core().nodes[0].up);
}

#[test]
fn a_process_that_exits_is_restarted_by_its_supervisor() {
    let mut sim = cluster::<SYNC_ON_RECOVERY>(&[fault(FaultKind::FillDisk, 3500, 1000)]);
    sim.run(8 * SECOND, u64::MAX);
    assert!(!sim.core().nodes[0].up);
    sim.run(9 * SECOND, u64::MAX);
    assert_eq!((sim.core().nodes[0].up, sim.nodes()[0].records_at_start), (true, 3));
}
