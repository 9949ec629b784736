//! Says whether the coordinators can gather their quorums, and what the quorum sizes allow.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Arg, Text};

use crate::{Config, ContactPolicy, CoordinatorPlacement, Server, Tags};

/// A smaller difference between two clocks is not worth reporting.
const NOTABLE_SKEW: Nanos = 50 * MILLISECOND;

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Divergence("behind"), Cost::Peak("hints")]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let Some(cluster) = Snapshot::new(context) else { return };
    let waits = [cluster.lost_coordinators(), cluster.quorum(), cluster.clock_skew(), cluster.slowness()];
    let rule =
        Reason::standing_rule(Text::new("why-quorum-rule")).with("overlap", cluster.overlap()).setting("w");
    let all = waits.into_iter().flatten().chain([rule]).chain(cluster.risks());
    reasons.extend(all.map(|reason| reason.with("n", cluster.n).with("r", cluster.r).with("w", cluster.w)));
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "quorum-stands-in" => Reason::decision(Decision::Reroute).setting("sloppy"),
        "quorum-returned" => Reason::decision(Decision::Repair),
        "quorum-restarts" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

/// The cluster at one instant. The servers have the first node ids, and the first `n` are the replicas.
struct Snapshot<'a, 'b> {
    context: &'a NarrationContext<'b>,
    config: Config,
    servers: u32,
    n: u32,
    r: u32,
    w: u32,
    running_clients: Vec<u32>,
}

impl<'a, 'b> Snapshot<'a, 'b> {
    fn new(context: &'a NarrationContext<'b>) -> Option<Self> {
        let config = Config::of(context.settings());
        let servers = context.servers::<Server>().first()?.1.servers.len() as u32;
        let (r, w) = config.quorums(servers);
        let n = config.copies.min(servers);
        let clients = servers..context.core.nodes.len() as u32;
        let running_clients = clients.filter(|client| context.is_running(*client)).collect();
        Some(Self { context, config, servers, n, r, w, running_clients })
    }

    /// Returns the servers that clients use as coordinators.
    fn entry_servers(&self) -> std::ops::Range<u32> {
        match self.config.coordinator {
            CoordinatorPlacement::Client => 0..0,
            CoordinatorPlacement::ContactedServer => 0..self.servers,
            CoordinatorPlacement::FirstServer => 0..1,
        }
    }

    fn has_clients(&self, server: u32) -> bool {
        self.running_clients.iter().any(|client| self.context.are_connected(*client, server))
    }

    /// Returns the nodes that coordinate requests now, without the clients that are cut off from every running server.
    fn coordinators(&self) -> Vec<u32> {
        if self.config.coordinator != CoordinatorPlacement::Client {
            return self.entry_servers().filter(|server| self.has_clients(*server)).collect();
        }
        let running = || (0..self.servers).filter(|server| self.context.is_running(*server));
        let is_connected = |client: &u32| {
            running().next().is_none() || running().any(|it| self.context.are_connected(*client, it))
        };
        self.running_clients.iter().copied().filter(is_connected).collect()
    }

    fn lost_coordinators(&self) -> Option<Reason> {
        let has_any_contact = (0..self.servers).any(|server| self.has_clients(server));
        let is_lost = |it: &u32| !self.context.is_running(*it) || has_any_contact && !self.has_clients(*it);
        let lost: Vec<u32> = self.entry_servers().filter(is_lost).collect();
        let kind =
            if lost.len() == self.entry_servers().len() { Reason::blocking } else { Reason::degrading };
        (!lost.is_empty())
            .then(|| kind(Text::new("why-quorum-no-coordinator")).by(lost).adjustable("coordinator"))
    }

    /// Returns how many servers answer a coordinator's reads, and how many of them can also store its writes.
    fn responses(&self, coordinator: u32) -> (u32, u32) {
        let eligible = if self.config.sloppy { self.servers } else { self.n };
        let answering = (0..eligible).filter(|server| self.context.are_connected(coordinator, *server));
        let storing = answering.clone().filter(|server| self.context.can_sync(*server));
        (answering.count() as u32, storing.count() as u32)
    }

    fn stores_for(&self, coordinator: u32, server: u32) -> bool {
        self.context.are_connected(coordinator, server) && self.context.can_sync(server)
    }

