//! Generates random fault schedules. Faults can wait for a critical point of the protocol, such as an
//! election, but none is tailored to a bug.

use netsplit_testkit::faults;

use super::*;

/// The state that the driver waits for before it injects a fault.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Trigger {
    Now,
    /// A leader has an entry that is not committed.
    Appended,
    /// A server is a candidate.
    Campaigning,
    /// A follower has voted, and knows of no leader yet.
    Voted,
    /// A leader has not committed in its term.
    NewLeader,
}

/// Whether a follower has voted and knows of no leader yet.
fn voted(replica: &Replica) -> bool {
    replica.role == Role::Follower && replica.vote.is_some() && replica.leader.is_none()
}

/// Returns the server with the highest term among those that match the trigger.
fn triggering_node(trigger: Trigger, sim: &Raft) -> Option<NodeId> {
    let find = |predicate: &dyn Fn(&&Replica) -> bool| {
        replicas(sim).filter(predicate).max_by_key(|r| r.term).map(Replica::me)
    };
    let leads = |replica: &&Replica| replica.role == Role::Leader;
    match trigger {
        Trigger::Now => find(&|r| leads(r)),
        Trigger::Appended => find(&|r| leads(r) && r.log.last_index() > r.commit),
        Trigger::Campaigning => find(&|r| r.role == Role::Candidate),
        Trigger::Voted => find(&|r| voted(r)),
        Trigger::NewLeader => find(&|r| leads(r) && !r.has_committed_in_term()),
    }
}

/// The simulated length of a schedule.
pub const RUN_TIME: Nanos = 6 * SECOND;

/// Runs a random schedule against a variant, with a planted bug or with `"none"`.
pub fn run_random_schedule(seed: u64, variant: &Variant, bug: &'static str) -> Result<Stats, String> {
    let mut sim = build_cluster(seed, variant, bug);
    let mut driver = Driver {
        observer: Observer::default(),
        rng: Rng { key: draw::mix(seed ^ 0x570a), count: 0 },
        operator_percent: variant.operator_percent,
        drift: if variant.name == "tight leases" { 4_500.0 } else { 45_000.0 },
    };
    driver.wait(&mut sim, 200 * MILLISECOND);
    while !driver.is_finished(&sim) {
        match driver.rng.below(6) {
            0 => driver.crash_successive_leaders(&mut sim),
            1 => driver.partition_leader(&mut sim),
            2 => driver.disrupt_election(&mut sim),
            _ => driver.independent_faults(&mut sim),
        }
        let max = if driver.rng.below(3) == 0 { 30 } else { 250 };
        let pause = driver.rng.duration_below_ms(max);
        driver.wait(&mut sim, pause);
    }
    driver.observer.check()?;
    Ok(driver.observer.stats(&sim))
}

struct Driver {
    observer: Observer,
    rng: Rng,
    operator_percent: u32,
    /// The maximum clock drift in parts per million. It stays within the bound that leases assume.
    drift: f64,
}

impl Driver {
    fn is_finished(&self, sim: &Raft) -> bool {
        sim.now() >= RUN_TIME || self.observer.violation.is_some()
    }

    fn wait(&mut self, sim: &mut Raft, span: Nanos) {
        let until = (sim.now() + span).min(RUN_TIME);
        self.observer.run(sim, until, |_| false);
    }

    /// Waits for a trigger or a timeout, and half of the time for up to 15 ms more.
    fn await_trigger(&mut self, sim: &mut Raft, trigger: Trigger, timeout: Nanos) -> Option<NodeId> {
        if triggering_node(trigger, sim).is_none() {
            let until = (sim.now() + timeout).min(RUN_TIME);
            self.observer.run(sim, until, |sim| triggering_node(trigger, sim).is_some());
        }
        let node = triggering_node(trigger, sim);
        if self.rng.below(2) == 0 {
            let span = self.rng.duration_below_ms(15);
            self.wait(sim, span);
        }
        node
    }

    /// Injects one or two faults, either now or at a critical point of the protocol.
    fn independent_faults(&mut self, sim: &mut Raft) {
        let trigger = match self.rng.below(8) {
            0 | 1 => Trigger::Appended,
            2 => Trigger::Campaigning,
            3 | 4 => Trigger::Voted,
            5 => Trigger::NewLeader,
            _ => Trigger::Now,
        };
        let target = self.await_trigger(sim, trigger, 300 * MILLISECOND);
        for _ in 0..1 + self.rng.below(3) / 2 {
            inject_random_fault(sim, &mut self.rng, target, self.operator_percent, self.drift);
        }
    }

