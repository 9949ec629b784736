//! Decides which entries of a folded log get their own columns, and how wide each column is.

use netsplit_sim::scene::{Fill, Span, SpanForm, Tone, Track, Tracks};
use netsplit_sim::small;

use crate::painter::Painter;

/// The widths of a run of entries and of a block across all rows, relative to that of one entry.
const RUN_WEIGHT: f64 = 1.1;
const BLOCK_WEIGHT: f64 = 1.4;
/// A wide board stops unfolding entries at this many columns, because more would only be noise.
const MAX_COLUMNS: usize = 8;
/// The entries under a bracket are not folded if there are at most this many.
const MAX_BRACKETED_CELLS: u64 = 3;

/// One entry, or several that look alike in each row.
#[derive(Clone, Copy)]
pub(super) struct Column {
    pub from: u64,
    pub to: u64,
    /// Whether it has several committed entries that are the same on all nodes.
    pub is_block: bool,
    /// Whether it is a single entry in the spotlight.
    pub is_pinned: bool,
    /// The distance from the left edge of the first column.
    pub x: f64,
    pub width: f64,
}

impl Column {
    pub(crate) fn count(&self) -> u64 {
        self.to - self.from
    }

    pub(crate) fn overlaps(&self, span: &Span) -> bool {
        span.from < self.to && self.from < span.to
    }

    /// Returns the span that a row shows in this column.
    pub(crate) fn span<'a>(&self, track: &'a Track) -> Option<&'a Span> {
        track.spans.iter().rfind(|span| self.overlaps(span))
    }

    /// Returns the entries that a row has in this column, even if discarded ones are drawn over them.
    pub(crate) fn held_span<'a>(&self, track: &'a Track) -> Option<&'a Span> {
        track
            .spans
            .iter()
            .rfind(|span| self.overlaps(span) && !matches!(span.fill, Fill::Missing | Fill::Lost))
    }
}

/// The widths that single entries would like to have.
#[derive(Clone, Copy)]
pub(super) struct CellWidths {
    pub normal: f64,
    pub pinned: f64,
}

pub(super) fn is_committed(span: &Span) -> bool {
    matches!(span.fill, Fill::Solid | Fill::Tinted | Fill::Faded) && span.tone == Tone::Normal
}

/// Returns the position up to which all nodes have the same committed entries. A bar in the spotlight, such as a
/// snapshot, ends that stretch, because a block would hide it.
fn agreed_end(painter: &Painter<'_>, tracks: &Tracks) -> u64 {
    let is_distinct =
        |span: &&Span| !is_committed(span) || span.form == SpanForm::Bar && painter.is_subject(&span.id);
    let settled = |track: &Track| {
        let end = track.spans.iter().map(|span| span.to).fold(tracks.from, u64::max);
        track.spans.iter().filter(is_distinct).map(|span| span.from).fold(end, u64::min)
    };
    let logs = || tracks.rows.iter().filter(|track| track.header.node.is_some());
    // A row of dropped entries needs its own columns.
    let lost = tracks.rows.iter().flat_map(|track| &track.spans).filter(|span| span.fill == Fill::Lost);
    // Two leaders can each acknowledge their own entries at the same positions.
    logs()
        .map(settled)
        .chain(conflicts(tracks))
        .chain(lost.map(|span| span.from))
        .min()
        .unwrap_or(tracks.from)
}

/// Iterates over the positions at which a pair of logs begins to differ.
pub(super) fn conflicts(tracks: &Tracks) -> impl Iterator<Item = u64> {
    let logs = || tracks.rows.iter().filter(|track| track.header.node.is_some());
    logs().flat_map(move |a| logs().filter_map(move |b| first_conflict(a, b)))
}

/// Returns the first position at which two logs have entries from different terms.
fn first_conflict(one: &Track, other: &Track) -> Option<u64> {
    fn entries(track: &Track) -> impl Iterator<Item = &Span> {
        track.spans.iter().filter(|span| span.form == SpanForm::Cells && !span.detail.is_empty())
    }
    entries(one).find_map(|a| {
        let b = entries(other).find(|b| a.from < b.to && b.from < a.to && a.hue != b.hue)?;
        Some(a.from.max(b.from))
    })
}

