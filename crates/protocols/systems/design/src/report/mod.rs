//! [`Run`]: the results of a design at one instant.
//!
//! Parts are identified by their index in the design, and requests by their *number*, which counts them from 1 in
//! the order in which they started.

mod cascade;
mod consumers;
mod diagnosis;
mod endpoints;
mod holdings;
mod lag;
mod load;
mod node_cpu;
mod resources;
mod stats;
mod streams;
mod tokens;
mod trace;

use std::ops::Range;

use netsplit_sim::Simulation;
use netsplit_sim::composite::{Composite, Member};
use netsplit_sim::time::Nanos;

use crate::ledger::span::{Span, SpanKind};
use crate::ledger::{Delivery, Finding, Ledger};
use crate::message::Stored;
pub use crate::node::slots::Occupancy;
use crate::node::{Process, Role};
use crate::spec::Design;
pub use cascade::RequestOutcomes;
pub(crate) use consumers::Lag;
pub use diagnosis::Incident;
pub(crate) use diagnosis::{Assessment, Observer, observe};
pub(crate) use lag::LagSample;
pub use load::Resource;
pub(crate) use node_cpu::NodeCpu;
pub use stats::{PartStats, Workers};
pub use trace::{Segment, SegmentKind, Trace};

/// A view of a design's simulation at its current time.
#[derive(Clone, Copy)]
pub struct Run<'a> {
    composite: &'a Composite<Process>,
}

impl<'a> Run<'a> {
    pub(crate) fn new(composite: &'a Composite<Process>) -> Self {
        Self { composite }
    }

    /// Returns the view of a simulation, or `None` if it is not a design.
    pub fn of(simulation: &'a dyn Simulation) -> Option<Self> {
        simulation.as_composite()?.downcast_ref().map(Self::new)
    }

