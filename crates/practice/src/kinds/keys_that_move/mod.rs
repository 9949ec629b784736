//! Keys that move: a node joins or leaves a hash ring, and the student finds the keys that change their owner.
//!
//! The answer compares the servers that serve each key before and after the real handover. The ring is that of Karger
//! et al., "Consistent Hashing and Random Trees", with the clockwise rule of section 4.2 of Amazon's Dynamo paper.

mod picture;
mod run;

use netsplit_lab::scenario::Scenario;
use netsplit_sim::small;
use serde::Serialize;
use serde_json::{Value, json};

use super::{Case, list};
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

/// The number of positions. A position is a real hash, scaled to this size and rounded down.
const RING_SIZE: u32 = 100;

#[derive(Clone, Copy, PartialEq, Serialize)]
struct Node {
    /// The number in its name.
    number: u32,
    position: u32,
}

impl Node {
    fn name(self) -> String {
        format!("n{}", self.number)
    }
}

/// The facts that the student is shown.
#[derive(Serialize)]
struct Ring {
    /// The nodes in clockwise order, including the one that joins or leaves.
    nodes: Vec<Node>,
    /// The keys' positions in ascending order. A key is known by its position.
    keys: Vec<u32>,
    /// The node that joins or leaves.
    subject: Node,
    is_join: bool,
}

pub(super) struct Handover {
    scenario: Scenario,
    ring: Ring,
    /// The keys that changed their owner in the run, in clockwise order.
    moved_keys: Vec<u32>,
    /// The node that gave them to the subject, or took them from it.
    partner: Node,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Handover> {
    let (is_join, wraps) = (dice.chance(1, 2), dice.chance(1, 3));
    run::search(dice, is_join, wraps)
}

/// Returns the number of clockwise steps between two positions.
fn distance(from: u32, to: u32) -> u32 {
    (to + RING_SIZE - from) % RING_SIZE
}

impl Ring {
    /// Returns the nodes before and after the subject.
    fn neighbors(&self) -> [Node; 2] {
        let index = self.nodes.iter().position(|node| *node == self.subject).unwrap_or(0);
        [self.nodes.len() - 1, 1].map(|steps| self.nodes[(index + steps) % self.nodes.len()])
    }

    /// Returns the keys on the arc before the subject and those on the arc after it, in clockwise order.
    fn arcs(&self) -> [Vec<u32>; 2] {
        let [predecessor, successor] = self.neighbors();
        [(predecessor, self.subject), (self.subject, successor)].map(|(from, to)| {
            let mut keys = self.keys.clone();
            keys.retain(|key| distance(from.position, *key) < distance(from.position, to.position));
            small::sort_by_key(&mut keys, |key| distance(from.position, *key).into());
            keys
        })
    }

    /// Returns whether the subject's range passes zero.
    fn wraps(&self) -> bool {
        self.nodes[0] == self.subject
    }
}

impl Handover {
    /// Translates one of this problem's messages, all of which may use any of its numbers.
    fn say(&self, id: &str) -> String {
        let (ring, [predecessor, _]) = (&self.ring, self.ring.neighbors());
        let [_, next_keys] = ring.arcs();
        let (giver, taker) =
            if ring.is_join { (self.partner, ring.subject) } else { (ring.subject, self.partner) };
        say!(
            &format!("practice-keys-that-move-{id}"),
            change = if ring.is_join { "join" } else { "leave" },
            node = ring.subject.name(),
            position = ring.subject.position,
            predecessor = predecessor.name(),
            after = predecessor.position,
            start = predecessor.position + 1,
            partner = self.partner.name(),
            end = self.partner.position,
            giver = giver.name(),
            taker = taker.name(),
            keys = list(&self.moved_keys),
            count = self.moved_keys.len(),
            staying = list(&next_keys),
            stays = next_keys.len(),
        )
    }

    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        let chose = |keys: &[u32]| {
            answer.get("keys").len() == keys.len()
                && keys.iter().all(|key| answer.has("keys", &key.to_string()))
        };
        let ([predecessor, _], [own_keys, next_keys]) = (self.ring.neighbors(), self.ring.arcs());
        let after_zero =
            Vec::from_iter(own_keys.iter().copied().filter(|key| *key < self.ring.subject.position));
        if chose(&next_keys) {
            Some("practice-keys-that-move-mistake-arc")
        } else if chose(&[&own_keys[..], &next_keys].concat()) {
            Some("practice-keys-that-move-mistake-both-arcs")
        } else if self.ring.wraps() && !after_zero.is_empty() && chose(&after_zero) {
            Some("practice-keys-that-move-mistake-wrap")
        } else {
            let goes_back = chose(&own_keys) && answer.has("node", &predecessor.name());
            goes_back.then_some("practice-keys-that-move-mistake-neighbor")
        }
    }
}

impl Case for Handover {
    fn givens(&self) -> Value {
        json!(self.ring)
    }

    fn question(&self) -> Question {
        let others = self.ring.nodes.iter().filter(|node| **node != self.ring.subject);
        let (keys, nodes) = (Choice::named(&self.ring.keys), Choice::named(others.map(|node| node.name())));
        Question {
            title: self.say("title"),
            text: self.say("task"),
            assumption: self.say("assumption"),
            fields: vec![
                Field::new("keys", self.say("keys"), Input::Set { choices: keys }),
                Field::new("node", self.say("partner"), Input::Choice { choices: nodes }),
            ],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let node_row = |node: &Node| {
            let state = self.say(if *node == self.ring.subject { "changes" } else { "remains" });
            vec![node.name(), node.position.to_string(), state]
        };
        vec![
            Table {
                caption: self.say("nodes"),
                columns: ["node", "position", "change"].map(|id| self.say(id)).into(),
                rows: self.ring.nodes.iter().map(node_row).collect(),
            },
            Table {
                caption: self.say("keys"),
                columns: vec![self.say("position")],
                rows: self.ring.keys.iter().map(|key| vec![key.to_string()]).collect(),
            },
        ]
    }

    fn solution(&self) -> Answer {
        Answer::default().with("keys", &self.moved_keys).with("node", [self.partner.name()])
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let check = |id: &str, outcome: String, is_decisive: bool| Check {
            outcome,
            is_decisive,
            ..Check::new(self.say(&format!("check-{id}")), self.say(&format!("check-{id}-text")))
        };
        let range = self.say(if self.ring.wraps() { "range-wraps" } else { "range" });
        Explanation {
            headline: self.say("headline"),
            reason: format!("{range} {}", self.say("reason")),
            mistake: self.mistake(answer),
            flaw: None,
            rule: self.say("rule"),
            checks: vec![
                check("range", String::new(), false),
                check("keys", list(&self.moved_keys), true),
                check("partner", self.partner.name(), true),
            ],
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(self, view)
    }

    fn run(&self) -> Scenario {
        Scenario { notes: self.say("run-notes"), ..run::before_change(&self.scenario) }
    }
}
