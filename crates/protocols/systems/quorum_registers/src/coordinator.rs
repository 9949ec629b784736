//! The coordinator's side of reads and writes. An operation has up to two phases, called steps: querying
//! replicas for their versions, and writing a version to them.

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::message::{Held, Quorum, Tag, Update};
use super::scene::{Progress, Record};
use super::server::{Server, Timer};
use super::{Ask, Mistake, Tags};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

/// The random stream that picks a quorum when not all replicas are contacted.
const WHOM: Purpose = Purpose::named("quorum_registers.whom");

/// The number of recent requests that a coordinator remembers to detect duplicates.
const RECENT: usize = 64;

/// An operation in progress.
#[derive(Clone, Debug)]
pub struct Open {
    /// The client's request.
    pub request: Request,
    /// The operation's id, which is the id of its first step.
    operation: u64,
    /// The version being written, or `None` during the query step.
    pub tells: Option<Held>,
    /// The servers contacted in this step.
    asked: Vec<NodeId>,
    /// The servers that have responded in this step.
    pub heard: Vec<NodeId>,
    /// The newest version among the responses.
    best: Option<Held>,
    /// The client's deadline (ns of elapsed time).
    until: Nanos,
    progress: DisplayOnly<Progress>,
}

impl Open {
    pub(super) fn digest(&self) -> u64 {
        let nodes = self.asked.iter().chain(&self.heard).map(|node| u64::from(node.0));
        let versions = digest::hashed(&(self.tells, self.best));
        Digest::new().add(digest::hashed(&self.request)).add(versions).add(self.until).all(nodes).end()
    }

    /// Describes the operation for the scene, given the coordinator's elapsed time.
    pub(super) fn record(&self, elapsed: Nanos) -> Record {
        let operation = self.request.operation;
        let responses = match self.tells {
            _ if operation.function == Function::Read => self.progress.0.responses.clone(),
            Some(held) => self.heard.iter().map(|node| (node.0, Some(held))).collect(),
            None => Vec::new(),
        };
        Record {
            client: self.request.client.0,
            operation,
            began: self.progress.0.began,
            ended: None,
            has_timed_out: elapsed >= self.until,
            version: self.tells.or(self.best),
            responses,
            asked: self.asked.iter().map(|node| node.0).collect(),
        }
    }

    pub(super) fn heap(&self) -> usize {
        size_of::<(u64, Self)>() + (self.asked.len() + self.heard.len()) * size_of::<NodeId>()
    }
}

/// A completed operation, for the invariant checker.
#[derive(Clone, Copy, Debug)]
pub(super) struct Done {
    pub operation: u64,
    pub key: u64,
    /// The version that it wrote or returned.
    pub tag: Tag,
    pub wrote: bool,
}

/// The key bits of a client's session. The session holds the tag and key of the client's last write, and
/// these bits are all set once a read has followed.
const KEY: u64 = 0xffff;

fn session(tag: Tag, key: u64) -> u64 {
    (tag.time << 16) | (key % KEY)
}

impl Server {
    /// Starts an operation for a client.
    pub(super) fn begin(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let asked = request.operation;
        let name = (request.client, asked.number, request.attempt);
        if request.client != ctx.me() {
            if self.recent.contains(&name) {
                return;
            }
            self.recent.push_back(name);
            if self.recent.len() > RECENT {
                self.recent.pop_front();
            }
        }
        if !matches!(asked.function, Function::Read | Function::Write) {
            return reply(&request, Answer::Refused(Cause::Error), request.session, ctx);
        }
        let now = ctx.elapsed();
        self.open.retain(|_, open| open.until > now);
        let until = if request.patience == 0 { Nanos::MAX } else { now.saturating_add(request.patience) };
        let step = self.step(ctx);
        self.begun = Some((step, asked.key));
        let open = Open {
            request,
            operation: step,
            tells: None,
            asked: Vec::new(),
            heard: Vec::new(),
            best: None,
            until,
            progress: DisplayOnly(Progress { began: now, responses: Vec::new() }),
        };
        let time = match (self.config.tags, self.config.broken) {
            (Tags::Clock, _) => Some(ctx.clock()),
            (Tags::Query, Mistake::NoQuery) => Some(self.highest + 1),
            (Tags::Query, Mistake::Nothing) => None,
        };
        match time.filter(|_| asked.function == Function::Write) {
            Some(time) => self.tell(step, open, Self::version(&request, time), ctx),
            None => self.ask(step, open, ctx),
        }
    }

    fn version(request: &Request, time: u64) -> Held {
        let tag = Tag { time, writer: request.client.0, operation: request.operation.number };
        Held { tag, value: request.operation.value }
    }

    /// Picks the servers to contact in a step that needs `needed` responses.
    fn whom(&self, step: u64, needed: u32, ctx: &Ctx<'_, Self>) -> Vec<NodeId> {
        let mut servers = self.homes().to_vec();
        if self.config.ask == Ask::Quorum {
            for at in 0..needed as usize {
                let word = ctx.draw(WHOM, step << 4 | at as u64);
                let other = at + draw::below(word, (servers.len() - at) as u32) as usize;
                servers.swap(at, other);
            }
            servers.truncate(needed as usize);
        }
        servers
    }

