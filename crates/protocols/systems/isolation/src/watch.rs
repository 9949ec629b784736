//! The guarantees of each level, and the invariants that decide them.

use netsplit_parts::record::Invariant;
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::view::Text;
use netsplit_sim::watch::{self, Violation};
use netsplit_sql::anomaly::{Kind, Reason};
use netsplit_sql::{Database, IndexId, Status};

use crate::config::Config;
use crate::findings::Evidence;
use crate::member::{self, Member};
use crate::naming::RowName;
use crate::server::Server;
use crate::{DATABASE, session};

macro_rules! guarantees {
    ($($kind:ident: $id:literal, $message:literal;)*) => {
        /// Each anomaly, with the id of the promise and the invariant against it, and the message that reports it.
        const GUARANTEES: &[(Kind, &str, &str)] = &[$((Kind::$kind, $id, $message)),*];
        pub(crate) const INVARIANTS: &[Invariant] = &[$(Invariant::equivalent_to($id, $id)),*];
    };
}

guarantees! {
    DirtyRead: "no_dirty_read", "isolation-dirty-read";
    LostUpdate: "no_lost_update", "isolation-lost-update";
    NonRepeatableRead: "no_non_repeatable_read", "isolation-non-repeatable-read";
    Phantom: "no_phantom", "isolation-phantom";
    ReadSkew: "no_read_skew", "isolation-read-skew";
    WriteSkew: "no_write_skew", "isolation-write-skew";
    ReadOnly: "no_read_only_anomaly", "isolation-read-only-anomaly";
}

pub(crate) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let promise = |&(kind, id, _): &(Kind, &'static str, &str)| {
        if kind.is_allowed(config.product(), config.level()) {
            Promise::not_promised(id, Aspect::Consistency)
        } else {
            Promise::new(id, Aspect::Consistency, &[Condition::NoWeakerIsolation])
        }
    };
    GUARANTEES.iter().map(promise).collect()
}

/// Reports each anomaly, and checks two invariants of every level:
///
/// - `no_dirty_write`: no row has two uncommitted writers.
/// - `clean_rollback`: only a commit or a change to the schema changes the tables, and no version of a transaction survives its rollback.
#[derive(Clone, Default)]
pub(crate) struct Watch {
    reported_anomalies: usize,
    has_reported_corruption: bool,
    /// The violations of the latest event, last first.
    pending: Vec<Violation>,
}

impl watch::Watch<Member> for Watch {
    fn after(&mut self, nodes: &[Member], node: NodeId, up: &[bool]) -> Option<Violation> {
        if node != DATABASE || !up[DATABASE.index()] {
            return None;
        }
        let (server, _) = member::split(nodes);
        let anomalies = &server.findings.anomalies;
        let new = anomalies.iter().skip(self.reported_anomalies);
        self.reported_anomalies = anomalies.len();
        self.pending.extend(new.rev().filter_map(|evidence| report(evidence, &server.config)));
        if !self.has_reported_corruption
            && let Some(violation) = dirty_write(&server.database).or_else(|| unclean_rollback(server))
        {
            self.has_reported_corruption = true;
            self.pending.push(violation);
        }
        self.pending.pop()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.pending.pop()
    }
}

fn report(evidence: &Evidence, config: &Config) -> Option<Violation> {
    let anomaly = evidence.anomaly.as_ref()?;
    let first = evidence.edges.first()?;
    let &(kind, invariant, message) = GUARANTEES.iter().find(|(kind, ..)| *kind == anomaly.kind)?;
    let mut cycle = evidence.name(first.from);
    for edge in &evidence.edges {
        let arrow = match edge.reason {
            Reason::WriteWrite => " –ww→ ",
            Reason::WriteRead => " –wr→ ",
            _ => " –rw→ ",
        };
        cycle.extend([arrow, &evidence.name(edge.to)]);
    }
    let text = evidence.rows[0]
        .add_to(Text::new(message))
        .with("first", evidence.name(first.from))
        .with("second", evidence.name(first.to))
        .with("phenomenon", anomaly.phenomenon())
        .with("cycle", cycle);
    let mut nodes: Vec<usize> =
        evidence.transactions.iter().map(|txn| session::node(txn.session).index()).collect();
    nodes.dedup();
    let violation = Violation::new(invariant, &nodes, text);
    let allows = |level| kind.is_allowed(config.product(), level);
    Some(if allows(evidence.weakest_level()) && !allows(config.level()) {
        violation.excused()
    } else {
        violation
    })
}

fn has_status(database: &Database, txn: netsplit_sql::TxnId, status: Status) -> bool {
    database.transaction(txn).is_some_and(|txn| txn.status == status)
}

fn dirty_write(database: &Database) -> Option<Violation> {
    let uncommitted =
        database.versions().iter().filter(|it| !it.undone && has_status(database, it.xmin, Status::Active));
    let mut writers = netsplit_sim::small::Map::new();
    let clash = uncommitted
        .into_iter()
        .find(|it| *writers.get_or_insert_with((it.table, it.id), || it.xmin) != it.xmin)?;
    let row = RowName::new(database, IndexId::primary(clash.table), clash.id);
    let text = row.add_to(Text::new("isolation-dirty-write"));
    Some(Violation::new("no_dirty_write", &[DATABASE.index()], text))
}

fn unclean_rollback(server: &Server) -> Option<Violation> {
    let database = &server.database;
    let has_survivor =
        database.versions().iter().any(|it| !it.undone && has_status(database, it.xmin, Status::Aborted));
    (has_survivor || database.dump() != server.saved).then(|| {
        Violation::new("clean_rollback", &[DATABASE.index()], Text::new("isolation-unclean-rollback"))
    })
}
