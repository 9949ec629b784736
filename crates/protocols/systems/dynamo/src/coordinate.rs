//! Coordination of gets and puts (sections 4.5, 4.6 and 5 of the paper), request forwarding, and hinted
//! handoff.
//!
//! A key's preference list orders all nodes. Its first N nodes are the key's "homes". If a home has failed, a later
//! node stands in for it and stores a hinted replica. A quorum is "strict" if it contains no stand-in.

use std::sync::Arc;

use netsplit_parts::deadlines::ExpiredAttempt;
use netsplit_parts::followed_key::{RequestId, RequestKind, RequestStatus};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;

use super::message::{Dynamo, GetResult, ObjectRequest, PutOutcome};
use super::params::{PlantedBug, Storage, Versioning, Writer};
use super::server::{AckedPut, AfterSync, AnsweredGet, DeletedHint, Server, Timer};
use super::store::StoreWrite;
use super::version::{self, ClockEntry, Version, Versions, WriterId, counter_of, merged};
use super::view::cart_text;

/// One of the first N healthy nodes of a preference list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Holder {
    pub node: NodeId,
    /// The failed replica that it stands in for, if any.
    pub home: Option<u32>,
}

#[derive(Clone, Debug)]
pub(crate) struct PendingRequest {
    /// The node to respond to, and its tag for the request.
    pub requester: (NodeId, u64),
    pub key: u64,
    timeouts: u32,
    pub state: RequestState,
}

/// The state of a request, by kind.
#[derive(Clone, Debug)]
pub(crate) enum RequestState {
    Get {
        /// The replicas that have not responded.
        waiting: Vec<NodeId>,
        /// The responses, in order of arrival.
        responses: Vec<(NodeId, Versions)>,
        /// The read quorum R.
        quorum: usize,
        answered: bool,
    },
    Put {
        version: Version,
        /// The versions to send: the new one and its siblings.
        versions: Versions,
        /// The replicas that have not acknowledged.
        waiting: Vec<Holder>,
        acked: Vec<Holder>,
        /// The write quorum W.
        quorum: usize,
        answered: bool,
    },
    /// A request that was forwarded to another coordinator.
    Forwarded {
        request: ObjectRequest,
        /// The coordinator.
        to: NodeId,
    },
}

impl Server {
    /// An object's current replicas: the first N healthy nodes of its preference list.
    fn holders(&self, key: u64) -> Vec<Holder> {
        let partition = self.partition(key);
        let (list, homes) = (self.ring.list(partition), self.ring.homes(partition));
        let healthy_homes = homes.iter().filter(|node| self.is_healthy(**node));
        let mut holders: Vec<Holder> =
            healthy_homes.map(|node| Holder { node: NodeId(*node), home: None }).collect();
        if self.config.hinted_handoff {
            let failed_homes = homes.iter().filter(|node| !self.is_healthy(**node));
            let stand_ins = list[homes.len()..].iter().filter(|node| self.is_healthy(**node));
            let pairs = failed_homes.zip(stand_ins);
            holders.extend(pairs.map(|(home, node)| Holder { node: NodeId(*node), home: Some(*home) }));
        }
        holders
    }

    fn open_request(
        &mut self,
        requester: (NodeId, u64),
        key: u64,
        state: RequestState,
        ctx: &mut Ctx<'_, Self>,
    ) -> u64 {
        let id = self.next_operation_id(ctx);
        self.track_request(RequestId { key, id }, requester.0, &state, ctx);
        self.in_flight.insert(id, PendingRequest { requester, key, timeouts: 0, state });
        id
    }

    fn set_deadline(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(pending) = self.in_flight.get(&id) else { return };
        let now = ctx.elapsed();
        self.deadlines.push(now.saturating_add(self.config.patience), id, pending.timeouts);
        self.arm_deadline_timer(now, ctx);
    }

    fn arm_deadline_timer(&mut self, now: Nanos, ctx: &mut Ctx<'_, Self>) {
        if let Some(delay) = self.deadlines.arm(now) {
            ctx.set_timer(delay, Timer::Deadline);
        }
    }

