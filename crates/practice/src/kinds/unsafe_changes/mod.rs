//! Unsafe changes: the student decides whether Raft is still safe with one rule changed, and if not, breaks it.
//!
//! The chosen faults are replayed on the real servers, and any violation of safety counts. Safety means the five
//! properties in figure 3 of Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", and the
//! linearizable client operations of its section 8.

mod changes;
mod picture;
mod run;

use std::cell::RefCell;

use netsplit_lab::scenario::Scenario;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use serde_json::{Value, json};

use self::changes::{ATTACKS, Change, SAFE_CHANGES};
use self::run::{
    Fault, FaultKind, LETTERS, Replay, Request, Schedule, Subset, TIMEOUTS_MS, Violation, midpoint_ms,
};
use super::{Case, list, paused_at};
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

const MAX_SCHEDULES: usize = 200;
/// A problem's link opens its run this long before the first fault.
const LEAD_TIME: Nanos = 50 * MILLISECOND;

pub(super) struct ChangedRaft {
    change: &'static Change,
    schedule: Schedule,
    /// Faults that violate safety, unless the change is safe.
    counterexample: Option<Subset>,
    /// The subsets that have been replayed. The page grades an answer on every render.
    replays: RefCell<Vec<(Subset, Replay)>>,
}

pub(super) fn generate(dice: &mut Dice) -> Option<ChangedRaft> {
    let safe_change = dice.chance(1, 3).then(|| &SAFE_CHANGES[dice.index(SAFE_CHANGES.len())]);
    let attack = &ATTACKS[dice.index(ATTACKS.len())];
    let problem = (0..MAX_SCHEDULES).find_map(|_| {
        let (schedule, subset) = Schedule::with_attack(attack, dice);
        let problem = ChangedRaft::new(&attack.change, schedule, Some(subset.clone()));
        // Choosing every fault must not work.
        (!problem.violates(&all_faults()) && problem.violates(&subset)).then_some(problem)
    })?;
    // A safe change takes over an unsafe one's faults, so that they say nothing about the verdict.
    Some(match safe_change {
        Some(change) => ChangedRaft::new(change, problem.schedule, None),
        None => problem,
    })
}

fn all_faults() -> Subset {
    (0..LETTERS.len()).collect()
}

/// Returns the faults that the student has chosen to prove the change unsafe.
fn chosen_faults(answer: &Answer) -> Subset {
    let is_chosen =
        |index: &usize| answer.has("safe", "no") && answer.has("faults", &LETTERS[*index].to_string());
    all_faults().into_iter().filter(is_chosen).collect()
}

impl ChangedRaft {
    fn new(change: &'static Change, schedule: Schedule, counterexample: Option<Subset>) -> Self {
        Self { change, schedule, counterexample, replays: RefCell::default() }
    }

    fn replay(&self, subset: &Subset) -> Replay {
        if let Some((_, replay)) = self.replays.borrow().iter().find(|(other, _)| other == subset) {
            return replay.clone();
        }
        let replay = self.schedule.replay(self.change, subset).unwrap_or_default();
        self.replays.borrow_mut().push((subset.clone(), replay.clone()));
        replay
    }

    fn violates(&self, subset: &Subset) -> bool {
        self.replay(subset).violation.is_some()
    }

    /// Removes faults from a counterexample until each remaining one is needed.
    fn shrink(&self, mut subset: Subset) -> Subset {
        let without =
            |subset: &Subset, position: usize| [&subset[..position], &subset[position + 1..]].concat();
        while let Some(smaller) =
            (0..subset.len()).map(|it| without(&subset, it)).find(|it| self.violates(it))
        {
            subset = smaller;
        }
        subset
    }

    /// Returns the faults that the feedback is about: the student's if they work, or else the known counterexample.
    /// For a safe change, they are the student's.
    fn evidence(&self, answer: &Answer) -> Subset {
        let chosen = chosen_faults(answer);
        match &self.counterexample {
            Some(known) if chosen.is_empty() || chosen == *known || !self.violates(&chosen) => known.clone(),
            Some(_) => self.shrink(chosen),
            None => chosen,
        }
    }

