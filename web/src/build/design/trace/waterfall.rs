//! Turns a trace into the rows of a waterfall. A call and the work that it caused in its target share a row.

use netsplit_lab::Experiment;
use netsplit_lab::run::design::{Action, Effect, Ending, SegmentKind, Span, SpanKind, Trace};
use netsplit_lab::scenario::design::{Category, Design, StepKind, StepPath};

use crate::build::design::graph::{is_optional, leaf_paths};
use crate::build::design::kinds::category_of;

/// A period in a row, in simulated time.
pub struct Bar {
    pub kind: SegmentKind,
    pub start: u64,
    pub end: u64,
}

pub struct Row {
    /// The number of rows that led to this one.
    pub depth: usize,
    /// The request, the attempt, the backoff, the wait for a connection, or the work that has no call of its own.
    pub span: Span,
    /// The work in the target of an attempt. It can outlast the attempt, because a timeout cancels nothing.
    pub work: Option<Span>,
    /// The name of the node that did the work.
    pub node: Option<String>,
    pub bars: Vec<Bar>,
    /// The side effect that the call had, and whether the request had already had it before.
    pub effect: Option<(Effect, bool)>,
    /// The name of the endpoint that it asks for.
    pub endpoint: Option<String>,
    /// The step of the service that made the call.
    pub step: Option<StepPath>,
    /// Its number, from 1, if it is the first attempt of a repeated step.
    pub repetition: Option<usize>,
    pub is_parallel: bool,
    /// Whether its caller never meant to wait for it, unlike a parallel call that outlasts its group.
    pub is_detached: bool,
    /// Whether its step is optional, or belongs to an optional group.
    pub is_optional: bool,
    /// Whether it delayed the answer, which neither background work nor the faster one of two parallel calls does.
    pub is_critical: bool,
    /// How it ended. Unlike the caller's span, this tells a rate limit and shedding from a full queue.
    pub ending: Ending,
}

impl Row {
    /// Returns the index of the part that the row is about.
    pub fn part(&self) -> usize {
        usize::from(self.span.target)
    }

    /// Returns how long the caller waited.
    pub fn duration(&self) -> u64 {
        self.span.end - self.span.start
    }

    /// Returns the time at which both the caller and the target were done.
    pub fn end(&self) -> u64 {
        self.work.map_or(self.span.end, |work| work.end.max(self.span.end))
    }

    pub fn time_spent(&self, kind: SegmentKind) -> u64 {
        self.bars.iter().filter(|bar| bar.kind == kind).map(|bar| bar.end - bar.start).sum()
    }

    pub fn has_timed_out(&self) -> bool {
        self.span.kind == SpanKind::Attempt
            && matches!(self.span.ending, Ending::Timeout | Ending::DeadlineExceeded)
    }

    pub fn was_rejected(&self) -> bool {
        matches!(self.work_ending(), Some(Ending::Overload | Ending::Shed))
    }

    pub fn is_pool_wait(&self) -> bool {
        self.span.kind == SpanKind::PoolWait
    }

    pub fn work_ending(&self) -> Option<Ending> {
        self.work.map(|work| work.ending)
    }

    pub fn is_acknowledged_write(&self) -> bool {
        (self.span.kind, self.span.ending) == (SpanKind::Attempt, Ending::Ok)
            && matches!(self.span.action, Action::Write | Action::Publish)
    }
}

pub fn rows(trace: &Trace, experiment: &Experiment, design: &Design) -> Vec<Row> {
    let mut rows = pair_calls_with_work(trace, design);
    add_outcomes(&mut rows, experiment, design);
    rows
}