    /// Coordinates a request, or forwards it to a suitable coordinator.
    pub(super) fn coordinate(
        &mut self,
        requester: (NodeId, u64),
        key: u64,
        object_request: ObjectRequest,
        is_forwarded: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let holders = self.holders(key);
        let is_holder = |node: NodeId| holders.iter().any(|holder| holder.node == node);
        let uses_vector_clocks = self.plan.config.versioning != Versioning::Timestamps;
        let local = is_holder(self.me).then_some(self.me);
        let coordinator = match &object_request {
            _ if is_forwarded => Some(self.me),
            ObjectRequest::Get if self.is_client() => Some(self.me),
            // Any node can assign a physical timestamp.
            ObjectRequest::Put { .. } if !uses_vector_clocks => Some(self.me),
            ObjectRequest::Put { fastest, .. } if self.config.writer == Writer::Fastest => {
                fastest.filter(|node| is_holder(*node)).or(local)
            }
            ObjectRequest::Put { .. } => None,
            ObjectRequest::Get => local,
        };
        match coordinator.or(holders.first().map(|holder| holder.node)) {
            None => self.refuse(requester, &object_request, ctx),
            Some(node) if node == self.me => {
                self.coordinated_requests += 1;
                match object_request {
                    ObjectRequest::Get => self.get(requester, key, &holders, ctx),
                    put @ ObjectRequest::Put { .. } => self.put(requester, key, put, holders, ctx),
                }
            }
            Some(to) => {
                let forwarded = RequestState::Forwarded { request: object_request.clone(), to };
                let id = self.open_request(requester, key, forwarded, ctx);
                if !self.is_client() {
                    ctx.note(|| cart_text("dynamo-sends-on", key).with("node", to));
                }
                self.send_request(to, id, key, object_request, true, ctx);
                self.set_deadline(id, ctx);
            }
        }
    }

    pub(super) fn send_request(
        &mut self,
        to: NodeId,
        id: u64,
        key: u64,
        object_request: ObjectRequest,
        is_forwarded: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let message = match object_request {
            ObjectRequest::Get => Dynamo::Get(id, key, is_forwarded),
            put @ ObjectRequest::Put { .. } => Dynamo::Put(id, key, put, is_forwarded),
        };
        self.send(to, message, ctx);
    }

    /// Rejects a request because too few nodes are available.
    fn refuse(
        &mut self,
        (node, tag): (NodeId, u64),
        object_request: &ObjectRequest,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let answer = match object_request {
            ObjectRequest::Get => Dynamo::GetResponse(tag, None),
            ObjectRequest::Put { .. } => Dynamo::PutResponse(tag, PutOutcome::Refused),
        };
        self.send(node, answer, ctx);
    }

    fn get(&mut self, requester: (NodeId, u64), key: u64, holders: &[Holder], ctx: &mut Ctx<'_, Self>) {
        let quorum = self.config.quorum(self.config.read, self.ring.members.len());
        if holders.len() < quorum {
            self.track_rejection(key, requester.0, RequestKind::Read(quorum), ctx);
            return self.refuse(requester, &ObjectRequest::Get, ctx);
        }
        let waiting: Vec<NodeId> = holders.iter().map(|holder| holder.node).collect();
        let others: Vec<NodeId> = waiting.iter().copied().filter(|node| *node != self.me).collect();
        let is_holder = others.len() < waiting.len();
        let state = RequestState::Get { waiting, responses: Vec::new(), quorum, answered: false };
        let id = self.open_request(requester, key, state, ctx);
        self.effects.started_get = Some((id, key));
        for node in others {
            self.send(node, Dynamo::ReadReplica(id, key), ctx);
        }
        self.set_deadline(id, ctx);
        if is_holder {
            let local_versions = self.local_versions(key);
            self.after_sync(AfterSync::CountOwnResponse(id, local_versions), ctx);
        }
    }

