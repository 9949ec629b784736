//! Infers a service's endpoints: their steps, within the limit of a design, and their own work.

use super::cache::{self, Lookups};
use super::samples::{Latency, distribution};
use super::slots::{Detail, merge_rare_statements};
use super::steps::{Builder, step_count};
use super::{Context, EndpointModel, PartModel, load};
use crate::Caveat;
use crate::join::graph::{Call, Node, NodeId, Request};
use crate::span::{Action, Micros, Name};
use netsplit_scenario::design::{Endpoint, Step, ranges};
use netsplit_scenario::{limits, to_value};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn infer(
    node: &mut Node,
    model: &mut PartModel,
    context: &Context,
    lookups: &mut BTreeMap<NodeId, Lookups>,
) {
    measure(&node.requests, model);
    node.requests.sort_by_key(|request| (request.endpoint, request.failed));
    let mut groups: Vec<&mut [Request]> =
        node.requests.chunk_by_mut(|a, b| a.endpoint == b.endpoint).collect();
    groups.sort_by_key(|requests| (Reverse(requests.len()), context.names.text(requests[0].endpoint)));
    let mut drafts = Vec::new();
    for requests in groups {
        let (name, latency) = (requests[0].endpoint, latency(requests));
        model.endpoints.push(EndpointModel {
            name: (name != Name::NONE).then(|| context.names.text(name).to_owned()),
            latency,
            user_requests: requests
                .iter()
                .filter(|request| request.is_from_users)
                .map(|request| 1 + request.skipped_requests)
                .sum(),
        });
        // A request that failed may have skipped steps, so the failed ones, which sort last, are used only if all failed.
        let used = if requests[0].failed { latency.count } else { latency.count - latency.errors };
        let (requests, failed) = requests.split_at_mut(used);
        if !callees(failed).is_subset(&callees(requests)) {
            model.caveats.insert(Caveat::CallsInFailedRequests);
        }
        merge_rare_statements(requests);
        let is_look_aside = cache::nest_fetches(requests, lookups);
        if !is_look_aside {
            model.caveats.insert(Caveat::NoLookAside);
        }
        drafts.push(Draft::new(requests, context));
    }
    fit_step_limit(&mut drafts, model);

    let (mut visits, mut excess) = (Vec::new(), Vec::new());
    for (draft, measured) in drafts.into_iter().zip(&model.endpoints) {
        let times: Vec<Micros> =
            draft.requests.iter().map(|request| own_time(request, context.round_trip)).collect();
        let mean = times.iter().map(|time| *time as f64).sum::<f64>() / times.len() as f64;
        visits.extend(draft.requests.iter().map(visit));
        excess.extend(times.iter().map(|time| *time as f64 - mean));
        model.caveats.extend(draft.builder.caveats);
        let part = &mut model.part;
        part.endpoints.extend(measured.name.as_ref().map(Endpoint::new));
        let (params, steps) = match part.endpoints.last_mut() {
            Some(endpoint) => (&mut endpoint.params, &mut endpoint.steps),
            None => (&mut part.params, &mut part.steps),
        };
        params.insert("work".to_owned(), to_value(&distribution(times)));
        steps.extend(draft.steps);
    }
    if load::is_queueing(&visits, &excess) {
        model.caveats.insert(Caveat::UnderLoad);
    }
}

