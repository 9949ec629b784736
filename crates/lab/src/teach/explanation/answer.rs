//! The result of an explanation. It is serialized as JSON, whose keys users rely on.

use std::fmt;

use netsplit_protocols::parts::narration::{Decision, ReasonKind};
use netsplit_scenario::{Params, Scenario};
use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};

use super::fixes;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::harm::Harm;
use crate::present::narration::SettingName;
use crate::present::narration::statement::format_digits;
use crate::teach::counterexample::draft::{Draft, Topic, join_sentences};

/// The answer to a [`Question`](super::Question), in the active language.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Explanation {
    /// A summary of the harm, such as "No write succeeded for 3.2 s".
    pub headline: String,
    /// That harm in numbers, if there is one.
    pub harm: Option<Harm>,
    /// The id of the violated guarantee or invariant, if this is about one.
    pub promise: Option<String>,
    /// The number of the failed request, if this is about one.
    pub request: Option<u64>,
    /// The faults that have begun, in chronological order.
    pub faults: Vec<FaultSummary>,
    /// The events, in chronological order. If this is about a violation or a request, the last step is the harm.
    pub steps: Vec<Step>,
    /// How the steps end, if this is about a fault.
    pub ending: Option<Ending>,
    /// The rule that decided the outcome. May be empty.
    pub rule: String,
    /// Whether that is only the rule by which the system always works, because none was more specific.
    pub is_rule_general: bool,
    /// The setting behind that rule.
    pub setting: Option<SettingName>,
    /// The index of the step that has that rule, if one has.
    pub deciding_step: Option<usize>,
    /// How things ended, such as "Requests were back to normal 7.19 s after the fault". May be empty.
    pub outcome: String,
    /// The time from the fault to the recovery, divided by the decisions in between.
    pub phases: Vec<Phase>,
    /// The costs of the faults, against a replay without them.
    pub costs: Vec<Cost>,
    /// Whether that replay still has the run's other faults.
    pub keeps_other_faults: bool,
    /// The result of the replays without the faults. Empty if this is about a fault.
    pub cause: String,
    /// Whether the system allows the violation, and what prevents the harm, or that no setting does. May be empty.
    pub prevention: String,
    /// The settings that remove at least half of the harm, as overrides of `system.params`.
    pub fix: Option<Params>,
    /// Those settings in words, such as `“Replication” set to “Synchronous”`. Empty if there are none.
    pub fix_label: String,
    /// Up to two changes of settings that have been replayed, starting with `fix` if there is one.
    pub what_if: Vec<WhatIf>,
    /// The number of replays behind the claims.
    pub replays: u64,
    /// The time beyond which no replay has looked.
    pub replayed_until_ns: Nanos,
}

/// One of a run's faults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FaultSummary {
    /// The number for [`Question::Fault`](super::Question::Fault).
    pub number: u64,
    /// Its start time.
    pub at_ns: Nanos,
    /// A short description, such as "Cut link n1<>n3".
    pub label: String,
    /// The same in words, such as "Cut link between n1 and n3".
    #[serde(default)]
    pub description: String,
    /// Whether the question is about this fault, or about one that begins together with it.
    pub is_subject: bool,
}

/// One step of an [`Explanation`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// The time of the step.
    pub at_ns: Nanos,
    /// One or more sentences.
    pub text: String,
    /// The names of the nodes that the step is about.
    pub subjects: Vec<String>,
    /// Its part in the chain.
    #[serde(default)]
    pub kind: StepKind,
    /// For a wait or a decision, the rule that applies. Otherwise empty.
    #[serde(default)]
    pub rule: String,
    /// The setting behind that rule.
    #[serde(default)]
    pub setting: Option<SettingName>,
}

/// The part that a [`Step`] plays.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StepKind {
    /// A fault begins, or an operator acts.
    Fault,
    /// A fault ends.
    Healed,
    /// The system waits, and requests or work are blocked.
    Waiting,
    /// The system goes on, but worse.
    Degraded,
    /// The system copes.
    Tolerated,
    /// A node notices a failure.
    Detected,
    /// A node decides anything else.
    Reacted,
    /// The service is back.
    Recovered,
    /// A client's operation or one of its messages.
    #[default]
    Request,
    /// The violation or the failure.
    Harm,
}

