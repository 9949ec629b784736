//! Breakpoints as the page has them: the list, the form that makes one, and what each says. Plain Rust.

use netsplit_lab::breakpoints::{self, Break, Breakpoint, fact_name};
use netsplit_lab::numbers::typed;
use netsplit_lab::scenario::Duration;
use netsplit_lab::scenario::json::number;
use netsplit_lab::text::{from_english, say, to_english};
use netsplit_lab::{Experiment, Legend};

use super::format;

/// Kinds of breakpoint: id, and the message that names it.
pub const KINDS: [(&str, &str); 6] = [
    ("time", "break-time"),
    ("event", "label-event"),
    ("metric", "label-metric"),
    ("fact", "break-fact"),
    ("promise", "break-of-promise"),
    ("answered", "break-of-answers"),
];

/// What may become of a promise: id, and the message that says it.
pub const GRADES: [(&str, &str); 5] = [
    ("violated", "break-violated"),
    ("kept", "break-kept"),
    ("broken", "break-though-promised"),
    ("assumption_broken", "break-excused"),
    ("never_promised", "break-never-promised"),
];

/// Kinds of event: id, and the message that says what happens.
pub const EVENTS: [(&str, &str); 10] = [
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
pub enum Slot {
    /// Id of [`KINDS`].
    Kind,
    /// An instant.
    At,
    /// Id of [`EVENTS`], or "m" and the number of a kind of message.
    Event,
    /// A node's number; any where it is empty.
    Node,
    /// Id of a number.
    Metric,
    /// "above" or "below".
    Side,
    /// A number.
    Limit,
    /// What of a node.
    Label,
    /// What it is to become.
    Value,
    /// Id of a promise.
    Promise,
    /// Id of [`GRADES`].
    Grade,
    /// How many of a hundred requests.
    Share,
    /// Within which time.
    Within,
}

/// How many fields there are.
const SLOTS: usize = 13;

/// What a hand does.
#[derive(Clone, Debug, PartialEq)]
pub enum Deed {
    /// Unfolds the list, or folds it.
    Fold,
    /// Unfolds it, where the event log is, and begins a new one.
    Show,
    /// A field of the form.
    Set(Slot, String),
    /// What the form says: a new one, or in the place of the one that is edited.
    Keep,
    /// The form is emptied.
    Clear,
    /// Into the form.
    Edit(usize),
    /// On or off.
    Switch(usize),
    /// Away with it.
    Remove(usize),
}

/// All of them.
#[derive(Clone, Debug, Default)]
pub struct Breaks {
    /// The list.
    pub list: Vec<Breakpoint>,
    /// The list is unfolded.
    pub open: bool,
    /// The one that is in the form.
    pub editing: Option<usize>,
    /// What is wrong with the form.
    pub trouble: String,
    /// Where one has stopped the run: its place in the list, and the instant (ns).
    pub hit: Option<(usize, u64)>,
    form: [String; SLOTS],
}

impl Breaks {
    /// What a field of the form says.
    pub fn field(&self, slot: Slot) -> &str {
        let said = self.form[slot as usize].as_str();
        match slot {
            Slot::Kind if said.is_empty() => "time",
            Slot::Event if said.is_empty() => "notable",
            Slot::Metric if said.is_empty() => "failed",
            Slot::Side if said.is_empty() => "above",
            Slot::Label if said.is_empty() => "state",
            Slot::Grade if said.is_empty() => "violated",
            _ => said,
        }
    }

    /// Something done to it, but for [`Deed::Show`].
    pub fn does(&mut self, deed: Deed) {
        self.trouble.clear();
        match deed {
            Deed::Fold => self.open = !self.open,
            Deed::Show => self.open = true,
            Deed::Set(slot, text) => self.form[slot as usize] = text,
            Deed::Clear => self.clear(),
            Deed::Keep => match self.made() {
                Ok(made) => {
                    match self.editing.and_then(|at| self.list.get_mut(at)) {
                        Some(old) => *old = Breakpoint::new(made),
                        None => self.list.push(Breakpoint::new(made)),
                    }
                    self.clear();
                }
                Err(trouble) => self.trouble = say(trouble, &[]),
            },
            Deed::Edit(at) => {
                if let Some(point) = self.list.get(at).cloned() {
                    self.take(&point.at);
                    self.editing = Some(at);
                }
            }
            Deed::Switch(at) => {
                if let Some(point) = self.list.get_mut(at) {
                    point.on = !point.on;
                }
            }
            Deed::Remove(at) => {
                if at < self.list.len() {
                    self.list.remove(at);
                    (self.hit, self.editing) = (None, None);
                }
            }
        }
    }

    /// Another system is open: what was said of its nodes and messages means nothing any more.
    pub fn forget(&mut self) {
        *self = Self { open: self.open, ..Self::default() };
    }

    fn clear(&mut self) {
        self.editing = None;
        for slot in [Slot::At, Slot::Limit, Slot::Value, Slot::Share, Slot::Within] {
            self.form[slot as usize].clear();
        }
    }

    fn put(&mut self, slot: Slot, text: impl Into<String>) {
        self.form[slot as usize] = text.into();
    }

    fn take(&mut self, at: &Break) {
        let kind = match at {
            Break::At(at) => {
                self.put(Slot::At, Duration(*at).to_string());
                "time"
            }
            Break::Event(kind, node) => {
                self.put(Slot::Event, kind.clone());
                self.put(Slot::Node, node.map(|node| node.to_string()).unwrap_or_default());
                "event"
            }
            Break::Message(kind) => {
                self.put(Slot::Event, format!("m{kind}"));
                "event"
            }
            Break::Metric(id, above, limit) => {
                self.put(Slot::Metric, id.clone());
                self.put(Slot::Side, if *above { "above" } else { "below" });
                self.put(Slot::Limit, format::short(*limit));
                "metric"
            }
            Break::Fact(node, label, value) => {
                self.put(Slot::Node, node.to_string());
                self.put(Slot::Label, label.clone());
                self.put(Slot::Value, from_english(value));
                "fact"
            }
            Break::Promise(id, grade) => {
                self.put(Slot::Promise, id.clone());
                self.put(Slot::Grade, grade.clone());
                "promise"
            }
            Break::Answered(share, within) => {
                self.put(Slot::Share, format::short(share * 100.0));
                self.put(Slot::Within, Duration(*within).to_string());
                "answered"
            }
        };
        self.put(Slot::Kind, kind);
    }

    /// What the form says; else the id of the message that says what is missing.
    fn made(&self) -> Result<Break, &'static str> {
        let node = || self.field(Slot::Node).parse::<u32>().ok();
        Ok(match self.field(Slot::Kind) {
            "time" => {
                let text = typed(self.field(Slot::At));
                let plain = || number(&text).filter(|s| (0.0..1e9).contains(s)).map(|s| (s * 1e9) as u64);
                let at = text.parse::<Duration>().ok().map(|at| at.0).or_else(plain);
                Break::At(at.filter(|at| *at > 0).ok_or("break-wants-time")?)
            }
            "event" => match self.field(Slot::Event) {
                known if EVENTS.iter().any(|(id, _)| *id == known) => Break::Event(known.to_owned(), node()),
                message => {
                    let kind = message.get(1..).and_then(|kind| kind.parse().ok());
                    Break::Message(kind.ok_or("break-wants-event")?)
                }
            },
            "metric" => {
                let limit = number(&typed(self.field(Slot::Limit))).ok_or("break-wants-limit")?;
                Break::Metric(self.field(Slot::Metric).to_owned(), self.field(Slot::Side) == "above", limit)
            }
            "promise" if self.field(Slot::Promise).is_empty() => return Err("break-wants-promise"),
            "promise" => {
                Break::Promise(self.field(Slot::Promise).to_owned(), self.field(Slot::Grade).to_owned())
            }
            "answered" => {
                let share =
                    number(&typed(self.field(Slot::Share))).filter(|share| (0.0..=100.0).contains(share));
                let within =
                    typed(self.field(Slot::Within)).parse::<Duration>().ok().filter(|time| time.0 > 0);
                let (share, within) = share.zip(within).ok_or("break-wants-share")?;
                Break::Answered(share / 100.0, within.0)
            }
            _ => {
                let value = self.field(Slot::Value).trim();
                if value.is_empty() {
                    return Err("break-wants-value");
                }
                Break::Fact(node().unwrap_or(0), self.field(Slot::Label).to_owned(), to_english(value))
            }
        })
    }
}

