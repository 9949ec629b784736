//! Linearizability: the student orders a register's history, or finds a minimal set of operations that has no order.
//!
//! The history is that of a run, and `netsplit_checker` judges it and the student's answer. The definition is from Herlihy
//! and Wing, "Linearizability: A Correctness Condition for Concurrent Objects".

mod history;
mod picture;
mod run;

use netsplit_lab::scenario::Scenario;
use netsplit_sim::small;
use netsplit_sim::time::MILLISECOND;
use serde_json::{Value, json};

use self::history::{History, INITIAL_VALUE, is_subset, pairs};
use super::registers::{Operation, client_name};
use super::{Case, paused_at};
use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

const VERDICT: &str = "linearizable";
const ORDER: &str = "order";
const CONFLICT: &str = "conflict";
const NAMES: [&str; 7] = ["a", "b", "c", "d", "e", "f", "g"];
/// Most schedules are rejected before they are run.
const MAX_SCHEDULES: usize = 100_000;

pub(super) struct Register {
    scenario: Scenario,
    history: History,
    /// A valid order, if there is one.
    order: Option<Vec<usize>>,
    /// The minimal sets of conflicting operations, if there is no valid order.
    conflicts: Vec<Vec<usize>>,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Register> {
    let (wants_linearizable, length) = (dice.chance(1, 2), dice.pick(&[5, 6, 6, 7]));
    let has_slow_write = dice.chance(1, 3);
    (0..MAX_SCHEDULES).find_map(|_| {
        let (scenario, operations) = run::simulate(dice, length, has_slow_write)?;
        let history = History(operations);
        let all = history.all();
        // The order of the starts is never valid. The reads return several values, and few of them the initial one.
        let values = Vec::from_iter(history.0.iter().filter(|it| !it.is_write).map(|read| read.value));
        let initial_reads = values.iter().filter(|value| **value == INITIAL_VALUE).count();
        let is_varied = values.iter().any(|value| *value != values[0])
            && initial_reads <= 1 + usize::from(has_slow_write);
        let is_instructive = is_varied && !history.is_valid_order(&all);
        if !is_instructive || history.is_linearizable(&all) != wants_linearizable {
            return None;
        }
        let order = history.linearization(&all);
        let conflicts = if wants_linearizable { Vec::new() } else { history.conflicts() };
        // A read of the initial value after a completed write is too easy to spot.
        let is_subtle = conflicts.iter().all(|set| set.len() > 2);
        // During a slow write, one read has to return a new value and a later read an old one.
        let are_reads = |pair: &(usize, usize)| !history.0[pair.0].is_write && !history.0[pair.1].is_write;
        let has_inversion = |set: &Vec<usize>| history.contradiction(set).iter().any(are_reads);
        let is_wanted = is_subtle && (!has_slow_write || conflicts.first().is_none_or(has_inversion));
        is_wanted.then_some(Register { scenario, history, order, conflicts })
    })
}

fn list(indices: &[usize]) -> String {
    super::list(indices.iter().map(|index| NAMES[*index]))
}

/// Names the operations of an order.
fn names(indices: &[usize]) -> String {
    Vec::from_iter(indices.iter().map(|index| NAMES[*index])).join(", ")
}

/// Returns an operation's function, and its argument or result. Like code, they are not translated.
fn call(operation: &Operation) -> (&'static str, String) {
    match operation.is_write {
        true => ("write", operation.value.to_string()),
        false => ("read", format!("→ {}", operation.value)),
    }
}

impl Register {
    /// Returns the operations in the field that goes with the student's verdict.
    fn chosen(&self, answer: &Answer) -> Vec<usize> {
        let index = |name: &String| NAMES[..self.history.0.len()].iter().position(|other| other == name);
        if answer.has(VERDICT, "yes") {
            return answer.get(ORDER).iter().filter_map(index).collect();
        }
        let is_chosen = |index: &usize| answer.has(VERDICT, "no") && answer.has(CONFLICT, NAMES[*index]);
        self.history.all().into_iter().filter(is_chosen).collect()
    }

    /// Returns whether the student has put every operation into an order.
    fn has_full_order(&self, answer: &Answer) -> bool {
        let mut chosen = self.chosen(answer);
        small::sort(&mut chosen);
        answer.has(VERDICT, "yes") && chosen == self.history.all()
    }

    fn is_right(&self, answer: &Answer) -> bool {
        let chosen = self.chosen(answer);
        match self.order {
            Some(_) => self.has_full_order(answer) && self.history.is_valid_order(&chosen),
            None => answer.has(VERDICT, "no") && self.conflicts.contains(&chosen),
        }
    }

