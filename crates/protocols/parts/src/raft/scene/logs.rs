//! The board of a Raft group's logs. Entry `i` covers the axis from `i - 1` to `i`, and its hue is its term.

use netsplit_sim::history::Function;
use netsplit_sim::scene::{Bracket, Chip, Fill, Header, Marker, Note, Span, Tone, Track, Tracks, count};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::RaftScene;
use crate::names::{format_key, format_value, is_name};
use crate::raft::members::majority;
use crate::raft::{Entry, Payload, Replica, Role};

/// The axis moves in steps of this many entries.
const WINDOW_STEP: u64 = 10;
const MIN_WINDOW: u64 = 30;
const MAX_WINDOW: u64 = 400;
/// How long truncated entries are crossed out, and how long their row mentions them.
const CROSSED_OUT_FOR: Nanos = 300 * MILLISECOND;
const MENTIONED_FOR: Nanos = 2 * SECOND;
/// A follower that lacks fewer entries is merely waiting for messages in flight.
const NOTABLE_LAG: u64 = 4;

/// The entries with indices in `keep + 1..=last`, which a replica discarded at the elapsed time `at`.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct Truncation {
    pub keep: u64,
    pub last: u64,
    pub at: Nanos,
    /// The first of the entries.
    pub first: Option<Entry>,
}

/// A write to a key that the user has named, such as `x = 7`.
#[derive(Clone, Copy, PartialEq)]
struct NamedWrite {
    key: u64,
    value: u64,
}

impl NamedWrite {
    fn of(entry: &Entry) -> Option<Self> {
        let Payload::Command(command) = entry.payload else { return None };
        let (key, value) = (command.operation.key, command.operation.value);
        (command.operation.function == Function::Write && is_name(key)).then_some(Self { key, value })
    }

    fn label(self, equals: &str) -> String {
        format!("{}{equals}{}", format_key(self.key), format_value(self.value))
    }
}

/// Returns the id by which a story spotlights the writes to a named key, such as `write-x`.
pub fn write_id(key: u64) -> String {
    format!("write-{}", format_key(key))
}

/// Returns a range of a log's axis that includes `last` and, unless that makes it too long, `first`.
pub fn log_window(first: u64, last: u64) -> (u64, u64) {
    let to = (last + 2).next_multiple_of(WINDOW_STEP);
    let from = first.saturating_sub(2) / WINDOW_STEP * WINDOW_STEP;
    (from.clamp(to.saturating_sub(MAX_WINDOW), to.saturating_sub(MIN_WINDOW)), to)
}

/// Returns the legend of [`RaftScene::log_board`].
pub fn log_legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-committed")).hue(1),
        Chip::new(text!("scene-uncommitted")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-raft-legend-missing")).fill(Fill::Missing),
        Chip::new(text!("scene-raft-legend-truncated")).fill(Fill::Lost),
    ]
}

/// Returns the last index up to which two logs agree. By the log matching property, they agree on a prefix.
fn common_prefix(a: &Replica, b: &Replica) -> u64 {
    let mut high = a.log.last_index().min(b.log.last_index());
    let mut low = a.log.base_index().max(b.log.base_index()).min(high);
    while low < high {
        let middle = (low + high).div_ceil(2);
        if a.log.term_at(middle) == b.log.term_at(middle) { low = middle } else { high = middle - 1 }
    }
    low
}

/// One log, as the board shows it.
struct LogRow<'a> {
    replica: &'a Replica,
    node: u32,
    /// The last entry that is committed, whether or not the replica knows it.
    committed: u64,
    /// The index after which the log contradicts the leader's.
    conflict: Option<u64>,
    /// Whether another entry has been committed in place of the first conflicting one.
    is_overruled: bool,
    /// A recent truncation, and its age.
    truncation: Option<(Truncation, Nanos)>,
}

