//! A partition's leader. It waits for the previous lease to expire, serves writes and strong reads, and
//! enforces the partition's throughput limits (3, 4).

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function, Operation};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::copy::Link;
use super::message::{Entry, Held, Talk};
use super::params::{Mistake, PARTITION, Plan};
use super::replica::{Replica, Standing};
use super::server::{Deed, Timer, Turn};
use super::table::{Applied, Record, Stamp};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::paxos::{Ballot, Role, nodes_in, set_of};

/// Another replica's last heartbeat reply.
#[derive(Clone, Copy, Debug)]
pub struct Peer {
    /// The reply.
    pub said: Held,
    /// When it arrived (ns of elapsed time).
    pub at: Nanos,
}

/// A leader's volatile state, which lasts for one ballot.
#[derive(Clone, Debug)]
pub struct Reign {
    /// Its ballot.
    pub ballot: Ballot,
    /// When it was elected or the membership last changed (ns of elapsed time).
    pub(super) since: Nanos,
    /// The last slot that was open at its election. It cannot serve until it has applied this slot.
    first: u64,
    /// Whether it is serving clients.
    pub serves: bool,
    /// Writes that wait for a quorum, by timestamp.
    pending: Map<Stamp, Request>,
    /// The latest timestamp that it has assigned.
    given: Stamp,
    /// The other replicas.
    pub peers: Map<NodeId, Peer>,
    /// The last entry sent to MemDS, and when (ns of elapsed time).
    told: Option<(Entry, Nanos)>,
    /// The node that the pending membership change adds, and its incarnation.
    pub(super) enters: Option<(NodeId, u32)>,
    /// The nodes that it has added, each with its incarnation and the slot of the change.
    pub(super) admitted: Map<NodeId, (u32, u64)>,
    /// The receivers of this partition's change stream.
    pub links: Vec<Link>,
    /// For each source partition, the last stream position proposed here and the node that sent it.
    pub(super) taken: Map<u32, (u64, NodeId)>,
}

impl Reign {
    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .all([self.ballot, self.first, u64::from(self.serves), self.given])
            .all(self.pending.keys().copied())
            .all(self.peers.iter().flat_map(|(node, peer)| [u64::from(node.0), peer.said.decided]))
            .all(self.links.iter().map(|link| link.after))
            .end()
    }

    pub(super) fn heap(&self) -> usize {
        128 * self.pending.len() + 96 * self.peers.len() + 64 * self.links.len() + 256
    }
}

impl Replica {
    /// Creates or drops the leader state after winning or losing leadership.
    pub(super) fn rise_or_fall(&mut self, turn: &mut Turn<'_, '_>) {
        let (ballot, leads) = (self.core.ballot, self.core.role == Role::Leading);
        if self.reign.as_ref().is_some_and(|reign| !leads || reign.ballot != ballot) {
            let Some(reign) = self.reign.take() else { return };
            self.recent.0.stepped_down(turn.now);
            for (_, request) in reign.pending.iter() {
                // The next leader may still find the write in a log and commit it.
                turn.reply(request, Answer::Unsure(Cause::Unavailable));
            }
            let (plan, group) = (turn.plan, self.group);
            turn.ctx.notable(|| Text::new("dynamodb-falls").with("partition", plan.name(group)));
        }
        if !leads || self.reign.is_some() {
            return;
        }
        let (plan, group, wait) = (turn.plan, self.group, self.wait.saturating_sub(turn.now));
        if wait > 0 {
            turn.ctx.notable(|| {
                Text::new("dynamodb-waits").with("partition", plan.name(group)).with("time", Arg::Time(wait))
            });
            turn.ctx.set_timer(wait, Timer::Alarm(self.group));
        }
        self.reign = Some(Reign {
            ballot,
            since: turn.now,
            first: self.core.proposed(),
            serves: false,
            pending: Map::new(),
            given: 0,
            peers: Map::new(),
            told: None,
            enters: None,
            admitted: Map::new(),
            links: Link::all(turn.plan, self.region, self.group),
            taken: Map::new(),
        });
    }

    /// When the lease that a majority has granted expires (ns of elapsed time). It runs from when the
    /// heartbeat was sent.
    #[must_use]
    pub fn lease_end(&self, plan: &Plan) -> Nanos {
        let Some(reign) = &self.reign else { return 0 };
        let Some(needed) = (self.core.member_count() / 2).checked_sub(1) else { return Nanos::MAX };
        let said = self.core.peers().iter().filter_map(|node| reign.peers.get(node));
        let voters = said.filter(|peer| peer.said.standing == Standing::Votes);
        let mut asked: Vec<Nanos> = voters.map(|peer| peer.said.asked).collect();
        small::sort(&mut asked);
        asked.iter().rev().nth(needed).map_or(0, |asked| asked + plan.config.leads_for())
    }

