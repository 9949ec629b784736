//! The headers above the two compared stages, and run B's pane.
//!
//! Run A is the open run. Run B, the session's `second_run`, differs from it in one setting.

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::present::frame::QueueFrame;
use netsplit_lab::scenario::catalogue::{AlgorithmDecl, ParamDecl, ParamKind, PatternDecl};
use netsplit_lab::{Frame, NodeFrame};
use netsplit_on_demand::part;
use serde_json::Value;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::model::{CompareMsg, Comparison};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Tab;
use crate::session::intent::setup::SetupMsg;
use crate::session::loading::{parts, systems};
use crate::session::run::model::Run;
use crate::session::settings::difference::{self, Difference};
use crate::session::settings::params::{self, FieldText, Section};
use crate::session::simulation::second_run::branch_title;
use crate::ui::browser;
use crate::ui::widgets::controls::{self, dropdown, input_value, option, set_validation_error};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::svg::run_marker_icon;
use crate::workbench::stage::board::view::{board_text, counter_bar};
use crate::workbench::stage::model::StageState;
use crate::workbench::stage::surfaces::Refs;
use crate::workbench::stage::view::{describe_stage, latest_decision, node_buttons};

/// Matches windows with room for the results below the stages. Smaller ones use the metrics panel.
pub const RESULTS_BELOW_STAGES_QUERY: &str = "(min-width:1180px) and (min-height:1020px)";

/// Returns whether both stages are visible. Sheets and the space-time diagram show only run A.
pub fn shows_two_runs(run: &Run, ui: &Ui) -> bool {
    ui.sheet.is_none()
        && !ui.shows_diagram()
        && run.session.as_ref().is_some_and(|session| session.second_run().is_some())
}

