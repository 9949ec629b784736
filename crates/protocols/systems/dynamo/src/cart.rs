//! The client library: the paper's shopping cart service.
//!
//! To add or delete an item, it gets the cart, merges the siblings, and puts the result with the get's
//! context. The merge is a union, so an added item is never lost, but a deleted one may come back.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Conditional, Function};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;

use super::coordinate::RequestState;
use super::message::{Dynamo, GetResult, ObjectRequest, PutOutcome};
use super::params::{Coordination, PlantedBug};
use super::server::{Server, Timer};
use super::version::{Version, add, delete, union, visible_items};
use super::view::{cart_text, format_items};
use netsplit_parts::client::{Answer, Request};

const BALANCER: Purpose = Purpose::named("dynamo.balancer");

/// A cart operation in progress: a get, usually followed by a put.
#[derive(Clone, Debug)]
pub(crate) struct CartOperation {
    request: Request,
    /// The node that the client chose, if any.
    chosen_node: Option<NodeId>,
    outstanding: ObjectRequest,
    /// The node that the outstanding request went to.
    to: Option<NodeId>,
    /// Whether the item to remove was in the cart.
    was_in_cart: bool,
    /// A step counter, which identifies stale timers.
    step: u32,
    /// When the client gives up (ns of elapsed time).
    deadline: Nanos,
}

impl Server {
    pub(super) fn start_cart_operation(
        &mut self,
        request: Request,
        chosen_node: Option<NodeId>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let (now, operation) = (ctx.elapsed(), request.operation);
        self.cart_operations.retain(|_, pending| pending.deadline > now);
        let deadline = if request.timeout == 0 { Nanos::MAX } else { now.saturating_add(request.timeout) };
        if operation.function == Function::Remove {
            self.effects.removed_item = Some((operation.key, operation.value));
        }
        let id = self.next_operation_id(ctx);
        self.cart_operations.insert(
            id,
            CartOperation {
                request,
                chosen_node,
                outstanding: ObjectRequest::Get,
                to: None,
                was_in_cart: false,
                step: 0,
                deadline,
            },
        );
        self.send_cart_request(id, ctx);
    }

    /// Sends the operation's next request, or retries the current one with another node.
    fn send_cart_request(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(pending) = self.cart_operations.get_mut(&id) else { return };
        pending.step += 1;
        let (step, chosen_node) = (pending.step, pending.chosen_node);
        let (key, object_request) = (pending.request.operation.key, pending.outstanding.clone());
        if self.config.coordination == Coordination::Client && chosen_node.is_none() {
            return self.coordinate((self.me, id), key, object_request, false, ctx);
        }
        let to = chosen_node.filter(|node| self.is_healthy(node.0)).or_else(|| self.pick_node(id, step, ctx));
        let Some(to) = to else { return };
        if let Some(pending) = self.cart_operations.get_mut(&id) {
            pending.to = Some(to);
        }
        self.send_request(to, id, key, object_request, false, ctx);
        ctx.set_timer(self.request_timeout(), Timer::CartTimeout(id, step));
    }

    /// How long a client waits for a node, which may have to forward the request and wait for replicas.
    pub(super) fn request_timeout(&self) -> Nanos {
        self.config.patience.saturating_mul(3)
    }

    /// The load balancer's choice among the healthy nodes: fixed per client with affinity, and random
    /// otherwise.
    fn pick_node(&self, id: u64, step: u32, ctx: &Ctx<'_, Self>) -> Option<NodeId> {
        let members = &self.ring.members;
        let count = members.len().max(1) as u32;
        let first = match self.client_index {
            Some(client) if self.config.affinity => client % count,
            _ => draw::below(ctx.draw(BALANCER, id << 8 | u64::from(step & 0xff)), count),
        };
        let member_at = |offset: u32| members.get(((first + offset) % count) as usize).copied();
        let healthy = (0..count).filter_map(member_at).find(|node| self.is_healthy(*node));
        healthy.or_else(|| member_at(step)).map(NodeId)
    }

    /// Handles a request timeout by marking the node as failed and retrying.
    pub(super) fn on_cart_timeout(&mut self, id: u64, step: u32, ctx: &mut Ctx<'_, Self>) {
        let current = self
            .cart_operations
            .get(&id)
            .filter(|pending| pending.step == step && pending.deadline > ctx.elapsed());
        let Some(to) = current.and_then(|pending| pending.to) else { return };
        self.suspect(to, ctx);
        self.send_cart_request(id, ctx);
    }

