//! Replacing the primary (section 4.4), and the timer that decides when (section 4.5.2).

use std::mem;
use std::sync::Arc;

use netsplit_sim::node::TimerId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::{NodeId, small};

use super::Replica;
use crate::log::Record;
use crate::member::{Ctx, Timer};
use crate::message::{Command, NewView, Pbft, Proposal, ViewChange};
use crate::params::PlantedBug;

/// This limit only keeps the timeout from overflowing.
const MAX_DOUBLINGS: u32 = 20;

/// The event that stops the view-change timer.
#[derive(Clone, Copy, PartialEq)]
enum Awaited {
    Execution(Command),
    NewView,
}

#[derive(Clone, Copy)]
pub(crate) struct ViewTimer {
    id: TimerId,
    view: u64,
    awaited: Awaited,
    pub timeout: Nanos,
    /// The elapsed time at which it expires.
    pub deadline: Nanos,
}

impl Replica {
    /// Counts the replicas that ask for this replica's view, or have already given up on it.
    fn view_change_support(&self) -> u32 {
        self.view_changes.values().filter(|change| change.view >= self.log.view).count() as u32
    }

    fn awaited(&self) -> Option<Awaited> {
        if self.log.is_changing_view {
            // Without this wait for a quorum, an isolated replica would run through views on its own.
            return (self.view_change_support() >= self.quorum()).then_some(Awaited::NewView);
        }
        // The primary is not to blame while this replica is fetching state.
        if self.is_primary() || self.lacks_state() {
            return None;
        }
        Some(Awaited::Execution(self.waiting.first()?.command))
    }

    /// Starts, restarts or stops the timer, if the replica now waits for something else.
    pub(super) fn update_view_timer(&mut self, ctx: &mut Ctx<'_>) {
        let (view, awaited) = (self.log.view, self.awaited());
        if let Some(timer) = &mut self.view_timer {
            match awaited {
                // The timer for a new view keeps running until that view has executed a request.
                Some(awaited)
                    if timer.view == view && [awaited, Awaited::NewView].contains(&timer.awaited) =>
                {
                    timer.awaited = awaited;
                    return;
                }
                _ => ctx.cancel(timer.id),
            }
        }
        let timeout =
            self.config.view_change_timeout << self.view_change_streak.saturating_sub(1).min(MAX_DOUBLINGS);
        self.view_timer = awaited.map(|awaited| {
            let id = ctx.set_timer(timeout, Timer::ViewChange);
            ViewTimer { id, view, awaited, timeout, deadline: ctx.elapsed() + timeout }
        });
    }

    pub(crate) fn on_view_timer(&mut self, ctx: &mut Ctx<'_>) {
        let Some(timer) = self.view_timer.take() else { return };
        let view = self.log.view + 1;
        let text = Text::new("pbft-suspects").with("primary", self.primary()).with("view", view);
        ctx.notable(|| text.with("timeout", Arg::Time(timer.timeout)));
        self.ask_for_view(view, ctx);
    }

    fn ask_for_view(&mut self, view: u64, ctx: &mut Ctx<'_>) {
        self.view_change_streak += 1;
        self.write(Record::ViewChange(view), ctx);
        self.outbox.push(Pbft::ViewChange(self.log.view_change()));
    }

    pub(super) fn on_view_change(&mut self, from: NodeId, change: Arc<ViewChange>, ctx: &mut Ctx<'_>) {
        if self.knows_request_for_view(from, change.view) {
            return;
        }
        self.view_changes.insert(from.0, change);
        let mut views: Vec<u64> = self.view_changes.values().map(|change| change.view).collect();
        small::sort(&mut views);
        // Of f + 1 replicas, at least one is correct.
        if let Some(&view) = views.iter().rev().nth(self.quorums.faulty as usize)
            && view > self.log.view
        {
            ctx.note(|| Text::new("pbft-joins").with("view", view));
            self.ask_for_view(view, ctx);
        }
        if self.log.is_changing_view && self.primary() == self.me {
            self.try_to_start_view(ctx);
        }
    }

    pub(super) fn knows_request_for_view(&self, replica: NodeId, view: u64) -> bool {
        self.view_changes.get(&replica.0).is_some_and(|change| change.view >= view)
    }

    fn new_view_quorum(&self) -> usize {
        self.quorum() as usize - usize::from(self.config.broken == PlantedBug::EarlyNewView)
    }

    fn try_to_start_view(&mut self, ctx: &mut Ctx<'_>) {
        let view = self.log.view;
        let view_changes: Vec<_> = self.view_changes.values().filter(|it| it.view == view).cloned().collect();
        if view_changes.len() >= self.new_view_quorum() && self.knows_request_for_view(self.me, view) {
            ctx.notable(|| {
                Text::new("pbft-starts-view").with("view", view).with("count", view_changes.len() as u64)
            });
            let new_view = Arc::new(NewView { view, view_changes });
            self.enter_view(&new_view, ctx);
            self.outbox.push(Pbft::NewView(new_view));
        }
    }

    pub(super) fn on_new_view(&mut self, from: NodeId, new_view: Arc<NewView>, ctx: &mut Ctx<'_>) {
        let (view, primary) = (new_view.view, self.quorums.primary(new_view.view));
        if view < self.log.view || new_view.view_changes.len() < self.new_view_quorum() {
            return;
        }
        if !self.log.is_active_in(view) {
            ctx.note(|| Text::new("pbft-enters-view").with("view", view).with("primary", primary));
            if new_view.view_changes.len() < self.quorums.size as usize {
                ctx.notable(|| Text::new("pbft-enters-early").with("view", view));
            }
            self.enter_view(&new_view, ctx);
        } else if from != self.me {
            return;
        }
        for proposal in new_view.proposals() {
            self.on_vote(primary, proposal.vote(), |tally| &mut tally.prepares, ctx);
        }
        self.announced_view = Some(new_view);
        for (_, proposal) in mem::take(&mut self.early_proposals) {
            self.on_pre_prepare(self.quorums.primary(proposal.view), proposal, ctx);
        }
    }

    fn enter_view(&mut self, new_view: &Arc<NewView>, ctx: &mut Ctx<'_>) {
        self.stabilize(new_view.checkpoint(), ctx);
        self.write(Record::NewView(Arc::clone(new_view)), ctx);
        self.tallies.retain(|vote, _| vote.view >= new_view.view);
        for waiting in &mut self.waiting {
            waiting.is_assigned = false;
        }
        let proposals: Vec<Proposal> = self.log.slots.values().filter_map(|slot| slot.accepted).collect();
        for proposal in proposals {
            self.track(proposal);
            if !self.is_primary() {
                self.outbox.push(Pbft::Prepare(proposal.vote()));
            }
        }
    }
}
