//! The headers above the two compared stages, and run B's pane.

use netsplit_lab::Frame;
use netsplit_lab::scenario::catalogue::{AlgorithmDecl, ParamDecl, ParamKind};
use netsplit_lab::text::{counted, plain, say};
use serde_json::Value;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::difference::{self, Difference};
use super::model::{CompareMsg, Comparison};
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::branches::model::branch_title;
use crate::browser;
use crate::run::model::Run;
use crate::setup::model::SetupMsg;
use crate::setup::params::{self, FieldText, Section};
use crate::shell::model::{Tab, Ui};
use crate::stage::model::StageState;
use crate::stage::render::sole_balancer;
use crate::stage::view::{describe_stage, node_buttons};
use crate::widgets::controls::{self, dropdown, input_value, option, set_validation_error};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::svg::run_marker_icon;

/// Where there is room for the results under the stages; elsewhere they are in the panel of metrics.
pub const RESULTS_BELOW_STAGES_QUERY: &str = "(min-width:1180px) and (min-height:820px)";

/// Whether two runs are shown: a sheet and the space-time diagram are about the first one alone.
pub fn shows_two_runs(run: &Run, ui: &Ui) -> bool {
    ui.sheet.is_none()
        && !ui.shows_diagram()
        && run.session.as_ref().is_some_and(|session| session.second_run().is_some())
}

/// What stands above the first stage.
pub fn first_run_header(run: &Run, ui: &Ui, dispatch: &Callback<Msg>) -> Option<El> {
    let session = run.session.as_ref().filter(|_| shows_two_runs(run, ui))?;
    let scenario = session.experiment().document();
    let algorithm = params::algorithm_of(&run.catalog, scenario)?;
    let differs = session.difference()?;
    let shows = match &differs {
        Difference::Algorithm => {
            let pattern = scenario.system.pattern.clone();
            let on_change = {
                let dispatch = dispatch.clone();
                Callback::from(move |event: Event| {
                    dispatch.emit(
                        SetupMsg::ChooseAlgorithm {
                            pattern: pattern.clone(),
                            algorithm: input_value(&event),
                        }
                        .into(),
                    )
                })
            };
            algorithms(run, "A", &scenario.system.algorithm)
                .map(|list| dropdown("pick", list.on_change(on_change)))
        }
        Difference::Nodes => {
            Some(el("span").child(counted("count-nodes", algorithm.node_count(scenario).into())))
        }
        Difference::Param(id) => {
            let decl = algorithm.params.iter().find(|decl| decl.id == *id)?;
            let value = params::get(scenario, Section::System, decl);
            let FieldText { text: shown, unit } = params::field_text(decl, &value);
            let shown = match value.as_bool() {
                Some(enabled) => switched(enabled).to_owned(),
                None => named(decl, &shown),
            };
            Some(el("span").child(format!("{}: {shown} {unit}", decl.label)))
        }
        Difference::Branch(_) => {
            let own = run.panels.branches.iter().find(|branch| branch.current);
            Some(el("span").child(own.map(|own| branch_title(&own.name)).unwrap_or_default()))
        }
    };
    let exit = el("button")
        .class("btn sm")
        .emit_on_click(dispatch, CompareMsg::Toggle)
        .attr("title", plain("compare-end-key"))
        .child(icon("i-x", "i16"))
        .child(plain("compare-exit"));
    let letter = el("b").child(run_marker_icon(0)).child("A");
    let head = el("div").class("sh").child(letter).child(shows).child(note(&run.frame));
    Some(head.child(exit))
}

