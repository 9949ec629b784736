//! The recipient side of a migration (`MigrationDestinationManager`). The recipient clones the documents,
//! fetches later changes, and blocks writes until the donor reports the outcome.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::super::oplog::OpTime;
use super::member::write_documents;
use super::message::{Command, Documents, Response};
use super::routing_table::{KeyPosition, Move, RecoveryKind};
use super::shard::{AfterCommit, Shard};
use super::{Member, Timer};
use netsplit_parts::store::Store;

/// The delay before asking again when there were no changes.
const POLL_DELAY: Nanos = 10 * MILLISECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stage {
    /// Persisting the recovery documents.
    Recording,
    /// Cloning, starting at this key.
    Cloning(u64),
    /// Fetching changes. The flag is set once the recipient has caught up at least once.
    CatchingUp(bool),
    /// Fetching the last changes while the donor blocks writes.
    Finishing,
    /// All copied data is majority-committed.
    Ready,
    /// The migration has committed, and the recipient is waiting for the new routing table.
    Committed,
    /// An earlier primary began the migration, or the donor gave up. The recipient only waits for the
    /// outcome.
    Abandoned,
}

#[derive(Clone, Debug)]
pub(crate) struct IncomingMigration {
    pub migration: Move,
    pub stage: Stage,
    fetched_changes: u64,
    /// The caller that is waiting for a response, and its call number.
    caller: Option<(NodeId, u64)>,
    last_write: OpTime,
}

impl IncomingMigration {
    /// Recovers a migration that an earlier primary began.
    pub(super) fn recovered(documents: &Store) -> Option<Self> {
        let migration = Move::from_recovery_documents(documents, RecoveryKind::Receiving).next()?;
        Some(Self {
            migration,
            stage: Stage::Abandoned,
            fetched_changes: 0,
            caller: None,
            last_write: OpTime::default(),
        })
    }

    pub(super) fn blocks(&self, position: KeyPosition, is_write: bool) -> bool {
        match self.stage {
            Stage::Finishing | Stage::Ready | Stage::Committed => is_write,
            _ => self.migration.contains(position),
        }
    }
}

impl Shard {
    /// Handles `_recvChunkStart`.
    pub(super) fn handle_recv_chunk_start(
        &mut self,
        from: NodeId,
        number: u64,
        migration: Move,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if let Some(incoming) = &self.incoming {
            let is_repeated = incoming.migration == migration && incoming.stage != Stage::Abandoned;
            return Self::respond(
                from,
                number,
                if is_repeated { Response::Done } else { Response::Failed },
                ctx,
            );
        }
        let overlaps = |kind| {
            Move::from_recovery_documents(&self.server.newest, kind)
                .any(|old| old.from < migration.to && migration.from < old.to)
        };
        // Orphans from an earlier migration of this range must be deleted first.
        if !self.donations.is_empty() || overlaps(RecoveryKind::Orphans) || overlaps(RecoveryKind::Pending) {
            return Self::respond(from, number, Response::Failed, ctx);
        }
        let recovery_documents = [
            (Move::key(migration.id, RecoveryKind::Receiving), Some(migration.value())),
            (Move::key(migration.id, RecoveryKind::Pending), Some(migration.value())),
        ];
        let last_write = write_documents(&mut self.server, &recovery_documents, ctx);
        self.incoming = Some(IncomingMigration {
            migration,
            stage: Stage::Recording,
            fetched_changes: 0,
            caller: None,
            last_write,
        });
        (*self.last_donor, *self.last_abort) = (Some(from), None);
        self.ownership_changes += 1;
        self.respond_after_commit(last_write, from, number, Response::Done);
        self.after_commit.push((last_write, AfterCommit::ContinueIncoming));
    }

    /// Asks the donor for more documents or changes.
    pub(super) fn fetch_from_donor(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(incoming) = &self.incoming else { return };
        let (migration, taken) = (incoming.migration, incoming.fetched_changes);
        let command = match incoming.stage {
            Stage::Cloning(key) => Command::MigrateClone(migration.id, key),
            Stage::CatchingUp(_) => Command::TransferMods(migration.id, taken, false),
            Stage::Finishing => Command::TransferMods(migration.id, taken, true),
            _ => return,
        };
        self.calls.call(migration.donor, command, ctx);
    }

    /// Stops fetching, because the donor no longer knows the migration.
    pub(super) fn abandon_incoming(&mut self) {
        if let Some(incoming) = self
            .incoming
            .as_mut()
            .filter(|incoming| !matches!(incoming.stage, Stage::Ready | Stage::Committed))
        {
            incoming.stage = Stage::Abandoned;
        }
    }

