//! The waits of a replica set that has no writable primary.

use netsplit_parts::narration::Reason;

use netsplit_sim::view::Text;

use super::{Purpose, SetSnapshot, about_election_timeout};
use crate::{Server, State};

impl SetSnapshot<'_, '_> {
    /// Says that no member is connected to a majority.
    pub(super) fn no_majority(&self) -> Reason {
        let center = self.running().max_by_key(|member| self.voters_near(member).count());
        let present: Vec<&Server> = center.into_iter().flat_map(|it| self.voters_near(it)).collect();
        self.too_few_votes("why-mongodb-no-quorum", &present)
    }

    /// Counts down to the moment at which a primary without a majority steps down.
    pub(super) fn step_down(&self, primary: &Server) -> Reason {
        let me = primary.id.0;
        let silent =
            primary.peers.iter().filter(|it| !it.stale && !self.context.are_connected(me, it.node.0));
        let contacts = silent.map(|peer| peer.last_contact);
        // Once failed heartbeats have cost it the majority, the first member to time out makes it step down.
        let contact = if primary.sees_majority() { contacts.max() } else { contacts.min() };
        let elapsed = contact.map_or(0, |contact| self.context.since(me, contact));
        let wait =
            Reason::blocking(Text::new("why-mongodb-isolated")).timer(me, elapsed, primary.config.election);
        let wait = wait.tally(self.voters_near(primary).count() as u64, self.set.majority() as u64);
        let wait = about_election_timeout(wait);
        // A numeric write concern may still be met.
        if primary.config.write_concern.number().is_some() { wait.at_most_degrading() } else { wait }
    }

    /// Explains why a majority of connected members has no primary yet.
    pub(super) fn election(&self) -> Reason {
        let is_eligible = |it: &&Server| {
            it.state == State::Secondary && it.member_config().electable() && self.has_majority(it)
        };
        let eligible: Vec<&Server> = self.running().filter(is_eligible).collect();
        let Some(first) = eligible.first() else {
            return Reason::blocking(Text::new("why-mongodb-no-candidate"));
        };
        let syncing: Vec<&Server> =
            self.voters_near(first).filter(|it| self.context.can_sync(it.id.0)).collect();
        if syncing.len() < self.set.majority() {
            return self.too_few_votes("why-mongodb-no-disks", &syncing);
        }
        let candidacies = eligible.iter().filter_map(|it| Some((it.id.0, it.candidacy.as_ref()?)));
        // A candidate that was refused, or cannot store its own vote, is unlikely to win before the next timeout.
        let mut candidacies =
            candidacies.filter(|(node, it)| it.refused_by.is_empty() && self.context.can_sync(*node));
        if let Some((node, candidacy)) = candidacies.next() {
            let wait = Reason::blocking(Text::new("why-mongodb-votes")).by([node]);
            return wait.tally(candidacy.votes.len() as u64, self.set.majority() as u64);
        }
        let add_timer = |wait: Reason, member: &&Server| {
            let start = *member.election_timeout_start;
            let limit =
                member.election_timeout.due().map_or(member.config.election, |due| due.saturating_sub(start));
            wait.timer(member.id.0, self.context.since(member.id.0, start), limit)
        };
        about_election_timeout(
            eligible.iter().fold(Reason::blocking(Text::new("why-mongodb-silence")), add_timer),
        )
    }

    /// Explains why a newly elected primary does not accept writes yet.
    pub(super) fn catch_up(&self, primary: &Server) -> Reason {
        let me = primary.id.0;
        let unanswered = || primary.peers.iter().filter(|peer| !peer.updated_since_restart);
        let wait = match unanswered().filter_map(|peer| peer.pending_heartbeat).max() {
            Some((sent_at, _)) => Reason::blocking(Text::new("why-mongodb-catch-up-heartbeats"))
                .awaiting(unanswered().map(|peer| peer.node.0))
                .timer(me, self.context.since(me, sent_at), primary.config.silence)
                .adjustable("silence"),
            None => Reason::blocking(Text::new("why-mongodb-catch-up")).by([me]),
        };
        if self.purpose == Purpose::Standalone { wait.vary("catch_up") } else { wait }
    }

    /// Says that the voters in `present` are too few, and names the others.
    fn too_few_votes(&self, id: &'static str, present: &[&Server]) -> Reason {
        let voters = || self.set.0.iter().filter(|member| member.votes).map(|member| member.node);
        let absent = voters().filter(|node| present.iter().all(|member| member.id != *node));
        Reason::blocking(Text::new(id))
            .by(present.iter().map(|member| member.id.0))
            .awaiting(absent.map(|node| node.0))
            .tally(present.len() as u64, self.set.majority() as u64)
            .with("voters", voters().count() as u64)
    }
}
