//! The board of a design with a pipeline: which records were published, read and received, and which of them twice.
//!
//! Stories can spotlight `waiting`, `reread`, `duplicates` and `missing`.

use netsplit_sim::scene::{Board, Chip, Fill, Header, Note, Scene, Span, Tone, Track, Tracks, count};
use netsplit_sim::text;

use crate::ledger::{Delivery, Ranges};
use crate::report::Run;

/// The color of a record that is handled once.
const HUE: u32 = 2;
/// The axis grows in steps of this many records.
const AXIS_STEP: u64 = 100;
/// A part that keeps up is always a few records behind.
const NOTABLE_BACKLOG: u64 = 20;

/// Replaces the scene's board, if the design has any pipelines.
pub(crate) fn draw(run: &Run<'_>, scene: &mut Scene) {
    let deliveries = &run.ledger().streams.deliveries;
    let Some(published) = deliveries.iter().map(|it| u64::from(it.published)).max() else { return };
    let mut board =
        Tracks::new(text!("scene-design-records"), 0, (published + 1).next_multiple_of(AXIS_STEP))
            .axis(text!("scene-design-record-number"));
    let mut previous_job = None;
    for delivery in deliveries {
        let [input, job, consumer] = rows(run, delivery);
        // The consumers of one job's results share the rows above them.
        if previous_job.replace(delivery.pipeline.job) != Some(delivery.pipeline.job) {
            board.rows.extend([input, job]);
        }
        board.rows.push(consumer);
    }
    scene.board = Some(Board::Logs(board));
    scene.legend = vec![
        Chip::new(text!("scene-design-legend-once")).hue(HUE),
        Chip::new(text!("scene-design-legend-reread")).tone(Tone::Warning),
        Chip::new(text!("scene-design-legend-duplicate")).tone(Tone::Bad),
        Chip::new(text!("scene-design-missing")).fill(Fill::Lost),
    ];
}

/// Returns the rows of a pipeline's topic, job and consumer.
fn rows(run: &Run<'_>, delivery: &Delivery) -> [Track; 3] {
    let pipeline = delivery.pipeline;
    let published = u64::from(delivery.published);
    let row = |part: usize, note: String, ranges: &Ranges| {
        let mut row = Track::new(Header::new(run.design().parts[part].title.clone()).note(note));
        ranges.0.iter().for_each(|(from, to)| row.push(Span::bar(*from, *to).hue(HUE)));
        let reached = ranges.0.iter().map(|(_, to)| *to).max().unwrap_or(0);
        if published >= reached + NOTABLE_BACKLOG {
            let label = text!("scene-design-waiting-note", count = count(published - reached));
            row.push(Span::bar(reached, published).id("waiting").fill(Fill::Pending).label(label));
        }
        row
    };
    let input = row(pipeline.input, text!("scene-design-published"), &Ranges(vec![(0, published)]));
    let mut job = row(pipeline.job, text!("scene-design-read"), &delivery.read_once);
    let mut consumer = row(pipeline.consumer, text!("scene-design-received"), &delivery.received_once);

    let reread = run.job_totals(pipeline.job).reread;
    let note = Note::new(text!("scene-design-reread-note", count = count(reread)), Tone::Warning);
    mark(&mut job, &delivery.read_again, &|span| span.id("reread").tone(Tone::Warning), note);
    let note =
        Note::new(text!("scene-design-duplicates-note", count = count(delivery.duplicates)), Tone::Bad);
    mark(&mut consumer, &delivery.received_again, &|span| span.id("duplicates").tone(Tone::Bad), note);
    let mut gaps = Ranges::default();
    let missing = delivery.missing().map(|(.., number)| gaps.add(number)).count() as u64;
    let note = Note::new(text!("scene-design-missing-note", count = count(missing)), Tone::Bad);
    mark(&mut consumer, &gaps, &|span| span.id("missing").fill(Fill::Lost), note);
    [input, job, consumer]
}

/// Draws ranges over a row, and gives it the note if there are any.
fn mark(row: &mut Track, ranges: &Ranges, style: &dyn Fn(Span) -> Span, note: Note) {
    ranges.0.iter().for_each(|(from, to)| row.push(style(Span::bar(*from, *to))));
    if !ranges.0.is_empty() {
        row.note = note;
    }
}
