//! Facts about the whole ensemble, which no single node knows.

use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::scene::SceneContext;
use netsplit_sim::time::Nanos;

use super::window;
use crate::recent::Access;
use crate::{Contender, Member, Server};
use netsplit_parts::client::Client;

/// The servers and the contenders, with their node numbers.
pub(crate) struct Ensemble<'a> {
    pub context: SceneContext<'a>,
    pub servers: Vec<(u32, &'a Server)>,
    pub contenders: Vec<(u32, &'a Contender)>,
    /// The server whose history will prevail: the newest leader, or else the one that would win an election.
    pub latest: (u32, &'a Server),
    /// The highest zxid that any server knows to be committed, or knew before it crashed.
    pub commit: u64,
}

impl<'a> Ensemble<'a> {
    /// Returns `None` if there is no server.
    pub(crate) fn new(members: &[(usize, &'a Member)], context: &SceneContext<'a>) -> Option<Self> {
        let servers: Vec<_> =
            members.iter().filter_map(|(node, member)| Some((*node as u32, member.server()?))).collect();
        let contenders =
            members.iter().filter_map(|(node, member)| Some((*node as u32, member.contender()?))).collect();
        let rank = |(node, server): &(u32, &Server)| {
            (context.is_up(*node), server.current_epoch, server.established(), server.last_zxid())
        };
        let latest = servers.iter().copied().max_by_key(rank)?;
        let forgotten = servers.iter().map(|(_, server)| server.recent.commit_before_crash);
        let surviving = forgotten.filter(|zxid| window::find(latest.1, *zxid).is_some());
        let commit = servers.iter().map(|(_, server)| server.commit).chain(surviving).max()?;
        Some(Self { context: *context, servers, contenders, latest, commit })
    }

    /// Converts a node's elapsed time to true time, ignoring drift.
    pub(super) fn true_time(&self, node: u32, elapsed: Nanos) -> Nanos {
        self.context.now().saturating_sub(self.age(node, elapsed))
    }

    /// Returns how long ago a node's elapsed time had this value.
    pub(super) fn age(&self, node: u32, elapsed: Nanos) -> Nanos {
        self.context.status(node).elapsed.saturating_sub(elapsed)
    }

    /// Returns whether a server is the newest leader, or receives that leader's proposals.
    pub(super) fn is_in_sync(&self, node: u32, server: &Server) -> bool {
        let (leader, latest) = self.latest;
        latest.established()
            && server.serving
            && server.leader() == Some(latest.id)
            && self.context.can_reach(leader, node)
    }

    /// Returns whether a session has ended, whether or not its client knows.
    pub(crate) fn has_ended(&self, session: u64) -> bool {
        let tree = &self.latest.1.tree;
        // A session's id is the zxid that opened it.
        (1..=tree.zxid).contains(&session) && !tree.sessions.contains_key(&session)
    }

    /// If a client's latest result is a read that missed an earlier write, returns the server that answered it.
    pub(super) fn source_of_stale_read(&self, node: u32, client: &Client) -> Option<u32> {
        let (operation, Outcome::Ok(_)) = client.latest_result()? else { return None };
        let reads = self
            .servers
            .iter()
            .filter_map(|(source, server)| Some((*source, *server.recent.reads.get(&node)?)));
        let (source, read) = reads.min_by_key(|(source, read)| self.age(*source, read.at))?;
        let was_missed = |(writer, server): &(u32, &Server)| {
            server.recent.write.is_some_and(|Access { key, version, at }| {
                key == read.key && version > read.version && self.age(*writer, at) > self.age(source, read.at)
            })
        };
        let is_that_read = operation.function == Function::Read && operation.key == read.key;
        (is_that_read && self.servers.iter().any(was_missed)).then_some(source)
    }
}
