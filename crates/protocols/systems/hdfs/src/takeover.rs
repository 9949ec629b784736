//! NameNode failover and the quorum journal (`QuorumJournalManager`). To become active, a NameNode claims a
//! new epoch, recovers the edit log and starts a new segment. Each step needs a majority of the JournalNodes,
//! and an active NameNode that loses its majority aborts.

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::{self, Map, Set};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{Edit, Hdfs, Return};
use super::namenode::NameNode;
use super::storage::Namespace;
use super::{Member, Timer};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::Envelope;

/// ha.failover-controller.graceful-fence.rpc-timeout.ms.
const GRACEFUL_FENCE_TIMEOUT: Nanos = 5 * SECOND;
/// The timeout for an edit to reach a majority (`dfs.qjournal.write-txns.timeout.ms`).
pub(super) const QUORUM_TIMEOUT: Nanos = 20 * SECOND;
/// The time after which a takeover restarts if a step has no majority. In Hadoop, the command fails and the
/// operator repeats it.
const STEP_TIMEOUT: Nanos = 2 * SECOND;

/// A step that a majority of the JournalNodes has to answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TakeoverStep {
    /// Read the promised epochs.
    GetJournalState,
    /// Claim a higher epoch.
    NewEpoch,
    /// Read the unfinalized log segment.
    PrepareRecovery,
    /// Write the best copy of the segment to the JournalNodes.
    AcceptRecovery,
    /// Finalize the recovered segment.
    FinalizeLogSegment,
    /// Start a new segment.
    StartLogSegment,
}

/// A NameNode's high-availability state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    /// Ready to take over, but not serving clients.
    Standby,
    /// Waiting for these NameNodes to become standbys.
    Fencing(Vec<NodeId>),
    /// Taking over the journal, at this step.
    Claiming(TakeoverStep),
    /// Serving clients.
    Active,
    /// Aborted, until an operator restarts it.
    Aborted,
}

/// The answers to a step.
#[derive(Clone, Debug, Default)]
pub(crate) struct StepReplies {
    replied: Vec<NodeId>,
    /// The highest epoch that was promised.
    promised: u64,
    /// Whether any JournalNode has edits.
    has_edits: bool,
    /// The last writer's epoch in the most up-to-date log so far, whose entries are in `edits`.
    writer: u64,
    edits: Arc<[Edit]>,
}

impl NameNode {
    pub(super) fn majority(&self) -> usize {
        self.plan.journals.len() / 2 + 1
    }

    pub(super) fn send_to_journals(&self, message: &Hdfs, ctx: &mut Ctx<'_, Member>) {
        ctx.send_all(self.plan.journals.iter().copied(), &Envelope::Server(message.clone()));
    }

    /// Starts a failover to this NameNode by asking the others to become standbys.
    pub(super) fn take_over(&mut self, ctx: &mut Ctx<'_, Member>) {
        let me = ctx.me();
        let others: Vec<NodeId> = self.plan.namenodes.iter().copied().filter(|node| *node != me).collect();
        ctx.send_all(others.iter().copied(), &Envelope::Server(Hdfs::TransitionToStandby));
        self.step_number += 1;
        ctx.set_timer(GRACEFUL_FENCE_TIMEOUT, Timer::TakeoverTimeout(self.step_number));
        self.state = State::Fencing(others);
        self.on_standby_confirmed(me, ctx);
    }

    /// Records that `node_id` is a standby or is down.
    pub(super) fn on_standby_confirmed(&mut self, node_id: NodeId, ctx: &mut Ctx<'_, Member>) {
        let State::Fencing(others) = &mut self.state else { return };
        others.retain(|node| *node != node_id);
        if others.is_empty() {
            self.claim_epoch(ctx);
        }
    }

    pub(super) fn claim_epoch(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.replies = StepReplies::default();
        self.fenced_by = Set::new();
        self.failing_journals.clear();
        self.start_step(TakeoverStep::GetJournalState, &Hdfs::GetJournalState(self.step_number + 1), ctx);
    }

    /// Starts the claim over after a timeout. A NameNode that has not stepped down will be fenced by the new
    /// epoch.
    pub(super) fn on_claim_timeout(&mut self, step_number: u64, ctx: &mut Ctx<'_, Member>) {
        if step_number == self.step_number && matches!(self.state, State::Fencing(_) | State::Claiming(_)) {
            self.claim_epoch(ctx);
        }
    }

    fn start_step(&mut self, step: TakeoverStep, message: &Hdfs, ctx: &mut Ctx<'_, Member>) {
        self.step_number += 1;
        self.state = State::Claiming(step);
        self.replies.replied.clear();
        self.send_to_journals(message, ctx);
        ctx.set_timer(STEP_TIMEOUT, Timer::TakeoverTimeout(self.step_number));
    }

