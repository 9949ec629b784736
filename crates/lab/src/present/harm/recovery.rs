//! Finds out whether the trouble has ended, and when the replicas agreed again.

use netsplit_protocols::parts::narration::Cost;
use netsplit_sim::small::Set;
use netsplit_sim::time::SECOND;

use super::outage::Scope;
use super::{Experience, Figures, Harm, HarmKind, Operations, Request, Standard, series_id};
use crate::run::marks::Period;

/// The number of the latest troubled requests that show how often one occurs, and whom they affect.
const RECENT: usize = 12;
/// The trouble is over once this many times as many requests have gone well as used to between two troubled ones.
const QUIET_FACTOR: usize = 4;
/// Troubled requests are confined to a scope only if chance would do that less often than this.
const MAX_CHANCE: f64 = 0.02;
/// After this long without a request, nothing is known about the service.
const MAX_SILENCE: u64 = 5 * SECOND;

/// How the trouble ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Recovery {
    NotNeeded,
    /// Things have been back to normal since this time.
    At(u64),
    /// The last request was troubled, and ended at this time.
    Unknown(u64),
    /// This is what still goes wrong.
    Pending(Harm),
}

impl Recovery {
    /// The one of two recoveries that comes later. Of two that are pending, it is the first.
    pub(super) fn or_later(self, other: Self) -> Self {
        let rank = |recovery: &Self| match recovery {
            Self::NotNeeded => (0, 0),
            Self::At(time) => (1, *time),
            Self::Unknown(time) => (2, *time),
            Self::Pending(_) => (3, 0),
        };
        if rank(&other) > rank(&self) { other } else { self }
    }
}

/// The troubled requests that a run has beyond the usual ones.
pub(super) struct Trouble {
    pub period: Period,
    pub scope: Scope,
    pub is_ongoing: bool,
    /// The scope of the latest ones.
    pub recent_scope: Scope,
    is_followed_by_success: bool,
}

impl Trouble {
    /// `usual_share` is the share of troubled requests in the run without the faults.
    pub(super) fn find(
        experience: &Experience,
        from: u64,
        is_troubled: &dyn Fn(&Request) -> bool,
        usual_share: f64,
    ) -> Option<Self> {
        let mut requests = experience.requests_since(from).to_vec();
        requests.retain(|request| !request.is_waiting || is_troubled(request));
        // The trouble ends where its running excess over the allowance is highest, so the usual stragglers do not prolong it.
        let allowance = (3.0 * usual_share).min(usual_share.midpoint(1.0));
        let (mut excess, mut highest, mut positions, mut count) = (0.0_f64, 0.0, Vec::new(), 0);
        for (position, request) in requests.iter().enumerate() {
            excess = (excess + f64::from(is_troubled(request)) - allowance).max(0.0);
            positions.extend(is_troubled(request).then_some(position));
            if excess > highest {
                (highest, count) = (excess, positions.len());
            }
        }
        let all_positions = positions.clone();
        positions.truncate(count);
        let (first, last) = (requests[*positions.first()?], requests[*positions.last()?]);
        let recent = &positions[count.saturating_sub(RECENT)..];
        let since = &requests[positions[count - 1] + 1..];
        let is_followed_by_success = since.iter().any(Request::has_succeeded);
        let has_healed = experience.calm_since().is_some_and(|calm| last.sent < calm)
            || experience.has_stopped_waiting(Period { from: first.ended, to: last.sent });
        let is_ongoing = match is_followed_by_success {
            true => !has_healed && since.len() <= QUIET_FACTOR * usual_spacing(recent),
            false => experience.now() - last.ended < MAX_SILENCE,
        };
        Some(Self {
            period: Period {
                from: first.sent.max(from),
                to: if is_ongoing { experience.now() } else { last.ended },
            },
            scope: common_scope(&requests, &all_positions),
            is_ongoing,
            recent_scope: common_scope(&requests, recent),
            is_followed_by_success,
        })
    }

    pub(super) fn recovery(&self, kind: HarmKind, experience: &Experience) -> Recovery {
        match (self.is_ongoing, self.is_followed_by_success) {
            (true, _) => Recovery::Pending(
                Harm::new(kind, 0, self.period, true).within(&self.recent_scope, experience),
            ),
            (false, true) => Recovery::At(self.period.to),
            (false, false) => Recovery::Unknown(self.period.to),
        }
    }
}

/// The number of requests between two of these positions. The largest is left out, because it may separate two incidents.
fn usual_spacing(positions: &[usize]) -> usize {
    let mut spacings: Vec<usize> = positions.windows(2).map(|pair| pair[1] - pair[0] - 1).collect();
    netsplit_sim::small::sort(&mut spacings);
    spacings.pop();
    spacings.iter().sum::<usize>().div_ceil(spacings.len().max(1)).max(spacings.pop().unwrap_or(0) / 2)
}

/// The clients or the operations to which the requests at these positions are confined.
fn common_scope(requests: &[Request], positions: &[usize]) -> Scope {
    let mut clients = Set::new();
    positions.iter().for_each(|position| _ = clients.add(requests[*position].client));
    let scopes = [
        Scope { operations: Operations::Writes, clients: Vec::new() },
        Scope { operations: Operations::Reads, clients: Vec::new() },
        Scope { operations: Operations::All, clients: clients.keys().copied().collect() },
    ];
    let is_confined = |scope: &Scope| {
        let share = requests.iter().filter(|it| scope.includes(it)).count() as f64 / requests.len() as f64;
        // Any request has some client, so the first of each proves nothing.
        let chance = (scope.clients.len()..positions.len().min(100)).fold(1.0, |chance, _| chance * share);
        chance < MAX_CHANCE && positions.iter().all(|position| scope.includes(&requests[*position]))
    };
    scopes.into_iter().find(is_confined).unwrap_or_default()
}

/// Whether replicas that had drifted apart have come together again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Convergence {
    /// They agreed at this time.
    Agreed(u64),
    /// At this time, they differed no more than they do without the faults, because of the latest writes.
    CaughtUp(u64),
    Pending,
}

pub(super) fn convergence(
    experience: &Experience,
    standard: &Standard,
    figures: &Figures,
) -> Option<Convergence> {
    let peak_of =
        |figures: &Figures| figures.costs.iter().copied().find(|(it, _)| matches!(it, Cost::Divergence(_)));
    let (usual, (cost, peak)) = (standard.usual.as_ref()?, peak_of(figures)?);
    if peak <= peak_of(usual)?.1 && figures.mean_divergence <= 2.0 * usual.mean_divergence {
        return None;
    }
    let samples = experience.series(series_id(cost));
    // While a fault lasts, the replicas may agree for a moment and drift apart again.
    let Some(start) = experience.calm_since() else {
        return (samples.last()?.1 > peak_of(usual)?.1).then_some(Convergence::Pending);
    };
    Some(match samples.iter().find(|(time, value)| *time >= start && *value <= usual.mean_divergence) {
        Some((time, 0.0)) => Convergence::Agreed(*time),
        Some((time, _)) => Convergence::CaughtUp(*time),
        None => Convergence::Pending,
    })
}