/// Renders the header above run A's stage: its value for the compared setting, and the exit button.
pub fn first_run_header(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> Option<El> {
    let session = run.session.as_ref().filter(|_| shows_two_runs(run, ui))?;
    let scenario = session.experiment().document();
    let algorithm = params::algorithm_of(&run.catalog, scenario)?;
    let difference = session.difference()?;
    let setting = match &difference {
        Difference::Algorithm => {
            let on_change = dispatch.reform(move |event: Event| {
                let algorithm = input_value(&event);
                SetupMsg::ChooseAlgorithm { pattern: systems::pattern_of(&algorithm).to_owned(), algorithm }
                    .into()
            });
            algorithm_select(run, "A", &scenario.system.algorithm)
                .map(|select| dropdown("pick", select.on_change(on_change)))
        }
        Difference::Nodes => {
            Some(el("span").child(translate_count("count-nodes", algorithm.node_count(scenario).into())))
        }
        Difference::Param(id) => params::system_param(&run.catalog, scenario, id).map(|decl| {
            let value = params::get(scenario, Section::System, &decl);
            let FieldText { text, unit } = params::field_text(&decl, &value);
            let text = match value.as_bool() {
                Some(enabled) => on_off_label(enabled).to_owned(),
                None => option_label(&decl, &text),
            };
            el("span").child(format!("{}: {text} {unit}", decl.label))
        }),
        Difference::Branch(_) => {
            let current = run.panels.branches.iter().find(|branch| branch.current);
            Some(el("span").child(current.map(|current| branch_title(&current.name)).unwrap_or_default()))
        }
    };
    let exit = el("button")
        .class("btn sm")
        .emit_on_click(dispatch, CompareMsg::Toggle)
        .attr("title", raw_message("compare-end-key"))
        .child(icon("i-x", "i16"))
        .child(raw_message("compare-exit"));
    let letter = el("b").child(run_marker_icon(0)).child("A");
    let header = el("div").class("sh").child(letter).child(setting).child(longest_queue_note(&run.frame));
    Some(header.child(exit))
}

/// Renders the header above run B's stage, with controls for the compared setting and its value.
fn second_run_header(run: &Run, comparison: &Comparison, dispatch: &Callback<Intent>) -> Option<El> {
    let session = run.session.as_ref()?;
    let compare = session.compare_spec()?;
    let scenario = session.experiment().document();
    let algorithm = params::algorithm_of(&run.catalog, scenario)?;
    let difference = session.difference()?;
    let difference_option =
        |candidate: Difference, name: String| option(candidate.id(), name, candidate == difference);
    let declared = params::system_params(&run.catalog, scenario);
    let system_options = [
        (Difference::Algorithm, raw_message("label-algorithm")),
        (Difference::Nodes, raw_message("label-nodes")),
    ];
    let applies = |candidate: &Difference| match candidate {
        Difference::Algorithm => {
            run.catalog.patterns.iter().any(|pattern| pattern.id == scenario.system.pattern)
        }
        _ => algorithm.nodes.min < algorithm.nodes.max,
    };
    let system_options = system_options.into_iter().filter(|(candidate, _)| applies(candidate));
    let param_options = difference::comparable_params(&declared)
        .map(|decl| difference_option(Difference::Param(decl.id.clone()), decl.label.clone()));
    // Offer every branch except the main one, which comes first, and the current one.
    let branches = run.panels.branches.iter().skip(1).filter(|branch| !branch.current);
    let branches: Vec<El> = branches
        .map(|branch| difference_option(Difference::Branch(branch.name.clone()), branch.name.clone()))
        .collect();
    let group = |label: &'static str| el("optgroup").attr("label", label);
    let select = el("select")
        .class("select sm")
        .attr("aria-label", raw_message("compare-differs"))
        .emit_on_change(dispatch, CompareMsg::SetDifference)
        .children(system_options.map(|(candidate, name)| difference_option(candidate, name.to_owned())))
        .child(group(raw_message("compare-parameter")).children(param_options))
        .child((!branches.is_empty()).then(|| group(raw_message("compare-branch")).children(branches)));
    let value = match &difference {
        Difference::Algorithm => {
            let select = algorithm_select(run, "B", compare.algorithm.as_deref().unwrap_or_default());
            let value = |id: String| CompareMsg::SetValue(Value::String(id));
            select.map(|select| dropdown("pick", select.emit_on_change(dispatch, value)))
        }
        Difference::Nodes => {
            let dispatch = dispatch.clone();
            let (min, max) = (algorithm.nodes.min, algorithm.nodes.max);
            let on_change = Callback::from(move |event: Event| {
                let count = input_value(&event).trim().parse::<u32>().ok();
                let count = count.filter(|count| (min..=max).contains(count));
                let allowed_range = || params::describe_int_range(i64::from(min), i64::from(max));
                set_validation_error(&event, count.is_none().then(allowed_range).as_deref());
                if let Some(count) = count {
                    dispatch.emit(CompareMsg::SetValue(count.into()).into());
                }
            });
            let current = u64::from(compare.nodes.unwrap_or_default()).to_string();
            let field = controls::text_field("nodes of B", current, on_change).class("box sm");
            Some(
                field
                    .attr("inputmode", "numeric")
                    .attr("aria-label", label_for_run(raw_message("label-nodes"), "B")),
            )
        }
        Difference::Param(id) => {
            let decl = declared.iter().find(|decl| decl.id == *id);
            decl.map(|decl| param_input(decl, compare.params.get(id).unwrap_or(&decl.default), dispatch))
        }
        Difference::Branch(_) => None,
    };
    let letter = el("b").child(run_marker_icon(1)).child("B");
    let header = el("div")
        .key(format!("{} {}", difference.id(), session.rejected_comparisons))
        .class("sh")
        .child(letter)
        .child(dropdown("pick", select))
        .child(value);
    Some(header.child(longest_queue_note(&comparison.frame)))
}

/// Renders the input for run B's value of a parameter.
fn param_input(decl: &ParamDecl, value: &Value, dispatch: &Callback<Intent>) -> El {
    let label = label_for_run(&decl.label, "B");
    match &decl.kind {
        ParamKind::Bool => {
            let current = value.as_bool().unwrap_or_default();
            let select = el("select").class("select sm").attr("aria-label", label);
            let select =
                select.emit_on_change(dispatch, |id| CompareMsg::SetValue(Value::from(id == "true")));
            let to_option = |enabled: bool| {
                option(enabled.to_string(), on_off_label(enabled).to_owned(), enabled == current)
            };
            dropdown("pick", select.children([true, false].map(to_option)))
        }
        ParamKind::Choice { options } => {
            let current = value.as_str().unwrap_or_default();
            let select = el("select").class("select sm").attr("aria-label", label);
            let select = select.emit_on_change(dispatch, |id| CompareMsg::SetValue(Value::String(id)));
            dropdown(
                "pick",
                select.children(
                    options.iter().map(|(id, name)| option(id.clone(), name.clone(), id == current)),
                ),
            )
        }
        _ => {
            let FieldText { text, unit } = params::field_text(decl, value);
            let dispatch = dispatch.clone();
            let decl = decl.clone();
            let default_unit = unit.clone();
            let on_change = Callback::from(move |event: Event| {
                let value = params::parse_input(&decl, &input_value(&event), &default_unit);
                set_validation_error(
                    &event,
                    value.is_none().then(|| params::describe_range(&decl)).as_deref(),
                );
                if let Some(value) = value {
                    dispatch.emit(CompareMsg::SetValue(value).into());
                }
            });
            let field =
                controls::text_field(&label, text, on_change).class("box sm").attr("inputmode", "decimal");
            fragment().child(field.attr("aria-label", label)).child(el("span").class("muted").child(unit))
        }
    }
}

/// Builds the `<select>` for the run called `letter`. It lists every system, starting with the scenario's pattern.
fn algorithm_select(run: &Run, letter: &str, current: &str) -> Option<El> {
    let own = run.catalog.pattern(&run.scenario.system.pattern).filter(|_| parts::request(part::CATALOG))?;
    let group = |pattern: &PatternDecl| {
        let current = pattern.offered_id(current);
        let to_option = |it: &AlgorithmDecl| option(it.id.clone(), it.label.clone(), it.id == current);
        el("optgroup").attr("label", &pattern.label).children(pattern.offered().map(to_option))
    };
    let select = el("select")
        .class("select sm")
        .attr("aria-label", label_for_run(raw_message("label-algorithm"), letter));
    let others = run.catalog.patterns.iter().filter(|pattern| pattern.id != own.id);
    Some(select.children([own].into_iter().chain(others).map(group)))
}

/// Builds an accessible name such as "Algorithm of B".
fn label_for_run(label: &str, letter: &str) -> String {
    translate("compare-of", &[("what", label.to_owned()), ("run", letter.to_owned())])
}

fn on_off_label(enabled: bool) -> &'static str {
    raw_message(if enabled { "compare-on" } else { "compare-off" })
}