    /// Handles a reply from a JournalNode.
    pub(super) fn handle_journal_reply(&mut self, from: NodeId, message: Hdfs, ctx: &mut Ctx<'_, Member>) {
        let step = match self.state {
            State::Claiming(step) => Some(step),
            State::Active => None,
            _ => return,
        };
        let replies = &mut self.replies;
        match (step, message) {
            (Some(TakeoverStep::GetJournalState), Hdfs::GetJournalStateResponse(attempt, epoch))
                if attempt == self.step_number =>
            {
                replies.promised = epoch.max(replies.promised);
            }
            (Some(TakeoverStep::NewEpoch), Hdfs::NewEpochResponse(epoch, has_edits))
                if epoch == self.epoch =>
            {
                replies.has_edits |= has_edits
            }
            (Some(TakeoverStep::PrepareRecovery), Hdfs::PrepareRecoveryResponse(epoch, writer, edits))
                if epoch == self.epoch =>
            {
                if (writer, edits.len()) > (replies.writer, replies.edits.len()) {
                    (replies.writer, replies.edits) = (writer, edits);
                }
            }
            (Some(TakeoverStep::FinalizeLogSegment), Hdfs::LogSegmentResponse(epoch, false))
                if epoch == self.epoch => {}
            (Some(TakeoverStep::StartLogSegment), Hdfs::LogSegmentResponse(epoch, true))
                if epoch == self.epoch => {}
            (step, Hdfs::JournalAck(epoch, edit_count)) if epoch == self.epoch => {
                self.on_journal_ack(from, edit_count, ctx);
                if step != Some(TakeoverStep::AcceptRecovery) || edit_count < self.log.len() as u64 {
                    return;
                }
            }
            (None, Hdfs::JournalFailed(epoch)) if epoch == self.epoch => {
                return self.journal_failed(from, ctx);
            }
            (_, Hdfs::Fenced(epoch)) if epoch > self.epoch => return self.on_fenced(from, epoch, ctx),
            _ => return,
        }
        if !self.replies.replied.contains(&from) {
            self.replies.replied.push(from);
        }
        if let Some(step) = step
            && self.replies.replied.len() >= self.majority()
        {
            self.finish_step(step, ctx);
        }
    }

    /// Moves on after a majority has replied to `step`.
    fn finish_step(&mut self, step: TakeoverStep, ctx: &mut Ctx<'_, Member>) {
        match step {
            TakeoverStep::GetJournalState => {
                self.epoch = self.replies.promised + 1;
                self.start_step(TakeoverStep::NewEpoch, &Hdfs::NewEpoch(self.epoch), ctx);
            }
            TakeoverStep::NewEpoch if self.replies.has_edits => {
                self.start_step(TakeoverStep::PrepareRecovery, &Hdfs::PrepareRecovery(self.epoch), ctx)
            }
            TakeoverStep::PrepareRecovery => {
                let edits = Arc::clone(&self.replies.edits);
                self.reset_log(&edits);
                self.start_step(TakeoverStep::AcceptRecovery, &Hdfs::AcceptRecovery(self.epoch, edits), ctx);
            }
            TakeoverStep::AcceptRecovery => {
                self.start_step(TakeoverStep::FinalizeLogSegment, &Hdfs::FinalizeLogSegment(self.epoch), ctx)
            }
            TakeoverStep::NewEpoch | TakeoverStep::FinalizeLogSegment => {
                if step == TakeoverStep::NewEpoch {
                    self.reset_log(&[]);
                }
                self.start_step(
                    TakeoverStep::StartLogSegment,
                    &Hdfs::StartLogSegment(self.epoch, self.log.len() as u64),
                    ctx,
                );
            }
            TakeoverStep::StartLogSegment => {
                self.state = State::Active;
                self.replies = StepReplies::default();
                ctx.notable(|| Text::new("hdfs-active").with("epoch", self.epoch));
            }
        }
    }

    fn reset_log(&mut self, edits: &[Edit]) {
        (self.log, self.namespace, self.applied) = (Chunked::default(), Namespace::default(), 0);
        self.log.extend(edits);
        (self.journaled, self.resent, self.log_len_at_last_check) = (Map::new(), Set::new(), 0);
    }

