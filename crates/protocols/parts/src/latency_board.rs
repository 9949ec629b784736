//! A board with the latencies of recent requests: each one as a dot, their percentiles as bars, and the oldest request
//! that is still open.
//!
//! Stories can spotlight `latencies`, `median`, `p99` and `oldest-request`.

use netsplit_sim::distribution::Distribution;
use netsplit_sim::scene::{Chip, Fill, Header, Span, Track, Tracks, count, duration};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{draw, small, text};

const LATENCY_HUE: u32 = 2;
const HEDGE_HUE: u32 = 3;
/// The number of draws that estimate the longest service time.
const SERVICE_SAMPLES: u64 = 500;
/// The number of dots that fit side by side. Latencies that are closer together share a dot.
const MAX_DOTS: u64 = 100;

/// A request that has not ended.
#[derive(Clone, Copy, Debug)]
pub struct OpenRequest {
    age: Nanos,
    hedged_after: Option<Nanos>,
}

impl OpenRequest {
    /// Describes a request by its age, and by the age at which a second copy was sent.
    pub fn new(age: Nanos, hedged_after: Option<Nanos>) -> Self {
        Self { age, hedged_after }
    }

    fn add_to(self, row: &mut Track) {
        let time = duration(self.age);
        let waiting =
            Span::bar(0, self.hedged_after.unwrap_or(self.age)).hue(LATENCY_HUE).fill(Fill::Hatched);
        row.push(waiting);
        row.push(Span::bar(self.hedged_after.unwrap_or(self.age), self.age).hue(HEDGE_HUE));
        row.note = match self.hedged_after {
            Some(delay) => text!("scene-latency-hedged", time = time, delay = duration(delay)).into(),
            None => text!("scene-latency-so-far", time = time).into(),
        };
    }
}

/// Builds the board. Its axis covers the longest time that `service` takes, so a run that avoids those slow requests
/// has the same scale as one that does not.
pub fn board(mut latencies: Vec<Nanos>, oldest: Option<OpenRequest>, service: &Distribution) -> Tracks {
    small::sort(&mut latencies);
    let slowest_service =
        (0..SERVICE_SAMPLES).map(|index| service.sample(draw::join(0, index))).fold(0, u64::max);
    let observed = latencies.last().copied().max(oldest.map(|request| request.age)).unwrap_or(0);
    let longest = slowest_service.saturating_add(slowest_service / 5).max(observed).max(MILLISECOND);
    let step = 10_u64.pow(longest.ilog10()) / 4;
    let end = longest.div_ceil(step).saturating_mul(step);

    let mut dots = Track::new(Header::new(text!("scene-latency-requests")).id("latencies"));
    let neighbors = latencies.chunk_by(|a, b| a / (end / MAX_DOTS) == b / (end / MAX_DOTS));
    dots.spans.extend(neighbors.map(|similar| Span::point(similar[0]).hue(LATENCY_HUE)));
    let percentile = |id: &str, name: String, percent: usize| {
        let mut row = Track::new(Header::new(name).id(id));
        if let Some(latency) = latencies.get((latencies.len() * percent).div_ceil(100).saturating_sub(1)) {
            row.push(Span::bar(0, *latency).hue(LATENCY_HUE).label(duration(*latency)));
        }
        row
    };
    let mut open = Track::new(Header::new(text!("scene-latency-oldest")).id("oldest-request"));
    if let Some(request) = oldest {
        request.add_to(&mut open);
    }
    let subtitle = text!("scene-latency-subtitle", count = count(latencies.len() as u64));
    let mut board = Tracks::new(text!("scene-latency"), 0, end).subtitle(subtitle);
    board.rows = vec![
        open,
        dots,
        percentile("median", text!("scene-latency-row-median"), 50),
        percentile("p99", text!("scene-latency-row-p99"), 99),
    ];
    board
}

/// Returns the legend of [`board`].
pub fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-latency-legend-finished")).hue(LATENCY_HUE),
        Chip::new(text!("scene-latency-legend-waiting")).hue(LATENCY_HUE).fill(Fill::Hatched),
        Chip::new(text!("scene-latency-legend-hedged")).hue(HEDGE_HUE),
    ]
}