    pub(crate) fn ledger(&self) -> &'a Ledger {
        self.composite.journal()
    }

    /// Returns the current time.
    pub fn now(&self) -> Nanos {
        self.composite.now()
    }

    pub fn design(&self) -> &'a Design {
        &self.ledger().layout.design
    }

    /// Returns a part's nodes in the simulation. For an existing system, they are the stand-ins of its servers.
    pub fn nodes(&self, part: usize) -> Range<u32> {
        self.ledger().layout.nodes[part].clone()
    }

    /// Iterates over a part's nodes that have joined it, and says for each whether it is neither down nor paused.
    pub fn present_nodes(&self, part: usize) -> impl Iterator<Item = (u32, bool)> + use<'a> {
        let (states, member) = (&self.composite.core().nodes, self.member(part));
        // A server can exit on its own, which its stand-in does not.
        let has_exited = move |node: u32| {
            let server =
                member.and_then(|member| Some((member.simulation().core(), load::server_of(member, node)?)));
            server.is_some_and(|(core, server)| {
                core.nodes[server.index()].incarnation > 0 && !core.nodes[server.index()].up
            })
        };
        let nodes = self.nodes_in_service(part).map(|node| (node, &states[node as usize]));
        nodes
            .filter(|(_, state)| !state.absent)
            .map(move |(node, state)| (node, state.up && !state.paused() && !has_exited(node)))
    }

    /// Iterates over a part's nodes that have joined it, and are neither down nor paused.
    pub(crate) fn running_nodes(&self, part: usize) -> impl Iterator<Item = u32> + use<'a> {
        self.present_nodes(part).filter_map(|(node, is_running)| is_running.then_some(node))
    }

    /// Returns the state of a node of the front.
    fn role(&self, node: u32) -> &'a Role {
        &self.composite.nodes()[node as usize].role
    }

    /// Returns the member that runs a part, if the part is an existing system.
    pub fn member(&self, part: usize) -> Option<&'a Member> {
        self.composite.members().get(self.ledger().layout.members[part]? as usize)
    }

    /// Returns the number of requests that have started.
    pub fn request_count(&self) -> u32 {
        self.ledger().ids.len() as u32
    }

    /// Returns the number of the slowest request that has ended.
    pub fn slowest_request(&self) -> Option<u32> {
        self.ledger().slowest_request.map(|(request, _)| request)
    }

    /// Returns the number of the latest request to fail.
    pub fn last_failed_request(&self) -> Option<u32> {
        self.ledger().last_failed_request
    }

    /// Returns the number of the request that a span belongs to, or `None` for background work.
    pub fn request_number(&self, span: &Span) -> Option<u32> {
        Some(self.ledger().requests.get(span.order).number).filter(|number| *number > 0)
    }

    /// Returns the number of the request that wrote or published `value` in an existing system. Cached copies
    /// and deletions belong to no request.
    pub fn request_of(&self, part: usize, value: u64) -> Option<u32> {
        let Stored::Order(order) = self.member(part)?.body(value)?.into() else { return None };
        Some(self.ledger().requests.get(order.id).number).filter(|number| *number > 0)
    }

    /// Returns true if the user has been told that the request succeeded.
    pub fn has_succeeded(&self, request: u32) -> bool {
        self.id_of(request).is_some_and(|id| self.ledger().requests.get(id).succeeded)
    }

    fn id_of(&self, request: u32) -> Option<u64> {
        self.ledger().ids.get(request.checked_sub(1)? as usize).copied()
    }

    /// Iterates over the requests with a finding, oldest first, as `(number, time of the finding)`. For a missing
    /// record, it is the time of the acknowledgment.
    pub fn findings(&self, finding: Finding) -> impl Iterator<Item = (u32, Nanos)> + use<'a> {
        let ledger = self.ledger();
        // The findings have only the first missing record, because the others can still turn up.
        let cases =
            (finding != Finding::Missing).then(|| ledger.findings.cases(finding)).into_iter().flatten();
        let deliveries = ledger.streams.deliveries.iter().filter(|_| finding == Finding::Missing);
        let mut missing: Vec<_> =
            deliveries.flat_map(Delivery::missing).map(|(order, at, _)| (order, at)).collect();
        netsplit_sim::small::sort_by_key(&mut missing, |(_, at)| *at);
        let all = cases.map(|case| (case.order, case.at)).chain(missing);
        all.map(|(order, at)| (ledger.requests.get(order).number, at))
    }

    /// Returns the number of charges for orders that were already paid. An order that is charged three times adds two.
    pub fn duplicate_charges(&self) -> u64 {
        self.ledger().findings.duplicate_charges.iter().map(|(_, count)| count).sum()
    }

    /// Returns how many of the [duplicate charges](Self::duplicate_charges) one payment provider made.
    pub fn duplicate_charges_at(&self, part: usize) -> u64 {
        self.ledger().findings.duplicate_charges.get(&part).copied().unwrap_or(0)
    }

    /// Returns how many cases of a finding have come to light at one part, such as one of a job's consumers.
    pub fn findings_at(&self, finding: Finding, part: usize) -> usize {
        if finding == Finding::Missing {
            let deliveries =
                self.ledger().streams.deliveries.iter().filter(|it| it.pipeline.consumer == part);
            return deliveries.flat_map(Delivery::missing).count();
        }
        self.ledger().findings.cases(finding).filter(|case| self.nodes(part).contains(&case.node)).count()
    }

    /// Iterates over the spans that have not ended, such as the calls in flight.
    pub fn open_spans(&self) -> impl Iterator<Item = Span> + use<'a> {
        let now = self.now();
        self.ledger().open_spans().map(move |span| span.until(now))
    }

    /// Iterates over the spans that have ended, latest first. Use `take_while` to look at a recent period. If tracing
    /// is [disabled](Simulation::disable_tracing), only the last second is certain to be complete.
    pub fn ended_spans(&self) -> impl Iterator<Item = &'a Span> + use<'a> {
        self.ledger().closed.iter().rev()
    }

    /// Iterates over the requests that have ended, latest first, as `(number, the request's span)`.
    pub fn ended_requests(&self) -> impl Iterator<Item = (u32, &'a Span)> + use<'a> {
        let run = *self;
        let requests = self.ended_spans().filter(|span| span.kind == SpanKind::Request);
        requests.filter_map(move |span| Some((run.request_number(span)?, span)))
    }
}