    /// Records that a JournalNode has `edit_count` edits on disk.
    fn on_journal_ack(&mut self, from: NodeId, edit_count: u64, ctx: &mut Ctx<'_, Member>) {
        self.failing_journals.retain(|node| *node != from);
        let before = self.journaled.insert(from, edit_count);
        let is_stuck =
            before.is_some_and(|before| before >= edit_count) && edit_count < self.log.len() as u64;
        // The reply to a resent log can also repeat the count. Taking it for a gap would resend the log forever.
        if is_stuck && self.resent.remove(&from).is_none() {
            // The JournalNode has missed edits, so send it the whole log.
            ctx.note(|| Text::new("hdfs-resends-log").with("node", from));
            self.resend_log(from, ctx);
        }
        self.commit(ctx);
    }

    pub(super) fn resend_log(&mut self, journal: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.resent.add(journal);
        let edits = self.log.slice(0, self.log.len());
        ctx.send(journal, Envelope::Server(Hdfs::AcceptRecovery(self.epoch, edits.into())));
    }

    /// The number of edits that a majority of the JournalNodes has.
    fn edits_in_quorum(&self) -> u64 {
        let mut counts: Vec<u64> = self.journaled.values().copied().collect();
        small::sort(&mut counts);
        counts.len().checked_sub(self.majority()).map_or(0, |index| counts[index])
    }

    /// Applies the edits that a majority of the JournalNodes and the local disk have.
    pub(super) fn commit(&mut self, ctx: &mut Ctx<'_, Member>) {
        let committed = self.edits_in_quorum().min(self.syncing.front().map_or(u64::MAX, |edit| edit - 1));
        while self.applied < committed {
            let Some(edit) = self.log.get(self.applied as usize).copied() else { break };
            self.applied += 1;
            let block = self.namespace.apply(edit);
            if let Some(pending) = self.pending_calls.pop_front_if(|pending| pending.edit == self.applied) {
                self.reply_to_call(pending, block, ctx);
            }
        }
    }

    /// Handles a rejection by a JournalNode that promised a higher epoch. Aborts once a majority is out of
    /// reach.
    fn on_fenced(&mut self, from: NodeId, epoch: u64, ctx: &mut Ctx<'_, Member>) {
        self.fenced_by.add(from);
        if self.plan.journals.len() - self.fenced_by.len() < self.majority() {
            ctx.notable(|| {
                Text::new("hdfs-fenced").with("node", from).with("epoch", epoch).with("own", self.epoch)
            });
            self.stop(State::Aborted, ctx);
        }
    }

    /// A JournalNode cannot write. The NameNode aborts once a majority is out of reach (`waitForWriteQuorum`).
    fn journal_failed(&mut self, from: NodeId, ctx: &mut Ctx<'_, Member>) {
        if !self.failing_journals.contains(&from) {
            self.failing_journals.push(from);
        }
        if self.plan.journals.len() - self.failing_journals.len() < self.majority() {
            ctx.notable(|| Text::new("hdfs-journal-failed"));
            self.stop(State::Aborted, ctx);
        }
    }

    /// Starts the timeout for a majority of the JournalNodes, unless it is already running.
    pub(super) fn arm_quorum_timer(&mut self, duration: Nanos, ctx: &mut Ctx<'_, Member>) {
        if !self.is_quorum_timer_set {
            self.is_quorum_timer_set = true;
            ctx.set_timer(duration, Timer::JournalQuorumTimeout);
        }
    }

    pub(super) fn on_quorum_timeout(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.is_quorum_timer_set = false;
        let (now, in_quorum) = (ctx.elapsed(), self.edits_in_quorum());
        let oldest = self.pending_calls.iter().find(|pending| pending.edit > in_quorum);
        let deadline = oldest.map(|pending| pending.arrived_at + QUORUM_TIMEOUT);
        match deadline.filter(|_| self.is_active()) {
            Some(due) if due > now => self.arm_quorum_timer(due - now, ctx),
            Some(_) => {
                ctx.notable(|| Text::new("hdfs-no-quorum"));
                self.stop(State::Aborted, ctx);
            }
            None => {}
        }
    }

    /// Leaves the active state and sends waiting clients to the other NameNode.
    pub(super) fn stop(&mut self, state: State, ctx: &mut Ctx<'_, Member>) {
        self.state = state;
        for pending in std::mem::take(&mut self.pending_calls) {
            ctx.send(pending.client, Envelope::Server(Hdfs::NameNodeReply(pending.call, Return::Standby)));
        }
    }
}

impl State {
    /// Encodes the state as a number, for digests.
    pub(super) fn code(&self) -> u64 {
        match self {
            Self::Standby => 0,
            Self::Fencing(others) => 16 + others.len() as u64,
            Self::Claiming(step) => 1 + *step as u64,
            Self::Active => 8,
            Self::Aborted => 9,
        }
    }
}
