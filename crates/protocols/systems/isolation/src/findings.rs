//! Follows the database's history, and keeps the anomalies, the conflicts and the totals for verdicts and pictures.

use netsplit_sql::anomaly::{Anomaly, Dependency, Graph, Scope};
use netsplit_sql::{
    Database, Error, Event, IndexId, Level, MAX_SESSIONS, Op, SessionId, Transaction, TxnId, Wait,
};

use crate::message::RequestId;
use crate::naming::RowName;
use crate::session::NAMES;

/// Unless they form a cycle, only this many of the latest dependencies are kept.
const MAX_DEPENDENCIES: usize = 3;

/// The lock that each session waits for.
pub(crate) type Waits = [Option<Wait>; MAX_SESSIONS];

pub(crate) fn waits(database: &Database) -> Waits {
    std::array::from_fn(|session| database.wait(session))
}

/// Some dependencies, and the transactions at their ends.
#[derive(Clone, Default)]
pub(crate) struct Evidence {
    /// Ordered by session.
    pub transactions: Vec<Transaction>,
    pub edges: Vec<Dependency>,
    /// The row of each edge. The database may be replaced, after which their ids mean nothing.
    pub rows: Vec<RowName>,
    pub anomaly: Option<Anomaly>,
}

impl Evidence {
    fn new(database: &Database, edges: Vec<Dependency>) -> Self {
        let is_involved =
            |txn: &&Transaction| edges.iter().any(|edge| edge.from == txn.id || edge.to == txn.id);
        let mut transactions: Vec<_> = database.transactions().iter().filter(is_involved).cloned().collect();
        netsplit_sim::small::sort_by_key(&mut transactions, |txn| txn.session as u64);
        let rows =
            edges.iter().map(|edge| RowName::new(database, IndexId::primary(edge.table), edge.row)).collect();
        Self { transactions, edges, rows, anomaly: None }
    }

    fn of_anomaly(database: &Database, anomaly: Anomaly) -> Self {
        let evidence = Self::new(database, anomaly.cycle.clone());
        Self { anomaly: Some(anomaly), ..evidence }
    }

    /// Returns the graph's latest anomaly, or else its latest dependencies.
    fn of_graph(database: &Database, graph: &Graph) -> Self {
        if let Some(anomaly) = graph.anomalies().pop() {
            return Self::of_anomaly(database, anomaly);
        }
        let mut edges: Vec<Dependency> = Vec::new();
        for edge in graph.dependencies().iter().rev() {
            if edges.len() < MAX_DEPENDENCIES
                && edges.iter().all(|other| (other.from, other.to) != (edge.from, edge.to))
            {
                edges.push(*edge);
            }
        }
        Self::new(database, edges)
    }

    pub(crate) fn index(&self, txn: TxnId) -> usize {
        self.transactions.iter().position(|other| other.id == txn).unwrap_or_default()
    }

    /// Names a transaction after its session. Several of one session are numbered: A1, A2.
    pub(crate) fn name(&self, txn: TxnId) -> String {
        let session = self.transactions[self.index(txn)].session;
        let siblings = self.transactions.iter().filter(|other| other.session == session);
        match siblings.clone().count() {
            1 => NAMES[session].to_owned(),
            _ => format!("{}{}", NAMES[session], siblings.filter(|other| other.id <= txn).count()),
        }
    }

    pub(crate) fn weakest_level(&self) -> Level {
        self.transactions.iter().map(|txn| txn.level).min().unwrap_or(Level::Serializable)
    }
}

/// A conflict that stays in the picture until the next `BEGIN`.
#[derive(Clone)]
pub(crate) enum Incident {
    /// The victim, and the waits just before its rollback.
    Deadlock(SessionId, Waits),
    /// The session that failed, and the dependencies just before that.
    SerializationFailure(SessionId, Evidence),
    /// The same for a session that wrote a row which had changed since its snapshot.
    WriteConflict(SessionId, Evidence),
    Anomaly(Evidence),
}

/// The reason why a blocked statement could continue.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Release {
    /// This request of another session has run or failed.
    Request(SessionId, RequestId),
    /// Another session has lost its connection.
    Disconnect(SessionId),
}

