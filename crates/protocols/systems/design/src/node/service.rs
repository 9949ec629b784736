//! An instance of a service, which runs a list of steps for each request.
//!
//! If a step fails, the instance runs the compensations of that step and the earlier ones in reverse order, as a
//! saga does (Garcia-Molina and Salem, SIGMOD 1987). The failed step is included because it may have taken effect.
//! The progress of a request is only in memory, so a crash abandons it between two steps.
//!
//! A request that a load balancer cancels is dropped from the queue, or stops before its next step. Once it has
//! started a step that can change something, it runs to its end.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_parts::proxy::Notice;
use netsplit_sim::history::Cause;

use super::Io;
use super::caller::{Call, Caller, Ended, Owner};
use super::coordinator::Coordinator;
use super::disk::Disk;
use super::outbox::{self, Outbox};
use super::pool::{Pool, Task};
use crate::ledger::Report;
use crate::ledger::span::Ending;
use crate::message::{Answer, Ask, Order, Stored};
use crate::params::When;
use crate::spec::{Step, Verb};

/// A lookup that missed, and that the next successful step after it fills.
#[derive(Clone, Copy, Debug)]
struct Fill {
    step: usize,
    lease: u64,
    use_fallback: bool,
}

#[derive(Clone, Copy, Debug)]
struct Progress {
    task: Task,
    step: usize,
    has_missed: bool,
    is_marked: bool,
    /// Whether the last step that ran has failed.
    had_error: bool,
    fill: Option<Fill>,
    /// The steps to compensate if the request fails, as a bit set.
    to_undo: u32,
    is_undoing: bool,
    has_failed: bool,
    /// Whether a step that can change something has started.
    has_effects: bool,
    is_canceled: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Service {
    steps: Arc<[Step]>,
    pub pool: Pool,
    /// The route of each step has that step's index. Those of the outbox relays follow.
    pub caller: Caller,
    outboxes: Vec<Outbox>,
    coordinator: Coordinator,
    /// The requests that are in a step, by span.
    requests: BTreeMap<u64, Progress>,
}

impl Service {
    pub(crate) fn new(steps: Arc<[Step]>, pool: Pool, caller: Caller, outboxes: Vec<Outbox>) -> Self {
        Self { steps, pool, caller, outboxes, coordinator: Coordinator::default(), requests: BTreeMap::new() }
    }

    pub(crate) fn outbox_rows(&self) -> u64 {
        self.outboxes.iter().map(Outbox::rows_in_use).sum()
    }

    pub(crate) fn start(&mut self, disk: &Disk, io: &mut Io<'_, '_>) {
        self.coordinator.recover(disk, &mut self.caller, io);
        self.outboxes.iter().for_each(|outbox| outbox.recover(&mut self.caller, io));
    }

    /// Abandons the requests of a pod that has exited. The outbox relays and the coordinator belong to the worker
    /// node, so they finish the pod's outbox inserts and abort its transactions.
    pub(crate) fn container_exited(&mut self, key: u64, io: &mut Io<'_, '_>) {
        for task in self.pool.remove_container(key, io) {
            let Some(progress) = self.requests.remove(&task.span) else { continue };
            if self.steps[progress.step].verb != Verb::Outbox {
                self.caller.abandon(task.span, io);
            }
            self.coordinator.decide(task.span, false, &mut self.caller, io);
        }
    }

    /// Handles a notice about `order` from the backend of the load balancer `member`.
    pub(crate) fn notified(&mut self, member: u32, notice: Notice, order: Order, io: &mut Io<'_, '_>) {
        match notice {
            Notice::Cancel => self.cancel(order, io),
            Notice::Watch(number) => self.pool.watch(order, member, number, io),
            _ => {}
        }
    }

    /// Cancels the oldest task for `order`. There are several if the balancer has retried it at this instance.
    fn cancel(&mut self, order: Order, io: &mut Io<'_, '_>) {
        let is_awaited = |span: &u64| self.requests.get(span).is_none_or(|progress| !progress.is_canceled);
        let Some(span) = self.pool.running_for(order).find(is_awaited) else {
            return self.pool.cancel_queued(order, io);
        };
        match self.requests.get_mut(&span) {
            Some(progress) => progress.is_canceled = true,
            None => self.pool.finish(span, Answer::Failed(Cause::Timeout), Ending::Timeout, io),
        }
    }