    pub(super) fn handle_read_response(
        &mut self,
        from: NodeId,
        id: u64,
        versions: Versions,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let Some(PendingRequest { requester, key, state, .. }) = self.in_flight.get_mut(&id) else {
            return;
        };
        let RequestState::Get { waiting, responses, quorum, answered } = state else { return };
        let Some(index) = waiting.iter().position(|node| *node == from) else { return };
        waiting.remove(index);
        responses.push((from, versions));
        let (requester, key, is_complete) = (*requester, *key, waiting.is_empty());
        self.requests.respond(RequestId { key, id }, from, true);
        if !*answered && responses.len() >= *quorum {
            *answered = true;
            self.requests.finish(RequestId { key, id }, RequestStatus::Succeeded);
            let responses = responses.clone();
            let versions = self.reconciled(&responses);
            let partition = self.partition(key);
            let is_strict = responses.iter().all(|(node, _)| self.ring.is_home(node.0, partition));
            let result = GetResult {
                context: version::context(&versions),
                versions: Arc::clone(&versions),
                fastest: responses.first().map(|(node, _)| *node),
            };
            if versions.len() > 1 {
                self.gets_with_siblings += 1;
                let count = versions.len() as u64;
                ctx.notable(|| cart_text("dynamo-diverged", key).with("count", count));
            }
            let is_strict = is_strict && self.store.history.is_empty();
            self.effects.answered_get = Some(AnsweredGet { id, key, versions, is_strict });
            self.send(requester.0, Dynamo::GetResponse(requester.1, Some(result)), ctx);
        }
        if is_complete {
            self.end_get(id, ctx);
        }
    }

    /// Merges the responses, dropping superseded versions.
    fn reconciled(&self, responses: &[(NodeId, Versions)]) -> Versions {
        let versioning = self.plan.config.versioning;
        responses
            .iter()
            .fold(Versions::default(), |latest, (_, versions)| merged(&latest, versions, versioning))
    }

    /// Ends a get once no more responses are expected, and sends read repairs to the stale replicas.
    fn end_get(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(PendingRequest { key, state: RequestState::Get { responses, .. }, .. }) =
            self.in_flight.remove(&id)
        else {
            return;
        };
        if !self.config.read_repair {
            return;
        }
        let (latest, partition) = (self.reconciled(&responses), self.partition(key));
        for (node, versions) in &responses {
            if *versions != latest && self.ring.is_home(node.0, partition) {
                self.read_repairs += 1;
                if *node != self.me {
                    ctx.note(|| cart_text("dynamo-read-repair", key).with("node", *node));
                }
                self.send(*node, Dynamo::ReadRepair(key, Arc::clone(&latest)), ctx);
            }
        }
    }

    /// Assigns the (node, counter) pair for this node's next version of an object.
    ///
    /// A counter implies all lower ones. So with dotted version vectors, if neither the context nor the local
    /// versions include the previous pair, the node starts over with the next [`WriterId::birth`].
    fn next_clock_entry(
        &mut self,
        key: u64,
        local_versions: &Versions,
        context: &[ClockEntry],
        ctx: &mut Ctx<'_, Self>,
    ) -> ClockEntry {
        let durable = self.config.storage == Storage::Durable;
        // Each start that may have forgotten counters gets its own block of births.
        let forgetful_start = if durable { self.store.born.unwrap_or(0) } else { ctx.incarnation() };
        let min_birth = forgetful_start << 12;
        let entry_with = |birth, counter| {
            let writer = WriterId { node: self.me.0, birth };
            ClockEntry { writer, counter, time: ctx.clock() }
        };
        let last_assigned =
            self.store.last_assigned.get(&key).copied().filter(|(birth, _)| *birth >= min_birth);
        let entry = match last_assigned {
            None => entry_with(min_birth, 1),
            Some((birth, counter)) => {
                let last = entry_with(birth, counter);
                let is_last_known = counter_of(context, last.writer) >= counter
                    || local_versions.iter().any(|it| it.knows(&last));
                let uses_dots = self.plan.config.versioning == Versioning::DottedVersionVectors;
                if uses_dots && !is_last_known {
                    entry_with(birth + 1, 1)
                } else {
                    entry_with(birth, counter + 1)
                }
            }
        };
        self.write(StoreWrite::LastAssigned(key, entry.writer.birth, entry.counter), ctx);
        entry
    }

