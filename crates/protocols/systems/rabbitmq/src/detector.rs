//! The failure detector of RabbitMQ's Raft library (`aten`). Every broker sends a heartbeat to all others
//! every 100 ms, and checks every 5 s whether any has been silent for unusually long. The baseline is the
//! last 1,000 intervals between heartbeats on the current connection, measured here in milliseconds.

use std::collections::VecDeque;

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

/// The heartbeat interval (ns).
pub const BEAT: Nanos = 100 * MILLISECOND;
/// How often a broker checks the others' heartbeats (ns). RabbitMQ raises aten's `poll_interval` from 1 s
/// (`rabbit_prelaunch_conf.erl`).
pub const POLL: Nanos = 5 * SECOND;
/// The number of heartbeat intervals that form the baseline (`WINDOW_SIZE`).
const WINDOW: usize = 1_000;

/// The heartbeat history of another broker.
#[derive(Clone, Debug, Default)]
struct Peer {
    /// When its last heartbeat arrived (ns of elapsed time).
    heard: Nanos,
    /// The latest intervals between heartbeats (ms), oldest first. A silent connection times out before one
    /// overflows a `u16`.
    gaps: VecDeque<u16>,
    /// Whether the connection is up.
    connected: bool,
    /// Whether the broker was considered alive at the last check.
    alive: bool,
}

/// A broker's failure detector.
#[derive(Clone, Debug, Default)]
pub struct Detector(Map<u32, Peer>);

impl Detector {
    /// Records a heartbeat, and returns whether the connection is new.
    pub fn heard(&mut self, peer: NodeId, now: Nanos) -> bool {
        let own = self.0.get_or_insert_with(peer.0, Peer::default);
        let since = std::mem::replace(&mut own.heard, now);
        if own.connected {
            if own.gaps.len() == WINDOW {
                own.gaps.pop_front();
            }
            own.gaps.push_back(((now - since) / MILLISECOND).min(u64::from(u16::MAX)) as u16);
            return false;
        }
        *own = Peer { heard: now, connected: true, alive: true, ..Peer::default() };
        true
    }

    /// Records that the connection to a broker has failed.
    pub fn lost(&mut self, peer: NodeId) {
        if let Some(own) = self.0.get_mut(&peer.0) {
            (own.connected, own.alive) = (false, false);
        }
    }

    /// Whether the connection to a broker is up.
    #[must_use]
    pub fn connected(&self, peer: u32) -> bool {
        self.0.get(&peer).is_some_and(|peer| peer.connected)
    }

    /// Whether a broker was considered alive at the last check.
    #[must_use]
    pub fn alive(&self, peer: u32) -> bool {
        self.0.get(&peer).is_some_and(|peer| peer.alive)
    }

    /// Checks all connected brokers, and returns those whose status changed, with whether they are now alive.
    /// A broker is suspected if its current silence is at least 1.5 times as long as 99% of the recorded
    /// intervals. Until there is one, [`BEAT`] stands in for them, because a simulated cluster starts without the
    /// history that a real one has.
    pub fn look(&mut self, now: Nanos) -> Vec<(NodeId, bool)> {
        let mut news = Vec::new();
        for (peer, own) in self.0.iter_mut().filter(|(_, own)| own.connected) {
            let silent = (now - own.heard) / MILLISECOND;
            let shorter = own.gaps.iter().filter(|gap| u64::from(**gap) * 3 / 2 <= silent).count();
            let alive = match own.gaps.len() {
                0 => silent < BEAT / MILLISECOND * 3 / 2,
                count => shorter * 100 < count * 99,
            };
            if alive != std::mem::replace(&mut own.alive, alive) {
                news.push((NodeId(*peer), alive));
            }
        }
        news
    }

    /// The approximate heap size of a clone, in bytes.
    #[must_use]
    pub fn heap(&self) -> usize {
        self.0.values().map(|peer| size_of::<Peer>() + 2 * peer.gaps.capacity()).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn who_is_silent_for_half_as_long_again_as_ever_seems_dead_until_it_is_heard() {
        let (mut detector, peer) = (Detector::default(), NodeId(1));
        assert!(detector.heard(peer, 0));
        for beat in 1..=20 {
            // Add some jitter.
            assert!(!detector.heard(peer, beat * BEAT + beat % 5 * 10 * MILLISECOND));
        }
        let last = 20 * BEAT;
        assert_eq!(detector.look(last + 160 * MILLISECOND), []);
        assert_eq!(detector.look(last + 170 * MILLISECOND), [(peer, false)]);
        assert!(detector.connected(1) && !detector.alive(1));
        assert_eq!(detector.look(last + SECOND), []);
        detector.heard(peer, last + 2 * SECOND);
        assert_eq!(detector.look(last + 2 * SECOND), [(peer, true)]);
        detector.lost(peer);
        assert!(!detector.connected(1) && detector.heard(peer, last + 9 * SECOND));
    }

    #[test]
    fn a_broker_that_is_silent_after_its_first_heartbeat_is_suspected() {
        let (mut detector, peer) = (Detector::default(), NodeId(1));
        detector.heard(peer, 0);
        assert_eq!(detector.look(BEAT), []);
        assert_eq!(detector.look(POLL), [(peer, false)]);
    }

    #[test]
    fn heartbeats_that_were_late_long_ago_count_no_more() {
        let (mut detector, peer, mut now) = (Detector::default(), NodeId(1), 0);
        detector.heard(peer, now);
        let mut beats = |count: usize, gap: Nanos, detector: &mut Detector| {
            for _ in 0..count {
                now += gap;
                detector.heard(peer, now);
            }
            now
        };
        beats(20, SECOND, &mut detector);
        // 20 of the 1,000 intervals are a second long, so a second of silence is not suspicious.
        let last = beats(980, BEAT, &mut detector);
        assert_eq!(detector.look(last + SECOND), []);
        let last = beats(20, BEAT, &mut detector);
        assert_eq!(detector.look(last + 160 * MILLISECOND), [(peer, false)]);
    }
}
