//! The three phases that order a request, and its execution (section 4.2).

use netsplit_parts::client::{Answer, ClientMessage, Reply};
use netsplit_parts::store::{Applied, Store};
use netsplit_sim::NodeId;
use netsplit_sim::view::Text;

use super::{Replica, Tally, Waiting, send};
use crate::log::Record;
use crate::member::Ctx;
use crate::message::{Command, Pbft, Proposal, Vote};
use crate::params::PlantedBug;
use crate::quorums::Signers;
use crate::transcript::{Receipt, Step, remember};
use crate::watch::Decision;

/// A replica drops further requests, which their clients then resend.
const MAX_WAITING: usize = 1024;

pub(super) fn has_executed(store: &Store, command: Command) -> bool {
    let (client, number) = (command.client.0, command.operation.number);
    store.cached_answer(client, number).is_some() || store.is_expired(client, number)
}

impl Replica {
    pub(super) fn on_request(&mut self, step: Step, command: Command, attempt: u32, ctx: &mut Ctx<'_>) {
        self.record_request(step, command, ctx);
        let is_backup = self.primary() != self.me && !self.log.is_changing_view;
        if let Some(result) = self.store.cached_answer(command.client.0, command.operation.number) {
            self.reply(command, attempt, result, ctx);
        } else if let Some(waiting) = self.wait_for(command) {
            waiting.attempt = waiting.attempt.max(attempt);
            if is_backup && !waiting.is_assigned {
                send(self.primary(), Pbft::Forward(command), ctx);
            }
        }
    }

    pub(super) fn on_forward(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        if self.is_primary() && self.wait_for(command).is_some_and(|waiting| !waiting.is_assigned) {
            self.record_request(Step::Forward, command, ctx);
        }
    }

    fn record_request(&mut self, step: Step, command: Command, ctx: &Ctx<'_>) {
        let view = self.log.entered_view();
        let receipt = Receipt { step, from: ctx.physical_sender(), view, digest: command.digest() };
        remember(&mut self.transcript.requests, receipt);
    }

    /// Returns a request's entry in the queue, and adds one if necessary. An executed request gets none.
    fn wait_for(&mut self, command: Command) -> Option<&mut Waiting> {
        if let Some(index) = self.waiting.iter().position(|waiting| waiting.command == command) {
            return self.waiting.get_mut(index);
        }
        if self.waiting.len() >= MAX_WAITING || has_executed(&self.store, command) {
            return None;
        }
        self.waiting.push(Waiting { command, attempt: 0, is_assigned: false });
        self.waiting.last_mut()
    }

    /// As the primary, assigns sequence numbers to waiting requests, up to the high watermark.
    pub(super) fn propose_waiting(&mut self, ctx: &mut Ctx<'_>) {
        while self.is_primary()
            && self.log.last_assigned() < self.high_watermark()
            && let Some(&Waiting { command, .. }) = self.waiting.iter().find(|waiting| !waiting.is_assigned)
        {
            let (view, sequence) = (self.log.view, self.log.last_assigned() + 1);
            let proposal = Proposal { view, sequence, command: Some(command) };
            ctx.note(|| Text::new("pbft-proposes").with("client", command.client).with("sequence", sequence));
            self.write(Record::Accepted(proposal), ctx);
            self.track(proposal);
            self.outbox.push(Pbft::PrePrepare(proposal));
        }
    }

    /// Starts to wait for the request in an accepted proposal.
    pub(super) fn track(&mut self, proposal: Proposal) {
        remember(&mut self.transcript.round(proposal.sequence).proposals, proposal);
        if let Some(waiting) = proposal.command.and_then(|command| self.wait_for(command)) {
            waiting.is_assigned = true;
        }
    }

