//! Describes what the statements of a script did, in the order in which they did it.

use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use super::draft::{Draft, Topic};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::script::{ScriptFormat, Session, Statement, Status, raw_sessions, render_result};

/// Earlier statements share one step. Each of the others can take two, and a story's moments are limited.
const MAX_STATEMENTS: usize = 24;
/// The server sees a violation before the session gets its reply, so the steps go on for this fraction of an interval.
const REPLY_TIME_DIVISOR: u64 = 10;

/// Returns the steps up to `time`, or none unless a script drives the system. This moves the cursor.
pub(crate) fn steps_until(experiment: &mut Experiment, time: Nanos) -> Vec<Draft> {
    let Some(format) = ScriptFormat::of(experiment.document()) else { return Vec::new() };
    let mut statements = format.statements(experiment.document());
    statements.retain(|(at, _)| *at <= time);
    let skipped = statements.len().saturating_sub(MAX_STATEMENTS);
    let start = statements.get(skipped).map_or(0, |(at, _)| at.saturating_sub(1));
    let summary = (skipped > 0).then(|| draft(start, "earlier", &[("count", skipped.to_string())]));
    let mut drafts = Vec::from_iter(summary);

    experiment.seek(start);
    let end = time + format.script.interval() / REPLY_TIME_DIVISOR;
    let track = |session: &Session| Tracker::new(experiment, session, &statements);
    let mut trackers: Vec<Tracker> = raw_sessions(experiment).iter().map(track).collect();
    let mut steps = Vec::new();
    while experiment.step() && experiment.now() <= end {
        for (tracker, session) in trackers.iter_mut().zip(raw_sessions(experiment)) {
            steps.extend(std::iter::from_fn(|| tracker.next_step(experiment, &session)));
        }
    }
    // Replies overtake each other, but a commit has to precede the statement that it unblocks.
    small::sort_by_key(&mut steps, |(order, _)| *order);
    for (_, step) in steps {
        drafts.push(Draft { at: drafts.last().map_or(step.at, |last| last.at.max(step.at)), ..step });
    }
    drafts
}

/// Follows one session from event to event.
struct Tracker {
    /// The times and texts of the statements that it has yet to finish. The next one is the last.
    remaining: Vec<(Nanos, String)>,
    finished: usize,
    has_blocked: bool,
    /// The latest time at which the current statement was still queued or blocked.
    waited_until: Nanos,
}

impl Tracker {
    fn new(experiment: &Experiment, session: &Session, statements: &[(u64, Statement)]) -> Self {
        let node = experiment.node_name(session.node.0);
        let own = statements.iter().rev().filter(|(_, statement)| statement.node == node);
        let remaining = own.map(|(at, statement)| (*at, statement.text.clone())).collect();
        let finished =
            session.statements.iter().take_while(|it| matches!(it.status, Status::Done | Status::Failed));
        Self { remaining, finished: finished.count(), has_blocked: false, waited_until: 0 }
    }

    /// Returns a step if the current statement has blocked or finished, with a key that sorts causes before effects.
    fn next_step(&mut self, experiment: &Experiment, session: &Session) -> Option<(u64, Draft)> {
        let execution = session.statements.get(self.finished)?;
        // Skip the statements that were due before this execution began: the session missed them while it was down.
        // A statement that is due at time 0 runs at 1 ns.
        self.remaining.retain(|(at, _)| (*at).max(1) >= execution.at);
        let text = self.remaining.last()?.1.clone();
        let started = self.waited_until.max(execution.at);
        if execution.status != Status::Pending {
            self.waited_until = experiment.now();
        }
        // `delay` (ns) only orders simultaneous steps: a deadlock's victim aborts before the other statement resumes.
        let (delay, id) = match (self.has_blocked, execution.status) {
            (false, Status::Done) if execution.result.is_none() => (0, "runs"),
            (false, Status::Failed) if execution.answer.error.is_some() => (0, "fails"),
            // A statement can fail without an error, such as a COMMIT that rolls back.
            (false, Status::Done | Status::Failed) => (0, "returns"),
            (false, Status::Blocked) => (0, "blocks"),
            (true, Status::Failed) => (1, "aborts"),
            (true, Status::Done) => (2, "resumes"),
            _ => return None,
        };
        self.has_blocked = execution.status == Status::Blocked;
        if !self.has_blocked {
            self.finished += 1;
            self.remaining.pop();
        }
        let args = [
            ("session", session.label.clone()),
            ("verb", text.split_whitespace().next().unwrap_or_default().to_owned()),
            ("statement", text),
            ("result", render_result(experiment, execution.result.as_ref())),
        ];
        Some((started + delay, draft(experiment.now(), id, &args)))
    }
}

fn draft(at: u64, id: &str, args: &[(&str, String)]) -> Draft {
    let text = |attribute: &str| translate(&format!("interleavings-step-{id}{attribute}"), args);
    Draft::new(at, Topic::Evidence, text(""), text(".label"), Vec::new())
}
