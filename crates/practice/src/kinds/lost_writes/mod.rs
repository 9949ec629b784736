//! Lost writes: a leader has crashed, and the student finds the acknowledged writes that the failover loses.
//!
//! A write is lost if its client received an acknowledgment, and no server has it at the end of the run. See Kleppmann,
//! "Designing Data-Intensive Applications", chapter 5, "Handling Node Outages", and for the forced promotion of a
//! follower that is behind, Patroni's documentation, "Replication modes".

mod picture;
mod run;

use netsplit_lab::i18n::nodes;
use netsplit_lab::scenario::Scenario;
use netsplit_sim::time::Nanos;
use serde::Serialize;
use serde_json::{Value, json};

use super::{Case, paused_at};
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

/// The servers. The first one is the leader that crashes.
const SERVERS: [&str; 4] = ["n1", "n2", "n3", "n4"];
/// The writes in the order of the log. Each is named after its key.
const WRITES: [&str; 7] = ["a", "b", "c", "d", "e", "f", "g"];
const FIELD: &str = "lost";
const MAX_RUNS: usize = 400;

/// The names of some writes, in the order of the log.
type Writes = Vec<&'static str>;

/// How long the leader waits before it acknowledges a write.
#[derive(Clone, Copy, PartialEq, Serialize)]
struct Replication {
    /// The value of the system's parameter `replication`.
    mode: &'static str,
    confirmations: u32,
}

pub(super) struct Failover {
    scenario: Scenario,
    /// The time just before the promotion.
    cursor: Nanos,
    replication: Replication,
    /// Each server's log after the crash.
    logs: Vec<Writes>,
    acked_writes: Writes,
    /// The index of the promoted follower.
    successor: usize,
    /// The log that every server has at the end of the run.
    final_log: Writes,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Failover> {
    let wants_loss = dice.chance(3, 4);
    // Most failovers also discard an unacknowledged write, which tempts the student to count it.
    let wants_unacked = !wants_loss || dice.chance(5, 6);
    let mode = dice.pick(&["asynchronous", "asynchronous", "semi_synchronous", "synchronous", "synchronous"]);
    (0..MAX_RUNS).find_map(|_| {
        run::simulate(dice, mode).filter(|failover| {
            let (lost, unacked) = (failover.lost().len(), failover.discarded_unacked().len());
            (lost > 0, unacked > 0) == (wants_loss, wants_unacked) && failover.acked_writes.len() >= 3
        })
    })
}

impl Failover {
    /// Returns the writes in the old leader's log that do not survive.
    fn discarded(&self) -> impl Iterator<Item = &'static str> {
        self.logs[0].iter().copied().filter(|write| !self.final_log.contains(write))
    }

    fn lost(&self) -> Writes {
        self.discarded().filter(|write| self.acked_writes.contains(write)).collect()
    }

    fn discarded_unacked(&self) -> Writes {
        self.discarded().filter(|write| !self.acked_writes.contains(write)).collect()
    }

    /// Returns the lost writes that another follower had received.
    fn lost_despite_copy(&self) -> Writes {
        let has_copy = |write: &&str| self.logs[1..].iter().any(|log| log.contains(write));
        self.lost().into_iter().filter(has_copy).collect()
    }

    /// Translates a message that may be about some `writes`, and may use any of the problem's facts.
    fn say_about(&self, id: &str, writes: &[&str]) -> String {
        say!(
            &format!("practice-lost-writes-{id}"),
            leader = SERVERS[0],
            successor = SERVERS[self.successor],
            last = self.final_log.last().unwrap_or(&""),
            lastacked = self.acked_writes.last().unwrap_or(&""),
            confirmations = self.replication.confirmations,
            writes = nodes::list(writes, WRITES.len()),
            count = writes.len(),
        )
    }

    fn say(&self, id: &str) -> String {
        self.say_about(id, &[])
    }

    fn role(&self, server: usize) -> String {
        self.say(match server {
            0 => "role-leader",
            _ if server == self.successor => "role-successor",
            _ => "role-follower",
        })
    }

    /// Returns the id of the message about the replication mode that starts with `prefix`.
    fn mode_id(&self, prefix: &str) -> String {
        format!("{prefix}-{}", self.replication.mode.replace('_', "-"))
    }

    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        let chose = |writes: &Writes| {
            answer.get(FIELD).len() == writes.len() && writes.iter().all(|write| answer.has(FIELD, write))
        };
        let (lost, copied) = (self.lost(), self.lost_despite_copy());
        let uncopied: Writes = lost.iter().copied().filter(|write| !copied.contains(write)).collect();
        // An empty answer that was not given explicitly is a request for the solution.
        if chose(&lost) || *answer == Answer::default() {
            None
        } else if chose(&self.discarded().collect()) {
            Some("practice-lost-writes-mistake-unacked")
        } else {
            chose(&uncopied).then_some("practice-lost-writes-mistake-copy")
        }
    }
}

impl Case for Failover {
    fn givens(&self) -> Value {
        json!({
            "replication": self.replication,
            "logs": self.logs,
            "acknowledged": self.acked_writes,
            "promoted": SERVERS[self.successor],
        })
    }

    fn question(&self) -> Question {
        let choices = Choice::named(&self.logs[0]);
        Question {
            title: self.say("title"),
            text: self.say("task"),
            assumption: self.say(&self.mode_id("assumption")),
            fields: vec![Field::new(FIELD, self.say("field"), Input::Set { choices })],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let server = |(index, log): (usize, &Writes)| {
            vec![SERVERS[index].to_owned(), self.role(index), log.join(", ")]
        };
        let write = |write: &&str| {
            let id = if self.acked_writes.contains(write) { "practice-yes" } else { "practice-no" };
            vec![(*write).to_owned(), say!(id)]
        };
        vec![
            Table {
                caption: self.say("logs"),
                columns: ["server", "role", "log"].map(|id| self.say(id)).into(),
                rows: self.logs.iter().enumerate().map(server).collect(),
            },
            Table {
                caption: self.say("acks"),
                columns: ["write", "acked"].map(|id| self.say(id)).into(),
                rows: self.logs[0].iter().map(write).collect(),
            },
        ]
    }

    fn solution(&self) -> Answer {
        Answer::default().with(FIELD, self.lost())
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let (lost, unacked) = (self.lost(), self.discarded_unacked());
        let check = |id: &str, writes: &[&str]| {
            Check::new(self.say(id), self.say_about(&format!("{id}-text"), writes))
        };
        let mut checks = vec![
            check("check-discarded", &Vec::from_iter(self.discarded())),
            Check {
                is_decisive: true,
                ..check(if lost.is_empty() { "check-kept" } else { "check-lost" }, &lost)
            },
        ];
        if !unacked.is_empty() {
            checks.push(check("check-unacked", &unacked));
        }
        if !lost.is_empty() {
            checks.push(Check::new(self.say("check-cause"), self.say(&self.mode_id("cause"))));
        }
        let (verdict, writes) = if lost.is_empty() { ("none", unacked) } else { ("some", lost) };
        Explanation {
            headline: self.say_about(verdict, &writes),
            reason: self.say_about(&format!("{verdict}-reason"), &writes),
            mistake: self.mistake(answer),
            flaw: None,
            rule: self.say("rule"),
            checks,
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(self, view)
    }

    fn run(&self) -> Scenario {
        Scenario { notes: self.say("run-notes"), ..paused_at(&self.scenario, self.cursor) }
    }
}