/// Creates a row for each span, except that the work for a call joins the call's row.
fn pair_calls_with_work(trace: &Trace, design: &Design) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    let paths: Vec<_> = design.parts.iter().map(leaf_paths).collect();
    for (_, span) in &trace.spans {
        let has_id =
            |row: &Row| row.span.id == span.parent || row.work.is_some_and(|work| work.id == span.parent);
        let parent = rows.iter().position(has_id);
        let is_call_for = |row: &&mut Row| {
            (row.span.kind, span.kind) == (SpanKind::Attempt, SpanKind::Serve)
                && row.work.is_none()
                && row.span.target == span.part
        };
        if let Some(call) = parent.map(|index| &mut rows[index]).filter(is_call_for) {
            call.work = Some(*span);
            continue;
        }
        let depth = parent.map_or(0, |index| rows[index].depth + 1);
        let work = (span.kind == SpanKind::Serve).then_some(*span);
        let caller = &design.parts[usize::from(span.part)];
        let step = span.step.and_then(|step| paths[usize::from(span.part)].get(usize::from(step)));
        let chain = step.map(|path| caller.step_and_groups(path)).unwrap_or_default();
        let is_parallel = chain.iter().any(|step| step.kind == StepKind::Parallel);
        let is_first_attempt_of_step = |other: &Span| {
            (other.kind, other.attempt) == (SpanKind::Attempt, 0)
                && (other.parent, other.step, other.action) == (span.parent, span.step, span.action)
        };
        let is_repeated = is_first_attempt_of_step(span) && chain.iter().any(|step| step.repeats().1 > 1);
        rows.push(Row {
            depth,
            span: *span,
            work,
            node: None,
            bars: Vec::new(),
            effect: None,
            endpoint: None,
            step: step.cloned(),
            repetition: is_repeated
                .then(|| rows.iter().filter(|row| is_first_attempt_of_step(&row.span)).count() + 1),
            is_parallel,
            is_detached: span.is_background
                && step.is_some()
                && (!is_parallel
                    || chain.iter().any(|step| step.params.get("background").is_some_and(|it| *it == true))),
            is_optional: chain.iter().copied().any(is_optional),
            is_critical: !span.is_background
                && parent.is_none_or(|index| rows[index].is_critical)
                && (!is_parallel || is_in_slowest_branch(span, trace)),
            ending: span.ending,
        });
    }
    rows
}

/// Fills in each row's effect, ending, endpoint, node and bars, which depend on its work and on other rows.
fn add_outcomes(rows: &mut [Row], experiment: &Experiment, design: &Design) {
    let effect_time = |row: &Row| row.work.filter(|work| work.ending == Ending::Effect).map(|work| work.end);
    for index in 0..rows.len() {
        let (row, part) = (&rows[index], rows[index].part());
        let effect = effect_time(row).and_then(|time| {
            let is_earlier = |other: &Row| {
                other.part() == part && effect_time(other).is_some_and(|earlier| earlier < time)
            };
            Some((experiment.design()?.design().effect_of(part)?, rows.iter().any(is_earlier)))
        });
        let is_opaque = matches!(category_of(&design.parts[part]), Category::Store | Category::Queue);
        let nested = rows[index + 1..].iter().take_while(|other| other.depth > row.depth);
        let refusal = [row].into_iter().chain(nested).filter_map(Row::work_ending).last();
        let row = &mut rows[index];
        if let (Ending::Overload, Some(cause @ (Ending::RateLimited | Ending::Shed))) = (row.ending, refusal)
        {
            row.ending = cause;
        }
        let run = experiment.design().filter(|_| index == 0 || row.span.action == Action::Call);
        row.endpoint = run.and_then(|run| run.endpoint_of(&row.work.unwrap_or(row.span))).map(str::to_owned);
        row.node = row.work.map(|work| experiment.node_name(work.node));
        (row.bars, row.effect) = (bars(row, is_opaque), effect);
    }
}

/// Returns whether a span is in the chain of calls that leads back from the last one that its parent waited for.
fn is_in_slowest_branch(span: &Span, trace: &Trace) -> bool {
    let last_before = |time: u64| {
        let siblings = trace.spans.iter().map(|(_, other)| other).filter(|other| other.parent == span.parent);
        siblings
            .filter(|other| !other.is_background && other.start < time && other.end <= time)
            .max_by_key(|other| other.end)
    };
    std::iter::successors(last_before(u64::MAX), |next| last_before(next.start))
        .any(|other| other.id == span.id)
}

/// Divides a row into periods. `is_opaque` is true for a database or a broker, which reports only its queueing.
fn bars(row: &Row, is_opaque: bool) -> Vec<Bar> {
    use SegmentKind::{Backoff, Queued, Served, Waiting};
    let Span { start, end, kind, ending, .. } = row.span;
    let bar = |kind, start, end| Bar { kind, start, end };
    let has_answered = is_opaque && !ending.is_failure() && ending != Ending::Open;
    let mut bars = match row.work {
        _ if kind == SpanKind::Backoff => vec![bar(Backoff, start, end)],
        _ if row.is_pool_wait() => vec![bar(Queued, start, end)],
        None => vec![bar(if has_answered { Served } else { Waiting }, start, end)],
        Some(work) if has_answered => {
            let (arrived, dequeued) = (work.start.min(end), work.dequeued.min(end));
            vec![bar(Served, start, arrived), bar(Queued, arrived, dequeued), bar(Served, dequeued, end)]
        }
        Some(work) => {
            let (dequeued, worked) = (work.dequeued.min(work.end), work.worked.min(work.end));
            vec![bar(Waiting, start, end), bar(Queued, work.start, dequeued), bar(Served, dequeued, worked)]
        }
    };
    bars.retain(|bar| bar.end > bar.start);
    bars
}
