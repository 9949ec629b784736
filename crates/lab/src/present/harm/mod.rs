//! The one account of what went wrong in a run: the kind of harm, to whom, how much, from when to when, and whether it goes on.
//!
//! An [`Experience`] is a run together with its clients' requests, or with the progress of a system that has no clients. Its
//! [`Figures`] sum up a period. A [`Standard`] has the figures of the run without the faults, and what exceeds them is a
//! [`Harm`]. An [`Account`] lists the harms, the worst first, and says how things ended.
//!
//! A request is *troubled* if it fails or is slow. `outage` finds the periods in which none succeeds, `recovery` finds the
//! end of the trouble, `work` judges a system without clients, and `words` has the sentences. Times are in ns.

mod experience;
mod figures;
pub(crate) mod outage;
mod recovery;
mod words;
mod work;

use netsplit_protocols::parts::narration::Progress;
use netsplit_sim::declare::Aspect;
use netsplit_sim::small;
use netsplit_sim::time::{Nanos, SECOND};
use serde::{Deserialize, Serialize};

use crate::check::promises::CheckResult;
use crate::run::experiment::Experiment;
use crate::run::marks::{EventMark, Period};
use crate::run::monitors::lost_writes::{ACKED_WRITES_SURVIVE, DURABLE};
pub(crate) use experience::{Experience, Request, is_about_data};
pub(crate) use figures::{Figures, series_id};
use outage::{Outage, Scope};
pub(crate) use recovery::{Convergence, Recovery};
pub(crate) use words::describe_ongoing;

/// A kind of loss that occurs without any fault is a harm once it exceeds this many times its usual number.
const ROUTINE_LOSS_FACTOR: u64 = 2;

/// The kinds of harm, from the mildest to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HarmKind {
    /// Requests are slow, or the work takes longer.
    Slowness,
    /// Requests fail, or a part of the work is stuck.
    Failures,
    /// No request succeeds, or none of some clients or of one kind. Or the work is stalled, or has been given up.
    Outage,
    /// A guarantee about data is violated, or an invariant.
    WrongData,
    /// Acknowledged writes are lost.
    LostData,
}

/// The operations that a harm affects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Operations {
    #[default]
    All,
    Writes,
    Reads,
    /// The work of a system without clients.
    Work,
}

/// One thing that went wrong.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Harm {
    pub kind: HarmKind,
    /// The id of the violated guarantee, invariant or objective, if this is one.
    pub promise: Option<String>,
    pub operations: Operations,
    /// The names of the affected clients, if it spares the others.
    pub clients: Vec<String>,
    /// The number of violations, failed requests or slow requests, or the length of an outage (ns). For work, it is the time
    /// lost (ns).
    pub amount: u64,
    /// Its start and its end. One that still goes on ends with the period that was looked at. For a violation, both
    /// are the time of its first occurrence.
    pub from_ns: Nanos,
    pub to_ns: u64,
    pub is_ongoing: bool,
}

impl Harm {
    fn new(kind: HarmKind, amount: u64, period: Period, is_ongoing: bool) -> Self {
        let Period { from: from_ns, to: to_ns } = period;
        let (operations, clients) = Default::default();
        Self { kind, promise: None, operations, clients, amount, from_ns, to_ns, is_ongoing }
    }

    fn within(self, scope: &Scope, experience: &Experience) -> Self {
        let clients = scope.clients.iter().map(|client| experience.run.node_name(*client)).collect();
        Self { operations: scope.operations, clients, ..self }
    }

    /// The harm of a violated guarantee, invariant or objective.
    pub(crate) fn of_violation(run: &Experiment, result: &CheckResult) -> Self {
        let kind = match result.aspect() {
            _ if !is_about_data(run, result) => HarmKind::Failures,
            Some(Aspect::Durability) => HarmKind::LostData,
            _ if result.id == ACKED_WRITES_SURVIVE => HarmKind::LostData,
            _ => HarmKind::WrongData,
        };
        let time = result.first.map_or(0, |EventMark { time, .. }| time);
        let harm = Self::new(kind, result.number.max(1), Period { from: time, to: time }, false);
        Self { promise: Some(result.id.clone()), ..harm }
    }

    pub(crate) fn is_about_data(&self) -> bool {
        self.kind >= HarmKind::WrongData
    }

    /// Whether its amount is a number of acknowledged writes.
    pub(crate) fn counts_lost_writes(&self) -> bool {
        matches!(self.promise.as_deref(), Some(DURABLE | ACKED_WRITES_SURVIVE))
    }

    /// Whether a request is one of the affected kind, from an affected client.
    pub(crate) fn covers(&self, request: &Request, experience: &Experience) -> bool {
        self.operations.include(request)
            && (self.clients.is_empty() || self.clients.contains(&experience.run.node_name(request.client)))
    }
}

impl Operations {
    fn include(self, request: &Request) -> bool {
        match self {
            Self::Writes => request.is_write,
            Self::Reads => !request.is_write,
            Self::All | Self::Work => true,
        }
    }
}

/// The figures and limits that a run is measured against.
#[derive(Clone)]
pub(crate) struct Standard {
    /// The start of the period.
    pub from: u64,
    /// The latency above which a request is slow.
    pub slow_after: u64,
    /// The figures of the run without the faults. Without them, every failure is a harm, but slowness is not.
    pub usual: Option<Figures>,
    /// The ids of the violations that occur without any fault.
    pub routine_violations: Vec<String>,
}