    /// Describes the quorums of the coordinator that gets the fewest responses.
    fn quorum(&self) -> Option<Reason> {
        let counts = Vec::from_iter(self.coordinators().into_iter().map(|it| (self.responses(it), it)));
        let has_quorums = |(reads, writes): (u32, u32)| reads >= self.r && writes >= self.w;
        let ((reads, writes), coordinator) = *counts.iter().min_by_key(|(it, _)| (has_quorums(*it), it.1))?;
        let missing = Vec::from_iter((0..self.n).filter(|replica| !self.stores_for(coordinator, *replica)));
        if has_quorums((reads, writes)) {
            return self.without(coordinator, missing);
        }
        let (id, setting, have, need) = if reads < self.r {
            ("why-quorum-too-few-reads", "r", reads, self.r)
        } else {
            ("why-quorum-too-few-writes", "w", writes, self.w)
        };
        let kind =
            if counts.iter().any(|(it, _)| has_quorums(*it)) { Reason::degrading } else { Reason::blocking };
        let stuck = counts.iter().filter(|(it, _)| *it == (reads, writes)).map(|(_, node)| *node);
        let wait = kind(Text::new(id)).by(stuck).awaiting(missing).tally(have.into(), need.into());
        let wait = wait.adjustable(setting).vary_together(["r", "w"]);
        Some(if self.servers > self.n { wait.vary("sloppy").vary("copies") } else { wait })
    }

    /// Explains how a coordinator gets its quorums without the replicas in `missing`.
    fn without(&self, coordinator: u32, missing: Vec<u32>) -> Option<Reason> {
        if missing.is_empty() {
            let spares =
                Vec::from_iter((self.n..self.servers).filter(|it| !self.stores_for(coordinator, *it)));
            return (!spares.is_empty())
                .then(|| Reason::tolerated(Text::new("why-quorum-no-replica")).by(spares));
        }
        let working = self.n - missing.len() as u32;
        let answering = (0..self.n).filter(|it| self.context.are_connected(coordinator, *it)).count() as u32;
        let asks_all = self.config.ask == ContactPolicy::All;
        let wait = if asks_all && answering >= self.r && working >= self.w {
            Reason::tolerated(Text::new("why-quorum-enough"))
                .tally(working.into(), self.w.into())
                .setting("w")
        } else if self.config.sloppy {
            let timeout = Arg::Time(self.config.patience);
            Reason::degrading(Text::new("why-quorum-sloppy")).with("timeout", timeout).adjustable("patience")
        } else {
            Reason::degrading(Text::new("why-quorum-random")).adjustable("ask")
        };
        Some(wait.awaiting(missing))
    }

    fn slowness(&self) -> Option<Reason> {
        let slow = Vec::from_iter(
            (0..self.servers).filter(|it| self.config.service > 0 && self.context.is_slow(*it)),
        );
        let is_fast =
            |it: &u32| self.context.is_running(*it) && self.context.can_sync(*it) && !slow.contains(it);
        let fast = (0..self.n).filter(is_fast).count() as u32;
        let is_avoided =
            self.config.ask == ContactPolicy::All && fast >= self.r.max(self.w) || fast == self.n;
        let wait = if is_avoided && !slow.iter().any(|it| self.entry_servers().contains(it)) {
            Reason::tolerated(Text::new("why-quorum-slow-ignored"))
        } else {
            Reason::degrading(Text::new("why-quorum-slow"))
                .vary("ask")
                .vary("coordinator")
                .vary_together(["r", "w"])
        };
        (!slow.is_empty()).then(|| wait.awaiting(slow))
    }

    fn clock_skew(&self) -> Option<Reason> {
        if self.config.tags != Tags::Clock {
            return None;
        }
        let clocks =
            Vec::from_iter(self.coordinators().into_iter().map(|it| (self.context.status(it).clock, it)));
        let (latest, ahead) = *clocks.iter().max()?;
        let (earliest, behind) = *clocks.iter().min()?;
        let wait = Reason::degrading(Text::new("why-quorum-skew")).by([ahead]).with_nodes("behind", [behind]);
        (latest - earliest > NOTABLE_SKEW)
            .then(|| wait.with("skew", Arg::Time(latest - earliest)).adjustable("tags"))
    }

    fn overlap(&self) -> &'static str {
        match self.r + self.w > self.n {
            false => "none",
            true if self.config.sloppy => "sloppy",
            true => "always",
        }
    }

    fn risks(&self) -> Vec<Reason> {
        let risk = |id, setting| Reason::risk(Aspect::Consistency, Text::new(id)).adjustable(setting);
        let mut risks = Vec::new();
        if self.r + self.w <= self.n {
            risks.push(risk("why-quorum-risk-overlap", "r").vary("w").vary_together(["r", "w"]));
        }
        if self.config.sloppy {
            risks.push(risk("why-quorum-risk-sloppy", "sloppy"));
        }
        if self.config.tags == Tags::Clock {
            let position = if self.clock_skew().is_some() { 0 } else { risks.len() };
            risks.insert(position, risk("why-quorum-risk-clock", "tags"));
        }
        // Without a write-back, a read can miss only a write that is not yet acknowledged.
        if !self.config.write_back && risks.is_empty() {
            let ids = &["linearizable", "tags_rise", "sequential", "monotonic_reads", "writes_follow_reads"];
            risks.push(risk("why-quorum-risk-write-back", "write_back").explains(ids));
        }
        for aspect in [Aspect::Consistency, Aspect::Durability] {
            risks.push(Reason::risk(aspect, Text::new("why-quorum-risk-disks")).adjustable("w"));
        }
        risks
    }
}
