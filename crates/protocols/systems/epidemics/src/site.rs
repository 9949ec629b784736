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
use super::message::{Epidemic, Heard, Held, Rumor, Version};
use super::near::Near;
use super::rumor::Hot;
use super::scene::Trail;
use super::{Config, Mistake, Repair, Way, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

const PHASE: Purpose = Purpose::named("epidemics.phase");
const PARTNER: Purpose = Purpose::named("epidemics.partner");
const COIN: Purpose = Purpose::named("epidemics.coin");
const OTHER: Purpose = Purpose::named("epidemics.anti_entropy");
const KEEPER: Purpose = Purpose::named("epidemics.keeper");

/// The items on a site's disk.
#[derive(Clone, Debug, Default)]
pub struct Disk(Map<u64, Held>);

impl Storage for Disk {
    /// A key and its new item, or `None` to remove it.
    type Write = (u64, Option<Held>);
    fn apply(&mut self, (key, held): Self::Write) {
        match held {
            Some(held) => drop(self.0.insert(key, held)),
            None => drop(self.0.remove(&key)),
        }
    }
}

/// A site's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A cycle begins.
    Cycle,
    /// An anti-entropy round is due.
    Compare,
    /// This key's death certificate may have expired.
    Expire(u64),
}

/// A site.
#[derive(Clone, Debug)]
pub struct Site {
    pub(super) config: Arc<Config>,
    near: Near,
    sites: u32,
    phase: Nanos,
    pub(super) items: Items,
    ticking: bool,
    /// The last cycle with incoming contacts, and their number.
    visits: (u64, u32),
    /// The number of extra peers tried in this cycle after rejections.
    hunted: u32,
    /// The number of update copies sent.
    pub(super) sent: u64,
    compared: u64,
    ticket: u64,
    waiting: Map<u64, Request>,
    /// The items that the latest event stored, for the invariant checks.
    pub(super) taken: Vec<(u64, Held)>,
    /// The keys for which the latest event brought a version older than a dormant death certificate.
    pub(super) met: Vec<u64>,
    pub(super) trail: DisplayOnly<Trail>,
}

impl Site {
    pub(super) fn new(config: Arc<Config>, near: Near, sites: u32) -> Self {
        Self {
            config,
            near,
            sites,
            phase: 0,
            items: Items::default(),
            ticking: false,
            visits: (0, 0),
            hunted: 0,
            sent: 0,
            compared: 0,
            ticket: 0,
            waiting: Map::new(),
            taken: Vec::new(),
            met: Vec::new(),
            trail: DisplayOnly::default(),
        }
    }

    /// The stored items, by key.
    #[must_use]
    pub fn items(&self) -> &Map<u64, Item> {
        &self.items
    }

    /// How many copies of updates it has sent, as rumors or by mail.
    #[must_use]
    pub fn sent(&self) -> u64 {
        self.sent
    }

    /// The current cycle number.
    fn cycle(&self, ctx: &Ctx<'_, Self>) -> u64 {
        self.cycle_at(ctx.elapsed())
    }

    /// The cycle number at a given elapsed time.
    fn cycle_at(&self, elapsed: Nanos) -> u64 {
        (elapsed + self.phase) / self.config.cycle
    }

    /// Whether a rumor arrived in the cycle at `elapsed`. The site starts spreading it in the next cycle.
    pub(super) fn is_told(&self, elapsed: Nanos) -> bool {
        let cycle = self.cycle_at(elapsed);
        self.items.any_spreads() && self.items.values().any(|item| item.came >= cycle && item.hot.is_some())
    }

    /// Sets the timer for the next cycle, unless it is already set.
    fn tick(&mut self, ctx: &mut Ctx<'_, Self>) {
        if !std::mem::replace(&mut self.ticking, true) {
            let left = self.config.cycle - (ctx.elapsed() + self.phase) % self.config.cycle;
            ctx.set_timer(left, Timer::Cycle);
        }
    }

