//! The design's metrics, and its picture in exports: a box per part, and a table of their statistics. A design
//! with a pipeline has a [board of its records](record_board) instead.
//!
//! Stories can spotlight nodes, and each part's box by the part's name.

use netsplit_sim::scene::{
    Board, Chip, Column, Counter, Fill, Group, Header, Note, Row, Scene, Table, Tone, count, duration,
};
use netsplit_sim::text;
use netsplit_sim::view::{ClusterView, LaneBand};

use crate::ledger::Finding;
use crate::report::{PartStats, Run};
use crate::spec::{Category, Design, Verb};
use crate::{Measured, record_board};

impl Design {
    /// Returns each part's column in a picture: the length of the longest chain of calls and messages to it.
    pub fn columns(&self) -> Vec<usize> {
        let mut columns = vec![0; self.parts.len()];
        // The longest chain has fewer links than there are parts, and each round settles one more of them.
        for _ in &self.parts {
            for (from, to) in self.connections() {
                columns[to] = columns[to].max(columns[from] + 1);
            }
        }
        columns
    }

    /// Iterates over the pairs of parts between which calls or messages go, as `(from, to)`.
    pub fn connections(&self) -> impl Iterator<Item = (usize, usize)> {
        self.parts.iter().enumerate().flat_map(|(index, part)| {
            let input = part.consumes().or(part.reads_from).map(|queue| (queue, index));
            part.targets().chain(part.writes_to).map(move |to| (index, to)).chain(input)
        })
    }
}

pub(crate) fn overview(run: &Run<'_>) -> ClusterView {
    let parts = &run.design().parts;
    let backends = (0..parts.len()).filter(|part| parts[*part].category != Category::Users);
    let stats: Vec<PartStats> = backends.map(|part| run.stats(part)).collect();
    let found = |finding| run.findings(finding).count() as f64;
    // A job's backlog is already counted in its topic.
    let jobs = (0..run.design().parts.len()).filter(|part| run.design().parts[*part].reads_from.is_some());
    let unread: u32 = jobs.map(|job| run.stats(job).queued).sum();
    let has_outbox = parts.iter().flat_map(|part| part.steps.iter()).any(|step| step.verb == Verb::Outbox);
    let outbox_rows: u64 = (0..parts.len()).map(|part| run.outbox_rows(part)).sum();
    let measured = Measured {
        calls: stats.iter().map(|part| part.totals.calls).sum::<u64>() as f64,
        retries: stats.iter().map(|part| part.totals.retries).sum::<u64>() as f64,
        queued: (stats.iter().map(|part| part.queued).sum::<u32>() - unread).into(),
        hit_rate: stats.iter().find_map(|part| part.hit_rate).map_or(f64::NAN, |rate| 100.0 * rate),
        charged_twice: found(Finding::ChargedTwice),
        unshipped: found(Finding::Unshipped),
        stale_reads: found(Finding::StaleRead),
    };
    let mut values = measured.values();
    // These are not series, because every design would then have their charts.
    if has_outbox {
        values.push(("outbox_rows", outbox_rows as f64));
    }
    if parts.iter().any(|part| part.limits_attempts()) {
        let failed: Vec<_> = (0..parts.len()).map(|part| run.failed_messages(part)).collect();
        values.push(("dead_letters", failed.iter().map(|it| it.dead_lettered).sum::<u64>() as f64));
        values.push(("dropped_messages", failed.iter().map(|it| it.dropped).sum::<u64>() as f64));
    }
    let band = |part: usize| LaneBand {
        lane: "bottleneck",
        label: run.design().parts[part].title.clone(),
        hue: part as u32 + 1,
    };
    // The band takes a diagnosis for each sample, and only a run that is traced has its timeline drawn.
    let bottleneck = run.ledger().keeps_traces.then(|| run.bottleneck().part).flatten();
    ClusterView { values, bands: Vec::from_iter(bottleneck.map(band)), ..ClusterView::default() }
}

fn percent(fraction: f64) -> String {
    text!("scene-design-percent", value = (fraction * 100.0).round() as u64)
}

impl Run<'_> {
    /// Returns the design's picture, with the statistics that `stats` gives for each part.
    pub fn scene(&self, stats: &dyn Fn(usize) -> PartStats) -> Scene {
        build(self, stats)
    }
}

fn build(run: &Run<'_>, stats: &dyn Fn(usize) -> PartStats) -> Scene {
    let design = run.design();
    let (columns, bottleneck) = (design.columns(), run.bottleneck().part);
    let headings = ["scene-design-rate", "scene-design-load", "scene-design-p99", "scene-design-errors"];
    let headings = headings.map(|id| Column::new(Header::new(text!(id))));
    let mut table =
        Table::new(text!("scene-design-board"), headings.into()).subtitle(text!("scene-design-window"));
    let mut scene = Scene {
        columns: vec![Group::default().column(); columns.iter().max().map_or(0, |last| last + 1)],
        ..Scene::default()
    };
    for (index, part) in design.parts.iter().enumerate() {
        let stats = stats(index);
        let is_bottleneck = bottleneck == Some(index);
        let note = if is_bottleneck {
            Note::new(text!("scene-design-bottleneck"), Tone::Warning)
        } else {
            Note::default()
        };
        let group = Group::boxed(part.name.clone(), part.title.clone()).nodes(run.nodes(index));
        scene.columns[columns[index]].groups.push(group.note(note.clone()));
        let values = [
            Some(count(stats.rate.round() as u64)),
            stats.load.map(percent),
            stats.p99.map(duration),
            stats.errors.map(percent),
        ];
        let fill = if is_bottleneck { Fill::default() } else { Fill::Tinted };
        let cells = values.map(|value| Vec::from_iter(value.map(|value| Chip::new(value).fill(fill))));
        table.rows.push(Row::new(Header::new(part.title.clone()), cells.into()).note(note));
    }
    scene.board = Some(Board::Views(table));
    scene.legend = vec![
        Chip::new(text!("scene-design-legend-bottleneck")),
        Chip::new(text!("scene-design-legend-part")).fill(Fill::Tinted),
    ];
    record_board::draw(run, &mut scene);
    scene.counters = counters(run, stats);
    scene
}

fn counters(run: &Run<'_>, stats: &dyn Fn(usize) -> PartStats) -> Vec<Counter> {
    let users: Vec<PartStats> = run.design().parts_in(Category::Users).map(stats).collect();
    let goodput: f64 = users.iter().map(|users| users.goodput).sum();
    let failed = users.iter().map(|users| users.totals.failed).sum();
    let mut counters = vec![
        Counter::count(text!("scene-design-goodput"), goodput.round() as u64),
        Counter::failed(failed, Tone::Warning),
    ];
    let promises = run.design().promises();
    let relevant =
        Finding::ALL.iter().filter(|finding| promises.iter().any(|promise| promise.id == finding.promise()));
    let counts = relevant.rev().map(|finding| (*finding, run.findings(*finding).count() as u64));
    // Until something goes wrong, a design that ships orders shows the unshipped ones.
    let worst = counts.max_by_key(|(finding, count)| (*count, *finding == Finding::Unshipped));
    if let Some((finding, count)) = worst {
        let label = match finding {
            Finding::ChargedTwice => text!("scene-design-charged-twice"),
            Finding::Unshipped => text!("scene-design-unshipped"),
            Finding::StaleRead => text!("scene-design-stale-reads"),
            Finding::CountedTwice => text!("scene-design-duplicates"),
            Finding::Missing => text!("scene-design-missing"),
        };
        counters.push(Counter::problem(label, count, Tone::Bad));
    }
    counters
}
