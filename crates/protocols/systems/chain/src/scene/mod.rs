//! The scene: the chain from head to tail, and how far the writes have traveled along it.
//!
//! Stories can spotlight nodes, the box `chain`, and a link such as `from-n2`. The logs board adds
//! `committed` and `in-flight`, and the versions board `dirty` and `version-query`.

mod logs;
mod versions;

use netsplit_sim::scene::{BoardKind, Counter, Flow, Group, NodeLabel, Note, Scene, SceneContext, Tone};
use netsplit_sim::text;
use netsplit_sim::view::Mark;

use super::{Member, Plan, Server};

/// The name of the total of version queries to the tail.
pub(crate) const VERSION_QUERIES: &str = "asked";

/// The color of the writes.
const HUE: u32 = 2;

/// The servers, in the order in which they are drawn, and the configuration that the master has decided.
struct Chain<'a> {
    servers: Vec<&'a Server>,
    plan: &'a Plan,
    context: &'a SceneContext<'a>,
}

pub(super) fn build(nodes: &[(usize, &Member)], context: &SceneContext<'_>) -> Scene {
    let mut scene = Scene::default();
    let Some((master_node, master)) =
        nodes.iter().find_map(|(index, node)| Some((*index as u32, node.master()?)))
    else {
        return scene;
    };
    let servers: Vec<&Server> = nodes.iter().filter_map(|(_, node)| node.replica()).collect();
    // The master's plan is empty until it starts, and outdated if it has lost its disk.
    let plans = servers.iter().map(|server| &*server.plan).chain([&*master.plan]);
    let Some(plan) = plans.max_by_key(|plan| plan.epoch) else { return scene };
    let chain = Chain { servers: in_chain_order(&servers, plan), plan, context };

    scene.control.push(master_node);

    scene.labels.push(NodeLabel::new(master_node, text!("scene-chain-master")).state(chain.master_state()));
    chain.draw_map(&mut scene);
    scene.counters.push(chain.length());
    if context.wants(BoardKind::Versions) {
        versions::draw(&chain, &mut scene);
    } else {
        logs::draw(&chain, &mut scene);
    }
    scene
}

/// Orders the servers from head to tail. A removed server stays in its original place until it rejoins.
fn in_chain_order<'a>(servers: &[&'a Server], plan: &Plan) -> Vec<&'a Server> {
    let mut ordered: Vec<&Server> =
        plan.members.iter().filter_map(|member| servers.get(member.node.index()).copied()).collect();
    for server in servers.iter().filter(|server| plan.members.iter().all(|member| member.node != server.me)) {
        ordered.insert(server.me.index().min(ordered.len()), server);
    }
    ordered
}

impl Chain<'_> {
    fn draw_map(&self, scene: &mut Scene) {
        let nodes = self.servers.iter().map(|server| server.me.0);
        let group = Group::boxed("chain", text!("scene-chain-box")).note(text!("scene-chain-direction"));
        scene.columns.push(group.nodes(nodes).row());
        for server in &self.servers {
            let label = NodeLabel::new(server.me.0, text!("scene-kind-server"));
            scene.labels.push(label.state(self.role(server)).hue(HUE).mark(Mark::None));
        }
        for pair in self.plan.members.windows(2) {
            let from = pair[0].node.0;
            let to = pair[1].node.0;
            scene.flows.push(Flow::new(from, to).id(format!("from-{}", self.context.name(from))).hue(HUE));
        }
    }

    /// Names a server that has stopped but is still in the chain.
    fn master_state(&self) -> Note {
        match self.plan.members.iter().find(|member| !self.context.is_running(member.node.0)) {
            Some(member) => Note::new(
                text!("scene-chain-not-removed", node = self.context.name(member.node.0)),
                Tone::Waiting,
            ),
            None => text!("scene-chain-monitors").into(),
        }
    }

    fn position(&self, server: &Server) -> Option<usize> {
        self.plan.members.iter().position(|member| member.node == server.me)
    }

    fn role(&self, server: &Server) -> Note {
        let is_last = |position: usize| position + 1 == self.plan.members.len();
        match self.position(server) {
            None => Note::new(text!("scene-chain-removed"), Tone::Warning),
            Some(_) if !self.context.is_up(server.me.0) => Note::default(),
            Some(_) if !server.has_full_state => Note::new(text!("scene-chain-joining"), Tone::Waiting),
            Some(0) if is_last(0) => text!("scene-chain-only").into(),
            Some(0) => text!("scene-chain-head").into(),
            Some(position) if is_last(position) => text!("scene-chain-tail").into(),
            Some(_) => text!("scene-chain-middle").into(),
        }
    }

    /// Counts the servers that are in the chain and running.
    fn length(&self) -> Counter {
        let working =
            self.plan.members.iter().filter(|member| self.context.is_running(member.node.0)).count();
        Counter::part(text!("scene-chain-length"), working as u64, self.servers.len() as u64)
    }
}
