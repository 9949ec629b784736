//! Sends a connector's requests to the partition leaders, and paces their retries.

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};

use crate::message::{Code, Kafka};
use crate::metadata_cache::MetadataCache;
use crate::producer::BACKOFF;
use crate::{Member, Plan, Timer, envelope};

/// The state of a request that is repeated until it gets a final answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Call {
    #[default]
    Ready,
    Sent {
        broker: u32,
        number: u64,
    },
    /// It waits for the retry backoff to end.
    Paused,
}

impl Call {
    /// Returns the broker and the request's number, if it is in flight.
    pub(super) fn in_flight(self) -> Option<(u32, u64)> {
        if let Self::Sent { broker, number } = self { Some((broker, number)) } else { None }
    }

    /// Returns true, and becomes ready again, if the response with this number answers it.
    pub(super) fn take_response(&mut self, number: u64) -> bool {
        let is_answered = self.in_flight().is_some_and(|(_, sent)| sent == number);
        if is_answered {
            *self = Self::Ready;
        }
        is_answered
    }
}

#[derive(Clone, Debug)]
pub(super) struct Network {
    pub plan: Arc<Plan>,
    pub metadata: MetadataCache,
    /// The number of the latest request.
    pub last_request_id: u64,
    /// Whether the timer that resumes paused calls is running.
    pub is_backing_off: bool,
}

impl Network {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        Self { metadata: MetadataCache::new(&plan), plan, last_request_id: 0, is_backing_off: false }
    }

    /// Sends a call to a partition's leader, if it is ready. `request` gets its number.
    pub(super) fn send(
        &mut self,
        call: &mut Call,
        partition: u32,
        request: &dyn Fn(u64) -> Kafka,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if *call != Call::Ready {
            return;
        }
        let Some(broker) = self.metadata.leader(partition) else {
            return self.retry(call, Code::NotLeader, ctx);
        };
        self.last_request_id += 1;
        *call = Call::Sent { broker, number: self.last_request_id };
        ctx.send(NodeId(broker), envelope(request(self.last_request_id)));
    }

    /// Pauses a call after a retriable error.
    pub(super) fn retry(&mut self, call: &mut Call, code: Code, ctx: &mut Ctx<'_, Member>) {
        *call = Call::Paused;
        self.back_off(code == Code::NotLeader, ctx);
    }

    /// Starts the retry backoff, during which it refreshes the metadata if a leader may have changed.
    pub(super) fn back_off(&mut self, is_metadata_stale: bool, ctx: &mut Ctx<'_, Member>) {
        if is_metadata_stale {
            self.metadata.refresh(&self.plan, ctx);
        }
        if !self.is_backing_off {
            self.is_backing_off = true;
            ctx.set_timer(BACKOFF, Timer::Poll);
        }
    }
}