/// How the chain of a fault ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// The system has reacted or has been affected, and waits for nothing any more.
    Recovered,
    /// The system is still waiting, or is still degraded.
    Waiting,
    /// The system has not had to react, and the last step says why.
    Unaffected,
    /// The system has given up its work.
    Failed,
    /// The service is still impaired, but the system does not say why. A user's program never does.
    Unexplained,
}

/// A part of the time from a fault to the recovery.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Phase {
    /// One of `detection`, `election`, `reaction`, `repair`, `fault`, `clients`, `recovery` and `waiting`.
    pub id: String,
    /// Its name.
    pub label: String,
    /// Its start time.
    pub from_ns: Nanos,
    /// Its end time.
    pub to_ns: Nanos,
}

/// One figure of the run, beside the same figure of a replay without the fault.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Cost {
    /// The id of one of the system's series, or of a common figure such as `failed` or `slowest`.
    pub id: String,
    /// Its name.
    pub label: String,
    /// Its value. A common figure that is a time is in ns.
    pub value: f64,
    /// That value in words, such as "58 of 145".
    pub text: String,
    /// Its value in the replay.
    pub value_without_fault: f64,
    /// That value in words.
    pub text_without_fault: String,
}

/// A change of settings, with the result of its replay.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct WhatIf {
    /// The new values, as overrides of `system.params`.
    pub params: Params,
    /// Those values in a phrase, like [`Explanation::fix_label`].
    pub label: String,
    /// The same, one by one.
    pub changes: Vec<SettingChange>,
    /// Whether it removes at least half of the harm. If not, it removes at least a quarter.
    pub helps: bool,
    /// The result of the replay.
    pub effect: String,
    /// The price of the change. Empty if neither the system nor the replay tells.
    pub trade_off: String,
}

/// One setting of a [`WhatIf`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingChange {
    pub setting: SettingName,
    /// Its value in the run, in words.
    pub from: String,
    /// Its value in the replay.
    pub to: String,
}

impl Explanation {
    /// Returns `scenario` with the settings of [`Self::fix`].
    pub fn fixed(&self, scenario: &Scenario) -> Option<Scenario> {
        fixes::apply(scenario, self.fix.as_ref()?)
    }

    /// The words that introduce [`Self::rule`].
    pub fn rule_heading(&self) -> String {
        translate(
            if self.is_rule_general { "report-heading-general-rule" } else { "report-heading-rule" },
            &[],
        )
    }

    /// The headings of the table of [`Self::costs`].
    pub fn cost_headings(&self) -> [String; 3] {
        let replay = if self.keeps_other_faults { "without-fault" } else { "no-fault" };
        ["cost", "this-run", replay].map(|id| translate(&format!("report-heading-{id}"), &[]))
    }

    /// Says how the claims were checked. Empty if there was nothing to check.
    pub fn method(&self) -> String {
        let args = [("count", self.replays.to_string()), ("time", format_time(self.replayed_until_ns))];
        if self.replays == 0 { String::new() } else { translate("explain-method", &args) }
    }
}

impl WhatIf {
    /// Returns `scenario` with these settings.
    pub fn applied_to(&self, scenario: &Scenario) -> Option<Scenario> {
        fixes::apply(scenario, &self.params)
    }
}

impl Phase {
    /// Its length in words.
    pub fn length(&self) -> String {
        format_digits(self.to_ns - self.from_ns, 3)
    }
}

impl StepKind {
    /// The word before a step's text, such as "Detected". Empty for a request and for the harm.
    pub fn label(self) -> String {
        let id = match self {
            Self::Fault => "fault",
            Self::Healed => "healed",
            Self::Waiting => "waiting",
            Self::Degraded => "degraded",
            Self::Tolerated => "tolerated",
            Self::Detected => "detected",
            Self::Reacted => "reacted",
            Self::Recovered => "recovered",
            Self::Request | Self::Harm => return String::new(),
        };
        translate(&format!("report-kind-{id}"), &[])
    }
}

