//! A node that runs the user's program: it passes events to the program and carries out the effects.

mod disk;
mod error_loop;
mod handshake;
mod process;
mod unanswered;
mod view;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use netsplit_interpreter::{Clocks, Crash, CrashKind, Effect, Input, Start};
use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Storage, TimerId};
use netsplit_sim::{Ctx, NodeId, digest};

use crate::directory::{Directory, SETUP_CLIENT};
use crate::journal::{Failure, FailureKind, Report, Transfer};
use crate::member::{Member, Timer};
use crate::message::{Packet, parse_output};
use crate::text::{displayable, excerpt};
pub(crate) use disk::Disk;
use error_loop::ErrorExchanges;
use handshake::{Handshake, Step};
use process::Process;
pub use process::Source;
use unanswered::Unanswered;

const RANDOM_SEED: Purpose = Purpose::named("code.random");
/// The length at which an error cuts off the line that it quotes.
const MAX_QUOTED_CHARS: usize = 240;
const MAX_LOG_CHARS: usize = 4_096;

/// A node that runs the user's program.
#[derive(Clone)]
pub struct Server {
    directory: Arc<Directory>,
    source: Source,
    /// `None` while the node is down.
    process: Option<Process>,
    handshake: Option<Handshake>,
    /// Messages that wait for the end of the handshake, with their senders.
    held_messages: Vec<(NodeId, Packet)>,
    /// Whether the program has sent a message to a server.
    has_addressed_server: bool,
    error_exchanges: ErrorExchanges,
    /// Messages to pass to the program before the current event ends.
    inbox: VecDeque<Packet>,
    timers: BTreeMap<u32, PendingTimer>,
    unanswered: Unanswered,
    /// The disk as the program sees it, including unsynced writes.
    disk: Disk,
    /// The names and values from `node.show`, which are safe to display.
    pub(crate) shown_values: Vec<(String, String)>,
    messages_received: u64,
    messages_sent: u64,
    pub(crate) report: Report,
}

#[derive(Clone)]
struct PendingTimer {
    id: TimerId,
    /// The message that was sent just before it was set, with its destination. For an RPC's timeout, that is the request.
    request: Option<(NodeId, Packet)>,
}

fn clocks(ctx: &Ctx<'_, Member>) -> Clocks {
    Clocks { monotonic: ctx.elapsed(), wall: ctx.clock() }
}

impl Server {
    pub(crate) fn new(directory: Arc<Directory>, source: Source) -> Self {
        Self {
            directory,
            source,
            process: None,
            handshake: None,
            held_messages: Vec::new(),
            has_addressed_server: false,
            error_exchanges: ErrorExchanges::default(),
            inbox: VecDeque::new(),
            timers: BTreeMap::new(),
            unanswered: Unanswered::default(),
            disk: Disk::default(),
            shown_values: Vec::new(),
            messages_received: 0,
            messages_sent: 0,
            report: Report::default(),
        }
    }

    /// Returns whether the program is running and has answered `init` and, if it got one, `topology`.
    pub fn is_ready(&self) -> bool {
        self.process.is_some() && self.handshake.is_none()
    }