/// Simplifies endpoints until the service is within a design's limit on steps. Long and rare ones go first.
fn fit_step_limit(drafts: &mut [Draft<'_>], model: &mut PartModel) {
    let total = |drafts: &[Draft<'_>]| drafts.iter().map(|draft| step_count(&draft.steps)).sum::<usize>();
    let cost = |draft: &Draft<'_>| step_count(&draft.steps) as f64 / (draft.requests.len() as f64).sqrt();
    while model.part.steps.len() + total(drafts) > limits::SERVICE_STEPS {
        let costliest = drafts.iter_mut().max_by(|a, b| cost(a).total_cmp(&cost(b)));
        model.caveats.extend(costliest.map(Draft::simplify));
    }
}

fn callees(requests: &[Request]) -> BTreeSet<NodeId> {
    requests.iter().flat_map(|request| &request.calls).map(|call| call.target.node).collect()
}

fn visit(request: &Request) -> load::Visit {
    load::Visit { instance: request.instance, start: request.start, end: request.end }
}

fn latency(requests: &[Request]) -> Latency {
    Latency::of(requests.iter().map(|request| (request.end - request.start, request.failed)))
}

fn measure(requests: &[Request], PartModel { usage, caveats, .. }: &mut PartModel) {
    usage.handled = latency(requests);
    usage.peak = load::peak(requests.iter().map(visit));
    usage.instances =
        requests.iter().map(|request| request.instance).filter(|id| *id != 0).collect::<BTreeSet<_>>().len();
    if requests.len() < 100 {
        caveats.insert(Caveat::FewSamples);
    }
    if usage.handled.errors * 100 > requests.len() {
        caveats.insert(Caveat::Errors);
    }
}

/// Returns the part of a request's duration that its steps do not account for.
fn own_time(request: &Request, round_trip: Micros) -> Micros {
    let (mut waits, mut pending) = (Vec::new(), Vec::from_iter(&request.calls));
    while let Some(call) = pending.pop() {
        if !call.target.is_background {
            // A publish step has no time of its own, and takes about one more round trip to replicate.
            let served = if call.target.action == Action::Publish { Some(round_trip) } else { call.served };
            let end = served.map_or(call.end, |served| call.end.min(call.start + served + round_trip));
            waits.push((call.start, end.min(request.end)));
            pending.extend(&call.fetch);
        }
    }
    waits.sort_unstable();
    let (mut own, mut now) = (0, request.start);
    for (start, end) in waits {
        own += (start.min(end) - now).max(0);
        now = now.max(end);
    }
    own + request.end - now
}

/// An endpoint whose steps may still have to shrink.
struct Draft<'a> {
    requests: &'a mut [Request],
    builder: Builder<'a>,
    steps: Vec<Step>,
}

impl<'a> Draft<'a> {
    fn new(requests: &'a mut [Request], context: &'a Context) -> Self {
        let builder = Builder {
            context,
            detail: Detail::Statements,
            has_succeeded: !requests[0].failed,
            caveats: BTreeSet::new(),
        };
        let mut draft = Self { requests, builder, steps: Vec::new() };
        draft.build();
        draft
    }

    fn build(&mut self) {
        let calls: Vec<&[Call]> = self.requests.iter().map(|request| &request.calls[..]).collect();
        self.builder.caveats.clear();
        self.steps = self.builder.steps(&calls, ranges::MAX_REPEATS as usize);
    }

    fn simplify(&mut self) -> Caveat {
        let coarser = self.builder.detail.coarser();
        match coarser {
            Some(detail) => self.builder.detail = detail,
            None => self.omit_briefest_targets(),
        }
        self.build();
        if coarser.is_some() { Caveat::MergedSteps } else { Caveat::OmittedCalls }
    }

    /// Removes the calls to the tenth of the targets that took the least time.
    fn omit_briefest_targets(&mut self) {
        let key = |call: &Call| Detail::Targets.key(call.target);
        let mut times = BTreeMap::<_, Micros>::new();
        for call in self.requests.iter().flat_map(|request| &request.calls) {
            *times.entry(key(call)).or_default() +=
                call.duration() + call.fetch.iter().map(Call::duration).sum::<Micros>();
        }
        let mut omitted: Vec<_> = times.keys().copied().collect();
        omitted.sort_by_key(|target| times[target]);
        omitted.truncate(times.len().div_ceil(10));
        self.requests
            .iter_mut()
            .for_each(|request| request.calls.retain(|call| !omitted.contains(&key(call))));
    }
}
