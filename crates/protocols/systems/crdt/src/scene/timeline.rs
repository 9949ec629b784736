//! The board for a single key: each replica's value after the latest rounds of edits and merges.

use netsplit_sim::scene::{Arrow, CellIndex, Chip, Column, Fill, Header, Note, Row, Table, Tone, duration};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::{small, text};

use super::Sites;
use super::pieces::{self, Piece};
use crate::history::{History, Revision, Source};
use crate::replica::Replica;
use crate::settings::{Data, Kind};
use crate::state::Object;
use crate::value::Value;

/// The number of columns, which is enough for a shared value, concurrent edits and their merge.
const COLUMNS: usize = 3;
/// No cell has room for more chips than this, so later ones need no comparison.
const MAX_VISIBLE: usize = 80;

/// Consecutive revisions that share a column, each with its site. They are edits, or merges that lead to the
/// same version vector.
struct Step<'a> {
    revisions: Vec<(usize, &'a Revision)>,
    /// Each replica's object afterward.
    objects: Vec<Option<&'a Object>>,
}

impl Step<'_> {
    fn start(&self) -> Nanos {
        self.revisions.first().map_or(0, |(_, revision)| revision.at)
    }

    fn end(&self) -> Nanos {
        self.revisions.last().map_or(0, |(_, revision)| revision.at)
    }

    fn is_edit(&self) -> bool {
        self.revisions.iter().all(|(_, revision)| revision.source == Source::Edit)
    }
}

pub(super) fn table(sites: &Sites<'_>) -> Table {
    let history = |replica: &&Replica| {
        let started = sites.context.now().saturating_sub(sites.context.status(replica.me).elapsed);
        replica.history.in_true_time(started)
    };
    let histories: Vec<History> = sites.replicas.iter().map(history).collect();
    let steps = steps(&sites.replicas, &histories);
    let columns = (0..steps.len()).map(|index| column(sites, &steps, index));
    let mut table = Table::new(sites.title(), columns.collect()).subtitle(text!("scene-crdt-over-time"));
    table.over_time = true;
    for (site, replica) in sites.replicas.iter().enumerate() {
        let cells = (0..steps.len()).map(|index| cell(sites, &steps, site, index));
        let header = Header::node(replica.me).label(sites.context.name(replica.me));
        table.rows.push(Row::new(header, cells.collect()));
    }
    for (index, pair) in steps.windows(2).enumerate() {
        for &(site, revision) in &pair[1].revisions {
            if let Source::Merge(peer) | Source::Remerge(peer) = revision.source {
                let label = describe_merge(pair[0].objects[site], &revision.object, sites.replicas[site]);
                let arrow = Arrow::new(
                    CellIndex { row: peer as usize, column: index },
                    CellIndex { row: site, column: index + 1 },
                );
                table.arrows.push(arrow.hue(peer + 1).label(label));
            }
        }
    }
    table
}

/// Returns the latest steps. There is at least one, and the last one holds the current objects.
fn steps<'a>(replicas: &[&'a Replica], histories: &'a [History]) -> Vec<Step<'a>> {
    let mut revisions: Vec<(usize, &Revision)> = Vec::new();
    for (site, history) in histories.iter().enumerate() {
        revisions.extend(history.revisions.iter().map(|revision| (site, revision)));
    }
    small::sort_by_key(&mut revisions, |(_, revision)| revision.at);
    let share_column = |(_, a): &(usize, &Revision), (_, b): &(usize, &Revision)| match (a.source, b.source) {
        (Source::Edit, Source::Edit) => true,
        (Source::Merge(_), Source::Merge(_)) => a.seen == b.seen,
        _ => false,
    };
    let mut steps: Vec<Step<'a>> = revisions
        .chunk_by(share_column)
        .map(|run| Step { revisions: run.to_vec(), objects: Vec::new() })
        .collect();
    let mut last = steps.pop().unwrap_or(Step { revisions: Vec::new(), objects: Vec::new() });
    last.objects = replicas.iter().map(|replica| replica.durable.state.objects.values().next()).collect();

    let starts =
        histories.iter().zip(replicas).map(|(history, replica)| history.known_since(&replica.durable.state));
    let known_since = starts.max().unwrap_or(0);
    steps.retain(|step| step.end() >= known_since);
    steps.drain(..steps.len().saturating_sub(COLUMNS - 1));
    for step in &mut steps {
        let end = step.end();
        step.objects = histories.iter().map(|history| history.object_at(end)).collect();
    }
    steps.push(last);
    steps
}

