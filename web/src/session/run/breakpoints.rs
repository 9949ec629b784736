//! The list of breakpoints, the form that creates and edits them, and their descriptions.
//!
//! The form keeps every field as the string that its HTML control holds, and parses them on submit.

use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::i18n::numbers::normalize_input;
use netsplit_lab::i18n::text::{from_english, to_english, translate};
use netsplit_lab::present::breakpoint_choices::{fact_label, metric_choices, promise_outcome_label};
use netsplit_lab::run::breakpoints::{Breakpoint, PromiseOutcome, StopCondition};
use netsplit_lab::scenario::Duration;
use netsplit_lab::scenario::json::parse_number;
use netsplit_lab::{Experiment, LegendEntry, Nanos, StringId};

use crate::session::intent::FeatureMsg;
use crate::ui::util::format;

/// The kind of condition that a breakpoint waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BreakpointKind {
    /// The run reaches a time.
    Time,
    /// An event of some kind happens, or a message of some type arrives.
    Event,
    /// A metric crosses a threshold.
    Metric,
    /// One of a node's facts (the labeled values that it reports, such as its term) takes a value.
    Fact,
    /// A promise gets a grade.
    Promise,
    /// A percentage of the requests is answered within a deadline.
    Answered,
}

impl BreakpointKind {
    /// All kinds, in the order of the dropdown.
    pub const ALL: [Self; 6] =
        [Self::Time, Self::Event, Self::Metric, Self::Fact, Self::Promise, Self::Answered];

    /// Returns the value of the kind's option in the dropdown, and the message id of its label.
    pub fn option(self) -> (&'static str, &'static str) {
        match self {
            Self::Time => ("time", "break-time"),
            Self::Event => ("event", "label-event"),
            Self::Metric => ("metric", "label-metric"),
            Self::Fact => ("fact", "break-fact"),
            Self::Promise => ("promise", "break-of-promise"),
            Self::Answered => ("answered", "break-of-answers"),
        }
    }

    fn option_value(self) -> &'static str {
        let (value, _label_id) = self.option();
        value
    }
}

/// The outcomes of a promise that a breakpoint can wait for, as pairs of a [`PromiseOutcome`]'s id and the message id
/// of its label.
pub const GRADE_OPTIONS: [(&str, &str); 5] = [
    ("violated", "break-violated"),
    ("kept", "break-kept"),
    ("broken", "break-though-promised"),
    ("assumption_broken", "break-excused"),
    ("never_promised", "break-never-promised"),
];

/// The kinds of event that a breakpoint can wait for, in the same form as [`GRADE_OPTIONS`].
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
    // A connection is reset. This is unrelated to the grade "broken".
    ("broken", "break-on-broken"),
];

/// A field of the form. The kind of breakpoint determines which other fields apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FormField {
    /// The option value of a [`BreakpointKind`].
    Kind,
    /// The time to stop at. A number without a unit means seconds.
    Time,
    /// A value from [`EVENT_OPTIONS`], or "m" followed by the index of a message type.
    Event,
    /// A node's id. An empty string means any node for an event, and node 0 for a fact.
    Node,
    /// A metric's id.
    Metric,
    /// "above" or "below".
    Comparison,
    /// The value that the metric must cross.
    Threshold,
    /// The label of the node's fact to watch, such as "term".
    FactLabel,
    /// The value that the fact must take.
    FactValue,
    /// A promise's id.
    Promise,
    /// A value from [`GRADE_OPTIONS`].
    Grade,
    /// The percentage of requests that must be answered.
    Percentage,
    /// The time within which those requests must be answered.
    Deadline,
}

/// `Deadline` must remain the last variant.
const FIELD_COUNT: usize = FormField::Deadline as usize + 1;

/// A user action on the breakpoints. A `usize` is an index into the list.
#[derive(Clone, Debug, PartialEq)]
pub enum BreakpointMsg {
    /// Expands or collapses the list.
    ToggleList,
    /// Switches to the Events tab, expands the list and focuses the form.
    OpenForm,
    /// Stores the text of a field.
    SetField {
        field: FormField,
        text: String,
    },
    /// Adds the form's breakpoint to the list, or replaces the one that is being edited.
    Submit,
    /// Clears the form's text fields and cancels editing.
    ClearForm,
    /// Loads a breakpoint into the form.
    Edit(usize),
    /// Enables or disables a breakpoint.
    ToggleEnabled(usize),
    Remove(usize),
}

impl FeatureMsg for BreakpointMsg {}

