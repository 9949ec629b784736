//! An account, and the marker rules.
//!
//! Snapshots are numbered from 1, and an initiator takes the first number that it has not seen. Concurrent initiators
//! therefore contribute to the same snapshot. A new snapshot may start before the previous one is complete.

use netsplit_parts::messages;
use netsplit_parts::process::{Host, Outbox, Process};
use netsplit_sim::node::Action;
use netsplit_sim::scene::{DisplayOnly, Scene, SceneContext};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{ClusterView, Detail, NodeView, Text};
use netsplit_sim::{NodeId, draw};

use crate::{Config, MAX_NODES, OPENING_BALANCE, PlantedBug, SNAPSHOT_ACTION, scene, view, watch};

pub(crate) const DEFAULT_AMOUNT: u32 = 10;
/// The workload's transfers are spread over this time, and its snapshot starts in the middle.
const TRANSFER_SPREAD: Nanos = 300 * MILLISECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    pub(crate) amount: u32,
    /// The sender's latest snapshot, which only the watch and the scene read.
    pub(crate) sent_after: DisplayOnly<u32>,
}

messages! {
    #[derive(Copy)]
    pub(crate) enum Message {
        /// Money that has left the sender's account.
        Transfer(Transfer): Data Circle "Money",
        /// Follows everything that was sent before the sender recorded the snapshot with this number.
        Marker(u32): VoteRequest Diamond,
    }
}

#[derive(Clone, Copy)]
pub(crate) enum Command {
    Transfer { to: NodeId, amount: u32 },
    Snapshot,
}

#[derive(Clone, Copy)]
pub(crate) enum Event {
    Pay {
        to: NodeId,
        amount: u32,
    },
    Refuse {
        amount: u32,
        balance: u32,
    },
    Receive {
        from: NodeId,
        transfer: Transfer,
        received_after: u32,
    },
    RecordBalance {
        snapshot: u32,
        balance: u32,
        marker_from: Option<NodeId>,
    },
    RecordTransfer {
        snapshot: u32,
        from: NodeId,
        amount: u32,
    },
    /// The last marker has arrived. `total` is the node's part of the snapshot.
    Finish {
        snapshot: u32,
        total: u32,
    },
}

/// One node's part of a snapshot. The arrays have an entry for each incoming channel.
#[derive(Clone, Hash)]
pub(crate) struct Recording {
    pub balance: u32,
    pub channels: [u32; MAX_NODES],
    awaits_marker: [bool; MAX_NODES],
}

impl Recording {
    pub(crate) fn has_marker_from(&self, peer: u32) -> bool {
        !self.awaits_marker[peer as usize]
    }

    pub(crate) fn open_channels(&self) -> u32 {
        self.awaits_marker.iter().filter(|awaits| **awaits).count() as u32
    }

    pub(crate) fn total(&self) -> u32 {
        self.balance + self.channels.iter().sum::<u32>()
    }
}

#[derive(Clone, Hash)]
pub(crate) struct Account {
    me: NodeId,
    node_count: u32,
    is_fifo: bool,
    bug: PlantedBug,
    pub balance: u32,
    pub transfer_count: u64,
    recordings: Vec<Recording>,
}

impl Account {
    pub(crate) fn new(config: &Config, me: NodeId, node_count: u32) -> Self {
        Self {
            me,
            node_count,
            is_fifo: config.fifo,
            bug: config.broken,
            balance: OPENING_BALANCE,
            transfer_count: 0,
            recordings: Vec::new(),
        }
    }

    /// Returns the number of the latest snapshot for which this node has recorded its balance, or 0.
    pub(crate) fn latest_snapshot(&self) -> u32 {
        self.recordings.len() as u32
    }

    pub(crate) fn recording(&self, snapshot: u32) -> Option<&Recording> {
        self.recordings.get(snapshot.checked_sub(1)? as usize)
    }

    /// Returns the node that comes this many places after this one.
    pub(crate) fn neighbor(&self, distance: u32) -> NodeId {
        NodeId((self.me.0 + distance) % self.node_count)
    }

    fn pay(&mut self, to: NodeId, amount: u32, outbox: &mut Outbox<Self>) {
        let Some(rest) = self.balance.checked_sub(amount) else {
            return outbox.record(Event::Refuse { amount, balance: self.balance });
        };
        self.balance = rest;
        self.transfer_count += 1;
        outbox.record(Event::Pay { to, amount });
        outbox.send(
            to,
            Message::Transfer(Transfer { amount, sent_after: DisplayOnly::new(self.latest_snapshot()) }),
        );
    }