fn column(sites: &Sites<'_>, steps: &[Step<'_>], index: usize) -> Column {
    let step = &steps[index];
    let time = duration(step.end());
    let header = Header::new(match step.revisions.first().map(|(_, revision)| revision.source) {
        None => String::new(),
        Some(Source::Edit) => text!("scene-crdt-edited", time = time),
        Some(Source::Merge(_) | Source::Remerge(_)) => text!("scene-crdt-merged", time = time),
        Some(Source::Disk) => text!("scene-crdt-restarted", time = time),
    });
    // Past faults are not on record, so an edit counts as offline if it went unmerged for several intervals.
    let longest_online_delay = 2 * sites.replicas[0].config.interval + SECOND;
    let is_cut_off = |(site, _): &(usize, &Revision)| {
        let replica = sites.replicas[*site];
        replica.others().all(|peer| !sites.context.can_reach(replica.me, peer))
    };
    let is_offline = match steps.get(index + 1) {
        Some(next) => next.start() > step.start() + longest_online_delay,
        None => step.revisions.iter().any(is_cut_off),
    };
    if step.is_edit() && is_offline {
        return Column::new(header.id("offline")).group(Note::new(text!("scene-crdt-offline"), Tone::Bad));
    }
    Column::new(header)
}

/// Builds a cell. Pieces that all replicas shared in an earlier column are tinted, so that newer ones stand out.
fn cell(sites: &Sites<'_>, steps: &[Step<'_>], site: usize, index: usize) -> Vec<Chip> {
    let replica = sites.replicas[site];
    let is_current = index + 1 == steps.len();
    let is_in_sync = |step: &&Step<'_>| step.objects.iter().all(|object| *object == step.objects[0]);
    let baseline = steps[..steps.len() - 1].iter().rfind(is_in_sync);
    let shared = pieces::of(baseline.and_then(|step| step.objects[0]), replica);
    let style = |(place, piece): (usize, &Piece)| {
        let is_old = place < MAX_VISIBLE && shared.contains(piece);
        if is_old { piece.chip().fill(Fill::Tinted) } else { piece.chip() }
    };
    let mut chips: Vec<Chip> =
        pieces::of(steps[index].objects[site], replica).iter().enumerate().map(style).collect();
    if chips.is_empty() {
        chips.push(Chip::new(text!("scene-crdt-empty")).fill(Fill::Missing));
    }
    let id = if is_current { format!("now-{}", sites.context.name(replica.me)) } else { String::new() };
    chips.into_iter().map(|chip| chip.id(id.clone())).collect()
}

/// Describes what a merge changed, if that takes only a few words.
fn describe_merge(before: Option<&Object>, after: &Object, replica: &Replica) -> String {
    let kind = replica.rules.kind;
    if let Value::Number(sum) = after.value(kind) {
        let earlier =
            if let Some(Value::Number(sum)) = before.map(|object| object.value(kind)) { sum } else { 0 };
        return pieces::signed(sum.wrapping_sub(earlier), "+");
    }
    let old = pieces::of(before, replica);
    let new = pieces::of(Some(after), replica);
    if old.len().max(new.len()) > MAX_VISIBLE {
        return String::new();
    }
    let added: Vec<usize> = (0..new.len()).filter(|index| !old.contains(&new[*index])).collect();
    let removed: Vec<&Piece> = old.iter().filter(|piece| !new.contains(piece)).collect();
    match (&added[..], &removed[..]) {
        (&[index], _) if kind == Kind::Rga => match predecessor(after, index) {
            Some(previous) => {
                text!("scene-crdt-insert-after", letter = new[index].label, previous = previous)
            }
            None => text!("scene-crdt-insert-first", letter = new[index].label),
        },
        (&[index], _) if kind.data() == Data::Set => text!("scene-crdt-add", value = new[index].label),
        (&[index], _) => new[index].label.clone(),
        ([], [piece]) => text!("scene-crdt-remove", value = piece.label),
        _ => String::new(),
    }
}

/// Returns the letter after which a visible letter was typed. A concurrent insert may since have come between them.
fn predecessor(object: &Object, index: usize) -> Option<String> {
    let Object::Text(text) = object else { return None };
    let predecessor = text.letters().iter().filter(|letter| !letter.is_tombstone).nth(index)?.predecessor?;
    text.letters().iter().find(|letter| letter.dot == predecessor).map(|letter| letter.letter.to_string())
}
