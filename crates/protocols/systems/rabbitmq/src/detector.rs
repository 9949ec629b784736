//! The failure detector of RabbitMQ's Raft library (`aten`). Every broker sends a heartbeat to all others
//! every 100 ms, and checks every 5 s whether any has been silent for unusually long. The baseline is the
//! last 1,000 intervals between heartbeats on the current connection, measured here in milliseconds.

use std::collections::VecDeque;

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

pub(crate) const HEARTBEAT_INTERVAL: Nanos = 100 * MILLISECOND;
/// How often a broker checks the others' heartbeats. RabbitMQ raises aten's `poll_interval` from 1 s
/// (`rabbit_prelaunch_conf.erl`).
pub(crate) const POLL_INTERVAL: Nanos = 5 * SECOND;
/// The number of heartbeat intervals that form the baseline (`WINDOW_SIZE`).
const WINDOW_SIZE: usize = 1_000;

/// The heartbeat history of another broker.
#[derive(Clone, Debug, Default)]
struct Peer {
    /// When its last heartbeat arrived (ns of elapsed time).
    last_heartbeat: Nanos,
    /// The latest intervals between heartbeats (ms), oldest first. A silent connection times out before one
    /// overflows a `u16`.
    intervals: VecDeque<u16>,
    /// Whether the connection is up.
    connected: bool,
    /// Whether the broker was considered alive at the last check.
    alive: bool,
}

/// A broker's failure detector.
#[derive(Clone, Debug, Default)]
pub(crate) struct Detector(Map<u32, Peer>);

impl Detector {
    /// Records a heartbeat, and returns whether the connection is new.
    pub(crate) fn record_heartbeat(&mut self, peer: NodeId, now: Nanos) -> bool {
        let history = self.0.get_or_insert_with(peer.0, Peer::default);
        let previous_heartbeat = std::mem::replace(&mut history.last_heartbeat, now);
        if history.connected {
            if history.intervals.len() == WINDOW_SIZE {
                history.intervals.pop_front();
            }
            history
                .intervals
                .push_back(((now - previous_heartbeat) / MILLISECOND).min(u64::from(u16::MAX)) as u16);
            return false;
        }
        *history = Peer { last_heartbeat: now, connected: true, alive: true, ..Peer::default() };
        true
    }

    /// Records that the connection to a broker has failed.
    pub(crate) fn record_disconnect(&mut self, peer: NodeId) {
        if let Some(history) = self.0.get_mut(&peer.0) {
            (history.connected, history.alive) = (false, false);
        }
    }

    /// Whether the connection to a broker is up.
    pub(crate) fn connected(&self, peer: u32) -> bool {
        self.0.get(&peer).is_some_and(|peer| peer.connected)
    }

    /// Whether a broker was considered alive at the last check.
    pub(crate) fn alive(&self, peer: u32) -> bool {
        self.0.get(&peer).is_some_and(|peer| peer.alive)
    }

    /// Checks all connected brokers, and returns those whose status changed, with whether they are now alive.
    /// A broker is suspected if its current silence is at least 1.5 times as long as 99% of the recorded
    /// intervals. Until there is one, `HEARTBEAT_INTERVAL` stands in for them, because a simulated cluster
    /// starts without the history that a real one has.
    pub(crate) fn poll(&mut self, now: Nanos) -> Vec<(NodeId, bool)> {
        let mut changes = Vec::new();
        for (peer, history) in self.0.iter_mut().filter(|(_, history)| history.connected) {
            let silence_ms = (now - history.last_heartbeat) / MILLISECOND;
            let shorter = history
                .intervals
                .iter()
                .filter(|interval| u64::from(**interval) * 3 / 2 <= silence_ms)
                .count();
            let alive = match history.intervals.len() {
                0 => silence_ms < HEARTBEAT_INTERVAL / MILLISECOND * 3 / 2,
                count => shorter * 100 < count * 99,
            };
            if alive != history.alive {
                history.alive = alive;
                changes.push((NodeId(*peer), alive));
            }
        }
        changes
    }

    /// The approximate heap size of a clone, in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.0.values().map(|peer| size_of::<Peer>() + 2 * peer.intervals.capacity()).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_peer_is_suspected_after_one_and_a_half_usual_intervals_until_its_next_heartbeat() {
        let (mut detector, peer) = (Detector::default(), NodeId(1));
        assert!(detector.record_heartbeat(peer, 0));
        for beat in 1..=20 {
            // Add some jitter.
            assert!(
                !detector.record_heartbeat(peer, beat * HEARTBEAT_INTERVAL + beat % 5 * 10 * MILLISECOND)
            );
        }
        let last = 20 * HEARTBEAT_INTERVAL;
        assert_eq!(detector.poll(last + 160 * MILLISECOND), []);
        assert_eq!(detector.poll(last + 170 * MILLISECOND), [(peer, false)]);
        assert!(detector.connected(1) && !detector.alive(1));
        assert_eq!(detector.poll(last + SECOND), []);
        detector.record_heartbeat(peer, last + 2 * SECOND);
        assert_eq!(detector.poll(last + 2 * SECOND), [(peer, true)]);
        detector.record_disconnect(peer);
        assert!(!detector.connected(1) && detector.record_heartbeat(peer, last + 9 * SECOND));
    }

    #[test]
    fn a_broker_that_is_silent_after_its_first_heartbeat_is_suspected() {
        let (mut detector, peer) = (Detector::default(), NodeId(1));
        detector.record_heartbeat(peer, 0);
        assert_eq!(detector.poll(HEARTBEAT_INTERVAL), []);
        assert_eq!(detector.poll(POLL_INTERVAL), [(peer, false)]);
    }

    #[test]
    fn intervals_outside_the_window_are_forgotten() {
        let (mut detector, peer, mut now) = (Detector::default(), NodeId(1), 0);
        detector.record_heartbeat(peer, now);
        let mut send_heartbeats = |count: usize, interval: Nanos, detector: &mut Detector| {
            for _ in 0..count {
                now += interval;
                detector.record_heartbeat(peer, now);
            }
            now
        };
        send_heartbeats(20, SECOND, &mut detector);
        // 20 of the 1,000 intervals are a second long, so a second of silence is not suspicious.
        let last = send_heartbeats(980, HEARTBEAT_INTERVAL, &mut detector);
        assert_eq!(detector.poll(last + SECOND), []);
        let last = send_heartbeats(20, HEARTBEAT_INTERVAL, &mut detector);
        assert_eq!(detector.poll(last + 160 * MILLISECOND), [(peer, false)]);
    }
}
