//! The requests that a program must answer before it gets other messages: `init`, and for the broadcast
//! workload `topology`. A restarted program gets them again.

use netsplit_interpreter::{Crash, CrashKind};
use netsplit_sim::node::TimerId;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::{Ctx, NodeId};
use serde_json::{Map, Value, json};

use super::{MAX_QUOTED_CHARS, Server};
use crate::directory::SETUP_CLIENT;
use crate::journal::FailureKind;
use crate::member::{Member, Timer};
use crate::message::Packet;
use crate::text::excerpt;
use crate::workload::Workload;

/// Maelstrom's timeout for `init`.
const TIMEOUT_SECONDS: u64 = 10;

/// A request of the handshake. Its value is its `msg_id`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    Init = 1,
    Topology = 2,
}

impl Step {
    fn name(self) -> &'static str {
        match self {
            Self::Init => "init",
            Self::Topology => "topology",
        }
    }
}

/// The request that the program has yet to answer.
#[derive(Clone, Copy, Debug)]
pub(super) struct Handshake {
    step: Step,
    timeout: TimerId,
    /// When the timer is due, on the node's monotonic clock.
    deadline: u64,
}

impl Server {
    pub(super) fn begin_handshake(&mut self, step: Step, ctx: &mut Ctx<'_, Member>) {
        self.await_reply(step, ctx);
        self.inbox.push_back(self.request(step, ctx.me()));
    }

    fn await_reply(&mut self, step: Step, ctx: &mut Ctx<'_, Member>) {
        let timeout = ctx.set_timer(TIMEOUT_SECONDS * SECOND, Timer::Handshake);
        self.handshake =
            Some(Handshake { step, timeout, deadline: ctx.elapsed() + TIMEOUT_SECONDS * SECOND });
    }

    fn request(&self, step: Step, me: NodeId) -> Packet {
        let directory = &self.directory;
        let mut body = json!({"type": step.name(), "msg_id": step as u8});
        match step {
            Step::Init => {
                body["node_id"] = directory.name(me).into();
                body["node_ids"] = directory.server_names().into();
            }
            Step::Topology => {
                let entry = |(node, name): (u32, &String)| {
                    let neighbors = directory.topology.neighbors(node, directory.server_count);
                    (name.clone(), neighbors.into_iter().map(|other| directory.name(NodeId(other))).collect())
                };
                let neighbors: Map<String, Value> = (0..).zip(directory.server_names()).map(entry).collect();
                body["topology"] = neighbors.into();
            }
        }
        Packet::new(directory, SETUP_CLIENT, me, &body)
    }

    pub(super) fn handle_handshake_reply(&mut self, reply: &Packet, ctx: &mut Ctx<'_, Member>) {
        let Some(Handshake { step, timeout, .. }) = self.handshake else { return };
        let (body, name, id) = (reply.body(), step.name(), step as u8);
        if step == Step::Topology && body["in_reply_to"] == Step::Init as u8 {
            return;
        }
        if body["in_reply_to"] != id || body["type"] != format!("{name}_ok") {
            let line = excerpt(reply.line(), MAX_QUOTED_CHARS);
            let message = format!(
                "The reply to \"{name}\" needs \"type\": \"{name}_ok\" and \"in_reply_to\": {id}, but it was {line}"
            );
            return self.fail_handshake(step, message, ctx);
        }
        ctx.cancel(timeout);
        if step == Step::Init && self.directory.workload == Workload::Broadcast {
            self.begin_handshake(Step::Topology, ctx);
        } else {
            self.handshake = None;
            self.release_held_messages();
        }
    }

    /// Whether a message from `sender` must wait for the end of the handshake. A program that has already written to
    /// a server or a service may need an answer before it can finish.
    pub(super) fn must_hold(&self, sender: NodeId) -> bool {
        if self.handshake.is_none() {
            false
        } else if self.directory.is_client(sender) {
            true
        } else if !self.source.holds_messages_from_nodes() {
            false
        } else if self.directory.is_server(sender) {
            !self.has_addressed_server
        } else {
            self.messages_sent == 0
        }
    }

    pub(super) fn release_held_messages(&mut self) {
        for (sender, packet) in std::mem::take(&mut self.held_messages) {
            if self.must_hold(sender) {
                self.held_messages.push((sender, packet));
            } else {
                self.inbox.push_back(packet);
            }
        }
    }

    pub(crate) fn handshake_timed_out(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(Handshake { step, deadline, .. }) = self.handshake else { return };
        // The timer is late if the node was paused, in which case the program could not answer.
        if ctx.elapsed() > deadline + MILLISECOND {
            return self.await_reply(step, ctx);
        }
        let name = step.name();
        let mut message =
            format!("The program did not answer \"{name}\" with \"{name}_ok\" within {TIMEOUT_SECONDS} s.");
        if self.held_messages.iter().any(|(sender, _)| self.directory.is_server(*sender)) {
            message += " Messages from other nodes were waiting, and are delivered only after that answer.";
        }
        self.fail_handshake(step, message, ctx);
    }

    fn fail_handshake(&mut self, step: Step, message: String, ctx: &mut Ctx<'_, Member>) {
        let request = self.request(step, ctx.me());
        self.fail(FailureKind::NoInit, Crash::new(CrashKind::Exception, message), Some(&request), ctx);
    }
}