    /// Crashes several leaders in a row, each soon after its election and sometimes after a partition. Each
    /// crash revives the previous leader.
    fn crash_successive_leaders(&mut self, sim: &mut Raft) {
        let mut crashed = None;
        for _ in 0..2 + self.rng.below(3) {
            let trigger = if self.rng.below(2) == 0 { Trigger::NewLeader } else { Trigger::Appended };
            let Some(leader) = self.await_trigger(sim, trigger, 800 * MILLISECOND) else { break };
            if self.rng.below(2) == 0 {
                let span = self.rng.duration_below_ms(100);
                self.cut_off(sim, leader, 1, Some(span));
                let span = self.rng.duration_below_ms(80);
                self.wait(sim, span);
            }
            let crash = FaultKind::Crash { host: true };
            let next = inject(sim, None, crash, vec![Selector::Node(leader)], Vec::new());
            if let Some(before) = crashed.replace(next) {
                sim.end_fault(before, sim.now() + 1);
            }
        }
        if let Some(last) = crashed {
            let after = sim.now() + 1 + self.rng.duration_below_ms(200);
            sim.end_fault(last, after);
        }
    }

    /// Crashes the leader briefly, slows down one server, and restarts the servers that vote in the election.
    fn disrupt_election(&mut self, sim: &mut Raft) {
        let Some(leader) = triggering_node(Trigger::Now, sim) else { return };
        let span = Some(self.rng.duration_below_ms(150));
        inject(sim, span, FaultKind::Crash { host: true }, vec![Selector::Node(leader)], Vec::new());
        let all = present_servers(sim);
        let slow = Selector::Node(all[self.rng.below(all.len() as u32) as usize]);
        let late = FaultKind::Latency(self.rng.duration_below_ms(150));
        let others = all.iter().map(|node| Selector::Node(*node)).filter(|other| *other != slow).collect();
        let span = Some(self.rng.duration_below_ms(800));
        inject(sim, span, late, vec![slow], others);
        for _ in 0..self.rng.below(4) {
            if let Some(voter) = self.await_trigger(sim, Trigger::Voted, 300 * MILLISECOND) {
                let mut victims = vec![Selector::Node(voter)];
                if self.rng.below(2) == 0 {
                    victims = replicas(sim).filter(|r| voted(r)).map(|r| Selector::Node(r.me())).collect();
                }
                inject(sim, None, FaultKind::LoseUnsynced, victims, Vec::new());
            }
        }
    }

    /// Partitions the leader away with a minority until another server leads. An operator may act before or
    /// during the partition.
    fn partition_leader(&mut self, sim: &mut Raft) {
        let Some(leader) = self.await_trigger(sim, Trigger::Appended, 300 * MILLISECOND) else { return };
        if self.rng.below(100) < self.operator_percent {
            request_operator_action(sim, &mut self.rng, leader);
            let span = self.rng.duration_below_ms(40);
            self.wait(sim, span);
        }
        if self.rng.below(4) == 0 {
            // Slow the links down before cutting them.
            let late = FaultKind::Latency(self.rng.duration_below_ms(150));
            let span = Some(self.rng.duration_below_ms(1000));
            let others =
                present_servers(sim).into_iter().filter(|node| *node != leader).map(Selector::Node).collect();
            inject(sim, span, late, vec![Selector::Node(leader)], others);
            let span = self.rng.duration_below_ms(300);
            self.wait(sim, span);
        }
        let max = replicas(sim).find(|r| r.me() == leader).map_or(1, |r| r.members.new.count_ones());
        let others = self.rng.below(max.saturating_sub(1) / 2 + 1);
        let cut = self.cut_off(sim, leader, others, None);
        if self.rng.below(100) < self.operator_percent {
            let span = self.rng.duration_below_ms(200);
            self.wait(sim, span);
            request_operator_action(sim, &mut self.rng, leader);
        }
        let until = (sim.now() + 1500 * MILLISECOND).min(RUN_TIME);
        self.observer
            .run(sim, until, |sim| replicas(sim).any(|r| r.has_committed_in_term() && r.me() != leader));
        let span = self.rng.duration_below_ms(250);
        self.wait(sim, span);
        sim.end_fault(cut, sim.now() + 1);
    }

    /// Separates `node` and `others` random servers from the remaining servers. Returns the index of the
    /// fault.
    fn cut_off(&mut self, sim: &mut Raft, node: NodeId, others: u32, duration: Option<Nanos>) -> usize {
        let mut rest: Vec<NodeId> = present_servers(sim).into_iter().filter(|other| *other != node).collect();
        let mut side = vec![Selector::Node(node)];
        for _ in 0..others.min(rest.len() as u32) {
            let at = self.rng.below(rest.len() as u32) as usize;
            side.push(Selector::Node(rest.remove(at)));
        }
        let rest = rest.into_iter().map(Selector::Node).collect();
        let kind = if self.rng.below(3) == 0 { FaultKind::OneWay } else { FaultKind::Cut };
        inject(sim, duration, kind, side, rest)
    }
}

