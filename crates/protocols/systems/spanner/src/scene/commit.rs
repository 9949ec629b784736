//! The board that follows one commit: its timestamp, its replication, and the leader's clock during commit wait.

use netsplit_parts::client::is_manual;
use netsplit_parts::names::{format_key, format_value};
use netsplit_parts::truetime::Interval;
use netsplit_sim::scene::{
    Board, Chip, Counter, Fill, Flow, Header, Marker, Note, Scene, Span, Tone, Track, Tracks, duration, time,
};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::{Cluster, milliseconds, uncertainty, uncertainty_counter};
use crate::recent::{Commit, Reading};

pub(super) const IDS: &[&str] =
    &["timestamp", "replication", "commit-wait", "first-reading", "second-reading", "last-reading"];

/// A commit and the leader that coordinates it.
pub(super) struct FollowedCommit<'a> {
    cluster: &'a Cluster<'a>,
    pub leader: u32,
    pub group: u32,
    pub commit: &'a Commit,
}

/// Returns the commit to show. Among the workload's commits in the same second, the first group's is chosen.
pub(super) fn latest<'a>(cluster: &'a Cluster<'a>) -> Option<FollowedCommit<'a>> {
    let commits = cluster.nodes().flat_map(|(leader, server)| {
        server.replicas.iter().filter_map(move |replica| {
            Some(FollowedCommit {
                cluster,
                leader,
                group: replica.group,
                commit: replica.recent.commit.as_ref()?,
            })
        })
    });
    commits.max_by_key(|followed| {
        let started = followed.true_time(followed.commit.started);
        let rank = if is_manual(followed.commit.txn.number) { started } else { started / SECOND * SECOND };
        (rank, u32::MAX - followed.group)
    })
}