#[derive(Clone, Default)]
pub(crate) struct Findings {
    /// The requests that have resumed after a wait.
    pub releases: Vec<((SessionId, RequestId), Release)>,
    pub anomalies: Vec<Evidence>,
    /// The dependencies that would result if the open transactions committed now.
    pub outlook: Evidence,
    pub incident: Option<Incident>,
    pub commits: u64,
    pub rollbacks: u64,
    pub deadlocks: u64,
    pub serialization_failures: u64,
    /// The number of history entries that have been processed.
    processed: usize,
    open_transactions: usize,
    /// The numbers of history entries and of anomalies before the current group of overlapping transactions.
    entries_before_group: usize,
    anomalies_before_group: usize,
}

impl Findings {
    /// Prepares for a new database, whose history is empty.
    pub(crate) fn start_history(&mut self) {
        (self.processed, self.open_transactions) = (0, 0);
        (self.outlook, self.incident) = (Evidence::default(), None);
    }

    /// Takes in a call to the database. `waits` are those before the call.
    pub(crate) fn update(&mut self, database: &Database, waits: Waits, events: &[Event]) {
        let has_new_entries = self.processed < database.history().len();
        self.count_transactions(database);
        self.record_failures(waits, events);
        if has_new_entries {
            self.record_anomalies(database);
            let graph = Graph::new(database, self.entries_before_group, Scope::CommittedAndOpen);
            self.outlook = Evidence::of_graph(database, &graph);
        }
    }

    fn count_transactions(&mut self, database: &Database) {
        for entry in &database.history()[self.processed..] {
            match entry.op {
                Op::Begin => {
                    if self.open_transactions == 0 {
                        self.entries_before_group = self.processed;
                        self.anomalies_before_group = self.anomalies.len();
                    }
                    if database.transaction(entry.txn).is_some_and(|txn| !txn.autocommit) {
                        self.incident = None;
                    }
                    self.open_transactions += 1;
                }
                Op::Commit => {
                    // MySQL's BEGIN commits the open transaction, so a group can end and another begin within one call.
                    if self.open_transactions == 1 && self.processed + 1 < database.history().len() {
                        self.record_anomalies(database);
                    }
                    self.commits += 1;
                    self.open_transactions -= 1;
                }
                Op::Abort => {
                    self.rollbacks += 1;
                    self.open_transactions -= 1;
                }
                _ => {}
            }
            self.processed += 1;
        }
    }

    fn record_failures(&mut self, mut waits: Waits, events: &[Event]) {
        for event in events {
            match event {
                Event::Blocked { session, wait, .. } => waits[*session] = Some(*wait),
                Event::Finished { session, result, .. } => {
                    match result {
                        Err(Error::Deadlock) => {
                            self.deadlocks += 1;
                            self.incident = Some(Incident::Deadlock(*session, waits));
                        }
                        Err(Error::ConcurrentUpdate | Error::ConcurrentDelete) => {
                            self.serialization_failures += 1;
                            self.incident = Some(Incident::WriteConflict(*session, self.outlook.clone()));
                        }
                        Err(Error::ReadWriteDependencies) => {
                            self.serialization_failures += 1;
                            self.incident =
                                Some(Incident::SerializationFailure(*session, self.outlook.clone()));
                        }
                        _ => {}
                    }
                    waits[*session] = None;
                }
            }
        }
    }

    fn record_anomalies(&mut self, database: &Database) {
        for anomaly in Graph::new(database, self.entries_before_group, Scope::Committed).anomalies() {
            if !self.has_reported(&anomaly) {
                let evidence = Evidence::of_anomaly(database, anomaly);
                self.incident = Some(Incident::Anomaly(evidence.clone()));
                self.anomalies.push(evidence);
            }
        }
    }

    pub(crate) fn release_of(&self, session: SessionId, request: RequestId) -> Option<Release> {
        self.releases.iter().find(|(waiter, _)| *waiter == (session, request)).map(|(_, cause)| *cause)
    }

    /// Returns whether an anomaly of the current group is final.
    pub(crate) fn has_reported(&self, anomaly: &Anomaly) -> bool {
        self.anomalies[self.anomalies_before_group..]
            .iter()
            .flat_map(|evidence| &evidence.anomaly)
            .any(|known| known.covers(anomaly))
    }
}