    pub(super) fn on_pre_prepare(&mut self, from: NodeId, proposal: Proposal, ctx: &mut Ctx<'_>) {
        let (vote, sequence) = (proposal.vote(), proposal.sequence);
        if from != self.quorums.primary(proposal.view) || !self.admits(vote) {
            return;
        }
        if !self.log.is_active_in(proposal.view) {
            self.early_proposals.insert(sequence, proposal);
            return;
        }
        match self.log.accepted(sequence) {
            Some(accepted) if accepted == proposal => {}
            Some(_) if self.config.broken != PlantedBug::SecondPrePrepare => {
                return ctx
                    .note(|| Text::new("pbft-rejects").with("primary", from).with("sequence", sequence));
            }
            earlier => {
                if earlier.is_some() {
                    ctx.notable(|| Text::new("pbft-accepts-second").with("sequence", sequence));
                }
                self.write(Record::Accepted(proposal), ctx);
                self.track(proposal);
                self.outbox.push(Pbft::Prepare(vote));
            }
        }
        self.on_vote(from, vote, |tally| &mut tally.prepares, ctx);
    }

    /// Returns whether a message is recent and between the watermarks. One that is ahead reveals a gap.
    fn admits(&mut self, vote: Vote) -> bool {
        self.recovery.suspects_gap |= vote.view > self.log.view || vote.sequence > self.high_watermark();
        vote.view >= self.log.view && self.is_in_window(vote.sequence)
    }

    pub(super) fn on_vote(
        &mut self,
        from: NodeId,
        vote: Vote,
        phase: fn(&mut Tally) -> &mut Signers,
        ctx: &mut Ctx<'_>,
    ) {
        if self.admits(vote) {
            phase(self.tallies.get_or_insert_with(vote, Tally::default)).add(from);
            self.advance(vote.sequence, ctx);
        }
    }

    pub(crate) fn tally(&self, proposal: &Proposal) -> Tally {
        self.tallies.get(&proposal.vote()).copied().unwrap_or_default()
    }

    /// Moves the accepted proposal through each phase for which it has a quorum.
    fn advance(&mut self, sequence: u64, ctx: &mut Ctx<'_>) {
        let Some(&slot) = self.log.slots.get(&sequence) else { return };
        let Some(proposal) = slot.accepted.filter(|it| self.log.is_active_in(it.view)) else { return };
        let tally = self.tally(&proposal);
        if slot.prepared != slot.accepted {
            if tally.prepares.count() < self.quorum() {
                return;
            }
            ctx.note(|| Text::new("pbft-prepared").with("sequence", sequence).with("view", proposal.view));
            self.write(Record::Prepared(proposal), ctx);
            self.decisions.push(Decision::Prepared(proposal));
            self.outbox.push(Pbft::Commit(proposal.vote()));
        }
        if slot.committed != slot.accepted && tally.commits.count() >= self.quorum() {
            self.write(Record::Committed(proposal), ctx);
            self.execute_committed(ctx);
        }
    }

    /// Executes committed requests in sequence order, and replies to their clients.
    pub(super) fn execute_committed(&mut self, ctx: &mut Ctx<'_>) {
        while let Some((proposal, applied)) = self.execute_next() {
            let is_fresh = matches!(applied, Some(Applied::Fresh(_)));
            self.decisions.push(Decision::Executed { proposal, is_fresh });
            self.transcript.record_execution(proposal);
            let Some(command) = proposal.command else { continue };
            let index = self.waiting.iter().position(|waiting| waiting.command == command);
            let attempt = index.map_or(0, |index| self.waiting.remove(index).attempt);
            if let Some(Applied::Fresh(result)) = applied {
                ctx.note(|| {
                    Text::new("pbft-executes").with("client", command.client).with("sequence", self.executed)
                });
                self.view_change_streak = 0;
                self.reply(command, attempt, result, ctx);
            }
        }
    }

    /// Applies the next sequence number to the store, if it has committed. A no-op has no result.
    pub(super) fn execute_next(&mut self) -> Option<(Proposal, Option<Applied>)> {
        let proposal = self.log.slots.get(&(self.executed + 1))?.committed?;
        let applied = proposal.command.map(|it| self.store.apply_in_any_order(it.client.0, &it.operation));
        self.executed += 1;
        if self.executed.is_multiple_of(self.config.checkpoint_interval) {
            self.take_checkpoint();
        }
        Some((proposal, applied))
    }

    fn reply(&self, command: Command, attempt: u32, result: Option<u64>, ctx: &mut Ctx<'_>) {
        let (number, session) = (command.operation.number, self.log.entered_view());
        ctx.send(
            command.client,
            ClientMessage::Reply(Reply { number, attempt, answer: Answer::Ok(result), session }).into(),
        );
    }
}