    /// Stores an item if its version is higher and the disk has room, and returns whether it did.
    fn take(&mut self, key: u64, held: Held, ctx: &mut Ctx<'_, Self>) -> bool {
        if let Some(known) = self.items.get(&key).map(|item| item.held) {
            let awakened = held.value.is_none() && held.awake > known.awake;
            if known.version > held.version || known.version == held.version && !awakened {
                self.meet(key, held.version, ctx);
                return false;
            }
        }
        // Without a certificate, a deletion leaves nothing behind.
        let stored = (held.value.is_some() || self.config.certificates).then_some(held);
        if ctx.write((key, stored)).is_err() {
            return false;
        }
        self.taken.push((key, held));
        if stored.is_none() {
            self.items.change().remove(&key);
            return true;
        }
        let hot = (self.config.rumors != Way::Off).then(Hot::default);
        let item = Item { held, came: self.cycle(ctx), hot, dormant: false };
        self.items.change().insert(key, item);
        if hot.is_some() {
            self.tick(ctx);
        }
        if held.value.is_none() {
            let age = ctx.clock().saturating_sub(held.awake);
            ctx.set_timer(self.config.certificate_for.saturating_sub(age), Timer::Expire(key));
        }
        true
    }

    /// Reactivates a dormant death certificate if this version of its key is older.
    fn meet(&mut self, key: u64, version: Version, ctx: &mut Ctx<'_, Self>) {
        let sleeps = |item: &&Item| item.dormant && version < item.held.version;
        let Some(known) = self.items.get(&key).filter(sleeps).map(|item| item.held) else { return };
        if ctx.disk_is_full() {
            return;
        }
        self.met.push(key);
        if self.config.broken != Mistake::SleepsOn {
            self.take(key, Held { awake: ctx.clock().max(known.awake + 1), ..known }, ctx);
            ctx.notable(|| Text::new("epidemics-awakens").with("key", names::format_key(key)));
        }
    }

    /// Expires a death certificate. A few retention sites keep it as dormant, and the others delete it.
    fn expire(&mut self, key: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(item) = self.items.change().get_mut(&key).filter(|item| item.held.value.is_none()) else {
            return;
        };
        let (age, awake) = (ctx.clock().saturating_sub(item.held.awake), self.config.certificate_for);
        let asleep = awake.saturating_add(self.config.dormant_for);
        let me = ctx.me().0;
        let version = draw::join(item.held.version.time, u64::from(item.held.version.node));
        let keeps = (0..u64::from(self.config.keepers))
            .any(|which| draw::below(draw::keyed(version ^ KEEPER.0, which), self.sites) == me);
        if age < awake {
            ctx.set_timer(awake - age, Timer::Expire(key));
        } else if keeps && age < asleep {
            (item.dormant, item.hot) = (true, None);
            ctx.set_timer(asleep - age, Timer::Expire(key));
        } else if ctx.write((key, None)).is_ok() {
            self.items.change().remove(&key);
        } else {
            ctx.set_timer(self.config.cycle, Timer::Expire(key));
        }
    }

