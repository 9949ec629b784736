//! An operator running redis-cli to reshard: either giving a master an even share of the slots, or draining
//! it.

use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::Timer;
use super::message::{Redis, Setting};
use super::server::ServerCtx;
use super::slots::{SLOTS, Slots, Span};
use netsplit_parts::host::Envelope;

/// The timeout for a reply to a command.
const PATIENCE: Nanos = 65 * SECOND;

/// The command whose reply redis-cli is waiting for.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Step {
    /// CLUSTER NODES, for the slot assignment.
    Nodes,
    /// SETSLOT IMPORTING on the target.
    Importing,
    /// SETSLOT MIGRATING on the source.
    Migrating,
    /// GETKEYSINSLOT, for the keys that remain on the source.
    Keys,
    /// MIGRATE, which moves those keys to the target.
    Migrate,
    /// SETSLOT NODE, with the masters that have yet to receive it.
    Node(Vec<u32>),
}

/// Slots that go from one master to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Part {
    pub(super) span: Span,
    pub(super) source: u32,
    pub(super) target: u32,
}

/// A resharding in progress.
#[derive(Clone, Debug)]
struct Job {
    /// The master that gains its share or is drained.
    node: u32,
    drains: bool,
    step: Step,
    masters: Vec<u32>,
    /// The remaining batches of slots. The first is being migrated.
    todo: Vec<Part>,
    moved: u32,
}

/// The state of redis-cli on one server's machine.
#[derive(Clone, Debug, Default)]
pub struct Operator {
    /// The number of the latest command.
    number: u64,
    /// The server that received the latest command.
    asked: u32,
    job: Option<Job>,
}

/// Splits the first `left` slots of `spans` into batches of at most `at_once`, and appends them to `todo`.
fn cut(spans: &[Span], mut left: u32, at_once: u32, (source, target): (u32, u32), todo: &mut Vec<Part>) {
    for span in spans {
        let mut from = span.from;
        while left > 0 && from <= span.to {
            let some = at_once.min(left).min(u32::from(span.to - from) + 1);
            todo.push(Part { span: Span { from, to: from + some as u16 - 1 }, source, target });
            (from, left) = (from + some as u16, left - some);
        }
    }
}

/// Plans the migrations. A master gains slots from those with more than an even share, and a drained master
/// divides its slots equally among the others.
fn shares(table: &[(u32, Vec<Span>)], node: u32, drains: bool, at_once: u32) -> Vec<Part> {
    let count = |spans: &[Span]| spans.iter().map(Span::width).sum::<u32>();
    let own = table.iter().find(|(known, _)| *known == node).map_or(&[][..], |(_, spans)| spans);
    let others = || table.iter().filter(|(known, _)| *known != node);
    let mut todo = Vec::new();
    if drains {
        let mut slots = Slots::none();
        own.iter().for_each(|span| slots.set(*span, Some(node)));
        for (at, (target, _)) in others().enumerate() {
            let spans = slots.of(node);
            let some = count(&spans).div_ceil((others().count() - at) as u32);
            let first = todo.len();
            cut(&spans, some, at_once, (node, *target), &mut todo);
            todo[first..].iter().for_each(|part| slots.set(part.span, None));
        }
        return todo;
    }
    let even = u32::from(SLOTS) / table.len().max(1) as u32;
    let mut wanted = even.saturating_sub(count(own));
    for (source, spans) in others() {
        let some = count(spans).saturating_sub(even).min(wanted);
        wanted -= some;
        cut(spans, some, at_once, (*source, node), &mut todo);
    }
    todo
}

impl Operator {
    fn ask(&mut self, to: u32, command: impl FnOnce(u64) -> Redis, ctx: &mut ServerCtx<'_>) {
        (self.number, self.asked) = (self.number + 1, to);
        ctx.send(NodeId(to), Envelope::Server(command(self.number)));
        ctx.set_timer(PATIENCE, Timer::Silent(self.number));
    }

    fn step(&mut self, step: Step) {
        if let Some(job) = &mut self.job {
            job.step = step;
        }
    }

    /// Starts migrating the next batch of slots, or finishes the job.
    fn next(&mut self, ctx: &mut ServerCtx<'_>) {
        let Some(job) = &mut self.job else { return };
        let Some(Part { span, source, target }) = job.todo.first().copied() else {
            let moved = u64::from(job.moved);
            ctx.notable(|| Text::new("redis-cli-done").with("count", moved));
            self.job = None;
            return;
        };
        self.step(Step::Importing);
        self.ask(target, |number| Redis::SetSlot(number, span, Setting::Importing(source)), ctx);
    }

