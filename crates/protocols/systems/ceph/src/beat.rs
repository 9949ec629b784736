//! Heartbeats. OSDs ping each other and report unresponsive peers to the monitors.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Set;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::Ceph;
use super::{Member, Osd, Timer};
use netsplit_parts::host::Envelope;

const WHEN: Purpose = Purpose::named("ceph.beat");

/// osd_heartbeat_min_peers.
const PEERS: usize = 10;

/// An OSD's heartbeat state for one peer.
#[derive(Clone, Debug, Default)]
pub struct Beat {
    /// The send times of the unanswered pings.
    sent: Vec<Nanos>,
    /// The time of the peer's latest reply.
    heard: Option<Nanos>,
    /// When it was last reported to the monitors as silent.
    reported: Option<Nanos>,
}

impl Osd {
    /// The heartbeat peers: all OSDs that share a placement group with this one, topped up to ten with the
    /// next OSDs by ID.
    fn pinged(&self) -> Set<u32> {
        let map = self.maps.last();
        let beside = self.groups.values().flat_map(|pg| pg.up.iter().chain(&pg.acting)).map(|osd| (*osd, ()));
        let mut peers: Set<u32> = beside.filter(|(osd, ())| *osd != self.me && map.is_up(*osd)).collect();
        let next = (1..self.plan.osds).map(|step| (self.me + step) % self.plan.osds);
        for osd in next.filter(|osd| map.is_up(*osd)) {
            if peers.len() >= PEERS {
                break;
            }
            peers.add(osd);
        }
        peers
    }

    /// Pings the peers and schedules the next round in 0.5 s to 5.9 s (`osd_heartbeat_interval` is 6 s).
    pub(super) fn pulse(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, peers, epoch) = (ctx.elapsed(), self.pinged(), self.maps.epoch());
        self.beats.retain(|osd, _| peers.contains(osd));
        for osd in peers.keys() {
            self.beats.get_or_insert_with(*osd, Beat::default).sent.push(now);
            ctx.send(NodeId(*osd), Envelope::Server(Ceph::Ping(epoch, now)));
        }
        let tenths = u64::from(draw::below(ctx.draw(WHEN, now), 10));
        let pause = 500 * MILLISECOND + tenths * 6 * SECOND / 10;
        ctx.set_timer(self.plan.config.scaled(pause), Timer::Beat);
    }

    /// Handles the reply to the ping sent at `at`, and withdraws any failure report about that peer.
    pub(super) fn answered(&mut self, from: u32, at: Nanos, ctx: &mut Ctx<'_, Member>) {
        let Some(beat) = self.beats.get_mut(&from) else { return };
        beat.sent.retain(|sent| *sent > at);
        beat.heard = Some(ctx.elapsed());
        if beat.reported.take().is_some() {
            let since = self.maps.last().osds[from as usize].up_from;
            self.tell_monitors(Ceph::Failure(from, since, None), ctx);
        }
    }

    /// Reports the peers that have not answered a ping for 20 s (`heartbeat_check`). The report is repeated
    /// while the peer stays up on the map, because a restarted monitor forgets it (`requeue_failures`).
    pub(super) fn miss(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, grace) = (ctx.elapsed(), self.plan.config.grace());
        let resend_after = self.plan.config.patience();
        let mut silent: Vec<(u32, Nanos, bool)> = Vec::new();
        for (osd, beat) in self.beats.iter_mut() {
            let Some(first) = beat.sent.first().filter(|sent| now - **sent > grace) else { continue };
            if beat.reported.is_none_or(|at| now - at >= resend_after) {
                let is_repeated = beat.reported.replace(now).is_some();
                silent.push((*osd, now - beat.heard.unwrap_or(*first), is_repeated));
            }
        }
        for (osd, span, is_repeated) in silent {
            let since = self.maps.last().osds[osd as usize].up_from;
            let report = Ceph::Failure(osd, since, Some(span.max(1)));
            if is_repeated {
                ctx.send(self.plan.monitor, Envelope::Server(report));
            } else {
                ctx.note(|| Text::new("ceph-misses").with("osd", NodeId(osd)));
                self.tell_monitors(report, ctx);
            }
        }
    }

    /// Sends the monitors a beacon every 300 s.
    pub(super) fn send_beacon(&mut self, ctx: &mut Ctx<'_, Member>) {
        if ctx.elapsed() - self.beacon_sent >= self.plan.config.beacon_interval() {
            self.beacon_sent = ctx.elapsed();
            ctx.send(self.plan.monitor, Envelope::Server(Ceph::Beacon));
        }
    }

    /// Whether it has waited for its disk for 15 s. Its internal heartbeat has failed then, so it ignores pings
    /// (`OSD::handle_osd_ping`) and doesn't boot.
    pub(super) fn is_hung(&self, now: Nanos) -> bool {
        self.syncing_since.is_some_and(|since| now - since >= self.plan.config.op_thread_timeout())
    }

    /// Whether the OSD may boot. After being wrongly marked down, it needs replies from a third of its peers
    /// (`osd_heartbeat_min_healthy_ratio`).
    pub(super) fn is_healthy(&self, now: Nanos) -> bool {
        let grace = self.plan.config.grace();
        let answers = self.beats.values().filter(|beat| beat.heard.is_some_and(|heard| now - heard < grace));
        !self.doubted || !self.beats.is_empty() && answers.count() * 3 >= self.beats.len()
    }

    /// Handles a lost connection. A refused connection shows that the process is gone
    /// (`osd_fast_fail_on_connection_refused`), unless the peer had already gone silent.
    pub(super) fn refused(&mut self, osd: u32, ctx: &mut Ctx<'_, Member>) {
        let (now, grace) = (ctx.elapsed(), self.plan.config.grace());
        let map = self.maps.last();
        let silent =
            self.beats.get(&osd).and_then(|beat| beat.sent.first()).is_some_and(|sent| now - sent > grace);
        if osd < self.plan.osds && map.is_up(osd) && !silent && !self.booting {
            let since = map.osds[osd as usize].up_from;
            self.tell_monitors(Ceph::Failure(osd, since, Some(0)), ctx);
        }
    }
}
