//! The client library: the paper's shopping cart service.
//!
//! To add or delete an item, it gets the cart, merges the siblings, and puts the result with the get's
//! context. The merge is a union, so an added item is never lost, but a deleted one may come back.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;

use super::coordinate::Work;
use super::message::{Ask, Dynamo, Fate, Found};
use super::params::{Coordination, Mistake};
use super::server::{Server, Timer};
use super::version::{Version, add, delete, shown, union};
use super::view::{about, items};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};

const BALANCER: Purpose = Purpose::named("dynamo.balancer");

/// A cart operation in progress: a get, usually followed by a put.
#[derive(Clone, Debug)]
pub struct Errand {
    request: Request,
    /// The node that the client chose, if any.
    named: Option<NodeId>,
    /// The outstanding request. `to` is the node that it went to.
    ask: Ask,
    to: Option<NodeId>,
    /// Whether the item to remove was in the cart.
    there: bool,
    /// A step counter, which identifies stale timers.
    step: u32,
    /// When the client gives up (ns of elapsed time).
    until: Nanos,
}

impl Server {
    /// Starts a cart operation.
    pub(super) fn errand(&mut self, request: Request, named: Option<NodeId>, ctx: &mut Ctx<'_, Self>) {
        let (now, asked) = (ctx.elapsed(), request.operation);
        self.errands.retain(|_, errand| errand.until > now);
        let until = if request.patience == 0 { Nanos::MAX } else { now.saturating_add(request.patience) };
        if asked.function == Function::Remove {
            self.done.removes = Some((asked.key, asked.value));
        }
        let id = self.number(ctx);
        self.errands
            .insert(id, Errand { request, named, ask: Ask::Get, to: None, there: false, step: 0, until });
        self.go(id, ctx);
    }

    /// Sends the operation's next request, or retries the current one with another node.
    fn go(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(errand) = self.errands.get_mut(&id) else { return };
        errand.step += 1;
        let (step, named) = (errand.step, errand.named);
        let (key, ask) = (errand.request.operation.key, errand.ask.clone());
        if self.config.coordination == Coordination::Client && named.is_none() {
            return self.ask((self.me, id), key, ask, false, ctx);
        }
        let to = named.filter(|node| self.is_well(node.0)).or_else(|| self.balanced(id, step, ctx));
        let Some(to) = to else { return };
        if let Some(errand) = self.errands.get_mut(&id) {
            errand.to = Some(to);
        }
        self.send(to, id, key, ask, false, ctx);
        ctx.set_timer(self.config.patience.saturating_mul(3), Timer::Silent(id, step));
    }

    /// The load balancer's choice among the healthy nodes: fixed per client with affinity, and random
    /// otherwise.
    fn balanced(&self, id: u64, step: u32, ctx: &Ctx<'_, Self>) -> Option<NodeId> {
        let members = &self.ring.members;
        let count = members.len().max(1) as u32;
        let first = match self.guest {
            Some(client) if self.config.affinity => client % count,
            _ => draw::below(ctx.draw(BALANCER, id << 8 | u64::from(step & 0xff)), count),
        };
        let from = |at: u32| members.get(((first + at) % count) as usize).copied();
        let well = (0..count).filter_map(from).find(|node| self.is_well(*node));
        well.or_else(|| from(step)).map(NodeId)
    }

    /// Handles a request timeout by marking the node as failed and retrying.
    pub(super) fn unanswered(&mut self, id: u64, step: u32, ctx: &mut Ctx<'_, Self>) {
        let same = self.errands.get(&id).filter(|errand| errand.step == step && errand.until > ctx.elapsed());
        let Some(to) = same.and_then(|errand| errand.to) else { return };
        self.suspect(to, ctx);
        self.go(id, ctx);
    }

    /// Retries the operations that were waiting on a broken connection.
    pub(super) fn deserted(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        let waits = self.errands.iter().filter(|(_, errand)| errand.to == Some(peer));
        let waits: Vec<u64> = waits.map(|(id, _)| *id).collect();
        for id in waits {
            self.go(id, ctx);
        }
    }

