//! The coordinator's side of reads and writes. An operation has up to two phases, called steps: querying
//! replicas for their versions, and writing a version to them.

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::message::{Quorum, Tag, TaggedValue, Update};
use super::scene::{Progress, Record};
use super::server::{Server, Timer};
use super::{ContactPolicy, PlantedBug, Tags};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

/// The random stream that picks a quorum when not all replicas are contacted.
const QUORUM_CHOICE: Purpose = Purpose::named("quorum_registers.whom");

/// The number of recent requests that a coordinator remembers to detect duplicates.
const MAX_RECENT_REQUESTS: usize = 64;

/// Identifies one attempt at a client's operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RequestId {
    client: NodeId,
    number: u64,
    attempt: u32,
}

/// An operation in progress.
#[derive(Clone, Debug)]
pub(crate) struct PendingOperation {
    pub request: Request,
    /// The operation's id, which is the id of its first step.
    operation: u64,
    /// The version being written, or `None` during the query step.
    pub writing: Option<TaggedValue>,
    /// The servers contacted in this step.
    contacted: Vec<NodeId>,
    /// The servers that have responded in this step.
    pub responders: Vec<NodeId>,
    /// The newest version among the responses.
    newest: Option<TaggedValue>,
    /// The client's deadline (ns of elapsed time).
    deadline: Nanos,
    progress: DisplayOnly<Progress>,
}

impl PendingOperation {
    pub(super) fn digest(&self) -> u64 {
        let nodes = self.contacted.iter().chain(&self.responders).map(|node| u64::from(node.0));
        let versions = digest::hashed(&(self.writing, self.newest));
        Digest::new().add(digest::hashed(&self.request)).add(versions).add(self.deadline).all(nodes).end()
    }

    /// Describes the operation for the scene, given the coordinator's elapsed time.
    pub(super) fn record(&self, elapsed: Nanos) -> Record {
        let operation = self.request.operation;
        let responses = match self.writing {
            _ if operation.function == Function::Read => self.progress.responses.clone(),
            Some(tagged) => self.responders.iter().map(|node| (node.0, Some(tagged))).collect(),
            None => Vec::new(),
        };
        Record {
            client: self.request.client.0,
            operation,
            began: self.progress.began,
            ended: None,
            has_timed_out: elapsed >= self.deadline,
            version: self.writing.or(self.newest),
            responses,
            contacted: self.contacted.iter().map(|node| node.0).collect(),
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        size_of::<(u64, Self)>() + (self.contacted.len() + self.responders.len()) * size_of::<NodeId>()
    }
}

/// A completed operation, for the invariant checker.
#[derive(Clone, Copy, Debug)]
pub(super) struct CompletedOperation {
    pub operation: u64,
    pub key: u64,
    /// The version that it wrote or returned.
    pub tag: Tag,
    pub is_write: bool,
}

/// The key bits of a client's session. The session holds the tag and key of the client's last write, and
/// these bits are all set once a read has followed.
const KEY_MASK: u64 = 0xffff;

fn session(tag: Tag, key: u64) -> u64 {
    (tag.time << 16) | (key % KEY_MASK)
}

impl Server {
    /// Starts an operation for a client.
    pub(super) fn begin(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let operation = request.operation;
        let id = RequestId { client: request.client, number: operation.number, attempt: request.attempt };
        if request.client != ctx.me() {
            if self.recent_requests.contains(&id) {
                return;
            }
            self.recent_requests.push_back(id);
            if self.recent_requests.len() > MAX_RECENT_REQUESTS {
                self.recent_requests.pop_front();
            }
        }
        if !matches!(operation.function, Function::Read | Function::Write) {
            return reply(&request, Answer::Refused(Cause::Error), request.session, ctx);
        }
        let now = ctx.elapsed();
        self.open.retain(|_, open| open.deadline > now);
        let deadline = if request.timeout == 0 { Nanos::MAX } else { now.saturating_add(request.timeout) };
        let step = self.next_step_id(ctx);
        self.just_begun = Some((step, operation.key));
        let open = PendingOperation {
            request,
            operation: step,
            writing: None,
            contacted: Vec::new(),
            responders: Vec::new(),
            newest: None,
            deadline,
            progress: DisplayOnly::new(Progress { began: now, responses: Vec::new() }),
        };
        let time = match (self.config.tags, self.config.broken) {
            (Tags::Clock, _) => Some(ctx.clock()),
            (Tags::Query, PlantedBug::NoQuery) => Some(self.highest_tag + 1),
            (Tags::Query, PlantedBug::Nothing) => None,
        };
        match time {
            Some(time) if operation.function == Function::Write => {
                self.start_write(step, open, Self::version(&request, time), ctx)
            }
            _ => self.start_query(step, open, ctx),
        }
    }

