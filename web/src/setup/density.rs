//! How spans are spread: a small curve.

use crate::util::format;

/// Places of the curve.
const BINS: usize = 60;
/// Between two names (px).
const GAP: f64 = 6.0;

/// A curve on a ground of this size (px).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DensityCurve {
    /// SVG path of its line.
    pub path: String,
    /// Where the median and the slowest hundredth are (px), with their names and where the middles of these are (px).
    pub ticks: Vec<CurveTick>,
}

/// A percentile marked on the curve.
#[derive(Clone, Debug, PartialEq)]
pub struct CurveTick {
    pub x: f64,
    pub label: String,
    /// The center of the label (px), which shifts to avoid the edges and other labels.
    pub label_x: f64,
}

/// The curve of spans (ns), the shortest first.
pub fn density_curve(spans: &[u64], width: f64, height: f64) -> DensityCurve {
    let at = |share: f64| spans.get((share * spans.len() as f64) as usize).copied().unwrap_or(0);
    let (middle, slow) = (at(0.5), at(0.99));
    let end = (slow as f64 * 1.12).max(middle as f64 * 2.0).max(1.0);
    let x = |span: f64| span / end * width;
    let mut bins = [0.0f64; BINS];
    for span in spans {
        // Each span counts for its neighbours as well: a smooth curve of few samples.
        let place = *span as f64 / end * BINS as f64;
        for (bin, count) in bins.iter_mut().enumerate() {
            let far = (bin as f64 + 0.5 - place).abs() / 2.2;
            *count += (1.0 - far * far).max(0.0);
        }
    }
    let most = bins.iter().copied().fold(1e-9, f64::max);
    let mut line = format!("M0 {height:.1}");
    for (bin, count) in bins.iter().enumerate() {
        let across = (bin as f64 + 0.5) / BINS as f64 * width;
        line.push_str(&format!("L{across:.1} {:.1}", height - count / most * (height - 2.0)));
    }
    line.push_str(&format!("L{width:.1} {height:.1}"));
    let mut ticks = vec![CurveTick {
        x: x(middle as f64),
        label: format!("p50 {}", format::duration(middle)),
        label_x: 0.0,
    }];
    if slow > middle {
        ticks.push(CurveTick {
            x: x(slow as f64),
            label: format!("p99 {}", format::duration(slow)),
            label_x: 0.0,
        });
    }
    for tick in &mut ticks {
        tick.label_x = tick.x.min(width - half(&tick.label)).max(half(&tick.label));
    }
    // Names that would run into each other make room, to the left first.
    if let [a, b] = &mut ticks[..] {
        let apart = half(&a.label) + half(&b.label) + GAP;
        a.label_x = a.label_x.min(b.label_x - apart).max(half(&a.label));
        b.label_x = b.label_x.max(a.label_x + apart);
    }
    DensityCurve { path: line, ticks }
}

/// About half of the width of a name (px).
fn half(name: &str) -> f64 {
    name.len() as f64 * 3.0
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::{Distribution, Duration};

    use super::*;
    use crate::setup::distributions;

    fn of(distribution: &Distribution) -> DensityCurve {
        density_curve(&netsplit_lab::quantiles(distribution), 200.0, 30.0)
    }

    #[test]
    fn ticks_match_the_percentiles() {
        let flat = of(&Distribution::Uniform { min: Duration::ZERO, max: Duration::from_millis(100) });
        let names: Vec<&str> = flat.ticks.iter().map(|tick| tick.label.as_str()).collect();
        assert!(names[0].starts_with("p50 50") && names[1].starts_with("p99 99"), "{names:?}");
        let place = flat.ticks[0].x / flat.ticks[1].x;
        assert!((place - 0.505).abs() < 0.01, "{place}");
        let steep = of(&Distribution::Exponential { mean: Duration::from_millis(10) });
        // ln 2 and ln 100 means.
        assert!(
            steep.ticks[0].label.contains("6.9") && steep.ticks[1].label.contains("46"),
            "{:?}",
            steep.ticks
        );
    }

    #[test]
    fn every_distribution_fits_the_drawing() {
        let some = Distribution::Exponential { mean: Duration::from_millis(5) };
        for kind in distributions::DISTRIBUTION_KINDS.map(|kind| kind.id) {
            let distribution = distributions::convert(&some, kind).expect("a law");
            let curve = of(&distribution);
            assert!(
                curve.path.starts_with("M0 30.0L") && !curve.path.contains("NaN"),
                "{kind}: {}",
                curve.path
            );
            assert!(
                curve.ticks.iter().all(|tick| (0.0..=200.0).contains(&tick.x)),
                "{kind}: {:?}",
                curve.ticks
            );
            for CurveTick { label: name, label_x: middle, .. } in &curve.ticks {
                assert!(half(name) <= *middle && middle + half(name) <= 200.0, "{kind}: {:?}", curve.ticks);
            }
            if let [a, b] = &curve.ticks[..] {
                assert!(a.label_x + half(&a.label) < b.label_x - half(&b.label), "{kind}: {:?}", curve.ticks);
            }
        }
        assert_eq!(of(&Distribution::Constant(Duration::from_millis(3))).ticks.len(), 1);
    }
}
