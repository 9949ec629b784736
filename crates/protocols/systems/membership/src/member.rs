//! A group member: probing, suspicion, gossip and heartbeats.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Function, Operation, Outcome};
use netsplit_sim::math;
use netsplit_sim::node::{Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::scene::{DisplayOnly, Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, Text};

use super::accrual::Arrivals;
use super::health::Health;
use super::message::{Gossip, Piggyback, State, Update};
use super::news::BroadcastQueue;
use super::{Config, Detector, Order, PlantedBug, view};

const PHASE: Purpose = Purpose::named("membership.phase");
const TARGET: Purpose = Purpose::named("membership.target");
const HELPER: Purpose = Purpose::named("membership.helper");
const PUSH_PULL: Purpose = Purpose::named("membership.compare");

/// The percentage of the probe timeout after which an indirect prober sends a nack, as in memberlist.
const NACK_AFTER_PERCENT: u64 = 80;

/// One member's view of another.
#[derive(Clone, Debug, Default)]
pub struct Opinion {
    /// Whether the other member is considered alive, suspect or dead.
    pub state: State,
    /// The other member's latest known incarnation number.
    pub(crate) incarnation: u32,
    /// When this entry last changed (local elapsed time, ns).
    pub(crate) since: Nanos,
    /// The members that have reported the current suspicion.
    pub(crate) accusers: Vec<u32>,
}

impl Opinion {
    /// The number of members that have confirmed the suspicion, after the one that raised it.
    pub(super) fn confirmations(&self) -> u32 {
        (self.accusers.len() as u32).saturating_sub(1)
    }
}

/// The probe of the current period.
#[derive(Clone, Copy, Debug)]
pub(super) struct Probe {
    pub(super) target: u32,
    sequence: u64,
    pub(super) is_acked: bool,
    /// The number of indirect probes requested.
    pub(super) indirect_probes: u32,
    nacks: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A protocol period begins.
    Period,
    /// The direct ping with this sequence number has timed out.
    PingTimeout(u64),
    /// A nack is due for the indirect ping with this sequence number.
    Nack(u64),
    /// A suspicion may have timed out: (member, incarnation).
    SuspicionTimeout(u32, u32),
    /// A push/pull exchange of the full state is due.
    PushPull,
}

#[derive(Clone, Debug)]
pub struct Member {
    pub(super) config: Arc<Config>,
    pub(super) me: u32,
    pub(super) opinions: Vec<Opinion>,
    pub(super) broadcasts: BroadcastQueue,
    pub(super) health: Health,
    pub(super) probe: Option<Probe>,
    /// The members that were asked to help with the current probe.
    pub(super) helpers: DisplayOnly<Vec<u32>>,
    sequence: u64,
    /// Indirect pings in progress, by sequence number: the requester and its own sequence number.
    relayed_pings: Map<u64, (NodeId, u64)>,
    /// The remaining probe targets of this round, last one first.
    remaining_targets: Vec<u32>,
    rounds: u64,
    pub(super) arrivals: Vec<Arrivals>,
    /// The number of messages sent.
    pub(super) sent: u64,
    /// The start of the next period (local elapsed time, ns).
    pub(super) next_period_at: Nanos,
    /// The length of the current period.
    pub(super) period_length: Nanos,
    /// The time of the member's last event (local elapsed time, ns).
    pub(super) now: Nanos,
}

impl Member {
    pub(super) fn new(config: Arc<Config>, me: u32, members: u32) -> Self {
        Self {
            config,
            me,
            opinions: vec![Opinion::default(); members as usize],
            broadcasts: BroadcastQueue::default(),
            health: Health::default(),
            probe: None,
            helpers: DisplayOnly::default(),
            sequence: 0,
            relayed_pings: Map::new(),
            remaining_targets: Vec::new(),
            rounds: 0,
            arrivals: Vec::new(),
            sent: 0,
            next_period_at: 0,
            period_length: 0,
            now: 0,
        }
    }

    /// Returns this member's view of every member, including itself.
    pub fn opinions(&self) -> &[Opinion] {
        &self.opinions
    }

    /// Returns the number of messages sent in this incarnation.
    pub fn sent(&self) -> u64 {
        self.sent
    }

    fn send_to(&mut self, to: u32, message: Gossip, ctx: &mut Ctx<'_, Self>) {
        self.sent += 1;
        ctx.send(NodeId(to), message);
    }

    /// Schedules the next period to begin after `delay`.
    fn schedule_period(&mut self, delay: Nanos, ctx: &mut Ctx<'_, Self>) {
        (self.next_period_at, self.period_length) = (ctx.elapsed() + delay, delay);
        ctx.set_timer(delay, Timer::Period);
    }

    /// The scale factor for the group size: log10(n + 1), but at least 1 (memberlist).
    fn scale(&self) -> f64 {
        (math::ln(self.opinions.len() as f64 + 1.0) / std::f64::consts::LN_10).max(1.0)
    }

    /// Picks the updates to piggyback on a message to `to`. With Lifeguard, a suspicion of the recipient goes
    /// first.
    fn piggyback(&mut self, to: u32) -> Piggyback {
        let retransmit_limit = (f64::from(self.config.retransmit_mult) * self.scale()) as u32;
        let opinion = &self.opinions[to as usize];
        let notifies_suspect = self.config.lifeguard && opinion.state != State::Alive;
        let first =
            Update { member: to, state: opinion.state, incarnation: opinion.incarnation, from: self.me };
        self.broadcasts.piggyback(notifies_suspect.then_some(first), retransmit_limit)
    }

    /// Returns the suspicion timeout, which shrinks as more members confirm the suspicion (Lifeguard, section
    /// 3.2).
    pub(super) fn suspicion_timeout(&self, confirmations: u32) -> Nanos {
        let min_timeout =
            (f64::from(self.config.suspicion_mult) * self.scale() * self.config.period as f64) as Nanos;
        let expected_confirmations = self.config.suspicion_mult.saturating_sub(2);
        // As in memberlist, a group too small to supply the confirmations uses the minimum timeout.
        if !self.config.lifeguard
            || expected_confirmations == 0
            || self.opinions.len() < expected_confirmations as usize + 2
        {
            return min_timeout;
        }
        let max_timeout = min_timeout * u64::from(self.config.suspicion_max);
        let ln = |count: u32| math::ln(f64::from(count) + 1.0);
        let share = ln(confirmations.min(expected_confirmations)) / ln(expected_confirmations);
        max_timeout - (share * (max_timeout - min_timeout) as f64) as Nanos
    }

    /// An upper bound on the time until all members know of a crash, with round-robin probes and no message
    /// loss.
    pub(super) fn max_detection_time(&self) -> Nanos {
        let (config, members) = (&self.config, self.opinions.len() as u64);
        match config.detector {
            Detector::Swim => {
                let suspicion_timeout = if config.suspicion { self.suspicion_timeout(0) } else { 0 };
                let max_health_factor = if config.lifeguard { 8 } else { 1 };
                // Two rounds to detect the failure, and one more for the update to spread.
                config.period * max_health_factor * (3 * members + 2) + 2 * suspicion_timeout
            }
            Detector::Heartbeats => config.patience + 3 * config.period,
            Detector::PhiAccrual => 10 * (config.pause + config.period + 10 * config.deviation),
        }
    }

    /// Applies a membership update, or refutes it if it wrongly accuses this member.
    fn apply_update(&mut self, update: Update, ctx: &mut Ctx<'_, Self>) {
        let Some(opinion) = self.opinions.get_mut(update.member as usize) else { return };
        let ignores_incarnation =
            self.config.broken == PlantedBug::IgnoresIncarnation && update.state != opinion.state;
        if update.member == self.me {
            if update.state != State::Alive && update.incarnation >= opinion.incarnation {
                opinion.incarnation = update.incarnation + 1;
                let incarnation = opinion.incarnation;
                self.health.raise(1);
                self.broadcasts.add(Update { state: State::Alive, incarnation, from: self.me, ..update });
                ctx.notable(|| Text::new("membership-objects").with("incarnation", incarnation));
            }
            return;
        }
        if opinion.state == State::Suspect
            && update.state == State::Suspect
            && !opinion.accusers.contains(&update.from)
        {
            opinion.accusers.push(update.from);
            if self.config.lifeguard {
                self.broadcasts.add(update);
                let (since, confirmations) = (opinion.since, opinion.confirmations());
                let remaining = (since + self.suspicion_timeout(confirmations)).saturating_sub(ctx.elapsed());
                ctx.set_timer(remaining, Timer::SuspicionTimeout(update.member, update.incarnation));
            }
        }
        let opinion = &mut self.opinions[update.member as usize];
        if update.overrides(opinion.state, opinion.incarnation) || ignores_incarnation {
            let accusers = if update.state == State::Suspect { vec![update.from] } else { Vec::new() };
            let old_state = opinion.state;
            *opinion = Opinion {
                state: update.state,
                incarnation: update.incarnation,
                since: ctx.elapsed(),
                accusers,
            };
            self.broadcasts.add(update);
            if update.state == State::Suspect {
                ctx.set_timer(
                    self.suspicion_timeout(0),
                    Timer::SuspicionTimeout(update.member, update.incarnation),
                );
            }
            if old_state != update.state {
                self.log_state_change(update, ctx);
            }
        }
    }

    fn log_state_change(&self, update: Update, ctx: &mut Ctx<'_, Self>) {
        let id = match update.state {
            State::Alive => "membership-alive",
            State::Suspect => "membership-suspects",
            State::Dead => "membership-dead",
        };
        let text = || Text::new(id).with("member", NodeId(update.member)).with("from", NodeId(update.from));
        if update.state == State::Dead && update.from == self.me { ctx.notable(text) } else { ctx.note(text) }
    }

    /// Applies a state change that this member detected itself.
    fn mark(&mut self, member: u32, state: State, ctx: &mut Ctx<'_, Self>) {
        let incarnation = self.opinions[member as usize].incarnation;
        self.apply_update(Update { member, state, incarnation, from: self.me }, ctx);
    }

    /// Picks the next probe target.
    fn next_target(&mut self, ctx: &Ctx<'_, Self>) -> Option<u32> {
        let (me, opinions) = (self.me, &self.opinions);
        let is_candidate = |member: &u32| *member != me && opinions[*member as usize].state != State::Dead;
        if self.config.order == Order::Random {
            let candidates: Vec<u32> = (0..opinions.len() as u32).filter(is_candidate).collect();
            let random_index = |count| draw::below(ctx.draw(TARGET, self.sequence), count) as usize;
            return (!candidates.is_empty()).then(|| candidates[random_index(candidates.len() as u32)]);
        }
        // Finish the current round. If it has no candidate left, shuffle a new round and try that.
        for _ in 0..2 {
            while let Some(member) = self.remaining_targets.pop() {
                if is_candidate(&member) {
                    return Some(member);
                }
            }
            self.rounds += 1;
            self.remaining_targets = (0..opinions.len() as u32).filter(is_candidate).collect();
            for index in (1..self.remaining_targets.len()).rev() {
                let random = ctx.draw(TARGET, draw::join(self.rounds, index as u64));
                self.remaining_targets.swap(index, draw::below(random, index as u32 + 1) as usize);
            }
        }
        None
    }

    /// Runs one SWIM period: evaluates the last probe and starts the next.
    fn run_probe_period(&mut self, ctx: &mut Ctx<'_, Self>) {
        if let Some(probe) = self.probe.take() {
            if probe.is_acked {
                self.health.lower();
            } else {
                ctx.complete(probe.sequence, Outcome::Unknown(Cause::Timeout), 1);
                // Missing nacks suggest that this member is the slow one.
                self.health.raise(if probe.indirect_probes == 0 {
                    1
                } else {
                    probe.indirect_probes - probe.nacks
                });
                let state = if self.config.suspicion { State::Suspect } else { State::Dead };
                self.mark(probe.target, state, ctx);
            }
        }
        self.helpers.clear();
        self.sequence += 1;
        let sequence = self.sequence;
        if let Some(target) = self.next_target(ctx) {
            self.probe = Some(Probe { target, sequence, is_acked: false, indirect_probes: 0, nacks: 0 });
            let ping =
                Operation { number: sequence, function: Function::Call, key: 0, value: 0, expected: 0 };
            ctx.invoke(ping, ctx.elapsed());
            let updates = self.piggyback(target);
            self.send_to(target, Gossip::Ping(sequence, updates), ctx);
            ctx.set_timer(self.config.timeout * self.factor(), Timer::PingTimeout(sequence));
        }
    }

    /// The multiplier for the probe period and timeout, which only Lifeguard raises above 1.
    pub(super) fn factor(&self) -> u64 {
        if self.config.lifeguard { self.health.factor() } else { 1 }
    }

    /// Requests indirect probes after a direct ping times out, in case only the direct link is faulty.
    fn request_indirect_probes(&mut self, sequence: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(probe) = self.probe.filter(|probe| probe.sequence == sequence && !probe.is_acked) else {
            return;
        };
        let (me, opinions) = (self.me, &self.opinions);
        let mut candidates: Vec<u32> = (0..opinions.len() as u32)
            .filter(|index| {
                ![me, probe.target].contains(index) && opinions[*index as usize].state == State::Alive
            })
            .collect();
        for attempt in 0..self.config.helpers {
            if candidates.is_empty() {
                break;
            }
            let random = ctx.draw(HELPER, draw::join(sequence, u64::from(attempt)));
            let helper = candidates.swap_remove(draw::below(random, candidates.len() as u32) as usize);
            self.helpers.push(helper);
            let updates = self.piggyback(helper);
            self.send_to(helper, Gossip::PingReq(sequence, probe.target, updates), ctx);
            if let Some(probe) = &mut self.probe {
                probe.indirect_probes += 1;
            }
        }
    }

    /// Handles an ack for this member's own probe, or relays the ack for an indirect one.
    fn handle_ack(&mut self, sequence: u64, ctx: &mut Ctx<'_, Self>) {
        if let Some((requester, requester_sequence)) = self.relayed_pings.remove(&sequence) {
            let updates = self.piggyback(requester.0);
            self.send_to(requester.0, Gossip::Ack(requester_sequence, updates), ctx);
        } else if let Some(probe) = self.probe.as_mut().filter(|probe| probe.sequence == sequence)
            && !probe.is_acked
        {
            probe.is_acked = true;
            let attempts = if probe.indirect_probes > 0 { 2 } else { 1 };
            ctx.complete(sequence, Outcome::Ok(None), attempts);
        }
    }

    /// Sends a heartbeat to every member, and declares dead those that have been silent for too long.
    fn run_heartbeat_period(&mut self, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        for other in (0..self.opinions.len() as u32).filter(|other| *other != self.me).collect::<Vec<_>>() {
            self.send_to(other, Gossip::Heartbeat, ctx);
            let arrivals = &self.arrivals[other as usize];
            if self.opinions[other as usize].state == State::Alive && self.is_silent(arrivals, now) {
                self.mark(other, State::Dead, ctx);
            }
        }
    }

    pub(super) fn is_silent(&self, arrivals: &Arrivals, now: Nanos) -> bool {
        match self.config.detector {
            Detector::PhiAccrual => {
                arrivals.phi(now, self.config.deviation, self.config.pause) > self.config.threshold
            }
            _ => arrivals.silence(now) > self.config.patience,
        }
    }

    /// Returns a member's current phi, or `None` if another detector is in use.
    pub(super) fn phi(&self, member: u32, now: Nanos) -> Option<f64> {
        let arrivals =
            self.arrivals.get(member as usize).filter(|_| self.config.detector == Detector::PhiAccrual)?;
        Some(arrivals.phi(now, self.config.deviation, self.config.pause))
    }

    fn full_state(&self) -> Piggyback {
        let update = |(member, opinion): (u32, &Opinion)| Update {
            member,
            state: opinion.state,
            incarnation: opinion.incarnation,
            from: self.me,
        };
        (0..).zip(&self.opinions).map(update).collect()
    }

    /// Starts a push/pull exchange with one live member and with one that is marked as dead.
    fn start_push_pull(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.sequence += 1;
        for dead in [false, true] {
            let others = (0..self.opinions.len() as u32).filter(|other| {
                *other != self.me && (self.opinions[*other as usize].state == State::Dead) == dead
            });
            let others: Vec<u32> = others.collect();
            if !others.is_empty() {
                let random = ctx.draw(PUSH_PULL, 2 * self.sequence + u64::from(dead));
                let full_state = self.full_state();
                let peer = others[draw::below(random, others.len() as u32) as usize];
                self.send_to(peer, Gossip::Members(full_state, true), ctx);
            }
        }
    }
}

impl Node for Member {
    type Message = Gossip;
    type Timer = Timer;
    type Disk = ();
    type Watch = super::watch::Watch;

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        let period = self.config.period;
        let expecting = Arrivals::expecting(ctx.elapsed(), period);
        if self.config.detector != Detector::Swim {
            self.arrivals = vec![expecting; self.opinions.len()];
        } else if self.config.compare_every > 0 {
            // A restarted member rejoins with an immediate push/pull.
            let first = ctx.draw(PHASE, 1) % self.config.compare_every + 1;
            ctx.set_timer(if ctx.incarnation() > 0 { 1 } else { first }, Timer::PushPull);
        }
        let phase = if self.config.together { period } else { ctx.draw(PHASE, 0) % period + 1 };
        self.schedule_period(phase, ctx);
    }

    fn receive(&mut self, from: NodeId, message: Gossip, ctx: &mut Ctx<'_, Self>) {
        self.now = ctx.elapsed();
        match &message {
            Gossip::Ping(_, updates) | Gossip::Ack(_, updates) | Gossip::PingReq(_, _, updates) => {
                updates.iter().for_each(|update| self.apply_update(*update, ctx));
            }
            _ => {}
        }
        match message {
            Gossip::Ping(sequence, _) => {
                let updates = self.piggyback(from.0);
                self.send_to(from.0, Gossip::Ack(sequence, updates), ctx);
            }
            Gossip::Ack(sequence, _) => self.handle_ack(sequence, ctx),
            Gossip::PingReq(requester_sequence, target, _) => {
                self.sequence += 1;
                let sequence = self.sequence;
                self.relayed_pings.insert(sequence, (from, requester_sequence));
                let updates = self.piggyback(target);
                self.send_to(target, Gossip::Ping(sequence, updates), ctx);
                ctx.set_timer(self.config.timeout * NACK_AFTER_PERCENT / 100, Timer::Nack(sequence));
            }
            Gossip::Nack(sequence) => {
                if let Some(probe) = self.probe.as_mut().filter(|probe| probe.sequence == sequence) {
                    probe.nacks += 1;
                }
            }
            Gossip::Heartbeat => {
                let was_alive = self.opinions[from.index()].state == State::Alive;
                self.arrivals[from.index()].beat(ctx.elapsed(), was_alive);
                if !was_alive {
                    let incarnation = self.opinions[from.index()].incarnation + 1;
                    self.apply_update(
                        Update { member: from.0, state: State::Alive, incarnation, from: from.0 },
                        ctx,
                    );
                }
            }
            Gossip::Members(full_state, wants_reply) => {
                for update in full_state.iter() {
                    // As in memberlist, downgrade a reported death to a suspicion, so that the member can
                    // refute it.
                    let state =
                        update.state.min(if self.config.suspicion { State::Suspect } else { State::Dead });
                    let opinion = &self.opinions[update.member as usize];
                    if opinion.state != State::Dead || state == State::Alive || update.member == self.me {
                        self.apply_update(Update { state, ..*update }, ctx);
                    }
                }
                if wants_reply {
                    let full_state = self.full_state();
                    self.send_to(from.0, Gossip::Members(full_state, false), ctx);
                }
            }
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.now = ctx.elapsed();
        match timer {
            Timer::Period => {
                match self.config.detector {
                    Detector::Swim => self.run_probe_period(ctx),
                    Detector::Heartbeats | Detector::PhiAccrual => self.run_heartbeat_period(ctx),
                }
                self.schedule_period(self.config.period * self.factor(), ctx);
            }
            Timer::PingTimeout(sequence) => self.request_indirect_probes(sequence, ctx),
            Timer::Nack(sequence) => {
                if let Some((requester, requester_sequence)) = self.relayed_pings.get(&sequence).copied()
                    && self.config.lifeguard
                {
                    self.send_to(requester.0, Gossip::Nack(requester_sequence), ctx);
                }
            }
            Timer::SuspicionTimeout(member, incarnation) => {
                let opinion = &self.opinions[member as usize];
                let has_expired =
                    opinion.since + self.suspicion_timeout(opinion.confirmations()) <= ctx.elapsed();
                if opinion.state == State::Suspect && opinion.incarnation == incarnation && has_expired {
                    self.mark(member, State::Dead, ctx);
                }
            }
            Timer::PushPull => {
                self.start_push_pull(ctx);
                ctx.set_timer(self.config.compare_every, Timer::PushPull);
            }
        }
    }

    fn demand(&self, _: NodeId, _: &Gossip) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let words =
            self.opinions.iter().flat_map(|opinion| [opinion.state as u64, u64::from(opinion.incarnation)]);
        digest::of(&[Digest::new().all(words).end(), self.sequence, self.sent])
    }

    fn heap_bytes(&self) -> usize {
        let opinions = self.opinions.len() * (size_of::<Opinion>() + 4);
        opinions
            + self.arrivals.len() * (size_of::<Arrivals>() + 800)
            + self.remaining_targets.len() * 4
            + 256
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::member(self, self.me, status, detail)
    }

    fn overview(nodes: &[Self], up: &[bool]) -> ClusterView {
        view::overview(nodes, up)
    }

    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        super::scene::build(nodes, context)
    }
}