/// A condition of a goal, in words: what is so, not what changes.
pub fn condition(at: &Break, x: &Experiment, legend: &[Legend]) -> String {
    match at {
        Break::Metric(id, above, limit) => {
            let said = if *above { "goal-more" } else { "goal-fewer" };
            say(said, &[("what", metric(x, id)), ("limit", format::short(*limit))])
        }
        Break::Fact(node, label, value) if matches!(label.as_str(), "state" | "caption") => {
            say("goal-shows", &[("node", x.name(*node)), ("value", from_english(value))])
        }
        _ => sentence(at, x, legend),
    }
}

/// What a number is called.
fn metric(x: &Experiment, id: &str) -> String {
    let known = breakpoints::metrics(x).into_iter().find(|(known, _)| known == id);
    known.map_or_else(|| id.to_owned(), |(_, label)| label)
}

/// Where a breakpoint stops the run, in words.
pub fn sentence(at: &Break, x: &Experiment, legend: &[Legend]) -> String {
    let name = |node: u32| x.name(node);
    match at {
        Break::At(at) => say("break-at", &[("time", format::instant(*at))]),
        Break::Event(kind, node) => {
            let id = EVENTS.iter().find(|(id, _)| id == kind).map_or("break-on-any", |(_, id)| id);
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
            say(said, &[("what", metric(x, id)), ("limit", format::short(*limit))])
        }
        Break::Fact(node, label, value) => {
            let facts = [("node", name(*node)), ("what", fact_name(label)), ("value", from_english(value))];
            say("break-becomes", &facts)
        }
        Break::Promise(id, grade) => breakpoints::outcome(x, id, grade),
        Break::Answered(share, within) => {
            let share = format::short(share * 100.0);
            say("break-answered", &[("share", share), ("time", format::span(*within))])
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fill(breaks: &mut Breaks, fields: &[(Slot, &str)]) {
        fields.iter().for_each(|(slot, text)| breaks.does(Deed::Set(*slot, (*text).to_owned())));
        breaks.does(Deed::Keep);
    }

    #[test]
    fn the_form_makes_every_kind_and_takes_it_back() {
        let mut breaks = Breaks::default();
        fill(&mut breaks, &[(Slot::At, "2.5 s")]);
        fill(&mut breaks, &[(Slot::At, "3")]);
        fill(&mut breaks, &[(Slot::Kind, "event"), (Slot::Event, "failed"), (Slot::Node, "2")]);
        fill(&mut breaks, &[(Slot::Event, "m4")]);
        fill(&mut breaks, &[(Slot::Kind, "metric"), (Slot::Side, "below"), (Slot::Limit, "10.5")]);
        fill(
            &mut breaks,
            &[(Slot::Kind, "fact"), (Slot::Node, "1"), (Slot::Label, "term"), (Slot::Value, "3")],
        );
        fill(&mut breaks, &[(Slot::Kind, "promise"), (Slot::Promise, "live"), (Slot::Grade, "kept")]);
        fill(&mut breaks, &[(Slot::Kind, "answered"), (Slot::Share, "99"), (Slot::Within, "200 ms")]);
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
            breaks.does(Deed::Edit(at));
            breaks.does(Deed::Keep);
            assert!(breaks.trouble.is_empty() && breaks.editing.is_none());
        }
        assert_eq!(breaks.list.iter().map(|point| point.at.clone()).collect::<Vec<_>>(), expected);
        breaks.does(Deed::Switch(1));
        assert!(!breaks.list[1].on);
        breaks.does(Deed::Remove(1));
        assert_eq!(breaks.list.len(), 7);
    }

    #[test]
    fn each_condition_is_a_sentence() {
        let x = Experiment::open(&netsplit_lab::default_scenario("leader_election", "raft")).expect("valid");
        let says = |at: Break| sentence(&at, &x, &x.legend());
        assert_eq!(says(Break::Event("lost".to_owned(), Some(1))), "A message is lost at n2");
        assert_eq!(says(Break::Metric("failed".to_owned(), true, 2.0)), "Operations failed rises above 2");
        let becomes = |grade: &str| says(Break::Promise("live".to_owned(), grade.to_owned()));
        assert_eq!(becomes("kept"), "Clients are answered");
        assert_eq!(becomes("violated"), "Clients wait, and nobody is answered");
        assert_eq!(becomes("broken"), "Clients wait, and nobody is answered (though promised)");
        assert_eq!(says(Break::Answered(0.5, 200_000_000)), "50 % answered within 200 ms");
        let holds = |at: Break| condition(&at, &x, &x.legend());
        assert_eq!(holds(Break::Metric("leaders".to_owned(), true, 1.0)), "Leaders: more than 1");
        assert_eq!(holds(Break::Fact(0, "state".to_owned(), "crashed".to_owned())), "n1: crashed");
    }

    #[test]
    fn what_is_missing_is_said() {
        let mut breaks = Breaks::default();
        for fields in [
            &[(Slot::At, "soon")][..],
            &[(Slot::Kind, "metric"), (Slot::Limit, "many")],
            &[(Slot::Kind, "fact"), (Slot::Value, " ")],
            &[(Slot::Kind, "promise")],
            &[(Slot::Kind, "answered"), (Slot::Share, "101"), (Slot::Within, "1 s")],
        ] {
            fill(&mut breaks, fields);
            assert!(!breaks.trouble.is_empty() && breaks.list.is_empty());
        }
    }
}
