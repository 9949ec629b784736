//! Finds the faults that the harm depends on, by replaying the run without them.
//!
//! A *suspect* is a fault or an operator action before the harm. Those of one kind that begin together are one suspect.
//! The first replay has no suspects, the next ones each lack one, and the last has only those that turned out to be
//! needed. No replay has the faults that follow the harm, because they might cause another like it.

use netsplit_scenario::Scenario;

use super::case::{Case, SAME_TIME, Trial};
use super::chain;
use super::incident::scenario_with;
use super::subject::Subject;
use crate::batch::search::Interleaver;
use crate::catalog::ids::FaultType;
use crate::check::promises::{DEFAULT_STEP_BUDGET, violations};
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::run::experiment::{Experiment, Options};
use crate::run::timeline::entry::Origin;
use crate::teach::counterexample::draft::{join_list, join_sentences};
use crate::teach::counterexample::faults::effective_origins;

/// Only this many of the latest suspects are left out one by one.
const MAX_TESTED: usize = 12;

struct Suspect {
    at: u64,
    kind: String,
    origins: Vec<Origin>,
}

/// The result of the replays.
pub(super) struct Causes {
    pub sentence: String,
    /// The faults and actions that the harm does not need.
    pub irrelevant: Vec<Origin>,
}

pub(super) struct CauseSearch {
    suspects: Vec<Suspect>,
    /// The indices of the suspects that have yet to be left out. `None` before the first replay.
    untested: Option<Vec<usize>>,
    /// The indices of the suspects without which the harm does not occur.
    needed: Vec<usize>,
    has_undecided_replay: bool,
}

impl CauseSearch {
    pub(super) fn new(case: &Case) -> Self {
        let scenario = case.run.document();
        let mut suspects: Vec<Suspect> = Vec::new();
        for (at, origin) in effective_origins(&case.run).into_iter().filter(|(at, _)| *at <= case.time()) {
            let kind = match origin {
                Origin::Fault(index) => scenario.faults[index].kind.as_str(),
                Origin::Action(index) => &scenario.actions[index].kind,
                Origin::Chaos(_) | Origin::Operation(_) => "",
            };
            match suspects.last_mut() {
                // A restart only ends a crash.
                _ if matches!(origin, Origin::Fault(_)) && kind == FaultType::Restart.id() => {}
                Some(last) if at - last.at < SAME_TIME && last.kind == kind => last.origins.push(origin),
                _ => suspects.push(Suspect { at, kind: kind.to_owned(), origins: vec![origin] }),
            }
        }
        Self { suspects, untested: None, needed: Vec::new(), has_undecided_replay: false }
    }

    /// Runs the next replay. Returns the result once it is known.
    pub(super) fn step(&mut self, case: &mut Case) -> Option<Causes> {
        let count = self.suspects.len();
        let Some(untested) = &mut self.untested else { return self.replay_without_faults(case) };
        if let Some(index) = untested.pop() {
            match case.replay(&self.scenario_with(case, &|other| other != index)) {
                Trial::Unharmed => self.needed.insert(0, index),
                Trial::Undecided => self.has_undecided_replay = true,
                Trial::Harmed => {}
            }
            return None;
        }
        if self.needed.is_empty() {
            return Some(self.find_sufficient(case));
        }
        let unneeded = count - self.needed.len();
        let only_needed = self.scenario_with(case, &|index| self.needed.contains(&index));
        // If the needed suspects alone do no harm, some of the others can stand in for each other.
        if unneeded > 0
            && !matches!(case.replay(&only_needed), Trial::Harmed)
            && case.harmful_seed(&only_needed).is_none()
        {
            return Some(self.find_sufficient(case));
        }
        let lucky = self.remove_lucky(case);
        let id = match self.needed[..] {
            [only] if matches!(self.suspects[only].origins[0], Origin::Action(_)) => "action",
            [only] if self.suspects[only].origins.len() > 1 => "simultaneous",
            [_] => "fault",
            _ if self.times(&self.needed) == self.times(&self.needed[..1]) => "at-once",
            _ => "together",
        };
        let mut causes = self.conclude(case, id);
        let others = (0..count).filter(|index| !self.needed.contains(index) && !lucky.contains(index));
        causes.irrelevant = others.flat_map(|index| self.suspects[index].origins.clone()).collect();
        if !lucky.is_empty() {
            let remark = translate("explain-cause-luck", &[("times", self.times(&lucky))]);
            causes.sentence = join_sentences(&[&causes.sentence, &remark]);
        }
        if unneeded > 0 {
            let remark = translate("explain-cause-others", &[("count", unneeded.to_string())]);
            causes.sentence = join_sentences(&[&causes.sentence, &remark]);
        }
        Some(causes)
    }

    /// If several combinations of suspects do harm, finds one from which none can be removed.
    fn find_sufficient(&mut self, case: &mut Case) -> Causes {
        if self.has_undecided_replay || self.suspects.len() > MAX_TESTED {
            return self.conclude(case, "unknown");
        }
        self.needed = (0..self.suspects.len()).collect();
        for index in self.needed.clone().into_iter().rev() {
            let without = self.scenario_with(case, &|other| other != index && self.needed.contains(&other));
            if matches!(case.replay(&without), Trial::Harmed) {
                self.needed.retain(|other| *other != index);
            }
        }
        self.conclude(case, "enough")
    }

