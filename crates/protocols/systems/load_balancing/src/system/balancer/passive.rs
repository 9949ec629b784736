//! Passive checks, as in NGINX (src/http/ngx_http_upstream_round_robin.c): `max_fails` failures leave a backend
//! out until `fail_timeout` has passed since the last one. Then one request is let through, and if it succeeds,
//! the count starts anew; so does it where a request succeeds once the backend has been picked more than
//! `fail_timeout` after the last failure, however few failures there were. A lone backend is never left out.
//!
//! Connections that fail and answers that do not come count always; an error answer counts where it is passed on to
//! another backend, as `proxy_next_upstream` says (src/http/ngx_http_upstream.c, ngx_http_upstream_test_next), and is
//! an answer like any other where it goes to the client. What a client abandons is no failure either.

use netsplit_sim::time::Nanos;

/// What a balancer remembers of a backend's failures.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in super::super) struct Passive {
    pub fails: u32,
    /// Last failure.
    accessed: Nanos,
    /// Last failure, or the first pick after a fail timeout.
    checked: Nanos,
}

impl Passive {
    /// Until when (included) it is left out, if it is now.
    pub(super) fn left_out(&self, now: Nanos, max_fails: u32, fail_timeout: Nanos) -> Option<Nanos> {
        let until = self.checked.saturating_add(fail_timeout);
        (max_fails > 0 && self.fails >= max_fails && now <= until).then_some(until)
    }

    /// It was picked.
    pub(super) fn picked(&mut self, now: Nanos, fail_timeout: Nanos) {
        if now.saturating_sub(self.checked) > fail_timeout {
            self.checked = now;
        }
    }

    /// A request failed there; true where this failure gets it left out.
    pub(super) fn failed(&mut self, now: Nanos, max_fails: u32, fail_timeout: Nanos) -> bool {
        let before = self.left_out(now, max_fails, fail_timeout).is_some();
        self.fails = self.fails.saturating_add(1);
        (self.accessed, self.checked) = (now, now);
        !before && self.left_out(now, max_fails, fail_timeout).is_some()
    }

    /// A request ended there without a failure; true where that lets it back in.
    pub(super) fn succeeded(&mut self, max_fails: u32) -> bool {
        // That forgives only failures of an earlier period.
        if self.accessed >= self.checked {
            return false;
        }
        std::mem::take(&mut self.fails) >= max_fails
    }

    pub(super) fn word(&self) -> u64 {
        u64::from(self.fails) ^ self.accessed.rotate_left(20) ^ self.checked.rotate_left(41)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn left_out_and_forgiven_as_by_nginx() {
        let mut passive = Passive::default();
        assert!(!passive.failed(100, 2, 10));
        assert_eq!(passive.left_out(100, 2, 10), None);
        assert!(passive.failed(105, 2, 10));
        assert_eq!(passive.left_out(115, 2, 10), Some(115));
        assert_eq!(passive.left_out(116, 2, 10), None);
        assert!(!passive.succeeded(2), "a success of before the next period forgives nothing");
        passive.picked(116, 10);
        // Until this request has succeeded, no second one is let through.
        assert!(passive.left_out(117, 2, 10).is_some());
        assert!(passive.succeeded(2));
        assert_eq!(passive.left_out(117, 2, 10), None);
    }

    #[test]
    fn a_failure_is_forgotten_after_its_time() {
        // One of two, and a success in the next period: the count is back at none.
        let mut passive = Passive::default();
        passive.failed(100, 2, 10);
        passive.picked(110, 10);
        passive.succeeded(2);
        assert_eq!(passive.fails, 1, "the period is not over");
        passive.picked(111, 10);
        assert!(!passive.succeeded(2), "it had been in all along");
        assert!(!passive.failed(112, 2, 10) && passive.left_out(112, 2, 10).is_none());
    }
}