    fn version(request: &Request, time: u64) -> TaggedValue {
        let tag = Tag { time, writer: request.client.0, operation: request.operation.number };
        TaggedValue { tag, value: request.operation.value }
    }

    /// Picks the servers to contact in a step that needs `needed` responses.
    fn pick_servers(&self, step: u64, needed: u32, ctx: &Ctx<'_, Self>) -> Vec<NodeId> {
        let mut servers = self.replicas().to_vec();
        if self.config.ask == ContactPolicy::Quorum {
            for index in 0..needed as usize {
                let random = ctx.draw(QUORUM_CHOICE, step << 4 | index as u64);
                let other = index + draw::below(random, (servers.len() - index) as u32) as usize;
                servers.swap(index, other);
            }
            servers.truncate(needed as usize);
        }
        servers
    }

    fn start_query(&mut self, step: u64, mut open: PendingOperation, ctx: &mut Ctx<'_, Self>) {
        open.contacted = self.pick_servers(step, self.read_quorum, ctx);
        let message = Envelope::Server(Quorum::Read(step, open.request.operation.key));
        ctx.send_all(open.contacted.iter().copied(), &message);
        self.await_quorum(step, open, ctx);
    }

    fn start_write(
        &mut self,
        step: u64,
        mut open: PendingOperation,
        tagged: TaggedValue,
        ctx: &mut Ctx<'_, Self>,
    ) {
        self.highest_tag = self.highest_tag.max(tagged.tag.time);
        open.contacted = self.pick_servers(step, self.write_quorum, ctx);
        open.writing = Some(tagged);
        open.responders = Vec::new();
        let update = Update { key: open.request.operation.key, tagged, home: None };
        ctx.send_all(open.contacted.iter().copied(), &Envelope::Server(Quorum::Write(step, update)));
        self.await_quorum(step, open, ctx);
    }

    fn await_quorum(&mut self, step: u64, open: PendingOperation, ctx: &mut Ctx<'_, Self>) {
        self.open.insert(step, open);
        if self.config.sloppy {
            ctx.set_timer(self.config.patience, Timer::StepTimeout(step));
        }
    }

    /// Counts a response, once per server. Returns the operation if this completes the step's quorum.
    fn count_response(&mut self, from: NodeId, step: u64, needed: u32) -> Option<PendingOperation> {
        let open = self.open.get_mut(&step).filter(|open| !open.responders.contains(&from))?;
        open.responders.push(from);
        if open.responders.len() < needed as usize { None } else { self.open.remove(&step) }
    }

