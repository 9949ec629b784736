//! A general. The messages of a round are its *steps*: step 0 is the plan, and step k is the kth acknowledgment.

use netsplit_parts::messages;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{DisplayOnly, Scene, SceneContext};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Body, ClusterView, Detail, Item, NodeView, Text};
use netsplit_sim::{Ctx, Node, NodeId, digest};

use crate::journal::{Entry, Journal, Metrics};
use crate::{Config, PlantedBug, scene, watch};

// Times within a round, in percent of its length.
pub(crate) const PLAN_TIME: u64 = 5;
pub(crate) const DEADLINE: u64 = 50;
/// The time between two messengers with the same message.
const MESSENGER_GAP: Nanos = 4 * MILLISECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Messenger {
    pub(crate) round: u64,
    pub(crate) step: u32,
    pub(crate) sent_at: DisplayOnly<Nanos>,
}

messages! {
    pub(crate) enum Message {
        /// Proposes to attack at this round's deadline.
        Plan(Messenger): VoteRequest Diamond,
        /// Confirms that the previous step has arrived.
        Ack(Messenger): Vote TickSquare,
    }
}

impl From<Messenger> for Message {
    fn from(messenger: Messenger) -> Self {
        if messenger.step == 0 { Self::Plan(messenger) } else { Self::Ack(messenger) }
    }
}

#[derive(Clone, Copy)]
pub(crate) enum Timer {
    BeginRound,
    /// Sends one messenger with this step.
    Dispatch(u32),
    Deadline,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    Waiting,
    Attacking,
    Staying,
}

#[derive(Clone)]
pub(crate) struct General {
    pub config: Config,
    pub me: NodeId,
    /// The current round, counted from 1.
    pub round: u64,
    pub phase: Phase,
    /// The latest steps that he has sent and received in this round.
    pub sent: Option<u32>,
    pub received: Option<u32>,
    /// The number of messengers that he has sent since he started.
    messenger_count: u64,
    pub journal: DisplayOnly<Journal>,
}

impl General {
    pub(crate) fn new(config: Config, me: NodeId) -> Self {
        Self {
            config,
            me,
            round: 0,
            phase: Phase::Staying,
            sent: None,
            received: None,
            messenger_count: 0,
            journal: DisplayOnly::default(),
        }
    }

    pub(crate) fn peer(&self) -> NodeId {
        NodeId(1 - self.me.0)
    }

    /// Returns the step that he still needs in order to attack.
    pub(crate) fn awaited_step(&self) -> Option<u32> {
        // n1 sends the even steps and n2 the odd ones, so a general's first step is his index.
        let next = self.received.map_or(self.peer().0, |step| step + 2);
        (next <= self.config.acknowledgments).then_some(next)
    }

    fn await_round(&self, ctx: &mut Ctx<'_, Self>) {
        ctx.set_timer(ctx.clock().next_multiple_of(self.config.round) - ctx.clock(), Timer::BeginRound);
    }

    fn round_on_clock(&self, ctx: &Ctx<'_, Self>) -> u64 {
        // The margin absorbs rounding in the timer of a drifting clock.
        (ctx.clock() + MILLISECOND) / self.config.round + 1
    }

    fn begin_round(&mut self, ctx: &mut Ctx<'_, Self>) {
        let round = self.round_on_clock(ctx);
        (self.round, self.phase, self.sent, self.received) = (round, Phase::Waiting, None, None);
        self.journal.begin_round(ctx.time_for_scene(), round);
        if self.me.0 == 0 {
            self.send_messengers(0, self.config.round * PLAN_TIME / 100, ctx);
        }
        ctx.set_timer(self.config.round * DEADLINE / 100, Timer::Deadline);
    }

    fn send_messengers(&self, step: u32, delay: Nanos, ctx: &mut Ctx<'_, Self>) {
        for index in 0..u64::from(self.config.messengers) {
            ctx.set_timer(delay + index * MESSENGER_GAP, Timer::Dispatch(step));
        }
    }

