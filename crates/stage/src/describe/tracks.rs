//! Describes logs, key spaces and clocks.

use netsplit_sim::scene::{
    AxisTick, BoardKind, Chip, Fill, Span, SpanForm, Track, Tracks, count, decimal, time,
};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::words::{MAX_ROWS, Words, add_to_group};
use crate::painter::is_alarming;
use crate::snapshot::Status;

/// The earlier spans of a log or a clock are only counted.
const MAX_SPANS: usize = 12;
/// The number of commands that are named at the end of a folded log.
const LATEST_COMMANDS: usize = 3;
/// A time axis that reaches further than this is described in days.
const DAY: Nanos = 86_400_000_000_000;

/// Adds a line for each curve, row, marker, bracket and transfer.
pub(super) fn describe(words: &Words<'_>, kind: BoardKind, tracks: &Tracks, lines: &mut Vec<String>) {
    let words = &words.about(&[&tracks.axis]);
    let axis = Axis { words, kind, tracks };
    for curve in tracks.graphs.iter().flat_map(|graph| &graph.curves).filter(|it| !it.label.is_empty()) {
        lines.push(words.sentence(&text!("speech-curve", what = words.text(&curve.label)), &[&curve.label]));
    }
    lines.extend(tracks.rows.iter().take(MAX_ROWS).map(|track| match tracks.folding {
        Some(_) => axis.folded_row(track),
        None => axis.row(track, None),
    }));
    lines.extend(words.omitted_rows(tracks.rows.len()));
    for marker in tracks.markers.iter().filter(|marker| !marker.label.is_empty()) {
        // In a log, a marker follows the entry that it refers to.
        let at = marker.at.wrapping_sub(u64::from(kind == BoardKind::Logs));
        let (what, names) = (words.text(&marker.label), axis.names(&[(at, at.wrapping_add(1))]));
        let message = text!("speech-marker", what = what, place = axis.position(marker.at), names = names);
        lines.push(words.sentence(&message, &[&marker.label]));
    }
    for bracket in tracks.brackets.iter().filter(|it| it.from < it.to && !it.note.text.is_empty()) {
        let (what, place) = (words.text(&bracket.note.text), axis.place(&[(bracket.from, bracket.to)]));
        let id = if kind == BoardKind::Clocks { "speech-phase" } else { "speech-bracket" };
        lines.push(words.sentence(&text!(id, what = what, place = place), &[&bracket.note.text]));
    }
    for transfer in &tracks.transfers {
        let name = |row: usize| tracks.rows.get(row).map_or(String::new(), |row| words.name(&row.header));
        let (who, target) = (name(transfer.rows.source), name(transfer.rows.target));
        let place = axis.place(&[(transfer.from, transfer.to)]);
        let message = text!("speech-transfer", who = who, target = target, place = place);
        lines.push(words.sentence(&message, &[&transfer.note.text]));
    }
}

/// Describes positions in the unit of a board.
struct Axis<'a> {
    words: &'a Words<'a>,
    kind: BoardKind,
    tracks: &'a Tracks,
}