impl Step {
    pub(super) fn new(draft: Draft) -> Self {
        let kind = match draft.topic {
            Topic::Disturbance => StepKind::Fault,
            Topic::Healing => StepKind::Healed,
            Topic::Reason(ReasonKind::Blocking) => StepKind::Waiting,
            Topic::Reason(ReasonKind::Degrading) => StepKind::Degraded,
            Topic::Reason(ReasonKind::Decision(Decision::Detect)) => StepKind::Detected,
            Topic::Reason(ReasonKind::Decision(_)) => StepKind::Reacted,
            Topic::Reason(_) => StepKind::Tolerated,
            Topic::Recovery => StepKind::Recovered,
            Topic::Operation | Topic::Evidence => StepKind::Request,
            Topic::Violation => StepKind::Harm,
        };
        let text = join_sentences(&[&draft.caption(), &draft.detail]);
        Self {
            at_ns: draft.at,
            text,
            subjects: draft.subjects,
            kind,
            rule: draft.rule,
            setting: draft.setting,
        }
    }
}

fn with_setting(text: &str, setting: Option<&SettingName>) -> String {
    setting.map_or_else(|| text.to_owned(), |setting| format!("{text} [{}]", setting.name))
}

impl fmt::Display for Explanation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let heading = |id: &str| translate(&format!("report-heading-{id}"), &[]);
        f.write_str(&self.headline)?;
        for (number, step) in (1..).zip(&self.steps) {
            let text = with_setting(&step.text, step.setting.as_ref());
            write!(f, "\n{number:>3}. {:>9}  {text}", format_time(step.at_ns))?;
            if self.deciding_step == Some(number - 1) && !step.rule.is_empty() {
                write!(f, "\n{:16}{}: {}", "", self.rule_heading(), step.rule)?;
            }
        }
        if !self.rule.is_empty() && self.deciding_step.is_none() {
            write!(f, "\n\n{}: {}", self.rule_heading(), with_setting(&self.rule, self.setting.as_ref()))?;
        }
        if !self.cause.is_empty() {
            write!(f, "\n\n{}", self.cause)?;
        }
        // The last step of a report has the outcome.
        let outcome = if self.ending.is_some() || self.outcome.is_empty() {
            String::new()
        } else {
            format!("{}.", self.outcome)
        };
        let phases: Vec<String> =
            self.phases.iter().map(|it| format!("{}: {}.", it.label, it.length())).collect();
        let timing = join_sentences(&[&outcome, &phases.join(" ")]);
        if !timing.is_empty() {
            write!(f, "\n\n{timing}")?;
        }
        if let Some(width) = self.costs.iter().map(|cost| cost.label.chars().count()).max() {
            let [title, with, without] = self.cost_headings();
            write!(f, "\n\n{title:<0$}  {with:>16}  {without:>18}", width + 2)?;
            for Cost { label, text, text_without_fault, .. } in &self.costs {
                write!(f, "\n  {label:<width$}  {text:>16}  {text_without_fault:>18}")?;
            }
        }
        if !self.prevention.is_empty() {
            write!(f, "\n\n{}", self.prevention)?;
        }
        for what_if in &self.what_if {
            let changes =
                what_if.changes.iter().map(|it| format!("{} {} → {}", it.setting.name, it.from, it.to));
            write!(
                f,
                "\n\n{}: {}\n  {}",
                heading("what-if"),
                Vec::from_iter(changes).join(", "),
                what_if.effect
            )?;
            if !what_if.trade_off.is_empty() {
                write!(f, "\n  {}: {}", heading("trade-off"), what_if.trade_off)?;
            }
        }
        let method = self.method();
        if !method.is_empty() {
            write!(f, "\n\n{method}")?;
        }
        Ok(())
    }
}
