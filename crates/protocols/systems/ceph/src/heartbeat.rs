//! Heartbeats. OSDs ping each other and report unresponsive peers to the monitors.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Set;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use super::message::Ceph;
use super::{Member, Osd, Timer};
use netsplit_parts::host::Envelope;

const JITTER: Purpose = Purpose::named("ceph.beat");

/// osd_heartbeat_min_peers.
const MIN_PEERS: usize = 10;

#[derive(Clone, Debug, Default)]
pub(crate) struct HeartbeatInfo {
    /// The send times of the unanswered pings.
    pub(crate) unanswered_pings: Vec<Nanos>,
    last_reply: Option<Nanos>,
    /// When it was last reported to the monitors as silent.
    reported_at: Option<Nanos>,
}

/// A peer that is about to be reported to the monitors.
struct SilentPeer {
    osd: u32,
    silence: Nanos,
    /// Whether it has been reported before.
    is_repeated: bool,
}

impl Osd {
    /// The heartbeat peers: all OSDs that share a placement group with this one, topped up to ten with the
    /// next OSDs by ID.
    fn heartbeat_peers(&self) -> Set<u32> {
        let map = self.maps.last();
        let pg_peers =
            self.groups.values().flat_map(|pg| pg.up.iter().chain(&pg.acting)).map(|osd| (*osd, ()));
        let mut peers: Set<u32> = pg_peers.filter(|(osd, ())| *osd != self.me && map.is_up(*osd)).collect();
        let next = (1..self.plan.osds).map(|step| (self.me + step) % self.plan.osds);
        for osd in next.filter(|osd| map.is_up(*osd)) {
            if peers.len() >= MIN_PEERS {
                break;
            }
            peers.add(osd);
        }
        peers
    }

    /// Pings the peers and schedules the next round in 0.5 s to 5.9 s (`osd_heartbeat_interval` is 6 s).
    pub(super) fn send_heartbeats(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, peers, epoch) = (ctx.elapsed(), self.heartbeat_peers(), self.maps.epoch());
        self.heartbeats.retain(|osd, _| peers.contains(osd));
        for osd in peers.keys() {
            self.heartbeats.get_or_insert_with(*osd, HeartbeatInfo::default).unanswered_pings.push(now);
            ctx.send(NodeId(*osd), Envelope::Server(Ceph::Ping(epoch, now)));
        }
        let tenths = u64::from(draw::below(ctx.draw(JITTER, now), 10));
        let pause = 500 * MILLISECOND + tenths * 6 * SECOND / 10;
        ctx.set_timer(self.plan.config.scaled(pause), Timer::Heartbeat);
    }

    /// Handles the reply to the ping sent at `ping_sent_at`, and withdraws any failure report about that peer.
    pub(super) fn handle_ping_reply(&mut self, from: u32, ping_sent_at: Nanos, ctx: &mut Ctx<'_, Member>) {
        let Some(heartbeat) = self.heartbeats.get_mut(&from) else { return };
        heartbeat.unanswered_pings.retain(|sent_at| *sent_at > ping_sent_at);
        heartbeat.last_reply = Some(ctx.elapsed());
        if heartbeat.reported_at.take().is_some() {
            let up_from = self.maps.last().osds[from as usize].up_from;
            self.send_to_monitors(Ceph::Failure(from, up_from, None), ctx);
        }
    }

    /// Reports the peers that have not answered a ping for 20 s (`heartbeat_check`). The report is repeated
    /// while the peer stays up on the map, because a restarted monitor forgets it (`requeue_failures`).
    pub(super) fn heartbeat_check(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, grace) = (ctx.elapsed(), self.plan.config.heartbeat_grace());
        let resend_after = self.plan.config.resend_interval();
        let mut silent: Vec<SilentPeer> = Vec::new();
        for (osd, heartbeat) in self.heartbeats.iter_mut() {
            let Some(first) = heartbeat.unanswered_pings.first().filter(|sent_at| now - **sent_at > grace)
            else {
                continue;
            };
            if heartbeat.reported_at.is_none_or(|reported_at| now - reported_at >= resend_after) {
                let is_repeated = heartbeat.reported_at.is_some();
                heartbeat.reported_at = Some(now);
                silent.push(SilentPeer {
                    osd: *osd,
                    silence: now - heartbeat.last_reply.unwrap_or(*first),
                    is_repeated,
                });
            }
        }
        for SilentPeer { osd, silence, is_repeated } in silent {
            let up_from = self.maps.last().osds[osd as usize].up_from;
            // A silence of 0 would mean a refused connection.
            let report = Ceph::Failure(osd, up_from, Some(silence.max(1)));
            if is_repeated {
                ctx.send(self.plan.monitor, Envelope::Server(report));
            } else {
                ctx.note(|| Text::new("ceph-misses").with("osd", NodeId(osd)).with("time", Arg::Time(grace)));
                self.send_to_monitors(report, ctx);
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
        let grace = self.plan.config.heartbeat_grace();
        let responsive = self
            .heartbeats
            .values()
            .filter(|heartbeat| heartbeat.last_reply.is_some_and(|last_reply| now - last_reply < grace));
        !self.was_wrongly_marked_down
            || !self.heartbeats.is_empty() && responsive.count() * 3 >= self.heartbeats.len()
    }

    /// Handles a lost connection. A refused connection shows that the process is gone
    /// (`osd_fast_fail_on_connection_refused`), unless the peer had already gone silent.
    pub(super) fn on_connection_refused(&mut self, osd: u32, ctx: &mut Ctx<'_, Member>) {
        let (now, grace) = (ctx.elapsed(), self.plan.config.heartbeat_grace());
        let map = self.maps.last();
        let was_silent = self
            .heartbeats
            .get(&osd)
            .and_then(|heartbeat| heartbeat.unanswered_pings.first())
            .is_some_and(|sent_at| now - sent_at > grace);
        if osd < self.plan.osds && map.is_up(osd) && !was_silent && !self.booting {
            let up_from = map.osds[osd as usize].up_from;
            self.send_to_monitors(Ceph::Failure(osd, up_from, Some(0)), ctx);
        }
    }
}
