//! A client that trusts no single replica: it accepts a result once f + 1 replicas have sent it (section 4.1).

use std::cell::RefCell;

use netsplit_parts::client::{self as workload, Answer, ClientCtx, ClientMessage, REPLIER_ARG, Reply};
use netsplit_parts::host::Envelope;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, digest};

use crate::member::{Ctx, Timer};
use crate::message::{Command, Pbft};
use crate::quorums::Quorums;
use crate::transcript::{Receipt, Step, Transcript, remember};

/// The scope that hosted clients draw in, so that a seed gives PBFT the same requests as other systems.
const DRIVER_SCOPE: u64 = 1;

#[derive(Clone, Hash)]
struct ReceivedReply {
    answer: Answer,
    view: u64,
    /// Unlike the protocol, this tells twins apart.
    sender: DisplayOnly<NodeId>,
}

/// A request, and each replica's latest reply.
#[derive(Clone, Hash)]
struct Call {
    command: Command,
    replies: Map<u32, ReceivedReply>,
}

#[derive(Clone)]
pub(crate) struct Client {
    /// The shared client, which runs the workload and records the history.
    pub driver: workload::Client,
    quorums: Quorums,
    resend_interval: Nanos,
    view: u64,
    /// The requests by operation number. Each stays until its resend timer finds it finished.
    calls: Map<u64, Call>,
    pub transcript: DisplayOnly<Transcript>,
}

impl Client {
    pub(crate) fn new(driver: workload::Client, quorums: Quorums, resend_interval: Nanos) -> Self {
        Self {
            driver,
            quorums,
            resend_interval,
            view: 0,
            calls: Map::new(),
            transcript: DisplayOnly::default(),
        }
    }

    /// Lets the driver handle an event, and starts a resend timer for each new request that it sends.
    pub(crate) fn drive<R>(
        &mut self,
        ctx: &mut Ctx<'_>,
        run: impl FnOnce(&mut workload::Client, &mut ClientCtx<'_>) -> R,
    ) -> R {
        self.driver.set_server(self.quorums.primary(self.view));
        let sent = RefCell::new(Vec::new());
        let wrap = |message| {
            if let ClientMessage::Request(request) = message {
                sent.borrow_mut().push(Command { client: request.client, operation: request.operation });
            }
            Envelope::Client(message)
        };
        let result = ctx.scoped(
            DRIVER_SCOPE,
            &wrap,
            &Timer::Driver,
            &|write| match write {},
            |ctx: &mut ClientCtx<'_>| run(&mut self.driver, ctx),
        );
        for command in sent.into_inner() {
            self.calls.get_or_insert_with(command.operation.number, || {
                ctx.set_timer(self.resend_interval, Timer::Resend(command.operation.number));
                Call { command, replies: Map::new() }
            });
        }
        result
    }

    /// Handles a reply, whose `session` is the sender's view.
    pub(crate) fn on_reply(&mut self, from: NodeId, reply: Reply, ctx: &mut Ctx<'_>) {
        let Some(call) = self.calls.get_mut(&reply.number) else { return };
        let (sender, view, digest) = (ctx.physical_sender(), reply.session, call.command.digest());
        let transcript = &mut *self.transcript;
        remember(&mut transcript.requests, Receipt { step: Step::Reply, from: sender, view, digest });
        call.replies
            .insert(from.0, ReceivedReply { answer: reply.answer, view, sender: DisplayOnly::new(sender) });
        let matching = call.replies.values().filter(|other| other.answer == reply.answer);
        let count = matching.clone().count() as u32;
        if count > self.quorums.faulty && self.driver.is_in_flight(reply.number) {
            ctx.note(|| {
                let text = Text::new("pbft-accepts-result").with("count", count);
                matching.clone().fold(text, |text, reply| text.with(REPLIER_ARG, *reply.sender))
            });
            // At least one of the senders is correct, so the lowest view is not exaggerated.
            self.view = matching.map(|reply| reply.view).min().unwrap_or(0).max(self.view);
            remember(&mut transcript.results, digest);
            let reply = ClientMessage::Reply(Reply { session: 0, ..reply });
            self.drive(ctx, |driver, ctx| driver.receive(from, reply, ctx));
        }
    }

    pub(crate) fn on_resend_timer(&mut self, number: u64, ctx: &mut Ctx<'_>) {
        if !self.driver.is_in_flight(number) {
            self.calls.remove(&number);
        }
        let Some(call) = self.calls.get(&number) else { return };
        ctx.note(|| Text::new("pbft-resends"));
        ctx.send_all(self.quorums.all(), &Envelope::Server(Pbft::Resend(call.command)));
        ctx.set_timer(self.resend_interval, Timer::Resend(number));
    }

    pub(crate) fn digest(&self) -> u64 {
        digest::hashed(&(self.driver.digest(), self.view, &self.calls))
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let call = size_of::<Call>() + self.quorums.replicas as usize * size_of::<(u32, ReceivedReply)>();
        size_of::<Self>() + self.driver.heap_bytes() + self.calls.len() * call + self.transcript.heap_bytes()
    }
}
