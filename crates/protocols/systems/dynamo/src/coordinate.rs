//! Coordination of gets and puts (sections 4.5, 4.6 and 5 of the paper), request forwarding, and hinted
//! handoff.

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::Nanos;

use super::message::{Ask, Dynamo, Fate, Found};
use super::params::{Mistake, Storage, Versioning, Writer};
use super::server::{Server, Then, Timer};
use super::store::Change;
use super::version::{self, Name, Pair, Version, Versions, counted, merged};
use super::view::about;

/// One of the first N healthy nodes of a preference list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Holder {
    /// The node's id.
    pub node: NodeId,
    /// The failed replica that it stands in for, if any.
    pub home: Option<u32>,
}

/// A request in progress.
#[derive(Clone, Debug)]
pub struct Open {
    /// The node to respond to, and its tag for the request.
    pub asker: (NodeId, u64),
    /// The object's key.
    pub key: u64,
    /// The number of timeouts so far.
    rounds: u32,
    /// The state of the request.
    pub work: Work,
}

/// The state of a request, by kind.
#[derive(Clone, Debug)]
pub enum Work {
    /// A get.
    Get {
        /// The replicas that have not responded.
        waiting: Vec<NodeId>,
        /// The responses, in order of arrival.
        heard: Vec<(NodeId, Versions)>,
        /// The read quorum R.
        needs: usize,
        /// Whether the client has been answered.
        answered: bool,
    },
    /// A put.
    Put {
        /// The new version.
        version: Version,
        /// The versions to send: the new one and its siblings.
        versions: Versions,
        /// The replicas that have not acknowledged.
        waiting: Vec<Holder>,
        /// The replicas that have acknowledged.
        had: Vec<Holder>,
        /// The write quorum W.
        needs: usize,
        /// Whether the client has been answered.
        answered: bool,
    },
    /// A request that was forwarded to another coordinator.
    Elsewhere {
        /// The request.
        ask: Ask,
        /// The coordinator.
        to: NodeId,
    },
}

impl Server {
    /// An object's current replicas: the first N healthy nodes of its preference list.
    #[must_use]
    pub fn holders(&self, key: u64) -> Vec<Holder> {
        let partition = self.partition(key);
        let (list, homes) = (self.ring.list(partition), self.ring.homes(partition));
        let own = homes.iter().filter(|node| self.is_well(**node));
        let mut holders: Vec<Holder> = own.map(|node| Holder { node: NodeId(*node), home: None }).collect();
        if self.config.hinted_handoff {
            let away = homes.iter().filter(|node| !self.is_well(**node));
            let others = list[homes.len()..].iter().filter(|node| self.is_well(**node));
            let pairs = away.zip(others);
            holders.extend(pairs.map(|(home, node)| Holder { node: NodeId(*node), home: Some(*home) }));
        }
        holders
    }

    fn begin(&mut self, asker: (NodeId, u64), key: u64, work: Work, ctx: &mut Ctx<'_, Self>) -> u64 {
        let id = self.number(ctx);
        self.open.insert(id, Open { asker, key, rounds: 0, work });
        id
    }

    /// Sets an operation's next deadline.
    fn wait(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get(&id) else { return };
        let now = ctx.elapsed();
        self.late.push(now.saturating_add(self.config.patience), id, open.rounds);
        self.arm(now, ctx);
    }

    fn arm(&mut self, now: Nanos, ctx: &mut Ctx<'_, Self>) {
        if let Some(delay) = self.late.arm(now) {
            ctx.set_timer(delay, Timer::Late);
        }
    }