    /// Handles a batch of documents from the donor.
    pub(super) fn handle_donor_batch(
        &mut self,
        command: &Command,
        documents: &Documents,
        next: Option<u64>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(incoming) = &mut self.incoming else { return };
        match (incoming.stage, command) {
            (Stage::Cloning(at), Command::MigrateClone(id, key))
                if *id == incoming.migration.id && at == *key =>
            {
                incoming.stage = next.map_or(Stage::CatchingUp(false), Stage::Cloning);
            }
            (Stage::CatchingUp(_) | Stage::Finishing, Command::TransferMods(id, after, _))
                if *id == incoming.migration.id && *after == incoming.fetched_changes =>
            {
                incoming.fetched_changes = next.unwrap_or(*after);
            }
            _ => return,
        }
        if !documents.is_empty() {
            incoming.last_write = write_documents(&mut self.server, documents, ctx);
            return self.fetch_from_donor(ctx);
        }
        match (incoming.stage, command) {
            // This request was sent after the donor blocked writes, so no more changes will come.
            (Stage::Finishing, Command::TransferMods(.., true)) => {
                self.after_commit.push((incoming.last_write, AfterCommit::ContinueIncoming))
            }
            (Stage::CatchingUp(_), Command::TransferMods(..)) => {
                incoming.stage = Stage::CatchingUp(true);
                ctx.set_timer(POLL_DELAY, Timer::TransferMods);
            }
            _ => self.fetch_from_donor(ctx),
        }
    }

    /// Continues once the recovery documents, or all copied data, are majority-committed.
    pub(super) fn handle_data_committed(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(incoming) = &mut self.incoming else { return };
        match incoming.stage {
            Stage::Recording => {
                incoming.stage = Stage::Cloning(0);
                self.fetch_from_donor(ctx);
            }
            Stage::Finishing => {
                incoming.stage = Stage::Ready;
                if let Some((to, number)) = incoming.caller.take() {
                    Self::respond(to, number, Response::Done, ctx);
                }
            }
            _ => {}
        }
    }

    pub(super) fn handle_recv_chunk_status(
        &mut self,
        from: NodeId,
        number: u64,
        id: u8,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let stage = self
            .incoming
            .as_ref()
            .filter(|incoming| incoming.migration.id == id)
            .map(|incoming| incoming.stage);
        let response = match stage {
            None | Some(Stage::Abandoned) => Response::Failed,
            Some(stage) => Response::CloneProgress(stage == Stage::CatchingUp(true)),
        };
        Self::respond(from, number, response, ctx);
    }

    /// Handles `_recvChunkCommit`: the donor has blocked writes to the range.
    pub(super) fn handle_recv_chunk_commit(
        &mut self,
        from: NodeId,
        number: u64,
        id: u8,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(incoming) = self.incoming.as_mut().filter(|incoming| incoming.migration.id == id) else {
            return Self::respond(from, number, Response::Failed, ctx);
        };
        match incoming.stage {
            Stage::CatchingUp(_) => {
                (incoming.stage, incoming.caller) = (Stage::Finishing, Some((from, number)));
                self.ownership_changes += 1;
                self.fetch_from_donor(ctx);
            }
            Stage::Finishing => incoming.caller = Some((from, number)),
            Stage::Ready => Self::respond(from, number, Response::Done, ctx),
            _ => Self::respond(from, number, Response::Failed, ctx),
        }
    }

    /// Handles `_recvChunkReleaseCritSec`, which carries the migration's outcome.
    pub(super) fn handle_release(
        &mut self,
        from: NodeId,
        number: u64,
        id: u8,
        moved: bool,
        major: u32,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(incoming) = self.incoming.as_mut().filter(|incoming| incoming.migration.id == id) else {
            return Self::respond(from, number, Response::Done, ctx);
        };
        let migration = incoming.migration;
        if moved {
            (incoming.stage, incoming.caller) = (Stage::Committed, Some((from, number)));
            self.min_major_version = self.min_major_version.max(major);
            self.refresh(ctx);
            return;
        }
        self.incoming = None;
        *self.last_abort = Some((migration, ctx.elapsed()));
        self.delete_range(&migration, RecoveryKind::Pending, ctx);
        let optime =
            write_documents(&mut self.server, &[(Move::key(id, RecoveryKind::Receiving), None)], ctx);
        self.respond_after_commit(optime, from, number, Response::Done);
        self.retry_blocked_requests(ctx);
    }

    /// Ends the migration once the cached routing table assigns the range to this shard.
    pub(super) fn finish_incoming(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(incoming) = self.incoming.take_if(|incoming| incoming.stage == Stage::Committed) else {
            return;
        };
        let id = incoming.migration.id;
        let optime = write_documents(
            &mut self.server,
            &[(Move::key(id, RecoveryKind::Pending), None), (Move::key(id, RecoveryKind::Receiving), None)],
            ctx,
        );
        if let Some((to, number)) = incoming.caller {
            self.respond_after_commit(optime, to, number, Response::Done);
        }
    }
}
