//! A site accepts writes from clients and applies the changes from its sources.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Conditional, Function};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Detail, NodeView, Text};

use super::channel::Channels;
use super::state::{Change, MAX_SITES, SiteState, Write};
use super::{Config, Conflicts, PlantedBug, Topology, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::messages;

messages! {
    #[derive(PartialEq, Eq, Hash)]
    pub enum ReplicationMessage {
        /// The changes after this position in the sender's log.
        Changes(u64, Arc<[Change]>): Append Square,
        /// Asks a source to stream its log after this position (`COM_BINLOG_DUMP`).
        BinlogDump(u64): VoteRequest Triangle "Connect",
        /// A heartbeat from an idle source, with its current log position.
        Heartbeat(u64): Gossip HollowSquare (heartbeat),
        /// Tells a replica that the source has lost the connection.
        ConnectionClosed: Vote HollowCircle "Connection closed",
    } by hand
}

impl Message for ReplicationMessage {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        digest::hashed(self)
    }
    fn bytes(&self) -> u32 {
        if let Self::Changes(_, changes) = self { 64 + 64 * changes.len() as u32 } else { 64 }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Reconnect to this source.
    Connect(u32),
    /// Check whether this source has timed out.
    SourceTimeout(u32),
    /// Send a heartbeat to this replica, if this connection is still current.
    Heartbeat(u32, u64),
}

/// An action that waits until all earlier writes are durable.
#[derive(Clone, Copy, Debug)]
enum AfterSync {
    Answer(Request, Answer),
    /// Streams the log up to this position.
    Send(u64),
    /// Records the acknowledgment of the local write with this sequence number, which arrived at this time (ns of
    /// elapsed time).
    Acknowledge(u32, Nanos),
}

/// Tracks which local writes were acknowledged, because only those count as lost when they are dropped.
#[derive(Clone, Debug, Default)]
pub(super) struct Acknowledgments {
    /// How long a client waits for a reply, or 0 for no limit.
    client_timeout: Nanos,
    /// The sequence number of each write that was not acknowledged in time, and whether it has been dropped.
    pending: Map<u32, bool>,
    /// The number of acknowledged writes that were dropped.
    pub(super) dropped: u64,
}

/// One leader in a multi-leader cluster.
#[derive(Clone, Debug)]
pub struct Site {
    pub(super) config: Arc<Config>,
    me: NodeId,
    pub(super) site_count: u32,
    /// The in-memory copy of the durable state.
    pub state: SiteState,
    disk: Durable<AfterSync, Write>,
    /// The length of the log that is on disk. Only that part is sent to replicas.
    pub(super) durable_end: u64,
    pub(super) channels: Channels,
    /// The number of local writes that lost to a write that had not seen them.
    pub dropped: u64,
    /// The number of versions overwritten by a causally older one.
    pub(crate) undone: u64,
    /// The number of changes applied a second time.
    pub(crate) duplicates_applied: u64,
    /// The number of merges that removed a version which the incoming change had not seen.
    pub(super) lossy_merges: u64,
    /// The loser and the winner of the latest conflict that dropped a write.
    pub(super) last_conflict: DisplayOnly<Option<(Change, Change)>>,
    pub(super) acknowledgments: DisplayOnly<Acknowledgments>,
}

impl Site {
    pub(super) fn new(config: Config, me: NodeId, sites: u32, client_timeout: Nanos) -> Self {
        let channels = Channels::new(config.topology, me.0, sites);
        Self {
            config: Arc::new(config),
            me,
            site_count: sites,
            state: SiteState::default(),
            disk: Durable::default().with_group_commit(),
            durable_end: 0,
            channels,
            dropped: 0,
            undone: 0,
            duplicates_applied: 0,
            lossy_merges: 0,
            last_conflict: DisplayOnly::default(),
            acknowledgments: DisplayOnly::new(Acknowledgments {
                client_timeout,
                ..Acknowledgments::default()
            }),
        }
    }

    /// Whether this site accepted the write, and has not acknowledged it within the client's timeout.
    pub(super) fn is_unacknowledged(&self, change: &Change) -> bool {
        change.site == self.me.0 && self.acknowledgments.pending.contains_key(&change.number)
    }

    fn count_lost_write(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.acknowledgments.dropped += 1;
        ctx.count_for_scene(crate::scene::DROPPED_WRITES);
    }

    /// Whether this site forwards the changes that it receives.
    pub(crate) fn forwards_changes(&self) -> bool {
        match self.config.topology {
            Topology::AllToAll => false,
            Topology::Ring => true,
            Topology::Star => self.me.0 == 0,
        }
    }

    /// Counts the stored versions that merging `write` must keep, because it has not seen them.
    fn unseen_versions(&self, write: &Write) -> Option<usize> {
        if write.rule != Conflicts::Merge || write.is_local {
            return None;
        }
        let change = write.change?;
        let versions = self.state.items.get(&change.key)?;
        Some(versions.iter().filter(|version| **version != change && !change.covers(version)).count())
    }

    fn store(&mut self, write: Write, ctx: &mut Ctx<'_, Self>) {
        let unseen_before = self.unseen_versions(&write);
        let effect = self.state.apply_write(&write);
        if self.unseen_versions(&write) < unseen_before {
            self.lossy_merges += 1;
        }
        self.disk.write(write, ctx);
        if effect.undone {
            self.undone += 1;
        }
        let Some(change) = write.change else { return };
        let winner_site = self.state.visible_version(change.key).map_or(change.site, |winner| winner.site);
        if let Some(lost) = effect.dropped {
            *self.last_conflict = self.state.visible_version(change.key).map(|winner| (lost, *winner));
        }
        match effect.dropped {
            // Report a lost write only once, at the site that accepted it.
            Some(lost) if lost.site == self.me.0 => {
                self.dropped += 1;
                match self.acknowledgments.pending.get_mut(&lost.number) {
                    Some(is_dropped) => *is_dropped = true,
                    None => self.count_lost_write(ctx),
                }
                let clock = ctx.clock();
                ctx.notable(|| {
                    let winner_time = self.state.visible_version(lost.key).map_or(0, |winner| winner.time);
                    Text::new("ml-drops")
                        .with("client", lost.client)
                        .with("key", lost.key)
                        .with("site", NodeId(winner_site))
                        .with("age", Arg::Time(clock.saturating_sub(lost.time)))
                        .with("ahead", Arg::Time(winner_time.saturating_sub(clock)))
                });
            }
            _ if effect.conflict => {
                ctx.note(|| {
                    Text::new("ml-conflict").with("key", change.key).with("site", NodeId(winner_site))
                });
            }
            _ => {}
        }
    }

    fn accept_write(&mut self, request: &Request, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let site = self.me.0;
        let number = self.state.applied_up_to[site as usize] + 1;
        let mut version_vector = [0; MAX_SITES];
        let mut depth = 0;
        for version in self.state.items.get(&op.key).into_iter().flatten() {
            version_vector
                .iter_mut()
                .zip(version.version_vector)
                .for_each(|(mine, theirs)| *mine = theirs.max(*mine));
            depth = version.depth.max(depth);
        }
        version_vector[site as usize] = number;
        let client = request.client;
        let time = ctx.clock();
        let change = Change {
            site,
            number,
            client,
            key: op.key,
            value: op.value,
            version_vector,
            depth: depth + 1,
            time,
        };
        let rule = self.config.conflicts;
        let broken = self.config.broken;
        let write = Write { change: Some(change), is_local: true, logged: true, from: None, rule, broken };
        self.store(write, ctx);
        self.acknowledgments.pending.insert(number, false);
        self.after_sync(AfterSync::Acknowledge(number, ctx.elapsed()), ctx);
    }

    fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let current_value = self.state.visible_version(op.key).map(|version| version.value);
        let answer = match op.function {
            Function::Read | Function::Call => Answer::Ok(current_value),
            Function::Write => {
                self.accept_write(&request, ctx);
                Answer::Ok(None)
            }
            Function::Cas => {
                let matches_expected = current_value.unwrap_or(0) == op.expected;
                if matches_expected {
                    self.accept_write(&request, ctx);
                }
                Answer::Ok(Conditional::applied_if(matches_expected).encode())
            }
            _ => Answer::Refused(Cause::Unavailable),
        };
        self.after_sync(AfterSync::Answer(request, answer), ctx);
        self.after_sync(AfterSync::Send(self.state.log.len() as u64), ctx);
    }

    /// Applies the changes that follow position `after` in a source's log.
    fn apply_changes(&mut self, from: NodeId, after: u64, changes: &[Change], ctx: &mut Ctx<'_, Self>) {
        let position = self.state.source_positions.get(&from.0).copied().unwrap_or(0);
        if !self.channels.record_contact(from, after <= position, ctx.elapsed()) {
            return self.connect(from.0, ctx);
        }
        if after <= position {
            for (change, change_position) in
                changes.iter().zip(after + 1..).filter(|(_, change_position)| *change_position > position)
            {
                let is_duplicate = change.site == self.me.0
                    || change.number <= self.state.applied_up_to[change.site as usize];
                let applies = !is_duplicate || self.config.broken == PlantedBug::ReplicationLoop;
                if is_duplicate && applies {
                    self.duplicates_applied += 1;
                }
                let write = Write {
                    change: applies.then_some(*change),
                    is_local: false,
                    logged: self.forwards_changes(),
                    from: Some((from.0, change_position)),
                    rule: self.config.conflicts,
                    broken: self.config.broken,
                };
                self.store(write, ctx);
            }
        }
        self.after_sync(AfterSync::Send(self.state.log.len() as u64), ctx);
    }

    fn after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        if let Some(action) = self.disk.when_durable(action, ctx) {
            self.run_after_sync(action, ctx);
        }
    }

    fn run_after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        match action {
            AfterSync::Answer(request, answer) => request.reply(answer, ctx),
            AfterSync::Send(until) => {
                self.durable_end = self.durable_end.max(until);
                self.channels.send(&self.state.log, self.durable_end, ctx);
            }
            AfterSync::Acknowledge(number, arrived_at) => {
                let Acknowledgments { client_timeout, pending, .. } = &mut *self.acknowledgments;
                let is_in_time = *client_timeout == 0 || ctx.elapsed() - arrived_at < *client_timeout;
                if is_in_time && pending.remove(&number) == Some(true) {
                    self.count_lost_write(ctx);
                }
            }
        }
    }
}

