//! The store that the lease holder writes to. With fencing, it rejects requests with old tokens.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Disk, Lease, StoreState, Token, Write};
use super::node::{Node, Timer};
use super::recent::{LateRequest, StoreEvents};
use super::{Config, Guard, PlantedBug, view};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

#[derive(Clone, Debug)]
pub struct Store {
    config: Arc<Config>,
    /// Its durable state.
    pub state: StoreState,
    /// The number of writes accepted since it started, and the last one's token.
    pub(crate) accepted: (u64, Token),
    /// The number of requests rejected for an old token since it started.
    pub fenced: u64,
    /// The number of writes accepted with an old token since it started.
    pub stale: u64,
    dirty: bool,
    durable: Durable<(NodeId, Lease), Write>,
    pub(super) recent: DisplayOnly<StoreEvents>,
}

impl Store {
    pub(super) fn new(config: Arc<Config>) -> Self {
        Self {
            config,
            state: StoreState::default(),
            accepted: (0, 0),
            fenced: 0,
            stale: 0,
            dirty: false,
            durable: Durable::default(),
            recent: DisplayOnly::default(),
        }
    }

    /// Replies once the state that the reply depends on is durable.
    fn answer(&mut self, to: NodeId, answer: Lease, ctx: &mut Ctx<'_, Node>) {
        if self.dirty {
            self.dirty = false;
            let forgets = self.config.broken == PlantedBug::TokenNotPersisted;
            let token = if forgets { 0 } else { self.state.token };
            self.durable.write(Write::State(StoreState { token, ..self.state.clone() }), ctx);
        }
        if let Some((to, answer)) = self.durable.when_durable((to, answer), ctx) {
            ctx.send(to, Envelope::Server(answer));
        }
    }

    fn handle_message(&mut self, from: NodeId, message: Lease, ctx: &mut Ctx<'_, Node>) {
        self.durable.retry(ctx);
        let (request_id, token) = match &message {
            Lease::Load(request_id, token)
            | Lease::Get(request_id, token, _)
            | Lease::Put(request_id, token, ..) => (*request_id, *token),
            _ => return,
        };
        let newest = self.state.token;
        let late = LateRequest { worker: from, at: ctx.elapsed(), token, newest, overwritten: None };
        if self.config.guard == Guard::Fencing && token < newest {
            self.fenced += 1;
            ctx.count_for_scene(crate::scene::FENCED_REQUESTS);
            self.recent.late = Some(late);
            ctx.notable(|| {
                Text::new("lease-fenced").with("holder", from).with("token", token).with("newest", newest)
            });
            return self.answer(from, Lease::Fenced(request_id, newest), ctx);
        }
        // Any request, even a read, fences off older tokens.
        if token > newest {
            self.state.token = token;
            self.dirty = true;
        }
        let answer = match message {
            Lease::Get(_, _, key) => Lease::Value(request_id, self.state.document.values.get(&key).copied()),
            Lease::Put(_, _, count, document) => {
                let last = self.state.last.get_or_insert_with(from.0, || (0, 0));
                // Skip a write that a later one from the same worker has overtaken, because that one includes
                // it.
                if (token, count) > *last {
                    *last = (token, count);
                    if token < newest {
                        self.stale += 1;
                        ctx.count_for_scene(crate::scene::STALE_WRITES);
                        self.recent.overwrite(late, &self.state.document);
                        ctx.notable(|| {
                            let text = Text::new("lease-overwrites").with("holder", from);
                            text.with("token", token).with("newest", newest)
                        });
                    }
                    self.recent.written(token, token < newest, &document, ctx.elapsed());
                    self.state.document = document;
                    self.accepted = (self.accepted.0 + 1, token);
                    self.dirty = true;
                }
                Lease::Stored(request_id)
            }
            _ => Lease::Loaded(request_id, Arc::clone(&self.state.document)),
        };
        self.answer(from, answer, ctx);
    }

    /// The number of writes that wait for space on a full disk.
    pub(super) fn refused(&self) -> usize {
        self.durable.refused_writes()
    }
}

impl Role<Node> for Store {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Node>) {
        if ctx.incarnation() > 0 && disk.state.token == 0 && disk.state.last.is_empty() {
            ctx.note(|| Text::new("lease-store-starts-empty"));
        }
        self.recall(disk);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.state = disk.state.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Lease>, ctx: &mut Ctx<'_, Node>) {
        if let Envelope::Server(message) = message {
            self.handle_message(from, message, ctx);
        }
    }

    fn timer(&mut self, _: Timer, _: &mut Ctx<'_, Node>) {}

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Node>) {
        for (to, answer) in self.durable.synced(ticket) {
            ctx.send(to, Envelope::Server(answer));
        }
    }

    fn digest(&self) -> u64 {
        let last =
            self.state.last.iter().flat_map(|(node, (token, count))| [u64::from(*node), *token, *count]);
        Digest::new()
            .add(self.state.token)
            .add(self.state.document.content_digest())
            .all(last)
            .add(self.fenced)
            .end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::store(self, status, detail)
    }
}