    /// Closes a forwarded request, and returns its original sender and tag.
    fn relayed(&mut self, tag: u64) -> Option<(NodeId, u64)> {
        let open = self.open.get(&tag).filter(|open| matches!(open.work, Work::Elsewhere { .. }))?;
        let asker = open.asker;
        self.close(tag);
        Some(asker)
    }

    /// Handles the response to a get.
    pub(super) fn got(&mut self, tag: u64, found: Option<Found>, ctx: &mut Ctx<'_, Self>) {
        if let Some((node, tag)) = self.relayed(tag) {
            return self.say(node, Dynamo::Got(tag, found), ctx);
        }
        let Some(errand) = self.errands.get(&tag).filter(|errand| errand.ask == Ask::Get) else { return };
        let (request, asked) = (errand.request, errand.request.operation);
        // An add succeeds even if the cart cannot be read. The versions are merged later.
        if found.is_none() && asked.function != Function::Add {
            return self.end(tag, Answer::Refused(Cause::Unavailable), ctx);
        }
        let Found { versions, context, fastest } = found.unwrap_or_default();
        let mut cart = match self.config.broken {
            Mistake::OneSibling => {
                let latest = versions.iter().max_by_key(|version| version.own.time);
                latest.map_or_else(Vec::new, |latest: &Version| latest.items.to_vec())
            }
            _ => union(&versions),
        };
        let there = shown(&cart).contains(&asked.value);
        match asked.function {
            Function::Add => add(&mut cart, asked.value),
            Function::Remove => delete(&mut cart, asked.value, self.config.deletions),
            Function::Poll => {}
            _ => return self.end(tag, Answer::Refused(Cause::Error), ctx),
        }
        if versions.len() > 1 {
            let count = versions.len() as u64;
            ctx.notable(|| {
                about("dynamo-merges", asked.key).with("count", count).with("items", items(&cart))
            });
        }
        if asked.function == Function::Poll {
            let list = ctx.store_list(&shown(&cart));
            self.reply(&request, Answer::Ok(Some(list)), ctx);
            if versions.len() < 2 {
                self.errands.remove(&tag);
                return;
            }
        }
        self.recent.0.record_rewrite(asked, &versions, &cart);
        // Write the merged cart back, even for a read-only operation.
        if let Some(errand) = self.errands.get_mut(&tag) {
            errand.there = there;
            errand.ask = Ask::Put { context, fastest, items: cart.into() };
        }
        self.go(tag, ctx);
    }

    /// Handles the response to a put.
    pub(super) fn stored(&mut self, tag: u64, fate: Fate, ctx: &mut Ctx<'_, Self>) {
        if let Some((node, tag)) = self.relayed(tag) {
            return self.say(node, Dynamo::Stored(tag, fate), ctx);
        }
        let Some(errand) = self.errands.get(&tag).filter(|errand| errand.ask != Ask::Get) else { return };
        if errand.request.operation.function == Function::Poll {
            self.errands.remove(&tag);
            return;
        }
        let removes = errand.request.operation.function == Function::Remove;
        let answer = match fate {
            Fate::Done => Answer::Ok(removes.then_some(u64::from(errand.there))),
            Fate::Refused => Answer::Refused(Cause::Unavailable),
            Fate::Unsure => Answer::Unsure(Cause::Timeout),
        };
        self.end(tag, answer, ctx);
    }

    fn end(&mut self, id: u64, answer: Answer, ctx: &mut Ctx<'_, Self>) {
        if let Some(errand) = self.errands.remove(&id) {
            self.reply(&errand.request, answer, ctx);
        }
    }

    fn reply(&mut self, request: &Request, answer: Answer, ctx: &mut Ctx<'_, Self>) {
        self.recent.0.record_answer(request.operation, answer, ctx.clock());
        let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
        ctx.send(request.client, ClientMessage::Reply(reply).into());
    }
}