    fn dispatch(&mut self, step: u32, ctx: &mut Ctx<'_, Self>) {
        let messenger = Messenger { round: self.round, step, sent_at: ctx.time_for_scene() };
        if self.sent < Some(step) {
            self.sent = Some(step);
            ctx.note(|| Text::new("two-generals-sends").with("step", step).with("round", self.round));
        }
        self.journal.push(ctx.time_for_scene(), Entry::Sent(messenger));
        self.messenger_count += 1;
        ctx.send(self.peer(), messenger.into());
    }

    fn decide(&mut self, ctx: &mut Ctx<'_, Self>) {
        let missing = self.awaited_step();
        let is_too_late = self.round_on_clock(ctx) > self.round;
        let attacks = missing.is_none() && !is_too_late;
        self.phase = if attacks { Phase::Attacking } else { Phase::Staying };
        ctx.note(|| match missing {
            Some(step) => Text::new("two-generals-stays").with("step", step),
            None if is_too_late => Text::new("two-generals-too-late").with("round", self.round),
            None if self.received.is_none() => Text::new("two-generals-attacks-anyway"),
            None => Text::new("two-generals-attacks"),
        });
        self.journal.decide(ctx.time_for_scene(), self.round, attacks);
        self.await_round(ctx);
    }
}

impl Node for General {
    type Message = Message;
    type Timer = Timer;
    type Disk = ();
    type Watch = watch::Watch;

    /// A general who restarts sits out the current round.
    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        self.round = ctx.clock().div_ceil(self.config.round);
        self.await_round(ctx);
    }

    fn keep_display_state(&mut self, crashed: Self) {
        self.journal = crashed.journal;
    }

    fn receive(&mut self, _: NodeId, message: Message, ctx: &mut Ctx<'_, Self>) {
        let (Message::Plan(messenger) | Message::Ack(messenger)) = message;
        let Messenger { round, step, .. } = messenger;
        self.journal.push(ctx.time_for_scene(), Entry::Arrived(messenger));
        let is_current = round == self.round || self.config.broken == PlantedBug::StaleMessenger;
        if !is_current || self.phase != Phase::Waiting {
            ctx.note(|| Text::new("two-generals-ignores").with("round", round));
        } else if self.awaited_step() == Some(step) {
            self.received = Some(step);
            self.journal.push(ctx.time_for_scene(), Entry::Learned(step));
            ctx.note(|| Text::new("two-generals-receives").with("step", step));
            if step < self.config.acknowledgments {
                self.send_messengers(step + 1, 0, ctx);
            }
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        match timer {
            Timer::BeginRound => self.begin_round(ctx),
            Timer::Dispatch(step) if self.phase == Phase::Waiting => self.dispatch(step, ctx),
            Timer::Dispatch(_) => {}
            Timer::Deadline => self.decide(ctx),
        }
    }

    fn digest(&self) -> u64 {
        digest::hashed(&(self.round, self.phase, self.sent, self.received, self.messenger_count))
    }

    fn heap_bytes(&self) -> usize {
        self.journal.heap_bytes()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        let role = match self.phase {
            Phase::Waiting => "role-two-generals-waiting",
            Phase::Attacking => "role-two-generals-attacking",
            Phase::Staying => "role-two-generals-staying",
        };
        let mut view = NodeView { hue: self.me.0 + 1, ..NodeView::new(Body::Ring, role) };
        if detail != Detail::Dot {
            view.items = vec![
                Item::fact("two-generals-round", self.round.to_string()),
                Item::fact("two-generals-sent", self.messenger_count.to_string()),
                Item::fact("two-generals-received", self.received.map_or(0, |step| step / 2 + 1).to_string()),
            ];
        }
        view
    }

    fn overview(generals: &[Self], up: &[bool]) -> ClusterView {
        ClusterView { values: Metrics::of(generals, up).values(), ..ClusterView::default() }
    }

    fn scene(generals: &[Self], context: &SceneContext<'_>) -> Scene {
        scene::build(generals, context)
    }
}
