//! An instance of the monitored application.

use std::collections::VecDeque;
use std::rc::Rc;

use netsplit_parts::client::{Answer, Request};
use netsplit_sim::Ctx;
use netsplit_sim::history::Cause;
use netsplit_sim::time::Nanos;

use crate::Params;
use crate::monitoring::metrics::Metrics;
use crate::monitoring::process::{Process, Timer};
use crate::reality::percentile;

/// The number of recent requests from which an instance computes its own percentile.
const SUMMARY_WINDOW: usize = 500;

#[derive(Clone)]
pub(crate) struct App {
    params: Rc<Params>,
    pub metrics: Metrics,
    recent_latencies: VecDeque<Nanos>,
}

impl App {
    pub(crate) fn new(params: Params, metrics: Metrics) -> Self {
        Self { params: Rc::new(params), metrics, recent_latencies: VecDeque::new() }
    }

    pub(crate) fn accept(&self, request: Request, ctx: &mut Ctx<'_, Process>) {
        ctx.start_work(
            self.params.latency.sample(request.work_draw),
            Timer::Served { request, arrived: ctx.elapsed() },
        );
    }

    pub(crate) fn respond(&mut self, request: Request, arrived: Nanos, ctx: &mut Ctx<'_, Process>) {
        // Errors are spread evenly, so that random noise does not distract from the dashboard's own errors.
        let errors_among = |requests: u64| (requests as f64 * self.error_share(ctx.clock())).round();
        let fails = errors_among(self.metrics.requests() + 1) > errors_among(self.metrics.requests());
        let answer = if fails { Answer::Refused(Cause::Error) } else { Answer::Ok(None) };
        let latency = ctx.elapsed() - arrived;
        self.metrics.count(answer.status(), Some(latency));
        if self.recent_latencies.len() == SUMMARY_WINDOW {
            self.recent_latencies.pop_front();
        }
        self.recent_latencies.push_back(latency);
        request.reply(answer, ctx);
    }

    /// Returns the fraction of requests that fail at this time.
    pub(crate) fn error_share(&self, clock: Nanos) -> f64 {
        let Params { error_share, error_from, error_until, .. } = *self.params;
        if (error_from..error_until).contains(&clock) { error_share } else { 0.0 }
    }

    pub(crate) fn p99(&self) -> Option<Nanos> {
        percentile(&mut Vec::from(self.recent_latencies.clone()), 99)
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.recent_latencies.len() * size_of::<Nanos>()
    }
}