/// What stands above the second stage.
fn second_run_header(run: &Run, comparison: &Comparison, dispatch: &Callback<Msg>) -> Option<El> {
    let session = run.session.as_ref()?;
    let compare = session.compare_spec()?;
    let scenario = session.experiment().document();
    let algorithm = params::algorithm_of(&run.catalog, scenario)?;
    let differs = session.difference()?;
    let entry = |one: Difference, name: String| option(one.id(), name, one == differs);
    let params = difference::comparable_params(algorithm)
        .map(|decl| entry(Difference::Param(decl.id.clone()), decl.label.clone()));
    let branches = run.panels.branches.iter().skip(1).filter(|branch| !branch.current);
    let branches: Vec<El> =
        branches.map(|branch| entry(Difference::Branch(branch.name.clone()), branch.name.clone())).collect();
    let group = |label: &'static str| el("optgroup").attr("label", label);
    let list = el("select")
        .class("select sm")
        .attr("aria-label", plain("compare-differs"))
        .emit_on_change(dispatch, CompareMsg::SetDifference)
        .child(entry(Difference::Algorithm, plain("label-algorithm").to_owned()))
        .child(entry(Difference::Nodes, plain("label-nodes").to_owned()))
        .child(group(plain("compare-parameter")).children(params))
        .child((!branches.is_empty()).then(|| group(plain("compare-branch")).children(branches)));
    let value = match &differs {
        Difference::Algorithm => {
            let list = algorithms(run, "B", compare.algorithm.as_deref().unwrap_or_default());
            let value = |id: String| CompareMsg::SetValue(Value::String(id));
            list.map(|list| dropdown("pick", list.emit_on_change(dispatch, value)))
        }
        Difference::Nodes => {
            let (dispatch, least, most) = (dispatch.clone(), algorithm.nodes.min, algorithm.nodes.max);
            let on_change = Callback::from(move |event: Event| {
                let count = input_value(&event).trim().parse::<u32>().ok();
                let count = count.filter(|count| (least..=most).contains(count));
                let possible = || params::describe_int_range(i64::from(least), i64::from(most));
                set_validation_error(&event, count.is_none().then(possible).as_deref());
                let value = count.map(|count| CompareMsg::SetValue(count.into()));
                value.into_iter().for_each(|value| dispatch.emit(value.into()));
            });
            let now = u64::from(compare.nodes.unwrap_or_default()).to_string();
            let field = controls::text_field("nodes of B", now, on_change).class("box sm");
            Some(field.attr("inputmode", "numeric").attr("aria-label", of(plain("label-nodes"), "B")))
        }
        Difference::Param(id) => {
            let decl = algorithm.params.iter().find(|decl| decl.id == *id)?;
            Some(control(decl, compare.params.get(id).unwrap_or(&decl.default), dispatch))
        }
        Difference::Branch(_) => None,
    };
    let letter = el("b").child(run_marker_icon(1)).child("B");
    let head =
        el("div").key(differs.id()).class("sh").child(letter).child(dropdown("pick", list)).child(value);
    Some(head.child(note(&comparison.frame)))
}

/// The second run's value of a parameter.
fn control(decl: &ParamDecl, value: &Value, dispatch: &Callback<Msg>) -> El {
    let label = of(&decl.label, "B");
    match &decl.kind {
        ParamKind::Bool => {
            let now = value.as_bool().unwrap_or_default();
            let list = el("select").class("select sm").attr("aria-label", label);
            let list = list.emit_on_change(dispatch, |id| CompareMsg::SetValue(Value::from(id == "true")));
            let entry =
                |enabled: bool| option(enabled.to_string(), switched(enabled).to_owned(), enabled == now);
            dropdown("pick", list.children([true, false].map(entry)))
        }
        ParamKind::Choice { options } => {
            let now = value.as_str().unwrap_or_default();
            let list = el("select").class("select sm").attr("aria-label", label);
            let list = list.emit_on_change(dispatch, |id| CompareMsg::SetValue(Value::String(id)));
            dropdown(
                "pick",
                list.children(options.iter().map(|(id, name)| option(id.clone(), name.clone(), id == now))),
            )
        }
        _ => {
            let FieldText { text: shown, unit } = params::field_text(decl, value);
            let (dispatch, owned, behind) = (dispatch.clone(), decl.clone(), unit.clone());
            let on_change = Callback::from(move |event: Event| {
                let value = params::parse_input(&owned, &input_value(&event), &behind);
                set_validation_error(
                    &event,
                    value.is_none().then(|| params::describe_range(&owned)).as_deref(),
                );
                value.into_iter().for_each(|value| dispatch.emit(CompareMsg::SetValue(value).into()));
            });
            let field =
                controls::text_field(&label, shown, on_change).class("box sm").attr("inputmode", "decimal");
            fragment().child(field.attr("aria-label", label)).child(el("span").class("muted").child(unit))
        }
    }
}