impl Axis<'_> {
    /// Describes a row of a folded log by its terms, followed by its latest commands.
    fn folded_row(&self, track: &Track) -> String {
        let mut by_term = Track::new(track.header.clone()).note(track.note.clone());
        for span in &track.spans {
            let is_entry = span.form == SpanForm::Cells;
            by_term.push(span.clone().id("").label(if is_entry { &span.detail } else { &span.label }));
        }
        let is_held = |span: &&Span| span.form == SpanForm::Cells && span.fill != Fill::Lost;
        let latest = track.spans.iter().rev().filter(is_held).take_while(|span| !span.label.is_empty());
        let mut commands =
            Vec::from_iter(latest.take(LATEST_COMMANDS).map(|span| self.words.text(&span.label)));
        commands.reverse();
        self.row(&by_term, Some(&self.words.list(&commands)))
    }

    /// Describes a row, with one sentence for all spans that mean the same.
    fn row(&self, track: &Track, commands: Option<&str>) -> String {
        let words = self.words.about(&[&track.header.label]);
        let (who, mut sentences, mut groups) = (words.name(&track.header), Vec::new(), Vec::new());
        let actor = track.header.node.and_then(|node| words.snapshot.actor(node));
        if actor.is_some_and(|actor| actor.status == Status::Up && actor.has_crown()) {
            sentences.push(words.text(&text!("speech-leader", who = who)));
        }
        let skipped =
            if self.kind == BoardKind::KeySpace { 0 } else { track.spans.len().saturating_sub(MAX_SPANS) };
        let mut spans = Vec::from_iter(&track.spans[skipped..]);
        netsplit_sim::small::sort_by_key(&mut spans, |span| span.from);
        for span in spans {
            let meaning =
                words.meaning(&Chip::new(&span.label).hue(span.hue).fill(span.fill).tone(span.tone));
            let state = match span.fill {
                Fill::Missing => "missing",
                Fill::Lost => "lost",
                _ if is_alarming(span.tone) => "wrong",
                Fill::Hatched => "waiting",
                _ => "present",
            };
            add_to_group(&mut groups, (&span.label, meaning, state, span.form), (span.from, span.to));
        }
        for ((label, meaning, state, form), ranges) in groups.iter().take(MAX_SPANS) {
            let (id, actual) = match (self.kind, form) {
                (BoardKind::Logs, _) => ("speech-log", 0),
                (BoardKind::KeySpace, _) => ("speech-keys", 0),
                (_, SpanForm::Interval(actual)) => ("speech-interval", *actual),
                (_, SpanForm::Point) => ("speech-instant", 0),
                _ => ("speech-period", 0),
            };
            let number = label.parse::<u64>().map(|number| text!("speech-number", number = number));
            let label = number.as_ref().unwrap_or(label);
            let what = words.or_present(words.text(if label.is_empty() { meaning } else { label }));
            let (place, actual) = (self.place(ranges), time(actual));
            let message = text!(
                id,
                who = who,
                what = what,
                place = place,
                state = state,
                actual = actual,
                is_named = !label.is_empty(),
                owner = self.owners(ranges),
                count = size(ranges)
            );
            // The sentence's verb already says that something is missing.
            let meaning = if *meaning == text!("scene-fill-missing") { "" } else { meaning.as_str() };
            let cause = if *state == "lost" { track.note.text.as_str() } else { "" };
            sentences.push(words.about(&[cause]).sentence(&message, &[label, meaning]));
        }
        let omitted = skipped + groups.len().saturating_sub(MAX_SPANS);
        if omitted > 0 {
            sentences.push(words.text(&text!("speech-omitted", count = omitted)));
        }
        sentences.extend(commands.map(|commands| words.fact("speech-latest-entries", &who, commands)));
        words.row(&who, sentences, &track.note)
    }

    fn position(&self, at: u64) -> String {
        self.words.text(&match self.kind {
            BoardKind::Logs => text!("speech-position", number = count(at)),
            BoardKind::KeySpace => self.share(at.saturating_sub(self.tracks.from)),
            _ if self.tracks.to > DAY => text!("speech-day", number = decimal(at as f64 / DAY as f64, 1)),
            _ => time(at),
        })
    }

    /// Returns a length as a percentage of the axis.
    fn share(&self, length: u64) -> String {
        let percent = length as f64 * 100.0 / self.tracks.to.saturating_sub(self.tracks.from).max(1) as f64;
        self.words.text(&text!("scene-percent", percent = decimal(percent, u32::from(percent.fract() > 0.0))))
    }

    /// Lists the axis's own labels within some ranges, such as the names of keys. Without any, returns the selector `none`.
    fn names(&self, ranges: &[(u64, u64)]) -> String {
        let ticks = self
            .tracks
            .ticks
            .iter()
            .filter(|AxisTick { position: at, .. }| ranges.iter().any(|it| (it.0..it.1).contains(at)));
        let names: Vec<String> = ticks.map(|AxisTick { label, .. }| self.words.text(label)).collect();
        if names.is_empty() { "none".to_owned() } else { self.words.list(&names) }
    }

    /// Lists the labels of the first row where some ranges begin. In a key space, that row names the owners.
    fn owners(&self, ranges: &[(u64, u64)]) -> String {
        let spans = self.tracks.rows[0].spans.iter().filter(|span| !span.label.is_empty());
        let spans = spans.filter(|span| ranges.iter().any(|(from, _)| (span.from..span.to).contains(from)));
        self.words.list(&Vec::from_iter(spans.map(|span| self.words.text(&span.label))))
    }

    /// Describes one or more ranges. Those of a key space are added up, because a node can have hundreds.
    fn place(&self, ranges: &[(u64, u64)]) -> String {
        let adjacent = ranges.chunk_by(|a, b| a.1 == b.0 && self.kind != BoardKind::Clocks);
        let ranges = &Vec::from_iter(adjacent.map(|run| (run[0].0, run[run.len() - 1].1)));
        let (from, to) = ranges[0];
        let id = match self.kind {
            BoardKind::KeySpace => "speech-ranges",
            _ if ranges.len() > 1 => {
                return self.words.list(&Vec::from_iter(ranges.chunks(1).map(|it| self.place(it))));
            }
            BoardKind::Logs => "speech-entries",
            _ if from == to => "speech-time",
            _ => "speech-times",
        };
        let section = self.tracks.brackets.iter().find(|bracket| (bracket.from..bracket.to).contains(&from));
        self.words.text(&text!(
            id,
            from = self.position(from),
            to = self.position(to),
            first = count(from.saturating_add(1)),
            last = count(to),
            first_offset = count(from),
            last_offset = count(to.saturating_sub(1)),
            count = size(ranges),
            share = self.share(size(ranges)),
            ranges = ranges.len(),
            names = self.names(ranges),
            section = self.words.text(section.map_or("", |bracket| &bracket.note.text)),
        ))
    }
}

/// Returns the number of positions in some ranges. A point counts as one.
fn size(ranges: &[(u64, u64)]) -> u64 {
    ranges.iter().map(|(from, to)| to.saturating_sub(*from).max(1)).fold(0, u64::saturating_add)
}