    /// Translates a message that may name the servers by rank, and some `faults`.
    fn say_about(&self, id: &str, faults: &[usize]) -> String {
        let [first, second, third] = self.schedule.servers;
        say!(
            &format!("practice-unsafe-changes-{id}"),
            first = first,
            second = second,
            third = third,
            faults = list(faults.iter().map(|index| LETTERS[*index])),
            count = faults.len(),
        )
    }

    fn say(&self, id: &str) -> String {
        self.say_about(id, &[])
    }

    /// Translates an attribute of the change's message.
    fn say_of_change(&self, attribute: &str, faults: &[usize]) -> String {
        self.say_about(&format!("{}.{attribute}", self.change.id), faults)
    }

    /// Translates a fault's `label` or `text`.
    fn say_of_fault(&self, fault: &Fault, attribute: &str) -> String {
        let kind = match fault.kind {
            FaultKind::Down => "down",
            FaultKind::Isolated => "isolated",
            FaultKind::RepliesLost => "replies-lost",
        };
        let id = format!("practice-unsafe-changes-{kind}.{attribute}");
        say!(&id, server = self.schedule.servers[fault.server], from = fault.from, until = fault.until)
    }

    /// Returns whether the student chose faults that do not break an unsafe change.
    fn is_failed_attack(&self, answer: &Answer) -> bool {
        self.counterexample.is_some() && answer.has("safe", "no") && !self.violates(&chosen_faults(answer))
    }

    fn mistake(&self, answer: &Answer) -> Option<&'static str> {
        if self.is_failed_attack(answer) {
            let is_stalled = self.replay(&chosen_faults(answer)).has_failed_request;
            is_stalled.then_some("practice-unsafe-changes-mistake-faults")
        } else {
            (self.change.can_stall && answer.has("safe", "no"))
                .then_some("practice-unsafe-changes-mistake-stall")
        }
    }

    fn explain_safe(&self) -> Explanation {
        let check = |id: &str| Check::new(self.say(&format!("check-{id}")), self.say_of_change(id, &[]));
        Explanation {
            headline: self.say("safe"),
            reason: self.say_of_change("proof", &[]),
            mistake: None,
            flaw: None,
            rule: self.say("safe-rule"),
            checks: vec![check("liveness"), Check { is_decisive: true, ..check("safety") }],
        }
    }

    fn explain_unsafe(&self, answer: &Answer) -> Explanation {
        let evidence = self.evidence(answer);
        let mut checks = Vec::from_iter(evidence.iter().map(|index| {
            let fault = &self.schedule.faults[*index];
            let check = Check::new(self.say_of_fault(fault, "label"), self.say_of_fault(fault, "text"));
            Check { letter: Some(LETTERS[*index]), is_decisive: true, ..check }
        }));
        checks.extend(self.replay(&evidence).violation.map(|violation| Check {
            is_decisive: true,
            ..Check::new(say_of_violation(&violation, "title"), say_of_violation(&violation, "text"))
        }));
        checks.push(Check::new(self.say("check-purpose"), self.say_of_change("purpose", &[])));
        let chosen = chosen_faults(answer);
        let is_harmless = self.is_failed_attack(answer) && !chosen.is_empty();
        let reason = match self.counterexample.as_ref() == Some(&evidence) {
            true => self.say_of_change("story", &evidence),
            false => self.say_about("own-story", &evidence),
        };
        Explanation {
            headline: self.say("unsafe"),
            reason,
            mistake: None,
            flaw: is_harmless.then(|| self.say_about("harmless", &chosen)),
            rule: self.say("unsafe-rule"),
            checks,
        }
    }

    /// Returns the run with these faults, paused just before the first one.
    fn run_with(&self, subset: &[usize]) -> Scenario {
        let start = subset.first().map_or(1, |index| self.schedule.faults[*index].from) as u64;
        let scenario = self.schedule.scenario(self.change, subset).unwrap_or_default();
        let mut notes = [self.say_of_change("rule", &[]), self.say_about("run-notes", subset)].join(" ");
        if self.replay(&subset.to_vec()).has_other_violation {
            notes = format!("{notes} {}", self.say("other-violation"));
        }
        Scenario { notes, ..paused_at(&scenario, start * SECOND - LEAD_TIME) }
    }
}