    /// Starts the query step.
    fn ask(&mut self, step: u64, mut open: Open, ctx: &mut Ctx<'_, Self>) {
        open.asked = self.whom(step, self.quorums.0, ctx);
        let message = Envelope::Server(Quorum::Read(step, open.request.operation.key));
        ctx.send_all(open.asked.iter().copied(), &message);
        self.wait(step, open, ctx);
    }

    /// Starts the write step.
    fn tell(&mut self, step: u64, mut open: Open, held: Held, ctx: &mut Ctx<'_, Self>) {
        self.highest = self.highest.max(held.tag.time);
        open.asked = self.whom(step, self.quorums.1, ctx);
        (open.tells, open.heard) = (Some(held), Vec::new());
        let update = Update { key: open.request.operation.key, held, home: None };
        ctx.send_all(open.asked.iter().copied(), &Envelope::Server(Quorum::Write(step, update)));
        self.wait(step, open, ctx);
    }

    fn wait(&mut self, step: u64, open: Open, ctx: &mut Ctx<'_, Self>) {
        self.open.insert(step, open);
        if self.config.sloppy {
            ctx.set_timer(self.config.patience, Timer::Silent(step));
        }
    }

    /// Counts a response, once per server. Returns the operation if this completes the step's quorum.
    fn hear(&mut self, from: NodeId, step: u64, needed: u32) -> Option<Open> {
        let open = self.open.get_mut(&step).filter(|open| !open.heard.contains(&from))?;
        open.heard.push(from);
        if open.heard.len() < needed as usize { None } else { self.open.remove(&step) }
    }

    /// Handles a server's response to a query.
    pub(super) fn response(&mut self, from: NodeId, step: u64, held: Option<Held>, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get_mut(&step).filter(|open| !open.heard.contains(&from)) else { return };
        let (first, before) = (open.heard.is_empty(), open.best);
        open.best = before.max(held);
        open.progress.0.responses.push((from.0, held));
        let (key, best) = (open.request.operation.key, open.best);
        self.highest = self.highest.max(best.map_or(0, |best| best.tag.time));
        if let Some(best) = best.filter(|_| !first && before != held) {
            ctx.note(|| {
                let text = Text::new("quorum-differs").with("key", names::format_key(key));
                text.with("node", from).with("value", names::format_value(best.value))
            });
        }
        let Some(open) = self.hear(from, step, self.quorums.0) else { return };
        if open.request.operation.function == Function::Write {
            let held = Self::version(&open.request, open.best.map_or(0, |best| best.tag.time) + 1);
            let next = self.step(ctx);
            return self.tell(next, open, held, ctx);
        }
        match open.best.filter(|_| self.config.write_back) {
            Some(held) => {
                let next = self.step(ctx);
                self.tell(next, open, held, ctx);
            }
            None => self.finish(&open, open.best, ctx),
        }
    }

    /// Handles a server's acknowledgment of a write.
    pub(super) fn ack(&mut self, from: NodeId, step: u64, ctx: &mut Ctx<'_, Self>) {
        if let Some(open) = self.hear(from, step, self.quorums.1) {
            self.finish(&open, open.tells, ctx);
        }
    }

    fn finish(&mut self, open: &Open, held: Option<Held>, ctx: &mut Ctx<'_, Self>) {
        let asked = open.request.operation;
        let tag = held.unwrap_or_default().tag;
        let wrote = asked.function == Function::Write;
        self.done = Some(Done { operation: open.operation, key: asked.key, tag, wrote });
        self.completed.0.push(Record { ended: Some(ctx.elapsed()), ..open.record(0) });
        let before = open.request.session;
        if wrote {
            return reply(&open.request, Answer::Ok(None), session(tag, asked.key), ctx);
        }
        if before > 0 && before & KEY == asked.key % KEY {
            let missed = tag.time < before >> 16;
            self.checked = (self.checked.0 + 1, self.checked.1 + u64::from(missed));
            if missed {
                ctx.note(|| {
                    Text::new("quorum-misses")
                        .with("key", names::format_key(asked.key))
                        .with("client", open.request.client)
                });
            }
        }
        reply(&open.request, Answer::Ok(held.map(|held| held.value)), before | KEY, ctx);
    }

    /// Contacts fallback servers in place of those that have not responded in this step (sloppy quorum).
    pub(super) fn replace_silent(&mut self, step: u64, ctx: &mut Ctx<'_, Self>) {
        let homes = self.homes().len();
        let (servers, patience) = (std::sync::Arc::clone(&self.servers), self.config.patience);
        let Some(open) = self.open.get_mut(&step) else { return };
        let silent = |node: &&NodeId| !open.heard.contains(node);
        let count = open.asked.iter().filter(silent).count();
        let away: Vec<NodeId> = servers[..homes].iter().filter(silent).copied().collect();
        let others: Vec<NodeId> =
            servers.iter().filter(|node| !open.asked.contains(node)).take(count).copied().collect();
        for (home, other) in away.iter().cycle().zip(others) {
            let key = open.request.operation.key;
            let message = match open.tells {
                Some(held) => Quorum::Write(step, Update { key, held, home: Some(*home) }),
                None => Quorum::Read(step, key),
            };
            ctx.note(|| Text::new("quorum-stands-in").with("home", *home).with("other", other));
            ctx.send(other, Envelope::Server(message));
            open.asked.push(other);
        }
        if open.asked.len() < servers.len() {
            ctx.set_timer(patience, Timer::Silent(step));
        }
    }
}

fn reply(request: &Request, answer: Answer, session: u64, ctx: &mut Ctx<'_, Server>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}