    /// Returns the order or the conflict that the explanation is about, which is the student's if that is right.
    fn evidence(&self, answer: &Answer) -> Vec<usize> {
        match self.is_right(answer) {
            true => self.chosen(answer),
            false => self.order.as_ref().unwrap_or_else(|| &self.conflicts[0]).clone(),
        }
    }

    /// Returns two operations of which the first starts later but takes effect earlier. Writes are preferred.
    fn overtaking(&self, order: &[usize]) -> (usize, usize) {
        // A pair with fewer reads is better. Two reads of the same value are worst, because they could be swapped.
        let penalty = |pair: &(usize, usize)| {
            let [first, second] = [pair.0, pair.1].map(|index| self.history.0[index]);
            let is_optional = !first.is_write && !second.is_write && first.value == second.value;
            u8::from(!first.is_write) + u8::from(!second.is_write) + u8::from(is_optional)
        };
        pairs(order).filter(|(first, second)| first > second).min_by_key(penalty).unwrap_or_default()
    }

    /// Translates a message about two operations and their values.
    fn say(&self, id: &str, (first, second): (usize, usize)) -> String {
        say!(
            &format!("practice-linearizability-{id}"),
            first = NAMES[first],
            second = NAMES[second],
            older = self.history.0[first].value,
            newer = self.history.0[second].value,
        )
    }

    fn explain_order(&self, order: &[usize]) -> Explanation {
        // Each write begins a stretch of the order in which the register has one value.
        let check = |stretch: &[usize]| {
            let first = self.history.0[stretch[0]];
            let reads = &stretch[usize::from(first.is_write)..];
            let id = if first.is_write { "written" } else { "initial" };
            let title = say!(
                &format!("practice-linearizability-{id}"),
                write = NAMES[stretch[0]],
                value = first.value
            );
            let text = match reads.len() {
                0 => say!("practice-linearizability-unread", value = first.value),
                count => say!(
                    "practice-linearizability-reads",
                    count = count,
                    reads = list(reads),
                    value = first.value
                ),
            };
            Check::new(title, text)
        };
        let (first, second) = self.overtaking(order);
        Explanation {
            headline: say!("practice-linearizability-yes"),
            reason: say!(
                "practice-linearizability-yes-reason",
                order = names(order),
                first = NAMES[first],
                second = NAMES[second]
            ),
            checks: order.chunk_by(|_, next| !self.history.0[*next].is_write).map(check).collect(),
            ..Explanation::default()
        }
    }

    fn explain_conflict(&self, conflict: &[usize]) -> Explanation {
        let contradiction = self.history.contradiction(conflict);
        let check = |pair: &(usize, usize)| Check {
            is_decisive: true,
            ..Check::new(self.say("precedes", *pair), self.say("precedes-text", *pair))
        };
        let mut checks = Vec::from_iter(contradiction.iter().map(check));
        let (id, pair) = (if contradiction.len() == 1 { "initial" } else { "cycle" }, contradiction[0]);
        checks
            .push(Check::new(self.say(&format!("no-{id}"), pair), self.say(&format!("no-{id}-text"), pair)));
        let (third, fourth) = contradiction[contradiction.len() - 1];
        let reason = say!(
            &format!("practice-linearizability-no-{id}-reason"),
            conflict = list(conflict),
            first = NAMES[pair.0],
            second = NAMES[pair.1],
            third = NAMES[third],
            fourth = NAMES[fourth],
            older = self.history.0[pair.0].value,
            newer = self.history.0[pair.1].value,
        );
        Explanation {
            headline: say!("practice-linearizability-no"),
            reason,
            checks,
            ..Explanation::default()
        }
    }

    /// Returns what is wrong with an order, and the misconception behind it.
    fn order_flaw(&self, order: &[usize]) -> Option<(String, Option<&'static str>)> {
        let wrong_read = self.history.first_wrong_read(order);
        if let Some(pair) = self.history.reversed_pair(order) {
            let mistake = wrong_read.is_none().then_some("practice-linearizability-mistake-real-time");
            return Some((self.say("reversed", pair), mistake));
        }
        let (before, read) = (&order[..wrong_read?], order[wrong_read?]);
        let last_write = before.iter().map(|index| self.history.0[*index]).rfind(|it| it.is_write);
        let text = say!(
            "practice-linearizability-wrong-read",
            read = NAMES[read],
            expected = last_write.map_or(INITIAL_VALUE, |write| write.value),
            value = self.history.0[read].value,
        );
        Some((text, order.is_sorted().then_some("practice-linearizability-mistake-start")))
    }

