//! The object storage daemon (OSD), which manages one disk. This module holds its state and dispatches its
//! messages and timers.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView};

use super::group::Pg;
use super::heartbeat::HeartbeatInfo;
use super::map::{Fullness, Maps};
use super::message::{Ceph, Op, PgMessage, Progress};
use super::pg::{Info, Version};
use super::store::{Disk, Write};
use super::{Member, Plan, Timer, view};
use netsplit_parts::client::ClientMessage;
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// The step to take when a disk write is durable. `interval_start` is the first epoch of the PG's interval.
#[derive(Clone, Copy, Debug)]
pub(crate) enum AfterSync {
    Nothing,
    /// The primary has stored a client's write.
    PrimaryWrite {
        pg_id: u32,
        interval_start: u32,
        version: Version,
    },
    /// A replica has stored a client's write.
    ReplicaWrite {
        pg_id: u32,
        interval_start: u32,
        version: Version,
    },
    PrimaryActivation {
        pg_id: u32,
        interval_start: u32,
    },
    ReplicaActivation {
        pg_id: u32,
        interval_start: u32,
    },
    /// A replica has stored a pushed object.
    Pushed {
        pg_id: u32,
        interval_start: u32,
        key: u64,
    },
    /// The primary has stored an object that it pulled.
    Pulled {
        pg_id: u32,
        interval_start: u32,
        key: u64,
    },
    /// A backfill target has stored the whole PG.
    Backfilled {
        pg_id: u32,
        interval_start: u32,
    },
}

/// A primary's request for one of this OSD's recovery or backfill slots.
#[derive(Clone, Copy, Debug)]
pub(super) struct RemoteReservation {
    pub pg_id: u32,
    pub primary: u32,
    pub is_granted: bool,
}

#[derive(Clone, Debug)]
pub struct Osd {
    pub(super) plan: Arc<Plan>,
    pub(super) me: u32,
    pub(crate) maps: Maps,
    /// The placement groups that it stores or is assigned to.
    pub(crate) groups: Map<u32, Pg>,
    pub(super) disk: Durable<AfterSync, Write>,
    /// Whether this incarnation is waiting to be marked up. It serves no requests until then.
    pub(crate) booting: bool,
    pub(super) was_wrongly_marked_down: bool,
    pub(super) heartbeats: Map<u32, HeartbeatInfo>,
    /// Messages that are waiting for a newer map.
    pub(super) waiting_for_map: Vec<(NodeId, Ceph)>,
    /// The latest epoch sent to each node.
    pub(super) shared_epochs: Map<u32, u32>,
    /// The highest `up_thru` that it has requested.
    pub(super) up_thru_wanted: u32,
    /// The time of its latest request to the monitors.
    pub(super) last_monitor_request: Nanos,
    /// Whether its connection to the monitors has broken since the last tick. Its pending requests may be
    /// lost, so it repeats them (`OSD::ms_handle_connect`).
    session_lost: bool,
    /// When it sent the boot message that is still unanswered.
    pub(super) boot_sent: Option<Nanos>,
    pub(super) beacon_sent: Nanos,
    /// The time since which it has been waiting for a sync, with none completing.
    pub(super) syncing_since: Option<Nanos>,
    /// Local reservations: the PGs that it is repairing as primary, with the running ones first.
    pub(super) local_reservations: Vec<u32>,
    /// The reservations of other primaries, with the granted ones first.
    pub(super) remote_reservations: Vec<RemoteReservation>,
    pub(crate) served: u64,
    /// The number of requests received for PGs that it is not the primary of.
    pub(crate) misrouted: u64,
    /// Writes that the latest event acknowledged.
    pub(crate) acknowledged: Vec<(u32, Version)>,
}

