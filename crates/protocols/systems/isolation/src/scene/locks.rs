//! The locks on rows, on gaps and on larger units. A next-key lock appears on both its row and its gap.
//!
//! Each function takes the locks of one index.

use netsplit_sim::scene::transactions::VersionRow;
use netsplit_sim::scene::{Chip, Fill, Header, Tone};
use netsplit_sim::text;
use netsplit_sql::{Database, IndexId, Lock, LockMode, LockTarget, MAX_SESSIONS};

use super::names_and_hue;
use crate::naming::{self, RowName};

/// A chip's message, its abbreviation, and the modes that it stands for.
type Style = (&'static str, &'static str, &'static [LockMode]);

const EXCLUSIVE: Style =
    ("scene-isolation-lock-exclusive", "X", &[LockMode::Exclusive, LockMode::NoKeyExclusive]);
const SHARED: Style = ("scene-isolation-lock-shared", "S", &[LockMode::Shared]);
const KEY_SHARED: Style = ("scene-isolation-lock-key-shared", "KS", &[LockMode::KeyShared]);
const SIREAD: Style = ("scene-isolation-lock-siread", "SIREAD", &[LockMode::Siread]);
const GAP: Style = ("scene-isolation-lock-gap", "GAP", &[LockMode::Shared, LockMode::Exclusive]);

pub(super) fn on_row(locks: &[Lock], row: i32) -> Vec<Chip> {
    let covers = |lock: &Lock| matches!(lock.target, LockTarget::Row(id) | LockTarget::NextKey { id, .. } if id == row);
    chips(locks, &covers, &[EXCLUSIVE, SHARED, KEY_SHARED, SIREAD])
}

/// Returns the gap before a row, or at the end of the table, if it is locked.
pub(super) fn gap_before(database: &Database, locks: &[Lock], row: Option<i32>) -> Option<VersionRow> {
    let lower_end = |lock: &Lock| match lock.target {
        LockTarget::Gap { after, before, .. } if before == row => Some(after),
        LockTarget::NextKey { after, id, .. } if Some(id) == row && lock.granted => Some(after),
        _ => None,
    };
    let (index, low) = locks.iter().find_map(|lock| Some((lock.index, lower_end(lock)?)))?;
    let key = |id: Option<i32>| database.key(index, id.unwrap_or_default());
    let columns: Vec<_> = key(low.or(row)).iter().map(|(column, _)| naming::name(column)).collect();
    let integer = |id| if let [(_, value)] = key(id)[..] { value.as_integer() } else { None };
    let (name, values) = (naming::tuple(&columns), |id| RowName::new(database, index, id).short);
    let label = match (low, row) {
        (None, None) if index.number > 0 => text!("scene-isolation-all-keys"),
        (None, None) => text!("scene-isolation-table"),
        // Without a key, all new rows go to the end.
        (_, None) if columns.is_empty() => text!("scene-isolation-new-rows"),
        _ if columns.is_empty() => return None,
        // No id fits between consecutive ones.
        (Some(_), Some(_))
            if index.number == 0
                && integer(low).zip(integer(row)).is_some_and(|(low, high)| low + 1 == high) =>
        {
            return None;
        }
        // Neighboring records can have the same key, even in a unique index if one is deleted.
        (Some(low), Some(high)) if values(low) == values(high) => format!("{name} = {}", values(low)),
        (Some(low), Some(high)) => format!("{} < {name} < {}", values(low), values(high)),
        (Some(low), None) => format!("{name} > {}", values(low)),
        (None, Some(high)) => format!("{name} < {}", values(high)),
    };
    locked_range(Header::new(label).id("gap"), chips(locks, &|lock| lower_end(lock).is_some(), &[GAP]))
}

/// Returns the table and the pages that have SIREAD locks.
pub(super) fn coarse_rows(locks: &[Lock]) -> Vec<VersionRow> {
    let units = [
        (LockTarget::Table, "scene-isolation-table"),
        (LockTarget::Page, "scene-isolation-page"),
        (LockTarget::IndexPage, "scene-isolation-index-page"),
    ];
    let row = |(target, label)| {
        let header = Header::new(text!(label)).id("table");
        locked_range(header, chips(locks, &|lock| lock.target == target, &[SIREAD]))
    };
    units.into_iter().filter_map(row).collect()
}

/// Returns the locked keys, gaps and page of an index other than the primary key.
pub(super) fn in_secondary_index(database: &Database, index: IndexId, locks: &[Lock]) -> Vec<VersionRow> {
    let mut rows = coarse_rows(locks);
    for id in database.ids(index) {
        rows.extend(gap_before(database, locks, Some(id)));
        let header = Header::new(RowName::new(database, index, id).equations).id("key");
        rows.extend(locked_range(header, on_row(locks, id)));
    }
    rows.extend(gap_before(database, locks, None));
    let is_unique = database.table(index.table).is_unique(index.number);
    for row in &mut rows {
        row.description =
            text!(if is_unique { "scene-isolation-unique-index" } else { "scene-isolation-index" });
    }
    rows
}

fn locked_range(header: Header, locks: Vec<Chip>) -> Option<VersionRow> {
    let mut row = VersionRow::default();
    (row.header, row.locks) = (header, locks);
    (!row.locks.is_empty()).then_some(row)
}

/// Returns a chip for the holders of each style of lock on one target, and a chip for each waiter.
fn chips(locks: &[Lock], covers: &dyn Fn(&Lock) -> bool, styles: &[Style]) -> Vec<Chip> {
    let sessions = |is_wanted: &dyn Fn(&Lock) -> bool| -> Vec<_> {
        (0..MAX_SESSIONS)
            .filter(|it| locks.iter().any(|lock| lock.session == *it && covers(lock) && is_wanted(lock)))
            .collect()
    };
    let mut chips = Vec::new();
    for (id, abbreviation, modes) in styles {
        let (names, hue) = names_and_hue(&sessions(&|lock| lock.granted && modes.contains(&lock.mode)));
        if !names.is_empty() {
            let chip = Chip::new(text!(id, sessions = names)).detail(format!("{names}: {abbreviation}"));
            chips.push(chip.hue(hue).fill(Fill::Tinted));
        }
    }
    for waiter in sessions(&|lock| !lock.granted) {
        let (name, _) = names_and_hue(&[waiter]);
        let chip = Chip::new(text!("scene-isolation-lock-waits", session = name)).detail(name);
        chips.push(chip.fill(Fill::Pending).tone(Tone::Waiting));
    }
    chips
}