    /// Continues after a command has succeeded.
    fn done(&mut self, ctx: &mut ServerCtx<'_>) {
        let Some(job) = &mut self.job else { return };
        let Some(Part { span, source, target }) = job.todo.first().copied() else { return };
        match &mut job.step {
            Step::Importing => {
                self.step(Step::Migrating);
                self.ask(source, |number| Redis::SetSlot(number, span, Setting::Migrating(target)), ctx);
            }
            Step::Migrating | Step::Migrate => {
                self.step(Step::Keys);
                self.ask(source, |number| Redis::GetKeys(number, span), ctx);
            }
            Step::Node(left) => {
                if left.is_empty() {
                    job.todo.remove(0);
                    job.moved += span.width();
                    return self.next(ctx);
                }
                let master = left.remove(0);
                self.ask(master, |number| Redis::SetSlot(number, span, Setting::Node(target)), ctx);
            }
            Step::Nodes | Step::Keys => {}
        }
    }

    fn keys(&mut self, keys: Arc<[u64]>, ctx: &mut ServerCtx<'_>) {
        let Some(job) = &mut self.job else { return };
        let Some(Part { source, target, .. }) = job.todo.first().copied() else { return };
        if keys.is_empty() {
            // Tell the target first, because it announces the new owner even if redis-cli stops early.
            let others = job.masters.iter().copied().filter(|master| *master != target && *master != source);
            job.step = Step::Node([target, source].into_iter().chain(others).collect());
            return self.done(ctx);
        }
        self.step(Step::Migrate);
        self.ask(source, |number| Redis::Migrate(number, target, keys), ctx);
    }

    fn stop(&mut self, ctx: &mut ServerCtx<'_>) {
        if let Some(job) = self.job.take() {
            let first = job.todo.first().map_or(0, |part| u64::from(part.span.from));
            ctx.notable(|| Text::new("redis-cli-stops").with("slot", first));
        }
    }

    /// Handles the reply to a command. `at_once` is the number of slots per batch.
    pub(super) fn hear(&mut self, message: Redis, at_once: u32, ctx: &mut ServerCtx<'_>) {
        match message {
            Redis::Known(number, table) if number == self.number => {
                if let Some(job) = &mut self.job {
                    job.masters = table.iter().map(|(node, _)| *node).collect();
                    if job.todo.is_empty() {
                        job.todo = shares(&table, job.node, job.drains, at_once);
                    }
                }
                self.next(ctx);
            }
            Redis::Keys(number, keys) if number == self.number => self.keys(keys, ctx),
            Redis::Done(number, true) if number == self.number => self.done(ctx),
            Redis::Done(number, false) if number == self.number => self.stop(ctx),
            _ => {}
        }
    }

    /// Stops the job if the command with this number is still unanswered.
    pub(super) fn silent(&mut self, number: u64, ctx: &mut ServerCtx<'_>) {
        if number == self.number {
            self.stop(ctx);
        }
    }

    /// The connection to a server broke.
    pub(super) fn lost(&mut self, peer: NodeId, ctx: &mut ServerCtx<'_>) {
        if self.asked == peer.0 {
            self.stop(ctx);
        }
    }

    /// Starts migrating slots to this server or, if `drains` is set, away from it.
    pub(super) fn begin(&mut self, drains: bool, ctx: &mut ServerCtx<'_>) -> bool {
        self.start(drains, Vec::new(), if drains { "redis-cli-drains" } else { "redis-cli-moves" }, ctx)
    }

    /// `redis-cli --cluster fix`: finishes the migration of open slots.
    pub(super) fn fix(&mut self, open: Vec<Part>, ctx: &mut ServerCtx<'_>) -> bool {
        !open.is_empty() && self.start(false, open, "redis-cli-fixes", ctx)
    }

    /// Starts a job. If `todo` is empty, it is planned from the slot table.
    fn start(&mut self, drains: bool, todo: Vec<Part>, note: &'static str, ctx: &mut ServerCtx<'_>) -> bool {
        if self.job.is_some() {
            return false;
        }
        let node = ctx.me();
        self.job = Some(Job { node: node.0, drains, step: Step::Nodes, masters: Vec::new(), todo, moved: 0 });
        ctx.notable(|| Text::new(note));
        self.ask(node.0, Redis::Nodes, ctx);
        true
    }

    /// The numbers of migrated and remaining slots, while a job is running.
    pub(super) fn progress(&self) -> Option<(u32, u32)> {
        let job = self.job.as_ref()?;
        Some((job.moved, job.todo.iter().map(|part| part.span.width()).sum()))
    }

    pub(super) fn digest(&self) -> u64 {
        self.number << 16 | self.job.as_ref().map_or(0, |job| 1 + job.todo.len() as u64)
    }
}
