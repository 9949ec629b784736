//! The waits of a writable primary for its write concern.

use netsplit_parts::narration::Reason;
use netsplit_sim::view::Text;

use super::{Purpose, SetSnapshot, about_election_timeout};
use crate::{Preference, ReadConcern, Server, State};

/// A write concern, applied to the members' current state.
struct Acknowledgers<'a> {
    needed: usize,
    is_majority: bool,
    /// The members that count toward it and can acknowledge.
    working: Vec<&'a Server>,
    /// The members that count toward it but cannot acknowledge.
    missing: Vec<&'a Server>,
}

fn ids<'a>(members: &'a [&Server]) -> impl Iterator<Item = u32> + 'a {
    members.iter().map(|member| member.id.0)
}

impl<'a> SetSnapshot<'a, '_> {
    /// Explains what holds up the primary's writes, or why a fault does not.
    pub(super) fn replication(&self, primary: &Server) -> Vec<Reason> {
        let acks = self.acknowledgers(primary);
        let counted =
            |wait: Reason| wait.by([primary.id.0]).tally(acks.working.len() as u64, acks.needed as u64);
        let lacks_own_disk = ids(&acks.missing).any(|node| node == primary.id.0);
        if lacks_own_disk && !acks.is_majority {
            return vec![
                Reason::blocking(Text::new("why-mongodb-own-journal"))
                    .by([primary.id.0])
                    .adjustable("journaled"),
            ];
        }
        if acks.working.len() < acks.needed {
            return vec![counted(self.unmet_concern(primary, &acks))];
        }
        let mut waits = Vec::from_iter(self.sync_source(primary, &acks));
        waits.extend(self.no_secondary(primary));
        if !acks.missing.is_empty() {
            let id = if lacks_own_disk { "why-mongodb-without-own-disk" } else { "why-mongodb-enough" };
            waits.push(
                counted(Reason::tolerated(Text::new(id)))
                    .awaiting(ids(&acks.missing))
                    .setting("write_concern"),
            );
        }
        let counts = |it: &Server| ids(&acks.working).chain(ids(&acks.missing)).any(|node| node == it.id.0);
        let is_absent = |it: &&&Server| !counts(it) && !self.are_connected(primary, it);
        let absent = Vec::from_iter(self.members.iter().filter(is_absent).map(|it| it.id.0));
        if !absent.is_empty() {
            waits.push(
                Reason::tolerated(Text::new("why-mongodb-not-counted")).by([primary.id.0]).awaiting(absent),
            );
        }
        waits.extend(self.slowness(primary, &acks));
        waits
    }

    fn acknowledgers(&self, primary: &Server) -> Acknowledgers<'a> {
        let config = &primary.config;
        let number = config.write_concern.number().filter(|_| self.purpose != Purpose::ConfigServers);
        let needs_disk = if number.is_some() { config.journaled } else { config.majority_journals };
        let relays = Vec::from_iter(
            self.running().filter(|it| it.state.readable() && self.are_connected(primary, it)),
        );
        let is_linked = |member: &Server| {
            self.are_connected(primary, member)
                || config.chaining && relays.iter().any(|it| self.are_connected(it, member))
        };
        let counts =
            |member: &&Server| !member.arbiter() && (number.is_some() || member.member_config().votes);
        let (working, missing) = self.members.iter().copied().filter(counts).partition(|member| {
            member.state.readable()
                && is_linked(member)
                && (!needs_disk || self.context.can_sync(member.id.0))
        });
        Acknowledgers {
            needed: number.unwrap_or(self.set.write_majority()),
            is_majority: number.is_none(),
            working,
            missing,
        }
    }

    fn unmet_concern(&self, primary: &Server, acks: &Acknowledgers<'_>) -> Reason {
        let arbiters = Vec::from_iter(self.voters_near(primary).filter(|it| it.arbiter()).map(|it| it.id.0));
        let id = match acks.is_majority {
            true if !arbiters.is_empty() => "why-mongodb-arbiter",
            false if acks.needed > self.set.data_members() => "why-mongodb-unsatisfiable",
            _ => "why-mongodb-concern",
        };
        Reason::blocking(Text::new(id))
            .awaiting(ids(&acks.missing))
            .with_nodes("arbiter", arbiters)
            .with("members", (acks.working.len() + acks.missing.len()) as u64)
            .adjustable("write_concern")
    }

    /// Describes a secondary that the write concern needs, but that gets no entries from a sync source.
    fn sync_source(&self, primary: &Server, acks: &Acknowledgers<'_>) -> Option<Reason> {
        let is_stuck = |member: &&Server| match member.fetcher.source {
            Some(source) => !self.context.are_connected(member.id.0, source.0),
            None => member.oplog.last() < primary.oplog.last(),
        };
        let stuck = Vec::from_iter(acks.working.iter().copied().filter(is_stuck));
        let member = stuck.first().filter(|_| acks.working.len() - stuck.len() < acks.needed)?;
        let Some((source, due)) = member.fetcher.source.zip(member.fetcher.timeout.due()) else {
            return Some(Reason::blocking(Text::new("why-mongodb-no-source")).by([member.id.0]));
        };
        let limit = 2 * member.await_data_timeout();
        let elapsed = self.context.since(member.id.0, due.saturating_sub(limit));
        let wait = Reason::blocking(Text::new("why-mongodb-silent-source")).awaiting([source.0]);
        Some(about_election_timeout(wait.timer(member.id.0, elapsed, limit)))
    }

    /// Describes reads that insist on a secondary when none is running.
    fn no_secondary(&self, primary: &Server) -> Option<Reason> {
        let config = &primary.config;
        let insists = config.read_preference == Preference::Secondary
            && config.read_concern != ReadConcern::Linearizable;
        (insists && self.running().all(|member| member.state != State::Secondary)).then(|| {
            Reason::degrading(Text::new("why-mongodb-no-secondary"))
                .adjustable("read_preference")
                .among(["secondary_preferred", "primary"])
        })
    }

    fn slowness(&self, primary: &Server, acks: &Acknowledgers<'_>) -> Option<Reason> {
        let slow = Vec::from_iter(ids(&acks.working).filter(|node| self.context.is_slow(*node)));
        let wait = match slow.len() {
            _ if self.context.is_slow(primary.id.0) => {
                Reason::degrading(Text::new("why-mongodb-slow-primary"))
            }
            0 => return None,
            count if acks.working.len() - count < acks.needed => {
                Reason::degrading(Text::new("why-mongodb-slow-needed")).adjustable("write_concern")
            }
            _ => Reason::tolerated(Text::new("why-mongodb-slow-secondary")),
        };
        Some(wait.by([primary.id.0]).awaiting(slow).with("count", acks.needed as u64))
    }
}
