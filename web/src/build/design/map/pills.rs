//! The *pills* on wires, which describe a step of an endpoint, a group of steps or a region.

use netsplit_lab::i18n::text::{translate, translate_count};
use netsplit_lab::scenario::design::{Step, StepKind, StepPath};
use netsplit_lab::stage::Point;

use super::endpoints::{Focus, listed_endpoints, row_count};
use super::wires::{LABEL_OFFSET, step_numbers};
use crate::build::design::layout::{ENDPOINT_ROW, Layout, PILL_ROOM};
use crate::build::design::status::Status;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::svg::px;

/// The least vertical distance between two pills.
const MIN_SPACING: f64 = 18.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pill {
    /// The step numbers. Without any, the text names the endpoints that use the wire.
    pub number: String,
    pub text: String,
    /// The repetitions and the probability, such as `×4`.
    pub frequency: String,
    /// The CSS class of its color.
    pub tone: &'static str,
    is_parallel: bool,
}

impl Pill {
    fn of_edge(status: &Status, index: usize, focus: Option<&Focus>) -> Option<Self> {
        let edge = Some(&status.edges[index]).filter(|edge| edge.has_pill)?;
        if let Some(region) = edge.region {
            let (number, id, tone) = match status.unhealthy_regions.contains(&index) {
                true => ("!".to_owned(), "build-pill-unhealthy", "unhealthy"),
                false => ((region + 1).to_string(), "build-pill-healthy", ""),
            };
            return Some(Self { number, text: translate(id, &[]), tone, ..Self::default() });
        }
        if focus.is_some_and(|focus| focus.service != edge.from) {
            return None;
        }
        let part = &status.design.parts[edge.from];
        let endpoint = focus.map(|focus| focus.endpoint).or((part.endpoints.len() == 1).then_some(0));
        let paths: Vec<&StepPath> =
            edge.steps.iter().map(|(_, path)| path).filter(|path| path.endpoint == endpoint).collect();
        let pill = match paths[..] {
            [] => {
                let mut users: Vec<usize> = edge.steps.iter().filter_map(|(_, path)| path.endpoint).collect();
                users.dedup();
                let text = match users[..] {
                    [only] => part.endpoints[only].name.clone(),
                    _ => translate_count("build-pill-endpoints", users.len() as u64),
                };
                return Some(Self { text, tone: "plain", ..Self::default() });
            }
            [path] => Self::of_step(&part.step_and_groups(path)),
            _ => Self { text: translate_count("build-pill-steps", paths.len() as u64), ..Self::default() },
        };
        Some(Self { number: step_numbers(&paths), tone: if focus.is_some() { "path" } else { "" }, ..pill })
    }

    /// Describes a step, which is followed by the groups that contain it.
    fn of_step(chain: &[&Step]) -> Self {
        let values = |id: &'static str| chain.iter().filter_map(move |step| step.params.get(id));
        let is_parallel = chain.iter().any(|step| step.kind == StepKind::Parallel);
        let text = match values("when").filter_map(|when| when.as_str()).find(|when| *when != "always") {
            _ if values("background").any(|value| *value == true) => translate("build-pill-background", &[]),
            _ if is_parallel => translate("build-pill-parallel", &[]),
            Some(when) => translate("build-pill-when", &[("when", when.to_owned())]),
            None => translate(&format!("build-do-{}.name", chain[0].kind.id().replace('_', "-")), &[]),
        };
        let multiply = |a: (u64, u64), b: (u64, u64)| (a.0.saturating_mul(b.0), a.1.saturating_mul(b.1));
        let repeats = match chain.iter().map(|step| step.repeats()).fold((1, 1), multiply) {
            (_, 1) => String::new(),
            (fewest, most) if fewest == most => format!("×{most}"),
            (fewest, most) => format!("×{fewest}–{most}"),
        };
        let probability: f64 = values("probability").filter_map(serde_json::Value::as_f64).product();
        let frequency =
            if probability < 1.0 { format!("{} {repeats}", format::percent(probability)) } else { repeats };
        Self { text, frequency, is_parallel, ..Self::default() }
    }

    pub fn view((pill, at): (Self, Point)) -> El {
        el("span")
            .class(format!("build-pill {}", pill.tone))
            .attr("data-css", format!("left:{}px;top:{}px", px(at.x), px(at.y)))
            .child((!pill.number.is_empty()).then(|| el("i").child(pill.number)))
            .child(el("span").child(el("bdi").child(pill.text)))
            .child((!pill.frequency.is_empty()).then(|| el("b").child(pill.frequency)))
    }
}

/// Lets the wires of the selected endpoint start at its row, and moves the service's other wires out of their way.
pub fn attach_wires(status: &Status, focus: &Focus, layout: &mut Layout) {
    let listed = listed_endpoints(status, focus.service, Some(focus.endpoint));
    let rows_below = row_count(status, focus.service) - focus.endpoint.min(listed.len() - 1);
    let y = layout.cards[focus.service].bottom() - (rows_below as f64 - 0.5) * ENDPOINT_ROW - 1.0;
    for wire in (0..status.edges.len()).filter(|wire| status.edges[*wire].from == focus.service) {
        if focus.edges.contains(&wire) {
            layout.start_wire_at(wire, y);
        } else if !layout.style.is_narrow() {
            layout.start_wire_aside(wire);
        }
    }
}

/// Returns the pills that have room, with their positions. The wires of a parallel group are joined under one pill.
pub fn place_pills(status: &Status, focus: Option<&Focus>, layout: &mut Layout) -> Vec<(Pill, Point)> {
    let (edges, is_narrow) = (&status.edges, layout.style.is_narrow());
    let mut pills: Vec<_> = (0..edges.len()).map(|edge| Pill::of_edge(status, edge, focus)).collect();
    let mut placed: Vec<(Pill, Point)> = Vec::new();
    for wire in 0..edges.len() {
        let Some(pill) = pills[wire].clone().filter(|pill| !(is_narrow && pill.number.is_empty())) else {
            continue;
        };
        let mut at = layout.wires[wire].end();
        at.x -= if is_narrow { LABEL_OFFSET } else { PILL_ROOM };
        let is_alike = |other: &usize| edges[*other].from == edges[wire].from && pills[*other] == pills[wire];
        let group: Vec<usize> = (wire..edges.len()).filter(is_alike).collect();
        if pill.is_parallel
            && !is_narrow
            && group.len() > 1
            && let Some(y) = layout.join_wires(&group)
        {
            at.y = y;
            group.into_iter().for_each(|member| pills[member] = None);
        }
        if placed.iter().all(|(_, other)| other.distance(at) >= MIN_SPACING) {
            placed.push((pill, at));
        }
    }
    placed
}
