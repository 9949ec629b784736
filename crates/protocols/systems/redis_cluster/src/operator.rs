//! An operator running redis-cli to reshard: either giving a master an even share of the slots, or draining
//! it.

use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::Timer;
use super::message::{Redis, SetSlotAction};
use super::server::ServerCtx;
use super::slots::{SLOTS, Slots, Span};
use netsplit_parts::host::Envelope;

const REPLY_TIMEOUT: Nanos = 65 * SECOND;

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
pub(super) struct SlotMove {
    pub(super) span: Span,
    pub(super) source: u32,
    pub(super) target: u32,
}

/// A resharding in progress.
#[derive(Clone, Debug)]
struct Job {
    /// The master that gains its share or is drained.
    node: u32,
    is_draining: bool,
    step: Step,
    masters: Vec<u32>,
    /// The remaining batches of slots. The first is being migrated.
    remaining: Vec<SlotMove>,
    moved_slots: u32,
}

/// The state of redis-cli on one server's machine.
#[derive(Clone, Debug, Default)]
pub(crate) struct Operator {
    last_command_number: u64,
    /// The server that received the latest command.
    last_server: u32,
    job: Option<Job>,
}

/// Splits the first `slot_count` slots of `spans` into batches of at most `slots_per_batch`, and appends them
/// to `moves`.
fn split_into_batches(
    spans: &[Span],
    mut slot_count: u32,
    slots_per_batch: u32,
    (source, target): (u32, u32),
    moves: &mut Vec<SlotMove>,
) {
    for span in spans {
        let mut from = span.from;
        while slot_count > 0 && from <= span.to {
            let width = slots_per_batch.min(slot_count).min(u32::from(span.to - from) + 1);
            moves.push(SlotMove { span: Span { from, to: from + width as u16 - 1 }, source, target });
            from += width as u16;
            slot_count -= width;
        }
    }
}

/// Plans the migrations. A master gains slots from those with more than an even share, and a drained master
/// divides its slots equally among the others.
fn plan_moves(
    table: &[(u32, Vec<Span>)],
    node: u32,
    is_draining: bool,
    slots_per_batch: u32,
) -> Vec<SlotMove> {
    let count = |spans: &[Span]| spans.iter().map(Span::width).sum::<u32>();
    let own_spans = table.iter().find(|(other, _)| *other == node).map_or(&[][..], |(_, spans)| spans);
    let others = || table.iter().filter(|(other, _)| *other != node);
    let mut moves = Vec::new();
    if is_draining {
        let mut slots = Slots::none();
        own_spans.iter().for_each(|span| slots.set(*span, Some(node)));
        for (index, (target, _)) in others().enumerate() {
            let spans = slots.of(node);
            let slot_count = count(&spans).div_ceil((others().count() - index) as u32);
            let first = moves.len();
            split_into_batches(&spans, slot_count, slots_per_batch, (node, *target), &mut moves);
            moves[first..].iter().for_each(|batch| slots.set(batch.span, None));
        }
        return moves;
    }
    let even_share = u32::from(SLOTS) / table.len().max(1) as u32;
    let mut wanted = even_share.saturating_sub(count(own_spans));
    for (source, spans) in others() {
        let slot_count = count(spans).saturating_sub(even_share).min(wanted);
        wanted -= slot_count;
        split_into_batches(spans, slot_count, slots_per_batch, (*source, node), &mut moves);
    }
    moves
}

impl Operator {
    fn send_command(&mut self, to: u32, command: impl FnOnce(u64) -> Redis, ctx: &mut ServerCtx<'_>) {
        self.last_command_number += 1;
        self.last_server = to;
        ctx.send(NodeId(to), Envelope::Server(command(self.last_command_number)));
        ctx.set_timer(REPLY_TIMEOUT, Timer::CommandTimeout(self.last_command_number));
    }

    fn set_step(&mut self, step: Step) {
        if let Some(job) = &mut self.job {
            job.step = step;
        }
    }

    /// Starts migrating the next batch of slots, or finishes the job.
    fn start_next_batch(&mut self, ctx: &mut ServerCtx<'_>) {
        let Some(job) = &mut self.job else { return };
        let Some(SlotMove { span, source, target }) = job.remaining.first().copied() else {
            let moved = u64::from(job.moved_slots);
            ctx.notable(|| Text::new("redis-cli-done").with("count", moved));
            self.job = None;
            return;
        };
        self.set_step(Step::Importing);
        self.send_command(
            target,
            |number| Redis::SetSlot(number, span, SetSlotAction::Importing(source)),
            ctx,
        );
    }

