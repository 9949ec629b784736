//! Active health checks, as in HAProxy. A backend is marked down after `fall` failed checks in a row, and up again after `rise`
//! successful ones. The very first check decides alone (`init-state up`), both after the balancer starts and after a backend
//! registers. The next check starts one interval after the previous one ends (`process_chk_conn` in src/check.c), so checks that
//! time out are further apart than checks that are refused.

use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Ctx, TimerId};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::super::message::Hop;
use super::super::params::Check;
use super::super::tier::{Tier, TierTimer};
use super::handshake::syn_timeout;
use super::limits::Limit;
use super::{Balancer, BalancerTimer};
use netsplit_parts::host::Envelope;

/// The random draw for the service demand of a deep health check.
const DEMAND: Purpose = Purpose::named("balancer.probe");

/// The active health check state of one backend.
#[derive(Clone, Copy, Debug, Default)]
pub(in super::super) struct Probed {
    pub down: bool,
    /// Whether any check has completed.
    known: bool,
    /// The number of consecutive results that contradict the current state.
    against: u32,
    /// The number and send time of the outstanding check.
    asked: Option<(u64, Nanos)>,
    /// SYNs that a TCP check has sent so far.
    syns: u8,
    /// The backend's only check timer.
    timer: Option<TimerId>,
}

impl Probed {
    /// Replaces the backend's check timer.
    fn wake_after(&mut self, delay: Nanos, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        let timer = ctx.set_timer(delay, TierTimer::Balancer(BalancerTimer::Check(backend)));
        if let Some(old) = self.timer.replace(timer) {
            ctx.cancel(old);
        }
    }

    /// Records a result, and returns whether the backend changed between up and down.
    fn result(&mut self, well: bool, fall: u32, rise: u32) -> bool {
        self.asked = None;
        let first = !std::mem::replace(&mut self.known, true);
        if well != self.down {
            self.against = 0;
            return false;
        }
        self.against += 1;
        let turns = first || self.against >= if self.down { rise } else { fall };
        if turns {
            self.down = !self.down;
            self.against = 0;
        }
        turns
    }

    pub(super) fn word(&self) -> u64 {
        let (number, at) = self.asked.unwrap_or_default();
        u64::from(self.against) ^ u64::from(self.known) << 7 ^ number << 8 ^ at.rotate_left(32)
    }
}

impl Balancer {
    /// Forgets what earlier checks said about a backend, and schedules its first check.
    pub(super) fn start_checks(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        let probed = &mut self.peers.all[backend as usize].probed;
        *probed = Probed { timer: probed.timer, ..Probed::default() };
        if self.config.set.check_interval > 0 {
            probed.wake_after(self.config.set.check_interval, backend, ctx);
        }
    }

    /// A backend's timer has fired: starts a check, retransmits its SYN, or counts it as failed.
    pub(super) fn check(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        let (now, node) = (ctx.elapsed(), self.node(backend));
        let (kind, timeout) = (self.config.set.check_kind, self.config.set.check_timeout);
        let peer = &mut self.peers.all[backend as usize];
        if !peer.member {
            return;
        }
        let probed = &mut peer.probed;
        if probed.asked.is_none() {
            self.probes += 1;
            probed.syns = 0;
        }
        let (number, began) = *probed.asked.get_or_insert((self.probes, now));
        let left = began.saturating_add(timeout).saturating_sub(now);
        let wait = match kind {
            Check::Tcp => syn_timeout(probed.syns).map(|wait| wait.min(left)),
            Check::Shallow | Check::Deep => (began == now).then_some(left),
        };
        let Some(wait) = wait.filter(|wait| *wait > 0) else {
            self.limits.add(Limit::CheckTimeout);
            return self.probed(backend, number, false, ctx);
        };
        let probe = Envelope::Server(Hop::Probe(number, kind, ctx.draw(DEMAND, number)));
        if kind == Check::Tcp {
            probed.syns += 1;
            ctx.send_syn(node, probe);
        } else {
            ctx.send_within(node, probe, timeout);
        }
        probed.wake_after(wait, backend, ctx);
    }

    /// Fails the outstanding check of a backend whose connection was reset.
    pub(super) fn probe_refused(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        if let Some((number, _)) = self.peers.all[backend as usize].probed.asked {
            self.probed(backend, number, false, ctx);
        }
    }

    /// Handles the result of a health check.
    pub(super) fn probed(&mut self, backend: u32, number: u64, well: bool, ctx: &mut Ctx<'_, Tier>) {
        let (fall, rise) = (self.config.set.check_fall, self.config.set.check_rise);
        let now = ctx.elapsed();
        let Some(peer) = self.peers.all.get_mut(backend as usize) else { return };
        let Some((asked, sent)) = peer.probed.asked else { return };
        if asked != number {
            return;
        }
        let well = well && now.saturating_sub(sent) <= self.config.set.check_timeout;
        let first = !peer.probed.known;
        let turned = peer.probed.result(well, fall, rise);
        peer.probed.wake_after(self.config.set.check_interval, backend, ctx);
        let down = peer.probed.down;
        // A successful check ends the outlier ejection of a backend that is up.
        let ends_ejection = well && !down && peer.outlier.returns();
        let node = self.node(backend);
        if ends_ejection {
            self.peers.returns(backend, now);
            ctx.notable(|| Text::new("lb-back-in").with("node", node));
        }
        if !turned {
            return;
        }
        if down {
            self.peers.changed();
            let text = Text::new(if first { "lb-check-dead" } else { "lb-check-down" });
            ctx.notable(|| text.with("node", node).with("fall", fall));
        } else {
            self.peers.returns(backend, now);
            ctx.notable(|| Text::new("lb-check-up").with("node", node).with("rise", rise));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn falls_and_rises() {
        let of = |results: &str| -> String {
            let mut probed = Probed::default();
            let down = |result| {
                probed.result(result == '+', 3, 2);
                if probed.down { 'd' } else { 'u' }
            };
            results.chars().map(down).collect()
        };
        assert_eq!(of("+--+---+-++"), "uuuuuuddddu");
        // A failed first check is enough to mark it down, but coming back up still takes `rise` checks.
        assert_eq!(of("-+-++--"), "dddduuu");
    }
}
