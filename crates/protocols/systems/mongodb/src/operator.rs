//! Remedies for a replica set that cannot recover on its own, and warnings about conflicting settings.

use netsplit_sim::view::{Remedy, Text};

use super::message::State;
use super::oplog::{Entry, Noop, Op};
use super::params::{Config, Preference, ReadConcern};
use super::server::{Server, ServerCtx};
use super::set::ReplicaSet;

impl Server {
    fn is_empty(&self) -> bool {
        !self.arbiter() && self.oplog.last().at == 0
    }

    /// Whether only an initial sync can make this member a secondary again.
    fn needs_resync(&self) -> bool {
        self.state == State::Recovering && (self.fetcher.is_unrecoverable || self.fetcher.too_stale)
    }

    /// `rs.initiate()`: starts a new, empty oplog. It is refused while this member or one that it can reach has data.
    pub(super) fn initiate(&mut self, ctx: &mut ServerCtx<'_>) -> bool {
        let others_have_data = self.peers.iter().any(|peer| peer.up && peer.state.readable());
        if !self.is_empty() || !self.member_config().electable() || others_have_data {
            return false;
        }
        ctx.notable(|| Text::new("mongodb-initiates"));
        self.drop_source();
        self.term += 1;
        self.state = State::Secondary;
        self.append(&[Entry { term: self.term, op: Op::Noop(Noop::Initiated) }]);
        self.flush(ctx);
        self.reset_election_timeout(ctx);
        true
    }
}

/// The step that a set needs before it serves its clients again. `members` are all of its members, and `up` is by node.
pub(super) fn remedy(members: &[&Server], up: &[bool]) -> Option<Remedy> {
    let running = || members.iter().filter(|member| up[member.id.index()]);
    let data_members = || members.iter().filter(|member| !member.arbiter());
    let remedy = |id, action, member: &Server| Remedy {
        text: Text::new(id).with("node", member.id),
        action,
        node: Some(member.id.0),
    };
    // A member that is down may still have its data.
    if data_members().all(|member| up[member.id.index()] && member.is_empty()) {
        let first = running().find(|member| member.member_config().electable())?;
        return Some(remedy("mongodb-remedy-initiate", "initiate", first));
    }
    let stale = running().find(|member| member.needs_resync())?;
    let (set, config) = (&stale.set, &stale.config);
    let usable = || data_members().filter(|member| !member.needs_resync());
    let acknowledges = config.write_concern.number().is_none_or(|needed| usable().count() >= needed);
    let needs_majority =
        config.write_concern.number().is_none() || config.read_concern == ReadConcern::Linearizable;
    let commits = !needs_majority
        || usable().filter(|member| member.member_config().votes).count() >= set.write_majority();
    let reads = config.read_preference != Preference::Secondary || usable().count() > 1;
    let serves =
        acknowledges && commits && reads && usable().any(|member| member.member_config().electable());
    let has_source = running().any(|member| member.state.readable());
    (!serves && has_source).then(|| remedy("mongodb-remedy-resync", "resync", stale))
}

/// Conflicts between a set's members and the clients' settings.
pub(super) fn warnings(set: &ReplicaSet, config: &Config) -> Vec<Text> {
    if set.initial_primary().is_none() {
        return vec![Text::new("mongodb-warning-no-primary")];
    }
    let data_members = set.data_members();
    let mut warnings = Vec::new();
    if let Some(needed) = config.write_concern.number().filter(|needed| *needed > data_members) {
        warnings.push(Text::new("mongodb-warning-write-concern").with("w", needed as u64));
    }
    if config.read_preference == Preference::Secondary {
        if config.read_concern == ReadConcern::Linearizable {
            warnings.push(Text::new("mongodb-warning-linearizable"));
        } else if data_members == 1 {
            warnings.push(Text::new("mongodb-warning-no-secondary"));
        }
    }
    warnings
}
