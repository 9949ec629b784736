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
use super::message::{Gossip, Riders, State, Update};
use super::news::News;
use super::{Config, Detector, Mistake, Order, view};

const PHASE: Purpose = Purpose::named("membership.phase");
const TARGET: Purpose = Purpose::named("membership.target");
const HELPER: Purpose = Purpose::named("membership.helper");
const COMPARE: Purpose = Purpose::named("membership.compare");

/// The percentage of the probe timeout after which an indirect prober sends a nack, as in memberlist.
const NACK_AFTER: u64 = 80;

/// One member's view of another.
#[derive(Clone, Debug, Default)]
pub struct Opinion {
    /// Whether the other member is considered alive, suspect or dead.
    pub state: State,
    /// The other member's latest known incarnation number.
    pub incarnation: u32,
    /// When this entry last changed (local elapsed time, ns).
    pub since: Nanos,
    /// The members that have reported the current suspicion.
    pub accusers: Vec<u32>,
}

/// The probe of the current period.
#[derive(Clone, Copy, Debug)]
pub(super) struct Probe {
    pub(super) target: u32,
    number: u64,
    pub(super) answered: bool,
    /// The number of indirect probes requested. The next field counts the nacks received.
    pub(super) asked: u32,
    heard: u32,
}

/// A member's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A protocol period begins.
    Period,
    /// The direct ping with this sequence number has timed out.
    Late(u64),
    /// A nack is due for the indirect ping with this sequence number.
    Helped(u64),
    /// A suspicion may have timed out: (member, incarnation).
    Judge(u32, u32),
    /// A push/pull exchange of the full state is due.
    Compare,
}

/// A member of the group.
#[derive(Clone, Debug)]
pub struct Member {
    pub(super) config: Arc<Config>,
    pub(super) me: u32,
    pub(super) opinions: Vec<Opinion>,
    pub(super) news: News,
    pub(super) health: Health,
    pub(super) probe: Option<Probe>,
    /// The members that were asked to help with the current probe.
    pub(super) helpers: DisplayOnly<Vec<u32>>,
    number: u64,
    /// Indirect pings in progress, by sequence number: the requester and its own sequence number.
    helping: Map<u64, (NodeId, u64)>,
    /// The remaining probe targets of this round, last one first.
    round: Vec<u32>,
    rounds: u64,
    arrivals: Vec<Arrivals>,
    /// The number of messages sent.
    pub(super) sent: u64,
    /// The start of the next period (local elapsed time) and the length of the current one, in ns.
    pub(super) next: (Nanos, Nanos),
    /// The time of the member's last event (local elapsed time, ns).
    pub(super) now: Nanos,
}

impl Member {
    pub(super) fn new(config: Arc<Config>, me: u32, members: u32) -> Self {
        Self {
            config,
            me,
            opinions: vec![Opinion::default(); members as usize],
            news: News::default(),
            health: Health::default(),
            probe: None,
            helpers: DisplayOnly::default(),
            number: 0,
            helping: Map::new(),
            round: Vec::new(),
            rounds: 0,
            arrivals: Vec::new(),
            sent: 0,
            next: (0, 0),
            now: 0,
        }
    }

    /// Returns this member's view of every member, including itself.
    #[must_use]
    pub fn opinions(&self) -> &[Opinion] {
        &self.opinions
    }

    /// Returns the number of messages sent in this incarnation.
    #[must_use]
    pub fn sent(&self) -> u64 {
        self.sent
    }

    fn say(&mut self, to: u32, message: Gossip, ctx: &mut Ctx<'_, Self>) {
        self.sent += 1;
        ctx.send(NodeId(to), message);
    }

    /// Schedules the next period to begin after `span`.
    fn wait(&mut self, span: Nanos, ctx: &mut Ctx<'_, Self>) {
        self.next = (ctx.elapsed() + span, span);
        ctx.set_timer(span, Timer::Period);
    }

    /// The scale factor for the group size: log10(n + 1), but at least 1 (memberlist).
    fn scale(&self) -> f64 {
        (math::ln(self.opinions.len() as f64 + 1.0) / std::f64::consts::LN_10).max(1.0)
    }

    /// Picks the updates to piggyback on a message to `to`. With Lifeguard, a suspicion of the recipient goes
    /// first.
    fn riders(&mut self, to: u32) -> Riders {
        let times = (f64::from(self.config.retransmit_mult) * self.scale()) as u32;
        let known = &self.opinions[to as usize];
        let tells = self.config.lifeguard && known.state != State::Alive;
        let first = Update { member: to, state: known.state, incarnation: known.incarnation, from: self.me };
        self.news.riders(tells.then_some(first), times)
    }