    /// Retries the operations that were waiting on a broken connection.
    pub(super) fn retry_cart_operations(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        let affected = self.cart_operations.iter().filter(|(_, pending)| pending.to == Some(peer));
        let affected: Vec<u64> = affected.map(|(id, _)| *id).collect();
        for id in affected {
            self.send_cart_request(id, ctx);
        }
    }

    /// Closes a forwarded request, and returns its original sender and tag.
    fn close_forwarded(&mut self, tag: u64) -> Option<(NodeId, u64)> {
        let pending = self
            .in_flight
            .get(&tag)
            .filter(|pending| matches!(pending.state, RequestState::Forwarded { .. }))?;
        let requester = pending.requester;
        self.close(tag);
        Some(requester)
    }

    pub(super) fn handle_get_response(
        &mut self,
        tag: u64,
        result: Option<GetResult>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        if let Some((node, tag)) = self.close_forwarded(tag) {
            return self.send(node, Dynamo::GetResponse(tag, result), ctx);
        }
        let Some(pending) =
            self.cart_operations.get(&tag).filter(|pending| pending.outstanding == ObjectRequest::Get)
        else {
            return;
        };
        let (request, operation) = (pending.request, pending.request.operation);
        // An add succeeds even if the cart cannot be read. The versions are merged later.
        if result.is_none() && operation.function != Function::Add {
            return self.finish_cart_operation(tag, Answer::Refused(Cause::Unavailable), ctx);
        }
        let GetResult { versions, context, fastest } = result.unwrap_or_default();
        let mut cart = match self.config.broken {
            PlantedBug::DropsSiblings => {
                let latest = versions.iter().max_by_key(|version| version.dot.time);
                latest.map_or_else(Vec::new, |latest: &Version| latest.items.to_vec())
            }
            _ => union(&versions),
        };
        let was_in_cart = visible_items(&cart).contains(&operation.value);
        match operation.function {
            Function::Add => add(&mut cart, operation.value),
            Function::Remove => delete(&mut cart, operation.value, self.config.deletions),
            Function::Poll => {}
            _ => return self.finish_cart_operation(tag, Answer::Refused(Cause::Error), ctx),
        }
        if versions.len() > 1 {
            let count = versions.len() as u64;
            ctx.notable(|| {
                cart_text("dynamo-merges", operation.key)
                    .with("count", count)
                    .with("items", format_items(&cart))
            });
        }
        if operation.function == Function::Poll {
            let list = ctx.store_list(&visible_items(&cart));
            self.reply(&request, Answer::Ok(Some(list)), ctx);
            if versions.len() < 2 {
                self.cart_operations.remove(&tag);
                return;
            }
        }
        self.recent.record_rewrite(operation, &versions, &cart);
        // Write the merged cart back, even for a read-only operation.
        if let Some(pending) = self.cart_operations.get_mut(&tag) {
            pending.was_in_cart = was_in_cart;
            pending.outstanding = ObjectRequest::Put { context, fastest, items: cart.into() };
        }
        self.send_cart_request(tag, ctx);
    }

    pub(super) fn handle_put_response(&mut self, tag: u64, outcome: PutOutcome, ctx: &mut Ctx<'_, Self>) {
        if let Some((node, tag)) = self.close_forwarded(tag) {
            return self.send(node, Dynamo::PutResponse(tag, outcome), ctx);
        }
        let Some(pending) =
            self.cart_operations.get(&tag).filter(|pending| pending.outstanding != ObjectRequest::Get)
        else {
            return;
        };
        if pending.request.operation.function == Function::Poll {
            self.cart_operations.remove(&tag);
            return;
        }
        let is_removal = pending.request.operation.function == Function::Remove;
        let answer = match outcome {
            PutOutcome::Done => {
                Answer::Ok(Conditional::applied_if(pending.was_in_cart).encode().filter(|_| is_removal))
            }
            PutOutcome::Refused => Answer::Refused(Cause::Unavailable),
            PutOutcome::Unknown => Answer::Unknown(Cause::Timeout),
        };
        self.finish_cart_operation(tag, answer, ctx);
    }

    fn finish_cart_operation(&mut self, id: u64, answer: Answer, ctx: &mut Ctx<'_, Self>) {
        if let Some(pending) = self.cart_operations.remove(&id) {
            self.reply(&pending.request, answer, ctx);
        }
    }

    fn reply(&mut self, request: &Request, answer: Answer, ctx: &mut Ctx<'_, Self>) {
        self.recent.record_answer(request.operation, answer, ctx.clock());
        request.reply(answer, ctx);
    }
}
