//! The versions of each row, and the sessions that see them.

use netsplit_sim::scene::transactions::{RowVersion, VersionRow, VersionTable};
use netsplit_sim::scene::{Chip, Fill, Header};
use netsplit_sim::{small, text};
use netsplit_sql::{
    Database, IndexId, Level, Lock, MAX_SESSIONS, Op, Product, SessionId, Status, TableId, TxnId, Version,
    VersionId,
};

use super::columns::ScriptWords;
use super::meaning::Terms;
use super::{locks, names_and_hue};
use crate::naming::{self, RowName};
use crate::session::{HUES, NAMES};

/// A row shows this many of its latest versions, and any older ones that a session still sees.
const RECENT_VERSIONS: usize = 3;
/// A statement that matches more rows than this singles out none of them.
const MAX_SINGLED_OUT: usize = 8;

pub(super) fn build(database: &Database, terms: &Terms, script: &ScriptWords) -> VersionTable {
    let (mut board, tables) = (VersionTable::default(), database.tables());
    let name = |table| naming::name(database.table(table).name());
    board.title = match tables[..] {
        [only] if database.table(only).is_example() => text!(terms.title),
        [only] => text!("scene-isolation-versions-in", table = name(only)),
        _ => text!("scene-isolation-all-versions"),
    };
    let source = Source::new(database, terms);
    for &table in &tables {
        let mut rows = source.table_rows(table, &script.card_columns(database, table));
        if tables.len() > 1 {
            rows.iter_mut().for_each(|row| row.section = name(table));
        }
        board.rows.append(&mut rows);
    }
    if tables.is_empty() {
        board.subtitle = text!("scene-isolation-no-tables");
    } else if database.product() == Product::Postgres && board.rows.iter().any(|row| !row.versions.is_empty())
    {
        board.subtitle = text!("scene-isolation-xmin-xmax");
    }
    board
}

/// The parts of a database's state that all rows are built from.
struct Source<'a> {
    database: &'a Database,
    terms: &'a Terms,
    locks: Vec<Lock>,
    /// The versions that each open transaction sees.
    views: Vec<(SessionId, Vec<VersionId>)>,
    versions: small::Map<(TableId, i32), Vec<VersionId>>,
    /// The session that last wrote each row, or singled it out.
    users: small::Map<(TableId, i32), SessionId>,
}

impl<'a> Source<'a> {
    fn new(database: &'a Database, terms: &'a Terms) -> Self {
        let open = (0..MAX_SESSIONS).filter(|session| database.current(*session).is_some());
        let views = open.map(|session| (session, database.visible(session))).collect();
        let row_of =
            |version: VersionId| (database.versions()[version].table, database.versions()[version].id);
        let (mut versions, mut users) = (small::Map::new(), small::Map::new());
        for version in 0..database.versions().len() {
            versions.get_or_insert_with(row_of(version), Vec::new).push(version);
        }
        for entry in database.history() {
            let used = match &entry.op {
                Op::Write(version) => vec![*version],
                Op::Read { rows, .. } => rows.iter().filter(|it| it.matched).map(|it| it.version).collect(),
                _ => continue,
            };
            if used.len() <= MAX_SINGLED_OUT {
                for version in used {
                    users.insert(row_of(version), entry.session);
                }
            }
        }
        Self { database, terms, locks: database.locks(), views, versions, users }
    }

    fn locks_in(&self, index: IndexId) -> Vec<Lock> {
        self.locks.iter().filter(|lock| lock.index == index).copied().collect()
    }

    fn table_rows(&self, table: TableId, card_columns: &[usize]) -> Vec<VersionRow> {
        let (database, mut index) = (self.database, IndexId::primary(table));
        let locks = self.locks_in(index);
        let mut rows = locks::coarse_rows(&locks);
        for id in database.ids(index) {
            let Some(versions) = self.versions.get(&(table, id)) else { continue };
            rows.extend(locks::gap_before(database, &locks, Some(id)));
            let mut row = self.row(versions, card_columns);
            row.locks = locks::on_row(&locks, id);
            rows.push(row);
        }
        if rows.iter().all(|row| row.versions.is_empty()) {
            let mut row =
                VersionRow { header: Header::new(text!("scene-isolation-no-rows")), ..VersionRow::default() };
            let columns: Vec<_> = database.table(table).columns().into_iter().map(naming::name).collect();
            row.description =
                text!("scene-isolation-columns", count = columns.len(), columns = columns.join(", "));
            rows.insert(0, row);
        }
        rows.extend(locks::gap_before(database, &locks, None));
        for number in 1..database.table(table).index_count() {
            index.number = number;
            let locks = self.locks_in(index);
            if !locks.is_empty() {
                rows.extend(locks::in_secondary_index(database, index, &locks));
            }
        }
        rows
    }

