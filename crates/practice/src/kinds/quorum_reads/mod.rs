//! Quorum reads: the student finds the responses that a client uses, and the value that it returns.
//!
//! The value and the end of the read are those in the run's history. The rule is from section 4.5 of DeCandia et al.,
//! "Dynamo", with totally ordered versions as in Bailis et al., "Probabilistically Bounded Staleness".

mod picture;
mod run;

use netsplit_lab::scenario::Scenario;
use netsplit_sim::small;
use serde::Serialize;
use serde_json::{Value, json};

use super::registers::{Quorums, client_name};
use super::{Case, paused_at};
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

const RESPONDERS: &str = "responders";
const VALUE: &str = "value";
/// The message ids of the headings, in the picture and in the table.
const COLUMNS: [&str; 4] = ["replica", "value", "version", "arrival"];
/// Most attempts are rejected before they are run.
const MAX_ATTEMPTS: usize = 1000;
/// The choices of N, R and W.
const SIZES: [(usize, usize, usize); 8] =
    [(5, 2, 2), (5, 2, 3), (5, 3, 2), (5, 3, 3), (5, 4, 2), (6, 3, 3), (6, 3, 4), (6, 4, 2)];

/// A replica's response to the read.
#[derive(Serialize)]
struct Replica {
    name: String,
    value: u32,
    version: u64,
    /// The time from the start of the read until this response arrives.
    response_ms: u32,
}

pub(super) struct Read {
    scenario: Scenario,
    quorums: Quorums,
    replicas: Vec<Replica>,
    value: u32,
    duration_ms: u32,
    /// The version of the last write that was acknowledged before the read began.
    acked_version: u64,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Read> {
    // A third of the reads miss an acknowledged write. In three of four, most of the responses have an older value.
    let (is_stale, is_outvoted) = (dice.chance(1, 3), dice.chance(3, 4));
    let allows_class = |it: &Quorums| (!is_stale || it.r + it.w <= it.n) && (!is_outvoted || it.r > 2);
    let sizes = Vec::from_iter(SIZES.map(|(n, r, w)| Quorums { n, r, w }).into_iter().filter(allows_class));
    let quorums = dice.pick(&sizes);
    (0..MAX_ATTEMPTS).find_map(|_| {
        run::simulate(dice, quorums, is_stale, is_outvoted).filter(|read| read.is_stale() == is_stale)
    })
}

fn names(replicas: &[&Replica]) -> String {
    super::list(replicas.iter().map(|replica| &replica.name))
}

/// Returns the value that more replicas have than any other, if there is one.
fn most_common(replicas: &[&Replica]) -> Option<u32> {
    let count = |value: u32| replicas.iter().filter(|it| it.value == value).count();
    let beats_others =
        |value: &u32| replicas.iter().all(|it| it.value == *value || count(it.value) < count(*value));
    replicas.iter().map(|it| it.value).find(beats_others)
}

impl Read {
    fn by_arrival(&self) -> Vec<&Replica> {
        let mut replicas = Vec::from_iter(&self.replicas);
        small::sort_by_key(&mut replicas, |replica| replica.response_ms.into());
        replicas
    }

    /// Returns the replicas whose responses had arrived when the read ended, in the order of arrival.
    fn responders(&self) -> Vec<&Replica> {
        self.by_arrival().into_iter().filter(|it| it.response_ms <= self.duration_ms).collect()
    }

    /// Returns the version that the read returned.
    fn version(&self) -> u64 {
        self.replicas.iter().find(|it| it.value == self.value).map_or(0, |it| it.version)
    }

    fn newest_version(&self) -> u64 {
        self.replicas.iter().map(|it| it.version).max().unwrap_or(0)
    }

    fn holders(&self, version: u64) -> Vec<&Replica> {
        self.replicas.iter().filter(|it| it.version == version).collect()
    }

    fn is_stale(&self) -> bool {
        self.version() < self.acked_version
    }

