//! A replica's state, and the steps that every event goes through.
//!
//! A replica multicasts a message only once the log records behind it are on disk. It then also delivers the message to
//! itself, so its own vote counts no earlier than it does at the others.

mod checkpoints;
mod normal_case;
mod recovery;
mod view_change;

use std::mem;
use std::sync::Arc;

use netsplit_parts::client::ClientMessage;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::store::Store;
use netsplit_sim::node::Storage;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::{NodeId, digest};

use crate::log::{Log, Record, Slot};
use crate::member::Ctx;
use crate::message::{Checkpoint, Command, NewView, Pbft, Proposal, Snapshot, ViewChange, Vote};
use crate::params::{Config, PlantedBug};
use crate::quorums::{Quorums, Signers};
use crate::transcript::{Step, Transcript};
use crate::watch::Decision;
use recovery::Recovery;
use view_change::ViewTimer;

/// The votes for one proposal.
#[derive(Clone, Copy, Default, Hash)]
pub(crate) struct Tally {
    /// The backups that have sent a prepare, and the primary, whose pre-prepare takes the place of one.
    pub prepares: Signers,
    pub commits: Signers,
}

/// A request that the replica knows of, but has not executed.
#[derive(Clone, Copy, Hash)]
pub(crate) struct Waiting {
    pub command: Command,
    /// The client's attempt, which the reply repeats.
    attempt: u32,
    /// Whether it has a sequence number in the current view.
    pub(crate) is_assigned: bool,
}

#[derive(Clone)]
pub(crate) struct Replica {
    pub me: NodeId,
    pub config: Config,
    pub quorums: Quorums,
    pub log: Log,
    pub store: Store,
    /// The last sequence number that `store` reflects.
    pub executed: u64,
    /// The unexecuted requests, oldest first.
    pub waiting: Vec<Waiting>,
    /// The votes in this view and in later ones.
    pub tallies: Map<Vote, Tally>,
    /// Pre-prepares that have overtaken their view's new-view message, by sequence number.
    early_proposals: Map<u64, Proposal>,
    /// The replica's own checkpoints that are not stable yet.
    unstable: Vec<Arc<Snapshot>>,
    checkpoint_votes: Map<Checkpoint, Signers>,
    /// Each replica's request for the highest view.
    view_changes: Map<u32, Arc<ViewChange>>,
    /// The latest new-view message that its primary has sent.
    announced_view: Option<Arc<NewView>>,
    pub view_timer: Option<ViewTimer>,
    /// The number of view changes since the last new request was executed.
    view_change_streak: u32,
    recovery: Recovery,
    /// The multicasts that wait for the next sync.
    outbox: Vec<Pbft>,
    disk: Durable<Vec<Pbft>, Record>,
    is_syncing: bool,
    /// The number of state transfers since the replica started.
    pub state_transfers: u64,
    /// The decisions of the latest event, for the watch.
    pub decisions: DisplayOnly<Vec<Decision>>,
    pub transcript: DisplayOnly<Transcript>,
}

impl Replica {
    pub(crate) fn new(me: NodeId, config: Config, quorums: Quorums) -> Self {
        Self {
            me,
            config,
            quorums,
            log: Log::default(),
            store: Store::default(),
            executed: 0,
            waiting: Vec::new(),
            tallies: Map::new(),
            early_proposals: Map::new(),
            unstable: Vec::new(),
            checkpoint_votes: Map::new(),
            view_changes: Map::new(),
            announced_view: None,
            view_timer: None,
            view_change_streak: 0,
            recovery: Recovery::default(),
            outbox: Vec::new(),
            disk: Durable::default(),
            is_syncing: false,
            state_transfers: 0,
            decisions: DisplayOnly::default(),
            transcript: DisplayOnly::default(),
        }
    }

    fn primary(&self) -> NodeId {
        self.quorums.primary(self.log.view)
    }

    pub(crate) fn is_primary(&self) -> bool {
        self.primary() == self.me && !self.log.is_changing_view
    }

    /// Returns the number of matching votes that this replica waits for.
    pub(crate) fn quorum(&self) -> u32 {
        (self.quorums.size - u32::from(self.config.broken == PlantedBug::SmallQuorum)).max(1)
    }

