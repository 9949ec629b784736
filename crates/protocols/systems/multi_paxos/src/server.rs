//! A key-value server on top of the replicated log.

use std::collections::BTreeMap;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{
    ClusterView, Detail, Item, LaneBand, NodeView, StoredData, TableRow, Text, localized,
};

use netsplit_parts::client::{Answer, Client, ClientMessage, Request};
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;
use netsplit_parts::paxos::views::{log_view, slot_value, written_data};
use netsplit_parts::paxos::{Command, Disk, Paxos, PaxosCtx, Replica, Role, Timer};
use netsplit_parts::store::Store;

measures! {
    /// Metrics over all servers.
    pub(crate) struct Measured {
        /// Servers that lead.
        leaders: gauge(),
        /// The highest round that was promised.
        round: gauge(),
        /// The largest number of slots that any server knows to be decided.
        decided: gauge(),
        /// Commands that were lost although a later one from the same leader was decided.
        order_lost: gauge(),
    }
}

#[derive(Clone, Debug)]
pub struct Server {
    /// Its Paxos replica.
    pub core: Replica,
    /// The state machine, which applies decided commands.
    pub(crate) store: Store,
    service: Nanos,
    /// Pending requests, by client and operation number.
    pending_requests: BTreeMap<(u32, u64), Request>,
}

impl Server {
    pub(super) fn new(replica: Replica, service: Nanos) -> Self {
        Self { core: replica, store: Store::default(), service, pending_requests: BTreeMap::new() }
    }

    /// Runs `act` on the log, then applies the decided commands.
    fn with_replica(&mut self, ctx: &mut Ctx<'_, Self>, act: impl FnOnce(&mut Replica, &mut PaxosCtx<'_>)) {
        let replica = &mut self.core;
        ctx.scoped(0, &Envelope::Server, &|timer| timer, &|write| write, |ctx| act(replica, ctx));
        while let Some(value) = self.core.next_decided() {
            let Command::Client(client, operation) = value.command else { continue };
            let applied = self.store.apply(client.0, &operation);
            if let Some(request) = self.pending_requests.remove(&(client.0, operation.number)) {
                request.reply(applied.answer(), ctx);
            }
        }
        if self.core.role != Role::Leading {
            if !self.pending_requests.is_empty() {
                let count = self.pending_requests.len() as u64;
                ctx.note(|| Text::new("multi-paxos-drops-requests").with("count", count));
            }
            self.pending_requests.clear();
        }
    }

    fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        if self.core.role == Role::Leading {
            // Record the request first, because a single-node cluster may decide at once.
            self.pending_requests.insert((request.client.0, request.operation.number), request);
            let command = Command::Client(request.client, request.operation);
            self.with_replica(ctx, |replica, ctx| {
                replica.propose(command, ctx);
            });
            return;
        }
        let leader = self.core.leader.filter(|leader| *leader != ctx.me());
        let answer =
            leader.map_or(Answer::Refused(Cause::Unavailable), |leader| Answer::Redirect(Some(leader)));
        request.reply(answer, ctx);
    }
}

impl Node for Server {
    type Message = Envelope<Paxos>;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        if ctx.incarnation() > 0 && disk.promised == 0 && disk.chosen.is_empty() {
            ctx.note(|| Text::new("multi-paxos-starts-empty"));
        }
        self.with_replica(ctx, |replica, ctx| replica.start(disk, ctx));
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.core.recall(disk);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Paxos>, ctx: &mut Ctx<'_, Self>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => {
                self.with_replica(ctx, |replica, ctx| replica.receive(from, message, ctx))
            }
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.with_replica(ctx, |replica, ctx| replica.timer(timer, ctx));
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.with_replica(ctx, |replica, ctx| replica.synced(ticket, ctx));
    }

    fn demand(&self, _: NodeId, _: &Envelope<Paxos>) -> Nanos {
        self.service
    }

    fn heap_bytes(&self) -> usize {
        self.store.heap_bytes() + 2 * self.core.chosen.heap_bytes()
    }

    fn digest(&self) -> u64 {
        Digest::new().add(self.core.digest()).add(self.store.digest()).end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = log_view(&self.core, status, detail);
        if detail == Detail::Full && status.up {
            let rows = self.store.iter().map(|(key, value)| TableRow {
                name: names::format_key(key),
                value: names::format_value(value),
                hue: 0,
            });
            view.items.push(Item::Table { label: "values", rows: rows.collect() });
        }
        view
    }
}

impl Overview for Server {
    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView::default();
        let (mut decided, mut lost, mut round) = (0, 0, 0);
        for (index, server) in servers {
            let replica = &server.core;
            decided = decided.max(replica.decided());
            lost = lost.max(replica.skipped_commands);
            round = round.max(replica.promised >> 8);
            if replica.role == Role::Leading && up[*index] {
                let label = localized(
                    "phrase-node-round",
                    &[("node", &format_args!("n{}", index + 1)), ("round", &(replica.ballot >> 8))],
                );
                view.bands.push(LaneBand { lane: "leaders", label, hue: (replica.ballot >> 8) as u32 });
            }
        }
        let measured = Measured {
            leaders: view.bands.len() as f64,
            round: round as f64,
            decided: decided as f64,
            order_lost: lost as f64,
        };
        view.values = measured.values();
        view
    }

    fn scene(servers: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(servers, context)
    }

    /// Recovers the writes from a majority. In each slot, the value with the highest ballot is the chosen
    /// one, if one was chosen.
    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let live: Vec<&Replica> =
            servers.iter().filter(|(index, _)| up[*index]).map(|(_, server)| &server.core).collect();
        if live.len() * 2 <= servers.len() {
            return StoredData::default();
        }
        let slots = 1..=live.iter().copied().map(crate::scene::last_slot).max().unwrap_or(0);
        let value = |slot: u64| {
            let accepted = live.iter().filter_map(|replica| slot_value(replica, slot));
            accepted.max_by_key(|(ballot, _)| *ballot).map(|(_, value)| value)
        };
        written_data(slots.filter_map(value))
    }
}
