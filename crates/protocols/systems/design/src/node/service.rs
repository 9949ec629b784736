//! An instance of a service, which runs the steps of each request's endpoint.
//!
//! If a step fails, the instance runs the compensations of that step and the earlier ones in reverse order, as a
//! saga does (Garcia-Molina and Salem, SIGMOD 1987). The failed step is included because it may have taken effect.
//! The progress of a request is only in memory, so a crash abandons it between two steps.
//!
//! A request that a load balancer cancels is dropped from the queue, or stops before its next step. Once it has
//! started a step that can change something, it runs to its end. A deadline stops a request before any step, as an
//! expired context does in gRPC. Neither affects compensations or steps in the background.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_parts::proxy::Notice;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::Cause;

use super::Io;
use super::caller::{Call, Caller, Ended, Owner};
use super::coordinator::Coordinator;
use super::disk::Disk;
use super::error_handler::ErrorHandler;
use super::execution::{Command, Execution, FrameId, ROOT};
use super::outbox::{self, Outbox};
use super::pool::Pool;
use super::program::{Fill, Program};
use super::task::Task;
use crate::ledger::Report;
use crate::ledger::span::Ending;
use crate::message::{Answer, Ask, Order, Stored};
use crate::spec::Verb;

const OWN_ERROR: Purpose = Purpose::named("design.error_rate");

