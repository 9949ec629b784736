//! The donor side of a migration (`MigrationSourceManager`). The donor lets the recipient clone the range,
//! blocks writes and then reads in the critical section, and asks the config servers to commit. After a
//! failover, the new primary asks them for the outcome.
//!
//! "Recovery documents" are the records of a migration that a shard replicates, so that a new primary can finish it.
//! "Orphans" are documents that remain on a shard that does not own their range.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::Text;

use super::member::write_documents;
use super::message::{Command, Response};
use super::routing_table::{KEY_SPACE_END, Move, RecoveryKind, Version};
use super::shard::{AfterCommit, Shard, with_range};
use super::{Member, PlantedBug, Timer};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    /// Persisting the recovery documents.
    Recording,
    /// The recipient is cloning the range.
    Copying,
    /// Writes are blocked while the recipient fetches the last changes.
    Finishing,
    /// Reads are blocked too, while the config servers decide.
    Committing,
    /// The migration has committed, and the recipient is being told.
    Committed,
    /// The migration was aborted, and the recipient's copies are deleted.
    Aborted,
}

#[derive(Clone, Debug)]
pub(crate) struct Donation {
    pub migration: Move,
    pub phase: Phase,
    /// The range's version before the migration.
    version: Version,
    /// The keys of the documents that have changed since the migration began.
    pub(super) changes: Vec<u64>,
    /// The caller to notify when the migration ends, and its call number.
    caller: Option<(NodeId, u64)>,
    poll_count: u32,
    /// The new major version once the migration has committed, and otherwise 0.
    major: u32,
    /// Whether the recipient has acknowledged the outcome.
    is_released: bool,
}

impl Donation {
    fn new(migration: Move, phase: Phase, version: Version, caller: Option<(NodeId, u64)>) -> Self {
        let changes = Vec::new();
        Self { migration, phase, version, changes, caller, poll_count: 0, major: 0, is_released: false }
    }

    pub(super) fn blocks(&self, is_write: bool) -> bool {
        match self.phase {
            Phase::Recording | Phase::Copying | Phase::Aborted => false,
            Phase::Finishing => is_write,
            Phase::Committing | Phase::Committed => true,
        }
    }
}

impl Shard {
    fn donation(&mut self, id: u8) -> Option<&mut Donation> {
        self.donations.iter_mut().find(|donation| donation.migration.id == id)
    }

    /// Handles `moveRange`: donates up to one range size of data, starting at `position`.
    pub(super) fn handle_move_range(
        &mut self,
        from: NodeId,
        number: u64,
        id: u8,
        position: u32,
        recipient: u8,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if let Some(donation) = self.donation(id) {
            donation.caller = Some((from, number));
            return;
        }
        let Some(table) = self.cached_table.clone() else {
            self.refresh(ctx);
            return Self::respond(from, number, Response::Failed, ctx);
        };
        let owned_chunk =
            table.chunk_at(position).filter(|(chunk, _)| chunk.shard == self.set && chunk.from == position);
        let is_busy = self.incoming.is_some()
            || !self.donations.is_empty() && self.plan.config.broken != PlantedBug::ConcurrentMigrations;
        let Some((chunk, mut end)) = owned_chunk.filter(|_| !is_busy) else {
            self.refresh(ctx);
            return Self::respond(from, number, Response::Failed, ctx);
        };
        let documents = self.documents(position, end);
        if let Some((split_point, ..)) = documents.get(self.plan.documents_per_range() as usize) {
            if *split_point == documents[0].0 {
                return Self::respond(from, number, Response::ChunkTooBig, ctx);
            }
            end = *split_point;
        }
        let migration = Move { id, from: position, to: end, donor: self.set, recipient };
        ctx.notable(|| {
            with_range(Text::new("sharded-gives"), migration.from, migration.to)
                .with("shard", u64::from(recipient) + 1)
        });
        self.donations.push(Donation::new(migration, Phase::Recording, chunk.version, Some((from, number))));
        let recovery_documents = [
            (Move::key(id, RecoveryKind::Donating), Some(migration.value())),
            (Move::key(id, RecoveryKind::Pending), Some(migration.value())),
        ];
        let optime = write_documents(&mut self.server, &recovery_documents, ctx);
        self.after_commit.push((optime, AfterCommit::StartCloning(id)));
    }

    /// Tells the recipient to start, once the recovery documents are majority-committed.
    pub(super) fn start_recipient(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        if let Some(donation) = self.donation(id) {
            donation.phase = Phase::Copying;
            let migration = donation.migration;
            self.calls.call(migration.recipient, Command::RecvChunkStart(migration), ctx);
        }
    }

