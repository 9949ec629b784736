//! Puts changes of settings into words. `settings` always has every setting, with its value in the run as its default.

use netsplit_protocols::parts::narration::Variation;
use netsplit_scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_scenario::{ParamValue, Params};
use serde_json::Value;

use super::candidates::{own_id, owner};
use crate::catalog::declarations::folder;
use crate::check::promises::promise_implying;
use crate::i18n::labels;
use crate::i18n::text::{has_message, translate};
use crate::present::harm::Experience;
use crate::present::narration::statement::{find_param, setting_name};
use crate::run::experiment::Experiment;
use crate::teach::counterexample::draft::{join_list, phrase};
use crate::teach::explanation::SettingChange;

/// Pairs each new value with its setting, in the order of the settings.
fn with_settings<'a>(
    settings: &'a [ParamDecl],
    changes: &'a Params,
) -> impl Iterator<Item = (&'a ParamDecl, &'a Value)> {
    settings.iter().filter_map(|setting| Some((setting, changes.get(&setting.id)?)))
}

pub(super) fn describe_changes(
    run: &Experiment,
    settings: &[ParamDecl],
    changes: &Params,
) -> Vec<SettingChange> {
    let describe = |(setting, value): (&ParamDecl, &Value)| {
        let zero =
            find_param(run, &setting.id).and_then(|(it, param)| labels::param_zero(it.algorithm(), param.id));
        let [from, to] = [&setting.default, value].map(|value| {
            let text = labels::param_value(setting, value);
            zero.clone().filter(|_| text == "0").unwrap_or(text)
        });
        let mut name = setting_name(run, &setting.id);
        if setting.id == Variation::ALGORITHM {
            name.name = setting.label.clone();
            name.label = setting.label.clone();
            name.is_product_name = false;
        }
        SettingChange { setting: name, from, to }
    };
    with_settings(settings, changes).map(describe).collect()
}

/// Returns a phrase such as `“Replicas” set to 3`.
pub(super) fn label(settings: &[ParamDecl], changes: &Params) -> String {
    let describe = |(setting, value): (&ParamDecl, &Value)| {
        let form = match (value, &setting.kind) {
            (Value::Bool(true), _) => "on",
            (Value::Bool(false), _) => "off",
            (_, ParamKind::Choice { .. }) => "option",
            _ => "number",
        };
        let args = [("setting", setting.label.clone()), ("value", labels::param_value(setting, value))];
        translate(&format!("explain-setting-{form}"), &args)
    };
    join_list(&with_settings(settings, changes).map(describe).collect::<Vec<_>>())
}

/// The value that the run has in place of the first change.
pub(super) fn current_option(settings: &[ParamDecl], changes: &Params) -> String {
    with_settings(settings, changes)
        .next()
        .map(|(it, _)| labels::param_value(it, &it.default))
        .unwrap_or_default()
}

/// Names the guarantees that the original run gives and the fixed one does not.
pub(super) fn describe_lost_guarantees(original: &Experiment, fixed: &Experiment) -> String {
    let mut statements: Vec<String> = Vec::new();
    for (before, after) in original.instances().iter().zip(fixed.instances()) {
        let remaining = after.promises();
        for promise in before.promises() {
            if promise.promised && promise_implying(&remaining, promise.id).is_none() {
                statements.push(phrase("quoted", &[("text", labels::promise(before.algorithm(), &promise))]));
            }
        }
    }
    if statements.is_empty() {
        return String::new();
    }
    let args = [("count", statements.len().to_string()), ("guarantees", statements.join(" "))];
    translate("explain-fix-gives-up", &args)
}

/// Names the guarantees that the fixed run violates and the original does not. Both must have been graded.
pub(super) fn describe_new_violations(original: &Experience, fixed: &Experience) -> String {
    let violated_before = original.violated_ids();
    let new = fixed.violations().iter().filter(|result| !violated_before.contains(&result.id));
    let names: Vec<String> = new.map(|result| phrase("quoted", &[("text", result.title.clone())])).collect();
    if names.is_empty() {
        return String::new();
    }
    translate("explain-fix-violates", &[("guarantees", join_list(&names))])
}

/// Says what these changes give up, in the words of their systems.
pub(super) fn trade_off(run: &Experiment, settings: &[ParamDecl], changes: &Params) -> String {
    let mut sentences: Vec<String> = Vec::new();
    for (setting, value) in with_settings(settings, changes) {
        // A design has settings for its parts, such as their cores, that the parts' own systems lack.
        let message = [owner(run, &setting.id), run.instance()].into_iter().find_map(|instance| {
            let system = folder(instance.algorithm().pattern.id, instance.algorithm().id)?;
            let id = format!("tradeoff-{system}-{}", own_id(&setting.id)).replace('_', "-");
            let attributes =
                directions(setting, value).into_iter().map(|direction| format!("{id}.{direction}"));
            attributes.chain([id.clone()]).find(|id| has_message(id))
        });
        let sentence = message.map(|id| translate(&id, &[("value", labels::param_value(setting, value))]));
        sentences.extend(sentence.filter(|sentence| !sentences.contains(sentence)));
    }
    sentences.join(" ")
}

/// The attributes of a trade-off that match a new value, the most specific first.
fn directions(setting: &ParamDecl, value: &Value) -> Vec<String> {
    let number = |value: &Value| match setting.read(value) {
        Some(ParamValue::Bool(is_on)) => f64::from(is_on),
        Some(ParamValue::Duration(time)) => time.0 as f64,
        _ => value.as_f64().unwrap_or(0.0),
    };
    let directions: &[&str] = match (number(&setting.default), number(value), value.as_str(), &setting.kind) {
        (.., Some(option), ParamKind::Choice { .. }) => &[option, &option.replace('_', "-")],
        (0.0, ..) => &["on", "higher"],
        (_, 0.0, ..) => &["off", "lower"],
        (old, new, ..) if new > old => &["higher"],
        _ => &["lower"],
    };
    directions.iter().map(|direction| (*direction).to_owned()).collect()
}