/// The breakpoint that stopped the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BreakpointHit {
    /// Its index in the list.
    pub index: usize,
    /// When it stopped the run.
    pub time: Nanos,
}

/// The user's breakpoints and the state of their editor.
#[derive(Clone, Debug, Default)]
pub struct Breakpoints {
    /// The breakpoints. Each has a condition (`at`) and may be enabled (`on`).
    pub list: Vec<Breakpoint>,
    /// Whether the list and the form are visible.
    pub expanded: bool,
    /// The index of the breakpoint that the form is editing.
    pub editing: Option<usize>,
    /// The translated reason why the last submit failed, or an empty string.
    pub form_error: String,
    /// The most recent stop.
    pub hit: Option<BreakpointHit>,
    /// The text of each field, indexed by [`FormField`].
    form: [String; FIELD_COUNT],
}

impl Breakpoints {
    /// Returns the text of a field, or its default if it is empty.
    pub fn field(&self, field: FormField) -> &str {
        let text = self.form[field as usize].as_str();
        match field {
            FormField::Kind if text.is_empty() => BreakpointKind::Time.option_value(),
            FormField::Event if text.is_empty() => "notable",
            FormField::Metric if text.is_empty() => "failed",
            FormField::Comparison if text.is_empty() => "above",
            FormField::FactLabel if text.is_empty() => "state",
            FormField::Grade if text.is_empty() => "violated",
            _ => text,
        }
    }

    /// Returns the kind of breakpoint that is selected in the form.
    pub fn selected_kind(&self) -> BreakpointKind {
        let value = self.field(FormField::Kind);
        BreakpointKind::ALL
            .into_iter()
            .find(|kind| kind.option_value() == value)
            .unwrap_or(BreakpointKind::Fact)
    }

    pub fn update(&mut self, msg: BreakpointMsg) {
        self.form_error.clear();
        match msg {
            BreakpointMsg::ToggleList => self.expanded = !self.expanded,
            BreakpointMsg::OpenForm => self.expanded = true,
            BreakpointMsg::SetField { field, text } => self.set_field(field, text),
            BreakpointMsg::ClearForm => self.clear_form(),
            BreakpointMsg::Submit => match self.parse_form() {
                Ok(condition) => {
                    match self.editing.and_then(|index| self.list.get_mut(index)) {
                        Some(existing) => *existing = Breakpoint::new(condition),
                        None => self.list.push(Breakpoint::new(condition)),
                    }
                    self.clear_form();
                }
                Err(error_id) => self.form_error = translate(error_id, &[]),
            },
            BreakpointMsg::Edit(index) => {
                if let Some(breakpoint) = self.list.get(index).cloned() {
                    self.fill_form(&breakpoint.at);
                    self.editing = Some(index);
                }
            }
            BreakpointMsg::ToggleEnabled(index) => {
                if let Some(breakpoint) = self.list.get_mut(index) {
                    breakpoint.is_enabled = !breakpoint.is_enabled;
                }
            }
            BreakpointMsg::Remove(index) => {
                if index < self.list.len() {
                    self.list.remove(index);
                    // Both hold indexes, which may have shifted.
                    self.hit = None;
                    self.editing = None;
                }
            }
        }
    }

    /// Removes all breakpoints. Call this when the system changes, because they refer to its nodes and messages.
    pub fn reset(&mut self) {
        *self = Self { expanded: self.expanded, ..Self::default() };
    }

    fn clear_form(&mut self) {
        self.editing = None;
        for field in [
            FormField::Time,
            FormField::Threshold,
            FormField::FactValue,
            FormField::Percentage,
            FormField::Deadline,
        ] {
            self.form[field as usize].clear();
        }
    }

    fn set_field(&mut self, field: FormField, text: impl Into<String>) {
        self.form[field as usize] = text.into();
    }

