//! Compiles a document's rules, and refuses those that Prometheus would refuse.

use std::collections::BTreeMap;

use netsplit_protocols::systems::prometheus::monitoring::promql::{
    Error, ErrorKind, Query, Template, ValueType,
};
use netsplit_protocols::systems::prometheus::monitoring::{
    Config, GroupOptions, Rule, RuleFailure, RuleKind, RuleOptions,
};
use netsplit_scenario::monitoring::{AlertRule, Monitoring, RuleGroup, min_interval};
use netsplit_scenario::{Duration, Problem, ProblemMessage, Problems, Scenario, limits};
use serde_json::Value;

use super::warnings::{MAX_RULES, list};
use crate::i18n::text::translate;

/// How much of a query an error message quotes, in characters.
const QUOTED_CHARS: usize = 20;

/// Describes an error without its position.
pub(crate) fn error_reason(error: &Error) -> String {
    translate(error.message_id(), &[("subject", error.subject.clone()), ("expected", error.expected.clone())])
}

/// Describes an error in a query, and where it is.
pub fn explain_query_error(query: &str, error: &Error) -> String {
    let Some(position) = error.position else { return error_reason(error) };
    let before: String = query.chars().take(position).skip(position.saturating_sub(QUOTED_CHARS)).collect();
    let before = before.split_whitespace().collect::<Vec<_>>().join(" ");
    let id = if before.is_empty() { "dashboard-error-at" } else { "dashboard-error-after" };
    let before = if position > QUOTED_CHARS { format!("…{before}") } else { before };
    translate(
        id,
        &[("position", (position + 1).to_string()), ("before", before), ("reason", error_reason(error))],
    )
}

/// Rejects a query whose result is a range vector or a string.
pub(super) fn require_vector(query: Query) -> Result<Query, Error> {
    match query.value_type() {
        ValueType::Scalar | ValueType::Vector => Ok(query),
        ValueType::Matrix | ValueType::String => Err(Error::new(ErrorKind::ExpectedVector)),
    }
}

/// Returns why a rule is invalid. A valid rule may still be beyond the simulation, which causes a warning.
fn refusal(rule: &AlertRule, is_in_group: bool) -> Option<String> {
    let error = match Query::parse(&rule.expr) {
        // Prometheus loads a rule file even if a rule's result has the wrong type.
        Ok(_) if is_in_group => return None,
        Ok(query) => require_vector(query).err()?,
        Err(error) if !error.prevents_loading() => return None,
        Err(error) => error,
    };
    let is_at_variable = error.position.is_some_and(|index| rule.expr.chars().nth(index) == Some('$'));
    let reason = if is_at_variable {
        translate("dashboard-rule-variable", &[])
    } else {
        explain_query_error(&rule.expr, &error)
    };
    // In a long file, a rule is easier to find by its name than by its path.
    Some(if is_in_group { format!("{}: {reason}", rule.name()) } else { reason })
}

/// Returns a problem for each invalid expression. `path` locates the settings in their document.
pub(super) fn invalid_rules(monitoring: &Monitoring, path: &str) -> Vec<Problem> {
    let groups = monitoring.groups.iter().enumerate().map(|(index, group)| (Some(index), &group.rules));
    let mut problems = Vec::new();
    for (group, rules) in [(None, &monitoring.rules)].into_iter().chain(groups) {
        let group_path = group.map(|index| format!(".groups[{index}]")).unwrap_or_default();
        for (index, rule) in rules.iter().enumerate() {
            if let Some(reason) = refusal(rule, group.is_some()) {
                let path = format!("{path}{group_path}.rules[{index}].expr");
                problems.push(Problem::new("syntax", path, ProblemMessage::verbatim(&reason), ""));
            }
        }
    }
    problems
}

/// Checks the PromQL in a document's `monitoring` field, whatever else is wrong with it.
pub(crate) fn invalid_expressions(settings: &Value) -> Vec<Problem> {
    let rule = |rule: &Value| {
        let name = rule["alert"].as_str().or(rule["record"].as_str()).unwrap_or_default();
        // Validation already reports a missing expression, so use a valid one in its place.
        AlertRule::new(name, rule["expr"].as_str().unwrap_or("0"), Duration::ZERO)
    };
    let rules = |parent: &Value| parent["rules"].as_array().into_iter().flatten().map(rule).collect();
    let mut monitoring = Monitoring { rules: rules(settings), ..Monitoring::default() };
    for written in settings["groups"].as_array().into_iter().flatten() {
        monitoring.groups.push(RuleGroup { rules: rules(written), ..RuleGroup::default() });
    }
    invalid_rules(&monitoring, "monitoring")
}

