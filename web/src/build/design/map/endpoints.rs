//! The list of endpoints on a service's card, and the path of the selected one.

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};

use super::routes::Routes;
use crate::build::design::layout::MANY_PARTS;
use crate::build::design::model::BuildMsg;
use crate::build::design::page::Page;
use crate::build::design::status::Status;
use crate::ui::util::format;
use crate::ui::widgets::controls::{input_value, option};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// The selected endpoint.
pub struct Focus {
    pub service: usize,
    pub endpoint: usize,
    /// The indices of the edges on its path.
    pub edges: Vec<usize>,
}

impl Focus {
    pub fn new(status: &Status, (name, endpoint): (&str, usize)) -> Option<Self> {
        let service = status.design.parts.iter().position(|part| part.name == name)?;
        let routes = status.routes.get_or_init(|| Routes::new(&status.design, &status.edges));
        let edges = routes.path(service, &status.design.parts[service].endpoints.get(endpoint)?.name);
        Some(Self { service, endpoint, edges })
    }

    pub fn includes(&self, status: &Status, part: usize) -> bool {
        let touches = |edge: &usize| status.edges[*edge].from == part || status.edges[*edge].to == part;
        part == self.service || self.edges.iter().any(touches)
    }

    pub fn legend(&self, status: &Status) -> El {
        let name = status.design.parts[self.service].endpoints[self.endpoint].name.clone();
        let item = |class: &'static str, text: String| {
            el("li").child(el("i").class(class)).child(el("span").child(text))
        };
        let has_others = (0..status.edges.len()).any(|edge| !self.edges.contains(&edge));
        el("ul")
            .class("build-path-legend")
            .attr("aria-label", raw_message("label-legend"))
            .child(item("path", translate("build-legend-path", &[("endpoint", name)])))
            .child(has_others.then(|| item("", translate("build-legend-others", &[]))))
            .child(super::wires::optional_key(status))
            .child(el("li").class("note").child(raw_message("build-legend-load")))
    }
}

/// Returns the number of rows in a card's list.
pub fn row_count(status: &Status, part: usize) -> usize {
    let parts = &status.design.parts;
    parts[part].endpoints.len().min(if parts.len() < MANY_PARTS { 5 } else { 3 })
}

/// Returns the endpoints that have a row: the first ones and the selected one. If some have none, the last row offers them.
pub fn listed_endpoints(status: &Status, part: usize, selected: Option<usize>) -> Vec<usize> {
    let rows = row_count(status, part);
    let count = if rows < status.design.parts[part].endpoints.len() { rows - 1 } else { rows };
    // The selected endpoint takes the last place if it would not be listed otherwise.
    (0..count).map(|row| if row + 1 == count { row.max(selected.unwrap_or(0)) } else { row }).collect()
}

/// Formats the share of a service's calls that go to some of its endpoints.
pub fn share_of_calls(status: &Status, part: usize, endpoints: &[usize]) -> String {
    let rates = &status.endpoint_rates[part];
    let (rate, total) =
        (endpoints.iter().map(|endpoint| rates[*endpoint]).sum::<f64>(), rates.iter().sum::<f64>());
    if total > 0.0 { format::percent(rate / total) } else { "–".to_owned() }
}

pub(super) fn endpoint_list(page: &Page<'_>, status: &Status, index: usize, focus: Option<&Focus>) -> El {
    let (part, rates) = (&status.design.parts[index], &status.endpoint_rates[index]);
    let selected = focus.filter(|focus| focus.service == index).map(|focus| focus.endpoint);
    let share = |endpoints: &[usize]| share_of_calls(status, index, endpoints);
    let is_aiming = page.editor.wire_start.is_some() || page.stage.partition.is_some();
    let row = |&endpoint: &usize| {
        let (name, is_selected) = (&part.endpoints[endpoint].name, selected == Some(endpoint));
        let is_method =
            |word: &str| word.len() <= "OPTIONS".len() && word.bytes().all(|it| it.is_ascii_uppercase());
        let (method, path) = name.split_once(' ').filter(|(word, _)| is_method(word)).unwrap_or(("", name));
        let msg = match is_aiming {
            true => BuildMsg::ClickPart(part.name.clone()),
            false => BuildMsg::SelectEndpoint(part.name.clone(), (!is_selected).then_some(endpoint)),
        };
        page.button("", msg)
            .attr("aria-pressed", is_selected)
            .attr("title", name)
            .child((!method.is_empty()).then(|| el("small").child(method.to_owned())))
            .child(el("b").child(el("bdi").child(path.to_owned())))
            .child(el("span").child(share(&[endpoint])))
    };
    let listed = listed_endpoints(status, index, selected);
    let others: Vec<usize> = (0..rates.len()).filter(|endpoint| !listed.contains(endpoint)).collect();
    let more = (!others.is_empty()).then(|| {
        let (label, service) =
            (translate_count("build-more-endpoints", others.len() as u64), part.name.clone());
        let choice = |endpoint: usize| {
            let text = format!("{} ({})", part.endpoints[endpoint].name, share(&[endpoint]));
            option(endpoint.to_string(), text, selected == Some(endpoint))
        };
        let select = el("select")
            .attr("aria-label", &label)
            .child(option(String::new(), translate("build-none", &[]), selected.is_none()))
            .children((0..rates.len()).map(choice))
            .on_change(page.dispatch.reform(move |event| {
                BuildMsg::SelectEndpoint(service.clone(), input_value(&event).parse().ok()).into()
            }));
        el("div")
            .child(el("small").child(label))
            .child(icon("i-down", "i14"))
            .child(el("span").child(share(&others)))
            .child(select)
    });
    el("div")
        .class("build-card-endpoints")
        .attr("role", "group")
        .attr("aria-label", translate("build-endpoint-shares", &[("part", part.label().to_owned())]))
        .children(listed.iter().map(row))
        .child(more)
}
