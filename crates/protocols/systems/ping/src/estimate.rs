//! Estimates another machine's clock offset from one request and reply.
//!
//! Cristian ("Probabilistic clock synchronization", Distributed Computing 3, 1989): if a reply with the time
//! T arrives after a round trip D, the best estimate of the other clock is T + D/2. The error is at most D/2
//! − min, where min is the minimum one-way delay.
//!
//! NTP (RFC 5905, section 8) uses four timestamps. The offset is ((t2 − t1) + (t3 − t4))/2, the delay is (t4
//! − t1) − (t3 − t2), and the error is at most half the delay.
//!
//! Both assume that the clocks run at the same rate. A drift of up to ρ adds an error of ρ times the measured
//! interval, which NTP calls dispersion (its φ is 15 ppm).

use netsplit_sim::time::Nanos;

/// The four timestamps of an exchange. `t1` and `t4` come from the local clock, and `t2` and `t3` from the
/// peer's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Exchange {
    /// Request sent.
    pub t1: Nanos,
    /// Request received, by the other clock.
    pub t2: Nanos,
    /// Answer sent, by the other clock.
    pub t3: Nanos,
    /// Answer received.
    pub t4: Nanos,
}

/// An estimated clock offset and its error bound.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Estimate {
    /// The peer's clock minus the local clock.
    pub offset: i64,
    /// The maximum distance from the true offset.
    pub error: Nanos,
}

impl Estimate {
    /// Whether this may be the true offset.
    pub fn allows(&self, truth: i64) -> bool {
        truth.abs_diff(self.offset) <= self.error
    }
}

impl Exchange {
    /// The round-trip time, by the local clock.
    fn round_trip(&self) -> Nanos {
        self.t4.saturating_sub(self.t1)
    }

    /// The network delay: the round-trip time minus the peer's processing time.
    pub(crate) fn delay(&self) -> Nanos {
        self.round_trip().saturating_sub(self.t3.saturating_sub(self.t2))
    }

    /// The error that the drift of both clocks can add during the exchange, plus a margin for rounding.
    fn dispersion(&self, ppm: u64) -> Nanos {
        let span = u128::from(self.round_trip());
        (2 * span * u128::from(ppm) / 1_000_000) as Nanos + 2
    }

    /// Cristian's estimate when the reply arrives, given a minimum one-way delay `min_delay` and a maximum
    /// drift `ppm`.
    pub(crate) fn cristian(&self, min_delay: Nanos, ppm: u64) -> Estimate {
        let half = self.round_trip() / 2;
        let offset = self.t3 as i64 + half as i64 - self.t4 as i64;
        Estimate { offset, error: half.saturating_sub(min_delay) + self.dispersion(ppm) }
    }

    /// NTP's estimate, given a maximum drift `ppm`.
    pub(crate) fn ntp(&self, ppm: u64) -> Estimate {
        let out = self.t2 as i64 - self.t1 as i64;
        let back = self.t3 as i64 - self.t4 as i64;
        Estimate { offset: (out + back) / 2, error: self.delay() / 2 + self.dispersion(ppm) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn estimates_match_a_worked_example() {
        // The peer's clock is 100 ahead. The request takes 30, processing 10, and the reply 50.
        let exchange = Exchange { t1: 1_000, t2: 1_130, t3: 1_140, t4: 1_090 };
        assert_eq!((exchange.round_trip(), exchange.delay()), (90, 80));
        // NTP's actual error is half the asymmetry, and its bound is half the delay.
        assert_eq!(exchange.ntp(0), Estimate { offset: 90, error: 42 });
        // Cristian's algorithm counts processing time as network delay.
        assert_eq!(exchange.cristian(30, 0), Estimate { offset: 95, error: 17 });
        assert!(exchange.ntp(0).allows(100) && exchange.cristian(30, 0).allows(100));
        assert!(!exchange.cristian(44, 0).allows(100), "no way took so long");
    }
}
