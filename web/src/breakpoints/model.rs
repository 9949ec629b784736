//! Breakpoints as the page has them: the list, the form that makes one, and what each says. Plain Rust.

use netsplit_lab::breakpoints::{Break, Breakpoint, fact_name};
use netsplit_lab::numbers::typed;
use netsplit_lab::scenario::Duration;
use netsplit_lab::scenario::json::number;
use netsplit_lab::text::{from_english, say, to_english};
use netsplit_lab::{Experiment, Legend, breakpoints};

use crate::util::format;

/// Kinds of breakpoint: id, and the message that names it.
pub const BREAKPOINT_KINDS: [(&str, &str); 6] = [
    ("time", "break-time"),
    ("event", "label-event"),
    ("metric", "label-metric"),
    ("fact", "break-fact"),
    ("promise", "break-of-promise"),
    ("answered", "break-of-answers"),
];

/// What may become of a promise: id, and the message that says it.
pub const GRADE_OPTIONS: [(&str, &str); 5] = [
    ("violated", "break-violated"),
    ("kept", "break-kept"),
    ("broken", "break-though-promised"),
    ("assumption_broken", "break-excused"),
    ("never_promised", "break-never-promised"),
];

/// Kinds of event: id, and the message that says what happens.
pub const EVENT_OPTIONS: [(&str, &str); 10] = [
    ("notable", "break-on-notable"),
    ("fault", "break-on-fault"),
    ("failed", "break-on-failed"),
    ("lost", "break-on-lost"),
    ("start", "break-on-start"),
    ("timer", "break-on-timer"),
    ("arrive", "break-on-arrive"),
    ("served", "break-on-served"),
    ("synced", "break-on-synced"),
    ("broken", "break-on-broken"),
];

/// A field of the form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FormField {
    /// Id of [`BREAKPOINT_KINDS`].
    Kind,
    /// An instant.
    Time,
    /// Id of [`EVENT_OPTIONS`], or "m" and the number of a kind of message.
    Event,
    /// A node's number; any where it is empty.
    Node,
    /// Id of a number.
    Metric,
    /// "above" or "below".
    Comparison,
    /// A number.
    Threshold,
    /// What of a node.
    FactLabel,
    /// What it is to become.
    FactValue,
    /// Id of a promise.
    Promise,
    /// Id of [`GRADE_OPTIONS`].
    Grade,
    /// How many of a hundred requests.
    Percentage,
    /// Within which time.
    Deadline,
}

/// How many fields there are.
const FIELD_COUNT: usize = 13;

/// What a hand does.
#[derive(Clone, Debug, PartialEq)]
pub enum BreakpointMsg {
    /// Unfolds the list, or folds it.
    ToggleList,
    /// Unfolds it, where the event log is, and begins a new one.
    OpenForm,
    /// A field of the form.
    SetField { field: FormField, text: String },
    /// What the form says: a new one, or in the place of the one that is edited.
    Submit,
    /// The form is emptied.
    ClearForm,
    /// Into the form.
    Edit(usize),
    /// On or off.
    ToggleEnabled(usize),
    /// Away with it.
    Remove(usize),
}

/// The breakpoint that stopped the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BreakpointHit {
    /// Its index in the list.
    pub index: usize,
    /// When it stopped the run (ns).
    pub time: u64,
}

/// All of them.
#[derive(Clone, Debug, Default)]
pub struct Breakpoints {
    /// The list.
    pub list: Vec<Breakpoint>,
    /// The list is unfolded.
    pub expanded: bool,
    /// The one that is in the form.
    pub editing: Option<usize>,
    /// What is wrong with the form.
    pub form_error: String,
    /// Where one has stopped the run: its place in the list, and the instant (ns).
    pub hit: Option<BreakpointHit>,
    form: [String; FIELD_COUNT],
}

impl Breakpoints {
    /// What a field of the form says.
    pub fn field(&self, slot: FormField) -> &str {
        let said = self.form[slot as usize].as_str();
        match slot {
            FormField::Kind if said.is_empty() => "time",
            FormField::Event if said.is_empty() => "notable",
            FormField::Metric if said.is_empty() => "failed",
            FormField::Comparison if said.is_empty() => "above",
            FormField::FactLabel if said.is_empty() => "state",
            FormField::Grade if said.is_empty() => "violated",
            _ => said,
        }
    }