#[derive(Clone, Debug)]
struct Request {
    task: Task,
    execution: Execution,
    /// The step and the key of each call to compensate if the request fails, in the order in which they started.
    to_undo: Vec<(usize, u64)>,
    /// The step that is being compensated.
    undoing: Option<usize>,
    /// The cache that its steps have left unfilled.
    unfilled: Option<Fill>,
    has_failed: bool,
    /// Whether a step that can change something has started.
    has_effects: bool,
    is_canceled: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Service {
    program: Arc<Program>,
    /// The probability that a request fails before its first step.
    pub error_rate: f64,
    pub pool: Pool,
    /// The route of each step has that step's index. Those of the outbox relays follow.
    pub caller: Caller,
    outboxes: Vec<Outbox>,
    coordinator: Coordinator,
    pub error_handler: Option<Box<ErrorHandler>>,
    /// The requests that are in a step, by span. One that has been answered can still have steps in the background.
    requests: BTreeMap<u64, Box<Request>>,
}

impl Service {
    pub(crate) fn new(program: Arc<Program>, pool: Pool, caller: Caller, outboxes: Vec<Outbox>) -> Self {
        Self {
            program,
            error_rate: 0.0,
            pool,
            caller,
            outboxes,
            coordinator: Coordinator::default(),
            error_handler: None,
            requests: BTreeMap::new(),
        }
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
        self.pool.remove_container(key, io);
        self.caller.close_connections(key, io);
        let tasks = self.requests.values().map(|request| request.task);
        for task in tasks.filter(|task| task.container() == Some(key)).collect::<Vec<_>>() {
            self.requests.remove(&task.span);
            self.caller.abandon(task.span, &|call| self.program.steps[call.route].verb != Verb::Outbox, io);
            if !self.coordinator.has_committed(task.span) {
                self.coordinator.decide(task.span, false, &mut self.caller, io);
            }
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
        let is_awaited = |span: &u64| self.requests.get(span).is_none_or(|request| !request.is_canceled);
        let Some(span) = self.pool.running_for(order).find(is_awaited) else {
            return self.pool.cancel_queued(order, io);
        };
        match self.requests.get_mut(&span) {
            Some(request) => request.is_canceled = true,
            None => self.pool.finish(span, Answer::Failed(Cause::Timeout), Ending::Timeout, io),
        }
    }

    /// Iterates over one current step of each request that holds a worker and is past its own work.
    pub(crate) fn current_steps(&self) -> impl Iterator<Item = usize> {
        self.requests
            .values()
            .filter_map(|request| request.undoing.or(request.execution.awaited_step(&self.program)))
    }

    pub(crate) fn serve(&mut self, task: Task, io: &mut Io<'_, '_>) {
        if self.error_rate > 0.0 && draw::chance(io.ctx.draw(OWN_ERROR, task.span), self.error_rate) {
            return self.pool.finish(task.span, Answer::Failed(Cause::Error), Ending::Error, io);
        }
        let mut request = Box::new(Request {
            task,
            execution: Execution::default(),
            to_undo: Vec::new(),
            undoing: None,
            unfilled: None,
            has_failed: false,
            has_effects: false,
            is_canceled: false,
        });
        let (root, scope) = (self.program.roots[task.handler], self.program.scope_of(task.order));
        if task.order.is_undo {
            self.program.add_compensated(root, scope, &mut request.to_undo);
            self.undo_next(&mut request, io);
        } else {
            request.execution.start(&self.program, root, scope);
        }
        self.advance(request, io);
    }

    /// Runs a request until it has to wait or has nothing left to do.
    fn advance(&mut self, mut request: Box<Request>, io: &mut Io<'_, '_>) {
        while let Some(command) = request.execution.next_command(&self.program) {
            match command {
                Command::Call { frame, step, key } => self.start_step(&mut request, frame, step, key, io),
                Command::Fill(fill, version) => self.fill_cache(fill, version, &request.task, io),
                Command::Release(fill) => self.release_lease(Some(fill), &request.task, io),
                Command::EndTransaction(frame) => self.caller.end_transaction((request.task.span, frame), io),
                Command::Detach => {
                    let is_detached = |call: &Call| !request.execution.is_awaited(call.frame);
                    self.caller.detach(request.task.span, &is_detached, io);
                }
                Command::Finish(succeeded, unfilled) => {
                    request.has_failed |= !succeeded;
                    request.unfilled = unfilled;
                    if let Some(handler) = self.error_handler.as_ref().filter(|_| request.has_failed) {
                        let postponed = handler.compensations(request.task.order);
                        request.to_undo.retain(|call| !postponed.contains(call));
                    }
                    if request.has_failed {
                        self.undo_next(&mut request, io)
                    } else {
                        self.answer(&request, io)
                    }
                }
            }
        }
        if request.undoing.is_some() || !request.execution.is_finished() {
            self.requests.insert(request.task.span, request);
        }
    }

    fn start_step(
        &mut self,
        request: &mut Request,
        frame: FrameId,
        index: usize,
        key: u64,
        io: &mut Io<'_, '_>,
    ) {
        let (step, task, is_awaited) =
            (&self.program.steps[index], request.task, request.execution.is_awaited(frame));
        if is_awaited {
            request.has_failed =
                request.has_failed || (request.is_canceled && !request.has_effects) || task.has_expired(io);
            if !request.has_failed && step.config.two_phase {
                let is_enlisted = self.coordinator.enlist(&task, index, io);
                request.has_failed = !is_enlisted;
            }
            if request.has_failed {
                return request.execution.abort(&self.program, frame);
            }
        }
        request.has_effects |= !step.verb.only_reads();
        if step.is_compensated() && !step.config.two_phase {
            request.to_undo.push((index, key));
        }
        let mut call = self.call_of(&task, index, Order { key, ..task.child_order() }, io);
        call.frame = frame;
        call.is_background = !is_awaited;
        call.deadline = if is_awaited { task.deadline } else { None };
        call.transaction = request.execution.transaction_of(&self.program, frame).map(|it| (task.span, it));
        self.caller.start(call, io);
    }

    /// Starts the next compensation, or answers the request if there is none.
    fn undo_next(&mut self, request: &mut Request, io: &mut Io<'_, '_>) {
        let next = request.to_undo.pop();
        request.undoing = next.map(|(step, _)| step);
        let Some((step, key)) = next else { return self.answer(request, io) };
        let mut call =
            self.call_of(&request.task, step, Order { key, is_undo: true, ..request.task.child_order() }, io);
        call.frame = ROOT;
        self.caller.start(call, io);
    }

    fn call_of(&mut self, task: &Task, index: usize, order: Order, io: &Io<'_, '_>) -> Call {
        let step = &self.program.steps[index];
        let ask = match step.verb {
            Verb::Call if step.config.two_phase && !order.is_undo => Ask::Prepare(task.span),
            Verb::Read => Ask::Read(order.key),
            Verb::Write => Ask::Write(order.key),
            Verb::LookAside => Ask::Get,
            Verb::CheckMarker => Ask::Peek,
            Verb::Mark => Ask::Set { version: order.id, lease: 0 },
            Verb::Invalidate => Ask::Delete(order.key),
            Verb::Publish => Ask::Publish,
            Verb::Outbox => Ask::Write(outbox_of(&mut self.outboxes, index).claim_row(io)),
            _ => Ask::Call,
        };
        let mut call = Call::new(Owner::Parent, index, ask, order.asking_for(self.caller.routes[index].line));
        call.container = task.container();
        call
    }

    fn answer(&mut self, request: &Request, io: &mut Io<'_, '_>) {
        let task = &request.task;
        self.release_lease(request.unfilled, task, io);
        let (answer, ending) =
            match self.coordinator.decide(task.span, !request.has_failed, &mut self.caller, io) {
                true => (Answer::Done, Ending::Ok),
                false if task.has_expired(io) => (Answer::Failed(Cause::Timeout), Ending::DeadlineExceeded),
                false if request.is_canceled => (Answer::Failed(Cause::Timeout), Ending::Timeout),
                false => (Answer::Failed(Cause::Error), Ending::Error),
            };
        self.pool.finish(task.span, answer, ending, io);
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
            Owner::ErrorHandler(id) => {
                self.error_handler.iter_mut().for_each(|it| it.published(id, ended.answer.is_ok(), io));
            }
            Owner::Nobody => {}
        }
    }