    fn request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let (version, awake) = (Version { time: ctx.clock(), node: ctx.me().0 }, ctx.clock());
        let held = match op.function {
            Function::Read => {
                let value = self.items.get(&op.key).and_then(|item| item.held.value);
                return reply(&request, Answer::Ok(value), ctx);
            }
            Function::Write | Function::Delete if ctx.disk_is_full() => {
                return reply(&request, Answer::Refused(Cause::Error), ctx);
            }
            Function::Write => Held { version, value: Some(op.value), awake },
            Function::Delete => Held { version, value: None, awake },
            _ => return reply(&request, Answer::Refused(Cause::Unavailable), ctx),
        };
        if self.take(op.key, held, ctx) && self.config.mail {
            let me = ctx.me().0;
            self.sent += u64::from(self.sites - 1);
            let others = (0..self.sites).filter(|other| *other != me).map(NodeId);
            ctx.send_all(others, &Envelope::Server(Epidemic::Mail(op.key, held)));
        }
        self.ticket += 1;
        self.waiting.insert(self.ticket, request);
        ctx.sync(self.ticket);
    }

    /// Returns the hot rumors for this cycle, except those in `told`, and counts them as sent.
    fn hot(&mut self, cycle: u64, told: &[Rumor]) -> Arc<[Rumor]> {
        if !self.items.any_spreads() {
            return Arc::default();
        }
        let spread = |(key, item): (&u64, &Item)| {
            let hot = item.hot.filter(|_| item.came < cycle)?;
            let told = told.iter().any(|other| (other.key, other.held) == (*key, item.held));
            (!told).then_some(Rumor { key: *key, held: item.held, count: hot.count })
        };
        let all: Arc<[Rumor]> = self.items.iter().filter_map(spread).collect();
        self.sent += all.len() as u64;
        if !self.config.feedback {
            self.met(all.iter().map(|rumor| (rumor.key, rumor.held.version)), false);
        }
        all
    }

    /// Records a contact for these rumors, and whether they were new to the peer.
    fn met(&mut self, rumors: impl Iterator<Item = (u64, Version)>, news: bool) {
        for (key, version) in rumors {
            if let Some(hot) = self.items.rumor(key, version) {
                (hot.met, hot.news) = (true, hot.news | news);
            }
        }
    }

    /// Contacts a random peer. Each hunting attempt in a cycle uses a different draw.
    fn turn(&mut self, cycle: u64, ctx: &mut Ctx<'_, Self>) {
        let message = match self.config.rumors {
            Way::Push => Epidemic::Push(self.hot(cycle, &[])),
            Way::Pull => Epidemic::Pull,
            Way::PushPull => Epidemic::Exchange(self.hot(cycle, &[])),
            Way::Off => return,
        };
        if matches!(&message, Epidemic::Push(rumors) if rumors.is_empty()) {
            return;
        }
        let occasion = draw::join(cycle, u64::from(self.hunted));
        let partner = self.near.partner(ctx.me().0, |which| ctx.draw(PARTNER, draw::join(occasion, which)));
        ctx.send(NodeId(partner), Envelope::Server(message));
    }

    /// Handles a rejected contact, which does not count, and hunts for another peer if the limit allows.
    fn refused(&mut self, cycle: u64, ctx: &mut Ctx<'_, Self>) {
        for item in self.items.change().iter_mut().map(|(_, item)| item).filter(|item| item.came < cycle) {
            if let Some(hot) = &mut item.hot {
                self.sent -= u64::from(self.config.rumors != Way::Pull);
                hot.met &= self.config.feedback;
            }
        }
        if self.hunted < self.config.hunt {
            self.hunted += 1;
            self.turn(cycle, ctx);
        }
    }

    /// Starts a cycle: applies the stopping rule to the last one, and contacts a peer.
    fn begin(&mut self, ctx: &mut Ctx<'_, Self>) {
        (self.ticking, self.hunted) = (false, 0);
        let cycle = self.cycle(ctx);
        if self.items.any_spreads() {
            for (key, item) in self.items.change().iter_mut() {
                let coin = || draw::below(ctx.draw(COIN, draw::join(cycle, *key)), self.config.k) == 0;
                if item.hot.as_mut().is_some_and(|hot| !hot.goes_on(&self.config, coin)) {
                    item.hot = None;
                }
            }
        }
        self.turn(cycle, ctx);
        if self.items.any_spreads() || matches!(self.config.rumors, Way::Pull | Way::PushPull) {
            self.tick(ctx);
        }
    }

    /// Counts an incoming contact, and returns whether it is within the connection limit.
    fn has_time(&mut self, cycle: u64) -> bool {
        if self.visits.0 != cycle {
            self.visits = (cycle, 0);
        }
        self.visits.1 += 1;
        self.config.connections == 0 || self.visits.1 <= self.config.connections
    }

    /// Stores incoming rumors and sends feedback on each.
    fn hear(&mut self, from: NodeId, rumors: &[Rumor], cycle: u64, ctx: &mut Ctx<'_, Self>) {
        let mut all = Vec::with_capacity(rumors.len());
        for Rumor { key, held, count } in rumors {
            let known = self.items.get(key).copied().filter(|item| item.held.version >= held.version);
            let own = known.filter(|item| item.held.version == held.version).and_then(|item| item.hot);
            self.take(*key, *held, ctx);
            all.push((
                *key,
                held.version,
                match (known, own) {
                    // A rumor that arrived during this cycle still counts as new.
                    (Some(known), _) if known.came < cycle => match own {
                        // Both sites knew it. With `minimize`, only the lower counter is incremented.
                        Some(own) if self.config.minimize && own.count < *count => Heard::Mine,
                        _ => Heard::Known,
                    },
                    _ => Heard::News,
                },
            ));
            if let Some(own) = own.filter(|_| known.is_some_and(|known| known.came < cycle)) {
                let counts = !self.config.minimize || own.count <= *count;
                // With push-pull, this site's own copy of the rumor would have been unnecessary too.
                if counts && self.config.rumors == Way::PushPull && self.config.feedback {
                    self.met(std::iter::once((*key, held.version)), false);
                }
            }
        }
        if self.config.feedback && !all.is_empty() {
            ctx.send(from, Envelope::Server(Epidemic::Feedback(all.into())));
        }
    }

    fn gossip(&mut self, from: NodeId, message: &Epidemic, ctx: &mut Ctx<'_, Self>) {
        let cycle = self.cycle(ctx);
        match message {
            Epidemic::Mail(key, held) => drop(self.take(*key, *held, ctx)),
            Epidemic::Push(_) | Epidemic::Pull | Epidemic::Exchange(_) if !self.has_time(cycle) => {
                ctx.send(from, Envelope::Server(Epidemic::Busy));
            }
            Epidemic::Push(rumors) | Epidemic::Rumors(rumors) => self.hear(from, rumors, cycle, ctx),
            Epidemic::Pull => self.tell(from, &[], cycle, ctx),
            Epidemic::Exchange(rumors) => {
                self.tell(from, rumors, cycle, ctx);
                self.hear(from, rumors, cycle, ctx);
            }
            Epidemic::Feedback(all) => {
                let of = |wanted: Heard| {
                    all.iter()
                        .filter(move |(.., heard)| *heard == wanted)
                        .map(|(key, version, _)| (*key, *version))
                };
                self.met(of(Heard::News), true);
                self.met(of(Heard::Known), false);
            }
            Epidemic::Busy => self.refused(cycle, ctx),
            Epidemic::Versions(theirs) => self.compare(from, theirs, ctx),
            Epidemic::Repair(items, wishes) => {
                let taken = items.iter().filter(|(key, held)| self.take(*key, *held, ctx)).count() as u64;
                if taken > 0 {
                    ctx.note(|| Text::new("epidemics-repaired").with("count", taken).with("peer", from));
                }
                let wanted = |key: &u64| self.items.get(key).map(|item| (*key, item.held));
                let wanted: Arc<[(u64, Held)]> = wishes.iter().filter_map(wanted).collect();
                if !wanted.is_empty() {
                    ctx.send(from, Envelope::Server(Epidemic::Repair(wanted, Arc::new([]))));
                }
            }
        }
    }

    /// Responds to a pull with the hot rumors, except those that the peer has just sent.
    fn tell(&mut self, to: NodeId, told: &[Rumor], cycle: u64, ctx: &mut Ctx<'_, Self>) {
        let rumors = self.hot(cycle, told);
        if !rumors.is_empty() {
            ctx.send(to, Envelope::Server(Epidemic::Rumors(rumors)));
        }
    }

    /// Runs anti-entropy by comparing a peer's versions with the local items.
    fn compare(&mut self, from: NodeId, theirs: &[(u64, Version)], ctx: &mut Ctx<'_, Self>) {
        let has = |key: &u64| theirs.binary_search_by_key(key, |(key, _)| *key).ok().map(|at| theirs[at].1);
        let (gives, gets) = match self.config.anti_entropy {
            Repair::Off => (false, false),
            Repair::Push => (false, true),
            Repair::Pull => (true, false),
            Repair::PushPull => (true, true),
        };
        theirs.iter().for_each(|(key, version)| self.meet(*key, *version, ctx));
        let newer = self.items.iter().filter(|(key, item)| {
            gives && !item.dormant && has(key).is_none_or(|version| version < item.held.version)
        });
        let newer: Arc<[(u64, Held)]> = newer.map(|(key, item)| (*key, item.held)).collect();
        let lacks = |key: &u64, version: &Version| {
            self.items.get(key).is_none_or(|item| item.held.version < *version)
        };
        let wishes = theirs.iter().filter(|(key, version)| gets && lacks(key, version));
        let wishes: Arc<[u64]> = wishes.map(|(key, _)| *key).collect();
        if !newer.is_empty() || !wishes.is_empty() {
            ctx.send(from, Envelope::Server(Epidemic::Repair(newer, wishes)));
        }
    }
}

