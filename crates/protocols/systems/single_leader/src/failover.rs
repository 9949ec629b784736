//! Failover: automatic after the leader times out, or manual by an operator. Each new leader starts a higher *epoch*, by which the
//! servers tell it from its predecessors.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::Successor;
use super::message::{LogStatus, ReplicationMessage};
use super::server::{AfterSync, Follower, Server};
use netsplit_parts::host::Envelope;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Round {
    Poll,
    /// The second round of `claims_epoch`, in which the server has claimed its new epoch.
    Claim,
}

/// A poll in which a server collects the other servers' log positions.
#[derive(Clone, Debug)]
pub(crate) struct Poll {
    /// When the poll began (elapsed ns).
    pub(crate) started_at: Nanos,
    pub(super) is_manual: bool,
    round: Round,
    /// The number of answers that ends the poll early.
    expected_answers: usize,
    answers: Map<u32, LogStatus>,
}

impl Server {
    /// Becomes the leader in a new epoch.
    pub(super) fn promote(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.epoch = self.next_epoch();
        self.take_over(ctx);
    }

    fn next_epoch(&self) -> u64 {
        if self.rules.is_classic && !self.rules.claims_epoch {
            return self.epoch + 1;
        }
        // Each server uses its own set of epoch numbers, so two leaders never share an epoch.
        let server_count = self.peers.len() as u64 + 1;
        let own_index = u64::from(self.me.0);
        self.epoch + 1 + (own_index + server_count - self.epoch % server_count) % server_count
    }

    fn take_over(&mut self, ctx: &mut Ctx<'_, Self>) {
        let epoch = self.epoch;
        ctx.notable(|| Text::new("sl-takes-over").with("epoch", epoch));
        self.become_leader(ctx);
    }

    /// Starts leading in the current epoch.
    pub(super) fn become_leader(&mut self, ctx: &mut Ctx<'_, Self>) {
        let is_classic = self.rules.is_classic;
        self.leader = Some(self.me);
        self.was_leader = true;
        self.waits_for_followers = true;
        self.poll = None;
        self.excess_lag = None;
        self.durable = self.log.len() as u64;
        let next = self.durable + 1;
        let follower = Follower {
            next,
            next_at_last_heartbeat: if is_classic { next } else { 0 },
            ..Follower::default()
        };
        self.followers = self.peers.iter().map(|peer| (peer.0, follower)).collect();
        let epoch = self.epoch;
        let keep = self.durable;
        self.save(keep, &[], AfterSync::LeaderDurable { epoch, index: keep }, ctx);
        self.send_heartbeats(ctx);
        if !is_classic {
            self.inherited = keep;
            self.visible = keep;
            self.apply(ctx);
        }
    }

    /// Steps down after seeing a higher epoch whose leader is still unknown.
    pub(super) fn step_down_for_epoch(&mut self, epoch: u64, ctx: &mut Ctx<'_, Self>) {
        if self.leads() {
            ctx.notable(|| Text::new("sl-gives-way").with("epoch", epoch));
        }
        self.epoch = epoch;
        self.stop_leading(ctx);
    }

    fn stop_leading(&mut self, ctx: &Ctx<'_, Self>) {
        self.leader = None;
        self.was_leader = false;
        self.matched = 0;
        self.last_leader_contact = ctx.elapsed();
        self.followers.clear();
        self.pending_writes.clear();
        self.canceled.clear();
    }

    /// Steps down for a manual switchover, and discards the entries that were never sent to a follower.
    fn step_down_for_switchover(&mut self, ctx: &mut Ctx<'_, Self>) {
        ctx.notable(|| Text::new("sl-makes-way"));
        if !self.rules.waits_for_local_sync {
            self.send_remaining(ctx);
        }
        let keep = self.durable;
        self.stop_leading(ctx);
        self.truncate_log(keep, ctx);
        self.save(keep, &[], AfterSync::FollowerDurable { epoch: self.epoch, index: keep }, ctx);
    }