/// Returns the servers, without the spares that have not joined.
pub fn present_servers(sim: &Raft) -> Vec<NodeId> {
    replicas(sim).map(Replica::me).filter(|node| !sim.core().nodes[node.index()].absent).collect()
}

pub fn inject(
    sim: &mut Raft,
    duration: Option<Nanos>,
    kind: FaultKind,
    from: Vec<Selector>,
    to: Vec<Selector>,
) -> usize {
    let at = sim.now() + 1;
    let duration = duration.filter(|_| !kind.is_instant());
    sim.schedule_fault(faults::between(at, duration, kind, from, to))
}

/// Requests a leadership transfer or a membership change.
fn request_operator_action(sim: &mut Raft, rng: &mut Rng, target: NodeId) {
    let at = sim.now() + 1;
    let act = |id: &str, node: Option<NodeId>| Action { id: id.to_owned(), node, args: Vec::new() };
    let all = present_servers(sim);
    // Remove servers only while more than three are members.
    let members = replicas(sim).map(|r| r.members.new.count_ones()).max().unwrap_or(0);
    match rng.below(10) {
        0..=3 => drop(sim.schedule_action(at, act("transfer_leadership", None))),
        4 => drop(sim.schedule_action(at, act("remove_silent", None))),
        _ => {
            for _ in 0..1 + rng.below(2) {
                let any = all[rng.below(all.len() as u32) as usize];
                let node = if rng.below(4) == 0 { target } else { any };
                if members > 3 && rng.below(4) > 0 {
                    sim.schedule_action(at, act("remove_node", Some(node)));
                } else {
                    sim.schedule_action(at, act("add_node", None));
                }
            }
        }
    }
}

/// Injects a random fault, or an operator action with a probability of `operator_percent`.
pub fn inject_random_fault(
    sim: &mut Raft,
    rng: &mut Rng,
    target: Option<NodeId>,
    operator_percent: u32,
    drift: f64,
) {
    let servers = replicas(sim).count() as u32;
    let all = present_servers(sim);
    let any = all[rng.below(all.len() as u32) as usize];
    let leader = triggering_node(Trigger::Now, sim);
    let target = match rng.below(5) {
        0 | 1 => target.unwrap_or(any),
        2 => leader.unwrap_or(any),
        _ => any,
    };
    let other = all[rng.below(all.len() as u32) as usize];
    let span = MILLISECOND
        + rng.next_u64()
            % match rng.below(4) {
                0 => 1200 * MILLISECOND,
                1 => 20 * MILLISECOND,
                _ => 250 * MILLISECOND,
            };
    let share = rng.unit() * 0.6;
    let (mut from, mut to) = (vec![Selector::Node(target)], Vec::new());
    if rng.below(100) < operator_percent {
        request_operator_action(sim, rng, target);
        return;
    }
    let kind = match rng.below(20) {
        0..=2 => FaultKind::Crash { host: rng.below(2) == 0 },
        3 => FaultKind::Pause,
        4..=6 => FaultKind::LoseUnsynced,
        7..=10 => {
            // Partition the target and some other servers from the rest, with clients on both sides.
            let mut sides = vec![vec![Selector::Node(target)], Vec::new()];
            for node in all.iter().filter(|node| **node != target) {
                sides[usize::from(rng.below(3) > 0)].push(Selector::Node(*node));
            }
            for client in servers..sim.nodes().len() as u32 {
                sides[rng.below(2) as usize].push(Selector::Node(NodeId(client)));
            }
            FaultKind::Partition(sides)
        }
        11 | 12 => {
            let others = all.iter().filter(|node| **node != target).map(|node| Selector::Node(*node));
            to = if rng.below(2) == 0 { others.collect() } else { vec![Selector::Node(other)] };
            if rng.below(2) == 0 {
                std::mem::swap(&mut from, &mut to);
            }
            FaultKind::OneWay
        }
        13 => FaultKind::Loss(share),
        14 => FaultKind::Duplicate(share),
        15 | 16 => FaultKind::Reorder {
            probability: share,
            delay: 20 * MILLISECOND + rng.next_u64() % (300 * MILLISECOND),
        },
        17 => FaultKind::ClockDrift((2.0 * rng.unit() - 1.0) * drift),
        18 => FaultKind::Latency(20 * MILLISECOND + rng.next_u64() % (300 * MILLISECOND)),
        _ => FaultKind::StallDisk,
    };
    inject(sim, Some(span), kind, from, to);
}