    /// Iterates over the current step of each request that is past its own work.
    pub(crate) fn current_steps(&self) -> impl Iterator<Item = usize> {
        self.requests.values().map(|progress| progress.step)
    }

    pub(crate) fn serve(&mut self, task: Task, io: &mut Io<'_, '_>) {
        let mut progress = Progress {
            task,
            step: 0,
            has_missed: false,
            is_marked: false,
            had_error: false,
            fill: None,
            to_undo: 0,
            is_undoing: false,
            has_failed: false,
            has_effects: false,
            is_canceled: false,
        };
        if task.order.is_undo {
            let undone = |(_, step): &(u32, &Step)| is_compensated(step) && applies(step, &progress);
            progress.to_undo = (0..).zip(&*self.steps).filter(undone).map(|(index, _)| 1 << index).sum();
            self.undo_next(progress, io);
        } else {
            self.run_from(0, progress, io);
        }
    }

    /// Starts the first step from `first` on that applies to the request, or answers the request.
    fn run_from(&mut self, first: usize, mut progress: Progress, io: &mut Io<'_, '_>) {
        let Some(index) = (first..self.steps.len()).find(|index| applies(&self.steps[*index], &progress))
        else {
            return self.finish(progress, io);
        };
        if progress.is_canceled && !progress.has_effects {
            return self.finish(Progress { has_failed: true, ..progress }, io);
        }
        progress.step = index;
        progress.has_effects |= !self.steps[index].verb.only_reads();
        let config = &self.steps[index].config;
        if config.two_phase {
            if !self.coordinator.enlist(&progress.task, index, io) {
                return self.undo_next(Progress { has_failed: true, ..progress }, io);
            }
        } else if is_compensated(&self.steps[index]) {
            progress.to_undo |= 1 << index;
        }
        self.call(progress, io);
    }

    fn undo_next(&mut self, mut progress: Progress, io: &mut Io<'_, '_>) {
        let Some(index) = progress.to_undo.checked_ilog2() else { return self.finish(progress, io) };
        progress.to_undo &= !(1 << index);
        self.call(Progress { step: index as usize, is_undoing: true, ..progress }, io);
    }

    fn call(&mut self, progress: Progress, io: &mut Io<'_, '_>) {
        let order = Order { is_undo: progress.is_undoing, ..progress.task.child_order() };
        let step = &self.steps[progress.step];
        let ask = match step.verb {
            Verb::Call if step.config.two_phase && !order.is_undo => Ask::Prepare(progress.task.span),
            Verb::Read => Ask::Read(order.key),
            Verb::Write => Ask::Write(order.key),
            Verb::LookAside => Ask::Get,
            Verb::CheckMarker => Ask::Peek,
            Verb::Mark => Ask::Set { version: order.id, lease: 0 },
            Verb::Invalidate => Ask::Delete(order.key),
            Verb::Publish => Ask::Publish,
            Verb::Outbox => Ask::Write(outbox_of(&mut self.outboxes, progress.step).claim_row(io)),
            _ => Ask::Call,
        };
        self.requests.insert(progress.task.span, progress);
        self.caller.start(Call::new(Owner::Parent, progress.step, ask, order), io);
    }

    fn finish(&mut self, mut progress: Progress, io: &mut Io<'_, '_>) {
        self.release_lease(&mut progress, io);
        let succeeded =
            self.coordinator.decide(progress.task.span, !progress.has_failed, &mut self.caller, io);
        let cause = if progress.is_canceled { Cause::Timeout } else { Cause::Error };
        let answer = if succeeded { Answer::Done } else { Answer::Failed(cause) };
        self.pool.finish(progress.task.span, answer, Ending::of(answer), io);
    }

    pub(crate) fn relay_again(&mut self, task: outbox::Task, io: &mut Io<'_, '_>) {
        outbox_of(&mut self.outboxes, task.step()).run(task, &mut self.caller, io);
    }

    pub(crate) fn call_ended(&mut self, ended: &Ended, io: &mut Io<'_, '_>) {
        match ended.call.owner {
            Owner::Parent => self.step_ended(ended, io),
            Owner::Relay(task) => {
                outbox_of(&mut self.outboxes, task.step()).advance(task, ended.answer, &mut self.caller, io);
            }
            Owner::Coordinator(decision) => self.coordinator.answered(decision, ended.answer, io),
            Owner::Nobody => {}
        }
    }

