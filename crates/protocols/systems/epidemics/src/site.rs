//! A site accepts writes, spreads rumors, runs anti-entropy and keeps death certificates.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, Node, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::items::{Item, Items};
use super::message::{Epidemic, Novelty, Rumor, Version, VersionedValue};
use super::near::PeerSelector;
use super::rumor::Hot;
use super::scene::Trail;
use super::{Config, PlantedBug, Repair, RumorMode, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::names;
use netsplit_parts::overwrites::{LostWrites, WriteOrigin};

const PHASE: Purpose = Purpose::named("epidemics.phase");
const PARTNER: Purpose = Purpose::named("epidemics.partner");
const COIN: Purpose = Purpose::named("epidemics.coin");
const ANTI_ENTROPY_PARTNER: Purpose = Purpose::named("epidemics.anti_entropy");
const KEEPER: Purpose = Purpose::named("epidemics.keeper");

/// The items on a site's disk.
#[derive(Clone, Debug, Default)]
pub struct Disk(Map<u64, VersionedValue>);

impl Storage for Disk {
    /// A key and its new item, or `None` to remove it.
    type Write = (u64, Option<VersionedValue>);
    fn apply(&mut self, (key, versioned): Self::Write) {
        match versioned {
            Some(versioned) => drop(self.0.insert(key, versioned)),
            None => drop(self.0.remove(&key)),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A cycle begins.
    Cycle,
    /// An anti-entropy round is due.
    AntiEntropy,
    /// This key's death certificate may have expired.
    Expire(u64),
}

#[derive(Clone, Debug)]
pub struct Site {
    pub(super) config: Arc<Config>,
    peer_selector: PeerSelector,
    pub(super) sites: u32,
    /// The offset of this site's cycles, so that sites do not act in lockstep.
    phase: Nanos,
    pub(super) items: Items,
    is_cycle_timer_set: bool,
    /// The last cycle with incoming contacts.
    contact_cycle: u64,
    /// The number of incoming contacts in that cycle.
    incoming_contacts: u32,
    /// The number of extra peers tried in this cycle after rejections.
    hunt_attempts: u32,
    /// The number of update copies sent.
    pub(super) sent: u64,
    /// The number of copies in the latest contact with each peer, which a rejection takes back from `sent`.
    /// It is `None` if no site has a connection limit, which saves memory in a large cluster.
    offered_copies: Option<Map<NodeId, u64>>,
    anti_entropy_rounds: u64,
    ticket: u64,
    awaiting_sync: Map<u64, Request>,
    /// The items that the latest event stored, for the invariant checks.
    pub(super) stored_items: Vec<(u64, VersionedValue)>,
    /// The keys for which the latest event brought a version older than a dormant death certificate.
    pub(super) stale_keys: Vec<u64>,
    pub(super) trail: DisplayOnly<Trail>,
    pub(super) lost_writes: DisplayOnly<LostWrites>,
}

impl Site {
    pub(super) fn new(
        config: Arc<Config>,
        peer_selector: PeerSelector,
        sites: u32,
        has_limits: bool,
    ) -> Self {
        Self {
            config,
            peer_selector,
            sites,
            phase: 0,
            items: Items::default(),
            is_cycle_timer_set: false,
            contact_cycle: 0,
            incoming_contacts: 0,
            hunt_attempts: 0,
            sent: 0,
            offered_copies: has_limits.then(Map::new),
            anti_entropy_rounds: 0,
            ticket: 0,
            awaiting_sync: Map::new(),
            stored_items: Vec::new(),
            stale_keys: Vec::new(),
            trail: DisplayOnly::default(),
            lost_writes: DisplayOnly::default(),
        }
    }

    pub fn items(&self) -> &Map<u64, Item> {
        &self.items
    }

    /// How many copies of updates it has sent, as rumors or by mail.
    pub fn sent(&self) -> u64 {
        self.sent
    }

    fn cycle(&self, ctx: &Ctx<'_, Self>) -> u64 {
        self.cycle_at(ctx.elapsed())
    }

    /// The cycle number at a given elapsed time.
    fn cycle_at(&self, elapsed: Nanos) -> u64 {
        (elapsed + self.phase) / self.config.cycle
    }

    /// Whether a rumor arrived in the cycle at `elapsed`. The site starts spreading it in the next cycle.
    pub(super) fn just_received_rumor(&self, elapsed: Nanos) -> bool {
        let cycle = self.cycle_at(elapsed);
        self.items.has_hot_rumors()
            && self.items.values().any(|item| item.arrival_cycle >= cycle && item.hot.is_some())
    }

    /// Sets the timer for the next cycle, unless it is already set.
    fn schedule_cycle(&mut self, ctx: &mut Ctx<'_, Self>) {
        if !self.is_cycle_timer_set {
            self.is_cycle_timer_set = true;
            let remaining = self.config.cycle - (ctx.elapsed() + self.phase) % self.config.cycle;
            ctx.set_timer(remaining, Timer::Cycle);
        }
    }

    /// Stores an item if its version is higher and the disk has room, and returns whether it did.
    fn store_if_newer(&mut self, key: u64, versioned: VersionedValue, ctx: &mut Ctx<'_, Self>) -> bool {
        if let Some(local_copy) = self.items.get(&key).map(|item| item.versioned) {
            let is_reactivated =
                versioned.value.is_none() && versioned.activated_at > local_copy.activated_at;
            if local_copy.version > versioned.version
                || local_copy.version == versioned.version && !is_reactivated
            {
                self.reactivate_certificate(key, versioned.version, ctx);
                return false;
            }
        }
        // Without a certificate, a deletion leaves nothing behind.
        let stored = (versioned.value.is_some() || self.config.certificates).then_some(versioned);
        if ctx.write((key, stored)).is_err() {
            return false;
        }
        self.stored_items.push((key, versioned));
        if let Some(replaced) = self.items.get(&key) {
            self.lost_writes.overwrite(key, *replaced.versioned.origin, *versioned.origin, ctx);
        }
        if stored.is_none() {
            self.items.items_mut().remove(&key);
            return true;
        }
        let hot = (self.config.rumors != RumorMode::Off).then(Hot::default);
        let item = Item { versioned, arrival_cycle: self.cycle(ctx), hot, dormant: false };
        self.items.items_mut().insert(key, item);
        if hot.is_some() {
            self.schedule_cycle(ctx);
        }
        if versioned.value.is_none() {
            let age = ctx.clock().saturating_sub(versioned.activated_at);
            ctx.set_timer(self.config.certificate_for.saturating_sub(age), Timer::Expire(key));
        }
        true
    }

    /// Reactivates a dormant death certificate if this version of its key is older.
    fn reactivate_certificate(&mut self, key: u64, version: Version, ctx: &mut Ctx<'_, Self>) {
        let is_dormant_and_newer = |item: &&Item| item.dormant && version < item.versioned.version;
        let Some(local_copy) = self.items.get(&key).filter(is_dormant_and_newer).map(|item| item.versioned)
        else {
            return;
        };
        if ctx.disk_is_full() {
            return;
        }
        self.stale_keys.push(key);
        if self.config.broken != PlantedBug::CertificateStaysDormant {
            let activated_at = ctx.clock().max(local_copy.activated_at + 1);
            self.store_if_newer(key, VersionedValue { activated_at, ..local_copy }, ctx);
            ctx.notable(|| Text::new("epidemics-awakens").with("key", names::format_key(key)));
        }
    }

    /// Expires a death certificate. A few retention sites keep it as dormant, and the others delete it.
    fn expire(&mut self, key: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(item) = self.items.items_mut().get_mut(&key).filter(|item| item.versioned.value.is_none())
        else {
            return;
        };
        let age = ctx.clock().saturating_sub(item.versioned.activated_at);
        let active_for = self.config.certificate_for;
        let kept_for = active_for.saturating_add(self.config.dormant_for);
        let me = ctx.me().0;
        let version = draw::join(item.versioned.version.time, u64::from(item.versioned.version.node));
        let is_retention_site = (0..u64::from(self.config.keepers))
            .any(|which| draw::below(draw::keyed(version ^ KEEPER.0, which), self.sites) == me);
        if age < active_for {
            ctx.set_timer(active_for - age, Timer::Expire(key));
        } else if is_retention_site && age < kept_for {
            item.dormant = true;
            item.hot = None;
            ctx.set_timer(kept_for - age, Timer::Expire(key));
        } else if ctx.write((key, None)).is_ok() {
            self.items.items_mut().remove(&key);
        } else {
            ctx.set_timer(self.config.cycle, Timer::Expire(key));
        }
    }

    fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let version = Version { time: ctx.clock(), node: ctx.me().0 };
        let activated_at = ctx.clock();
        let origin = WriteOrigin::new(self.items.get(&op.key).map(|item| *item.versioned.origin), ctx);
        let versioned = match op.function {
            Function::Read => {
                let value = self.items.get(&op.key).and_then(|item| item.versioned.value);
                return request.reply(Answer::Ok(value), ctx);
            }
            Function::Write | Function::Delete if ctx.disk_is_full() => {
                return request.reply(Answer::Refused(Cause::Error), ctx);
            }
            Function::Write => VersionedValue { version, value: Some(op.value), activated_at, origin },
            Function::Delete => VersionedValue { version, value: None, activated_at, origin },
            _ => return request.reply(Answer::Refused(Cause::Unavailable), ctx),
        };
        let is_stored = self.store_if_newer(op.key, versioned, ctx);
        if is_stored && self.config.mail {
            let me = ctx.me().0;
            self.sent += u64::from(self.sites - 1);
            let others = (0..self.sites).filter(|other| *other != me).map(NodeId);
            ctx.send_all(others, &Envelope::Server(Epidemic::Mail(op.key, versioned)));
        }
        self.ticket += 1;
        self.awaiting_sync.insert(self.ticket, request);
        self.lost_writes.accept(op.key, *origin, is_stored, self.ticket);
        ctx.sync(self.ticket);
    }

    /// Returns the hot rumors for this cycle, except those in `peer_rumors`, and counts them as sent.
    fn outgoing_rumors(&mut self, cycle: u64, peer_rumors: &[Rumor]) -> Arc<[Rumor]> {
        if !self.items.has_hot_rumors() {
            return Arc::default();
        }
        let to_rumor = |(key, item): (&u64, &Item)| {
            let hot = item.hot?;
            let peer_has_it =
                peer_rumors.iter().any(|other| (other.key, other.versioned) == (*key, item.versioned));
            // A rumor spreads from the cycle after its arrival.
            (item.arrival_cycle < cycle && !peer_has_it).then_some(Rumor {
                key: *key,
                versioned: item.versioned,
                count: hot.count,
            })
        };
        let rumors: Arc<[Rumor]> = self.items.iter().filter_map(to_rumor).collect();
        self.sent += rumors.len() as u64;
        if !self.config.feedback {
            self.record_contact(rumors.iter().map(|rumor| (rumor.key, rumor.versioned.version)), false);
        }
        rumors
    }

    /// Records a contact for these rumors, and whether they were new to the peer.
    fn record_contact(&mut self, rumors: impl Iterator<Item = (u64, Version)>, was_new: bool) {
        for (key, version) in rumors {
            if let Some(hot) = self.items.rumor(key, version) {
                hot.had_contact = true;
                hot.was_news |= was_new;
            }
        }
    }

    /// Contacts a random peer. Each hunting attempt in a cycle uses a different draw.
    fn contact_peer(&mut self, cycle: u64, ctx: &mut Ctx<'_, Self>) {
        let sent_before = self.sent;
        let message = match self.config.rumors {
            RumorMode::Push => Epidemic::Push(self.outgoing_rumors(cycle, &[])),
            RumorMode::Pull => Epidemic::Pull,
            RumorMode::PushPull => Epidemic::Exchange(self.outgoing_rumors(cycle, &[])),
            RumorMode::Off => return,
        };
        if matches!(&message, Epidemic::Push(rumors) if rumors.is_empty()) {
            return;
        }
        let occasion = draw::join(cycle, u64::from(self.hunt_attempts));
        let partner =
            self.peer_selector.partner(ctx.me().0, |which| ctx.draw(PARTNER, draw::join(occasion, which)));
        if let Some(offered) = &mut self.offered_copies {
            offered.insert(NodeId(partner), self.sent - sent_before);
        }
        ctx.send(NodeId(partner), Envelope::Server(message));
    }

    /// Handles a rejected contact, which does not count, and hunts for another peer if the limit allows.
    fn handle_busy(&mut self, from: NodeId, cycle: u64, ctx: &mut Ctx<'_, Self>) {
        // A rejection can arrive twice, after a restart, or when other rumors are hot.
        if let Some(offered) = &mut self.offered_copies {
            self.sent -= offered.remove(&from).unwrap_or(0);
        }
        for item in
            self.items.items_mut().iter_mut().map(|(_, item)| item).filter(|item| item.arrival_cycle < cycle)
        {
            // Without feedback, the contact was recorded when the rumor was sent.
            if !self.config.feedback
                && let Some(hot) = &mut item.hot
            {
                hot.had_contact = false;
            }
        }
        if self.hunt_attempts < self.config.hunt {
            self.hunt_attempts += 1;
            self.contact_peer(cycle, ctx);
        }
    }

    /// Starts a cycle: applies the stopping rule to the last one, and contacts a peer.
    fn begin_cycle(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.is_cycle_timer_set = false;
        self.hunt_attempts = 0;
        let cycle = self.cycle(ctx);
        if self.items.has_hot_rumors() {
            for (key, item) in self.items.items_mut().iter_mut() {
                let coin = || draw::below(ctx.draw(COIN, draw::join(cycle, *key)), self.config.k) == 0;
                let Some(hot) = &mut item.hot else { continue };
                let stays_hot = hot.end_cycle(&self.config, coin);
                if !stays_hot {
                    item.hot = None;
                }
            }
        }
        self.contact_peer(cycle, ctx);
        if self.items.has_hot_rumors() || matches!(self.config.rumors, RumorMode::Pull | RumorMode::PushPull)
        {
            self.schedule_cycle(ctx);
        }
    }

    /// Counts an incoming contact, and returns whether it is within the connection limit.
    fn admit_contact(&mut self, cycle: u64) -> bool {
        if self.contact_cycle != cycle {
            self.contact_cycle = cycle;
            self.incoming_contacts = 0;
        }
        self.incoming_contacts += 1;
        self.config.connections == 0 || self.incoming_contacts <= self.config.connections
    }

    /// Stores incoming rumors and sends feedback on each.
    fn handle_rumors(&mut self, from: NodeId, rumors: &[Rumor], cycle: u64, ctx: &mut Ctx<'_, Self>) {
        let mut feedback = Vec::with_capacity(rumors.len());
        for Rumor { key, versioned, count } in rumors {
            // A rumor that arrived during this cycle still counts as new.
            let known_copy = self
                .items
                .get(key)
                .copied()
                .filter(|item| item.versioned.version >= versioned.version && item.arrival_cycle < cycle);
            let local_rumor = known_copy
                .filter(|item| item.versioned.version == versioned.version)
                .and_then(|item| item.hot);
            self.store_if_newer(*key, *versioned, ctx);
            // If both sites are spreading it, `minimize` increments only the lower counter.
            let novelty = match local_rumor {
                Some(local) if self.config.minimize && local.count < *count => Novelty::CountedByRecipient,
                _ if known_copy.is_some() => Novelty::Known,
                _ => Novelty::New,
            };
            feedback.push((*key, versioned.version, novelty));
            // With push-pull, this site's own copy of the rumor would have been unnecessary too.
            let counts_here = local_rumor.is_some_and(|local| !self.config.minimize || local.count <= *count);
            if counts_here && self.config.rumors == RumorMode::PushPull && self.config.feedback {
                self.record_contact(std::iter::once((*key, versioned.version)), false);
            }
        }
        if self.config.feedback && !feedback.is_empty() {
            ctx.send(from, Envelope::Server(Epidemic::Feedback(feedback.into())));
        }
    }

    fn handle_gossip(&mut self, from: NodeId, message: &Epidemic, ctx: &mut Ctx<'_, Self>) {
        let cycle = self.cycle(ctx);
        match message {
            Epidemic::Mail(key, versioned) => {
                self.store_if_newer(*key, *versioned, ctx);
            }
            Epidemic::Push(_) | Epidemic::Pull | Epidemic::Exchange(_) if !self.admit_contact(cycle) => {
                ctx.send(from, Envelope::Server(Epidemic::Busy));
            }
            Epidemic::Push(rumors) | Epidemic::Rumors(rumors) => self.handle_rumors(from, rumors, cycle, ctx),
            Epidemic::Pull => self.answer_pull(from, &[], cycle, ctx),
            Epidemic::Exchange(rumors) => {
                self.answer_pull(from, rumors, cycle, ctx);
                self.handle_rumors(from, rumors, cycle, ctx);
            }
            Epidemic::Feedback(feedback) => {
                for (key, version, novelty) in feedback.iter() {
                    if *novelty != Novelty::CountedByRecipient {
                        self.record_contact(std::iter::once((*key, *version)), *novelty == Novelty::New);
                    }
                }
            }
            Epidemic::Busy => self.handle_busy(from, cycle, ctx),
            Epidemic::Versions(peer_versions) => self.handle_versions(from, peer_versions, ctx),
            Epidemic::Repair(items, requested_keys) => {
                let mut repaired = 0_u64;
                for (key, versioned) in items.iter() {
                    if self.store_if_newer(*key, *versioned, ctx) {
                        repaired += 1;
                    }
                }
                if repaired > 0 {
                    ctx.note(|| Text::new("epidemics-repaired").with("count", repaired).with("peer", from));
                }
                let wanted = |key: &u64| self.items.get(key).map(|item| (*key, item.versioned));
                let wanted: Arc<[(u64, VersionedValue)]> = requested_keys.iter().filter_map(wanted).collect();
                if !wanted.is_empty() {
                    ctx.send(from, Envelope::Server(Epidemic::Repair(wanted, Arc::new([]))));
                }
            }
        }
    }

    /// Responds to a pull with the hot rumors, except those that the peer has just sent.
    fn answer_pull(&mut self, to: NodeId, peer_rumors: &[Rumor], cycle: u64, ctx: &mut Ctx<'_, Self>) {
        let rumors = self.outgoing_rumors(cycle, peer_rumors);
        if !rumors.is_empty() {
            ctx.send(to, Envelope::Server(Epidemic::Rumors(rumors)));
        }
    }

    /// Runs anti-entropy by comparing a peer's versions with the local items.
    fn handle_versions(&mut self, from: NodeId, peer_versions: &[(u64, Version)], ctx: &mut Ctx<'_, Self>) {
        let peer_version = |key: &u64| {
            peer_versions.binary_search_by_key(key, |(key, _)| *key).ok().map(|index| peer_versions[index].1)
        };
        let (sends_items, requests_items) = match self.config.anti_entropy {
            Repair::Off => (false, false),
            Repair::Push => (false, true),
            Repair::Pull => (true, false),
            Repair::PushPull => (true, true),
        };
        peer_versions.iter().for_each(|(key, version)| self.reactivate_certificate(*key, *version, ctx));
        let newer = self.items.iter().filter(|(key, item)| {
            sends_items
                && !item.dormant
                && peer_version(key).is_none_or(|version| version < item.versioned.version)
        });
        let newer: Arc<[(u64, VersionedValue)]> = newer.map(|(key, item)| (*key, item.versioned)).collect();
        let is_missing = |key: &u64, version: &Version| {
            self.items.get(key).is_none_or(|item| item.versioned.version < *version)
        };
        let requested_keys =
            peer_versions.iter().filter(|(key, version)| requests_items && is_missing(key, version));
        let requested_keys: Arc<[u64]> = requested_keys.map(|(key, _)| *key).collect();
        if !newer.is_empty() || !requested_keys.is_empty() {
            ctx.send(from, Envelope::Server(Epidemic::Repair(newer, requested_keys)));
        }
    }
}

impl Node for Site {
    type Message = Envelope<Epidemic>;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        let random_phase = ctx.draw(PHASE, 0) % self.config.cycle;
        self.phase = if self.config.together { 0 } else { random_phase };
        let every = self.config.anti_entropy_every;
        if self.config.anti_entropy != Repair::Off {
            ctx.set_timer(ctx.draw(PHASE, 1) % every + 1, Timer::AntiEntropy);
        }
        let deleted_keys: Vec<u64> = self
            .items
            .iter()
            .filter(|(_, item)| item.versioned.value.is_none())
            .map(|(key, _)| *key)
            .collect();
        deleted_keys.into_iter().for_each(|key| self.expire(key, ctx));
        if matches!(self.config.rumors, RumorMode::Pull | RumorMode::PushPull) {
            self.schedule_cycle(ctx);
        }
    }

    /// Items survive a restart, but their rumor state does not.
    fn recall(&mut self, disk: &Disk) -> bool {
        let item = |versioned| Item { versioned, ..Item::default() };
        self.items = disk.0.iter().map(|(key, versioned)| (*key, item(*versioned))).collect();
        true
    }

    fn receive(&mut self, from: NodeId, message: Self::Message, ctx: &mut Ctx<'_, Self>) {
        self.stored_items.clear();
        self.stale_keys.clear();
        let is_repair = matches!(message, Envelope::Server(Epidemic::Repair(..)));
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => self.handle_gossip(from, &message, ctx),
        }
        if !self.stored_items.is_empty() {
            self.trail.record(&self.stored_items, from.0, is_repair, ctx.elapsed());
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.stored_items.clear();
        self.stale_keys.clear();
        match timer {
            Timer::Cycle => self.begin_cycle(ctx),
            Timer::Expire(key) => self.expire(key, ctx),
            Timer::AntiEntropy => {
                self.anti_entropy_rounds += 1;
                let active_items = self.items.iter().filter(|(_, item)| !item.dormant);
                let versions: Arc<[(u64, Version)]> =
                    active_items.map(|(key, item)| (*key, item.versioned.version)).collect();
                let random =
                    |which| ctx.draw(ANTI_ENTROPY_PARTNER, draw::join(self.anti_entropy_rounds, which));
                let partner = self.peer_selector.partner(ctx.me().0, random);
                ctx.send(NodeId(partner), Envelope::Server(Epidemic::Versions(versions)));
                ctx.set_timer(self.config.anti_entropy_every, Timer::AntiEntropy);
            }
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.lost_writes.acknowledge(ticket, ctx);
        let later = self.awaiting_sync.split_off(&(ticket + 1));
        for (_, request) in std::mem::replace(&mut self.awaiting_sync, later) {
            request.reply(Answer::Ok(None), ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Self::Message) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        digest::of(&[
            self.items.digest(),
            self.sent,
            self.anti_entropy_rounds,
            self.awaiting_sync.len() as u64,
        ])
    }

    fn heap_bytes(&self) -> usize {
        self.items.len() * (size_of::<Item>() + 8)
            + self.awaiting_sync.len() * size_of::<Request>()
            + self.offered_copies.as_ref().map_or(0, Map::len) * size_of::<(NodeId, u64)>()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::site(self, status, detail)
    }
}
