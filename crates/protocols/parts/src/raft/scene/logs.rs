//! The board of a Raft group's logs. Entry `i` covers the axis from `i - 1` to `i`, and its hue is its term.

use std::ops::Range;

use netsplit_sim::history::Function;
use netsplit_sim::scene::{
    Bracket, Chip, Fill, Folding, Header, Marker, Note, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::RaftScene;
use crate::log_board::{command_label, runs, write_label};
use crate::names::{format_key, is_name};
use crate::raft::members::majority;
use crate::raft::{Entry, Payload, Replica, Role};

/// A [window](log_window) moves in steps of this many entries.
const WINDOW_STEP: u64 = 10;
const MIN_WINDOW: u64 = 30;
const MAX_WINDOW: u64 = 400;
/// The entries at which this many logs end or diverge are labeled in all logs.
const MAX_COMPARED_LOGS: usize = 9;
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
        let key = command.operation.key;
        let value = command.operation.value;
        (command.operation.function == Function::Write && is_name(key)).then_some(Self { key, value })
    }

    fn label(self) -> String {
        write_label(self.key, self.value)
    }
}

/// Returns the cells of some entries from the same term as `first`. A single entry also shows its content.
fn entry_cells(positions: Range<u64>, first: &Entry) -> Span {
    let span = Span::cells(positions.start, positions.end).hue(first.term as u32);
    span.detail(text!("scene-raft-term", term = first.term)).label(match &first.payload {
        _ if positions.end - positions.start > 1 => String::new(),
        Payload::Noop => "no-op".to_owned(),
        Payload::Command(command) => command_label(&command.operation),
        Payload::Members(_) => text!("scene-log-members"),
    })
}

/// Returns the id by which a story spotlights the writes to a named key, such as `write-x`.
pub fn write_id(key: u64) -> String {
    format!("write-{}", format_key(key))
}

/// The visible range of a log's axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogWindow {
    pub from: u64,
    pub to: u64,
}

/// Returns a range of a log's axis that includes `last` and, unless that makes it too long, `first`.
pub fn log_window(first: u64, last: u64) -> LogWindow {
    let to = (last + 2).next_multiple_of(WINDOW_STEP);
    let from = first.saturating_sub(2) / WINDOW_STEP * WINDOW_STEP;
    LogWindow { from: from.clamp(to.saturating_sub(MAX_WINDOW), to.saturating_sub(MIN_WINDOW)), to }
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
    /// Returns the id of the entry that follows a position on the axis.
    fn id_at(&self, position: u64) -> &'static str {
        match self.conflict {
            Some(agreed) if position >= agreed => "conflict",
            _ if position >= self.committed => "uncommitted",
            _ => "committed",
        }
    }

    fn span(&self, positions: Range<u64>, first: &Entry) -> Span {
        let id = self.id_at(positions.start);
        let fill = if positions.start < self.committed { Fill::Solid } else { Fill::Pending };
        let span = entry_cells(positions, first).fill(fill);
        let is_single_entry = !span.label.is_empty();
        match NamedWrite::of(first) {
            Some(write) if is_single_entry => {
                let tone = if id == "conflict" && self.is_overruled { Tone::Bad } else { Tone::Normal };
                span.id(write_id(write.key)).tone(tone)
            }
            _ => span.id(id),
        }
    }

    fn track(&self, commit: u64, singled_out: &[u64]) -> Track {
        let replica = self.replica;
        let log = &self.replica.log;
        let header = Header::node(self.node).note(text!("scene-raft-term", term = replica.term));
        let mut track = Track::new(header);
        let base = log.base_index();
        let base_term = log.term_at(log.base_index());
        let snapshot = Span::bar(0, base).id("snapshot").hue(base_term as u32).fill(Fill::Tinted);
        // A snapshot records only its last term.
        let term = if base_term == 1 { text!("scene-raft-term", term = 1) } else { String::new() };
        track.push(snapshot.label(text!("scene-raft-snapshot")).detail(term));
        // The key grows wherever the term, the commit status or the conflict status changes, so each run has one style.
        let key = |position: u64| {
            let boundaries = [Some(self.committed), self.conflict].into_iter().flatten();
            log.term_at(position + 1) + boundaries.filter(|boundary| position >= *boundary).count() as u64
        };
        for run in runs(base..log.last_index(), singled_out, &key) {
            if let Some(first) = log.get(run.start + 1) {
                track.push(self.span(run, first));
            }
        }
        let missing = Span::bar(log.last_index(), commit).id("missing").fill(Fill::Missing);
        track.push(match commit.saturating_sub(log.last_index()) {
            ..NOTABLE_LAG => missing,
            lag => missing.label(text!("scene-raft-missing", count = count(lag))),
        });
        if let Some((Truncation { keep, last, first, .. }, ..CROSSED_OUT_FOR)) = self.truncation {
            let cells = match first {
                Some(entry) if last == keep + 1 => entry_cells(keep..last, &entry),
                _ => Span::cells(keep, last),
            };
            track.push(cells.id("truncated").fill(Fill::Lost));
        }
        track
    }
}

impl<'a> RaftScene<'a> {
    /// Builds a board with one row per log.
    ///
    /// Stories can spotlight `commit-index`, `committed`, `uncommitted`, `conflict`, `truncated`, `missing`,
    /// `snapshot` and [the writes to a named key](write_id). A spotlight on `snapshot` or on a write keeps it
    /// from being folded.
    pub fn log_board(&self) -> Tracks {
        let commit_of = |replica: &Replica| replica.displayed_commit(&self.replicas);
        let committer = self.replicas.iter().copied().max_by_key(|replica| commit_of(replica));
        let commit = committer.map_or(0, commit_of);
        let rows: Vec<LogRow<'_>> =
            self.replicas.iter().map(|replica| self.row(replica, committer, commit)).collect();
        let last = self.replicas.iter().map(|replica| replica.log.last_index()).max().unwrap_or(0);
        let write = self.spotlighted_write();
        let ends =
            rows.iter().map(|row| row.conflict.unwrap_or(row.replica.log.last_index().saturating_sub(1)));
        let singled_out: Vec<u64> =
            ends.take(MAX_COMPARED_LOGS).chain(write.map(|(index, _)| index - 1)).collect();

        let board = Tracks::new(text!("scene-logs"), 0, last).axis(text!("scene-raft-index"));
        let mut board = board.folding(Folding::new("scene-log-entries").quorum(self.quorum()));
        board.rows =
            rows.iter().map(|row| row.track(commit, &singled_out).note(self.row_note(row))).collect();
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
        let truncation = replica.last_truncation.map(|cut| (cut, elapsed.saturating_sub(cut.at)));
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

    /// Returns the number of copies that commits an entry, unless it also matters which of the logs have them.
    fn quorum(&self) -> Option<u32> {
        let members = self.authority()?.members;
        let all_vote = members.new.count_ones() as usize == self.replicas.len();
        (all_vote && !members.is_joint()).then(|| majority(members.new))
    }

    fn row_note(&self, row: &LogRow<'_>) -> Note {
        let replica = row.replica;
        let is_unheard = |leader: &Replica| {
            let leader = self.node(leader);
            let me = self.node(replica);
            self.context.can_reach(leader, me) && !self.context.can_reach(me, leader)
        };
        if let Some((truncation, _)) = row.truncation {
            let text = match truncation.first.as_ref().and_then(NamedWrite::of) {
                Some(write) => text!("scene-raft-overwritten", write = write.label()),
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
        let label = write.label();
        let total = self.replicas.len();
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