    /// Handles `_migrateClone`: sends a batch of the range's documents, starting at `key`.
    pub(super) fn handle_migrate_clone(
        &mut self,
        from: NodeId,
        number: u64,
        id: u8,
        key: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(migration) = self.donation(id).map(|donation| donation.migration) else {
            return Self::respond(from, number, Response::Failed, ctx);
        };
        let documents = self.server.newest.iter().filter(|(other_key, _)| {
            *other_key >= key && *other_key < super::routing_table::FIRST_METADATA_KEY
        });
        let mut documents = documents
            .filter(|(other_key, _)| migration.contains(self.plan.position_of(*other_key)))
            .map(|(key, value)| (key, Some(value)));
        let batch: Vec<(u64, Option<u64>)> =
            documents.by_ref().take(self.plan.documents_per_batch()).collect();
        let next = documents.next().map(|(key, _)| key);
        Self::respond(from, number, Response::Batch(batch.into(), next), ctx);
    }

    /// Handles `_transferMods`: sends a batch of changes, skipping the first `after`.
    pub(super) fn handle_transfer_mods(
        &mut self,
        from: NodeId,
        number: u64,
        id: u8,
        after: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(donation) = self.donations.iter().find(|donation| donation.migration.id == id) else {
            return Self::respond(from, number, Response::Failed, ctx);
        };
        let keys = donation.changes.get(after as usize..).unwrap_or_default();
        let keys = &keys[..keys.len().min(self.plan.documents_per_batch())];
        let changes: Vec<(u64, Option<u64>)> =
            keys.iter().map(|key| (*key, self.server.newest.get(*key))).collect();
        let next = after + changes.len() as u64;
        Self::respond(from, number, Response::Batch(changes.into(), Some(next)), ctx);
    }

    /// Schedules the next poll of the recipient's progress, after 1, 2, 4 … ms.
    fn schedule_poll(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        if let Some(donation) = self.donation(id) {
            let pause: Nanos = MILLISECOND << donation.poll_count.min(10);
            donation.poll_count += 1;
            ctx.set_timer(pause, Timer::Poll(id));
        }
    }

    pub(super) fn poll_recipient(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        if let Some(migration) = self
            .donation(id)
            .filter(|donation| donation.phase == Phase::Copying)
            .map(|donation| donation.migration)
        {
            self.calls.call(migration.recipient, Command::RecvChunkStatus(id), ctx);
        }
    }

    fn commit_migration(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        let configs = self.plan.config_set();
        if let Some(donation) = self.donation(id) {
            donation.phase = Phase::Committing;
            let (migration, version) = (donation.migration, donation.version);
            self.ownership_changes += 1;
            self.calls.call(configs, Command::CommitChunkMigration(migration, version), ctx);
        }
    }

    /// Handles a response to one of the donor's calls.
    pub(super) fn handle_donor_response(
        &mut self,
        command: Command,
        response: Response,
        ctx: &mut Ctx<'_, Member>,
    ) {
        match (command, response) {
            (Command::RecvChunkStart(migration), Response::Done) => self.schedule_poll(migration.id, ctx),
            (Command::RecvChunkStatus(id), Response::CloneProgress(has_caught_up)) => {
                let commits_early = self.plan.config.broken == PlantedBug::CommitsBeforeCloning;
                let Some(donation) = self.donation(id).filter(|donation| donation.phase == Phase::Copying)
                else {
                    return;
                };
                if commits_early && donation.poll_count > 3 {
                    self.commit_migration(id, ctx);
                } else if has_caught_up {
                    donation.phase = Phase::Finishing;
                    let migration = donation.migration;
                    self.ownership_changes += 1;
                    ctx.note(|| Text::new("sharded-holds-writes"));
                    self.calls.call(migration.recipient, Command::RecvChunkCommit(id), ctx);
                } else {
                    self.schedule_poll(id, ctx);
                }
            }
            (Command::RecvChunkCommit(id), Response::Done) => self.commit_migration(id, ctx),
            (
                Command::CommitChunkMigration(migration, _)
                | Command::EnsureChunkVersionIsGreaterThan(migration),
                Response::RoutingTable(table),
            ) => {
                let moved = table.owner(migration.from) == Some(migration.recipient);
                self.record_outcome(migration.id, moved.then(|| table.version().major), ctx);
            }
            (Command::RecvChunkReleaseCritSec(id, moved, _), _) => self.handle_release_ack(id, moved, ctx),
            (
                Command::RecvChunkStart(Move { id, .. })
                | Command::RecvChunkStatus(id)
                | Command::RecvChunkCommit(id),
                _,
            ) => self.record_outcome(id, None, ctx),
            _ => {}
        }
    }

