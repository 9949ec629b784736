//! Builds a space-time diagram by replaying part of a run.

use netsplit_sim::NodeId;
use netsplit_sim::core::{Core, Effect, InFlight};
use netsplit_sim::fault::FaultKind;
use netsplit_sim::network::Transport;
use netsplit_sim::trace::{Kind, Record};

use crate::catalog::ids::StringId;
use crate::present::spacetime::intervals::IntervalTracker;
use crate::present::spacetime::{EventDot, Lane, MessageArrow, SpaceTime};
use crate::run::experiment::Experiment;
use crate::run::time_travel::replay::Replay;

/// Readings of each node's own clock over the part.
const READINGS: u64 = 8;

/// A part of the run, with at most so many events.
#[must_use]
pub fn space_time(x: &Experiment, from: u64, to: u64, most: usize) -> SpaceTime {
    let mut making = SpaceTimeBuilder::new(x, from, to, most);
    making.advance(x, u64::MAX);
    making.finish(x)
}

/// A diagram that is being made, bit by bit: thousands of events take longer than a picture may.
pub struct SpaceTimeBuilder {
    from: u64,
    to: u64,
    most: usize,
    replay: Replay,
    records: Vec<Record>,
    /// Once the part has begun: the event before it.
    first: Option<u64>,
    /// Of each node: readings of its clock so far.
    clocks: Vec<Vec<(u64, u64)>>,
    /// What they have for a time.
    watching: IntervalTracker,
    tick: u64,
}

impl SpaceTimeBuilder {
    /// Nothing of it is made yet.
    #[must_use]
    pub fn new(x: &Experiment, from: u64, to: u64, most: usize) -> Self {
        let to = to.min(x.frontier()).max(from);
        let clocks = vec![Vec::new(); x.node_names.len()];
        let replay = Replay::before_time(x, from.max(1));
        let watching = IntervalTracker::new(x.node_names.len());
        Self { from, to, most, replay, records: Vec::new(), first: None, clocks, watching, tick: 0 }
    }

    /// Simulates so many events more, of the same run; true once there is nothing left to do.
    pub fn advance(&mut self, x: &Experiment, budget: u64) -> bool {
        let replay = &mut self.replay;
        let last = replay.simulation.events().saturating_add(budget);
        let first = match self.first {
            Some(first) => first,
            None if self.from > 0 && !replay.run(x, self.from - 1, budget) => return false,
            None => {
                self.watching.observe_all(&*replay.simulation, true);
                *self.first.insert(replay.simulation.events())
            }
        };
        let limit = first.saturating_add(self.most as u64);
        while self.tick <= READINGS && self.replay.simulation.events() < limit {
            let part = u128::from(self.to - self.from) * u128::from(self.tick) / u128::from(READINGS);
            if !self.watch(x, limit.min(last), self.from + part as u64) {
                return self.replay.simulation.events() >= limit;
            }
            let core = self.replay.simulation.core();
            for (clock, node) in self.clocks.iter_mut().zip(0..) {
                clock.push((core.now, core.clock(NodeId(node))));
            }
            self.tick += 1;
        }
        true
    }

    /// Goes on to an instant, but not beyond this event; true once the instant is reached. Whoever acts is looked at, so events
    /// come one by one then.
    fn watch(&mut self, x: &Experiment, event: u64, until: u64) -> bool {
        let (replay, records) = (&mut self.replay, &mut self.records);
        if self.watching.is_disabled() {
            return replay.run_traced(x, event, until, records, None);
        }
        while replay.simulation.events() < event {
            let (next, seen) = (self.watching.next_expiry(), records.len());
            let there = replay.run_traced(x, replay.simulation.events() + 1, until.min(next), records, None);
            for record in &records[seen..] {
                match record.node {
                    u32::MAX => self.watching.observe_all(&*replay.simulation, false),
                    node => self.watching.observe(&*replay.simulation, node as usize, false),
                }
            }
            if there && next <= until {
                self.watching.observe_expired(&*replay.simulation);
            } else if there {
                return true;
            }
        }
        false
    }