    /// Returns the suspicion timeout, which shrinks as more members confirm the suspicion (Lifeguard, section
    /// 3.2).
    fn suspicion(&self, confirmations: u32) -> Nanos {
        let least =
            (f64::from(self.config.suspicion_mult) * self.scale() * self.config.period as f64) as Nanos;
        let wanted = self.config.suspicion_mult.saturating_sub(2);
        // As in memberlist, a group too small to supply the confirmations uses the minimum timeout.
        if !self.config.lifeguard || wanted == 0 || self.opinions.len() < wanted as usize + 2 {
            return least;
        }
        let most = least * u64::from(self.config.suspicion_max);
        let ln = |count: u32| math::ln(f64::from(count) + 1.0);
        let share = ln(confirmations.min(wanted)) / ln(wanted);
        most - (share * (most - least) as f64) as Nanos
    }

    /// An upper bound on the time until all members know of a crash, with round-robin probes and no message
    /// loss.
    pub(super) fn settles(&self) -> Nanos {
        let (config, members) = (&self.config, self.opinions.len() as u64);
        match config.detector {
            Detector::Swim => {
                let waits = if config.suspicion { self.suspicion(0) } else { 0 };
                let slowest = if config.lifeguard { 8 } else { 1 };
                // Two rounds to detect the failure, and one more for the update to spread.
                config.period * slowest * (3 * members + 2) + 2 * waits
            }
            Detector::Heartbeats => config.patience + 3 * config.period,
            Detector::Phi => 10 * (config.pause + config.period + 10 * config.deviation),
        }
    }

    /// Applies a membership update, or refutes it if it wrongly accuses this member.
    fn hear(&mut self, update: Update, ctx: &mut Ctx<'_, Self>) {
        let Some(known) = self.opinions.get_mut(update.member as usize) else { return };
        let believes = self.config.broken == Mistake::AnyIncarnation && update.state != known.state;
        if update.member == self.me {
            if update.state != State::Alive && update.incarnation >= known.incarnation {
                known.incarnation = update.incarnation + 1;
                let incarnation = known.incarnation;
                self.health.worse(1);
                self.news.add(Update { state: State::Alive, incarnation, from: self.me, ..update });
                ctx.notable(|| Text::new("membership-objects").with("incarnation", incarnation));
            }
            return;
        }
        if known.state == State::Suspect
            && update.state == State::Suspect
            && !known.accusers.contains(&update.from)
        {
            known.accusers.push(update.from);
            if self.config.lifeguard {
                self.news.add(update);
                let (since, confirmations) = (known.since, known.accusers.len() as u32 - 1);
                let left = (since + self.suspicion(confirmations)).saturating_sub(ctx.elapsed());
                ctx.set_timer(left, Timer::Judge(update.member, update.incarnation));
            }
        }
        let known = &mut self.opinions[update.member as usize];
        if update.overrides(known.state, known.incarnation) || believes {
            let accusers = if update.state == State::Suspect { vec![update.from] } else { Vec::new() };
            let was = known.state;
            *known = Opinion {
                state: update.state,
                incarnation: update.incarnation,
                since: ctx.elapsed(),
                accusers,
            };
            self.news.add(update);
            if update.state == State::Suspect {
                ctx.set_timer(self.suspicion(0), Timer::Judge(update.member, update.incarnation));
            }
            if was != update.state {
                self.tell(update, ctx);
            }
        }
    }

    fn tell(&self, update: Update, ctx: &mut Ctx<'_, Self>) {
        let id = match update.state {
            State::Alive => "membership-alive",
            State::Suspect => "membership-suspects",
            State::Dead => "membership-dead",
        };
        let text = || Text::new(id).with("member", NodeId(update.member)).with("from", NodeId(update.from));
        if update.state == State::Dead && update.from == self.me { ctx.notable(text) } else { ctx.note(text) }
    }

    /// Applies a state change that this member detected itself.
    fn find(&mut self, member: u32, state: State, ctx: &mut Ctx<'_, Self>) {
        let incarnation = self.opinions[member as usize].incarnation;
        self.hear(Update { member, state, incarnation, from: self.me }, ctx);
    }

    /// Picks the next probe target.
    fn next(&mut self, ctx: &Ctx<'_, Self>) -> Option<u32> {
        let (me, opinions) = (self.me, &self.opinions);
        let pinged = |member: &u32| *member != me && opinions[*member as usize].state != State::Dead;
        if self.config.order == Order::Random {
            let all: Vec<u32> = (0..opinions.len() as u32).filter(pinged).collect();
            let place = |count| draw::below(ctx.draw(TARGET, self.number), count) as usize;
            return (!all.is_empty()).then(|| all[place(all.len() as u32)]);
        }
        for _ in 0..2 {
            while let Some(member) = self.round.pop() {
                if pinged(&member) {
                    return Some(member);
                }
            }
            self.rounds += 1;
            self.round = (0..opinions.len() as u32).filter(pinged).collect();
            for at in (1..self.round.len()).rev() {
                let word = ctx.draw(TARGET, draw::join(self.rounds, at as u64));
                self.round.swap(at, draw::below(word, at as u32 + 1) as usize);
            }
        }
        None
    }

