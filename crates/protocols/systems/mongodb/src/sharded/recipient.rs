//! The recipient side of a migration (`MigrationDestinationManager`). The recipient clones the documents,
//! fetches later changes, and blocks writes until the donor reports the outcome.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::super::oplog::OpTime;
use super::chart::{Move, Note, Place};
use super::member::put;
use super::message::{Ask, Documents, Told};
use super::shard::{Shard, Then};
use super::{Member, Timer};
use netsplit_parts::store::Store;

/// The delay before asking again when there were no changes.
const IDLE: Nanos = 10 * MILLISECOND;

/// The recipient's stage in a migration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// Persisting the recovery documents.
    Noting,
    /// Cloning, starting at this key.
    Cloning(u64),
    /// Fetching changes. The flag is set once the recipient has caught up at least once.
    Catching(bool),
    /// Fetching the last changes while the donor blocks writes.
    Finishing,
    /// All copied data is majority-committed.
    Ready,
    /// The migration has committed, and the recipient is waiting for the new routing table.
    Owns,
    /// An earlier primary began the migration, or the donor gave up. The recipient only waits for the
    /// outcome.
    Lost,
}

/// The recipient's state for one migration.
#[derive(Clone, Debug)]
pub struct Receipt {
    /// The migration.
    pub it: Move,
    /// The current stage.
    pub stage: Stage,
    /// The number of changes fetched so far.
    taken: u64,
    /// The caller that is waiting for a response, and its call number.
    reply: Option<(NodeId, u64)>,
    written: OpTime,
}

impl Receipt {
    /// Recovers a migration that an earlier primary began.
    pub(super) fn recovered(documents: &Store) -> Option<Self> {
        let it = Move::noted(documents, Note::Gets).next()?;
        Some(Self { it, stage: Stage::Lost, taken: 0, reply: None, written: OpTime::default() })
    }

    /// Whether the migration blocks a request. `changes` is true for a write.
    pub(super) fn blocks(&self, place: Place, changes: bool) -> bool {
        match self.stage {
            Stage::Finishing | Stage::Ready | Stage::Owns => changes,
            _ => self.it.has(place),
        }
    }
}

impl Shard {
    /// Handles `_recvChunkStart`.
    pub(super) fn get(&mut self, from: NodeId, number: u64, it: Move, ctx: &mut Ctx<'_, Member>) {
        if let Some(receipt) = &self.receipt {
            let same = receipt.it == it && receipt.stage != Stage::Lost;
            return Self::say(from, number, if same { Told::Done } else { Told::Failed }, ctx);
        }
        let noted =
            |note| Move::noted(&self.server.newest, note).any(|old| old.from < it.to && it.from < old.to);
        // Orphans from an earlier migration of this range must be deleted first.
        if !self.donations.is_empty() || noted(Note::Orphans) || noted(Note::Pending) {
            return Self::say(from, number, Told::Failed, ctx);
        }
        let notes = [
            (Move::key(it.id, Note::Gets), Some(it.value())),
            (Move::key(it.id, Note::Pending), Some(it.value())),
        ];
        let written = put(&mut self.server, &notes, ctx);
        self.receipt = Some(Receipt { it, stage: Stage::Noting, taken: 0, reply: None, written });
        (self.last_donor.0, self.last_abort.0) = (Some(from), None);
        self.turns += 1;
        self.say_after(written, from, number, Told::Done);
        self.steps.push((written, Then::Copied));
    }

    /// Asks the donor for more documents or changes.
    pub(super) fn pull(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(receipt) = &self.receipt else { return };
        let (it, taken) = (receipt.it, receipt.taken);
        let ask = match receipt.stage {
            Stage::Cloning(key) => Ask::Clone(it.id, key),
            Stage::Catching(_) => Ask::Mods(it.id, taken, false),
            Stage::Finishing => Ask::Mods(it.id, taken, true),
            _ => return,
        };
        self.calls.ask(it.donor, ask, ctx);
    }

    /// Stops fetching, because the donor no longer knows the migration.
    pub(super) fn gets_no_more(&mut self) {
        if let Some(receipt) =
            self.receipt.as_mut().filter(|receipt| !matches!(receipt.stage, Stage::Ready | Stage::Owns))
        {
            receipt.stage = Stage::Lost;
        }
    }

