//! Concurrent events: the student picks the events that neither happened before a marked one nor after it.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::Color;
use serde_json::{Value, json};

use super::Case;
use super::events::History;
use super::events::diagram::{Diagram, Side};
use crate::canvas::{Emphasis, Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

const FIELD: &str = "concurrent";

pub(super) struct Concurrency {
    history: History,
    marked: usize,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Concurrency> {
    let count = dice.roll(1..=4) as usize;
    let choose = |history: &History, dice: &mut Dice| {
        let is_instructive = |marked: &usize| {
            let events = || 0..history.events.len();
            let is_elsewhere =
                |other: &usize| history.events[*other].process != history.events[*marked].process;
            let related =
                events().filter(is_elsewhere).filter(|other| !is_concurrent(history, *marked, *other));
            let concurrent: Vec<usize> =
                events().filter(|other| is_concurrent(history, *marked, *other)).collect();
            // Some concurrent event is earlier in time, and messages relate the marked one to several others.
            concurrent.len() == count && concurrent[0] < *marked && related.count() >= 2
        };
        let candidates: Vec<usize> = (0..history.events.len()).filter(is_instructive).collect();
        (!candidates.is_empty()).then(|| dice.pick(&candidates))
    };
    History::search(dice, &choose).map(|(history, marked)| Concurrency { history, marked })
}

fn is_concurrent(history: &History, one: usize, other: usize) -> bool {
    one != other && !history.precedes(one, other) && !history.precedes(other, one)
}

impl Concurrency {
    fn name(&self, event: usize) -> &str {
        &self.history.events[event].name
    }

    /// Returns the events that pass a test, process by process.
    fn events(&self, test: &dyn Fn(usize) -> bool) -> Vec<usize> {
        (0..3).flat_map(|process| self.history.events_of(process)).filter(|event| test(*event)).collect()
    }

    fn concurrent(&self) -> Vec<usize> {
        self.events(&|event| is_concurrent(&self.history, self.marked, event))
    }

    /// Returns the chain that relates the marked event to the first one that the student has wrongly chosen.
    fn refutation(&self, answer: &Answer) -> Option<Vec<usize>> {
        let is_wrong =
            |event: usize| answer.has(FIELD, self.name(event)) && !self.concurrent().contains(&event);
        let wrong = *self.events(&is_wrong).first()?;
        Some(self.history.path(wrong.min(self.marked), wrong.max(self.marked)))
    }
}

impl Case for Concurrency {
    fn givens(&self) -> Value {
        json!({"events": self.history.givens(), "marked": self.name(self.marked)})
    }

    fn question(&self) -> Question {
        let choices = Choice::named(self.history.names(self.events(&|event| event != self.marked)));
        let name = self.name(self.marked);
        Question {
            title: say!("practice-concurrent-events-title", name = name),
            text: say!("practice-concurrent-events-task", name = name),
            assumption: say!("practice-events-assumption"),
            fields: vec![Field::new(FIELD, say!("practice-concurrent-events-field"), Input::Set { choices })],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        self.history.tables()
    }

    fn solution(&self) -> Answer {
        Answer::default().with(FIELD, self.history.names(self.concurrent()))
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let (history, marked, concurrent) = (&self.history, self.marked, self.concurrent());
        let say = |id: &str, events: &[usize]| {
            let names = super::list(history.names(events.iter().copied()));
            say!(
                &format!("practice-concurrent-events-{id}"),
                name = self.name(marked),
                events = names,
                count = events.len()
            )
        };
        let past = self.events(&|event| history.precedes(event, marked));
        let future = self.events(&|event| history.precedes(marked, event));
        let checks = vec![
            Check::new(say("past", &[]), say("past-text", &past)),
            Check::new(say("future", &[]), say("future-text", &future)),
        ];
        let flaw = self.refutation(answer).map(|path| {
            let (first, last) = (self.name(path[0]), self.name(path[path.len() - 1]));
            let chain = history.names(path).join(" → ");
            say!("practice-concurrent-events-ordered", first = first, last = last, chain = chain)
        });
        let chose = |test: &dyn Fn(usize) -> bool| {
            let expected = Answer::default().with(FIELD, history.names(self.events(test)));
            self.question().fields[0].is_filled_in(answer)
                && self.question().fields[0].is_same(answer, &expected)
        };
        let mistake = if chose(&|event| event > marked && concurrent.contains(&event)) {
            Some("practice-concurrent-events-mistake-earlier")
        } else {
            let is_elsewhere = |event: usize| history.events[event].process != history.events[marked].process;
            chose(&is_elsewhere).then_some("practice-concurrent-events-mistake-process")
        };
        Explanation {
            headline: say("answer", &concurrent),
            reason: say("reason", &concurrent),
            mistake,
            flaw,
            rule: say("rule", &[]),
            checks,
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        let (history, marked, mut diagram) = (&self.history, self.marked, Diagram::new(&self.history, view));
        let mut shades = Vec::new();
        if view.is_solved() {
            let counts = |test: &dyn Fn(usize) -> bool| {
                [0, 1, 2].map(|it| history.events_of(it).filter(|event| test(*event)).count())
            };
            // On paper, the two areas have the same gray, and their sides tell them apart.
            let past = diagram.frontier(counts(&|event| history.precedes(event, marked)), Side::Left);
            let future = diagram.frontier(counts(&|event| !history.precedes(marked, event)), Side::Right);
            diagram.shade(&past, Side::Left, Color::ACCENT);
            diagram.shade(&future, Side::Right, Color::GOOD);
            shades.push((Color::ACCENT, say!("practice-events-before", name = self.name(marked))));
            shades.push((Color::GOOD, say!("practice-events-after", name = self.name(marked))));
        }
        diagram.draw_lanes();
        diagram.draw_messages(&|_| Color::MUTED.stroke(1.5));
        if view.is_solved()
            && let Some(path) = self.refutation(view.answer)
        {
            let points = path.iter().map(|event| diagram.position(*event)).collect();
            diagram.canvas.drawing.lines(vec![points], Color::BAD.stroke(3.0));
        }
        diagram.draw_event(marked, Color::INK, Some(Color::INK.stroke(2.5)));
        diagram.label(marked, self.name(marked), Some(Emphasis::Solid));
        for event in self.events(&|event| event != marked) {
            let is_chosen = view.answer.has(FIELD, self.name(event));
            let ring = match view.is_solved() {
                true if self.concurrent().contains(&event) => Some(Color::INK.stroke(1.5)),
                true => is_chosen.then(|| Color::BAD.stroke(1.6).dashed()),
                false => is_chosen.then(|| Color::FOCUS.stroke(2.0)),
            };
            diagram.draw_event(event, Color::MUTED, ring);
            diagram.label(event, self.name(event), None);
            diagram.make_clickable(event, FIELD);
        }
        diagram.finish(&shades)
    }

    fn run(&self) -> Scenario {
        self.history.run_before(self.marked)
    }
}