    /// Handles an operator's `promote` or `demote` action. Returns whether it applied.
    pub(super) fn handle_operator_action(&mut self, action: &str, ctx: &mut Ctx<'_, Self>) -> bool {
        match (action, self.leads(), self.rules.successor) {
            ("demote", true, _) => self.step_down_for_switchover(ctx),
            ("promote", false, Successor::Any) => self.promote(ctx),
            ("promote", false, Successor::MostAdvanced) => self.poll_peers(true, ctx),
            _ => return false,
        }
        true
    }

    pub(super) fn log_status(&self) -> LogStatus {
        let last_epoch = self.log.iter().next_back().map_or(0, |entry| entry.epoch);
        LogStatus {
            epoch: self.epoch,
            last: last_epoch,
            length: self.log.len() as u64,
            leads: self.leads(),
            leader_position: self.leader_position,
            is_lagging: self.excess_lag.is_some(),
        }
    }

    /// Polls all other servers for their log positions.
    pub(super) fn poll_peers(&mut self, is_manual: bool, ctx: &mut Ctx<'_, Self>) {
        self.start_poll(is_manual, Round::Poll, self.peers.len(), ctx);
    }

    fn start_poll(&mut self, is_manual: bool, round: Round, expected: usize, ctx: &mut Ctx<'_, Self>) {
        self.poll = Some(Poll {
            started_at: ctx.elapsed(),
            is_manual,
            round,
            expected_answers: expected,
            answers: Map::new(),
        });
        let request = Envelope::Server(ReplicationMessage::PositionRequest(self.log_status(), is_manual));
        ctx.send_all(self.peers.iter().copied(), &request);
        if expected == 0 {
            self.finish_poll(ctx);
        }
    }

    pub(super) fn handle_poll(
        &mut self,
        from: NodeId,
        peer_status: LogStatus,
        is_manual: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        self.learn_leader_position(peer_status.leader_position);
        if self.rules.claims_epoch && peer_status.epoch > self.epoch {
            // From now on this server acknowledges nothing to the old primary, even after a restart.
            self.step_down_for_epoch(peer_status.epoch, ctx);
            self.poll = None;
            self.save(self.log.len() as u64, &[], AfterSync::ReportPosition(from), ctx);
            return;
        }
        if is_manual && self.leads() {
            self.step_down_for_switchover(ctx);
        }
        ctx.send(from, Envelope::Server(ReplicationMessage::PositionResponse(self.log_status())));
        // The request contains the sender's position, so it also counts as an answer to this server's own
        // poll. For a restarted leader it may be a retransmission from before the sender took over.
        if !self.was_leader || self.rules.is_classic {
            self.handle_poll_answer(from, peer_status, ctx);
        }
    }

    pub(super) fn handle_poll_answer(
        &mut self,
        from: NodeId,
        peer_status: LogStatus,
        ctx: &mut Ctx<'_, Self>,
    ) {
        self.learn_leader_position(peer_status.leader_position);
        let Some(poll) = &mut self.poll else { return };
        if poll.round == Round::Claim && peer_status.epoch != self.epoch {
            return;
        }
        poll.answers.insert(from.0, peer_status);
        if poll.answers.len() == poll.expected_answers {
            self.finish_poll(ctx);
        }
    }

    /// Whether this many servers may choose a leader: they are most of the followers, and one of them has every confirmed write.
    pub(super) fn is_quorum(&self, servers: usize) -> bool {
        let needed = self.required_confirmations();
        2 * servers > self.peers.len() && (needed == 0 || servers + needed > self.peers.len())
    }

    /// Ends a poll. An operator's promotion goes ahead whatever the answers are, as `pg_promote` does.
    fn finish_poll(&mut self, ctx: &mut Ctx<'_, Self>) {
        let Some(Poll { is_manual, round, answers, .. }) = self.poll.take() else { return };
        self.last_leader_contact = ctx.elapsed();
        if !is_manual && !self.has_won_poll(&answers, ctx) {
            return;
        }
        if round == Round::Claim {
            return self.take_over(ctx);
        }
        self.epoch = answers.values().map(|other| other.epoch).fold(self.epoch, u64::max);
        if self.rules.claims_epoch {
            self.epoch = self.next_epoch();
            self.leader = None;
            self.start_poll(false, Round::Claim, answers.len(), ctx);
        } else {
            self.promote(ctx);
        }
    }

