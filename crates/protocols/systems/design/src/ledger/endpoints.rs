//! Counts the calls to each endpoint of each part. The users' requests that name no endpoint have the id 0.

use netsplit_sim::chunked::Chunked;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::Meter;
use super::span::{Span, SpanKind};
use crate::endpoint::EndpointId;

#[derive(Clone, Debug, Default)]
pub(crate) struct EndpointMeter {
    pub meter: Meter,
    /// The latency of each successful call after the warm-up.
    pub latencies: Chunked<Nanos>,
    /// The same for the calls that failed or timed out.
    pub failure_latencies: Chunked<Nanos>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct EndpointMeters(Map<(u8, EndpointId), EndpointMeter>);

impl EndpointMeters {
    pub(crate) fn get(&self, part: usize, endpoint: EndpointId) -> Option<&EndpointMeter> {
        self.0.get(&(part as u8, endpoint))
    }

    pub(crate) fn of_part(&self, part: usize) -> impl Iterator<Item = &EndpointMeter> {
        self.0.iter().filter(move |((target, _), _)| usize::from(*target) == part).map(|(_, meter)| meter)
    }

    fn meter_for(&mut self, span: &Span) -> Option<&mut EndpointMeter> {
        (span.endpoint > 0 || span.kind == SpanKind::Request)
            .then(|| self.0.get_or_insert_with((span.target, span.endpoint), EndpointMeter::default))
    }

    pub(super) fn begin(&mut self, span: &Span, is_measured: bool) {
        if let Some(endpoint) = self.meter_for(span) {
            endpoint.meter.begin(span, is_measured);
        }
    }

    pub(super) fn end(&mut self, span: &Span, is_measured: bool) {
        let Some(endpoint) = self.meter_for(span) else { return };
        endpoint.meter.end(span, is_measured);
        if is_measured {
            let EndpointMeter { latencies, failure_latencies, .. } = endpoint;
            let list = if span.ending.is_failure() { failure_latencies } else { latencies };
            list.push(span.end - span.start);
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.0
            .values()
            .map(|it| it.meter.heap_bytes() + it.latencies.heap_bytes() + it.failure_latencies.heap_bytes())
            .sum()
    }
}