    /// Returns why a set is not a minimal conflict, and the misconception behind it.
    fn set_flaw(&self, set: &[usize]) -> Option<(String, Option<&'static str>)> {
        if let Some(pair) = self.history.missing_write(set) {
            return Some((self.say("missing-write", pair), None));
        }
        if let Some(order) = self.history.linearization(set) {
            let fails_in_start_order = self.history.first_wrong_read(set).is_some();
            let mistake = fails_in_start_order.then_some("practice-linearizability-mistake-start");
            return Some((say!("practice-linearizability-no-conflict", order = names(&order)), mistake));
        }
        let smaller = self.conflicts.iter().find(|it| it.len() < set.len() && is_subset(it, set))?;
        Some((say!("practice-linearizability-not-minimal", conflict = list(smaller)), None))
    }
}

impl Case for Register {
    fn givens(&self) -> Value {
        json!({"initial_value": INITIAL_VALUE, "operations": self.history.0})
    }

    fn question(&self) -> Question {
        let choices = Choice::named(&NAMES[..self.history.0.len()]);
        let verdicts = Input::Choice { choices: Choice::yes_or_no() };
        Question {
            title: say!("practice-linearizability-title"),
            text: say!("practice-linearizability-task", initial = INITIAL_VALUE),
            assumption: say!("practice-linearizability-assumption"),
            fields: vec![
                Field::new(VERDICT, say!("practice-linearizability-verdict"), verdicts),
                Field::new(
                    ORDER,
                    say!("practice-linearizability-order"),
                    Input::Order { choices: choices.clone() },
                )
                .only_if(VERDICT, "yes"),
                Field::new(CONFLICT, say!("practice-linearizability-conflict"), Input::Set { choices })
                    .hint(say!("practice-linearizability-conflict-hint", initial = INITIAL_VALUE))
                    .only_if(VERDICT, "no"),
            ],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let row = |(operation, name): (&Operation, &str)| {
            let (function, value) = call(operation);
            let [start, end] = [operation.start, operation.end].map(|time| time.to_string());
            vec![name.to_owned(), client_name(operation.client), format!("{function} {value}"), start, end]
        };
        let columns = ["operation", "client", "call", "start", "end"];
        vec![Table {
            caption: say!("practice-linearizability-history"),
            columns: columns.map(|id| say!(&format!("practice-linearizability-{id}"))).into(),
            rows: self.history.0.iter().zip(NAMES).map(row).collect(),
        }]
    }

    fn solution(&self) -> Answer {
        let (verdict, field) = if self.order.is_some() { ("yes", ORDER) } else { ("no", CONFLICT) };
        let operations = self.evidence(&Answer::default()).into_iter().map(|index| NAMES[index]);
        Answer::default().with(VERDICT, [verdict]).with(field, operations)
    }

    fn accepts(&self, field: &Field, answer: &Answer) -> bool {
        if field.id == VERDICT { field.is_same(answer, &self.solution()) } else { self.is_right(answer) }
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let (evidence, chosen) = (self.evidence(answer), self.chosen(answer));
        let mut explanation = match self.order {
            Some(_) => self.explain_order(&evidence),
            None => self.explain_conflict(&evidence),
        };
        let (lead, flaw) = if self.has_full_order(answer) {
            ("practice-linearizability-your-order", self.order_flaw(&chosen))
        } else if answer.has(VERDICT, "no") && !chosen.is_empty() {
            ("practice-linearizability-your-set", self.set_flaw(&chosen))
        } else {
            ("", None)
        };
        if let Some((text, mistake)) = flaw {
            explanation.flaw = Some(format!("{} {text}", say!(lead)));
            explanation.mistake = mistake;
        }
        Explanation { rule: say!("practice-linearizability-rule"), ..explanation }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        picture::draw(self, view)
    }

    fn run(&self) -> Scenario {
        // The operation that overtakes another, or the one that completes the conflict.
        let deciding = match &self.order {
            Some(order) => self.overtaking(order).0,
            None => self.conflicts[0][self.conflicts[0].len() - 1],
        };
        let operation = self.history.0[deciding];
        let mut scenario = paused_at(&self.scenario, u64::from(operation.start - 1) * MILLISECOND);
        scenario.notes = say!(
            "practice-linearizability-run-notes",
            initial = INITIAL_VALUE,
            start = self.history.0[0].start,
            client = client_name(operation.client),
            operation = NAMES[deciding],
        );
        scenario
    }
}
