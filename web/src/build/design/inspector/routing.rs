//! Where requests go: the users' mix of endpoints, and a global balancer's regions.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::design::Run;
use netsplit_lab::scenario::catalogue::ParamKind;
use netsplit_lab::scenario::design::{Category, Part, is_write_endpoint};
use serde_json::{Map, Value};

use super::zones::region_zones;
use super::{editable, icon_button, part_options, section};
use crate::build::design::edit::Edit;
use crate::build::design::fields::{Form, declare_number, row};
use crate::build::design::model::BuildMsg;
use crate::build::design::page::Page;
use crate::build::design::service_edit::leads_to;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The largest weight that a field accepts. It is enough for weights in requests per second.
const MAX_WEIGHT: f64 = 100_000.0;

/// Renders the weight of each endpoint that users can reach, if there are several.
pub(super) fn traffic_mix(page: &Page<'_>, users: &Part) -> Option<El> {
    let names = page.editor.design().endpoints_behind(users.calls.as_ref()?);
    let fields = names.iter().filter_map(|&name| weight_field(page, users, name, name.to_owned()));
    (names.len() > 1).then(|| {
        section(Some(translate("build-mix", &[])))
            .child(editable(page, fragment().children(fields)))
            .child(el("p").class("hint").child(raw_message("build-mix-hint")))
    })
}

/// Returns whether all of the users' requests go to endpoints with an HTTP method.
pub(super) fn methods_decide_writes(page: &Page<'_>, users: &Part) -> bool {
    let names = page.editor.design().endpoints_behind(users.calls.as_deref().unwrap_or_default());
    !names.is_empty() && names.iter().all(|name| is_write_endpoint(name).is_some())
}

/// Renders an endpoint's weight, with the share that results from it. An only endpoint has no weight.
pub(super) fn weight_field(page: &Page<'_>, users: &Part, endpoint: &str, label: String) -> Option<El> {
    let names = page.editor.design().endpoints_behind(users.calls.as_ref()?);
    let (weight, total) =
        (users.weight_of(endpoint), names.iter().map(|name| users.weight_of(name)).sum::<f64>());
    let mut decl =
        declare_number(&format!("mix.{endpoint}"), label, ParamKind::Real { min: 0.0, max: MAX_WEIGHT });
    decl.unit = format::percent(weight / total);
    let mix: Map<String, Value> =
        names.iter().map(|&name| (name.to_owned(), users.weight_of(name).into())).collect();
    let (form, endpoint) = (Form::of_part(users, page.dispatch), endpoint.to_owned());
    let set = form.setter("mix").reform(move |weight| {
        let mut mix = mix.clone();
        mix.insert(endpoint.clone(), weight);
        mix.into()
    });
    (names.len() > 1).then(|| row(&decl.label, form.number(&decl, &weight.into(), set)))
}

/// Renders the regions of the global balancer with this index, in order of preference.
pub(super) fn region_list(page: &Page<'_>, run: &Run<'_>, index: usize, balancer: &Part) -> El {
    let (design, regions) = (page.editor.design(), &balancer.regions);
    let item = |(position, name): (usize, &String)| {
        let label = design.part(name).map_or(name.as_str(), Part::label).to_owned();
        let button = |icon_id: &str, label_id: &str, new_position: Option<usize>| {
            let mut changed = regions.clone();
            let region = changed.remove(position);
            if let Some(position) = new_position {
                changed.insert(position.min(changed.len()), region);
            }
            let is_unchanged = changed == *regions;
            let edit = Edit::Set { key: format!("{}.regions", balancer.name), value: changed.into() };
            icon_button(page, BuildMsg::Edit(edit), icon_id, translate(label_id, &[("part", label.clone())]))
                .bool_attr("disabled", is_unchanged)
        };
        let buttons = el("span")
            .class("acts")
            .child(button("i-up", "build-region-up", Some(position.saturating_sub(1))))
            .child(button("i-down", "build-region-down", Some(position + 1)))
            .child(button("i-x", "build-region-remove", None).removes_entry());
        el("li")
            .child(el("span").class("flow-number").child((position + 1).to_string()))
            .child(&label)
            .child(
                run.is_region_unhealthy(index, position)
                    .then(|| el("span").class("c-bad").child(raw_message("build-region-failing"))),
            )
            .child(buttons)
    };
    let mut unused =
        part_options(page, balancer, &[Category::Balancer, Category::Cluster, Category::Service], false);
    unused.retain(|(name, _)| !regions.contains(name) && !leads_to(design, Some(&balancer.name), name));
    let add = |(to, label): (String, String)| {
        page.button("btn sm line", BuildMsg::Edit(Edit::Connect { from: balancer.name.clone(), to }))
            .attr("aria-label", translate("build-region-add", &[("part", label.clone())]))
            .child(icon("i-plus", "i14"))
            .child(label)
    };
    let fields = fragment()
        .child(el("ol").class("build-nodes").children(regions.iter().enumerate().map(item)))
        .child(el("div").class("acts").children(unused.into_iter().map(add)));
    section(Some(translate("build-region-list", &[])))
        .child(editable(page, fields))
        .child((regions.len() < 2).then(|| el("p").class("hint").child(raw_message("build-region-hint"))))
        .child((!regions.is_empty()).then(|| editable(page, region_zones(page, balancer))))
}
