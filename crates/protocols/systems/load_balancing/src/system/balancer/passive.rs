//! NGINX's passive health checks (src/http/ngx_http_upstream_round_robin.c).
//!
//! After `max_fails` failures, a backend is unavailable until `fail_timeout` has passed since the last one.
//! One trial request is then let through, and a success resets the count. A count below `max_fails` also
//! resets on a success, once the backend has been picked more than `fail_timeout` after its last failure. A
//! single backend is never marked unavailable.
//!
//! Connection failures and timeouts always count. An error response counts only if `proxy_next_upstream`
//! passes the request to another backend (ngx_http_upstream_test_next in src/http/ngx_http_upstream.c), not
//! if it goes to the client. A request that the client aborts does not count.

use netsplit_sim::time::Nanos;

/// The passive health check state of one backend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) struct Passive {
    /// 0 turns the checks off.
    pub max_fails: u32,
    pub fail_timeout: Nanos,
    pub fails: u32,
    /// The time of the last failure.
    failed_at: Nanos,
    /// The time of the last failure, or of the first pick after `fail_timeout` expired.
    checked_at: Nanos,
}

impl Passive {
    pub(super) fn new(max_fails: u32, fail_timeout: Nanos) -> Self {
        Self { max_fails, fail_timeout, fails: 0, failed_at: 0, checked_at: 0 }
    }

    pub(super) fn is_on(&self) -> bool {
        self.max_fails > 0
    }

    /// If the backend is unavailable, returns the last instant of that period.
    pub(super) fn left_out(&self, now: Nanos) -> Option<Nanos> {
        let until = self.checked_at.saturating_add(self.fail_timeout);
        (self.is_on() && self.fails >= self.max_fails && now <= until).then_some(until)
    }

    /// Records that the backend was picked.
    pub(super) fn picked(&mut self, now: Nanos) {
        if now.saturating_sub(self.checked_at) > self.fail_timeout {
            self.checked_at = now;
        }
    }

    /// Records a failure, and returns whether it made the backend unavailable.
    pub(super) fn failed(&mut self, now: Nanos) -> bool {
        let was_unavailable = self.left_out(now).is_some();
        self.fails = self.fails.saturating_add(1);
        self.failed_at = now;
        self.checked_at = now;
        !was_unavailable && self.left_out(now).is_some()
    }

    /// Records a success, and returns whether it made the backend available again.
    pub(super) fn succeeded(&mut self) -> bool {
        // A success clears only the failures of an earlier period.
        if !self.is_on() || self.failed_at >= self.checked_at {
            return false;
        }
        let was_unavailable = self.fails >= self.max_fails;
        self.fails = 0;
        was_unavailable
    }

    pub(super) fn digest(&self) -> u64 {
        u64::from(self.fails) ^ self.failed_at.rotate_left(20) ^ self.checked_at.rotate_left(41)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn max_fails_and_fail_timeout_match_nginx() {
        let mut passive = Passive::new(2, 10);
        assert!(!passive.failed(100));
        assert_eq!(passive.left_out(100), None);
        assert!(passive.failed(105));
        assert_eq!(passive.left_out(115), Some(115));
        assert_eq!(passive.left_out(116), None);
        assert!(!passive.succeeded(), "a success of before the next period forgives nothing");
        passive.picked(116);
        // Until this request has succeeded, no second one is let through.
        assert!(passive.left_out(117).is_some());
        assert!(passive.succeeded());
        assert_eq!(passive.left_out(117), None);
    }

    #[test]
    fn a_success_after_fail_timeout_resets_the_count() {
        // After one of two allowed failures, a success in the next period resets the count.
        let mut passive = Passive::new(2, 10);
        passive.failed(100);
        passive.picked(110);
        passive.succeeded();
        assert_eq!(passive.fails, 1, "the period is not over");
        passive.picked(111);
        assert!(!passive.succeeded(), "it had been in all along");
        assert!(!passive.failed(112) && passive.left_out(112).is_none());
    }
}