    /// Coordinates a request, or forwards it to a suitable coordinator.
    pub(super) fn ask(
        &mut self,
        asker: (NodeId, u64),
        key: u64,
        ask: Ask,
        sent_on: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let holders = self.holders(key);
        let is_there = |node: NodeId| holders.iter().any(|holder| holder.node == node);
        let clocks = self.plan.config.versioning != Versioning::Timestamps;
        let here = is_there(self.me).then_some(self.me);
        let coordinator = match &ask {
            _ if sent_on => Some(self.me),
            Ask::Get if self.guest.is_some() => Some(self.me),
            // Any node can assign a physical timestamp.
            Ask::Put { .. } if !clocks => Some(self.me),
            Ask::Put { fastest, .. } if self.config.writer == Writer::Fastest => {
                fastest.filter(|node| is_there(*node)).or(here)
            }
            Ask::Put { .. } => None,
            Ask::Get => here,
        };
        match coordinator.or(holders.first().map(|holder| holder.node)) {
            None => self.refuse(asker, &ask, ctx),
            Some(node) if node == self.me => {
                self.served += 1;
                match ask {
                    Ask::Get => self.get(asker, key, &holders, ctx),
                    put @ Ask::Put { .. } => self.put(asker, key, put, holders, ctx),
                }
            }
            Some(to) => {
                let elsewhere = Work::Elsewhere { ask: ask.clone(), to };
                let id = self.begin(asker, key, elsewhere, ctx);
                if self.guest.is_none() {
                    ctx.note(|| about("dynamo-sends-on", key).with("node", to));
                }
                self.send(to, id, key, ask, true, ctx);
                self.wait(id, ctx);
            }
        }
    }

    /// Sends a request to a node.
    pub(super) fn send(
        &mut self,
        to: NodeId,
        id: u64,
        key: u64,
        ask: Ask,
        sent_on: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let message = match ask {
            Ask::Get => Dynamo::Get(id, key, sent_on),
            put @ Ask::Put { .. } => Dynamo::Put(id, key, put, sent_on),
        };
        self.say(to, message, ctx);
    }

    /// Rejects a request because too few nodes are available.
    fn refuse(&mut self, (node, tag): (NodeId, u64), ask: &Ask, ctx: &mut Ctx<'_, Self>) {
        let answer = match ask {
            Ask::Get => Dynamo::Got(tag, None),
            Ask::Put { .. } => Dynamo::Stored(tag, Fate::Refused),
        };
        self.say(node, answer, ctx);
    }

    fn get(&mut self, asker: (NodeId, u64), key: u64, holders: &[Holder], ctx: &mut Ctx<'_, Self>) {
        let needs = self.config.needs(self.config.read, self.ring.members.len());
        if holders.len() < needs {
            return self.refuse(asker, &Ask::Get, ctx);
        }
        let waiting: Vec<NodeId> = holders.iter().map(|holder| holder.node).collect();
        let others: Vec<NodeId> = waiting.iter().copied().filter(|node| *node != self.me).collect();
        let here = others.len() < waiting.len();
        let work = Work::Get { waiting, heard: Vec::new(), needs, answered: false };
        let id = self.begin(asker, key, work, ctx);
        self.done.begun = Some((id, key));
        for node in others {
            self.say(node, Dynamo::Read(id, key), ctx);
        }
        self.wait(id, ctx);
        if here {
            let own = self.known(key);
            self.confirm(Then::Heard(id, own), false, ctx);
        }
    }

