//! Finds the part that causes errors, delays or a backlog.
//!
//! The diagnosis uses what monitoring could show: the spans, each resource's load, the latency of links, and which
//! nodes are running and reachable. It never reads the scenario's faults.
//!
//! A *symptom* is something that is wrong with a part, such as failed calls or a long queue. A [`Finding`] names the
//! part and the [`Cause`] behind a symptom. Its *harm*, the failed calls plus the seconds of delay, ranks it against
//! others. A *mark* is a copy of the ledger's running sums, and a *window* is the time between two marks. A *router*
//! is the load balancer or the cluster in front of a service.
//!
//! 1. [`symptoms`] measures each part over a window of about a second, and [`suspects`] ranks its outages.
//! 2. [`search`] starts at every part that has a symptom, and follows the calls to the part that explains it. If
//!    that leads to several parts, the bottleneck is the one that fails the most requests ([`failures`]), or else
//!    the one that does the most harm. [`limits`] finds a
//!    setting that is too small, [`jobs`] a job that keeps failing, and [`aftereffects`] a cause that has passed.
//! 3. [`sentence`] puts the result into words, and [`wait`] hands it to the narrator.
//! 4. [`observer`] repeats this every second of the run, [`incidents`] and [`episodes`] join the results, [`figures`]
//!    measures each incident, and [`summary`] sums them up.

mod aftereffects;
mod connections;
mod consumers;
mod dependencies;
mod doomed_orders;
mod drain;
mod episodes;
mod failures;
mod figures;
mod groups;
mod incidents;
mod jobs;
mod limits;
mod links;
mod observer;
mod outage;
mod pods;
mod regions;
mod search;
mod sentence;
mod summary;
mod suspects;
mod symptoms;
mod wait;

use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::Run;
use super::load::Usage;
use aftereffects::Origin;
use doomed_orders::DoomedOrders;
pub use incidents::Incident;
use limits::Limit;
use links::Flight;
pub(crate) use observer::{Observer, observe};
use outage::{Outage, OutageKind};
use symptoms::Evidence;
pub(crate) use wait::Assessment;

/// The part that holds up the design at one moment, and the evidence for it.
#[derive(Clone, Debug, PartialEq)]
pub struct Bottleneck {
    /// The part, or `None` if nothing is wrong or the evidence does not point to one part.
    pub part: Option<usize>,
    /// The service and the index of its step in which workers are waiting for that part.
    pub blocked: Option<(usize, usize)>,
    /// One sentence that says so.
    pub sentence: Text,
    /// The part that the sentence names as the busiest one of a healthy design.
    pub busiest: Option<usize>,
}

impl Bottleneck {
    /// The result for a design in which no part is to blame.
    fn none(sentence: Text) -> Self {
        Self { part: None, blocked: None, sentence, busiest: None }
    }
}

/// A mean duration that is several times what it usually is.
#[derive(Clone, Copy, Debug)]
struct Slowdown {
    mean: Nanos,
    usual: Nanos,
}

/// The cause of a part's symptoms.
#[derive(Clone, Copy, Debug)]
enum Cause {
    Outage(Outage),
    /// It is a service on Kubernetes without a running pod.
    NoPods,
    /// It is a service on Kubernetes whose calls go to pods that exit or are not ready.
    PodsUnreachable,
    /// This node takes too long for its own work.
    Slow(u32, Slowdown),
    Saturated(Usage),
    /// One of its settings holds up calls or messages, although the parts behind it are in order.
    Limit(Limit),
    /// Calls have failed at this limit since the run began, but some followers also have an outage.
    LimitOrOutage(Limit),
    /// It is a load balancer whose health checks keep every instance out of rotation.
    NoBackend,
    /// Calls to it get no answer before their caller gives up.
    Unanswered,
    /// It answers with errors.
    Errors,
    /// It is a service whose pools keep connections to a former primary of this database.
    StaleConnections(usize),
    /// Orders that failed at it are tried again, and can never succeed.
    DoomedOrders(DoomedOrders),
    /// Calls to it time out, although it works at its usual speed.
    Timeouts,
    /// Calls to it take too long, and the time is not spent in its workers or queues.
    Delayed(Slowdown),
    /// Like `Delayed`, but the calls pass through this load balancer or cluster, which may just as well be at fault.
    DelayedBehind(usize, Slowdown),
    /// Messages between it and this other part are late.
    SlowLink(usize),
    /// Calls to it take longer than before, because they go to a node that is far away.
    Distant(Flight, Slowdown),
    /// An open circuit breaker keeps calls away from this part. The finding's part is the origin, if that is known.
    Breaker(usize, Origin),
    JobFailed,
    /// Its job fails and restarts, although all nodes are in order.
    JobRestarts,
    /// Its job completes no checkpoint, and so commits no results.
    NoCheckpoint,
    JobBehind,
    /// Messages wait for it, although it has free workers.
    Backlog,
    /// Messages wait for it while it pauses this long between the attempts at a failed one.
    RetryDelay(Nanos),
    /// It is working off a backlog.
    CatchingUp,
    /// The run has just begun, and it is still electing a leader or joining its consumer group.
    Starting,
    /// Calls to this other part time out, and began while it was still starting.
    TimeoutsAfterStart(usize),
    /// Users' requests fail, and no part has a symptom.
    Unclear,
}