    /// The diagram of what there is.
    #[must_use]
    pub fn finish(self, x: &Experiment) -> SpaceTime {
        let (from, world, first) = (self.from, self.replay.simulation, self.first.unwrap_or_default());
        let cut = world.events() >= first.saturating_add(self.most as u64);
        let to = if cut { world.now() } else { self.to };
        let dot = |record: &Record| EventDot {
            event: record.event,
            time: record.time,
            node: record.node,
            kind: record.kind.id(),
            cause: record.cause(),
        };
        let seen = self.records.iter().filter(|record| record.event > first || record.kind == Kind::Lost);
        let events = seen.clone().filter(|record| record.kind != Kind::Lost).map(dot).collect();
        let messages = seen.filter(|record| {
            matches!(record.kind, Kind::Arrive | Kind::Lost)
                && record.peer != record.node
                && record.peer != u32::MAX
        });
        let mut arrows: Vec<MessageArrow> = messages
            .map(|record| MessageArrow {
                from: record.peer,
                to: record.node,
                sent: record.sent,
                at: record.time,
                kind: record.label,
                cause: record.cause(),
                event: if record.kind == Kind::Arrive { record.event } else { 0 },
                lost: record.kind == Kind::Lost,
                held: None,
            })
            .collect();
        let (core, cuts) = (world.core(), cuts(x));
        arrows.iter_mut().for_each(|arrow| arrow.held = held(core, &cuts, arrow));
        let flying: Vec<InFlight> = core.in_flight().filter(|message| message.from != message.to).collect();
        // A stream hands over in order: what is due waits where the one before it is held up, and goes on with that.
        let ahead = |message: &InFlight| {
            let way = (message.from, message.to);
            let others = flying.iter().filter(|other| other.held && (other.from, other.to) == way);
            others.filter(|_| !message.held && message.at <= core.now).max_by_key(|other| other.at)
        };
        arrows.extend(flying.iter().map(|message| {
            let first = ahead(message).unwrap_or(message);
            let since = message.sent.saturating_add(core.usual(message.from, message.to) / 2);
            // Until when, only the end of what is in the way will tell.
            let stays = first.held && (first.left <= core.now || blocked(core, message.from, message.to));
            MessageArrow {
                from: message.from.0,
                to: message.to.0,
                sent: message.sent,
                at: if stays { to.max(message.sent) } else { first.at },
                kind: message.kind,
                held: first.held.then(|| (since, (!stays).then_some(first.left))),
                ..MessageArrow::default()
            }
        }));
        let mut lasting = self.watching.finish(from, to).into_iter();
        let lanes = self.clocks.into_iter().zip(0..).map(|(clock, node)| {
            let (spans, readings) = lasting.next().unwrap_or_default();
            Lane { clock, spans, readings, ..lane(x, node, (from, to)) }
        });
        let lanes = lanes.filter(|lane| lane.born.is_some()).collect();
        SpaceTime { from, to, lanes, events, arrows, cut }
    }
}

/// What cuts links in the whole run, from when until when (ns).
fn cuts(x: &Experiment) -> Vec<(u64, u64, Effect)> {
    let cut = |fault: netsplit_sim::fault::Fault| {
        let end = fault.duration.map_or(u64::MAX, |lasts| fault.at.saturating_add(lasts));
        x.simulation.core().cut(&fault).map(|cut| (fault.at, end, cut))
    };
    x.engine_faults().filter_map(cut).collect()
}

/// Whether nothing gets through from one node to another now.
fn blocked(core: &Core, from: NodeId, to: NodeId) -> bool {
    core.is_cut(from, to) || !core.nodes[to.index()].up
}

/// From when until when a stream held a message that has arrived or was lost. A cut costs it one retransmission at least;
/// and whatever a stream lost after so long was held until the connection broke.
fn held(core: &Core, cuts: &[(u64, u64, Effect)], arrow: &MessageArrow) -> Option<(u64, Option<u64>)> {
    if arrow.at - arrow.sent < core.network.retransmit {
        return None;
    }
    let (from, to) = (NodeId(arrow.from), NodeId(arrow.to));
    let zone = |node: NodeId| core.meta[node.index()].zone;
    if core.network.profile(from.0, to.0, zone(from), zone(to)).transport != Transport::Stream {
        return None;
    }
    let usual = core.usual(from, to);
    let since = arrow.sent.saturating_add(usual / 2);
    if arrow.lost {
        return Some((since, None));
    }
    let concerns = |(begins, ends, cut): &&(u64, u64, Effect)| {
        *begins < arrow.at && *ends > arrow.sent && cut.concerns(from.index(), to.index())
    };
    let first = cuts.iter().filter(concerns).map(|(begins, ..)| *begins).min()?;
    let healed =
        cuts.iter().filter(concerns).map(|(_, ends, _)| *ends).filter(|ends| *ends <= arrow.at).max();
    Some((since.max(first), Some(arrow.at.saturating_sub(usual).max(healed.unwrap_or(0)))))
}

fn lane(x: &Experiment, node: u32, part: (u64, u64)) -> Lane {
    let within = |spans: Vec<(u64, u64)>| {
        let cut = spans.into_iter().map(|(from, to)| (from.max(part.0), to.min(part.1)));
        cut.filter(|(from, to)| from < to).collect()
    };
    // Down is what lies between its lives.
    let (mut down, mut since, mut born) = (Vec::new(), None, None);
    for turn in x.recorder.lifecycle.iter().filter(|turn| turn.node == node) {
        born = born.or(Some(turn.time));
        match (turn.crash_lost_writes, since) {
            (Some(_), _) => since = Some(turn.time),
            (None, Some(from)) => {
                down.push((from, turn.time));
                since = None;
            }
            (None, None) => {}
        }
    }
    down.extend(since.map(|from| (from, u64::MAX)));
    let (down, paused) = (within(down), within(paused(x, node)));
    Lane { node, name: x.node_name(node), born, down, paused, ..Lane::default() }
}

/// When a node was paused: by the time line's faults, until a restart at the latest.
fn paused(x: &Experiment, node: u32) -> Vec<(u64, u64)> {
    let core = x.simulation.core();
    let mut spans: Vec<(u64, u64)> = Vec::new();
    for fault in x.engine_faults() {
        let concerns = || core.selected(&fault.from).iter().any(|at| at.0 == node);
        match fault.kind {
            FaultKind::Pause if concerns() => {
                spans.push((
                    fault.at,
                    fault.duration.map_or(u64::MAX, |lasts| fault.at.saturating_add(lasts)),
                ));
            }
            FaultKind::Restart if concerns() => {
                spans.iter_mut().for_each(|span| span.1 = span.1.min(fault.at.max(span.0)));
            }
            _ => {}
        }
    }
    spans
}
