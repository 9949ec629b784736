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
pub(in super::super) struct ActiveCheck {
    pub down: bool,
    /// Whether any check has completed.
    has_result: bool,
    /// The number of consecutive results that contradict the current state.
    contrary_results: u32,
    /// The number and send time of the outstanding check.
    outstanding: Option<(u64, Nanos)>,
    /// SYNs that a TCP check has sent so far.
    syns: u8,
    /// The backend's only check timer.
    timer: Option<TimerId>,
}

impl ActiveCheck {
    /// Returns the consecutive results that contradict the current state, and the number that changes it.
    pub(super) fn progress(&self, fall: u32, rise: u32) -> (u32, u32) {
        let needed = if self.down { rise } else { fall };
        (self.contrary_results, if self.has_result { needed } else { 1 })
    }

    /// Replaces the backend's check timer.
    fn wake_after(&mut self, delay: Nanos, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        let timer = ctx.set_timer(delay, TierTimer::Balancer(BalancerTimer::HealthCheck(backend)));
        if let Some(old) = self.timer.replace(timer) {
            ctx.cancel(old);
        }
    }

    /// Records a result, and returns whether the backend changed between up and down.
    fn record_result(&mut self, is_success: bool, fall: u32, rise: u32) -> bool {
        self.outstanding = None;
        let first = !self.has_result;
        self.has_result = true;
        let confirms_state = if self.down { !is_success } else { is_success };
        if confirms_state {
            self.contrary_results = 0;
            return false;
        }
        self.contrary_results += 1;
        let changes_state = first || self.contrary_results >= if self.down { rise } else { fall };
        if changes_state {
            self.down = !self.down;
            self.contrary_results = 0;
        }
        changes_state
    }

    pub(super) fn digest(&self) -> u64 {
        let (number, sent_at) = self.outstanding.unwrap_or_default();
        u64::from(self.contrary_results)
            ^ u64::from(self.has_result) << 7
            ^ number << 8
            ^ sent_at.rotate_left(32)
    }
}

impl Balancer {
    /// Forgets what earlier checks said about a backend, and schedules its first check.
    pub(super) fn start_checks(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        let active_check = &mut self.peers.all[backend as usize].active_check;
        *active_check = ActiveCheck { timer: active_check.timer, ..ActiveCheck::default() };
        let interval = self.config.servers[backend as usize].check_interval;
        if interval > 0 {
            active_check.wake_after(interval, backend, ctx);
        }
    }

    /// A backend's timer has fired: starts a check, retransmits its SYN, or counts it as failed.
    pub(super) fn check(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        let now = ctx.elapsed();
        let node = self.node(backend);
        let kind = self.config.settings.check_kind;
        let timeout = self.config.settings.check_timeout;
        let peer = &mut self.peers.all[backend as usize];
        if !peer.member {
            return;
        }
        let active_check = &mut peer.active_check;
        if active_check.outstanding.is_none() {
            self.probes += 1;
            active_check.syns = 0;
        }
        let (number, began) = *active_check.outstanding.get_or_insert((self.probes, now));
        let remaining = began.saturating_add(timeout).saturating_sub(now);
        let wait = match kind {
            Check::Tcp => syn_timeout(active_check.syns).map(|wait| wait.min(remaining)),
            Check::Shallow | Check::Deep => (began == now).then_some(remaining),
        };
        let Some(wait) = wait.filter(|wait| *wait > 0) else {
            self.limits.add(Limit::CheckTimeout);
            return self.handle_check_result(backend, number, false, ctx);
        };
        let probe = Envelope::Server(Hop::Probe(number, kind, ctx.draw(DEMAND, number)));
        if kind == Check::Tcp {
            active_check.syns += 1;
            ctx.send_syn(node, probe);
        } else {
            ctx.send_within(node, probe, timeout);
        }
        active_check.wake_after(wait, backend, ctx);
    }

    /// Fails the outstanding check of a backend whose connection was reset.
    pub(super) fn probe_refused(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        if let Some((number, _)) = self.peers.all[backend as usize].active_check.outstanding {
            self.handle_check_result(backend, number, false, ctx);
        }
    }

    pub(super) fn handle_check_result(
        &mut self,
        backend: u32,
        number: u64,
        is_success: bool,
        ctx: &mut Ctx<'_, Tier>,
    ) {
        let now = ctx.elapsed();
        let Some(peer) = self.peers.all.get_mut(backend as usize) else { return };
        let Some((outstanding, sent)) = peer.active_check.outstanding else { return };
        if outstanding != number {
            return;
        }
        let is_success = is_success && now.saturating_sub(sent) <= self.config.settings.check_timeout;
        let first = !peer.active_check.has_result;
        let server = self.config.servers[backend as usize];
        let has_changed = peer.active_check.record_result(is_success, server.check_fall, server.check_rise);
        peer.active_check.wake_after(server.check_interval, backend, ctx);
        let down = peer.active_check.down;
        // A successful check ends the outlier ejection of a backend that is up.
        let ends_ejection = is_success && !down && peer.outlier.end_ejection();
        let node = self.node(backend);
        if ends_ejection {
            self.peers.enter_rotation(backend, now);
            ctx.notable(|| Text::new("lb-back-in").with("node", node));
        }
        if !has_changed {
            return;
        }
        if down {
            self.peers.invalidate();
            let text = Text::new(if first { "lb-check-dead" } else { "lb-check-down" });
            ctx.notable(|| text.with("node", node).with("fall", server.check_fall));
        } else {
            self.peers.enter_rotation(backend, now);
            ctx.notable(|| Text::new("lb-check-up").with("node", node).with("rise", server.check_rise));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn state_changes_after_fall_failures_and_rise_successes() {
        let states = |results: &str| -> String {
            let mut active_check = ActiveCheck::default();
            let down = |result| {
                active_check.record_result(result == '+', 3, 2);
                if active_check.down { 'd' } else { 'u' }
            };
            results.chars().map(down).collect()
        };
        assert_eq!(states("+--+---+-++"), "uuuuuuddddu");
        // A failed first check is enough to mark it down, but coming back up still takes `rise` checks.
        assert_eq!(states("-+-++--"), "dddduuu");
    }
}