fn reply(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Site>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

impl Node for Site {
    type Message = Envelope<Epidemic>;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        let apart = ctx.draw(PHASE, 0) % self.config.cycle;
        self.phase = if self.config.together { 0 } else { apart };
        let every = self.config.anti_entropy_every;
        if self.config.anti_entropy != Repair::Off {
            ctx.set_timer(ctx.draw(PHASE, 1) % every + 1, Timer::Compare);
        }
        let dead: Vec<u64> =
            self.items.iter().filter(|(_, item)| item.held.value.is_none()).map(|(key, _)| *key).collect();
        dead.into_iter().for_each(|key| self.expire(key, ctx));
        if matches!(self.config.rumors, Way::Pull | Way::PushPull) {
            self.tick(ctx);
        }
    }

    /// Items survive a restart, but their rumor state does not.
    fn recall(&mut self, disk: &Disk) -> bool {
        self.items =
            disk.0.iter().map(|(key, held)| (*key, Item { held: *held, ..Item::default() })).collect();
        true
    }

    fn receive(&mut self, from: NodeId, message: Self::Message, ctx: &mut Ctx<'_, Self>) {
        self.taken.clear();
        self.met.clear();
        let is_repair = matches!(message, Envelope::Server(Epidemic::Repair(..)));
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(message) => self.gossip(from, &message, ctx),
        }
        if !self.taken.is_empty() {
            self.trail.0.record(&self.taken, from.0, is_repair, ctx.elapsed());
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.taken.clear();
        self.met.clear();
        match timer {
            Timer::Cycle => self.begin(ctx),
            Timer::Expire(key) => self.expire(key, ctx),
            Timer::Compare => {
                self.compared += 1;
                let awake = self.items.iter().filter(|(_, item)| !item.dormant);
                let all: Arc<[(u64, Version)]> = awake.map(|(key, item)| (*key, item.held.version)).collect();
                let word = |which| ctx.draw(OTHER, draw::join(self.compared, which));
                let partner = self.near.partner(ctx.me().0, word);
                ctx.send(NodeId(partner), Envelope::Server(Epidemic::Versions(all)));
                ctx.set_timer(self.config.anti_entropy_every, Timer::Compare);
            }
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        let later = self.waiting.split_off(&(ticket + 1));
        for (_, request) in std::mem::replace(&mut self.waiting, later) {
            reply(&request, Answer::Ok(None), ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Self::Message) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        digest::of(&[self.items.digest(), self.sent, self.compared, self.waiting.len() as u64])
    }

    fn heap(&self) -> usize {
        self.items.len() * (size_of::<Item>() + 8) + self.waiting.len() * size_of::<Request>()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::site(self, look, detail)
    }
}
