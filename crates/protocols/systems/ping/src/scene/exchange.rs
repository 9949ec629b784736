//! The board that lays out the timestamps of one ping and its reply, as the two machines have logged them.

use netsplit_sim::node::NodeId;
use netsplit_sim::scene::{
    Board, Bracket, Chip, Fill, Flow, Header, Marker, Note, Scene, Span, Tone, Track, Tracks, duration, time,
};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::{Cluster, signed_milliseconds};
use crate::estimate::Exchange;

/// The width of the window is a multiple of this.
const WINDOW_STEP: Nanos = 25 * MILLISECOND;

/// The last ping from one machine that another has received.
struct Ping {
    sent: Nanos,
    received: Nanos,
    /// All four timestamps, once the reply has arrived.
    exchange: Option<Exchange>,
}

pub(super) fn add_to(scene: &mut Scene, cluster: &Cluster<'_>) {
    let (sender, receiver) = pair(cluster);
    let (sender_name, receiver_name) = (cluster.context.name(sender), cluster.context.name(receiver));
    let log = |node: u32| {
        Track::new(Header::new(text!("scene-ping-log-of", node = cluster.context.name(node))).hue(node + 1))
    };
    let mut board =
        Tracks::new(text!("scene-ping-title", from = sender_name, to = receiver_name), 0, WINDOW_STEP)
            .subtitle(text!("scene-ping-subtitle"))
            .axis(text!("scene-ping-logged-time"));
    let trip = |label: String| Track::new(Header::new(label));
    board.rows =
        vec![log(sender), trip(text!("scene-ping-ping")), log(receiver), trip(text!("scene-ping-reply"))];

    let ping = last_ping(cluster, sender, receiver);
    let exchange = ping.as_ref().and_then(|ping| ping.exchange);
    let estimate = exchange.map(|exchange| exchange.ntp(cluster.machines[sender as usize].config.drift));
    if let Some(ping) = &ping {
        add_ping(&mut board, ping, (sender + 1, receiver + 1));
        board.rows[1].note = true_travel_time(ping, cluster.true_offset(sender, receiver));
    }
    if let Some((exchange, estimate)) = exchange.zip(estimate) {
        let (midpoint, answered) = (exchange.t1.midpoint(exchange.t4), exchange.t2.midpoint(exchange.t3));
        let assumption = text!("scene-ping-midpoint", from = sender_name, to = receiver_name);
        board.markers.push(Marker::line(midpoint, assumption).id("midpoint"));
        let offset = text!("scene-ping-offset", offset = signed_milliseconds(estimate.offset));
        board.brackets.push(Bracket::new("offset", midpoint.min(answered), midpoint.max(answered), offset));
    }
    scene.board = Some(Board::Clocks(board));
    scene.flows.push(Flow::new(sender, receiver).label(text!("scene-ping-ping")).hue(sender + 1));
    scene.counters = cluster.offset_counters(sender, receiver, estimate);
    scene.legend = vec![
        Chip::new(text!("scene-ping-travel-time")).fill(Fill::Tinted),
        Chip::new(text!("scene-ping-impossible")).fill(Fill::Hatched).tone(Tone::Bad),
    ];
}

/// The sender and the receiver to show: the clock that is furthest ahead, and the one furthest behind.
fn pair(cluster: &Cluster<'_>) -> (u32, u32) {
    let error = |node: &u32| cluster.error(*node) / MILLISECOND as i64;
    let sender = cluster.nodes().rev().max_by_key(error).unwrap_or(0);
    (sender, cluster.nodes().filter(|node| *node != sender).min_by_key(error).unwrap_or(1))
}

fn last_ping(cluster: &Cluster<'_>, sender: u32, receiver: u32) -> Option<Ping> {
    let machine = &cluster.machines[sender as usize];
    let complete = machine.peer(NodeId(receiver)).and_then(|peer| peer.exchanges.last().copied());
    // If pings overlap, the last one is never complete, so an earlier one is shown.
    let overlaps = machine.unanswered.values().filter(|peer| peer.0 == receiver).count() > 1;
    match (cluster.machines[receiver as usize].last_pings.get(&sender), complete) {
        (Some(&(sent, received)), _)
            if complete.is_none_or(|exchange| exchange.t2 != received && !overlaps) =>
        {
            Some(Ping { sent, received, exchange: None })
        }
        (_, exchange) => exchange.map(|times| Ping { sent: times.t1, received: times.t2, exchange }),
    }
}

/// Fills the rows: the sender's log, the ping, the receiver's log and the reply.
fn add_ping(board: &mut Tracks, ping: &Ping, (sender_hue, receiver_hue): (u32, u32)) {
    let replied = ping.exchange.map_or([ping.sent; 2], |exchange| [exchange.t3, exchange.t4]);
    let times = [ping.sent, ping.received, replied[0], replied[1]];
    let (first, last) =
        times.iter().fold((Nanos::MAX, 0), |(first, last), time| (first.min(*time), last.max(*time)));
    let width = (last - first).div_ceil(WINDOW_STEP).max(1) * WINDOW_STEP;
    (board.from, board.to) = (first.saturating_sub(width / 4), first + width + width / 3);

    let entry = |at: Nanos, hue: u32, label: String| Span::point(at).id("log").hue(hue).label(label);
    board.rows[0].push(entry(ping.sent, sender_hue, text!("scene-ping-sent", time = time(ping.sent))));
    board.rows[1].push(travel(ping.sent, ping.received).id("ping"));
    board.rows[2].push(entry(
        ping.received,
        receiver_hue,
        text!("scene-ping-received", time = time(ping.received)),
    ));
    match ping.exchange {
        Some(Exchange { t3, t4, .. }) => {
            board.rows[0].push(entry(t4, sender_hue, text!("scene-ping-answered", time = time(t4))));
            board.rows[3].push(travel(t3, t4).id("reply"));
        }
        None => board.rows[3].header.note = Note::new(text!("scene-ping-on-its-way"), Tone::Waiting),
    }
}

/// States how long a ping really took, if the logs say that it arrived before it was sent.
fn true_travel_time(ping: &Ping, offset: i64) -> Note {
    match ping.received.saturating_add_signed(-offset).checked_sub(ping.sent) {
        Some(travel_time) if ping.received < ping.sent => {
            text!("scene-ping-really-took", time = duration(travel_time)).into()
        }
        _ => Note::default(),
    }
}

/// A message's travel time according to the two logs.
fn travel(sent: Nanos, received: Nanos) -> Span {
    if sent <= received {
        Span::bar(sent, received).fill(Fill::Tinted).label(duration(received - sent))
    } else {
        let label = text!("scene-ping-too-early", time = duration(sent - received));
        Span::bar(received, sent).fill(Fill::Hatched).tone(Tone::Bad).label(label)
    }
}
