//! Consistent cuts: the student decides whether a cut could be a snapshot, and if not, names a message that proves it.
//!
//! The verdict comes from the vector clocks of the run: a cut is consistent if no event in it knows of one outside it
//! (Mattern, "Virtual Time and Global States of Distributed Systems").

use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::Color;
use serde_json::{Value, json};

use super::Case;
use super::events::diagram::{Diagram, Side};
use super::events::{History, PROCESSES, message_name};
use crate::canvas::{Emphasis, Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Choice, Field, Input, Question, Table};

/// The number of events of each process that are inside a cut.
type Counts = [usize; PROCESSES.len()];

pub(super) struct Cut {
    history: History,
    counts: Counts,
}

/// Where a message's ends are.
#[derive(Clone, Copy, PartialEq)]
enum Crossing {
    None,
    /// It is sent inside the cut and received outside.
    InTransit,
    /// It is received inside the cut but sent outside.
    Backward,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Cut> {
    let wants_consistent = dice.chance(1, 2);
    let choose = |history: &History, dice: &mut Dice| {
        (0..8).find_map(|_| {
            let counts = [0, 1, 2].map(|process| 1 + dice.index(history.events_of(process).count()));
            // A message in transit tempts the student to reject a good cut, or to name the wrong message.
            let has_transit =
                history.messages().any(|it| crossing(history, counts, it) == Crossing::InTransit);
            (has_transit && is_steep(history, counts) && is_consistent(history, counts) == wants_consistent)
                .then_some(counts)
        })
    };
    History::search(dice, &choose).map(|(history, counts)| Cut { history, counts })
}

/// Returns whether the cut's line runs down the diagram instead of along it, where it would be hard to follow.
fn is_steep(history: &History, counts: Counts) -> bool {
    let last_events =
        [0, 1, 2].map(|process| history.events_of(process).nth(counts[process] - 1).unwrap_or(0));
    last_events.windows(2).all(|pair| pair[0].abs_diff(pair[1]) <= 3)
}

fn is_inside(history: &History, counts: Counts, event: usize) -> bool {
    let event = &history.events[event];
    event.vector[event.process] as usize <= counts[event.process]
}

fn is_consistent(history: &History, counts: Counts) -> bool {
    let mut inside = (0..history.events.len()).filter(|event| is_inside(history, counts, *event));
    inside.all(|event| {
        history.events[event].vector.iter().zip(counts).all(|(known, count)| *known as usize <= count)
    })
}

fn crossing(history: &History, counts: Counts, (send, receive): (usize, usize)) -> Crossing {
    match (is_inside(history, counts, send), is_inside(history, counts, receive)) {
        (true, false) => Crossing::InTransit,
        (false, true) => Crossing::Backward,
        _ => Crossing::None,
    }
}

impl Cut {
    /// Returns the name and the ends of each message that crosses the cut in this way.
    fn messages(&self, wanted: Crossing) -> Vec<(String, (usize, usize))> {
        let named = self.history.messages().enumerate().map(|(index, ends)| (message_name(index), ends));
        named.filter(|(_, ends)| crossing(&self.history, self.counts, *ends) == wanted).collect()
    }

    /// Returns the message that the explanation is about: the student's if it proves the point, or else the first.
    fn evidence(&self, answer: &Answer) -> (Crossing, String, (usize, usize)) {
        let crossing =
            if is_consistent(&self.history, self.counts) { Crossing::InTransit } else { Crossing::Backward };
        let mut messages = self.messages(crossing);
        let chosen = messages.iter().position(|(name, _)| answer.has("message", name));
        let (name, ends) = messages.swap_remove(chosen.unwrap_or(0));
        (crossing, name, ends)
    }

    fn say(&self, id: &str, name: &str, (send, receive): (usize, usize)) -> String {
        let [send, receive] = [send, receive].map(|event| &self.history.events[event].name);
        say!(&format!("practice-consistent-cuts-{id}"), message = name, send = send, receive = receive)
    }
}

impl Case for Cut {
    fn givens(&self) -> Value {
        json!({"events": self.history.givens(), "events_inside": self.counts})
    }

    fn question(&self) -> Question {
        let choices = Choice::named((0..self.history.messages().count()).map(message_name));
        Question {
            title: say!("practice-consistent-cuts-title"),
            text: say!("practice-consistent-cuts-task"),
            assumption: say!("practice-events-assumption"),
            fields: vec![
                Field::new(
                    "consistent",
                    say!("practice-consistent-cuts-verdict"),
                    Input::Choice { choices: Choice::yes_or_no() },
                ),
                Field::new("message", say!("practice-consistent-cuts-proof"), Input::Choice { choices })
                    .only_if("consistent", "no"),
            ],
            is_stepwise: false,
        }
    }