    /// Translates one of the messages that explain this problem, all of which may use any of its numbers.
    fn say(&self, id: &str) -> String {
        let (responders, holders) = (self.responders(), self.holders(self.newest_version()));
        say!(
            &format!("practice-quorum-reads-{id}"),
            n = self.quorums.n,
            r = self.quorums.r,
            w = self.quorums.w,
            sum = self.quorums.r + self.quorums.w,
            client = client_name(run::READER),
            responders = names(&responders),
            time = self.duration_ms,
            versions = super::list(responders.iter().map(|it| it.version)),
            version = self.version(),
            value = self.value,
            newest = self.newest_version(),
            holders = names(&holders),
            count = holders.len(),
        )
    }

    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        let (all, responders) = (self.by_arrival(), self.responders());
        let chose = |replicas: &[&Replica]| {
            answer.get(RESPONDERS).len() == replicas.len()
                && replicas.iter().all(|it| answer.has(RESPONDERS, &it.name))
        };
        let gave = |value: Option<u32>| {
            value
                .is_some_and(|value| value != self.value && answer.numbers(VALUE) == Some(vec![value.into()]))
        };
        let newest = self.holders(self.newest_version()).first().map(|it| it.value);
        let has_quorum = chose(&responders);
        let mistakes = [
            (has_quorum && gave(most_common(&responders)), "practice-quorum-reads-mistake-majority"),
            (gave(newest), "practice-quorum-reads-mistake-late"),
            (!has_quorum && chose(&all[..self.quorums.w]), "practice-quorum-reads-mistake-w"),
        ];
        mistakes.into_iter().find_map(|(applies, id)| applies.then_some(id))
    }
}

impl Case for Read {
    fn givens(&self) -> Value {
        json!({"quorums": self.quorums, "replicas": self.replicas})
    }

    fn question(&self) -> Question {
        let choices = Choice::named(self.replicas.iter().map(|replica| &replica.name));
        Question {
            title: self.say("title"),
            text: self.say("task"),
            assumption: self.say("assumption"),
            fields: vec![
                Field::new(RESPONDERS, self.say("responders"), Input::Set { choices }),
                Field::number(VALUE, self.say("value"), 2),
            ],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let row = |it: &Replica| {
            vec![
                it.name.clone(),
                it.value.to_string(),
                it.version.to_string(),
                format!("{} ms", it.response_ms),
            ]
        };
        let columns = COLUMNS.map(|id| self.say(id)).into();
        vec![Table { caption: self.say("responses"), columns, rows: self.replicas.iter().map(row).collect() }]
    }

    fn solution(&self) -> Answer {
        Answer::default()
            .with(RESPONDERS, self.responders().iter().map(|it| &it.name))
            .with(VALUE, [self.value])
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let class = match self.is_stale() {
            true => "stale",
            false if self.version() < self.newest_version() => "pending",
            false => "newest",
        };
        let check = |title: &str, text: &str, outcome: String| Check {
            outcome,
            ..Check::new(self.say(title), self.say(text))
        };
        let overlap = if self.quorums.r + self.quorums.w > self.quorums.n { "overlap" } else { "lucky" };
        let freshness = if class == "newest" { overlap } else { class };
        Explanation {
            headline: self.say("headline"),
            reason: self.say(&format!("{class}-reason")),
            mistake: self.mistake(answer),
            flaw: None,
            rule: self.say("rule"),
            checks: vec![
                check("check-first", "first", String::new()),
                Check { is_decisive: true, ..check("check-version", "highest", self.version().to_string()) },
                check(
                    "check-stale",
                    freshness,
                    say!(if self.is_stale() { "practice-yes" } else { "practice-no" }),
                ),
            ],
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(self, view)
    }

    fn run(&self) -> Scenario {
        Scenario { notes: self.say("run-notes"), ..paused_at(&self.scenario, run::RESPONSES_SENT) }
    }
}
