//! Siblings: the student compares the vector clocks of five versions, and chooses those that survive.
//!
//! The survivors are the versions that the real replicas store after a read repair. The rule is from section 4.4 of
//! DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store".

mod picture;
mod run;

use netsplit_lab::scenario::Scenario;
use serde_json::{Value, json};

use super::Case;
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

/// The nodes that have an entry in the clocks.
const COORDINATORS: [&str; 3] = ["n1", "n2", "n3"];
/// The names of the versions.
const LETTERS: [char; 5] = ['A', 'B', 'C', 'D', 'E'];
const FIELD: &str = "survivors";

struct Version {
    clock: [u32; COORDINATORS.len()],
    /// The index of the node that wrote it. If the version survives, no other one has reached its counter for that node.
    coordinator: usize,
    /// The index of a surviving version that dominates it, unless it survives itself.
    successor: Option<usize>,
}

impl Version {
    fn survives(&self) -> bool {
        self.successor.is_none()
    }

    fn sum(&self) -> u32 {
        self.clock.iter().sum()
    }

    fn format_clock(&self) -> String {
        format!("[{}]", self.clock.map(|counter| counter.to_string()).join(", "))
    }
}

pub(super) struct Siblings {
    /// The run, paused before the read.
    scenario: Scenario,
    versions: Vec<Version>,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Siblings> {
    let survivor_count = dice.roll(1..=3) as usize;
    run::search(dice, survivor_count, &|problem| {
        let survivors = problem.letters(&Version::survives);
        // A single survivor always has the highest sum.
        let is_instructive = survivor_count == 1 || survivors != problem.highest_sums();
        survivors.len() == survivor_count && is_instructive
    })
}

impl Siblings {
    /// Returns the names of the versions that match.
    fn letters(&self, matches: &dyn Fn(&Version) -> bool) -> Vec<String> {
        let named = LETTERS.iter().zip(&self.versions);
        named.filter(|(_, version)| matches(version)).map(|(letter, _)| letter.to_string()).collect()
    }

    /// Returns the answer of a student who compares the clocks by their sums.
    fn highest_sums(&self) -> Vec<String> {
        let highest = self.versions.iter().map(Version::sum).max();
        self.letters(&|version| Some(version.sum()) == highest)
    }

    fn field() -> Field {
        let choices = Choice::named(LETTERS);
        Field::new(FIELD, say!("practice-siblings-field"), Input::Set { choices })
    }

    /// Translates a message about the survivors. It has the name and the coordinator of each, as far as they exist.
    fn say_about_survivors(&self, id: &str) -> String {
        let survivors = Vec::from_iter(LETTERS.iter().zip(&self.versions).filter(|(_, it)| it.survives()));
        let name = |rank: usize| survivors.get(rank).map_or(' ', |(letter, _)| **letter);
        let node = |rank: usize| survivors.get(rank).map_or("", |(_, it)| COORDINATORS[it.coordinator]);
        say!(
            &format!("practice-siblings-{id}-{}", ["one", "two", "three"][survivors.len() - 1]),
            first = name(0),
            second = name(1),
            third = name(2),
            firstnode = node(0),
            secondnode = node(1),
            thirdnode = node(2),
            clock = survivors[0].1.format_clock(),
        )
    }

    fn check(&self, index: usize) -> Check {
        let version = &self.versions[index];
        let (outcome, text) = match version.successor {
            None => {
                let (node, counter) = (COORDINATORS[version.coordinator], version.clock[version.coordinator]);
                (
                    say!("practice-siblings-kept"),
                    say!("practice-siblings-highest", node = node, counter = counter),
                )
            }
            Some(successor) => {
                let pairs = self.versions[successor].clock.iter().zip(version.clock);
                let comparisons =
                    Vec::from_iter(pairs.map(|(new, old)| format!("{new}\u{a0}≥\u{a0}{old}"))).join(", ");
                let text = say!(
                    "practice-siblings-dominated",
                    successor = LETTERS[successor],
                    comparisons = comparisons
                );
                (say!("practice-siblings-discarded"), text)
            }
        };
        let title = say!("practice-siblings-check", name = LETTERS[index], clock = version.format_clock());
        Check { letter: Some(LETTERS[index]), title, outcome, text, is_decisive: version.survives() }
    }
}

impl Case for Siblings {
    fn givens(&self) -> Value {
        json!({"clocks": Vec::from_iter(self.versions.iter().map(|version| version.clock))})
    }

    fn question(&self) -> Question {
        Question {
            title: say!("practice-siblings-title"),
            text: say!("practice-siblings-task"),
            assumption: say!("practice-siblings-assumption"),
            fields: vec![Self::field()],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let row = |(letter, version): (&char, &Version)| {
            [vec![letter.to_string()], version.clock.map(|counter| counter.to_string()).into()].concat()
        };
        vec![Table {
            caption: say!("practice-siblings-clocks"),
            columns: [vec![say!("practice-siblings-version")], COORDINATORS.map(str::to_owned).into()]
                .concat(),
            rows: LETTERS.iter().zip(&self.versions).map(row).collect(),
        }]
    }

    fn solution(&self) -> Answer {
        Answer::default().with(FIELD, self.letters(&Version::survives))
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let by_sums = Answer::default().with(FIELD, self.highest_sums());
        let compares_sums = Self::field().is_same(answer, &by_sums) && by_sums != self.solution();
        Explanation {
            headline: self.say_about_survivors("answer"),
            reason: self.say_about_survivors("reason"),
            mistake: compares_sums.then_some("practice-siblings-mistake-sums"),
            flaw: None,
            rule: say!("practice-siblings-rule"),
            checks: (0..self.versions.len()).map(|index| self.check(index)).collect(),
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(&self.versions, view)
    }

    fn run(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.notes = say!("practice-siblings-run-notes");
        scenario
    }
}
