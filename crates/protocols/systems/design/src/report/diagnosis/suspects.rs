//! Follows the outages of a part over time, and picks the one that is most likely to explain its symptoms.
//!
//! Replicated parts are built to tolerate outages, so one that coincides with a symptom need not be its cause.
//!
//! - An outage of a leader or of most nodes is more likely than one of followers, or one that has had no effect so far. If
//!   two are equally likely, the diagnosis names both, and the cause is `unclear`.
//! - An outage of followers is passed over if the symptoms began earlier, if messages between the other nodes are late, if
//!   a busy processor or disk accounts for the delay, or if the part has worked normally during it.
//! - A limit or an overload that was already failing calls stays the cause when an outage of a minority begins.
//! - If a server exits while its disk is full, the disk is the cause.

use std::cmp::Reverse;

use netsplit_sim::Simulation;
use netsplit_sim::time::{Nanos, SECOND};

use super::Cause;
use super::observer::TICK;
use super::outage::{NodeSet, Outage, OutageKind, Rival};
use super::symptoms::RECOVERY;
use crate::report::Run;

/// The time within which a part usually replaces a failed leader.
const FAILOVER: Nanos = 3 * SECOND;

/// An outage that is going on or has ended recently.
#[derive(Clone, Copy, Debug)]
pub(super) struct Suspect {
    pub outage: Outage,
    /// When it was first seen.
    pub since: Nanos,
    pub last_seen: Nanos,
    /// It affects at most half of a database or a queue and no leader, or it stalls only idle disks.
    pub is_minor: bool,
    /// It was not the cause of any symptom in the latest second that it lasted for.
    pub is_excused: bool,
    /// The seconds in which the part has answered calls normally in spite of it.
    pub healthy_seconds: u32,
    /// It is over, and the part has since answered calls normally without being blamed for an outage.
    has_recovered: bool,
    /// It hit the leader, and none of the remaining nodes has led since. It does not expire while this holds.
    awaits_leader: bool,
}

impl Suspect {
    /// Returns a key that is greater for a more likely cause.
    fn likelihood(&self) -> impl Ord + use<> {
        // Symptoms that have continued since a leader's outage are not the fault of a follower that fails later.
        let is_felt = !self.outage.is_over || !(self.is_minor || self.has_recovered);
        (self.outage.has_stopped_part(), !self.is_excused, is_felt, !self.is_minor, !self.outage.is_over)
    }
}

/// An overload that a part has been blamed for in consecutive seconds.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Overload {
    /// The end of the first of those seconds.
    since: Option<Nanos>,
    /// The end of the first one in which calls to the part failed.
    failing_since: Option<Nanos>,
}

impl Overload {
    /// Records the cause that the part was blamed for in the second that ends `now`.
    pub(super) fn record_second(&mut self, cause: Option<Cause>, is_failing: bool, now: Nanos) {
        match cause {
            Some(Cause::Saturated(_)) => {
                self.since.get_or_insert(now);
                self.failing_since = self.failing_since.or(is_failing.then_some(now));
            }
            Some(Cause::Breaker(..) | Cause::Outage(Outage { rival: Some(Rival::Overload), .. })) => {}
            _ => *self = Self::default(),
        }
    }

    pub(super) fn began_before(&self, suspect: &Suspect) -> bool {
        self.since.is_some_and(|since| since < suspect.since)
    }

    /// Returns true if it began before an outage of at most half of the nodes.
    pub(super) fn precedes(&self, suspect: &Suspect) -> bool {
        suspect.outage.is_partial() && self.began_before(suspect)
    }

    /// Returns true if it was already making calls fail before such an outage.
    pub(super) fn outranks(&self, suspect: &Suspect) -> bool {
        self.precedes(suspect) && self.failing_since.is_some_and(|since| since < suspect.since)
    }
}

/// The recent outages of one part.
#[derive(Clone, Debug, Default)]
pub(super) struct Suspects {
    pub list: Vec<Suspect>,
    /// Those that have ended without doing harm. Messages to their nodes may still be retransmitted, and so be late.
    cleared: Vec<Suspect>,
    /// The nodes that lead. One that has an outage stays in the set until another node has replaced it.
    leaders: NodeSet,
    /// The nodes whose disks were full when they were last seen running.
    filled: NodeSet,
    /// The incarnation of each node, which reveals a restart between two marks.
    incarnations: Vec<u32>,
}

impl Suspects {
    /// Returns the most likely cause of any symptoms that the part has.
    pub(super) fn most_likely(&self) -> Option<Suspect> {
        let rank =
            |suspect: &&Suspect| (suspect.likelihood(), suspect.outage.affected, Reverse(suspect.since));
        let mut prime = *self.list.iter().rev().max_by_key(rank)?;
        let is_rival = |other: &&Suspect| {
            let is_simultaneous = other.likelihood() == prime.likelihood()
                && other.outage.set & prime.outage.set == 0
                && other.since.abs_diff(prime.since) <= SECOND;
            // The part may still be suffering from an earlier outage, unless the later one has stopped it.
            let lingers = other.outage.is_over
                && !(other.is_minor || other.is_excused || other.has_recovered)
                && other.since < prime.since
                && !prime.outage.has_stopped_part();
            (is_simultaneous || lingers) && other.outage.kind.variant() != prime.outage.kind.variant()
        };
        prime.outage.rival = self.list.iter().find(is_rival).map(|rival| Rival::Outage(rival.outage.kind));
        Some(prime)
    }

