//! The board: one column for each of the latest operations, with the servers that took part, and one column for
//! the versions that are stored now.

use netsplit_parts::names::{format_key, format_value};
use netsplit_sim::scene::{Chip, Column, Fill, Header, Note, Row, Table, Tone, time};
use netsplit_sim::text;

use super::{Record, Register};
use crate::Tags;
use crate::message::TaggedValue;
use crate::view::hue;

/// The number of operations on the board.
const OPERATIONS: usize = 3;

pub(super) fn table(register: &Register<'_>) -> Table {
    let records = &register.recent.records;
    let records = &records[records.len().saturating_sub(OPERATIONS)..];
    let mut columns: Vec<Column> = records.iter().map(|record| column(register, record)).collect();
    columns.push(Column::new(Header::new(text!("scene-quorum-stored"))));
    let title = text!("scene-quorum-title", key = format_key(register.recent.key));
    let first = register.servers[0];
    let n = first.replicas().len();
    let r = first.read_quorum;
    let w = first.write_quorum;
    let mut table = Table::new(title, columns).subtitle(text!("scene-quorum-sizes", n = n, r = r, w = w));
    for (node, _) in
        (0..).zip(&register.servers).filter(|(_, server)| server.is_replica || server.config.sloppy)
    {
        let mut cells: Vec<Vec<Chip>> =
            records.iter().map(|record| response(register, record, node).into_iter().collect()).collect();
        let stored = version(register, register.stored_version(node), Fill::Solid);
        cells.push(vec![stored.id(format!("held-{}", register.context.name(node)))]);
        table.rows.push(Row::new(Header::node(node), cells).note(register.remark(node).unwrap_or_default()));
    }
    table
}

pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-quorum-legend-response")).hue(2).fill(Fill::Tinted),
        Chip::new(text!("scene-quorum-legend-waiting")).fill(Fill::Pending),
        Chip::new(text!("scene-quorum-legend-stored")).hue(2),
    ]
}

fn column(register: &Register<'_>, record: &Record) -> Column {
    let client = register.context.name(record.client);
    let name = match record.version {
        _ if record.is_write() => {
            text!("scene-quorum-writes", client = client, value = format_value(record.operation.value))
        }
        Some(tagged) if record.ended.is_some() => {
            text!("scene-quorum-reads-value", client = client, value = format_value(tagged.value))
        }
        _ => text!("scene-quorum-reads", client = client),
    };
    let outcome = if record.has_timed_out {
        Note::new(text!("scene-quorum-no-quorum"), Tone::Bad)
    } else if record.ended.is_none() {
        text!("scene-quorum-in-progress").into()
    } else if register.recent.is_lost_write(record) {
        Note::new(text!("scene-quorum-lost-write"), Tone::Bad)
    } else if register.recent.is_stale_read(record) {
        Note::new(text!("scene-quorum-stale-read"), Tone::Bad)
    } else {
        text!("scene-quorum-done").into()
    };
    Column::new(Header::new(name)).group(outcome)
}

/// Returns a server's part in an operation, unless the operation completed without it.
fn response(register: &Register<'_>, record: &Record, node: u32) -> Option<Chip> {
    let chip = match record.responses.iter().find(|(responder, _)| *responder == node) {
        Some((_, tagged)) if register.recent.is_lost_write(record) => version(register, *tagged, Fill::Lost),
        Some((_, tagged)) => version(register, *tagged, Fill::Tinted),
        None if record.ended.is_none() && record.contacted.contains(&node) => {
            Chip::new(text!("scene-quorum-no-response")).fill(Fill::Pending)
        }
        None => return None,
    };
    let latest =
        if record.is_write() { register.recent.latest_write() } else { register.recent.latest_read() };
    let is_latest = latest.is_some_and(|latest| std::ptr::eq(latest, record));
    Some(match (is_latest, record.is_write()) {
        (true, true) => chip.id("write"),
        (true, false) => chip.id("read"),
        (false, _) => chip,
    })
}

fn version(register: &Register<'_>, tagged: Option<TaggedValue>, fill: Fill) -> Chip {
    let Some(tagged) = tagged else { return Chip::new(text!("scene-quorum-no-value")).fill(Fill::Missing) };
    let tag = match register.servers[0].config.tags {
        Tags::Query => tagged.tag.time.to_string(),
        Tags::Clock => time(tagged.tag.time),
    };
    Chip::new(format!("{} = {}", format_key(register.recent.key), format_value(tagged.value)))
        .detail(text!("scene-quorum-tag", tag = tag))
        .hue(hue(&tagged))
        .fill(fill)
}