impl FollowedCommit<'_> {
    pub(crate) fn add_to(&self, scene: &mut Scene) {
        let (from, to) = self.window();
        let mut board = Tracks::new(text!("scene-spanner-clock-of", node = self.leader_name()), from, to)
            .subtitle(text!("scene-spanner-clock-subtitle"))
            .axis(text!("scene-spanner-time"));
        board.rows = vec![
            self.replication_row(),
            self.wait_row(),
            self.first_row(),
            self.second_row(),
            self.last_row(to),
        ];
        let timestamp = self.commit.timestamp;
        let label = text!("scene-spanner-commit-timestamp", time = time(timestamp));
        board.markers.push(Marker::line(timestamp, label).id("timestamp").hue(self.hue()));
        scene.board = Some(Board::Clocks(board));
        scene.counters = self.counters();
        scene.legend = vec![
            Chip::new(text!("scene-spanner-replication")).hue(self.hue()),
            Chip::new(text!("scene-spanner-commit-wait")).fill(Fill::Hatched),
        ];
        scene.flows.extend(self.reply_flow(to));
    }

    /// The write, such as "k0 = 5".
    pub(crate) fn write(&self) -> Option<String> {
        self.commit.write.map(|(key, element)| format!("{} = {}", format_key(key), format_value(element)))
    }

    fn hue(&self) -> u32 {
        self.group + 1
    }

    fn leader_name(&self) -> &str {
        self.cluster.context.name(self.leader)
    }

    fn true_time(&self, reading: Reading) -> Nanos {
        self.cluster.context.true_time(self.leader, reading.at)
    }

    /// The true time of a step, or the current time if the step is still to come.
    fn time_of(&self, step: Option<Reading>) -> Nanos {
        step.map_or(self.cluster.context.now(), |reading| self.true_time(reading))
    }

    /// Whether the timestamp is the latest possible time of the request's arrival. Otherwise a participant or an
    /// earlier transaction has required a later one.
    fn is_stamped_on_arrival(&self) -> bool {
        self.commit.arrived.interval.latest == self.commit.timestamp
    }

    /// The reading at which the timestamp was settled, so that commit wait began.
    fn wait_start(&self) -> Reading {
        if self.is_stamped_on_arrival() { self.commit.arrived } else { self.commit.started }
    }

    /// How long the leader has to wait until its earliest possible time reaches the timestamp.
    fn full_wait(&self) -> Nanos {
        self.commit.timestamp.saturating_sub(self.wait_start().interval.earliest)
    }

    /// How long the leader has waited so far. Commit wait runs at the same time as replication.
    fn waited(&self) -> Nanos {
        let started = self.true_time(self.wait_start());
        self.time_of(self.commit.replied).saturating_sub(started).min(self.full_wait())
    }

    fn replied_early(&self) -> bool {
        self.commit.replied.is_some_and(|reading| !reading.interval.after(self.commit.timestamp))
    }

    /// The visible times. The window doubles whenever a slow commit outgrows it.
    fn window(&self) -> (Nanos, Nanos) {
        let (first, started) = (self.commit.arrived.interval, self.true_time(self.commit.arrived));
        let last = self.commit.replied.map_or_else(|| self.cluster.interval(self.leader), |it| it.interval);
        let from = first.earliest.min(started).min(self.commit.timestamp);
        let mut width = (first.latest.max(started) - from + 3 * uncertainty(first)).max(MILLISECOND);
        while from + width < last.latest.max(self.time_of(self.commit.replied)) {
            width *= 2;
        }
        (from.saturating_sub(width / 10), from + width + width / 8)
    }

    /// Labels a bar with its length, unless it is so short that the label would displace the row's note.
    fn with_duration(&self, bar: Span) -> Span {
        let ((from, to), length) = (self.window(), bar.to.saturating_sub(bar.from));
        if length * 16 < to - from { bar } else { bar.label(duration(length)) }
    }

    fn replication_row(&self) -> Track {
        let (from, to) = (self.true_time(self.commit.started), self.time_of(self.commit.replicated));
        let (fill, note) = match self.commit.replicated {
            Some(_) => (Fill::Solid, text!("scene-spanner-on-majority")),
            None => (Fill::Pending, text!("scene-spanner-awaits-majority")),
        };
        let bar = Span::bar(from, to).id("replication").hue(self.hue()).fill(fill);
        Track::new(Header::new(text!("scene-spanner-replication"))).with(self.with_duration(bar)).note(note)
    }

    fn wait_row(&self) -> Track {
        let from = self.true_time(self.wait_start());
        let (reached, end) = (from + self.waited(), from + self.full_wait());
        let rest = Span::bar(reached, end).id("commit-wait");
        let node = self.leader_name();
        let (rest, note): (Span, Note) = match self.commit.replied {
            Some(_) if self.replied_early() => (
                rest.fill(Fill::Lost).label(text!("scene-spanner-skipped")),
                Note::new(text!("scene-spanner-replies-early", node = node), Tone::Bad),
            ),
            _ if end < self.time_of(self.commit.replicated) => {
                (Span::default(), Note::new(text!("scene-spanner-wait-over"), Tone::Good))
            }
            Some(_) => (Span::default(), Note::new(text!("scene-spanner-replies", node = node), Tone::Good)),
            None => (rest.fill(Fill::Pending), Note::new(text!("scene-spanner-no-reply-yet"), Tone::Waiting)),
        };
        let waited = self.with_duration(Span::bar(from, reached).id("commit-wait").fill(Fill::Hatched));
        Track::new(Header::new(text!("scene-spanner-commit-wait"))).with(waited).with(rest).note(note)
    }

    fn first_row(&self) -> Track {
        let (reading, node) = (self.commit.arrived, self.leader_name());
        let note = if self.is_stamped_on_arrival() {
            text!("scene-spanner-picks-latest", node = node)
        } else {
            text!("scene-spanner-picks", node = node)
        };
        let header = self.header_at(reading).note(text!("scene-spanner-step-start"));
        Self::reading_row(header.id("first-reading"), reading.interval, self.true_time(reading), note.into())
    }

    fn second_row(&self) -> Track {
        let Some(reading) = self.commit.replicated else { return Track::default() };
        let header =
            self.header_at(reading).note(text!("scene-spanner-step-replicated")).id("second-reading");
        Self::reading_row(header, reading.interval, self.true_time(reading), self.verdict(reading.interval))
    }

    /// The clock now or, once that has moved past `window_end`, the clock when the leader replied.
    fn last_row(&self, window_end: Nanos) -> Track {
        let (current, now) = (self.cluster.interval(self.leader), self.cluster.context.now());
        let (header, interval, actual) = match self.commit.replied.filter(|_| current.latest > window_end) {
            Some(reading) => {
                let header = self.header_at(reading).note(text!("scene-spanner-step-replied"));
                (header, reading.interval, self.true_time(reading))
            }
            None => (Header::new(text!("scene-spanner-now")).note(time(now)), current, now),
        };
        Self::reading_row(header.id("last-reading"), interval, actual, self.verdict(interval))
    }

    fn header_at(&self, reading: Reading) -> Header {
        Header::new(text!("scene-spanner-at", time = time(self.true_time(reading))))
    }

    /// The leader's conclusion about the timestamp, given a clock reading.
    fn verdict(&self, interval: Interval) -> Note {
        let timestamp = time(self.commit.timestamp);
        if interval.after(self.commit.timestamp) {
            Note::new(
                text!("scene-spanner-in-past", earliest = time(interval.earliest), time = timestamp),
                Tone::Good,
            )
        } else if self.replied_early() {
            Note::new(text!("scene-spanner-in-future", time = timestamp), Tone::Bad)
        } else {
            Note::new(
                text!("scene-spanner-must-wait", time = timestamp, node = self.leader_name()),
                Tone::Waiting,
            )
        }
    }

    /// Draws a reading. If it misses the true time, the row says so instead of showing `note`.
    fn reading_row(header: Header, interval: Interval, actual: Nanos, note: Note) -> Track {
        let span = Span::interval(interval.earliest, interval.latest, actual);
        match super::map::clock_error(interval, actual) {
            Some(error) => Track::new(header).with(span.tone(Tone::Bad)).note(error),
            None => Track::new(header).with(span).note(note),
        }
    }

    fn counters(&self) -> Vec<Counter> {
        let started = self.true_time(self.commit.started);
        let replication = match self.commit.replicated {
            Some(reading) => milliseconds(self.true_time(reading).saturating_sub(started)),
            None => "–".to_owned(),
        };
        let tone = match self.commit.replied {
            Some(_) if self.replied_early() => Tone::Bad,
            Some(_) => Tone::Normal,
            None => Tone::Waiting,
        };
        vec![
            uncertainty_counter(uncertainty(self.wait_start().interval)),
            Counter::new(text!("scene-spanner-replicated-after"), replication).unit("ms"),
            Counter::new(text!("scene-spanner-commit-wait"), milliseconds(self.waited()))
                .unit("ms")
                .tone(tone),
        ]
    }

    /// The reply to the client, for as long as the current time is in the window.
    fn reply_flow(&self, window_end: Nanos) -> Option<Flow> {
        self.commit.replied.filter(|_| self.cluster.interval(self.leader).latest <= window_end)?;
        let client = self.commit.txn.node(self.cluster.servers.len() as u32).0;
        Some(Flow::new(self.leader, client).label(text!("scene-spanner-committed")).tone(Tone::Good))
    }
}
