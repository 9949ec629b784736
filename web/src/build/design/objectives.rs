//! The chips that show a design's objectives, the form behind each, and their edits.

use std::rc::Rc;

use netsplit_lab::check::objectives::{Measurement, measure, measure_all, metric_label};
use netsplit_lab::i18n::numbers::normalize_input;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::design::{Category, Design, Metric, Objective, Part};
use netsplit_lab::scenario::{Scenario, json};
use netsplit_lab::{Experiment, Grade};
use yew::prelude::*;

use super::edit::Edit;
use super::fields::{row, select};
use super::kinds::category_of;
use super::model::BuildMsg;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Menu;
use crate::session::intent::ui::UiMsg;
use crate::session::menu::menu_button;
use crate::session::run::guarantees::grade_style;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::controls::{dropdown, input_value, set_validation_error, text_field};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

const P99: Metric = Metric::Latency(99.0);
/// The metrics of requests that the form offers. A file can have any other percentile.
const METRICS: [Metric; 6] = [
    Metric::Latency(50.0),
    Metric::Latency(90.0),
    Metric::Latency(95.0),
    P99,
    Metric::Latency(99.9),
    Metric::Errors,
];
/// The limits to propose without a measurement.
const DEFAULT_LATENCY_MS: f64 = 300.0;
const DEFAULT_ERROR_PERCENT: f64 = 1.0;
const DEFAULT_LAG: f64 = 1000.0;
/// A proposed latency limit is at least this many times the measured latency.
const HEADROOM: f64 = 1.25;

/// Renders a chip for each objective, with its grade at the playhead, and a button that adds one.
pub fn objective_chips(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> Option<El> {
    let experiment = run.session.as_ref()?.experiment();
    let measured = measure_all(experiment);
    // Above a review, the grade of the hidden run would be mistaken for its result.
    let is_graded = !run.screen_layout.replaces_page;
    let chip = |(index, it): (usize, &Measurement)| {
        let (tone, icon_id) = grade_style(it.grade);
        let grade = raw_message(match it.grade {
            Grade::Kept => "summary-kept",
            Grade::Undecided => "verdict-undecided",
            _ => "objective-violated",
        });
        let name = it.label();
        menu_button(Menu::Objective(index), ui, dispatch)
            .class("setting-chip objective-chip")
            .optional_attr("aria-label", is_graded.then(|| format!("{name}, {grade}")))
            .optional_attr("title", is_graded.then(|| it.sentence()))
            .attr("data-grade", it.grade.id())
            .child(is_graded.then(|| icon(icon_id, tone.css_class())))
            .child(el("b").child(name))
            .child(icon("i-down", "i14"))
    };
    let add = propose(experiment).map(|objective| {
        el("button")
            .class("btn objective-add")
            .attr("aria-label", raw_message("objective-add"))
            .attr("title", raw_message("objective-add"))
            .emit_on_click(dispatch, change(measured.len(), Some(objective)))
            .child(icon("i-plus", ""))
    });
    let heading = raw_message("objectives-heading");
    let group = el("div").class("objectives").attr("role", "group").attr("aria-label", heading);
    Some(group.child(el("span").child(heading)).children(measured.iter().enumerate().map(chip)).child(add))
}

fn change(index: usize, objective: Option<Objective>) -> Intent {
    BuildMsg::Edit(Edit::Objective(index, objective.map(Box::new))).into()
}

fn parts_of(design: &Design, category: Category) -> impl Iterator<Item = &Part> {
    design.parts.iter().filter(move |part| category_of(part) == category)
}

/// The names of the endpoints that one group of users can ask for, or any of them.
fn user_endpoints(design: &Design, group: Option<&String>) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for users in parts_of(design, Category::Users).filter(|part| group.is_none_or(|name| *name == part.name))
    {
        for name in design.endpoints_behind(users.calls.as_deref().unwrap_or_default()) {
            if names.iter().all(|known| known != name) {
                names.push(name.to_owned());
            }
        }
    }
    names
}

/// Proposes the first that is missing of p99, errors, each endpoint's p99, and the other percentiles.
fn propose(experiment: &Experiment) -> Option<Objective> {
    let existing = experiment.document().all_objectives();
    let overall = |metric| (None, metric);
    let (endpoint, metric) = ([P99, Metric::Errors].map(overall).into_iter())
        .chain(
            user_endpoints(&experiment.document().design().unwrap_or_default(), None)
                .into_iter()
                .map(|name| (Some(name), P99)),
        )
        .chain(METRICS.map(overall))
        .find(|(endpoint, metric)| {
            existing.iter().all(|it| (&it.endpoint, &it.metric) != (endpoint, metric))
        })?;
    let mut objective = Objective::new(metric, default_limit(metric));
    objective.endpoint = endpoint;
    if let Some(latency) = measure(experiment, &objective).value
        && metric != Metric::Errors
    {
        let mut round_limits =
            (0..6).flat_map(|zeros| [1, 2, 3, 5].map(|digit| f64::from(digit * 10u32.pow(zeros))));
        objective.limit = round_limits.find(|limit| *limit >= latency * HEADROOM).unwrap_or(objective.limit);
    }
    Some(objective)
}