    /// Something done to it, but for [`BreakpointMsg::OpenForm`].
    pub fn update(&mut self, msg: BreakpointMsg) {
        self.form_error.clear();
        match msg {
            BreakpointMsg::ToggleList => self.expanded = !self.expanded,
            BreakpointMsg::OpenForm => self.expanded = true,
            BreakpointMsg::SetField { field: slot, text } => self.form[slot as usize] = text,
            BreakpointMsg::ClearForm => self.clear_form(),
            BreakpointMsg::Submit => match self.parse_form() {
                Ok(made) => {
                    match self.editing.and_then(|at| self.list.get_mut(at)) {
                        Some(old) => *old = Breakpoint::new(made),
                        None => self.list.push(Breakpoint::new(made)),
                    }
                    self.clear_form();
                }
                Err(trouble) => self.form_error = say(trouble, &[]),
            },
            BreakpointMsg::Edit(at) => {
                if let Some(point) = self.list.get(at).cloned() {
                    self.fill_form(&point.at);
                    self.editing = Some(at);
                }
            }
            BreakpointMsg::ToggleEnabled(at) => {
                if let Some(point) = self.list.get_mut(at) {
                    point.on = !point.on;
                }
            }
            BreakpointMsg::Remove(at) => {
                if at < self.list.len() {
                    self.list.remove(at);
                    (self.hit, self.editing) = (None, None);
                }
            }
        }
    }

    /// Another system is open: what was said of its nodes and messages means nothing any more.
    pub fn reset(&mut self) {
        *self = Self { expanded: self.expanded, ..Self::default() };
    }

    fn clear_form(&mut self) {
        self.editing = None;
        for slot in [
            FormField::Time,
            FormField::Threshold,
            FormField::FactValue,
            FormField::Percentage,
            FormField::Deadline,
        ] {
            self.form[slot as usize].clear();
        }
    }

    fn set_field(&mut self, slot: FormField, text: impl Into<String>) {
        self.form[slot as usize] = text.into();
    }

    fn fill_form(&mut self, at: &Break) {
        let kind = match at {
            Break::At(at) => {
                self.set_field(FormField::Time, Duration(*at).to_string());
                "time"
            }
            Break::Event(kind, node) => {
                self.set_field(FormField::Event, kind.clone());
                self.set_field(FormField::Node, node.map(|node| node.to_string()).unwrap_or_default());
                "event"
            }
            Break::Message(kind) => {
                self.set_field(FormField::Event, format!("m{kind}"));
                "event"
            }
            Break::Metric(id, above, limit) => {
                self.set_field(FormField::Metric, id.clone());
                self.set_field(FormField::Comparison, if *above { "above" } else { "below" });
                self.set_field(FormField::Threshold, format::number(*limit));
                "metric"
            }
            Break::Fact(node, label, value) => {
                self.set_field(FormField::Node, node.to_string());
                self.set_field(FormField::FactLabel, label.clone());
                self.set_field(FormField::FactValue, from_english(value));
                "fact"
            }
            Break::Promise(id, grade) => {
                self.set_field(FormField::Promise, id.clone());
                self.set_field(FormField::Grade, grade.clone());
                "promise"
            }
            Break::Answered(share, within) => {
                self.set_field(FormField::Percentage, format::number(share * 100.0));
                self.set_field(FormField::Deadline, Duration(*within).to_string());
                "answered"
            }
        };
        self.set_field(FormField::Kind, kind);
    }