    pub(crate) fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        let (process, effects) = self.source.start(Start {
            seed: ctx.draw(RANDOM_SEED, 0),
            incarnation: ctx.incarnation(),
            clocks: clocks(ctx),
            node_id: self.directory.name(ctx.me()).to_owned(),
            node_ids: self.directory.server_names().to_vec(),
            disk: disk.entries.iter().map(|(key, value)| (key.to_string(), value.to_string())).collect(),
        });
        self.process = Some(process);
        self.begin_handshake(Step::Init, ctx);
        self.apply(effects, None, ctx);
        self.deliver_inbox(ctx);
    }

    pub(crate) fn recall(&mut self, disk: &Disk) {
        self.disk = disk.clone();
    }

    pub(crate) fn receive(&mut self, sender: NodeId, packet: Packet, ctx: &mut Ctx<'_, Member>) {
        self.report.received = Some((sender, packet.clone()));
        if !self.directory.is_server(sender) {
            self.count(&packet, ctx.me());
        }
        if !self.directory.is_client(packet.src) {
            self.error_exchanges.receive(packet.src, self.directory.is_error(&packet));
        }
        if self.must_hold(sender) {
            self.held_messages.push((sender, packet));
        } else {
            self.inbox.push_back(packet);
            self.deliver_inbox(ctx);
        }
    }

    pub(crate) fn timer(&mut self, id: u32, ctx: &mut Ctx<'_, Member>) {
        let request = self.timers.remove(&id).and_then(|timer| timer.request);
        self.run(Input::Timer(id), None, ctx);
        if let Some(failure) = &mut self.report.failure {
            failure.expired_request = request;
        }
        self.deliver_inbox(ctx);
    }

    pub(crate) fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.run(Input::Synced(ticket), None, ctx);
        self.deliver_inbox(ctx);
    }

    fn deliver_inbox(&mut self, ctx: &mut Ctx<'_, Member>) {
        while let Some(packet) = self.inbox.pop_front() {
            let id = self.messages_received * u64::from(self.directory.server_count) + u64::from(ctx.me().0);
            self.messages_received += 1;
            self.report.transfers.push(Transfer {
                node: ctx.me(),
                is_outgoing: false,
                packet: packet.clone(),
            });
            // Only a script has `node.rpc`.
            if matches!(self.source, Source::Script(_)) && self.directory.is_server(packet.src) {
                self.unanswered.receive(&packet);
            }
            self.run(Input::Message(&packet.line_with_id(id)), Some(&packet), ctx);
        }
    }

    fn run(&mut self, input: Input<'_>, cause: Option<&Packet>, ctx: &mut Ctx<'_, Member>) {
        if let Some(process) = &mut self.process {
            let effects = process.handle(clocks(ctx), ctx.disk_is_full(), input);
            self.apply(effects, cause, ctx);
        }
    }

    /// Carries out effects in order, until one of them stops the program.
    fn apply(&mut self, effects: Vec<Effect>, cause: Option<&Packet>, ctx: &mut Ctx<'_, Member>) {
        let mut sent = None;
        for effect in effects {
            if self.process.is_none() {
                return;
            }
            match effect {
                Effect::Output(line) => sent = self.send(&line, cause, ctx),
                Effect::SetTimer { id, delay } => {
                    let timer =
                        PendingTimer { id: ctx.set_timer(delay, Timer::Program(id)), request: sent.take() };
                    self.timers.insert(id, timer);
                }
                Effect::CancelTimer(id) => {
                    if let Some(timer) = self.timers.remove(&id) {
                        ctx.cancel(timer.id);
                    }
                }
                Effect::Log { level, text, location } => {
                    self.report.logs.push((level, displayable(&text, MAX_LOG_CHARS), location));
                }
                Effect::Show(values) => {
                    let safe = |text: &str| excerpt(text, MAX_QUOTED_CHARS);
                    self.shown_values =
                        values.iter().map(|(name, value)| (safe(name), safe(value))).collect();
                }
                Effect::DiskWrite { key, value } => {
                    let write = (Arc::from(key), value.map(Arc::from));
                    if ctx.write(write.clone()).is_ok() {
                        self.disk.apply(write);
                    }
                }
                Effect::Sync(ticket) => ctx.sync(ticket),
                Effect::Crash(crash) => self.fail(FailureKind::Crashed, *crash, cause, ctx),
            }
        }
    }

    /// Returns the destination and the message, if the line is a message to another node.
    fn send(
        &mut self,
        line: &str,
        cause: Option<&Packet>,
        ctx: &mut Ctx<'_, Member>,
    ) -> Option<(NodeId, Packet)> {
        let parsed = parse_output(&self.directory, line);
        if let Ok((_, packet)) = &parsed {
            self.report.transfers.push(Transfer {
                node: ctx.me(),
                is_outgoing: true,
                packet: packet.clone(),
            });
        }
        match parsed {
            Ok((SETUP_CLIENT, reply)) => self.handle_handshake_reply(&reply, ctx),
            Ok((dest, packet)) => {
                self.messages_sent += 1;
                self.has_addressed_server |= self.directory.is_server(dest);
                self.count(&packet, dest);
                if self.directory.is_error(&packet) && self.error_exchanges.send_error(dest) {
                    self.report.answered_errors.push((dest, packet.clone()));
                }
                self.unanswered.send(dest, &packet);
                ctx.send(dest, packet.clone());
                self.release_held_messages();
                return Some((dest, packet));
            }
            Err(reason) => {
                let line = if line.trim().is_empty() { "(an empty line)" } else { line };
                let line = excerpt(line, MAX_QUOTED_CHARS);
                let message = format!("This output is not a valid message, because {reason}: {line}");
                self.fail(
                    FailureKind::MalformedOutput,
                    Crash::new(CrashKind::Exception, message),
                    cause,
                    ctx,
                );
            }
        }
        None
    }

    fn count(&mut self, packet: &Packet, dest: NodeId) {
        self.report.kinds.push(packet.kind);
        self.report.largest_message = self.report.largest_message.max(packet.line().len());
        let has_client = self.directory.is_client(packet.src) || self.directory.is_client(dest);
        self.report.server_messages += u64::from(!has_client);
    }

    /// Ends the program. The node stays down until a fault restarts it.
    fn fail(
        &mut self,
        mut kind: FailureKind,
        mut crash: Crash,
        cause: Option<&Packet>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if let Some(Process::External(player)) = &self.process {
            player.explain(&mut kind, &mut crash);
        }
        crash.message = displayable(&crash.message, MAX_LOG_CHARS);
        crash.stack = displayable(&crash.stack, MAX_LOG_CHARS);
        self.report.failure = Some(Failure { kind, crash, cause: cause.cloned(), expired_request: None });
        self.process = None;
        self.handshake = None;
        ctx.halt();
    }

    /// The program's memory is left out. The trace hash covers every message that it sends.
    pub(crate) fn digest(&self) -> u64 {
        digest::of(&[self.messages_received, self.messages_sent, self.timers.len() as u64])
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let timers = self.timers.len() * 2 * size_of::<(u32, PendingTimer)>() + self.unanswered.heap_bytes();
        let buffers =
            self.disk.heap_bytes() + self.error_exchanges.heap_bytes() + size_of_val(&self.held_messages[..]);
        size_of::<Self>() + timers + buffers + self.process.as_ref().map_or(0, Process::heap_bytes)
    }
}