    fn step_ended(&mut self, ended: &Ended, io: &mut Io<'_, '_>) {
        if self.steps[ended.call.route].verb == Verb::Outbox {
            outbox_of(&mut self.outboxes, ended.call.route).inserted(ended, &mut self.caller, io);
        }
        let Some(mut progress) = self.requests.remove(&ended.call.order.parent) else { return };
        let (index, succeeded) = (progress.step, ended.answer.is_ok());
        let Step { verb, config, .. } = &self.steps[index];
        let (verb, when, stops) = (*verb, config.when, self.steps[index].is_required());
        let is_lookup = matches!(verb, Verb::LookAside | Verb::CheckMarker);
        progress.had_error = !succeeded;
        match verb {
            Verb::LookAside => self.looked_aside(&mut progress, ended, io),
            Verb::CheckMarker => progress.is_marked = matches!(ended.answer, Answer::Hit { .. }),
            Verb::Write if succeeded => {
                let store = self.caller.routes[index].target(ended.call.use_fallback).part;
                let Order { key, id, .. } = ended.call.order;
                io.report(Report::Wrote { store, key, order: id, took: ended.took });
            }
            _ => {}
        }
        if matches!(when, When::Miss | When::Marked) && succeeded && !is_lookup {
            self.fill_cache(&mut progress, ended.answer, io);
        }
        let has_failed = !succeeded && stops;
        progress.has_failed |= has_failed;
        if has_failed || progress.is_undoing {
            self.undo_next(progress, io);
        } else {
            self.run_from(index + 1, progress, io);
        }
    }

    fn looked_aside(&mut self, progress: &mut Progress, ended: &Ended, io: &mut Io<'_, '_>) {
        let (step, use_fallback) = (progress.step, ended.call.use_fallback);
        progress.has_missed = !matches!(ended.answer, Answer::Hit { .. });
        self.release_lease(progress, io);
        match ended.answer {
            Answer::Miss { lease } => progress.fill = Some(Fill { step, lease, use_fallback }),
            Answer::Hit { version, expires: false } => {
                let Order { key, id, .. } = ended.call.order;
                let would_fill = |step: &&Step| {
                    step.verb == Verb::Read && step.config.when == When::Miss && step.config.owns_key(key)
                };
                if let Some(read) = self.steps[step + 1..].iter().find(would_fill) {
                    io.report(Report::Hit { store: read.to, key, order: id, version });
                }
            }
            _ => {}
        }
    }

    /// Stores what a step has fetched in the cache that missed, without waiting for the answer.
    fn fill_cache(&mut self, progress: &mut Progress, fetched: Answer, io: &mut Io<'_, '_>) {
        let Some(fill) = progress.fill.take() else { return };
        let version = if let Answer::Row(Some(Stored::Order(writer))) = fetched { writer.id } else { 0 };
        self.tell_cache(fill, Ask::Set { version, lease: fill.lease }, &progress.task, io);
    }

    /// Gives up on filling the cache that missed, so that another request can take the lease.
    fn release_lease(&mut self, progress: &mut Progress, io: &mut Io<'_, '_>) {
        if let Some(fill) = progress.fill.take().filter(|fill| fill.lease != 0) {
            self.tell_cache(fill, Ask::Release(fill.lease), &progress.task, io);
        }
    }

    fn tell_cache(&mut self, fill: Fill, ask: Ask, task: &Task, io: &mut Io<'_, '_>) {
        let mut call = Call::new(Owner::Nobody, fill.step, ask, task.child_order());
        call.use_fallback = fill.use_fallback;
        self.caller.start(call, io);
    }

    pub(crate) fn heap(&self) -> usize {
        self.caller.heap() + self.requests.len() * size_of::<Progress>()
    }
}

fn is_compensated(step: &Step) -> bool {
    step.config.compensate && !step.verb.only_reads()
}

fn applies(step: &Step, progress: &Progress) -> bool {
    step.verb != Verb::Consume
        && step.config.owns_key(progress.task.order.key)
        && match step.config.when {
            When::Always => true,
            When::Read => !progress.task.order.is_write,
            When::Write => progress.task.order.is_write,
            When::Miss => progress.has_missed && !progress.is_marked,
            When::Marked => progress.is_marked,
            When::Error => progress.had_error,
        }
}

fn outbox_of(outboxes: &mut [Outbox], step: usize) -> &mut Outbox {
    outboxes.iter_mut().find(|outbox| outbox.step() == step).expect("every outbox step has a relay")
}