    fn fill_form(&mut self, condition: &StopCondition) {
        let kind = match condition {
            StopCondition::At(time) => {
                self.set_field(FormField::Time, Duration(*time).to_string());
                BreakpointKind::Time
            }
            StopCondition::Event { kind, node } => {
                self.set_field(FormField::Event, kind.clone());
                self.set_field(FormField::Node, node.map(|node| node.to_string()).unwrap_or_default());
                BreakpointKind::Event
            }
            StopCondition::Message(type_index) => {
                self.set_field(FormField::Event, format!("m{type_index}"));
                BreakpointKind::Event
            }
            StopCondition::Metric { id, above: is_above, threshold } => {
                self.set_field(FormField::Metric, id.clone());
                self.set_field(FormField::Comparison, if *is_above { "above" } else { "below" });
                self.set_field(FormField::Threshold, format::number(*threshold));
                BreakpointKind::Metric
            }
            StopCondition::Fact { node, label, value } => {
                self.set_field(FormField::Node, node.to_string());
                self.set_field(FormField::FactLabel, label.clone());
                self.set_field(FormField::FactValue, from_english(value));
                BreakpointKind::Fact
            }
            StopCondition::Promise { id, outcome: grade } => {
                self.set_field(FormField::Promise, id.clone());
                self.set_field(FormField::Grade, grade.id().to_owned());
                BreakpointKind::Promise
            }
            StopCondition::Answered { fraction: share, latency: deadline } => {
                self.set_field(FormField::Percentage, format::number(share * 100.0));
                self.set_field(FormField::Deadline, Duration(*deadline).to_string());
                BreakpointKind::Answered
            }
        };
        self.set_field(FormField::Kind, kind.option_value());
    }

    /// Builds the condition that the form describes. An error is the id of the message to show.
    fn parse_form(&self) -> Result<StopCondition, &'static str> {
        let node = || self.field(FormField::Node).parse::<u32>().ok();
        Ok(match self.selected_kind() {
            BreakpointKind::Time => {
                let text = normalize_input(self.field(FormField::Time));
                let as_seconds = || {
                    let seconds = parse_number(&text).filter(|seconds| (0.0..1e9).contains(seconds))?;
                    Some((seconds * 1e9) as u64)
                };
                let time = text.parse::<Duration>().ok().map(|Duration(ns)| ns).or_else(as_seconds);
                StopCondition::At(time.filter(|time| *time > 0).ok_or("break-wants-time")?)
            }
            BreakpointKind::Event => match self.field(FormField::Event) {
                event if EVENT_OPTIONS.iter().any(|(id, _)| *id == event) => {
                    StopCondition::Event { kind: event.to_owned(), node: node() }
                }
                message => {
                    // Skip the "m" before the index of the message type.
                    let type_index = message.get(1..).and_then(|digits| digits.parse().ok());
                    StopCondition::Message(type_index.ok_or("break-wants-event")?)
                }
            },
            BreakpointKind::Metric => {
                let threshold = parse_number(&normalize_input(self.field(FormField::Threshold)))
                    .ok_or("break-wants-limit")?;
                StopCondition::Metric {
                    id: self.field(FormField::Metric).to_owned(),
                    above: self.field(FormField::Comparison) == "above",
                    threshold,
                }
            }
            BreakpointKind::Promise if self.field(FormField::Promise).is_empty() => {
                return Err("break-wants-promise");
            }
            BreakpointKind::Promise => StopCondition::Promise {
                id: self.field(FormField::Promise).to_owned(),
                outcome: PromiseOutcome::from_id(self.field(FormField::Grade))
                    .unwrap_or(PromiseOutcome::Violated),
            },
            BreakpointKind::Answered => {
                let percentage = parse_number(&normalize_input(self.field(FormField::Percentage)))
                    .filter(|percentage| (0.0..=100.0).contains(percentage));
                let deadline = normalize_input(self.field(FormField::Deadline))
                    .parse::<Duration>()
                    .ok()
                    .filter(|&Duration(ns)| ns > 0);
                let (percentage, Duration(deadline_ns)) =
                    percentage.zip(deadline).ok_or("break-wants-share")?;
                StopCondition::Answered { fraction: percentage / 100.0, latency: deadline_ns }
            }
            BreakpointKind::Fact => {
                let value = self.field(FormField::FactValue).trim();
                if value.is_empty() {
                    return Err("break-wants-value");
                }
                // Conditions store the value in English, whatever the display language.
                StopCondition::Fact {
                    node: node().unwrap_or(0),
                    label: self.field(FormField::FactLabel).to_owned(),
                    value: to_english(value),
                }
            }
        })
    }
}

