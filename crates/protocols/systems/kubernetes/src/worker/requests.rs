//! The application in a container, which serves one request at a time and so uses at most one core.
//!
//! In a design, the container hands each request to the design's service instead. Its CPU time is then
//! `request_time` per response, plus whatever the service reports.

use std::collections::VecDeque;

use netsplit_parts::client::Answer;
use netsplit_sim::history::Cause;
use netsplit_sim::time::Nanos;

use super::container::{Container, ContainerTimer};
use super::probes::ProbeId;
use crate::member::{Context, Timer};
use crate::message::{Call, Message, send};

pub(crate) const CONNECTION_REFUSED: Answer = Answer::Refused(Cause::Refused);
/// A container rejects requests once this many are open.
const MAX_OPEN_REQUESTS: usize = 128;
const MILLICORES_PER_CORE: u64 = 1000;

#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    /// The id and arrival time of each open request, oldest first.
    open: VecDeque<(u64, Nanos)>,
    /// The checks in the queue, each with the request that is ahead of it. A check itself takes no time.
    probes: Vec<(u64, ProbeId)>,
    /// The CPU time used since `sampled_at`.
    pub cpu_time: Nanos,
    sampled_at: Nanos,
    /// When the container itself last began to serve a request.
    work_started_at: Option<Nanos>,
}

impl Requests {
    pub(crate) fn starting_at(now: Nanos) -> Self {
        Self { sampled_at: now, ..Self::default() }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.open.len() * size_of::<(u64, Nanos)>()
    }
}

impl Container {
    /// Returns the CPU time that the open requests need. It is 0 if a design's service handles them.
    pub(crate) fn backlog(&self) -> Nanos {
        self.requests
            .work_started_at
            .map_or(0, |_| self.requests.open.len() as u64 * self.config.request_time)
    }

    pub(super) fn is_full(&self, ctx: &Context<'_>) -> bool {
        !ctx.is_attached() && self.requests.open.len() >= MAX_OPEN_REQUESTS
    }

    /// Puts a probe's check behind the open requests. Returns false if it has none to wait for.
    pub(super) fn enqueue_probe(&mut self, probe: ProbeId, ctx: &Context<'_>) -> bool {
        let Some(&(ahead, _)) = self.requests.open.back() else { return false };
        if ctx.is_attached() {
            return false;
        }
        self.requests.probes.push((ahead, probe));
        true
    }

    pub(super) fn accept(&mut self, call: Call, ctx: &mut Context<'_>) {
        if self.is_full(ctx) {
            ctx.count_response(Some(self.run.pod), 503, 0);
            return self.send_answer(call.id, Answer::Refused(Cause::Overload), ctx);
        }
        self.requests.open.push_back((call.id, ctx.elapsed()));
        if ctx.is_attached() {
            let served = Timer::Container(self.run, ContainerTimer::Served(call.id));
            ctx.delegate_to(self.run.pod, call.operation.key, served);
        } else if self.requests.open.len() == 1 {
            self.serve_next(ctx);
        }
    }

    fn serve_next(&mut self, ctx: &mut Context<'_>) {
        if let Some(&(call, _)) = self.requests.open.front() {
            self.requests.work_started_at = Some(ctx.elapsed());
            let served = Timer::Container(self.run, ContainerTimer::Served(call));
            ctx.start_work(self.config.request_time, served);
        }
    }

    pub(super) fn finish_request(&mut self, call: u64, ctx: &mut Context<'_>) {
        let position = self.requests.open.iter().position(|(id, _)| *id == call);
        let Some((_, arrived_at)) = position.and_then(|position| self.requests.open.remove(position)) else {
            return;
        };
        let has_failed = ctx.finished_job().is_some_and(|job| !job.succeeded);
        let (code, answer) =
            if has_failed { (500, Answer::Refused(Cause::Error)) } else { (200, Answer::Ok(None)) };
        ctx.count_response(Some(self.run.pod), code, ctx.elapsed() - arrived_at);
        self.send_answer(call, answer, ctx);
        if let Some(started_at) = self.requests.work_started_at {
            self.requests.cpu_time += ctx.elapsed() - started_at;
            self.serve_next(ctx);
        } else {
            self.requests.cpu_time += self.config.request_time;
        }
        while self.requests.probes.first().is_some_and(|(ahead, _)| *ahead == call) {
            let (_, probe) = self.requests.probes.remove(0);
            self.answer_probe(probe, ctx);
        }
    }

    /// Resets the connections of an application that has exited.
    pub(super) fn drop_requests(&mut self, ctx: &mut Context<'_>) {
        self.requests.probes.clear();
        for (call, _) in std::mem::take(&mut self.requests.open) {
            self.send_answer(call, Answer::Unknown(Cause::Refused), ctx);
        }
    }

    fn send_answer(&self, call: u64, answer: Answer, ctx: &mut Context<'_>) {
        send(self.topology.service, Message::PodResponse { call, answer }, ctx);
    }

    /// Returns the average CPU usage in millicores since the previous sample.
    pub(super) fn sample_cpu(&mut self, now: Nanos) -> Option<u32> {
        let (window, cpu_time) = (now - self.requests.sampled_at, self.requests.cpu_time);
        (self.requests.sampled_at, self.requests.cpu_time) = (now, 0);
        let usage = (cpu_time * MILLICORES_PER_CORE).checked_div(window)?;
        self.is_listening.then_some(usage as u32)
    }
}
