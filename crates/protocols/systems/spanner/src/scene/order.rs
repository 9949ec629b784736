//! The board that compares when each client's last transaction ran with the timestamp that it got.

use netsplit_parts::names::{format_key, format_value};
use netsplit_sim::history::Step;
use netsplit_sim::scene::{
    Board, Chip, Counter, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks, time,
};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::{Cluster, uncertainty, uncertainty_counter};
use crate::message::group_of;
use crate::recent::Finished;

pub(super) const IDS: &[&str] = &["transactions", "read-timestamp"];

/// A client's last successful transaction, in true time.
pub(super) struct Transaction<'a> {
    pub client: u32,
    pub finished: &'a Finished,
    from: Nanos,
    until: Nanos,
}

impl Transaction<'_> {
    fn first_write(&self) -> Option<Step> {
        Step::decode(&self.finished.steps).find(|step| step.append > 0)
    }

    /// Returns the write of `earlier` that this read-only transaction did not see, although it had been
    /// acknowledged before the read began.
    pub(crate) fn missed_write(&self, earlier: &Self) -> Option<Step> {
        let is_reordered =
            earlier.until <= self.from && earlier.finished.timestamp? > self.finished.timestamp?;
        let reads = |key: u64| Step::decode(&self.finished.steps).any(|step| step.key == key);
        let is_stale = is_reordered && self.first_write().is_none();
        Step::decode(&earlier.finished.steps).find(|step| is_stale && step.append > 0 && reads(step.key))
    }
}

pub(super) fn last_transactions<'a>(cluster: &Cluster<'a>) -> Vec<Transaction<'a>> {
    let last = cluster.libraries.iter().filter_map(|&(client, library)| {
        let finished = library.recent.finished.as_ref()?;
        let [from, until] =
            [finished.from, finished.until].map(|elapsed| cluster.context.true_time(client, elapsed));
        Some(Transaction { client, finished, from, until })
    });
    last.collect()
}

pub(super) fn add_to(scene: &mut Scene, cluster: &Cluster<'_>) {
    let transactions = last_transactions(cluster);
    let times =
        || transactions.iter().flat_map(|it| [it.from, it.until, it.finished.timestamp.unwrap_or(it.from)]);
    let (from, to) = (times().min().unwrap_or(0), times().max().unwrap_or(0));
    let width = (to - from).max(100 * MILLISECOND);
    let mut board =
        Tracks::new(text!("scene-spanner-order"), from.saturating_sub(width / 12), from + width + width / 3)
            .subtitle(text!("scene-spanner-order-subtitle"))
            .axis(text!("scene-spanner-time"));
    let is_missed =
        |write: &Transaction<'_>| transactions.iter().any(|read| read.missed_write(write).is_some());
    board.rows =
        transactions.iter().map(|transaction| row(cluster, transaction, is_missed(transaction))).collect();
    let last_read = transactions.iter().filter(|it| it.first_write().is_none()).max_by_key(|it| it.from);
    if let Some((read, timestamp)) = last_read.and_then(|read| Some((read, read.finished.timestamp?))) {
        let label = text!("scene-spanner-read-timestamp", client = cluster.context.name(read.client));
        board.markers.push(Marker::line(timestamp, label).id("read-timestamp"));
    }
    scene.board = Some(Board::Clocks(board));

    let running = cluster.nodes().filter(|(node, _)| cluster.context.is_up(*node));
    let missed = transactions.iter().filter(|write| is_missed(write)).count() as u64;
    scene.counters = vec![
        uncertainty_counter(running.map(|(node, _)| uncertainty(cluster.interval(node))).max().unwrap_or(0)),
        Counter::problem(text!("scene-spanner-writes-missed"), missed, Tone::Bad),
    ];
    scene.legend = vec![
        Chip::new(text!("scene-spanner-write-duration")).hue(1).fill(Fill::Tinted),
        Chip::new(text!("scene-spanner-read-duration")).fill(Fill::Tinted),
    ];
}

fn row(cluster: &Cluster<'_>, transaction: &Transaction<'_>, is_missed: bool) -> Track {
    let client = cluster.context.name(transaction.client);
    let (label, hue) = match transaction.first_write() {
        Some(Step { key, append }) => (
            text!(
                "scene-spanner-client-writes",
                client = client,
                key = format_key(key),
                value = format_value(append)
            ),
            group_of(key, cluster.config.groups) + 1,
        ),
        None => (text!("scene-spanner-client-reads", client = client), 0),
    };
    let bar = Span::bar(transaction.from, transaction.until).hue(hue).fill(Fill::Tinted);
    let row = Track::new(Header::new(label).id("transactions")).with(bar);
    let Some(timestamp) = transaction.finished.timestamp else { return row };
    let point = Span::point(timestamp).id(format!("txn-{client}")).hue(hue);
    let note = match (is_missed, timestamp > transaction.until) {
        (true, _) => Note::new(text!("scene-spanner-timestamp-missed", time = time(timestamp)), Tone::Bad),
        (_, true) => Note::new(text!("scene-spanner-timestamp-late", time = time(timestamp)), Tone::Warning),
        _ => text!("scene-spanner-timestamp", time = time(timestamp)).into(),
    };
    let overshoot = Span::bar(transaction.until, timestamp).fill(Fill::Pending).tone(note.tone);
    row.with(overshoot).with(point.tone(note.tone)).note(note)
}