/// Returns the label of the option whose id is `text`, or `text` itself if there is no such option.
fn option_label(decl: &ParamDecl, text: &str) -> String {
    let options = match &decl.kind {
        ParamKind::Choice { options } => &options[..],
        _ => &[],
    };
    options.iter().find(|(id, _)| id == text).map_or_else(|| text.to_owned(), |(_, name)| name.clone())
}

/// Names the server with the longest queue. The note is empty if no requests are waiting.
fn longest_queue_note(frame: &Frame) -> El {
    let queue_length = |node: &NodeFrame| node.queue.map_or(0, |QueueFrame { waiting, .. }| waiting);
    let longest = frame.nodes.iter().filter(|node| !node.client).max_by_key(|node| queue_length(node));
    let text = match longest.filter(|node| queue_length(node) > 0) {
        Some(node) => translate(
            "compare-waiting",
            &[("count", queue_length(node).to_string()), ("node", node.name.clone())],
        ),
        None => String::new(),
    };
    el("span").class("note").attr("title", &text).child(text)
}

/// Renders run B's half of the page: its header, its caption and its stage.
pub fn second_run_pane(
    run: &Run,
    ui: &Ui,
    (stage_state, comparison): (&StageState, &Comparison),
    caption: Option<El>,
    refs: &Refs,
    dispatch: &Callback<Intent>,
) -> Option<El> {
    let session = run.session.as_ref().filter(|_| shows_two_runs(run, ui))?;
    let is_catching_up = session.is_catching_up();
    let on_click = {
        let (dispatch, canvas) = (dispatch.clone(), refs.second_stage_lower.clone());
        Callback::from(move |event: MouseEvent| {
            let Some(rect) = canvas.cast::<Element>().map(|canvas| canvas.get_bounding_client_rect()) else {
                return;
            };
            let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
            if target.is_some_and(|target| target.tag_name() == "CANVAS") {
                let x = f64::from(event.client_x()) - rect.left();
                let y = f64::from(event.client_y()) - rect.top();
                dispatch.emit(CompareMsg::ClickStage { x, y }.into());
            }
        })
    };
    let catching_up_notice =
        || el("p").class("slow").attr("role", "status").child(raw_message("compare-catching"));
    let snapshot = comparison.renderer.snapshot();
    let stage = el("div")
        .class("stage")
        .attr("role", "group")
        .attr("aria-label", translate("compare-run-b", &[("what", describe_stage(&comparison.frame))]))
        .on_click(on_click)
        .child(el("canvas").node_ref(&refs.second_stage_lower).attr("aria-hidden", true))
        .child(el("canvas").class("above").node_ref(&refs.second_stage_upper).attr("aria-hidden", true))
        .child(node_buttons(run, ui, stage_state, (&comparison.frame, &comparison.renderer), dispatch))
        .child(board_text(snapshot))
        .child(is_catching_up.then(catching_up_notice));
    let has_footnotes = !ui.narrates(run) && !run.screen_layout.replaces_map;
    let pane = el("div")
        .class("half")
        .child(second_run_header(run, comparison, dispatch))
        .child(caption)
        .child(stage)
        .child(has_footnotes.then(|| counter_bar(snapshot)).flatten())
        .child(has_footnotes.then(|| latest_decision(run, &comparison.frame)).flatten());
    Some(pane)
}

/// Returns whether the metrics panel currently shows the comparison results.
pub fn shows_results_in_panel(run: &Run, ui: &Ui) -> bool {
    shows_two_runs(run, ui) && ui.tab == Tab::Metrics && !browser::media_matches(RESULTS_BELOW_STAGES_QUERY)
}
