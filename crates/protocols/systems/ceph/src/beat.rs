//! Heartbeats: OSDs ping each other, and tell the monitors who does not answer.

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

/// What an OSD knows of another one that it pings.
#[derive(Clone, Debug, Default)]
pub struct Beat {
    /// When it sent the pings that are not answered.
    sent: Vec<Nanos>,
    /// When it last was answered.
    heard: Option<Nanos>,
    /// When it was last reported to the monitors as silent.
    reported: Option<Nanos>,
}

impl Osd {
    /// Whom it pings: all that have a group with it, and then those that follow it, until there are ten.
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

    /// Pings them, and again after 0.5 s to 5.9 s (`osd_heartbeat_interval` is 6 s).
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

    /// Somebody has answered a ping of this time.
    pub(super) fn answered(&mut self, from: u32, at: Nanos, ctx: &mut Ctx<'_, Member>) {
        let Some(beat) = self.beats.get_mut(&from) else { return };
        beat.sent.retain(|sent| *sent > at);
        beat.heard = Some(ctx.elapsed());
        if beat.reported.take().is_some() {
            let since = self.maps.last().osds[from as usize].up_from;
            self.tell_monitors(Ceph::Failure(from, since, None), ctx);
        }
    }

    /// Reports the peers that have owed an answer for 20 s (`heartbeat_check`). A report is repeated while the peer stays up on the
    /// map, because a restarted monitor has forgotten it (`requeue_failures`).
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

    /// Whether a third of the others answer it. One that was taken for dead looks before it says that it is there
    /// (`osd_heartbeat_min_healthy_ratio`).
    pub(super) fn is_healthy(&self, now: Nanos) -> bool {
        let grace = self.plan.config.grace();
        let answers = self.beats.values().filter(|beat| beat.heard.is_some_and(|heard| now - heard < grace));
        !self.doubted || !self.beats.is_empty() && answers.count() * 3 >= self.beats.len()
    }

    /// A connection broke. One that is refused tells that the process is gone (`osd_fast_fail_on_connection_refused`); one that was
    /// silent before tells nothing.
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