    fn step_ended(&mut self, ended: &Ended, io: &mut Io<'_, '_>) {
        let Call { route: index, frame, order, use_fallback, .. } = ended.call;
        let (item, succeeded) = (&self.program.items[index], ended.answer.is_ok());
        if item.verb == Verb::Outbox {
            outbox_of(&mut self.outboxes, index).inserted(ended, &mut self.caller, io);
        }
        let Some(mut request) = self.requests.remove(&order.parent) else { return };
        if item.verb == Verb::Write && succeeded {
            let store = self.caller.routes[index].target(use_fallback).part;
            io.report(Report::Wrote { store, key: order.key, order: order.id, took: ended.took });
        }
        if order.is_undo {
            request.has_failed |= !succeeded && item.is_required;
            if let Some(fill) = request.unfilled.take_if(|_| succeeded && item.fills_cache()) {
                self.fill_cache(fill, 0, &request.task, io);
            }
            self.undo_next(&mut request, io);
            return self.advance(request, io);
        }
        let scope = request.execution.scope_mut(frame);
        match (item.verb, ended.answer) {
            (Verb::LookAside, _) => self.looked_aside(&mut request, ended, io),
            (Verb::CheckMarker, answer) => scope.is_marked = matches!(answer, Answer::Hit { .. }),
            (_, Answer::Row(Some(Stored::Order(writer)))) if order.key == scope.looked_up => {
                scope.fetched.get_or_insert(writer.id);
            }
            _ => {}
        }
        request.execution.end_round(&self.program, frame, succeeded);
        self.advance(request, io);
    }

    fn looked_aside(&mut self, request: &mut Request, ended: &Ended, io: &mut Io<'_, '_>) {
        let Call { route: step, frame, order: Order { key, id, .. }, use_fallback, .. } = ended.call;
        let scope = request.execution.scope_mut(frame);
        (scope.looked_up, scope.has_missed) = (key, !matches!(ended.answer, Answer::Hit { .. }));
        self.release_lease(scope.fill.take(), &request.task, io);
        match ended.answer {
            Answer::Miss { lease } => scope.fill = Some(Fill { step, key, lease, use_fallback }),
            Answer::Hit { version, expires: false } => {
                if let Some(store) =
                    self.program.store_behind(self.program.roots[request.task.handler], step, key)
                {
                    io.report(Report::Hit { store, key, order: id, version });
                }
            }
            _ => {}
        }
    }

    /// Stores what a step has fetched in the cache that missed, without waiting for the answer.
    fn fill_cache(&mut self, fill: Fill, version: u64, task: &Task, io: &mut Io<'_, '_>) {
        self.tell_cache(fill, Ask::Set { version, lease: fill.lease }, task, io);
    }

    /// Gives up on filling the cache that missed, so that another request can take the lease.
    fn release_lease(&mut self, fill: Option<Fill>, task: &Task, io: &mut Io<'_, '_>) {
        if let Some(fill) = fill.filter(|fill| fill.lease != 0) {
            self.tell_cache(fill, Ask::Release(fill.lease), task, io);
        }
    }

    fn tell_cache(&mut self, fill: Fill, ask: Ask, task: &Task, io: &mut Io<'_, '_>) {
        let mut call =
            Call::new(Owner::Nobody, fill.step, ask, Order { key: fill.key, ..task.child_order() });
        call.use_fallback = fill.use_fallback;
        self.caller.start(call, io);
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let requests =
            self.requests.values().map(|request| size_of::<Request>() + request.execution.heap_bytes());
        self.caller.heap_bytes()
            + requests.sum::<usize>()
            + self.error_handler.as_ref().map_or(0, |it| it.heap_bytes())
    }
}

fn outbox_of(outboxes: &mut [Outbox], step: usize) -> &mut Outbox {
    outboxes.iter_mut().find(|outbox| outbox.step() == step).expect("every outbox step has a relay")
}
