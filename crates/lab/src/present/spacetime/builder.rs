//! Builds a space-time diagram by replaying part of a run.
//!
//! A message is *held* while a TCP stream cannot get it across a cut link, and *released* when a retransmission succeeds.

use netsplit_sim::NodeId;
use netsplit_sim::core::{Core, InFlight, LinkEffect};
use netsplit_sim::fault::FaultKind;
use netsplit_sim::network::Transport;
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::Kind;

use crate::catalog::ids::StringId;
use crate::present::spacetime::intervals::IntervalTracker;
use crate::present::spacetime::{ClockSample, EventDot, HeldPeriod, Lane, MessageArrow, SpaceTime};
use crate::run::experiment::Experiment;
use crate::run::experiment::pacing::WorkLimit;
use crate::run::marks::Period;
use crate::run::numbering::{Numbering, core_in, locate_event, whole_core};
use crate::run::time_travel::replay::Replay;
use crate::run::timeline::spans::{FaultSpan, fault_spans};
use crate::run::trace::{NO_NODE, TraceRecord, cores, total_events};

/// The number of equal intervals into which the window is divided to sample each node's clock.
const CLOCK_INTERVALS: u64 = 8;

/// Builds the diagram for the window from `from` to `to`, truncated after `max_events` events.
pub fn space_time(experiment: &Experiment, from: Nanos, to: Nanos, max_events: usize) -> SpaceTime {
    let mut builder = SpaceTimeBuilder::new(experiment, from, to, max_events);
    let unlimited_budget = u64::MAX;
    builder.advance(experiment, unlimited_budget);
    builder.finish(experiment)
}

/// Builds a diagram incrementally, because replaying thousands of events can take longer than an animation
/// frame.
pub struct SpaceTimeBuilder {
    from: u64,
    to: u64,
    max_events: usize,
    replay: Replay,
    records: Vec<TraceRecord>,
    /// The number of events of all instances at which the window is truncated. `None` until the replay reaches the window.
    event_limit: Option<u64>,
    /// The `(true time, clock reading)` samples of each node.
    clocks: Vec<Vec<ClockSample>>,
    intervals: IntervalTracker,
    /// The number of clock samples taken per node so far.
    clock_samples: u64,
}

impl SpaceTimeBuilder {
    /// Prepares to build the window from `from` to `to`, truncated after `max_events` events.
    pub fn new(experiment: &Experiment, from: Nanos, to: Nanos, max_events: usize) -> Self {
        let to = to.min(experiment.frontier()).max(from);
        let clocks = vec![Vec::new(); experiment.node_names.len()];
        let replay = Replay::before_time(experiment, from.max(1));
        let intervals = IntervalTracker::new(experiment.instance().nodes().len());
        Self {
            from,
            to,
            max_events,
            replay,
            records: Vec::new(),
            event_limit: None,
            clocks,
            intervals,
            clock_samples: 0,
        }
    }

    /// Replays up to `budget` more events. Returns true once the replay has reached the end of the window or
    /// `max_events`. The run must not change between calls.
    pub fn advance(&mut self, experiment: &Experiment, budget: u64) -> bool {
        let _names = experiment.use_names();
        if !experiment.capabilities.has_slow_events {
            return self.replay_events(experiment, budget);
        }
        let work_limit = WorkLimit::for_budget(budget);
        // One event of the user's code can take long, so the work limit is checked after each.
        for _ in 0..budget {
            if work_limit.is_exceeded() {
                break;
            }
            if self.replay_events(experiment, 1) {
                return true;
            }
        }
        false
    }

    /// The number of events that the replay has run in all instances.
    fn events(&self, experiment: &Experiment) -> u64 {
        total_events(experiment, &*self.replay.simulation)
    }

    fn replay_events(&mut self, experiment: &Experiment, budget: u64) -> bool {
        let budget_end = self.events(experiment).saturating_add(budget);
        let limit = match self.event_limit {
            Some(limit) => limit,
            // First replay up to the start of the window, without tracing.
            None if self.from > 0 && !self.replay.run(experiment, self.from - 1, budget) => return false,
            None => {
                self.intervals.observe_initial(&*self.replay.simulation);
                *self.event_limit.insert(self.events(experiment).saturating_add(self.max_events as u64))
            }
        };
        while self.clock_samples <= CLOCK_INTERVALS && self.events(experiment) < limit {
            let elapsed = u128::from(self.to - self.from) * u128::from(self.clock_samples)
                / u128::from(CLOCK_INTERVALS);
            if !self.run_until(experiment, limit.min(budget_end), self.from + elapsed as u64) {
                // The event limit completes the diagram, whereas an exhausted budget needs another call.
                return self.events(experiment) >= limit;
            }
            for (clock, node) in self.clocks.iter_mut().zip(0..) {
                let core = core_in(experiment, &*self.replay.simulation, node);
                clock.push(ClockSample { time: core.now, reading: core.clock(NodeId(node)) });
            }
            self.clock_samples += 1;
        }
        true
    }

