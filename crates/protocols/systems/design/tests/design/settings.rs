//! Every setting of every part and step either changes some run, or gets a warning that it has no effect.
//!
//! The settings come from the catalog. `scenarios/settings.json` has a design for each category, in which the part
//! under test is named `it`, and *situations* for each system: overrides (`set`) and fields of the document, such as
//! `faults`. A situation's `changes` lists settings, each with a value that changes its run. Only a sample of those
//! is simulated by default. For a setting that is not listed, the test tries some values in every situation, and
//! prints the entry to add. `NETSPLIT_SYSTEM` selects systems by their ids, separated by commas.

use std::collections::BTreeMap;

use netsplit_lab::Experiment;
use netsplit_lab::catalog::{declarations::catalog, design::designs};
use netsplit_lab::scenario::design::{Category, Part};
use netsplit_lab::scenario::{self, Duration, ParamDecl, ParamKind, Scenario};
use netsplit_sim::time::SECOND;
use netsplit_system_design::{Finding, Span};
use netsplit_testkit::{documents, sample};
use serde_json::{Value, json};

use super::run_of;

/// Takes the place of a system's id for the settings of steps.
const STEP: &str = "step";

/// The settings of one system, or of steps.
struct Subject {
    id: String,
    params: Vec<ParamDecl>,
    situations: Vec<Situation>,
}

struct Situation {
    scenario: Scenario,
    /// The start of the settings' dotted names.
    prefix: String,
    changes: Value,
}

/// The visible results of a run. The trace hash would also cover fields of messages that nobody reads.
#[derive(PartialEq)]
struct Outcome {
    spans: Vec<Span>,
    /// The findings, the metrics and notable events of the existing systems, and the values that a database returns.
    facts: Vec<String>,
}

fn subjects() -> Vec<Subject> {
    let file = documents::load("design", "settings");
    let subject = |id: &str, category: &str, params: Vec<ParamDecl>| {
        let listed = file["situations"].get(id).unwrap_or(&file["situations"][category]);
        let listed = listed.as_array().unwrap_or_else(|| panic!("{id} has no situations"));
        let situations =
            listed.iter().map(|situation| Situation::new(id, &file["designs"][category], situation));
        Subject { id: id.to_owned(), params, situations: situations.collect() }
    };
    let wanted = std::env::var("NETSPLIT_SYSTEM").ok();
    let is_wanted = |id: &str| wanted.as_ref().is_none_or(|ids| ids.split(',').any(|other| other == id));
    let parts = designs().parts().iter().filter(|decl| is_wanted(&decl.algorithm.id)).map(|decl| {
        let id = &decl.algorithm.id;
        subject(id, decl.category.id(), designs().params(&Part::new("it", id)))
    });
    parts.chain(is_wanted(STEP).then(|| subject(STEP, STEP, designs().step_params().to_vec()))).collect()
}

impl Situation {
    fn new(system: &str, parts: &Value, situation: &Value) -> Self {
        let parts: Value = serde_json::from_str(&parts.to_string().replace("SYSTEM", system)).expect("JSON");
        let mut fields = situation.as_object().expect("an object").clone();
        let [set, prefix, changes] =
            ["set", "prefix", "changes"].map(|name| fields.remove(name).unwrap_or_default());
        let mut params = set.as_object().cloned().unwrap_or_default();
        params.entry("systems").or_insert(parts);
        let system = json!({"pattern": "architecture", "algorithm": "design", "params": params});
        // With a constant latency, an extra message does not shift the others.
        let mut document = json!({"duration": "3s", "network": {"latency": "1ms"}, "system": system});
        document.as_object_mut().expect("an object").extend(fields);
        Self {
            scenario: documents::validate(&document),
            prefix: prefix.as_str().unwrap_or("it").to_owned(),
            changes,
        }
    }

    /// Returns `scenario` with another value for a setting, or `None` if that is invalid.
    fn with(&self, scenario: &Scenario, id: &str, value: &Value) -> Option<Scenario> {
        let mut changed = scenario.clone();
        changed.system.params.insert(format!("{}.{id}", self.prefix), value.clone());
        scenario::validate(scenario::to_value(&changed), catalog()).ok()
    }
}

fn warns(scenario: &Scenario, id: &str) -> bool {
    netsplit_lab::Experiment::open(scenario)
        .unwrap()
        .diagnostics()
        .ignored_settings()
        .concat()
        .contains(&format!("({id}) has no effect"))
}

fn is_store(part: &Experiment) -> bool {
    designs().find(part.instance().algorithm().id).is_some_and(|decl| decl.category == Category::Store)
}

fn outcome(scenario: &Scenario) -> Outcome {
    let mut experiment = documents::open_scenario(scenario);
    let mut facts = Vec::new();
    for second in 1..=scenario.duration.0.div_ceil(SECOND) {
        documents::advance(&mut experiment, second * SECOND);
        let run = run_of(&experiment);
        // A load balancer exists only for its requests, so it has to change those.
        let members =
            (0..).zip(&run.design().parts).filter(|(_, part)| part.category.id() != Category::Balancer.id());
        let members = members.filter_map(|(index, _)| run.member(index));
        facts.extend(members.map(|member| format!("{:?}", member.simulation().overview().values)));
    }
    let log = experiment.event_log().entries(0, usize::MAX).into_iter();
    let log = log.filter(|entry| entry.node.starts_with("it.") && !entry.node.starts_with("it.lb"));
    facts.extend(log.map(|entry| format!("{} {} {}", entry.time, entry.node, entry.sentence)));
    // A service ignores the values that it reads.
    if experiment.advance_part("it", u64::MAX)
        && let Some(part) = experiment.part("it").filter(|part| is_store(part))
    {
        let records = part.instance().history().records().iter();
        facts.extend(records.map(|record| format!("{:?}", record.entry)));
    }
    let run = run_of(&experiment);
    facts.extend(run.findings(Finding::Unshipped).map(|finding| format!("{finding:?}")));
    Outcome { spans: run.ended_spans().copied().collect(), facts }
}

