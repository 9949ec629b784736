//! The waits of clients and lock contenders.

use netsplit_parts::client::OpenOperation;
use netsplit_parts::narration::{NarrationContext, Reason};
use netsplit_sim::view::Text;

use crate::Member;
use crate::scene::ensemble::Ensemble;

pub(super) fn contender_waits(ensemble: &Ensemble<'_>, context: &NarrationContext<'_>) -> Vec<Reason> {
    // A contender can rely on the lock, although its session has ended.
    let holder = ensemble.contenders.iter().find(|(_, it)| it.holds && ensemble.has_ended(it.session));
    let expired =
        holder.map(|(node, _)| Reason::degrading(Text::new("why-zookeeper-expired-holder")).by([*node]));
    expired.into_iter().chain(expiring_session(ensemble, context)).collect()
}

/// Describes the next session to expire among those whose pings do not reach the leader.
fn expiring_session(ensemble: &Ensemble<'_>, context: &NarrationContext<'_>) -> Option<Reason> {
    let (node, leader) =
        Some(ensemble.latest).filter(|(node, it)| it.established() && context.is_running(*node))?;
    let silent = leader.leading.session_deadlines.iter().filter_map(|(session, deadline)| {
        let owner = leader.tree.sessions.get(session)?.0;
        let (_, contender) = ensemble.contenders.iter().find(|(it, _)| *it == owner)?;
        let server = contender.server().0;
        let has_path =
            context.can_reach(owner, server) && (server == node || context.can_reach(server, node));
        // A contender has no session id until its server confirms the new session.
        let is_abandoned = contender.session > *session;
        (!has_path || is_abandoned).then_some((*deadline, owner))
    });
    let (deadline, owner) = silent.min()?;
    let left = deadline.saturating_sub(context.status(node).elapsed);
    // The deadline is rounded up to the next tick.
    let limit = leader.config.session_timeout().max(left);
    let wait = Reason::degrading(Text::new("why-zookeeper-session")).awaiting([owner]);
    Some(wait.timer(node, limit - left, limit).adjustable("session"))
}

/// Describes the clients that wait for a server that cannot reply, although they could reach another.
pub(super) fn silent_server(ensemble: &Ensemble<'_>, context: &NarrationContext<'_>) -> Option<Reason> {
    let stuck = context.clients::<Member>().into_iter().filter_map(|(node, client)| {
        let OpenOperation { server, .. } = client.oldest_open()?;
        let is_silent = !context.are_connected(node, server) && !context.refuses_connections(server);
        (is_silent && ensemble.servers.iter().any(|(it, _)| context.are_connected(node, *it)))
            .then_some((node, server))
    });
    let (client, server) = stuck.min()?;
    Some(Reason::degrading(Text::new("why-zookeeper-silent-server")).by([client]).awaiting([server]))
}