    /// Whether no other server leads, a quorum has answered, its lag is within the limits, and no answer shows a more
    /// advanced log.
    fn has_won_poll(&mut self, answers: &Map<u32, LogStatus>, ctx: &mut Ctx<'_, Self>) -> bool {
        if answers.values().any(|other| other.leads && other.epoch >= self.epoch) {
            return false;
        }
        let reachable = answers.len() + 1;
        let server_count = self.peers.len() + 1;
        if !self.is_quorum(reachable) {
            ctx.note(|| {
                Text::new("sl-too-few").with("here", reachable as u64).with("all", server_count as u64)
            });
            return false;
        }
        if !self.passes_lag_check(ctx) {
            return false;
        }
        let others = answers.iter().map(|(node, other)| (NodeId(*node), other));
        let best = others.max_by_key(|(node, other)| other.rank(*node));
        let more_advanced = best.filter(|(node, other)| other.rank(*node) > self.log_status().rank(self.me));
        if let Some((node, _)) = more_advanced {
            ctx.note(|| Text::new("sl-stands-back").with("node", node));
        }
        more_advanced.is_none()
    }

    /// How long this server waits before it takes over without a poll: one failover timeout for each place in
    /// line.
    pub(crate) fn takeover_delay(&self) -> Nanos {
        // The line consists of all servers but the leader, in the order of their ids.
        let is_ahead = |peer: &&NodeId| **peer < self.me && Some(**peer) != self.leader;
        let rank = if self.leads() { 0 } else { self.peers.iter().filter(is_ahead).count() as u64 };
        self.rules.failover_timeout.saturating_mul(rank + 1)
    }

    /// A restarted leader that could resume on its own gives a successor as long to answer as a follower would.
    pub(crate) fn poll_timeout(&self, poll: &Poll) -> Nanos {
        let may_be_replaced =
            self.was_leader && !self.rules.is_classic && !poll.is_manual && self.is_quorum(1);
        if may_be_replaced {
            self.rules.failover_timeout.max(self.rules.heartbeat)
        } else {
            self.rules.heartbeat
        }
    }

    /// With `successor: any`, the next follower in line takes over without a poll.
    pub(crate) fn skips_poll(&self) -> bool {
        self.rules.successor == Successor::Any && !self.was_leader
    }

    /// Takes over without a poll. A server that lags too far instead tells the next ones in line how far the leader had got.
    fn take_turn(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.passes_lag_check(ctx) {
            return self.promote(ctx);
        }
        self.last_leader_contact = ctx.elapsed();
        let status = Envelope::Server(ReplicationMessage::PositionResponse(self.log_status()));
        ctx.send_all(self.peers.iter().copied(), &status);
    }

    /// The periodic check: drops expired reads, ends an overdue poll, and starts a failover if the leader is
    /// silent.
    pub(super) fn check_leader(&mut self, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        self.waiting_reads.retain(|(_, deadline)| *deadline > now);
        let silence = now.saturating_sub(self.last_leader_contact);
        let skips_poll = self.skips_poll();
        let timed_out = |timeout| Text::new("sl-times-out").with("timeout", Arg::Time(timeout));
        match &self.poll {
            _ if self.leads() => {}
            Some(poll) if now - poll.started_at >= self.poll_timeout(poll) => self.finish_poll(ctx),
            Some(_) => {}
            None if skips_poll && self.rules.auto_failover && silence >= self.takeover_delay() => {
                ctx.note(|| timed_out(self.takeover_delay()));
                self.take_turn(ctx);
            }
            None if !skips_poll
                && (self.rules.auto_failover || self.was_leader)
                && silence >= self.rules.failover_timeout =>
            {
                ctx.note(|| timed_out(self.rules.failover_timeout));
                self.poll_peers(false, ctx);
            }
            None => {}
        }
    }
}