impl Osd {
    pub(super) fn new(plan: Arc<Plan>, osd_id: u32) -> Self {
        let maps = Maps::new(&plan);
        Self {
            plan,
            me: osd_id,
            maps,
            groups: Map::new(),
            disk: Durable::default(),
            booting: true,
            was_wrongly_marked_down: false,
            heartbeats: Map::new(),
            waiting_for_map: Vec::new(),
            shared_epochs: Map::new(),
            up_thru_wanted: 1,
            last_monitor_request: 0,
            session_lost: false,
            boot_sent: None,
            beacon_sent: 0,
            syncing_since: None,
            local_reservations: Vec::new(),
            remote_reservations: Vec::new(),
            served: 0,
            misrouted: 0,
            acknowledged: Vec::new(),
        }
    }

    pub(super) fn send_pg_message(&self, to: u32, pg: u32, message: PgMessage, ctx: &mut Ctx<'_, Member>) {
        ctx.send(NodeId(to), Envelope::Server(Ceph::Pg(pg, self.maps.epoch(), message)));
    }

    pub(super) fn send_to_monitors(&mut self, message: Ceph, ctx: &mut Ctx<'_, Member>) {
        self.last_monitor_request = ctx.elapsed();
        ctx.send(self.plan.monitor, Envelope::Server(message));
    }

    /// Writes a whole PG to disk, and continues with `action` once it is durable.
    pub(super) fn persist_pg(&mut self, pg_id: u32, action: AfterSync, ctx: &mut Ctx<'_, Member>) {
        if let Some(pg) = self.groups.get(&pg_id) {
            self.disk.write(Write::PlacementGroup(pg_id, Arc::new(pg.copy.clone())), ctx);
        }
        self.after_sync(action, ctx);
    }