/// Returns some values of a parameter other than its default.
fn other_values(param: &ParamDecl) -> Vec<Value> {
    let mut values: Vec<Value> = match &param.kind {
        ParamKind::Bool => vec![true.into(), false.into()],
        ParamKind::Choice { options } => options.iter().map(|(id, _)| id.as_str().into()).collect(),
        ParamKind::Int { min, max } => {
            let default = param.default.as_i64().unwrap_or(0);
            [1, default * 2 + 3].map(|number| number.clamp(*min, *max).into()).into()
        }
        ParamKind::Real { min, max } => [0.5, 3.0].map(|number: f64| number.clamp(*min, *max).into()).into(),
        ParamKind::Duration { min, max } => {
            let values = [30, 700, 2000].map(|millis| Duration::from_millis(millis).clamp(*min, *max));
            values.map(|duration| duration.to_string().into()).into()
        }
        _ => vec!["20ms".into()],
    };
    values.retain(|value| !param.values_equal(value, &param.default));
    values.dedup();
    values
}

/// The outcome of each situation without changes, by system and index.
type Baselines = BTreeMap<(String, usize), Outcome>;

impl Subject {
    fn changes_run(&self, index: usize, id: &str, value: &Value, baselines: &mut Baselines) -> bool {
        let situation = &self.situations[index];
        let changed = situation.with(&situation.scenario, id, value).filter(|changed| !warns(changed, id));
        changed.is_some_and(|changed| {
            let baseline =
                baselines.entry((self.id.clone(), index)).or_insert_with(|| outcome(&situation.scenario));
            outcome(&changed) != *baseline
        })
    }

    /// Returns whether a setting gets a warning in every situation, or one of `values` changes the run of one.
    fn is_accounted_for(&self, id: &str, values: &[Value], baselines: &mut Baselines) -> bool {
        let is_warned = |situation: &Situation| {
            situation.with(&situation.scenario, id, &values[0]).is_some_and(|changed| warns(&changed, id))
        };
        if self.situations.iter().all(is_warned) {
            return true;
        }
        let mut attempts =
            (0..self.situations.len()).flat_map(|index| values.iter().map(move |value| (index, value)));
        let found = attempts.find(|(index, value)| self.changes_run(*index, id, value, baselines));
        found
            .inspect(|(index, value)| println!("add to situation {index} of {}: \"{id}\": {value}", self.id))
            .is_some()
    }
}

#[test]
fn every_setting_changes_a_run_or_gets_a_warning() {
    let subjects = subjects();
    let (mut listed, mut unlisted) = (Vec::new(), Vec::new());
    for subject in &subjects {
        for param in &subject.params {
            let mut situations = subject.situations.iter().enumerate();
            let entry =
                situations.find_map(|(index, situation)| Some((index, situation.changes.get(&param.id)?)));
            if entry.is_some() { &mut listed } else { &mut unlisted }.push((subject, param, entry));
        }
    }
    let (mut baselines, mut failures) = (Baselines::new(), Vec::new());
    for (subject, param, entry) in unlisted.into_iter().chain(sample(sample(sample(listed)))) {
        // The load balancers share their entries, and some algorithms need another situation.
        let values: Vec<Value> =
            entry.map(|(_, value)| value.clone()).into_iter().chain(other_values(param)).collect();
        let is_shown =
            entry.is_some_and(|(index, value)| subject.changes_run(index, &param.id, value, &mut baselines));
        if !is_shown && !subject.is_accounted_for(&param.id, &values, &mut baselines) {
            failures.push(format!("{}.{}", subject.id, param.id));
        }
    }
    assert!(failures.is_empty(), "these settings change nothing, and get no warning: {failures:?}");
}

#[test]
fn a_setting_that_gets_a_warning_changes_nothing() {
    let subjects = subjects();
    let situations = subjects
        .iter()
        .flat_map(|subject| subject.situations.iter().enumerate().map(move |entry| (subject, entry)));
    let mut failures = Vec::new();
    for (subject, (index, situation)) in sample(sample(sample(situations))) {
        // One run has all of the ignored settings, except those that would switch another one on.
        let (mut changed, mut ignored) = (situation.scenario.clone(), Vec::new());
        for param in &subject.params {
            let (id, value) = (param.id.as_str(), other_values(param).remove(0));
            let next = situation.with(&changed, id, &value).filter(|next| warns(next, id));
            if let Some(next) =
                next.filter(|next| ignored.iter().all(|(id, _): &(&str, Value)| warns(next, id)))
            {
                changed = next;
                ignored.push((id, value));
            }
        }
        if ignored.is_empty() {
            continue;
        }
        let baseline = outcome(&situation.scenario);
        if outcome(&changed) != baseline {
            let alone = |(id, value): &(&str, Value)| situation.with(&situation.scenario, id, value);
            ignored.retain(|setting| alone(setting).is_some_and(|alone| outcome(&alone) != baseline));
            failures.push(format!("{} in situation {index}: {ignored:?}", subject.id));
        }
    }
    assert!(failures.is_empty(), "these warnings are false: {failures:#?}");
}