    /// Runs one SWIM period: evaluates the last probe and starts the next.
    fn ping(&mut self, ctx: &mut Ctx<'_, Self>) {
        if let Some(probe) = self.probe.take() {
            if probe.answered {
                self.health.better();
            } else {
                ctx.complete(probe.number, Outcome::Unknown(Cause::Timeout), 1);
                // Missing nacks suggest that this member is the slow one.
                self.health.worse(if probe.asked == 0 { 1 } else { probe.asked - probe.heard });
                let state = if self.config.suspicion { State::Suspect } else { State::Dead };
                self.find(probe.target, state, ctx);
            }
        }
        self.helpers.0.clear();
        self.number += 1;
        let number = self.number;
        if let Some(target) = self.next(ctx) {
            self.probe = Some(Probe { target, number, answered: false, asked: 0, heard: 0 });
            let ping = Operation { number, function: Function::Call, key: 0, value: 0, expected: 0 };
            ctx.invoke(ping, ctx.elapsed());
            let riders = self.riders(target);
            self.say(target, Gossip::Ping(number, riders), ctx);
            ctx.set_timer(self.config.timeout * self.factor(), Timer::Late(number));
        }
    }

    pub(super) fn factor(&self) -> u64 {
        if self.config.lifeguard { self.health.factor() } else { 1 }
    }

    /// Requests indirect probes after a direct ping times out, in case only the direct link is faulty.
    fn late(&mut self, number: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(probe) = self.probe.filter(|probe| probe.number == number && !probe.answered) else {
            return;
        };
        let (me, opinions) = (self.me, &self.opinions);
        let mut all: Vec<u32> = (0..opinions.len() as u32)
            .filter(|at| ![me, probe.target].contains(at) && opinions[*at as usize].state == State::Alive)
            .collect();
        for which in 0..self.config.helpers {
            if all.is_empty() {
                break;
            }
            let word = ctx.draw(HELPER, draw::join(number, u64::from(which)));
            let helper = all.swap_remove(draw::below(word, all.len() as u32) as usize);
            self.helpers.0.push(helper);
            let riders = self.riders(helper);
            self.say(helper, Gossip::PingReq(number, probe.target, riders), ctx);
            if let Some(probe) = &mut self.probe {
                probe.asked += 1;
            }
        }
    }

    /// Handles an ack for this member's own probe, or relays the ack for an indirect one.
    fn answered(&mut self, number: u64, ctx: &mut Ctx<'_, Self>) {
        if let Some((asked, theirs)) = self.helping.remove(&number) {
            let riders = self.riders(asked.0);
            self.say(asked.0, Gossip::Ack(theirs, riders), ctx);
        } else if let Some(probe) = self.probe.as_mut().filter(|probe| probe.number == number)
            && !std::mem::replace(&mut probe.answered, true)
        {
            ctx.complete(number, Outcome::Ok(None), if probe.asked > 0 { 2 } else { 1 });
        }
    }

    /// Sends a heartbeat to every member, and declares dead those that have been silent for too long.
    fn beat(&mut self, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        for other in (0..self.opinions.len() as u32).filter(|other| *other != self.me).collect::<Vec<_>>() {
            self.say(other, Gossip::Heartbeat, ctx);
            let arrivals = &self.arrivals[other as usize];
            if self.opinions[other as usize].state == State::Alive && self.is_silent(arrivals, now) {
                self.find(other, State::Dead, ctx);
            }
        }
    }

    fn is_silent(&self, arrivals: &Arrivals, now: Nanos) -> bool {
        match self.config.detector {
            Detector::Phi => {
                arrivals.phi(now, self.config.deviation, self.config.pause) > self.config.threshold
            }
            _ => arrivals.silent(now) > self.config.patience,
        }
    }

    /// Returns a member's current phi, or `None` if another detector is in use.
    pub(super) fn phi(&self, member: u32, now: Nanos) -> Option<f64> {
        let arrivals =
            self.arrivals.get(member as usize).filter(|_| self.config.detector == Detector::Phi)?;
        Some(arrivals.phi(now, self.config.deviation, self.config.pause))
    }

    fn all(&self) -> Riders {
        let update = |(member, known): (u32, &Opinion)| Update {
            member,
            state: known.state,
            incarnation: known.incarnation,
            from: self.me,
        };
        (0..).zip(&self.opinions).map(update).collect()
    }

