//! Says what the cluster is waiting for and what it decides.

mod clients;
mod partitions;
mod rules;

use netsplit_parts::host::Hosted;
use netsplit_parts::narration::{Cost, NarrationContext, Narrator, Reason};
use netsplit_sim::view::{Arg, Text};

use crate::quorum::FETCH_TIMEOUT;
use crate::watch::newest_image;
use crate::{Broker, Config, Controller, Image, Member, Plan, State};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, rules::decide).with_costs(&[
    Cost::Peak("lag"),
    Cost::Lowest("smallest_isr"),
    Cost::Increase("again"),
]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    for wait in Cluster::new(context).iter().flat_map(Cluster::waits) {
        // One fault usually affects many partitions or clients in the same way.
        if reasons.iter().all(|earlier| earlier.text.id != wait.text.id) {
            reasons.push(wait);
        }
    }
    let config = Config::of(context.settings());
    reasons.push(rules::standing_rule(&config));
    reasons.extend(rules::risks(&config));
}

struct Cluster<'a> {
    context: &'a NarrationContext<'a>,
    nodes: &'a [Hosted<Member>],
    plan: &'a Plan,
    /// The active controller, if it can commit changes.
    active: Option<&'a Controller>,
    /// The largest set of controllers that can sync and that one of them is connected to.
    quorum: Vec<u32>,
    /// The metadata with all that the controllers have decided.
    image: &'a Image,
}

impl<'a> Cluster<'a> {
    fn new(context: &'a NarrationContext<'a>) -> Option<Self> {
        let nodes = context.nodes::<Hosted<Member>>();
        let members = || nodes.iter().filter_map(Hosted::server);
        let plan = &*members().find_map(Member::broker)?.plan;
        let is_working = |it: &&Controller| context.is_running(it.id.0) && context.can_sync(it.id.0);
        let working: Vec<&Controller> = members().filter_map(Member::controller).filter(is_working).collect();
        let peers_of = |controller: &Controller| -> Vec<u32> {
            let peers = working.iter().map(|it| it.id.0);
            peers.filter(|peer| context.are_connected(controller.id.0, *peer)).collect()
        };
        let can_commit =
            |it: &&Controller| it.state == State::Active && peers_of(it).len() * 2 > plan.controllers.len();
        let active = working.iter().copied().filter(can_commit).max_by_key(|it| it.epoch);
        let quorum =
            active.map(peers_of).or_else(|| working.iter().map(|it| peers_of(it)).max_by_key(Vec::len));
        let image = active.map(|it| &it.latest_image).or_else(|| newest_image(members()))?;
        Some(Self { context, nodes, plan, active, quorum: quorum.unwrap_or_default(), image })
    }

    /// Returns all waits, the most important first.
    fn waits(&self) -> Vec<Reason> {
        let mut waits = self.partition_waits();
        waits.extend(self.client_waits());
        waits.extend(self.controller_wait());
        waits.extend(self.broker_waits());
        waits
    }

    /// Explains a fault of the controllers that no partition is waiting for.
    fn controller_wait(&self) -> Option<Reason> {
        let tolerated = |id| self.count_controllers(Reason::tolerated(Text::new(id)));
        let controllers = || self.plan.controllers.iter().map(|node| node.0);
        let missing: Vec<u32> = controllers().filter(|node| !self.quorum.contains(node)).collect();
        let is_starting = self.image.next == 0 && missing.is_empty();
        match self.active {
            None if is_starting => None,
            None if self.has_majority() => {
                Some(tolerated("why-kafka-controller-election").with("timeout", Arg::Time(FETCH_TIMEOUT)))
            }
            None => Some(tolerated("why-kafka-no-majority")),
            Some(active) if !missing.is_empty() => {
                Some(tolerated("why-kafka-controller-missing").by([active.id.0]).awaiting(missing))
            }
            Some(_) => {
                let slow = controllers().filter(|node| self.context.is_slow(*node));
                about_nodes(Reason::tolerated(Text::new("why-kafka-slow-controller")), slow)
            }
        }
    }

    fn has_majority(&self) -> bool {
        self.quorum.len() * 2 > self.plan.controllers.len()
    }

    fn count_controllers(&self, reason: Reason) -> Reason {
        let total = self.plan.controllers.len() as u64;
        reason.tally(self.quorum.len() as u64, total / 2 + 1).with("total", total)
    }

    fn members(&self) -> impl Iterator<Item = (u32, &'a Member)> + use<'a> {
        (0..).zip(self.nodes).filter_map(|(node, hosted)| Some((node, hosted.server()?)))
    }

    fn broker(&self, node: u32) -> Option<&'a Broker> {
        self.nodes.get(node as usize)?.server()?.broker()
    }

    fn is_fenced(&self, broker: u32) -> bool {
        self.image.brokers[broker as usize].fenced
    }

    /// Whether the process that the controllers have registered for a broker is running.
    fn is_serving(&self, broker: u32) -> bool {
        self.context.is_running(broker)
            && self.broker(broker).is_some_and(|it| it.is_registered_in(self.image))
    }

    /// Whether a node is running and connected to any broker.
    fn is_online(&self, node: u32) -> bool {
        (0..self.plan.brokers).any(|broker| self.context.are_connected(node, broker))
    }
}

/// Returns the reason with these nodes as its subject, unless there are none.
fn about_nodes(reason: Reason, nodes: impl Iterator<Item = u32>) -> Option<Reason> {
    Some(reason.by(nodes)).filter(|reason| !reason.nodes.is_empty())
}