impl LogRow<'_> {
    fn entry_span(&self, index: u64, entry: &Entry) -> Span {
        let span = Span::cells(index - 1, index).hue(entry.term as u32);
        let span = span.fill(if index <= self.committed { Fill::Solid } else { Fill::Pending });
        let id = match self.conflict {
            Some(agreed) if index > agreed => "conflict",
            _ if index > self.committed => "uncommitted",
            _ => "committed",
        };
        match NamedWrite::of(entry) {
            Some(write) => {
                let tone = if id == "conflict" && self.is_overruled { Tone::Bad } else { Tone::Normal };
                span.id(write_id(write.key)).label(write.label("=")).tone(tone)
            }
            None => span.id(id).label(entry.term.to_string()),
        }
    }

    fn track(&self, from: u64, commit: u64) -> Track {
        let (replica, log) = (self.replica, &self.replica.log);
        let header = Header::node(self.node).note(text!("scene-raft-term", term = replica.term));
        let mut track = Track::new(header);
        let base = log.base_index();
        let snapshot = Span::bar(0, base).id("snapshot").hue(log.term_at(base) as u32).fill(Fill::Tinted);
        track.push(snapshot.label(text!("scene-raft-snapshot")));
        let crossed_out = self.truncation.filter(|(_, age)| *age < CROSSED_OUT_FOR);
        let (keep, last) = crossed_out.map_or((0, 0), |(truncation, _)| (truncation.keep, truncation.last));
        for index in (from.max(base) + 1..=log.last_index()).filter(|index| *index <= keep || *index > last) {
            if let Some(entry) = log.get(index) {
                track.push(self.entry_span(index, entry));
            }
        }
        let missing = Span::bar(log.last_index(), commit).id("missing").fill(Fill::Missing);
        track.push(match commit.saturating_sub(log.last_index()) {
            ..NOTABLE_LAG => missing,
            lag => missing.label(text!("scene-raft-missing", count = count(lag))),
        });
        track.with(Span::cells(keep, last).id("truncated").fill(Fill::Lost))
    }
}

impl<'a> RaftScene<'a> {
    /// Builds a board with one row per log.
    ///
    /// Stories can spotlight `commit-index`, `committed`, `uncommitted`, `conflict`, `truncated`, `missing`,
    /// `snapshot` and [the writes to a named key](write_id). A spotlight on `snapshot` or on a write widens
    /// the axis to include it.
    pub fn log_board(&self) -> Tracks {
        let commit_of = |replica: &Replica| replica.displayed_commit(&self.replicas);
        let committer = self.replicas.iter().copied().max_by_key(|replica| commit_of(replica));
        let commit = committer.map_or(0, commit_of);
        let rows: Vec<LogRow<'_>> =
            self.replicas.iter().map(|replica| self.row(replica, committer, commit)).collect();
        let last = self.replicas.iter().map(|replica| replica.log.last_index()).max().unwrap_or(0);
        let write = self.spotlighted_write();
        let firsts = rows.iter().filter_map(|row| self.first_of_interest(row));
        let (from, to) = log_window(firsts.chain(write.map(|(index, _)| index)).fold(commit, u64::min), last);

        let board = Tracks::new(text!("scene-logs"), from, to).subtitle(text!("scene-raft-log-subtitle"));
        let mut board = board.axis(text!("scene-raft-index"));
        board.rows = rows.iter().map(|row| row.track(from, commit).note(self.row_note(row))).collect();
        let label = text!("scene-raft-commit-index", index = count(commit));
        board.markers.push(Marker::line(commit, label).id("commit-index"));
        let bracket = write.and_then(|(index, entry)| self.write_bracket(index, entry));
        board
            .brackets
            .extend(bracket.or_else(|| self.conflict_bracket(&rows)).or_else(|| self.stalled_bracket()));
        board
    }

    /// Returns whether a write to `key` survives only in a log that contradicts the leader's.
    pub fn has_orphaned_write(&self, key: u64) -> bool {
        let writes_key = |entry: &Entry| NamedWrite::of(entry).is_some_and(|write| write.key == key);
        self.replicas.iter().any(|replica| {
            let Some(agreed) = self.conflict(replica) else { return false };
            (agreed + 1..agreed + MAX_WINDOW).map_while(|index| replica.log.get(index)).any(writes_key)
        })
    }

    fn conflict(&self, replica: &Replica) -> Option<u64> {
        let leader = self.leader.filter(|leader| leader.term >= replica.log.last_term())?;
        let agreed = common_prefix(replica, leader);
        (agreed < replica.log.last_index()).then_some(agreed)
    }