    /// Starts a push/pull exchange with one live member and with one that is marked as dead.
    fn compare(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.number += 1;
        for dead in [false, true] {
            let others = (0..self.opinions.len() as u32).filter(|other| {
                *other != self.me && (self.opinions[*other as usize].state == State::Dead) == dead
            });
            let others: Vec<u32> = others.collect();
            if let Some(count) = u32::try_from(others.len()).ok().filter(|count| *count > 0) {
                let word = ctx.draw(COMPARE, 2 * self.number + u64::from(dead));
                let all = self.all();
                self.say(others[draw::below(word, count) as usize], Gossip::Members(all, true), ctx);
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
            ctx.set_timer(if ctx.incarnation() > 0 { 1 } else { first }, Timer::Compare);
        }
        let phase = if self.config.together { period } else { ctx.draw(PHASE, 0) % period + 1 };
        self.wait(phase, ctx);
    }

    fn receive(&mut self, from: NodeId, message: Gossip, ctx: &mut Ctx<'_, Self>) {
        self.now = ctx.elapsed();
        match &message {
            Gossip::Ping(_, riders) | Gossip::Ack(_, riders) | Gossip::PingReq(_, _, riders) => {
                riders.iter().for_each(|update| self.hear(*update, ctx));
            }
            _ => {}
        }
        match message {
            Gossip::Ping(number, _) => {
                let riders = self.riders(from.0);
                self.say(from.0, Gossip::Ack(number, riders), ctx);
            }
            Gossip::Ack(number, _) => self.answered(number, ctx),
            Gossip::PingReq(theirs, target, _) => {
                self.number += 1;
                let number = self.number;
                self.helping.insert(number, (from, theirs));
                let riders = self.riders(target);
                self.say(target, Gossip::Ping(number, riders), ctx);
                ctx.set_timer(self.config.timeout * NACK_AFTER / 100, Timer::Helped(number));
            }
            Gossip::Nack(number) => {
                if let Some(probe) = self.probe.as_mut().filter(|probe| probe.number == number) {
                    probe.heard += 1;
                }
            }
            Gossip::Heartbeat => {
                let usual = self.opinions[from.index()].state == State::Alive;
                self.arrivals[from.index()].beat(ctx.elapsed(), usual);
                if !usual {
                    let incarnation = self.opinions[from.index()].incarnation + 1;
                    self.hear(Update { member: from.0, state: State::Alive, incarnation, from: from.0 }, ctx);
                }
            }
            Gossip::Members(all, asks) => {
                for update in all.iter() {
                    // As in memberlist, downgrade a reported death to a suspicion, so that the member can
                    // refute it.
                    let state =
                        update.state.min(if self.config.suspicion { State::Suspect } else { State::Dead });
                    let own = &self.opinions[update.member as usize];
                    if own.state != State::Dead || state == State::Alive || update.member == self.me {
                        self.hear(Update { state, ..*update }, ctx);
                    }
                }
                if asks {
                    let all = self.all();
                    self.say(from.0, Gossip::Members(all, false), ctx);
                }
            }
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.now = ctx.elapsed();
        match timer {
            Timer::Period => {
                match self.config.detector {
                    Detector::Swim => self.ping(ctx),
                    Detector::Heartbeats | Detector::Phi => self.beat(ctx),
                }
                self.wait(self.config.period * self.factor(), ctx);
            }
            Timer::Late(number) => self.late(number, ctx),
            Timer::Helped(number) => {
                if let Some((asked, theirs)) = self.helping.get(&number).copied()
                    && self.config.lifeguard
                {
                    self.say(asked.0, Gossip::Nack(theirs), ctx);
                }
            }
            Timer::Judge(member, incarnation) => {
                let known = &self.opinions[member as usize];
                let confirmations = (known.accusers.len() as u32).saturating_sub(1);
                let old = known.since + self.suspicion(confirmations) <= ctx.elapsed();
                if known.state == State::Suspect && known.incarnation == incarnation && old {
                    self.find(member, State::Dead, ctx);
                }
            }
            Timer::Compare => {
                self.compare(ctx);
                ctx.set_timer(self.config.compare_every, Timer::Compare);
            }
        }
    }

    fn demand(&self, _: NodeId, _: &Gossip) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let words = self.opinions.iter().flat_map(|known| [known.state as u64, u64::from(known.incarnation)]);
        digest::of(&[Digest::new().all(words).end(), self.number, self.sent])
    }

    fn heap(&self) -> usize {
        let opinions = self.opinions.len() * (size_of::<Opinion>() + 4);
        opinions + self.arrivals.len() * (size_of::<Arrivals>() + 800) + self.round.len() * 4 + 256
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::member(self, self.me, look, detail)
    }

    fn overview(nodes: &[Self], up: &[bool]) -> ClusterView {
        view::overview(nodes, up)
    }

    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        super::scene::build(nodes, context)
    }
}
