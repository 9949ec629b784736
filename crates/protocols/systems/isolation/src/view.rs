//! The nodes' details in the inspector, and the charted series.

use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_sim::view::{
    Body, ClusterView, IntervalStyle, Item, NodeView, TableRow, Text, TimelineInterval,
};
use netsplit_sql::{Database, IndexId, Level, MAX_SESSIONS, Product, Status, Version, VersionId};

use crate::findings::waits;
use crate::naming::{self, RowName};
use crate::server::Server;
use crate::session::{HUES, NAMES, Session};

measures! {
    /// The series of the whole system.
    pub(crate) struct Metrics {
        blocked_sessions: gauge(),
        commits: total(),
        rollbacks: total(),
        deadlocks: total(),
        serialization_failures: total(),
        anomalies: total(),
    }
}

pub(crate) fn overview(server: &Server) -> ClusterView {
    let findings = &*server.findings;
    let metrics = Metrics {
        blocked_sessions: waits(&server.database).iter().flatten().count() as f64,
        commits: findings.commits as f64,
        rollbacks: findings.rollbacks as f64,
        deadlocks: findings.deadlocks as f64,
        serialization_failures: findings.serialization_failures as f64,
        anomalies: findings.anomalies.len() as f64,
    };
    ClusterView { values: metrics.values(), ..ClusterView::default() }
}

pub(crate) fn product_name(product: Product) -> &'static str {
    if product == Product::Postgres { "PostgreSQL" } else { "MySQL" }
}

/// Returns the weakest and the strongest level of the sessions' latest transactions, which a script can choose itself.
/// Before the first transaction, both are the setting's.
pub(crate) fn levels_in_use(server: &Server) -> (Level, Level) {
    let latest = |session| {
        let mut own = server.database.transactions().iter().rev().filter(|txn| txn.session == session);
        // A single query that checks the outcome must not hide the level that led to it.
        let explicit = own.clone().find(|txn| !txn.autocommit || txn.status == Status::Active);
        explicit.or(own.next()).map(|txn| txn.level)
    };
    let (levels, setting) = ((0..MAX_SESSIONS).filter_map(latest), server.config.level());
    (levels.clone().min().unwrap_or(setting), levels.max().unwrap_or(setting))
}

/// Returns the versions that make up the committed rows.
pub(crate) fn committed_versions(database: &Database) -> Vec<VersionId> {
    newest_versions(database, &|status| status == Status::Committed)
}

/// Returns the rows that the transactions with an accepted status leave, in the order of tables and keys.
pub(crate) fn newest_versions(database: &Database, accepts: &dyn Fn(Status) -> bool) -> Vec<VersionId> {
    let mut newest = netsplit_sim::small::Map::new();
    for (index, version) in database.versions().iter().enumerate() {
        if !version.undone && database.transaction(version.xmin).is_none_or(|txn| accepts(txn.status)) {
            newest.insert((version.table, version.id), index);
        }
    }
    let mut versions = Vec::new();
    for table in database.tables() {
        let ids = database.ids(IndexId::primary(table));
        versions.extend(ids.into_iter().filter_map(|id| newest.get(&(table, id)).copied()));
    }
    versions.retain(|&version| database.cells(version).is_some());
    versions
}

/// Returns a row's key and its other values.
fn row_entry(database: &Database, version: VersionId) -> TableRow {
    let Version { table, id, .. } = database.versions()[version];
    let (row, key) =
        (RowName::new(database, IndexId::primary(table), id), database.table(table).key_columns());
    let cells = database.cells(version).unwrap_or_default().iter().enumerate();
    let values: Vec<_> =
        cells.filter(|(column, _)| !key.contains(column)).map(|(_, it)| naming::literal(it)).collect();
    let name = match row.form {
        "example" => row.equations,
        "number" => format!("{} #{id}", row.table),
        _ => format!("{}: {}", row.table, row.equations),
    };
    TableRow { name, value: values.join(", "), hue: 0 }
}

pub(crate) fn server(server: &Server) -> NodeView {
    let database = &server.database;
    let open = (0..MAX_SESSIONS).filter_map(|session| database.current(session)).count();
    let rows = committed_versions(database).into_iter().map(|version| row_entry(database, version));
    let mut view = NodeView::new(Body::Backend, "role-isolation-database");
    view.caption = product_name(database.product()).to_owned();
    view.items = vec![
        Item::fact("isolation-open-transactions", open.to_string()),
        Item::fact("isolation-locks", database.locks().len().to_string()),
        Item::Table { label: "isolation-committed-rows", rows: rows.collect() },
    ];
    view
}

pub(crate) fn session(session: &Session) -> NodeView {
    let role = match (session.queue.is_empty(), session.in_transaction) {
        (false, _) => "role-isolation-active",
        (true, true) => "role-isolation-in-transaction",
        (true, false) => "role-isolation-idle",
    };
    let mut view = NodeView::new(Body::Client, role);
    (view.hue, view.caption) = (HUES[session.id], NAMES[session.id].to_owned());
    view.items = vec![
        Item::fact("isolation-finished", session.finished().to_string()),
        Item::fact("isolation-queued", session.queue.len().saturating_sub(1).to_string()),
    ];
    if let Some(value) = session.last_value_read() {
        view.items.push(Item::fact("isolation-last-read", naming::name(&value.to_string())));
    }
    let interval = |style, text| {
        Item::TimelineInterval(TimelineInterval { style, text, hue: HUES[session.id], until: None })
    };
    if session.in_transaction {
        view.items.push(interval(IntervalStyle::Lease, Text::new("isolation-interval-transaction")));
    }
    if let Some(statement) = session.queue.front() {
        let keyword = statement.split_whitespace().next().unwrap_or_default();
        let text = Text::new("isolation-interval-statement").with("keyword", keyword);
        view.items.push(interval(IntervalStyle::Lock, text));
    }
    view
}