    /// Continues after a command has succeeded.
    fn continue_after_success(&mut self, ctx: &mut ServerCtx<'_>) {
        let Some(job) = &mut self.job else { return };
        let Some(SlotMove { span, source, target }) = job.remaining.first().copied() else { return };
        match &mut job.step {
            Step::Importing => {
                self.set_step(Step::Migrating);
                self.send_command(
                    source,
                    |number| Redis::SetSlot(number, span, SetSlotAction::Migrating(target)),
                    ctx,
                );
            }
            Step::Migrating | Step::Migrate => {
                self.set_step(Step::Keys);
                self.send_command(source, |number| Redis::GetKeysInSlot(number, span), ctx);
            }
            Step::Node(left) => {
                if left.is_empty() {
                    job.remaining.remove(0);
                    job.moved_slots += span.width();
                    return self.start_next_batch(ctx);
                }
                let master = left.remove(0);
                self.send_command(
                    master,
                    |number| Redis::SetSlot(number, span, SetSlotAction::Node(target)),
                    ctx,
                );
            }
            Step::Nodes | Step::Keys => {}
        }
    }

    fn handle_keys(&mut self, keys: Arc<[u64]>, ctx: &mut ServerCtx<'_>) {
        let Some(job) = &mut self.job else { return };
        let Some(SlotMove { source, target, .. }) = job.remaining.first().copied() else { return };
        if keys.is_empty() {
            // Tell the target first, because it announces the new owner even if redis-cli stops early.
            let others = job.masters.iter().copied().filter(|master| *master != target && *master != source);
            job.step = Step::Node([target, source].into_iter().chain(others).collect());
            return self.continue_after_success(ctx);
        }
        self.set_step(Step::Migrate);
        self.send_command(source, |number| Redis::Migrate(number, target, keys), ctx);
    }

    fn stop(&mut self, ctx: &mut ServerCtx<'_>) {
        if let Some(job) = self.job.take() {
            let first = job.remaining.first().map_or(0, |batch| u64::from(batch.span.from));
            ctx.notable(|| Text::new("redis-cli-stops").with("slot", first));
        }
    }

    pub(super) fn handle_reply(&mut self, message: Redis, slots_per_batch: u32, ctx: &mut ServerCtx<'_>) {
        match message {
            Redis::ClusterNodesReply(number, table) if number == self.last_command_number => {
                if let Some(job) = &mut self.job {
                    job.masters = table.iter().map(|(node, _)| *node).collect();
                    if job.remaining.is_empty() {
                        job.remaining = plan_moves(&table, job.node, job.is_draining, slots_per_batch);
                    }
                }
                self.start_next_batch(ctx);
            }
            Redis::GetKeysInSlotReply(number, keys) if number == self.last_command_number => {
                self.handle_keys(keys, ctx)
            }
            Redis::StatusReply(number, true) if number == self.last_command_number => {
                self.continue_after_success(ctx)
            }
            Redis::StatusReply(number, false) if number == self.last_command_number => self.stop(ctx),
            _ => {}
        }
    }

    /// Stops the job if the command with this number is still unanswered.
    pub(super) fn handle_timeout(&mut self, number: u64, ctx: &mut ServerCtx<'_>) {
        if number == self.last_command_number {
            self.stop(ctx);
        }
    }

    /// The connection to a server broke.
    pub(super) fn handle_disconnect(&mut self, peer: NodeId, ctx: &mut ServerCtx<'_>) {
        if self.last_server == peer.0 {
            self.stop(ctx);
        }
    }

    /// Starts migrating slots to this server or, if `is_draining` is set, away from it.
    pub(super) fn start_reshard(&mut self, is_draining: bool, ctx: &mut ServerCtx<'_>) -> bool {
        self.start(
            is_draining,
            Vec::new(),
            if is_draining { "redis-cli-drains" } else { "redis-cli-moves" },
            ctx,
        )
    }

    /// `redis-cli --cluster fix`: finishes the migration of open slots.
    pub(super) fn fix(&mut self, open: Vec<SlotMove>, ctx: &mut ServerCtx<'_>) -> bool {
        !open.is_empty() && self.start(false, open, "redis-cli-fixes", ctx)
    }

    /// Starts a job. If `moves` is empty, it is planned from the slot table.
    fn start(
        &mut self,
        is_draining: bool,
        moves: Vec<SlotMove>,
        note: &'static str,
        ctx: &mut ServerCtx<'_>,
    ) -> bool {
        if self.job.is_some() {
            return false;
        }
        let node = ctx.me();
        self.job = Some(Job {
            node: node.0,
            is_draining,
            step: Step::Nodes,
            masters: Vec::new(),
            remaining: moves,
            moved_slots: 0,
        });
        ctx.notable(|| Text::new(note));
        self.send_command(node.0, Redis::ClusterNodes, ctx);
        true
    }

    /// The numbers of migrated and remaining slots, while a job is running.
    pub(super) fn progress(&self) -> Option<(u32, u32)> {
        let job = self.job.as_ref()?;
        Some((job.moved_slots, job.remaining.iter().map(|batch| batch.span.width()).sum()))
    }

    pub(super) fn digest(&self) -> u64 {
        self.last_command_number << 16 | self.job.as_ref().map_or(0, |job| 1 + job.remaining.len() as u64)
    }
}
