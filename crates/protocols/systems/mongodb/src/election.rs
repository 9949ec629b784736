//! Elections (protocol version 1), triggered by a timeout, a priority takeover, a catch-up takeover or
//! `replSetStepUp`.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::disk::Write;
use super::message::{Ballot, Mongo, State, Vote};
use super::oplog::{Noop, Op, OpTime};
use super::params::Broken;
use super::server::{Effect, Server, ServerCtx, Timer};

const ELECTION: Purpose = Purpose::named("mongodb.election");

/// The maximum number of entries that a member may lag behind and still attempt a priority takeover.
const NEARLY: u64 = 1000;

/// Why a member stands for election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Why {
    /// The election timeout expired without contact with a primary.
    Silence,
    /// Priority takeover: the member's priority is higher than the primary's.
    Priority,
    /// Catch-up takeover: the member is ahead of a primary that is still catching up.
    Fresher,
    /// An operator ran `replSetStepUp`.
    Asked,
}

/// The state of an election that this member has called.
#[derive(Clone, Debug)]
pub struct Candidacy {
    /// The election's term.
    pub term: u64,
    /// Whether this is a dry run, which does not start a new term.
    pub dry: bool,
    /// The members that voted yes.
    pub votes: Vec<NodeId>,
    refused: Vec<NodeId>,
    /// In a catch-up takeover, the primary whose vote is required.
    primary: Option<NodeId>,
}

impl Server {
    /// A random offset for the election timeout, which makes split votes rare
    /// (`electionTimeoutOffsetLimitFraction`).
    fn offset(&mut self, ctx: &ServerCtx<'_>) -> Nanos {
        self.elections += 1;
        let most = u32::try_from(self.config.election / 100 * 15).unwrap_or(u32::MAX);
        u64::from(draw::below(ctx.draw(ELECTION, self.elections), most.max(1)))
    }

    /// Resets the election timeout, or stops it if this member is not an electable secondary.
    pub(super) fn postpone_election(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.state == State::Secondary && self.seat().electable() {
            let due = ctx.elapsed() + self.config.election + self.offset(ctx);
            self.election.at(due, Timer::Election, ctx);
        } else {
            self.election.stop();
        }
    }