    fn put(
        &mut self,
        requester: (NodeId, u64),
        key: u64,
        put: ObjectRequest,
        mut holders: Vec<Holder>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let ObjectRequest::Put { context, items, .. } = &put else { return };
        let versioning = self.plan.config.versioning;
        if versioning != Versioning::Timestamps && !holders.iter().any(|holder| holder.node == self.me) {
            // The forwarding node disagrees with this one about which nodes have failed.
            let last = holders.pop();
            let home = last.map(|last| last.home.unwrap_or(last.node.0));
            holders.insert(0, Holder { node: self.me, home });
        }
        let quorum = self.config.quorum(self.config.write, self.ring.members.len());
        if holders.len() < quorum {
            self.track_rejection(key, requester.0, RequestKind::Write(quorum), ctx);
            return self.refuse(requester, &put, ctx);
        }
        let local_versions = if self.is_client() { Versions::default() } else { self.local_versions(key) };
        let dot = self.next_clock_entry(key, &local_versions, context, ctx);
        let past = match versioning {
            Versioning::Timestamps => Arc::new([]),
            _ => version::truncate_clock(context, dot.writer, self.plan.config.clock_limit),
        };
        let version = Version { dot, context: past, items: Arc::clone(items) };
        let new: Versions = Arc::new([version.clone()]);
        let versions = merged(&local_versions, &new, versioning);
        if !versions.contains(&version) {
            ctx.notable(|| cart_text("dynamo-older", key));
        }
        self.effects.created_version = Some((key, version.clone()));
        let local_holder = holders.iter().find(|holder| holder.node == self.me).copied();
        let state = RequestState::Put {
            version,
            versions: Arc::clone(&versions),
            waiting: holders,
            acked: Vec::new(),
            quorum,
            answered: false,
        };
        let id = self.open_request(requester, key, state, ctx);
        match local_holder {
            Some(local_holder) => {
                self.store_versions(local_holder.home, key, &versions, ctx);
                self.after_sync(AfterSync::Replicate(id), ctx);
            }
            None => self.replicate(id, ctx),
        }
    }

    /// Sends a new version to the other replicas, after the coordinator has stored it.
    pub(super) fn replicate(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let me = self.me;
        let Some(PendingRequest { state: RequestState::Put { waiting, acked, .. }, .. }) =
            self.in_flight.get_mut(&id)
        else {
            return;
        };
        acked.extend(waiting.iter().filter(|holder| holder.node == me));
        waiting.retain(|holder| holder.node != me);
        let others = waiting.clone();
        self.send_writes(id, &others, true, ctx);
        self.set_deadline(id, ctx);
        self.check_write_quorum(id, ctx);
    }

    fn send_writes(&mut self, id: u64, to: &[Holder], is_first_round: bool, ctx: &mut Ctx<'_, Self>) {
        let Some(PendingRequest { key, state: RequestState::Put { versions, .. }, .. }) =
            self.in_flight.get(&id)
        else {
            return;
        };
        let (key, versions) = (*key, Arc::clone(versions));
        for (index, holder) in to.iter().enumerate() {
            let durable = is_first_round && index == 0 && self.config.storage == Storage::OneDurable;
            self.requests.contact(RequestId { key, id }, holder.node);
            let (versions, hint) = (Arc::clone(&versions), holder.home);
            self.send(holder.node, Dynamo::WriteReplica { id, key, versions, hint, durable }, ctx);
        }
    }

    pub(super) fn handle_write_ack(&mut self, from: NodeId, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(PendingRequest { state: RequestState::Put { waiting, acked, .. }, .. }) =
            self.in_flight.get_mut(&id)
        else {
            return;
        };
        let Some(index) = waiting.iter().position(|holder| holder.node == from) else { return };
        acked.push(waiting.remove(index));
        self.check_write_quorum(id, ctx);
    }