    /// Any fault shifts the events after it, which can make a later one harmful by chance. Removes and returns the needed
    /// suspects that the harm does not need with another seed.
    fn remove_lucky(&mut self, case: &mut Case) -> Vec<usize> {
        let mut lucky = Vec::new();
        if self.needed.len() < 2 {
            return lucky;
        }
        // A fault that is still active on a node of the explanation plays a part in it, whatever other seeds do.
        let nodes = chain::nodes_involved(case);
        let mut active = case.run.faults();
        active
            .retain(|fault| fault.to >= case.start() && fault.nodes.iter().any(|node| nodes.contains(node)));
        for index in self.needed.clone() {
            let without = self.scenario_with(case, &|other| other != index && self.needed.contains(&other));
            if self.needed.len() > 1
                && !active
                    .iter()
                    .any(|fault| self.suspects[index].origins.contains(&Origin::Fault(fault.index)))
                && let Some(seed) = case.harmful_seed(&without)
                && let Trial::Unharmed =
                    case.replay(&Scenario { seed, ..self.scenario_with(case, &|_| false) })
            {
                self.needed.retain(|other| *other != index);
                lucky.push(index);
            }
        }
        lucky
    }

    fn times(&self, indices: &[usize]) -> String {
        let mut times: Vec<String> =
            indices.iter().map(|index| format_time(self.suspects[*index].at)).collect();
        times.dedup();
        join_list(&times)
    }

    /// Whether the run has a script that violates nothing if its sessions run one after another.
    fn is_due_to_order(case: &mut Case) -> bool {
        let scenario = case.scenario();
        let serial = Interleaver::new(&scenario, 0).map(|interleaver| interleaver.serial_scenario(&scenario));
        let Some(Ok(mut run)) = serial.as_ref().map(|serial| Experiment::open_with(serial, Options::REPORT))
        else {
            return false;
        };
        case.replays += 1;
        while !run.advance(u64::MAX, u64::MAX).done {}
        violations(&run, None, DEFAULT_STEP_BUDGET).is_empty()
    }

    /// Runs the first replay, which has no suspects. Returns the result, unless the suspects have to be tested one by one.
    fn replay_without_faults(&mut self, case: &mut Case) -> Option<Causes> {
        if self.suspects.is_empty() {
            let id = if Self::is_due_to_order(case) { "order" } else { "no-faults" };
            return Some(self.conclude(case, id));
        }
        if case.run.document().system.recording.is_some() {
            return Some(self.conclude(case, "recording"));
        }
        match case.replay(&self.scenario_with(case, &|_| false)) {
            Trial::Unharmed => {}
            Trial::Harmed => {
                // The faults that are still active may have shaped this particular case.
                let ended =
                    case.run.faults().into_iter().filter(|it| it.from < it.to && it.to < case.start());
                let irrelevant = ended.map(|fault| Origin::Fault(fault.index)).collect();
                return Some(Causes { irrelevant, ..self.conclude(case, "anyway") });
            }
            Trial::Undecided => return Some(self.conclude(case, "unknown")),
        }
        let count = self.suspects.len();
        if count == 1 {
            // The replay without any suspect has just shown that the only one is needed.
            self.needed.push(0);
            self.untested = Some(Vec::new());
        } else {
            self.untested = Some((count.saturating_sub(MAX_TESTED)..count).collect());
        }
        None
    }

    /// The scenario with only the suspects whose indices `keeps` accepts.
    fn scenario_with(&self, case: &Case, keeps: &dyn Fn(usize) -> bool) -> Scenario {
        let is_kept = |origin: Origin| {
            self.suspects.iter().position(|suspect| suspect.origins.contains(&origin)).is_none_or(keeps)
        };
        let document = case.run.document();
        scenario_with(&case.run, &|origin| {
            is_kept(origin)
                && match origin {
                    Origin::Fault(index) => {
                        let fault = &document.faults[index];
                        fault.at.0 <= case.time() || fault.kind == FaultType::Restart.id()
                    }
                    Origin::Action(index) => document.actions[index].at.0 <= case.time(),
                    Origin::Chaos(_) | Origin::Operation(_) => true,
                }
        })
    }

    /// Ends the search with the message `explain-cause-ID`.
    fn conclude(&self, case: &Case, id: &str) -> Causes {
        let name = self.needed.first().and_then(|index| match self.suspects[*index].origins[0] {
            Origin::Fault(fault) => Some(case.run.faults().get(fault)?.name()),
            _ => None,
        });
        let args = [
            (
                "harm",
                if matches!(case.subject, Subject::Request(_)) { "request" } else { "violation" }.to_owned(),
            ),
            ("times", self.times(&self.needed)),
            ("name", name.unwrap_or_default()),
        ];
        let sentence = translate(&format!("explain-cause-{id}"), &args);
        Causes { sentence, irrelevant: Vec::new() }
    }
}
