//! PBFT's picture: the messages about one sequence number, the votes for it, or the replicas' logs.
//!
//! Stories can spotlight these ids:
//!
//! - Among the messages: `clients`, `twins`, and the columns `request`, `pre-prepare`, `prepare`, `commit`, `reply`,
//!   `resend`, `forward`, `view-change` and `new-view`.
//! - The text at the end of a replica's lane: `n1-outcome`, and so on.
//! - Among the votes: `votes`, `executed`, the rows `quorum` and `no-quorum`, and `overlap` for the replicas that voted twice.
//! - On the logs: `checkpoint`, `executed`, `unexecuted`, `missing`, `low-watermark` and `high-watermark`.

mod agreement;
mod lanes;
mod logs;
mod messages;
mod votes;

use netsplit_sim::scene::{
    Board, BoardKind, Counter, Group, Layout, NodeLabel, Note, Quorum, Scene, SceneContext, Tone,
};
use netsplit_sim::{NodeId, small, text};

use crate::member::Member;
use crate::replica::Replica;

/// With more replicas and twins than this, the arrows are too dense to read, so the default board is the logs.
const MAX_LANES: usize = 10;

/// The cluster as an outside observer sees it.
struct Observer<'a> {
    nodes: &'a [Member],
    /// The replicas with their node numbers. A twin follows its original.
    replicas: Vec<(u32, &'a Replica)>,
    context: &'a SceneContext<'a>,
}

pub(crate) fn build(nodes: &[Member], context: &SceneContext<'_>) -> Scene {
    let present = (0..).zip(nodes).filter(|(node, _)| context.is_present(*node));
    let mut replicas: Vec<_> = present.filter_map(|(node, member)| Some((node, member.replica()?))).collect();
    small::sort_by_key(&mut replicas, |(node, replica)| small::sort_key([replica.me.0, *node]));
    let observer = Observer { nodes, replicas, context };
    let mut scene = observer.map();
    let disagreement = observer.disagreement();
    scene.counters = observer.counters(disagreement.is_some());
    if context.wants(BoardKind::Views) {
        scene.board = Some(Board::Views(votes::board(&observer)));
        scene.legend = votes::legend();
    } else if context.wants(BoardKind::Logs)
        || observer.replicas.len() > MAX_LANES && !context.wants(BoardKind::SpaceTime)
    {
        scene.board = Some(Board::Logs(logs::board(&observer)));
        scene.legend = logs::legend();
    } else {
        let prepares = observer.replicas[0].1.quorum().saturating_sub(1);
        let explanation = disagreement.unwrap_or_else(|| text!("scene-pbft-primary-vote", count = prepares));
        scene.board = Some(Board::SpaceTime(messages::board(&observer).explanation(explanation).into()));
        // A story needs all the space for its arrows. Elsewhere, the user injects faults on the map.
        scene.layout =
            if context.wants(BoardKind::SpaceTime) { Layout::BoardOnly } else { Layout::BoardFirst };
    }
    scene
}

impl Observer<'_> {
    fn is_byzantine(&self, node: u32) -> bool {
        self.context.core.is_byzantine(NodeId(node))
    }

    fn correct(&self) -> impl Iterator<Item = &Replica> {
        self.replicas.iter().filter(|(node, _)| !self.is_byzantine(*node)).map(|(_, replica)| *replica)
    }

    /// Returns the highest value among the correct replicas.
    fn highest(&self, value: fn(&Replica) -> u64) -> u64 {
        self.correct().map(value).max().unwrap_or(0)
    }

    /// Names two correct replicas that have executed different requests, even if the board has moved on since.
    fn disagreement(&self) -> Option<String> {
        let furthest = self.correct().max_by_key(|replica| replica.executed)?;
        let expected = &furthest.transcript.executed_digests;
        self.correct().find_map(|replica| {
            let mut digests = replica.transcript.executed_digests.iter();
            let (sequence, _) = digests
                .find(|(sequence, digest)| expected.get(sequence).is_some_and(|other| other != *digest))?;
            let [a, b] = [replica, furthest].map(|it| self.context.name(it.me.0));
            Some(text!("scene-pbft-disagreement", a = a, b = b, sequence = sequence))
        })
    }

    fn subtitle(&self, sequence: u64) -> String {
        let (_, replica) = self.replicas[0];
        text!(
            "scene-pbft-subtitle",
            sequence = sequence,
            size = replica.quorum(),
            replicas = replica.quorums.replicas
        )
    }

    fn map(&self) -> Scene {
        let mut scene = Scene::default();
        // The map is small, and a partition would double the box, so it is drawn only for a spotlight.
        let label = if self.context.is_subject("cluster") { text!("scene-cluster") } else { String::new() };
        let cluster = Group::boxed("cluster", label).quorum(Quorum::Of(self.replicas[0].1.quorum()));
        scene.crown_label = Some("role-primary");
        scene.columns.push(cluster.nodes(self.replicas.iter().map(|(node, _)| *node)).circle());
        for (node, member) in (0..).zip(self.nodes) {
            let (kind, state) = match member {
                Member::Replica(replica) => (text!("scene-kind-replica"), state(replica)),
                Member::Client(client) => {
                    (String::new(), client.driver.activity(self.context.status(node).elapsed))
                }
            };
            scene.labels.push(NodeLabel::new(node, kind).state(state));
        }
        scene
    }

    fn counters(&self, has_diverged: bool) -> Vec<Counter> {
        let quorums = self.replicas[0].1.quorums;
        let byzantine = quorums.replicas - self.correct().count() as u32;
        // A Byzantine replica may also stay silent, so the others must still form a quorum.
        let limit = quorums.faulty.min(quorums.replicas - quorums.size);
        let tone = if byzantine > limit { Tone::Bad } else { Tone::Warning };
        vec![
            Counter::problem(text!("scene-pbft-byzantine"), byzantine.into(), tone)
                .unit(text!("scene-pbft-tolerated", count = limit)),
            Counter::count(text!("scene-pbft-view"), self.highest(|replica| replica.log.entered_view())),
            if has_diverged {
                Counter::new(text!("scene-pbft-histories"), text!("scene-pbft-differ")).tone(Tone::Bad)
            } else {
                Counter::count(text!("scene-pbft-executed"), self.highest(|replica| replica.executed))
            },
        ]
    }
}

fn state(replica: &Replica) -> Note {
    let view = replica.log.view;
    if replica.log.is_changing_view {
        Note::new(text!("scene-pbft-asks-for-view", view = view), Tone::Waiting)
    } else if replica.lacks_state() {
        Note::new(text!("scene-pbft-fetching"), Tone::Waiting)
    } else if replica.is_primary() {
        text!("scene-pbft-primary-in", view = view).into()
    } else {
        text!("scene-pbft-backup-in", view = view).into()
    }
}