    /// Replays up to the time `until`, but only until all instances have run `max_events` events. Returns true if it
    /// reached `until`.
    ///
    /// While intervals are tracked, it runs one event at a time and observes the node that handled it.
    fn run_until(&mut self, experiment: &Experiment, max_events: u64, until: u64) -> bool {
        while let Some(remaining @ 1..) = max_events.checked_sub(self.events(experiment)) {
            let (next_expiry, first_new) = (self.intervals.next_expiry(), self.records.len());
            let budget = if self.intervals.is_disabled() { remaining } else { 1 };
            let reached_time =
                self.replay.trace_slice(experiment, until.min(next_expiry), budget, &mut self.records, None);
            let simulation = &*self.replay.simulation;
            for record in &self.records[first_new..] {
                match record.node {
                    NO_NODE => self.intervals.observe_all(simulation),
                    node => self.intervals.observe(simulation, node as usize),
                }
            }
            if reached_time && next_expiry <= until {
                self.intervals.observe_expired(simulation);
            } else if reached_time {
                return true;
            }
        }
        false
    }

    /// Returns the diagram for the part of the window replayed so far.
    pub fn finish(self, experiment: &Experiment) -> SpaceTime {
        let _names = experiment.use_names();
        let is_truncated = self.event_limit.is_some_and(|limit| self.events(experiment) >= limit);
        let simulation = &*self.replay.simulation;
        let (from, to) = (self.from, if is_truncated { simulation.now() } else { self.to });
        let dot = |record: &TraceRecord| EventDot {
            event: record.event,
            time: record.time,
            node: record.node,
            kind: record.kind.id(),
            cause: record.cause,
        };
        let events = self.records.iter().filter(|record| record.kind != Kind::Lost).map(dot).collect();
        let cuts = link_cuts(experiment);
        let arrow = |record: &TraceRecord| {
            let arrow = MessageArrow {
                from: record.peer,
                to: record.node,
                sent: record.sent,
                at: record.time,
                kind: record.label,
                cause: record.cause,
                event: if record.kind == Kind::Arrive { record.event } else { 0 },
                lost: record.kind == Kind::Lost,
                held: None,
            };
            let numbering = &locate_event(experiment, record.event).0.numbering;
            let held = held_period(numbering, numbering.simulation_in(simulation).core(), &cuts, &arrow);
            MessageArrow { held, ..arrow }
        };
        let messages = self.records.iter().filter(|record| {
            matches!(record.kind, Kind::Arrive | Kind::Lost)
                && record.peer != record.node
                && record.peer != NO_NODE
        });
        let mut arrows: Vec<MessageArrow> = messages.map(arrow).collect();
        for (instance, core) in cores(experiment, simulation) {
            arrows.extend(in_flight_arrows(&instance.numbering, core, to));
        }
        let mut tracks = self.intervals.finish(from, to).into_iter();
        let lanes = self.clocks.into_iter().zip(0..).map(|(clock, node)| {
            let (intervals, readings) = tracks.next().unwrap_or_default();
            Lane { clock, intervals, readings, ..lane(experiment, node, (from, to)) }
        });
        let mut lanes: Vec<Lane> = lanes.filter(|lane| lane.started.is_some()).collect();
        netsplit_sim::small::sort_by_key(&mut lanes, |lane| {
            u64::from(experiment.simulation.core().identity(NodeId(lane.node)).0)
        });
        SpaceTime { from, to, lanes, events, arrows, is_truncated }
    }
}

/// Returns arrows for the messages that are still in flight at `window_end`.
fn in_flight_arrows(numbering: &Numbering, core: &Core, window_end: u64) -> Vec<MessageArrow> {
    let in_flight: Vec<InFlight> = core.in_flight().filter(|message| message.from != message.to).collect();
    // A stream delivers in order, so an overdue message waits behind the last held message on its link.
    let blocker = |message: &InFlight| {
        let link = (message.from, message.to);
        let is_overdue = !message.is_blocked && message.arrives <= core.now;
        if !is_overdue {
            return None;
        }
        in_flight
            .iter()
            .filter(|other| other.is_blocked && (other.from, other.to) == link)
            .max_by_key(|other| other.arrives)
    };
    let to_arrow = |message: &InFlight| {
        // The message whose progress determines this one's: its blocker, or else the message itself.
        let head = blocker(message).unwrap_or(message);
        // The message reaches the cut halfway along the link.
        let held_since = message.sent.saturating_add(core.median_latency(message.from, message.to) / 2);
        // The release time is unknown while the link is still blocked.
        let still_held =
            head.is_blocked && (head.departed <= core.now || is_blocked(core, message.from, message.to));
        MessageArrow {
            from: numbering.node(message.from.0),
            to: numbering.node(message.to.0),
            sent: message.sent,
            at: if still_held { window_end.max(message.sent) } else { head.arrives },
            kind: numbering.kind(message.kind),
            held: head
                .is_blocked
                .then(|| HeldPeriod { start: held_since, end: (!still_held).then_some(head.departed) }),
            ..MessageArrow::default()
        }
    };
    in_flight.iter().map(to_arrow).collect()
}

