//! A service's endpoints, with their traffic and latency, and the settings of the selected one.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::design::endpoint_stats;
use netsplit_lab::run::design::PartStats;
use netsplit_lab::scenario::design::{Category, Part, StepPath, is_write_endpoint};
use yew::prelude::*;

use super::routing::weight_field;
use super::steps::Flow;
use super::timing::Waterfall;
use super::{NO_FIGURE, edit_msg, icon_button, short_time};
use crate::build::design::fields::{Form, row};
use crate::build::design::kinds::category_of;
use crate::build::design::model::{BuildMsg, can_edit};
use crate::build::design::page::Page;
use crate::build::design::service_edit::{ServiceEdit, leads_to};
use crate::ui::util::format;
use crate::ui::widgets::controls::{input_value, select_all_text, text_field};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Renders the endpoints of the service with this index, or its own steps if it has none.
pub(super) fn endpoint_list(
    page: &Page<'_>,
    experiment: &Experiment,
    index: usize,
    service: &Part,
) -> Option<El> {
    let (run, stats) = (experiment.design()?, endpoint_stats(experiment, index));
    let whole = page.editor.runs[0].parts.get(index)?;
    let flow = |root: &StepPath| {
        Flow { page, service, waterfall: Waterfall::measure(&run, index, service, root) }.view(root)
    };
    let figures = |stats: &PartStats| {
        let figure = |label: &'static str, text: String| {
            el("span").child(el("span").class("sr").child(label)).child(text)
        };
        let share =
            if whole.rate > 0.0 { format::percent(stats.rate / whole.rate) } else { NO_FIGURE.to_owned() };
        fragment()
            .child(figure(raw_message("build-traffic"), share))
            .child(figure("p99", short_time(stats.p99)))
    };
    let item = |(number, (name, stats)): (usize, &(&str, PartStats))| {
        let (root, is_open) =
            (StepPath::root(Some(number)), page.editor.selected_endpoint() == Some((&service.name, number)));
        let (method, rest) = name.split_at(is_write_endpoint(name).and(name.find(' ')).unwrap_or(0));
        let heading = page
            .button("flow-head", BuildMsg::SelectEndpoint(service.name.clone(), (!is_open).then_some(number)))
            .attr("aria-expanded", is_open)
            .child(icon(if is_open { "i-down" } else { "i-right" }, "i14"))
            .child(el("b").child(el("small").child(method.to_owned())).child(rest.to_owned()))
            .child(figures(stats));
        let edit = || {
            icon_button(
                page,
                BuildMsg::ToggleStep(root.clone()),
                "i-edit",
                translate("build-endpoint-edit", &[]),
            )
        };
        el("li")
            .class(if is_open { "open" } else { "" })
            .child(heading)
            .child((is_open && can_edit(page.ui)).then(edit))
            .child(
                is_open.then(|| recent_figures(stats, run.recent_endpoint_latencies(index, name).collect())),
            )
            .child(is_open.then(|| flow(&root)))
    };
    let own_steps = service.endpoints.is_empty().then(|| {
        let heading = el("div")
            .class("flow-head")
            .child(el("h4").child(raw_message("build-steps")))
            .child(figures(whole));
        el("li").class("open").child(heading).child(flow(&StepPath::root(None)))
    });
    let add = (can_edit(page.ui) && service.consume_step().is_none()).then(|| {
        let msg = edit_msg(&service.name, &StepPath::root(None), ServiceEdit::AddEndpoint);
        icon_button(page, msg, "i-plus", translate("build-endpoint-add", &[]))
    });
    let column = |label: &'static str| el("span").attr("aria-hidden", true).child(label);
    let columns = el("div")
        .class("flow-columns")
        .child(el("h3").child(raw_message("build-endpoints")))
        .child(el("div").child(add))
        .child(column(raw_message("build-traffic")))
        .child(column("p99"));
    let list =
        el("ul").child(own_steps).children(stats.iter().take(service.endpoints.len()).enumerate().map(item));
    Some(el("section").class("flow").child(columns).child(list))
}

/// Renders an endpoint's goodput, errors and latency in the last second.
fn recent_figures(stats: &PartStats, mut latencies: Vec<u64>) -> El {
    latencies.sort_unstable();
    let p50 = latencies.get(latencies.len().saturating_sub(1) / 2).copied();
    let errors = stats.errors.map(format::success_and_error_percent);
    let figure = |label: &'static str, value: String| {
        el("div").child(el("dt").child(label)).child(el("dd").child(value))
    };
    el("dl")
        .class("flow-figures")
        .attr("title", translate("build-figures-span", &[("span", "second".to_owned())]))
        .child(figure(
            raw_message("build-figure-goodput"),
            format!("{}/s", format::count(stats.goodput.round() as u64)),
        ))
        .child(figure(
            raw_message("build-figure-errors"),
            errors.map_or_else(|| NO_FIGURE.to_owned(), |[_, errors]| errors),
        ))
        // The p99 can be rounded down, which must not put it below the p50.
        .child(figure("p50", short_time(p50.min(stats.p99))))
        .child(figure("p99", short_time(stats.p99)))
}

/// Renders the settings of an endpoint. A service without endpoints has only its processing time here.
pub(super) fn endpoint_form(page: &Page<'_>, service: &Part, root: &StepPath) -> El {
    let form = Form::at(service, root, page.dispatch);
    let Some(endpoint) = root.endpoint.map(|index| &service.endpoints[index]) else {
        return form.only(&["work"], &designs().params(service), &service.params);
    };
    let (part, path) = (service.name.clone(), root.clone());
    let rename = page.dispatch.reform(move |event: Event| {
        edit_msg(&part, &path, ServiceEdit::RenameEndpoint(input_value(&event).trim().to_owned())).into()
    });
    let label = translate("build-endpoint-name", &[]);
    let name = text_field("endpoint-name", endpoint.name.clone(), rename)
        .attr("aria-label", &label)
        .on_focus(select_all_text());
    let design = page.editor.design();
    let feeds = |part: &&Part| {
        category_of(part) == Category::Users && leads_to(design, part.calls.as_ref(), &service.name)
    };
    let weight = match design.parts.iter().filter(feeds).collect::<Vec<_>>()[..] {
        [users] => weight_field(page, users, &endpoint.name, translate("build-weight", &[])),
        _ => None,
    };
    let remove = page.button("btn sm line", edit_msg(&service.name, root, ServiceEdit::RemoveEndpoint));
    fragment()
        .child(row(&label, el("span").class("build-input").child(name)))
        .child(el("p").class("hint under").child(raw_message("build-endpoint-name-hint")))
        .child(weight)
        .child(form.params(&designs().endpoint_params(service), &endpoint.params))
        .child(el("div").class("acts").child(remove.child(raw_message("build-endpoint-remove"))))
}
