//! Measures where an endpoint's recent requests spent their time, and lays the means out as a waterfall.

use netsplit_lab::Nanos;
use netsplit_lab::run::design::{Action, Ending, Run, Span, SpanKind};
use netsplit_lab::scenario::design::{Part, Step, StepKind, StepPath};

/// The age of the oldest span that counts.
const WINDOW: Nanos = 5_000_000_000;
/// Limits on the work for one render.
const MAX_SPANS: usize = 20_000;
const MAX_REQUESTS: usize = 500;

/// The mean time of a step or of the endpoint's own work, over the requests that ran it.
pub struct Bar {
    pub path: StepPath,
    pub start: Nanos,
    pub duration: Nanos,
}

/// The course of a request that runs every step, each for its mean time. A step that no request ran has no bar.
#[derive(Default)]
pub struct Waterfall {
    pub bars: Vec<Bar>,
}

impl Waterfall {
    /// Measures the endpoint at `root` of the service with this index.
    pub fn measure(run: &Run<'_>, index: usize, service: &Part, root: &StepPath) -> Self {
        let recent = run.ended_spans().take(MAX_SPANS).take_while(|span| span.end + WINDOW > run.now());
        let spans: Vec<&Span> = recent.filter(|span| usize::from(span.part) == index).collect();
        let name = root.endpoint.map(|index| service.endpoints[index].name.as_str());
        let was_served = |span: &&Span| {
            span.kind == SpanKind::Serve
                && run.endpoint_of(span) == name
                && (span.dequeued < span.end || !span.ending.is_failure())
                && span.ending != Ending::Crashed
        };
        let requests: Vec<&Span> = spans.iter().copied().filter(was_served).take(MAX_REQUESTS).collect();
        let work: u64 =
            requests.iter().map(|span| span.worked.min(span.end).saturating_sub(span.dequeued)).sum();
        let Some(work) = work.checked_div(requests.len() as u64) else { return Self::default() };
        let mut ids: Vec<u64> = requests.iter().map(|span| span.id).collect();
        ids.sort_unstable();

        let mut waterfall = Self { bars: vec![Bar { path: root.clone(), start: 0, duration: work }] };
        let leaves = service.step_tree().into_iter().filter(|(_, step)| !step.kind.is_group());
        for (number, (path, step)) in
            leaves.enumerate().filter(|(_, (path, _))| path.endpoint == root.endpoint)
        {
            let duration = mean_time(&spans, &ids, number, step);
            waterfall.bars.extend(duration.map(|duration| Bar { path, start: 0, duration }));
        }
        waterfall.place(service, root, work);
        waterfall
    }

    /// Returns the time at which the last bar ends.
    pub fn end(&self) -> u64 {
        self.bars.iter().map(|bar| bar.start + bar.duration).fold(1, u64::max)
    }

    /// Sets the starts of the bars in an endpoint or a group, and returns the time at which the request goes on.
    fn place(&mut self, service: &Part, list: &StepPath, start: u64) -> u64 {
        let parallel = service.step(list).filter(|group| group.kind == StepKind::Parallel);
        let mut ends = Vec::new();
        for (index, step) in service.steps_in(list).into_iter().flatten().enumerate() {
            let path = list.child(index);
            // Parallel steps start together. Otherwise, a step starts when the previous one ends.
            let start = if parallel.is_some() { start } else { *ends.last().unwrap_or(&start) };
            let end = match self.bars.iter_mut().find(|bar| bar.path == path) {
                Some(bar) => {
                    bar.start = start;
                    start + bar.duration
                }
                None => self.place(service, &path, start),
            };
            if end > start && step.params.get("background").is_none_or(|value| value == false) {
                ends.push(end);
            }
        }
        ends.sort_unstable();
        let last_awaited = parallel.and_then(|group| group.params.get("wait_for")?.as_u64()?.checked_sub(1));
        *last_awaited.and_then(|rank| ends.get(rank as usize)).or(ends.last()).unwrap_or(&start)
    }
}

/// Returns the mean time that the requests with these sorted `ids` spent in a step, including its retries and repetitions.
fn mean_time(spans: &[&Span], ids: &[u64], number: usize, step: &Step) -> Option<u64> {
    // Filling the cache and ending a transaction happen later, but carry the step's number.
    let is_in_step = |span: &&&Span| {
        span.step == Some(number as u8)
            && !matches!(span.action, Action::Undo | Action::Commit | Action::Abort)
            && (step.kind != StepKind::LookAside || span.action == Action::Get)
    };
    // The spans come latest first, so clipping each at the earliest start so far counts overlapping calls once.
    let (mut starts, mut total) = (vec![u64::MAX; ids.len()], 0);
    for span in spans.iter().filter(is_in_step) {
        if let Ok(request) = ids.binary_search(&span.parent) {
            total += span.end.min(starts[request]).saturating_sub(span.start);
            starts[request] = starts[request].min(span.start);
        }
    }
    total.checked_div(starts.iter().filter(|start| **start < u64::MAX).count() as u64)
}