    /// Handles a replica's response to a read.
    pub(super) fn heard(&mut self, from: NodeId, id: u64, versions: Versions, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { asker, key, work, .. }) = self.open.get_mut(&id) else { return };
        let Work::Get { waiting, heard, needs, answered } = work else { return };
        let Some(at) = waiting.iter().position(|node| *node == from) else { return };
        waiting.remove(at);
        heard.push((from, versions));
        let (asker, key, over) = (*asker, *key, waiting.is_empty());
        if !*answered && heard.len() >= *needs {
            *answered = true;
            let heard = heard.clone();
            let versions = self.reconciled(&heard);
            let partition = self.partition(key);
            let strict = heard.iter().all(|(node, _)| self.ring.is_home(node.0, partition));
            let found = Found {
                context: version::context(&versions),
                versions: Arc::clone(&versions),
                fastest: heard.first().map(|(node, _)| *node),
            };
            if versions.len() > 1 {
                self.diverged += 1;
                let count = versions.len() as u64;
                ctx.notable(|| about("dynamo-diverged", key).with("count", count));
            }
            let strict = strict && self.store.history.is_empty();
            self.done.got = Some((id, key, versions, strict));
            self.say(asker.0, Dynamo::Got(asker.1, Some(found)), ctx);
        }
        if over {
            self.end_get(id, ctx);
        }
    }

    /// Merges the responses, dropping superseded versions.
    fn reconciled(&self, heard: &[(NodeId, Versions)]) -> Versions {
        let how = self.plan.config.versioning;
        heard.iter().fold(Versions::default(), |all, (_, versions)| merged(&all, versions, how))
    }

    /// Ends a get once no more responses are expected, and sends read repairs to the stale replicas.
    fn end_get(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { key, work: Work::Get { heard, .. }, .. }) = self.open.remove(&id) else { return };
        if !self.config.read_repair {
            return;
        }
        let (all, partition) = (self.reconciled(&heard), self.partition(key));
        for (node, versions) in &heard {
            if *versions != all && self.ring.is_home(node.0, partition) {
                self.repaired += 1;
                if *node != self.me {
                    ctx.note(|| about("dynamo-read-repair", key).with("node", *node));
                }
                self.say(*node, Dynamo::Repair(key, Arc::clone(&all)), ctx);
            }
        }
    }

    /// Assigns the (node, counter) pair for this node's next version of an object.
    ///
    /// A counter implies all lower ones. So with dotted version vectors, if neither the context nor the local
    /// versions include the previous pair, the node starts over under a new name.
    fn pair(&mut self, key: u64, known: &Versions, context: &[Pair], ctx: &mut Ctx<'_, Self>) -> Pair {
        let durable = self.config.storage == Storage::Durable;
        let least = if durable { self.store.born.unwrap_or(0) } else { ctx.incarnation() } << 12;
        let named = |birth, counter| {
            let name = Name { node: self.me.0, birth };
            Pair { name, counter, time: ctx.clock() }
        };
        let gave = self.store.gave.get(&key).copied().filter(|(birth, _)| *birth >= least);
        let pair = match gave {
            None => named(least, 1),
            Some((birth, counter)) => {
                let last = named(birth, counter);
                let seen = counted(context, last.name) >= counter || known.iter().any(|it| it.knows(&last));
                let dots = self.plan.config.versioning == Versioning::Dots;
                if dots && !seen { named(birth + 1, 1) } else { named(birth, counter + 1) }
            }
        };
        self.change(Change::Gave(key, pair.name.birth, pair.counter), ctx);
        pair
    }

    fn put(
        &mut self,
        asker: (NodeId, u64),
        key: u64,
        put: Ask,
        mut holders: Vec<Holder>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let Ask::Put { context, items, .. } = &put else { return };
        let how = self.plan.config.versioning;
        if how != Versioning::Timestamps && !holders.iter().any(|holder| holder.node == self.me) {
            // The forwarding node disagrees with this one about which nodes have failed.
            let last = holders.pop();
            let home = last.map(|last| last.home.unwrap_or(last.node.0));
            holders.insert(0, Holder { node: self.me, home });
        }
        let needs = self.config.needs(self.config.write, self.ring.members.len());
        if holders.len() < needs {
            return self.refuse(asker, &put, ctx);
        }
        let known = if self.guest.is_some() { Versions::default() } else { self.known(key) };
        let own = self.pair(key, &known, context, ctx);
        let past = match how {
            Versioning::Timestamps => Arc::new([]),
            _ => version::cut(context, own.name, self.plan.config.clock_limit),
        };
        let version = Version { own, past, items: Arc::clone(items) };
        let new: Versions = Arc::new([version.clone()]);
        let versions = merged(&known, &new, how);
        if !versions.contains(&version) {
            ctx.notable(|| about("dynamo-older", key));
        }
        self.done.made = Some((key, version.clone()));
        let own = holders.iter().find(|holder| holder.node == self.me).copied();
        let work = Work::Put {
            version,
            versions: Arc::clone(&versions),
            waiting: holders,
            had: Vec::new(),
            needs,
            answered: false,
        };
        let id = self.begin(asker, key, work, ctx);
        match own {
            Some(own) => {
                self.keep(own.home, key, &versions, ctx);
                self.confirm(Then::Spread(id), false, ctx);
            }
            None => self.spread(id, ctx),
        }
    }

    /// Sends a new version to the other replicas, after the coordinator has stored it.
    pub(super) fn spread(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let me = self.me;
        let Some(Open { work: Work::Put { waiting, had, .. }, .. }) = self.open.get_mut(&id) else { return };
        had.extend(waiting.iter().filter(|holder| holder.node == me));
        waiting.retain(|holder| holder.node != me);
        let others = waiting.clone();
        self.write(id, &others, true, ctx);
        self.wait(id, ctx);
        self.count(id, ctx);
    }

    fn write(&mut self, id: u64, to: &[Holder], first: bool, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { key, work: Work::Put { versions, .. }, .. }) = self.open.get(&id) else { return };
        let (key, versions) = (*key, Arc::clone(versions));
        for (at, holder) in to.iter().enumerate() {
            let durable = first && at == 0 && self.config.storage == Storage::OneDurable;
            let (versions, hint) = (Arc::clone(&versions), holder.home);
            self.say(holder.node, Dynamo::Write { id, key, versions, hint, durable }, ctx);
        }
    }

    /// Handles a replica's acknowledgment of a write.
    pub(super) fn written(&mut self, from: NodeId, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { work: Work::Put { waiting, had, .. }, .. }) = self.open.get_mut(&id) else { return };
        let Some(at) = waiting.iter().position(|holder| holder.node == from) else { return };
        had.push(waiting.remove(at));
        self.count(id, ctx);
    }

    /// Acknowledges the put once W nodes have it.
    fn count(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { asker, key, work, .. }) = self.open.get_mut(&id) else { return };
        let Work::Put { version, waiting, had, needs, answered, .. } = work else { return };
        let (asker, over) = (*asker, waiting.is_empty());
        if !*answered && had.len() >= *needs {
            *answered = true;
            let strict = had.iter().all(|holder| holder.home.is_none()) && self.store.history.is_empty();
            self.done.stored = Some((*key, version.clone(), strict));
            self.say(asker.0, Dynamo::Stored(asker.1, Fate::Done), ctx);
        }
        if over {
            self.close(id);
        }
    }

    /// Ends an operation.
    pub(super) fn close(&mut self, id: u64) {
        self.open.remove(&id);
        let open = &self.open;
        self.late.trim(|id, rounds| open.get(&id).is_some_and(|open| open.rounds == rounds));
    }

    /// Handles expired deadlines: marks the silent nodes as failed, and continues without them.
    pub(super) fn overdue(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.late.timer_fired();
        let now = ctx.elapsed();
        while let Some((id, _)) = {
            let open = &self.open;
            self.late.pop_due(now, |id, rounds| open.get(&id).is_some_and(|open| open.rounds == rounds))
        } {
            let Some(open) = self.open.get_mut(&id) else { continue };
            open.rounds += 1;
            let silent: Vec<NodeId> = match &open.work {
                // Allow a second period, because the coordinator may itself be waiting for replicas.
                Work::Elsewhere { .. } if open.rounds < 2 => {
                    self.wait(id, ctx);
                    continue;
                }
                Work::Elsewhere { to, .. } => vec![*to],
                Work::Get { waiting, .. } => waiting.clone(),
                Work::Put { waiting, .. } => waiting.iter().map(|holder| holder.node).collect(),
            };
            for node in &silent {
                self.suspect(*node, ctx);
            }
            self.without(id, &silent, ctx);
        }
        self.arm(now, ctx);
    }

    /// Handles a broken connection: operations that wait for the peer continue without it.
    pub(super) fn lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        self.suspect(peer, ctx);
        let waits = |open: &Open| match &open.work {
            Work::Elsewhere { to, .. } => *to == peer,
            Work::Get { waiting, .. } => waiting.contains(&peer),
            Work::Put { waiting, .. } => waiting.iter().any(|holder| holder.node == peer),
        };
        let all: Vec<u64> = self.open.iter().filter(|(_, open)| waits(open)).map(|(id, _)| *id).collect();
        for id in all {
            self.without(id, &[peer], ctx);
        }
        self.deserted(peer, ctx);
    }

    /// Replaces the silent nodes in an operation with the next healthy nodes of the preference list.
    fn without(&mut self, id: u64, silent: &[NodeId], ctx: &mut Ctx<'_, Self>) {
        let Some(key) = self.open.get(&id).map(|open| open.key) else { return };
        let (holders, me) = (self.holders(key), self.me);
        let Some(Open { asker, work, .. }) = self.open.get_mut(&id) else { return };
        let asker = *asker;
        match work {
            Work::Elsewhere { ask, .. } => {
                let ask = ask.clone();
                self.close(id);
                self.ask(asker, key, ask, false, ctx);
            }
            Work::Get { waiting, heard, answered, .. } => {
                waiting.retain(|node| !silent.contains(node));
                let asked = |node: &NodeId| waiting.contains(node) || heard.iter().any(|(it, _)| it == node);
                let others = holders.iter().map(|holder| holder.node).filter(|node| !asked(node));
                let others: Vec<NodeId> = if *answered { Vec::new() } else { others.collect() };
                waiting.extend(&others);
                let (over, answered) = (waiting.is_empty(), *answered);
                for node in others {
                    self.say(node, Dynamo::Read(id, key), ctx);
                }
                if !over {
                    return self.wait(id, ctx);
                }
                self.end_get(id, ctx);
                if !answered {
                    self.refuse(asker, &Ask::Get, ctx);
                }
            }
            Work::Put { waiting, had, answered, .. } => {
                waiting.retain(|holder| !silent.contains(&holder.node));
                let asked =
                    |holder: &Holder| waiting.iter().chain(had.iter()).any(|other| other.node == holder.node);
                let others: Vec<Holder> = holders.into_iter().filter(|holder| !asked(holder)).collect();
                waiting.extend(&others);
                if waiting.iter().any(|holder| holder.node == me) {
                    // The local write must finish before the version is sent anywhere.
                    return;
                }
                let (over, answered) = (waiting.is_empty(), *answered);
                self.write(id, &others, false, ctx);
                if !over {
                    return self.wait(id, ctx);
                }
                self.close(id);
                if !answered {
                    self.say(asker.0, Dynamo::Stored(asker.1, Fate::Unsure), ctx);
                }
            }
        }
    }

    /// Sends the hinted replicas that are stored for a node.
    pub(super) fn hand_over(&mut self, node: u32, ctx: &mut Ctx<'_, Self>) {
        let own = self.store.hints.iter().filter(|((home, _), _)| *home == node);
        let all: Vec<(u64, Versions)> =
            own.map(|((_, key), versions)| (*key, Arc::clone(versions))).collect();
        if all.is_empty() {
            return;
        }
        ctx.notable(|| {
            netsplit_sim::view::Text::new("dynamo-hands-over")
                .with("node", NodeId(node))
                .with("count", all.len() as u64)
        });
        for (key, versions) in all {
            // If the target has left the ring, use the first healthy node of the preference list.
            let heir = self.ring.list(self.partition(key)).iter().find(|node| self.is_well(**node));
            let to = if self.ring.members.contains(&node) { Some(node) } else { heir.copied() };
            let Some(to) = to else { continue };
            if to == self.me.0 {
                self.keep(None, key, &versions, ctx);
                self.change(Change::Hinted(node, key, Versions::default()), ctx);
                continue;
            }
            let message = Dynamo::Handoff(key, Arc::clone(&versions));
            self.confirm(Then::Say(NodeId(to), message), false, ctx);
            if self.config.broken == Mistake::HintGone {
                self.done.handed.push((to, key, versions));
                self.change(Change::Hinted(node, key, Versions::default()), ctx);
            }
        }
    }

    /// Deletes a hinted replica once its handoff is acknowledged, unless it has changed since.
    pub(super) fn taken(&mut self, from: NodeId, key: u64, digest: u64, ctx: &mut Ctx<'_, Self>) {
        let same = |((_, hinted), versions): &(&(u32, u64), &Versions)| {
            *hinted == key && version::digest_of(versions) == digest
        };
        let Some((home, versions)) =
            self.store.hints.iter().find(same).map(|((home, _), versions)| (*home, Arc::clone(versions)))
        else {
            return;
        };
        self.done.handed.push((from.0, key, versions));
        self.change(Change::Hinted(home, key, Versions::default()), ctx);
        self.confirm(Then::Rest, false, ctx);
    }
}