    /// Acknowledges the put once W nodes have it.
    fn check_write_quorum(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(PendingRequest { requester, key, state, .. }) = self.in_flight.get_mut(&id) else {
            return;
        };
        let RequestState::Put { version, waiting, acked, quorum, answered, .. } = state else {
            return;
        };
        let (requester, is_complete) = (*requester, waiting.is_empty());
        acked.iter().for_each(|holder| self.requests.respond(RequestId { key: *key, id }, holder.node, true));
        if !*answered && acked.len() >= *quorum {
            *answered = true;
            self.requests.finish(RequestId { key: *key, id }, RequestStatus::Succeeded);
            let is_strict = acked.iter().all(|holder| holder.home.is_none()) && self.store.history.is_empty();
            self.effects.acked_put = Some(AckedPut { key: *key, version: version.clone(), is_strict });
            self.send(requester.0, Dynamo::PutResponse(requester.1, PutOutcome::Done), ctx);
        }
        if is_complete {
            self.close(id);
        }
    }

    /// Ends an operation.
    pub(super) fn close(&mut self, id: u64) {
        self.in_flight.remove(&id);
        let pending = &self.in_flight;
        self.deadlines
            .trim(|id, timeouts| pending.get(&id).is_some_and(|pending| pending.timeouts == timeouts));
    }

    /// Handles expired deadlines: marks the silent nodes as failed, and continues without them.
    pub(super) fn handle_deadlines(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.deadlines.timer_fired();
        let now = ctx.elapsed();
        loop {
            let requests = &self.in_flight;
            let is_current =
                |id, timeouts| requests.get(&id).is_some_and(|pending| pending.timeouts == timeouts);
            let Some(ExpiredAttempt { number: id, .. }) = self.deadlines.pop_due(now, is_current) else {
                break;
            };
            let Some(pending) = self.in_flight.get_mut(&id) else { continue };
            pending.timeouts += 1;
            let silent: Vec<NodeId> = match &pending.state {
                // Allow a second period, because the coordinator may itself be waiting for replicas.
                RequestState::Forwarded { .. } if pending.timeouts < 2 => {
                    self.set_deadline(id, ctx);
                    continue;
                }
                RequestState::Forwarded { to, .. } => vec![*to],
                RequestState::Get { waiting, .. } => waiting.clone(),
                RequestState::Put { waiting, .. } => waiting.iter().map(|holder| holder.node).collect(),
            };
            for node in &silent {
                self.suspect(*node, ctx);
            }
            self.replace_silent_nodes(id, &silent, ctx);
        }
        self.arm_deadline_timer(now, ctx);
    }