    /// Records the outcome: the new major version if the migration committed, or `None` if it was aborted.
    fn record_outcome(&mut self, id: u8, major: Option<u32>, ctx: &mut Ctx<'_, Member>) {
        let Some(donation) =
            self.donation(id).filter(|donation| !matches!(donation.phase, Phase::Committed | Phase::Aborted))
        else {
            return;
        };
        let migration = donation.migration;
        let mut recovery_documents = vec![(Move::key(id, RecoveryKind::Pending), None)];
        if let Some(major) = major {
            (donation.phase, donation.major) = (Phase::Committed, major);
            recovery_documents.push((Move::key(id, RecoveryKind::Orphans), Some(migration.value())));
        } else {
            (donation.phase, donation.major) = (Phase::Aborted, 0);
        }
        let optime = write_documents(&mut self.server, &recovery_documents, ctx);
        self.after_commit.push((optime, AfterCommit::ReleaseRecipient(id)));
        let text = if major.is_some() { "sharded-moved" } else { "sharded-stays" };
        ctx.notable(|| {
            with_range(Text::new(text), migration.from, migration.to)
                .with("shard", u64::from(migration.recipient) + 1)
        });
        if major.is_none() {
            self.retry_blocked_requests(ctx);
        }
    }

    /// Tells the recipient the outcome, once it is majority-committed.
    pub(super) fn release_recipient(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        if let Some((migration, major)) =
            self.donation(id).map(|donation| (donation.migration, donation.major))
        {
            self.calls.call(migration.recipient, Command::RecvChunkReleaseCritSec(id, major > 0, major), ctx);
        }
    }

    fn handle_release_ack(&mut self, id: u8, moved: bool, ctx: &mut Ctx<'_, Member>) {
        let Some(donation) = self.donation(id) else { return };
        donation.is_released = true;
        let major = donation.major;
        write_documents(&mut self.server, &[(Move::key(id, RecoveryKind::Donating), None)], ctx);
        self.schedule_range_deletions(ctx);
        self.min_major_version = self.min_major_version.max(major);
        if moved {
            // A refresh that is already in flight may return an older routing table.
            self.refresh(ctx);
        } else {
            self.finish_donations(ctx);
        }
    }

    /// Ends the migrations whose outcome is in the cached routing table, which unblocks requests.
    pub(super) fn finish_donations(&mut self, ctx: &mut Ctx<'_, Member>) {
        let cached_major = self.cached_table.as_ref().map_or(0, |table| table.version().major);
        for donation in std::mem::take(&mut self.donations) {
            if !donation.is_released || donation.major > cached_major {
                self.donations.push(donation);
            } else if let Some((to, number)) = donation.caller {
                let response =
                    if donation.phase == Phase::Committed { Response::Done } else { Response::Failed };
                Self::respond(to, number, response, ctx);
            }
        }
    }

    /// On a new primary, finds out the outcome of the migrations that the old primary began.
    pub(super) fn recover_donations(&mut self, ctx: &mut Ctx<'_, Member>) {
        let begun: Vec<Move> =
            Move::from_recovery_documents(&self.server.newest, RecoveryKind::Donating).collect();
        for migration in begun {
            ctx.notable(|| with_range(Text::new("sharded-asks-what-became"), migration.from, migration.to));
            self.donations.push(Donation::new(migration, Phase::Committing, Version::default(), None));
            self.calls.call(self.plan.config_set(), Command::EnsureChunkVersionIsGreaterThan(migration), ctx);
        }
    }

    /// Schedules the deletion of orphaned documents (`RangeDeleterService`).
    pub(super) fn schedule_range_deletions(&mut self, ctx: &mut Ctx<'_, Member>) {
        let due = ctx.elapsed() + self.plan.config.orphans;
        let orphaned_ids: Vec<u8> = Move::from_recovery_documents(&self.server.newest, RecoveryKind::Orphans)
            .map(|migration| migration.id)
            .collect();
        for id in orphaned_ids {
            if !self.range_deletions.iter().any(|(other, _)| *other == id) {
                self.range_deletions.push((id, due));
                ctx.set_timer(self.plan.config.orphans, Timer::RangeDeletion);
            }
        }
    }

    pub(super) fn delete_due_ranges(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let due: Vec<_> = self.range_deletions.extract_if(.., |(_, due)| *due <= now).collect();
        for (id, _) in due {
            let migration = Move::from_recovery_documents(&self.server.newest, RecoveryKind::Orphans)
                .find(|candidate| candidate.id == id);
            if self.server.writable
                && let Some(migration) = migration
            {
                self.delete_range(&migration, RecoveryKind::Orphans, ctx);
            }
        }
    }

    /// Deletes a range's documents and its recovery document.
    pub(super) fn delete_range(&mut self, migration: &Move, kind: RecoveryKind, ctx: &mut Ctx<'_, Member>) {
        let documents = self.documents(migration.from, migration.to.min(KEY_SPACE_END));
        let mut deletions: Vec<_> = documents.into_iter().map(|(_, key)| (key, None)).collect();
        let count = deletions.len() as u64;
        ctx.note(|| {
            with_range(Text::new("sharded-sweeps").with("count", count), migration.from, migration.to)
        });
        deletions.push((Move::key(migration.id, kind), None));
        self.deleted_range = Some((migration.from, migration.to));
        write_documents(&mut self.server, &deletions, ctx);
    }
}
