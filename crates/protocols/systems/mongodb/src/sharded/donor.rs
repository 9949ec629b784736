//! The donor side of a migration (`MigrationSourceManager`). The donor lets the recipient clone the range,
//! blocks writes and then reads in the critical section, and asks the config servers to commit. After a
//! failover, the new primary asks them for the outcome.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::Text;

use super::chart::{END, Move, Note, Version};
use super::member::put;
use super::message::{Ask, Told};
use super::shard::{Shard, Then, range};
use super::{Member, Mistake, Timer};

/// The donor's phase in a migration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Persisting the recovery documents.
    Noting,
    /// The recipient is cloning the range.
    Copying,
    /// Writes are blocked while the recipient fetches the last changes.
    Finishing,
    /// Reads are blocked too, while the config servers decide.
    Deciding,
    /// The migration has committed, and the recipient is being told.
    Moved,
    /// The migration was aborted, and the recipient's copies are deleted.
    Off,
}

/// The donor's state for one migration.
#[derive(Clone, Debug)]
pub struct Donation {
    /// The migration.
    pub it: Move,
    /// The current phase.
    pub phase: Phase,
    /// The range's version before the migration.
    version: Version,
    /// The keys of the documents that have changed since the migration began.
    pub(super) changes: Vec<u64>,
    /// The caller to notify when the migration ends, and its call number.
    reply: Option<(NodeId, u64)>,
    polls: u32,
    /// The new major version, once it is known.
    major: u32,
    /// Whether the recipient has acknowledged the outcome.
    free: bool,
}

impl Donation {
    /// Whether the migration blocks a request. `changes` is true for a write.
    pub(super) fn blocks(&self, changes: bool) -> bool {
        match self.phase {
            Phase::Noting | Phase::Copying | Phase::Off => false,
            Phase::Finishing => changes,
            Phase::Deciding | Phase::Moved => true,
        }
    }
}

impl Shard {
    fn donation(&mut self, id: u8) -> Option<&mut Donation> {
        self.donations.iter_mut().find(|donation| donation.it.id == id)
    }

    /// Handles `moveRange`: donates up to one range size of data, starting at `place`.
    pub(super) fn give(
        &mut self,
        from: NodeId,
        number: u64,
        (id, place, to): (u8, u32, u8),
        ctx: &mut Ctx<'_, Member>,
    ) {
        if let Some(donation) = self.donation(id) {
            donation.reply = Some((from, number));
            return;
        }
        let Some(chart) = self.chart.clone() else {
            self.refresh(ctx);
            return Self::say(from, number, Told::Failed, ctx);
        };
        let own = chart.at(place).filter(|(chunk, _)| chunk.shard == self.set && chunk.from == place);
        let busy = self.receipt.is_some()
            || !self.donations.is_empty() && self.plan.config.broken != Mistake::TwoMoves;
        let Some((chunk, mut end)) = own.filter(|_| !busy) else {
            self.refresh(ctx);
            return Self::say(from, number, Told::Failed, ctx);
        };
        let documents = self.documents(place, end);
        if let Some((cut, ..)) = documents.get(self.plan.documents() as usize) {
            if *cut == documents[0].0 {
                return Self::say(from, number, Told::TooBig, ctx);
            }
            end = *cut;
        }
        let it = Move { id, from: place, to: end, donor: self.set, recipient: to };
        ctx.notable(|| range(Text::new("sharded-gives"), it.from, it.to).with("shard", u64::from(to) + 1));
        let (version, changes, reply) = (chunk.version, Vec::new(), Some((from, number)));
        let phase = Phase::Noting;
        self.donations.push(Donation { it, phase, version, changes, reply, polls: 0, major: 0, free: false });
        let notes = [
            (Move::key(id, Note::Gives), Some(it.value())),
            (Move::key(id, Note::Pending), Some(it.value())),
        ];
        let time = put(&mut self.server, &notes, ctx);
        self.steps.push((time, Then::Given(id)));
    }

    /// Tells the recipient to start, once the recovery documents are majority-committed.
    pub(super) fn starts(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        if let Some(donation) = self.donation(id) {
            donation.phase = Phase::Copying;
            let it = donation.it;
            self.calls.ask(it.recipient, Ask::Start(it), ctx);
        }
    }

