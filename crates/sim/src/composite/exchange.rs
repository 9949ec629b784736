//! The calls and jobs between a composite's front and its members, and their [`Context`] methods.

use crate::core::port::{JobEnd, Outbound};
use crate::history::{Function, Outcome};
use crate::node::{Context, Message, NodeId};
use crate::time::Nanos;

/// The contents of a request, a message or a stored value. Only the front interprets it.
///
/// A member handles it as a *token*: the `u64` that its operations have as their value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Body(pub [u64; 3]);

/// An operation that a node of the front runs on a member.
#[derive(Clone, Copy, Debug)]
pub struct Call {
    /// The index of the member.
    pub member: u32,
    /// The caller's number for the call, which [`Input::Returned`] repeats.
    pub ticket: u64,
    /// The type of operation.
    pub function: Function,
    /// The key. A [`Function::Call`] has no value, so its operation has the token as its key, and this as its
    /// expected value.
    pub key: u64,
    /// The value to write or publish, or the request to pass on.
    pub body: Option<Body>,
    /// The member's node that the client tries first, or `None` to let the client choose.
    pub server: Option<NodeId>,
}

/// Identifies a job that a member has handed to a node of the front.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JobId {
    pub(super) member: u32,
    pub(super) node: u32,
    pub(super) incarnation: u32,
    pub(super) number: u64,
    pub(super) container: Option<u64>,
}

impl JobId {
    /// Returns the key of the container that must process the job, if the member [named one](Context::delegate_to).
    pub fn container(&self) -> Option<u64> {
        self.container
    }
}

/// An event that a member causes at a node of the front.
#[derive(Clone, Copy, Debug)]
pub enum Input {
    /// A [`Call`] has ended.
    Returned {
        /// The call's ticket.
        ticket: u64,
        /// The outcome, as the member's client saw it.
        outcome: Outcome,
        /// The value that a read found, if a call wrote it.
        value: Option<Body>,
    },
    /// A member's node has a request or a message to process. End it with [`Context::finish_job`].
    Job {
        id: JobId,
        /// Its contents, or `None` if the member made it up itself, as for a health check.
        body: Option<Body>,
    },
}

/// The end of a job that a member's node has [delegated](Context::delegate).
#[derive(Clone, Copy, Debug)]
pub struct Finished {
    /// The token that the node passed.
    pub token: u64,
    /// Whether the front processed it successfully.
    pub succeeded: bool,
    /// Whether it failed because the front [throttled](Context::throttle_job) it.
    pub is_throttled: bool,
}

impl<M: Message, T: Copy, W> Context<'_, M, T, W> {
    /// In the front: runs an operation through the member's client that is attached to this node.
    pub fn call(&mut self, call: Call) {
        self.query(call, 0);
    }

    /// In the front: like [`Self::call`], for an operation that occupies one of the member's
    /// [cores](super::set_cores) for `query_time`. With 0, the member's own processing time applies.
    pub fn query(&mut self, call: Call, query_time: Nanos) {
        self.core.port.outputs.push((self.me, Outbound::Call(call, query_time)));
    }

    /// In a member's client: returns the time of the [query](Self::query) that it is starting, which it must
    /// send to the server. Returns `None` unless the servers have [cores](super::set_cores).
    pub fn query_time(&self) -> Option<Nanos> {
        self.core.has_processors().then_some(self.core.port.query_time)
    }

    /// In the front: reports the end of an [`Input::Job`] to its member.
    pub fn finish_job(&mut self, job: JobId, succeeded: bool) {
        let end = if succeeded { JobEnd::Succeeded } else { JobEnd::Failed };
        self.core.port.outputs.push((self.me, Outbound::Finish { job, end }));
    }

    /// In the front: fails an [`Input::Job`] because of a rate limit, which says nothing about this node's health.
    pub fn throttle_job(&mut self, job: JobId) {
        self.core.port.outputs.push((self.me, Outbound::Finish { job, end: JobEnd::Throttled }));
    }

    /// In a member: returns true if this node is part of a process of the front. Such a node should
    /// [delegate](Self::delegate) the application's work instead of simulating it.
    pub fn is_attached(&self) -> bool {
        self.core.port.attached.get(self.me.index()).is_some_and(|attached| *attached)
    }

    /// In a member: like [`Self::start_work`], but the front processes the request or message with this token
    /// and decides how long that takes.
    pub fn delegate(&mut self, token: u64, timer: T) {
        let slot = self.core.delegate(self.me, token, None);
        self.sink.timer(slot, timer);
    }

    /// In a member: like [`Self::delegate`], for one of the [containers](Self::report_container) on this node.
    pub fn delegate_to(&mut self, container: u64, token: u64, timer: T) {
        let slot = self.core.delegate(self.me, token, Some(container));
        self.sink.timer(slot, timer);
    }

    /// In a member: tells the front that a container on this node has started or exited. Does nothing unless the
    /// node is [attached](Self::is_attached).
    pub fn report_container(&mut self, key: u64, is_running: bool) {
        if self.is_attached() {
            self.core.port.outputs.push((self.me, Outbound::Container { key, is_running }));
        }
    }

    /// In a member: returns the result, if the timer being handled belongs to a [delegated](Self::delegate)
    /// job.
    pub fn finished_job(&self) -> Option<Finished> {
        self.core.finished_job()
    }
}