/// Checks the PromQL in the rules of an otherwise valid scenario.
pub(crate) fn check_rules(scenario: &Scenario) -> Result<(), Problems> {
    let mut list = invalid_rules(&scenario.monitoring_settings(), "monitoring");
    let more = list.len().saturating_sub(limits::PROBLEMS);
    list.truncate(limits::PROBLEMS);
    if list.is_empty() { Ok(()) } else { Err(Problems { list, more }) }
}

/// Adds the rules that can be evaluated to `config`, and the errors of the others. See [`exceeded_limits`].
pub(super) fn add_rules(config: &mut Config, monitoring: &Monitoring, run_length: Duration) {
    let (default_group, mut room) = (RuleGroup::default(), limits::RULES);
    let groups = monitoring.groups.iter().map(|group| (group, &group.rules));
    for (group, rules) in [(&default_group, &monitoring.rules)].into_iter().chain(groups) {
        let rules = &rules[..rules.len().min(room)];
        room -= rules.len();
        let compiled = rules.iter().filter_map(|rule| compile(rule, group, &mut config.failures)).collect();
        let options = GroupOptions {
            interval: interval(group, run_length).0,
            limit: group.limit,
            query_offset: group.query_offset.0,
        };
        config.add_group(options, compiled);
    }
}

/// Returns the interval at which a group is evaluated, or zero for the default.
fn interval(group: &RuleGroup, run_length: Duration) -> Duration {
    if group.interval == Duration::ZERO {
        group.interval
    } else {
        group.interval.max(min_interval(run_length))
    }
}

/// Says which rules are evaluated less often than they ask for, or not at all, because of netsplit's limits.
pub(super) fn exceeded_limits(monitoring: &Monitoring, run_length: Duration) -> Vec<String> {
    let mut warnings = Vec::new();
    if let Some(first) = monitoring.all_rules().nth(limits::RULES) {
        let args = [("max", limits::RULES.to_string()), ("name", first.name().to_owned())];
        warnings.push(translate("dashboard-too-many-rules", &args));
    }
    let slowed = monitoring.groups.iter().filter(|group| interval(group, run_length) != group.interval);
    let names: Vec<&str> = slowed.map(|group| group.name.as_str()).collect();
    if !names.is_empty() {
        let args = [("names", list(&names, MAX_RULES)), ("time", min_interval(run_length).to_string())];
        warnings.push(translate("dashboard-interval-raised", &args));
    }
    warnings
}

fn compile(
    rule: &AlertRule,
    group: &RuleGroup,
    failures: &mut Vec<RuleFailure>,
) -> Option<(Rule, RuleOptions)> {
    let query = match Query::parse(&rule.expr).and_then(require_vector) {
        Ok(query) => query,
        Err(error) => {
            failures.push(RuleFailure::new(rule.name(), None, error));
            return None;
        }
    };
    let kind =
        if rule.record.is_empty() { RuleKind::Alerting(rule.pending_for.0) } else { RuleKind::Recording };
    let mut templates = |texts: &BTreeMap<String, String>| {
        let template = |(name, text): (&String, &String)| {
            let parsed = if kind == RuleKind::Recording {
                Ok(Template::verbatim(text))
            } else {
                Template::parse(text)
            };
            let template = parsed.unwrap_or_else(|error| {
                failures.push(RuleFailure::new(rule.name(), Some(name), error));
                Template::verbatim(text)
            });
            (name.clone(), template)
        };
        texts.iter().map(template).collect()
    };
    let mut labels = group.labels.clone();
    labels.extend(rule.labels.clone());
    let mut options = RuleOptions { keep_firing_for: rule.keep_firing_for.0, ..RuleOptions::default() };
    (options.labels, options.annotations) = (templates(&labels), templates(&rule.annotations));
    Some((Rule { name: rule.name().to_owned(), query, kind }, options))
}