    /// Returns the nodes that have or had an outage.
    pub(super) fn nodes(&self) -> NodeSet {
        self.list.iter().chain(&self.cleared).fold(0, |set, suspect| set | suspect.outage.set)
    }

    /// Records the result of the second that ends `now`: the outage that was `blamed`, if any, and whether the part
    /// answered calls normally.
    pub(super) fn record_second(&mut self, blamed: Option<Outage>, is_healthy: bool, now: Nanos) {
        for suspect in &mut self.list {
            if suspect.outage.is_over {
                suspect.has_recovered |= is_healthy && blamed.is_none();
                continue;
            }
            let Outage { kind, set, .. } = suspect.outage;
            let is_blamed = blamed.is_some_and(|blamed| {
                (blamed.kind, blamed.set) == (kind, set) || blamed.rival == Some(Rival::Outage(kind))
            });
            suspect.is_excused = !is_blamed && suspect.since + 2 * TICK <= now;
            suspect.healthy_seconds += u32::from(is_healthy);
        }
    }
}

impl Run<'_> {
    /// Returns a part's outages at the current time, based on those at the latest mark.
    pub(super) fn suspects(&self, part: usize) -> Suspects {
        let (before, now) = (&self.ledger().observer.parts[part].suspects, self.now());
        let (states, nodes) = (&self.composite.core().nodes, self.nodes(part));
        let incarnations: Vec<u32> = nodes.clone().map(|node| states[node as usize].incarnation).collect();
        let mut outages = self.outages(part, before.filled);
        let set_where = |is_included: fn(&Outage) -> bool| {
            let known = before.list.iter().map(|suspect| &suspect.outage).chain(&outages);
            known
                .filter(|outage| !outage.is_over && is_included(outage))
                .fold(0, |set, outage| set | outage.set)
        };
        let (affected, crashed) =
            (set_where(|_| true), set_where(|outage| outage.kind == OutageKind::Crashed));
        let is_full = |outage: &&Outage| matches!(outage.kind, OutageKind::DiskFull | OutageKind::ShutDown);
        let filled = outages.iter().filter(is_full).fold(0, |set, outage| set | outage.set);
        let has_restarted = |node: u32| {
            let index = (node - nodes.start) as usize;
            before.incarnations.get(index).is_some_and(|old| *old != incarnations[index])
                && crashed & self.set_of(part, node) == 0
        };
        let restart = self.outage_where(part, OutageKind::Crashed, &has_restarted);
        outages.extend(restart.map(|outage| Outage { is_over: true, ..outage }));

        let running_leaders = self.leaders(part);
        let mut leaders = running_leaders;
        if leaders.count_ones() < before.leaders.count_ones() {
            leaders |= before.leaders & affected;
        }
        let mut list = before.list.clone();
        for suspect in &mut list {
            suspect.outage.is_over = true;
            suspect.awaits_leader &= running_leaders == 0;
            suspect.outage.is_leaderless = suspect.awaits_leader && suspect.since + FAILOVER <= now;
            if suspect.awaits_leader || self.waiting_group(part, suspect).is_some() {
                suspect.last_seen = now;
            }
        }
        for outage in outages {
            let is_same = |old: &Suspect| (old.outage.kind, old.outage.set) == (outage.kind, outage.set);
            let ongoing = before.list.iter().find(|old| is_same(old) && !old.outage.is_over);
            // A leader that has only just been replaced may not be known to its clients yet.
            let hits_leader = outage.set & (leaders | before.leaders) != 0;
            let awaits_leader =
                hits_leader && outage.affected < outage.nodes && running_leaders & !outage.set == 0;
            let has_led = hits_leader
                || ongoing.is_some_and(|old| {
                    !old.is_minor && old.since + RECOVERY > now && old.healthy_seconds == 0
                });
            let is_minor = self.stores_data(part)
                && ((outage.is_partial() && !has_led) || self.stalls_idle_disks(part, outage));
            let new = Suspect {
                outage,
                since: now,
                last_seen: now,
                is_minor,
                is_excused: false,
                healthy_seconds: 0,
                has_recovered: false,
                awaits_leader,
            };
            list.retain(|old| !is_same(old));
            list.push(Suspect {
                outage,
                last_seen: now,
                is_minor,
                awaits_leader,
                ..*ongoing.unwrap_or(&new)
            });
        }
        let is_recent = |suspect: &Suspect| now < suspect.last_seen + RECOVERY;
        let was_harmless =
            |suspect: &Suspect| suspect.outage.is_over && suspect.is_minor && suspect.is_excused;
        let (cleared, list) =
            list.into_iter().chain(before.cleared.iter().copied()).filter(is_recent).partition(was_harmless);
        Suspects { list, cleared, leaders, filled, incarnations }
    }
}
