//! [`Model`]: everything that the traces reveal, without the traces.

mod cache;
mod endpoints;
mod load;
mod order;
mod parts;
mod public_names;
mod repeats;
mod retries;
mod route_words;
mod samples;
mod service;
mod slots;
mod steps;
mod traffic;

pub(crate) use parts::unique_name;
pub(crate) use samples::{Latency, rounded};

use crate::join::graph::{Call, Graph, NodeId};
use crate::span::{Micros, Names, Role};
use crate::{Caveat, Summary};
use netsplit_scenario::design::Part;
use netsplit_scenario::{Duration, to_value};
use std::collections::{BTreeMap, BTreeSet};

/// The most of a call without a server span that is attributed to the network.
const DATA_CENTER_ROUND_TRIP: Micros = 1000;
/// The round trip if the traces show none, in which case the measured work includes it.
const MIN_ROUND_TRIP: Micros = 20;

/// The structure and the timing of a traced system. [`Model::import`] turns it into a scenario.
#[derive(Clone, Debug)]
pub struct Model {
    summary: Summary,
    pub(crate) parts: Vec<PartModel>,
    pub(crate) network_latency: Duration,
    /// The seconds of traffic that the traces cover, or `None` if they are too few to tell.
    pub(crate) period: Option<f64>,
    /// The users' requests, without those in skipped traces.
    pub(crate) user_latency: Latency,
}

#[derive(Clone, Debug)]
pub(crate) struct PartModel {
    /// The part with its steps and work, but without any setting that is asked for.
    pub part: Part,
    pub role: Role,
    pub endpoints: Vec<EndpointModel>,
    pub caveats: BTreeSet<Caveat>,
    pub usage: Usage,
}

impl PartModel {
    pub(crate) fn user_requests(&self) -> usize {
        self.endpoints.iter().map(|endpoint| endpoint.user_requests).sum()
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Usage {
    /// The calls to the part, as their callers timed them.
    pub incoming: Latency,
    /// The requests that it handled.
    pub handled: Latency,
    /// The number of instances that identified themselves.
    pub instances: usize,
    /// The most requests that one instance had at a time.
    pub peak: usize,
    /// The most retries of a call to it.
    pub retries: u32,
    pub lookups: cache::Lookups,
}

#[derive(Clone, Debug)]
pub(crate) struct EndpointModel {
    pub name: Option<String>,
    pub latency: Latency,
    pub user_requests: usize,
}

/// The facts about the whole design that the inference of one service needs.
struct Context {
    names: Names,
    part_names: BTreeMap<NodeId, String>,
    round_trip: Micros,
}

impl Model {
    pub fn summary(&self) -> &Summary {
        &self.summary
    }

    pub(crate) fn measured_latency(&self) -> Option<Duration> {
        Some(self.network_latency)
            .filter(|latency| *latency > Duration::from_micros(MIN_ROUND_TRIP as u64 / 2))
    }

    pub(crate) fn infer(mut graph: Graph, mut names: Names, mut summary: Summary) -> Self {
        let selected = parts::select(&mut graph, &mut summary);
        endpoints::merge_rare(&mut graph, &mut names);
        let mut parts = parts::declare(&graph, &selected, &names);
        let round_trip = measure_calls(&graph, &mut parts);
        let part_names = parts.iter().map(|(id, model)| (*id, model.part.name.clone())).collect();
        let context = Context { names, part_names, round_trip };
        for request in graph.nodes.iter_mut().flat_map(|node| &mut node.requests) {
            retries::merge(&mut request.calls, &mut summary);
        }
        for call in graph.calls() {
            parts
                .entry(call.target.node)
                .and_modify(|model| model.usage.retries = model.usage.retries.max(call.retries));
        }
        let mut lookups = BTreeMap::new();
        for (id, model) in parts.iter_mut().filter(|(_, model)| model.role == Role::Service) {
            service::infer(&mut graph.nodes[*id], model, &context, &mut lookups);
        }
        for (id, lookups) in lookups {
            parts.entry(id).and_modify(|model| model.usage.lookups = lookups);
        }
        let from_users = graph.nodes.iter().flat_map(|node| &node.requests).filter(|it| it.is_from_users);
        Self {
            summary,
            user_latency: Latency::of(from_users.map(|it| (it.end - it.start, it.failed))),
            parts: parts::in_use(parts.into_values().collect()),
            network_latency: Duration::from_micros(round_trip as u64 / 2),
            period: traffic::period(&graph.arrivals),
        }
    }
}

/// Records the calls that each part received, and returns the network's round trip.
///
/// All links get the round trip of the fastest one. Whatever another call takes beyond that counts as work.
fn measure_calls(graph: &Graph, parts: &mut BTreeMap<NodeId, PartModel>) -> Micros {
    let mut incoming: BTreeMap<NodeId, Vec<&Call>> = BTreeMap::new();
    graph.calls().for_each(|call| incoming.entry(call.target.node).or_default().push(call));
    let round_trips = incoming.iter().filter_map(|(id, calls)| {
        let overheads = calls.iter().filter(|call| !call.failed).filter_map(|call| match parts[id].role {
            Role::Service => Some(call.duration() - call.served?),
            Role::Queue => None,
            _ => Some((call.duration() / 2).min(DATA_CENTER_ROUND_TRIP)),
        });
        samples::median(overheads.collect())
    });
    let round_trip = round_trips.min().unwrap_or(0).max(MIN_ROUND_TRIP);
    for (id, model) in parts {
        let Some(calls) = incoming.get(id) else { continue };
        model.usage.incoming = Latency::of(calls.iter().map(|call| (call.duration(), call.failed)));
        model.usage.handled = model.usage.incoming;
        let visits = calls.iter().map(|call| load::Visit { instance: 0, start: call.start, end: call.end });
        model.usage.peak = load::peak(visits);
        if matches!(model.role, Role::Api | Role::Cache) {
            let work = samples::distribution(calls.iter().map(|call| call.duration() - round_trip).collect());
            model.part.params.insert("work".to_owned(), to_value(&work));
        }
    }
    round_trip
}