    /// What the form says; else the id of the message that says what is missing.
    fn parse_form(&self) -> Result<Break, &'static str> {
        let node = || self.field(FormField::Node).parse::<u32>().ok();
        Ok(match self.field(FormField::Kind) {
            "time" => {
                let text = typed(self.field(FormField::Time));
                let plain = || number(&text).filter(|s| (0.0..1e9).contains(s)).map(|s| (s * 1e9) as u64);
                let at = text.parse::<Duration>().ok().map(|at| at.0).or_else(plain);
                Break::At(at.filter(|at| *at > 0).ok_or("break-wants-time")?)
            }
            "event" => match self.field(FormField::Event) {
                known if EVENT_OPTIONS.iter().any(|(id, _)| *id == known) => {
                    Break::Event(known.to_owned(), node())
                }
                message => {
                    let kind = message.get(1..).and_then(|kind| kind.parse().ok());
                    Break::Message(kind.ok_or("break-wants-event")?)
                }
            },
            "metric" => {
                let limit = number(&typed(self.field(FormField::Threshold))).ok_or("break-wants-limit")?;
                Break::Metric(
                    self.field(FormField::Metric).to_owned(),
                    self.field(FormField::Comparison) == "above",
                    limit,
                )
            }
            "promise" if self.field(FormField::Promise).is_empty() => return Err("break-wants-promise"),
            "promise" => Break::Promise(
                self.field(FormField::Promise).to_owned(),
                self.field(FormField::Grade).to_owned(),
            ),
            "answered" => {
                let share = number(&typed(self.field(FormField::Percentage)))
                    .filter(|share| (0.0..=100.0).contains(share));
                let within =
                    typed(self.field(FormField::Deadline)).parse::<Duration>().ok().filter(|time| time.0 > 0);
                let (share, within) = share.zip(within).ok_or("break-wants-share")?;
                Break::Answered(share / 100.0, within.0)
            }
            _ => {
                let value = self.field(FormField::FactValue).trim();
                if value.is_empty() {
                    return Err("break-wants-value");
                }
                Break::Fact(
                    node().unwrap_or(0),
                    self.field(FormField::FactLabel).to_owned(),
                    to_english(value),
                )
            }
        })
    }
}

/// A condition of a goal, in words: what is so, not what changes.
pub fn describe_goal_condition(at: &Break, x: &Experiment, legend: &[Legend]) -> String {
    match at {
        Break::Metric(id, above, limit) => {
            let said = if *above { "goal-more" } else { "goal-fewer" };
            say(said, &[("what", metric_label(x, id)), ("limit", format::number(*limit))])
        }
        Break::Fact(node, label, value) if matches!(label.as_str(), "state" | "caption") => {
            say("goal-shows", &[("node", x.name(*node)), ("value", from_english(value))])
        }
        _ => describe_breakpoint(at, x, legend),
    }
}

/// What a number is called.
fn metric_label(x: &Experiment, id: &str) -> String {
    let known = breakpoints::metrics(x).into_iter().find(|(known, _)| known == id);
    known.map_or_else(|| id.to_owned(), |(_, label)| label)
}