    /// Handles a broken connection: operations that wait for the peer continue without it.
    pub(super) fn on_connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        self.suspect(peer, ctx);
        let waits_for_peer = |pending: &PendingRequest| match &pending.state {
            RequestState::Forwarded { to, .. } => *to == peer,
            RequestState::Get { waiting, .. } => waiting.contains(&peer),
            RequestState::Put { waiting, .. } => waiting.iter().any(|holder| holder.node == peer),
        };
        let affected: Vec<u64> =
            self.in_flight.iter().filter(|(_, pending)| waits_for_peer(pending)).map(|(id, _)| *id).collect();
        for id in affected {
            self.replace_silent_nodes(id, &[peer], ctx);
        }
        self.retry_cart_operations(peer, ctx);
    }

    /// Replaces the silent nodes in an operation with the next healthy nodes of the preference list.
    fn replace_silent_nodes(&mut self, id: u64, silent: &[NodeId], ctx: &mut Ctx<'_, Self>) {
        let Some(key) = self.in_flight.get(&id).map(|pending| pending.key) else { return };
        let (holders, me) = (self.holders(key), self.me);
        let Some(PendingRequest { requester, state, .. }) = self.in_flight.get_mut(&id) else {
            return;
        };
        let requester = *requester;
        match state {
            RequestState::Forwarded { request: object_request, .. } => {
                let object_request = object_request.clone();
                self.close(id);
                self.coordinate(requester, key, object_request, false, ctx);
            }
            RequestState::Get { waiting, responses, answered, .. } => {
                waiting.retain(|node| !silent.contains(node));
                let was_contacted =
                    |node: &NodeId| waiting.contains(node) || responses.iter().any(|(it, _)| it == node);
                let others = holders.iter().map(|holder| holder.node).filter(|node| !was_contacted(node));
                let others: Vec<NodeId> = if *answered { Vec::new() } else { others.collect() };
                waiting.extend(&others);
                let (is_complete, answered) = (waiting.is_empty(), *answered);
                for node in others {
                    self.requests.contact(RequestId { key, id }, node);
                    self.send(node, Dynamo::ReadReplica(id, key), ctx);
                }
                if !is_complete {
                    return self.set_deadline(id, ctx);
                }
                self.end_get(id, ctx);
                if !answered {
                    self.requests.finish(RequestId { key, id }, RequestStatus::Failed);
                    self.refuse(requester, &ObjectRequest::Get, ctx);
                }
            }
            RequestState::Put { waiting, acked, answered, .. } => {
                waiting.retain(|holder| !silent.contains(&holder.node));
                let was_contacted = |holder: &Holder| {
                    waiting.iter().chain(acked.iter()).any(|other| other.node == holder.node)
                };
                let others: Vec<Holder> =
                    holders.into_iter().filter(|holder| !was_contacted(holder)).collect();
                waiting.extend(&others);
                if waiting.iter().any(|holder| holder.node == me) {
                    // The local write must finish before the version is sent anywhere.
                    return;
                }
                let (is_complete, answered) = (waiting.is_empty(), *answered);
                self.send_writes(id, &others, false, ctx);
                if !is_complete {
                    return self.set_deadline(id, ctx);
                }
                self.close(id);
                if !answered {
                    self.requests.finish(RequestId { key, id }, RequestStatus::Failed);
                    self.send(requester.0, Dynamo::PutResponse(requester.1, PutOutcome::Unknown), ctx);
                }
            }
        }
    }

    /// Sends the hinted replicas that are stored for a node.
    pub(super) fn send_hints(&mut self, node: u32, ctx: &mut Ctx<'_, Self>) {
        let for_node = self.store.hints.iter().filter(|((home, _), _)| *home == node);
        let hints: Vec<(u64, Versions)> =
            for_node.map(|((_, key), versions)| (*key, Arc::clone(versions))).collect();
        if hints.is_empty() {
            return;
        }
        ctx.notable(|| {
            netsplit_sim::view::Text::new("dynamo-hands-over")
                .with("node", NodeId(node))
                .with("count", hints.len() as u64)
        });
        for (key, versions) in hints {
            // If the target has left the ring, use the first healthy node of the preference list.
            let fallback = self.ring.list(self.partition(key)).iter().find(|node| self.is_healthy(**node));
            let to = if self.ring.members.contains(&node) { Some(node) } else { fallback.copied() };
            let Some(to) = to else { continue };
            if to == self.me.0 {
                self.store_versions(None, key, &versions, ctx);
                self.write(StoreWrite::HintedReplica(node, key, Versions::default()), ctx);
                continue;
            }
            let message = Dynamo::Handoff(key, Arc::clone(&versions));
            self.after_sync(AfterSync::Send(NodeId(to), message), ctx);
            if self.config.broken == PlantedBug::HintDeletedBeforeAck {
                self.effects.deleted_hints.push(DeletedHint { recipient: to, key, versions });
                self.write(StoreWrite::HintedReplica(node, key, Versions::default()), ctx);
            }
        }
    }

    /// Deletes a hinted replica once its handoff is acknowledged, unless it has changed since.
    pub(super) fn handle_handoff_ack(
        &mut self,
        from: NodeId,
        key: u64,
        digest: u64,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let is_acknowledged_hint = |((_, hinted), versions): &(&(u32, u64), &Versions)| {
            *hinted == key && version::digest_of(versions) == digest
        };
        let Some((home, versions)) = self
            .store
            .hints
            .iter()
            .find(is_acknowledged_hint)
            .map(|((home, _), versions)| (*home, Arc::clone(versions)))
        else {
            return;
        };
        self.effects.deleted_hints.push(DeletedHint { recipient: from.0, key, versions });
        self.write(StoreWrite::HintedReplica(home, key, Versions::default()), ctx);
        self.after_sync(AfterSync::Nothing, ctx);
    }
}