fn default_limit(metric: Metric) -> f64 {
    match metric {
        Metric::Errors => DEFAULT_ERROR_PERCENT,
        Metric::Lag => DEFAULT_LAG,
        _ => DEFAULT_LATENCY_MS,
    }
}

/// Returns the unit of a metric's limit, and the message that describes a valid one.
fn unit_of(metric: Metric) -> (&'static str, &'static str) {
    match metric {
        Metric::Errors => ("%", "objective-a-percentage"),
        Metric::Lag => ("", "objective-a-count"),
        _ => ("ms", "objective-a-latency"),
    }
}

/// Renders the form for the objective with this index.
pub(super) fn objective_form(run: &Run, index: usize, dispatch: &Callback<Intent>) -> Option<El> {
    let experiment = run.session.as_ref()?.experiment();
    let objective = experiment.document().all_objectives().get(index)?.clone();
    let (design, is_lag) =
        (Rc::new(experiment.document().design().unwrap_or_default()), objective.metric == Metric::Lag);
    let (unit, expected_id) = unit_of(objective.metric);
    let on_change = |edit: fn(&Design, Objective, String) -> Option<Objective>| {
        let (design, objective, dispatch) = (design.clone(), objective.clone(), dispatch.clone());
        Callback::from(move |event: Event| {
            let edited = edit(&design, objective.clone(), input_value(&event));
            set_validation_error(&event, edited.is_none().then(|| raw_message(expected_id)));
            if edited.is_some() {
                dispatch.emit(change(index, edited));
            }
        })
    };
    let choice = |label_id, mut options: Vec<(String, String)>, current: String, on_change| {
        if options.iter().all(|(id, _)| *id != current) {
            options.push((current.clone(), current.clone()));
        }
        let label = translate(label_id, &[]);
        row(&label, dropdown("pick", select(&label, &options, &current).on_change(on_change)))
    };
    let lag = parts_of(&design, Category::Queue).next().map(|_| Metric::Lag);
    let metrics =
        METRICS.into_iter().chain(lag).map(|metric| (metric.to_string(), metric_label(metric))).collect();
    let part_choice = {
        let all = (!is_lag).then(|| (String::new(), translate("objective-all-users", &[])));
        let parts =
            parts_of(&design, objective.part_category()).map(|it| (it.name.clone(), it.label().to_owned()));
        let options: Vec<_> = all.into_iter().chain(parts).collect();
        // A single group of users is the same as all of them.
        (objective.part.is_some() || options.len() > 2).then(|| {
            let label_id = if is_lag { "objective-queue" } else { "objective-users" };
            choice(label_id, options, objective.part.clone().unwrap_or_default(), on_change(with_part))
        })
    };
    let mut endpoints = vec![(String::new(), translate("objective-all-requests", &[]))];
    endpoints.extend(
        user_endpoints(&design, objective.part.as_ref()).into_iter().map(|name| (name.clone(), name)),
    );
    let endpoint = objective.endpoint.clone().unwrap_or_default();
    let limit_label = translate("objective-limit", &[]);
    let limit = format::localize_decimal(json::compact(&objective.limit.into()).trim_end_matches(".0"));
    let limit = text_field("objective.limit", limit, on_change(with_limit)).attr("aria-label", &limit_label);
    let dispatch = dispatch.clone();
    let remove = Callback::from(move |_| {
        dispatch.emit(UiMsg::CloseMenu.into());
        dispatch.emit(change(index, None));
    });
    let form = el("div")
        .class("menu-form objective-form")
        .child(choice("objective-metric", metrics, objective.metric.to_string(), on_change(with_metric)))
        .child(part_choice)
        .child((!is_lag).then(|| choice("objective-endpoint", endpoints, endpoint, on_change(with_endpoint))))
        .child(row(&limit_label, el("span").class("build-input").child(limit).child(el("u").child(unit))))
        .child(el("p").class("hint").child(measure(experiment, &objective).sentence()))
        .child(el("button").class("btn sm line").on_click(remove).child(raw_message("objective-remove")));
    Some(form)
}

/// An objective that changes to or from lag starts with the first queue, or with all users.
fn with_metric(design: &Design, mut objective: Objective, id: String) -> Option<Objective> {
    let metric = METRICS.into_iter().chain([Metric::Lag]).find(|metric| metric.to_string() == id)?;
    if metric == Metric::Lag {
        (objective.endpoint, objective.part) =
            (None, Some(parts_of(design, Category::Queue).next()?.name.clone()));
    } else if objective.metric == Metric::Lag {
        objective.part = None;
    }
    if unit_of(metric) != unit_of(objective.metric) {
        objective.limit = default_limit(metric);
    }
    objective.metric = metric;
    Some(objective)
}