    pub(super) fn election_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.election.fired(Timer::Election, ctx) {
            // Abandon the previous election, whose missing votes have timed out.
            self.candidacy = None;
            self.stand(Why::Silence, ctx);
        }
    }

    /// The message id of the reason why this member cannot stand now, if any. `why` adds the checks for a
    /// takeover.
    pub(super) fn hindrance(&self, why: Option<Why>, now: Nanos) -> Option<&'static str> {
        let others = self.peers.iter().filter(|peer| peer.up).map(|peer| peer.beat);
        let (mine, latest) = (self.applied(), others.max().unwrap_or_default().max(self.applied()));
        let primary = self.primary.and_then(|primary| self.knows(primary)).map(|peer| peer.applied);
        if !self.seat().electable() {
            Some("mongodb-hindered-priority")
        } else if self.state != State::Secondary {
            Some("mongodb-hindered-state")
        } else if !self.sees_majority() {
            Some("mongodb-hindered-majority")
        } else if self.frozen > now {
            Some("mongodb-hindered-frozen")
        } else if why == Some(Why::Priority) && (mine.term != latest.term || mine.at + NEARLY < latest.at) {
            Some("mongodb-hindered-behind")
        } else if why == Some(Why::Fresher)
            && (mine < latest || primary.is_none_or(|primary| mine <= primary) || mine.term >= self.term)
        {
            Some("mongodb-hindered-caught-up")
        } else {
            None
        }
    }

    /// Starts a dry-run election if this member is eligible. Returns whether it did.
    pub(super) fn stand(&mut self, why: Why, ctx: &mut ServerCtx<'_>) -> bool {
        self.takeover.stop();
        self.postpone_election(ctx);
        if self.candidacy.is_some() {
            return false;
        }
        if let Some(hindrance) = self.hindrance(Some(why), ctx.elapsed()) {
            ctx.note(|| Text::new(hindrance));
            return false;
        }
        let term = self.term;
        ctx.note(|| {
            let id = match why {
                Why::Silence => "mongodb-asks-silence",
                Why::Priority => "mongodb-asks-priority",
                Why::Fresher => "mongodb-asks-fresher",
                Why::Asked => "mongodb-asks-asked",
            };
            Text::new(id).with("term", term)
        });
        let primary = self.primary.filter(|_| why == Why::Fresher);
        self.candidacy =
            Some(Candidacy { term, dry: true, votes: vec![self.me], refused: Vec::new(), primary });
        self.request_votes(true, ctx);
        true
    }

    fn request_votes(&mut self, dry: bool, ctx: &mut ServerCtx<'_>) {
        self.asked += 1;
        let ballot = Ballot { number: self.asked, term: self.term, dry, last: self.applied() };
        let voters =
            self.set.0.iter().filter(|seat| seat.votes && seat.node != self.me).map(|seat| seat.node);
        for voter in voters.collect::<Vec<_>>() {
            Self::say(voter, Mongo::RequestVotes(ballot), ctx);
        }
        self.poll(ctx);
    }

    /// Starts the real election by incrementing the term and persisting a vote for itself.
    fn run_for(&mut self, ctx: &mut ServerCtx<'_>) {
        self.term += 1;
        let term = self.term;
        self.vote = Some((term, self.me));
        ctx.note(|| Text::new("mongodb-stands").with("term", term));
        self.candidacy =
            Some(Candidacy { term, dry: false, votes: Vec::new(), refused: Vec::new(), primary: None });
        self.journal_buffer.push(Write::Vote(term, self.me));
        if let Some(Effect::Own(term)) = self.after_sync(Effect::Own(term), ctx) {
            self.ask_for_votes(term, ctx);
        }
    }

    /// Requests votes once this member's own vote is on disk.
    pub(super) fn ask_for_votes(&mut self, term: u64, ctx: &mut ServerCtx<'_>) {
        let me = self.me;
        if let Some(candidacy) = self.candidacy.as_mut().filter(|it| !it.dry && it.term == term) {
            candidacy.votes.push(me);
            self.request_votes(false, ctx);
        }
    }

    /// Handles a vote request.
    pub(super) fn vote_on(&mut self, from: NodeId, ballot: Ballot, ctx: &mut ServerCtx<'_>) {
        self.hear_term(ballot.term, ctx);
        let seat = |node| self.set.seat(node).map_or(0, |seat| seat.priority);
        let better = self.peers.iter().find(|peer| {
            peer.up && peer.state == State::Primary && peer.node != from && seat(peer.node) >= seat(from)
        });
        let voted = self.vote.filter(|(term, _)| !ballot.dry && *term == ballot.term);
        let refusal = if ballot.term < self.term {
            Some(Text::new("mongodb-refuses-term").with("term", self.term))
        } else if ballot.last < self.applied() && self.config.broken != Broken::StaleVotes {
            Some(
                Text::new("mongodb-refuses-stale")
                    .with("last", ballot.last.at)
                    .with("mine", self.applied().at),
            )
        } else if let Some((term, other)) = voted {
            Some(Text::new("mongodb-refuses-voted").with("other", other).with("term", term))
        } else {
            let sees = better.filter(|_| self.arbiter()).map(|peer| peer.node);
            sees.map(|primary| Text::new("mongodb-refuses-sees").with("primary", primary))
        };
        let vote = Vote { number: ballot.number, term: self.term };
        if let Some(refusal) = refusal {
            ctx.note(|| refusal.with("candidate", from));
            return Self::say(from, Mongo::No(vote), ctx);
        }
        if ballot.dry {
            return Self::say(from, Mongo::Yes(vote), ctx);
        }
        self.vote = Some((ballot.term, from));
        self.journal_buffer.push(Write::Vote(ballot.term, from));
        if let Some(Effect::Tell(to, message)) = self.after_sync(Effect::Tell(from, Mongo::Yes(vote)), ctx) {
            Self::say(to, message, ctx);
        }
    }

    /// Handles a voter's response.
    pub(super) fn voted(&mut self, from: NodeId, vote: Vote, yes: bool, ctx: &mut ServerCtx<'_>) {
        self.heard(from, ctx);
        self.hear_term(vote.term, ctx);
        let asked = self.asked;
        let Some(candidacy) = self.candidacy.as_mut().filter(|_| vote.number == asked) else { return };
        // Count each vote once and only for its own term, because messages can be duplicated or delayed.
        let side = if yes { &mut candidacy.votes } else { &mut candidacy.refused };
        if !side.contains(&from) && (!yes || vote.term == candidacy.term) {
            side.push(from);
        }
        self.poll(ctx);
    }

    /// Counts the votes.
    fn poll(&mut self, ctx: &mut ServerCtx<'_>) {
        let (majority, all) = (self.set.majority(), self.set.0.iter().filter(|seat| seat.votes).count());
        let Some(candidacy) = &self.candidacy else { return };
        let (dry, votes) = (candidacy.dry, candidacy.votes.len());
        let agrees = candidacy.primary.is_none_or(|primary| candidacy.votes.contains(&primary));
        let vetoed = candidacy.primary.is_some_and(|primary| candidacy.refused.contains(&primary));
        if votes >= majority && agrees {
            self.candidacy = None;
            if dry { self.run_for(ctx) } else { self.win(votes, ctx) }
        } else if vetoed || candidacy.refused.len() + majority > all {
            self.candidacy = None;
            ctx.note(|| Text::new("mongodb-too-few"));
        }
    }

    /// Becomes primary-elect. Before accepting writes, it catches up with the most advanced reachable member.
    fn win(&mut self, votes: usize, ctx: &mut ServerCtx<'_>) {
        let term = self.term;
        ctx.notable(|| Text::new("mongodb-elected").with("term", term).with("votes", votes as u64));
        (self.state, self.writable, self.primary) = (State::Primary, false, Some(self.me));
        (self.first, self.target, self.catches) = (OpTime::NEVER, OpTime::default(), true);
        self.election.stop();
        self.takeover.stop();
        self.drop_source();
        self.beat_all(true, ctx);
        self.watch_liveness(ctx);
        if self.peers.is_empty() || !self.config.catch_up {
            return self.lead(ctx);
        }
        self.choose(ctx);
    }

    /// Sets the catch-up target, or ends catch-up, once every member's heartbeat has been answered or has
    /// failed.
    pub(super) fn catch_up(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.state != State::Primary || !self.catches || !self.peers.iter().all(|peer| peer.fresh) {
            return;
        }
        let latest = self.peers.iter().filter(|peer| peer.up).map(|peer| peer.beat).max().unwrap_or_default();
        if latest <= self.oplog.last() {
            return self.lead(ctx);
        }
        if self.target != latest {
            self.target = latest;
            let missing = latest.at.saturating_sub(self.oplog.last().at);
            ctx.notable(|| Text::new("mongodb-catches-up").with("count", missing));
        }
    }

    /// Starts accepting writes. Committing the term's first entry also commits all earlier entries.
    pub(super) fn lead(&mut self, ctx: &mut ServerCtx<'_>) {
        self.catches = false;
        self.drop_source();
        self.first = self.log(Op::Noop(Noop::NewPrimary), ctx);
        self.writable = true;
        let term = self.term;
        ctx.notable(|| Text::new("mongodb-leads").with("term", term));
        self.flush(ctx);
        self.count();
        self.noop_soon(ctx);
    }

    /// Steps down. Writes that were waiting for their write concern may still commit, or may be rolled back.
    pub(super) fn step_down(&mut self, ctx: &mut ServerCtx<'_>) {
        (self.state, self.writable, self.catches) = (State::Secondary, false, false);
        self.primary = None;
        self.liveness.stop();
        self.noop.stop();
        self.leaving.stop();
        self.give_up_waiting(ctx);
        self.drop_source();
        self.postpone_election(ctx);
        self.choose_soon(ctx);
    }

    /// Adopts a higher term, and steps down if this member is the primary.
    pub(super) fn hear_term(&mut self, term: u64, ctx: &mut ServerCtx<'_>) {
        if term <= self.term {
            return;
        }
        if self.state == State::Primary {
            ctx.notable(|| Text::new("mongodb-new-term").with("term", term));
            self.step_down(ctx);
        }
        self.term = term;
        self.candidacy = None;
    }

    /// Schedules a priority or catch-up takeover, if needed, after a heartbeat response from the primary.
    pub(super) fn consider_takeover(&mut self, primary: NodeId, ctx: &mut ServerCtx<'_>) {
        if self.state != State::Secondary || self.primary != Some(primary) || self.takeover.waits() {
            return;
        }
        let mine = self.seat();
        let lower = self.set.seat(primary).is_some_and(|seat| seat.priority < mine.priority);
        let behind = self.knows(primary).is_some_and(|peer| peer.applied < self.oplog.last());
        let fresher = self.config.catch_up && behind && self.oplog.last().term < self.term;
        let rank = self.set.rank(mine.priority);
        let patience = if fresher && !(lower && rank == 0) {
            // catchUpTakeoverDelayMillis: three election timeouts, by default.
            3 * self.config.election
        } else if lower && mine.electable() {
            self.config.election * (rank + 1) + self.offset(ctx)
        } else {
            return;
        };
        self.takes = if fresher && !lower { Why::Fresher } else { Why::Priority };
        self.takeover.at(ctx.elapsed() + patience, Timer::Takeover, ctx);
    }

    pub(super) fn takeover_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.takeover.fired(Timer::Takeover, ctx)
            && self.state == State::Secondary
            && self.primary.is_some()
        {
            self.stand(self.takes, ctx);
        }
    }

    /// Handles `replSetStepUp`. An election handoff skips the dry run, because the old primary knows that
    /// this member is caught up.
    pub(super) fn asked_to_stand(&mut self, handed_over: bool, ctx: &mut ServerCtx<'_>) -> bool {
        if !handed_over {
            return self.stand(Why::Asked, ctx);
        }
        let able = self.candidacy.is_none() && self.hindrance(None, ctx.elapsed()).is_none();
        if able {
            self.postpone_election(ctx);
            self.run_for(ctx);
        }
        able
    }

    /// Handles `replSetStepDown`: blocks writes, and hands over once a majority has caught up.
    pub(super) fn leave(&mut self, ctx: &mut ServerCtx<'_>) -> bool {
        let leads = self.writable;
        if leads {
            self.writable = false;
            // secondaryCatchUpPeriodSecs is as long as the election timeout, by default.
            self.leaving.at(ctx.elapsed() + self.config.election, Timer::Leave, ctx);
            ctx.note(|| Text::new("mongodb-leaving"));
        }
        leads
    }

    /// Cancels the step-down because the secondaries did not catch up in time.
    pub(super) fn leave_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.leaving.fired(Timer::Leave, ctx) && self.state == State::Primary {
            self.writable = true;
            ctx.notable(|| Text::new("mongodb-stays"));
        }
    }

    pub(super) fn try_to_leave(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.leaving.waits() {
            return;
        }
        let last = self.oplog.last();
        let has = |node: NodeId| self.knows(node).is_some_and(|peer| peer.applied >= last);
        let votes = self.set.0.iter().filter(|seat| seat.votes && !seat.arbiter);
        let caught_up = votes.filter(|seat| seat.node == self.me || has(seat.node)).count();
        let able = |node: NodeId| {
            self.knows(node).is_some_and(|peer| peer.up && peer.electable && peer.state == State::Secondary)
        };
        let mut next: Option<(u64, NodeId)> = None;
        for seat in self.set.0.iter().filter(|seat| seat.node != self.me && has(seat.node) && able(seat.node))
        {
            if next.is_none_or(|(priority, _)| seat.priority > priority) {
                next = Some((seat.priority, seat.node));
            }
        }
        if let Some((_, next)) = next.filter(|_| caught_up >= self.set.write_majority()) {
            ctx.notable(|| Text::new("mongodb-hands-over").with("next", next));
            // stepDownSecs is six election timeouts, by default.
            self.frozen = ctx.elapsed() + 6 * self.config.election;
            self.step_down(ctx);
            Self::say(next, Mongo::StepUp, ctx);
        }
    }
}
