//! Converts a part of a document to the simulator's form, in which parts refer to each other by index.

use netsplit_protocols::systems::design::params::{EndpointConfig, StepConfig};
use netsplit_protocols::systems::design::spec::{self, Flow};
use netsplit_protocols::systems::design::{Category, PART_KINDS};
use netsplit_scenario::Params;
use netsplit_scenario::design::{Design, Part, StepKind, StepPath};

use crate::catalog::design::designs;
use crate::catalog::params::resolve_settings;

fn index_of(design: &Design, name: Option<&String>) -> Option<usize> {
    design.parts.iter().position(|other| Some(&other.name) == name)
}

/// `member_category` is `Some` for a member. Any other part gets its category from `PART_KINDS`.
pub(super) fn to_part(design: &Design, part: &Part, member_category: Option<Category>) -> spec::Part {
    let kind = PART_KINDS.iter().find(|kind| kind.category.id() == part.system);
    let category = member_category.or(kind.map(|kind| kind.category)).expect("the part's system is valid");
    let mut converted = spec::Part::new(&part.name, category);
    part.label().clone_into(&mut converted.title);
    converted.nodes = part.nodes.unwrap_or(converted.nodes);
    converted.settings = resolve_settings(kind.map_or(&[], |kind| kind.params), &[&part.params]);
    converted.calls = index_of(design, part.calls.as_ref());
    converted.reads_from = index_of(design, part.reads_from.as_ref());
    converted.writes_to = index_of(design, part.writes_to.as_ref());
    converted.restart_time = part.restart_time.0;
    for region in part.regions.iter().filter_map(|name| index_of(design, Some(name))) {
        converted.add_region(region);
    }
    match category {
        Category::Service => add_endpoints(design, part, &mut converted),
        Category::Users => {
            let endpoints = design.endpoints_behind(&part.name).into_iter();
            converted.mix = endpoints.map(|name| (name.to_owned(), part.weight_of(name))).collect();
        }
        _ => {}
    }
    converted
}

fn add_endpoints(design: &Design, part: &Part, converted: &mut spec::Part) {
    let mut inherited = Params::new();
    inherited.extend(designs().endpoint_params(part).into_iter().map(|param| (param.id, param.default)));
    let mut add = |index: Option<usize>, name: &str, params: &Params| {
        let config = EndpointConfig::of(&resolve_settings(EndpointConfig::TABLE, &[&inherited, params]));
        let flow = to_flow(design, part, &StepPath::root(index), &mut converted.steps);
        converted.endpoints.push(spec::Endpoint::new(name, config, flow));
    };
    // A service that declares no endpoints has a single unnamed one.
    if part.endpoints.is_empty() {
        add(None, "", &Params::new());
    }
    for (index, endpoint) in part.endpoints.iter().enumerate() {
        add(Some(index), &endpoint.name, &endpoint.params);
    }
}

/// Converts the steps in an endpoint or a group, and adds those that use a part to `leaves`.
fn to_flow(design: &Design, part: &Part, list: &StepPath, leaves: &mut Vec<spec::Step>) -> Vec<Flow> {
    let mut flow = Vec::new();
    for (index, step) in part.steps_in(list).into_iter().flatten().enumerate() {
        let path = list.child(index);
        let config = StepConfig::of(&resolve_settings(StepConfig::TABLE, &[&step.params]));
        flow.push(match (step.kind, index_of(design, Some(&step.to))) {
            (StepKind::Parallel, _) => Flow::Parallel(config, to_flow(design, part, &path, leaves)),
            // A step that calls no part only groups other steps.
            (_, None) => Flow::Sequence(config, to_flow(design, part, &path, leaves)),
            (kind, Some(to)) => {
                let leaf = leaves.push_mut(spec::Step::new(kind, to));
                leaf.fallback = index_of(design, step.fallback.as_ref());
                leaf.queue = index_of(design, step.queue.as_ref());
                leaf.config = config;
                leaf.endpoint = step.endpoint.clone();
                leaf.label = Some(part.step_label(&path));
                Flow::Step(leaves.len() - 1)
            }
        });
    }
    flow
}
