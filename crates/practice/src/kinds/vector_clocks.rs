//! Vector clocks: the student fills in the timestamps of three events, one at a time.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::Color;
use serde_json::{Value, json};

use super::Case;
use super::events::diagram::{Diagram, Side};
use super::events::{History, PROCESSES, Vector, format_vector};
use crate::canvas::{Emphasis, Illustration, Phase, View};
use crate::dice::Dice;
use crate::explanation::{Check, Explanation};
use crate::question::{Answer, Field, Input, Question, Table};

pub(super) struct Timestamps {
    history: History,
    /// The events that are asked, in the order of time.
    asked: Vec<usize>,
}

pub(super) fn generate(dice: &mut Dice) -> Option<Timestamps> {
    History::search(dice, &choose_events).map(|(history, asked)| Timestamps { history, asked })
}

/// Chooses the three events to ask about, if the history has suitable ones. The first receive brings news of a third
/// process. The second is any other receive, because only a receive needs the whole rule.
fn choose_events(history: &History, dice: &mut Dice) -> Option<Vec<usize>> {
    let (_, relayed) = history.messages().find(|&(send, receive)| relays_news(history, send, receive))?;
    let mut others: Vec<usize> = (0..history.events.len())
        .filter(|&event| event != relayed && has_heard_of_another_process(history, event))
        .collect();
    dice.shuffle(&mut others);
    let is_receive = |event: &usize| history.events[*event].send.is_some();
    let receive = others.remove(others.iter().position(is_receive)?);
    let mut asked = vec![relayed, receive, *others.first()?];
    asked.sort_unstable();
    let is_crowded =
        [(0, 1), (0, 2), (1, 2)].iter().any(|&(a, b)| labels_collide(history, asked[a], asked[b]));
    (!is_crowded).then_some(asked)
}

/// Returns whether a message advances the receiver's entry for a process other than the sender and itself.
fn relays_news(history: &History, send: usize, receive: usize) -> bool {
    let ends = [history.events[send].process, history.events[receive].process];
    let before = vector_before(history, receive);
    let after = history.events[receive].vector;
    (0..PROCESSES.len()).any(|process| !ends.contains(&process) && after[process] > before[process])
}

fn has_heard_of_another_process(history: &History, event: usize) -> bool {
    history.events[event].vector.iter().filter(|count| **count > 0).count() > 1
}

/// Returns whether the labels of two events would overlap on a phone.
fn labels_collide(history: &History, a: usize, b: usize) -> bool {
    history.events[a].process == history.events[b].process && a.abs_diff(b) < 4
}

/// Returns the clock of an event's process just before that event.
fn vector_before(history: &History, event: usize) -> Vector {
    history.previous(event).map_or_else(Vector::default, |previous| history.events[previous].vector)
}

impl Timestamps {
    /// Returns the id of the message that explains a wrong timestamp, if it comes from a common mistake.
    fn mistake(&self, event: usize, given: Vector) -> Option<&'static str> {
        let before = vector_before(&self.history, event);
        let it = &self.history.events[event];
        let own = it.vector[it.process];
        let sender = it.send.map(|send| &self.history.events[send]);
        let with_own = |mut vector: Vector, own: i64| {
            vector[it.process] = own;
            vector
        };
        let not_incremented = with_own(it.vector, own - 1);
        let only_own_entry = with_own(Vector::default(), own);
        let message_ignored = with_own(before, own);
        let copied_from_message = sender.map(|sender| with_own(sender.vector, own));
        let only_senders_entry_merged = sender.map(|sender| {
            let mut vector = message_ignored;
            vector[sender.process] = it.vector[sender.process];
            vector
        });
        let mistakes = [
            (Some(not_incremented), "practice-vector-clocks-mistake-increment"),
            (Some(only_own_entry), "practice-vector-clocks-mistake-maximum"),
            (Some(message_ignored), "practice-vector-clocks-mistake-maximum"),
            (copied_from_message, "practice-vector-clocks-mistake-overwrite"),
            (only_senders_entry_merged, "practice-vector-clocks-mistake-direct"),
        ];
        mistakes
            .into_iter()
            .find(|(vector, _)| *vector == Some(given) && given != it.vector)
            .map(|(_, id)| id)
    }

    /// Returns the label of an event that is asked, with what the student has typed so far.
    fn label(&self, step: usize, view: &View<'_>) -> (String, Emphasis) {
        let event = &self.history.events[self.asked[step]];
        let solved = format!("{} {}", event.name, format_vector(event.vector));
        let typed = |process: usize| {
            let text = view.answer.get(&event.name).get(process).map(|text| text.trim());
            text.filter(|text| text.len() == 1 && text.parse::<u8>().is_ok()).unwrap_or("?")
        };
        let open = format!("{} [{}]", event.name, [0, 1, 2].map(typed).join(", "));
        match view.phase {
            Phase::Key => (solved, Emphasis::Plain),
            Phase::Asking(current) | Phase::Explaining(current) if step < current => {
                (solved, Emphasis::Quiet)
            }
            Phase::Explaining(current) if step == current => (solved, Emphasis::Solid),
            Phase::Asking(current) if step == current && !view.is_print => (open, Emphasis::Solid),
            _ => (open, Emphasis::Open),
        }
    }
}