fn algorithms(run: &Run, letter: &str, now: &str) -> Option<El> {
    let pattern = run.catalog.pattern(&run.scenario.system.pattern)?;
    let now = pattern.standing_for(now);
    let entry = |known: &AlgorithmDecl| option(known.id.clone(), known.label.clone(), known.id == now);
    let list = el("select").class("select sm").attr("aria-label", of(plain("label-algorithm"), letter));
    Some(list.children(pattern.offered().map(entry)))
}

/// What belongs to one of the two runs.
fn of(what: &str, run: &str) -> String {
    say("compare-of", &[("what", what.to_owned()), ("run", run.to_owned())])
}

/// A choice by its name.
fn switched(enabled: bool) -> &'static str {
    plain(if enabled { "compare-on" } else { "compare-off" })
}

fn named(decl: &ParamDecl, shown: &str) -> String {
    let options = match &decl.kind {
        ParamKind::Choice { options } => &options[..],
        _ => &[],
    };
    options.iter().find(|(id, _)| id == shown).map_or_else(|| shown.to_owned(), |(_, name)| name.clone())
}

/// The longest queue.
fn note(frame: &Frame) -> El {
    let queue = |node: &netsplit_lab::NodeFrame| node.queue.map_or(0, |(_, waiting, _)| waiting);
    let longest = frame.nodes.iter().filter(|node| !node.client).max_by_key(|node| queue(node));
    let words = match longest.filter(|node| queue(node) > 0) {
        Some(node) => {
            say("compare-waiting", &[("count", queue(node).to_string()), ("node", node.name.clone())])
        }
        None => String::new(),
    };
    el("span").class("note").child(words)
}

/// The second run's half.
pub fn second_run_pane(
    run: &Run,
    ui: &Ui,
    stage_state: &StageState,
    comparison: &Comparison,
    refs: &Refs,
    dispatch: &Callback<Msg>,
) -> Option<El> {
    let session = run.session.as_ref().filter(|_| shows_two_runs(run, ui))?;
    let catching = session.is_catching_up();
    let click = {
        let (dispatch, canvas) = (dispatch.clone(), refs.second_stage_lower.clone());
        Callback::from(move |event: MouseEvent| {
            let Some(rect) = canvas.cast::<Element>().map(|canvas| canvas.get_bounding_client_rect()) else {
                return;
            };
            let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
            if target.is_some_and(|target| target.tag_name() == "CANVAS") {
                let (x, y) =
                    (f64::from(event.client_x()) - rect.left(), f64::from(event.client_y()) - rect.top());
                dispatch.emit(CompareMsg::ClickStage { x, y }.into());
            }
        })
    };
    let slow = || el("p").class("slow").attr("role", "status").child(plain("compare-catching"));
    let saying = if sole_balancer(&comparison.frame).is_some() { "sr" } else { "saying" };
    let stage = el("div")
        .class("stage")
        .attr("role", "group")
        .attr("aria-label", say("compare-run-b", &[("what", describe_stage(&comparison.frame))]))
        .on_click(click)
        .child(el("canvas").node_ref(&refs.second_stage_lower).attr("aria-hidden", true))
        .child(el("canvas").class("above").node_ref(&refs.second_stage_upper).attr("aria-hidden", true))
        .child(node_buttons(run, ui, stage_state, (&comparison.frame, &comparison.renderer), dispatch))
        .child(comparison.frame.line.as_ref().map(|line| el("p").class(saying).child(line)))
        .child(catching.then(slow));
    Some(el("div").class("half").child(second_run_header(run, comparison, dispatch)).child(stage))
}

/// The way into a comparison, on the stage.
pub fn compare_button(dispatch: &Callback<Msg>) -> El {
    el("button")
        .class("btn sm")
        .attr("title", plain("compare-begin"))
        .attr("aria-keyshortcuts", "M")
        .emit_on_click(dispatch, CompareMsg::Toggle)
        .child(icon("i-compare", "i16"))
        .child(el("span").class("word").child(plain("button-compare")))
}

/// Whether the results are in the panel of metrics.
pub fn shows_results_in_panel(run: &Run, ui: &Ui) -> bool {
    shows_two_runs(run, ui) && ui.tab == Tab::Metrics && !browser::media_matches(RESULTS_BELOW_STAGES_QUERY)
}