/// The harms of a period, and their end.
pub(crate) struct Account {
    /// The worst comes first.
    pub harms: Vec<Harm>,
    pub figures: Figures,
    pub recovery: Recovery,
    /// `None` unless the replicas have drifted apart.
    pub convergence: Option<Convergence>,
}

impl Account {
    /// The worst harm to the requests or the work.
    pub(crate) fn service_harm(&self) -> Option<&Harm> {
        self.harms.iter().find(|harm| !harm.is_about_data())
    }

    pub(crate) fn is_ongoing(&self) -> bool {
        matches!(self.recovery, Recovery::Pending(_))
    }

    /// Whether the work runs normally, and only lacks what it has missed.
    pub(crate) fn is_only_behind(&self) -> bool {
        matches!(&self.recovery, Recovery::Pending(harm) if harm.kind == HarmKind::Slowness)
            && self.figures.work.as_ref().is_some_and(|work| work.state == Progress::Running)
    }
}

/// Whether a count exceeds the usual one by a quarter, plus twice its square root for chance.
pub(crate) fn exceeds(count: u64, usual: u64) -> bool {
    count > usual + usual / 4 + 2 * usual.isqrt()
}

impl Standard {
    /// The standard without a run to compare with.
    pub(crate) fn since(from: u64) -> Self {
        Self { from, slow_after: SECOND, usual: None, routine_violations: Vec::new() }
    }

    /// The standard that a graded run without the faults sets, from the time `from` on.
    pub(crate) fn against(faultless: &Experience, from: u64) -> Self {
        let slow_after = faultless.latency_limit();
        let usual = Some(Figures::new(faultless, from, slow_after));
        Self { from, slow_after, usual, routine_violations: faultless.violated_ids() }
    }

    /// Measures a run from [`Self::from`] up to its cursor.
    pub(crate) fn account(&self, experience: &Experience) -> Account {
        let figures = Figures::new(experience, self.from, self.slow_after);
        let (mut harms, recovery) = match &figures.work {
            Some(work) => work.harms(self.usual.as_ref().and_then(|usual| usual.work.as_ref())),
            None => self.request_harms(experience, &figures),
        };
        harms.splice(..0, self.data_harms(&figures));
        let convergence = recovery::convergence(experience, self, &figures);
        Account { harms, figures, recovery, convergence }
    }

    fn data_harms(&self, figures: &Figures) -> Vec<Harm> {
        let is_new = |harm: &&Harm| {
            let id = harm.promise.as_deref().unwrap_or_default();
            let usual = self.usual.as_ref().map_or(0, |usual| usual.violation_count(id));
            if self.routine_violations.iter().all(|routine| routine != id) {
                return exceeds(harm.amount, usual);
            }
            // A system that loses a few writes anyway can lose far more because of a fault.
            harm.kind == HarmKind::LostData && exceeds(harm.amount, ROUTINE_LOSS_FACTOR * usual.max(1))
        };
        let mut harms: Vec<Harm> = figures.violations.iter().filter(is_new).cloned().collect();
        small::sort_by_key(&mut harms, |harm| u64::from(harm.kind != HarmKind::LostData));
        harms
    }

    fn request_harms(&self, experience: &Experience, figures: &Figures) -> (Vec<Harm>, Recovery) {
        let usual = self.usual.as_ref();
        let period = Period { from: self.from, to: experience.now().max(self.from) };
        let requests = experience.requests_since(self.from);
        let usual_gaps = usual.map(|usual| usual.longest_gaps);
        let outage = Outage::worst(requests, period, self.slow_after, usual_gaps);
        let mut harms = Vec::from_iter(outage.iter().map(|outage| outage.harm(experience)));
        let mut recovery = Recovery::NotNeeded;
        for kind in [HarmKind::Failures, HarmKind::Slowness] {
            let is_counted = |request: &Request| match kind {
                HarmKind::Failures => request.has_failed,
                _ => !request.has_failed && request.is_troubled(self.slow_after),
            };
            let amount = figures.count(kind);
            let usual_amount = usual.map_or(0, |usual| usual.count(kind));
            if !exceeds(amount, usual_amount) || (usual.is_none() && kind == HarmKind::Slowness) {
                continue;
            }
            let usual_share = usual_amount as f64 / usual.map_or(1, |usual| usual.requests.max(1)) as f64;
            let Some(mut trouble) = recovery::Trouble::find(experience, self.from, &is_counted, usual_share)
            else {
                continue;
            };
            // Too few requests to tell their scope by themselves may still belong to an outage that goes on.
            if let Some(outage) = outage.as_ref().filter(|it| it.period.to == period.to)
                && outage
                    .sums_up(requests.iter().filter(|it| is_counted(it) && it.ended >= outage.period.from))
            {
                trouble.recent_scope = outage.scope.clone();
            }
            let harm = Harm::new(kind, amount, trouble.period, trouble.is_ongoing);
            harms.push(harm.within(&trouble.scope, experience));
            recovery = recovery.or_later(trouble.recovery(kind, experience));
        }
        if let Some(harm) = harms.first().filter(|harm| harm.kind == HarmKind::Outage) {
            let end =
                if harm.is_ongoing { Recovery::Pending(harm.clone()) } else { Recovery::At(harm.to_ns) };
            recovery = recovery.or_later(end);
        }
        (harms, recovery)
    }
}
