//! An enactor, which applies the newest plan and then deletes old ones.

use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_sim::digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Body, Detail, Item, NodeView, Text};

use crate::Config;
use crate::node::{Member, Message, Timer};
use crate::service::Zone;

/// How often an enactor looks for a new plan.
pub(crate) const POLL_INTERVAL: Nanos = SECOND;

/// How far an enactor has come with its plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Idle,
    /// It has checked that the plan is new, and has yet to write it.
    Applying,
    CleaningUp,
    Rejected,
}

#[derive(Clone, Debug)]
pub(crate) struct Enactor {
    config: Config,
    service: NodeId,
    first_poll: Nanos,
    pub phase: Phase,
    /// The plan that it has picked up last.
    pub plan: u64,
}

impl Enactor {
    pub(crate) fn new(config: Config, service: NodeId, first_poll: Nanos) -> Self {
        Self { config, service, first_poll, phase: Phase::Idle, plan: 0 }
    }

    fn send(&self, message: Message, ctx: &mut Ctx<'_, Member>) {
        ctx.send(self.service, Envelope::Server(message));
    }

    fn is_free(&self) -> bool {
        matches!(self.phase, Phase::Idle | Phase::Rejected)
    }
}

impl Role<Member> for Enactor {
    fn start(&mut self, _: &Zone, ctx: &mut Ctx<'_, Member>) {
        ctx.set_timer(self.first_poll, Timer::Tick);
    }

    fn receive(&mut self, _: NodeId, message: Envelope<Message>, ctx: &mut Ctx<'_, Member>) {
        let Envelope::Server(message) = message else { return };
        match message {
            Message::PlanStatus(newest, active) if self.is_free() && newest > active => {
                ctx.note(|| Text::new("dns-picks-up").with("plan", newest).with("active", active));
                (self.phase, self.plan) = (Phase::Applying, newest);
                ctx.set_timer(self.config.apply_time, Timer::Write(newest));
            }
            Message::UpdateResult(plan, true) if self.is_free() => {
                (self.phase, self.plan) = (Phase::CleaningUp, plan);
                ctx.set_timer(self.config.cleanup_delay, Timer::Cleanup(plan));
            }
            Message::UpdateResult(plan, false) if self.is_free() => {
                (self.phase, self.plan) = (Phase::Rejected, plan)
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Tick => {
                if self.phase == Phase::Rejected {
                    self.phase = Phase::Idle;
                }
                self.send(Message::Poll, ctx);
                ctx.set_timer(POLL_INTERVAL, Timer::Tick);
            }
            Timer::Write(plan) => {
                self.phase = Phase::Idle;
                self.send(Message::UpdateRecord(plan), ctx);
            }
            Timer::Cleanup(plan) => {
                self.phase = Phase::Idle;
                self.send(Message::Cleanup(plan.saturating_sub(self.config.keep)), ctx);
            }
        }
    }

    fn digest(&self) -> u64 {
        digest::of(&[self.phase as u64, self.plan])
    }

    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Ring, "role-dns-enactor");
        if self.plan > 0 {
            view.items.push(Item::fact("dns-plan", self.plan.to_string()));
        }
        view
    }
}