impl Cause {
    /// Returns the name of this kind of cause in reports.
    const fn id(self) -> &'static str {
        match self {
            Self::Outage(Outage { rival: Some(_), .. }) => "unclear",
            Self::Outage(outage) => match outage.kind {
                OutageKind::Crashed | OutageKind::Paused => "down",
                OutageKind::CutOff(_) | OutageKind::CutFrom(_) | OutageKind::CutInside => "partition",
                OutageKind::DiskStalled | OutageKind::DiskFull | OutageKind::ShutDown => "disk",
            },
            Self::NoPods | Self::JobFailed => "down",
            Self::Slow(..) => "slow",
            Self::Saturated(_) | Self::JobBehind | Self::CatchingUp => "overload",
            Self::Errors
            | Self::StaleConnections(_)
            | Self::DoomedOrders(_)
            | Self::PodsUnreachable
            | Self::Breaker(_, Origin::Problem(_))
            | Self::NoBackend => "errors",
            Self::Timeouts | Self::Unanswered => "timeouts",
            Self::Limit(limit) if limit.is_timeout() => "timeouts",
            Self::Limit(_) | Self::RetryDelay(_) => "limit",
            Self::JobRestarts => "restarts",
            Self::NoCheckpoint => "checkpoints",
            Self::Delayed(_) | Self::SlowLink(_) | Self::Distant(..) => "delay",
            Self::Starting | Self::TimeoutsAfterStart(_) | Self::Breaker(_, Origin::Startup(_)) => "startup",
            Self::DelayedBehind(..)
            | Self::Backlog
            | Self::LimitOrOutage(_)
            | Self::Breaker(_, Origin::Unknown)
            | Self::Unclear => "unclear",
        }
    }

    /// Returns true if the evidence is enough to blame the part.
    const fn blames_part(self) -> bool {
        !self.is_startup()
            && !matches!(
                self,
                Self::DelayedBehind(..) | Self::Backlog | Self::Breaker(_, Origin::Unknown) | Self::Unclear
            )
    }

    const fn is_startup(self) -> bool {
        matches!(self, Self::Starting | Self::TimeoutsAfterStart(_) | Self::Breaker(_, Origin::Startup(_)))
    }

    /// Returns true if calls are rejected because of earlier failures.
    const fn is_reaction(self) -> bool {
        matches!(self, Self::Breaker(..) | Self::NoBackend)
    }

    const fn is_recovery(self) -> bool {
        matches!(self, Self::Outage(Outage { is_over: true, is_leaderless: false, .. }))
    }

    /// Returns true if this is only a symptom, which often lingers after its cause has gone.
    const fn is_symptom(self) -> bool {
        !self.blames_part()
            || self.is_reaction()
            || matches!(
                self,
                Self::Timeouts | Self::Delayed(_) | Self::PodsUnreachable | Self::LimitOrOutage(_)
            )
    }
}

/// A part and what is wrong with it.
#[derive(Clone, Copy, Debug)]
struct Finding {
    part: usize,
    cause: Cause,
    /// See [`Bottleneck::blocked`].
    blocked: Option<(usize, usize)>,
    /// The failed calls plus the seconds that calls were held up. It ranks findings against each other.
    harm: f64,
}

impl Finding {
    const fn new(part: usize, cause: Cause) -> Self {
        Self { part, cause, blocked: None, harm: 0.0 }
    }

    /// Returns the same finding, but for a recovery the outage itself, which is what a report names as the cause.
    const fn without_recovery(mut self) -> Self {
        if let Cause::Outage(outage) = &mut self.cause {
            outage.is_over = false;
        }
        self
    }

    /// Returns true if both have the same part and the same kind of cause.
    fn is_like(&self, other: &Self) -> bool {
        (self.part, self.cause.id()) == (other.part, other.cause.id())
    }

    fn culprit(&self) -> Option<usize> {
        self.cause.blames_part().then_some(self.part)
    }
}

/// The fraction of failed calls from which the live sentence reports a part that has no other symptom.
const NOTICEABLE_FAILURES: f64 = 0.05;

impl<'a> Run<'a> {
    /// Returns the bottleneck of the last second. [`Self::diagnosis`] covers the whole run.
    pub fn bottleneck(&self) -> Bottleneck {
        let evidence = self.recent_evidence();
        evidence.bottleneck(evidence.causes().first())
    }

    fn recent_evidence(&self) -> Evidence<'a> {
        self.evidence(self.ledger().observer.recent_mark(self.now()), &self.mark(), NOTICEABLE_FAILURES)
    }
}

impl Evidence<'_> {
    /// Describes the main cause, or the design's health if there is none.
    fn bottleneck(&self, cause: Option<&Finding>) -> Bottleneck {
        let Some(finding) = cause else {
            return self.describe_health();
        };
        if let Some(sentence) = self.describe_tolerated(finding) {
            return Bottleneck::none(sentence);
        }
        let is_ongoing_outage = matches!(finding.cause, Cause::Outage(Outage { is_over: false, .. }));
        let sentence = match self.describe_missing_failover(finding) {
            Some(sentence) if is_ongoing_outage => sentence,
            _ => self.describe(finding),
        };
        Bottleneck { part: finding.culprit(), blocked: finding.blocked, sentence, busiest: None }
    }
}