    /// Runs an event's handler, and then everything that the new state calls for.
    pub(crate) fn run_handler(&mut self, ctx: &mut Ctx<'_>, handler: impl FnOnce(&mut Self, &mut Ctx<'_>)) {
        self.decisions.clear();
        self.disk.retry(ctx);
        handler(self, ctx);
        self.follow_up(ctx);
    }

    fn follow_up(&mut self, ctx: &mut Ctx<'_>) {
        self.propose_waiting(ctx);
        // Only one sync runs at a time, and the next covers everything that was written meanwhile.
        while !self.is_syncing && !self.outbox.is_empty() {
            match self.disk.when_durable(mem::take(&mut self.outbox), ctx) {
                Some(messages) => self.multicast(messages, ctx),
                None => self.is_syncing = true,
            }
            self.propose_waiting(ctx);
        }
        self.update_view_timer(ctx);
        self.arm_status_timer(ctx);
    }

    pub(crate) fn on_synced(&mut self, ticket: u64, ctx: &mut Ctx<'_>) {
        for messages in self.disk.synced(ticket) {
            self.is_syncing = false;
            self.multicast(messages, ctx);
        }
    }

    fn multicast(&mut self, messages: Vec<Pbft>, ctx: &mut Ctx<'_>) {
        for message in messages {
            self.send_to_others(message.clone(), ctx);
            self.dispatch(self.me, message, ctx);
        }
    }

    fn send_to_others(&self, message: Pbft, ctx: &mut Ctx<'_>) {
        ctx.send_all(self.quorums.all().filter(|replica| *replica != self.me), &Envelope::Server(message));
    }

    fn write(&mut self, record: Record, ctx: &mut Ctx<'_>) {
        self.log.apply(record.clone());
        self.disk.write(record, ctx);
    }

    pub(crate) fn receive(&mut self, from: NodeId, message: Envelope<Pbft>, ctx: &mut Ctx<'_>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => {
                let command = Command { client: request.client, operation: request.operation };
                self.on_request(Step::Request, command, request.attempt, ctx);
            }
            Envelope::Client(_) => {}
            Envelope::Server(message) => {
                self.transcript.record(ctx.physical_sender(), &message);
                self.dispatch(from, message, ctx);
            }
        }
    }

    fn dispatch(&mut self, from: NodeId, message: Pbft, ctx: &mut Ctx<'_>) {
        match message {
            Pbft::PrePrepare(proposal) => self.on_pre_prepare(from, proposal, ctx),
            Pbft::Prepare(vote) => self.on_vote(from, vote, |tally| &mut tally.prepares, ctx),
            Pbft::Commit(vote) => self.on_vote(from, vote, |tally| &mut tally.commits, ctx),
            Pbft::Checkpoint(checkpoint) => self.on_checkpoint(from, checkpoint, ctx),
            Pbft::ViewChange(change) => self.on_view_change(from, change, ctx),
            Pbft::NewView(new_view) => self.on_new_view(from, new_view, ctx),
            Pbft::Resend(command) => self.on_request(Step::Resend, command, 0, ctx),
            Pbft::Forward(command) => self.on_forward(command, ctx),
            Pbft::Status(status) => self.on_status(from, &status, ctx),
            Pbft::StableCheckpoint(checkpoint) => self.on_stable(from, checkpoint, ctx),
            Pbft::Fetch => send(from, Pbft::State(Arc::clone(&self.log.snapshot)), ctx),
            Pbft::State(snapshot) => self.on_state(from, snapshot, ctx),
        }
    }

    pub(crate) fn digest(&self) -> u64 {
        let votes = (&self.tallies, &self.early_proposals, &self.checkpoint_votes, &self.view_changes);
        let progress = (self.executed, self.store.digest(), self.view_change_streak, &self.recovery);
        digest::hashed(&(&self.log, &self.waiting, &self.outbox, votes, progress))
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        // The disk has a second copy of the slots.
        size_of::<Self>()
            + 2 * self.log.slots.len() * size_of::<(u64, Slot)>()
            + self.tallies.len() * size_of::<(Vote, Tally)>()
            + size_of_val(&self.waiting[..])
            + self.store.heap_bytes()
            + self.transcript.heap_bytes()
    }
}

fn send(to: NodeId, message: Pbft, ctx: &mut Ctx<'_>) {
    ctx.send(to, Envelope::Server(message));
}