/// Where a breakpoint stops the run, in words.
pub fn describe_breakpoint(at: &Break, x: &Experiment, legend: &[Legend]) -> String {
    let name = |node: u32| x.name(node);
    match at {
        Break::At(at) => say("break-at", &[("time", format::time(*at))]),
        Break::Event(kind, node) => {
            let id = EVENT_OPTIONS.iter().find(|(id, _)| id == kind).map_or("break-on-any", |(_, id)| id);
            match node {
                Some(node) => say("break-at-node", &[("what", say(id, &[])), ("node", name(*node))]),
                None => say(id, &[]),
            }
        }
        Break::Message(kind) => match legend.get(usize::from(*kind)) {
            Some(kind) => say("breaks-arrives", &[("what", kind.label.clone())]),
            None => say("break-on-arrive", &[]),
        },
        Break::Metric(id, above, limit) => {
            let said = if *above { "break-rises" } else { "break-falls" };
            say(said, &[("what", metric_label(x, id)), ("limit", format::number(*limit))])
        }
        Break::Fact(node, label, value) => {
            let facts = [("node", name(*node)), ("what", fact_name(label)), ("value", from_english(value))];
            say("break-becomes", &facts)
        }
        Break::Promise(id, grade) => breakpoints::outcome(x, id, grade),
        Break::Answered(share, within) => {
            let share = format::number(share * 100.0);
            say("break-answered", &[("share", share), ("time", format::duration(*within))])
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fill(breaks: &mut Breakpoints, fields: &[(FormField, &str)]) {
        fields.iter().for_each(|(slot, text)| {
            breaks.update(BreakpointMsg::SetField { field: *slot, text: (*text).to_owned() })
        });
        breaks.update(BreakpointMsg::Submit);
    }

    #[test]
    fn the_form_makes_every_kind_and_takes_it_back() {
        let mut breaks = Breakpoints::default();
        fill(&mut breaks, &[(FormField::Time, "2.5 s")]);
        fill(&mut breaks, &[(FormField::Time, "3")]);
        fill(
            &mut breaks,
            &[(FormField::Kind, "event"), (FormField::Event, "failed"), (FormField::Node, "2")],
        );
        fill(&mut breaks, &[(FormField::Event, "m4")]);
        fill(
            &mut breaks,
            &[(FormField::Kind, "metric"), (FormField::Comparison, "below"), (FormField::Threshold, "10.5")],
        );
        fill(
            &mut breaks,
            &[
                (FormField::Kind, "fact"),
                (FormField::Node, "1"),
                (FormField::FactLabel, "term"),
                (FormField::FactValue, "3"),
            ],
        );
        fill(
            &mut breaks,
            &[(FormField::Kind, "promise"), (FormField::Promise, "live"), (FormField::Grade, "kept")],
        );
        fill(
            &mut breaks,
            &[(FormField::Kind, "answered"), (FormField::Percentage, "99"), (FormField::Deadline, "200 ms")],
        );
        let made: Vec<Break> = breaks.list.iter().map(|point| point.at.clone()).collect();
        let expected = [
            Break::At(2_500_000_000),
            Break::At(3_000_000_000),
            Break::Event("failed".to_owned(), Some(2)),
            Break::Message(4),
            Break::Metric("failed".to_owned(), false, 10.5),
            Break::Fact(1, "term".to_owned(), "3".to_owned()),
            Break::Promise("live".to_owned(), "kept".to_owned()),
            Break::Answered(0.99, 200_000_000),
        ];
        assert_eq!(made, expected);
        // Into the form and back again changes none of them.
        for at in 0..made.len() {
            breaks.update(BreakpointMsg::Edit(at));
            breaks.update(BreakpointMsg::Submit);
            assert!(breaks.form_error.is_empty() && breaks.editing.is_none());
        }
        assert_eq!(breaks.list.iter().map(|point| point.at.clone()).collect::<Vec<_>>(), expected);
        breaks.update(BreakpointMsg::ToggleEnabled(1));
        assert!(!breaks.list[1].on);
        breaks.update(BreakpointMsg::Remove(1));
        assert_eq!(breaks.list.len(), 7);
    }

    #[test]
    fn each_condition_is_a_sentence() {
        let x = Experiment::open(&netsplit_lab::default_scenario("leader_election", "raft")).expect("valid");
        let says = |at: Break| describe_breakpoint(&at, &x, &x.legend());
        assert_eq!(says(Break::Event("lost".to_owned(), Some(1))), "A message is lost at n2");
        assert_eq!(says(Break::Metric("failed".to_owned(), true, 2.0)), "Operations failed rises above 2");
        let becomes = |grade: &str| says(Break::Promise("live".to_owned(), grade.to_owned()));
        assert_eq!(becomes("kept"), "Clients are answered");
        assert_eq!(becomes("violated"), "Clients wait, and nobody is answered");
        assert_eq!(becomes("broken"), "Clients wait, and nobody is answered (though promised)");
        assert_eq!(says(Break::Answered(0.5, 200_000_000)), "50 % answered within 200 ms");
        let holds = |at: Break| describe_goal_condition(&at, &x, &x.legend());
        assert_eq!(holds(Break::Metric("leaders".to_owned(), true, 1.0)), "Leaders: more than 1");
        assert_eq!(holds(Break::Fact(0, "state".to_owned(), "crashed".to_owned())), "n1: crashed");
    }

    #[test]
    fn what_is_missing_is_said() {
        let mut breaks = Breakpoints::default();
        for fields in [
            &[(FormField::Time, "soon")][..],
            &[(FormField::Kind, "metric"), (FormField::Threshold, "many")],
            &[(FormField::Kind, "fact"), (FormField::FactValue, " ")],
            &[(FormField::Kind, "promise")],
            &[(FormField::Kind, "answered"), (FormField::Percentage, "101"), (FormField::Deadline, "1 s")],
        ] {
            fill(&mut breaks, fields);
            assert!(!breaks.form_error.is_empty() && breaks.list.is_empty());
        }
    }
}