fn with_part(design: &Design, mut objective: Objective, name: String) -> Option<Objective> {
    objective.part = (!name.is_empty()).then_some(name);
    let endpoints = user_endpoints(design, objective.part.as_ref());
    objective.endpoint.take_if(|endpoint| !endpoints.contains(endpoint));
    Some(objective)
}

fn with_endpoint(_: &Design, mut objective: Objective, name: String) -> Option<Objective> {
    objective.endpoint = (!name.is_empty()).then_some(name);
    Some(objective)
}

/// Accepts a number with or without a unit.
fn with_limit(_: &Design, mut objective: Objective, text: String) -> Option<Objective> {
    let (number, unit) =
        text.split_at(text.find(|c: char| c.is_ascii_alphabetic() || c == '%').unwrap_or(text.len()));
    let unit = if unit.is_empty() { unit_of(objective.metric).0 } else { unit };
    let id = objective.to_string();
    let (subject, _) = id.rsplit_once('<')?;
    objective.limit =
        format!("{subject}< {}{unit}", normalize_input(number)).parse::<Objective>().ok()?.limit;
    Some(objective)
}

/// Replaces or removes the objective at `index`, or appends one if there is none.
pub(super) fn set(scenario: &mut Scenario, index: usize, new: Option<&Objective>) -> Result<(), String> {
    let mut objectives = scenario.all_objectives();
    if objectives.iter().enumerate().any(|(other, it)| other != index && Some(it) == new) {
        return Err(translate("objective-duplicate", &[]));
    }
    if let Some(old) = objectives.get(index) {
        scenario.edit_objectives(&|it| if it == *old { new.cloned() } else { Some(it) });
    } else {
        objectives.extend(new.cloned());
        scenario.set_objectives(&objectives);
    }
    Ok(())
}

/// Moves the objectives whose endpoint `design` no longer has to its `new_name`, or else removes them. It also removes
/// those whose part is gone.
pub(super) fn follow_endpoints(scenario: &mut Scenario, design: &Design, new_name: Option<&String>) {
    scenario.edit_objectives(&|mut objective| {
        let endpoints = match &objective.part {
            Some(name) => design.endpoints_behind(&design.part(name)?.name),
            None => design.parts.iter().flat_map(|part| &part.endpoints).map(|it| it.name.as_str()).collect(),
        };
        if objective.endpoint.as_ref().is_some_and(|name| endpoints.iter().all(|it| it.trim() != name)) {
            objective.endpoint = Some(new_name?.clone());
        }
        Some(objective)
    });
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::design::{Endpoint, StepPath};

    use super::*;
    use crate::build::design::service_edit::ServiceEdit;

    #[test]
    fn objectives_follow_a_renamed_or_removed_endpoint() {
        let (mut scenario, mut shop) = (Scenario::default(), Part::new("shop", "service"));
        shop.endpoints = vec![Endpoint::new("a"), Endpoint::new("b")];
        scenario.set_design(&Design::new(vec![shop]));
        scenario.expect = vec!["a: p99 < 1s".to_owned(), "b: p99 < 1s".to_owned()];
        let mut apply = |edit| {
            let path = Box::new(StepPath::root(Some(0)));
            Edit::Service { part: "shop".to_owned(), path, edit }.apply(&mut scenario).unwrap();
            assert_eq!(scenario.all_objectives().len(), scenario.expect.len());
            scenario.expect.clone()
        };
        assert_eq!(apply(ServiceEdit::RenameEndpoint("c".to_owned())), ["c: p99 < 1s", "b: p99 < 1s"]);
        assert_eq!(apply(ServiceEdit::RemoveEndpoint), ["b: p99 < 1s"]);
    }

    #[test]
    fn an_objective_becomes_one_for_lag_and_goes_with_its_queue() {
        let design = Design::new(vec![Part::new("mobile", "users"), Part::new("jobs", "kafka")]);
        let objective = with_part(&design, Objective::new(P99, 50.0), "mobile".to_owned()).unwrap();
        assert_eq!(objective.to_string(), "p99 of mobile < 50ms");
        let lag = with_metric(&design, objective.clone(), "lag".to_owned()).unwrap();
        let lag = with_limit(&design, lag, "200".to_owned()).unwrap();
        assert_eq!(lag.to_string(), "lag of jobs < 200");
        assert_eq!(with_limit(&design, lag.clone(), "2 s".to_owned()), None);
        assert_eq!(
            with_metric(&design, lag.clone(), "errors".to_owned()).unwrap().to_string(),
            "errors < 1%"
        );

        let mut scenario = Scenario::default();
        scenario.set_design(&design);
        scenario.set_objectives(&[objective.clone(), lag]);
        Edit::Remove("jobs".to_owned()).apply(&mut scenario).unwrap();
        assert_eq!(scenario.all_objectives(), [objective]);
    }
}