    /// Handles `_migrateClone`: sends a batch of the range's documents, starting at `key`.
    pub(super) fn cloned(&mut self, from: NodeId, number: u64, id: u8, key: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(it) = self.donation(id).map(|donation| donation.it) else {
            return Self::say(from, number, Told::Failed, ctx);
        };
        let all = self.server.newest.iter().filter(|(known, _)| *known >= key && *known < super::chart::OWN);
        let mut all =
            all.filter(|(known, _)| it.has(self.plan.place(*known))).map(|(key, value)| (key, Some(value)));
        let batch: Vec<(u64, Option<u64>)> = all.by_ref().take(self.plan.batch()).collect();
        let next = all.next().map(|(key, _)| key);
        Self::say(from, number, Told::Batch(batch.into(), next), ctx);
    }

    /// Handles `_transferMods`: sends a batch of changes, skipping the first `after`.
    pub(super) fn changed(
        &mut self,
        from: NodeId,
        number: u64,
        id: u8,
        after: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let Some(donation) = self.donations.iter().find(|donation| donation.it.id == id) else {
            return Self::say(from, number, Told::Failed, ctx);
        };
        let keys = donation.changes.get(after as usize..).unwrap_or_default();
        let keys = &keys[..keys.len().min(self.plan.batch())];
        let changes: Vec<(u64, Option<u64>)> =
            keys.iter().map(|key| (*key, self.server.newest.get(*key))).collect();
        let next = after + changes.len() as u64;
        Self::say(from, number, Told::Batch(changes.into(), Some(next)), ctx);
    }

    /// Schedules the next poll of the recipient's progress, after 1, 2, 4 … ms.
    fn poll_later(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        if let Some(donation) = self.donation(id) {
            let pause: Nanos = MILLISECOND << donation.polls.min(10);
            donation.polls += 1;
            ctx.set_timer(pause, Timer::Poll(id));
        }
    }

    pub(super) fn polls(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        if let Some(it) =
            self.donation(id).filter(|donation| donation.phase == Phase::Copying).map(|donation| donation.it)
        {
            self.calls.ask(it.recipient, Ask::Status(id), ctx);
        }
    }

    fn commit(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        let configs = self.plan.configs();
        if let Some(donation) = self.donation(id) {
            donation.phase = Phase::Deciding;
            let (it, version) = (donation.it, donation.version);
            self.turns += 1;
            self.calls.ask(configs, Ask::Commit(it, version), ctx);
        }
    }

    /// Handles a response to one of the donor's calls.
    pub(super) fn gives_on(&mut self, ask: Ask, told: Told, ctx: &mut Ctx<'_, Member>) {
        match (ask, told) {
            (Ask::Start(it), Told::Done) => self.poll_later(it.id, ctx),
            (Ask::Status(id), Told::Progress(steady)) => {
                let early = self.plan.config.broken == Mistake::Early;
                let Some(donation) = self.donation(id).filter(|donation| donation.phase == Phase::Copying)
                else {
                    return;
                };
                if early && donation.polls > 3 {
                    self.commit(id, ctx);
                } else if steady {
                    donation.phase = Phase::Finishing;
                    let it = donation.it;
                    self.turns += 1;
                    ctx.note(|| Text::new("sharded-holds-writes"));
                    self.calls.ask(it.recipient, Ask::Finish(id), ctx);
                } else {
                    self.poll_later(id, ctx);
                }
            }
            (Ask::Finish(id), Told::Done) => self.commit(id, ctx),
            (Ask::Commit(it, _) | Ask::Ensure(it), Told::Chart(chart)) => {
                let moved = chart.owner(it.from) == Some(it.recipient);
                self.decided(it.id, moved.then(|| chart.version().major), ctx);
            }
            (Ask::Release(id, moved, _), _) => self.freed(id, moved, ctx),
            (Ask::Start(Move { id, .. }) | Ask::Status(id) | Ask::Finish(id), _) => {
                self.decided(id, None, ctx)
            }
            _ => {}
        }
    }

    /// Records the outcome: the new major version if the migration committed, or `None` if it was aborted.
    fn decided(&mut self, id: u8, major: Option<u32>, ctx: &mut Ctx<'_, Member>) {
        let Some(donation) = self.donation(id).filter(|it| !matches!(it.phase, Phase::Moved | Phase::Off))
        else {
            return;
        };
        let it = donation.it;
        (donation.phase, donation.major) = (major.map_or(Phase::Off, |_| Phase::Moved), major.unwrap_or(0));
        let pending = (Move::key(id, Note::Pending), None);
        let orphans = (Move::key(id, Note::Orphans), Some(it.value()));
        let notes = [pending, orphans];
        let time = put(&mut self.server, if major.is_some() { &notes } else { &notes[..1] }, ctx);
        self.steps.push((time, Then::Gone(id)));
        let text = if major.is_some() { "sharded-moved" } else { "sharded-stays" };
        ctx.notable(|| range(Text::new(text), it.from, it.to).with("shard", u64::from(it.recipient) + 1));
        if major.is_none() {
            self.go_on(ctx);
        }
    }