    fn tables(&self) -> Vec<Table> {
        let row = |process: usize| {
            let inside = self.history.names(self.history.events_of(process).take(self.counts[process]));
            vec![PROCESSES[process].to_owned(), inside.join(", ")]
        };
        let cut = Table {
            caption: say!("practice-consistent-cuts-cut"),
            columns: vec![say!("practice-events-process"), say!("practice-consistent-cuts-inside")],
            rows: (0..PROCESSES.len()).map(row).collect(),
        };
        [self.history.tables(), vec![cut]].concat()
    }

    fn solution(&self) -> Answer {
        match self.evidence(&Answer::default()) {
            (Crossing::Backward, name, _) => {
                Answer::default().with("consistent", ["no"]).with("message", [name])
            }
            _ => Answer::default().with("consistent", ["yes"]),
        }
    }

    fn accepts(&self, field: &Field, answer: &Answer) -> bool {
        match field.id.as_str() {
            "message" => {
                self.messages(Crossing::Backward).iter().any(|(name, _)| answer.has("message", name))
            }
            _ => field.is_same(answer, &self.solution()),
        }
    }

    fn explain(&self, answer: &Answer, _step: usize) -> Explanation {
        let (crossing, name, ends) = self.evidence(answer);
        let mut checks = Vec::new();
        for (crossing, id) in [(Crossing::Backward, "backward"), (Crossing::InTransit, "transit")] {
            checks.extend(self.messages(crossing).into_iter().map(|(name, ends)| Check {
                is_decisive: crossing == Crossing::Backward,
                ..Check::new(self.say(id, &name, ends), self.say(&format!("{id}-text"), &name, ends))
            }));
        }
        let blames_transit = answer.has("consistent", "no")
            && self.messages(Crossing::InTransit).iter().any(|(name, _)| answer.has("message", name));
        let verdict = if crossing == Crossing::Backward { "no" } else { "yes" };
        Explanation {
            headline: self.say(verdict, &name, ends),
            reason: self.say(&format!("{verdict}-reason"), &name, ends),
            mistake: blames_transit.then_some("practice-consistent-cuts-mistake-transit"),
            flaw: None,
            rule: say!("practice-consistent-cuts-rule"),
            checks,
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        let (history, mut diagram) = (&self.history, Diagram::new(&self.history, view));
        let evidence = view.is_solved().then(|| self.evidence(view.answer).2);
        let cut = diagram.frontier(self.counts, Side::Left);
        diagram.shade(&cut, Side::Left, Color::STRONG_LINE);
        // These invisible lines keep the labels off the cut.
        cut.windows(2).for_each(|ends| diagram.canvas.line(ends[0], ends[1], Color::INK.stroke(0.0)));
        diagram.canvas.drawing.lines(vec![cut], Color::INK.stroke(1.8).dashed());
        diagram.draw_lanes();
        let is_evidence = |receive: usize| evidence.is_some_and(|ends| ends.1 == receive);
        diagram.draw_messages(&|it| {
            if is_evidence(it) { Color::INK.stroke(3.0) } else { Color::MUTED.stroke(1.5) }
        });
        (0..history.events.len()).for_each(|event| diagram.draw_event(event, Color::MUTED, None));
        let ends = evidence.map_or_else(Vec::new, |(send, receive)| vec![send, receive]);
        for &event in &ends {
            let side = if is_inside(history, self.counts, event) { "inside" } else { "outside" };
            let text =
                say!(&format!("practice-consistent-cuts-end-{side}"), name = history.events[event].name);
            diagram.label(event, &text, Some(Emphasis::Plain));
        }
        for (index, event) in history.events.iter().enumerate().filter(|(index, _)| !ends.contains(index)) {
            diagram.label(index, &event.name, None);
        }
        for (index, message) in history.messages().enumerate() {
            let name = message_name(index);
            let emphasis = match view.answer.has("consistent", "no") && view.answer.has("message", &name) {
                _ if is_evidence(message.1) => Some(Emphasis::Solid),
                true => Some(if view.is_solved() { Emphasis::Wrong } else { Emphasis::Outlined }),
                false => None,
            };
            let area = diagram.label_message(message, &name, emphasis);
            diagram.canvas.target("message", &name, area.inset(-8.0, -12.0));
        }
        diagram.finish(&[(Color::STRONG_LINE, say!("practice-consistent-cuts-inside"))])
    }

    fn run(&self) -> Scenario {
        let (_, _, (send, _)) = self.evidence(&Answer::default());
        self.history.run_before(send)
    }
}