    /// Handles a server's response to a query.
    pub(super) fn handle_response(
        &mut self,
        from: NodeId,
        step: u64,
        tagged: Option<TaggedValue>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let Some(open) = self.open.get_mut(&step).filter(|open| !open.responders.contains(&from)) else {
            return;
        };
        let is_first = open.responders.is_empty();
        let previous_newest = open.newest;
        open.newest = previous_newest.max(tagged);
        open.progress.responses.push((from.0, tagged));
        let key = open.request.operation.key;
        let newest = open.newest;
        self.highest_tag = self.highest_tag.max(newest.map_or(0, |newest| newest.tag.time));
        if !is_first
            && previous_newest != tagged
            && let Some(newest) = newest
        {
            ctx.note(|| {
                let text = Text::new("quorum-differs").with("key", names::format_key(key));
                text.with("node", from).with("value", names::format_value(newest.value))
            });
        }
        let Some(open) = self.count_response(from, step, self.read_quorum) else { return };
        if open.request.operation.function == Function::Write {
            let tagged = Self::version(&open.request, open.newest.map_or(0, |newest| newest.tag.time) + 1);
            let next = self.next_step_id(ctx);
            return self.start_write(next, open, tagged, ctx);
        }
        match open.newest {
            Some(tagged) if self.config.write_back => {
                let next = self.next_step_id(ctx);
                self.start_write(next, open, tagged, ctx);
            }
            _ => self.finish(&open, open.newest, ctx),
        }
    }

    /// Handles a server's acknowledgment of a write.
    pub(super) fn handle_write_ack(&mut self, from: NodeId, step: u64, ctx: &mut Ctx<'_, Self>) {
        if let Some(open) = self.count_response(from, step, self.write_quorum) {
            self.finish(&open, open.writing, ctx);
        }
    }

    fn finish(&mut self, open: &PendingOperation, tagged: Option<TaggedValue>, ctx: &mut Ctx<'_, Self>) {
        let operation = open.request.operation;
        let tag = tagged.unwrap_or_default().tag;
        let is_write = operation.function == Function::Write;
        self.just_completed =
            Some(CompletedOperation { operation: open.operation, key: operation.key, tag, is_write });
        self.completed.push(Record { ended: Some(ctx.elapsed()), ..open.record(0) });
        let old_session = open.request.session;
        if is_write {
            return reply(&open.request, Answer::Ok(None), session(tag, operation.key), ctx);
        }
        let is_first_read_after_write = old_session > 0 && old_session & KEY_MASK == operation.key % KEY_MASK;
        if is_first_read_after_write {
            let missed = tag.time < old_session >> 16;
            self.checked_reads += 1;
            if missed {
                self.missed_writes += 1;
                ctx.note(|| {
                    Text::new("quorum-misses")
                        .with("key", names::format_key(operation.key))
                        .with("client", open.request.client)
                });
            }
        }
        reply(&open.request, Answer::Ok(tagged.map(|tagged| tagged.value)), old_session | KEY_MASK, ctx);
    }

    /// Contacts fallback servers in place of those that have not responded in this step (sloppy quorum).
    pub(super) fn contact_fallbacks(&mut self, step: u64, ctx: &mut Ctx<'_, Self>) {
        let replicas = self.replicas().len();
        let servers = std::sync::Arc::clone(&self.servers);
        let timeout = self.config.patience;
        let Some(open) = self.open.get_mut(&step) else { return };
        let is_silent = |node: &&NodeId| !open.responders.contains(node);
        let count = open.contacted.iter().filter(is_silent).count();
        let silent_replicas: Vec<NodeId> = servers[..replicas].iter().filter(is_silent).copied().collect();
        let fallbacks: Vec<NodeId> =
            servers.iter().filter(|node| !open.contacted.contains(node)).take(count).copied().collect();
        for (home, fallback) in silent_replicas.iter().cycle().zip(fallbacks) {
            let key = open.request.operation.key;
            let message = match open.writing {
                Some(tagged) => Quorum::Write(step, Update { key, tagged, home: Some(*home) }),
                None => Quorum::Read(step, key),
            };
            ctx.note(|| Text::new("quorum-stands-in").with("home", *home).with("other", fallback));
            ctx.send(fallback, Envelope::Server(message));
            open.contacted.push(fallback);
        }
        if open.contacted.len() < servers.len() {
            ctx.set_timer(timeout, Timer::StepTimeout(step));
        }
    }
}

fn reply(request: &Request, answer: Answer, session: u64, ctx: &mut Ctx<'_, Server>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}