    /// Tells the recipient the outcome, once it is majority-committed.
    pub(super) fn frees(&mut self, id: u8, ctx: &mut Ctx<'_, Member>) {
        if let Some((it, major)) = self.donation(id).map(|donation| (donation.it, donation.major)) {
            self.calls.ask(it.recipient, Ask::Release(id, major > 0, major), ctx);
        }
    }

    /// Handles the recipient's acknowledgment of the outcome.
    fn freed(&mut self, id: u8, moved: bool, ctx: &mut Ctx<'_, Member>) {
        let Some(donation) = self.donation(id) else { return };
        donation.free = true;
        let major = donation.major;
        put(&mut self.server, &[(Move::key(id, Note::Gives), None)], ctx);
        self.clean_later(ctx);
        self.needs = self.needs.max(major);
        if moved {
            // A refresh that is already in flight may return an older routing table.
            self.refresh(ctx);
        } else {
            self.given(ctx);
        }
    }

    /// Ends the migrations whose outcome is in the cached routing table, which unblocks requests.
    pub(super) fn given(&mut self, ctx: &mut Ctx<'_, Member>) {
        let known = self.chart.as_ref().map_or(0, |chart| chart.version().major);
        for donation in std::mem::take(&mut self.donations) {
            if !donation.free || donation.major > known {
                self.donations.push(donation);
            } else if let Some((to, number)) = donation.reply {
                let told = if donation.phase == Phase::Moved { Told::Done } else { Told::Failed };
                Self::say(to, number, told, ctx);
            }
        }
    }

    /// On a new primary, finds out the outcome of the migrations that the old primary began.
    pub(super) fn recover_gifts(&mut self, ctx: &mut Ctx<'_, Member>) {
        let begun: Vec<Move> = Move::noted(&self.server.newest, Note::Gives).collect();
        for it in begun {
            ctx.notable(|| range(Text::new("sharded-asks-what-became"), it.from, it.to));
            let (version, changes, phase) = (Version::default(), Vec::new(), Phase::Deciding);
            self.donations.push(Donation {
                it,
                phase,
                version,
                changes,
                reply: None,
                polls: 0,
                major: 0,
                free: false,
            });
            self.calls.ask(self.plan.configs(), Ask::Ensure(it), ctx);
        }
    }

    /// Schedules the deletion of orphaned documents (`RangeDeleterService`).
    pub(super) fn clean_later(&mut self, ctx: &mut Ctx<'_, Member>) {
        let due = ctx.elapsed() + self.plan.config.orphans;
        let noted: Vec<u8> = Move::noted(&self.server.newest, Note::Orphans).map(|it| it.id).collect();
        for id in noted {
            if !self.orphans.iter().any(|(known, _)| *known == id) {
                self.orphans.push((id, due));
                ctx.set_timer(self.plan.config.orphans, Timer::Orphans);
            }
        }
    }

    pub(super) fn clean(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let (due, rest) = std::mem::take(&mut self.orphans).into_iter().partition(|(_, due)| *due <= now);
        self.orphans = rest;
        let due: Vec<(u8, Nanos)> = due;
        for (id, _) in due {
            let noted = Move::noted(&self.server.newest, Note::Orphans).find(|it| it.id == id);
            if let Some(it) = noted.filter(|_| self.server.writable) {
                self.sweep(&it, Note::Orphans, ctx);
            }
        }
    }

    /// Deletes a range's documents and its recovery document.
    pub(super) fn sweep(&mut self, it: &Move, note: Note, ctx: &mut Ctx<'_, Member>) {
        let mut gone: Vec<(u64, Option<u64>)> = Vec::new();
        gone.extend(self.documents(it.from, it.to.min(END)).into_iter().map(|(_, key, _)| (key, None)));
        let count = gone.len() as u64;
        ctx.note(|| range(Text::new("sharded-sweeps").with("count", count), it.from, it.to));
        gone.push((Move::key(it.id, note), None));
        self.deleted = Some((it.from, it.to));
        put(&mut self.server, &gone, ctx);
    }
}