    fn row(&self, replica: &'a Replica, committer: Option<&Replica>, commit: u64) -> LogRow<'a> {
        let shared = committer.map_or(0, |committer| common_prefix(replica, committer).min(commit));
        let elapsed = self.context.status(self.node(replica)).elapsed;
        let truncation = replica.last_truncation.0.map(|cut| (cut, elapsed.saturating_sub(cut.at)));
        let conflict = self.conflict(replica);
        LogRow {
            replica,
            node: self.node(replica),
            committed: shared.max(replica.commit),
            conflict,
            is_overruled: conflict.zip(self.leader).is_some_and(|(agreed, leader)| leader.commit > agreed),
            truncation: truncation.filter(|(_, age)| *age < MENTIONED_FOR),
        }
    }

    /// Returns the earliest position in a row that the axis should include.
    fn first_of_interest(&self, row: &LogRow<'_>) -> Option<u64> {
        if self.context.is_subject("snapshot") {
            return Some(row.replica.log.base_index().saturating_sub(WINDOW_STEP));
        }
        let conflict = row.conflict.filter(|_| self.context.is_up(row.node));
        conflict.or(row.truncation.map(|(truncation, _)| truncation.keep))
    }

    fn row_note(&self, row: &LogRow<'_>) -> Note {
        let replica = row.replica;
        let is_unheard = |leader: &Replica| {
            let (leader, me) = (self.node(leader), self.node(replica));
            self.context.can_reach(leader, me) && !self.context.can_reach(me, leader)
        };
        if let Some((truncation, _)) = row.truncation {
            let text = match truncation.first.as_ref().and_then(NamedWrite::of) {
                Some(write) => text!("scene-raft-overwritten", write = write.label(" = ")),
                None => text!("scene-raft-truncated", count = truncation.last - truncation.keep),
            };
            Note::new(text, Tone::Bad)
        } else if replica.role == Role::Candidate {
            let votes = (replica.votes | replica.roster.bit(replica.me)).count_ones();
            Note::new(
                text!("scene-raft-votes", votes = votes, needed = majority(replica.members.new)),
                Tone::Waiting,
            )
        } else if row.conflict.is_some() {
            Note::new(text!("scene-raft-diverged"), Tone::Warning)
        } else if self.leader.is_some_and(is_unheard) {
            Note::new(text!("scene-raft-acks-lost"), Tone::Bad)
        } else {
            Note::default()
        }
    }

    /// Finds the first write in the spotlight among the recent entries, preferably on a replica that is up.
    fn spotlighted_write(&self) -> Option<(u64, &'a Entry)> {
        if !self.context.subjects.iter().any(|subject| subject.starts_with("write-")) {
            return None;
        }
        let is_subject = |write: NamedWrite| self.context.is_subject(&write_id(write.key));
        let first = |replica: &'a Replica| {
            let mut recent = replica.log.iter().rev().take(MAX_WINDOW as usize).rev();
            recent.find(|(_, entry)| NamedWrite::of(entry).is_some_and(is_subject))
        };
        self.up().chain(self.replicas.iter().copied()).find_map(first)
    }

    fn write_bracket(&self, index: u64, entry: &Entry) -> Option<Bracket> {
        let write = NamedWrite::of(entry)?;
        let holds = |replica: &&Replica| replica.log.get(index) == Some(entry);
        let (label, total) = (write.label(" = "), self.replicas.len());
        let note = if self.up().any(|replica| holds(&replica)) {
            let copies = self.replicas.iter().copied().filter(holds).count();
            text!("scene-raft-copies", write = label, copies = copies, total = total).into()
        } else {
            Note::new(text!("scene-raft-no-live-copy", write = label), Tone::Bad)
        };
        Some(Bracket::new(write_id(write.key), index - 1, index, note))
    }

    fn conflict_bracket(&self, rows: &[LogRow<'_>]) -> Option<Bracket> {
        let mut live = rows.iter().filter(|row| self.context.is_up(row.node));
        let (agreed, replica) = live.find_map(|row| Some((row.conflict?, row.replica)))?;
        let text = text!(
            "scene-raft-conflict",
            holder = self.context.name(self.node(replica)),
            node = self.context.name(self.node(self.leader?))
        );
        Some(Bracket::new("conflict", agreed, replica.log.last_index(), Note::new(text, Tone::Warning)))
    }

    /// Points out the entries that a leader without a quorum cannot commit.
    fn stalled_bracket(&self) -> Option<Bracket> {
        let leader = self.leader.filter(|leader| !self.has_quorum(leader))?;
        let note = Note::new(text!("scene-raft-stalled"), Tone::Warning);
        Some(Bracket::new(
            "uncommitted",
            leader.displayed_commit(&self.replicas),
            leader.log.last_index(),
            note,
        ))
    }
}