    /// Handles a batch of documents from the donor.
    pub(super) fn take(
        &mut self,
        ask: &Ask,
        documents: &Documents,
        next: Option<u64>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(receipt) = &mut self.receipt else { return };
        match (receipt.stage, ask) {
            (Stage::Cloning(at), Ask::Clone(id, key)) if *id == receipt.it.id && at == *key => {
                receipt.stage = next.map_or(Stage::Catching(false), Stage::Cloning);
            }
            (Stage::Catching(_) | Stage::Finishing, Ask::Mods(id, after, _))
                if *id == receipt.it.id && *after == receipt.taken =>
            {
                receipt.taken = next.unwrap_or(*after);
            }
            _ => return,
        }
        if !documents.is_empty() {
            receipt.written = put(&mut self.server, documents, ctx);
            return self.pull(ctx);
        }
        match (receipt.stage, ask) {
            // This request was sent after the donor blocked writes, so no more changes will come.
            (Stage::Finishing, Ask::Mods(.., true)) => self.steps.push((receipt.written, Then::Copied)),
            (Stage::Catching(_), Ask::Mods(..)) => {
                receipt.stage = Stage::Catching(true);
                ctx.set_timer(IDLE, Timer::Pull);
            }
            _ => self.pull(ctx),
        }
    }

    /// Continues once the recovery documents, or all copied data, are majority-committed.
    pub(super) fn copied(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(receipt) = &mut self.receipt else { return };
        match receipt.stage {
            Stage::Noting => {
                receipt.stage = Stage::Cloning(0);
                self.pull(ctx);
            }
            Stage::Finishing => {
                receipt.stage = Stage::Ready;
                if let Some((to, number)) = receipt.reply.take() {
                    Self::say(to, number, Told::Done, ctx);
                }
            }
            _ => {}
        }
    }

    pub(super) fn status(&mut self, from: NodeId, number: u64, id: u8, ctx: &mut Ctx<'_, Member>) {
        let stage = self.receipt.as_ref().filter(|receipt| receipt.it.id == id).map(|receipt| receipt.stage);
        let told = match stage {
            None | Some(Stage::Lost) => Told::Failed,
            Some(stage) => Told::Progress(stage == Stage::Catching(true)),
        };
        Self::say(from, number, told, ctx);
    }

    /// Handles `_recvChunkCommit`: the donor has blocked writes to the range.
    pub(super) fn finish(&mut self, from: NodeId, number: u64, id: u8, ctx: &mut Ctx<'_, Member>) {
        let Some(receipt) = self.receipt.as_mut().filter(|receipt| receipt.it.id == id) else {
            return Self::say(from, number, Told::Failed, ctx);
        };
        match receipt.stage {
            Stage::Catching(_) => {
                (receipt.stage, receipt.reply) = (Stage::Finishing, Some((from, number)));
                self.turns += 1;
                self.pull(ctx);
            }
            Stage::Finishing => receipt.reply = Some((from, number)),
            Stage::Ready => Self::say(from, number, Told::Done, ctx),
            _ => Self::say(from, number, Told::Failed, ctx),
        }
    }

    /// Handles `_recvChunkReleaseCritSec`, which carries the migration's outcome.
    pub(super) fn release(
        &mut self,
        from: NodeId,
        number: u64,
        (id, moved, major): (u8, bool, u32),
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(receipt) = self.receipt.as_mut().filter(|receipt| receipt.it.id == id) else {
            return Self::say(from, number, Told::Done, ctx);
        };
        let it = receipt.it;
        if moved {
            (receipt.stage, receipt.reply) = (Stage::Owns, Some((from, number)));
            self.needs = self.needs.max(major);
            self.refresh(ctx);
            return;
        }
        self.receipt = None;
        self.last_abort.0 = Some((it, ctx.elapsed()));
        self.sweep(&it, Note::Pending, ctx);
        let time = put(&mut self.server, &[(Move::key(id, Note::Gets), None)], ctx);
        self.say_after(time, from, number, Told::Done);
        self.go_on(ctx);
    }

    /// Ends the migration once the cached routing table assigns the range to this shard.
    pub(super) fn got(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(receipt) = self.receipt.take_if(|receipt| receipt.stage == Stage::Owns) else { return };
        let id = receipt.it.id;
        let time = put(
            &mut self.server,
            &[(Move::key(id, Note::Pending), None), (Move::key(id, Note::Gets), None)],
            ctx,
        );
        if let Some((to, number)) = receipt.reply {
            self.say_after(time, to, number, Told::Done);
        }
    }
}