impl Case for Timestamps {
    fn givens(&self) -> Value {
        json!({"events": self.history.givens(), "asked": self.history.names(self.asked.clone())})
    }

    fn question(&self) -> Question {
        let labels = PROCESSES.map(str::to_owned).to_vec();
        let field = |name: &str| {
            Field::new(
                name,
                name.to_owned(),
                Input::Numbers { labels: labels.clone(), is_signed: false, digits: 1 },
            )
        };
        Question {
            title: say!("practice-vector-clocks-title"),
            text: say!("practice-vector-clocks-task"),
            assumption: say!("practice-events-assumption"),
            fields: self.history.names(self.asked.clone()).into_iter().map(field).collect(),
            is_stepwise: true,
        }
    }

    fn tables(&self) -> Vec<Table> {
        self.history.tables()
    }

    fn solution(&self) -> Answer {
        let events = self.asked.iter().map(|event| &self.history.events[*event]);
        events.fold(Answer::default(), |answer, event| answer.with(&event.name, event.vector))
    }

    fn explain(&self, answer: &Answer, step: usize) -> Explanation {
        let index = self.asked[step];
        let history = &self.history;
        let event = &history.events[index];
        let before = vector_before(history, index);
        let sender = event.send.map(|send| &history.events[send]);
        let mut maximum = event.vector;
        maximum[event.process] -= 1;
        // A line must not break inside a vector.
        let unbroken = |vector: Vector| format_vector(vector).replace(' ', "\u{a0}");
        let say = |id: &str| {
            say!(
                &format!("practice-vector-clocks-{id}"),
                name = event.name,
                process = PROCESSES[event.process],
                before = unbroken(before),
                send = sender.map_or("", |it| &it.name),
                carried = unbroken(sender.map_or(before, |it| it.vector)),
                maximum = unbroken(maximum),
                vector = unbroken(event.vector),
                a = event.vector[0],
                b = event.vector[1],
                c = event.vector[2],
            )
        };
        let given = answer.numbers(&event.name).and_then(|numbers| numbers.try_into().ok());
        Explanation {
            headline: say("answer"),
            reason: say(if sender.is_some() { "receive" } else { "local" }),
            mistake: given.and_then(|given| self.mistake(index, given)),
            flaw: None,
            rule: String::new(),
            checks: vec![Check::new(say("count"), say("past"))],
        }
    }

    fn draw(&self, view: &View<'_>) -> Illustration {
        let history = &self.history;
        let mut diagram = Diagram::new(&self.history, view);
        let explained = if let Phase::Explaining(step) = view.phase { Some(self.asked[step]) } else { None };
        let is_past = |event: usize| explained.is_some_and(|it| it == event || history.precedes(event, it));
        let color = |event: usize| match explained {
            None => Color::MUTED,
            Some(_) if is_past(event) => Color::ACCENT,
            Some(_) => Color::LINE,
        };
        if let Some(event) = explained {
            let past = diagram.frontier(history.events[event].vector.map(|count| count as usize), Side::Left);
            diagram.shade(&past, Side::Left, Color::ACCENT);
        }
        diagram.draw_lanes();
        diagram.draw_messages(&|receive| color(receive).stroke(1.5));
        for event in 0..history.events.len() {
            diagram.draw_event(
                event,
                color(event),
                self.asked.contains(&event).then(|| Color::INK.stroke(1.5)),
            );
        }
        for (step, event) in self.asked.iter().enumerate() {
            let (text, emphasis) = self.label(step, view);
            diagram.label(*event, &text, Some(emphasis));
        }
        // The events whose vectors the explanation starts from. A narrow diagram has no room for those vectors.
        let sources = explained.map(|it| [history.previous(it), history.events[it].send]);
        for (index, event) in
            history.events.iter().enumerate().filter(|(index, _)| !self.asked.contains(index))
        {
            if view.is_wide() && sources.is_some_and(|sources| sources.contains(&Some(index))) {
                diagram.label(index, &format!("{} {}", event.name, format_vector(event.vector)), None);
            } else {
                diagram.label(index, &event.name, None);
            }
        }
        let past = explained
            .map(|it| (Color::ACCENT, say!("practice-events-before", name = history.events[it].name)));
        diagram.finish(past.as_slice())
    }

    fn run(&self) -> Scenario {
        self.history.run_before(self.asked[0])
    }
}