/// Translates a violation's `title` or `text`.
fn say_of_violation(violation: &Violation, attribute: &str) -> String {
    let id = format!("practice-unsafe-changes-{}.{attribute}", violation.invariant.replace('_', "-"));
    let [other, server] =
        [violation.servers.first(), violation.servers.last()].map(|it| it.map_or("", String::as_str));
    say!(&id, server = server, other = other)
}

impl Case for ChangedRaft {
    fn givens(&self) -> Value {
        json!({"change": self.change.id, "schedule": self.schedule, "election_timeouts_ms": TIMEOUTS_MS})
    }

    fn question(&self) -> Question {
        Question {
            title: self.say("title"),
            text: [self.say_of_change("rule", &[]), self.say("task")].join(" "),
            assumption: self.say("assumption"),
            fields: vec![
                Field::new("safe", self.say("verdict"), Input::Choice { choices: Choice::yes_or_no() }),
                Field::new("faults", self.say("faults"), Input::Set { choices: Choice::named(LETTERS) })
                    .hint(self.say("faults-hint"))
                    .only_if("safe", "no"),
            ],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let Schedule { servers, requests, faults } = &self.schedule;
        let table = |caption: &str, columns: &[&str], rows: Vec<Vec<String>>| Table {
            caption: self.say(caption),
            columns: columns.iter().map(|id| self.say(id)).collect(),
            rows,
        };
        let server = |rank: usize| {
            let role = self.say(if rank == changes::FIRST { "leader" } else { "follower" });
            vec![servers[rank].to_owned(), role, TIMEOUTS_MS[rank].to_string()]
        };
        let request = |it: &Request| {
            vec![self.say(it.function), midpoint_ms(it.second).to_string(), servers[it.server].to_owned()]
        };
        let fault = |(letter, it): (&char, &Fault)| {
            let [from, until] = [it.from, it.until].map(|second| (second * 1000).to_string());
            vec![letter.to_string(), self.say_of_fault(it, "label"), from, until]
        };
        vec![
            table("servers", &["server", "first-role", "timeout"], (0..servers.len()).map(server).collect()),
            table("requests", &["request", "time", "server"], requests.iter().map(request).collect()),
            table(
                "faults",
                &["fault", "effect", "from", "until"],
                LETTERS.iter().zip(faults).map(fault).collect(),
            ),
        ]
    }

    fn solution(&self) -> Answer {
        match &self.counterexample {
            Some(subset) => {
                Answer::default().with("safe", ["no"]).with("faults", subset.iter().map(|it| LETTERS[*it]))
            }
            None => Answer::default().with("safe", ["yes"]),
        }
    }

    fn accepts(&self, field: &Field, answer: &Answer) -> bool {
        match field.id.as_str() {
            "faults" => self.violates(&chosen_faults(answer)),
            _ => field.is_same(answer, &self.solution()),
        }
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let explanation =
            if self.counterexample.is_some() { self.explain_unsafe(answer) } else { self.explain_safe() };
        Explanation { mistake: self.mistake(answer), ..explanation }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(self, view)
    }

    fn run(&self) -> Scenario {
        self.run_with(&self.counterexample.clone().unwrap_or_else(all_faults))
    }

    fn mistaken_run(&self, answer: &Answer) -> Option<(String, Scenario)> {
        let chosen = chosen_faults(answer);
        let is_harmless = !chosen.is_empty() && !self.violates(&chosen);
        is_harmless.then(|| (self.say("own-run"), self.run_with(&chosen)))
    }
}