    /// Whether it is serving as leader under a valid lease.
    #[must_use]
    pub fn leads(&self, plan: &Plan, now: Nanos) -> bool {
        self.reign.as_ref().is_some_and(|reign| reign.serves) && now < self.lease_end(plan)
    }

    /// Handles a replica's lease renewal.
    pub(super) fn held(&mut self, from: NodeId, said: Held, turn: &mut Turn<'_, '_>) {
        let Some(reign) = self.reign.as_mut().filter(|reign| reign.ballot == said.ballot) else { return };
        reign.peers.insert(from, Peer { said, at: turn.now });
        let welcome = reign.admitted.get(&from).filter(|(life, _)| *life == said.life);
        if let (Standing::Ready, Some((_, slot))) = (said.standing, welcome) {
            turn.say(from, Talk::Welcome(self.group, *slot));
        }
    }

    /// Starts serving once the old lease has expired and the log is applied, and stops when its own lease
    /// expires.
    pub(super) fn serve(&mut self, turn: &mut Turn<'_, '_>) {
        let (now, lease) = (turn.now, self.lease_end(turn.plan));
        let ready = now >= self.wait && now < lease;
        let (plan, group) = (turn.plan, self.group);
        let Some(reign) = &mut self.reign else { return };
        let ready = ready && (reign.serves || self.slot >= reign.first);
        self.recent.0.leads(reign.ballot, ready, now, lease);
        if ready == reign.serves {
            return;
        }
        reign.serves = ready;
        let id = if ready { "dynamodb-serves" } else { "dynamodb-lease-over" };
        turn.ctx.notable(|| Text::new(id).with("partition", plan.name(group)));
        if ready {
            self.tell(turn);
        }
    }

    /// Reports the partition's membership to MemDS if it has changed, or once per lease period.
    pub(super) fn tell(&mut self, turn: &mut Turn<'_, '_>) {
        let (now, plan) = (turn.now, turn.plan);
        if !self.leads(plan, now) {
            return;
        }
        let shows = |node: &NodeId| {
            let has = plan.zone(*node).is_some() || plan.config.broken == Mistake::LogReads;
            *node == self.me || has && self.is_well(*node, plan, now)
        };
        let copies = set_of(nodes_in(self.core.members()).filter(shows));
        let Some(reign) = &mut self.reign else { return };
        let mut entry = Entry { version: (reign.ballot, 0), leader: self.me, copies };
        if let Some((told, at)) = reign.told {
            entry.version = told.version;
            if told == entry && now < at + plan.config.lease {
                return;
            }
            entry.version.1 += u32::from(told != entry);
        }
        reign.told = Some((entry, now));
        let directory = plan.regions[self.region as usize].directory;
        turn.say(directory, Talk::Membership(self.group, entry));
    }

    /// Whether a replica has recently reported that it is a voting member.
    pub(super) fn is_well(&self, node: NodeId, plan: &Plan, now: Nanos) -> bool {
        let Some(reign) = &self.reign else { return false };
        let well = |peer: &Peer| {
            now < peer.at + plan.config.silence + plan.config.heartbeat
                && peer.said.standing == Standing::Votes
        };
        node == self.me || reign.peers.get(&node).is_some_and(well)
    }

    /// Handles a request from a router.
    pub(super) fn request(&mut self, request: &Request, strong: bool, turn: &mut Turn<'_, '_>) {
        let (now, plan, operation) = (turn.now, turn.plan, request.operation);
        let changes = operation.function.may_write();
        if !changes && !strong {
            return self.read(request, turn);
        }
        // With this bug, a leader serves reads until it learns of a newer one.
        let careless = plan.config.broken == Mistake::NoLease
            && !changes
            && self.reign.as_ref().is_some_and(|reign| self.slot >= reign.first);
        if !self.leads(plan, now) && !careless {
            if self.core.role == Role::Leading {
                return turn.reply(request, Answer::Refused(Cause::Unavailable));
            }
            let leader = self.core.leader.filter(|leader| *leader != self.me);
            return turn.say(request.client, Talk::Elsewhere(operation.number, leader));
        }
        if changes {
            self.recent.0.writes(operation.key);
        }
        let kind = usize::from(changes);
        if !self.takes(kind, plan.config.cost(changes, true), 2 * PARTITION[kind], request, turn) {
            return;
        }
        if !changes {
            return self.tells(request, true, turn);
        }
        let stamp = self.stamp(turn);
        let own = Operation { number: stamp, ..operation };
        if plan.config.broken == Mistake::Early && operation.function != Function::Cas {
            turn.reply(request, Answer::Ok(None));
            let slot = self.core.proposed() + 1;
            turn.deeds.push(Deed::Acknowledged { group: self.group, slot, key: operation.key, stamp });
        } else if let Some(reign) = &mut self.reign {
            reign.pending.insert(stamp, *request);
        }
        self.log(turn, |core, ctx| core.propose(Record::Own(own).command(), ctx));
    }