/// Returns the positions at which a column must end, in order.
fn boundaries(tracks: &Tracks, rows: &[&Track], agreed_end: u64, pinned: &[u64]) -> Vec<u64> {
    let mut boundaries = vec![tracks.from, tracks.to];
    for track in rows {
        let continues = |a: &Span, b: &Span| {
            (a.to, a.form, a.hue, a.fill, a.tone, &a.detail)
                == (b.from, b.form, b.hue, b.fill, b.tone, &b.detail)
        };
        let ends = track.spans.chunk_by(continues).flat_map(|run| [run[0].from, run[run.len() - 1].to]);
        boundaries.extend(ends.filter(|position| *position >= agreed_end));
    }
    boundaries.extend(tracks.markers.iter().map(|marker| marker.at));
    boundaries.extend(tracks.brackets.iter().flat_map(|bracket| [bracket.from, bracket.to]));
    let short_brackets =
        tracks.brackets.iter().filter(|bracket| bracket.to <= bracket.from + MAX_BRACKETED_CELLS);
    boundaries.extend(short_brackets.flat_map(|bracket| bracket.from..bracket.to));
    boundaries.extend(pinned.iter().flat_map(|position| [*position, position + 1]));
    boundaries.push(agreed_end);
    boundaries.retain(|position| *position >= tracks.from);
    small::sort(&mut boundaries);
    boundaries.dedup();
    boundaries
}

/// Divides `width` among the columns of a log whose visible rows are `rows`.
pub(super) fn choose(
    painter: &Painter<'_>,
    tracks: &Tracks,
    rows: &[&Track],
    width: f64,
    cell: CellWidths,
) -> Vec<Column> {
    let agreed_end = agreed_end(painter, tracks);
    let first_subject = |track: &&Track| {
        let span = track.spans.iter().find(|span| painter.is_subject(&span.id))?;
        (span.form == SpanForm::Cells && span.to == span.from + 1).then_some(span.from)
    };
    let pinned: Vec<u64> = rows.iter().filter_map(first_subject).collect();
    let column = |from: u64, to: u64| {
        let (is_block, is_pinned) = (to <= agreed_end && to - from > 1, pinned.contains(&from));
        let width = match to - from {
            _ if is_pinned => cell.pinned,
            1 => cell.normal,
            _ => cell.normal * if is_block { BLOCK_WEIGHT } else { RUN_WEIGHT },
        };
        Column { from, to, is_block, is_pinned, x: 0.0, width }
    };
    let boundaries = boundaries(tracks, rows, agreed_end, &pinned);
    let mut columns: Vec<Column> = boundaries.windows(2).map(|pair| column(pair[0], pair[1])).collect();

    // Unfold the latest entries for as long as there is room.
    let mut total: f64 = columns.iter().map(|column| column.width).sum();
    while let Some(index) = columns.iter().rposition(|column| column.count() > 1) {
        let folded = columns[index];
        let (rest, last) = (column(folded.from, folded.to - 1), column(folded.to - 1, folded.to));
        let unfolded_total = total - folded.width + rest.width + last.width;
        if unfolded_total > width || columns.len() >= MAX_COLUMNS {
            break;
        }
        (columns[index], total) = (rest, unfolded_total);
        columns.insert(index + 1, last);
    }

    // The first fold takes what is left over, so that single entries keep their width.
    if let Some(first_fold) = columns.iter_mut().find(|column| column.count() > 1) {
        first_fold.width += (width - total).max(0.0);
    }
    // If space is short, the entries in the spotlight shrink only once they take more than half of it.
    let pinned_total: f64 = columns.iter().filter(|column| column.is_pinned).map(|column| column.width).sum();
    let pinned_room = pinned_total.min((width / 2.0).max(pinned_total * width / total));
    let mut x = 0.0;
    for column in &mut columns {
        let scale = match column.is_pinned {
            true => pinned_room / pinned_total,
            false => ((width - pinned_room) / (total - pinned_total)).min(1.0),
        };
        (column.x, column.width) = (x, column.width * scale);
        x += column.width;
    }
    columns
}
