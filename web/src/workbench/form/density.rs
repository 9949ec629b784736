//! Computes the small density curve that previews a distribution of durations.

use crate::ui::util::format;

/// The number of points on the curve.
const BINS: usize = 60;
/// How far a sample's weight spreads to either side (bins).
const KERNEL_RADIUS: f64 = 2.2;
/// The minimum gap between two tick labels (px).
const LABEL_GAP: f64 = 6.0;

/// A density curve in pixel coordinates.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DensityCurve {
    /// The SVG path data of the curve.
    pub path: String,
    /// The p50 and, if it is greater, the p99.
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

/// Estimates the density of `quantiles` (ns, in ascending order) and scales it to `width` by `height` pixels.
pub fn density_curve(quantiles: &[u64], width: f64, height: f64) -> DensityCurve {
    let percentile =
        |share: f64| quantiles.get((share * quantiles.len() as f64) as usize).copied().unwrap_or(0);
    let (p50, p99) = (percentile(0.5), percentile(0.99));
    // Leave a margin after the p99, and keep the p50 in the left half.
    let axis_max = (p99 as f64 * 1.12).max(p50 as f64 * 2.0).max(1.0);

    // A kernel density estimate with a parabolic kernel gives a smooth curve from few samples.
    let mut densities = [0.0f64; BINS];
    for sample in quantiles {
        let position = *sample as f64 / axis_max * BINS as f64;
        for (bin, density) in densities.iter_mut().enumerate() {
            let distance = (bin as f64 + 0.5 - position).abs() / KERNEL_RADIUS;
            *density += (1.0 - distance * distance).max(0.0);
        }
    }
    let peak = densities.iter().copied().fold(1e-9, f64::max);
    let mut path = format!("M0 {height:.1}");
    for (bin, density) in densities.iter().enumerate() {
        let x = (bin as f64 + 0.5) / BINS as f64 * width;
        path.push_str(&format!("L{x:.1} {:.1}", height - density / peak * (height - 2.0)));
    }
    path.push_str(&format!("L{width:.1} {height:.1}"));

    let tick = |name: &str, value: u64| {
        let x = value as f64 / axis_max * width;
        let label = format!("{name} {}", format::duration(value));
        let label_x = x.min(width - half_width(&label)).max(half_width(&label));
        CurveTick { x, label, label_x }
    };
    let mut ticks = vec![tick("p50", p50)];
    if p99 > p50 {
        ticks.push(tick("p99", p99));
    }
    // If the labels overlap, move the left one as far as it can go, and then the right one.
    if let [left, right] = &mut ticks[..] {
        let min_distance = half_width(&left.label) + half_width(&right.label) + LABEL_GAP;
        left.label_x = left.label_x.min(right.label_x - min_distance).max(half_width(&left.label));
        right.label_x = right.label_x.max(left.label_x + min_distance);
    }
    DensityCurve { path, ticks }
}

/// Estimates half the width of a label (px).
fn half_width(label: &str) -> f64 {
    label.len() as f64 * 3.0
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::{Distribution, Duration};

    use super::*;
    use crate::session::settings::distributions;

    fn curve_for(distribution: &Distribution) -> DensityCurve {
        density_curve(&netsplit_lab::quantiles(distribution), 200.0, 30.0)
    }

    #[test]
    fn ticks_match_the_percentiles() {
        let uniform =
            curve_for(&Distribution::Uniform { min: Duration::ZERO, max: Duration::from_millis(100) });
        let labels: Vec<&str> = uniform.ticks.iter().map(|tick| tick.label.as_str()).collect();
        assert!(labels[0].starts_with("p50 50") && labels[1].starts_with("p99 99"), "{labels:?}");
        let ratio = uniform.ticks[0].x / uniform.ticks[1].x;
        assert!((ratio - 0.505).abs() < 0.01, "{ratio}");
        let exponential = curve_for(&Distribution::Exponential { mean: Duration::from_millis(10) });
        // The p50 is ln 2 times the mean, and the p99 is ln 100 times the mean.
        assert!(
            exponential.ticks[0].label.contains("6.9") && exponential.ticks[1].label.contains("46"),
            "{:?}",
            exponential.ticks
        );
    }

    #[test]
    fn every_distribution_fits_the_drawing() {
        let original = Distribution::Exponential { mean: Duration::from_millis(5) };
        for kind in distributions::DISTRIBUTION_KINDS.map(|kind| kind.id) {
            let distribution = distributions::convert(&original, kind).expect("an editable kind");
            let curve = curve_for(&distribution);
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
            for CurveTick { label, label_x, .. } in &curve.ticks {
                assert!(
                    half_width(label) <= *label_x && label_x + half_width(label) <= 200.0,
                    "{kind}: {:?}",
                    curve.ticks
                );
            }
            if let [a, b] = &curve.ticks[..] {
                assert!(
                    a.label_x + half_width(&a.label) < b.label_x - half_width(&b.label),
                    "{kind}: {:?}",
                    curve.ticks
                );
            }
        }
        assert_eq!(curve_for(&Distribution::Constant(Duration::from_millis(3))).ticks.len(), 1);
    }
}
