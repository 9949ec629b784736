//! The board that shows how far each consumer group has come in each partition.

use netsplit_sim::scene::{
    Board, Bracket, Chip, Counter, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::{small, text};

use super::{FIRST_HUE, Snapshot, axis};
use crate::group_ids::{GroupId, Subscriber};
use crate::group_member::MembershipState;
use crate::{Consumer, Log};

/// The axis shows a backlog up to this multiple of what has been processed, and cuts off the rest.
const MAX_BACKLOG: u64 = 2;
/// With a single partition, this many consumers get a row of their own.
const MAX_CONSUMER_ROWS: usize = 4;

/// A group's progress in one partition.
struct Progress {
    group: GroupId,
    partition: u32,
    /// The first offset that the group has taken, and the offset after the last one.
    first: u64,
    reached: u64,
    committed: u64,
    end: u64,
    /// The running consumer to which the partition is assigned.
    owner: Option<u32>,
    /// The ranges that were processed twice, and those that were passed over.
    processed_twice: Vec<(u64, u64)>,
    skipped: Vec<(u64, u64)>,
}

pub(super) fn draw(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    let plan = snapshot.cluster.plan;
    let committed = snapshot.cluster.committed_offsets();
    let partitions: Vec<Progress> =
        plan.offset_keys().map(|key| Progress::of(snapshot, key, committed.get(&key).copied())).collect();
    let listed: Vec<&Progress> =
        partitions.iter().filter(|progress| snapshot.is_listed(progress.partition)).collect();
    let first = listed.iter().map(|progress| progress.first).min().unwrap_or(0);
    let reached = listed.iter().map(|progress| progress.reached).max().unwrap_or(0);
    let end = listed.iter().map(|progress| progress.end).max().unwrap_or(0);
    let (from, to) = axis(first, end.min(reached + MAX_BACKLOG * (reached - first).max(100)));
    let title = if plan.groups.len() == 1 {
        text!("scene-kafka-progress")
    } else {
        text!("scene-kafka-progress-groups")
    };
    let mut board = Tracks::new(title, from, to).axis(text!("scene-kafka-offset")).scale("scene-kafka-scale");
    match listed[..] {
        [only] => only.draw_by_consumer(snapshot, &mut board),
        _ => board.rows = listed.iter().map(|progress| progress.row(snapshot)).collect(),
    }
    if let Some((from, to)) = listed.iter().find_map(|progress| progress.processed_twice.last()) {
        let note = Note::new(text!("scene-kafka-twice-note", count = count(to - from)), Tone::Bad);
        board.brackets.push(Bracket::new("twice", *from, *to, note));
    }
    scene.board = Some(Board::Logs(board));
    scene.legend = vec![
        Chip::new(text!("scene-kafka-legend-committed")).hue(FIRST_HUE),
        Chip::new(text!("scene-kafka-legend-processed")).hue(FIRST_HUE).fill(Fill::Tinted),
        Chip::new(text!("scene-kafka-legend-in-progress")).hue(FIRST_HUE).fill(Fill::Hatched),
        Chip::new(text!("scene-kafka-legend-waiting")).fill(Fill::Pending),
    ];
    scene.counters = counters(snapshot, &partitions);
}

fn processed(consumer: &Consumer, partition: u32) -> impl Iterator<Item = (u64, u64)> {
    consumer.processed.get(&partition).into_iter().flatten().copied()
}

fn in_progress(consumer: &Consumer, partition: u32) -> impl Iterator<Item = (u64, u64)> {
    consumer.batch.iter().filter(move |(other, ..)| *other == partition).map(|(_, from, to)| (*from, *to))
}

fn total(ranges: &[(u64, u64)]) -> u64 {
    ranges.iter().map(|(from, to)| to - from).sum()
}

impl Progress {
    fn of(snapshot: &Snapshot<'_>, key: u32, committed: Option<u64>) -> Self {
        let (group, partition) = snapshot.cluster.plan.split_offset_key(key);
        let consumers = snapshot.cluster.consumers_of(group);
        let mut processed_ranges: Vec<(u64, u64)> =
            consumers.clone().flat_map(|(_, consumer)| processed(consumer, partition)).collect();
        small::sort_by_key(&mut processed_ranges, |range| range.0);
        let taken = || {
            processed_ranges
                .iter()
                .copied()
                .chain(consumers.clone().flat_map(|(_, consumer)| in_progress(consumer, partition)))
        };
        let first = taken().map(|(from, _)| from).min().unwrap_or(0);
        let reached = taken().map(|(_, to)| to).max().unwrap_or(0);
        let is_member = |node: u32, consumer: &Consumer| match &consumer.membership {
            Some(membership) => membership.state != MembershipState::Unjoined,
            None => snapshot.context.is_up(node),
        };
        let owner = consumers.clone().find(|(node, consumer)| {
            consumer.positions.contains_key(&partition) && is_member(*node, consumer)
        });

        let (mut processed_twice, mut skipped) = (Vec::new(), Vec::new());
        let mut covered = processed_ranges.first().map_or(0, |(from, _)| *from);
        for (from, to) in processed_ranges.iter().copied() {
            if from < covered {
                processed_twice.push((from, to.min(covered)));
            } else if from > covered && committed >= Some(from) {
                skipped.push((covered, from));
            }
            covered = covered.max(to);
        }
        let (committed, end) =
            (committed.unwrap_or(first), snapshot.cluster.log(partition).map_or(0, Log::end));
        let owner = owner.map(|(node, _)| node);
        Self { group, partition, first, reached, committed, end, owner, processed_twice, skipped }
    }

    fn lag(&self) -> u64 {
        self.end.saturating_sub(self.committed)
    }

    fn header(&self, snapshot: &Snapshot<'_>) -> Header {
        let header = snapshot.header(Subscriber::Group(self.group), self.partition);
        match self.owner {
            Some(node) => header.note(snapshot.context.name(node).to_owned()),
            None => header.note(Note::new(text!("scene-kafka-no-consumer"), Tone::Warning)),
        }
    }

    /// Returns the bar for the records that no consumer has taken yet.
    fn backlog(&self) -> Span {
        let waiting = self.end.saturating_sub(self.reached);
        let bar = Span::bar(self.reached, self.end).fill(Fill::Pending);
        // A consumer that keeps up is always a few records behind.
        let bar =
            if waiting >= 20 { bar.label(text!("scene-kafka-waiting", count = count(waiting))) } else { bar };
        if self.owner.is_some() { bar.id("lag") } else { bar.id("unread").tone(Tone::Warning) }
    }

    /// Adds what one consumer has processed and is processing.
    fn push_work(&self, row: &mut Track, consumer: &Consumer, hue: u32) {
        for (from, to) in processed(consumer, self.partition) {
            row.push(Span::cells(from, to.min(self.committed)).hue(hue));
            row.push(Span::cells(from.max(self.committed), to).id("uncommitted").hue(hue).fill(Fill::Tinted));
        }
        for (from, to) in in_progress(consumer, self.partition) {
            row.push(Span::bar(from, to).id("in-progress").hue(hue).fill(Fill::Hatched));
        }
    }

    fn push_skipped(&self, row: &mut Track) {
        for (from, to) in &self.skipped {
            row.push(Span::bar(*from, *to).id("skipped").fill(Fill::Lost));
            row.note =
                Note::new(text!("scene-kafka-skipped-note", count = count(total(&self.skipped))), Tone::Bad);
        }
    }

    /// Draws the partition as one row, in the colors of its consumers.
    fn row(&self, snapshot: &Snapshot<'_>) -> Track {
        let mut row = Track::new(self.header(snapshot));
        for (node, consumer) in snapshot.cluster.consumers_of(self.group) {
            self.push_work(&mut row, consumer, snapshot.consumer_hue(node));
        }
        row.push(self.backlog());
        for (from, to) in &self.processed_twice {
            row.push(Span::bar(*from, *to).tone(Tone::Bad));
        }
        self.push_skipped(&mut row);
        row
    }

    /// Draws the only partition, with a row for each consumer below it.
    fn draw_by_consumer(&self, snapshot: &Snapshot<'_>, board: &mut Tracks) {
        let mut log =
            Track::new(self.header(snapshot)).with(Span::cells(self.first, self.reached).fill(Fill::Faded));
        log.push(self.backlog());
        self.push_skipped(&mut log);
        board.rows.push(log);
        for (node, consumer) in snapshot.cluster.consumers_of(self.group).take(MAX_CONSUMER_ROWS) {
            let mut row = Track::new(Header::node(node));
            self.push_work(&mut row, consumer, snapshot.consumer_hue(node));
            board.rows.push(row);
        }
        board
            .markers
            .push(Marker::line(self.committed, text!("scene-kafka-committed-offset")).id("committed-offset"));
    }
}

fn counters(snapshot: &Snapshot<'_>, partitions: &[Progress]) -> Vec<Counter> {
    let groups = partitions.chunks(snapshot.cluster.plan.config.partitions as usize);
    let lag = groups.map(|group| group.iter().map(Progress::lag).sum()).max().unwrap_or(0);
    let assigned = partitions.iter().filter(|progress| progress.owner.is_some()).count() as u64;
    let problem_counter = match partitions.iter().map(|progress| total(&progress.skipped)).sum() {
        0 => Counter::problem(
            text!("scene-kafka-twice"),
            partitions.iter().map(|progress| total(&progress.processed_twice)).sum(),
            Tone::Bad,
        ),
        skipped => Counter::problem(text!("scene-kafka-skipped"), skipped, Tone::Bad),
    };
    vec![
        Counter::part(text!("scene-kafka-assigned"), assigned, partitions.len() as u64),
        Counter::count(snapshot.lag_label(), lag),
        problem_counter,
    ]
}