    fn stamp(&mut self, turn: &Turn<'_, '_>) -> Stamp {
        let given = self.reign.as_ref().map_or(0, |reign| reign.given);
        let stamp = self.table.next(turn.ctx.clock(), given);
        if let Some(reign) = &mut self.reign {
            reign.given = stamp;
        }
        stamp
    }

    /// Takes tokens from one of the partition's buckets, or throttles the request and returns false (4).
    fn takes(
        &mut self,
        kind: usize,
        cost: u64,
        rate: u64,
        request: &Request,
        turn: &mut Turn<'_, '_>,
    ) -> bool {
        let enough = self.buckets[kind].take(cost, rate, turn.now);
        if enough {
            self.meter.add(if kind == 1 { cost } else { 0 }, turn.now);
        } else {
            *turn.throttled += 1;
            self.recent.0.throttled.add(u64::from(kind == 1), turn.now);
            let (plan, group) = (turn.plan, self.group);
            turn.ctx.note(|| {
                let id = if kind == 1 { "dynamodb-throttles-write" } else { "dynamodb-throttles-read" };
                Text::new(id).with("partition", plan.name(group))
            });
            turn.reply(request, Answer::Refused(Cause::Overload));
        }
        enough
    }

    /// Serves an eventual read from the local table.
    fn read(&mut self, request: &Request, turn: &mut Turn<'_, '_>) {
        let plan = turn.plan;
        let answers = !self.log_only || plan.config.broken == Mistake::LogReads;
        if !answers || self.standing == Standing::Copies {
            let leader = self.core.leader.filter(|leader| *leader != self.me);
            return turn.say(request.client, Talk::Elsewhere(request.operation.number, leader));
        }
        let shares = plan.home(self.region, self.group).len() as u64;
        if self.takes(2, plan.config.cost(false, false), 2 * PARTITION[0] / shares, request, turn) {
            self.tells(request, false, turn);
        }
    }

    fn tells(&self, request: &Request, strong: bool, turn: &mut Turn<'_, '_>) {
        let key = request.operation.key;
        let (group, item) = (self.group, self.table.items.get(&key));
        let stamp = item.map_or(0, |item| item.stamp);
        turn.deeds.push(if strong {
            Deed::StrongRead { group, key, stamp }
        } else {
            Deed::Read { group, log_only: self.log_only }
        });
        turn.reply(request, Answer::Ok(self.table.read(key)));
    }

    /// Replies to the sender of a record that has been applied.
    pub(super) fn answer(&mut self, record: Record, applied: Applied, turn: &mut Turn<'_, '_>) {
        let (group, slot) = (self.group, self.slot);
        let Some(reign) = &mut self.reign else { return };
        match record {
            Record::Own(operation) => {
                let Some(request) = reign.pending.remove(&operation.number) else { return };
                if let Some(made) = applied.made {
                    let (key, stamp) = (made.key, made.stamp);
                    turn.deeds.push(Deed::Acknowledged { group, slot, key, stamp });
                }
                turn.reply(&request, Answer::Ok(applied.answer));
            }
            Record::Copied(source, place, _) => {
                let last = reign.taken.get(&source).filter(|(last, _)| *last == place);
                if let Some((_, from)) = last {
                    let me = turn.plan.global(self.region, group);
                    turn.say(*from, Talk::Got(me, source, place, false));
                }
            }
        }
    }
}

impl Turn<'_, '_> {
    /// Replies to the router that forwarded a request.
    pub(super) fn reply(&mut self, request: &Request, answer: Answer) {
        *self.answered += u64::from(matches!(answer, Answer::Ok(_)));
        let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
        self.ctx.send(request.client, ClientMessage::Reply(reply).into());
    }
}