    pub(super) fn after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Member>) {
        if let Some(action) = self.disk.when_durable(action, ctx) {
            self.run_after_sync(action, ctx);
        } else if self.disk.refused_writes() == 0 {
            self.syncing_since.get_or_insert(ctx.elapsed());
        }
    }

    fn run_after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Member>) {
        let (AfterSync::PrimaryWrite { pg_id, interval_start, .. }
        | AfterSync::ReplicaWrite { pg_id, interval_start, .. }
        | AfterSync::PrimaryActivation { pg_id, interval_start }
        | AfterSync::ReplicaActivation { pg_id, interval_start }
        | AfterSync::Pushed { pg_id, interval_start, .. }
        | AfterSync::Pulled { pg_id, interval_start, .. }
        | AfterSync::Backfilled { pg_id, interval_start }) = action
        else {
            return;
        };
        let Some(pg) = self.groups.get(&pg_id).filter(|pg| pg.interval_start == interval_start) else {
            return;
        };
        let primary = pg.acting.first().copied().unwrap_or(self.me);
        match action {
            AfterSync::PrimaryWrite { version, .. } => self.on_write_durable(self.me, pg_id, version, ctx),
            AfterSync::ReplicaWrite { version, .. } => {
                self.send_pg_message(primary, pg_id, PgMessage::RepOpReply(version), ctx)
            }
            AfterSync::PrimaryActivation { .. } => self.on_activation_durable(self.me, pg_id, ctx),
            AfterSync::ReplicaActivation { .. } => {
                let info = pg.info(self.plan.config.log, ctx.elapsed());
                self.send_pg_message(primary, pg_id, PgMessage::Info(info), ctx);
            }
            AfterSync::Pushed { key, .. } => {
                self.send_pg_message(primary, pg_id, PgMessage::PushReply(key), ctx)
            }
            AfterSync::Pulled { key, .. } => self.on_object_recovered(self.me, pg_id, key, ctx),
            AfterSync::Backfilled { .. } => {
                self.send_pg_message(primary, pg_id, PgMessage::Backfill(Progress::Finished), ctx);
            }
            AfterSync::Nothing => {}
        }
    }

    pub(super) fn dispatch(&mut self, from: NodeId, message: Ceph, ctx: &mut Ctx<'_, Member>) {
        let epoch = self.maps.epoch();
        let (Ceph::Op(Op { epoch: peer_epoch, .. }) | Ceph::Pg(_, peer_epoch, _)) = &message else {
            return match message {
                Ceph::Map(maps) => self.handle_osd_map(&maps, ctx),
                // An operator collects the maps to rebuild the monitors' store.
                Ceph::Subscribe(..) => ctx.send(from, Envelope::Server(Ceph::Map(self.maps.clone()))),
                Ceph::Ping(..) if self.is_hung(ctx.elapsed()) => {}
                Ceph::Ping(peer_epoch, sent_at) => {
                    ctx.send(from, Envelope::Server(Ceph::PingReply(epoch, sent_at)));
                    self.share_map(from, peer_epoch, ctx);
                }
                Ceph::PingReply(peer_epoch, sent_at) => {
                    self.handle_ping_reply(from.0, sent_at, ctx);
                    self.share_map(from, peer_epoch, ctx);
                }
                _ => {}
            };
        };
        if *peer_epoch > epoch {
            if self.waiting_for_map.is_empty() {
                self.send_to_monitors(Ceph::Subscribe(epoch + 1, false), ctx);
            }
            return self.waiting_for_map.push((from, message));
        }
        match message {
            _ if self.booting => {}
            Ceph::Op(op) => self.handle_op(from, op, ctx),
            Ceph::Pg(pg_id, peer_epoch, pg_message) => match self.groups.get(&pg_id) {
                Some(pg) if peer_epoch >= pg.interval_start => {
                    self.handle_pg_message(from.0, pg_id, pg_message, ctx)
                }
                None if matches!(pg_message, PgMessage::Query(..)) => {
                    self.send_pg_message(from.0, pg_id, PgMessage::Notify(Info::default()), ctx);
                }
                _ => {}
            },
            _ => {}
        }
    }

    /// Handles a message about a PG from another OSD in the same interval.
    fn handle_pg_message(&mut self, from: u32, pg_id: u32, message: PgMessage, ctx: &mut Ctx<'_, Member>) {
        match message {
            PgMessage::Query(history, since) => self.handle_query(from, pg_id, history, since, ctx),
            PgMessage::Notify(info) => self.handle_notify(from, pg_id, info, ctx),
            PgMessage::Log(log) => self.handle_log(from, pg_id, &log, ctx),
            PgMessage::Info(info) => self.handle_info(from, pg_id, info, ctx),
            PgMessage::Lease(until) => {
                let readable = ctx.elapsed() + self.plan.config.read_lease();
                if let Some(pg) = self.groups.get_mut(&pg_id).filter(|pg| pg.is_replica()) {
                    pg.readable = readable;
                    self.send_pg_message(from, pg_id, PgMessage::LeaseAck(until), ctx);
                }
            }
            PgMessage::LeaseAck(until) => self.handle_lease_ack(from, pg_id, until, ctx),
            PgMessage::RepOp(entry, stores_object) => {
                self.handle_replica_write(pg_id, entry, stores_object, ctx)
            }
            PgMessage::RepOpReply(version) => self.on_write_durable(from, pg_id, version, ctx),
            message => self.handle_recovery_message(from, pg_id, message, ctx),
        }
    }

    pub(super) fn object_count(&self) -> usize {
        self.groups.values().map(|pg| pg.copy.objects.len()).sum()
    }

    pub(crate) fn fullness(&self) -> Fullness {
        let objects = self.object_count();
        let full = Fullness::of(objects as u64, self.plan.capacities[self.me as usize]);
        if self.disk.refused_writes() > 0 { Fullness::Full } else { full }
    }

    /// Runs the checks that are due every second: booting, failure reports, beacons, fullness and retries.
    fn tick(&mut self, ctx: &mut Ctx<'_, Member>) {
        let state = self.maps.last().osds[self.me as usize];
        let timed_out =
            ctx.elapsed().saturating_sub(self.last_monitor_request) >= self.plan.config.resend_interval();
        let session_lost = std::mem::take(&mut self.session_lost);
        if self.booting {
            let now = ctx.elapsed();
            let is_due = self.boot_sent.is_none_or(|sent| now - sent >= self.plan.config.resend_interval());
            if is_due && self.is_healthy(now) && !self.is_hung(now) {
                self.boot_sent = Some(now);
                self.send_to_monitors(Ceph::Boot(ctx.incarnation()), ctx);
            }
        } else {
            self.heartbeat_check(ctx);
            self.send_beacon(ctx);
            let full = self.fullness();
            if full != state.full {
                self.send_to_monitors(Ceph::Full(full), ctx);
            }
            if timed_out || session_lost {
                self.resend_monitor_requests(ctx);
            }
        }
        ctx.set_timer(self.plan.config.osd_tick_interval(), Timer::Tick);
    }
}