impl Node for Site {
    type Message = Envelope<ReplicationMessage>;
    type Timer = Timer;
    type Disk = SiteState;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &SiteState, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        self.durable_end = self.state.log.len() as u64;
        let sources: Vec<u32> = self.channels.sources().collect();
        for site in sources {
            self.connect(site, ctx);
            ctx.set_timer(self.config.silence, Timer::SourceTimeout(site));
        }
    }

    fn keep_display_state(&mut self, crashed: Self) {
        self.acknowledgments.pending = crashed.acknowledgments.into_inner().pending;
    }

    fn recall(&mut self, disk: &SiteState) -> bool {
        self.state = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<ReplicationMessage>, ctx: &mut Ctx<'_, Self>) {
        self.disk.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(ReplicationMessage::Changes(after, changes)) => {
                self.apply_changes(from, after, &changes, ctx)
            }
            Envelope::Server(ReplicationMessage::BinlogDump(position)) => {
                self.start_binlog_dump(from, position, ctx)
            }
            Envelope::Server(ReplicationMessage::ConnectionClosed) => self.reconnect(from, ctx),
            Envelope::Server(ReplicationMessage::Heartbeat(end)) => self.apply_changes(from, end, &[], ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.disk.retry(ctx);
        match timer {
            Timer::Connect(site) => self.retry_connect(site, ctx),
            Timer::SourceTimeout(site) => self.check_source_timeout(site, ctx),
            Timer::Heartbeat(to, number) => self.send_heartbeat(to, number, ctx),
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        self.disk.retry(ctx);
        self.on_connection_reset(peer, ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        for action in self.disk.synced(ticket) {
            self.run_after_sync(action, ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<ReplicationMessage>) -> Nanos {
        self.config.service
    }

    fn heap_bytes(&self) -> usize {
        let versions: usize =
            self.state.items.values().map(|stored| 48 + stored.len() * size_of::<Change>()).sum();
        // The state exists both in memory and on disk.
        2 * (self.state.log.heap_bytes() + versions) + 1_024
    }

    fn digest(&self) -> u64 {
        let versions = self.state.items.values().flatten();
        let fields =
            versions.flat_map(|version| [version.key, version.value, version.time, u64::from(version.site)]);
        let digest = Digest::new().all(fields).all(self.state.applied_up_to.map(u64::from));
        digest
            .add(self.state.log.len() as u64)
            .add(self.durable_end)
            .all(self.channels.digest_fields())
            .add(self.dropped)
            .add(u64::from(self.site_count))
            .end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::site_view(self, status, detail)
    }
}