    /// The marker-sending rule.
    fn record_balance(&mut self, marker_from: Option<NodeId>, outbox: &mut Outbox<Self>) {
        let awaits_marker =
            std::array::from_fn(|peer| peer != self.me.index() && peer < self.node_count as usize);
        self.recordings.push(Recording { balance: self.balance, channels: [0; MAX_NODES], awaits_marker });
        let snapshot = self.latest_snapshot();
        outbox.record(Event::RecordBalance { snapshot, balance: self.balance, marker_from });
        outbox.send_to_others(Message::Marker(snapshot));
    }

    /// The marker-receiving rule.
    fn receive_marker(&mut self, from: NodeId, snapshot: u32, outbox: &mut Outbox<Self>) {
        // Without FIFO channels, a marker can overtake those of earlier snapshots.
        while self.latest_snapshot() < snapshot {
            self.record_balance(Some(from), outbox);
        }
        let recording = &mut self.recordings[snapshot as usize - 1];
        recording.awaits_marker[from.index()] = false;
        if recording.open_channels() == 0 {
            outbox.record(Event::Finish { snapshot, total: recording.total() });
        }
    }

    fn receive_transfer(&mut self, from: NodeId, transfer: Transfer, outbox: &mut Outbox<Self>) {
        let amount = transfer.amount;
        self.balance += amount;
        outbox.record(Event::Receive { from, transfer, received_after: self.latest_snapshot() });
        if self.bug == PlantedBug::IgnoreChannels {
            return;
        }
        let mut latest = None;
        for (snapshot, recording) in (1..).zip(&mut self.recordings) {
            if recording.awaits_marker[from.index()] {
                recording.channels[from.index()] += amount;
                latest = Some(snapshot);
            }
        }
        if let Some(snapshot) = latest {
            outbox.record(Event::RecordTransfer { snapshot, from, amount });
        }
    }
}

impl Process for Account {
    type Message = Message;
    type Command = Command;
    type Event = Event;
    type Watch = watch::Watch;

    fn has_fifo_links(&self) -> bool {
        self.is_fifo
    }

    fn execute(&mut self, command: Command, outbox: &mut Outbox<Self>) {
        match command {
            Command::Transfer { to, amount } => self.pay(to, amount, outbox),
            Command::Snapshot => self.record_balance(None, outbox),
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, outbox: &mut Outbox<Self>) {
        match message {
            Message::Transfer(transfer) => self.receive_transfer(from, transfer, outbox),
            Message::Marker(snapshot) => self.receive_marker(from, snapshot, outbox),
        }
    }

    fn command(&self, action: &Action) -> Result<Command, Text> {
        if action.id == SNAPSHOT_ACTION {
            return Ok(Command::Snapshot);
        }
        // An omitted parameter is `u64::MAX`.
        let param = |index: usize| action.args.get(index).and_then(|value| u32::try_from(*value).ok());
        let (to, amount) = (param(0).map_or(self.neighbor(1), NodeId), param(1).unwrap_or(DEFAULT_AMOUNT));
        if to == self.me || to.0 >= self.node_count {
            Err(Text::new("snapshots-needs-recipient"))
        } else {
            Ok(Command::Transfer { to, amount })
        }
    }

    /// Every node pays another one $5 to $30, and the nodes take turns to start a snapshot.
    fn workload(&self, round: u64, bits: u64) -> Vec<(Nanos, Command)> {
        let pick = |occasion, bound| draw::below(draw::keyed(bits, occasion), bound);
        let transfer = Command::Transfer {
            to: self.neighbor(1 + pick(0, self.node_count - 1)),
            amount: 5 * (1 + pick(1, 6)),
        };
        let has_turn = round % u64::from(self.node_count) == u64::from(self.me.0);
        let mut commands = vec![(pick(2, TRANSFER_SPREAD as u32).into(), transfer)];
        if has_turn {
            commands.push((TRANSFER_SPREAD / 2, Command::Snapshot));
        }
        commands
    }

    fn describe(event: Event) -> Text {
        view::describe(event)
    }

    fn heap_bytes(&self) -> usize {
        size_of_val(&self.recordings[..])
    }

    fn observe(host: &Host<Self>, detail: Detail) -> NodeView {
        view::node(host.process(), detail)
    }

    fn overview(hosts: &[Host<Self>]) -> ClusterView {
        ClusterView { values: view::Metrics::of(hosts).values(), ..ClusterView::default() }
    }

    fn scene(hosts: &[Host<Self>], context: &SceneContext<'_>) -> Scene {
        scene::build(hosts, context)
    }
}