/// Describes a lesson goal's condition. A goal is worded as a state ("2 nodes act as leader"), whereas a
/// breakpoint is worded as a change ("The metric “Leaders” rises above 1").
pub fn describe_goal_condition(
    condition: &StopCondition,
    experiment: &Experiment,
    legend: &[LegendEntry],
) -> String {
    match condition {
        StopCondition::Metric { id, above: is_above, threshold } => {
            let (generic_id, offset) = if *is_above { ("goal-more", 1.0) } else { ("goal-fewer", -1.0) };
            // A metric that counts something may have its own wording, for all systems or for only this one.
            let algorithm = experiment.instance().algorithm().id;
            let own_id = [format!("{generic_id}-{algorithm}-{id}"), format!("{generic_id}-{id}")]
                .map(|own_id| own_id.replace('_', "-"))
                .into_iter()
                .find(|own_id| threshold.fract() == 0.0 && netsplit_lab::i18n::text::has_message(own_id));
            let args = [
                ("what", metric_label(experiment, id)),
                ("limit", format::number(*threshold)),
                ("count", format::number(threshold + offset)),
            ];
            translate(own_id.as_deref().unwrap_or(generic_id), &args)
        }
        StopCondition::Fact { node, label, value } if matches!(label.as_str(), "state" | "caption") => {
            let node = experiment.node_name(*node);
            translate(
                "goal-shows",
                &[("node", node), ("state", value.clone()), ("value", from_english(value))],
            )
        }
        StopCondition::At(time) => translate("goal-time", &[("time", format::time(*time))]),
        _ => describe_breakpoint(condition, experiment, legend),
    }
}

/// Returns a metric's translated label, or its id if the run has no such metric.
fn metric_label(experiment: &Experiment, metric_id: &str) -> String {
    let metric = metric_choices(experiment).into_iter().find(|Labeled { value: id, .. }| id == metric_id);
    metric.map_or_else(|| metric_id.to_owned(), |Labeled { label, .. }| label)
}