    fn row(&self, versions: &[VersionId], card_columns: &[usize]) -> VersionRow {
        let database = self.database;
        let Version { table, id, .. } = database.versions()[versions[0]];
        let (definition, columns) = (database.table(table), database.table(table).columns());
        let equations = |version, is_wanted: &dyn Fn(&usize) -> bool| {
            let cells = database.cells(version)?;
            let wanted = (0..columns.len()).filter(is_wanted).map(|it| (columns[it], &cells[it]));
            Some(naming::equations(&wanted.collect::<Vec<_>>()))
        };
        let mut row = VersionRow {
            header: header(&RowName::new(database, IndexId::primary(table), id)),
            ..VersionRow::default()
        };
        row.header.hue = self.users.get(&(table, id)).map_or(0, |session| HUES[*session]);
        let is_constant = |it: &usize| !card_columns.contains(it) && !definition.key_columns().contains(it);
        row.description = equations(versions[0], &is_constant).unwrap_or_default();
        for (index, readers) in chain(database, versions, &self.views) {
            let version = &database.versions()[index];
            let label = equations(index, &|it| card_columns.contains(it));
            row.versions.push(RowVersion {
                value: card(database, version, label),
                tag: tag(database, version, &readers),
            });
            if definition.is_example() {
                row.meanings.push(self.terms.name(version.value));
            }
        }
        row
    }
}

fn header(row: &RowName) -> Header {
    let label =
        if row.form == "key" { row.equations.clone() } else { text!("scene-isolation-row", id = row.short) };
    let key = row.short.replace(", ", "-").replace(['\'', '(', ')'], "");
    Header::new(label).id(if row.form == "example" {
        format!("row-{key}")
    } else {
        format!("row-{}-{key}", row.table)
    })
}

/// Returns the versions of one row that are worth showing, with their readers.
/// One that was rolled back stays until the next write.
fn chain(
    database: &Database,
    versions: &[VersionId],
    views: &[(SessionId, Vec<VersionId>)],
) -> Vec<(VersionId, Vec<SessionId>)> {
    let mut chain = Vec::new();
    for index in versions.iter().rev() {
        let version = &database.versions()[*index];
        let readers: Vec<SessionId> =
            views.iter().filter(|(_, seen)| seen.contains(index)).map(|(session, _)| *session).collect();
        if chain.is_empty() || !readers.is_empty() || (chain.len() < RECENT_VERSIONS && !version.undone) {
            chain.push((*index, readers));
        }
    }
    chain.reverse();
    chain
}

/// A tombstone has no `label`.
fn card(database: &Database, version: &Version, label: Option<String>) -> Chip {
    let writer = database.transaction(version.xmin);
    let named = |id: TxnId| {
        database.transaction(id).map_or(id.to_string(), |txn| format!("{id} ({})", NAMES[txn.session]))
    };
    let is_pending = writer.is_some_and(|txn| txn.status == Status::Active);
    let detail = match (database.product(), writer, version.xmax) {
        _ if version.undone => text!("isolation-result-rolled-back"),
        // In PostgreSQL, a deletion only sets the previous version's xmax.
        (Product::Postgres, _, xmax) if version.value.is_some() => match xmax {
            Some(xmax) => format!("xmin {}, xmax {}", version.xmin, named(xmax)),
            None if is_pending => text!("scene-isolation-xmin-uncommitted", xmin = named(version.xmin)),
            None => format!("xmin {}", named(version.xmin)),
        },
        (_, Some(txn), _) if is_pending => {
            text!("scene-isolation-uncommitted-by", session = NAMES[txn.session])
        }
        (_, Some(txn), _) => text!("scene-isolation-committed-by", session = NAMES[txn.session]),
        (_, None, _) => text!("isolation-result-committed"),
    };
    let fill = match (version.undone, is_pending) {
        (true, _) => Fill::Missing,
        (_, true) => Fill::Pending,
        _ => Fill::Tinted,
    };
    let label = label.unwrap_or_else(|| text!("scene-isolation-deleted"));
    Chip::new(label).detail(detail).fill(fill).hue(writer.map_or(0, |txn| HUES[txn.session]))
}

fn tag(database: &Database, version: &Version, readers: &[SessionId]) -> Chip {
    let (names, hue) = names_and_hue(readers);
    let id = match *readers {
        [] => return Chip::default(),
        [only] if database.current(only).is_some_and(|txn| txn.id == version.xmin) => {
            // A session can read uncommitted data without having a transaction open.
            let reads_uncommitted = |other| other != only && database.level(other) == Level::ReadUncommitted;
            if database.product() == Product::MySql && (0..MAX_SESSIONS).any(reads_uncommitted) {
                "scene-isolation-sees"
            } else {
                "scene-isolation-only-sees"
            }
        }
        [only] if database.has_snapshot(only) => "scene-isolation-snapshot-sees",
        [_] => "scene-isolation-sees",
        [_, _] => "scene-isolation-both-see",
        _ => "scene-isolation-all-see",
    };
    let label = text!(id, session = NAMES[readers[0]], other = NAMES[readers[readers.len() - 1]]);
    Chip::new(label).detail(names).hue(hue)
}