/// A fault that cuts links from `start` to `end`. `end` is `u64::MAX` if it never heals.
struct LinkCut {
    start: Nanos,
    end: Nanos,
    effect: LinkEffect,
}

/// Returns all faults of the run that cut links.
fn link_cuts(experiment: &Experiment) -> Vec<LinkCut> {
    let to_cut = |span: &FaultSpan| {
        let effect = whole_core(experiment).cut_effect(&span.fault)?;
        Some(LinkCut { start: span.fault.at, end: span.end, effect })
    };
    fault_spans(experiment).iter().filter_map(to_cut).collect()
}

/// Returns true if the link is cut or the receiver is down.
fn is_blocked(core: &Core, from: NodeId, to: NodeId) -> bool {
    core.is_cut(from, to) || !core.nodes[to.index()].up
}

/// Infers [`MessageArrow::held`] for a message that has arrived or been lost, since the trace does not
/// record it.
///
/// A cut delays a stream's message by at least one retransmission timeout. A message that a stream lost after
/// that long was held until the connection was reset.
fn held_period(
    numbering: &Numbering,
    core: &Core,
    cuts: &[LinkCut],
    arrow: &MessageArrow,
) -> Option<HeldPeriod> {
    if arrow.at - arrow.sent < core.network.retransmit_timeout {
        return None;
    }
    let (from, to) = (numbering.local_node(arrow.from), numbering.local_node(arrow.to));
    let zone = |node: NodeId| core.meta[node.index()].zone;
    if core.network.profile(from.0, to.0, zone(from), zone(to)).transport != Transport::Stream {
        return None;
    }
    let latency = core.median_latency(from, to);
    // The message reaches the cut halfway along the link.
    let since = arrow.sent.saturating_add(latency / 2);
    if arrow.lost {
        return Some(HeldPeriod { start: since, end: None });
    }
    let in_the_way = |cut: &&LinkCut| {
        cut.start < arrow.at
            && cut.end > arrow.sent
            && cut.effect.applies_to(arrow.from as usize, arrow.to as usize)
    };
    let first_cut = cuts.iter().filter(in_the_way).map(|cut| cut.start).min()?;
    let healed = cuts.iter().filter(in_the_way).map(|cut| cut.end).filter(|end| *end <= arrow.at).max();
    let released = arrow.at.saturating_sub(latency).max(healed.unwrap_or(0));
    Some(HeldPeriod { start: since.max(first_cut), end: Some(released) })
}

/// Builds a node's lane with its downtime and pauses, clipped to `window`.
fn lane(experiment: &Experiment, node: u32, window: (u64, u64)) -> Lane {
    let clip = |spans: Vec<(u64, u64)>| {
        let clipped =
            spans.into_iter().map(|(from, to)| Period { from: from.max(window.0), to: to.min(window.1) });
        clipped.filter(|Period { from, to }| from < to).collect()
    };
    // A node is down from each crash until its next start.
    let mut down = Vec::new();
    let mut down_since = None;
    let mut first_start = None;
    for transition in experiment.recorder.lifecycle.iter().filter(|transition| transition.node == node) {
        first_start = first_start.or(Some(transition.time));
        if transition.is_crash() {
            down_since = Some(transition.time);
        } else if let Some(from) = down_since {
            down.push((from, transition.time));
            down_since = None;
        }
    }
    down.extend(down_since.map(|from| (from, u64::MAX)));
    // The recorder follows only the main instance's processes. Any other node is down while a fault says so.
    if !experiment.instance().nodes().contains(&node) {
        first_start = Some(0);
        down = fault_periods(experiment, node, |kind| matches!(kind, FaultKind::Crash { .. }));
    }
    let (down, paused) =
        (clip(down), clip(fault_periods(experiment, node, |kind| *kind == FaultKind::Pause)));
    Lane { node, name: experiment.node_name(node), started: first_start, down, paused, ..Lane::default() }
}

/// Returns the periods in which faults of some kinds stopped `node`.
fn fault_periods(experiment: &Experiment, node: u32, is_wanted: fn(&FaultKind) -> bool) -> Vec<(u64, u64)> {
    let spans = fault_spans(experiment).into_iter().filter(|span| is_wanted(&span.fault.kind));
    let on_node = spans.filter(|span| span.node_ends.iter().any(|(stopped, _)| stopped.0 == node));
    on_node.map(|span| (span.fault.at, span.end_on(NodeId(node)))).collect()
}