/// Describes when a breakpoint stops the run. `legend` provides the names of the message types.
pub fn describe_breakpoint(
    condition: &StopCondition,
    experiment: &Experiment,
    legend: &[LegendEntry],
) -> String {
    match condition {
        StopCondition::At(time) => translate("break-at", &[("time", format::time(*time))]),
        StopCondition::Event { kind, node } => {
            let option = EVENT_OPTIONS.iter().find(|(value, _)| value == kind);
            let event = translate(option.map_or("break-on-any", |(_, message_id)| message_id), &[]);
            match node {
                Some(node) => {
                    translate("break-at-node", &[("what", event), ("node", experiment.node_name(*node))])
                }
                None => event,
            }
        }
        StopCondition::Message(type_index) => match legend.get(usize::from(*type_index)) {
            Some(entry) => translate("breaks-arrives", &[("what", entry.label.clone())]),
            None => translate("break-on-arrive", &[]),
        },
        StopCondition::Metric { id, above: is_above, threshold } => {
            let message_id = if *is_above { "break-rises" } else { "break-falls" };
            translate(
                message_id,
                &[("what", metric_label(experiment, id)), ("limit", format::number(*threshold))],
            )
        }
        StopCondition::Fact { node, label, value } => {
            let args = [
                ("node", experiment.node_name(*node)),
                ("what", fact_label(label)),
                ("value", from_english(value)),
            ];
            translate("break-becomes", &args)
        }
        StopCondition::Promise { id, outcome: grade } => promise_outcome_label(experiment, id, *grade),
        StopCondition::Answered { fraction: share, latency: deadline } => {
            let percentage = format::number(share * 100.0);
            translate("break-answered", &[("share", percentage), ("time", format::duration(*deadline))])
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn submit(breakpoints: &mut Breakpoints, fields: &[(FormField, &str)]) {
        for &(field, text) in fields {
            breakpoints.update(BreakpointMsg::SetField { field, text: text.to_owned() });
        }
        breakpoints.update(BreakpointMsg::Submit);
    }

    #[test]
    fn every_kind_of_breakpoint_round_trips_through_the_form() {
        let mut breakpoints = Breakpoints::default();
        submit(&mut breakpoints, &[(FormField::Time, "2.5 s")]);
        submit(&mut breakpoints, &[(FormField::Time, "3")]);
        submit(
            &mut breakpoints,
            &[(FormField::Kind, "event"), (FormField::Event, "failed"), (FormField::Node, "2")],
        );
        submit(&mut breakpoints, &[(FormField::Event, "m4")]);
        submit(
            &mut breakpoints,
            &[(FormField::Kind, "metric"), (FormField::Comparison, "below"), (FormField::Threshold, "10.5")],
        );
        submit(
            &mut breakpoints,
            &[
                (FormField::Kind, "fact"),
                (FormField::Node, "1"),
                (FormField::FactLabel, "term"),
                (FormField::FactValue, "3"),
            ],
        );
        submit(
            &mut breakpoints,
            &[(FormField::Kind, "promise"), (FormField::Promise, "live"), (FormField::Grade, "kept")],
        );
        submit(
            &mut breakpoints,
            &[(FormField::Kind, "answered"), (FormField::Percentage, "99"), (FormField::Deadline, "200 ms")],
        );
        let conditions: Vec<StopCondition> =
            breakpoints.list.iter().map(|breakpoint| breakpoint.at.clone()).collect();
        let expected = [
            StopCondition::At(2_500_000_000),
            StopCondition::At(3_000_000_000),
            StopCondition::Event { kind: "failed".to_owned(), node: Some(2) },
            StopCondition::Message(4),
            StopCondition::Metric { id: "failed".to_owned(), above: false, threshold: 10.5 },
            StopCondition::Fact { node: 1, label: "term".to_owned(), value: "3".to_owned() },
            StopCondition::Promise { id: "live".to_owned(), outcome: PromiseOutcome::Kept },
            StopCondition::Answered { fraction: 0.99, latency: 200_000_000 },
        ];
        assert_eq!(conditions, expected);
        // Editing a breakpoint and submitting it unchanged preserves it.
        for index in 0..conditions.len() {
            breakpoints.update(BreakpointMsg::Edit(index));
            breakpoints.update(BreakpointMsg::Submit);
            assert!(breakpoints.form_error.is_empty() && breakpoints.editing.is_none());
        }
        assert_eq!(
            breakpoints.list.iter().map(|breakpoint| breakpoint.at.clone()).collect::<Vec<_>>(),
            expected
        );
        breakpoints.update(BreakpointMsg::ToggleEnabled(1));
        assert!(!breakpoints.list[1].is_enabled);
        breakpoints.update(BreakpointMsg::Remove(1));
        assert_eq!(breakpoints.list.len(), 7);
    }

    #[test]
    fn conditions_are_described_in_words() {
        let experiment =
            Experiment::open(&netsplit_lab::default_scenario("leader_election", "raft")).expect("valid");
        let legend = experiment.instance().legend();
        let describe = |condition: StopCondition| describe_breakpoint(&condition, &experiment, &legend);
        assert_eq!(
            describe(StopCondition::Event { kind: "lost".to_owned(), node: Some(1) }),
            "A message is lost (n2)"
        );
        assert_eq!(
            describe(StopCondition::Metric { id: "failed".to_owned(), above: true, threshold: 2.0 }),
            "The metric “Failed operations” rises above 2"
        );
        let describe_promise =
            |grade| describe(StopCondition::Promise { id: "live".to_owned(), outcome: grade });
        assert_eq!(describe_promise(PromiseOutcome::Kept), "The system keeps making progress");
        assert_eq!(describe_promise(PromiseOutcome::Violated), "The system stops making progress");
        assert_eq!(
            describe_promise(PromiseOutcome::Broken),
            "The system stops making progress (guarantee violated)"
        );
        assert_eq!(
            describe(StopCondition::Answered { fraction: 0.5, latency: 200_000_000 }),
            "50% of requests answered within 200 ms"
        );
        let describe_goal =
            |condition: StopCondition| describe_goal_condition(&condition, &experiment, &legend);
        let count = |id: &str, is_above, limit| {
            describe_goal(StopCondition::Metric { id: id.to_owned(), above: is_above, threshold: limit })
        };
        assert_eq!(count("leaders", true, 0.0), "There is a leader");
        assert_eq!(count("leaders", true, 0.5), "The metric “Leaders” is above 0.5");
        assert_eq!(count("up", false, 3.0), "Fewer than 3 servers are running");
        assert_eq!(count("endpoints", true, 5.0), "6 pods get requests");
        assert_eq!(count("failed", false, 1.0), "No request fails");
        assert_eq!(
            describe_goal(StopCondition::Fact {
                node: 0,
                label: "state".to_owned(),
                value: "crashed".to_owned()
            }),
            "n1 has crashed"
        );
    }

    #[test]
    fn invalid_input_sets_an_error() {
        let mut breakpoints = Breakpoints::default();
        for fields in [
            &[(FormField::Time, "soon")][..],
            &[(FormField::Kind, "metric"), (FormField::Threshold, "many")],
            &[(FormField::Kind, "fact"), (FormField::FactValue, " ")],
            &[(FormField::Kind, "promise")],
            &[(FormField::Kind, "answered"), (FormField::Percentage, "101"), (FormField::Deadline, "1 s")],
        ] {
            submit(&mut breakpoints, fields);
            assert!(!breakpoints.form_error.is_empty() && breakpoints.list.is_empty());
        }
    }
}
