//! Says what each node is doing.

use netsplit_sim::history::Outcome;
use netsplit_sim::scene::{NodeLabel, Note, Tone};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::Mark;

use super::LOCK_HUE;
use super::ensemble::Ensemble;
use crate::{Contender, Role, Server, Step};
use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value};

/// How long a contender's label mentions a watch event.
const WAKEUP_SHOWN: Nanos = 400 * MILLISECOND;

pub(super) fn all(ensemble: &Ensemble<'_>, clients: &[(usize, &Client)]) -> Vec<NodeLabel> {
    let mut labels = Vec::new();
    for (node, server) in &ensemble.servers {
        labels.push(
            NodeLabel::new(*node, text!("scene-kind-server")).state(server_state(ensemble, *node, server)),
        );
    }
    for (node, contender) in &ensemble.contenders {
        let label = NodeLabel::new(*node, text!("scene-kind-client")).card(true).mark(Mark::None);
        let hue = if contender.holds && !ensemble.has_ended(contender.session) { LOCK_HUE } else { 0 };
        labels.push(label.hue(hue).state(contender_state(ensemble, *node, contender)));
    }
    labels.extend(clients.iter().filter_map(|(node, client)| stale_read(ensemble, *node as u32, client)));
    labels
}

fn server_state(ensemble: &Ensemble<'_>, node: u32, server: &Server) -> Note {
    let context = &ensemble.context;
    let reachable = || ensemble.servers.iter().filter(|(peer, _)| context.can_reach(node, *peer)).count();
    let epoch = server.current_epoch;
    match server.role {
        Role::Looking => {
            Note::new(text!("scene-zk-looking", node = context.name(server.vote.leader.0)), Tone::Waiting)
        }
        _ if !server.serving => Note::new(text!("scene-zk-syncing"), Tone::Waiting),
        Role::Leading if epoch < ensemble.latest.1.current_epoch => {
            Note::new(text!("scene-zk-deposed", epoch = epoch), Tone::Bad)
        }
        Role::Leading if context.is_running(node) && reachable() < server.majority() => {
            Note::new(text!("scene-zk-no-quorum"), Tone::Warning)
        }
        Role::Leading => text!("scene-zk-leader", epoch = epoch).into(),
        Role::Following
            if context.is_running(node) && !context.can_reach(server.following.leader.0, node) =>
        {
            Note::new(text!("scene-zk-leader-silent"), Tone::Warning)
        }
        Role::Following => text!("scene-zk-follower").into(),
    }
}

fn contender_state(ensemble: &Ensemble<'_>, node: u32, contender: &Contender) -> Note {
    let last_wakeup = contender.recent.wakeups.last();
    let was_woken = last_wakeup.is_some_and(|at| ensemble.age(node, *at) < WAKEUP_SHOWN);
    match contender.step {
        _ if contender.holds && ensemble.has_ended(contender.session) => {
            Note::new(text!("scene-zk-expired-holder"), Tone::Bad)
        }
        _ if contender.holds => Note::new(text!("scene-zk-holds"), Tone::Good),
        Step::Disconnected if contender.expired > 0 && contender.session == 0 => {
            Note::new(text!("scene-zk-expired"), Tone::Warning)
        }
        Step::Disconnected => Note::new(text!("scene-zk-connecting"), Tone::Waiting),
        Step::Releasing => text!("scene-zk-releasing").into(),
        Step::Listing if was_woken => Note::new(text!("scene-zk-woken"), Tone::Warning),
        Step::Waiting if was_woken => Note::new(text!("scene-zk-woken-in-vain"), Tone::Warning),
        _ => match watched_owner(ensemble, contender) {
            Some(owner) => text!("scene-zk-watching", node = ensemble.context.name(owner)).into(),
            None => text!("scene-zk-queuing").into(),
        },
    }
}

/// Returns the client whose znode a contender is watching.
fn watched_owner(ensemble: &Ensemble<'_>, contender: &Contender) -> Option<u32> {
    let tree = &ensemble.latest.1.tree;
    let znode = tree.children.get(&contender.watches?.0)?;
    Some(tree.sessions.get(&znode.owner)?.0)
}

fn stale_read(ensemble: &Ensemble<'_>, node: u32, client: &Client) -> Option<NodeLabel> {
    let (operation, Outcome::Ok(Some(value))) = client.latest_result()? else { return None };
    ensemble.source_of_stale_read(node, client).filter(|_| client.in_flight() == 0)?;
    let text = text!("scene-zk-stale-read", key = format_key(operation.key), value = format_value(value));
    Some(NodeLabel::new(node, String::new()).state(Note::new(text, Tone::Warning)))
}