impl Role<Member> for Osd {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        if ctx.incarnation() == 0 {
            self.init_clean_cluster(ctx);
        } else {
            self.recall(disk);
        }
        self.send_heartbeats(ctx);
        ctx.set_timer(self.plan.config.osd_tick_interval(), Timer::Tick);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        if let Some(maps) = &disk.maps {
            self.maps = maps.clone();
        }
        for (pg_id, copy) in disk.groups.iter() {
            let (up, acting) = (self.maps.last().up(*pg_id), self.maps.last().acting(*pg_id));
            let interval_start = self.maps.epoch();
            self.groups.insert(*pg_id, Pg { up, acting, interval_start, ..Pg::new(copy.clone()) });
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Ceph>, ctx: &mut Ctx<'_, Member>) {
        self.acknowledged.clear();
        self.disk.retry(ctx);
        match message {
            Envelope::Server(message) => self.dispatch(from, message, ctx),
            Envelope::Client(ClientMessage::Request(request)) => {
                super::objecter::redirect_to_library(&request, ctx)
            }
            Envelope::Client(_) => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.acknowledged.clear();
        self.disk.retry(ctx);
        match timer {
            Timer::Heartbeat => self.send_heartbeats(ctx),
            Timer::Tick => self.tick(ctx),
            Timer::Lease(pg_id, interval_start)
            | Timer::Readable(pg_id, interval_start)
            | Timer::RetryBackfill(pg_id, interval_start) => {
                if self.booting
                    || self.groups.get(&pg_id).is_none_or(|pg| pg.interval_start != interval_start)
                {
                    return;
                }
                match timer {
                    Timer::Lease(..) => self.renew_lease(pg_id, ctx),
                    Timer::Readable(..) => self.serve_waiting_ops(pg_id, ctx),
                    _ => self.queue_recovery(pg_id, ctx),
                }
            }
            _ => {}
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        let is_supported = action.id == "mark_out" || action.id == "mark_in";
        if is_supported {
            self.send_to_monitors(Ceph::Command(self.me, action.id == "mark_in"), ctx);
        }
        is_supported
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.acknowledged.clear();
        self.syncing_since = None;
        for action in self.disk.synced(ticket) {
            self.run_after_sync(action, ctx);
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.acknowledged.clear();
        self.shared_epochs.remove(&peer.0);
        if peer == self.plan.monitor {
            (self.boot_sent, self.session_lost) = (None, true);
        }
        self.on_connection_refused(peer.0, ctx);
    }

    fn demand(&self, _: NodeId, message: &Envelope<Ceph>) -> Nanos {
        match message {
            Envelope::Server(Ceph::Pg(_, _, PgMessage::Push(..) | PgMessage::Pull(_))) => {
                self.plan.config.copy
            }
            _ => self.plan.config.service,
        }
    }

    fn digest(&self) -> u64 {
        let groups = self.groups.iter().flat_map(|(pg_id, pg)| {
            let last = pg.copy.last();
            let step = pg.primary().map_or(0, |primary| 1 + primary.step as u64);
            [
                u64::from(*pg_id) << 32 | u64::from(pg.interval_start),
                last.number << 32 | u64::from(last.epoch),
                step,
            ]
        });
        let counts = [self.groups.len() as u64, self.served, self.misrouted, u64::from(self.maps.epoch())];
        Digest::new().all(groups).all(counts).add(u64::from(self.booting)).end()
    }

    fn heap_bytes(&self) -> usize {
        let group = |pg: &Pg| 600 + 2 * (pg.copy.log.heap_bytes() + 32 * pg.copy.objects.len());
        self.groups.values().map(group).sum::<usize>() + 40 * self.heartbeats.len() + 1_024
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::osd_view(self, status, detail)
    }
}
